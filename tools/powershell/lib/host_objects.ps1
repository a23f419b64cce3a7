# Objects that scripts configure on a node and read back, although they have no effect. They are stored in the node
# property HostObjects, with their values as JSON.

# $BuiltIn has the properties of the objects that exist before any script has run.
function Get-HostObject([object] $Node, [string] $Kind, [Collections.IDictionary[]] $BuiltIn) {
    $objects = [ordered] @{}
    foreach ($one in $BuiltIn) { $objects[$one.Name] = [ordered] @{} + $one }
    foreach ($entry in (Get-ListEntry (Get-Origin $Node).Connection "node/$Node" HostObjects "$Kind/").GetEnumerator()) {
        $name, $property = $entry.Key.Split('/').ForEach({ [uri]::UnescapeDataString($_) })
        ($objects[$name] ??= [ordered] @{ Name = $name })[$property] = ConvertFrom-Json ([uri]::UnescapeDataString($entry.Value)) -NoEnumerate -DateKind String
    }
    foreach ($fields in $objects.get_Values()) { [pscustomobject] ($fields + @{ PSComputerName = $Node.Name }) }
}

function Set-HostObject([object] $Node, [string] $Kind, [string] $Name, [Collections.IDictionary] $Properties) {
    $encoded = [ordered] @{}
    foreach ($entry in $Properties.GetEnumerator()) { $encoded[$entry.Key] = [uri]::EscapeDataString((ConvertTo-Json $entry.Value -Compress)) }
    Set-ListEntry (Get-Origin $Node).Connection "node/$Node" HostObjects $encoded "$Kind/$([uri]::EscapeDataString($Name))/"
}

function Remove-HostObject([object] $Node, [string] $Kind, [string] $Name) {
    Update-ListProperty (Get-Origin $Node).Connection "node/$Node" HostObjects { $args[0] -notlike "$Kind/$([uri]::EscapeDataString($Name))/*" }
}
