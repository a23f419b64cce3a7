"""Runs random histories of file operations in a VM, and compares the result with a model.

The model performs the same operations in a folder on the bare disk, and takes a copy of what each sync makes durable.
HISTORIES is their number.
"""
import os
import random
from pathlib import Path

import pytest

import agent as bare
from witness import Agent

FOLDERS = ["d", "e", "d/s"]
FILES = ["a", "b", "c", "d/a", "d/b", "e/a", "d/s/a"]
SECTOR = 512
HELPERS = """
def change(path, action):
    file = os.open(path, os.O_RDWR)
    try:
        return action(file)
    finally:
        os.close(file)
def store(file, text, syncs):
    if os.fstat(file).st_size >= len(text):
        with mmap.mmap(file, 0) as memory:
            memory[:len(text)] = text.encode()
            syncs and memory.flush()
        return 'stored'
0"""


def operation(dice):
    """Returns Python source, and the path that it syncs if it succeeds. "*" stands for the whole disk."""
    file, other, folder = dice.choice(FILES), dice.choice(FILES), dice.choice(FOLDERS)
    text = f"{chr(dice.randrange(65, 91))!r} * {dice.choice([1, 7, 512, 4096, dice.randrange(1, 20000)])}"
    at, size = dice.choice([0, 4096, dice.randrange(12000)]), dice.randrange(1, 9000)
    return dice.choice([
        *[(f"write({file!r}, {text})", None), (f"write({file!r}, {text}, flags=0, at={at})", None)] * 3,
        (f"write({file!r}, {text}, flags=os.O_TRUNC)", None),
        (f"write({file!r}, {text}, flags={dice.choice(['os.O_SYNC', 'os.O_DSYNC | os.O_APPEND'])})", file),
        (f"os.truncate({file!r}, {at})", None),
        (f"change({file!r}, lambda file: os.posix_fallocate(file, {at}, {size}))", None),
        (f"change({file!r}, lambda file: call('fallocate', file, 3, ctypes.c_long({at}), ctypes.c_long({size})))", None),
        (f"change({file!r}, lambda file: store(file, {text}, False))", None),
        (f"change({file!r}, lambda file: store(file, {text}, True)) or os.stat('')", file),
        *[(f"os.rename({file!r}, {other!r})", None), (f"os.remove({file!r})", None)] * 2,
        (f"call('renameat2', -100, {file.encode()}, -100, {other.encode()}, 2)", None),
        (f"os.link({file!r}, {other!r})", None),
        (f"os.symlink('nowhere', {file + '.link'!r})", None),
        (f"os.remove({file + '.link'!r})", None),
        (f"os.mkdir({folder!r})", None),
        (f"os.rmdir({folder!r})", None),
        (f"os.rename({folder!r}, {dice.choice(FOLDERS)!r})", None),
        (f"fsync({file!r})", file),
        dice.choice([(f"fsync({folder!r})", folder), ("fsync('.')", "."), ("change('/dev/null', lambda file: call('syncfs', file))", "*")]),
    ])


def entries_of(folder):
    """Returns the content of each file, None for a folder, and the target of a link."""
    return {str(path.relative_to(folder)): os.readlink(path) if path.is_symlink() else None if path.is_dir() else path.read_bytes()
            for path in folder.rglob("*")}


