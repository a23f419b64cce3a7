"""Tests what each event does to the disk of a VM."""
import os
import signal
import socket
import stat
import subprocess
from pathlib import Path

import pytest

from witness import PATIENCE, Agent, files_in, until

WRITTEN = {"log": "synced unsynced", "new": "data"}
SYNCED = {"log": "synced "}


def write_both(agent):
    agent("write('log', 'synced ', True), write('log', 'unsynced'), write('new', 'data')")


def wait_for_end(agent):
    until(lambda: agent.status()["runs"][0]["ending"] != "none", "the program ended")


@pytest.mark.parametrize("event", [
    "node kill node-1", "fault inject power-off all", "fault inject kill node-1 evidence=silent", "fault inject guest-crash db",
    "fault inject service-crash node-1", "vm reset db", "vm turn-off db", "vm pause db; node kill node-1",
    "vm save db; vm discard-saved-state db", "migrate db --to node-2; node kill node-2"])
def test_a_crash_loses_what_was_not_synced(cluster, agent, folder, event):
    write_both(agent)
    for words in event.split("; "):
        cluster.failsim(*words.split())
    until(lambda: files_in(folder) == SYNCED, "the unsynced writes were lost")
    until(lambda: "In db, the crash lost what was never synced: 8 B of log; the creation of new, and 4 B of it (12 B in all)."
          in " ".join(cluster.incident().split()), "the account named the loss")


@pytest.mark.parametrize("event", ["vm shutdown db", "guest restart db", "guest stop db", "down", "reset", "reset --to before"])
def test_an_orderly_end_loses_nothing(cluster, service, folder, event):
    cluster.failsim("snapshot", "save", "before")
    with Agent(cluster, "db") as agent:
        agent("signal.signal(signal.SIGTERM, signal.SIG_IGN)" if event.startswith(("vm", "guest restart")) else "0")
        write_both(agent)
        cluster.failsim(*event.split())
        if event in ("guest restart db", "reset --to before"):
            agent.wait_for_boot()
        elif event == "vm shutdown db":
            until(lambda: agent.status()["state"] == "waiting", "the program ended")
        else:
            agent.command.wait(PATIENCE)
    assert files_in(folder) == WRITTEN


def test_a_move_or_a_pause_neither_loses_a_write_nor_makes_it_durable(cluster, agent, folder):
    write_both(agent)
    for words in "migrate db", "migrate db --type quick", "vm pause db", "vm resume db", "vm save db", "vm start db":
        cluster.failsim(*words.split())
    assert agent("read('log')") == WRITTEN["log"]
    assert (agent.crash()["lost_bytes"], files_in(folder)) == (12, SYNCED)


def test_a_saved_vm_survives_its_host(cluster, agent, folder):
    write_both(agent)
    cluster.failsim("vm", "save", "db")
    cluster.failsim("node", "kill", "node-1")
    cluster.wait("vm(db).owner != node-1")
    cluster.failsim("vm", "start", "db")
    assert agent("read('log')") == WRITTEN["log"]


@pytest.mark.parametrize("victim", ["keeper", "supervisor"])
def test_the_files_stay_as_they_were_written_if_failsim_is_killed(cluster, agent, folder, victim):
    write_both(agent)
    os.kill(agent.command.pid if victim == "keeper" else cluster._supervisor()["pid"], signal.SIGKILL)
    agent.command.stdout.read()
    assert files_in(folder) == WRITTEN
    assert "failsim" not in Path("/proc/self/mounts").read_text().replace(str(folder), "")


@pytest.mark.parametrize("sync", [
    "os.fdatasync(file)", "os.sync()", "call('syncfs', file)", "memory.flush()", "write('log', '', True)",
    "write('log', 'new', flags=os.O_DSYNC)", "os.pwritev(file, [b'new'], 0, os.RWF_DSYNC)"])
def test_every_kind_of_sync_counts_also_for_a_mapped_file(agent, folder, sync):
    (folder / "log").write_text("old")
    agent("file = os.open('log', os.O_RDWR); memory = mmap.mmap(file, 0); memory[:] = b'new'\n" + sync)
    agent("memory[:] = b'bad'\n0")
    agent.crash()
    assert files_in(folder) == {"log": "new"}


