# The primary side of Hyper-V Replica. The cmdlets store the settings and the state, but no data is sent.

function Get-Replication([object] $Machine) {
    (Get-Part $Machine VMReplication) ?? $(throw (New-Refusal InvalidState InvalidOperation "Replication is not enabled for '$Machine'."))
}

function Set-ReplicationState([object] $Machine, [string] $State) {
    Invoke-Hardware $Machine set (Format-PassiveField @{ ReplicationState = $State; StateSince = (Get-NodeTime $Machine).ToUnixTimeSeconds() })
}

foreach ($command in 'Get-VMReplication', 'Measure-VMReplication') {
    Add-Command $command {
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline)] [Alias('VM', 'Name')] [psobject[]] $VMName, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential,
            [Alias('ReplicaServer')] [string] $ReplicaServerName, [Alias('PrimaryServer')] [string] $PrimaryServerName,
            [Alias('State')] [string] $ReplicationState, [Alias('Health')] [string] $ReplicationHealth, [Alias('Mode')] [string] $ReplicationMode,
            [Alias('Relationship')] [string] $ReplicationRelationshipType)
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
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'Name', 'VMReplication')] [psobject[]] $VMName, [Alias('ReplicaServer')] [string] $ReplicaServerName,
            [Alias('ReplicaPort')] [uint16] $ReplicaServerPort, [Alias('AuthType')] [ValidateSet('Kerberos', 'Certificate')] [string] $AuthenticationType,
            [Alias('Thumbprint')] [string] $CertificateThumbprint, [bool] $CompressionEnabled, [bool] $AutoResynchronizeEnabled,
            [Alias('RecHist')] [int] $RecoveryHistory, [Alias('RepFreq')] [ValidateSet(30, 300, 900)] [int] $ReplicationFrequencySec,
            [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            $isNew = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnVm $PSCmdlet {
                param([object] $machine)
                if (-not $isNew) { $null = Get-Replication $machine }
                elseif ($machine.ReplicationState -ne 'Disabled') { throw (New-Refusal InvalidState InvalidOperation "Replication is already enabled for '$machine'.") }
                elseif (-not ($ReplicaServerName -and $ReplicaServerPort -and $AuthenticationType)) {
                    throw (New-Refusal InvalidParameter InvalidArgument 'Give -ReplicaServerName, -ReplicaServerPort and -AuthenticationType.')
                }
                if (-not (Confirm-Change $PSCmdlet $machine)) { return }
                Set-PassiveSetting $machine VMReplication $PSCmdlet.MyInvocation.BoundParameters
                if ($isNew) { Set-ReplicationState $machine ReadyForInitialReplication }
                if ($Passthru) { Get-Replication $machine }
            }
        }
    }
}

# For each cmdlet, a pattern for the states in which it works, and the state afterwards.
$ReplicationSteps = @{
    'Start-VMInitialReplication' = '^Ready', 'Replicating'; 'Suspend-VMReplication' = '^Replicating', 'Suspended'
    'Resume-VMReplication' = '^(Suspended|Error|Waiting)', 'Replicating'; 'Remove-VMReplication' = '.', 'Disabled'; 'Reset-VMReplicationStatistics' = '.', $null
}
foreach ($command in $ReplicationSteps.Keys) {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'Name', 'VMReplication')] [psobject[]] $VMName, [Alias('Resync')] [switch] $Resynchronize,
            [switch] $Passthru, [switch] $AsJob, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            if ($AsJob) { return Invoke-AsJob $PSCmdlet }
            $before, $after = $ReplicationSteps[$MyInvocation.MyCommand.Name]
            Invoke-OnVm $PSCmdlet {
                $state = (Get-Replication $args[0]).State
                if ($state -notmatch $before) { throw (New-Refusal InvalidState InvalidOperation "The replication of '$($args[0])' is in the state $state.") }
                if (Confirm-Change $PSCmdlet $args[0]) { Set-ReplicationState $args[0] ($after ?? $state) }
                if ($Passthru) { Get-Part $args[0] VMReplication }
            }
        }
    }
}

