# Resource metering. The cluster records only when it began, so a report shows what the VM uses now.

foreach ($command in 'Enable-VMResourceMetering', 'Disable-VMResourceMetering', 'Reset-VMResourceMetering') {
    Add-Command $command {
        # .SYNOPSIS
        # Starts, stops or restarts resource metering for a VM. Only the start time is recorded.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'Name')] [psobject[]] $VMName,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            $action = $MyInvocation.MyCommand.Verb
            Invoke-OnVm $PSCmdlet {
                param([object] $machine)
                if ($machine.ResourceMeteringEnabled -eq ($action -eq 'Enable')) { return }
                Set-VmSetting $PSCmdlet $machine VirtualMachine @{
                    MeteredSince = $action -eq 'Disable' ? 0 : (Get-NodeTime $machine).ToUnixTimeSeconds()
                }
            }
        }
    }
}

function Measure-VM {
    # .SYNOPSIS
    # Reports the memory and the disk space that a metered VM uses now, not an average. Processor use and I/O are always
    # 0.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'Name')] [psobject[]] $VMName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if (-not $machine.ResourceMeteringEnabled) {
                throw (New-Refusal InvalidState InvalidOperation "Resource metering is not enabled for '$machine'.")
            }
            $memory, $disks = [int] ($machine.MemoryAssigned / 1MB), 0L
            foreach ($drive in $machine.HardDrives) {
                $disks += [long] ((Get-VirtualDiskObject (Get-Related $machine ClusterNode) $drive.Path).Size / 1MB)
            }
            [pscustomobject] @{
                PSTypeName = 'Microsoft.HyperV.PowerShell.VMMeteringReportForVirtualMachine'
                ComputerName = $machine.ComputerName; VMId = $machine.Id; VMName = $machine.Name
                MeteringDuration =
                    (Get-NodeTime $machine) - [DateTimeOffset]::FromUnixTimeSeconds($machine.MeteredSince)
                AverageMemoryUsage = $memory; MaximumMemoryUsage = $memory; MinimumMemoryUsage = $memory
                AvgRAM = $memory; MaxRAM = $memory; MinRAM = $memory
                TotalDiskAllocation = $disks; TotalDisk = $disks; AverageProcessorUsage = 0; AvgCPU = 0
                AggregatedAverageNormalizedIOPS = 0; AggregatedAverageLatency = 0
                AggregatedDiskDataRead = 0; AggregatedDiskDataWritten = 0
                AggregatedNormalizedIOCount = 0; NetworkMeteredTrafficReport = @(); HardDiskMetrics = @()
            }
        }
    }
}