def test_a_synchronous_append_is_durable(agent, folder):
    agent("write('log', 'synced ', flags=os.O_APPEND | os.O_SYNC), write('log', 'unsynced')")
    agent.crash()
    assert files_in(folder) == SYNCED


def test_a_removed_tree_comes_back_with_its_attributes(agent, folder):
    (folder / "tree/deep").mkdir(parents=True)
    (folder / "tree/deep/file").write_text("old")
    (folder / "tree/deep/file").chmod(0o400)
    os.link("tree/deep/file", "tree/twin")
    os.symlink("deep/file", "tree/link")
    os.utime("tree/twin", (5, 7))
    agent("__import__('shutil').rmtree('tree')")
    assert agent.crash()["lost_files"] == ["tree", "tree/deep", "tree/deep/file", "tree/link", "tree/twin"]
    status = os.stat("tree/link")
    assert (stat.S_IMODE(status.st_mode), status.st_nlink, status.st_mtime, Path("tree/link").read_text()) == (0o400, 2, 7, "old")


def test_a_slow_volume_delays_each_sync(cluster, agent):
    with cluster.fault("volume-slow min=200ms"):
        assert agent("[timed(write, 'log', 'x', True) >= 0.2 for _ in range(3)]") == [True] * 3


@pytest.mark.parametrize("begin, end", [
    ("fault inject volume-stall", "fault heal --all"), ("fault inject link-cut node-1<->volume", "fault heal --all"),
    ("fault inject link-hold volume->node-1", "fault heal --all"), ("volume offline Volume1", "volume online Volume1")])
def test_a_sync_waits_for_a_volume_that_does_not_answer(cluster, agent, folder, begin, end):
    cluster.failsim(*begin.split())
    agent.send("write('log', 'synced ', True)")
    until(lambda: agent.status()["state"] == "paused", "the VM paused")
    assert not agent.has_answered(0)
    cluster.failsim(*end.split())
    assert agent.answer() is None
    agent.crash()
    assert files_in(folder) == SYNCED


def test_a_crash_during_a_stall_is_not_seen_as_an_error(cluster, agent, folder):
    with cluster.fault("volume-stall"):
        agent.send("write('log', 'unsynced', True)")
        until(lambda: files_in(folder).get("log"), "the program wrote")
        cluster.failsim("node", "kill", "node-1")
        until(lambda: not files_in(folder), "the write was lost")
    agent.wait_for_boot()


def test_a_sync_fails_on_a_failing_volume_and_makes_nothing_durable(cluster, agent, folder):
    cluster.failsim("property", "set", "cluster", "GuestWaitThreshold", 60_000)
    with cluster.fault("volume-fail"):
        assert agent("write('log', 'unsynced', True)") == "EIO"
    agent.crash()
    assert files_in(folder) == {}


def test_a_fault_crashes_the_guest_before_the_chosen_sync_of_the_first_start(cluster, service, folder):
    cluster.failsim("fault", "inject", "crash-at-sync", "db", "sync=3")
    with Agent(cluster, "db") as agent:
        agent.send("[write('log', digit, True) for digit in '12345']")
        agent.wait_for_boot()
        assert agent("write('log', '!', True), read('log')") == [None, "12!"]
        assert agent.status()["runs"][0]["outcome"] == "crashed with its guest before sync 3"
    assert cluster.ask("/v1/faults") == []
    cluster.wait("vm(db).restarts == 1")


