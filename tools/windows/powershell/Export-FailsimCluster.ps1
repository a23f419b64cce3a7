<#
.SYNOPSIS
Exports a failover cluster to the file that `failsim whatif` and `failsim up --import` read.

.DESCRIPTION
The script changes nothing: it calls only the Get cmdlets of the cluster. It needs the modules FailoverClusters and
Hyper-V, and Windows PowerShell 5.1 or PowerShell 7. Run it on a node, as an administrator.

The file has names, memory sizes, owners, the paths of disks, and the settings that decide where VMs run. Comments in
it explain each field. Whatever the file cannot express becomes a warning in it, which `failsim whatif` repeats. The
file has no accounts or notes, but names may contain IP addresses unless you use -Anonymize.

.PARAMETER Path
The file to write, as UTF-8. Without it, the script writes to the pipeline. An existing file is replaced only if it is
empty, or an earlier result of the same kind.

.PARAMETER Cluster
The name of the cluster, if it is not the local cluster.

.PARAMETER Anonymize
Replaces every name and path by a number: host1, vm1, switch1. -Verbose prints the mapping.

.PARAMETER Record
Writes what the cluster answers as CSV, instead of the cluster file: the properties of a few objects of each kind with
their types, the parameters of resources, and recent events. Compare-FailsimRecord.ps1 compares two such records.
Numbers, enumerations and Windows' own words are kept. Every other text is replaced, even without -Anonymize.

.EXAMPLE
.\Export-FailsimCluster.ps1 -Path cluster.yaml -Anonymize

.EXAMPLE
.\Export-FailsimCluster.ps1 -Path windows.csv -Record
#>
[CmdletBinding()]
param([string] $Path, [string] $Cluster, [switch] $Anonymize, [switch] $Record)

# tools/windows/export/assemble joins the files of its folder into this script. Make changes in those files.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

$OutputFile = if ($Path) { $PSCmdlet.GetUnresolvedProviderPathFromPSPath($Path) }
$FormatLine = 'failsim-cluster: 1  # the version of this format'
if ($Path -and [IO.File]::Exists($OutputFile) -and (Get-Item -LiteralPath $OutputFile -Force).Length -gt 0 -and
    $OutputFile -notmatch '^/dev/(std|fd/)') {
    $firstLine = if ($Record) { '"Kind","Object","Name","Type","Value"' } else { $FormatLine }
    if ((Get-Content -LiteralPath $OutputFile -TotalCount 1) -cne $firstLine) {
        throw "$Path already exists and is not an earlier result of this script, so it is not replaced."
    }
}

function Write-Result([string[]] $Lines) {
    if (-not $Path) { return $Lines }
    [IO.File]::WriteAllLines($OutputFile, $Lines)
}

# ---- The limits and settings of a cluster file ----

$MostOfEach = 4  # sites and networks
$MostDrives = 32  # of one VM
$LocalPath = '^\w:\\(?!ClusterStorage\\)'
$VolumePath = '^\w:\\ClusterStorage\\([^\\]+)'
$None = [uint32]::MaxValue
# Each has the lowest and the highest value that failsim accepts, and its meaning.
$ClusterSettings = [ordered] @{
    AutoBalancerLevel           = 1, 3, 'the load at which VMs are moved off a node'
    AutoBalancerMode            = 0, 2, 'when VMs are balanced'
    ClusterEnforcedAntiAffinity = 0, 1, '1: a VM stays off rather than violate anti-affinity'
    CrossSiteDelay              = 250, 4000, 'milliseconds between heartbeats across sites'
    CrossSiteThreshold          = 3, 120, 'how many of these heartbeats may be missed'
    DrainOnShutdown             = 0, 1, '1: a node is drained before it stops'
    DynamicQuorum               = 0, 1, '1: nodes that are Down lose their votes'
    GroupDependencyTimeout      = 0, $None, 'seconds that a role waits for those it depends on'
    MaximumParallelMigrations   = 1, 1000, 'simultaneous live migrations per node'
    MinimumNeverPreemptPriority = 0, 4999, 'VMs of this priority are never preempted'
    MinimumPreemptorPriority    = 0, 4999, 'VMs of this priority may preempt lower ones'
    QuarantineDuration          = 0, $None, 'seconds that a node in quarantine may not join'
    QuarantineThreshold         = 0, $None, 'failures per hour after which a node is quarantined'
    ResiliencyDefaultPeriod     = 0, $None, 'seconds before the VMs of an isolated node fail over'
    ResiliencyLevel             = 1, 2, '2: every unreachable node is isolated first'
    RootMemoryReserved          = 64, $None, 'megabytes that each node keeps for itself; 4294967295: none'
    SameSubnetDelay             = 250, 2000, 'milliseconds between heartbeats'
    SameSubnetThreshold         = 3, 120, 'how many of these heartbeats may be missed'
}
# Each has its default, which is not written, and the highest other value that failsim accepts.
$GroupSettings = [ordered] @{
    Priority = 2000, 3000; FailoverThreshold = $None, $None; FailoverPeriod = 6, 1193; AutoFailbackType = 0, 1
    FailbackWindowStart = $None, 23; FailbackWindowEnd = $None, 23; ColdStartSetting = 0, 2; LockedFromMoving = 0, 1
}
# Depending on the release and on deserialization, a property has one of these words or its number.
$NumberOfWord = @{
    IsolateOnSpecialHeartbeat = 1; AlwaysIsolate = 2; None = 0; Cluster = 1; ClusterAndClient = 3
    SameFaultDomain = 1; SameNode = 2; DifferentFaultDomain = 3; DifferentNode = 4
}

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

# ---- Recording what the cluster answers ----

$ObjectsPerKind = 3
$EventsPerLog = 100
$RecordedLogs = [ordered] @{
    'System'                                            = 'Microsoft-Windows-FailoverClustering'
    'Microsoft-Windows-FailoverClustering/Operational'  = 'Microsoft-Windows-FailoverClustering'
    'Microsoft-Windows-Hyper-V-High-Availability-Admin' = 'Microsoft-Windows-Hyper-V-High-Availability'
    'Microsoft-Windows-Hyper-V-VMMS-Admin'              = 'Microsoft-Windows-Hyper-V-VMMS'
    'Microsoft-Windows-Hyper-V-Worker-Admin'            = 'Microsoft-Windows-Hyper-V-Worker'
}

