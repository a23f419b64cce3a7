"""Who gets in, what he may do, what a script can reach, and what is told of what is missing."""
import json
import os
import stat
import sys

import pytest
import requests
import winrm

from lab import CLUSTER, HYPERV, TRANSFER, Lab, envelope, selectors, texts


def test_the_passwords_are_for_the_owner_alone(shared_lab):
    assert stat.S_IMODE(os.stat(shared_lab.directory / "winrm.json").st_mode) == 0o600
    assert shared_lab.endpoint.startswith("http://127.0.0.1:")
    for login in None, ("reader", shared_lab.password), (shared_lab.user, ""):
        answer = requests.post(shared_lab.endpoint, data=envelope(TRANSFER + "Get", CLUSTER + "Cluster"), auth=login)
        assert (answer.status_code, answer.content) == (401, b"")
        assert "soap" not in answer.headers["Content-Type"]


def test_ntlm(shared_lab):
    """python3-winrm: NTLM with sealed messages"""
    done = shared_lab.run(sys.executable, "-c", f"""if True:
        import winrm
        for user in "Administrator", ".\\\\Administrator":
            session = winrm.Session({shared_lab.endpoint!r}, auth=(user, {shared_lab.password!r}), transport="ntlm",
                                    message_encryption="always")
            print(b"Up" in session.run_cmd("Get-ClusterNode node-2").std_out.split())""", environment=with_md4(shared_lab))
    assert done.stdout == "True\n" * 2, done.stderr


@pytest.mark.parametrize("user", [r"node-2\reader", r"NODE-2\READER", r"failsim.test\reader", "reader@failsim.test"])
def test_ntlm_takes_any_spelling_of_an_account_but_only_its_password(shared_lab, user):
    assert ntlm_status(shared_lab, user, shared_lab.login("read")[1]) == "200"
    assert ntlm_status(shared_lab, user, shared_lab.password) == "401"


def ntlm_status(lab, user, password):
    return lab.run("curl", "-s", "--ntlm", "-u", f"{user}:{password}", "-w", "%{http_code}",
                   "-d", envelope(TRANSFER + "Get", CLUSTER + "Cluster"), lab.endpoint).stdout[-3:]


def with_md4(lab):
    """The NTLM of Python takes MD4 from OpenSSL, which has it among its legacy algorithms."""
    settings = lab.home / "openssl.cnf"
    settings.write_text("openssl_conf = all\n[all]\nproviders = providers\n[providers]\ndefault = on\nlegacy = on\n"
                        "[on]\nactivate = 1\n")
    return {"OPENSSL_CONF": str(settings)}


def test_roles(lab):
    def call(role, resource, method, name, body=""):
        return lab.soap(f"{resource}/{method}", resource, f"<p:In>{body}</p:In>", selectors(Name=name), role=role)

    group = lab.soap(TRANSFER + "Get", CLUSTER + "ResourceGroup", "", selectors(Name="web"), role="read")
    assert texts(group, "OwnerNode") == ["node-1"]
    assert "w:AccessDenied" in texts(call("read", CLUSTER + "Node", "Pause", "node-2"), "Value")
    off = call("read", HYPERV + "ComputerSystem", "RequestStateChange", lab.vm()["vm_id"],
               "<p:RequestedState>3</p:RequestedState>")
    assert texts(off, "ReturnValue") == ["32769"]
    assert texts(call("operate", CLUSTER + "Node", "Pause", "node-2"), "Value") == []
    assert "w:AccessDenied" in texts(call("operate", CLUSTER + "Resource", "FailResource", "Virtual Machine web"), "Value")
    assert lab.vm()["state"]["name"] == "Running"


def test_a_shell_is_of_one_account(shared_lab):
    protocol = shared_lab.session().protocol
    shell = protocol.open_shell()
    with pytest.raises(winrm.exceptions.WinRMError, match="That shell is closed"):
        shared_lab.session("read").protocol.run_command(shell, "hostname")
    protocol.close_shell(shell)


def test_a_script_has_its_role_and_its_disk(lab, powershell):
    lab.script("Set-Content mine.txt secret")
    told = lab.script("""Test-Path mine.txt; (Get-VM web).State
                         try { Stop-VM web -TurnOff -ErrorAction Stop } catch { $_.Exception.Message }""", role="read")
    assert told == ["False", "Running",
                    f"'web' failed to change state. (Virtual machine ID {lab.vm()['vm_id'].upper()})",
                    "Access is denied: reader may not operate the cluster. (0x80070005)"]


# The disk is filled last, because Get-ChildItem may have to write the files of the VMs' disks.
def test_a_script_sees_nothing_of_the_machine(lab, powershell):
    told = json.loads("".join(lab.script(f"""
        function Test-Failure($block) {{ try {{ $null = & $block; $false }} catch {{ $true }} }}
        @{{
            files = @('{lab.directory}/token', '{lab.home}', '/usr/bin/sh', '/home', '/root' | Where-Object {{ [IO.Path]::Exists($_) }})
            processes = @(Get-Process | ForEach-Object Name | Sort-Object -Unique)
            interfaces = @(Get-Content /proc/net/dev | Select-String '^ *(eth|en|wl|veth)')
            gateway = Test-Failure {{ [Net.Sockets.TcpClient]::new('127.0.0.1', {lab.port}) }}
            modules = Test-Failure {{ [IO.File]::WriteAllText('/failsim/x', '') }}
            variables = @(Get-ChildItem env: | Where-Object Value -match '{lab.home.name}|{lab.password}')
            disk = Test-Failure {{ 1..30 | ForEach-Object {{ [IO.File]::WriteAllBytes("/disk/big$_", [byte[]]::new(10MB)) }} }}
        }} | ConvertTo-Json
        Remove-Item /disk/big*""")))
    assert set(told.pop("processes")) <= {"bwrap", "dotnet", "pwsh"}
    assert told == {"files": [], "interfaces": [], "gateway": True, "modules": True, "disk": True, "variables": []}


