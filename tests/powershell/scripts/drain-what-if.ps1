# A dry run changes nothing.
function Clear-Node {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name)
    Get-VM -ComputerName $Name | Stop-VM -Force
    Suspend-ClusterNode $Name -Drain -Wait
}
Clear-Node node-1 -WhatIf
"$((Get-ClusterNode node-1).State): $((Get-VM).State)"

<# prints
Up: Running Running
#>
