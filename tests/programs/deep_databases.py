"""Moves and crashes the VMs of real databases under load, and then looks for every acknowledged write."""
import os
import shutil
import tempfile
import threading
from pathlib import Path

import pytest

from databases import Etcd, PostgreSQL, Redis
from witness import until

MIGRATIONS = 50
CRASHES = 100
FAULTS = ["kill OWNER", "power-off OWNER", "guest-crash db", "kill OWNER", "guest-crash db"] * 4 + ["freeze OWNER"]


def copies_in(folder):
    """Returns the PID namespaces of the processes that work in the folder. Each start has a new one."""
    copies = set()
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if os.readlink(process / "cwd") == folder:
                copies.add(os.readlink(process / "ns/pid"))
        except OSError:
            continue  # The process has ended, or belongs to another user.
    return copies


class Load:
    def __init__(self, database, address, folder):
        self.acknowledged, self.connections, self.most_copies = [], 0, 0
        self.ended = threading.Event()
        self.threads = [threading.Thread(target=work, args=arguments, daemon=True)
                        for work, arguments in [(self.write, (database, address)), (self.count_copies, (folder,))]]
        for thread in self.threads:
            thread.start()

    def write(self, database, address):
        number = 0
        while not self.ended.wait(0.01):
            try:
                database.connect(address)
                is_new = True
                while not self.ended.is_set():
                    number += 1
                    database.write(number)
                    self.connections += is_new
                    is_new = False
                    self.acknowledged.append(number)
            except database.failures:
                continue

    def count_copies(self, folder):
        # One search may see a copy that ends, and then the next one. Two copies at once are seen by two searches.
        while not self.ended.wait(0.01):
            self.most_copies = max(self.most_copies, len(copies_in(folder) & copies_in(folder)))

    def wait_for_writes(self):
        before = len(self.acknowledged)
        until(lambda: len(self.acknowledged) > before + 20, "the database took writes")

    def end(self):
        self.ended.set()
        for thread in self.threads:
            thread.join()


@pytest.fixture
def data(cluster):
    cluster.failsim("vm", "create", "db", "--memory", "64MiB", "--start")
    cluster.failsim("property", "set", "group/db", "FailoverThreshold", 1000)
    cluster.failsim("property", "set", "cluster", "QuarantineThreshold", 1000)
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:
        yield folder


def database_in(folder, kind, settings):
    if not shutil.which(kind.program):
        pytest.skip(f"{kind.program} is not installed.")
    return kind(folder, *settings)


def crash(cluster, db, number):
    owner, starts = cluster.ask("/v1/vms/db")["owner_node"], db.status()["starts"]
    with cluster.fault(FAULTS[number % len(FAULTS)].replace("OWNER", owner)):
        cluster.wait(f"vm(db).restarts > {number}")
    cluster.wait(f"node({owner}).state == Up")
    until(lambda: db.status()["starts"] == starts + 1, "the database was started again")


@pytest.mark.parametrize("kind, settings", [(Redis, ["always"]), (PostgreSQL, []), (Etcd, [])])
def test_no_acknowledged_write_is_lost_and_no_process_is_left(cluster, data, kind, settings):
    database = database_in(data, kind, settings)
    with cluster.guest("db", ["env", "-C", data, *database.command]) as db:
        load = Load(database, db.address, data)
        load.wait_for_writes()
        for _ in range(MIGRATIONS):
            cluster.failsim("migrate", "db")
            load.wait_for_writes()
        assert load.connections == 1
        for number in range(CRASHES):
            crash(cluster, db, number)
            load.wait_for_writes()
        load.end()
        print(f"{kind.__name__} has acknowledged {len(load.acknowledged)} writes.")
        assert set(load.acknowledged) <= database.read()
        assert (db.status()["starts"], load.most_copies) == (CRASHES + 1, 1)
    assert copies_in(data) == set()


@pytest.mark.parametrize("kind, settings", [(Redis, ["everysec"]), (PostgreSQL, ["fsync=off"])])
def test_a_database_that_does_not_sync_loses_acknowledged_writes(cluster, data, kind, settings):
    database = database_in(data, kind, settings)
    with cluster.guest("db", database.command) as db:
        load = Load(database, db.address, data)
        for number in range(3):
            load.wait_for_writes()
            crash(cluster, db, number)
        load.wait_for_writes()
        load.end()
        lost = set(load.acknowledged) - database.read()
        print(f"{kind.__name__} has lost {len(lost)} of {len(load.acknowledged)} writes.")
        assert lost
