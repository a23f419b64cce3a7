# Who may manage the cluster. The rights of the gateway's accounts are fixed, and no other account can log in.

$GatewayRights = [ordered] @{ Administrator = 'Full'; operator = 'Full'; reader = 'Read' }

function Get-ClusterAccess {
    # .SYNOPSIS
    # Gets the accounts in the cluster's access list with their rights, including the fixed accounts of the gateway.
    [CmdletBinding()]
    param([string[]] $User = '*', [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            $entries = @($GatewayRights.Keys.ForEach({ "$_=$($GatewayRights[$_])" })) +
                (Get-Setting $whole AccessList)
            $accounts = $entries.ForEach({ @{ Name = $_ -replace '=\w*$'; Rights = $_ -replace '^.*=' } })
            foreach ($name in $User) {
                $missing = New-Refusal ClusterObjectNotFound ObjectNotFound "There is no account '$name'."
                foreach ($account in Select-Named $accounts $name $missing) {
                    $type, $rights = $account.Rights -eq 'Deny' ? ('Deny', 'Full') : ('Allow', $account.Rights)
                    [pscustomobject] @{
                        PSTypeName        = 'Failsim.ClusterAccessRule'
                        IdentityReference = $account.Name
                        AccessControlType = $type
                        ClusterRights     = $rights
                    }
                }
            }
        }
    }
}

# Empty $Rights remove the entries.
function Set-Access([Management.Automation.PSCmdlet] $Cmdlet, [string[]] $Users, [string] $Rights) {
    Invoke-OnCluster $Cmdlet Cluster -Unnamed All {
        param([object] $whole)
        if (-not (Confirm-Change $Cmdlet "$Users")) { return }
        Update-ListProperty (Get-Origin $whole).Connection cluster AccessList {
            param([string[]] $entries)
            foreach ($user in $Users) {
                if ($GatewayRights[$user -replace '^.*\\']) {
                    throw (New-Lack feature 'rights of the gateway' "The rights of '$user' are fixed.")
                }
                $others = @($entries.Where({ ($_ -replace '=\w*$') -ne $user }))
                if (-not $Rights -and $others.Count -eq $entries.Count) {
                    throw (New-Refusal ClusterObjectNotFound ObjectNotFound "There is no account '$user'.")
                }
                $entries = $others + @(if ($Rights) { "$user=$Rights" })
            }
            $entries
        }
    }
}

function Grant-ClusterAccess {
    # .SYNOPSIS
    # Gives accounts full or read-only rights in the cluster's access list. The entry is stored, but only the gateway's
    # fixed accounts can log in.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0)] [string[]] $User,
        [Parameter(Mandatory, ParameterSetName = 'Full')] [switch] $Full,
        [Parameter(Mandatory, ParameterSetName = 'Read')] [switch] $ReadOnly,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Set-Access $PSCmdlet $User $PSCmdlet.ParameterSetName }
}

foreach ($command in 'Block-ClusterAccess', 'Remove-ClusterAccess') {
    Add-Command $command {
        # .SYNOPSIS
        # Marks accounts as denied in the cluster's access list (Block), or removes their entries (Remove). The rights
        # of the gateway's accounts cannot change.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory)] [string[]] $User, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
            [string] $Cluster)
        process { Set-Access $PSCmdlet $User ($MyInvocation.MyCommand.Verb -eq 'Block' ? 'Deny' : '') }
    }
}
