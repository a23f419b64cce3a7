# windows_cluster.ps1 PATH [SWITCH...]: runs Export-FailsimCluster.ps1 against stand-ins for the
# cmdlets of Windows, whose objects have the types that Microsoft documents. Run it in a runspace without failsim's
# modules. With -Deserialized, FailoverClusters behaves as in PowerShell 7: it returns copies that no cmdlet takes back.
param([string] $Path, [switch] $Deserialized, [switch] $Anonymize, [switch] $Record)

enum NodeState { Up; Down; Paused }
enum NetworkRole { None = 0; Cluster = 1; ClusterAndClient = 3 }
enum GroupType { Cluster = 1; FileServer = 100; VirtualMachine = 111 }
enum Resiliency { IsolateOnSpecialHeartbeat = 1; AlwaysIsolate = 2 }
class ClusterObject {
    [string] $Name
    [string] ToString() { return $this.Name }
}

function New-ClusterObject([string] $Name, [hashtable] $Properties = @{}) {
    $object = [ClusterObject] @{ Name = $Name }
    if ($Properties.Count) { $object | Add-Member $Properties }
    $object
}

filter Send-Object {
    if (-not $Deserialized) { return $_ }
    [Management.Automation.PSSerializer]::Deserialize([Management.Automation.PSSerializer]::Serialize($_, 1))
}

$fake = @{ Nodes = [ordered] @{}; Groups = @(); Resources = @(); Vms = @(); VmIds = @{} }
foreach ($id in 1..4) {
    $state = [NodeState] ($id -eq 4 ? 'Down' : 'Up')
    $fake.Nodes["HV0$id"] = New-ClusterObject "HV0$id" @{
        Id = "$id"; State = $state; NodeWeight = 1; BuildNumber = 17763
    }
}

function Add-Role([string] $Name, [string] $Node, [GroupType] $Type, [hashtable] $Resources,
    [uint32] $Priority = 2000) {
    $group = New-ClusterObject $Name @{ OwnerNode = $fake.Nodes[$Node]; GroupType = $Type
        IsCoreGroup = $Type -eq 'Cluster'; Priority = $Priority; FailoverThreshold = -1 }
    $fake.Groups += $group
    foreach ($one in $Resources.Keys | Sort-Object) {
        $fake.Resources += New-ClusterObject $one @{ OwnerGroup = $group
            ResourceType = New-ClusterObject $Resources[$one]
            State = $Type -eq 'Cluster' ? 'Failed' : 'Online' }
    }
}

function Add-Machine([string] $Name, [string] $Node, [int64] $Startup, [hashtable] $Other = @{},
    [uint32] $Priority = 2000) {
    $vm = @{ Name = $Name; Id = [guid]::NewGuid(); ComputerName = $Node; State = 'Running'
        IsClustered = $true; Version = '9.0'
        MemoryStartup = $Startup; MemoryAssigned = $Startup; ConfigurationLocation = 'C:\ClusterStorage\Gold\vms'
        NetworkAdapters = @([pscustomobject] @{ SwitchName = 'Lan' }) }
    foreach ($key in $Other.Keys) { $vm[$key] = $Other[$key] }
    $fake.Vms += [pscustomobject] $vm
    $fake.VmIds["Virtual Machine $Name"] = "$($vm.Id)"
    if ($vm.IsClustered) {
        Add-Role $Name $Node VirtualMachine @{ "Virtual Machine $Name" = 'Virtual Machine' } $Priority
    }
}

