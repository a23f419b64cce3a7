# Storage Spaces Direct. The cmdlets for its pool and its disks are in the module Failsim.

function Get-ClusterStorageSpacesDirect {
    [CmdletBinding()]
    param([string] $Node, [Parameter(ValueFromPipeline)] [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            [pscustomobject] @{  # There is no cache, so its settings are constants.
                CacheMetadataReserveBytes = [uint64] 32GB
                CacheModeHDD = 'ReadWrite'; CacheModeSSD = 'WriteOnly'; CachePageSizeKBytes = 16; CacheState = 'Disabled'
                Name = $args[0].Name; State = $args[0].S2DEnabled ? 'Enabled' : 'Disabled'
            }
        }
    }
}

# All disks are of one type, so there is no cache, and each is eligible.
foreach ($verb in 'Enable', 'Disable') {
    Add-Command "$verb-ClusterStorageSpacesDirect" {
        [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
        param([Alias('CimSession', 'Session')] [psobject] $Cluster, [string] $PoolFriendlyName, [bool] $Autoconfig = $true, [switch] $SkipEligibilityChecks,
            [ValidateSet('Disabled', 'Enabled')] [string] $CacheState, [string[]] $CacheDeviceModel, [uint64] $CacheMetadataReserveBytes,
            [uint32] $CachePageSizeKBytes, [bool] $CollectPerformanceHistory, [bool] $CleanupCache, [int] $ThrottleLimit, [switch] $AsJob)
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Write-Unsimulated $PSCmdlet @('PoolFriendlyName', 'CollectPerformanceHistory'; $PSBoundParameters.Keys -match '^Cache[DMP]'; if (-not $Autoconfig) { 'Autoconfig' })
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            if (Confirm-Change $PSCmdlet $args[0]) { Set-Setting $args[0] S2DEnabled ($PSCmdlet.MyInvocation.MyCommand.Verb -eq 'Enable') }
        }
    }
}

foreach ($verb in 'Get', 'Enable', 'Disable') { Set-Alias "$verb-ClusterS2D" "$verb-ClusterStorageSpacesDirect" -WhatIf:$false }
