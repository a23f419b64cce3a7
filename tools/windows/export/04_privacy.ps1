# ---- Replacing private text in a record ----
# Nothing here searches for secrets. A text is kept only if it is known to be public, and replaced as a whole otherwise.

$WindowsTypes = 'Cloud Witness', 'Distributed Network Name', 'File Server', 'File Share Witness', 'Generic Application',
    'Generic Script', 'Generic Service', 'IP Address', 'IPv6 Address', 'Network Name', 'Physical Disk',
    'Scale Out File Server', 'Storage Pool', 'Storage QoS Policy Manager', 'Virtual Machine',
    'Virtual Machine Cluster WMI', 'Virtual Machine Configuration'
$PublicTexts = $WindowsTypes + @(
    '', 'Available Storage', 'Cluster Group', 'Cluster IP Address', 'Cluster Name', 'Storage Qos Resource', '0.0.0.0',
    '255.0.0.0', '255.255.255.0', '255.255.255.255', 'C:\ClusterStorage', 'CSVFS', 'NTFS', 'ReFS', 'NoFaults', 'OK',
    'Operating normally', 'Enabled', 'Disabled', 'Online', 'Offline', 'Failed', 'Unknown', 'True', 'False')
# Administrators can add parameters, so the name of one is kept only if it consists of these words.
$ParameterWords = -split @'
Account Action Address Aliases All Arb Arbitration BIOS Block Cache Check Chk Command Count Cpu Creating Csv Current
Data DC Default Delay Dhcp Directory Disk Dns Dsk Enable Endpoint Enforce Expires Failure Filepath Guid Heartbeat Host
Id Ids Info Interval IP Kerberos Last Lease Line Maintenance Mask Match Memory Migration Mode Move Name Names Net
Network Numa Object Obtained Offline Override Parameters Path Pipe Pool Port Probe Progress Providers PTR Publish Reason
Record Records Recovery Register Reload Remap Reservation Resource Root Run Script Server Service Share Shutdown
Signature Size Start Startup State Status Store Subnet Suffix Threshold Through Time Timeout TTL Type Unique Update
Usage Use Virtual Vm Volume Write
'@
$PublicParameter = "^($($ParameterWords -join '|'))+\z"
$TextKinds = [ordered] @{
    guid = '^[\da-f]{8}(-?[\da-f]{4}){4}[\da-f]{8}\z'; address = '^(\d+(\.\d+){3}|[\da-f]*(:[\da-f]*){2,7})\z'
    path = '^(\w:|\\)\\'; account = '^(S-1-[\d-]+|[^\\ ]+[\\@][^\\ ]+)\z'; text = ''
}
$Placeholders = @{}  # It maps the name of each object to its replacement.

function Register-Name([string] $Kind, [string[]] $Names) {
    foreach ($name in $Names) {
        if ($name -in $PublicTexts -or $Placeholders.ContainsKey($name)) { continue }
        $Placeholders[$name] = "<$(Get-NameInFile $Kind $name)>"
    }
}

# Equal texts get the same placeholder. A longer text is followed by the objects and the HRESULTs that it mentions.
function Protect-Text([string] $Text) {
    # The operator -in ignores characters that have no place in the sort order.
    if ($Text -in $PublicTexts -and $Text -cnotmatch '[^ -~]') { return $Text }
    if ($Text -match '^(Virtual Machine (?:Configuration )?)(.+)\z') { return $Matches[1] + (Protect-Text $Matches[2]) }
    if ($Placeholders.ContainsKey($Text)) { return $Placeholders[$Text] }
    $computer, $domain = $Text -split '\.', 2
    if ($domain -and $Placeholders.ContainsKey($computer)) {
        return "$(Protect-Text $computer).$(Protect-Text $domain)"
    }
    $bare = $Text.Trim('{}'.ToCharArray())
    $kind = @($TextKinds.Keys | Where-Object { $bare -match $TextKinds[$_] })[0]
    $mentioned = foreach ($part in [regex]::Matches($Text, "(?<=\B')[^']+(?=')|[\w-]+")) {
        if ($kind -ne 'text') { break }
        if ($Placeholders.ContainsKey($part.Value)) { $Placeholders[$part.Value] }
        elseif ($part.Value -match '^0x800[\da-f]{5}\z') { $part.Value }
    }
    @("<$(Get-NameInFile $kind $bare)>") + @($mentioned) -join ' '
}

function Protect-Value([object] $Value) {
    if ($null -eq $Value) { return '' }
    if ($Value.PSObject.TypeNames -match 'System\.Enum\z') { return $Value.PSObject.ToString() }
    if ($Value -is [string] -or $Value -is [char]) { return Protect-Text $Value }
    if ($Value.GetType().IsPrimitive -or $Value -is [version] -or $Value -is [timespan]) { return "$Value" }
    if ($Value -is [datetime]) { return '<time>' }
    if ($Value -is [Collections.IEnumerable]) {
        if (@($Value).Count -and @($Value)[0] -is [byte]) { return '<bytes>' }
        if ($Value -is [Collections.IDictionary]) { return '<table>' }
        return @(foreach ($item in $Value) { Protect-Value $item }) -join '; '
    }
    Protect-Text (Get-Name $Value)
}

# Events have error codes, small counts and seconds as text.
function Protect-EventValue([object] $Value) {
    $isNumber = $Value -is [string] -and $Value -match '^(0x[\da-f]{1,8}|\d{1,3}(\.\d{1,3})?)\z'
    if ($isNumber -and -not $Placeholders.ContainsKey($Value)) { $Value } else { Protect-Value $Value }
}
