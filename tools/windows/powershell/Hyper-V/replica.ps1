# The primary side of Hyper-V Replica. The cmdlets store the settings and the state, but no data is sent.

function Get-Replication([object] $Machine) {
    (Get-Part $Machine VMReplication) ??
        $(throw (New-Refusal InvalidState InvalidOperation "Replication is not enabled for '$Machine'."))
}

# Returns the state, or fails unless it matches the pattern.
function Assert-ReplicationState([object] $Machine, [string] $Pattern) {
    $state = $Pattern -eq 'Disabled' ? $Machine.ReplicationState : (Get-Replication $Machine).State
    if ($state -match $Pattern) { return "$state" }
    $message = $Pattern -eq 'Disabled' ? "Replication is already enabled for '$Machine'." :
        "The replication of '$Machine' is in the state $state."
    throw (New-Refusal InvalidState InvalidOperation $message)
}

# Moves from a state that matches $Before to the state $After, or else to the same state.
function Set-ReplicationState([object] $Machine, [string] $Before, [string] $After, [hashtable] $Body = @{}) {
    Update-PassiveSetting $Machine {
        $state = Assert-ReplicationState $Machine $Before
        @{ ReplicationState = $state }
        @{ ReplicationState = $After ? $After : $state; StateSince = (Get-NodeTime $Machine).ToUnixTimeSeconds() }
    } $Body
}

foreach ($command in 'Get-VMReplication', 'Measure-VMReplication') {
    Add-Command $command {
        # .SYNOPSIS
        # Gets the replication settings, state and health of VMs. Only the primary side is simulated, and no data is
        # sent.
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline)] [Alias('VM', 'Name')] [psobject[]] $VMName,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential,
            [Alias('ReplicaServer')] [string] $ReplicaServerName, [Alias('PrimaryServer')] [string] $PrimaryServerName,
            [Alias('State')] [string] $ReplicationState, [Alias('Health')] [string] $ReplicationHealth,
            [Alias('Mode')] [string] $ReplicationMode, [Alias('Relationship')] [string] $ReplicationRelationshipType)
        process {
            $filters = $PSBoundParameters.GetEnumerator().Where({ $_.Key -match '^(Replica|Primary)' })
            Invoke-OnPart $PSCmdlet VMReplication {
                param([object] $replication)
                if (-not $filters.Where({ $replication.($_.Key) -notlike $_.Value })) { $replication }
            }
        }
    }
}

foreach ($command in 'Enable-VMReplication', 'Set-VMReplication') {
    Add-Command $command {
        # .SYNOPSIS
        # Configures Hyper-V Replica for a VM. The settings are stored, but the replica server is never contacted.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'Name', 'VMReplication')] [psobject[]] $VMName,
            [Alias('ReplicaServer')] [string] $ReplicaServerName, [Alias('ReplicaPort')] [uint16] $ReplicaServerPort,
            [Alias('AuthType')] [ValidateSet('Kerberos', 'Certificate')] [string] $AuthenticationType,
            [Alias('Thumbprint')] [string] $CertificateThumbprint, [bool] $CompressionEnabled,
            [bool] $AutoResynchronizeEnabled, [Alias('RecHist')] [int] $RecoveryHistory,
            [Alias('RepFreq')] [ValidateSet(30, 300, 900)] [int] $ReplicationFrequencySec,
            [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            $isNew = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnVm $PSCmdlet {
                param([object] $machine)
                $null = Assert-ReplicationState $machine ($isNew ? 'Disabled' : '.')
                if ($isNew -and -not ($ReplicaServerName -and $ReplicaServerPort -and $AuthenticationType)) {
                    $message = 'Give -ReplicaServerName, -ReplicaServerPort and -AuthenticationType.'
                    throw (New-Refusal InvalidParameter InvalidArgument $message)
                }
                if (-not (Confirm-Change $PSCmdlet $machine)) { return }
                $body = Get-PassiveField $machine VMReplication $PSCmdlet.MyInvocation.BoundParameters
                if ($isNew) { Set-ReplicationState $machine Disabled ReadyForInitialReplication $body }
                else { Invoke-Hardware $machine set $body }
                if ($Passthru) { Get-Replication $machine }
            }
        }
    }
}

# For each cmdlet, a pattern for the states in which it works, and the state afterwards.
$ReplicationSteps = @{
    'Start-VMInitialReplication' = '^Ready', 'Replicating'; 'Suspend-VMReplication' = '^Replicating', 'Suspended'
    'Resume-VMReplication' = '^(Suspended|Error|Waiting)', 'Replicating'
    'Remove-VMReplication' = '.', 'Disabled'; 'Reset-VMReplicationStatistics' = '.', $null
}
foreach ($command in $ReplicationSteps.Keys) {
    Add-Command $command {
        # .SYNOPSIS
        # Starts, suspends, resumes or removes the replication of a VM, or resets its statistics. The state is stored,
        # but no data is sent.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'Name', 'VMReplication')] [psobject[]] $VMName,
            [Alias('Resync')] [switch] $Resynchronize, [switch] $Passthru, [switch] $AsJob,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            if ($AsJob) { return Invoke-AsJob $PSCmdlet }
            $before, $after = $ReplicationSteps[$MyInvocation.MyCommand.Name]
            Invoke-OnVm $PSCmdlet {
                param([object] $machine)
                $null = Assert-ReplicationState $machine $before
                if (Confirm-Change $PSCmdlet $machine) { Set-ReplicationState $machine $before $after }
                if ($Passthru) { Get-Part $machine VMReplication }
            }
        }
    }
}

