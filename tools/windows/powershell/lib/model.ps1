# Builds the members of objects from the cluster's object model, which GET /v1/model returns.

$Casts = @{
    uint16 = '[uint16]'; uint32 = '[uint32]'; uint64 = '[uint64]'; sint32 = '[int]'; sint64 = '[long]'
    datetime = '[datetime]'
}

# Returns the text of the getter. It reads the row directly, because a function call costs more than all the rest.
function Format-Getter([hashtable] $Property, [hashtable[]] $Model, [string] $Namespace, [string] $Row) {
    $value = "$Row['$($Property.name)']"
    if ($Property.is_list) { return ", $value" }
    if ($Property.type -eq 'enumeration') {
        $enumeration, $values = $Property.enumeration, @{}
        foreach ($one in $enumeration['values']) { $values[$one.name -replace '\W'] = [int] $one.value }
        Add-Enum $Namespace $enumeration.name $values -Flags:$enumeration.is_bits
        return "$value.value -as `$Types['$($enumeration.name)']"
    }
    $kind = $Property.type -eq 'reference' ? $Model.Where({ $_.schema -eq $Property.class })[0].cmdlet : $null
    if ($kind) { return "Get-Referenced `$this '$kind' '$($Property.name)'" }
    $cast = $Casts[$Property.type]
    "$($cast -and $Property.is_nullable ? "[Nullable$cast]" : $cast) $value"
}

function Get-Model([hashtable] $Connection) {
    $Connection.Model ??= @(Invoke-Api $Connection GET model)
    , $Connection.Model
}

# Returns the properties of a kind that have a cmdlet name, each as { Class, Property }.
function Get-ModelProperty([hashtable] $Connection, [string] $Kind) {
    foreach ($class in (Get-Model $Connection).Where({ $_.cmdlet -eq $Kind })) {
        foreach ($property in $class.properties) {
            # The names become code.
            $names = "$($property.cmdlet) $($property.name) $($property['enumeration']?['name']) $($property.stored)"
            if ($names -match '^\w+ \w+ \w* \w*\z') { @{ Class = $class.name; Property = $property } }
        }
    }
}

# Returns member -> the texts of its getter and, if the member is a stored property, of its setter.
function Get-ModelMember([hashtable] $Connection, [string] $KindName) {
    $kind, $members = $Kinds[$KindName], [ordered] @{}
    foreach ($found in Get-ModelProperty $Connection ($kind['Class'] ?? $KindName)) {
        $property = $found.Property
        $row = $kind['Parts'] ? '$Origins.GetOrCreateValue($this).Entry' :
            $found.Class -eq 'hardware' ? "(Get-Hardware `$this '$($property.name)')" : '(Get-Row $this)'
        $texts = , (Format-Getter $property $Connection.Model $Types[$KindName].Namespace $row)
        if ($kind.Owner -and $property.stored) {
            $converted = $property.type -eq 'enumeration' ?
                "(`$value -as `$Types['$($property.enumeration.name)']) ?? `$value" : '$value'
            $texts += "param([object] `$value) Set-Setting `$this '$($property.stored)' ($converted)"
        }
        $members[$property.cmdlet] = $texts
    }
    $members
}

# Returns a function that turns a row of $Kind into the fields of a plain object.
function Get-ModelReader([hashtable] $Connection, [string] $Kind, [string] $Namespace) {
    $fields = foreach ($found in Get-ModelProperty $Connection $Kind) {
        "$($found.Property.cmdlet) = `$($(Format-Getter $found.Property $Connection.Model $Namespace '$row'))"
    }
    $reader = [scriptblock]::Create("param([object] `$row) [ordered] @{ $($fields -join '; ') }")
    $ExecutionContext.SessionState.Module.NewBoundScriptBlock($reader)
}
