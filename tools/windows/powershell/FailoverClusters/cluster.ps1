# The cluster as a whole: its quorum and its networks.

function Get-Cluster {
    # .SYNOPSIS
    # Gets a failsim cluster. Assigning to a property of the result changes the cluster immediately.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [string] $Name, [string] $Domain)
    process {
        if ($Domain -and $Domain -notin '.', $Constants.Domain, $Constants.Domain.Split('.')[0], $env:USERDOMAIN) {
            $refusal = New-Refusal ClusterNotFound ConnectionError "The only domain is $($Constants.Domain)."
            return Write-Refusal $PSCmdlet $refusal $Domain
        }
        if ($Domain) {  # This is a search, which may find nothing.
            return Invoke-Step $PSCmdlet {
                $connection = Get-Connection ($env:FAILSIM_CHANNEL -or $Name -match '[*?]' ? '' : $Name)
                if (-not (Test-Formed $connection)) { return }
                if (-not $Name -or $connection.Label -like $Name -or (Test-ClusterName $connection $Name)) {
                    Get-ClusterObject $connection Cluster
                }
            } $Name
        }
        $isPattern = $Name -match '[*?]'
        Invoke-Step $PSCmdlet {
            $connection = Get-ClusterConnection $null ($isPattern ? '' : $Name)
            @(Get-ClusterObject $connection Cluster).Where({ -not $isPattern -or $_ -like $Name })
        } $Name
    }
}

function Get-Witness([object] $Cluster) {
    foreach ($resource in Get-ClusterObject (Get-Origin $Cluster).Connection ClusterResource is_core $true) {
        if ((Get-Origin $resource).Row.type -in 'Physical Disk', 'File Share Witness', 'Cloud Witness') { $resource }
    }
}

# The Cluster Group gets $Disk, if there is one, and gives its former witness disk back.
function Set-Witness([object] $Cluster, [string] $Kind, [object] $Disk) {
    $connection, $former = (Get-ConnectionOf $Cluster), (Get-Witness $Cluster)
    $wasChosen = $former -and (Get-Row $former).is_chosen_witness
    if ($Disk -and $Disk -ne $former) { Assert-AvailableStorage $Disk }
    Invoke-Launcher $connection 'quorum', 'set', '--witness', $Kind
    Wait-Outcome 'the votes are not settled' {
        $quorum = Read-Agreed $connection quorum
        $quorum.is_settled -and (-not $quorum.witness -or $quorum.witness.is_present)
    }
    if ($Disk -eq $former) { return }
    if ($wasChosen) { Move-Resource $former $AvailableStorage }
    if ($Disk) { Move-Resource $Disk 'Cluster Group'; Invoke-Verb $Disk resources online }
}

function New-QuorumSetting([object] $Cluster) {
    [pscustomobject] @{
        PSTypeName     = 'Microsoft.FailoverClusters.PowerShell.ClusterQuorumSettings'
        Cluster        = $Cluster
        QuorumResource = (Get-Witness $Cluster) ?? $null
        QuorumType     = [Microsoft.FailoverClusters.PowerShell.ClusterQuorumType]::Majority
    }
}

function Get-ClusterQuorum {
    # .SYNOPSIS
    # Gets the witness resource of the cluster, if it has one. The quorum type is always Majority.
    [CmdletBinding()]
    param([string] $Cluster, [Parameter(ValueFromPipeline)] [psobject] $InputObject)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            New-QuorumSetting $whole
        }
    }
}

function Set-ClusterQuorum {
    # .SYNOPSIS
    # Gives the cluster a disk, file share or cloud witness, or removes the witness. The witness is simulated, so no
    # share or cloud account is contacted.
    [CmdletBinding()]
    param([Parameter(Mandatory, ParameterSetName = 'none')] [Alias('NodeMajority')] [switch] $NoWitness,
        [Parameter(Mandatory, ParameterSetName = 'disk')] [Alias('NodeAndDiskMajority')] [string] $DiskWitness,
        [Parameter(Mandatory, ParameterSetName = 'share')] [Alias('NodeAndFileShareMajority')]
        [string] $FileShareWitness,
        [Parameter(Mandatory, ParameterSetName = 'cloud')] [switch] $CloudWitness,
        [Parameter(Mandatory, ParameterSetName = 'cloud')] [string] $AccountName,
        [Parameter(ParameterSetName = 'cloud')] [string] $AccessKey,
        [Parameter(ParameterSetName = 'cloud')] [string] $Endpoint = 'core.windows.net',
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            $disk = Get-ClusterObject (Get-ConnectionOf $whole) ClusterResource type 'Physical Disk' |
                Where-Object Name -EQ $DiskWitness
            Set-Witness $whole $PSCmdlet.ParameterSetName $disk
            if (-not $NoWitness -and -not $disk) {
                $witness = Get-Witness $whole
                if ($witness -and $FileShareWitness) { Set-Setting $witness SharePath $FileShareWitness }
                if ($witness -and $CloudWitness) {
                    Set-Setting $witness AccountName $AccountName
                    Set-Setting $witness EndpointInfo $Endpoint
                }
                $unused = "$DiskWitness$FileShareWitness$AccountName"
                Write-Caution $PSCmdlet "The witness is simulated: '$unused' is not used."
            }
            New-QuorumSetting $whole
        }
    }
}

function Get-ClusterNetwork {
    # .SYNOPSIS
    # Gets the networks that connect the nodes, with their state and role.
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterNetwork -Unnamed All }
}

function Get-ClusterNetworkInterface {
    # .SYNOPSIS
    # Gets the interfaces that connect each node to each cluster network.
    [CmdletBinding()]
    param([string[]] $Name, [string[]] $Node, [string[]] $Network,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNetworkInterface -Unnamed All |
            Where-Object { (-not $Node -or $_.Node -in $Node) -and (-not $Network -or $_.Network -in $Network) }
    }
}
