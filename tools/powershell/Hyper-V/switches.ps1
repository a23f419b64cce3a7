# Virtual switches, and the one adapter of a VM. A VM moves only to nodes that have its switch.

function Find-Switch([object] $Node, [string] $Name) {
    $found = @(Get-Related $Node VMSwitch) -eq $Name
    if (-not $found) { throw (New-MissingRefusal VMSwitch $Name) }
    $found
}

function Set-Switch([object] $Machine, [string] $Name) { Set-Setting $Machine VirtualSwitch $Name 'vm/{0}' }

function Get-VMSwitch {
    [CmdletBinding()]
    param([Alias('SwitchName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnHyperV $PSCmdlet VMSwitch
}

function New-VMSwitch {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [Alias('SwitchName')] [string] $Name, [string] $SwitchType, [string[]] $NetAdapterName,
        [bool] $AllowManagementOS, [bool] $EnableEmbeddedTeaming, [Alias('CimSession')] [psobject[]] $ComputerName)
    Write-Unsimulated $PSCmdlet SwitchType, NetAdapterName, AllowManagementOS, EnableEmbeddedTeaming
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $names = Get-Setting $node VirtualSwitches
        if ($Name -in $names) { throw (New-Refusal InvalidParameter ResourceExists "$node has a switch '$Name' already.") }
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        Set-Setting $node VirtualSwitches ($names + $Name)
        Find-Switch $node $Name
    }
}

function Remove-VMSwitch {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('SwitchName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VMSwitch[]] $VMSwitch, [switch] $Force)
    process {
        Invoke-OnHyperV $PSCmdlet VMSwitch -From $VMSwitch {
            if (-not (Confirm-Change $PSCmdlet $args[0] -Ask)) { return }
            $node = Get-Related $args[0] ClusterNode
            Set-Setting $node VirtualSwitches ((Get-Setting $node VirtualSwitches) -ne $args[0].Name)
        }
    }
}

function Get-VMNetworkAdapter {
    [CmdletBinding(DefaultParameterSetName = 'Name')]
    param([Parameter(ParameterSetName = 'Name', Position = 0)] [string[]] $VMName,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM, [Parameter(Position = 1)] [string] $Name = '*')
    process {
        Invoke-OnHyperV $PSCmdlet VirtualMachine -By VMName -From $VM {
            Select-Named (Get-Related $args[0] VMNetworkAdapter) $Name (New-MissingRefusal VMNetworkAdapter $Name)
        }
    }
}

function Connect-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [string[]] $VMName,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VMNetworkAdapter[]] $VMNetworkAdapter,
        [Parameter(Mandatory, Position = 1)] [Alias('VMSwitch')] [string] $SwitchName)
    process {
        Invoke-OnHyperV $PSCmdlet VirtualMachine -By VMName -From $VMNetworkAdapter {
            $switch = Find-Switch (Get-Related $args[0] ClusterNode) $SwitchName
            if (Confirm-Change $PSCmdlet $args[0]) { Set-Switch $args[0] $switch }
        }
    }
}

function Disconnect-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [string[]] $VMName,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VMNetworkAdapter[]] $VMNetworkAdapter)
    process {
        Invoke-OnHyperV $PSCmdlet VirtualMachine -By VMName -From $VMNetworkAdapter {
            if (Confirm-Change $PSCmdlet $args[0]) { Set-Switch $args[0] '' }
        }
    }
}
