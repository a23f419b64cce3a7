# Pins a virtual adapter of the node to one member of its switch's team. The mapping is stored, and has no effect.

function Get-VMNetworkAdapterTeamMapping {
    # .SYNOPSIS
    # Gets the team members to which the node's virtual adapters are pinned. The adapters of VMs are not supported.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [switch] $ManagementOS, [Alias('VMNetworkAdapterName')] [string[]] $Name,
        [string] $SwitchName, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        foreach ($adapter in @(Select-ManagementAdapter $node $Name).Where({ $SwitchName -in '', $_.SwitchName })) {
            $index = (Get-AdapterSetting $node $adapter.DeviceId)['TeamMapping']
            if (-not $index) { continue }
            $member = Failsim\Get-NetAdapter -InterfaceIndex $index -ComputerName $node
            [pscustomobject] @{
                NetAdapterName = $member.Name; NetAdapterDeviceId = $member.InterfaceGuid
                ParentAdapter = $adapter; ComputerName = $node.Name
            }
        }
    }
}

function Set-VMNetworkAdapterTeamMapping {
    # .SYNOPSIS
    # Pins a virtual adapter of the node to a member of its switch's team. The mapping is stored, but has no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [Alias('VMNetworkAdapter')]
        [PSTypeName('Microsoft.HyperV.PowerShell.VMInternalNetworkAdapter')] [psobject[]] $VMName,
        [switch] $ManagementOS, [string] $VMNetworkAdapterName, [string] $SwitchName,
        [Parameter(Mandatory)] [string] $PhysicalNetAdapterName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Edit-ManagementAdapter $PSCmdlet PhysicalNetAdapterName {
            param([object] $node, [psobject] $adapter)
            $team = (Find-Switch $node $adapter.SwitchName).NetAdapterInterfaceDescriptions
            $member = @(Failsim\Get-NetAdapter -Physical -ComputerName $node).Where({
                $_.Name -in $PhysicalNetAdapterName, (Get-Synonym $PhysicalNetAdapterName) -and
                $_.InterfaceDescription -in $team
            })
            if (-not $member) {
                $message = "'$PhysicalNetAdapterName' is not in the team of '$($adapter.SwitchName)'."
                throw (New-Refusal InvalidParameter InvalidArgument $message)
            }
            @{ TeamMapping = $member[0].ifIndex }
        }
    }
}

function Remove-VMNetworkAdapterTeamMapping {
    # .SYNOPSIS
    # Unpins a virtual adapter of the node from its team member.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [switch] $ManagementOS, [Alias('VMNetworkAdapterName')] [string[]] $Name,
        [string] $SwitchName, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    Edit-ManagementAdapter $PSCmdlet @() { @{ TeamMapping = $null } }
}
