# Reads and changes the virtual hardware of VMs. The cluster holds the defaults and checks every change.

# Scripts do not see these as properties of a cluster object.
$StoredProperties = 'Hardware', 'Checkpoints', 'VirtualHardDisks', 'SharedVolumeOwner', 'RoleType', 'MonitoredItems',
    'AccessList', 'AvailableUpdates', 'HotFixes', 'CryptoCheckpoints', 'RegistryCheckpoints', 'Formed', 'Features',
    'ServiceStartModes', 'ServiceStates', 'Shares', 'Adapters', 'DiskLayout', 'HostObjects', 'MacAddressMinimum',
    'MacAddressMaximum', 'VirtualHardDiskPath', 'VirtualMachinePath'

$Constants = @{
    VmResourceTypes = 'Virtual Machine', 'Virtual Machine Configuration'
    Domain        = 'failsim.test'; VolumesRoot = 'C:\ClusterStorage'
    BootTemplates = @{
        MicrosoftWindows = '1734c6e8-3154-4dda-ba5f-a874cc483422'
        MicrosoftUEFICertificateAuthority = '272e7447-90a4-4563-a4b9-8e4ab00526ce'
        OpenSourceShieldedVM = '4292ae2b-ee2c-42b5-a969-dd8f8689f6f3'
    }
}

# The error IDs and categories that Hyper-V has for the errors of the cluster.
$HyperVErrors = @{
    ERROR_INVALID_STATE       = 'InvalidState', 'InvalidOperation'
    ERROR_INVALID_PARAMETER   = 'InvalidParameter', 'InvalidArgument'
    ERROR_NOT_FOUND           = 'InvalidParameter', 'InvalidArgument'
    ERROR_ALREADY_EXISTS      = 'InvalidParameter', 'ResourceExists'
    ERROR_FILE_NOT_FOUND      = 'ObjectNotFound', 'ObjectNotFound'
    ERROR_NO_SYSTEM_RESOURCES = 'InvalidOperation', 'LimitsExceeded'
    ERROR_DISK_FULL           = 'ERROR_DISK_FULL', 'LimitsExceeded'
    ERROR_INVALID_DATA        = 'ERROR_INVALID_DATA', 'InvalidData'
}

# Runs a request, and gives its error the ID that Hyper-V has for it.
function Invoke-AsHyperV([scriptblock] $Request) {
    try { & $Request }
    catch [ApplicationException] {
        $data = $_.Exception.Data
        if ($known = $HyperVErrors["$($data['Id'])"]) { $data['Id'], $data['Category'] = $known }
        throw $_.Exception
    }
}

# Returns the object of the class hardware for a VM, or for the VM of a part. If the caller needs only $Field, the
# object may have no other field.
function Get-Hardware([object] $Object, [string] $Field) {
    $origin = $Origins.GetOrCreateValue($Object)
    if ($origin['LastHardware']) { return $origin.LastHardware }
    $connection, $name = $origin.Connection, $origin.Row.name
    $kept, $column = $connection.Cache["hardware/$name"], $connection.Cache["column $Field"]  # as Get-Row does
    if ($kept -and [Environment]::TickCount64 -lt $kept.Until) { return $kept.Rows[0] }
    $rows = if ($column -and [Environment]::TickCount64 -lt $column.Until) { $column.Used[$name] = $true; $column.Rows }
    elseif ($Field -and (Test-Scan $connection "column $Field" $name)) {
        Read-Table $connection "column $Field" {
            Invoke-Api $connection GET objects, hardware -Query @{ select = "name,$Field" } -Reuse
        }
    }
    ${rows}?[$name] ??
        (Read-Table $connection "hardware/$name" { Invoke-Api $connection GET objects, hardware, $name })[0]
}

# Scripts delete the files of a VM after the VM, so its objects keep their last hardware.
function Remove-VirtualMachine([object] $Machine) {
    $origin = Get-Origin $Machine
    $hardware = Invoke-Api $origin.Connection GET objects, hardware, $origin.Row.name
    Remove-ClusterObject $Machine vms
    foreach ($entry in $origin.Connection.VmObjects[$origin.Row.vm_id]) {
        (Get-Origin $entry.Key).LastHardware = $hardware
    }
}

# Sends /v1/vms/NAME/VERB for a VM, or for the VM of a part.
function Invoke-Hardware([object] $Object, [string] $Verb, [hashtable] $Body) {
    Invoke-AsHyperV { Invoke-Verb $Object vms $Verb $Body }
}

# Returns the body of a request. $Fields maps parameters to fields, and only those that were given count.
function Get-Body([Management.Automation.PSCmdlet] $Cmdlet, [hashtable] $Fields) {
    $body, $bound = @{}, $Cmdlet.MyInvocation.BoundParameters
    foreach ($name in $Fields.Keys.Where({ $bound.ContainsKey($_) })) {
        $value = $bound[$name]
        if ($value -is [bool]) { $value = $value ? 'on' : 'off' }
        if ($value -is [enum]) { $value = ("$value" -creplace '(?<=[a-z])(?=[A-Z])', '-').ToLowerInvariant() }
        $body[$Fields[$name]] = $name -like '*Path' ? (ConvertTo-WindowsPath $value) : $value
    }
    $body
}

function Format-PassiveField([Collections.IDictionary] $Values) {
    $pairs = foreach ($entry in $Values.GetEnumerator()) {
        if ("$($entry.Value)".Contains('|')) {
            throw (New-Refusal InvalidParameter InvalidArgument "$($entry.Key) cannot contain '|'.")
        }
        "$($entry.Key)=$($entry.Value)"
    }
    $pairs ? @{ settings = $pairs -join '|' } : @{}
}

# Returns the field of a request that refuses it unless these passive settings still have these values.
function Get-ExpectedField([Collections.IDictionary] $Values) {
    $Values.Count ? @{ expected_settings = (Format-PassiveField $Values).settings } : @{}
}

# Changes passive settings of a VM whose new values depend on the present ones. $Edit gets the hardware, and returns the
# settings that it has relied on, and then the new ones. It runs again if another client has changed the former.
function Update-PassiveSetting([object] $Machine, [scriptblock] $Edit, [hashtable] $Body = @{}) {
    Invoke-UntilUncontended {
        (Get-Origin $Machine).Connection.Cache.Clear()
        $expected, $wanted = & $Edit (Get-Hardware $Machine)
        $request = $Body + (Get-ExpectedField $expected)
        $request.settings = @($Body['settings']; (Format-PassiveField $wanted)['settings']) -ne $null -join '|'
        Invoke-Hardware $Machine set $request
    }
}

# Returns the field `settings` of a request, with those of $Values that the model calls passive for objects of $Kind.
function Get-PassiveField([object] $Object, [string] $Kind, [Collections.IDictionary] $Values) {
    $passive = [ordered] @{}
    foreach ($found in Get-ModelProperty (Get-Origin $Object).Connection $Kind) {
        $name = $found.Property.cmdlet
        if ($found.Property.is_passive -and $name -in $Values.Keys -and $null -ne $Values[$name]) {
            $passive[$name] = $Values[$name]
        }
    }
    Format-PassiveField $passive
}
