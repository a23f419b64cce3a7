"""Takes a cluster of each backend through every operation, and compares its responses with the OpenAPI document."""
import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import jsonschema
import pytest

from checked_client import CheckedClient, Document

DOCUMENT = Document(json.loads(Path(os.environ["DOCUMENT"]).read_text()))
MIB = 2**20
DISK = r"C:\ClusterStorage\Volume1\data.vhdx"


@pytest.fixture
def api(backend: str, tmp_path: Path) -> Iterator[CheckedClient]:
    def failsim(*words: str) -> None:
        subprocess.run([os.environ["PROGRAM"], "--dir", tmp_path / "c", *words], check=True, cwd=tmp_path,
                       env=dict(os.environ, XDG_STATE_HOME=str(tmp_path)))

    # A busy machine must not cause a failover, and the last node must not keep quorum.
    failsim("up", "--detach", "--on", backend, "--ready-file", "ready.json", "--set", "SameSubnetDelay=250",
            "--set", "SameSubnetThreshold=40", "--set", "DynamicQuorum=0")
    try:
        ready = json.loads((tmp_path / "ready.json").read_text())
        yield CheckedClient(DOCUMENT, ready["url"], ready["token"])
    finally:
        failsim("down", "--purge")


def read_without_quorum(api: CheckedClient) -> None:
    for name in ("getStatus", "getQuorum", "listProblems", "listNodes", "getIncidents", "getMetrics", "listFaults",
                 "getStream"):
        api.call(name)
    api.call("listComputers", nodes=True)
    for node in ("node-1", "node-2"):
        api.call("getNode", node)
    api.call("getEventLog", "node-2")


def read_everything(api: CheckedClient) -> None:
    read_without_quorum(api)
    for name in ("listNetworks", "listVms", "listMigrations", "listTasks", "listVolumes", "listRepairs", "getTime",
                 "getHealth", "listGroups", "listResources"):
        api.call(name)
    for name in ("getVm", "getGroup", "getPlacement"):
        api.call(name, "web")
    for job in api.call("listJobs"):
        api.call("getJob", job["job_id"])
        api.call("getJobError", job["job_id"])
        api.call("explainMigration", str(job["job_id"]))
    # The document cannot say which schema listObjects returns, but the model can.
    for one in api.call("getModel"):
        if one["name"] and one["schema"]:
            rows = api.call("listObjects", one["name"])
            api.check(one["schema"], rows, {"items": DOCUMENT.schemas[one["schema"]]})


def configure_vms(api: CheckedClient) -> None:
    api.finish("createVm", name="old", memory_bytes=16 * MIB, generation=2)
    api.finish("renameVm", "old", to="spare")
    api.finish("setVm", "spare", notes="Größe", settings=f"HighMemoryMappedIoSpace={2**50}")
    api.finish("addSwitch", name="lan")
    api.finish("renameSwitch", "lan", node="node-1", to="wan")
    api.finish("removeSwitch", "wan", node="node-1")
    api.finish("createDisk", path=DISK, size_bytes=2**33)
    api.finish("resizeDisk", DISK, size_bytes=2**34)
    api.finish("setDisk", DISK, settings="PhysicalSectorSize=512")
    api.finish("deleteDisk", DISK)
    slot = {"controller": "scsi", "number": 0, "location": 5}
    api.finish("addDrive", "spare", dvd=True, **slot)
    api.finish("setDrive", "spare", path="", **slot)
    api.finish("addAdapter", "spare", name="second")
    api.finish("setAdapter", "spare", slot=1, vlan=7)
    api.finish("createCheckpoint", "spare", name="first")
    api.finish("renameCheckpoint", "spare", name="first", to="base")
    api.finish("restoreCheckpoint", "spare", name="base")
    api.finish("setGuestData", "web", key="color", value="blue")
    for kind in ("affinity_rule", "group_set", "fault_domain", "available_disk"):
        api.finish("createObject", object=kind + "/one")
    read_everything(api)
    api.finish("renameObject", "affinity_rule/one", to="two")
    api.finish("deleteObject", "affinity_rule/two")
    api.finish("deleteCheckpoint", "spare", name="base")
    api.finish("removeAdapter", "spare", slot=1)
    api.finish("removeDrive", "spare", **slot)
    api.finish("addVolume", name="slow")
    api.finish("renameVolume", "slow", to="fast")
    for name in ("moveVolume", "offlineVolume", "onlineVolume"):
        api.finish(name, "fast")
        api.call("getVolume", "fast")
    api.finish("moveStorage", "spare", to="fast")
    api.finish("setVm", "spare", dynamic_memory="on", minimum_memory_bytes=16 * MIB, maximum_memory_bytes=64 * MIB)
    for method in ("start", "pause", "resume", "save", "start"):
        api.finish("vmMethod", "spare", method)
        api.call("getVm", "spare")
    api.finish("growGuest", "spare", memory_bytes=32 * MIB)
    api.finish("restartGuest", "spare")
    api.wait("vm(spare).heartbeat == OK")  # A guest that is still booting has no application to fail.
    for name in ("failApplication", "hangGuest", "recoverGuest", "shutDownGuest"):
        api.wait("vm(spare).state == Running")
        api.finish(name, "spare")
        api.call("getVm", "spare")
    api.wait("vm(spare).state == TurnedOff")
    api.finish("deleteVm", "spare", disks=True)
    api.finish("removeVolume", "fast")


