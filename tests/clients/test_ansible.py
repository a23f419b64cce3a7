"""Ansible over WinRM, with the inventory that failsim prints."""
import os
import pathlib

import pytest

pytestmark = pytest.mark.usefixtures("powershell")


def ansible(lab, program, *words):
    (lab.home / "inventory.yaml").write_text(lab.run("failsim", "--dir", lab.directory, "inventory", "--ansible").stdout)
    done = lab.run("/usr/bin/" + program, "-i", "inventory.yaml", *words)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_raw(lab):
    """ansible-core: raw over WinRM drains a node"""
    assert ansible(lab, "ansible", "node-1", "-m", "raw", "-a", "(Suspend-ClusterNode -Drain -Wait).State").split()[-1] == "Paused"
    assert lab.vm()["owner_node"] != "node-1"


def test_the_inventory_trusts_only_the_certificate_of_its_cluster(lab):
    """ansible-core: the password goes only to a server with the cluster's certificate"""
    assert "node-1" in ansible(lab, "ansible", "clusters,node-1", "-m", "raw", "-a", "hostname").splitlines()
    assert lab.run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=other", "-keyout", "other.key",
                   "-out", "other.pem").returncode == 0
    done = lab.run("/usr/bin/ansible", "-i", "inventory.yaml", "node-1", "-e", "ansible_winrm_ca_trust_path=other.pem",
                   "-m", "raw", "-a", "hostname")
    assert done.returncode != 0 and "CERTIFICATE_VERIFY_FAILED" in done.stdout + done.stderr


@pytest.mark.skipif(not os.path.exists("/usr/lib/python3/dist-packages/ansible_collections/ansible/windows"),
                    reason="The package ansible is not installed.")
def test_playbook(lab):
    """ansible: a playbook drains, reboots and resumes each node, with a module on Ansible.Basic, win_reboot and script"""
    before, first_event = lab.failsim("node", "list"), lab.http("GET", "/v1/events")[-1]["number"]
    ansible(lab, "ansible-playbook", pathlib.Path(__file__).parent / "ansible" / "patch.yaml")
    for old, new in zip(before, lab.failsim("node", "list")):
        assert new["incarnation"] != old["incarnation"] and new["state"]["name"] == "Up"
    events = lab.http("GET", f"/v1/events?since={first_event}")
    assert [one for one in events if one["kind"] == "vm-state"] == []
    assert lab.vm()["state"]["name"] == "Running"
