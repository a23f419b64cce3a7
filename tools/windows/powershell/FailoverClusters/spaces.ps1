# Storage Spaces Direct. The cmdlets for its pool and its disks are in the module Failsim.

function Get-ClusterStorageSpacesDirect {
    # .SYNOPSIS
    # Reports whether Storage Spaces Direct is enabled. The cache is always reported as disabled.
    [CmdletBinding()]
    param([string] $Node, [Parameter(ValueFromPipeline)] [Alias('CimSession', 'Session')] [psobject] $Cluster,
        [int] $ThrottleLimit, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            [pscustomobject] @{  # There is no cache, so its settings are constants.
                CacheMetadataReserveBytes = [uint64] 32GB
                CacheModeHDD = 'ReadWrite'; CacheModeSSD = 'WriteOnly'
                CachePageSizeKBytes = 16; CacheState = 'Disabled'
                Name = $whole.Name; State = $whole.S2DEnabled ? 'Enabled' : 'Disabled'
            }
        }
    }
}

foreach ($verb in 'Enable', 'Disable') {
    Add-Command "$verb-ClusterStorageSpacesDirect" {
        # .SYNOPSIS
        # Enables or disables Storage Spaces Direct. All disks are eligible and of one type, so there is no cache.
        [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
        param([Alias('CimSession', 'Session')] [psobject] $Cluster, [string] $PoolFriendlyName,
            [bool] $Autoconfig = $true, [switch] $SkipEligibilityChecks,
            [ValidateSet('Disabled', 'Enabled')] [string] $CacheState, [string[]] $CacheDeviceModel,
            [uint64] $CacheMetadataReserveBytes, [uint32] $CachePageSizeKBytes, [bool] $CollectPerformanceHistory,
            [bool] $CleanupCache, [int] $ThrottleLimit, [switch] $AsJob)
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Write-Unsimulated $PSCmdlet @(
            'PoolFriendlyName', 'CollectPerformanceHistory'
            $PSBoundParameters.Keys -match '^Cache[DMP]'
            if (-not $Autoconfig) { 'Autoconfig' })
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            if (Confirm-Change $PSCmdlet $whole) {
                Set-Setting $whole S2DEnabled ($PSCmdlet.MyInvocation.MyCommand.Verb -eq 'Enable')
            }
        }
    }
}

function Repair-ClusterStorageSpacesDirect {
    # .SYNOPSIS
    # Ends storage maintenance on one node or on all, with -DisableStorageMaintenanceMode. No disk needs another repair.
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([switch] $DisableStorageMaintenanceMode, [switch] $RecoverUnboundDrives, [switch] $SkipDiskRecovery,
        [string] $Node, [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
        param([object] $whole)
        if (-not $whole.S2DEnabled) {
            throw (New-Refusal ERROR_INVALID_STATE InvalidOperation 'Storage Spaces Direct is not enabled.')
        }
        $connection = (Get-Origin $whole).Connection
        $nodes = $Node ? (Find-ClusterObject $connection ClusterNode $Node) : (Get-Related $whole ClusterNode)
        if (-not (Confirm-Change $PSCmdlet $whole) -or -not $DisableStorageMaintenanceMode) { return }
        foreach ($one in $nodes) {
            if (Get-Setting $one StorageMaintenanceMode) { Set-Setting $one StorageMaintenanceMode $false }
        }
    }
}

foreach ($verb in 'Get', 'Enable', 'Disable', 'Repair') {
    Set-Alias "$verb-ClusterS2D" "$verb-ClusterStorageSpacesDirect" -WhatIf:$false
}
