"""Tests the pytest plugin, as the example's conftest.py loads it."""
import ctypes
import os
import select
import signal
import subprocess
from pathlib import Path

import pytest

from project import Project

SYS_PIDFD_OPEN = 434  # The Python of conda-forge has no os.pidfd_open.


def test_no_test_inherits_the_damage_of_another(project: Project) -> None:
    damages = ["fault inject kill all", "fault inject freeze majority", "node evict node-3 --yes", "snapshot save mine",
               "down", "down --purge", "status"]
    project.write(f"""
        @pytest.mark.parametrize("damage", {damages})
        def test(cluster, damage):
            assert [node["state"]["name"] for node in cluster.ask("/v1/nodes")] == ["Up"] * 3
            assert cluster.ask("/v1/vms") == cluster.ask("/v1/faults") == cluster.ask("/v1/snapshots") == []
            cluster.failsim("vm", "create", "web", "--modelled", "--owner", "node-1", "--start")
            cluster.failsim(*damage.split())
    """)
    assert project.run() == {f"test[{damage}]": "" for damage in damages}


def test_a_failure_has_its_own_incident_under_xdist_and_after_a_timeout(project: Project) -> None:
    pytest.importorskip("xdist")
    pytest.importorskip("pytest_timeout")
    project.write("""
        @pytest.fixture
        def broken(cluster):
            cluster.fault("kill node-2")
            raise RuntimeError("in the fixture")

        def test_assertion(cluster):
            with cluster.fault("kill node-1"):
                assert 1 == 2

        def test_setup(broken):
            assert False

        @pytest.mark.timeout(300, method="signal")
        def test_timeout(cluster):
            with cluster.fault("kill node-3"):
                cluster.wait("node(node-3).state == Down")
                signal.setitimer(signal.ITIMER_REAL, 0.2)  # The time limit ends early, however long the start took.
                cluster.wait("node(node-3).state == Up", timeout=80000)

        def test_purged(cluster):
            cluster.delete()
            assert 3 == 4

        def test_afterwards(cluster):
            assert "crashed" not in cluster.incident()
    """)
    results = project.run("-n", "2")
    for test, cause, node in [("assertion", "assert 1 == 2", 1), ("setup", "RuntimeError", 2), ("timeout", "Failed: Timeout", 3)]:
        text = results[f"test_{test}"]
        assert cause in text
        assert [number for number in (1, 2, 3) if f"node-{number} crashed" in text] == [node]
    assert "assert 3 == 4" in results["test_purged"] and "The account is not available" in results["test_purged"]
    assert results["test_afterwards"] == ""


def test_options_and_markers_choose_the_cluster(project: Project) -> None:
    project.write("""
        def test_each(cluster, failsim_backend):
            assert (cluster.ready["backend"], len(cluster.ready["nodes"])) == (failsim_backend, 1)

        @pytest.mark.failsim("--nodes", 5, "--seed=2", on="virtual")
        def test_marked(cluster):
            assert (cluster.ready["backend"], len(cluster.ready["nodes"])) == ("virtual", 5)

        @pytest.mark.failsim(nodes=5, on="virtual")
        def test_keyword(cluster):
            assert False

        @pytest.mark.failsim("--profile", "1999", on="virtual")
        def test_value(cluster):
            assert False
    """)
    results = project.run("--failsim-on=both", "--strict-markers", "-o", "failsim_options=--nodes 1")
    assert "The only keyword" in results.pop("test_keyword")
    assert "2012R2" in results.pop("test_value")
    assert results == {"test_each[processes]": "", "test_each[virtual]": "", "test_marked": ""}


def test_a_session_fixture_shares_its_cluster_with_the_tests(project: Project) -> None:
    project.write("""
        @pytest.fixture(scope="session", autouse=True)
        def prepared(running_cluster):
            running_cluster.failsim("vm", "create", "web", "--modelled")
            running_cluster.failsim("snapshot", "save", "start")

        @pytest.mark.parametrize("turn", [1, 2])
        def test(cluster, turn):
            assert cluster.ask("/v1/vms") == []
            cluster.failsim("reset", "--to", "start")
            assert len(cluster.ask("/v1/vms")) == 1
            cluster.fault("kill all")
    """)
    assert project.run() == {"test[1]": "", "test[2]": ""}


@pytest.mark.parametrize("place", ["conftest.py", "test_it.py"])
def test_a_subfolder_can_load_the_plugin_and_override_running_cluster(project: Project, place: str) -> None:
    subfolder = project.folder / "integration"
    subfolder.mkdir()
    (project.folder / "conftest.py").rename(subfolder / "conftest.py")
    del project.environment["PYTEST_ADDOPTS"]  # pytest parses its options before it reads a subfolder.
    project.write("""
        from conftest import Cluster
        def test_it(cluster):
            assert len(cluster.ask("/v1/nodes")) == 2
    """, "integration/test_it.py")
    with (subfolder / place).open("a") as file:
        file.write("""
@pytest.fixture(scope="session")
def running_cluster(tmp_path_factory):
    with Cluster(tmp_path_factory.mktemp("failsim")) as own:
        own.start("--nodes", 2, on="virtual")
        yield own
""")
    assert project.run() == {"test_it": ""}


def processes_with(argument: str) -> list[int]:
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if argument.encode() in (process / "cmdline").read_bytes():
                found.append(int(process.name))
        except (FileNotFoundError, ProcessLookupError):
            continue  # The process has just ended.
    return found


def test_a_killed_pytest_leaves_nothing_behind(project: Project) -> None:
    project.write("""
        @pytest.mark.failsim(on="processes")
        def test_it(cluster):
            cluster.fault("freeze node-2")
            print("\\nstarted", flush=True)
            signal.pause()
    """)
    with subprocess.Popen([*project.command, "-s"], cwd=project.folder, env=project.environment, stdout=subprocess.PIPE,
                          start_new_session=True) as run:
        try:
            assert b"started\n" in run.stdout
            assert project.leftovers() != []
            processes = [ctypes.CDLL(None).syscall(SYS_PIDFD_OPEN, pid, 0) for pid in processes_with(f"{project.temporary}/")]
        finally:
            os.killpg(run.pid, signal.SIGKILL)
    assert len(processes) >= 5  # These are three nodes, the supervisor and the watchdog.
    for process in processes:
        assert select.select([process], [], [], 60)[0] == [process]
        os.close(process)
    assert processes_with(f"{project.temporary}/") == []
    assert project.leftovers() == []
