# Restarts every node in turn, without interrupting a VM. After an error, the node stays paused for the operator.
$ErrorActionPreference = 'Stop'  # check: errors

function Wait-Until([string] $What, [scriptblock] $Condition) {
    $deadline = (Get-Date).AddMinutes(15)
    while (-not (& $Condition)) {
        if ((Get-Date) -gt $deadline) { throw "Timed out while waiting for $What." }  # check: deadline
        Start-Sleep -Seconds 15
    }
}

# The cluster needs some time to notice that a node has died, so the node must answer a ping, too.
function Assert-Up([string[]] $Name) {
    foreach ($node in Get-ClusterNode -Name $Name) {
        if ($node.State -ne 'Up') { throw "$node is $($node.State)." }  # check: node-state
        if (-not (Test-Connection $node.Name -Count 1 -Quiet)) { throw "$node does not answer." }  # check: ping
    }
}

$names = @((Get-ClusterNode).Name | Sort-Object)
foreach ($name in $names) {
    Assert-Up $names  # check: all-up

    "Draining $name"
    $null = Suspend-ClusterNode $name -Drain
    Wait-Until "the drain of $name" { (Get-ClusterNode $name).DrainStatus -ne 'InProgress' }  # wait: drain
    if ((Get-ClusterNode $name).DrainStatus -ne 'Completed') { throw "$name was not drained." }  # check: drained

    "Restarting $name"
    Assert-Up ($names -ne $name)  # check: others-up
    Restart-Computer $name -Force
    Wait-Until "$name to leave" { (Get-ClusterNode $name).State -eq 'Down' }  # wait: down
    Wait-Until "$name to join" { (Get-ClusterNode $name).State -eq 'Paused' }  # wait: joined

    $null = Resume-ClusterNode $name  # clean-up: resume
}
'All nodes were restarted.'
