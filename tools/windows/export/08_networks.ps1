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
