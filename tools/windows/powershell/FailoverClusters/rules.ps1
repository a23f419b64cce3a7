# Affinity rules and group sets. On Windows these cmdlets take -CimSession, which here means the same as -Cluster.

$ConfigurationKinds = @{ ClusterAffinityRule = 'affinity_rule'; ClusterGroupSet = 'group_set' }

# Runs $Change with the connection and "KIND/NAME" of each object that the cmdlet names.
function Invoke-OnConfiguration([Management.Automation.PSCmdlet] $Cmdlet, [string] $Kind, [scriptblock] $Change) {
    Invoke-OnCluster $Cmdlet $Kind {
        param([object] $object)
        if (-not (Confirm-Change $Cmdlet $object)) { return }
        & $Change (Get-Origin $object).Connection "$($ConfigurationKinds[$Kind])/$object"
        if ($Cmdlet.MyInvocation.BoundParameters['PassThru']) { $object }
    }
}

function Edit-Member([Management.Automation.PSCmdlet] $Cmdlet, [string] $Kind, [string] $Property,
    [string[]] $Members) {
    Invoke-OnConfiguration $Cmdlet $Kind {
        param([hashtable] $connection, [string] $owner)
        $names = $Property -ne 'Volumes' ? $Members : $Members.ForEach({ (Get-Row (Find-Volume $connection $_)).name })
        Edit-List $connection $owner $Property $names -Remove:($Cmdlet.MyInvocation.MyCommand.Verb -eq 'Remove')
    }
}

function Get-ClusterAffinityRule {
    # .SYNOPSIS
    # Gets the affinity rules, which keep groups together or apart.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnCluster $PSCmdlet ClusterAffinityRule -Unnamed All
    }
}

function New-ClusterAffinityRule {
    # .SYNOPSIS
    # Creates an empty affinity rule. Add groups to the rule with Add-ClusterGroupToAffinityRule.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name, [Microsoft.FailoverClusters.PowerShell.RuleType] $RuleType,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-Step $PSCmdlet {
        $connection = Get-ClusterConnection $null $Cluster
        New-Configuration $connection "affinity_rule/$Name" (Get-GivenProperty $PSCmdlet @{ RuleType = 'RuleType' })
        Find-ClusterObject $connection ClusterAffinityRule $Name
    } $Name
}

function Set-ClusterAffinityRule {
    # .SYNOPSIS
    # Changes the type of affinity rules, or enables or disables them.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [Microsoft.FailoverClusters.PowerShell.RuleType] $RuleType,
        [ValidateRange(0, 1)] [uint32] $Enabled, [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $PassThru, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        $changes = Get-GivenProperty $PSCmdlet ([ordered] @{ RuleType = 'RuleType'; Enabled = 'Enabled' })
        Invoke-OnConfiguration $PSCmdlet ClusterAffinityRule {
            param([hashtable] $connection, [string] $owner)
            Set-Configuration $connection $owner $changes
        }
    }
}

foreach ($command in 'Remove-ClusterAffinityRule', 'Remove-ClusterGroupSet') {
    Add-Command $command {
        # .SYNOPSIS
        # Removes affinity rules or group sets. Their groups stay in the cluster.
        [CmdletBinding(SupportsShouldProcess)]
        param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
            [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $PassThru,
            [switch] $AsJob)
        process {
            if ($AsJob) { return Invoke-AsJob $PSCmdlet }
            Invoke-OnConfiguration $PSCmdlet $MyInvocation.MyCommand.Noun {
                param([hashtable] $connection, [string] $owner)
                Invoke-Task $connection DELETE configuration, $owner
            }
        }
    }
}

