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
