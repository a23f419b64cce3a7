# Finding, making and removing VMs.

function New-MissingIdRefusal([guid] $Id) {
    New-Refusal ObjectNotFound ObjectNotFound "Hyper-V was unable to find a virtual machine with id `"$Id`"."
}

# On Windows, -VM abbreviates -VMName. Here it needs an alias, because -VMId would make it ambiguous.
function Get-VM {
    # .SYNOPSIS
    # Gets the VMs of the local node, of the nodes that -ComputerName names, or of piped cluster objects.
    [CmdletBinding()]
    param([Alias('VMName', 'VM')] [string[]] $Name, [Alias('VMId')] [guid] $Id,
        [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(ValueFromPipeline)] [ValidateNotNull()] [psobject[]] $ClusterObject, [pscredential[]] $Credential)
    process {
        if ($ClusterObject -and $ClusterObject[0] -is [guid]) { $Id, $ClusterObject = $ClusterObject[0], @() }
        $vms = @(Invoke-OnHyperV $PSCmdlet VirtualMachine -From $ClusterObject)
        if ($Id) { $vms = $vms.Where({ $_.Id -eq $Id }) }
        if ($Id -and -not $vms) { Write-Refusal $PSCmdlet (New-MissingIdRefusal $Id) $Id }
        $vms
    }
}

function Set-FirstBootDevice([object] $Machine, [string] $Device) {
    if ($Device -eq 'CD' -and -not $Machine.DVDDrives) { Invoke-Hardware $Machine add-drive @{ dvd = $true } }
    if ($Machine.Generation -eq 1) {
        return Set-PassiveSetting $Machine VMBios @{
            StartupOrder = Format-StartupOrder (, $Device + (Get-Part $Machine VMBios).StartupOrder)
        }
    }
    $kind = $Device -eq 'CD' ? 'DvdDrive' : $Device -like '*Adapter' ? 'VMNetworkAdapter' : 'HardDiskDrive'
    $first = @(Get-Part $Machine $kind)
    if ($first) { Set-PassiveSetting $Machine VMFirmware @{ BootDevices = Get-BootKey $first[0] } }
}

# Returns false if the script cannot see the drive that the folder is on.
function New-ConfigurationFolder([string] $Folder) {
    $env:FAILSIM_DRIVE -and $Folder -match '^([c-z]:|\\\\[^\\]+\\([c-z]|ClusterStorage)\$)' -and
        [IO.Directory]::CreateDirectory("$Folder\Virtual Machines".Replace('\', '/'))
}

function New-VM {
    # .SYNOPSIS
    # Creates a VM on a node. Its memory is simulated without being allocated, so a VM of 2GB takes none of the real
    # machine's memory.
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('VMName')] [string] $Name = 'New Virtual Machine', [long] $MemoryStartupBytes = 1GB,
        [ValidateRange(1, 2)] [int16] $Generation, [string] $SwitchName, [string] $Path, [string] $VHDPath,
        [string] $NewVHDPath, [uint64] $NewVHDSizeBytes = 127GB, [switch] $NoVHD,
        [Alias('CimSession')] [psobject[]] $ComputerName, [version] $Version, [switch] $Force,
        [ValidateSet('CD', 'IDE', 'LegacyNetworkAdapter', 'NetworkAdapter', 'VHD')] [string] $BootDevice,
        [pscredential[]] $Credential, [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $connection = Get-ConnectionOf $node
        if (@($VHDPath, $NewVHDPath, $NoVHD).Where({ $_ }).Count -gt 1) {
            throw (New-Refusal InvalidParameter InvalidArgument 'Give one of -VHDPath, -NewVHDPath and -NoVHD.')
        }
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        $body = @{
            name = $Name; memory_bytes = $MemoryStartupBytes
            owner = $node.Name; modelled = $true; unclustered = $true; no_disk = -not "$VHDPath$NewVHDPath"
        }
        $body += Get-Body $PSCmdlet @{ Generation = 'generation'; SwitchName = 'switch' }
        $body['generation'] ??= 1
        if (-not $Version) { $Version = [version] (Get-Row (Get-Related $node VMHost)).default_vm_version }
        if ($Path) { $body.folder = "$((ConvertTo-NewFilePath $Path).TrimEnd('\'))\$Name" }
        elseif ($folder = Get-Setting $node VirtualMachinePath) { $body.folder = $folder }
        if ($VHDPath) { $body.disk = ConvertTo-WindowsPath $VHDPath }
        if ($NewVHDPath) { $body.disk = ConvertTo-NewFilePath $NewVHDPath }
        if ($body['disk'] -match '^[^\\/:]+$' -and ($folder = Get-Setting $node VirtualHardDiskPath)) {
            $body.disk = "$($folder.TrimEnd('\'))\$($body.disk)"
        }
        if ($NewVHDPath) { $body.disk_size_bytes = $NewVHDSizeBytes }
        Invoke-AsHyperV { Invoke-Task $connection POST vms $body }
        $machine = Find-ClusterObject $connection VirtualMachine $Name
        Invoke-OrUndo {
            Set-Setting $machine ConfigurationVersion $Version.Major 'vm/{0}'
            if ($body['generation'] -eq 1) {
                Invoke-Hardware $machine add-drive @{ dvd = $true; number = 1; location = 0 }
            }
            if ($BootDevice) { Set-FirstBootDevice $machine $BootDevice }
        } { Remove-ClusterObject $machine vms @{ disks = [bool] $NewVHDPath } }
        if ($Path) { $null = New-ConfigurationFolder $body.folder }
        $machine
    }
}

function Remove-VM {
    # .SYNOPSIS
    # Deletes a VM. The virtual hard disks that were created for it or attached to it remain, as on Windows.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')]
        [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM, [switch] $Force, [switch] $Passthru,
        [pscredential[]] $Credential, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnHyperV $PSCmdlet VirtualMachine -From $VM {
            param([object] $machine)
            if (-not (Confirm-Change $PSCmdlet $machine -Ask)) { return }
            Remove-VirtualMachine $machine
            if ($Passthru) { $machine }
        }
    }
}

function Update-VMVersion {
    # .SYNOPSIS
    # Raises the configuration version of a VM to the newest that its node supports. The VM must be off.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Force, [switch] $Passthru, [pscredential[]] $Credential, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Assert-Off $machine
            if (-not (Confirm-Change $PSCmdlet $machine -Ask)) { return }
            $newest = (Get-Row (Get-Related (Get-Related $machine ClusterNode) VMHost)).newest_vm_version
            if ($newest -gt ([version] $machine.Version).Major) {
                Set-Setting $machine ConfigurationVersion $newest 'vm/{0}'
            }
            if ($Passthru) { $machine }
        }
    }
}

foreach ($command in 'Get-VMConnectAccess', 'Get-VMFibreChannelHba', 'Get-VMAssignableDevice',
    'Get-VMGpuPartitionAdapter', 'Get-VMNetworkAdapterAcl', 'Get-VMNetworkAdapterExtendedAcl',
    'Get-VMRemoteFx3dVideoAdapter') {
    Add-Command $command {
        # .SYNOPSIS
        # Always returns nothing, because a simulated VM cannot have such objects. A VM that does not exist causes an
        # error.
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        begin { Add-Asked empty $MyInvocation.MyCommand.Name }
        process { $null = Invoke-OnVm $PSCmdlet }
    }
}
