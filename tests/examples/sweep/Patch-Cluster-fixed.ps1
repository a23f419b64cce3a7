# A patch night: drains, updates, restarts and resumes each node in turn. After an error, the node stays paused.
$ErrorActionPreference = 'Stop'

function Wait-Until([string] $What, [scriptblock] $Condition) {
    $deadline = (Get-Date).AddMinutes(15)
    while (-not (& $Condition)) {
        if ((Get-Date) -gt $deadline) { throw "Timed out while waiting for $What." }
        Start-Sleep -Seconds 15
    }
}

function Assert-Up([string[]] $Name) {
    $absent = Get-ClusterNode -Name $Name | Where-Object State -NE Up
    if ($absent) { throw "These nodes are not Up: $absent" }
}

$nodes = @((Get-ClusterNode).Name | Sort-Object)
foreach ($node in $nodes) {
    Assert-Up $nodes
    $null = Suspend-ClusterNode $node -Drain
    Wait-Until "the drain of $node" { (Get-ClusterNode $node).DrainStatus -ne 'InProgress' }
    if ((Get-ClusterNode $node).DrainStatus -ne 'Completed') { throw "$node was not drained." }

    Invoke-Command -ComputerName $node { Update-MpSignature }
    Assert-Up ($nodes -ne $node)
    Restart-Computer $node -Force
    Wait-Until "$node to leave" { (Get-ClusterNode $node).State -eq 'Down' }
    Wait-Until "$node to join" { (Get-ClusterNode $node).State -eq 'Paused' }

    $null = Resume-ClusterNode $node
    "$node is patched."
}
