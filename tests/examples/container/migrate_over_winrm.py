"""Live-migrates the VM "web" over WinRM, in a container of the image failsim:winrm.

Needs pywinrm, and the cluster's winrm.json and certificate.pem in the current directory.
"""
import json
from pathlib import Path

import winrm

access = json.loads(Path("winrm.json").read_text())
session = winrm.Session("https://localhost:5986/wsman", auth=(access["user"], access["password"]),
                        transport="ntlm", ca_trust_path="certificate.pem")

script = "$null = Move-ClusterVirtualMachineRole web -Node node-2; (Get-ClusterGroup web).OwnerNode.Name"
result = session.run_cmd(f'powershell -Command "{script}"')
assert result.status_code == 0, result.std_err
assert result.std_out.strip() == b"node-2", result.std_out
print("web runs on node-2")
