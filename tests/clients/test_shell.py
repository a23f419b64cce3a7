"""Commands over WinRS, as the clients wrap them."""
import base64
import json
import pathlib

import pytest
import winrm

from lab import SHELL, encoded, eventually, selectors

pytestmark = pytest.mark.usefixtures("powershell")


def test_pywinrm_script(lab):
    """python3-winrm: run_ps reads the cluster, and migrates a VM"""
    answer = lab.session().run_ps("Get-ClusterNode | Select-Object Name, State | ConvertTo-Json")
    assert json.loads(answer.std_out) == [{"Name": f"node-{n}", "State": 0} for n in (1, 2, 3)]
    assert lab.script("(Move-ClusterVirtualMachineRole web -Node node-2).OwnerNode.Name") == ["node-2"]
    assert lab.vm()["owner_node"] == "node-2"


def test_pywinrm_command(lab):
    """python3-winrm: run_cmd with a cmdlet, and with a command of cmd"""
    answer = lab.session().run_cmd("Get-ClusterGroup", ["-Name", "web"])
    assert answer.std_out.split()[-3:] == [b"web", b"node-1", b"Online"]
    assert lab.session().run_cmd("hostname").std_out == b"node-1\r\n"


def test_pywinrm_errors(lab):
    """python3-winrm: exit codes, errors in CLIXML, code page 437"""
    session = lab.session()
    assert session.run_ps("exit 3").status_code == 3
    failed = session.run_cmd("powershell -enc " + encoded("Get-VM nobody"))
    assert (failed.status_code, failed.std_out) == (1, b"")
    assert failed.std_err.startswith(b"#< CLIXML\r\n<Objs")
    assert b"Hyper-V was unable to find a virtual machine with name" in failed.std_err
    assert session.run_ps("'Büro 東'").std_out == b"B\x81ro ?\r\n"


def test_pywinrm_waits_and_takes_much(lab):
    """python3-winrm: a command that outlasts the timeout, and writes megabytes"""
    session = lab.session(operation_timeout_sec=1, read_timeout_sec=60)
    answer = session.run_ps("Start-Sleep -Milliseconds 1200; 1..300 | ForEach-Object { 'x' * 9998 }")
    assert (answer.status_code, answer.std_out) == (0, (b"x" * 9998 + b"\r\n") * 300)


def test_a_command_is_ended_by_its_client(lab):
    protocol = lab.session().protocol
    shell = protocol.open_shell()
    command = protocol.run_command(shell, "powershell -c \"'begun'; while ($true) {}\"")
    assert protocol._raw_get_command_output(shell, command)[0] == b"begun\r\n"
    protocol.cleanup_command(shell, command)
    protocol.close_shell(shell)
    with pytest.raises(winrm.exceptions.WinRMError, match="That shell is closed"):
        protocol.run_command(shell, "hostname")
    assert lab.script("1 + 1") == ["2"]


def test_a_script_outlives_the_cluster_service_of_its_node(lab):
    told = lab.script("""$null = Stop-ClusterNode node-1; (Get-ClusterGroup web -Cluster node-2).OwnerNode -eq 'node-1'
                         $node = Start-ClusterNode node-1
                         while ($node.State -eq 'Joining') { $node = Get-ClusterNode node-1 }
                         $node.State""")
    assert told == ["False", "Up"]


def test_a_script_stops_and_starts_the_cluster(lab):
    result = lab.session().run_ps("Stop-Cluster -Force; (Get-Service ClusSvc).Status; (Start-Cluster | Get-ClusterNode).State")
    assert result.std_out.split() == [b"Stopped", b"Up", b"Up", b"Up"], result.std_err
    eventually(lambda: lab.failsim("vm", "show", "web")["state"]["name"] == "Running")


def test_an_upload_is_run(lab):
    """python3-winrm: a script uploaded with echo, and run as a file"""
    session = lab.session()
    text = base64.b64encode(b"(Get-VM web).Name; exit 4").decode()
    assert session.run_cmd(f'echo {text} >> "%TEMP%\\upload.tmp"').status_code == 0
    lab.script("""$bytes = [Convert]::FromBase64String((Get-Content "$env:TEMP\\upload.tmp").Trim())
                  Set-Content "$env:TEMP\\upload.ps1" $bytes -AsByteStream""")
    answer = session.run_cmd('powershell -NoProfile -ExecutionPolicy Bypass "& $env:TEMP\\upload.ps1; exit $LastExitCode"')
    assert (answer.status_code, answer.std_out, answer.std_err) == (4, b"web\r\n", b"")


def test_go(lab):
    """masterzen/winrm (Go): Basic and NTLM, UTF-8, a script on standard input"""
    source = pathlib.Path(__file__).parent / "go" / "main.go"
    go = {"GO111MODULE": "off", "GOPATH": "/usr/share/gocode", "CGO_ENABLED": "0"}
    done = lab.run("go", "run", source, lab.port, environment=dict(go, WINRM_PASSWORD=lab.password))
    assert done.stderr == "", done.stdout
    assert done.stdout.splitlines() == ['0 "node-1\\r\\n" ""', '7 "Büro 東\\r\\n" ""'] * 2


def test_input_reaches_a_command_that_is_running(lab):
    protocol = lab.session().protocol
    shell = protocol.open_shell()
    command = protocol.run_command(shell, "powershell -c \"'ready'; 'got ' + [Console]::ReadLine()\"")
    assert protocol._raw_get_command_output(shell, command)[0] == b"ready\r\n"
    lab.soap(SHELL + "/Send", SHELL + "/cmd", header=selectors(ShellId=shell),
             body=f'<p:Send><p:Stream Name="stdin" CommandId="{command}">YQo=</p:Stream></p:Send>')
    assert protocol.get_command_output(shell, command) == (b"got a\r\n", b"", 0)
    protocol.close_shell(shell)


def test_a_type_does_not_outlive_its_command(lab):
    for number in "12":
        assert lab.script(f"Add-Type 'public class Once {{ public const int N = {number}; }}'; [Once]::N") == [number]


def test_paths_of_windows(lab):
    """python3-winrm: paths ignore letter case, in cmdlets and in .NET, and an administrative share is the drive"""
    assert lab.script(r"""
        $null = mkdir C:\Work
        'a' > c:\WORK\Note.txt
        $writer = [IO.StreamWriter]::new('C:\work\NOTE.TXT', $true); $writer.WriteLine('b'); $writer.Close()
        ([xml] '<c/>').Save("$env:TEMP\..\..\work\doc.xml")
        Get-Content \\node-2\c$\work\note.txt
        Rename-Item C:\work\doc.xml DOC.xml
        (Get-ChildItem C:\work).Name
        Remove-Item c:\wOrK -Recurse
        Test-Path C:\Work, /USR/lib
        $null = New-VHD c:\clusterstorage\VOLUME1\Mixed.vhdx -SizeBytes 1GB
        (Get-ChildItem C:\ClusterStorage\Volume1\mixed.vhdx).Count
        Remove-Item C:\ClusterStorage\volume1\MIXED.vhdx
    """) == ["a", "b", "DOC.xml", "Note.txt", "False", "False", "1"]
    assert not [disk for disk in lab.failsim("object", "list", "disk") if "mixed" in disk["path"].lower()]


def test_eight_background_jobs_fit_into_the_sandbox(lab):
    assert lab.script("""$jobs = foreach ($i in 1..8) { Start-Job { (Get-Cluster).Name } }
                         $jobs | Receive-Job -Wait""") == ["failsim"] * 8