# $Value supplies only the type, and $Text is what the record shows of it.
function New-Row([string] $Kind, [string] $Object, [string] $Name, [object] $Value, [string] $Text) {
    $type = if ($null -ne $Value) { $Value.PSObject.TypeNames[0] -replace '`.*' -replace '^.*[.+]' }
    [pscustomobject] @{ Kind = $Kind; Object = $Object; Name = $Name; Type = "$type"; Value = $Text }
}

function Get-PropertyRow([string] $Kind, [object[]] $Objects) {
    foreach ($object in $Objects | Select-Object -First $ObjectsPerKind) {
        $name = Protect-Text "$(Get-Field $object Name)"
        foreach ($property in $object.PSObject.Properties | Sort-Object Name) {
            $value = $property.Value
            New-Row $Kind $name $property.Name $value (Protect-Value $value)
        }
    }
}

function Get-ParameterRow([string] $Kind, [object[]] $Resources) {
    foreach ($resource in $Resources | Select-Object -First $ObjectsPerKind) {
        foreach ($parameter in Read-Optional Get-ClusterParameter @{ InputObject = $resource }) {
            $name, $text = if ($parameter.Name -match $PublicParameter) {
                $parameter.Name, (Protect-Value $parameter.Value)
            }
            else { "<$(Get-NameInFile parameter $parameter.Name)>", '<value>' }
            New-Row $Kind (Protect-Text $resource.Name) $name $parameter.Value $text
        }
    }
}

# Returns the provider's messages by ID and version, with %1 and so on in the place of the data.
function Get-MessageTemplate([string] $Provider) {
    $templates = @{}
    if ((Get-Command Get-WinEvent).Parameters.ContainsKey('ListProvider')) {
        $found = Read-Optional Get-WinEvent @{ ListProvider = $Provider; ComputerName = $UpNames[0] }
        foreach ($one in Get-Field $found Events) { $templates["$($one.Id)/$($one.Version)"] = $one.Description }
    }
    $templates
}

function Read-RecentEvent([string] $Node, [string] $Log) {
    $filter = @{ LogName = $Log; ProviderName = $RecordedLogs[$Log] }
    try { Get-WinEvent -ComputerName $Node -FilterHashtable $filter -MaxEvents $EventsPerLog -ErrorAction Stop }
    catch {
        if ($_.FullyQualifiedErrorId -like 'NoMatchingEventsFound*') { return }
        Write-Verbose "Get-WinEvent: $_"
        Add-Gap "The log $Log could not be read (-Verbose shows why)" (Protect-Text $Node)
    }
}

# The message is rebuilt from the provider's template and the replaced data, so no word of the original is copied.
function Get-EventRow([object] $Entry, [string] $Object, [string] $Log, [hashtable] $Templates) {
    $kind = "event $($Entry.Id) of $Log"
    foreach ($name in 'Level', 'Task', 'Opcode', 'Version', 'Keywords', 'MachineName') {
        foreach ($value in Get-Field $Entry $name) { New-Row $kind $Object $name $value (Protect-Value $value) }
    }
    $data = @{}
    foreach ($datum in $Entry.Properties) {
        $place = "%$($data.Count + 1)"
        $data[$place] = Protect-EventValue $datum.Value
        New-Row $kind $Object $place $datum.Value $data[$place]
    }
    $template = $Templates["$($Entry.Id)/$(Get-Field $Entry Version)"]
    $parts = if ($template) { $template -split '(%\d+)' } else { Protect-Text $Entry.Message }
    $message = -join @(foreach ($part in $parts) { if ($data.ContainsKey($part)) { $data[$part] } else { $part } })
    New-Row $kind $Object Message $message ($message -replace '\s+', ' ')
}

function Get-LogRow {
    $now = Get-Date
    foreach ($log in $RecordedLogs.Keys) {
        $templates = Get-MessageTemplate $RecordedLogs[$log]
        foreach ($node in $UpNames) {
            foreach ($entry in Read-RecentEvent $node $log) {
                $age = [int64] ($now.ToUniversalTime() - $entry.TimeCreated.ToUniversalTime()).TotalMilliseconds
                Get-EventRow $entry "$(Protect-Text $node), $age ms ago" $log $templates
            }
        }
    }
}

function Get-RecordRow {
    $groups, $resources = @(Get-ClusterGroup @OfCluster), @(Get-ClusterResource @OfCluster)
    $named = [ordered] @{
        host = $Nodes; cluster = $TheCluster; vm = @(Read-Optional Get-VM @{ ComputerName = $UpNames }); role = $groups
        resource = $resources; network = @(Get-ClusterNetwork @OfCluster)
        interface = @(Read-Optional Get-ClusterNetworkInterface $OfCluster)
        volume = @(Read-Optional Get-ClusterSharedVolume $OfCluster)
    }
    foreach ($kind in $named.Keys) { Register-Name $kind @($named[$kind] | ForEach-Object { $_.Name }) }
    Register-Name domain @(Get-Field $TheCluster Domain)
    foreach ($kind in 'cluster', 'host', 'vm', 'network', 'interface', 'volume') { Get-PropertyRow $kind $named[$kind] }
    Get-PropertyRow quorum @(Get-ClusterQuorum @OfCluster)
    foreach ($alike in $groups | Group-Object { Get-Word $_ GroupType }) {
        Get-PropertyRow "role $($alike.Name)" $alike.Group
    }
    foreach ($alike in $resources | Group-Object { Get-Name $_.ResourceType }) {
        Get-PropertyRow "resource $(Protect-Text $alike.Name)" $alike.Group
        if ($alike.Name -in $WindowsTypes) { Get-ParameterRow "parameter of $($alike.Name)" $alike.Group }
    }
    Get-LogRow
    foreach ($gap in Format-Gap) {
        Write-Warning $gap
        New-Row -Kind warning -Text $gap
    }
}

# ---- The cluster and its nodes ----

