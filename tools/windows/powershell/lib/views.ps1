# The default columns of tables. An object with up to four properties needs them, too, or PowerShell would print all
# later objects in its columns. A name may end in its unit, and (M) shows bytes as MB.
# LABEL=PROPERTY gives a column another heading.

$Views = @{
    "$Clustering.Cluster"                 = , 'Name'
    "$Clustering.ClusterGroup"            = 'Name', 'OwnerNode', 'State'
    "$Clustering.ClusterResource"         = 'Name', 'State', 'OwnerGroup', 'ResourceType'
    "$Clustering.ClusterNetwork"          = 'Name', 'State', 'Metric', 'Role'
    "$Clustering.ClusterNetworkInterface" = 'Name', 'Node', 'Network', 'State'
    "$Clustering.ClusterParameter"        = 'Object', 'Name', 'Value', 'Type'
    "$Clustering.ClusterAffinityRule"     = 'Name', 'RuleType', 'Groups', 'Enabled'
    "$Clustering.ClusterFaultDomain"      = 'Name', 'Type', 'ParentName', 'ChildrenNames'
    "$HyperV.HardDiskDrive"               = 'VMName', 'ControllerType', 'ControllerNumber', 'ControllerLocation', 'Path'
    "$HyperV.DvdDrive"                    = 'VMName', 'ControllerType', 'ControllerNumber', 'ControllerLocation', 'Path'
    "$HyperV.VMMemory"                    = 'VMName', 'DynamicMemoryEnabled', 'Minimum(M)', 'Startup(M)', 'Maximum(M)'
    "$HyperV.VMSnapshot"                  = 'VMName', 'Name', 'SnapshotType', 'CreationTime', 'ParentSnapshotName'
    "$HyperV.VMProcessor"                 = 'VMName', 'Count', 'CompatibilityForMigrationEnabled'
    "$HyperV.VMReplication"               = 'VMName', 'State', 'Health', 'Mode', 'FrequencySec', 'PrimaryServer',
        'ReplicaServer'
    "$HyperV.VMBios"                      = 'VMName', 'StartupOrder', 'NumLockEnabled'
    "$HyperV.VMComPort"                   = 'VMName', 'Name', 'Path'
    "$HyperV.VMFirmware"                  = 'VMName', 'SecureBoot', 'SecureBootTemplate'
    "$HyperV.VMIntegrationComponent"      = 'VMName', 'Name', 'Enabled', 'PrimaryStatusDescription'
    "$HyperV.VirtualMachine"              = 'Name', 'State', 'CPUUsage(%)', 'MemoryAssigned(M)', 'Uptime', 'Status',
        'Version'
    "$HyperV.VMNetworkAdapter"            = 'Name', 'IsManagementOs', 'VMName', 'SwitchName', 'MacAddress', 'Status',
        'IPAddresses'
    "$HyperV.VMInternalNetworkAdapter"    = 'Name', 'IsManagementOs', 'SwitchName', 'MacAddress', 'Status'
    "$HyperV.VMSwitch"                    = 'Name', 'SwitchType', 'NetAdapterInterfaceDescription', 'ComputerName'
    "$HyperV.VMHost"                      = 'Name', 'LogicalProcessorCount', 'MemoryCapacity(M)',
        'VirtualMachineMigrationEnabled'
    'Failsim.MSFT_Volume'                 = 'DriveLetter', 'FileSystemLabel', 'FileSystemType', 'HealthStatus',
        'SizeRemaining', 'Size'
    'Failsim.MSFT_Disk'                   = 'Number', 'FriendlyName', 'HealthStatus', 'Size', 'PartitionStyle'
    'Failsim.MSFT_PhysicalDisk'           = 'DeviceId', 'FriendlyName', 'MediaType', 'CanPool', 'HealthStatus', 'Size'
    'Failsim.MSFT_StoragePool'            = 'FriendlyName', 'OperationalStatus', 'HealthStatus', 'Size', 'AllocatedSize'
    'Failsim.MSFT_StorageJob'             = 'Name', 'IsBackgroundTask', 'ElapsedTime', 'JobState', 'PercentComplete',
        'BytesProcessed', 'BytesTotal'
    'Failsim.MSFT_VirtualDisk'            = 'FriendlyName', 'ResiliencySettingName', 'OperationalStatus',
        'HealthStatus', 'Size'
    'Failsim.MSFT_NetAdapter'             = 'Name', 'InterfaceDescription', 'ifIndex', 'Status', 'MacAddress',
        'LinkSpeed'
    'Failsim.MSFT_Partition'              = 'DiskNumber', 'PartitionNumber', 'DriveLetter', 'Size', 'Type'
    'Failsim.VlanSetting'                 = 'VMName', 'VMNetworkAdapterName', 'Mode', 'VlanList'
    'Failsim.ClusterAccessRule'           = 'IdentityReference', 'AccessControlType', 'ClusterRights'
    'Failsim.ClusterOwnerNodeList'        = 'ClusterObject', 'OwnerNodes'
    'Failsim.ClusterResourceDependency'   = 'Resource', 'DependencyExpression'
    'Failsim.FeatureOperationResult'      = 'Success', 'RestartNeeded', 'ExitCode', 'FeatureResult'
    'Failsim.VMHostSupportedVersion'      = 'Name', 'Version', 'IsDefault'
    'Failsim.VMMigrationNetwork'          = 'Subnet', 'Priority', 'ComputerName'
    'Failsim.NetQosDcbxSetting'           = 'Name', 'Willing'
    'Failsim.NetQosFlowControl'           = 'Priority', 'Enabled'
    'Failsim.SmbBandwidthLimit'           = 'Category', 'BytesPerSecond'
    'Failsim.NetAdapterQos'               = 'Name', 'Enabled'
    'Failsim.NetAdapterRdma'              = 'Name', 'InterfaceDescription', 'Enabled'
    'Failsim.Feature'                     = 'DisplayName', 'Name', 'InstallState'
    'Failsim.Service'                     = 'Status', 'Name', 'DisplayName'
    'Failsim.Event'                       = 'TimeCreated', 'Id', 'LevelDisplayName', 'Message'
    "$Clustering.ClusterQuorumSettings"   = 'Cluster', 'QuorumResource'
    "$Clustering.ClusterSharedVolume"     = 'Name', 'State', 'Node=OwnerNode'

    # Add-NodeView chooses one of these.
    'Failsim.OlderView.ClusterNode'       = 'Name', 'ID', 'State'
    'Failsim.View.ClusterNode'            = 'Name', 'State', 'Type'
}

