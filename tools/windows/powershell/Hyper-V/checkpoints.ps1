# Checkpoints. A checkpoint stores the settings of its VM, but no guest state. They are read like other VM parts.

function Assert-Checkpoint([object] $Snapshot) {
    if ((Get-Hardware $Snapshot).checkpoints.Where({ $_.id -eq $Snapshot.Id })) { return }
    throw (New-MissingRefusal VMSnapshot $Snapshot.Name)
}

# For a cmdlet whose first argument is a checkpoint, or the -Name of one.
function Invoke-OnCheckpoint([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $AtCheckpoint) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if ($bound['Name'] -is [Microsoft.HyperV.PowerShell.VMSnapshot]) { $bound.VMName = @($bound.Name) }
    if (-not $bound['VMName'] -or
        (-not $bound['Name'] -and $bound.VMName[0] -isnot [Microsoft.HyperV.PowerShell.VMSnapshot])) {
        $refusal = New-Refusal InvalidParameter InvalidArgument 'Give a checkpoint, or its -Name and its VM.'
        return Write-Refusal $Cmdlet $refusal
    }
    Invoke-OnPart $Cmdlet VMSnapshot $AtCheckpoint
}

function Checkpoint-VM {
    # .SYNOPSIS
    # Takes a checkpoint, which stores the settings of the VM, but no guest state.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Alias('CheckpointName')] [string] $SnapshotName, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Passthru, [pscredential[]] $Credential, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            $localTime = (Get-NodeTime $machine).LocalDateTime
            $now = $localTime.ToString('M/d/yyyy - h:mm:ss tt', [cultureinfo]::InvariantCulture)
            Invoke-Hardware $machine create-checkpoint @{ name = $SnapshotName ? $SnapshotName : "$machine - ($now)" }
            if ($Passthru) { @(Get-Part $machine VMSnapshot)[-1] }
        }
    }
}

function Restore-VMSnapshot {
    # .SYNOPSIS
    # Returns a VM to the settings of a checkpoint. The VM is off afterwards, as after a production checkpoint.
    [CmdletBinding(SupportsShouldProcess)]
    param([psobject] $Name,
        [Parameter(ValueFromPipeline)] [Alias('VM', 'VMSnapshot', 'VMCheckpoint')] [psobject[]] $VMName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential,
        [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnCheckpoint $PSCmdlet {
            param([object] $snapshot)
            Assert-Checkpoint $snapshot
            $machine = Get-Related $snapshot VirtualMachine
            if (-not (Confirm-Change $PSCmdlet $snapshot)) { return }
            if ($machine.State -ne 'Off') { Invoke-Verb $machine vms turn-off }
            Invoke-Hardware $machine restore-checkpoint @{ name = "$($snapshot.Id)" }
            if ($Passthru) { $snapshot }
        }
    }
}

function Remove-VMSnapshot {
    # .SYNOPSIS
    # Deletes a checkpoint and, with -IncludeAllChildSnapshots, its descendants.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMSnapshot', 'VMCheckpoint')] [psobject[]] $VMName,
        [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName,
        [Alias('IncludeAllChildCheckpoints')] [switch] $IncludeAllChildSnapshots,
        [pscredential[]] $Credential, [switch] $Passthru, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnPart $PSCmdlet VMSnapshot {
            param([object] $snapshot)
            if (-not (Confirm-Change $PSCmdlet $snapshot)) { return }
            $ids, $all = @("$($snapshot.Id)"), (Get-Hardware $snapshot).checkpoints
            if ($IncludeAllChildSnapshots) {
                # A parent is older than its children.
                foreach ($one in $all) { if ($one.parent -in $ids) { $ids += $one.id } }
                $ids = $ids.Where({ $_ -in $all.ForEach({ $_.id }) })  # It may have gone with its own parent.
            }
            foreach ($id in $ids) { Invoke-Hardware $snapshot delete-checkpoint @{ name = $id } }
            if ($Passthru) { Get-Related $snapshot VirtualMachine }
        }
    }
}

function Rename-VMSnapshot {
    # .SYNOPSIS
    # Gives a checkpoint a new name.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMSnapshot', 'VMCheckpoint')] [psobject[]] $VMName,
        [string] $Name,
        [Parameter(Mandatory)] [string] $NewName, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [pscredential[]] $Credential)
    process {
        Invoke-OnPart $PSCmdlet VMSnapshot {
            param([object] $snapshot)
            if (-not (Confirm-Change $PSCmdlet $snapshot)) { return }
            Invoke-Hardware $snapshot rename-checkpoint @{ name = "$($snapshot.Id)"; to = $NewName }
            if ($Passthru) {
                @(Get-Part (Get-Related $snapshot VirtualMachine) VMSnapshot).Where({ $_.Id -eq $snapshot.Id })
            }
        }
    }
}

function Get-VMSnapshot {
    # .SYNOPSIS
    # Gets the checkpoints of VMs, or the parent or the children of a checkpoint.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('VM')] [ValidateNotNull()] [psobject[]] $VMName, [string[]] $Name,
        [Alias('CimSession')] [psobject[]] $ComputerName, [guid] $Id,
        [ValidateSet('Standard', 'Recovery', 'Planned', 'Missing', 'Replica', 'AppConsistentReplica', 'SyncedReplica')]
        [string] $SnapshotType = 'Standard',
        [pscredential[]] $Credential, [Microsoft.HyperV.PowerShell.VMSnapshot] $ChildOf,
        [Failsim.NamedObject] $ParentOf)
    process {
        if ($relative = $ChildOf ?? $ParentOf) { $PSBoundParameters.VMName = @(Get-Related $relative VirtualMachine) }
        Invoke-OnPart $PSCmdlet VMSnapshot | Where-Object {
            $_.SnapshotType -eq $SnapshotType -and (-not $Id -or $_.Id -eq $Id) -and
            (-not $ChildOf -or $_.ParentSnapshotId -eq $ChildOf.Id) -and
            (-not $ParentOf -or $_.Id -eq $ParentOf.ParentSnapshotId)
        }
    }
}

foreach ($verb in 'Export', 'Get', 'Remove', 'Rename', 'Restore') {
    Set-Alias "$verb-VMCheckpoint" "$verb-VMSnapshot" -WhatIf:$false
}
