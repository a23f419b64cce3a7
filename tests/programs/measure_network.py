"""measure_network.py [TOXIPROXY]: prints the figures of `tools/bench network`.

Each workload of redis-benchmark runs in turns between two VMs, from this machine to a VM, and through Toxiproxy.
"""
import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import urllib.request

from failsim import Cluster
from figures import report
from witness import until

ROUNDS = 5
WORKLOADS = {"1 client": "-c 1 -n 30000", "50 clients": "-c 50 -n 100000", "64 KiB values": "-c 4 -d 65536 -n 10000"}
REDIS = ["redis-server", "--save", "", "--protected-mode", "no", "--bind"]


def wait_for_redis(address):
    until(lambda: subprocess.run(["redis-cli", "-h", address, "ping"], capture_output=True).returncode == 0, "Redis replied")


def rate_of(prefix, address, workload):
    printed = subprocess.run([*prefix, "redis-benchmark", "-h", address, "-t", "set", "--csv", *workload.split()],
                             check=True, capture_output=True, text=True).stdout
    return float(printed.splitlines()[-1].split(",")[1].strip('"'))


@contextlib.contextmanager
def running(*words):
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.kill()


@contextlib.contextmanager
def behind_toxiproxy(cluster, program):
    """Yields the proxy's address. Two VMs without programs lend their addresses."""
    cluster.failsim("vm", "create", "proxy", "server")
    proxy, server = (cluster.failsim("guest", "address", vm)["address"] for vm in ("proxy", "server"))

    def is_created():
        with contextlib.suppress(OSError):
            body = json.dumps({"name": "redis", "listen": f"{proxy}:6379", "upstream": f"{server}:6379"})
            return cluster.http.open(urllib.request.Request(f"http://{proxy}:8474/proxies", body.encode()))

    with running(*REDIS, server), running(program, "-host", proxy):
        until(is_created, "Toxiproxy answered")
        wait_for_redis(proxy)
        yield proxy


def main(toxiproxy=""):
    if not toxiproxy:
        print("Toxiproxy is left out. Name its program with --toxiproxy.", file=sys.stderr)
    with tempfile.TemporaryDirectory() as folder, Cluster(folder) as cluster, contextlib.ExitStack() as stack:
        os.chdir(folder)
        cluster.start()
        for vm, node in ("db", "node-1"), ("client", "node-2"):
            cluster.failsim("vm", "create", vm, "--owner", node, "--modelled", "--start")
        db = cluster.guest("db", [*REDIS, "{address}"]).address
        wait_for_redis(db)
        ways = [(["failsim", "--dir", cluster.directory, "guest", "run", "client", "--"], db), ([], db)]
        ways += [([], stack.enter_context(behind_toxiproxy(cluster, toxiproxy)))] if toxiproxy else []
        for name, workload in WORKLOADS.items():
            rounds = [[rate_of(*way, workload) for way in ways] for _ in range(ROUNDS)]
            between, inward, *peer = (round(statistics.median(rates)) for rates in zip(*rounds))
            for metric, rate, least in ("vm_to_vm", between, 2), ("machine_to_vm", inward, 1):
                report(name, metric, rate, "requests/s", **({"peer": "Toxiproxy", "peer_value": peer[0], "least_ratio": least} if peer else {}))


if __name__ == "__main__":
    main(*sys.argv[1:])
