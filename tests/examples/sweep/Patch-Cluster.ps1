# Patches two nodes in turn. Bug: after a failed drain, the node is not resumed.
$ErrorActionPreference = 'Stop'
Import-Module FailoverClusters

if (Get-ClusterNode | Where-Object State -NE Up) { throw 'A node is not in service.' }
foreach ($node in 'HV01', 'HV02') {
    try { $null = Suspend-ClusterNode $node -Drain -Wait }
    catch {
        Write-Warning "Skipping ${node}: $_"
        continue
    }
    "Patching $node"
    $null = Resume-ClusterNode $node
}
