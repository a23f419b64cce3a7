"""Runs scripts with --script. PowerShell takes seconds to start, so each script checks many things."""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import unittest
from collections.abc import Iterator

CLUSTER = """failsim-cluster: 1
name: LAB
nodes: {HV01: {memory: 4GiB}, HV02: {memory: 4GiB}, HV03: {memory: 4GiB}}
vms: {web: {owner: HV02, memory: 32MiB}}
"""
EXPECT = "function Expect([scriptblock] $Fact) { if (-not (& $Fact)) { throw \"This is false: $Fact\" } }"
CONTINUES = r"""param([switch] $Resume)
    $ErrorActionPreference = 'Stop'
    if ($Resume) {
        Unregister-ScheduledTask resume -Confirm:$false
        Remove-Item $PSScriptRoot\state
        Resume-ClusterNode $env:COMPUTERNAME | Out-Null
        "$env:COMPUTERNAME continues in $(Get-Location)."
        exit
    }
    Suspend-ClusterNode $env:COMPUTERNAME | Out-Null
    $trigger = New-ScheduledTaskTrigger -AtStartup
    $trigger.Delay = 'DELAY'
    $action = New-ScheduledTaskAction powershell.exe "-NoProfile -File `"$PSCommandPath`" -Resume"
    Register-ScheduledTask resume $action -Trigger $trigger -Force | Out-Null
    try { Set-Content state 1; Restart-Computer -Force; Start-Sleep 3600 } finally { Remove-Item state }"""


def children_of(parent: int) -> Iterator[str]:
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        try:
            status = (process / "status").read_bytes()
        except (FileNotFoundError, ProcessLookupError):
            continue  # The process has ended.
        if b"\nPPid:\t%d\n" % parent in status:
            yield process.name


def workers_below(parent):
    for child in children_of(parent):
        is_worker = pathlib.Path(f"/proc/{int(child)}/cmdline").read_bytes().endswith(b"\0script\0")
        yield from [int(child)] if is_worker else workers_below(int(child))


class ScriptTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(" [a b]")))
        (self.folder / "cluster.yaml").write_text(CLUSTER)
        (self.folder / "expect.ps1").write_text(EXPECT)

    def failsim(self, command, script, *options, encoding="utf-8", environment=None):
        (self.folder / "My Script.ps1").write_text(script, encoding, newline="\r\n")
        words = [shutil.which("failsim"), *command.split(), "--import", "cluster.yaml", "--script", "My Script.ps1"]
        return subprocess.run(
            [*words, *options], cwd=self.folder, env=environment, capture_output=True, text=True, check=False)

    def result(self, command, script, *options, **more):
        ended = self.failsim(command, script, "--output", "json", *options, **more)
        self.assertNotIn('{"error":{', ended.stdout + ended.stderr)
        return json.loads(ended.stdout)


class Quick(ScriptTest):
    def test_each_run_gets_a_fresh_windows(self):
        (self.folder / "Own.psm1").write_text("$calls = 0; function Step-Own { (++$script:calls) }")
        script = r"""#Requires -PSEdition Desktop -Modules Storage -RunAsAdministrator
            param([string] $Site, [switch] $Force, [Parameter(Mandatory)] [int] $Count)
            try { Suspend-ClusterNode HV01 -ErrorAction Stop | Out-Null } catch { $isRefused = $true }
            . $PSScriptRoot\expect.ps1
            Import-Module .\Own.psm1
            Expect { "$Site $Force $Count $env:COMPUTERNAME" -ceq 'Büro $x True 3 MGMT01' }
            Expect { "$((Get-Command sort, sleep).CommandType)" -eq 'Alias Alias' -and (Test-Path C:\) }
            Expect { [Security.Principal.WindowsIdentity]::GetCurrent().IsAuthenticated }
            $places = 'env:LEFT', "$env:TEMP\left", 'left', 'HKLM:\SOFTWARE\Left'
            Expect { $true -notin (Test-Path $places) -and (Step-Own) -eq 1 -and -not $global:left }
            class Counter { static [int] $Runs }
            Expect { ++[Counter]::Runs -eq 1 -and (Start-ThreadJob { } | Wait-Job).Id -eq 1 }
            Expect { [int] (Measure-Command { ping -n 6 127.0.0.1; Test-Connection HV02 }).TotalSeconds -eq 8 }
            $global:left = New-Item $places -Value 1
            if ($isRefused) { try { Read-Host 'Go on?' } finally { while ($true) { Start-Sleep 1 } } }
            Resume-ClusterNode HV01 -ErrorAction Ignore | Out-Null
            exit 0"""
        cases = "--only", "1:refused", "--only", "2:refused"
        arguments = "--answer", "Count=3", "--", "-Site", "Büro $x", "-Force"
        asked, careless = self.result("fault sweep", script, *cases, *arguments, encoding="cp1252")["runs"]
        self.assertEqual((asked["outcome"], asked["prompt"]), ("asked-operator", "Go on?"))
        self.assertEqual((asked["fault_origin"]["line"], asked["fault_origin"]["cmdlet"]), (3, "Suspend-ClusterNode"))
        self.assertEqual((careless["outcome"], careless["exit"]), ("false-success", 0))
        self.assertFalse((self.folder / "left").exists())

    def test_script_continues_in_its_startup_task(self):
        options = ("--run-on", "HV03", "--only", "announceShutdown/HV03:source-dies-before",
                   "--only", "restartNode/HV03:node-never-returns")
        result = self.result("fault sweep", CONTINUES.replace("DELAY", "PT2M"), *options)
        runs = result["runs"]
        self.assertEqual(result["warnings"], [])
        self.assertEqual(
            {run["kind"]: (run["outcome"], run["exit"], run["exact_time"]) for run in runs},
            {"source-dies-before": ("done", 0, True), "node-never-returns": ("gave-up", None, True)}, runs)
        output = (self.folder / "runs/latest/baseline.txt").read_text()
        self.assertIn(r"HV03 continues in C:\Windows\System32.", output)

    def test_missing_powershell_is_reported_with_its_installation(self):
        ended = self.failsim("run", "1", environment={**os.environ, "PATH": str(self.folder), "HOME": str(self.folder)})
        self.assertIn("failsim powershell install", ended.stderr)

    def test_oversized_folder_is_refused(self):
        with open(self.folder / "server.iso", "wb") as image:
            image.truncate(1 << 32)
        ended = self.failsim("run", "1")
        self.assertEqual(ended.returncode, 64)
        self.assertIn("more than 64 MiB", ended.stderr)


