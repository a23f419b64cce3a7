# ---- Fields, names and warnings ----

$Called = @{}  # kind -> name in the cluster -> name in the file
$Taken = @{}   # kind -> the names in the file
$Gaps = [ordered] @{}  # a warning -> the names of the objects that it concerns

# Returns nothing if this release of Windows has no such property.
function Get-Field([object] $Object, [string] $Name) {
    if ($null -eq $Object) { return }
    $property = $Object.PSObject.Properties[$Name]
    if ($property -and $null -ne $property.Value) { $property.Value | ForEach-Object { $_ } }
}

# A property that refers to an object is that object in Windows PowerShell, and only its name in PowerShell 7.
function Get-Name([object] $Object) {
    $name = Get-Field $Object Name
    if ($name) { "$name" } else { "$Object" }
}

# A deserialized enumeration is a number inside a string, but its ToString() still returns the name.
function Get-Word([object] $Object, [string] $Name) {
    $property = $Object.PSObject.Properties[$Name]
    if ($property -and $null -ne $property.Value) { $property.Value.PSObject.ToString() } else { '' }
}

# Some releases show 4294967295 as -1.
function Get-Number([object] $Object, [string] $Name) {
    foreach ($value in Get-Field $Object $Name) {
        if ($NumberOfWord.ContainsKey("$value")) { $NumberOfWord["$value"] } else { [int64] $value -band $None }
    }
}

function Limit-Number([string] $Name, [int64] $Value, [int64] $Lowest, [int64] $Highest) {
    $limited = [math]::Min([math]::Max($Value, $Lowest), $Highest)
    if ($limited -ne $Value) { Add-Gap "$Name $Value is written as $limited, the nearest value that failsim accepts" }
    $limited
}

# Records something that the file lacks or simplifies. $Name is the name in the file of an object that it concerns.
function Add-Gap([string] $Text, [string] $Name) {
    if (-not $Gaps.Contains($Text)) { $Gaps[$Text] = @() }
    if ($Name) { $Gaps[$Text] += $Name }
}

# A command that this release of Windows lacks has nothing to report. A command that fails leaves a warning.
function Read-Optional([string] $Command, [hashtable] $Arguments = @{}) {
    if (-not (Get-Command $Command -ErrorAction Ignore)) { return }
    try { & $Command @Arguments }
    catch {
        Write-Verbose "${Command}: $_"
        Add-Gap "$Command failed, so its information is missing (-Verbose shows why)"
    }
}

function ConvertTo-AllowedName([string] $Kind, [string] $Name) {
    if ($Kind -in 'host', 'site', 'network', 'switch', 'class', 'rule') { return $Name -replace '[;\p{C}]|[^\S ]', '_' }
    $allowed = $Name.Trim() -replace '[/\\:*?"<>|$`,=;\p{C}]|^[-.]|[^\S ]|^$', '_'
    if ($Kind -eq 'resource') { $allowed = $allowed -replace '[][]', '_' }
    if ($allowed -cin 'cancel', 'list', 'show', 'watch') { $allowed += '_' }
    while ($allowed.Length -gt 95 -or [Text.Encoding]::UTF8.GetByteCount($allowed) -gt 195) {
        $allowed = $allowed.Substring(0, $allowed.Length - 1)
    }
    $allowed.TrimEnd()
}

# Two objects never get the same name. $Key tells apart objects that have the same name in the cluster.
function Get-NameInFile([string] $Kind, [string] $Name, [string] $Key = $Name) {
    if (-not $Called.ContainsKey($Kind)) { $Called[$Kind] = @{}; $Taken[$Kind] = @{} }
    if (-not $Called[$Kind].ContainsKey($Key)) {
        $wanted = if ($Anonymize) { "$Kind$($Called[$Kind].Count + 1)" } else { ConvertTo-AllowedName $Kind $Name }
        $new = $wanted
        for ($number = 2; $Taken[$Kind].ContainsKey($new); $number++) { $new = "$wanted $number" }
        if ($Anonymize) { Write-Verbose "$new is $Name" }
        elseif ($new -cne $Name) {
            Write-Warning "'$Name' is called '$new' in the file: failsim does not accept the original name."
        }
        $Called[$Kind][$Key] = $new
        $Taken[$Kind][$new] = $true
    }
    $Called[$Kind][$Key]
}

function Format-Text([string] $Text) { "'" + $Text.Replace("'", "''") + "'" }

function Format-Name([string] $Kind, [string] $Name) { Format-Text (Get-NameInFile $Kind $Name) }

# "Key: [a, b]", or nothing if there are no names.
function Format-NameList([string] $Key, [string] $Kind, [string[]] $Names) {
    if ($Names) { "${Key}: [" + (@($Names | ForEach-Object { Format-Name $Kind $_ }) -join ', ') + ']' }
}

function Format-Size([int64] $Bytes) {
    if ($Bytes % 1GB -eq 0) { "$($Bytes / 1GB)GiB" } else { "$([int64] [math]::Floor($Bytes / 1MB))MiB" }
}

function Format-Entry([string] $Name, [string[]] $Fields) { "${Name}: {" + ($Fields -join ', ') + '}' }