$ReplicationServer = [ordered] @{
    Name = 'Replica server'; ReplicationEnabled = $false; AllowedAuthenticationType = 'Kerberos'; ReplicationAllowedFromAnyServer = $false
    KerberosAuthenticationPort = 80; CertificateAuthenticationPort = 443; CertificateThumbprint = ''; DefaultStorageLocation = ''
}
$ReplicationServerAliases = [ordered] @{
    RepEnabled = 'ReplicationEnabled'; AuthType = 'AllowedAuthenticationType'; KerbAuthPort = 'KerberosAuthenticationPort'
    CertAuthPort = 'CertificateAuthenticationPort'; AllowAnyServer = 'ReplicationAllowedFromAnyServer'
}

function Get-VMReplicationServer {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            $server = Get-HostObject $args[0] Replica $ReplicationServer | Add-Member ComputerName $args[0].Name -PassThru
            foreach ($alias in $ReplicationServerAliases.GetEnumerator()) { $server | Add-Member AliasProperty $alias.Key $alias.Value }
            $server | Add-Member AuthorizationEntries @(Get-HostObject $args[0] VMReplicationAuthorizationEntry) -PassThru
        }
    }
}

function Set-VMReplicationServer {
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('RepEnabled')] [bool] $ReplicationEnabled,
        [Alias('AuthType')] [ValidateSet('Kerberos', 'Certificate', 'CertificateAndKerberos')] [string] $AllowedAuthenticationType,
        [Alias('AllowAnyServer')] [bool] $ReplicationAllowedFromAnyServer, [Alias('KerbAuthPort')] [uint16] $KerberosAuthenticationPort,
        [Alias('CertAuthPort')] [uint16] $CertificateAuthenticationPort, [Alias('Thumbprint')] [string] $CertificateThumbprint,
        [Alias('StorageLoc')] [string] $DefaultStorageLocation, [switch] $Force, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    $changes = @{}
    foreach ($name in $PSBoundParameters.Keys) { if ($ReplicationServer.Contains($name)) { $changes[$name] = $PSBoundParameters[$name] } }
    Invoke-OnComputer $PSCmdlet {
        if (-not (Confirm-Change $PSCmdlet $args[0])) { return }
        Set-HostObject $args[0] Replica $ReplicationServer.Name $changes
        if ($Passthru) { Get-VMReplicationServer $args[0] }
    }
}

function New-VMReplicationAuthorizationEntry {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [Alias('AllowedPS')] [string] $AllowedPrimaryServer, [Parameter(Mandatory)] [Alias('StorageLoc')] [string] $ReplicaStorageLocation,
        [Parameter(Mandatory)] [string] $TrustGroup, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    New-HostObject $PSCmdlet $AllowedPrimaryServer { Get-GivenValue $PSCmdlet }
}

function Get-VMReplicationAuthorizationEntry {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('AllowedPS')] [string] $AllowedPrimaryServer,
        [Alias('StorageLoc')] [string] $ReplicaStorageLocation, [string] $TrustGroup,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process { Invoke-OnHostObject $PSCmdlet -By AllowedPrimaryServer, ReplicaStorageLocation, TrustGroup }
}

# The name of an entry may contain an asterisk, so it is not a pattern here.
function Remove-VMReplicationAuthorizationEntry {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Server')]
    param([Parameter(Mandatory, ParameterSetName = 'Server', Position = 0, ValueFromPipelineByPropertyName)] [Alias('AllowedPS')] [string] $AllowedPrimaryServer,
        [Parameter(Mandatory, ParameterSetName = 'Group')] [string] $TrustGroup,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            $entries = @(Get-HostObject $args[0] VMReplicationAuthorizationEntry).Where({ $_.Name -eq $AllowedPrimaryServer -or $_.TrustGroup -eq $TrustGroup })
            if (-not $entries) { throw (New-Refusal ObjectNotFound ObjectNotFound "There is no authorization entry for '$AllowedPrimaryServer$TrustGroup'.") }
            foreach ($entry in $entries) { if (Confirm-Change $PSCmdlet $entry.Name) { Remove-HostObject $args[0] VMReplicationAuthorizationEntry $entry.Name } }
        }
    }
}
