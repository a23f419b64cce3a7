# The execution policy. It is stored where Windows stores it, but every script may run. On Linux, the cmdlets would
# fail.

$PolicyKey = 'SOFTWARE\Microsoft\PowerShell\1\ShellIds\Microsoft.PowerShell'
$PolicyValues = @{ LocalMachine = 'ExecutionPolicy'; CurrentUser = 'UserExecutionPolicy' }

function Get-ExecutionPolicy {
    # .SYNOPSIS
    # Gets the stored execution policy, which is RemoteSigned by default. The policy is not enforced.
    [CmdletBinding()]
    param([Microsoft.PowerShell.ExecutionPolicyScope] $Scope, [switch] $List)
    $stored = (Read-OwnKey)[$PolicyKey] ?? @{}
    $given = @{
        Process = $env:PSExecutionPolicyPreference; CurrentUser = $stored[$PolicyValues.CurrentUser]
        LocalMachine = $stored[$PolicyValues.LocalMachine] ?? 'RemoteSigned'
    }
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
        Edit-OwnKey {
            param([Collections.IDictionary] $own)
            ($own[$PolicyKey] ??= [ordered] @{})[$PolicyValues[$Scope]] = "$ExecutionPolicy"
        }
    }
}
