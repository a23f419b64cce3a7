# The rules and profiles of a node's firewall. They filter nothing.

# These rules stand for the ports that are open on a node.
$BuiltInRules = foreach ($line in
    'FailoverClustering-Clussvc-TCP-In|Failover Clusters|Failover Clusters (TCP-In)',
    'FPS-ICMP4-ERQ-In|File and Printer Sharing|File and Printer Sharing (Echo Request - ICMPv4-In)',
    'FPS-SMB-In-TCP|File and Printer Sharing|File and Printer Sharing (SMB-In)',
    'RemoteDesktop-UserMode-In-TCP|Remote Desktop|Remote Desktop - User Mode (TCP-In)',
    'VIRT-MIGL-In-TCP-NoScope|Hyper-V|Hyper-V (MIG-TCP-In)',
    'WINRM-HTTP-In-TCP|Windows Remote Management|Windows Remote Management (HTTP-In)',
    'WMI-WINMGMT-In-TCP|Windows Management Instrumentation (WMI)|Windows Management Instrumentation (WMI-In)') {
    $name, $group, $title = $line.Split('|')
    [ordered] @{ Name = $name; DisplayName = $title; DisplayGroup = $group; Enabled = 'True'; Profile = 'Any'; Direction = 'Inbound'; Action = 'Allow' }
}

foreach ($verb in 'Get', 'Enable', 'Disable', 'Remove') {
    Add-Command "$verb-NetFirewallRule" {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [Alias('ID')] [string[]] $Name, [string[]] $DisplayName, [Alias('Group')] [string[]] $DisplayGroup,
            [string[]] $Enabled, [string[]] $Direction, [string[]] $Action,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
        process {
            $verb, $filters = $MyInvocation.MyCommand.Verb, @{}
            foreach ($property in 'Name', 'DisplayName', 'DisplayGroup', 'Enabled', 'Direction', 'Action') { $filters[$property] = $property }
            Invoke-OnComputer $PSCmdlet {
                foreach ($rule in Select-Matching $PSCmdlet @(Get-HostObject $args[0] NetFirewallRule $BuiltInRules) $filters) {
                    if ($verb -eq 'Get') { $rule }
                    elseif (-not (Confirm-Change $PSCmdlet $rule.DisplayName)) { continue }
                    elseif ($verb -ne 'Remove') { Set-HostObject $args[0] NetFirewallRule $rule.Name @{ Enabled = "$($verb -eq 'Enable')" } }
                    elseif ($rule.Name -notin $BuiltInRules.Name) { Remove-HostObject $args[0] NetFirewallRule $rule.Name }
                    else { throw (New-Lack feature 'removing a built-in firewall rule' "The rule '$($rule.DisplayName)' can only be disabled.") }
                }
            }
        }
    }
}

function New-NetFirewallRule {
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([Parameter(Mandatory)] [string] $DisplayName, [Alias('ID')] [string] $Name = "{$(New-Guid)}", [string] $Group, [string] $Description,
        [ValidateSet('True', 'False')] [string] $Enabled = 'True', [Alias('Profile')] [string[]] $Profiles = 'Any',
        [ValidateSet('Inbound', 'Outbound')] [string] $Direction = 'Inbound', [ValidateSet('Allow', 'Block')] [string] $Action = 'Allow',
        [string] $Protocol, [string[]] $LocalPort, [string[]] $RemotePort, [string[]] $LocalAddress, [string[]] $RemoteAddress, [string[]] $IcmpType,
        [string[]] $InterfaceAlias, [string] $Program, [string] $Service, [Alias('CimSession')] [psobject[]] $ComputerName)
    $rule = [ordered] @{ DisplayName = $DisplayName; DisplayGroup = $Group; Enabled = $Enabled; Profile = $Profiles -join ', '; Direction = $Direction; Action = $Action }
    foreach ($key in $PSBoundParameters.Keys -match '^(Description|Protocol|Local|Remote|Icmp|Interface|Program|Service)') { $rule[$key] = $PSBoundParameters[$key] }
    New-HostObject $PSCmdlet $Name { $rule }
}

function Select-FirewallProfile([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node) {
    $builtIn = foreach ($name in 'Domain', 'Private', 'Public') {
        [ordered] @{ Name = $name; Enabled = $true; DefaultInboundAction = 'NotConfigured'; DefaultOutboundAction = 'NotConfigured' }
    }
    Select-Matching $Cmdlet @(Get-HostObject $Node NetFirewallProfile $builtIn) @{ Name = 'Name' }
}

function Get-NetFirewallProfile {
    [CmdletBinding()]
    param([Alias('Profile')] [string[]] $Name, [switch] $All, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet { Select-FirewallProfile $PSCmdlet $args[0] }
}

function Set-NetFirewallProfile {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('Profile')] [string[]] $Name, [switch] $All, [ValidateSet('True', 'False')] [string] $Enabled,
        [ValidateSet('NotConfigured', 'Allow', 'Block')] [string] $DefaultInboundAction, [ValidateSet('NotConfigured', 'Allow', 'Block')] [string] $DefaultOutboundAction,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        $changes = Get-GivenProperty $PSCmdlet @{ DefaultInboundAction = 'DefaultInboundAction'; DefaultOutboundAction = 'DefaultOutboundAction' }
        if ($Enabled) { $changes.Enabled = $Enabled -eq 'True' }
        Invoke-OnComputer $PSCmdlet {
            foreach ($one in Select-FirewallProfile $PSCmdlet $args[0]) {
                if (Confirm-Change $PSCmdlet $one.Name) { Set-HostObject $args[0] NetFirewallProfile $one.Name $changes }
            }
        }
    }
}
