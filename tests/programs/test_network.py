"""Tests a VM's own network: its silence, its ports, its way out, and the clients on a node."""
import os
import socket
import subprocess
import sys
import threading
from pathlib import Path

import pytest

import traffic
from witness import Agent, until

PATIENT = pytest.mark.failsim("--set", "SameSubnetThreshold=60")


def asked_on(cluster, node, address):
    source = f"import traffic; traffic.echoes('tcp', {address!r}, 1)"
    return cluster.exec(node, [sys.executable, "-B", "-c", source], cwd=Path(__file__).parent).returncode == 0


def is_refused(address, port):
    with socket.socket() as probe:
        return probe.connect_ex((address, port)) != 0


# ---- Between VMs ---------------------------------------------------------------------------------------------------------

def test_two_vms_share_a_port_and_see_each_others_addresses(pair):
    a, b = pair
    b("listener = socket.create_server(('', 7200))\n0")
    a(f"kept = socket.create_connection(({b.address!r}, 7200))\n0")
    assert b("listener.accept()[1][0]") == a.address
    with socket.create_connection((b.address, 7200)):
        assert b("listener.accept()[1][0]") == "127.0.0.1"
    assert a(f"traffic.pings({b.address!r})") is True
    assert a(f"traffic.echoes('udp', {b.address!r}, size=20_000)") is True
    assert a(f"socket.socket().bind(({b.address!r}, 0))") == "EADDRNOTAVAIL"
    assert a(f"traffic.echoes('tcp', {b.address.rpartition('.')[0] + '.99'!r})") == "ECONNREFUSED"


@PATIENT
def test_a_fault_stays_with_its_hosts_when_a_vm_moves(cluster, pair):
    a, b = pair
    with cluster.fault("link-delay node-1<->node-3 min=100ms"):
        for host, is_slow in ("node-3", True), ("node-2", False), ("node-1", False):
            cluster.failsim("migrate", "b", "--to", host)
            assert (a(f"traffic.round_trip('udp', {b.address!r})") > 0.19) == is_slow, host


@PATIENT
def test_a_cut_in_one_direction_and_the_account(cluster, pair):
    a, b = pair
    with cluster.fault("link-cut node-1<->node-2 class=data"):
        assert a(f"traffic.echoes('tcp', {b.address!r})") is True
    with cluster.fault("link-cut node-1->node-2"):
        a(f"traffic.opened('udp', {b.address!r}, traffic.SINK).send(b'lost')")
        b(f"traffic.opened('udp', {a.address!r}, traffic.SINK).send(b'back')")
        until(lambda: a("len(traffic.arrivals)"), "the datagram arrived")
        assert traffic.echoes("tcp", b.address)
    assert b("traffic.arrivals") == []
    cluster.fault("isolate node-2").heal()
    account = cluster.incident()
    assert "a could not send to b." in account and "a was cut off from b." in account


@PATIENT
def test_a_client_takes_the_side_of_its_node(cluster, pair):
    a, b = pair
    with cluster.fault("isolate node-2"):
        assert [asked_on(cluster, node, vm.address) for node in ("node-1", "node-2") for vm in pair] == [True, False, False, True]
    assert asked_on(cluster, "node-2", a.address)
    done = cluster.exec("node-3", ["sh", "-c", f"cat; failsim --dir {cluster.directory} guest address b; exit 7"], input="text\n")
    assert (done.returncode, done.stdout) == (7, f"text\n{b.address}\n")
    assert "outside any VM" in cluster.exec("node-3", ["failsim", "--dir", cluster.directory, "guest", "exec", "--on", "node-1", "--", "true"]).stderr
    cluster.failsim("node", "kill", "node-3")
    assert "is not running" in cluster.exec("node-3", ["true"]).stderr


@pytest.mark.failsim("--networks", 2, "--set", "SameSubnetThreshold=60")
def test_a_vm_uses_the_network_of_its_switch(cluster, pair):
    a, b = pair
    cluster.failsim("switch", "add", "LAN")
    for node in "node-1", "node-2":
        cluster.failsim("property", "set", f"switch/{node}/LAN", "NetAdapters", "network-2")
    with cluster.fault("link-cut all<->all network=2"):
        assert a(f"traffic.echoes('udp', {b.address!r})") is True
        for vm in "a", "b":
            cluster.failsim("adapter", "add", vm, "--switch", "LAN")
        until(lambda: a(f"traffic.echoes('udp', {b.address!r}, 0.1)") == "TimeoutError", "the cut reached the VMs")
    assert a(f"traffic.echoes('udp', {b.address!r})") is True
    cluster.failsim("switch", "remove", "LAN")
    until(lambda: traffic.answers("tcp", b.address, 1) == [], "the VM was silent")
    assert b("traffic.echoes('tcp', '127.0.0.1')") is True


