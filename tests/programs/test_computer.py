"""Tests that a program sees a computer: its processes, its clock and its terminal."""
import json
import os
import pty
import resource
import subprocess
import sys
import termios
from pathlib import Path

import pytest

from failsim import Cluster
from witness import PATIENCE, Agent, files_in, until


def problems(cluster):
    return [one["reason"] for one in cluster.ask("/v1/problems")]


@pytest.mark.parametrize("wait", [
    "call('epoll_wait', poller.fileno(), ctypes.create_string_buffer(64), 1, -1)", "call('recv', near.fileno(), ctypes.create_string_buffer(1), 1, 0)"])
def test_a_pause_sends_no_signal_and_interrupts_no_call(cluster, agent, wait):
    agent("near, far = socket.socketpair(); near.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 600, 0))\n"
          "poller = select.epoll(); poller.register(near, select.EPOLLIN); seen = []\n"
          "child = os.fork() or signal.pause()\n"
          "for number in signal.SIGCONT, signal.SIGCHLD: signal.signal(number, lambda number, _: seen.append(number))\n"
          f"thread = threading.Thread(target=lambda: seen.append({wait})); thread.start()\n0")
    for _ in range(10):
        cluster.failsim("migrate", "db")
    assert agent("far.send(b'!'); thread.join()\nseen, os.waitpid(child, os.WNOHANG | os.WUNTRACED | os.WCONTINUED)") == [[1], [0, 0]]


def test_a_program_has_the_limit_on_open_files_of_its_caller(cluster, service):
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (300, limits[1]))
    try:
        db = cluster.guest("db", ["sh", "-c", "ulimit -Sn"])
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)
    until(db.logs, "the program printed its limit")
    assert db.logs() == "300\n"


def test_a_process_that_the_program_has_stopped_stays_stopped(cluster, agent):
    agent("child = os.fork() or signal.pause(); os.kill(child, signal.SIGSTOP); os.waitpid(child, os.WUNTRACED)\n0")
    cluster.failsim("migrate", "db")
    until(lambda: agent("read(f'/proc/{child}/stat').split()[2]") == "T", "the process was stopped as before")


def test_a_shutdown_signals_all_processes_and_gives_them_the_time(cluster, service, folder):
    cluster.failsim("property", "set", "vm/db", "ShutdownTime", 240_000)
    one = 'trap "read line <go; echo >saved-$0; exit" TERM; echo >ready-$0; sleep 999 & wait'
    os.mkfifo("go")
    db = cluster.guest("db", ["sh", "-c", f"sh -c '{one}' a & setsid sh -c '{one}' b & wait"])
    until(lambda: len(files_in(folder)) == 2, "both services were ready")
    cluster.failsim("vm", "shutdown", "db", "--no-wait")
    with open("go", "w") as go:
        go.write("\n\n")
        go.flush()
        until(lambda: db.status()["runs"][0]["ending"] == "shutdown", "the program ended")
    assert {"saved-a", "saved-b"} <= set(files_in(folder))


@pytest.mark.parametrize("code, problem", [(0, "vm-program-gone"), (3, "vm-application-failed")])
def test_a_daemon_keeps_running_and_its_end_is_a_problem(cluster, service, folder, code, problem):
    cluster.failsim("property", "set", "vm/db", "CheckApplicationHealth", 0)
    os.mkfifo("go")
    db = cluster.guest("db", ["sh", "-c", f"(read line <go; exit {code}) &"])
    with open("go", "w"):
        cluster.failsim("migrate", "db")
        assert (db.status()["state"], problems(cluster)) == ("running", [])
    until(lambda: problems(cluster) == [problem], "the problem was listed")
    assert db.status()["runs"][0]["exit_code"] == code and not cluster.failsim("explain", "incident")["all_clear"]
    db.stop()
    cluster.guest("db", service.command)
    until(lambda: cluster.failsim("explain", "incident")["all_clear"], "the new program had no problem")