Add-Role 'Cluster Group' HV01 Cluster @{ 'Cloud Witness' = 'Cloud Witness' }
Add-Role shares HV02 FileServer @{ 'IP Address 192.0.2.7' = 'IP Address'; 'name [old]' = 'Network Name' }
Add-Machine elastic HV01 24GB @{ MemoryAssigned = 2GB }
Add-Machine gateway HV01 1GB @{
    NetworkAdapters = 'Lan', 'Dmz' |
        ForEach-Object { [pscustomobject] @{ SwitchName = $_; ClusterMonitored = $_ -eq 'Lan' } }
}
Add-Machine installer HV01 1GB @{ DVDDrives = @([pscustomobject] @{ Path = 'D:\setup.iso' }) }
Add-Machine modern HV01 1GB @{ Version = '10.0' }
Add-Machine pinned HV01 1GB -Priority 4000
Add-Machine standalone HV02 40GB @{ IsClustered = $false }
Add-Machine standalone HV03 40GB @{ IsClustered = $false }
Add-Machine storage HV03 1GB @{
    FibreChannelHostBusAdapters = @('adapter'); ConfigurationLocation = 'C:\ClusterStorage\Silver'
    HardDrives = 'Gold\os.avhdx', 'Bronze\data.vhdx', 'Gold\shared.vhds' |
        ForEach-Object { [pscustomobject] @{ Path = "C:\ClusterStorage\$_" } }
}
Add-Machine ([string] [char] 0x4EEE * 70) HV03 1TB @{ State = 'Off'; MemoryAssigned = 0 }

