"""Each node is a computer with a WinRM endpoint of its own, and the cluster has one that moves."""
import socket
import urllib.parse
import xml.etree.ElementTree as xml

import pytest
import requests
import winrm

from lab import HYPERV, TRANSFER, envelope, eventually, selectors, texts


def listens(endpoint):
    url = urllib.parse.urlparse(endpoint)
    with socket.socket() as probe:
        return probe.connect_ex((url.hostname, url.port)) == 0


def get_web(lab, endpoint, **options):
    request = envelope(TRANSFER + "Get", HYPERV + "ComputerSystem", header=selectors(ElementName="web"))
    return requests.post(endpoint, data=request, auth=lab.login(), timeout=120, **options)


def test_wmi_shows_the_vms_of_the_node_that_is_asked(lab):
    assert get_web(lab, lab.endpoint_of("node-1"), headers={"Host": "node-1:5985"}).status_code == 200
    assert get_web(lab, lab.endpoint_of("node-1", "https"), verify=lab.access["certificate"]).status_code == 200
    elsewhere = get_web(lab, lab.endpoint_of("node-2"))
    assert elsewhere.status_code == 500 and 'Machine="node-2"' in elsewhere.text


def test_the_hosts_file_names_the_address_of_the_cluster_group(lab):
    address = lab.failsim("property", "get", "resource/Cluster IP Address", "Address")["value"]
    lines = lab.run("failsim", "--dir", lab.directory, "inventory").stdout.splitlines()
    assert lines[0] == lab.failsim("node", "list")[0]["address"] + " node-1.failsim.test node-1"
    assert lines[3].split()[0] == address


def test_identify_needs_no_login_if_it_asks_so(lab):
    def identify(body, **headers):
        return requests.post(lab.endpoint, data=envelope("", "", body), headers=headers, timeout=120)

    answer = identify("<p:Identify/>", WSMANIDENTIFY="unauthenticated")
    assert texts(xml.fromstring(answer.content), "ProductVendor") == ["failsim"]
    assert identify("<p:Identify/>").status_code == 401
    assert identify("<p:Other/>", WSMANIDENTIFY="unauthenticated").status_code == 401


def test_an_endpoint_dies_with_its_node(lab, powershell):
    """python3-winrm: a node's endpoint dies with it, and the cluster's moves"""
    first, cluster = lab.endpoint_of("node-1"), lab.endpoint_of("cluster")
    if owner(lab) != "node-1":
        lab.failsim("group", "move", "Cluster Group", "--to", "node-1")
    assert lab.script("hostname", endpoint=lab.endpoint_of("node-3")) == ["node-3"]
    assert lab.script("hostname", endpoint=cluster) == ["node-1"]
    protocol = lab.session(endpoint=first).protocol
    shell = protocol.open_shell()
    command = protocol.run_command(shell, "powershell -c \"'begun'; while ($true) { Start-Sleep 1 }\"")
    assert protocol._raw_get_command_output(shell, command)[0] == b"begun\r\n"

    lab.failsim("node", "kill", "node-1")
    with pytest.raises(requests.ConnectionError):
        protocol.get_command_output(shell, command)
    eventually(lambda: not listens(first))
    eventually(lambda: owner(lab) not in (None, "node-1"))
    assert lab.script("hostname", endpoint=cluster) == lab.script("hostname") == [owner(lab)]

    lab.failsim("node", "start", "node-1")
    eventually(lambda: listens(first))
    assert lab.script("hostname", endpoint=first) == lab.script("hostname") == ["node-1"]


def owner(lab):
    group = lab.failsim("object", "show", "group", "Cluster Group")
    return group["owner_node"] if group["state"]["name"] == "Online" else None


def test_a_shutdown_needs_the_role_and_can_be_aborted(lab, powershell):
    session = lab.session(endpoint=lab.endpoint_of("node-2"))
    codes = [session.run_cmd("shutdown " + options).status_code for options in ("/r /t 600", "/s", "/a", "/a", "/x")]
    assert codes == [0, 1190, 0, 1116, 1]
    assert lab.session("operate").run_cmd("shutdown /r").status_code == 5


def test_a_script_restarts_its_own_computer(lab, powershell):
    def third():
        return lab.failsim("node", "list")[2]

    before = third()["incarnation"]
    session = lab.session(endpoint=lab.endpoint_of("node-3"))
    # The client loses its connection, or finds its shell closed if the computer is back already.
    with pytest.raises((requests.ConnectionError, winrm.exceptions.WinRMError)):
        session.run_ps("Restart-Computer -Force; while ($true) { Wait-Event -Timeout 1 }")
    eventually(lambda: third()["incarnation"] != before and third()["state"]["name"] == "Up")
