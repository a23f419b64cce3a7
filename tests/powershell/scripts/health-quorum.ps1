# Votes, and a witness where there is none.
"$((Get-ClusterNode | Measure-Object DynamicWeight -Sum).Sum) votes"
if (-not (Get-ClusterQuorum).QuorumResource) { Set-ClusterQuorum -FileShareWitness '\\files\witness' }
"witness $((Get-ClusterQuorum).QuorumResource.State)"
"witness gone: $($null -eq (Set-ClusterQuorum -NodeMajority).QuorumResource)"

<# prints
3 votes
The witness is simulated: '\\files\witness' is not used.
Cluster QuorumResource
------- --------------
lab     File Share Witness
witness Online
witness gone: True
#>
