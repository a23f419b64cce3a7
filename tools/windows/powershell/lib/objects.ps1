# Objects of the cluster. One holds only its name: each property is read when it is asked for, and an
# assignment is written at once.

$Kinds = @{}
# Object -> { Connection, Kind, Row }; beside the objects, so that no export of one holds the token.
$Origins = [Runtime.CompilerServices.ConditionalWeakTable[object, hashtable]]::new()

# Declares a kind of object.
#   Rows     reads all of them; `name` is the key of a row, `label` the Name where that differs
#   Row      reads the one with a name, if it exists. A kind that can have thousands of objects needs it
#   Links    other kind -> the field that names one or several of it: what may be piped to what
#   Owner    the format of its name in /v1/properties, which then are its properties, too
#   Guids    property -> a field with a GUID. As one of Members, JSON would show it as an object
#   Renames  if an assignment to Name renames it: its collection in the HTTP API, or a block that does it
#   Alias    returns patterns of other names from a row and its position, which count if no object has the name
#   Members  the properties that the object model does not declare (model.ps1)
function Add-Kind([string] $Namespace, [string] $Name, [string] $Noun, [scriptblock] $Rows,
    [hashtable] $Links = @{}, [string] $Owner, [hashtable] $Guids = @{}, [object] $Renames, [scriptblock] $Alias,
    [Collections.Specialized.OrderedDictionary] $Members = [ordered] @{}, [scriptblock] $Row) {
    Add-NamedType $Namespace $Name
    $Kinds[$Name] = @{
        Noun = $Noun; Rows = $Rows; Row = $Row; Links = $Links; Owner = $Owner; Guids = $Guids; Renames = $Renames
        Alias = $Alias; Members = $Members
    }
}

# The properties that every object of a kind gets; those of $Key tell which the cluster has.
function New-Member([hashtable] $Connection, [string] $KindName, [string] $Key) {
    $owner = $Kinds[$KindName].Owner
    $table = $owner -and $Key ? (Get-PropertyTable $Connection ($owner -f $Key)) : @{}
    ($Connection.Compiled["$KindName $($table.get_Keys())"] ??= @(Build-Member $Connection $KindName $table))
}

# $Table has the stored properties of an object of the kind.
function Build-Member([hashtable] $Connection, [string] $KindName, [Collections.IDictionary] $Table) {
    $kind, $module = $Kinds[$KindName], $ExecutionContext.SessionState.Module
    foreach ($name in $kind.Members.Keys) { [psscriptproperty]::new($name, $kind.Members[$name]) }
    $taken = @('Name') + @($kind.Members.Keys) + @($kind.Guids.Keys)
    foreach ($member in (Get-ModelMember $Connection $KindName).GetEnumerator()) {
        if ($member.Key -in $taken) { continue }
        $taken += $member.Key
        $member.Value[0] = Format-WindowsGetter "$KindName.$($member.Key)" $member.Value[0]
        $getter, $setter = $member.Value.ForEach({ $module.NewBoundScriptBlock([scriptblock]::Create($_)) })
        [psscriptproperty]::new($member.Key, $getter, $setter)
    }
    foreach ($name in $kind['Aliases']?.Keys) { [psaliasproperty]::new($name, $kind.Aliases[$name]) }
    foreach ($name in $Table.Keys) {
        if ($name -notmatch '^\w+\z' -or $name -in $taken + $StoredProperties -or $Table[$name]['private_name']) {
            continue
        }
        $getter = Format-WindowsGetter "$KindName.$name" "Get-Setting `$this '$name'"
        [psscriptproperty]::new($name, $module.NewBoundScriptBlock([scriptblock]::Create($getter)),
            $module.NewBoundScriptBlock(
                [scriptblock]::Create("param([object] `$value) Set-Setting `$this '$name' `$value")))
    }
}

function Get-RowTable([hashtable] $Connection, [string] $Kind) { Read-Table $Connection "all $Kind" $Kinds[$Kind].Rows }

# Returns the row with that name, or null. Outside a scan, it reads no other rows if the kind allows that, so that the
# cost of one object does not grow with the cluster.
function Find-Row([hashtable] $Connection, [string] $Kind, [string] $Name) {
    $all, $readRow = $Connection.Cache["all $Kind"], $Kinds[$Kind].Row
    if ($all -and [Environment]::TickCount64 -lt $all.Until) {
        $all.Used[$Name] = $true
        return $all.Rows[$Name]
    }
    if (-not $readRow -or (Test-Scan $Connection "all $Kind" $Name)) { return (Get-RowTable $Connection $Kind)[$Name] }
    if ($Name) { (Read-Table $Connection "one $Kind $Name" { & $readRow $Connection $Name })[$Name] }
}

