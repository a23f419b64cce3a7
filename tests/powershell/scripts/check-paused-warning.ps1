# A paused node is a warning.
Suspend-ClusterNode node-2 | Out-Null
foreach ($node in Get-ClusterNode) {
    switch ($node.State) {
        'Down' { "CRITICAL: $node"; exit 2 }
        'Paused' { "WARNING: $node is paused ($($node.State.value__)), drain $($node.DrainStatus)"; exit 1 }
    }
}

<# prints
WARNING: node-2 is paused (2), drain NotInitiated
exit 1
#>
