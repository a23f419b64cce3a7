# The settings of WinRM on a node. They are stored, but the gateway accepts the same logins with any of them.

function Enable-PSRemoting {
    # .SYNOPSIS
    # Only enables the firewall rule of WinRM, because WinRM always runs.
    [CmdletBinding(SupportsShouldProcess)]
    param([switch] $Force, [switch] $SkipNetworkProfileCheck)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (Confirm-Change $PSCmdlet $node) {
            Set-Record $node NetFirewallRule WINRM-HTTP-In-TCP @{ Enabled = 'True' }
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
            Set-Record $node CredSSP "$($Role.ToLowerInvariant())/$target"
        }
        [pscustomobject] @{ CredSSP = 'true' }
    }
}

function Disable-WSManCredSSP {
    # .SYNOPSIS
    # Removes the stored CredSSP setting of the client or server role.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [ValidateSet('Client', 'Server')] [string] $Role)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        Remove-Record $node CredSSP @(Get-Record $node CredSSP -Prefix "$Role/").ForEach({ $_.key })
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
        $targets = @(Get-RecordName $node CredSSP client/).ForEach({ "wsman/$_" }) -join ','
        $targets ? "The machine is configured to delegate credentials to: $targets" :
            'The machine is not configured to delegate credentials.'
        "This computer is $((Get-RecordName $node CredSSP server/) ? '' : 'not ')configured to receive credentials."
    }
}
