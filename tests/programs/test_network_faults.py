"""Crosses every kind of network fault with TCP and UDP between two VMs, before and after a migration."""
import json
import subprocess

import pytest

from witness import until

KINDS = [one["kind"] for one in json.loads(subprocess.check_output(["failsim", "fault", "kinds", "-o", "json"])) if one["group"] == "network"]
SAMPLES = 1400
TOLERANCE = 0.15
RATE = 1 << 20


def is_clean(a, b, protocol):
    return sorted(a(f"traffic.answers({protocol!r}, {b.address!r}, 50)")) == list(range(50))


def cuts(a, b, protocol):
    assert a(f"traffic.answers({protocol!r}, {b.address!r}, 50)") == []
    assert a(f"traffic.pings({b.address!r}, 0.1)") == "TimeoutError"


def flaps(a, b, protocol):
    seen = set()
    until(lambda: seen.add(len(a(f"traffic.answers({protocol!r}, {b.address!r}, 1, 0.05)"))) or seen == {0, 1}, "the link was both up and down")


def holds(a, b, protocol):
    b("traffic.arrivals.clear()")
    a(f"traffic.in_background(lambda: traffic.opened({protocol!r}, {b.address!r}, traffic.SINK).send(b'held'))")
    cuts(a, b, protocol)
    assert b("traffic.arrivals") == []
    return lambda: until(lambda: b("[data.decode() for _, data in traffic.arrivals]") == ["held"], "the held data arrived")


def delays(a, b, protocol):
    assert a(f"traffic.round_trip({protocol!r}, {b.address!r})") == pytest.approx(0.1, TOLERANCE)


def loses(a, b, protocol):
    assert 1 - len(a(f"traffic.answers({protocol!r}, {b.address!r}, {SAMPLES})")) / SAMPLES == pytest.approx(0.5, TOLERANCE)


def is_whole_stream(a, b):
    return a(f"traffic.echoes('tcp', {b.address!r}, size=50_000)") is True


def duplicates(a, b, protocol):
    assert is_whole_stream(a, b) if protocol == "tcp" else sorted(a(f"traffic.answers('udp', {b.address!r}, 50)")) == sorted([*range(50)] * 2)


def reorders(a, b, protocol):
    numbers = a(f"traffic.answers({protocol!r}, {b.address!r}, 50)")
    assert numbers != sorted(numbers) == list(range(50)) and is_whole_stream(a, b)


def limits(a, b, protocol):
    b("traffic.arrivals.clear()")
    a(f"traffic.flood({protocol!r}, {b.address!r}, 1.5)")
    assert b("traffic.arrival_rate()") == pytest.approx(RATE, TOLERANCE)


def spares(a, b, protocol):
    assert is_clean(a, b, protocol)


# docs/reference/guest-programs.md gives the reason for each kind that spares programs.
CASES = {
    "link-cut": ("node-1->HOST", cuts),
    "link-flap": ("node-1->HOST every=400ms", flaps),
    "isolate": ("HOST", cuts),
    "link-hold": ("node-1->HOST", holds),
    "link-delay": ("node-1->HOST min=100ms", delays),
    "link-loss": ("node-1->HOST share=50%", loses),
    "link-duplicate": ("node-1->HOST share=100%", duplicates),
    "link-reorder": ("node-1->HOST share=50% window=100ms", reorders),
    "link-corrupt": ("node-1->HOST share=50%", loses),
    "link-rate": (f"node-1->HOST rate={RATE}B/s", limits),
    "link-reset": ("node-1->HOST", spares),
    "api-cut": ("HOST", spares),
}


@pytest.mark.failsim("--set", "SameSubnetThreshold=60")
@pytest.mark.parametrize("kind", KINDS)
def test_a_fault_acts_on_the_vms_of_its_hosts(cluster, pair, kind):
    a, b = pair
    target, check = CASES[kind]
    for host in "node-2", "node-3":
        cluster.failsim("migrate", "b", "--to", host)
        for protocol in "tcp", "udp":
            with cluster.fault(kind, target.replace("HOST", host)):
                after_heal = check(a, b, protocol)
            if after_heal:
                after_heal()
    with cluster.fault(kind, target.replace("HOST", "node-2")):
        assert is_clean(a, b, "tcp") and is_clean(a, b, "udp")
