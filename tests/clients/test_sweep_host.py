"""A swept command must not restart the machine that runs it.

These tests only look the power commands up. Where one has to run, the test names failsim's script by its path.
"""
import json
import os
import pathlib
import sys

import pytest

from lab import eventually, run

POWER_COMMAND = pathlib.Path(__file__).resolve().parents[2] / "tools/analysis/sweep/overrides/power-command"
LOOK_UP = "$name = $env:COMPUTERNAME; $null = Get-Item /; $name, (Get-Command Re*t-Computer -ListImported).Count, " \
          "(Get-Command Restart-Computer).Source, (Get-Command Stop-Computer).Source, $env:ComputerName -join ' '"


def sweep(home, script):
    """Runs the shell script once in a sweep. Returns the lines that it prints, and the warnings of the sweep."""
    (home / "swept.sh").write_text(f"exec >seen 2>&1\n{script}\nexit 1\n")
    done = run("failsim", "fault", "sweep", "-o", "json", "--nodes", "HV01,HV02", "--", "bash", "swept.sh", cwd=home,
               env=dict(os.environ, PATH=f"{home}:{os.environ['PATH']}"))
    return (home / "seen").read_text().splitlines(), [one for one in done.stderr.splitlines() if one.startswith("Warning")]


def program(path, text):
    path.write_text(text)
    path.chmod(0o755)


def test_every_powershell_of_a_sweep_has_the_cmdlets_of_failsim(tmp_path, powershell):
    (tmp_path / "pwsh").symlink_to(powershell)
    program(tmp_path / "look.ps1", f"#!{powershell}\n{LOOK_UP}")
    seen = sweep(tmp_path, """./look.ps1
        pwsh -NoProfile -Command './look.ps1; pwsh -NoProfile -File look.ps1; Start-Job { ./look.ps1 } | Receive-Job -Wait
                                  1 | ForEach-Object -Parallel { ./look.ps1 }'""")
    assert seen == (["HV01 0 Failsim Failsim HV01"] * 5, [])


@pytest.mark.deep
def test_a_run_records_missing_commands_and_loads_mocks_behind_winrm(tmp_path, powershell):
    (tmp_path / "pwsh").symlink_to(powershell)
    (tmp_path / "mocks.ps1").write_text("function Get-Firmware { 'mocked' }")
    client = """import os, winrm
url, *account = (os.environ[f"FAILSIM_WINRM_{name}"] for name in ("URL", "USER", "PASSWORD"))
print(winrm.Session(url, auth=account).run_ps("try { Send-Alert } catch { }; Get-Firmware").std_out.decode())"""
    done = run("failsim", "run", "-o", "json", "--winrm", "--mocks", "mocks.ps1", "--", sys.executable, "-c", client,
               cwd=tmp_path, env=dict(os.environ, PATH=f"{tmp_path}:{os.environ['PATH']}"))
    result = json.loads(done.stdout)
    assert (done.returncode, result["missing_commands"], result["output"].strip()) == (3, ["cmdlet Send-Alert"], "mocked")


@pytest.mark.parametrize("wait, seconds", [pytest.param("[Threading.Thread]::Sleep(300)", 0.3, marks=pytest.mark.deep),
                                           ("Start-Sleep 70", 70)])
def test_powershell_behind_winrm_shares_the_virtual_time_of_its_client(tmp_path, powershell, wait, seconds):
    (tmp_path / "pwsh").symlink_to(powershell)
    client = """import os, sys, time, winrm
url, *account = (os.environ[f"FAILSIM_WINRM_{name}"] for name in ("URL", "USER", "PASSWORD"))
began = time.time()
ended = winrm.Session(url, auth=account).run_ps(sys.argv[1] + "; [DateTimeOffset]::Now.ToUnixTimeMilliseconds()").std_out
print(int(ended) / 1000 - began, time.time() - began)"""
    done = run("failsim", "run", "-o", "json", "--winrm", "--", sys.executable, "-c", client, wait,
               cwd=tmp_path, env=dict(os.environ, PATH=f"{tmp_path}:{os.environ['PATH']}"))
    remote, local = map(float, json.loads(done.stdout)["output"].split())
    assert seconds - 0.001 < remote <= local < seconds + 5  # PowerShell prints whole milliseconds.


def test_a_sweep_hides_only_the_cmdlets_that_failsim_replaces(tmp_path, powershell):
    (tmp_path / "compare.ps1").write_text("""$name = 'Microsoft.PowerShell.Management'
        $all = Import-PowerShellDataFile "$PSHOME/Modules/$name/$name.psd1"
        $kept = (Import-Module $name -PassThru).ExportedCommands.Keys
        $all.CmdletsToExport + $all.AliasesToExport | Where-Object { $_ -notin $kept } | ForEach-Object { (Get-Command $_).Source }""")
    assert set(sweep(tmp_path, f"{powershell} -NoProfile compare.ps1")[0]) == {"Failsim"}


def test_the_power_commands_on_the_path_of_a_sweep_are_those_of_failsim(tmp_path):
    program(tmp_path / "systemctl", '#!/bin/sh\necho "passed on: $*"')
    seen = sweep(tmp_path, "realpath $(command -v shutdown shutdown.exe reboot poweroff halt systemctl); systemctl --version")
    assert seen == ([str(POWER_COMMAND)] * 6 + ["passed on: --version"], [])


@pytest.mark.parametrize("bypass", ["/sbin/reboot", "sudo -n shutdown", "env -i", "PATH=/bin"])
def test_a_sweep_warns_of_a_way_around_its_replacements(tmp_path, bypass):
    _, warnings = sweep(tmp_path, f"# {bypass} is only a comment here.")
    assert len(warnings) == 1 and f"`{bypass}`" in warnings[0]


def test_a_sweep_warns_of_a_powershell_that_keeps_its_cmdlets(tmp_path, powershell):
    program(tmp_path / "pwsh", f'#!/bin/sh\nPSModulePath= exec {powershell} "$@"')
    _, warnings = sweep(tmp_path, "# pwsh")
    assert len(warnings) == 1 and "cannot replace Restart-Computer" in warnings[0]


@pytest.mark.parametrize("line, outcome", [
    ("reboot", {"node-2": "restarted"}), ("poweroff -f", {"node-2": "stopped"}), ("shutdown -r now", {"node-2": "restarted"}),
    (r"shutdown.exe /S /t 5 /c patch /m \\node-3.failsim.test", {"node-3": "stopped"}),
    ("shutdown", {}), ("shutdown /a", {}), ("shutdown -c now", {}), ("reboot --help", {})])
def test_a_power_command_acts_on_a_node(lab, tmp_path, line, outcome):
    def processes():
        return {node["name"]: node["pid"] and node["incarnation"] for node in lab.failsim("node", "list")}

    name, *arguments = line.split()
    (tmp_path / name).symlink_to(POWER_COMMAND)
    before = processes()
    done = lab.run(tmp_path / name, *arguments, environment={"FAILSIM_DIR": str(lab.directory), "COMPUTERNAME": "node-2"})
    assert done.returncode == (0 if outcome else 1), done.stderr
    # As on a real computer, the command returns when the shutdown is scheduled.
    eventually(lambda: outcome == {node: "restarted" if pid else "stopped"
                                   for node, pid in processes().items() if pid != before[node]})
