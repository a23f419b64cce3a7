# Builds the members of objects from the cluster's object model, which GET /v1/model returns.

$Casts = @{ uint16 = '[uint16]'; uint32 = '[uint32]'; uint64 = '[uint64]'; sint32 = '[int]'; sint64 = '[long]'; datetime = '[datetime]' }

# Returns the text of the getter. It reads the row directly, because a function call costs more than all the rest.
function Format-Getter([hashtable] $Property, [hashtable[]] $Model, [string] $Namespace) {
    $value = "(Get-Row `$this)['$($Property.name)']"
    if ($Property.is_list) { return ", $value" }
    if ($Property.type -eq 'enumeration') {
        $enumeration, $values = $Property.enumeration, @{}
        foreach ($one in $enumeration['values']) { $values[$one.name -replace '\W'] = [int] $one.value }
        Add-Enum $Namespace $enumeration.name $values -Flags:$enumeration.is_bits
        return "$value.value -as `$Types['$($enumeration.name)']"
    }
    $kind = $Property.type -eq 'reference' ? $Model.Where({ $_.schema -eq $Property.class })[0].cmdlet : $null
    if ($kind) { return "Get-Referenced `$this '$kind' '$($Property.name)'" }
    "$($Property.is_nullable ? '' : $Casts[$Property.type]) $value"
}

# Returns member -> the text of its getter, for the properties that have a cmdlet name.
function Get-ModelGetter([hashtable] $Connection, [string] $Kind) {
    $Connection.Model ??= @(Invoke-Api $Connection GET model)
    $getters = [ordered] @{}
    foreach ($class in $Connection.Model.Where({ $_.cmdlet -eq $Kind })) {
        foreach ($property in $class.properties) {
            # The names become code.
            $names = "$($property.cmdlet) $($property.name) $($property['enumeration']?['name'])"
            if ($names -notmatch '^\w+ \w+ \w*\z') { continue }
            $getters[$property.cmdlet] = Format-Getter $property $Connection.Model $Types[$Kind].Namespace
        }
    }
    $getters
}
