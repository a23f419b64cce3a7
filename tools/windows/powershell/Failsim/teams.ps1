# NIC teams (LBFO). A team is an added adapter of the node, and each member has the team's name in its setting Team. The
# members keep their addresses, and still carry the cluster's traffic.

$FirstTeamNumber = 11  # The numbers below are left to the physical adapters.

function Get-TeamMember([object] $Node) {
    foreach ($adapter in Get-NetAdapter -Physical -ComputerName $Node) {
        if (-not ($team = (Get-AdapterSetting $Node $adapter.DeviceID)['Team'])) { continue }
        [pscustomobject] @{
            Name = $adapter.Name; InterfaceDescription = $adapter.InterfaceDescription; Team = $team
            AdministrativeMode = 'Active'; OperationalStatus = $adapter.Status -eq 'Up' ? 'Active' : 'Failed'
            TransmitLinkSpeed = $adapter.Speed; ReceiveLinkSpeed = $adapter.Speed; PSComputerName = $Node.Name
        }
    }
}

function Get-Team([object] $Node) {
    $members = @(Get-TeamMember $Node)
    foreach ($adapter in @(Get-NetAdapter -ComputerName $Node).Where({ $_.Virtual -and $_.DeviceID -like 'node/*' })) {
        $settings = Get-AdapterSetting $Node $adapter.DeviceID
        $own = $members.Where({ $_.Team -eq $settings.Name })
        $active = $own.Where({ $_.OperationalStatus -eq 'Active' }).Count
        [pscustomobject] @{
            Name = $settings.Name; Members = [string[]] $own.ForEach('Name'); TeamNics = $adapter.Name
            TeamingMode = $settings['TeamingMode']; LoadBalancingAlgorithm = $settings['Algorithm']
            Status = -not $active ? 'Down' : $active -lt $own.Count ? 'Degraded' : 'Up'; InstanceID = $adapter.DeviceID
            PSComputerName = $Node.Name
        }
    }
}

# A member is in only one team, and each team has its own number, even if two clients create teams at once.
function Add-Team([object] $Node, [psobject[]] $Members, [hashtable] $Settings) {
    Update-RecordSet $Node NetAdapterSetting {
        param([hashtable] $adapters)
        foreach ($member in $Members) {
            if ($adapters["$($member.ifIndex)"]?.Team) {
                throw (New-Refusal ERROR_INVALID_STATE ResourceBusy "'$($member.Name)' is already in a team.")
            }
            @{ key = "$($member.ifIndex)"; fields = @{ Team = $Settings.Name } }
        }
        for ($number = $FirstTeamNumber; $adapters["$number"]; $number++) { }
        @{ key = "$number"; fields = $Settings }
    }
}

function Remove-Team([object] $Node, [string] $Name) {
    Update-RecordSet $Node NetAdapterSetting {
        param([hashtable] $adapters)
        foreach ($number in $adapters.Keys) {
            if ($adapters[$number].Name -eq $Name) { @{ key = $number; remove = $true } }
            elseif ($adapters[$number].Team -eq $Name) { @{ key = $number; fields = @{ Team = $null } } }
        }
    }
}

function Get-NetLbfoTeam {
    # .SYNOPSIS
    # Gets the NIC teams of a node. A team is Degraded while only some of its members are up.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            Select-Matching $PSCmdlet @(Get-Team $node) @{ Name = 'Name' }
        }
    }
}

function Get-NetLbfoTeamMember {
    # .SYNOPSIS
    # Gets the adapters that belong to a node's NIC teams.
    [CmdletBinding()]
    param([string[]] $Name, [string[]] $Team, [Parameter(ValueFromPipeline)] [psobject] $TeamOfTheMember,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $members = @(Get-TeamMember $node).Where({ -not $TeamOfTheMember -or $_.Team -eq $TeamOfTheMember.Name })
            Select-Matching $PSCmdlet $members @{ Name = 'Name'; Team = 'Team' }
        }
    }
}

function New-NetLbfoTeam {
    # .SYNOPSIS
    # Creates a NIC team, which appears as a further adapter. Its members keep their addresses.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [string[]] $TeamMembers, [string] $TeamNicName,
        [Alias('tm')] [ValidateSet('Static', 'SwitchIndependent', 'Lacp')] [string] $TeamingMode = 'SwitchIndependent',
        [Alias('lba')] [ValidateSet('TransportPorts', 'IPAddresses', 'MacAddresses', 'HyperVPort', 'Dynamic')]
        [string] $LoadBalancingAlgorithm = 'Dynamic', [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $adapters, $alias = @(Get-NetAdapter -ComputerName $node), ($TeamNicName ? $TeamNicName : $Name)
        $members = @(Select-Matching $PSCmdlet $adapters.Where({ -not $_.Virtual }) @{ TeamMembers = 'Name' })
        if (-not $members) {
            $reason = "No adapter of $node matches -TeamMembers."
            throw (New-Refusal CmdletizationQuery_NotFound_Name ObjectNotFound $reason)
        }
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        if ($alias -in $adapters.Name) {
            $reason = "$node already has an adapter or a team with that name."
            throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists $reason)
        }
        Add-Team $node $members @{
            Name = $Name; Alias = $alias; TeamingMode = $TeamingMode; Algorithm = $LoadBalancingAlgorithm
        }
        Get-Team $node | Where-Object Name -EQ $Name
    }
}

function Remove-NetLbfoTeam {
    # .SYNOPSIS
    # Removes a NIC team, unless a virtual switch uses it.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($team in Select-Matching $PSCmdlet @(Get-Team $node) @{ Name = 'Name' }) {
                if ((Get-NetAdapterBinding $team.TeamNics -ComponentID vms_pp -ComputerName $node).Enabled) {
                    $reason = "A virtual switch uses the team '$($team.Name)'."
                    throw (New-Refusal ERROR_INVALID_STATE ResourceBusy $reason)
                }
                if (Confirm-Change $PSCmdlet $team.Name) { Remove-Team $node $team.Name }
            }
        }
    }
}
