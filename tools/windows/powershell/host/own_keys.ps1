# The registry keys and values that scripts write, which have no effect. Those of HKLM are records of the computer.
# HKCU belongs to the account's profile, so the same records are kept in a file on its drive C:.
#
# The key of a record is the path of its parent, two backslashes and its name, so a prefix selects one level.

$RegistryKinds = @{
    String = [string]; ExpandString = [string]; MultiString = [string[]]; DWord = [int]; QWord = [long]
    Binary = [byte[]]
}

function Test-UserKey([string] $Path) { "$Path\" -like 'HKEY_CURRENT_USER\*' -or $Path -eq '\\HKEY_CURRENT_USER' }

function Get-RegistryRecord([string] $Class, [string] $Key, [string] $Prefix) {
    if (Test-UserKey "$Key$Prefix") { Get-FileRecord $env:COMPUTERNAME @PSBoundParameters }
    else { Get-Record $env:COMPUTERNAME @PSBoundParameters }
}

function Submit-RegistryRecord([hashtable[]] $Changes) {
    if (Test-UserKey $Changes[0].key) { $null = Submit-FileRecord $env:COMPUTERNAME $Changes }
    else { Submit-Record $env:COMPUTERNAME $Changes }
}

function Get-KeyId([string] $Path) { $Path -replace '(^|\\)([^\\]*)\z', '\\$2' }

# Returns name -> value, for all values of the key or only for $Name.
function Get-OwnValue([string] $Path, [string] $Name) {
    $values, $selection = [ordered] @{}, ($Name ? @{ Key = "$Path\\$Name" } : @{ Prefix = "$Path\\" })
    foreach ($record in Get-RegistryRecord RegistryValue @selection) {
        $kind = $record.fields.Kind -replace 'Expand'
        $values[$record.key.Substring($Path.Length + 2)] = $record.fields[$kind] -as $RegistryKinds[$kind]
    }
    $values
}

# Creates the key with its parents, or else sets its value $Name. Without a $Kind, the type of $Value decides.
function Set-OwnKey([string] $Path, [string] $Name, [object] $Value, [string] $Kind) {
    $Path = ConvertTo-KeyPath $Path
    if ("$Path\" -like 'Cluster\*' -or ($Name -and ((Get-ComputedKey $Path)[$Path] ?? @{}).Contains($Name))) {
        throw [Management.Automation.PSNotSupportedException]::new(
            "HKLM\$Path describes the node or the cluster, and is read-only.")
    }
    if (-not $Name) {
        return Submit-RegistryRecord @(for ($one = $Path; $one; $one = $one -replace '\\?[^\\]*\z') {
                @{ class = 'RegistryKey'; key = Get-KeyId $one; fields = @{ Path = $one } }
            })
    }
    if (-not (Test-RegistryKey $Path)) {
        throw [Management.Automation.ItemNotFoundException]::new("The key HKLM\$Path does not exist.")
    }
    # Nobody logs on, so a swept script would not continue from such a value.
    if ($env:FAILSIM_SWEEP -and $Path -match '\\CurrentVersion\\(Run|RunOnce)\z') {
        Add-Asked feature "$($Matches[1]) commands" -Missing
    }
    $kinds = $Kind ? @($RegistryKinds.Keys) -eq $Kind :
        ('DWord', 'QWord', 'Binary').Where({ $Value -is $RegistryKinds[$_] }) +
        ($Value -is [array] ? 'MultiString' : 'String')
    if (-not $kinds) { throw [ArgumentException]::new("The type has to be one of $($RegistryKinds.Keys -join ', ').") }
    $fields = @{ Kind = $kinds[0]; String = $null; MultiString = $null; DWord = $null; QWord = $null; Binary = $null }
    $fields[$kinds[0] -replace 'Expand'] =
        [Management.Automation.LanguagePrimitives]::ConvertTo($Value, $RegistryKinds[$kinds[0]])
    Submit-RegistryRecord @{ class = 'RegistryValue'; key = "$Path\\$Name"; fields = $fields }
}

# Removes the value $Name, or else the key with all that is below it.
function Remove-OwnKey([string] $Path, [string] $Name) {
    $Path = ConvertTo-KeyPath $Path
    if ($Name ? -not (Get-OwnValue $Path $Name).get_Count() : (Test-ComputedKey $Path)) {
        throw [ArgumentException]::new("$("HKLM\$Path\$Name".TrimEnd('\')) does not exist or is read-only.")
    }
    if ($Name) { return Submit-RegistryRecord @{ class = 'RegistryValue'; key = "$Path\\$Name"; remove = $true } }
    $removals = [hashtable[]] @(
        foreach ($class in 'RegistryValue', 'RegistryKey') {
            foreach ($record in Get-RegistryRecord $class -Prefix "$Path\") {
                @{ class = $class; key = $record.key; remove = $true }
            }
        }
        @{ class = 'RegistryKey'; key = Get-KeyId $Path; remove = $true })
    foreach ($batch in [Linq.Enumerable]::Chunk($removals, $LargestBatch)) { Submit-RegistryRecord $batch }
}
