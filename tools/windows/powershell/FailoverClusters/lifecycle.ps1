# Creating, stopping, starting and removing a whole cluster.

# Returns the connection to the computers that can form the cluster, or nothing if they have to be started first.
function Find-FreeComputer([string[]] $Names) {
    if (-not $env:FAILSIM_CHANNEL -and -not $env:FAILSIM_ADDRESS) {
        $found = @(Invoke-Program ps).ForEach({ Open-LocalConnection $_ }).Where({
                $Names[0] -in (ConvertFrom-Answer (Read-FleetingFile "$($_.Directory)/endpoints.json")).nodes.name -and
                    -not (Test-Formed $_)
            }, 'First')
        return $found ? $found[0] : $null
    }
    $connection = Get-Connection
    if (-not (Test-Formed $connection)) { return $connection }
    if ($members = (Get-RowTable $connection ClusterNode).get_Keys().Where({ $_ -in $Names })) {
        $message = "The computer '$($members[0])' is joined to a cluster."
        throw (New-Refusal ERROR_CLUSTER_NODE_ALREADY_MEMBER ResourceExists $message)
    }
    $message = 'A second cluster can be created only on the machine that runs the first, and not through its gateway.'
    throw (New-Refusal NotSimulated NotImplemented $message)
}

# A computer exists only as a node, so those that do not join the cluster are evicted.
function Join-Computer([hashtable] $Connection, [string] $Name, [string[]] $Names) {
    Assert-ClusterName $Connection $Name
    if ($vms = @((Get-RowTable $Connection VirtualMachine).get_Values()).Where({ $_.owner_node -notin $Names })) {
        $vm = $vms[0]
        $message = "The computer '$($vm.owner_node)' has the VM '$($vm.name)', so it has to join the cluster, too."
        throw (New-Refusal NotSimulated NotImplemented $message)
    }
    $computers = @((Get-RowTable $Connection ClusterNode).get_Keys())
    foreach ($one in $Names.Where({ $_ -notin $computers })) { Invoke-NodeVerb $Connection add $one }
    foreach ($one in $computers.Where({ $_ -notin $Names })) { Invoke-NodeVerb $Connection evict $one }
    Set-PropertyValue $Connection cluster Formed 1  # An account that may not form the cluster is refused here.
    Set-ClusterName $Connection $Name
}

function New-Cluster {
    # .SYNOPSIS
    # Forms a cluster from unclustered computers, evicting those that -Node does not name, or else starts a new local
    # cluster. The nodes bring no disks and need no Active Directory, so -NoStorage and -Force change nothing.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name, [string[]] $Node = $env:COMPUTERNAME, [string[]] $StaticAddress,
        [string[]] $IgnoreNetwork, [Alias('aap')] [string] $AdministrativeAccessPoint,
        [string] $ManagementPointNetworkType, [switch] $S2D, [switch] $NoStorage, [switch] $Force)
    Write-Unsimulated $PSCmdlet IgnoreNetwork, AdministrativeAccessPoint, ManagementPointNetworkType, S2D
    Invoke-Step $PSCmdlet {
        $static = @(ConvertTo-AddressSetting $StaticAddress)
        $names = @($Node.ForEach({ $_ -in '.', 'localhost' ? $env:COMPUTERNAME : $_.Split('.')[0] }))
        if ($connection = Find-FreeComputer $names) { Join-Computer $connection $Name $names }
        else {
            if (@(Invoke-Program ps).Where({ $_.name -eq $Name })) {
                throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The cluster '$Name' exists.")
            }
            $null = Invoke-Program 'up', '--detach', "--name=$Name", "--nodes=$($names -join ',')"
            $connection = Get-Connection $Name
        }
        if ($static) { Set-Configuration $connection 'resource/Cluster IP Address' $static[0] }
        Get-ClusterObject $connection Cluster
    } $Name
}

function Remove-Cluster {
    # .SYNOPSIS
    # Removes a cluster that has no clustered roles, and leaves its computers running. There is no Active Directory, so
    # -CleanupAD changes nothing.
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Cluster, [switch] $CleanupAD, [switch] $Force,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            if ($roles = @(Get-Related $whole ClusterGroup).Where({ -not $_.IsCoreGroup })) {
                $message = "The cluster still has the clustered role '$($roles[0])'."
                throw (New-Refusal ERROR_DIR_NOT_EMPTY InvalidOperation $message)
            }
            if (-not (Confirm-Change $PSCmdlet $whole -Ask)) { return }
            $connection = (Get-Origin $whole).Connection
            if (Get-Witness $whole) { Set-Witness $whole none }
            Set-PropertyValue $connection cluster Formed 0
        }
    }
}

# $Verb is start or stop.
function Switch-Cluster([hashtable] $Connection, [string] $Verb) {
    Invoke-PowerCommand $Connection ('cluster', $Verb, '--service')
}

function Stop-Cluster {
    # .SYNOPSIS
    # Stops all nodes of the cluster. The cmdlet ignores -Wait and returns when it is done.
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('Name')] [string] $Cluster, [switch] $Force, [int] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            if (Confirm-Change $PSCmdlet $whole -Ask) { Switch-Cluster (Get-Origin $whole).Connection stop }
        }
    }
}

function Start-Cluster {
    # .SYNOPSIS
    # Starts the nodes of a stopped cluster. The cmdlet ignores -Wait and returns when it is done.
    [CmdletBinding()]
    param([Alias('Cluster')] [string] $Name, [Alias('ips')] [switch] $IgnorePersistentState, [int] $Wait)
    Write-Unsimulated $PSCmdlet IgnorePersistentState
    Invoke-Step $PSCmdlet {
        Switch-Cluster ($env:FAILSIM_CHANNEL ? (New-Connection) : (Get-Connection $Name)) start
        Get-ClusterObject (Get-Connection $Name) Cluster
    } $Name
}

function Update-ClusterFunctionalLevel {
    # .SYNOPSIS
    # Checks that no node is Down, and returns the cluster. The cmdlet changes nothing, because the functional level
    # is constant.
    [CmdletBinding(SupportsShouldProcess)]
    param([switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            if ($down = @(Get-Related $whole ClusterNode).Where({ $_.State -eq 'Down' })) {
                $message = "The functional level cannot be raised while $($down[0]) is Down."
                throw (New-Refusal ERROR_CLUSTER_NODE_DOWN InvalidOperation $message)
            }
            if (Confirm-Change $PSCmdlet $whole -Ask) { $whole }
        }
    }
}
