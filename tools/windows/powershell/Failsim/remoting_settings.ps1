# The settings of WinRM on a node. They are stored, but the gateway accepts the same logins with any of them.

function Enable-PSRemoting {
    # .SYNOPSIS
    # Only enables the firewall rule of WinRM, because WinRM always runs.
    [CmdletBinding(SupportsShouldProcess)]
    param([switch] $Force, [switch] $SkipNetworkProfileCheck)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (Confirm-Change $PSCmdlet $node) {
            Set-HostObject $node NetFirewallRule WINRM-HTTP-In-TCP @{ Enabled = 'True' }
        }
    }
}

function Enable-WSManCredSSP {
    # .SYNOPSIS
    # Enables CredSSP for the client or server role. The setting is stored, but has no effect.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [ValidateSet('Client', 'Server')] [string] $Role, [string[]] $DelegateComputer,
        [switch] $Force)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (($Role -eq 'Client') -ne [bool] $DelegateComputer) {
            $reason = 'Give -DelegateComputer for the role Client, and only for that.'
            throw (New-Refusal PSArgument InvalidArgument $reason)
        }
        foreach ($target in $DelegateComputer ?? 'any') {
            Set-HostObject $node "CredSSP-$Role".ToLowerInvariant() $target @{ Enabled = $true }
        }
        [pscustomobject] @{ CredSSP = 'true' }
    }
}

function Disable-WSManCredSSP {
    # .SYNOPSIS
    # Removes the stored CredSSP setting of the client or server role.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [ValidateSet('Client', 'Server')] [string] $Role)
    $kind = "CredSSP-$Role".ToLowerInvariant()
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        foreach ($target in Get-HostObject $node $kind) { Remove-HostObject $node $kind $target.Name }
    }
}

# Scripts search these sentences for the word "not" and for their targets.
function Get-WSManCredSSP {
    # .SYNOPSIS
    # Describes the stored CredSSP settings of the client and server roles.
    [CmdletBinding()]
    param()
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $targets = @(Get-HostObject $node credssp-client).ForEach({ "wsman/$($_.Name)" }) -join ','
        $targets ? "The machine is configured to delegate credentials to: $targets" :
            'The machine is not configured to delegate credentials.'
        "This computer is $((Get-HostObject $node credssp-server) ? '' : 'not ')configured to receive credentials."
    }
}