class Model:
    def __init__(self, folder):
        self.folder, self.names = folder, bare.names()
        bare.evaluate(HELPERS, self.names)
        self.open_files = {}  # They keep the numbers of removed files from being used again.
        self.durable, self.smallest = {}, {}
        self.sync("*")

    def files(self):
        numbers = {name: (self.folder / name).stat().st_ino
                   for name, content in entries_of(self.folder).items() if isinstance(content, bytes)}
        for name, number in numbers.items():
            if number not in self.open_files:
                self.open_files[number] = open(self.folder / name, "rb", buffering=0)
        return numbers

    def content(self, number):
        return os.pread(self.open_files[number].fileno(), 1 << 20, 0)

    def perform(self, source, synced=None):
        os.chdir(self.folder)
        result = bare.evaluate(source.replace("'syncfs'", "'fsync'").replace("'/dev/null'", repr(str(self.folder.parent / "any"))), self.names)
        for name, number in self.files().items():
            size = 0 if "O_TRUNC" in source and f"({name!r}" in source else len(self.content(number))
            self.smallest[number] = min(self.smallest.get(number, 0), size)
        if synced and result in (None, 0, "stored"):
            self.sync(synced)
        return result

    def sync(self, path):
        files = self.files()
        for number in {number for name, number in files.items() if path in (name, "*")}:
            self.durable[number] = self.content(number)
            self.smallest[number] = len(self.durable[number])
        self.durable_names = entries_of(self.folder) | files

    def after_crash(self):
        return {name: self.durable.get(entry, b"") if isinstance(entry, int) else entry for name, entry in self.durable_names.items()}

    def could_be_torn_to(self, number, content):
        """Each sector is the durable one or the latest, or has zeros beyond a truncation."""
        durable, latest, smallest = self.durable.get(number, b""), self.content(number), self.smallest[number]
        sources = [one.ljust(len(content), b"\0")[:len(content)] for one in (durable, latest, durable[:smallest])]
        return smallest <= len(content) <= max(len(durable), len(latest)) and all(
            content[at:at + SECTOR] in [one[at:at + SECTOR] for one in sources] for at in range(0, len(content), SECTOR))


def check_torn_disk(model, after, synced_all):
    assert all(any(model.could_be_torn_to(number, content) for number in model.open_files)
               for content in after.values() if isinstance(content, bytes))
    for name, number in model.files().items():
        if synced_all.get(name) == number:  # It has had this name ever since the last sync of the whole disk.
            assert model.could_be_torn_to(number, after[name]), name


def run_history(cluster, root, seed):
    dice = random.Random(seed)
    disk, twin = root / "disk", root / "twin"
    for folder in disk, twin:
        (folder / "d").mkdir(parents=True)
        for name in "a", "d/a":
            (folder / name).write_bytes(b"0" * 6000)
    (root / "any").touch()
    model = Model(twin)
    kind = dice.choice(["no crash", "crash", "crash", "torn", "other writer", "other writer"])
    is_torn = kind == "torn" or (kind == "other writer" and dice.random() < 0.3)
    synced_all, theirs = model.files(), {}
    with Agent(cluster, "db", *(["--disk-seed", seed] if is_torn else []), cwd=disk) as agent:
        agent(HELPERS)
        for _ in range(dice.randrange(1, 50)):
            source, synced = operation(dice)
            if kind == "other writer" and dice.random() < 0.15:
                name = dice.choice(FILES)
                source = f"write({name!r}, 'theirs', flags={dice.choice([0, os.O_APPEND])})"
                os.chdir(disk)
                if bare.evaluate(source, model.names) is model.perform(source) is None:
                    theirs[name] = model.files()[name], (disk / name).read_bytes(), True
                continue
            assert agent(source) == model.perform(source, synced), source
            files = model.files()
            synced_all = files if synced == "*" else {name: number for name, number in synced_all.items() if files.get(name) == number}
            theirs = {name: (number, written, is_untouched and model.content(number) == written)
                      for name, (number, written, is_untouched) in theirs.items() if files.get(name) == number}
        before = entries_of(twin)
        assert entries_of(disk) == before
        if kind != "no crash":
            agent.crash()
    after = entries_of(disk)
    if kind == "other writer":
        for name, (number, written, is_untouched) in theirs.items():
            assert after.get(name) in ([written] if is_untouched else [written, before[name], model.durable.get(number)]) or (
                is_torn and not is_untouched and name in after), name
    elif kind == "torn":
        check_torn_disk(model, after, synced_all)
    else:
        assert after == (before if kind == "no crash" else model.after_crash())
    for file in model.open_files.values():
        file.close()


def test_histories(cluster, service, folder):
    for seed in range(int(os.environ.get("HISTORIES", 15))):
        try:
            run_history(cluster, Path(folder, str(seed)), seed)
        except AssertionError as error:
            pytest.fail(f"History {seed}: {error}")