@pytest.mark.deep
def test_a_script_that_takes_too_much_memory_is_ended(tmp_path, powershell):
    with Lab(tmp_path, "--nodes", "1", "--sandbox-memory", "1GiB") as lab:
        answer = lab.session().run_cmd("powershell -c", ["""
            $bytes = [byte[]]::new(50MB); $native = [Runtime.InteropServices.Marshal]
            1..25 | ForEach-Object { $native::Copy($bytes, 0, $native::AllocHGlobal(50MB), 50MB) }; while ($true) {}"""])
        assert answer.status_code == 1
        assert answer.std_err.startswith(b"PowerShell was terminated. It used more than 1 GiB of memory.")
        assert lab.script("'again'") == ["again"]


def test_a_sandbox_that_cannot_start_is_reported(tmp_path, powershell, monkeypatch):
    (tmp_path / "bwrap").write_text("#!/bin/sh\necho 'bwrap: no proc' >&2; exit 1\n")
    (tmp_path / "bwrap").chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    with Lab(tmp_path, "--nodes", "1") as lab:
        assert "(bwrap: no proc). The sandbox needs bubblewrap 0.8" in lab.access["no_scripts"]
        assert "node-1" in "".join(lab.script("Get-ClusterNode"))


def test_the_certificate_has_every_name_of_the_inventory(tmp_path):
    with Lab(tmp_path, "--nodes", "hv01.corp.example,hv_02", powershell=False) as lab:
        lines = lab.run("failsim", "--dir", lab.directory, "inventory").stdout.splitlines()
        names = [name for line in lines for name in line.split()[1:]]
        assert len(names) == 6
        for name in names:
            checked = lab.run("openssl", "x509", "-in", lab.access["certificate"], "-noout", "-checkhost", name)
            assert "does match" in checked.stdout


def test_coverage(lab, powershell):
    assert lab.script("$null = Get-VM; Get-StorageTier; try { Get-ADUser x } catch { 'went on' }") == ["went on"]
    lab.soap(TRANSFER + "Get", CLUSTER + "Tape")
    rows = {(row["kind"], row["name"], row["is_there"]) for row in lab.failsim("coverage")}
    assert rows == {("cmdlet", "Get-VM", True), ("cmdlet", "Get-ADUser", False),
                    ("cmdlet", "Get-StorageTier", True), ("empty", "Get-StorageTier", True),
                    ("class", "root/mscluster/MSCluster_Tape", False)}
    (lab.directory / "strict").touch()  # as `up --strict` does, which the next test starts
    try:
        answer = lab.session().run_cmd('powershell "try { Get-ADUser x } catch {}"')
    finally:
        (lab.directory / "strict").unlink()
    assert answer.status_code == 1 and b"does not simulate the cmdlet Get-ADUser" in answer.std_err


def test_without_powershell(tmp_path):
    """python3-winrm: single cmdlets where PowerShell is missing, over TLS"""
    with Lab(tmp_path, "--strict", powershell=False, listen="0.0.0.0:0") as lab:
        assert lab.endpoint.startswith("https://")
        lab.endpoint = f"https://127.0.0.1:{lab.port}/wsman"
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("REQUESTS_CA_BUNDLE", lab.access["certificate"])
            lab.failsim("vm", "create", "my web", "--memory", "16MiB", "--owner", "node-1", "--start")
            moved = lab.script("Move-ClusterVirtualMachineRole -Name 'my web' -Node node-2")
            assert [line.split() for line in moved if line][::2] == [["Name", "OwnerNode", "State"],
                                                                     ["my", "web", "node-2", "Online"]]
            assert lab.script("Save-VM 'my web'") == []
            assert json.loads(lab.script("Get-VM | ConvertTo-Json")[0]) == {
                "Name": "my web", "State": 6, "ComputerName": "node-2"}
            answer = lab.session().run_cmd('powershell "Get-VM | Where-Object State -eq Off"')
            assert answer.status_code == 1 and b"failsim powershell install" in answer.std_err
            loud = lab.soap(TRANSFER + "Get", CLUSTER + "Node", header=selectors(Colour="red"))
            assert "this cluster runs in strict mode" in texts(loud, "Text")[0]
        assert lab.try_failsim("coverage").returncode != 0


def test_a_key_of_another_type_than_the_certificate_is_refused(tmp_path):
    with Lab(tmp_path, "--nodes", "1", powershell=False, backend=[]) as lab:  # A virtual cluster keeps no key.
        lab.failsim("down")
        assert lab.run("openssl", "genrsa", "-out", lab.directory / "certificate-key.pem", "2048").returncode == 0
        refused = lab.try_failsim("up", "--detach", "--winrm", "0")
        assert refused.returncode != 0 and "not the key of certificate.pem" in refused.stdout + refused.stderr


def test_an_offer_of_http_2_is_not_taken_for_a_websocket(shared_lab):
    token = (shared_lab.directory / "token").read_text().strip()
    answer = requests.get(f"http://{shared_lab.failsim('node', 'list')[0]['address']}:7080/v1/stream", timeout=120,
                          headers={"Authorization": "Bearer " + token, "Connection": "Upgrade", "Upgrade": "h2c"})
    assert answer.status_code == 200
