# Configuration objects: affinity rules, group sets, racks, resource types and available disks.

# Creates the object "KIND/NAME" with its properties, or nothing.
function New-Configuration([hashtable] $Connection, [string] $Object, [Collections.IDictionary] $Properties = @{}) {
    Invoke-Task $Connection POST configuration @{ object = $Object }
    Invoke-OrUndo { Set-Configuration $Connection $Object $Properties } {
        Invoke-Task $Connection DELETE configuration, $Object
    }
}

function Set-Configuration([hashtable] $Connection, [string] $Object, [Collections.IDictionary] $Properties) {
    foreach ($entry in $Properties.GetEnumerator()) { Set-PropertyValue $Connection $Object $entry.Key $entry.Value }
}

# Returns the bound parameters that $Names maps to properties, as property -> value.
function Get-GivenProperty([Management.Automation.PSCmdlet] $Cmdlet, [Collections.IDictionary] $Names) {
    $properties, $bound = [ordered] @{}, $Cmdlet.MyInvocation.BoundParameters
    foreach ($name in $Names.Keys) { if ($bound.ContainsKey($name)) { $properties[$Names[$name]] = $bound[$name] } }
    $properties
}

# Returns the bound parameters as property -> value, without those that only select a computer or control the cmdlet.
function Get-GivenValue([Management.Automation.PSCmdlet] $Cmdlet, [string[]] $Except) {
    $Except += 'ComputerName', 'Credential', 'PassThru' + [Management.Automation.Cmdlet]::CommonParameters +
        [Management.Automation.Cmdlet]::OptionalCommonParameters
    $values = [ordered] @{}
    foreach ($given in $Cmdlet.MyInvocation.BoundParameters.GetEnumerator()) {
        if ($given.Key -notin $Except) { $values[$given.Key] = $given.Value }
    }
    $values
}

# Adds items to a property that is a list, or removes them.
function Edit-List([hashtable] $Connection, [string] $Object, [string] $Property, [string[]] $Items, [switch] $Remove) {
    Update-ListProperty $Connection $Object $Property {
        param([string[]] $list)
        foreach ($item in $Items) {
            if ($Remove -and $item -notin $list) {
                throw (New-Refusal ClusterObjectNotFound ObjectNotFound "'$item' is not in the $Property of $Object.")
            }
            if (-not $Remove -and $item -in $list) {
                $message = "'$item' is already in the $Property of $Object."
                throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists $message)
            }
            $list = $Remove ? @($list -ne $item) : $list + $item
        }
        $list
    }
}

# For a list whose entries are NAME=VALUE. Returns those whose names begin with $Prefix, without the prefix.
function ConvertFrom-EntryList([string[]] $List, [string] $Prefix) {
    $entries = [ordered] @{}
    foreach ($entry in $List) {
        $name, $value = $entry.Split('=', 2)
        if ($name.StartsWith($Prefix, 'Ordinal')) { $entries[$name.Substring($Prefix.Length)] = $value }
    }
    $entries
}

# A value of $null removes its entry. A script block computes the value from the current one.
function Set-ListEntry([hashtable] $Connection, [string] $Object, [string] $Property,
    [Collections.IDictionary] $Changes, [string] $Prefix) {
    Update-ListProperty $Connection $Object $Property {
        param([string[]] $list)
        $entries = ConvertFrom-EntryList $list
        foreach ($change in $Changes.GetEnumerator()) {
            $key = $Prefix + $change.Key
            $value = $change.Value -is [scriptblock] ? (& $change.Value "$($entries[$key])") : $change.Value
            if ($null -eq $value) { $entries.Remove($key) } else { $entries[$key] = $value }
        }
        foreach ($entry in $entries.GetEnumerator()) { "$($entry.Key)=$($entry.Value)" }
    }
}

# The DeviceID of a node's adapter says where its settings are stored: in a record of the node, or with its switch.
function Get-AdapterSetting([object] $Node, [string] $DeviceId) {
    $owner, $number = $DeviceId -split '#(?=\w+\z)'
    if ($owner -like 'node/*') { return (Get-Record $Node NetAdapterSetting $number)?.fields ?? @{} }
    $property = Invoke-Api (Get-Origin $Node).Connection GET property -Query @{ object = $owner; name = 'Adapters' }
    ConvertFrom-EntryList $property.value.Split(';') "$number/"
}

# $Changes are as for Set-ListEntry, so a script block gets a list as one text with spaces.
function Set-AdapterSetting([object] $Node, [string] $DeviceId, [Collections.IDictionary] $Changes) {
    $owner, $number = $DeviceId -split '#(?=\w+\z)'
    if ($owner -notlike 'node/*') {
        return Set-ListEntry (Get-Origin $Node).Connection $owner Adapters $Changes "$number/"
    }
    Update-Record $Node NetAdapterSetting $number {
        param([object] $current)
        $fields = @{}
        foreach ($name in $Changes.Keys) {
            $value = $Changes[$name]
            $fields[$name] = $value -is [scriptblock] ? (& $value "$(${current}?[$name])") : $value
        }
        $fields
    }
}

# A switch stores the settings of its team and its extensions like those of an adapter.
function Get-SwitchPartId([object] $Switch, [string] $Part) { "switch/$((Get-Origin $Switch).Row.name)#$Part" }