def test_the_clocks_restart_at_a_boot_and_two_vms_have_different_process_numbers(cluster, agent):
    clocks = "time.monotonic(), time.clock_gettime(time.CLOCK_BOOTTIME), float(read('/proc/uptime').split()[0])"
    until(lambda: min(agent(clocks)) > 4, "the VM had run for a while")
    agent.crash()
    assert agent("time.clock_gettime(time.CLOCK_BOOTTIME) - int(read('/proc/1/stat').split()[21]) / 100 > 0")
    assert agent("int(read('/proc/1/stat').split()[21])") <= 250  # Its first process began at this tick of the new clock.
    cluster.failsim("vm", "create", "web", "--modelled", "--start")
    with Agent(cluster, "web") as other:
        assert abs(other("os.getpid()") - agent("os.getpid()")) > 1000


def test_a_program_in_the_foreground_has_a_terminal(cluster, service, folder):
    program = "import getpass, os; print('got', getpass.getpass('Password:'), os.tcgetpgrp(1) == os.getpgrp()); input()"
    process, terminal = pty.fork()
    if process == 0:
        os.execvp("failsim", ["failsim", "--dir", str(cluster.directory), "guest", "run", "db", "--", sys.executable, "-c", program])
    shown = bytearray()

    def expect(text):
        while text not in shown:
            shown.extend(os.read(terminal, 1000))

    expect(b"Password:")
    os.write(terminal, b"secret\r")
    expect(b"got secret True\r\n")
    os.write(terminal, b"\3")
    assert os.waitstatus_to_exitcode(os.waitpid(process, 0)[1]) == 143  # Control-C sends SIGTERM.
    assert shown.count(b"secret") == 1 and termios.tcgetattr(terminal)[3] & termios.ECHO


def test_failsim_in_a_vm_neither_unlists_nor_dismantles_the_cluster(cluster, agent):
    agent(f"os.system('failsim ps >&2; failsim --dir {cluster.directory} down >&2')")
    assert str(cluster.directory) in [one["directory"] for one in cluster.failsim("ps")]
    cluster.failsim("migrate", "db")


def test_a_reset_to_a_snapshot_discards_the_failure_of_a_program(cluster, service):
    cluster.failsim("snapshot", "save", "before")
    with cluster.guest("db", ["false"]):
        until(lambda: problems(cluster), "the program failed")
    cluster.failsim("reset", "--to", "before")
    assert "exited with" not in cluster.incident()


def test_the_keeper_survives_a_full_disk(tmp_path):
    script = """mount -t tmpfs -o size=60m tmpfs disk && cd disk && trap 'rm -f full; f down --purge' EXIT
        f() { failsim --dir c "$@"; }
        f up --detach && f vm create db --modelled --start || exit
        f guest run db --detach -- sh -c 'read line <../go; echo written; echo >../done; sleep 999' || exit
        head -c 61M /dev/zero >full
        echo >../go; read line <../done; rm full
        until f guest logs db | grep written; do sleep 0.05; done"""
    (tmp_path / "disk").mkdir()
    for name in "go", "done":
        os.mkfifo(tmp_path / name)
    done = subprocess.run(["unshare", "--map-root-user", "--mount", "sh", "-c", script], cwd=tmp_path, timeout=PATIENCE, capture_output=True)
    assert b"written" in done.stdout, done.stderr


def test_the_fixture_can_import_a_cluster(cluster, service, tmp_path):
    (tmp_path / "cluster.yaml").write_bytes(cluster._run("export"))
    with Cluster(tmp_path) as imported:
        imported.start("--import", tmp_path / "cluster.yaml")
        assert imported.ask("/v1/vms/db")["guest"]["executing"]


def test_every_run_of_a_sweep_has_the_programs_of_its_setup_and_no_others(folder):
    setup = "failsim vm create db web --modelled --start && failsim guest run db --detach -- sleep 999"
    Path("night").write_text("""failsim vm list -o json >>seen
        failsim guest run web --detach -- sleep 999 || exit
        [ $(wc -l <seen) != 2 ] || failsim guest stop db
        failsim migrate db""")
    subprocess.run(["failsim", "run", "--on", "processes", "--profile", "fast", "--setup", setup, "--fault", "1:refused", "--", "sh", "night"])
    seen = [[vm["program"] and vm["program"]["state"] for vm in json.loads(line)] for line in Path("seen").read_text().splitlines()]
    assert seen == [["running", None]] * 3
