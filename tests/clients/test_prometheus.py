"""One scrape, for the table; tests/e2e/prometheus_test.cc has the rules and the board."""
import json
import os
import subprocess

import pytest

from lab import eventually


def test_scrape(lab):
    """prometheus: scrapes the names of windows_exporter"""
    if not os.path.exists("/usr/bin/prometheus"):
        pytest.skip("Debian's prometheus is not installed.")
    node = lab.failsim("node", "list")[0]["address"]
    (lab.home / "prometheus.yml").write_text(json.dumps({"scrape_configs": [{
        "job_name": "failsim", "scrape_interval": "1s", "static_configs": [{"targets": [node + ":7080"]}],
        "authorization": {"credentials_file": str(lab.directory / "token")}}]}))
    listen = lab.address + ":9090"
    query = ('windows_mscluster_resourcegroup_owner_node{name="web",node_name="node-1"} == 1'
             ' and on() windows_mscluster_shared_volumes_free_bytes / windows_mscluster_shared_volumes_total_bytes > 0.9'
             ' and on() count(windows_hyperv_hypervisor_logical_processor_time_total{state="idle"}) == 16')
    with subprocess.Popen(["/usr/bin/prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
                           "--log.level=error", "--web.listen-address=" + listen], cwd=lab.home) as server:
        try:
            eventually(lambda: "=> 1" in lab.run("promtool", "query", "instant", "http://" + listen, query).stdout)
        finally:
            server.terminate()
