# The execution policy. It is stored where Windows stores it, but every script may run. On Linux, the cmdlets would
# fail.

$PolicyKey = 'SOFTWARE\Microsoft\PowerShell\1\ShellIds\Microsoft.PowerShell'
$PolicyKeys = @{ LocalMachine = $PolicyKey; CurrentUser = "HKEY_CURRENT_USER\$PolicyKey" }

function Get-ExecutionPolicy {
    # .SYNOPSIS
    # Gets the stored execution policy, which is RemoteSigned by default. The policy is not enforced.
    [CmdletBinding()]
    param([Microsoft.PowerShell.ExecutionPolicyScope] $Scope, [switch] $List)
    $given = @{ Process = $env:PSExecutionPolicyPreference }
    foreach ($one in $PolicyKeys.Keys) { $given[$one] = (Get-OwnValue $PolicyKeys[$one])['ExecutionPolicy'] }
    $given.LocalMachine ??= 'RemoteSigned'
    $scopes = 'MachinePolicy', 'UserPolicy', 'Process', 'CurrentUser', 'LocalMachine'
    $rows = foreach ($one in [Microsoft.PowerShell.ExecutionPolicyScope[]] $scopes) {
        [pscustomobject] @{
            Scope = $one; ExecutionPolicy = [Microsoft.PowerShell.ExecutionPolicy] ($given["$one"] ?? 'Undefined')
        }
    }
    if ($List) { return $rows }
    $found = $rows.Where({ $null -ne $Scope ? $_.Scope -eq $Scope : $_.ExecutionPolicy -ne 'Undefined' })
    $found ? $found[0].ExecutionPolicy : [Microsoft.PowerShell.ExecutionPolicy]::RemoteSigned
}

function Set-ExecutionPolicy {
    # .SYNOPSIS
    # Stores the execution policy of a scope. Every script may still run.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [Microsoft.PowerShell.ExecutionPolicy] $ExecutionPolicy,
        [ValidateSet('Process', 'CurrentUser', 'LocalMachine')] [string] $Scope = 'LocalMachine', [switch] $Force)
    if (-not $PSCmdlet.ShouldProcess($Scope)) { return }
    if ($Scope -eq 'Process') { $env:PSExecutionPolicyPreference = "$ExecutionPolicy" }
    else {
        Invoke-Step $PSCmdlet {
            Set-OwnKey $PolicyKeys[$Scope]
            Set-OwnKey $PolicyKeys[$Scope] ExecutionPolicy "$ExecutionPolicy"
        }
    }
}
