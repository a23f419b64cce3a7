# The settings of WinRM on a node. They are stored, but the gateway accepts the same logins with any of them.

# WinRM always runs, so what is left is its firewall rule.
function Enable-PSRemoting {
    [CmdletBinding(SupportsShouldProcess)]
    param([switch] $Force, [switch] $SkipNetworkProfileCheck)
    Invoke-OnComputer $PSCmdlet { if (Confirm-Change $PSCmdlet $args[0]) { Set-HostObject $args[0] NetFirewallRule WINRM-HTTP-In-TCP @{ Enabled = 'True' } } }
}

function Enable-WSManCredSSP {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [ValidateSet('Client', 'Server')] [string] $Role, [string[]] $DelegateComputer, [switch] $Force)
    Invoke-OnComputer $PSCmdlet {
        if (($Role -eq 'Client') -ne [bool] $DelegateComputer) { throw (New-Refusal PSArgument InvalidArgument 'Give -DelegateComputer for the role Client, and only for that.') }
        foreach ($target in $DelegateComputer ?? 'any') { Set-HostObject $args[0] "CredSSP-$Role".ToLowerInvariant() $target @{ Enabled = $true } }
        [pscustomobject] @{ CredSSP = 'true' }
    }
}

function Disable-WSManCredSSP {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [ValidateSet('Client', 'Server')] [string] $Role)
    $kind = "CredSSP-$Role".ToLowerInvariant()
    Invoke-OnComputer $PSCmdlet { foreach ($target in Get-HostObject $args[0] $kind) { Remove-HostObject $args[0] $kind $target.Name } }
}

# Scripts search these sentences for the word "not" and for their targets.
function Get-WSManCredSSP {
    [CmdletBinding()]
    param()
    Invoke-OnComputer $PSCmdlet {
        $targets = @(Get-HostObject $args[0] credssp-client).ForEach({ "wsman/$($_.Name)" }) -join ','
        $targets ? "The machine is configured to delegate credentials to: $targets" : 'The machine is not configured to delegate credentials.'
        "This computer is $((Get-HostObject $args[0] credssp-server) ? '' : 'not ')configured to receive credentials."
    }
}
