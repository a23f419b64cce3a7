# The cmdlets for things of which a node has none: iSCSI, storage jobs and tiers, SMB connections, NIC teams, and the offloads
# and queues of adapters. Scripts ask for them in inventories, and before they drain a node.

$AbsentCommands = 'Get-InitiatorPort', 'Get-IscsiConnection', 'Get-IscsiSession', 'Get-IscsiTarget', 'Get-IscsiTargetPortal',
    'Get-NetAdapterQos', 'Get-NetAdapterRdma', 'Get-NetAdapterRss',
    'Get-NetAdapterSriov', 'Get-NetAdapterVmq', 'Get-NetLbfoTeam', 'Get-NetLbfoTeamMember', 'Get-NetQosFlowControl',
    'Get-NetQosPolicy', 'Get-NetQosTrafficClass', 'Get-SmbConnection', 'Get-SmbMultichannelConnection',
    'Get-SmbOpenFile', 'Get-SmbSession', 'Get-StorageEnclosure', 'Get-StorageJob',
    'Get-StorageQosFlow', 'Get-StorageQosPolicy', 'Get-StorageTier'
foreach ($command in $AbsentCommands) {
    Add-Command $command {
        [CmdletBinding()]
        param([string[]] $Name, [string[]] $FriendlyName, [string[]] $DisplayName, [string[]] $RegistryKeyword,
            [Parameter(ValueFromPipeline)] [psobject] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            Invoke-OnComputer $PSCmdlet {
                Select-Matching $PSCmdlet @() @{ Name = 'Name'; FriendlyName = 'FriendlyName'; DisplayName = 'DisplayName'; RegistryKeyword = 'RegistryKeyword' }
            }
        }
    }
}