# Without quorum, a node lacks its stored properties. Asking for them is slow then, so it is not repeated at once.
function Get-ComputerMember([hashtable] $Connection, [string] $Name) {
    $partial = $Connection.Members['computer']
    if ($partial -and [Environment]::TickCount64 -lt $partial.Until) { return $partial.Members }
    $all = Invoke-UnlessUnserved { , @(New-Member $Connection ClusterNode $Name) }
    if ($all) { return ($Connection.Members.ClusterNode = $all) }
    $partial = @{ Members = New-Member $Connection ClusterNode; Until = [Environment]::TickCount64 + $PatienceMs }
    ($Connection.Members.computer = $partial).Members
}

# Returns an object for each row. $Entry describes a part of the VM that the row describes. With -AsComputer, a node is
# returned even without quorum.
function New-ClusterObject([hashtable] $Connection, [string] $Kind, [hashtable[]] $Rows, [hashtable] $Entry = @{},
    [switch] $AsComputer) {
    $type, $guids = $Types[$Kind], $Kinds[$Kind].Guids
    foreach ($row in $Rows) {
        $members = $Connection.Members[$Kind] ?? ($AsComputer ? (Get-ComputerMember $Connection $row.name) :
            ($Connection.Members[$Kind] = New-Member $Connection $Kind $row.name))
        $object = $type::new()
        $NameField.SetValue($object, [string] ($row['label'] ?? $row.name))
        $RenameField.SetValue($object, $Rename)
        $properties = $object.PSObject.Properties
        foreach ($member in $members) { $properties.Add($member, $true) }
        foreach ($id in $guids.GetEnumerator()) {
            $guid = [Nullable[guid]] ($Entry.ContainsKey($id.Value) ? $Entry[$id.Value] : $row[$id.Value])
            $variable = [psvariable]::new($id.Key, $guid, 'ReadOnly')
            $properties.Add([Management.Automation.PSVariableProperty]::new($variable), $true)
        }
        $Origins.Add($object, @{ Connection = $Connection; Kind = $Kind; Row = $row; Entry = $Entry })
        if ($Kind -eq 'ClusterNode') { Add-NodeView $object $row }
        if ($Kind -eq 'VirtualMachine') {
            $Connection.VmObjects[$row.vm_id] ??= $Origins.GetType()::new()
            $Connection.VmObjects[$row.vm_id].Add($object, $null)
        }
        # ConvertTo-Json sees the added properties only through this wrapper, which an assignment does not add.
        [psobject] $object
    }
}

# As on Windows, every object of a VM gets its new name at once.
function Rename-ClusterObject([object] $Object, [object] $How, [string] $Name) {
    if ($How -is [scriptblock]) { & $How (Get-Origin $Object).Connection $Name }
    else { Invoke-Verb $Object $How rename @{ to = $Name } }
    $origin = Get-Origin $Object
    $all = $origin.Kind -eq 'VirtualMachine' ? @($origin.Connection.VmObjects[$origin.Row.vm_id]).Key : $Object
    foreach ($one in $all) {
        $origin = Get-Origin $one
        $origin.Row = $origin.Row.Clone()
        $origin.Row.name = $origin.Row.label = $Name
        $NameField.SetValue($one, $Name)
    }
}

# The setter of Name.
$Rename = [Action[object, string]] {
    param([object] $object, [string] $name)
    $kind = $Kinds[(Get-Origin $object).Kind]
    if (-not $kind.Renames) { throw "The Name of a $($kind.Noun) is read-only." }
    Rename-ClusterObject $object $kind.Renames $name
}

# All of a kind, or those with $Value in $Field; what people have named comes in the order of its names.
function Get-ClusterObject([hashtable] $Connection, [string] $Kind, [string] $Field, [string] $Value) {
    $table = Get-RowTable $Connection $Kind
    $keys = [string[]] @($table.get_Keys())
    if ($Kind -in 'ClusterGroup', 'ClusterResource', 'VirtualMachine') {
        [array]::Sort($keys, [StringComparer]::OrdinalIgnoreCase)
    }
    $rows = foreach ($key in $keys) { if (-not $Field -or $table[$key][$Field] -eq $Value) { $table[$key] } }
    New-ClusterObject $Connection $Kind $rows
}

# Returns the values that an object has now. As in remoting, an enumeration becomes its word. Cmdlets accept the copy
# like the object.
function Get-Snapshot([object] $Object) {
    $fields = [ordered] @{ PSTypeName = "Deserialized.$($Object.GetType().FullName)" }
    foreach ($property in $Object.PSObject.Properties) {
        $value = $property.Value
        $fields[$property.Name] = $value -is [enum] ? "$value" : $value
    }
    $copy = [pscustomobject] $fields
    foreach ($view in $Object.PSObject.TypeNames -like 'Failsim.*View.*') { $copy.PSObject.TypeNames.Add($view) }
    $copy.PSObject.Methods.Add([psscriptmethod]::new('ToString', { $this.Name }))
    $Origins.Add($copy, (Get-Origin $Object).Clone())
    $copy
}

