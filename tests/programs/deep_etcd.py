"""Cuts off the leader of three members of etcd, whose VM goes on running."""
import json
import shutil

import pytest

from witness import until

MEMBERS = {"e1": "node-1", "e2": "node-2", "e3": "node-3"}


def start_etcd(cluster):
    """Returns the client address of the member on each node."""
    for vm, node in MEMBERS.items():
        cluster.failsim("vm", "create", vm, "--owner", node, "--modelled", "--memory", "16MiB", "--start")
    addresses = {vm: cluster.failsim("guest", "address", vm)["address"] for vm in MEMBERS}
    peers = ",".join(f"{vm}=http://{address}:2380" for vm, address in addresses.items())
    for vm in MEMBERS:
        cluster.guest(vm, ["etcd", "--name", vm, "--initial-cluster", peers, "--listen-peer-urls", "http://0.0.0.0:2380",
                           "--initial-advertise-peer-urls", "http://{address}:2380", "--listen-client-urls", "http://0.0.0.0:2379",
                           "--advertise-client-urls", "http://{address}:2379"])
    return {MEMBERS[vm]: f"{address}:2379" for vm, address in addresses.items()}


@pytest.mark.failsim("--set", "SameSubnetThreshold=60")
def test_the_old_leader_gives_only_stale_reads(cluster, folder):
    if not shutil.which("etcdctl"):
        pytest.skip("etcdctl is not installed.")
    endpoints = start_etcd(cluster)

    def ask(node, *words):
        done = cluster.exec(node, ["etcdctl", "--command-timeout", "2s", "--endpoints", endpoints[node], *words])
        return done.stdout.strip() if done.returncode == 0 else None

    def leaders():
        statuses = {node: json.loads(ask(node, "endpoint", "status", "-w", "json"))[0]["Status"] for node in endpoints}
        return {node for node, status in statuses.items() if status.get("leader") == status["header"]["member_id"]}

    until(lambda: ask("node-1", "put", "colour", "old"), "etcd took a write")
    [old] = leaders()
    other = min(set(endpoints) - {old})
    with cluster.fault("isolate", old):
        until(lambda: ask(other, "put", "colour", "new"), "the majority took a write")
        assert leaders() - {old}
        assert ask(old, "get", "colour", "--print-value-only", "--consistency", "s") == "old"
        assert ask(old, "get", "colour", "--print-value-only") is None
    until(lambda: ask(old, "get", "colour", "--print-value-only") == "new", "the old leader caught up")
