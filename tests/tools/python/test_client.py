"""Tests the class Cluster."""
import json
from pathlib import Path
from subprocess import CalledProcessError
from urllib.error import HTTPError

import pytest

from failsim import ApiError, Cluster


def active_faults(cluster: Cluster) -> set[int]:
    return {fault["id"] for fault in cluster.ask("/v1/faults")}


def test_a_block_that_raises_heals_only_its_own_fault_even_if_every_node_is_dead(cluster: Cluster) -> None:
    other = cluster.fault("kill", "node-1")
    with pytest.raises(ZeroDivisionError), cluster.fault("kill node-2,node-3") as fault:
        assert active_faults(cluster) == {other.id, fault.id}
        assert "no quorum" in cluster.incident()
        raise ZeroDivisionError
    assert active_faults(cluster) == {other.id}
    cluster.wait("cluster.quorum and node(node-1).state == Down")
    assert cluster.ask("/v1/vms") == []


@pytest.mark.failsim(on="virtual")
def test_a_fault_lasts_for_its_block_unless_it_has_a_duration(cluster: Cluster) -> None:
    with cluster.fault("kill node-1") as lasting, cluster.fault("freeze node-2 for=1s"):
        cluster.failsim("time", "run", "2m")
        assert active_faults(cluster) == {lasting.id}
    assert active_faults(cluster) == set()


def test_healing_does_nothing_after_the_cluster_has_stopped(cluster: Cluster) -> None:
    with cluster.fault("kill node-1") as ended:
        cluster.failsim("down")
    cluster.start()
    other = cluster.fault("kill node-2")
    ended.heal()
    assert active_faults(cluster) == {other.id}


@pytest.mark.failsim(on="virtual")
def test_a_command_returns_a_list_of_lines_or_its_text_or_nothing(cluster: Cluster) -> None:
    created = cluster.failsim("vm", "create", "events", "db", "--memory", "16MiB", "--start")
    assert [task["object"] for task in created] == ["vm/events", "vm/db"]
    assert cluster.failsim("vm", "show", "events")["name"] == "events"
    for kind, count in ("vm-deleted", 0), ("vm-created", 2):
        assert [event["kind"] for event in cluster.failsim("events", "--kind", kind)] == [kind] * count
    assert len(cluster.failsim("-y", "--time-limit", "1m", "events", "--tail", 1, "--select", "kind,object")) == 1
    assert [line["node"] for line in cluster.failsim("logs", "node-2", "--tail", 1)] == ["node-2"]
    cluster.failsim("migrate", "db", "--no-wait")
    assert cluster.failsim("migrate", "watch", "db")[-1]["result"]["name"] == "Success"
    assert "--tail" in cluster.failsim("help", "events")


def test_a_wait_reports_the_value_that_it_found(cluster: Cluster) -> None:
    with pytest.raises(TimeoutError, match=r"within 50 ms: node\(node-1\).state is Up"):
        cluster.wait("node(node-1).state == Down", timeout=0.05)
    with pytest.raises(ApiError, match="nonsense"):
        cluster.wait("nonsense")


def test_a_wait_can_count_earlier_events(cluster: Cluster) -> None:
    cluster.failsim("node", "pause", "node-2")
    condition = "event(node-paused).occurred"
    cluster.wait(condition, timeout=0, since=0)
    with pytest.raises(TimeoutError):
        cluster.wait(condition, timeout=0)


def test_errors_have_the_standard_types_and_give_the_reason(cluster: Cluster) -> None:
    with pytest.raises(CalledProcessError, match='"message":.*absent'):
        cluster.failsim("vm", "start", "absent")
    with pytest.raises(HTTPError, match="404.*absent") as rejected:
        cluster.ask("/v1/vms/absent")
    assert json.load(rejected.value)["error"]["code"] == rejected.value.error_code
    with pytest.raises(ApiError, match="node-9"):
        cluster.fault("kill node-9")
    with pytest.raises(ValueError, match="slash"):
        cluster.ask("v1/vms")


def test_requests_need_not_be_posts_or_return_json(cluster: Cluster) -> None:
    assert "# TYPE " in cluster.ask("/metrics")
    path = "/v1/property?object=cluster&name=Description"
    cluster.ask(path, {"value": "Zürich"}, method="PUT")
    assert cluster.ask(path)["value"] == "Zürich"


@pytest.mark.failsim(on="processes")
def test_a_request_can_choose_the_id_of_a_fault(cluster: Cluster) -> None:
    cluster.ask("/v1/faults", {"order": "disk-slow node-1 min=5ms", "id": 7})
    assert active_faults(cluster) == {7}


def test_the_program_is_looked_up_once(cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    assert cluster.failsim("vm", "list") == []
    with pytest.raises(FileNotFoundError, match="not on the PATH"):
        Cluster(tmp_path)


def test_a_block_deletes_neither_an_older_cluster_nor_a_file_of_the_user(tmp_path: Path) -> None:
    with Cluster(tmp_path) as outer:
        outer.start(on="virtual")
        with pytest.raises(CalledProcessError), Cluster(tmp_path) as inner:
            inner.start(on="virtual")
        assert outer.ask("/v1/vms") == []
        outer.ready_file.write_text("mine")
    assert not outer.directory.exists()
    assert outer.ready_file.read_text() == "mine"
