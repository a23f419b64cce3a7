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
def db(cluster, service):
    return cluster.guest("db", service.command)
