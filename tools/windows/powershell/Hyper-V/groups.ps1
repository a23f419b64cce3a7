# VM groups, which collect VMs or other groups. They do not affect placement. lib/vm_groups.ps1 reads them.

# Runs $Change with the node and each group that the cmdlet's -VMGroup holds or names.
function Invoke-OnVmGroup([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Change, [switch] $Ask) {
    $groups = foreach ($given in $Cmdlet.MyInvocation.BoundParameters.VMGroup) {
        $given -isnot [string] -and $given -isnot [guid] ? $given :
            (Invoke-OnComputer $Cmdlet { param([object] $node) Find-VmGroup $node $given })
    }
    foreach ($group in $groups) {
        Invoke-Step $Cmdlet {
            $node = Find-Computer $group.ComputerName
            if (Confirm-Change $Cmdlet $group.Name -Ask:$Ask) { & $Change $node (Find-VmGroup $node $group.Id) }
            if ($Cmdlet.MyInvocation.BoundParameters['Passthru']) { Find-VmGroup $node $group.Id }
        } $group
    }
}

function Find-VmGroup([object] $Node, [string] $NameOrId) {
    $all = @(Get-VmGroupObject $Node)
    ($all | Where-Object { "$($_.Id)" -eq $NameOrId }) ??
        (Select-Named $all $NameOrId (New-Refusal ObjectNotFound ObjectNotFound "$Node has no VM group '$NameOrId'."))
}

# Returns the group, and all groups below it.
function Expand-VmGroup([psobject] $Group) {
    $Group
    foreach ($member in $Group.VMGroupMembers) { Expand-VmGroup $member }
}

function Get-VMGroup {
    # .SYNOPSIS
    # Gets the VM groups of a node. A group shows only the members that are on that node.
    [CmdletBinding()]
    param([Alias('Id')] [string[]] $Name = '*', [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential)
    foreach ($one in $Name) {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            Find-VmGroup $node $one
        }
    }
}

function New-VMGroup {
    # .SYNOPSIS
    # Creates a group of VMs or of other VM groups. The group belongs to one node, and does not affect placement.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name,
        [Parameter(Mandatory)] [ValidateSet('VMCollectionType', 'ManagementCollectionType')] [string] $GroupType,
        [guid] $Id = [guid]::NewGuid(), [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    New-RecordObject $PSCmdlet $Id { @{ Label = $Name; GroupType = $GroupType } } |
        ForEach-Object { Find-VmGroup (Find-Computer $_.PSComputerName) $Id }
}

function Rename-VMGroup {
    # .SYNOPSIS
    # Gives a VM group a new name.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'Id')] [psobject[]] $VMGroup,
        [Parameter(Mandatory)] [string] $NewName, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVmGroup $PSCmdlet {
            param([object] $node, [object] $group)
            Update-Record $node VMGroup $group.Id { param([hashtable] $now) if ($now) { @{ Label = $NewName } } }
        }
    }
}

function Remove-VMGroup {
    # .SYNOPSIS
    # Deletes a VM group, but not its members.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'Id')] [psobject[]] $VMGroup, [switch] $Force,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVmGroup $PSCmdlet -Ask {
            param([object] $node, [psobject] $group)
            # The GUID is in the keys of the group's members, and of its own memberships.
            Remove-Record $node VMGroupMember (@(Get-RecordName $node VMGroupMember) -like "*$($group.Id)*")
            Remove-Record $node VMGroup $group.Id
        }
    }
}

foreach ($verb in 'Add', 'Remove') {
    Add-Command "$verb-VMGroupMember" {
        # .SYNOPSIS
        # Adds or removes members of a VM group. The members must be on the node of the group.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, Position = 0, ValueFromPipeline)] [Alias('Name', 'Id')] [psobject[]] $VMGroup,
            [Parameter(Mandatory, Position = 1, ParameterSetName = 'VMCollectionType')]
            [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM,
            [Parameter(Mandatory, ParameterSetName = 'ManagementCollectionType')]
            [PSTypeName('Microsoft.HyperV.PowerShell.VMGroup')] [psobject[]] $VMGroupMember,
            [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            $isAdded = $MyInvocation.MyCommand.Verb -eq 'Add'
            Invoke-OnVmGroup $PSCmdlet {
                param([object] $node, [psobject] $group)
                foreach ($member in $VM ?? $VMGroupMember) {
                    $problem =
                        $group.GroupType -ne $PSCmdlet.ParameterSetName ? "does not fit the type $($group.GroupType)" :
                        $member.ComputerName -ne $node.Name ? "is not on $node" :
                        ($member.Id -in (Get-VmGroupMemberId $node $group.Id)) -eq $isAdded ?
                            "is $($isAdded ? 'already' : 'not') in the group" :
                        $VMGroupMember -and $group.Id -in (Expand-VmGroup $member).Id ? 'would contain itself' : ''
                    if ($problem) { throw (New-Refusal InvalidParameter InvalidArgument "'$($member.Name)' $problem.") }
                    if ($isAdded) { Add-Record $node VMGroupMember "$($group.Id)/$($member.Id)" }
                    else { Remove-Record $node VMGroupMember "$($group.Id)/$($member.Id)" }
                }
            }
        }
    }
}