@pytest.mark.failsim("--sites", 2, "--set", "SiteLatency=50")
def test_the_latency_between_sites_applies(pair):
    a, b = pair
    assert a(f"traffic.round_trip('udp', {b.address!r})") == pytest.approx(0.1, 0.15)


@PATIENT
def test_a_flood_stalls_neither_other_vms_nor_the_cluster(cluster, pair):
    a, b = pair
    with cluster.fault("link-hold node-1->node-2"):
        a.send(f"traffic.flood('udp', {b.address!r}, 2)")
        assert asked_on(cluster, "node-3", b.address) and cluster.failsim("vm", "list")
        a.answer()
        assert int(Path(f"/proc/{a.command.pid}/statm").read_text().split()[1]) * 4096 < 100 << 20


def test_a_partition_leaves_a_doubt_with_signals_only(cluster, service):
    with cluster.guest("db", service.command, signals_only=True):
        cluster.fault("link-cut node-1<->node-2").heal()
        assert "A partition did not reach its traffic" in cluster.incident()


# ---- Stops and crashes ---------------------------------------------------------------------------------------------------

def test_a_paused_vm_is_silent_and_then_goes_on(cluster, pair):
    a, b = pair
    with traffic.opened("tcp", b.address) as own:
        a(f"link = traffic.opened('tcp', {b.address!r})\n0")
        cluster.failsim("vm", "pause", "b")
        until(lambda: b.status()["state"] == "paused", "the program was paused")
        own.send(b"1")
        a("link.send(b'2')")
        for protocol in "tcp", "udp":
            assert traffic.answers(protocol, b.address, 5) == a(f"traffic.answers({protocol!r}, {b.address!r}, 5)") == []
        assert a("traffic.unacknowledged(link)") == traffic.unacknowledged(own) == 1
        cluster.failsim("vm", "resume", "b")
        assert own.recv(1) == b"1" and a("link.recv(1).decode()") == "2"


def test_a_blackout_loses_no_datagram(cluster, pair):
    a, b = pair
    a.send(f"link = traffic.opened('udp', {b.address!r}, traffic.SINK)\n"
           "sum(link.send(b'1') for _ in iter(lambda: select.select([0], [], [], 0.001)[0], [0]))")
    longest = max(cluster.failsim("migrate", "b")["downtime_ms"] for _ in range(5))
    a.send("0")
    sent = a.answer()
    until(lambda: b("len(traffic.arrivals)") == sent or longest > 200, "all datagrams arrived")


def test_a_crash_sends_nothing_and_the_next_boot_resets(cluster, pair):
    a, b = pair
    with traffic.opened("tcp", b.address, seconds=0.3) as own:
        a(f"link = traffic.opened('tcp', {b.address!r}, seconds=0.3)\n0")
        cluster.failsim("vm", "turn-off", "b")
        until(lambda: b.status()["state"] == "waiting", "the program was killed")
        assert a("link.recv(1)") == "TimeoutError" and traffic.answers("tcp", b.address, 1) == []
        with pytest.raises(TimeoutError):
            own.recv(1)
        cluster.failsim("vm", "start", "b")
        b.wait_for_boot()
        with pytest.raises(ConnectionResetError):
            own.recv(1)
    assert a("link.settimeout(10)\nlink.send(b'?')\nlink.recv(1)") == "ECONNRESET"
    assert is_refused(b.address, traffic.ECHO)
    assert b("socket.socket().bind(('', traffic.ECHO))") is None


def test_what_a_program_has_sent_before_its_exit_arrives(cluster, pair):
    a, b = pair
    size = 5_000_000
    cluster.failsim("vm", "create", "c", "--owner", "node-3", "--modelled", "--start")

    def send_to(address, port):
        cluster.failsim("guest", "run", "c", "--", sys.executable, "-c", f"import socket; socket.create_connection(({address!r}, {port})).sendall(bytes({size}))")

    with cluster.fault("link-delay node-3->node-2 min=20ms"):
        send_to(b.address, traffic.SINK)
    until(lambda: b("sum(len(data) for _, data in traffic.arrivals)") == size, "everything arrived")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=send_to, args=listener.getsockname()).start()
        assert len(listener.accept()[0].makefile("rb").read()) == size


# ---- This machine --------------------------------------------------------------------------------------------------------

@pytest.mark.parametrize("made, is_open", [
    ("socket.create_server(('', 0))", True),
    ("socket.create_server((os.environ['FAILSIM_GUEST_ADDRESS'], 0))", True),
    ("socket.create_server(('::', 0), family=socket.AF_INET6, dualstack_ipv6=True)", True),
    ("(lambda made: made.listen() or made)(socket.socket())", True),
    ("socket.create_server(('127.0.0.1', 0))", False)])
