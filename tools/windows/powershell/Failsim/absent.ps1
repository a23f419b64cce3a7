# The cmdlets for things of which a node has none: iSCSI, SR-IOV, storage tiers, SMB connections and malware.
# Scripts ask for them in inventories, and before they drain a node.

$AbsentCommands = 'Get-InitiatorPort', 'Get-IscsiConnection', 'Get-IscsiSession', 'Get-IscsiTarget',
    'Get-IscsiTargetPortal', 'Get-MpThreatDetection', 'Get-NetAdapterSriov', 'Get-SmbConnection',
    'Get-SmbMultichannelConnection', 'Get-SmbOpenFile', 'Get-SmbSession', 'Get-StorageEnclosure',
    'Get-StorageQosFlow', 'Get-StorageQosPolicy', 'Get-StorageTier'
foreach ($command in $AbsentCommands) {
    Add-Command $command {
        # .SYNOPSIS
        # Always returns nothing, because a simulated node has no objects of this kind. Asking for one by its exact name
        # is an error.
        [CmdletBinding()]
        param([string[]] $Name, [string[]] $FriendlyName, [string[]] $DisplayName, [string[]] $RegistryKeyword,
            [Parameter(ValueFromPipeline)] [psobject] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
        begin { Add-Asked empty $MyInvocation.MyCommand.Name }
        process {
            Invoke-OnComputer $PSCmdlet {
                Select-Matching $PSCmdlet @() @{
                    Name = 'Name'; FriendlyName = 'FriendlyName'; DisplayName = 'DisplayName'
                    RegistryKeyword = 'RegistryKeyword'
                }
            }
        }
    }
}