foreach ($command in 'Add-ClusterGroupToAffinityRule', 'Remove-ClusterGroupFromAffinityRule') {
    Add-Command $command {
        # .SYNOPSIS
        # Adds groups to an affinity rule, or removes them from it.
        [CmdletBinding(SupportsShouldProcess)]
        param([Alias('Set')] [string[]] $Name, [Parameter(Mandatory)] [string[]] $Groups,
            [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
            [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $PassThru,
            [switch] $AsJob)
        process {
            if ($AsJob) { return Invoke-AsJob $PSCmdlet }
            Edit-Member $PSCmdlet ClusterAffinityRule Groups $Groups
        }
    }
}

foreach ($command in 'Add-ClusterSharedVolumeToAffinityRule', 'Remove-ClusterSharedVolumeFromAffinityRule') {
    Add-Command $command {
        # .SYNOPSIS
        # Adds Cluster Shared Volumes to an affinity rule, or removes them from it.
        [CmdletBinding(SupportsShouldProcess)]
        param([Alias('Set')] [string[]] $Name, [Parameter(Mandatory)] [string[]] $ClusterSharedVolumes,
            [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
            [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $PassThru,
            [switch] $AsJob)
        process {
            if ($AsJob) { return Invoke-AsJob $PSCmdlet }
            Edit-Member $PSCmdlet ClusterAffinityRule Volumes $ClusterSharedVolumes
        }
    }
}

function Get-ClusterGroupSet {
    # .SYNOPSIS
    # Gets the group sets, which decide the order in which groups start.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name, [bool[]] $IsGlobal,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnCluster $PSCmdlet ClusterGroupSet -Unnamed All {
            param([object] $set)
            if ($null -eq $IsGlobal -or $set.IsGlobal -in $IsGlobal) { $set }
        }
    }
}

function New-ClusterGroupSet {
    # .SYNOPSIS
    # Creates a group set, optionally with its groups and the sets that it depends on.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name, [string[]] $Group, [string[]] $Providers,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-Step $PSCmdlet {
        $connection = Get-ClusterConnection $null $Cluster
        $properties = Get-GivenProperty $PSCmdlet ([ordered] @{ Group = 'Groups'; Providers = 'Providers' })
        New-Configuration $connection "group_set/$Name" $properties
        Find-ClusterObject $connection ClusterGroupSet $Name
    } $Name
}

function Set-ClusterGroupSet {
    # .SYNOPSIS
    # Changes the startup settings of group sets, which decide when dependent sets may start.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name,
        [Alias('StartupDelayTrigger')] [Microsoft.FailoverClusters.PowerShell.StartupSettingType] $StartupSetting,
        [Alias('Count')] [uint32] $StartupCount, [Alias('Delay')] [uint32] $StartupDelay, [bool] $IsGlobal,
        [Parameter(ValueFromPipeline)] [psobject[]] $InputObject, [Alias('CimSession', 'Session')] [psobject] $Cluster,
        [int] $ThrottleLimit, [switch] $PassThru, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        $changes = Get-GivenProperty $PSCmdlet ([ordered] @{
                StartupDelay = 'StartupDelay'; StartupSetting = 'StartupDelayTrigger'
                StartupCount = 'StartupCount'; IsGlobal = 'IsGlobal'
            })
        Invoke-OnConfiguration $PSCmdlet ClusterGroupSet {
            param([hashtable] $connection, [string] $owner)
            Set-Configuration $connection $owner $changes
        }
    }
}

foreach ($command in 'Add-ClusterGroupToSet', 'Remove-ClusterGroupFromSet') {
    Add-Command $command {
        # .SYNOPSIS
        # Adds a group to a group set, or removes it from the set.
        [CmdletBinding(SupportsShouldProcess)]
        param([Alias('Set')] [string[]] $Name, [Parameter(Mandatory)] [string] $Group,
            [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
            [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $PassThru,
            [switch] $AsJob)
        process {
            if ($AsJob) { return Invoke-AsJob $PSCmdlet }
            Edit-Member $PSCmdlet ClusterGroupSet Groups $Group
        }
    }
}

foreach ($command in 'Add-ClusterGroupSetDependency', 'Remove-ClusterGroupSetDependency') {
    Add-Command $command {
        # .SYNOPSIS
        # Adds or removes the dependency of a group set on a provider set, whose groups start first.
        [CmdletBinding(SupportsShouldProcess)]
        param([string[]] $Name, [Parameter(Mandatory)] [Alias('ProviderSet')] [string] $Provider,
            [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
            [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $PassThru,
            [switch] $AsJob)
        process {
            if ($AsJob) { return Invoke-AsJob $PSCmdlet }
            Edit-Member $PSCmdlet ClusterGroupSet Providers $Provider
        }
    }
}

function Get-ClusterGroupSetDependency {
    # .SYNOPSIS
    # Gets group sets by their name, by a provider set, by a group that they contain, or by a group in one of their
    # provider sets (-DependentGroup).
    [CmdletBinding()]
    param([string] $Name, [string] $Provider, [string] $ContainedGroup, [string] $DependentGroup,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-OnCluster $PSCmdlet ClusterGroupSet -Unnamed All {
        param([object] $set)
        $providers = $set.ProviderNames.ForEach({ Find-ClusterObject (Get-Origin $set).Connection ClusterGroupSet $_ })
        if ($Provider -and $Provider -notin $set.ProviderNames) { return }
        if ($ContainedGroup -and $ContainedGroup -notin $set.GroupNames) { return }
        if (-not $DependentGroup -or $providers.Where({ $DependentGroup -in $_.GroupNames })) { $set }
    }
}
