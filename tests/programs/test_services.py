"""Tests the service file through `fault sweep`, `run`, `up` and the fixture. deep_services.py has whole sweeps."""
import json
import os
import shlex
import signal
import socket
import subprocess
from xml.etree import ElementTree

import pytest

from failsim import CommandError
from small_services import PORT, service_file
from witness import connect, files_in, processes_with, until

MARKUP = "<script>&amp;</script>"
QUICKLY = ["--set", "SameSubnetThreshold=3", "--timeout", "4s"]


def failsim(*words):
    return subprocess.run(["failsim", *map(str, words)], capture_output=True, text=True)


def result_of(*words):
    done = failsim(*words, "--output", "json")
    return done.returncode, json.loads(done.stdout)


def test_a_loss_is_found_and_its_line_repeats_it(folder):
    file = service_file(folder, "log", "no-sync")
    file.write_text(file.read_text().replace("write {address:db}", f"write {{address:db}} '{MARKUP}'"))
    before = files_in(folder)
    done = failsim("fault", "sweep", "--service", file.name, "--only", "db:host-dies", *QUICKLY)
    assert done.returncode == 1 and "acknowledged writes when its host died" in done.stdout and "in 2 of 2 more runs" in done.stdout
    assert "never synced" in done.stdout and "LONGEST GAP" in done.stdout
    assert {name: text for name, text in files_in(folder).items() if not name.startswith("runs")} == before

    report = folder / "runs/latest"
    assert MARKUP in ElementTree.parse(report / "junit.xml").find(".//failure").text
    assert "&lt;script&gt;&amp;amp;" in (report / "report.html").read_text()
    assert not any("<script" in page.read_text() for page in report.glob("*.html"))
    again = failsim(*shlex.split(done.stdout.split("again: failsim ")[1].splitlines()[0]))
    assert again.returncode == 1 and "acknowledged writes" in again.stdout


def test_a_service_that_syncs_passes_and_its_shards_merge(folder):
    file = service_file(folder, "log", "sync")
    kinds = "power-cut,migration-breaks,crash-at-sync,patch-night"
    for shard in 1, 2:
        assert failsim("fault", "sweep", "--service", file, "--kinds", kinds, "--shard", f"{shard}/2", "--report", shard).returncode == 0
    code, merged = result_of("fault", "sweep", "--merge", "1/latest/sweep.json", "--merge", "2/latest/sweep.json")
    runs = {run["case"]: run["service"] for run in merged["runs"]}
    assert (code, merged["passed"], len(runs)) == (0, 10, 10)
    assert runs["cluster:power-cut"]["longest_gap_ms"] >= runs["cluster:power-cut"]["outage_ms"] >= 1000


def test_a_long_gap_fails(folder):
    file = service_file(folder, "log", "sync", max_unavailable="2s")
    done = failsim("run", "--service", file, "--fault", "db/2500ms:blackout")
    assert done.returncode == 1 and "which is more than 2 s" in done.stdout


def test_a_run_takes_a_timed_fault_or_none(folder):
    file = service_file(folder, "log", "no-sync")
    assert failsim("run", "--service", file).returncode == 0
    done = failsim("run", "--service", file, "--fault", "guest-crash db at=200ms for=500ms", "--timeout", "5s")
    assert done.returncode == 1 and "acknowledged writes" in done.stdout


def test_a_service_that_does_not_recover_fails_with_its_log(folder):
    file = service_file(folder, "log", "sync")
    file.write_text(file.read_text().replace("command: |\n", "command: |\n      if test -e data; then echo 'damaged'; exit 3; fi\n"))
    done = failsim("run", "--service", file, "--fault", "cluster:power-cut", "--timeout", "3s")
    assert done.returncode == 1 and "damaged" in done.stdout


@pytest.mark.parametrize("changes, cause", [
    ({"colour": "red"}, "colour"),
    ({"check": "echo {address:other}"}, "no such service"),
    ({"setup": "echo 'no space'; exit 4"}, "no space"),
    ({"command": "no-such-program"}, "not found"),
    ({"command": "echo 'all done'"}, "all done"),
    ({"healthcheck": "false"}, "did not become ready"),
    ({"workload": "echo 'bad password' >&2"}, "bad password"),
    ({"workload": "yes | tr -d '\\n'"}, "more than 4 KiB"),
    ({"workload": "while sleep 0.01; do echo same; done", "check": "echo same"}, "more than once"),
    ({"check": "no-such-program"}, "not found"),
    ({"check": "true"}, "Even without a fault"),
])
def test_bad_input_ends_with_its_cause(folder, changes, cause):
    done = failsim("fault", "sweep", "--service", service_file(folder, "log", "sync", **changes), "--timeout", "2s")
    assert done.returncode != 0 and cause in done.stdout + done.stderr


