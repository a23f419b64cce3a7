# Exports and imports VMs. An export is a folder with copies of the disks and a configuration file. The file is JSON
# that only failsim reads. It is written only behind the gateway, because elsewhere a script has no Windows paths.

$ExportHeader = 'failsim virtual machine '
$ExportedProperties = 'Hardware', 'Checkpoints', 'ConfigurationVersion', 'MaximumMemory', 'VirtualSwitch'

# Parses the property Hardware, and adds the drive that it leaves out if the VM has only its own disk.
function Read-StoredHardware([string] $Text, [string] $VmName) {
    $hardware = ConvertFrom-Answer ($Text ? $Text : '{}')
    $hardware['Drives'] ??= @(
        @{ ControllerType = 'SCSI'; ControllerNumber = 0; ControllerLocation = 0; Path = "$VmName.vhdx" })
    $hardware
}

function Get-StoredDisk([hashtable] $Hardware) { $Hardware.Drives.Where({ -not $_['Dvd'] }) }

# Returns the property Hardware for a VM whose configuration and disks are in these folders.
function Move-StoredHardware([string] $Text, [string] $VmName, [string] $Folder, [string] $DiskFolder) {
    $hardware = Read-StoredHardware $Text $VmName
    $hardware.Path = $Folder
    foreach ($drive in Get-StoredDisk $hardware) { $drive.Path = Join-FileName $DiskFolder $drive.Path }
    ConvertTo-Json $hardware -Compress -Depth 4
}

# $Source is a VM, or a checkpoint. A checkpoint is exported as a VM that has its hardware and no checkpoints.
function Write-Export([Management.Automation.PSCmdlet] $Cmdlet, [object] $Source, [string] $Path) {
    if (-not (Confirm-Change $Cmdlet $Source)) { return }
    $machine = Get-Related $Source VirtualMachine
    $folder = ConvertTo-NewFilePath (Join-FileName $Path $machine.Name)
    $export = @{ Name = $machine.Name; Id = $Source.Id; Memory = $Source.MemoryStartup }
    foreach ($property in $ExportedProperties) { $export[$property] = Get-Setting $machine $property 'vm/{0}' }
    if ($Source -is [Microsoft.HyperV.PowerShell.VMSnapshot]) {
        $export.Hardware = (ConvertFrom-Answer $export.Checkpoints).All.Where({ $_.Id -eq $Source.Id })[0].Hardware
        $export.Checkpoints = ''
    }
    $stored, $index = @(Get-StoredDisk (Read-StoredHardware $export.Hardware $machine.Name)), 0
    foreach ($drive in Get-Part $Source HardDiskDrive) {
        $copyPath = Join-FileName "$folder\Virtual Hard Disks" $stored[$index++].Path
        Copy-VirtualDisk (Get-Related $machine ClusterNode) (Get-BasePath $drive) $copyPath
    }
    if (New-ConfigurationFolder $folder) {
        $null = [IO.Directory]::CreateDirectory("$folder\Snapshots")
        $file = "$folder\Virtual Machines\$("$($Source.Id)".ToUpperInvariant())"
        [IO.File]::WriteAllText("$file.vmcx", $ExportHeader + (ConvertTo-Json $export))
        foreach ($extension in 'vmgs', 'VMRS') {
            [IO.File]::WriteAllText("$file.$extension", 'An export holds no state of the guest.')
        }
    }
    if ($Cmdlet.MyInvocation.BoundParameters['Passthru']) { $Source }
}

function Export-VM {
    # .SYNOPSIS
    # Copies the disks and the configuration of a VM to a folder, without guest state. The configuration is written only
    # behind the gateway, and only failsim can read it.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Parameter(Mandatory)] [string] $Path, [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential, [switch] $Passthru, [switch] $AsJob,
        [ValidateSet('CaptureCrashConsistentState', 'CaptureSavedState', 'CaptureDataConsistentState')]
        [string] $CaptureLiveState)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        if ($CaptureLiveState -eq 'CaptureSavedState') { Write-Unsimulated $PSCmdlet CaptureLiveState }
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Write-Export $PSCmdlet $machine $Path
        }
    }
}

