"""Tests that no process of a program is left behind, however it ends."""
import json
import os
import signal
import subprocess
import sys

import pytest

from failsim import Cluster
from witness import connect, until


def foreground(cluster, *command, prefix=(), options=()):
    return subprocess.Popen([*prefix, "failsim", "--dir", cluster.directory, "guest", "run", "db", *options, "--", *command],
                            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def address_of(cluster):
    return cluster.failsim("guest", "address", "db")["address"]


def test_in_the_foreground_it_has_the_streams_and_the_exit_code(cluster, service):
    command = foreground(cluster, "sh", "-c", 'read word; echo "$word $0"; echo bad >&2; exit 7', "[a,b] $HOME {address}")
    output, errors = command.communicate("hello\n")
    assert (command.returncode, output) == (7, f"hello [a,b] $HOME {address_of(cluster)}\n")
    assert "bad\n" in errors
    assert cluster.ask("/v1/objects/problem") == []


def test_a_vm_that_is_off_waits_and_says_so(cluster, service):
    cluster.failsim("vm", "turn-off", "db")
    command = foreground(cluster, "echo", "booted")
    assert any("waits until its guest has booted" in line for line in command.stderr)
    cluster.failsim("vm", "start", "db")
    assert (command.communicate()[0], command.returncode) == ("booted\n", 0)


@pytest.mark.parametrize("is_paused", [False, True])
@pytest.mark.parametrize("ending", ["interrupt", "kill command", "kill supervisor", "down", "delete", "stop"])
def test_nothing_is_left(cluster, service, ending, is_paused):
    command = foreground(cluster, *service.command)
    connect(address_of(cluster))
    if is_paused:
        cluster.failsim("vm", "pause", "db")
        service.wait_until_stopped()
    supervisor = json.loads((cluster.directory / "processes.json").read_text())["supervisor"]["pid"]
    end, exit_code = {
        "interrupt": (lambda: command.send_signal(signal.SIGINT), 0),
        "kill command": (command.kill, -signal.SIGKILL),
        "kill supervisor": (lambda: os.kill(supervisor, signal.SIGKILL), 69),
        "down": (lambda: cluster.failsim("down"), 69),
        "delete": (lambda: cluster.failsim("reset"), 105),
        "stop": (lambda: cluster.failsim("guest", "stop", "db"), 0),
    }[ending]
    end()
    if ending in ("down", "stop"):
        assert service.processes() == {}
    assert command.wait() == exit_code
    service.wait_until_gone()


def failsim_processes_of(process):
    children = open(f"/proc/{process}/task/{process}/children").read().split()
    return [process] + [found for child in children if open(f"/proc/{child}/comm").read() == "failsim\n"
                        for found in failsim_processes_of(int(child))]


def test_nothing_is_left_if_all_processes_of_the_command_are_killed(cluster, service):
    command = foreground(cluster, *service.command)
    connect(address_of(cluster))
    processes = failsim_processes_of(command.pid)
    for number in signal.SIGSTOP, signal.SIGKILL:
        for process in reversed(processes):
            os.kill(process, number)
    command.wait()
    service.wait_until_gone()
    until(lambda: cluster.ask("/v1/vms/db")["program"]["runs"][0]["ending"] == "keeper-killed", "the VM showed the end")
    assert [one["reason"] for one in cluster.ask("/v1/problems")] == ["vm-program-gone"]
    connect(cluster.guest("db", service.command).address)
    assert cluster.ask("/v1/problems") == []


def test_without_namespaces_it_is_refused_and_signals_only_states_its_weaker_guarantee(cluster, service):
    forbid = "echo 0 >/proc/sys/user/max_pid_namespaces && exec \"$@\""
    prefix = ["unshare", "--user", "--map-root-user", "sh", "-c", forbid, "-"]
    if subprocess.run([*prefix, "true"]).returncode:
        pytest.skip("User namespaces cannot be created here.")
    if os.geteuid() != 0:
        prefix[3:] = ["sh", "-c", forbid, "-", "unshare", f"--map-user={os.geteuid()}", f"--map-group={os.getegid()}"]
    refused = foreground(cluster, "true", prefix=prefix)
    assert "--signals-only" in refused.communicate()[1] and refused.returncode == 69
    command = foreground(cluster, *service.command, prefix=prefix, options=["--signals-only"])
    assert "can be left behind" in command.stderr.readline()
    connect(address_of(cluster))
    cluster.failsim("vm", "pause", "db")
    service.wait_until_stopped()
    command.kill()
    command.wait()
    service.wait_until_gone()


def test_a_program_that_keeps_forking_is_stopped_whole(cluster, service):
    # The children end sooner than /proc can be read, so each one writes to the log.
    forks = ("import os\nwhile True:\n"
             "    if os.fork() == 0:\n        os.fork() or os.write(1, b'.\\n')\n        os._exit(0)\n    os.wait()")
    db = cluster.guest("db", [sys.executable, "-c", forks, service.mark])
    for _ in range(5):
        logged = len(db.logs())
        until(lambda: len(db.logs()) > logged, "it forked")
        cluster.failsim("vm", "pause", "db")
        until(lambda: set(service.processes().values()) == {"T"}, "all processes were stopped")
        cluster.failsim("vm", "resume", "db")
        until(lambda: db.status()["state"] == "running", "it continued")


def test_the_log_has_a_limit_and_outlives_the_cluster(cluster, service):
    db = cluster.guest("db", ["seq", 3_000_000])
    until(lambda: [run["ending"] for run in db.status()["runs"]] == ["exited"], "the program exited")
    cluster.failsim("down")
    assert 4 << 20 <= len(db.logs()) + 65536 <= (8 << 20) + 65536
    assert cluster.failsim("guest", "logs", "db", "--tail", 2)["output"] == "2999999\n3000000\n"


def test_an_address_survives_a_restart_and_differs_between_clusters(cluster, service, tmp_path):
    address = address_of(cluster)
    with Cluster(tmp_path) as other:
        other.start("--nodes", 1)
        other.failsim("vm", "create", "db")
        assert address_of(other) != address
    cluster.failsim("down")
    cluster.failsim("up", "--detach")
    assert address_of(cluster) == address


def test_the_report_of_a_failed_test_has_the_last_output(tmp_path):
    (tmp_path / "test_mine.py").write_text("""
def test(cluster):
    cluster.failsim("vm", "create", "db", "--modelled", "--start")
    with cluster.guest("db", ["sh", "-c", "trap 'echo $((6 * 7)) reasons; exit' TERM; echo $((2 + 2)) ever; sleep 999 & wait"]) as db:
        while "4 ever" not in db.logs():
            pass
        db.wait_for_port(80, timeout=0)
""")
    report = subprocess.run([sys.executable, "-m", "pytest", "-p", "failsim.pytest_plugin"], cwd=tmp_path,
                            capture_output=True, text=True).stdout
    assert "TimeoutError: The program in db is running, and does not listen" in report
    assert "4 ever\n42 reasons" in report.partition("failsim guest logs db")[2]
