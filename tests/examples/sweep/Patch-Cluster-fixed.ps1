# Patches two nodes in turn. A node is resumed whether or not its drain succeeds.
$ErrorActionPreference = 'Stop'
Import-Module FailoverClusters

if (Get-ClusterNode | Where-Object State -NE Up) { throw 'A node is not in service.' }
foreach ($node in 'HV01', 'HV02') {
    try {
        $null = Suspend-ClusterNode $node -Drain -Wait
        "Patching $node"
    }
    finally {
        if ((Get-ClusterNode $node).State -ne 'Up') { $null = Resume-ClusterNode $node }
    }
}
