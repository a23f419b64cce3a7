# Configuration objects: affinity rules, group sets, racks, resource types and available disks.

# Creates the object "KIND/NAME" with its properties, or nothing.
function New-Configuration([hashtable] $Connection, [string] $Object, [Collections.IDictionary] $Properties = @{}) {
    Invoke-Task $Connection POST configuration @{ object = $Object }
    Invoke-OrUndo { Set-Configuration $Connection $Object $Properties } { Invoke-Task $Connection DELETE configuration, $Object }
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

# Adds items to a property that is a list, or removes them.
function Edit-List([hashtable] $Connection, [string] $Object, [string] $Property, [string[]] $Items, [switch] $Remove) {
    $Connection.Cache.Clear()
    $list = Get-PropertyValue $Connection $Object $Property
    foreach ($item in $Items) {
        if ($Remove -and $item -notin $list) { throw (New-Refusal ClusterObjectNotFound ObjectNotFound "'$item' is not in the $Property of $Object.") }
        if (-not $Remove -and $item -in $list) { throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "'$item' is already in the $Property of $Object.") }
        $list = $Remove ? @($list -ne $item) : $list + $item
    }
    Set-PropertyValue $Connection $Object $Property $list
}

# For a list property whose entries are NAME=VALUE. Returns those whose names begin with $Prefix, without the prefix.
function Get-ListEntry([hashtable] $Connection, [string] $Object, [string] $Property, [string] $Prefix) {
    $entries = [ordered] @{}
    foreach ($entry in (Get-PropertyValue $Connection $Object $Property)) {
        $name, $value = $entry.Split('=', 2)
        if ($name.StartsWith($Prefix, 'Ordinal')) { $entries[$name.Substring($Prefix.Length)] = $value }
    }
    $entries
}

# A value of $null removes its entry.
function Set-ListEntry([hashtable] $Connection, [string] $Object, [string] $Property, [Collections.IDictionary] $Changes, [string] $Prefix) {
    $Connection.Cache.Clear()
    $entries = Get-ListEntry $Connection $Object $Property
    foreach ($change in $Changes.GetEnumerator()) {
        if ($null -eq $change.Value) { $entries.Remove($Prefix + $change.Key) } else { $entries[$Prefix + $change.Key] = $change.Value }
    }
    Set-PropertyValue $Connection $Object $Property @(foreach ($entry in $entries.GetEnumerator()) { "$($entry.Key)=$($entry.Value)" })
}

# The DeviceID of a node's adapter says where its settings are stored.
function Get-AdapterSetting([object] $Node, [string] $DeviceId) {
    $owner, $number = $DeviceId -split '#(?=\d+\z)'
    Get-ListEntry (Get-Origin $Node).Connection $owner Adapters "$number/"
}

function Set-AdapterSetting([object] $Node, [string] $DeviceId, [Collections.IDictionary] $Changes) {
    $owner, $number = $DeviceId -split '#(?=\d+\z)'
    Set-ListEntry (Get-Origin $Node).Connection $owner Adapters $Changes "$number/"
}