function Get-LiveObject([object] $Snapshot) {
    $origin = Get-Origin $Snapshot
    $object = New-ClusterObject $origin.Connection $origin.Kind $origin.Row $origin.Entry
    $NameField.SetValue($object, [string] $Snapshot.Name)
    $object
}

# Nothing for what is no object of a cluster.
function Get-Origin([object] $Object) {
    $origin = $null
    if ($null -ne $Object -and $Origins.TryGetValue($Object, [ref] $origin)) { $origin }
}

# How it is now; of what was removed, how it was seen last. Nearly every property comes here, and a call of a
# function costs more than all the rest: so it looks into the cache of Read-Table itself.
function Get-Row([object] $Object) {
    $origin = $Origins.GetOrCreateValue($Object)
    $kept = $origin.Connection.Cache["all $($origin.Kind)"]
    $row = if ($kept -and [Environment]::TickCount64 -lt $kept.Until) {
        $kept.Used[$origin.Row.name] = $true
        $kept.Rows[$origin.Row.name]
    }
    else { Find-Row $origin.Connection $origin.Kind $origin.Row.name }
    ($origin.Row = $row ?? (Find-RenamedRow $Object) ?? $origin.Row)
}

# A VM that has been renamed by another client is found by its GUID.
function Find-RenamedRow([object] $Object) {
    $origin = Get-Origin $Object
    if (-not $origin.Row['vm_id']) { return }
    foreach ($row in (Get-RowTable $origin.Connection $origin.Kind).get_Values()) {
        if ($row.vm_id -ne $origin.Row.vm_id) { continue }
        if (-not $origin.Entry.Count) { $NameField.SetValue($Object, [string] ($row['label'] ?? $row.name)) }
        return $row
    }
}

# Returns the objects of $Kind whose names are in a field of the row of $Object, sorted by name.
function Get-Referenced([object] $Object, [string] $Kind, [string] $Field) {
    $connection = $Origins.GetOrCreateValue($Object).Connection
    $names = [string[]] @((Get-Row $Object)[$Field])
    [array]::Sort($names, [StringComparer]::OrdinalIgnoreCase)
    foreach ($name in $names) {
        if ($row = Find-Row $connection $Kind $name) { New-ClusterObject $connection $Kind $row }
    }
}

# The objects of $Kind that belong to $Object, or the one that it belongs to.
function Get-Related([object] $Object, [string] $Kind) {
    $origin = Get-Origin $Object
    if ($origin.Kind -eq $Kind) { return $Object -is $Types[$Kind] ? $Object : (Get-LiveObject $Object) }
    if ('Cluster' -in $origin.Kind, $Kind) { return Get-ClusterObject $origin.Connection $Kind }
    if ($field = $Kinds[$origin.Kind].Links[$Kind]) { Get-Referenced $Object $Kind $field }
    elseif ($field = $Kinds[$Kind].Links[$origin.Kind]) {
        Get-ClusterObject $origin.Connection $Kind $field $origin.Row.name
    }
    else {
        throw (New-Refusal PSArgument InvalidArgument `
                "The $($Kinds[$origin.Kind].Noun) '$Object' cannot be used as a $($Kinds[$Kind].Noun).")
    }
}

function Get-Setting([object] $Object, [string] $Name, [string] $Owner) {
    $origin = Get-Origin $Object
    Get-PropertyValue $origin.Connection (($Owner ? $Owner : $Kinds[$origin.Kind].Owner) -f $origin.Row.name) $Name
}

function Set-Setting([object] $Object, [string] $Name, [object] $Value, [string] $Owner) {
    $origin = Get-Origin $Object
    $ownerName = ($Owner ? $Owner : $Kinds[$origin.Kind].Owner) -f $origin.Row.name
    Set-PropertyValue $origin.Connection $ownerName $Name $Value
}

# Asks for /v1/COLLECTION/NAME/VERB, and waits as Invoke-Task does.
function Invoke-Verb([object] $Object, [string] $Collection, [string] $Verb, [hashtable] $Body = @{},
    [Nullable[int]] $Seconds) {
    $origin = Get-Origin $Object
    Invoke-Task $origin.Connection POST $Collection, $origin.Row.name, $Verb $Body $Seconds
}

function Remove-ClusterObject([object] $Object, [string] $Collection, [hashtable] $Body = @{}) {
    $origin = Get-Origin $Object
    Invoke-Task $origin.Connection DELETE $Collection, $origin.Row.name $Body
}

# A GUID for what has none in the cluster: the same for the same names.
function Get-DerivedId([object] $Object) {
    $origin = Get-Origin $Object
    $names = [Text.Encoding]::UTF8.GetBytes("$($origin.Connection.Name)/$($origin.Kind)/$($origin.Row.name)")
    [guid]::new([byte[]] [Security.Cryptography.SHA256]::HashData($names)[0..15]).ToString()
}
