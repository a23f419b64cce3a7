# The types and default tables that objects have on Windows.

# Each entry maps a kind and a member to the member's type. An enumeration also has its values.
$WindowsTypes = @{
    'Cluster.AdministrativeAccessPoint' = @{
        Name = 'AdminAccessPoint'; Values = @{ None = 0; ActiveDirectoryAndDns = 1; Dns = 2; ActiveDirectory = 3 }
    }
    'Cluster.EnableSharedVolumes'       = @{
        Name = 'ClusterSharedVolumesSetting'; Values = @{ Disabled = 0; Enabled = 1 }
    }
    'Cluster.ResiliencyLevel'           = @{
        Name = 'ClusterResiliencyLevel'; Values = @{ IsolateOnSpecialHeartbeat = 1; AlwaysIsolate = 2 }
    }
    'Cluster.S2DCacheDesiredState'      = @{ Name = 'S2DCacheState'; Values = @{ Disabled = 0; Enabled = 2 } }
    'ClusterNode.Type'                  = @{ Name = 'NodeType'; Values = @{ Node = 0; StorageNode = 1 } }
    'ClusterGroup.StatusInformation'    = @{
        Name = 'ClusterApplicationStatusInformation'; Flags = $true
        Values = @{
            Locked = 1; Preempted = 2; Queued = 4; PhysicalResourcesLacking = 8; WaitingToStart = 16
            EmbeddedFailure = 32; OfflineAntiAffinityConflict = 64; NetworkFailure = 128; Unmonitored = 256
        }
    }
    'ClusterResource.StatusInformation' = @{
        Name = 'ClusterResourceStatusInformation'; Flags = $true
        Values = @{
            Locked = 1; EmbeddedFailure = 2; InsufficientCpu = 4; InsufficientMemory = 8; InsufficientResources = 16
            NetworkFailure = 32; Unmonitored = 64
        }
    }
    'ClusterResource.SeparateMonitor'   = @{ Name = 'bool' }
}
foreach ($declared in $WindowsTypes.get_Values()) { if ($declared['Values']) { Add-Enum $Clustering @declared } }

# Returns the text of a getter whose result has the type that the member has on Windows.
function Format-WindowsGetter([string] $Member, [string] $Getter) {
    $type = $WindowsTypes[$Member]
    if (-not $type) { return $Getter }
    "[$($type['Values'] ? "$Clustering." : '')$($type.Name)] ($Getter)"
}

# One process can use clusters of several releases, so a node's last type name selects its table in views.ps1.
function Add-NodeView([object] $Node, [hashtable] $Row) {
    $buildOf2019 = 17763
    $Node.PSObject.TypeNames.Add("Failsim.$($Row['build_number'] -lt $buildOf2019 ? 'OlderView' : 'View').ClusterNode")
}
