#!powershell
#AnsibleRequires -CSharpUtil Ansible.Basic
$module = [Ansible.Basic.AnsibleModule]::Create($args, @{ options = @{} })
$module.Result.state = "$((Suspend-ClusterNode -Drain -Wait).State)"
$module.Result.changed = $true
$module.ExitJson()