function Get-Cluster {
    [pscustomobject] @{
        Name = 'Corp'; DynamicQuorum = 1; ResiliencyLevel = [Resiliency] 2; RootMemoryReserved = -1; S2DEnabled = 1
        Domain = 'contoso.example'; Description = "Ask Alice,`n555-0100"
    } | Send-Object
}
function Get-ClusterNode { $fake.Nodes.Values | Send-Object }
function Get-ClusterGroup { $fake.Groups | Send-Object }
function Get-ClusterResource { $fake.Resources | Send-Object }
function Get-ClusterQuorum { [pscustomobject] @{ QuorumResource = $fake.Resources[0] } | Send-Object }
function Get-ClusterNetwork {
    ('Front', 'ClusterAndClient'), ('Back', 'Cluster'), ('Iscsi', 'None') |
        ForEach-Object { New-ClusterObject $_[0] @{ Role = [NetworkRole] $_[1]; State = 'Up' } } | Send-Object
}
function Get-ClusterOwnerNode([string] $Group, [string] $Resource) {
    $owners = $Group ? @() : $Resource -eq 'Virtual Machine pinned' ? $fake.Nodes['HV01', 'HV04'] : $fake.Nodes.Values
    [pscustomobject] @{ OwnerNodes = @($owners) } | Send-Object
}
function Get-ClusterParameter([Parameter(ValueFromPipeline)] [object] $InputObject) {
    process {
        if ($InputObject -isnot [ClusterObject]) { throw 'The input object cannot be bound.' }
        [pscustomobject] @{ Name = 'VmID'; Value = $fake.VmIds[$InputObject.Name] }
        [pscustomobject] @{ Name = 'Network'; Value = 'Front' }
        [pscustomobject] @{ Name = 'PayrollPin'; Value = 471147 }
        [pscustomobject] @{ Name = 'ResourceData'; Value = [byte[]] (211, 212) }
    }
}
function Get-ClusterResourceDependency([string] $Resource) {
    [pscustomobject] @{ DependencyExpression = $Resource -like 'name*' ? '([IP Address 192.0.2.7])' : '' } | Send-Object
}
function Get-ClusterGroupSet {
    [pscustomobject] @{
        Name = 'later'; GroupNames = @('elastic'); ProviderNames = @('early'); StartupDelay = 30; IsGlobal = $false
    }
    [pscustomobject] @{
        Name = 'early'; GroupNames = @('shares'); ProviderNames = @(); StartupDelay = 30; IsGlobal = $false
    }
}
function Get-ClusterNetworkInterface {
    foreach ($node in $fake.Nodes.Values) {
        'Back', 'Front' | ForEach-Object {
            New-ClusterObject "$node - $_" @{ Node = $node; Network = New-ClusterObject $_; AdapterId = "id-$_" }
        } | Send-Object
    }
}
function Get-VMNetworkAdapter([switch] $ManagementOS, [string] $ComputerName) {
    'Back', 'Front' | ForEach-Object { [pscustomobject] @{ SwitchName = 'Lan'; DeviceId = "{id-$_}" } }
}
function Get-VirtualDisk {
    ('Gold', 'Mirror', 2), ('Silver', 'Parity', 2), ('Bronze', $null, $null) | ForEach-Object {
        [pscustomobject] @{
            FriendlyName = $_[0]; ResiliencySettingName = $_[1]; PhysicalDiskRedundancy = $_[2]
            HealthStatus = 'Healthy'
        }
    }
}
function Get-StorageTier([object] $VirtualDisk) {
    2, 1 | ForEach-Object { [pscustomobject] @{ ResiliencySettingName = 'Mirror'; PhysicalDiskRedundancy = $_ } }
}
function Get-VHD([string] $Path, [string] $ComputerName) {
    [pscustomobject] @{ ParentPath = $Path -like '*.avhdx' ? 'C:\ClusterStorage\Templates\base.vhdx' : '' }
}
function Get-VMProcessor([object] $VM) {
    [pscustomobject] @{ CompatibilityForMigrationEnabled = $VM.Name -eq 'pinned' }
}
function Get-ClusterAffinityRule { throw 'Access is denied.' }
function Get-VM([string[]] $ComputerName) { $fake.Vms | Where-Object ComputerName -In $ComputerName }
function Get-VMHost([string] $ComputerName) {
    if ($fake.Nodes[$ComputerName].State -ne 'Up') { throw 'The computer cannot be reached.' }
    [pscustomobject] @{ MemoryCapacity = 68GB; VirtualMachineMigrationEnabled = $true }
}
# Windows itself uses 6 of the 68 GiB.
function Get-VMHostNumaNode([string] $ComputerName) {
    $free = 62GB - (Get-VM $ComputerName | Measure-Object MemoryAssigned -Sum).Sum
    1..2 | ForEach-Object { [pscustomobject] @{ MemoryAvailable = $free / 2MB } }
}
function Get-VMHostSupportedVersion([string] $ComputerName) {
    '5.0', ($ComputerName -eq 'HV01' ? '10.0' : '9.0'), '254.0' |
        ForEach-Object { [pscustomobject] @{ Version = [version] $_ } }
}
function Get-VMSwitch([string] $ComputerName) {
    ($ComputerName -eq 'HV01' ? @('Lan', 'Dmz') : 'Lan') | ForEach-Object { [pscustomobject] @{ Name = $_ } }
}
function Get-WinEvent([string] $ComputerName, [hashtable] $FilterHashtable, [string] $ListProvider) {
    if ($ListProvider) {
        $template = [pscustomobject] @{ Id = 1069; Version = 0; Description = "'%1' failed: %2" }
        return [pscustomobject] @{ Events = @($template) }
    }
    if ($ComputerName -eq 'HV03') { throw 'CONTOSO\alice may not read the logs of HV03.' }
    if ($ComputerName -ne 'HV01' -or $FilterHashtable.LogName -ne 'System') { return }
    $data = 'Virtual Machine ELASTIC', '0x32', 'payroll', 'CONTOSO\alice', '2001:db8::7', '\\nas\payroll\a.vhdx',
        "{$($fake.Vms[0].Id)}".ToUpper(), "Alice's VM 'gateway' did not reach hv02 at 192.0.2.7 (0x8007274C)."
    foreach ($id in 1069, 21502) {
        [pscustomobject] @{
            Id = $id; Version = 0; TimeCreated = Get-Date; MachineName = 'HV01.contoso.example'; Message = "Bob: $data"
            Properties = $data | ForEach-Object { [pscustomobject] @{ Value = $_ } }
        }
    }
}

Import-Module Microsoft.PowerShell.Management, Microsoft.PowerShell.Utility
$PSModuleAutoLoadingPreference = 'None'
& "$PSScriptRoot/../../tools/windows/powershell/Export-FailsimCluster.ps1" -Path $Path -Anonymize:$Anonymize `
    -Record:$Record
