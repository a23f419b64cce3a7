"""Each address answers as its own node, also if the gateway listens on the wildcard address.

The check runs in a network namespace of its own, so no other machine can reach the gateway, and the ports are free.
"""
import pathlib
import sys

import pytest
import requests

from lab import Lab, run


@pytest.mark.parametrize("port", [pytest.param(5985, marks=pytest.mark.deep), 5986])
def test_a_node_answers_as_itself_on_the_port_of_the_gateway(tmp_path, powershell, port):
    done = run("unshare", "--net", "--map-root-user", "sh", "-c", 'ip link set lo up && exec "$@"', "sh",
               sys.executable, __file__, tmp_path, port)
    assert done.returncode == 0, done.stderr


def check(home, port):
    with Lab(home, listen=f"0.0.0.0:{port}") as lab:
        def name_at(endpoint):
            session = lab.session(endpoint=endpoint, ca_trust_path=lab.access["certificate"])
            return session.run_cmd("hostname").std_out.decode().strip()

        endpoints = [lab.endpoint_of("node-2", scheme) for scheme in ("http", "https")]
        assert [name_at(endpoint) for endpoint in endpoints] == ["node-2", "node-2"]
        lab.failsim("node", "kill", "node-2")
        for endpoint in endpoints:
            with pytest.raises(requests.ConnectionError):
                name_at(endpoint)
        assert name_at(f"https://127.0.0.1:{port}/wsman") == "node-1"


if __name__ == "__main__":
    check(pathlib.Path(sys.argv[1]), sys.argv[2])
