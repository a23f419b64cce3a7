"""Moves and fails the VMs of PostgreSQL and Redis under load, and then looks for every acknowledged write."""
import os
import shutil
import socket
import subprocess
import tempfile
import threading
from pathlib import Path

import pytest

from witness import until

MIGRATIONS = 50
FAILOVERS = 20


class Redis:
    failures = (OSError,)

    def __init__(self, folder):
        if not shutil.which("redis-server"):
            pytest.skip("redis-server is not installed.")
        self.command = ["redis-server", "--bind", "{address}", "--dir", folder,
                        "--appendonly", "yes", "--appendfsync", "always"]

    def connect(self, address):
        self.stream = socket.create_connection((address, 6379)).makefile("rwb", buffering=0)

    def ask(self, line):
        self.stream.write(line.encode() + b"\r\n")
        reply = self.stream.readline()
        if not reply.endswith(b"\r\n") or reply.startswith(b"-"):
            raise ConnectionError(reply)
        return int(reply[1:])

    def write(self, number):
        self.ask(f"rpush written {number}")

    def read(self):
        count = self.ask("lrange written 0 -1")
        return {int((self.stream.readline(), self.stream.readline())[1]) for _ in range(count)}


class PostgreSQL:
    def __init__(self, folder):
        self.driver = pytest.importorskip("psycopg2")
        self.failures = (self.driver.OperationalError, self.driver.InterfaceError)
        programs = max(Path("/usr/lib/postgresql").glob("*/bin"), default=None) or pytest.skip("PostgreSQL is not installed.")
        user = []
        if os.geteuid() == 0:  # PostgreSQL refuses to run as root.
            shutil.chown(folder, "nobody")
            user = ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"]
        subprocess.run([*user, programs / "initdb", "--auth=trust", "--username=test", "--no-sync", folder], check=True, cwd="/")
        with open(Path(folder, "pg_hba.conf"), "a") as rules:
            rules.write("host all all 127.0.0.0/8 trust\n")
        self.command = [*user, programs / "postgres", "-D", folder, "-h", "{address}", "-k", ""]

    def connect(self, address):
        connection = self.driver.connect(host=address, user="test", dbname="postgres")
        connection.autocommit = True
        self.cursor = connection.cursor()
        self.cursor.execute("create table if not exists written (number integer)")

    def write(self, number):
        self.cursor.execute("insert into written values (%s)", [number])

    def read(self):
        self.cursor.execute("select number from written")
        return {number for number, in self.cursor}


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


@pytest.mark.parametrize("kind", [Redis, PostgreSQL])
def test_no_acknowledged_write_is_lost_and_no_process_is_left(cluster, kind):
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:
        database = kind(folder)
        cluster.failsim("vm", "create", "db", "--memory", "64MiB", "--start")
        cluster.failsim("property", "set", "group/db", "FailoverThreshold", 1000)
        with cluster.guest("db", database.command) as db:
            load = Load(database, db.address, folder)
            load.wait_for_writes()
            for _ in range(MIGRATIONS):
                cluster.failsim("migrate", "db")
                load.wait_for_writes()
            assert load.connections == 1
            for round_ in range(FAILOVERS):
                owner = cluster.ask("/v1/vms/db")["owner_node"]
                with cluster.fault(["kill", "power-off", "kill", "freeze"][round_ % 4], owner):
                    until(lambda: load.connections == round_ + 2, "the client had a new connection")
                cluster.wait(f"node({owner}).state == Up")
                load.wait_for_writes()
            load.end()
            print(f"{kind.__name__} has acknowledged {len(load.acknowledged)} writes.")
            assert set(load.acknowledged) <= database.read()
            assert (db.status()["starts"], load.most_copies) == (FAILOVERS + 1, 1)
        assert copies_in(folder) == set()
