"""One cluster for the whole session, reset for each test. Needs failsim on the PATH."""
import json
import subprocess
import urllib.request

import pytest


class Cluster:
    def __init__(self, folder):
        self.directory = folder / "cluster"
        self.ready_file = folder / "ready.json"
        self.http = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def failsim(self, *words):
        """Runs a verb and returns its JSON; a failure raises."""
        command = ["failsim", "--dir", self.directory, "--output", "json", *words]
        return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)

    def ask(self, path, body=None):
        """GET, or POST with a body; a refusal raises HTTPError."""
        ready = json.loads(self.ready_file.read_text())
        node = ready["nodes"][0]
        request = urllib.request.Request(
            f"http://{node['address']}:{node['api_port']}{path}",
            data=None if body is None else json.dumps(body).encode(),
            headers={"Authorization": f"Bearer {ready['token']}"},
        )
        with self.http.open(request) as answer:
            return json.load(answer)


@pytest.fixture(scope="session")
def running_cluster(tmp_path_factory):
    cluster = Cluster(tmp_path_factory.mktemp("failsim"))
    cluster.failsim("up", "--detach", "--seed", "1", "--ready-file", cluster.ready_file)
    yield cluster
    cluster.failsim("down", "--purge")


@pytest.fixture
def cluster(running_cluster):
    running_cluster.failsim("reset")
    return running_cluster