def configure_groups(api: CheckedClient) -> None:
    for group in ("old", "other"):
        api.finish("createGroup", name=group, owner="node-1")
    api.finish("renameGroup", "old", to="shop")
    api.call("setProperty", object="group/shop", name="RoleType", value=4242)  # This type has no name.
    api.finish("addResource", name="old", group="other")
    api.finish("renameResource", "old", to="disk")
    api.finish("moveResource", "disk", to="shop")
    api.finish("addResource", name="app", group="shop")
    api.finish("dependResource", "app", on="disk")
    for name, subject in (("onlineGroup", "shop"), ("moveGroup", "shop"), ("offlineResource", "app"),
                          ("onlineResource", "app"), ("failResource", "app"), ("offlineGroup", "shop")):
        api.finish(name, subject)
        api.call("getResource", "app")
        api.call("getGroup", "shop")
    api.finish("removeResource", "app")
    api.finish("deleteGroup", "shop", resources=True)


def use_computers_and_tools(api: CheckedClient) -> None:
    for subject in ("cluster", "node/node-1", "vm/web"):
        api.call("listProperties", object=subject)
    api.call("getProperty", object="cluster", name="SameSubnetDelay")
    api.finish("renameNetwork", "network-1", to="backbone")
    api.call("getNetwork", "backbone")
    api.call("getObject", "node", "node-1")
    api.call("getClusterLog", "node-1", minutes=1, tables=False, utc_offset_minutes=-60)
    for remove in (None, True):
        api.call("changeRecords", "node-1", changes=[{"class": "HotFix", "key": "KB1", "remove": remove}])
        api.call("listRecords", "node-1", "HotFix")
    api.call("announceShutdown", "node-2")
    api.call("queryWmi", query="SELECT * FROM MSCluster_Node")
    keys = {"Name": "node-3"}
    api.call("putWmiInstance", "MSCluster_Node", keys=keys, properties={"Description": "A"})
    api.call("callWmiMethod", "MSCluster_Node", "Pause", keys=keys)
    api.call("waitForWmiMethod", "MSCluster_Node", "Pause", keys=keys)
    api.finish("resumeNode", "node-3")
    api.finish("pauseNode", "node-3", drain=True)
    api.call("listNodes")
    api.finish("resumeNode", "node-3")
    api.finish("stopUnclusteredVms", "node-3")
    api.call("runCommand", words=["explain", "quorum"])
    api.call("redeemTicket", ticket=api.call("createTickets")[0]["ticket"])
    api.call("noteFault", order="kill node-3", what="healed")
    api.call("reportEvidence", node="node-3", instance=0)
    api.call("markSnapshot", is_marked=False)
    for name in ("getScenario", "getState", "getIncidentEvidence"):
        api.call(name)
    assert api.call("getOpenApi") == DOCUMENT.content


def begin_slow_migration(api: CheckedClient, target: str) -> int:
    job = api.call("migrate", "web", to=target, bandwidth_bytes_per_second=65536)["task"]
    api.wait("vm(web).migration_state == 'Data Transfer'")
    return job


def migrate(api: CheckedClient) -> None:
    assert api.call("checkMigration", "web", to="node-1")["failed_checks"]
    api.call("forecastMigration", "web", to="node-2", bandwidth_bytes_per_second=64 * MIB)
    job = begin_slow_migration(api, "node-2")
    for state in (1, 99, 40000, 2**40):  # The job lists invalid and reserved states, too.
        assert api.call("requestStateChange", job, requested_state=state)["return_value"]["value"] != 0
    read_everything(api)
    assert api.call("getMigration", "web")["result"] is None
    api.call("cancelMigration", "web")
    api.call("getTask", job, wait_ms=60_000)
    job = begin_slow_migration(api, "node-2")
    api.call("cancelTask", job)
    api.call("getTask", job, wait_ms=60_000)
    api.finish("controlVm", "web", code="START_MIGRATION", to="node-2")


