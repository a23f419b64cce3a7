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
