# Virtual hard disks. A disk is a row in the cluster database. Behind the gateway, host/disk_files.ps1 shows it as a
# file.

# Returns the path that $File would have in $Folder.
function Join-FileName([string] $Folder, [string] $File) {
    "$((ConvertTo-WindowsPath $Folder).TrimEnd('\'))\$($File.Split('\')[-1])"
}

# The copy of a differencing disk has no parent.
function Copy-VirtualDisk([object] $Node, [string] $Path, [string] $Target, [string] $Type, [hashtable] $Fields = @{}) {
    $source = Get-VirtualDiskObject $Node $Path
    $body = @{
        path = ConvertTo-NewFilePath $Target; size_bytes = $source.Size
        fixed = ($Type ? $Type : $source.VhdType) -eq 'Fixed'
    }
    Invoke-AsHyperV { Invoke-Task (Get-Origin $Node).Connection POST disks ($body + $Fields) }
}

# Runs $Change with the node and each disk of -Path, and handles -WhatIf and -Passthru. $Change may return the path of
# another disk to pass through.
function Invoke-OnVirtualDisk([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Change) {
    foreach ($file in $Cmdlet.MyInvocation.BoundParameters.Path) {
        Invoke-OnComputer $Cmdlet {
            param([object] $node)
            $disk = Get-VirtualDiskObject $node $file
            if (-not (Confirm-Change $Cmdlet $file)) { return }
            $result = (& $Change $node $disk) ?? $file
            if ($Cmdlet.MyInvocation.BoundParameters['Passthru']) { Get-VirtualDiskObject $node $result }
        }
    }
}

# The paths that a path, a drive, the id of a VM or an object with a VMId stands for.
function Get-DiskPath([hashtable] $Connection, [psobject] $Source) {
    if ((Get-Origin $Source)?['Kind'] -eq 'HardDiskDrive') { return $Source.Path }
    $id = $Source.PSObject.Properties['VMId'] ? $Source.VMId : $Source -as [guid]
    if (-not $id) {
        return ($Source.PSObject.Properties['Path'] ?? $Source.PSObject.Properties['FullName'])?.Value ?? "$Source"
    }
    $found = @(Get-ClusterObject $Connection VirtualMachine).Where({ $_.Id -eq $id })
    if (-not $found) { throw (New-MissingIdRefusal $id) }
    foreach ($drive in Get-Part $found[0] HardDiskDrive) { $drive.Path }
}

function Get-VHD {
    # .SYNOPSIS
    # Gets virtual hard disks by their path, their drive or the ID of their VM.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMId', 'FullName', 'Id')] [psobject[]] $Path,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        foreach ($node in Invoke-OnComputer $PSCmdlet { param([object] $node) $node }) {
            $connection = (Get-Origin $node).Connection
            foreach ($source in $Path) {
                foreach ($file in Invoke-Step $PSCmdlet { Get-DiskPath $connection $source } $source) {
                    Invoke-Step $PSCmdlet { Get-VirtualDiskObject $node $file } $file
                }
            }
        }
    }
}

