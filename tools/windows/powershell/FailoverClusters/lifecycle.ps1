# Creating, stopping, starting and removing a whole cluster.

# Returns the connection to the computers that can form the cluster, or nothing if they have to be started first.
function Find-FreeComputer([string[]] $Names) {
    if (-not $env:FAILSIM_CHANNEL -and -not $env:FAILSIM_ADDRESS) {
        $found = @(Invoke-Program ps).ForEach({ Open-LocalConnection $_ }).Where({
                $Names[0] -in (ConvertFrom-Answer (Read-FleetingFile "$($_.Directory)/endpoints.json")).nodes.name -and -not (Test-Formed $_)
            }, 'First')
        return $found ? $found[0] : $null
    }
    $connection = Get-Connection
    if (-not (Test-Formed $connection)) { return $connection }
    if ($members = (Get-RowTable $connection ClusterNode).get_Keys().Where({ $_ -in $Names })) {
        throw (New-Refusal ERROR_CLUSTER_NODE_ALREADY_MEMBER ResourceExists "The computer '$($members[0])' is joined to a cluster.")
    }
    throw (New-Refusal NotSimulated NotImplemented 'A second cluster can be created only on the machine that runs the first, and not through its gateway.')
}

# A computer exists only as a node, so those that do not join the cluster are evicted.
function Join-Computer([hashtable] $Connection, [string] $Name, [string[]] $Names) {
    Assert-ClusterName $Connection $Name
    if ($vms = @((Get-RowTable $Connection VirtualMachine).get_Values()).Where({ $_.owner_node -notin $Names })) {
        throw (New-Refusal NotSimulated NotImplemented "The computer '$($vms[0].owner_node)' has the VM '$($vms[0].name)', so it has to join the cluster, too.")
    }
    $computers = @((Get-RowTable $Connection ClusterNode).get_Keys())
    foreach ($one in $Names.Where({ $_ -notin $computers })) { Invoke-NodeVerb $Connection add $one }
    foreach ($one in $computers.Where({ $_ -notin $Names })) { Invoke-NodeVerb $Connection evict $one }
    Set-ClusterName $Connection $Name
    Set-PropertyValue $Connection cluster Formed 1
}

# The nodes bring no disks and need no directory, so -NoStorage and -Force change nothing.
function New-Cluster {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name, [string[]] $Node = $env:COMPUTERNAME, [string[]] $StaticAddress, [string[]] $IgnoreNetwork,
        [Alias('aap')] [string] $AdministrativeAccessPoint, [string] $ManagementPointNetworkType, [switch] $S2D, [switch] $NoStorage, [switch] $Force)
    Write-Unsimulated $PSCmdlet IgnoreNetwork, AdministrativeAccessPoint, ManagementPointNetworkType, S2D
    Invoke-Step $PSCmdlet {
        $static = @(ConvertTo-AddressSetting $StaticAddress)
        $names = @($Node.ForEach({ $_ -in '.', 'localhost' ? $env:COMPUTERNAME : $_.Split('.')[0] }))
        if ($connection = Find-FreeComputer $names) { Join-Computer $connection $Name $names }
        else {
            if (@(Invoke-Program ps).Where({ $_.name -eq $Name })) { throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The cluster '$Name' exists.") }
            $null = Invoke-Program 'up', '--detach', "--name=$Name", "--nodes=$($names -join ',')"
            $connection = Get-Connection $Name
        }
        if ($static) { Set-Configuration $connection 'resource/Cluster IP Address' $static[0] }
        Get-ClusterObject $connection Cluster
    } $Name
}

# As on Windows, the computers keep running. There is no directory in which -CleanupAD could remove anything.
function Remove-Cluster {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Cluster, [switch] $CleanupAD, [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            if ($roles = @(Get-Related $whole ClusterGroup).Where({ -not $_.IsCoreGroup })) {
                throw (New-Refusal ERROR_DIR_NOT_EMPTY InvalidOperation "The cluster still has the clustered role '$($roles[0])'.")
            }
            if (-not (Confirm-Change $PSCmdlet $whole -Ask)) { return }
            $connection = (Get-Origin $whole).Connection
            if (Get-Witness $whole) { Set-Witness $whole none }
            Set-PropertyValue $connection cluster Formed 0
        }
    }
}

# $Verb is start or stop. No node may be running, so the gateway does it.
function Switch-Cluster([hashtable] $Connection, [string] $Verb) {
    if ($env:FAILSIM_CHANNEL) { $null = Invoke-Api $Connection POST shutdown @{ action = "$Verb-cluster" } }
    else { Invoke-Launcher $Connection cluster, $Verb }
}

# Both cmdlets return when they are done, whatever -Wait says.
function Stop-Cluster {
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('Name')] [string] $Cluster, [switch] $Force, [int] $Wait, [Parameter(ValueFromPipeline)] [psobject] $InputObject)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            if (Confirm-Change $PSCmdlet $args[0] -Ask) { Switch-Cluster (Get-Origin $args[0]).Connection stop }
        }
    }
}

function Start-Cluster {
    [CmdletBinding()]
    param([Alias('Cluster')] [string] $Name, [Alias('ips')] [switch] $IgnorePersistentState, [int] $Wait)
    Write-Unsimulated $PSCmdlet IgnorePersistentState
    Invoke-Step $PSCmdlet {
        Switch-Cluster ($env:FAILSIM_CHANNEL ? (New-Connection) : (Get-Connection $Name)) start
        Get-ClusterObject (Get-Connection $Name) Cluster
    } $Name
}

# The leader raises the level by itself, so what is left is to check that it has.
function Update-ClusterFunctionalLevel {
    [CmdletBinding(SupportsShouldProcess)]
    param([switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            if ($down = @(Get-Related $whole ClusterNode).Where({ $_.State -eq 'Down' })) {
                throw (New-Refusal ERROR_CLUSTER_NODE_DOWN InvalidOperation "The functional level cannot rise while $($down[0]) is Down.")
            }
            if (Confirm-Change $PSCmdlet $whole -Ask) { $whole }
        }
    }
}
