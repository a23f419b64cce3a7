"""measure_disk.py [LAZYFS]: prints the figures of `tools/bench disk`.

Each workload runs in turns on the bare disk, on LazyFS and in a VM. Its client runs beside its server, so that only the
disk differs. `measure_disk.py --work NAME ADDRESS` performs one in the working directory, and prints its rate.
"""
import contextlib
import copy
import os
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from databases import Etcd, PostgreSQL, Redis, postgres_programs
from failsim import Cluster
from figures import report
from witness import until

SECONDS = 3
ROUNDS = 3


def rate_of(step):
    count, began = 0, time.monotonic()
    while time.monotonic() < began + SECONDS:
        step(count)
        count += 1
    return count / (time.monotonic() - began)


@contextlib.contextmanager
def serving(database, address):
    def takes_writes():
        with contextlib.suppress(*database.failures):
            database.connect(address)
            database.write(0)
            return True

    words = [str(word).replace("{address}", address) for word in database.command]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            until(takes_writes, "the server took a write")
            yield
        finally:
            server.send_signal(2)


def synced_writes(_):
    file = os.open("file", os.O_WRONLY | os.O_CREAT)
    return rate_of(lambda count: (os.pwrite(file, bytes(4096), count % 4096 * 4096), os.fdatasync(file)))


def small_appends(_):
    file = os.open("file", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    return rate_of(lambda _: os.write(file, bytes(64)))


def sqlite(_):
    database = sqlite3.connect("file", isolation_level=None)
    database.executescript("pragma journal_mode = wal; create table written (number)")
    return rate_of(lambda count: database.execute("insert into written values (?)", [count]))


def postgresql(address):
    with serving(PostgreSQL(os.getcwd()), address):
        pgbench = [postgres_programs() / "pgbench", "--host", address, "--username", "test", "postgres"]
        subprocess.run([*pgbench, "--initialize"], check=True, capture_output=True)
        return float(re.search(r"tps = ([\d.]+)", subprocess.check_output([*pgbench, "--time", str(SECONDS), "--client", "4"], text=True))[1])


def etcd(address):
    def client_rate(client):
        client.connect(address)
        return rate_of(client.write)

    database = Etcd(os.getcwd())
    with serving(database, address), ThreadPoolExecutor(8) as clients:
        return sum(clients.map(client_rate, [copy.copy(database) for _ in range(8)]))


def redis(appendfsync):
    def work(address):
        with serving(Redis(os.getcwd(), appendfsync), address):
            printed = subprocess.check_output(["redis-benchmark", "-h", address, "-t", "set", "-n", "100000", "--csv"], text=True)
        return float(printed.splitlines()[-1].split(",")[1].strip('"'))
    return work


DATABASES = {"PostgreSQL": postgresql, "SQLite": sqlite, "etcd": etcd, "Redis, always": redis("always"), "Redis, everysec": redis("everysec")}
WORKLOADS = {"write and fdatasync": synced_writes, "small appends": small_appends, **DATABASES}


@contextlib.contextmanager
def on_lazyfs(program, folder):
    """Yields the mount point. These are the settings with which LazyFS is shipped."""
    for name in "mount", "root":
        (folder / name).mkdir()
    (folder / "settings").write_text(f'[faults]\nfifo_path="{folder}/faults"\n[cache]\napply_eviction=false\n[cache.simple]\n'
                                     'custom_size="1gb"\nblocks_per_page=1\n[filesystem]\nlog_all_operations=false\nlogfile=""\n')
    options = f"modules=subdir,subdir={folder}/root" + (",allow_other" if os.geteuid() == 0 else "")
    with subprocess.Popen([program, folder / "mount", "--config-path", folder / "settings", "-o", options, "-f"],
                          stdout=subprocess.DEVNULL) as server:
        try:
            until(lambda: os.path.ismount(folder / "mount"), "LazyFS was mounted")
            yield folder / "mount"
        finally:
            server.kill()
            server.wait()
            subprocess.run(["fusermount3", "-uz", folder / "mount"], check=True)


def measure(cluster, name, place, lazyfs):
    work = [sys.executable, "-B", os.path.abspath(__file__), "--work", name, cluster.failsim("guest", "address", "db")["address"]]
    if place == "VM":
        work = ["failsim", "--dir", cluster.directory, "guest", "run", "db", "--", *work]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as scratch:
        os.chmod(scratch, 0o755)
        with on_lazyfs(lazyfs, Path(scratch)) if place == "LazyFS" else contextlib.nullcontext(Path(scratch)) as folder:
            (folder / "data").mkdir()
            rate = float(subprocess.check_output(work, cwd=folder / "data"))
    os.sync()
    return rate


def main(lazyfs=""):
    if not lazyfs:
        print("LazyFS is left out. Name its program with --lazyfs.", file=sys.stderr)
    places = ["VM", "bare disk", *(["LazyFS"] if lazyfs else [])]
    ratios = []
    with tempfile.TemporaryDirectory() as folder, Cluster(folder) as cluster:
        cluster.start()
        cluster.failsim("vm", "create", "db", "--modelled", "--start")
        for name in WORKLOADS:
            rounds = [[measure(cluster, name, place, lazyfs) for place in places] for _ in range(ROUNDS)]
            in_vm, bare, *peer = (round(statistics.median(rates)) for rates in zip(*rounds))
            report(name, "rate_to_bare", in_vm, "/s", peer="the bare disk", peer_value=bare, **({"least_ratio": 0.5} if name in DATABASES else {}))
            if peer:
                report(name, "rate", in_vm, "/s", peer="LazyFS", peer_value=peer[0], least_ratio=1)
                ratios.append(in_vm / peer[0])
    if ratios:
        report("all workloads", "geometric_mean", statistics.geometric_mean(ratios), "times", peer="LazyFS", peer_value=1, least_ratio=2)


if __name__ == "__main__":
    print(WORKLOADS[sys.argv[2]](sys.argv[3])) if sys.argv[1:2] == ["--work"] else main(*sys.argv[1:])