# Node -> its site; empty unless failsim can have these sites.
function Get-SiteOfNode {
    $domains = @{}
    foreach ($domain in Read-Optional Get-ClusterFaultDomain $OfNode) { $domains[$domain.Name] = $domain }
    $found = @{}
    foreach ($node in $Nodes) {
        $domain = $domains[$node.Name]
        while ($domain -and (Get-Word $domain Type) -ne 'Site') { $domain = $domains["$($domain.ParentName)"] }
        if ($domain) { $found[$node.Name] = $domain.Name }
    }
    $sizes = @($found.Values | Group-Object | ForEach-Object { $_.Count })
    if ($sizes.Count -le 1) { return @{} }
    $fits = $sizes.Count -le $MostOfEach -and -not ($sizes | Where-Object { $_ * $sizes.Count -gt 64 })
    if ($fits -and $found.Count -eq $Nodes.Count) { return $found }
    Add-Gap ('The sites are left out, so the loss of a site is not analyzed: ' +
        'there are too many, one is too large, or a node is in none')
    @{}
}

function Format-Witness([object] $Resource) {
    if (-not $Resource) { return 'none' }
    $state = Get-Word $Resource State
    if (-not $state) { Add-Gap 'The state of the witness is unknown, and it is written as healthy' }
    elseif ($state -ne 'Online') { Add-Gap "The witness is $state, so the file has none"; return 'none' }
    switch (Get-Name (Get-Field $Resource ResourceType)) {
        'Physical Disk' { 'disk' }
        'Cloud Witness' { 'cloud' }
        default { 'share' }
    }
}

function Format-Profile {
    $build = Get-Number $UpNodes[0] BuildNumber
    $releases = [ordered] @{ '2025' = 26100; '2022' = 20348; '2019' = 17763; '2016' = 14393; '2012R2' = 9600 }
    $releases.Keys | Where-Object { $build -ge $releases[$_] } | Select-Object -First 1 |
        ForEach-Object { "profile: '$_'  # the release of Windows Server whose defaults apply" }
}

function Format-Setting {
    foreach ($name in $ClusterSettings.Keys) {
        $lowest, $highest, $meaning = $ClusterSettings[$name]
        foreach ($value in Get-Number $TheCluster $name) {
            "${name}: $(Limit-Number $name $value $lowest $highest)  # $meaning"
        }
    }
    if ($HasPool) { 'S2DEnabled: 1  # the volumes are on the disks of the nodes (Storage Spaces Direct)' }
    foreach ($site in Get-Field $TheCluster PreferredSite | Where-Object { $_ -in $Sites }) {
        "PreferredSite: $(Format-Name site $site)  # keeps quorum when the sites are partitioned"
    }
    foreach ($node in $Nodes | Where-Object { $_.Id -eq (Get-Number $TheCluster LowerQuorumPriorityNodeId) }) {
        "LowerQuorumPriorityNodeId: $(Format-Name host $node.Name)  # loses its vote to break a tie"
    }
}

# The memory that VMs can have is what they have now and what is available. Windows itself uses the rest.
function Get-NodeMemory([string] $Node) {
    $capacity = [int64] $Machines[$Node].MemoryCapacity
    $available = @(Read-Optional Get-VMHostNumaNode @{ ComputerName = $Node } |
            ForEach-Object { Get-Number $_ MemoryAvailable })
    $assigned = [int64] 0
    foreach ($vm in $Vms | Where-Object { $_.ComputerName -eq $Node }) { $assigned += $vm.MemoryAssigned }
    $usable = if ($available) {
        [math]::Min($capacity, $assigned + [int64] ($available | Measure-Object -Sum).Sum * 1MB)
    }
    else { $capacity }
    # failsim subtracts RootMemoryReserved from the node's memory.
    $reserved = Get-Number $TheCluster RootMemoryReserved | Where-Object { $_ -ne $None } |
        ForEach-Object { [math]::Max($_, 64) * 1MB }
    [math]::Max([math]::Min($capacity, $usable + [int64] $reserved), $assigned + [int64] $reserved)
}

# A node that is Down cannot be asked, so it is described like the smallest one that is Up.
function Format-Node([object] $Node) {
    $asked = $Node.Name
    if ($asked -notin $UpNames) {
        $gap = 'A node that is not Up is written as Down, equipped like the smallest node, and without its roles'
        Add-Gap $gap (Get-NameInFile host $Node.Name)
        $asked = $UpNames | Sort-Object { $Machines[$_].MemoryCapacity } | Select-Object -First 1
    }
    $versions = @(Read-Optional Get-VMHostSupportedVersion @{ ComputerName = $asked } |
            ForEach-Object { Get-MajorVersion $_ } | Where-Object { $_ -lt 254 } | Sort-Object)
    Format-Entry (Format-Name host $Node.Name) @(
        "memory: $(Format-Size (Get-NodeMemory $asked))"
        if ($Sites) { "site: $(Format-Name site $SiteOf[$Node.Name])" }
        if ($asked -ne $Node.Name) { 'state: down' } elseif ((Get-Word $Node State) -eq 'Paused') { 'state: paused' }
        if ($asked -eq $Node.Name -and (Test-StorageMaintenance $Node)) { 'StorageMaintenanceMode: 1' }
        if ($Node.NodeWeight -eq 0) { 'NodeWeight: 0' }
        if (-not $Machines[$asked].VirtualMachineMigrationEnabled) { 'EnableVirtualSystemMigration: 0' }
        if ($versions -and $versions[0] -ne 5) { "ConfigurationVersionMinimum: $($versions[0])" }
        if ($versions -and $versions[-1] -ne 12) { "ConfigurationVersionMaximum: $($versions[-1])" }
        Format-NameList VirtualSwitches switch $Switches[$asked])
}

function Get-MajorVersion([object] $Object) {
    if ("$(Get-Field $Object Version)" -match '^\d+') { [math]::Min([math]::Max([int] $Matches[0], 5), 255) }
}

function Test-MixedProcessor {
    $processors = @(foreach ($name in $UpNames) {
            Read-Optional Get-CimInstance @{ ClassName = 'Win32_Processor'; ComputerName = $name } |
                ForEach-Object { Get-Name $_ }
        })
    @($processors | Sort-Object -Unique).Count -gt 1
}

# ---- Storage ----

function Test-StorageMaintenance([object] $Node) {
    $isDrained = (Get-Word $Node State) -eq 'Paused' -and (Get-Word $Node DrainStatus) -ne 'NotInitiated'
    $HasPool -and ($isDrained -or ($ScaleUnits | Where-Object {
                $_.FriendlyName -eq $Node.Name -and "$(Get-Field $_ OperationalStatus)" -match 'Maintenance'
            }))
}

