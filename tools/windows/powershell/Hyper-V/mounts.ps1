# Mounts, compacts and merges virtual hard disks. A mounted disk is a disk of its node, which scripts can format.

function Mount-VHD {
    # .SYNOPSIS
    # Makes a virtual hard disk a disk of the node, which scripts can partition and format.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline, ValueFromPipelineByPropertyName)] [Alias('FullName')]
        [string[]] $Path,
        [switch] $ReadOnly, [switch] $NoDriveLetter, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVirtualDisk $PSCmdlet {
            param([object] $node, [object] $disk)
            Mount-VirtualDisk $node $disk $ReadOnly $NoDriveLetter
        }
    }
}

function Dismount-VHD {
    # .SYNOPSIS
    # Detaches a mounted virtual hard disk from its node.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Path')]
    param([Parameter(Mandatory, ParameterSetName = 'Path', Position = 0, ValueFromPipeline,
            ValueFromPipelineByPropertyName)] [Alias('FullName')] [string[]] $Path,
        [Parameter(Mandatory, ParameterSetName = 'Disk', Position = 0)] [Alias('Number')] [uint32] $DiskNumber,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        if (-not $Path) {
            $PSBoundParameters.Path = Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                (Failsim\Get-Disk $DiskNumber -ComputerName $node)?.Location
            }
        }
        Invoke-OnVirtualDisk $PSCmdlet {
            param([object] $node, [psobject] $disk)
            if ($null -eq $disk.DiskNumber) {
                throw (New-Refusal InvalidState InvalidOperation "'$($disk.Path)' is not mounted.")
            }
            Set-VirtualDiskSetting $node $disk.Path @{ MountedOn = $null }
        }
    }
}

function Optimize-VHD {
    # .SYNOPSIS
    # Checks that Hyper-V would accept a virtual hard disk for compaction. The disk never shrinks, because no guest
    # frees a block.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline, ValueFromPipelineByPropertyName)] [Alias('FullName')]
        [string[]] $Path,
        [ValidateSet('Full', 'Quick', 'Retrim', 'Pretrimmed', 'Prezeroed')] [string] $Mode, [switch] $Passthru,
        [switch] $AsJob, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVirtualDisk $PSCmdlet {
            param([object] $node, [psobject] $disk)
            if ($disk.VhdType -eq 'Fixed') {
                $message = "'$($disk.Path)' is a fixed disk, which cannot be compacted."
                throw (New-Refusal InvalidParameter InvalidArgument $message)
            }
            if (-not @(Failsim\Get-Disk -ComputerName $node).Where({ $_.Location -eq $disk.Path -and $_.IsReadOnly })) {
                Assert-Detached $disk
            }
        }
    }
}

function Merge-VHD {
    # .SYNOPSIS
    # Merges a differencing disk into its parent or another ancestor, and deletes the merged disks. To merge the disk of
    # a checkpoint, remove the checkpoint instead.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline, ValueFromPipelineByPropertyName)] [Alias('FullName')] [string] $Path,
        [string] $DestinationPath, [switch] $Force, [switch] $Passthru, [switch] $AsJob,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVirtualDisk $PSCmdlet {
            param([object] $node, [psobject] $disk)
            if ($disk.Path -match '\.avhdx?\z') {
                throw (New-Lack feature "merging a checkpoint's disk" 'Remove the checkpoint to merge its disk.')
            }
            $target = $DestinationPath ? (Get-VirtualDiskObject $node $DestinationPath).Path : $disk.ParentPath
            $merged = while ($disk.Path -ne $target) {
                if (-not $disk.ParentPath) {
                    $message = "'$Path' is not a differencing disk of the destination."
                    throw (New-Refusal InvalidParameter InvalidArgument $message)
                }
                Assert-Detached $disk
                $disk.Path
                $disk = Get-VirtualDiskObject $node $disk.ParentPath
            }
            Assert-Detached $disk
            foreach ($child in $merged) {
                Invoke-AsHyperV { Invoke-Task (Get-Origin $node).Connection DELETE disks, $child @{ force = $true } }
            }
            $target
        }
    }
}
