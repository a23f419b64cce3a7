"""Debian's sshd, set up as docs/how-to/ssh.md says."""
import getpass
import json
import os
import shlex
import shutil
import subprocess

import pytest

from lab import encoded

PORT = 2222


@pytest.fixture(scope="module")
def sshd(shared_lab):
    """The options with which ssh reaches it."""
    if not os.path.exists("/usr/sbin/sshd"):
        pytest.skip("Debian's openssh-server is not installed.")
    lab, home = shared_lab, shared_lab.home
    for key in "host-key", "key":
        assert lab.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", home / key).returncode == 0
    forced = shlex.join(["env", "PATH=" + lab.environment["PATH"], shutil.which("failsim"),
                         "--dir", str(lab.directory), "ssh-command", "--role", "operate"])
    (home / "authorized").write_text(f'restrict,command="{forced}" ' + (home / "key.pub").read_text())
    (home / "sshd_config").write_text(f"""
        ListenAddress {lab.address}:{PORT}
        HostKey "{home}/host-key"
        AuthorizedKeysFile "{home}/authorized"
        AuthenticationMethods publickey
        PidFile none
        StrictModes no
        Subsystem powershell pwsh -sshs
        """)
    if os.geteuid() == 0:
        os.makedirs("/run/sshd", exist_ok=True)  # which its service makes otherwise
    with subprocess.Popen(["/usr/sbin/sshd", "-D", "-e", "-f", home / "sshd_config"], stderr=subprocess.PIPE) as server:
        try:
            assert any(b"Server listening" in line for line in server.stderr)
            yield {"Port": PORT, "User": getpass.getuser(), "IdentityFile": f"{home}/key", "LogLevel": "ERROR",
                   "StrictHostKeyChecking": "no", "UserKnownHostsFile": "/dev/null", "BatchMode": "yes"}
        finally:
            server.terminate()


def words_of(options):
    return ["-F", "none"] + [f"-o{key}={value}" for key, value in options.items()]


def test_ssh(lab, sshd, powershell):
    """ssh: a plain command, with its input and exit code"""
    done = lab.run("ssh", *words_of(sshd), lab.address,
                   'powershell -NoProfile -Command "$input | Get-VM | ForEach-Object State; exit 5"', input="web\n")
    assert (done.returncode, done.stdout, done.stderr) == (5, "Running\n", "")


def test_a_key_without_a_role_may_only_read(lab, powershell):
    """ssh: a forced command without --role changes nothing"""
    def serve(command):
        return lab.run("failsim", "--dir", lab.directory, "ssh-command", input="",
                       environment={"SSH_ORIGINAL_COMMAND": f'powershell -NoProfile -Command "{command}"'})

    assert serve("(Get-ClusterNode).Count").stdout == "3\n"
    for change in "Suspend-ClusterNode node-3", "Remove-ClusterNode node-3 -Force":
        assert "denied" in serve(change).stderr.lower()
    assert [node["state"]["name"] for node in lab.failsim("node", "list")] == ["Up"] * 3


def test_ansible(lab, sshd, powershell):
    """ansible-core: raw over SSH migrates a VM"""
    variables = {"ansible_shell_type": "powershell", "ansible_ssh_args": shlex.join(words_of(sshd))}
    done = lab.run("/usr/bin/ansible", "all", "-i", lab.address + ",", "-e", json.dumps(variables),
                   "-m", "raw", "-a", "Move-ClusterVirtualMachineRole web -Node node-3")
    assert done.returncode == 0, done.stdout + done.stderr
    assert lab.vm()["owner_node"] == "node-3"


def test_remoting(lab, sshd, powershell):
    """PowerShell: Invoke-Command -HostName returns objects, from inside the sandbox"""
    options = "; ".join(f"{key} = '{value}'" for key, value in sshd.items())
    done = lab.run(powershell, "-NoProfile", "-OutputFormat", "Text", "-EncodedCommand", encoded(f"""
        $sees, $nodes = Invoke-Command -HostName {lab.address} -Options @{{ {options} }} {{
            Test-Path '{lab.directory}'; Get-ClusterNode
        }}
        "$($nodes.Name) $($nodes[0].State.Value) $sees" """))
    assert (done.stdout, done.stderr) == ("node-1 node-2 node-3 Up False\n", "")
