"""Sweeps services with a known mistake, and their correct twins. BUSY_LOOPS is a number of loops that run meanwhile."""
import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from databases import ORDINARY_USER, PostgreSQL
from small_services import service_file

EXAMPLES = Path(__file__).parents[1] / "examples/services"
REPLICATED = """failsim-service: 1
services:
  primary:
    command: redis-server --protected-mode no --repl-diskless-sync-delay 0 --save '' PERSISTENCE
  replica:
    command: redis-server --replicaof {address:primary} 6379 --appendonly yes --appendfsync always
    healthcheck: redis-cli -h {address} info replication | grep -q link_status:up
workload: i=0; while sleep 0.01; do i=$((i+1)); redis-cli -e -h {address:primary} set k$i 1 >/dev/null && echo k$i; done
check: redis-cli -e -h {address:replica} --scan
"""


def edited(text, *changes):
    def write(folder):
        result = text
        for old, new in changes:
            assert old in result
            result = result.replace(old, new)
        shutil.copy(EXAMPLES / "primary.sh", folder)
        (folder / "service.yaml").write_text(result)
    return write


def example(name, *changes):
    return edited((EXAMPLES / f"{name}.yaml").read_text(), *changes)


def postgresql(setting=""):
    """As root, the set-up and the server change their user."""
    user = " ".join(ORDINARY_USER)
    return example("postgresql", ("-k ''", f"-k '' {setting}"), ("bin/postgres", f"{user} bin/postgres"),
                   ("bin/initdb", f"chmod 777 . && {user} bin/initdb"))


def small(kind, setting):
    return lambda folder: service_file(folder, kind, setting)


MISTAKES = {
    "redis": example("redis"),
    "synchronous_commit": postgresql("-c synchronous_commit=off"),
    "fsync": postgresql("-c fsync=off"),
    "sqlite": small("sqlite", "off"),
    "file": small("file", "no-sync"),
    "sentinel": example("sentinel"),
    "replica": edited(REPLICATED, ("PERSISTENCE", "")),
}
TWINS = {
    "redis": example("redis", ("--appendonly yes", "--appendonly yes --appendfsync always")),
    "postgresql": postgresql(),
    "sqlite": small("sqlite", "extra"),
    "file": small("file", "sync"),
    "sentinel": example("sentinel", ("REPLICAS=0", "REPLICAS=1"), ("appendfsync everysec", "appendfsync always")),
    "replica": edited(REPLICATED, ("PERSISTENCE", "--appendonly yes --appendfsync always")),
}


def sweep(folder, write, *options):
    for program in "redis-server", PostgreSQL.program:
        if not shutil.which(program):
            pytest.skip(f"{program} is not installed.")
    write(folder)
    loops = [subprocess.Popen(["sh", "-c", "while :; do :; done"]) for _ in range(int(os.environ.get("BUSY_LOOPS", 0)))]
    try:
        # Another user cannot enter the temporary folder of these tests.
        with tempfile.TemporaryDirectory(dir="/tmp") as scratch:
            os.chmod(scratch, 0o755)
            done = subprocess.run(["failsim", "fault", "sweep", "--service", "service.yaml", *options], env=os.environ | {"TMPDIR": scratch})
    finally:
        for loop in loops:
            loop.kill()
            loop.wait()
    result = json.loads((folder / "runs/latest/sweep.json").read_text())
    print(f"It took {result['real_ms'] / 1000:.0f} s.")
    return done.returncode, result


def is_split_brain(run):
    """WAIT does not prevent this loss: a replica goes on acknowledging the old primary's writes after a failover."""
    logs = Path(run["page"]).with_suffix(".txt").read_text()
    demotion = r"# \+switch-master.*?\* REPLICAOF \S+ enabled.*?Flushing old data.*?Connection with replica \S+:6379 lost"
    return run["check"] == "lost writes" and re.search(demotion, logs.split("--- The log of r2")[0], re.DOTALL)


@pytest.mark.parametrize("name", MISTAKES)
def test_the_mistake_is_found(folder, name):
    code, result = sweep(folder, MISTAKES[name], "--fail-fast")
    assert code == 1 and {one["check"] for one in result["findings"]} & {"lost writes", "no recovery"}


@pytest.mark.parametrize("name", TWINS)
def test_the_twin_passes(folder, name):
    code, result = sweep(folder, TWINS[name])
    others = [run for run in result["runs"] if run["verdict"] != "pass"]
    assert (code, result["not_run"]) == (1 if others else 0, 0) and result["passed"] > 20
    assert [run["case"] for run in others if not is_split_brain(run)] == []
