"""Real databases for the deep tests and the benchmarks: the command of each server, and a client that writes numbers."""
import base64
import http.client
import json
import os
import shutil
import socket
import subprocess
from pathlib import Path

# PostgreSQL refuses to run as root.
ORDINARY_USER = ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"] if os.geteuid() == 0 else []


def postgres_programs():
    return max(Path("/usr/lib/postgresql").glob("*/bin"), default=Path("postgresql"))


class Redis:
    program = "redis-server"
    failures = (OSError,)

    def __init__(self, folder, appendfsync):
        self.command = [self.program, "--bind", "{address}", "--dir", folder, "--appendonly", "yes", "--appendfsync", appendfsync,
                        "--protected-mode", "no"]  # A client in a VM does not connect from 127.0.0.1.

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
        stream = open(self.stream.fileno(), "rb", closefd=False)
        return {int((stream.readline(), stream.readline())[1]) for _ in range(count)}


class PostgreSQL:
    program = postgres_programs() / "postgres"

    def __init__(self, folder, *settings):
        import psycopg2
        self.driver = psycopg2
        self.failures = (psycopg2.Error,)
        if ORDINARY_USER:
            shutil.chown(folder, "nobody")
        subprocess.run([*ORDINARY_USER, postgres_programs() / "initdb", "--auth=trust", "--username=test", "--no-sync", folder],
                       check=True, cwd="/", stdout=subprocess.DEVNULL)
        with open(Path(folder, "pg_hba.conf"), "a") as rules:
            rules.write("host all all 127.0.0.0/8 trust\n")
        self.command = [*ORDINARY_USER, self.program, "-D", folder, "-h", "{address}", "-k", "", *(f"--{one}" for one in settings)]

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


class Etcd:
    program = "etcd"
    failures = (OSError, http.client.HTTPException)

    def __init__(self, folder):
        self.command = [self.program, "--data-dir", Path(folder, "etcd"), "--listen-client-urls", "http://{address}:2379",
                        "--advertise-client-urls", "http://{address}:2379", "--listen-peer-urls", "http://{address}:2380"]

    def connect(self, address):
        self.connection = http.client.HTTPConnection(address, 2379)

    def ask(self, path, **fields):
        self.connection.request("POST", path, json.dumps({name: base64.b64encode(value.encode()).decode() for name, value in fields.items()}))
        response = self.connection.getresponse()
        if response.status != 200:
            raise ConnectionError(response.read())
        return json.load(response)

    def write(self, number):
        self.ask("/v3/kv/put", key=str(number))

    def read(self):
        return {int(base64.b64decode(one["key"])) for one in self.ask("/v3/kv/range", key="0", range_end=":")["kvs"]}
