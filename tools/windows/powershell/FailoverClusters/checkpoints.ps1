# The registry and cryptographic checkpoints of resources. They are stored, but nothing is copied between nodes.

function Get-ResourceCheckpoint([Management.Automation.PSCmdlet] $Cmdlet, [object] $Resource) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $found = @(
        if (-not $bound['CryptoCheckpoint']) {
            foreach ($key in (Get-Setting $Resource RegistryCheckpoints)) {
                [pscustomobject] @{ Resource = $Resource; Name = $key }
            }
        }
        if (-not $bound['RegistryCheckpoint']) {
            foreach ($entry in (Get-Setting $Resource CryptoCheckpoints)) {
                $type, $name, $key = $entry.Split('\', 3)
                [pscustomobject] @{ Resource = $Resource; Name = $name; Type = $type; Key = $key }
            }
        })
    $found.Where({ $_.Name -eq $bound['CheckpointName'] -or $_.Name -like ($bound['CheckpointName'] ?? '*') })
}

function Edit-Checkpoint([psobject] $Checkpoint, [switch] $Remove) {
    $property, $entry = $Checkpoint.PSObject.Properties['Key'] ?
        ('CryptoCheckpoints', "$($Checkpoint.Type)\$($Checkpoint.Name)\$($Checkpoint.Key)") :
        ('RegistryCheckpoints', $Checkpoint.Name)
    $connection = (Get-Origin $Checkpoint.Resource).Connection
    Edit-List $connection "resource/$($Checkpoint.Resource)" $property $entry -Remove:$Remove
}

function Get-ClusterCheckpoint {
    # .SYNOPSIS
    # Gets the registry and cryptographic checkpoints that are stored for resources.
    [CmdletBinding()]
    param([string[]] $ResourceName, [string] $CheckpointName, [switch] $RegistryCheckpoint, [switch] $CryptoCheckpoint,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource -By ResourceName -Unnamed All {
            param([object] $resource)
            Get-ResourceCheckpoint $PSCmdlet $resource
        }
    }
}

function Add-ClusterCheckpoint {
    # .SYNOPSIS
    # Adds a registry or cryptographic checkpoint to a resource. The checkpoint is stored, but nothing is copied between
    # nodes.
    [CmdletBinding()]
    param([Parameter(Position = 0)] [string] $ResourceName,
        [Parameter(Mandatory, ParameterSetName = 'Registry')] [string] $RegistryCheckpoint,
        [Parameter(Mandatory, ParameterSetName = 'Crypto')] [string] $CryptoCheckpointName,
        [Parameter(Mandatory, ParameterSetName = 'Crypto')] [string] $CryptoCheckpointType,
        [Parameter(Mandatory, ParameterSetName = 'Crypto')] [string] $CryptoCheckpointKey,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource -By ResourceName {
            param([object] $resource)
            $checkpoint = $RegistryCheckpoint ? [pscustomobject] @{ Resource = $resource; Name = $RegistryCheckpoint } :
                [pscustomobject] @{
                    Resource = $resource
                    Name     = $CryptoCheckpointName
                    Type     = $CryptoCheckpointType
                    Key      = $CryptoCheckpointKey
                }
            Edit-Checkpoint $checkpoint
            $checkpoint
        }
    }
}

function Remove-ClusterCheckpoint {
    # .SYNOPSIS
    # Removes stored registry or cryptographic checkpoints from a resource.
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $ResourceName, [string] $CheckpointName, [switch] $RegistryCheckpoint, [switch] $CryptoCheckpoint,
        [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        $checkpoints = $InputObject -and $InputObject.PSObject.Properties['Resource'] ? $InputObject :
            (Invoke-OnCluster $PSCmdlet ClusterResource -By ResourceName {
                param([object] $resource)
                Get-ResourceCheckpoint $PSCmdlet $resource
            })
        foreach ($checkpoint in $checkpoints) {
            Invoke-Step $PSCmdlet {
                if (Confirm-Change $PSCmdlet $checkpoint.Name -Ask) { Edit-Checkpoint $checkpoint -Remove }
            } $checkpoint
        }
    }
}
