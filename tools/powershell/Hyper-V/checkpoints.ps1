# Checkpoints. A checkpoint stores the settings of its VM, but no guest state. They are read like other VM parts.

function Set-Checkpoint([object] $Object, [hashtable] $Changes) {
    $origin = Get-Origin $Object
    Update-Stored $origin.Connection "vm/$($origin.Row.name)" Checkpoints $Changes
}

# As it is stored now.
function Find-Checkpoint([object] $Snapshot) {
    $found = (Get-Checkpoint $Snapshot).All.Where({ $_.Id -eq $Snapshot.Id })
    if (-not $found) { throw (New-MissingRefusal VMSnapshot $Snapshot.Name) }
    $found[0]
}

function Checkpoint-VM {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Alias('CheckpointName')] [string] $SnapshotName, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if ($machine.CheckpointType -eq 'Disabled') {
                throw (New-Refusal InvalidState InvalidOperation "Checkpoints of '$machine' are disabled.")
            }
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            $before, $now = (Get-Checkpoint $machine), [DateTimeOffset]::Now
            $entry = @{
                Id       = "$([guid]::NewGuid())"; Time = $now.ToUnixTimeMilliseconds(); Parent = $before.Current
                Name     = $SnapshotName ? $SnapshotName : "$machine - ($($now.ToString('M/d/yyyy - h:mm:ss tt', [cultureinfo]::InvariantCulture)))"
                Hardware = Get-Setting $machine Hardware 'vm/{0}'
                Switch   = Get-Setting $machine VirtualSwitch 'vm/{0}'
            }
            Set-Checkpoint $machine @{ Current = $entry.Id; All = $before.All + $entry }
            if ($Passthru) { @(Get-Part $machine VMSnapshot)[-1] }
        }
    }
}

# The VM is off afterwards, as after a production checkpoint.
function Restore-VMSnapshot {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name, [Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMSnapshot')] [psobject[]] $VMName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process {
        if (-not $Name -and $VMName[0] -isnot [Microsoft.HyperV.PowerShell.VMSnapshot]) {
            return Write-Refusal $PSCmdlet (New-Refusal InvalidParameter InvalidArgument 'Give a checkpoint, or its -Name.')
        }
        Invoke-OnPart $PSCmdlet VMSnapshot {
            param([object] $snapshot)
            $entry, $machine = (Find-Checkpoint $snapshot), (Get-Related $snapshot VirtualMachine)
            if (-not (Confirm-Change $PSCmdlet $snapshot)) { return }
            if ($machine.State -ne 'Off') { Invoke-Verb $machine vms turn-off }
            Set-Setting $machine Hardware $entry.Hardware 'vm/{0}'
            Set-Setting $machine VirtualSwitch $entry.Switch 'vm/{0}'
            Set-Checkpoint $machine @{ Current = $entry.Id }
            if ($Passthru) { $snapshot }
        }
    }
}

# What came from it comes from its parent afterwards.
function Remove-VMSnapshot {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMSnapshot')] [psobject[]] $VMName, [string[]] $Name,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMSnapshot {
            param([object] $snapshot)
            $gone, $before = (Find-Checkpoint $snapshot), (Get-Checkpoint $snapshot)
            if (-not (Confirm-Change $PSCmdlet $snapshot)) { return }
            $rest = $before.All.Where({ $_.Id -ne $gone.Id }).ForEach({ @{} + $_ })
            foreach ($child in $rest.Where({ $_.Parent -eq $gone.Id })) { $child.Parent = $gone.Parent }
            Set-Checkpoint $snapshot @{ Current = $before.Current -eq $gone.Id ? $gone.Parent : $before.Current; All = @($rest) }
        }
    }
}