def test_the_same_seed_and_writes_give_the_same_disk(cluster, service, tmp_path_factory):
    def crashed_disk(seed):
        folder = tmp_path_factory.mktemp("disk")
        with Agent(cluster, "db", "--disk-seed", seed, cwd=folder) as agent:
            agent("write('old', 'o' * 8192), write('replaced', 'old'), os.sync(), write('old', 'n' * 20000, flags=0)")
            agent("write('named', 'synced', True), write('draft', 'new'), os.rename('draft', 'replaced')")
            agent.crash()
        return files_in(folder)

    disks = [crashed_disk(seed) for seed in range(1, 13)]
    assert disks[:3] == [crashed_disk(seed) for seed in (1, 2, 3)]
    assert any({"o", "n"} <= set(disk["old"]) for disk in disks)
    assert {disk.get("named") for disk in disks} == {None, "synced"}
    assert {"old", ""} <= {disk["replaced"] for disk in disks}


def test_a_shared_folder_bypasses_the_disk_and_the_system_is_read_only(cluster, service, folder):
    (folder / "logs").mkdir()
    with Agent(cluster, "db", "--share", "logs") as agent:
        assert agent("write('/etc/failsim-test', 'x')") == agent("write('/usr/failsim-test', 'x')") == "EROFS"
        agent("write('logs/kept', 'x'), write('lost', 'x'), write('/dev/shm/lost', 'x')")
        agent.crash()
        assert (files_in(folder), agent("os.listdir('/dev/shm')")) == ({"logs/kept": "x"}, [])


def test_without_a_disk_a_crash_is_no_all_clear(cluster, service, folder):
    with Agent(cluster, "db", "--signals-only") as agent:
        write_both(agent)
        assert agent.crash()["lost_bytes"] is None
    assert files_in(folder) == WRITTEN
    assert [one["reason"] for one in cluster.ask("/v1/problems")] == ["vm-program-spared"]
    assert not cluster.failsim("explain", "incident")["all_clear"]


def test_changes_from_outside_are_seen_at_once(agent, folder):
    for text in "one", "two", "three":
        (folder / "draft").write_text(text)
        os.rename("draft", "file")
        assert agent("read('file'), os.listdir()") == [text, ["file"]]
    os.remove("file")
    assert agent("read('file')") == "ENOENT"


def test_sockets_and_fifos_connect_the_program_with_this_machine(agent, folder):
    agent("inner = socket.socket(socket.AF_UNIX); inner.bind('inner'); inner.listen(); os.mkfifo('pipe')\n0")
    with socket.socket(socket.AF_UNIX) as outer, socket.socket(socket.AF_UNIX) as client:
        outer.bind("outer")
        outer.listen()
        client.connect("inner")
        assert agent("inner.accept()[0].send(b'!'), socket.socket(socket.AF_UNIX).connect('outer')") == [1, None]
        assert client.recv(1) == b"!"
    agent.send("os.sync(), read('pipe')")
    Path("pipe").write_text("through")
    assert agent.answer() == [None, "through"]
    agent.crash()
    assert stat.S_ISSOCK(os.lstat("inner").st_mode) and stat.S_ISFIFO(os.lstat("pipe").st_mode)


def test_more_files_than_descriptors_can_be_used(cluster, service, folder):
    for number in range(3000):
        (folder / str(number % 100) / str(number)).mkdir(parents=True)
    with Agent(cluster, "db", prefix=["prlimit", "--nofile=1024"]) as agent:
        agent("os.chdir('7/7')")
        assert agent("sum(len(folders) for _, folders, _ in os.walk('../..')), write('here', 'x')") == [3100, None]


@pytest.mark.skipif(os.geteuid() != 0, reason="Only root can change its user.")
def test_a_program_that_changes_its_user_has_that_users_rights(cluster, service, folder):
    folder.chmod(0o777)
    (folder / "private").touch(0o600)
    (folder / "of-group").touch(0o060)
    os.chown("of-group", 0, 4321)
    script = "cat private; cat of-group && umask 2 && touch own"
    done = subprocess.run(["failsim", "--dir", cluster.directory, "guest", "run", "db", "--", "setpriv", "--reuid=1234", "--regid=1234",
                           "--groups=4321", "sh", "-c", script], capture_output=True, text=True)
    assert "private: Permission denied" in done.stderr
    status = os.stat("own")
    assert (status.st_uid, status.st_gid, stat.S_IMODE(status.st_mode)) == (1234, 1234, 0o664)
