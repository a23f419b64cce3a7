# Every node is asked for its own VMs.
$wanted = @{ State = 'Running' }
Invoke-Command -ComputerName (Get-ClusterNode).Name -ArgumentList 'runs' -ScriptBlock {
    param([string] $Word)
    [pscustomobject] @{
        Text = "$env:COMPUTERNAME $Word $(@(Get-VM | Where-Object State -eq $using:wanted.State).Count)"
    }
} | ForEach-Object { "$($_.PSComputerName) to ${env:COMPUTERNAME}: $($_.Text)" }

<# prints
node-1 to node-1: node-1 runs 2
node-2 to node-1: node-2 runs 0
node-3 to node-1: node-3 runs 0
#>
