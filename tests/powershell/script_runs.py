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

HIDDEN_CALLS = """try { Get-First } catch { }
    $null = Get-Command Get-Probe, probe -ErrorAction SilentlyContinue
    Import-Module FailoverClusters, PSWindowsUpdate -ErrorAction SilentlyContinue
    Invoke-Command HV02 { try { Get-OnNode } catch { } }
    Start-Job { try { Get-InJob } catch { } } | Receive-Job -Wait
    1 | ForEach-Object -Parallel { try { Get-InThread } catch { } }
    Get-CimInstance Win32_Nothing -ComputerName HV01 -ErrorAction Ignore
    try { Get-ClusterNode -Nothing } catch { }"""
HIDDEN_NAMES = ("cmdlet Get-First", "module PSWindowsUpdate", "cmdlet Get-OnNode", "cmdlet Get-InJob",
                "cmdlet Get-InThread", "class Win32_Nothing", "parameter Get-ClusterNode -Nothing")
MOCKS = r"""$MockedModules = 'Vendor'
    $calls = 0
    function Get-Firmware { "ü$((++$script:calls))" }
    function Get-ClusterNode { "mocked $(FailoverClusters\Get-ClusterNode @args)" }
    function flash.exe { "flash $args"; $global:LASTEXITCODE = 7 }
    function Microsoft.Update.Session { @{ IsMock = $true } }"""
