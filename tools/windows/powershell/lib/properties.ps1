# The properties of docs/reference/properties.md. Their names and types come from the cluster.

$PropertyTypes = @{ DWORD = [uint32]; ULARGE_INTEGER = [uint64]; SZ = [string]; MULTI_SZ = [string[]] }

# $Owner is "cluster", or as "group/web".
function Get-PropertyTable([hashtable] $Connection, [string] $Owner) {
    Read-Table $Connection $Owner {
        param([hashtable] $connection, [string] $owner)
        Invoke-Api $connection GET properties -Query @{ object = $owner }
    }
}

function Get-PropertyValue([hashtable] $Connection, [string] $Owner, [string] $Name) {
    $row = (Get-PropertyTable $Connection $Owner)[$Name]
    if ($row.type -eq 'MULTI_SZ') { return , $row.value.Split(';', [StringSplitOptions]::RemoveEmptyEntries) }
    if ($row.unit -eq 'Unix time') {
        return [long] $row.value ? [datetime]::UnixEpoch.AddSeconds($row.value) : [datetime]::MinValue
    }
    $row.value -as $PropertyTypes[$row.type]
}

function Set-PropertyValue([hashtable] $Connection, [string] $Owner, [string] $Name, [object] $Value,
    [hashtable] $Condition = @{}) {
    $row = (Get-PropertyTable $Connection $Owner)[$Name]
    if ($row -and $row.type -eq 'MULTI_SZ' -and @($Value) -like '*;*') {
        throw (New-Refusal PSArgument InvalidArgument "An entry of $Name cannot contain a semicolon.")
    }
    if ($row -and $row.type -eq 'DWORD') {
        if ($Value -is [bool] -or $Value -is [enum]) { $Value = [int] $Value }
        if ($Value -is [int] -and $Value -eq 0xFFFFFFFF) { $Value = [uint32]::MaxValue }  # PowerShell reads it as -1
    }
    $body = @{ value = $Value -join ';' } + $Condition
    $null = Invoke-Api $Connection PUT property $body @{ object = $Owner; name = $Name }
}

# Replaces a list by what $Edit makes of it. $Edit runs again if another client has changed the list meanwhile.
function Update-ListProperty([hashtable] $Connection, [string] $Owner, [string] $Property, [scriptblock] $Edit) {
    Invoke-UntilUncontended {
        $Connection.Cache.Clear()
        $current = Get-PropertyValue $Connection $Owner $Property
        Set-PropertyValue $Connection $Owner $Property @(& $Edit $current) @{ expected = $current -join ';' }
    }
}
