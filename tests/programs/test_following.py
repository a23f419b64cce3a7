"""Tests that a program stops, continues and dies with its guest."""
import os
import signal

import pytest

from witness import Service, connect, echoes, until


def endings(db):
    return [run["ending"] for run in db.status()["runs"]]


def test_a_connection_survives_every_kind_of_move(cluster, service, db):
    connection, processes = connect(db.address), set(service.processes())
    for words in ["migrate", "db"], ["migrate", "db", "--type", "quick"], ["vm", "rename", "db", "--to", "sql"], ["migrate", "sql"]:
        cluster.failsim(*words)
        assert echoes(connection)
    assert set(service.processes()) == processes
    assert cluster.failsim("guest", "address", "sql")["address"] == db.address
    assert cluster.failsim("guest", "logs", "sql")["output"] == f"started in db at {db.address}\n"


@pytest.mark.parametrize("stop, resume", [("vm pause", "vm resume"), ("vm save", "vm start"), ("guest hang", "guest recover")])
def test_all_processes_stop_and_continue_with_the_guest(cluster, service, db, stop, resume):
    connection = connect(db.address)
    cluster.failsim(*stop.split(), "db")
    service.wait_until_stopped()
    until(lambda: db.status()["state"] == "paused", "the VM showed the pause")
    cluster.failsim(*resume.split(), "db")
    assert echoes(connection)
    until(lambda: "T" not in service.processes().values(), "the daemon continued")


@pytest.mark.parametrize("fault", ["volume-stall", "freeze node-2,node-3", "freeze all"])
def test_it_stops_while_the_guest_waits_for_its_disk_or_its_lease(cluster, service, db, fault):
    cluster.failsim("property", "set", "cluster", "SameSubnetThreshold", 100 if fault == "freeze all" else 6)
    connection = connect(db.address)
    with cluster.fault(fault):
        service.wait_until_stopped()
    # The cluster may have restarted the VM meanwhile.
    assert echoes(connection) or (connect(db.address) and endings(db) == ["reboot", "none"])


@pytest.mark.parametrize("number", [signal.SIGKILL, signal.SIGSTOP])
def test_a_host_that_is_lost_by_hand_means_silence_and_then_a_reset(cluster, service, db, number):
    cluster.failsim("property", "set", "group/db", "PossibleOwners", "node-1")
    connection, old = connect(db.address), set(service.processes())
    os.kill(cluster.ready["nodes"][0]["pid"], number)
    until(lambda: set(service.processes().values()) <= {"T"}, "the program was stopped or killed")
    cluster.wait("node(node-1).state != Up")
    cluster.failsim("property", "set", "group/db", "PossibleOwners", "node-1,node-2")
    assert not echoes(connection)
    connect(db.address)
    assert not old & set(service.processes())
    assert endings(db) == ["reboot", "none"]
    assert "in db was killed because the guest lost its memory" in " ".join(cluster.incident().split())


def test_it_starts_only_when_the_guest_has_booted(cluster, service, db):
    connection = connect(db.address)
    cluster.failsim("property", "set", "vm/db", "BootTime", 3_600_000)
    cluster.failsim("vm", "reset", "db", "--no-wait")
    service.wait_until_gone()
    until(lambda: (cluster.ask("/v1/vms/db")["guest"] or {}).get("executing"), "the new guest executed")
    assert endings(db) == ["reboot"]
    cluster.failsim("time", "advance", "2h")
    assert not echoes(connection)
    connect(db.address)


@pytest.mark.parametrize("words", ["vm shutdown", "guest restart"])
def test_a_shutdown_sends_sigterm(cluster, service, db, words):
    connect(db.address)
    cluster.failsim("property", "set", "vm/db", "ShutdownTime", 240_000)
    cluster.failsim(*words.split(), "db", "--no-wait")
    service.wait_until_gone()
    until(lambda: db.logs(1) == "terminated\n", "the last output was in the log")
    cluster.failsim("time", "advance", "2h")
    if words == "vm shutdown":
        cluster.wait("vm(db).state == TurnedOff")
        cluster.failsim("vm", "start", "db")
    connect(db.address)
    assert endings(db) == ["shutdown", "none"]
    assert not cluster.ask("/v1/vms/db")["program"]["runs"][0]["exit_code"]


def test_it_is_killed_when_the_vm_is_turned_off_and_waits_for_the_next_boot(cluster, service, db):
    connect(db.address)
    cluster.failsim("vm", "turn-off", "db")
    service.wait_until_gone()
    cluster.failsim("vm", "start", "db")
    connect(db.address)
    assert endings(db) == ["turned-off", "none"]
    assert "terminated" not in db.logs()
    assert cluster.ask("/v1/vms")[0]["program"] == cluster.ask("/v1/objects/vm")[0]["program"] == db.status()


def test_a_snapshot_boots_it_again_although_the_number_of_the_boot_repeats(cluster, service, db):
    cluster.failsim("snapshot", "save", "before")
    for _ in range(2):
        connection = connect(db.address)
        cluster.failsim("reset", "--to", "before")
        assert not echoes(connection)
    connect(db.address)


def test_the_cluster_recovers_from_a_program_that_fails(cluster, service, db):
    cluster.failsim("property", "set", "vm/db", "CheckApplicationHealth", 1)
    cluster.failsim("property", "set", "vm/db", "HeartbeatTimeout", 1000)
    connect(db.address).sendall(b"exit 3")
    until(lambda: db.status()["starts"] == 2, "the program started again")
    assert db.status()["runs"][0]["exit_code"] == 3
    incidents = cluster.failsim("explain", "incident")["incidents"]
    assert "exited with code 3." in [one["cause"]["text"].partition(" in db ")[2] for one in incidents if one["affected"]]


def test_a_failed_program_is_no_all_clear_until_it_has_recovered(cluster, service, db):
    cluster.failsim("property", "set", "vm/db", "CheckApplicationHealth", 0)
    connect(db.address).sendall(b"exit 3")
    until(lambda: cluster.ask("/v1/objects/problem"), "a problem was listed")
    assert "Nothing is wrong" not in cluster.incident()
    cluster.failsim("guest", "recover", "db")
    connect(db.address)


@pytest.mark.failsim("--no-faults")
def test_a_failure_that_the_cluster_refuses_to_record_is_no_all_clear(cluster, service):
    db = cluster.guest("db", ["sh", "-c", r"printf 'a\tb\n'; exit 2"])
    until(lambda: "could not be reported" in db.logs(), "the keeper gave the reason")
    assert db.logs().startswith("a\tb\n")
    assert "Nothing is wrong" not in cluster.incident()


def test_two_vms_have_their_own_addresses_and_fates(cluster, service, db):
    cluster.failsim("vm", "create", "web", "--owner", "node-2", "--modelled", "--start")
    with cluster.guest("web", Service().command) as web:
        connection = connect(web.address)
        connect(db.address)
        cluster.failsim("vm", "pause", "db")
        service.wait_until_stopped()
        assert echoes(connection)
