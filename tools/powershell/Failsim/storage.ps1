# The disks, volumes and shares of a node.

$StorageSpace = 'root/microsoft/windows/storage'

function Select-Volume([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node, [string] $FilePath, [psobject] $Partition) {
    $volumes = @(Get-ShownInstance $Node $StorageSpace MSFT_Volume).Where({ -not $Partition -or $_.Path -in $Partition.AccessPaths })
    if ($FilePath) {
        $folder = $FilePath.Replace('/', '\').TrimEnd('\') + '\'
        $mounted = @(Invoke-Wql $Node root/cimv2 'SELECT * FROM Win32_Volume').Where({ $folder.StartsWith($_.Name, 'OrdinalIgnoreCase') })
        if (-not $mounted) { throw (New-Refusal PathNotFound ObjectNotFound "No volume holds '$FilePath'.") }
        $volumes = $volumes.Where({ $_.Path -eq $mounted[-1].DeviceID })
    }
    Select-Matching $Cmdlet $volumes @{ DriveLetter = 'DriveLetter'; FileSystemLabel = 'FileSystemLabel'; Path = 'Path'; UniqueId = 'UniqueId' }
}

function Get-Volume {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [char[]] $DriveLetter, [Alias('FriendlyName')] [string[]] $FileSystemLabel, [string[]] $Path,
        [string[]] $UniqueId, [string] $FilePath, [Parameter(ValueFromPipeline)] [psobject] $Partition, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnComputer $PSCmdlet { Select-Volume $PSCmdlet $args[0] $FilePath $Partition } }
}

function Get-Disk {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0, ValueFromPipelineByPropertyName)] [Alias('DeviceId', 'DiskNumber')] [uint32[]] $Number, [string[]] $FriendlyName,
        [Alias('Id')] [string[]] $UniqueId, [string[]] $SerialNumber, [string[]] $Path, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            $disks = Get-ShownInstance $args[0] $StorageSpace MSFT_Disk | Add-Member AliasProperty DiskNumber Number -PassThru
            Select-Matching $PSCmdlet @($disks) @{ Number = 'Number'; FriendlyName = 'FriendlyName'; UniqueId = 'UniqueId'; SerialNumber = 'SerialNumber'; Path = 'Path' }
        }
    }
}

function Get-Partition {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0, ValueFromPipelineByPropertyName)] [Alias('Number')] [uint32[]] $DiskNumber, [uint32[]] $PartitionNumber,
        [char[]] $DriveLetter, [psobject] $Disk, [psobject] $Volume, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            $partitions = @(Get-ShownInstance $args[0] $StorageSpace MSFT_Partition).Where({
                    (-not $Disk -or $_.DiskNumber -eq $Disk.Number) -and (-not $Volume -or $Volume.Path -in $_.AccessPaths)
                })
            Select-Matching $PSCmdlet $partitions @{
                DiskNumber = 'DiskNumber'; PartitionNumber = 'PartitionNumber'; DriveLetter = 'DriveLetter'
            }
        }
    }
}

function Get-Share([object] $Node) {
    foreach ($share in Invoke-Wql $Node root/cimv2 'SELECT * FROM Win32_Share') {
        [pscustomobject] @{ Name = $share.Name; ScopeName = '*'; Path = $share.Path; Special = $share.Type -ne 0; PSComputerName = $Node.Name }
    }
}

function Get-SmbShare {
    [CmdletBinding()]
    param([string[]] $Name, [bool] $Special, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet { Select-Matching $PSCmdlet @(Get-Share $args[0]) @{ Name = 'Name'; Special = 'Special' } }
}

function New-SmbShare {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [ValidatePattern('^[^\\/=;:]{1,80}$')] [string] $Name, [Parameter(Mandatory)] [string] $Path, [string] $ScopeName,
        [string] $Description, [string[]] $FullAccess, [string[]] $ChangeAccess, [string[]] $ReadAccess, [bool] $ContinuouslyAvailable,
        [string] $CachingMode, [Alias('CimSession')] [psobject[]] $ComputerName)
    Write-Unsimulated $PSCmdlet ScopeName, Description, FullAccess, ChangeAccess, ReadAccess, ContinuouslyAvailable, CachingMode
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if ($Name -in (Get-Share $node).Name) { throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The name '$Name' has already been shared.") }
        if ($env:FAILSIM_DRIVE -and -not (Test-Path -LiteralPath $Path -PathType Container)) {
            throw (New-Refusal ERROR_FILE_NOT_FOUND ObjectNotFound "The folder '$Path' does not exist.")
        }
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        Edit-List (Get-Origin $node).Connection "node/$node" Shares "$Name=$(ConvertTo-WindowsPath $Path)"
        Get-Share $node | Where-Object Name -EQ $Name
    }
}

function Remove-SmbShare {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [string[]] $Name, [switch] $Force, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($share in Select-Matching $PSCmdlet @(Get-Share $node) @{ Name = 'Name' }) {
                if ($share.Special) { throw (New-Lack feature 'removing an administrative share' "The share '$($share.Name)' cannot be removed.") }
                if (Confirm-Change $PSCmdlet $share.Name -Ask) { Edit-List (Get-Origin $node).Connection "node/$node" Shares "$($share.Name)=$($share.Path)" -Remove }
            }
        }
    }
}