# A volume with tiers is as resilient as its weakest tier. Nested resiliency still tolerates only one node of two.
function Get-Resiliency([object] $Disk, [string] $Name) {
    $parts = @($Disk | Where-Object { Get-Field $_ ResiliencySettingName })
    if ($Disk -and -not $parts) { $parts = @(Read-Optional Get-StorageTier (@{ VirtualDisk = $Disk } + $OfNode)) }
    $weakest = $parts | Sort-Object { Get-Number $_ PhysicalDiskRedundancy } | Select-Object -First 1
    $losses = Get-Number $weakest PhysicalDiskRedundancy
    if ($null -eq $losses) {
        Add-Gap 'The resiliency of a Storage Spaces Direct volume is unknown, and is written as a two-way mirror' $Name
        $losses = 1
    }
    elseif ((Get-Word $Disk HealthStatus) -ne 'Healthy') {
        Add-Gap 'A virtual disk is not healthy, but failed drives and unfinished repairs are not in the file' $Name
    }
    $awareness = "$(Get-Field $weakest FaultDomainAwareness)"
    if ($awareness -eq 'PhysicalDisk') { $losses = 0 }
    elseif ($awareness -notin '', 'StorageScaleUnit') {
        Add-Gap 'The copies of a volume are in separate racks or chassis, but the file only separates nodes' $Name
    }
    $losses = [math]::Min([math]::Min($losses, 2), $Nodes.Count - 1)
    $isParity = "$(Get-Field $weakest ResiliencySettingName)" -eq 'Parity' -and $Nodes.Count -ge $losses + 2
    if ($isParity) { ('Simple', 'SingleParity', 'DualParity')[$losses] }
    else { ('Simple', 'TwoWayMirror', 'ThreeWayMirror')[$losses] }
}

function Format-SharedVolume([string] $Folder) {
    $name = Get-NameInFile volume $Folder
    $volume = $SharedVolumes | Where-Object {
        $path = Get-Field (Get-Field $_ SharedVolumeInfo | Select-Object -First 1) FriendlyVolumeName
        if ($path) { "$path" -match $VolumePath -and $Matches[1] -eq $Folder }
        else { $_.Name -in $Folder, "Cluster Virtual Disk ($Folder)" }
    } | Select-Object -First 1
    $resource = Get-Name $volume
    $disk = @($VirtualDisks | Where-Object { $resource -eq "Cluster Virtual Disk ($($_.FriendlyName))" }) +
        @($VirtualDisks | Where-Object { $_.FriendlyName -in $Folder, $resource }) | Select-Object -First 1
    $cutOff = @($LostPaths | Where-Object { $_.Name -eq $resource } | ForEach-Object { Get-Name $_.Node })
    if ($LostPaths -and -not $volume) {
        Add-Gap 'A node may reach a Cluster Shared Volume only through other nodes, which is not in the file' $name
    }
    Format-Entry (Format-Text $name) @(
        if ($volume -and (Get-Word $volume State) -in 'Offline', 'Failed') { 'state: offline' }
        if ($HasPool) { "Resiliency: $(Get-Resiliency $disk $name)" }
        Format-NameList UnreachableFrom host $cutOff)
}

# Returns the volume, the drive or the share that a path is on, as the file names it.
function Get-Root([string] $File) {
    if ($File -match $VolumePath) { "C:\ClusterStorage\$(Get-NameInFile volume $Matches[1])" }
    elseif ($File -match '^\\\\[^\\?]+\\[^\\]+') {
        if ($Anonymize) { "\\server\$(Get-NameInFile share $Matches[0])" } else { $Matches[0] }
    }
    elseif ($File -match '^\w:') { $Matches[0] }
    else { 'C:' }
}