# Without the fraction of a second, a table of VMs can fit in 80 columns.
$ColumnTexts = @{ 'CPUUsage(%)' = 'CPUUsage'; Uptime = 'Uptime -replace "\.\d+\z"' }

# These columns show only the name of another object, which the row has. Creating that object would take most of the
# time of a table.
$NameColumns = @{ OwnerNode = 'owner_node'; OwnerGroup = 'group'; ResourceType = 'type' }

# A column runs outside this module, and reaches it through the getter. A copy from a remote session has no getter.
function Format-Column([string] $Column) {
    $text = '$_.' + ($ColumnTexts[$Column] ?? $Column.Replace('(M)', ' / 1MB'))
    if (-not $NameColumns[$Column]) { return $text }
    "`$_ -isnot [Failsim.NamedObject] ? $text : (& `$_.PSObject.Properties['$Column'].GetterScript.Module " +
        "Get-Row `$_).$($NameColumns[$Column])"
}

# A list has these properties after the columns.
$ListedToo = @{
    "$HyperV.VirtualMachine"   = 'MemoryDemand', 'MemoryStatus', 'ReplicationState', 'Generation'
    "$HyperV.VMMemory"         = 'Buffer', 'Priority'
    "$HyperV.VMProcessor"      = 'Maximum', 'Reserve', 'RelativeWeight', 'ExposeVirtualizationExtensions'
    "$HyperV.VMNetworkAdapter" = 'DynamicMacAddressEnabled', 'MacAddressSpoofing', 'DhcpGuard', 'RouterGuard',
        'Connected'
    "$HyperV.VMSwitch"         = 'Id', 'Notes', 'AllowManagementOS', 'EmbeddedTeamingEnabled',
        'BandwidthReservationMode'
    "$HyperV.VMHost"           = 'VirtualMachinePath', 'VirtualHardDiskPath', 'MaximumVirtualMachineMigrations',
        'MaximumStorageMigrations'
}

# Adds the table, and returns the type data for lists.
function Add-View([string] $Type, [string[]] $Columns) {
    # Behind the gateway, no cell is cut.
    $table = [Management.Automation.TableControl]::Create($false, [bool] $env:FAILSIM_CHANNEL, $false)
    $row = $table.StartRowDefinition()
    foreach ($column in $Columns) {
        $label, $column = $column.Split('=')[0, -1]
        $null = $table.AddHeader('Left', 0, $label)
        $null = $row.AddScriptBlockColumn((Format-Column $column))
    }
    $definition = [Management.Automation.ExtendedTypeDefinition]::new($Type)
    $definition.FormatViewDefinition.Add(
        [Management.Automation.FormatViewDefinition]::new($Type, $row.EndRowDefinition().EndTable()))
    [runspace]::DefaultRunspace.InitialSessionState.Formats.Add(
        [Management.Automation.Runspaces.SessionStateFormatEntry]::new($definition))
    $data = [Management.Automation.Runspaces.TypeData]::new($Type)
    $listed = [string[]] ($Columns + ($ListedToo[$Type] ?? @()) -replace '\(.\)|.*=')
    $data.DefaultDisplayPropertySet = [Management.Automation.Runspaces.PropertySetData]::new($listed)
    $data
}

Update-TypeData -Force -TypeData @(foreach ($view in $Views.GetEnumerator()) { Add-View $view.Key $view.Value })
Update-FormatData