def lose_nodes(api: CheckedClient) -> None:
    order = "disk-slow node-1 min=1ms for=10m"
    api.call("healFault", api.call("injectFault", order=order)["id"])
    api.call("injectFault", order=order)
    api.call("setProperty", object="cluster", name="QuarantineThreshold", value=1)
    begin_slow_migration(api, "node-3")
    api.call("killNode", "node-2")
    api.wait("vm(web).owner != node-2 and vm(web).state == Running")
    read_everything(api)
    assert api.call("healFaults")
    api.finish("clearQuarantine", "node-2")
    api.call("setProperty", object="cluster", name="QuarantineThreshold", value=100)
    api.finish("createVm", name="moving", owner="node-1", memory_bytes=16 * MIB, start=True)
    job = api.call("migrate", "moving", to="node-3", bandwidth_bytes_per_second=65536)["task"]
    api.wait("vm(moving).migration_state == 'Data Transfer'")
    api.call("killNode", "node-3")
    api.wait("not cluster.quorum")
    read_without_quorum(api)
    assert api.call("getHealth") == {"quorum": False}
    assert api.send("cancelMigration", "moving")[0] == 202
    assert api.send("cancelTask", job)[0] == 202
    assert api.send("requestStateChange", job, requested_state="Terminate")[0] == 202
    assert api.send("listVms")[0] == 503
    api.call("startNode", "node-3")
    api.call("startNode", "node-2")
    api.wait("vm(web).state == Running")
    api.call("listEvents")


def control_cluster(api: CheckedClient) -> None:
    api.call("reset")
    api.call("resetDatabase")
    api.call("saveSnapshot", name="empty")
    api.call("listSnapshots")
    api.call("restoreSnapshot", "empty")
    api.call("deleteSnapshot", "empty")
    api.call("stopNode", "node-3", delay_ms=600_000)
    api.call("cancelShutdown", "node-3")
    api.call("restartNode", "node-3")
    api.call("advanceTime", by_ms=1000)
    api.call("runTime", duration_ms=1)
    for name in ("pauseTime", "resumeTime", "setPlayback"):
        api.send(name)  # The test's last assertion says which backend serves these.
    api.finish("setNode", "node-1", memory_bytes=2**60)  # This is the largest size that the API accepts.
    api.finish("addNode", name="node-4")
    api.call("setQuorum", witness="share")
    read_without_quorum(api)
    api.call("evictNode", "node-4")


def provoke_errors(api: CheckedClient) -> None:
    assert api.send("getVm", "nobody")[0] == 404
    assert api.send("killNode", "nobody")[0] == 404
    assert api.send("createVm", name="web")[0] == 409
    assert api.send("createVm", name="huge", memory_bytes=2**63 - 1)[0] == 400
    assert api.send("injectFault", order="nonsense")[0] == 400
    assert api.send("waitFor", condition="not cluster.quorum", timeout_ms=1)[1]["error"]["name"] == "ERROR_TIMEOUT"
    token, api.token = api.token, "wrong"
    assert api.send("listNodes")[0] == 401
    api.token = token


@pytest.mark.parametrize("backend", ["virtual", "processes"])
def test_every_operation_responds_as_documented(api: CheckedClient, backend: str) -> None:
    api.finish("createVm", name="web", owner="node-1", memory_bytes=16 * MIB, start=True)
    for part in (provoke_errors, migrate, lose_nodes, configure_vms, configure_groups, use_computers_and_tools,
                 control_cluster):
        part(api)
    assert not api.violations, "\n".join(dict.fromkeys(api.violations))
    # Only the dashboard of a scenario or a recording has a playback.
    refused = {"setPlayback"} | ({"pauseTime", "resumeTime"} if backend == "processes" else set())
    assert set(DOCUMENT.operations) - api.served == refused


@pytest.mark.parametrize("wrong", [
    {"value": 0}, {"value": 0, "name": "Sideways"}, {"value": None, "name": "Up"}, {"value": 2**63, "name": "Up"},
    {"value": 0, "name": "Up", "more": 1}])
def test_a_wrong_response_is_noticed(wrong: dict[str, Any]) -> None:
    state = DOCUMENT.schemas["Node"]["properties"]["state"]
    assert DOCUMENT.violations({"value": 0, "name": "Up"}, state) == []
    assert len(DOCUMENT.violations(wrong, state)) == 1


def test_every_schema_is_valid_and_described() -> None:
    for name, schema in DOCUMENT.schemas.items():
        jsonschema.Draft202012Validator.check_schema(schema)
        for field, one in {"": schema, **schema.get("properties", {})}.items():
            assert len(one["description"]) > 1, (name, field)
            item = one.get("items", one)
            assert "integer" not in item.get("type", "") or item["format"] == "int64", (name, field)
