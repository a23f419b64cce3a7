"""Prints a line of JSON for each figure of `tools/bench programs`."""
import contextlib
import os
import socket
import statistics
import tempfile
import threading
import time
from pathlib import Path

import traffic
from failsim import Cluster
from figures import report
from service import PORT
from witness import SETTINGS, Service, echoes, until

TOLERANCE_MS = 100
WAIT_THRESHOLD_MS = 2000
MIGRATIONS = 41


class Client:
    """Asks the service every millisecond. A reset or a refusal also ends a silence, because only a running VM sends it."""

    def __init__(self, address):
        self.times, self.replies, self.resets, self.is_done = [], 0, 0, False
        threading.Thread(target=self.ask, args=(address,), daemon=True).start()
        self.wait_for_replies()

    def ask(self, address):
        while not self.is_done:
            with socket.socket() as connection:
                if connection.connect_ex((address, PORT)) == 0:
                    while not self.is_done and echoes(connection):
                        self.times.append(time.monotonic())
                        self.replies += 1
                        time.sleep(0.001)
                    self.resets += 1
            self.times.append(time.monotonic())
            time.sleep(0.001)

    def also_ask_with_udp(self, address):
        """After a silence, TCP waits for its next retransmission."""
        link = traffic.opened("udp", address, PORT, 0.001)
        while not self.is_done:
            with contextlib.suppress(OSError):
                link.send(b"x")
                link.recv(1)
                self.times.append(time.monotonic())
            time.sleep(0.001)

    def wait_for_replies(self):
        before = self.replies
        until(lambda: self.replies > before + 100, "the service replied")

    def silence_during(self, action):
        """Returns the longest silence in milliseconds."""
        first = len(self.times) - 1
        action()
        self.wait_for_replies()
        times = self.times[first:]
        return 1000 * max(later - earlier for earlier, later in zip(times, times[1:]))


def downtime_ms(cluster):
    def settled():
        outages = cluster.ask("/v1/objects/outage")
        return all(one["end_time"] and not one["is_estimate"] for one in outages) and [outages]
    return {one["start_time"]: one["duration_ms"] for one in until(settled, "the outages were measured")[0]}


def measure_rows(cluster, client):
    def for_a_while(fault, seconds):
        with cluster.fault(fault.replace("OWNER", cluster.ask("/v1/vms/db")["owner_node"])):
            time.sleep(seconds)

    def between(stop, resume):
        cluster.failsim(*stop.split(), "db")
        time.sleep(1)
        cluster.failsim(*resume.split(), "db")

    def without_lease():
        owner = cluster.ask("/v1/vms/db")["owner_node"]
        for_a_while("freeze " + ",".join({"node-1", "node-2", "node-3"} - {owner}), 5)

    def post_copy_wait():
        cluster.failsim("migrate", "db", "--on-no-convergence", "post-copy", "--max-rounds", 1, "--downtime-limit", "10ms", "--bandwidth", "16MiB/s", "--no-wait")
        cluster.wait("vm(db).migration_state == 0 or vm(db).owner != " + cluster.ask("/v1/vms/db")["owner_node"])
        for_a_while("link-hold all<->all class=data", 3)

    def slow_boot():
        cluster.failsim("property", "set", "vm/db", "BootTime", 1000)
        cluster.failsim("vm", "reset", "db")

    rows = [
        ("live migration", lambda: cluster.failsim("migrate", "db"), 0, 0),
        ("quick migration", lambda: cluster.failsim("migrate", "db", "--type", "quick"), 0, 0),
        ("hung guest", lambda: between("guest hang", "guest recover"), 0, 0),
        ("frozen host", lambda: for_a_while("freeze OWNER", 1), 0, 0),
        ("expired lease", without_lease, 0, 1),
        ("stalled disk", lambda: for_a_while("volume-stall", 4), WAIT_THRESHOLD_MS, 0),
        ("wait for pages", post_copy_wait, WAIT_THRESHOLD_MS, 0),
        ("killed host", lambda: for_a_while("kill OWNER", 1), 0, 1),
        ("host that dies silently", lambda: for_a_while("kill OWNER evidence=silent", 8), 0, 1),
        ("crashed guest", lambda: for_a_while("guest-crash db", 2), 0, 1),
        ("reset with a boot of 1 s", slow_boot, 0, 1),
    ]
    for name, action, threshold, resets in rows:
        known, resets_before = downtime_ms(cluster), client.resets
        silence = client.silence_during(action)
        cluster.wait("node(node-1).state == Up and node(node-2).state == Up and node(node-3).state == Up and vm(db).migration_state == 0")
        time.sleep(1)
        outage = max(length for start, length in downtime_ms(cluster).items() if start not in known)
        report(name, "outage", outage, "ms")
        report(name, "silence_error", round(abs(silence - (outage - threshold)), 1), "ms", TOLERANCE_MS)
        assert client.resets - resets_before == resets, f"{name}: the connection was reset {client.resets - resets_before} times."


def measure_migrations(cluster, client):
    results = []
    silences = [client.silence_during(lambda: results.append(cluster.failsim("migrate", "db"))) for _ in range(MIGRATIONS)]
    guest = statistics.median(result["downtime_ms"] for result in results)
    report("live migrations", "guest_pause_p50", guest, "ms")
    report("live migrations", "client_pause_p50", round(statistics.median(silences), 1), "ms", guest + 5)


def measure_idle_programs(cluster):
    """Counts the keepers, and what the nodes use more than without the programs."""
    def cores():
        before = ticks_of_failsim(cluster)
        time.sleep(10)
        return (ticks_of_failsim(cluster) - before) / os.sysconf("SC_CLK_TCK") / 10

    names = [f"idle{number}" for number in range(100)]
    cluster.failsim("vm", "create", *names, "--modelled", "--memory", "16MiB", "--start")
    without = cores()
    for name in names:
        cluster.guest(name, ["sleep", "999"])
    report("100 idle programs", "processor", round(cores() - without, 3), "cores", 0.1)


def ticks_of_failsim(cluster):
    ticks = 0
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if os.fsencode(cluster.directory) in (process / "cmdline").read_bytes():
                ticks += sum(map(int, (process / "stat").read_text().rpartition(") ")[2].split()[11:13]))
    return ticks


def main():
    with tempfile.TemporaryDirectory() as folder, Cluster(folder) as cluster:
        cluster.start(*SETTINGS)
        cluster.failsim("vm", "create", "db", "--memory", "64MiB", "--dirty-rate", "8MiB/s", "--start")
        cluster.failsim("property", "set", "group/db", "FailoverThreshold", 1000)
        with cluster.guest("db", Service().command) as db:
            client = Client(db.address)
            measure_migrations(cluster, client)
            traffic.in_background(client.also_ask_with_udp, db.address)
            measure_rows(cluster, client)
            client.is_done = True
        measure_idle_programs(cluster)


if __name__ == "__main__":
    main()
