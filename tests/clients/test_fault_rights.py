"""The role `operate` and `up --no-faults` hold on every route to a fault, and a refusal changes nothing."""
import pathlib
import re

from cmdlet_effects import ADMINISTERS, BREAKS, GUARDED_BY_RECORD_CLASS, NEEDS_PREPARATION, OPERATES
from lab import Lab

MODULES = pathlib.Path(__file__).parents[2] / "tools/windows/powershell"
OTHER_FAULTS = [r"$null = cmd /c 'shutdown /s /t 0 /m \\node-2 2>&1'; if ($LASTEXITCODE -eq 5) { throw 'denied' }",
                "(Get-ClusterResource disk).IsAliveAnswer = 1"]


def test_every_cmdlet_declares_its_effect():
    exported = []
    for manifest in MODULES.glob("*/*.psd1*"):
        if manifest.with_suffix(".psd1.in").exists():
            continue  # The build has added the generated cmdlets to this copy.
        for names in re.findall(r"FunctionsToExport = @\((.*?)\)", manifest.read_text(), re.DOTALL):
            exported += [name for name in re.findall(r"'(.*?)'", names) if not name.startswith("Get-")]
    assert sorted(exported) == sorted([*OPERATES, *ADMINISTERS, *BREAKS, *NEEDS_PREPARATION, *GUARDED_BY_RECORD_CLASS])


def expect_refused(lab, role, script):
    said = lab.script(f"$ErrorActionPreference = 'Stop'; try {{ {script} }} catch {{ $_.Exception.Message }}", role)
    assert any(reason in "".join(said) for reason in ("denied", "--no-faults", "cannot be run")), (script, said)


def expect_no_change(lab, role, script):
    last_event = lab.http("GET", "/v1/events")[-1]
    expect_refused(lab, role, script)
    assert lab.http("GET", "/v1/events")[-1] == last_event, script


def expect_all_refused(lab, role, scripts):
    lab.failsim("node", "stop", "node-3", "--service")
    lab.failsim("wait", "node(node-3).state == Down")
    lab.failsim("vm", "create", "web", "--modelled", "--start")
    lab.failsim("group", "create", "shop")
    lab.failsim("resource", "add", "disk", "--group", "shop")
    lab.failsim("group", "online", "shop")
    for script in [*scripts, *OTHER_FAULTS]:
        expect_no_change(lab, role, script)
    expect_refused(lab, role, "Get-ClusterResource 'Virtual Machine web' | Set-ClusterParameter @{ BootTime = 7; ShutdownBlocked = 1 }")
    assert lab.failsim("property", "get", "vm/web", "BootTime")["value"] == 0


def test_an_operator_neither_breaks_nor_administers(tmp_path, powershell):
    with Lab(tmp_path, "--set", "NetworkCount=2") as lab:
        expect_all_refused(lab, "operate", [*BREAKS.values(), *ADMINISTERS.values()])
        for preparation, script in NEEDS_PREPARATION.values():
            lab.failsim("reset")
            lab.script(preparation)
            before = lab.failsim("export"), lab.failsim("property", "get", "cluster", "Formed")
            expect_refused(lab, "operate", script)
            assert (lab.failsim("export"), lab.failsim("property", "get", "cluster", "Formed")) == before, script


def test_an_administrator_breaks_nothing_without_faults(tmp_path, powershell):
    with Lab(tmp_path, "--set", "NetworkCount=2", "--no-faults") as lab:
        expect_all_refused(lab, "break", BREAKS.values())
        for fault in "hang", "fail-application":
            assert "--no-faults" in lab.http("POST", f"/v1/guests/web/{fault}")["error"]["message"]
        assert lab.failsim("property", "set", "resource/disk", "IsAliveAnswer", "0")["value"] == 0


def test_only_the_cluster_cmdlets_protect_the_quorum(lab, powershell):
    lab.failsim("node", "stop", "node-3")
    script = "try { Stop-ClusterNode node-2 -ErrorAction Stop } catch { $_.Exception.Message }"
    assert "lose quorum" in "".join(lab.script(script))
    lab.script("Stop-Computer node-2 -Force")
    lab.failsim("wait", "not cluster.quorum")


def test_a_node_does_not_coordinate_an_updating_run(lab, powershell):
    script = "try { Invoke-CauRun -Force -ErrorAction Stop } catch { $_.Exception.Message }"
    assert lab.script(script) == ["An updating run cannot be coordinated by node-1, which it would restart."]
