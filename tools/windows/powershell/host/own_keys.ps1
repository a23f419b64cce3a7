# The registry keys and values that scripts write. They change nothing in the cluster, and are kept in a file on the
# drive C: for each node.

$RegistryKinds = @{
    String = [string]; ExpandString = [string]; MultiString = [string[]]; DWord = [int]; QWord = [long]
    Binary = [byte[]]
}

function Get-OwnKeyFile { "$env:FAILSIM_DRIVE/Windows/System32/config/$env:COMPUTERNAME.xml" }

# Returns path -> values. CLIXML keeps the types of the values, except those of arrays.
function Read-OwnKey {
    $keys, $file = [ordered] @{}, (Get-OwnKeyFile)
    if (-not [IO.File]::Exists($file)) { return $keys }
    foreach ($row in [Management.Automation.PSSerializer]::Deserialize([IO.File]::ReadAllText($file))) {
        $keys[$row.Path] ??= [ordered] @{}
        if ($row.Name) {
            $keys[$row.Path][$row.Name] = $row.Value -is [Collections.ArrayList] ? [string[]] $row.Value : $row.Value
        }
    }
    $keys
}

# $Edit changes the table of Read-OwnKey. Readers take no lock, so the file is replaced as a whole.
function Edit-OwnKey([scriptblock] $Edit) {
    $file = Get-OwnKeyFile
    $null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($file))
    $lock = Open-LockedFile "$file.lock"
    try {
        $keys = Read-OwnKey
        & $Edit $keys
        $rows = @(foreach ($key in $keys.GetEnumerator()) {
                @{ Path = $key.Key; Name = '' }
                foreach ($entry in $key.Value.GetEnumerator()) {
                    @{ Path = $key.Key; Name = $entry.Key; Value = $entry.Value }
                }
            })
        [IO.File]::WriteAllText("$file.new", [Management.Automation.PSSerializer]::Serialize($rows, 3))
        [IO.File]::Move("$file.new", $file, $true)
    }
    finally { $lock.Dispose() }
}

# Creates the key, and sets the value $Name if there is one. Without a $Kind, the type of $Value decides.
function Set-OwnKey([string] $Path, [string] $Name, [object] $Value, [string] $Kind) {
    $Path = ConvertTo-KeyPath $Path
    if ("$Path\" -like 'Cluster\*' -or ($Name -and ((Get-ComputedKey $Path)[$Path] ?? @{}).Contains($Name))) {
        throw [Management.Automation.PSNotSupportedException]::new(
            "HKLM\$Path describes the node or the cluster, and is read-only.")
    }
    if ($Name -and -not (Get-RegistryKey $Path)) {
        throw [Management.Automation.ItemNotFoundException]::new("The key HKLM\$Path does not exist.")
    }
    $type = $Kind ? $RegistryKinds[$Kind] :
        $RegistryKinds.Values.Where({ $Value -is $_ }) + ($Value -is [array] ? [string[]] : [string]) |
        Select-Object -First 1
    if (-not $type) { throw [ArgumentException]::new("The type has to be one of $($RegistryKinds.Keys -join ', ').") }
    Edit-OwnKey {
        param([Collections.IDictionary] $own)
        $own[$Path] ??= [ordered] @{}
        if ($Name) { $own[$Path][$Name] = [Management.Automation.LanguagePrimitives]::ConvertTo($Value, $type) }
    }
}

# Removes the value $Name, or else the key with all that is below it.
function Remove-OwnKey([string] $Path, [string] $Name) {
    $Path = ConvertTo-KeyPath $Path
    $isInKey = { "$_\".StartsWith("$Path\".TrimStart('\'), 'OrdinalIgnoreCase') }
    Edit-OwnKey {
        param([Collections.IDictionary] $own)
        if ($Name ? -not ($own[$Path] ?? @{}).Contains($Name) : @((Get-ComputedKey $Path).get_Keys()).Where($isInKey)) {
            throw [ArgumentException]::new("$("HKLM\$Path\$Name".TrimEnd('\')) does not exist or is read-only.")
        }
        if ($Name) { $own[$Path].Remove($Name) }
        else { foreach ($key in @($own.get_Keys()).Where($isInKey)) { $own.Remove($key) } }
    }
}
