import pytest

pytest.register_assert_rewrite("witness")
from witness import SETTINGS, Agent, Service


def pytest_collection_modifyitems(items):
    for item in items:
        item.add_marker(pytest.mark.failsim(*SETTINGS))


@pytest.fixture
def service(cluster):
    """A service for the VM db, which runs on node-1. No process of it may outlive the cluster."""
    cluster.failsim("vm", "create", "db", "--owner", "node-1", "--modelled", "--start")
    created = Service()
    yield created
    cluster.delete()
    assert created.processes() == {}


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """The working directory of the test and of its programs."""
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.fixture
def agent(cluster, service, folder):
    with Agent(cluster, "db") as started:
        yield started


@pytest.fixture
def pair(cluster, folder):
    """The agents of the VMs a on node-1 and b on node-2, with the servers of traffic.py."""
    for vm, node in ("a", "node-1"), ("b", "node-2"):
        cluster.failsim("vm", "create", vm, "--owner", node, "--modelled", "--memory", "16MiB", "--dirty-rate", 0, "--start")
    with Agent(cluster, "a") as a, Agent(cluster, "b") as b:
        assert a("traffic.serve()") is b("traffic.serve()") is None
        yield a, b


@pytest.fixture
def db(cluster, service):
    return cluster.guest("db", service.command)