def test_control_c_leaves_nothing_behind(folder, monkeypatch):
    (scratch := folder / "scratch").mkdir()
    (source := folder / "source").mkdir()
    monkeypatch.setenv("TMPDIR", str(scratch))
    mark = f"mark-{os.getpid()}"
    file = service_file(source, "log", "sync")
    file.write_text(file.read_text().replace("write {address:db}", f"write {{address:db}} {mark}"))
    sweep = subprocess.Popen(["failsim", "fault", "sweep", "--service", file])
    until(lambda: len(processes_with(mark)) > 1, "several workloads ran")
    sweep.send_signal(signal.SIGINT)
    assert sweep.wait() == 130 and list(scratch.iterdir()) == []
    assert subprocess.run(["pgrep", "-f", f"{scratch}|{mark}"]).returncode == 1


def test_the_fixture_starts_the_services_and_the_account_follows_their_health(cluster, folder):
    file = service_file(folder, "log", "sync", setup="touch well", healthcheck="test -e well -a -e data")
    db = cluster.services(file)["db"]
    db.wait_for_port(PORT)
    with socket.create_connection((db.address, PORT)) as link:
        link.sendall(b"kept\n")
        assert link.recv(9) == b"kept\n"
    assert cluster.services(file)["db"].status()["starts"] == 1

    def problems():
        return [problem["reason"] for problem in cluster.failsim("explain", "incident")["problems"]]

    assert problems() == []
    well = cluster.directory / "programs/services/db/well"
    well.unlink()
    cluster.wait("not vm(db).ready")
    assert problems() == ["vm-program-not-ready"]
    well.touch()
    cluster.wait("vm(db).ready")


def test_up_makes_a_cluster_with_a_spare_node(folder):
    file = service_file(folder, "log", "sync")
    file.write_text(file.read_text().replace("  db:\n", "  db: &all\n").replace("workload:", "  b: *all\n  c: *all\nworkload:"))
    code, started = result_of("--dir", "runs/c", "up", "--detach", "--exit-with", os.getpid(), "--service", file)
    try:
        assert (code, set(started["services"]), len(started["nodes"])) == (0, {"db", "b", "c"}, 4)
        assert len({vm["owner_node"] for vm in result_of("--dir", "runs/c", "vm", "list")[1]}) == 3
    finally:
        failsim("--dir", "runs/c", "down", "--purge")


def test_a_program_that_fails_is_restarted_on_request(cluster, service, folder):
    cluster.failsim("guest", "run", "db", "--detach", "--restart", "--healthcheck", "test -e second", "--",
                    "sh", "-c", "test -e first || { touch first; exit 1; }; touch second; exec sleep 999")
    cluster.wait("vm(db).ready")
    assert cluster.ask("/v1/vms/db")["program"]["starts"] == 2


def test_without_a_healthcheck_the_account_says_that_it_did_not_look(cluster, db):
    cluster.failsim("vm", "reset", "db")
    connect(db.address).close()
    assert "did not look at the service" in failsim("--dir", cluster.directory, "explain", "incident").stdout


@pytest.mark.parametrize("words", [("migrate", "db"), ("node", "drain", "node-1")])
def test_a_blackout_lasts_as_long_as_it_was_asked_to(cluster, service, words):
    cluster.failsim(*words, "--blackout", "1500ms")
    outage, = until(lambda: [one for one in cluster.ask("/v1/objects/outage") if not one["is_estimate"]], "the outage was measured")
    assert 1500 <= outage["duration_ms"] < 2500
    with pytest.raises(CommandError, match="an hour"):
        cluster.failsim(*words, "--blackout", "2h")
    with pytest.raises(CommandError, match="longer than --max-downtime"):
        cluster.failsim("migrate", "db", "--blackout", "2s", "--max-downtime", "1s")
