"""The registry, scheduled tasks and event logs belong to a computer, and start-up tasks run after each boot."""
from lab import eventually

WRITE = r"""$ErrorActionPreference = 'Stop'; $key = 'HKLM:\SYSTEM\CurrentControlSet\Control\App'; $null = New-Item $key
    Set-ItemProperty $key Bytes ([byte[]] (1, 255)); Set-ItemProperty $key 'a\\b' 5GB; Set-ItemProperty $key One @('x')
    $null = Register-ScheduledTask app (New-ScheduledTaskAction hostname); Start-ScheduledTask app
    New-EventLog Application app; Write-EventLog Application app 7 Warning late; powercfg /s SCHEME_BALANCED"""
READ = r"""Get-Item HKLM:\SYSTEM\CurrentControlSet\Control\App -ErrorAction Ignore |
        % { foreach ($name in $_.Property) { $value = $_.GetValue($name); "$name $($value.GetType().Name) $value" } }
    Get-ScheduledTask | % TaskName; Get-EventLog Application -Source app | % Message
    (powercfg /getactivescheme) -replace '.*\('"""
WRITTEN = ["Bytes Byte[] 1 255", r"a\\b Int64 5368709120", "One String[] x", "app", "late", "Balanced)"]
INITIAL = ["High performance)"]


def fields(lab, node, kind, name):
    """Returns key -> the field. A computer that is off has none."""
    records = lab.http("GET", f"/v1/computers/{node}/records/{kind}")
    return {one["key"]: one["fields"][name] for one in records} if isinstance(records, list) else {}


def test_every_account_sees_the_state_without_quorum_until_a_reset(lab, powershell):
    for node in ("node-2", "node-3"):
        lab.failsim("node", "kill", node)
    lab.failsim("wait", "not cluster.quorum")
    lab.script(WRITE)
    assert lab.script(READ, "read") == WRITTEN
    lab.failsim("node", "start", "node-2")
    assert lab.script("Invoke-Command node-2 {" + READ + "}") == INITIAL
    lab.failsim("reset")
    assert lab.script(READ, "read") == INITIAL


def test_the_reader_writes_only_its_own_profile(lab, powershell):
    lab.script(WRITE)
    assert lab.script(r"""$ErrorActionPreference = 'Stop'
        foreach ($write in { New-Item HKLM:\SOFTWARE\Other }, { Start-ScheduledTask app }, { Disable-ScheduledTask app },
            { Write-EventLog Application app 8 Error no }, { New-NetFirewallRule -DisplayName no }) {
            try { & $write } catch { "$_" -like '*Access is denied*' } }
        (New-Item HKCU:\Software\Own).Name""", "read") == ["True"] * 5 + [r"HKEY_CURRENT_USER\Software\Own"]
    assert lab.script(r"Test-Path HKCU:\Software\Own") == ["False"]


def test_a_task_never_has_a_higher_role_than_its_editor_or_its_caller(lab, powershell):
    # The exit code is 5 without the role `break`, and otherwise 1116, because no shutdown is scheduled.
    register = "$null = Register-ScheduledTask probe (New-ScheduledTaskAction shutdown /a) -User SYSTEM;"
    start = "Start-ScheduledTask probe; (Get-ScheduledTaskInfo probe).LastTaskResult"
    assert lab.script(register + start) == ["1116"]
    assert lab.script(start, "operate") == ["5"]
    assert lab.script(start) == ["1116"]
    lab.script("$null = Enable-ScheduledTask probe", "operate")
    assert lab.script(start) == ["5"]


def test_a_script_restarts_its_own_host_and_continues_from_a_startup_task(lab, powershell):
    """python3-winrm: a script restarts its own host, and continues from a start-up task"""
    lab.script("Invoke-Command node-3 { $null = schtasks /create /tn probe /tr 'shutdown /a' /sc onstart }", "operate")
    lab.script(r"""Set-Content C:\patch.ps1 {
            param([string] $Key)
            $boot = 1 + (Get-ItemPropertyValue $Key Boots); Set-ItemProperty $Key Boots $boot
            if ($boot -eq 1) { Restart-Computer -Force; while ($true) { Start-Sleep 1 } }
            exit 42 }
        $key = 'HKLM:\SOFTWARE\Patch'; $null = New-Item $key; Set-ItemProperty $key Boots 0
        $null = Register-ScheduledJob patch -FilePath C:\patch.ps1 -ArgumentList $key -Trigger (New-JobTrigger -AtStartup) `
            -ScheduledJobOption (New-ScheduledJobOption -RunElevated)
        $null = Register-ScheduledTask off (New-ScheduledTaskAction hostname) -Trigger (New-ScheduledTaskTrigger -AtStartup) |
            Disable-ScheduledTask
        """, endpoint=lab.endpoint_of("node-3"))
    assert fields(lab, "node-3", "ScheduledTaskRun", "Result") == {}
    lab.script("$null = Invoke-WmiMethod -Class Win32_OperatingSystem -Name Reboot -ComputerName node-3")
    job = r"Microsoft\Windows\PowerShell\ScheduledJobs\patch"
    eventually(lambda: fields(lab, "node-3", "ScheduledTaskRun", "Result") == {"probe": 5, job: 42})
    assert lab.script(r"""Get-ItemPropertyValue HKLM:\SOFTWARE\Patch Boots; [bool] (Get-ScheduledTaskInfo patch).LastRunTime
        Get-ScheduledJob | Unregister-ScheduledJob; (Get-ScheduledTask).TaskName""",
                      endpoint=lab.endpoint_of("node-3")) == ["2", "True", "probe", "off"]


def test_coverage_reports_any_missing_wmi_property_that_a_script_reads(lab, powershell):
    lab.script("""$bios = Get-CimInstance Win32_BIOS; $name = 'Two'
        $bios | Add-Member Own 1
        $null = $bios.One, $bios.$name, ($bios | Select-Object Three), (Get-WmiObject Win32_BIOS | Where-Object Four),
            $bios.Own, $bios.Count, ($bios | Out-String), ($bios | Format-Wide), ($bios | ConvertTo-Json),
            ($bios | Get-NetQosFlowControl), (Get-CimInstance Win32_BIOS -Property Name).Manufacturer""")
    names = {row["name"] for row in lab.failsim("coverage") if row["name"].startswith("Win32_BIOS.")}
    assert names == {"Win32_BIOS." + name for name in ("One", "Two", "Three", "Four")}