function Export-VMSnapshot {
    # .SYNOPSIS
    # Exports a checkpoint as a VM that has no checkpoints. The configuration is written only behind the gateway, and
    # only failsim can read it.
    [CmdletBinding(SupportsShouldProcess)]
    param([psobject] $Name, [Parameter(Mandatory)] [string] $Path,
        [Parameter(ValueFromPipeline)] [Alias('VM', 'VMSnapshot', 'VMCheckpoint')] [psobject[]] $VMName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru,
        [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnCheckpoint $PSCmdlet {
            param([object] $snapshot)
            Assert-Checkpoint $snapshot
            Write-Export $PSCmdlet $snapshot $Path
        }
    }
}

function Read-Export([string] $Path) {
    if (-not $env:FAILSIM_DRIVE) {
        throw (New-Refusal NotSimulated NotImplemented 'A VM can be imported only behind the gateway.')
    }
    if (-not [IO.File]::Exists($Path)) {
        throw (New-Refusal ObjectNotFound ObjectNotFound "The file '$Path' does not exist.")
    }
    $text = [IO.FileInfo]::new($Path).get_Length() -le 1MB ? [IO.File]::ReadAllText($Path) : ''
    if ($text.StartsWith($ExportHeader, 'Ordinal')) { return ConvertFrom-Answer $text.Substring($ExportHeader.Length) }
    $message = "'$Path' is not a configuration that failsim's Export-VM has written."
    throw (New-Refusal InvalidParameter InvalidData $message)
}

# Returns the properties of the imported VM.
function Get-ImportedProperty([hashtable] $Export, [string] $Folder, [string] $DiskFolder) {
    $properties = [ordered] @{}
    foreach ($name in $ExportedProperties) { $properties[$name] = $Export[$name] }
    $properties.Hardware = Move-StoredHardware $Export.Hardware $Export.Name $Folder $DiskFolder
    if (-not $Export.Checkpoints) { return $properties }
    $checkpoints = ConvertFrom-Answer $Export.Checkpoints
    foreach ($one in $checkpoints.All) {
        $one.Hardware = Move-StoredHardware $one.Hardware $Export.Name $Folder $DiskFolder
    }
    $properties.Checkpoints = ConvertTo-Json $checkpoints -Compress -Depth 4
    $properties
}

function Import-VM {
    # .SYNOPSIS
    # Creates a VM from an export that failsim has written. It works only behind the gateway.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Register')]
    param([Parameter(Mandatory, Position = 0, ValueFromPipeline)] [Alias('CompatibilityReport')] [psobject] $Path,
        [Parameter(ParameterSetName = 'Register')] [switch] $Register,
        [Parameter(Mandatory, ParameterSetName = 'Copy')] [switch] $Copy,
        [Parameter(ParameterSetName = 'Copy')] [switch] $GenerateNewId,
        [Parameter(ParameterSetName = 'Copy', Position = 1)] [string] $VhdDestinationPath,
        [Parameter(ParameterSetName = 'Copy')] [string] $VhdSourcePath,
        [Parameter(ParameterSetName = 'Copy')] [string] $VirtualMachinePath,
        [Parameter(ParameterSetName = 'Copy')] [string] $SmartPagingFilePath,
        [Parameter(ParameterSetName = 'Copy')] [Alias('CheckpointFileLocation', 'SnapshotFilePath')]
        [string] $SnapshotFileLocation,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        $planned = $null
        if ($PlannedImports.TryGetValue($Path, [ref] $planned)) {
            if (Confirm-Change $PSCmdlet $Path.VM.Name) {
                Import-VM @planned -Confirm:$false -ErrorAction $PSCmdlet.GetVariableValue('ErrorActionPreference')
            }
            return
        }
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $connection, $export = (Get-Origin $node).Connection, (Read-Export (ConvertTo-WindowsPath $Path))
            if (-not (Confirm-Change $PSCmdlet $export.Name)) { return }
            $folder = (ConvertTo-WindowsPath $Path) -replace '(\\Virtual Machines)?\\[^\\]*\z'
            $diskFolder = $source = $VhdSourcePath ? $VhdSourcePath : "$folder\Virtual Hard Disks"
            $disks = foreach ($drive in Get-StoredDisk (Read-StoredHardware $export.Hardware $export.Name)) {
                Get-VirtualDiskObject $node (Join-FileName $source $drive.Path)
            }
            if ($Copy) {
                $defaults = Get-Related $node VMHost
                $folder = $VirtualMachinePath ? $VirtualMachinePath : $defaults.VirtualMachinePath
                $folder = ConvertTo-WindowsPath $folder
                $diskFolder = $VhdDestinationPath ? $VhdDestinationPath : $defaults.VirtualHardDiskPath
            }
            $id = $GenerateNewId ? "$(New-Guid)" : $export.Id
            $name = $export.Name
            $copies = [Collections.Generic.List[string]]::new()
            # The object model hides this suffix from Hyper-V's clients.
            if ((Get-RowTable $connection VirtualMachine)[$name]) { $name += " ($($id.Remove(8).ToUpperInvariant()))" }
            $body = @{
                name = $name; memory_bytes = $export.Memory; owner = $node.Name
                modelled = $true; unclustered = $true; no_disk = $true; switch = $export.VirtualSwitch
            }
            Invoke-AsHyperV { Invoke-Task $connection POST vms ($body + @{ id = $id }) }
            $machine = Find-ClusterObject $connection VirtualMachine $name
            Invoke-OrUndo {
                foreach ($disk in $Copy ? $disks : @()) {
                    Copy-VirtualDisk $node $disk.Path (Join-FileName $diskFolder $disk.Path)
                    $copies.Add((Join-FileName $diskFolder $disk.Path))
                }
                Set-Configuration $connection "vm/$name" (Get-ImportedProperty $export $folder $diskFolder)
                Set-PassiveSetting $machine VirtualMachine @{
                    SmartPagingFilePath = $SmartPagingFilePath
                    SnapshotFileLocation = $SnapshotFileLocation; ReplicationState = 'Disabled'
                }
            } {
                Remove-ClusterObject $machine vms
                foreach ($file in $copies) { Invoke-Task $connection DELETE disks, $file }
            }
            $null = New-ConfigurationFolder $folder
            $machine
        }
    }
}
