# Finding, making and removing VMs.

function Get-VMHost {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnHyperV $PSCmdlet VMHost }
}

function Get-VM {
    [CmdletBinding()]
    param([Alias('VMName')] [string[]] $Name, [Alias('VMId')] [guid] $Id, [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(ValueFromPipeline)] [ValidateNotNull()] [psobject[]] $ClusterObject)
    process {
        $vms = @(Invoke-OnHyperV $PSCmdlet VirtualMachine -From $ClusterObject).Where({ -not $Id -or $_.Id -eq $Id })
        if ($Id -and -not $vms) {
            Write-Refusal $PSCmdlet -Target $Id (
                New-Refusal ObjectNotFound ObjectNotFound "Hyper-V was unable to find a virtual machine with id `"$Id`".")
        }
        $vms
    }
}

# Its memory is modelled: a VM of 2GB takes none of this machine's.
function New-VM {
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('VMName')] [string] $Name = 'New Virtual Machine', [long] $MemoryStartupBytes = 1GB,
        [int16] $Generation, [string] $SwitchName, [string] $Path, [string] $VHDPath, [string] $NewVHDPath,
        [uint64] $NewVHDSizeBytes, [switch] $NoVHD, [Alias('CimSession')] [psobject[]] $ComputerName)
    Write-Unsimulated $PSCmdlet Generation, Path, VHDPath, NewVHDPath, NewVHDSizeBytes
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $switch = if ($SwitchName) { Find-Switch $node $SwitchName }
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        $connection = Get-ConnectionOf $node
        Invoke-Task $connection POST vms @{
            name = $Name; memory_bytes = $MemoryStartupBytes; owner = $node.Name; modelled = $true
        }
        $vm = Find-ClusterObject $connection VirtualMachine $Name
        if ($switch) { Set-Switch $vm $switch }
        $vm
    }
}

function Remove-VM {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM, [switch] $Force)
    process {
        Invoke-OnHyperV $PSCmdlet VirtualMachine -From $VM {
            if (Confirm-Change $PSCmdlet $args[0] -Ask) { Remove-ClusterObject $args[0] vms }
        }
    }
}

# No VM has a checkpoint or a replica: the answer is none, or that there is no such VM.
foreach ($command in 'Get-VMSnapshot', 'Get-VMReplication') {
    Add-Command $command {
        [CmdletBinding()]
        param([string[]] $VMName, [Alias('CimSession')] [psobject[]] $ComputerName,
            [Parameter(ValueFromPipeline)] [psobject[]] $VM)
        process { $null = Invoke-OnHyperV $PSCmdlet VirtualMachine -By VMName -From $VM }
    }
}
