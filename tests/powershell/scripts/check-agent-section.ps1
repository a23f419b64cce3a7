# Fields with a separator, for an agent.
'<<<cluster_resources:sep(124)>>>'
get-clusternode node-2 | get-clusterresource |
    foreach { $_.Name, $_.OwnerGroup, $_.ResourceType.Name, [int] $_.State -join '|' }

<# prints
<<<cluster_resources:sep(124)>>>
disk|shop|Generic Application|2
site|shop|Generic Application|2
#>