def test_a_port_is_open_here_while_the_program_listens(agent, made, is_open):
    port = agent(f"listener = {made}\nlistener.getsockname()[1]")
    assert is_refused("127.0.0.1", port) and is_refused(agent.address, port) != is_open
    assert agent(f"socket.create_connection((listener.getsockname()[0].strip(':') or '127.0.0.1', {port})).close()") is None
    agent("listener.close()")
    until(lambda: f":{port:04X} 00000000:0000 0A" not in Path("/proc/net/tcp").read_text(), "the port was closed")


def test_the_first_client_of_a_port_is_served(agent):
    """The client tries without a pause, so it connects while the program is still in its call of `listen`."""
    for port in range(7300, 7500):
        agent.send(f"socket.create_server(('', {port})).accept()[0].send(b'x')")
        with socket.socket() as client:
            while client.connect_ex((agent.address, port)) != 0:
                assert not agent.has_answered(0), "The program cannot listen."
            assert client.recv(1) == b"x"
        assert agent.answer() == 1


def test_a_port_that_this_machine_uses_is_refused(agent):
    with socket.create_server((agent.address, 0)) as own:
        assert agent(f"socket.create_server(('', {own.getsockname()[1]}))") == "EADDRINUSE"


def test_clients_here_get_whole_streams_and_datagrams(agent):
    agent("traffic.serve()")
    assert traffic.echoes("udp", agent.address, size=60_000)
    assert sorted(traffic.answers("tcp", agent.address, 400, 30)) == list(range(400))
    data = os.urandom(20_000_000)
    with traffic.opened("tcp", agent.address) as link:
        traffic.in_background(lambda: (link.sendall(data), link.shutdown(socket.SHUT_WR)))
        assert link.makefile("rb").read() == data


@pytest.mark.parametrize("address", ["127.0.0.1", "127.0.0.53"])
def test_a_program_reaches_the_loopback_of_this_machine(agent, address):
    with socket.create_server((address, 0)) as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
        port = tcp.getsockname()[1]
        udp.bind((address, port))
        traffic.in_background(lambda: tcp.accept()[0].sendall(b"?" * 100_000))
        echo = traffic.in_background(lambda: udp.sendto(*udp.recvfrom(1)))
        assert agent(f"len(traffic.opened('tcp', {address!r}, {port}).makefile('rb').read())") == 100_000
        assert agent(f"traffic.echoes('udp', {address!r}, port={port})") is True
        echo.join()  # A socket stays bound while a call uses it.
    for protocol in "tcp", "udp":
        assert agent(f"traffic.echoes({protocol!r}, {address!r}, port={port})") == "ECONNREFUSED"
    agent("traffic.serve('127.0.0.1')")
    assert agent("traffic.echoes('tcp', '127.0.0.1', size=50_000) and traffic.echoes('udp', '127.0.0.1')") is True


OTHER_MACHINE = """
import fcntl, socket, struct, subprocess, sys, traffic
from failsim import Cluster
fcntl.ioctl(socket.socket(), 0x8914, struct.pack("16sH22x", b"lo", 1))
fcntl.ioctl(socket.socket(), 0x8916, struct.pack("16sHH4s16x", b"lo:1", socket.AF_INET, 0, socket.inet_aton("192.0.2.1")))
traffic.serve("192.0.2.1")
with Cluster(sys.argv[1]) as cluster:
    cluster.start()
    cluster.failsim("vm", "create", "db", "--modelled", "--start")
    cluster.failsim("guest", "run", "db", "--", sys.executable, "-c", "import traffic; traffic.serve(traffic.socket.gethostbyname('localhost'));"
                    "assert traffic.echoes('tcp', '192.0.2.1', size=50_000) and traffic.echoes('udp', '192.0.2.1')")
"""


def test_a_program_reaches_another_machine(tmp_path):
    """The whole test has a network namespace of its own, with an address for documentation."""
    user = [] if os.geteuid() == 0 else ["--map-root-user"]
    subprocess.run(["unshare", *user, "--net", sys.executable, "-c", OTHER_MACHINE, tmp_path], cwd=Path(__file__).parent, check=True)


def test_the_network_of_this_machine_stays_as_it_is(cluster, service, folder):
    def settings():
        return socket.if_nameindex(), Path("/proc/net/route").read_text(), Path("/proc/sys/net/ipv4/conf/all/route_localnet").read_text()

    before = settings()
    with Agent(cluster, "db") as agent:
        agent("traffic.serve()")
        assert settings() == before
        with pytest.raises(ConnectionRefusedError):
            traffic.opened("tcp", "127.0.0.1")