function New-VHD {
    # .SYNOPSIS
    # Creates a dynamic, fixed or differencing virtual hard disk. The disk is a row in the cluster database.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Dynamic')]
    param([Parameter(Mandatory, Position = 0)] [string] $Path,
        [Parameter(Mandatory, ParameterSetName = 'Dynamic', Position = 1)]
        [Parameter(Mandatory, ParameterSetName = 'Fixed', Position = 1)] [Parameter(ParameterSetName = 'Differencing')]
        [uint64] $SizeBytes,
        [Parameter(ParameterSetName = 'Dynamic')] [switch] $Dynamic,
        [Parameter(Mandatory, ParameterSetName = 'Fixed')] [switch] $Fixed,
        [Parameter(Mandatory, ParameterSetName = 'Differencing')] [string] $ParentPath,
        [Parameter(ParameterSetName = 'Differencing')] [switch] $Differencing,
        [Alias('CimSession')] [psobject[]] $ComputerName, [Alias('BlockSizeBytes')] [uint32] $BlockSize,
        [Alias('LogicalSectorSizeBytes')] [ValidateSet(512, 4096)] [uint32] $LogicalSectorSize,
        [Alias('PhysicalSectorSizeBytes')] [ValidateSet(512, 4096)] [uint32] $PhysicalSectorSize,
        [pscredential[]] $Credential, [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (-not (Confirm-Change $PSCmdlet $Path)) { return }
        $wanted = @{ path = ConvertTo-NewFilePath $Path; fixed = [bool] $Fixed }
        $wanted += Get-Body $PSCmdlet @{ SizeBytes = 'size_bytes'; ParentPath = 'parent' }
        $wanted += Get-PassiveField $node VirtualHardDisk $PSCmdlet.MyInvocation.BoundParameters
        if ($ParentPath) { $wanted.Remove('size_bytes') }
        Invoke-AsHyperV { Invoke-Task (Get-Origin $node).Connection POST disks $wanted }
        if ($ParentPath -and $SizeBytes) {
            $connection, $size = (Get-Origin $node).Connection, @{ size_bytes = $SizeBytes }
            Invoke-OrUndo {
                Invoke-AsHyperV { Invoke-Task $connection POST disks, $wanted.path, resize $size }
            } { Invoke-Task $connection DELETE disks, $wanted.path }
        }
        Get-VirtualDiskObject $node $Path
    }
}

function Resize-VHD {
    # .SYNOPSIS
    # Changes the size of a virtual hard disk. -ToMinimumSize needs a disk that has a partition.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0, ValueFromPipelineByPropertyName)] [Alias('FullName')] [string[]] $Path,
        [Parameter(Mandatory, ParameterSetName = 'Size', Position = 1)] [uint64] $SizeBytes,
        [Parameter(Mandatory, ParameterSetName = 'Minimum')] [switch] $ToMinimumSize,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential,
        [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVirtualDisk $PSCmdlet {
            param([object] $node, [psobject] $disk)
            $bytes = ($ToMinimumSize ? $disk.MinimumSize : $SizeBytes) ??
                $(throw (New-Refusal InvalidParameter InvalidArgument "'$($disk.Path)' has no partition."))
            if ($bytes -ne $disk.Size) {
                Invoke-AsHyperV {
                    Invoke-Task (Get-Origin $node).Connection POST disks, $disk.Path, resize @{ size_bytes = $bytes }
                }
            }
        }
    }
}

function Test-VHD {
    # .SYNOPSIS
    # Returns true for every virtual hard disk that exists, because a disk has no content that could be damaged.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline, ValueFromPipelineByPropertyName)] [Alias('FullName')]
        [string[]] $Path,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        foreach ($file in $Path) {
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                [bool] (Get-VirtualDiskObject $node $file)
            }
        }
    }
}

function Convert-VHD {
    # .SYNOPSIS
    # Copies a detached virtual hard disk to a new fixed or dynamic disk, which has no parent.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [Alias('FullName')] [string] $Path,
        [Parameter(Mandatory)] [string] $DestinationPath, [ValidateSet('Fixed', 'Dynamic')] [string] $VHDType,
        [switch] $DeleteSource, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [pscredential[]] $Credential, [Alias('BlockSizeBytes')] [uint32] $BlockSize, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVirtualDisk $PSCmdlet {
            param([object] $node, [psobject] $disk)
            Assert-Detached $disk
            $fields = Get-PassiveField $node VirtualHardDisk $PSCmdlet.MyInvocation.BoundParameters
            Copy-VirtualDisk $node $Path $DestinationPath $VHDType $fields
            if ($DeleteSource) {
                Invoke-AsHyperV {
                    Invoke-Task (Get-Origin $node).Connection DELETE disks, $disk.Path @{ force = $true }
                }
            }
            $DestinationPath
        }
    }
}
