import pytest

from failsim import Cluster


def test_a_vm_outlives_its_node(cluster: Cluster) -> None:
    cluster.failsim("vm", "create", "web", "--modelled", "--owner", "node-1", "--start")
    with cluster.fault("kill node-1"):
        cluster.wait("vm(web).owner != node-1 and vm(web).state == Running")
        assert cluster.ask("/v1/vms/web")["owner_node"] in ("node-2", "node-3")
    cluster.wait("node(node-1).state == Up")


@pytest.mark.failsim("--profile", "2022", on="virtual")
def test_windows_waits_four_minutes_for_an_isolated_node(cluster: Cluster) -> None:
    cluster.failsim("vm", "create", "web", "--modelled", "--owner", "node-1", "--start")
    with cluster.fault("isolate node-1"):
        with pytest.raises(TimeoutError):
            cluster.wait("vm(web).owner != node-1", timeout=180)
        cluster.wait("vm(web).owner != node-1", timeout=180)
