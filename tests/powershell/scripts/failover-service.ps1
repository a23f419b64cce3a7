# The cluster service is stopped and started through a session.
$session = New-PSSession -ComputerName node-3
Invoke-Command -Session $session { $service = Get-Service ClusSvc; $service | Stop-Service -Force }
"$((Get-Service ClusSvc -ComputerName (Get-ClusterNode)).Status)"
Invoke-Command -Session $session { Start-Service $service.Name }
Remove-PSSession $session
# The service runs before its node has joined.
while ((Get-ClusterNode node-3).State -ne 'Up') { Start-Sleep -Milliseconds 200 }
"$((Get-ClusterNode).State)"

<# prints
Running Running Stopped
Up Up Up
#>