class Deep(ScriptTest):
    def test_prompts_of_all_kinds_on_real_processes(self):
        script = r""". .\expect.ps1
            Expect { (Read-Host Name) -eq 'first' -and [Console]::ReadLine() -eq 'y' }
            Expect { (Get-Credential).GetNetworkCredential().Password -eq 'geheim ü' }
            Expect { $Host.UI.PromptForChoice('Title', 'Sure?', ('&No', '&Yes'), 0) -eq 1 }
            Expect { $Host.UI.RawUI.ReadKey().Character -eq 'y' -and [Console]::ReadKey().Key -eq 'Y' }
            Expect { (powershell.exe -Command Read-Host) -contains 'y' }
            Pause; cmd /c pause
            Expect { (Suspend-ClusterNode HV01 -Confirm).State -eq 'Paused' }
            exit 7"""
        answers = "--answer", "first", "--answer", "y", "--answer", "password=geheim ü"
        ended = self.failsim("run", script, "--on", "processes", *answers, encoding="utf-16")
        self.assertEqual(ended.returncode, 7, ended.stdout + ended.stderr)

    def test_management_computer_is_no_node(self):
        script = r""". .\expect.ps1
            Expect { (Restart-Computer 2>&1) -match '--run-on' -and (Get-VM 2>&1) -match '--run-on' }
            $ErrorActionPreference = 'Stop'
            Restart-Computer HV01; Start-Sleep 60
            New-EventLog Application Patch; Write-EventLog Application Patch 1 -Message Begun
            Expect { (Get-EventLog Application -Source Patch).Message -eq 'Begun' }
            Expect { (Get-CimInstance Win32_OperatingSystem).Caption -match 'Windows' -and (Get-Service ClusSvc) }
            Expect { (Invoke-Command HV02 { Get-VM }).Name -eq 'web' }
            Expect { (Start-Job { Start-Sleep 600; (Get-ClusterNode HV01).State } | Receive-Job -Wait) -match 'Up' }
            exit 7"""
        ended = self.failsim("run", script, encoding="utf-8-sig")
        self.assertEqual(ended.returncode, 7, ended.stdout + ended.stderr)

    def test_restart_of_its_node_ends_the_script(self):
        script = "try { $env:COMPUTERNAME; Restart-Computer -Force; Start-Sleep 3600 } finally { 'survived' }"
        run = self.result("run", script, "--run-on", "hv03")
        self.assertEqual((run["output"].strip(), run["exit"]), ("HV03", None))
        self.assertLess(run["duration_ms"], 60_000)

    def test_startup_task_runs_on_real_processes(self):
        run = self.result("run", CONTINUES.replace("DELAY", "PT2S"), "--run-on", "HV03", "--on", "processes")
        self.assertEqual((run["outcome"], run["exit"]), ("done", 0), run)

    def test_startup_task_beside_the_script_gives_no_verdict(self):
        script = """Invoke-Command HV03 { schtasks /create /tn hello /sc onstart /tr hostname }
            Restart-Computer HV03 -Wait"""
        run = self.result("run", script)
        self.assertEqual(run["verdict"], "inconclusive")
        self.assertIn("while the script still runs on MGMT01", str(run["problems"]))

    def test_exit_codes_are_those_of_windows_and_a_crash_has_none(self):
        script = """$ErrorActionPreference = 'Stop'
            try { Add-ClusterGroup a } catch { [Diagnostics.Process]::GetCurrentProcess().Kill() }
            try { Add-ClusterGroup b } catch { [Environment]::Exit(3010) } finally { Add-ClusterGroup c }
            try { Add-ClusterGroup d } catch { Stop-Process -Id $PID -Force }
            try { Add-ClusterGroup e } catch { powershell '[Environment]::Exit(4); exit 9'; exit $LASTEXITCODE + 1 }"""
        runs = self.result("fault sweep", script, *(f"--only={number}:refused" for number in (1, 2, 4, 5)))["runs"]
        self.assertEqual([run["exit"] for run in runs], [None, 3010, -1, 5], runs)
        self.assertEqual(runs[0]["verdict"], "inconclusive")
        self.assertNotIn("createGroup/c", (self.folder / runs[1]["request_log"]).read_text())
        self.assertIn("createGroup/c", (self.folder / runs[2]["request_log"]).read_text())

    def test_only_a_terminating_error_or_exit_fails_a_file(self):
        (self.folder / "fails.ps1").write_text("""[CmdletBinding()] param([string] $Method)
            if ($Method -ne 'WriteError') { $null = hostname }
            $PSCmdlet.$Method([Management.Automation.ErrorRecord]::new([Exception] 'No.', 'No', 0, 1))""")
        script = """$codes = 'WriteError', 'ThrowTerminatingError' | % { powershell -File fails.ps1 $_; $LASTEXITCODE }
            "The codes are $codes."; exit 256"""
        ended = self.failsim("run", script)
        self.assertIn("The codes are 0 1.", ended.stdout)
        self.assertEqual(ended.returncode, 1)

    def test_dead_worker_is_replaced(self):
        (self.folder / "a.ps1").write_text("Add-ClusterGroup a -ErrorAction Stop")
        signals = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        os.mkfifo(signals / "gate")
        # The check of the first run waits until this test has killed the worker.
        check = f"cd '{signals}' && if [ -p gate ]; then read line <gate; rm gate; fi"
        words = "failsim fault sweep --script a.ps1 --kinds refused --jobs 1 --output json --check".split()
        with subprocess.Popen([*words, check], cwd=self.folder, stdout=subprocess.PIPE) as sweep:
            with open(signals / "gate", "wb"):
                (worker,) = workers_below(sweep.pid)
                os.kill(worker, signal.SIGKILL)
            self.assertEqual([run["outcome"] for run in json.load(sweep.stdout)["runs"]], ["gave-up"])

    def test_interrupted_script_keeps_its_files_and_runs_no_finally_block(self):
        script = """if (Test-Path paused) { Resume-ClusterNode HV01 -ErrorAction Stop; exit }
            if ((Get-ClusterNode HV01).State -ne 'Up') { exit }
            try { New-Item paused; Suspend-ClusterNode HV01 } finally { Remove-Item paused; Resume-ClusterNode HV01 }"""
        (run,) = self.result("fault sweep", script, "--only", "1:interrupt")["runs"]
        self.assertEqual(run["outcome"], "done", run)

    def test_two_copies_share_files_and_mutexes(self):
        script = r"""$mutex = New-Object Threading.Mutex $false, 'Global\Patch'
            if ($mutex.WaitOne(0)) {
                [IO.File]::WriteAllText('C:\owner', ''); Suspend-ClusterNode HV01; sleep 60; Resume-ClusterNode HV01
            }
            elseif (Test-Path C:\owner) { Read-Host 'Another copy runs' }"""
        (run,) = self.result("fault sweep", script, "--only", "start:twice")["runs"]
        self.assertEqual(run["verdict"], "pass", run)
        page = self.folder / "runs/latest/run-1.html"
        self.assertIn("Another copy runs: ", page.read_text())

    def test_hashtables_and_random_numbers_repeat_in_another_process(self):
        script = "$table = @{}; 1..20 | ForEach-Object { $table[\"n$_\"] = 1 }; $table.Keys; Get-Random"
        self.assertEqual(self.result("run", script)["output"], self.result("run", script)["output"])

    def test_limits_stop_one_run_and_the_sweep_continues(self):
        script = """$ErrorActionPreference = 'Stop'
            try { Suspend-ClusterNode HV01 } catch { while ($true) { [Console]::Write('x' * 1MB) } }
            try { Resume-ClusterNode HV01 } catch {
                $marshal = [Runtime.InteropServices.Marshal]
                while ($true) { $marshal::Copy([byte[]]::new(10MB), 0, $marshal::AllocHGlobal(10MB), 10MB) }
            }
            try { Add-ClusterGroup g } catch { while ($true) { } }"""
        runs = self.result("fault sweep", script, "--kinds", "refused", "--sandbox-memory", "600MiB")["runs"]
        self.assertEqual([run["outcome"] for run in runs], ["hang"] * 3)
        for cause in "16 MiB of output", "600 MiB of memory", "without a request or a sleep":
            self.assertIn(cause, str(runs))


if __name__ == "__main__":
    unittest.main()
