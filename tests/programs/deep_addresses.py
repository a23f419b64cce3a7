"""Tests the limit of the VMs' loopback addresses."""
import pytest

from failsim import CommandError


def test_the_address_of_a_deleted_vm_is_used_again_only_at_the_limit(cluster):
    names = [f"vm-{number}" for number in range(255)]
    for name in names:
        cluster.failsim("vm", "create", name, "--modelled")
    addresses = [cluster.failsim("guest", "address", name)["address"] for name in names[:-1]]
    assert len(set(addresses)) == 254
    with pytest.raises(CommandError, match="At most 254 VMs"):
        cluster.failsim("guest", "address", names[-1])
    cluster.failsim("vm", "delete", names[7])
    assert cluster.failsim("guest", "address", names[-1])["address"] == addresses[7]
