import json
from urllib.error import HTTPError

import pytest


def test_the_third_migration_fails(cluster):
    cluster.failsim("vm", "create", "web", "--modelled", "--memory", "16MiB", "--owner", "node-1", "--start")
    cluster.failsim("fault", "inject", "answer", "migrate", "error=21502", "skip=2", "count=1")
    cluster.failsim("migrate", "web", "--to", "node-2")
    cluster.failsim("migrate", "web", "--to", "node-3")

    with pytest.raises(HTTPError) as refused:
        cluster.ask("/v1/vms/web/migrate", {"to": "node-1"})

    assert json.load(refused.value)["error"]["code"] == 21502
    assert cluster.ask("/v1/vms/web")["owner_node"] == "node-3"


def test_each_test_begins_with_an_empty_cluster_and_known_identifiers(cluster):
    assert cluster.ask("/v1/vms") == []
    cluster.failsim("vm", "create", "web", "--modelled")
    assert cluster.ask("/v1/vms/web")["vm_id"] == "8FE0588A-F4EE-4BC5-B58E-BD278DF8B574"