# Only the root decides a verdict. So the rest is replaced if failsim might refuse it, or take it for a VM's first disk.
function Format-File([string] $File, [string] $Extension) {
    $root = Get-Root $File
    $isKept = -not $Anonymize -and $File.Length -lt 200 -and $File -notmatch '[;|=\p{C}]|[^\S ]' -and
        $File.StartsWith("$root\", 'OrdinalIgnoreCase') -and
        -not ($File -match $VolumePath -and $VmNames[$File -replace '^.*\\|\.vhdx$'])
    if (-not $isKept) { $File = "$root\file$($WrittenPaths.Count + 1).$Extension" }
    $WrittenPaths[$File] = $true
    Format-Text $File
}

# Returns the paths of the VM's disks, and of those parents of differencing disks that are somewhere else.
function Get-DiskPath([object] $Vm) {
    foreach ($file in @(Get-Field $Vm HardDrives | ForEach-Object { Get-Field $_ Path }) -match '\\') {
        $file
        for ($child = $file; $child; $child = $parent) {
            $parent = Get-Field (Read-Optional Get-VHD @{ Path = $child; ComputerName = $Vm.ComputerName }) ParentPath
            if ($parent -and (Get-Root $parent) -ne (Get-Root $child)) { $parent }
        }
    }
}

# If the VM's role has a disk of its own, a drive other than C: is taken for that disk, which moves with the role.
function Format-Storage([object] $Vm, [string] $Name, [bool] $HasClusterDisk) {
    $isKept = { $_ -match '\\' -and -not ($HasClusterDisk -and $_ -match '^[^c]:' -and $_ -match $LocalPath) }
    $folder = @(Get-Field $Vm ConfigurationLocation | Where-Object $isKept)
    $disks = [Collections.ArrayList] @(Get-DiskPath $Vm | Where-Object $isKept)
    $images = @(Get-Field $Vm DVDDrives | ForEach-Object { Get-Field $_ Path } | Where-Object $isKept)
    if (($folder + $disks + $images) -like '\\*') {
        Add-Gap 'The loss of a file share with the files of VMs is not analyzed' $Name
    }
    # Every VM of failsim has one disk on its own volume.
    foreach ($first in ($folder + $disks) -match $VolumePath | Select-Object -First 1) {
        $root = Get-Root $first
        "volume: $(Format-Text $root.Split('\')[-1])"
        $disks.Remove("$($disks | Where-Object { (Get-Root $_) -eq $root } | Select-Object -First 1)")
    }
    if ($disks.Count -gt $MostDrives) {
        $disks = @($disks | Group-Object { Get-Root $_ } | ForEach-Object { $_.Group[0] })
    }
    if ($disks) { "disks: [$(@($disks | ForEach-Object { Format-File $_ vhdx }) -join ', ')]" }
    if ($images) { "images: [$(@($images | ForEach-Object { Format-File $_ iso }) -join ', ')]" }
    foreach ($one in $folder -notmatch $VolumePath) {
        $shown = "$(Get-Root $one)\$Name"
        $WrittenPaths[$shown] = $true
        "folder: $(Format-Text $shown)"
    }
}

# ---- Networks ----

# Returns the cluster networks of the switch's physical adapters. Usually the host has only virtual adapters on the
# switch, and then the network of one of those stands for the switch, preferably one that clients use.
function Get-NetworkOfSwitch([object] $Switch, [string] $Node) {
    $own = @($Interfaces | Where-Object { (Get-Name $_.Node) -eq $Node })
    $uplinks = @(Get-Field $Switch NetAdapterInterfaceDescriptions) + (Get-Field $Switch NetAdapterInterfaceDescription)
    $direct = @($own | Where-Object { "$(Get-Field $_ Adapter)" -in $uplinks })
    if ($direct) { return $direct | ForEach-Object { Get-Name $_.Network } }
    $ids = @(Read-Optional Get-VMNetworkAdapter @{ ManagementOS = $true; ComputerName = $Node } |
            Where-Object { $_.SwitchName -eq $Switch.Name } | ForEach-Object { Get-Field $_ DeviceId }) -replace '[{}]'
    $own | Where-Object { "$(Get-Field $_ AdapterId)".Trim('{}') -in $ids } | ForEach-Object { Get-Name $_.Network } |
        Sort-Object { $RoleOf[$_] } -Descending | Select-Object -First 1
}

# Returns the networks that carry heartbeats or that something needs. If there are too many, the needed ones are kept.
function Select-Network([object[]] $All) {
    $needed = @($AllSwitches | ForEach-Object { $_.Networks }) + @($NetworkOfAddress.Values)
    $names = @($All | Where-Object { $RoleOf[$_.Name] -band 1 -or $_.Name -in $needed } | Where-Object {
            if ((Get-Word $_ State) -in '', 'Up') { $true }
            else { Add-Gap 'A network that is not Up is left out' (Get-NameInFile network $_.Name) }
        } | ForEach-Object { $_.Name })
    $best = @($names | Where-Object { $RoleOf[$_] } | Sort-Object { $RoleOf[$_] } -Descending | Select-Object -First 1)
    if (-not $best) { return }
    $kept = @($best + @($names | Where-Object { $_ -in $needed }) + $names | Select-Object -Unique)
    $names | Where-Object { $_ -in ($kept | Select-Object -First $MostOfEach) }
}

function Format-Switch([hashtable] $Switch) {
    $name = Get-NameInFile switch $Switch.Name
    $fields = if ($Switch.Type -in 'Private', 'Internal') { "SwitchType: $($Switch.Type)" }
    else { Format-NameList NetAdapters network @($Switch.Networks | Where-Object { $_ -in $Networks }) }
    if ($fields) { return Format-Entry (Format-Text "$(Get-NameInFile host $Switch.Node)/$name") $fields }
    if ($Networks.Count -gt 1) {
        Add-Gap 'A virtual switch is on none of the networks, and is written as on the first client network' $name
    }
}

function Format-NetworkOfAddress([object] $Resource) {
    $network = $NetworkOfAddress[$Resource.Name]
    if ($network -in $Networks) { return "Network: $(Format-Name network $network)" }
    if ($Networks.Count -le 1) { return }
    $gap = 'The network of an IP address is unknown, and is written as the first client network'
    Add-Gap $gap (Get-NameInFile resource $Resource.Name)
}

function Format-Adapter([object] $Vm, [string] $Name) {
    $adapters = foreach ($adapter in Get-Field $Vm NetworkAdapters | Where-Object { Get-Field $_ SwitchName }) {
        if ($adapter.SwitchName -notin $Switches[$Vm.ComputerName]) {
            Add-Gap 'A VM is connected to a virtual switch that its own node lacks' $Name
        }
        elseif ((Get-Word $adapter ClusterMonitored) -ne 'False') { Format-Name switch $adapter.SwitchName }
        else { "{switch: $(Format-Name switch $adapter.SwitchName), protected: false}" }
    }
    if ($adapters) { "adapters: [$(@($adapters | Select-Object -Unique) -join ', ')]" }
}

# ---- Roles ----

function Get-OwnerName([hashtable] $Of) {
    (Get-ClusterOwnerNode @Of @OfCluster).OwnerNodes | Where-Object { $_ } | ForEach-Object { Get-Name $_ } |
        Where-Object { $_ -in $NodeNames }
}

# Windows keeps the possible owners with each resource: the group may go where all of them may.
function Format-Rule([object] $Group) {
    foreach ($name in $GroupSettings.Keys) {
        $default, $highest = $GroupSettings[$name]
        Get-Number $Group $name | Where-Object { $_ -ne $default } |
            ForEach-Object { "${name}: $(Limit-Number $name $_ 0 $highest)" }
    }
    $possible = $NodeNames
    foreach ($resource in $ResourcesOf[$Group.Name]) {
        $possible = @(Get-OwnerName @{ Resource = $resource.Name } | Where-Object { $_ -in $possible })
    }
    if ($possible.Count -lt $NodeNames.Count) {
        Format-NameList PossibleOwners host @($possible + (Get-Name $Group.OwnerNode) | Select-Object -Unique)
    }
    Format-NameList PreferredOwners host @(Get-OwnerName @{ Group = $Group.Name })
    Get-Field $Group PreferredSite | Where-Object { $_ -in $Sites } | Select-Object -First 1 |
        ForEach-Object { "PreferredSite: $(Format-Name site $_)" }
    $classes = @(Get-Field $Group AntiAffinityClassNames) + $Apart[$Group.Name]
    Format-NameList AntiAffinityClassNames class @($classes | Where-Object { $_ })
    Format-NameList SameNodeRules rule $Together[$Group.Name]
}

# Group -> the names of the rules of this type that it is under.
function Get-RuleOfGroup([int] $Type) {
    $found = @{}
    foreach ($rule in $Rules | Where-Object { (Get-Number $_ RuleType) -eq $Type }) {
        foreach ($group in Get-Field $rule Groups) { $found["$group"] += @($rule.Name) }
    }
    $found
}

function Test-Type([object] $Resource, [string] $Type) { (Get-Name $Resource.ResourceType) -eq $Type }

function Get-ParameterTable([object] $Resource) {
    $parameters = @{}
    try { $Resource | Get-ClusterParameter -ErrorAction Stop | ForEach-Object { $parameters[$_.Name] = $_ } }
    catch { Write-Verbose "Get-ClusterParameter: $_" }
    $parameters
}

# Only addresses and disks need their type. $More has further fields.
function Format-Resource([object] $Resource, [string[]] $More) {
    Format-Entry (Format-Name resource $Resource.Name) @(
        if ($NetworkOfAddress.ContainsKey($Resource.Name)) { 'type: IP Address'; Format-NetworkOfAddress $Resource }
        if (Test-Type $Resource 'Physical Disk') { 'type: Physical Disk' }
        if ((Get-Word $Resource State) -ne 'Online') { 'state: offline' }
        $More)
}

function Format-CoreGroup {
    $default = $Networks | Where-Object { $_ -notin $OtherNetworks } | Select-Object -First 1
    $network = $NetworkOfAddress['Cluster IP Address']
    $entries = @(
        if ($HasNamedWitnessDisk) { Format-Entry (Format-Name resource (Get-Name $Witness)) 'type: Physical Disk' }
        if ($network -in $Networks -and $network -ne $default) {
            "Cluster IP Address: {Network: $(Format-Name network $network)}"
        })
    if ($entries) { Format-Entry 'Cluster Group' (Format-Entry resources $entries) }
}

# Returns the group's VMs, each with the private properties of its resource.
function Find-Vm([object] $Group) {
    foreach ($resource in $ResourcesOf[$Group.Name] | Where-Object { Test-Type $_ 'Virtual Machine' }) {
        $parameters = Get-ParameterTable $resource
        if ($parameters['VmId']) { $vm = $VmOfId["$($parameters['VmId'].Value)".Trim('{}')] }
        else {
            # Get-ClusterParameter does not take the deserialized objects of PowerShell 7.
            Add-Gap ('VMs were matched with their roles by name, and their DefaultMoveType is unknown. ' +
                'Windows PowerShell 5.1 can read both')
            $vm = $Vms | Where-Object {
                $_.ComputerName -eq (Get-Name $Group.OwnerNode) -and $_.IsClustered -and -not $HasRole["$($_.Id)"] -and
                ($Group.Name -eq $_.Name -or
                    $resource.Name -match "^(Virtual Machine|SCVMM) $([regex]::Escape($_.Name))$")
            } | Select-Object -First 1
        }
        if (-not $vm) { continue }
        $HasRole["$($vm.Id)"] = $true
        @{ Vm = $vm; Parameters = $parameters }
    }
}

function Format-Processor([object] $Vm, [string] $Name) {
    if (Get-Field (Read-Optional Get-VMProcessor @{ VM = $Vm }) CompatibilityForMigrationEnabled) {
        'processor-compatibility: true'
    }
    elseif ($HasMixedProcessors -and $Vm.IsClustered) {
        Add-Gap 'The nodes have different processors, which may prevent live migrations that whatif shows' $Name
    }
}

function Find-GapOfDevice([object] $Vm, [string] $Name) {
    $devices = @(Get-Field $Vm FibreChannelHostBusAdapters) +
        @(Get-Field $Vm HardDrives | ForEach-Object { Get-Field $_ DiskNumber }) +
        @('Get-VMAssignableDevice', 'Get-VMGpuPartitionAdapter' | ForEach-Object { Read-Optional $_ @{ VM = $Vm } })
    if ($devices.Count) { Add-Gap 'A VM uses devices of its host, which other nodes may lack' $Name }
    if (Read-Optional Get-VMSecurity @{ VM = $Vm } | Where-Object { Get-Field $_ TpmEnabled }) {
        Add-Gap 'A VM with a virtual TPM starts only on nodes that have its certificates' $Name
    }
}

# $Group is null for a VM without a role.
function Format-Vm([object] $Vm, [string] $Name, [object] $Group, [string[]] $More) {
    $state = Get-Word $Vm State
    if ($Vm.IsClustered) { Find-GapOfDevice $Vm $Name }
    $hasDisk = $Group -and ($ResourcesOf[$Group.Name] | Where-Object { Test-Type $_ 'Physical Disk' })
    Format-Entry (Format-Text $Name) @(
        "owner: $(Format-Name host $Vm.ComputerName)"
        "memory: $(Format-Size $Vm.MemoryStartup)"
        if (-not $Vm.MemoryAssigned) { if ($state -match 'Saved') { 'state: saved' } else { 'state: off' } }
        elseif ($state -match '^Paused') { 'state: paused' }
        if ($Vm.MemoryAssigned -notin 0, $Vm.MemoryStartup) { "MemoryAssigned: $(Format-Size $Vm.MemoryAssigned)" }
        if (-not $Group -and -not $Vm.IsClustered) { 'clustered: false' }
        Format-Storage $Vm $Name $hasDisk
        Get-MajorVersion $Vm | Where-Object { $_ -ne 9 } | ForEach-Object { "ConfigurationVersion: $_" }
        Format-Adapter $Vm $Name
        Format-Processor $Vm $Name
        if ($Group) { Format-Rule $Group }
        $More)
}

# The first VM of a group has the group's name. Further VMs are kept with it by a rule.
function Format-VmRole([object] $Group, [object[]] $Found) {
    if ($Found.Count -gt 1) {
        $Together[$Group.Name] += @($Group.Name)
        Add-Gap 'The VMs of one role are written as separate roles that prefer one node' (Get-NameInFile vm $Group.Name)
    }
    $name = Get-NameInFile vm $Group.Name
    $entries = @($ResourcesOf[$Group.Name] |
            Where-Object { $NetworkOfAddress.ContainsKey($_.Name) -or (Test-Type $_ 'Physical Disk') } |
            ForEach-Object { Format-Resource $_ @() })
    foreach ($one in $Found) {
        if (-not $name) { $name = Get-NameInFile vm $one.Vm.Name "$($one.Vm.Id)" }
        Format-Vm $one.Vm $name $Group @(Get-Number $one.Parameters['DefaultMoveType'] Value |
                Where-Object { $_ -ne $None } | ForEach-Object { "DefaultMoveType: $_" }
            if ($entries) { Format-Entry resources $entries })
        $name = $entries = $null
    }
}

function Format-Role([object] $Group) {
    $entries = foreach ($resource in $ResourcesOf[$Group.Name]) {
        $expression = Read-Optional Get-ClusterResourceDependency (@{ Resource = $resource.Name } + $OfCluster) |
            ForEach-Object { Get-Field $_ DependencyExpression }
        $parts = [regex]::Split("$expression", '(?<=\[)(.+?)(?=\](?:[ )]|$))')
        for ($i = 1; $i -lt $parts.Count; $i += 2) { $parts[$i] = Get-NameInFile resource $parts[$i] }
        Format-Resource $resource @(if ($parts.Count -gt 1) { "dependencies: $(Format-Text (-join $parts))" })
    }
    Format-Entry (Format-Name vm $Group.Name) @(
        "owner: $(Format-Name host (Get-Name $Group.OwnerNode))"
        Format-Rule $Group
        Format-Entry resources @($entries))
}

function Format-Configuration {
    foreach ($rule in $Rules | Where-Object { (Get-Number $_ RuleType) -in 1, 3 }) {
        Format-Entry (Format-Text "affinity_rule/$(Get-NameInFile siterule $rule.Name)") @(
            "RuleType: $(Get-Number $rule RuleType)"
            Format-NameList Groups vm @(Get-Field $rule Groups | Where-Object { $_ -in $GroupNames }))
    }
    foreach ($set in Read-Optional Get-ClusterGroupSet $OfNode) {
        Format-Entry (Format-Text "group_set/$(Get-NameInFile set $set.Name)") @(
            Format-NameList Groups vm @(Get-Field $set GroupNames | Where-Object { $_ -in $GroupNames })
            Format-NameList Providers set @(Get-Field $set ProviderNames | Where-Object { $_ })
            Get-Number $set IsGlobal | ForEach-Object { "IsGlobal: $_" }
            Get-Number $set StartupCount | ForEach-Object { "StartupCount: $_" }
            Get-Number $set StartupDelay | ForEach-Object { "StartupDelay: $(Limit-Number StartupDelay $_ 0 86400)" })
    }
}

function Format-Gap {
    foreach ($text in $Gaps.Keys) {
        $names = @($Gaps[$text] | Select-Object -Unique)
        $shown = @($names | Select-Object -First 5) + @(if ($names.Count -gt 5) { "and $($names.Count - 5) more" })
        if ($names) { "${text}: $($shown -join ', ')." } else { "$text." }
    }
}

# ---- Reading ----

if ($Record) { $Anonymize = $true }
$OfCluster = if ($Cluster) { @{ Cluster = $Cluster } } else { @{} }
$TheCluster = if ($Cluster) { Get-Cluster -Name $Cluster } else { Get-Cluster }
$Nodes = @(Get-ClusterNode @OfCluster | Sort-Object { [int] $_.Id })
$NodeNames = @($Nodes | ForEach-Object { $_.Name })
$UpNodes = @($Nodes | Where-Object { (Get-Word $_ State) -in 'Up', 'Paused' })
$UpNames = @($UpNodes | ForEach-Object { $_.Name })
$NodeNames | ForEach-Object { $null = Get-NameInFile host $_ }
if ($Record) { return Write-Result (Get-RecordRow | ConvertTo-Csv -NoTypeInformation) }
$OfNode = if ($Cluster) { @{ CimSession = $UpNames[0] } } else { @{} }
$SiteOf = Get-SiteOfNode
$Sites = @($NodeNames | ForEach-Object { $SiteOf[$_] } | Where-Object { $_ } | Select-Object -Unique)
$Rules = @(Read-Optional Get-ClusterAffinityRule $OfNode | Where-Object { $_.Enabled })
$Apart = Get-RuleOfGroup $NumberOfWord.DifferentNode
$Together = Get-RuleOfGroup $NumberOfWord.SameNode
if ($Apart.Count -and -not (Get-Number $TheCluster ClusterEnforcedAntiAffinity)) {
    Add-Gap ('Where whatif shows that anti-affinity is violated, ' +
        'an affinity rule of Windows may keep the VM offline instead')
}
$Resources = @(Get-ClusterResource @OfCluster)
$ResourcesOf = @{}
foreach ($resource in $Resources) { $ResourcesOf[(Get-Name $resource.OwnerGroup)] += @($resource) }
$Witness = (Get-ClusterQuorum @OfCluster).QuorumResource
$Witness = @($Resources | Where-Object { $_.Name -eq (Get-Name $Witness) }) + $Witness | Select-Object -First 1
$WitnessKind = Format-Witness $Witness
# The disk witness of failsim brings a resource of this name.
$HasNamedWitnessDisk = $WitnessKind -eq 'disk' -and (Get-Name $Witness) -ne 'Cluster Disk 1'
if ($HasNamedWitnessDisk) { $null = Get-NameInFile resource 'Cluster Disk 1' '/built-in' }
$AllNetworks = @(Get-ClusterNetwork @OfCluster)
$RoleOf = @{}
foreach ($network in $AllNetworks) { $RoleOf[$network.Name] = Get-Number $network Role }
$Interfaces = @(Read-Optional Get-ClusterNetworkInterface $OfCluster)
$NetworkOfAddress = @{}
foreach ($resource in $Resources | Where-Object { (Get-Name $_.ResourceType) -in 'IP Address', 'IPv6 Address' }) {
    $NetworkOfAddress[$resource.Name] = "$(Get-Field (Get-ParameterTable $resource)['Network'] Value)"
}
$Machines = @{}
$Switches = @{}  # node -> the names of its switches
$AllSwitches = @(foreach ($name in $UpNames) {
        $Machines[$name] = Get-VMHost -ComputerName $name
        foreach ($one in Get-VMSwitch -ComputerName $name) {
            $Switches[$name] += @($one.Name)
            @{ Node = $name; Name = $one.Name; Type = Get-Word $one SwitchType
                Networks = @(Get-NetworkOfSwitch $one $name) }
        }
    })
$Networks = @(Select-Network $AllNetworks)
$OtherNetworks = @($Networks | Where-Object { $RoleOf[$_] -ne $NumberOfWord.ClusterAndClient })
$HasPool = [bool] (Get-Number $TheCluster S2DEnabled)
$VirtualDisks = @(if ($HasPool) { Read-Optional Get-VirtualDisk $OfNode })
$ScaleUnits = @(if ($HasPool) { Read-Optional Get-StorageFaultDomain (@{ Type = 'StorageScaleUnit' } + $OfNode) })
if ($HasPool -and $Sites) { Add-Gap 'All sites are written as one storage pool, without Storage Replica' }
$SharedVolumes = @(Read-Optional Get-ClusterSharedVolume $OfCluster)
$LostPaths = @(Read-Optional Get-ClusterSharedVolumeState $OfCluster |
        Where-Object { (Get-Word $_ BlockRedirectedIOReason) -match 'NoDiskConnectivity' })
$Vms = @(Get-VM -ComputerName $UpNames)
$VmOfId = @{}
foreach ($vm in $Vms) { $VmOfId["$($vm.Id)"] = $vm }
$HasRole = @{}  # by the ID of a VM
$OfStorage = 'Cluster', 'AvailableStorage', 'ClusterSharedVolume', 'ClusterStoragePool'
$Groups = @(Get-ClusterGroup @OfCluster | Where-Object {
        -not $_.IsCoreGroup -and (Get-Word $_ GroupType) -notin $OfStorage -and (Get-Name $_.OwnerNode) -in $UpNames
    })
$GroupNames = @($Groups | ForEach-Object { $_.Name })
$GroupNames | ForEach-Object { $null = Get-NameInFile vm $_ }
$HasMixedProcessors = Test-MixedProcessor
$WrittenPaths = @{}
$VmNames = @{}
foreach ($one in $Groups + $Vms) { $VmNames[$one.Name] = $true }

$roleLines = @()
$vmLines = @(
    foreach ($group in $Groups) {
        $found = @(Find-Vm $group)
        if ($found) { Format-VmRole $group $found; continue }
        if ((Get-Word $group GroupType) -eq 'VirtualMachine') {
            Add-Gap 'The VM of a role was not found, so the role takes no memory' (Get-NameInFile vm $group.Name)
        }
        $roleLines += Format-Role $group
    }
    foreach ($vm in $Vms | Where-Object { -not $HasRole["$($_.Id)"] }) {
        $name = Get-NameInFile vm $vm.Name "$($vm.Id)"
        if ($vm.IsClustered) {
            Add-Gap 'The role of a clustered VM was not found, so its placement rules are missing' $name
        }
        Format-Vm $vm $name $null @()
    })
$Volumes = @(if ($Called.ContainsKey('volume')) { $Called.volume.get_Keys() | Sort-Object { $Called.volume[$_] } })

# ---- Writing ----

$body = @(
    "name: $(Format-Name cluster $TheCluster.Name)"
    Format-Profile
    "witness: $WitnessKind  # none, disk, share or cloud"
    Format-NameList sites site $Sites | ForEach-Object { "$_  # the fault domains of the type Site" }
    Format-NameList networks network $Networks | ForEach-Object { "$_  # up to four of the networks that are in use" }
    if ($OtherNetworks) { 'network-settings:  # Role: 0 no heartbeats, 1 only the cluster, otherwise also clients' }
    $OtherNetworks | ForEach-Object { "  $(Format-Name network $_): {Role: $($RoleOf[$_])}" }
    ''
    '# Properties of the cluster, as Get-Cluster shows them.'
    'settings:'
    Format-Setting | ForEach-Object { "  $_" }
    ''
    '# memory: what Windows leaves for VMs. state: up, unless it is paused or down. NodeWeight 0: it has no vote.'
    '# EnableVirtualSystemMigration 0: no live migration. VirtualSwitches: a VM runs only where its switches are.'
    '# ConfigurationVersionMinimum, ConfigurationVersionMaximum: the versions of VMs that it runs.'
    '# StorageMaintenanceMode 1: its disks are out of service, as after a drain.'
    'nodes:'
    $Nodes | ForEach-Object { "  $(Format-Node $_)" }
    ''
    '# The virtual switches of each node. NetAdapters: the networks that a switch is on.'
    'switch-settings:'
    $AllSwitches | ForEach-Object { Format-Switch $_ } | ForEach-Object { "  $_" }
    ''
    '# The Cluster Shared Volumes that have VMs, by the names of their folders.'
    '# Resiliency: how Storage Spaces Direct protects it. UnreachableFrom: the nodes without a path to its disk.'
    $Volumes | Select-Object -First 1 | ForEach-Object { "first-volume: $(Format-Name volume $_)" }
    'volumes:'
    $Volumes | ForEach-Object { "  $(Format-SharedVolume $_)" }
    ''
    '# owner: the current node. memory: startup memory. MemoryAssigned: what it has now, if that differs.'
    '# state: running, unless off, saved or paused. clustered false: it takes memory, but does not fail over.'
    '# volume: where its configuration and first disk are. folder: its configuration is on this drive or share.'
    '# disks, images: its other files. adapters: their switches; a VM moves when a protected one is disconnected.'
    '# Priority: 3000 high, 2000 medium, 1000 low, 0 no automatic start.'
    '# PossibleOwners: the only nodes that may run the VM. PreferredOwners, PreferredSite: tried first.'
    '# AntiAffinityClassNames: VMs that share a name are kept apart. SameNodeRules: they are kept together.'
    '# FailoverThreshold, FailoverPeriod: the maximum number of failovers, and the period in hours.'
    '# AutoFailbackType 1: it returns to its preferred owner, from the hour FailbackWindowStart to FailbackWindowEnd.'
    '# ColdStartSetting 1: it stays off when the cluster starts. LockedFromMoving 1: nobody may move it.'
    '# DefaultMoveType: 0 turned off, 1 saved, 2 and 3 shut down, else live. Omitted settings have their defaults.'
    'vms:'
    $vmLines | ForEach-Object { "  $_" }
    ''
    '# The other roles, with the same fields and their resources. They take no memory.'
    'groups:'
    $roleLines | ForEach-Object { "  $_" }
    ''
    '# The witness disk, and the network of the address of the cluster.'
    'core-groups:'
    Format-CoreGroup | ForEach-Object { "  $_" }
    ''
    '# Affinity rules for sites, and the group sets that decide which roles start first.'
    'configuration:'
    Format-Configuration | ForEach-Object { "  $_" })

$warnings = @(Format-Gap)
$warnings | ForEach-Object { Write-Warning $_ }
$lines = @(
    $FormatLine
    if ($warnings) { 'warnings:  # what this file lacks or simplifies' }
    $warnings | ForEach-Object { "  - $(Format-Text $_)" }
    $body)

Write-Result $lines
