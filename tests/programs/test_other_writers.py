"""Tests that a crash never undoes what the user or another VM has done in the same folder."""
import fcntl
import mmap
import os
from pathlib import Path

import pytest

import agent as outside
from witness import Agent, files_in

# What the program does, what the other writer does then, and the files after the crash. The file `f` exists with "old".
CONFLICTS = {
    "append": ("write('f', ' mine')", "write('f', ' theirs')", {"f": "old mine theirs"}),
    "overwrite": ("write('f', 'MY', flags=0)", "write('f', 'T', flags=0, at=2)", {"f": "MYT"}),
    "truncate": ("write('f', ' mine')", "os.truncate('f', 1)", {"f": "o"}),
    "write to a new file": ("write('g', 'mine')", "write('g', ' theirs')", {"f": "old", "g": "mine theirs"}),
    "replace a new file": ("write('g', 'mine')", "write('h', 'theirs'), os.rename('h', 'g')", {"f": "old", "g": "theirs"}),
    "rename a new file": ("write('g', 'mine')", "os.rename('g', 'h')", {"f": "old", "h": "mine"}),
    "link a new file": ("write('g', 'mine')", "os.link('g', 'h')", {"f": "old", "g": "mine", "h": "mine"}),
    "take a freed name": ("os.remove('f')", "write('f', 'theirs')", {"f": "theirs"}),
    "take a former name": ("os.rename('f', 'g')", "write('f', 'theirs')", {"f": "theirs", "g": "old"}),
    "write to a renamed file": ("os.rename('f', 'g')", "write('g', ' theirs')", {"g": "old theirs"}),
    "write to a replacement": ("write('g', 'mine'), os.rename('g', 'f')", "write('f', ' theirs')", {"f": "mine theirs"}),
    "use a new folder": ("os.mkdir('d')", "write('d/g', 'theirs')", {"f": "old", "d/g": "theirs"}),
    "use a renamed folder": ("os.makedirs('d/e'), os.sync(), os.rename('d', 'x')", "write('x/e/g', 'theirs')", {"f": "old", "x/e/g": "theirs"}),
    "remove the first link": ("os.link('f', 'g')", "os.remove('f')", {"g": "old"}),
}


@pytest.fixture
def other(cluster, folder):
    cluster.failsim("vm", "create", "web", "--owner", "node-2", "--modelled", "--start")
    with Agent(cluster, "web") as started:
        yield started


@pytest.mark.parametrize("writer", ["user", "vm"])
def test_the_other_writers_work_stays_and_the_skipped_undo_is_named(cluster, agent, other, folder, writer):
    for name, (mine, theirs, expected) in CONFLICTS.items():
        (folder / name).mkdir()
        os.chdir(folder / name)
        Path("f").write_text("old")
        agent(f"os.chdir({name!r}), {mine}")
        other(f"os.chdir({os.getcwd()!r}), {theirs}") if writer == "vm" else outside.evaluate(theirs, outside.names())
        assert "could not undo" in agent.crash()["loss"] or name == "replace a new file", name
        assert files_in(folder / name) == expected, name
    assert not cluster.failsim("explain", "incident")["all_clear"]


def test_the_program_does_not_get_a_file_back_by_writing_again(agent, folder):
    agent("write('log', 'a')")
    outside.write("log", "b")
    agent("write('log', 'c')")
    assert "log, because another process has changed it" in agent.crash()["loss"]
    assert files_in(folder) == {"log": "abc"}


def test_a_file_that_this_machine_has_mapped_is_left_alone(agent, folder):
    Path("f").write_text("old")
    with open("f", "r+b") as file, mmap.mmap(file.fileno(), 0) as memory:
        memory[0:1] = b"T"
        agent("write('f', 'M', flags=0, at=1)")
        assert "open for writing" in agent.crash()["loss"]
    assert files_in(folder) == {"f": "TMd"}


def test_a_reader_and_unrelated_files_do_not_prevent_the_undo(cluster, agent, other, folder):
    agent("write('mine', 'x')")
    other("write('theirs', 'x'), read('mine')")
    with open("mine"):
        agent.crash()
    assert files_in(folder) == {"theirs": "x"}
    assert cluster.ask("/v1/problems") == []


def test_two_vms_that_append_to_one_file_lose_no_record(agent, other, folder):
    for one in agent, other:
        one.send(f"log = os.open('log', os.O_WRONLY | os.O_APPEND | os.O_CREAT)\n[os.write(log, b'{one.vm} %50d\\n' % n) for n in range(2000)][0]")
    for one in agent, other:
        one.answer()
    before = Path("log").read_text()
    agent.crash()
    assert Path("log").read_text() == before
    assert sorted(before.splitlines()) == sorted(f"{vm} {n:50}" for vm in ("db", "web") for n in range(2000))


@pytest.mark.parametrize("lock", ["flock", "lockf"])
def test_a_lock_excludes_other_vms_and_this_machine_until_its_holder_crashes(agent, other, folder, lock):
    take = f"file = open('lock', 'w')\nfcntl.{lock}(file, fcntl.LOCK_EX | %s)"
    assert agent("write('lock', '', True)\n" + take % "fcntl.LOCK_NB") is None
    assert other(take % "fcntl.LOCK_NB") == "EAGAIN"
    with open("lock", "a") as file, pytest.raises(BlockingIOError):
        getattr(fcntl, lock)(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    other.send(take % 0)
    agent.crash()
    assert other.answer() is None
