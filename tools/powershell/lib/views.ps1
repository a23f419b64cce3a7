# The default columns, of tables and lists alike. A name that ends in (M) shows bytes as MB.

$Views = @{
    "$Clustering.Cluster"                 = , 'Name'
    "$Clustering.ClusterNode"             = 'Name', 'ID', 'State'
    "$Clustering.ClusterGroup"            = 'Name', 'OwnerNode', 'State'
    "$Clustering.ClusterResource"         = 'Name', 'State', 'OwnerGroup', 'ResourceType'
    "$Clustering.ClusterNetwork"          = 'Name', 'State', 'Metric', 'Role'
    "$Clustering.ClusterNetworkInterface" = 'Name', 'Node', 'Network', 'State'
    "$Clustering.ClusterParameter"        = 'Object', 'Name', 'Value', 'Type'
    "$Clustering.ClusterQuorumSettings"   = 'Cluster', 'QuorumResource', 'QuorumType'
    "$Clustering.ClusterSharedVolume"     = 'Name', 'State', 'OwnerNode'
    "$Clustering.ClusterAffinityRule"     = 'Name', 'RuleType', 'Groups', 'Enabled'
    "$Clustering.ClusterFaultDomain"      = 'Name', 'Type', 'ParentName', 'ChildrenNames'
    "$HyperV.HardDiskDrive"               = 'VMName', 'ControllerType', 'ControllerNumber', 'ControllerLocation', 'Path'
    "$HyperV.DvdDrive"                    = 'VMName', 'ControllerType', 'ControllerNumber', 'ControllerLocation', 'Path'
    "$HyperV.VMMemory"                    = 'VMName', 'DynamicMemoryEnabled', 'Minimum(M)', 'Startup(M)', 'Maximum(M)'
    "$HyperV.VMSnapshot"                  = 'VMName', 'Name', 'SnapshotType', 'CreationTime', 'ParentSnapshotName'
    "$HyperV.VMProcessor"                 = 'VMName', 'Count', 'CompatibilityForMigrationEnabled'
    "$HyperV.VMReplication"               = 'VMName', 'State', 'Health', 'Mode', 'FrequencySec', 'PrimaryServer', 'ReplicaServer'
    "$HyperV.VMFirmware"                  = 'VMName', 'SecureBoot', 'SecureBootTemplate'
    "$HyperV.VMIntegrationComponent"      = 'VMName', 'Name', 'Enabled', 'PrimaryStatusDescription'
    "$HyperV.VirtualMachine"              = 'Name', 'State', 'MemoryAssigned(M)', 'Status', 'Version'
    "$HyperV.VMNetworkAdapter"            = 'Name', 'VMName', 'SwitchName', 'MacAddress'
    "$HyperV.VMInternalNetworkAdapter"    = 'Name', 'IsManagementOs', 'SwitchName', 'MacAddress', 'Status'
    "$HyperV.VMSwitch"                    = 'Name', 'SwitchType', 'NetAdapterInterfaceDescription', 'ComputerName'
    "$HyperV.VMHost"                      = 'Name', 'MemoryCapacity(M)', 'VirtualMachineMigrationEnabled'
    'Failsim.MSFT_Volume'                 = 'DriveLetter', 'FileSystemLabel', 'FileSystemType', 'HealthStatus', 'SizeRemaining', 'Size'
    'Failsim.MSFT_Disk'                   = 'Number', 'FriendlyName', 'HealthStatus', 'Size', 'PartitionStyle'
    'Failsim.MSFT_PhysicalDisk'           = 'DeviceId', 'FriendlyName', 'MediaType', 'CanPool', 'HealthStatus', 'Size'
    'Failsim.MSFT_StoragePool'            = 'FriendlyName', 'OperationalStatus', 'HealthStatus', 'Size', 'AllocatedSize'
    'Failsim.MSFT_VirtualDisk'            = 'FriendlyName', 'ResiliencySettingName', 'OperationalStatus', 'HealthStatus', 'Size'
    'Failsim.MSFT_NetAdapter'             = 'Name', 'InterfaceDescription', 'ifIndex', 'Status', 'MacAddress', 'LinkSpeed'
    'Failsim.MSFT_Partition'              = 'DiskNumber', 'PartitionNumber', 'DriveLetter', 'Size', 'Type'
    'Failsim.Feature'                     = 'DisplayName', 'Name', 'InstallState'
    'Failsim.Service'                     = 'Status', 'Name', 'DisplayName'
    'Failsim.Event'                       = 'TimeCreated', 'Id', 'LevelDisplayName', 'Message'
}

function Add-View([string] $Type, [string[]] $Columns) {
    $table = [Management.Automation.TableControl]::Create($false, [bool] $env:FAILSIM_CHANNEL, $false)  # for programs no cell is cut
    $row = $table.StartRowDefinition()
    foreach ($column in $Columns) {
        $null = $table.AddHeader('Left', 0, $column), $row.AddScriptBlockColumn('$_.' + $column.Replace('(M)', ' / 1MB'))
    }
    Update-TypeData -TypeName $Type -DefaultDisplayPropertySet $Columns.Replace('(M)', '') -Force
    $definition = [Management.Automation.ExtendedTypeDefinition]::new($Type)
    $definition.FormatViewDefinition.Add(
        [Management.Automation.FormatViewDefinition]::new($Type, $row.EndRowDefinition().EndTable()))
    [runspace]::DefaultRunspace.InitialSessionState.Formats.Add(
        [Management.Automation.Runspaces.SessionStateFormatEntry]::new($definition))
}

foreach ($view in $Views.GetEnumerator()) { Add-View $view.Key $view.Value }
Update-FormatData