MOCKED_CALLS = r"""#Requires -Modules @{ ModuleName = 'Vendor'; ModuleVersion = '2.1' }
    . ./expect.ps1
    Import-Module FailoverClusters
    Expect { (Get-Firmware) -eq 'ü1' -and (Invoke-Command HV02 { Vendor\Get-Firmware }) -eq 'ü2' }
    Expect { (Get-ClusterNode HV01) -eq 'mocked HV01' -and (C:\Tools\flash.exe a) -eq 'flash a' }
    Expect { (Start-Job { Get-Firmware } | Receive-Job -Wait) -eq 'ü1' }"""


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
            Expect { (New-Object Threading.Mutex).GetType().Name -eq 'DiskMutex' }
            class Counter { static [int] $Runs }
            Expect { ++[Counter]::Runs -eq 1 -and (Start-ThreadJob { } | Wait-Job).Id -eq 1 }
            Expect { [int] (Measure-Command { ping -n 6 127.0.0.1; Test-Connection HV02 }).TotalSeconds -eq 8 }
            $global:left = New-Item $places -Value 1
            if ($isRefused) { try { Read-Host 'Go on?' } finally { while ($true) { Start-Sleep 1 } } }
            Resume-ClusterNode HV01 -ErrorAction Ignore | Out-Null
            exit 0"""
        cases = "--only", "1:refused", "--only", "2:refused"
        arguments = "--encoding", "windows-1252", "--answer", "Count=3", "--", "-Site", "Büro $x", "-Force"
        asked, careless = self.result("fault sweep", script, *cases, *arguments, encoding="cp1252")["runs"]
        self.assertEqual((asked["outcome"], asked["prompt"]), ("asked-operator", "Go on?"))
        self.assertEqual((asked["fault_origin"]["line"], asked["fault_origin"]["cmdlet"]), (3, "Suspend-ClusterNode"))
        self.assertEqual((careless["outcome"], careless["exit"]), ("false-success", 0))
        self.assertIn("--encoding windows-1252", careless["replay"])
        self.assertFalse((self.folder / "left").exists())

    def test_no_answer_to_a_hidden_prompt_is_in_the_report(self):
        script = """param([Parameter(Mandatory)] [securestring] $Key, [Parameter(Mandatory)] [pscredential] $Login)
            $site, $masked, $secure = (Read-Host Site), (Read-Host A -MaskInput), (Read-Host B -AsSecureString)
            $same = Get-Credential
            foreach ($one in $Key, $Login.Password, $secure, $same.Password) { [Net.NetworkCredential]::new('', $one).Password }
            $masked
            exit 7"""
        answers = "hidden1", "admin", "hidden2", "Berlin", "hidden3", "hidden4", "hidden5"
        ended = self.failsim("run", script, *(word for answer in answers for word in ("--answer", answer)))
        self.assertEqual(ended.returncode, 7, ended.stdout + ended.stderr)
        report = {file.name: file.read_text() for file in (self.folder / "runs/latest").iterdir()}
        for name, text in {**report, "the terminal": ended.stdout + ended.stderr}.items():
            self.assertNotRegex(text, r"hidden\d", name)
        self.assertIn("--answer admin --answer __REDACTED__ --answer Berlin", report["report.html"])

    def test_hidden_calls_of_missing_commands_make_a_run_inconclusive(self):
        script = HIDDEN_CALLS + r"""
            try { powershell.exe -Command 'try { Get-InChild } catch { }' } catch { }
            try { & C:\Tools\flash.exe } catch { }
            try { New-Object -ComObject Microsoft.Update.Session } catch { }
            Register-ScheduledTask t (New-ScheduledTaskAction wusa.exe) | Start-ScheduledTask
            Read-Host 'This prompt stops the script'"""
        ended = self.failsim("run", script, "--output", "json")
        run = json.loads(ended.stdout)
        self.assertEqual((ended.returncode, run["verdict"], run["outcome"]), (3, "inconclusive", None), run)
        self.assertCountEqual(run["missing_commands"], [
            *HIDDEN_NAMES, "cmdlet Get-InChild", "cmdlet flash.exe", "class Microsoft.Update.Session", "cmdlet wusa"])
        unfilled = self.failsim("run", script, "--mocks", run["mocks_template"])
        self.assertEqual(unfilled.returncode, 64)
        self.assertIn("still has Complete-ThisMock in line", unfilled.stderr)

    def test_mocks_reach_every_powershell_and_begin_afresh_in_each_run(self):
        (self.folder / "mocks.ps1").write_text(MOCKS, "utf-16", newline="\r\n")
        script = MOCKED_CALLS + r"""
            Expect { (powershell.exe -Command Get-Firmware) -eq 'ü1' -and (cmd /c flash b) -eq 'flash b' }
            Expect { (Start-Process flash.exe -PassThru).ExitCode -eq 7 }
            Expect { (New-Object -ComObject Microsoft.Update.Session).IsMock }
            try { Add-ClusterGroup a -ErrorAction Stop } catch { try { Send-Alert } catch { } }
            Add-ClusterGroup b -ErrorAction Stop"""
        ended = self.failsim("fault sweep", script, "--mocks", "mocks.ps1", "--kinds", "refused", "--output", "json")
        result = json.loads(ended.stdout)
        self.assertEqual({run["case"]: run["verdict"] for run in result["runs"]},
                         {"createGroup/a:refused": "inconclusive", "createGroup/b:refused": "pass"}, result)
        self.assertEqual((ended.returncode, result["missing_commands"]), (3, ["cmdlet Send-Alert"]))
        self.assertEqual(result["mocked"][::4], ["Get-Firmware", "module Vendor"])
        self.assertIn("--mocks mocks.ps1", result["runs"][0]["replay"])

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
    def command(self, script, *options):
        (self.folder / "a.ps1").write_text(script)
        words = ["failsim", "run", "--import", "cluster.yaml", "--output", "json", *options]
        ended = subprocess.run(
            [*words, "--", "pwsh", "-NoProfile", "a.ps1"], cwd=self.folder, capture_output=True, text=True, check=False)
        return ended.returncode, json.loads(ended.stdout)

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

    def test_unhandled_errors_are_no_proof_of_a_job(self):
        broken = "Get-ClusterNode | Out-Null; Suspend-ClusterNode $nodes[0]"
        self.assertEqual(self.result("run", broken)["check"], "failed calls")
        (run,) = self.result("fault sweep", broken, "--only", "start:quorum-lost")["runs"]
        self.assertEqual((run["verdict"], run["check"]), ("inconclusive", "failed calls"))
        move = "Set-ClusterOwnerNode -Group web -Owners HV03; Move-ClusterVirtualMachineRole web -Node HV01"
        (run,) = self.result("fault sweep", move, "--only", "migrate/web:source-dies-during")["runs"]
        self.assertEqual((run["outcome"], run["check"]), ("false-success", "failed change"), run)
        # This cmdlet fails before it sends a change, because the failover has moved the VM already.
        unsent = "Move-VM web -ComputerName HV02 -DestinationHost HV03"
        summary = self.failsim("fault sweep", unsent, "--only", "start/HV02:node-dead").stdout
        self.assertIn("1  false success", summary)

    def test_cmdlet_that_fails_before_its_request_counts(self):
        script = """Get-ClusterNode | Out-Null
            $null = Stop-VM web -AsJob | Wait-Job
            Start-ClusterGroup nosuch -ErrorAction Ignore
            try { Move-ClusterGroup web -Wait soon } catch { }
            Remove-VM web -ComputerName HV01 -Force -ErrorAction Ignore
            Remove-VM absent -ComputerName HV01 -Force -ErrorAction Ignore
            Resume-ClusterNode HV01 -ErrorAction Ignore
            Stop-VM nosuch -WhatIf -ErrorAction Ignore
            try { Save-VM dc -ComputerName HV02 -ErrorAction Stop } catch { Get-ClusterGroup dc | Get-VM | Save-VM }"""
        run = self.result("run", script, "--setup", "failsim vm create dc --owner HV01 --memory 32MiB --start")
        self.assertCountEqual([problem.split('"')[1] for problem in run["problems"]],
                              ["Stop-VM web", "Start-ClusterGroup nosuch", "Move-ClusterGroup", "Remove-VM web"], run)
        self.assertEqual((run["outcome"], run["origin"]["line"]), ("false-success", 2))

    def test_whatever_failsim_cannot_answer_is_in_doubt_unless_it_is_allowed(self):
        script = r"""$null = (Get-CimInstance Win32_Service -ComputerName HV01 -Filter "Name='ClusSvc'").ProcessId
            try { [Vendor.Firmware]::Flash() } catch { }
            $null = Start-ClusterGroup web -ChooseBestNode
            $null = Test-Path HKLM:\SOFTWARE\Vendor
            $null = Get-ClusterSharedVolume | Get-ClusterOwnerNode -ErrorAction Stop"""
        lacking = ["parameter Start-ClusterGroup -ChooseBestNode", "property Win32_Service.ProcessId",
                   "type Vendor.Firmware"]
        run = self.result("run", script)
        self.assertEqual((run["verdict"], run["missing_commands"]), ("inconclusive", lacking), run)
        run = self.result("run", script, *(word for name in lacking for word in ("--allow", name)))
        self.assertEqual((run["verdict"], len(run["allowed"])), ("pass", 3), run)

    def test_mocks_and_stopwatch_behave_like_the_real_ones(self):
        mocks = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (mocks / "version.txt").write_text("1.2")
        (mocks / "mocks.ps1").write_text(r"""$MockedModules = 'Vendor'
            function Get-Firmware { Get-Content "$PSScriptRoot\version.txt"; Write-Verbose 'said' }
            function Get-ClusterNode { FailoverClusters\Get-ClusterNode @args }
            function flash.exe { if ($args) { $global:LASTEXITCODE = $args[0] } }
            Set-Alias gfw Get-Firmware""")
        script = r"""Import-Module Vendor -RequiredVersion 2.2.1.5 -ErrorAction Stop
            gfw
            flash.exe 3; "$? $LASTEXITCODE"
            & C:\Tools\flash.exe; "$? $LASTEXITCODE"
            & { $VerbosePreference = 'Continue'; (Get-Firmware 4>&1).Count }
            & { $ErrorActionPreference = 'Stop'; try { Get-ClusterNode nosuch; 'went on' } catch { 'stopped' } }
            $watch, $stamp = [Diagnostics.Stopwatch]::StartNew(), [Diagnostics.Stopwatch]::GetTimestamp()
            Start-Sleep 100
            [int] ($watch.ElapsedTicks / 1e7), [int] ($watch.ElapsedTicks / [Diagnostics.Stopwatch]::Frequency),
                [int] [Diagnostics.Stopwatch]::GetElapsedTime($stamp).TotalSeconds,
                ((New-Object System.Diagnostics.Stopwatch) -is [Diagnostics.Stopwatch]) -join ' '"""
        run = self.result("run", script, "--mocks", str(mocks / "mocks.ps1"))
        self.assertEqual(run["output"].splitlines(), ["1.2", "False 3", "True 0", "2", "stopped", "100 100 100 True"])

    def test_updating_run_outlasts_the_restarts_of_windows(self):
        script = "(Invoke-CauRun -Force -MaxRetriesPerNode 0 -ErrorAction Stop).Status -join ' '"
        run = self.result("run", script, "--set", "AvailableUpdates=KB1")
        self.assertEqual((run["verdict"], run["output"].split()), ("pass", ["Succeeded"] * 3), run)
        self.assertGreater(run["duration_ms"], 3 * 180_000)

    def test_powershell_of_a_command_reports_missing_commands_and_loads_mocks(self):
        for script, names in (HIDDEN_CALLS, HIDDEN_NAMES), (MOCKED_CALLS, ["module Vendor"]):
            code, run = self.command(script)
            self.assertEqual((code, run["missing_commands"]), (3, sorted(names)), run)
        (self.folder / "mocks.ps1").write_text(MOCKS, "utf-8-sig", newline="\r\n")
        code, run = self.command(MOCKED_CALLS, "--mocks", "mocks.ps1")
        self.assertEqual((code, run["outcome"]), (0, "done"), run)

    def test_missing_command_in_the_baseline_leaves_only_harm_to_report(self):
        script = """try { Send-Alert } catch { }
            try { Add-ClusterGroup a -ErrorAction Stop } catch { Stop-Computer HV02 -Force; Start-Sleep 600 }
            try { Add-ClusterGroup b -ErrorAction Stop } catch { }"""
        runs = self.result("fault sweep", script, "--only", "1:refused", "--only", "2:refused")["runs"]
        self.assertEqual([(run["verdict"], run["outcome"]) for run in runs], [("fail", "harm"), ("inconclusive", None)])
        script = "Add-ClusterGroup a -ErrorAction Stop; Send-Alert"
        (run,) = self.result("fault sweep", script, "--only", "1:refused")["runs"]
        self.assertEqual(run["problems"], ["without any fault, the script used what failsim lacks: cmdlet Send-Alert"])
        ended = self.failsim("fault sweep", "$ErrorActionPreference = 'Stop'; Send-Alert")
        self.assertEqual(ended.returncode, 3)
        self.assertIn("the script used what failsim lacks: cmdlet Send-Alert", ended.stderr)
        self.assertIn("add --mocks FILE", ended.stdout)

    def test_changed_mocks_need_a_new_baseline(self):
        mocks = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "mocks.ps1"
        options = "Add-ClusterGroup a -ErrorAction Stop", "--mocks", str(mocks), "--only", "1:refused"
        mocks.write_text("function Send-Alert { }")
        self.assertEqual(self.failsim("fault sweep", *options).returncode, 0)
        mocks.write_text("function Send-Alert { 1 }")
        self.assertIn(f"{mocks} has changed", self.failsim("fault sweep", *options, "--baseline", "runs/latest").stderr)

    def test_bad_mocks_file_is_refused_with_its_cause(self):
        causes = {
            None: "does not exist", b"": "has no function", b"\nfunction a {": "syntax error in line 2",
            "function a { }".encode("utf-16-le"): "UTF-16 without a byte order mark",
            b"\r\n# \xfc": "ps1:2:1: This line is not valid UTF-8. Save the file as UTF-8, or add --encoding",
            b"$MockedModules = Get-Date": "names in quotes in line 1", b"$MockedModules = '../a'": "no module's name"}
        for content, cause in causes.items():
            if content is not None:
                (self.folder / "mocks.ps1").write_bytes(content)
            ended = self.failsim("run", "1", "--mocks", "mocks.ps1")
            self.assertEqual(ended.returncode, 64)
            self.assertIn(cause, ended.stderr)

    def test_encoding_applies_to_the_script_and_the_mocks(self):
        mocks = '. "$PSScriptRoot/more.ps1"; function Get-Both { "Да, $(Get-No)" }'
        (self.folder / "mocks.ps1").write_text(mocks, "cp1251")
        (self.folder / "more.ps1").write_text('function Get-No { "Нет" }', "cp1251")
        script = '\n"$(Get-Both), Может"'
        ended = self.failsim("run", script, "--mocks", "mocks.ps1", "--encoding", "windows-1251", encoding="cp1251")
        self.assertIn("Да, Нет, Может", ended.stdout, ended.stderr)
        for options, cause in {(): "My Script.ps1:2:1: This line is not valid UTF-8.",
                               ("--encoding", "ansi"): '"ansi" is not a known encoding'}.items():
            ended = self.failsim("run", script, *options, encoding="cp1251")
            self.assertEqual(ended.returncode, 64)
            self.assertIn(cause, ended.stderr)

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

    def test_lost_ping_takes_its_timeout(self):
        script = """Stop-Computer HV03 -Force; Start-Sleep 60
            { Test-Connection HV03 -Count 2 -Quiet }, { Test-Connection HV03 -Count 1 -TimeoutSeconds 2 -Quiet },
            { Test-NetConnection HV03 -WarningAction Ignore } | % { [math]::Floor((Measure-Command $_).TotalSeconds) }"""
        self.assertEqual(self.result("run", script)["output"].split(), ["11", "2", "5"])

    def test_restart_of_its_node_ends_the_script(self):
        script = "try { $env:COMPUTERNAME; Restart-Computer -Force; Start-Sleep 3600 } finally { 'survived' }"
        run = self.result("run", script, "--run-on", "hv03")
        self.assertEqual((run["output"].strip(), run["exit"]), ("HV03", None))
        self.assertLess(run["duration_ms"], 60_000)

    def test_startup_task_runs_on_real_processes(self):
        run = self.result("run", CONTINUES.replace("DELAY", "PT2S"), "--run-on", "HV03", "--on", "processes",
                          "--set", "RebootTime=10000")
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
