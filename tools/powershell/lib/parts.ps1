# The parts of a VM: adapters, drives, checkpoints and so on. Each object is a snapshot from when it was requested.

# $Read gives the properties of each part of a VM. An Entry among them is what is stored of it, for cmdlets.
function Add-Part([string] $Name, [string] $Noun, [scriptblock] $Read,
    [Collections.Specialized.OrderedDictionary] $Members = [ordered] @{}) {
    Add-Kind $HyperV $Name $Noun { (Get-RowTable $args[0] VirtualMachine).get_Values() } -Guids @{ VMId = 'vm_id' } `
        -Links @{ VirtualMachine = 'name' } -Members ($OfVm + $Members)
    $Kinds[$Name].Parts = $Read
}

function Get-Part([object] $Machine, [string] $Kind) {
    $origin = $Origins.GetOrCreateValue($Machine)
    foreach ($fields in & $Kinds[$Kind].Parts $Machine) {
        $part = New-ClusterObject $origin.Connection $Kind $origin.Row
        $properties = $part.PSObject.Properties
        foreach ($field in $fields.GetEnumerator()) {
            if ($field.Key -eq 'Name') { $NameField.SetValue($part, [string] $field.Value) }
            elseif ($field.Key -eq 'Entry') { $Origins.GetOrCreateValue($part).Entry = $field.Value }
            else { $properties.Add([Management.Automation.PSVariableProperty]::new([psvariable]::new($field.Key, $field.Value, 'ReadOnly')), $true) }
        }
        $part
    }
}

Add-Part VMNetworkAdapter 'network adapter' {
    $id = "$($args[0].Id)".ToUpperInvariant()
    foreach ($entry in (Get-VmSetting $args[0]).Adapters) {
        [ordered] @{
            Entry                    = $entry
            Name                     = $entry.Name
            MacAddress               = $entry['Mac'] ?? ('00155D{0}{1:X2}' -f $id.Substring(0, 4), $entry.Slot)
            DynamicMacAddressEnabled = -not $entry['Mac']
            MacAddressSpoofing       = ($entry['MacAddressSpoofing'] ?? 'Off') -as $Types.OnOffState
            DhcpGuard                = ($entry['DhcpGuard'] ?? 'Off') -as $Types.OnOffState
            RouterGuard              = ($entry['RouterGuard'] ?? 'Off') -as $Types.OnOffState
            IPAddresses              = $null  # of a list, ConvertTo-Json of its VM would warn
        }
    }
} -Members ([ordered] @{ SwitchName = { Get-AdapterSwitch $this }; Connected = { [bool] $this.SwitchName } })

Add-Part HardDiskDrive 'hard disk drive' {
    foreach ($entry in (Get-VmSetting $args[0]).Drives) {
        [ordered] @{
            Name               = 'Hard Drive on {0} controller number {1} at location {2}' -f
                $entry.ControllerType, $entry.ControllerNumber, $entry.ControllerLocation
            Entry              = $entry
            ControllerType     = $entry.ControllerType -as $Types.ControllerType
            ControllerNumber   = [int] $entry.ControllerNumber
            ControllerLocation = [int] $entry.ControllerLocation
            Path               = $entry.Path
        }
    }
}

Add-Part VMSnapshot checkpoint {
    foreach ($entry in (Get-Checkpoint $args[0]).All) {
        [ordered] @{
            Entry              = $entry
            Name               = $entry.Name
            Id                 = [guid] $entry.Id
            SnapshotType       = $Types.SnapshotType::Standard
            CreationTime       = [DateTimeOffset]::FromUnixTimeMilliseconds($entry.Time).LocalDateTime
            ParentSnapshotId   = $entry.Parent ? [guid] $entry.Parent : $null
            ParentSnapshotName = (Get-CheckpointName $args[0] $entry.Parent) ?? $null
        }
    }
}

Add-Part VMProcessor processor {
    $fields = [ordered] @{ Name = 'Processor'; Count = (Get-VmSetting $args[0]).ProcessorCount }
    foreach ($name in 'CompatibilityForMigrationEnabled', 'ExposeVirtualizationExtensions', 'Reserve', 'Maximum', 'RelativeWeight') {
        $fields[$name] = (Get-VmSetting $args[0]).$name
    }
    $fields
}

Add-Part VMFirmware firmware {
    if ($args[0].Generation -eq 1) {
        throw (New-Refusal InvalidParameter InvalidArgument "'$($args[0])' is of generation 1, which has no firmware.")
    }
    [ordered] @{
        Name               = 'Firmware'
        SecureBoot         = (Get-VmSetting $args[0]).EnableSecureBoot -as $Types.OnOffState
        SecureBootTemplate = (Get-VmSetting $args[0]).SecureBootTemplate
    }
}

Add-Part VMIntegrationComponent 'integration service' {
    $disabled, $isRunning = @((Get-VmSetting $args[0]).DisabledServices), ($args[0].State -eq 'Running')
    foreach ($name in 'Guest Service Interface', 'Heartbeat', 'Key-Value Pair Exchange', 'Shutdown', 'Time Synchronization', 'VSS') {
        [ordered] @{ Name = $name; Enabled = $name -notin $disabled; PrimaryStatusDescription = $isRunning ? 'OK' : '' }
    }
}
