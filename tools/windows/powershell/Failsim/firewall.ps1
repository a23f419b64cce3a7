# The rules and profiles of a node's firewall. They filter nothing.

# The enabled rules stand for the ports that are open on a node.
$BuiltInRules = foreach ($line in
    'FailoverClustering-Clussvc-TCP-In|Failover Clusters|Failover Clusters (TCP-In)',
    'FPS-ICMP4-ERQ-In|File and Printer Sharing|File and Printer Sharing (Echo Request - ICMPv4-In)',
    'FPS-SMB-In-TCP|File and Printer Sharing|File and Printer Sharing (SMB-In)',
    'RemoteDesktop-UserMode-In-TCP|Remote Desktop|Remote Desktop - User Mode (TCP-In)',
    'VIRT-MIGL-In-TCP-NoScope|Hyper-V|Hyper-V (MIG-TCP-In)',
    'WINRM-HTTP-In-TCP|Windows Remote Management|Windows Remote Management (HTTP-In)',
    'WMI-WINMGMT-In-TCP|Windows Management Instrumentation (WMI)|Windows Management Instrumentation (WMI-In)',
    'VIRT-HVRHTTPL-In-TCP-NoScope|Hyper-V Replica HTTP|Hyper-V Replica HTTP Listener (TCP-In)|False',
    'VIRT-HVRHTTPSL-In-TCP-NoScope|Hyper-V Replica HTTPS|Hyper-V Replica HTTPS Listener (TCP-In)|False') {
    $name, $group, $title, $isEnabled = $line.Split('|')
    [ordered] @{
        Name = $name; DisplayName = $title; DisplayGroup = $group; Enabled = $isEnabled ?? 'True'; Profile = 'Any'
        Direction = 'Inbound'; Action = 'Allow'
    }
}

$RuleChanges = @{
    Get     = $null
    Enable  = {
        param([object] $node, [object] $rule)
        Set-HostObject $node NetFirewallRule $rule.Name @{ Enabled = 'True' }
    }
    Disable = {
        param([object] $node, [object] $rule)
        Set-HostObject $node NetFirewallRule $rule.Name @{ Enabled = 'False' }
    }
    Remove  = {
        param([object] $node, [object] $rule)
        if ($rule.Name -in $BuiltInRules.Name) {
            $reason = "The rule '$($rule.DisplayName)' can only be disabled."
            throw (New-Lack feature 'removing a built-in firewall rule' $reason)
        }
        Remove-HostObject $node NetFirewallRule $rule.Name
    }
}
foreach ($verb in $RuleChanges.Keys) {
    Add-Command "$verb-NetFirewallRule" {
        # .SYNOPSIS
        # Gets, enables, disables or removes firewall rules, which filter nothing. A built-in rule cannot be removed.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [Alias('ID')] [string[]] $Name, [string[]] $DisplayName,
            [Alias('Group')] [string[]] $DisplayGroup, [string[]] $Enabled, [string[]] $Direction, [string[]] $Action,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')]
            [psobject[]] $ComputerName)
        process {
            $keys = 'Name', 'DisplayName', 'DisplayGroup', 'Enabled', 'Direction', 'Action'
            Invoke-OnHostObject $PSCmdlet $RuleChanges[$MyInvocation.MyCommand.Verb] -By $keys -BuiltIn $BuiltInRules
        }
    }
}

function Set-NetFirewallRule {
    # .SYNOPSIS
    # Changes firewall rules. The rules are stored, but filter nothing.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('ID')] [string[]] $Name, [string[]] $DisplayName,
        [Alias('Group')] [string[]] $DisplayGroup, [ValidateSet('True', 'False')] [string] $Enabled,
        [ValidateSet('Allow', 'Block')] [string] $Action, [string[]] $Profile, [string[]] $LocalPort,
        [string[]] $RemotePort, [string[]] $LocalAddress, [string[]] $RemoteAddress,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        $keys = 'Name', 'DisplayName', 'DisplayGroup'
        if (-not "$Name$DisplayName$DisplayGroup") {
            $reason = 'Give -Name, -DisplayName or -DisplayGroup.'
            return Write-Refusal $PSCmdlet (New-Refusal PSArgument InvalidArgument $reason)
        }
        $changes = Get-GivenValue $PSCmdlet -Except $keys
        if ($Profile) { $changes.Profile = $Profile -join ', ' }
        Invoke-OnHostObject $PSCmdlet {
            param([object] $node, [object] $rule)
            Set-HostObject $node NetFirewallRule $rule.Name $changes
        } -By $keys -BuiltIn $BuiltInRules
    }
}

function New-NetFirewallRule {
    # .SYNOPSIS
    # Creates a firewall rule. The rule is stored, but filters nothing.
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([Parameter(Mandatory)] [string] $DisplayName, [Alias('ID')] [string] $Name = "{$(New-Guid)}", [string] $Group,
        [string] $Description, [ValidateSet('True', 'False')] [string] $Enabled = 'True',
        [Alias('Profile')] [string[]] $Profiles = 'Any',
        [ValidateSet('Inbound', 'Outbound')] [string] $Direction = 'Inbound',
        [ValidateSet('Allow', 'Block')] [string] $Action = 'Allow', [string] $Protocol, [string[]] $LocalPort,
        [string[]] $RemotePort, [string[]] $LocalAddress, [string[]] $RemoteAddress, [string[]] $IcmpType,
        [string[]] $InterfaceAlias, [string] $Program, [string] $Service,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    $rule = [ordered] @{
        DisplayName = $DisplayName; DisplayGroup = $Group; Enabled = $Enabled; Profile = $Profiles -join ', '
        Direction = $Direction; Action = $Action
    }
    $optionalKeys = $PSBoundParameters.Keys -match '^(Description|Protocol|Local|Remote|Icmp|Interface|Program|Service)'
    foreach ($key in $optionalKeys) { $rule[$key] = $PSBoundParameters[$key] }
    New-HostObject $PSCmdlet $Name { $rule }
}

$BuiltInProfiles = foreach ($name in 'Domain', 'Private', 'Public') {
    [ordered] @{
        Name = $name; Enabled = $true; DefaultInboundAction = 'NotConfigured'; DefaultOutboundAction = 'NotConfigured'
    }
}

function Get-NetFirewallProfile {
    # .SYNOPSIS
    # Gets the firewall profiles of a node: Domain, Private and Public.
    [CmdletBinding()]
    param([Alias('Profile')] [string[]] $Name, [switch] $All, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnHostObject $PSCmdlet -BuiltIn $BuiltInProfiles
}

function Set-NetFirewallProfile {
    # .SYNOPSIS
    # Changes firewall profiles. The settings are stored, but filter nothing.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('Profile')] [string[]] $Name, [switch] $All,
        [ValidateSet('True', 'False')] [string] $Enabled,
        [ValidateSet('NotConfigured', 'Allow', 'Block')] [string] $DefaultInboundAction,
        [ValidateSet('NotConfigured', 'Allow', 'Block')] [string] $DefaultOutboundAction,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        $changes = Get-GivenProperty $PSCmdlet @{
            DefaultInboundAction = 'DefaultInboundAction'; DefaultOutboundAction = 'DefaultOutboundAction'
        }
        if ($Enabled) { $changes.Enabled = $Enabled -eq 'True' }
        Invoke-OnHostObject $PSCmdlet {
            param([object] $node, [object] $firewallProfile)
            Set-HostObject $node NetFirewallProfile $firewallProfile.Name $changes
        } -BuiltIn $BuiltInProfiles
    }
}