$ReplicationServerAliases = [ordered] @{
    RepEnabled = 'ReplicationEnabled'; AuthType = 'AllowedAuthenticationType'
    KerbAuthPort = 'KerberosAuthenticationPort'
    CertAuthPort = 'CertificateAuthenticationPort'; AllowAnyServer = 'ReplicationAllowedFromAnyServer'
}

function Get-VMReplicationServer {
    # .SYNOPSIS
    # Gets the replica server settings and the authorization entries of a node.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $server = Get-RecordObject $node Replica | Add-Member ComputerName $node.Name -PassThru
            foreach ($alias in $ReplicationServerAliases.GetEnumerator()) {
                $server | Add-Member AliasProperty $alias.Key $alias.Value
            }
            $entries = @(Get-RecordObject $node VMReplicationAuthorizationEntry)
            $server | Add-Member AuthorizationEntries $entries -PassThru
        }
    }
}

function Set-VMReplicationServer {
    # .SYNOPSIS
    # Stores the replica server settings of a node. The node receives no replicas.
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('RepEnabled')] [bool] $ReplicationEnabled,
        [Alias('AuthType')] [ValidateSet('Kerberos', 'Certificate', 'CertificateAndKerberos')]
        [string] $AllowedAuthenticationType,
        [Alias('AllowAnyServer')] [bool] $ReplicationAllowedFromAnyServer,
        [Alias('KerbAuthPort')] [uint16] $KerberosAuthenticationPort,
        [Alias('CertAuthPort')] [uint16] $CertificateAuthenticationPort,
        [Alias('Thumbprint')] [string] $CertificateThumbprint,
        [Alias('StorageLoc')] [string] $DefaultStorageLocation, [switch] $Force, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    $changes = Get-GivenValue $PSCmdlet -Except Force
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (-not (Confirm-Change $PSCmdlet $node)) { return }
        Set-Record $node Replica 'Replica server' $changes
        if ($Passthru) { Get-VMReplicationServer $node }
    }
}

function New-VMReplicationAuthorizationEntry {
    # .SYNOPSIS
    # Records that a primary server may replicate to a node. The entry is stored, but has no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [Alias('AllowedPS')] [string] $AllowedPrimaryServer,
        [Parameter(Mandatory)] [Alias('StorageLoc')] [string] $ReplicaStorageLocation,
        [Parameter(Mandatory)] [string] $TrustGroup, [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential)
    New-RecordObject $PSCmdlet $AllowedPrimaryServer { Get-GivenValue $PSCmdlet }
}

function Get-VMReplicationAuthorizationEntry {
    # .SYNOPSIS
    # Gets the replication authorization entries that are stored on a node.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('AllowedPS')] [string] $AllowedPrimaryServer,
        [Alias('StorageLoc')] [string] $ReplicaStorageLocation, [string] $TrustGroup,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            Select-Matching $PSCmdlet @(Get-RecordObject $node VMReplicationAuthorizationEntry) @{
                AllowedPrimaryServer = 'AllowedPrimaryServer'; ReplicaStorageLocation = 'ReplicaStorageLocation'
                TrustGroup = 'TrustGroup'
            }
        }
    }
}

function Remove-VMReplicationAuthorizationEntry {
    # .SYNOPSIS
    # Removes the authorization entries of a primary server or a trust group. The name of an entry may contain an
    # asterisk, so -AllowedPrimaryServer is not a pattern.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Server')]
    param([Parameter(Mandatory, ParameterSetName = 'Server', Position = 0, ValueFromPipelineByPropertyName)]
        [Alias('AllowedPS')] [string] $AllowedPrimaryServer,
        [Parameter(Mandatory, ParameterSetName = 'Group')] [string] $TrustGroup,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $all = @(Get-RecordObject $node VMReplicationAuthorizationEntry)
            $entries = $all.Where({ $_.Name -eq $AllowedPrimaryServer -or $_.TrustGroup -eq $TrustGroup })
            if (-not $entries) {
                $message = "There is no authorization entry for '$AllowedPrimaryServer$TrustGroup'."
                throw (New-Refusal ObjectNotFound ObjectNotFound $message)
            }
            foreach ($entry in $entries) {
                if (Confirm-Change $PSCmdlet $entry.Name) {
                    Remove-Record $node VMReplicationAuthorizationEntry $entry.Name
                }
            }
        }
    }
}
