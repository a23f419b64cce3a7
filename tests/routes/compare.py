#!/usr/bin/env python3
"""Performs every operation in one bad state, and compares the routes by which it can be performed.

    compare.py FAILSIM STATE [--processes | --sample] [OPERATION...]

The command line performs the operation on a virtual cluster. Its error code and the state in which the cluster settles
are the reference. A simulated scenario must get the same, and with --processes, so must a cluster of real processes.
--sample takes every fifth operation, beginning with another one in each state.
"""
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

# The cluster has three nodes, and the VM web runs on node-1. Each state has its commands and the condition that follows.
SLOW = "--bandwidth 64KiB/s"
STATES = {
    "target-dead": (["node kill node-2"], "node(node-2).state == Down"),
    "other-dead": (["node kill node-3"], "node(node-3).state == Down"),
    "no-quorum": (["node kill node-2", "node kill node-3"], "not cluster.quorum"),
    "cluster-stopped": (["cluster stop"], "node(node-1).computer == Off"),
    "frozen": (["fault inject freeze node-2"], "node(node-2).state == Down"),
    "isolated": (["fault inject isolate node-2"], "node(node-2).state == Down and not node(node-2).quorum"),
    "service-stopped": (["node stop node-2 --service"], "node(node-2).state == Down"),
    "migrating": ([f"migrate web --to node-2 {SLOW}"], "migration(web).state == DataTransfer"),
    "vm-off": (["vm turn-off web"], "vm(web).state == TurnedOff"),
    "shutdown-scheduled": (["node stop node-3 --delay 1h"], "cluster.quorum"),
}
OPERATIONS = [
    "node kill node-2",
    "node start node-2",
    "node start node-2 --service",
    "node start node-2 --clear-quarantine",
    "node start node-2 --prevent-quorum",
    "node start node-1 --force-quorum",
    "node stop node-2",
    "node stop node-2 --force",
    "node stop node-2 --service",
    "node stop node-2 --delay 1h",
    "node restart node-2",
    "node cancel-shutdown node-3",
    "node clear-quarantine node-2",
    "node pause node-2 --drain",
    "node resume node-2",
    "node set node-2 --memory 8GiB",
    "node add",
    "node evict node-2",
    "quorum set --witness share",
    "cluster stop",
    "cluster start",
    "cluster start --service",
    "migrate web --to node-2",
    "migrate web --to node-3 --fault 'kill target' --during transfer",
    "migrate break web --fault 'kill target'",
    "migrate suspend web",
    "migrate resume web",
    "migrate cancel web",
    "fault inject kill node-2",
    "fault inject isolate node-2",
    "fault inject freeze node-1 --survivable",
]
# These have two right ends, so only their errors are compared. A node that prevents quorum rejoins only if the leader
# has not given up its term during the restart.
RACES = {(state, "node start node-2 --prevent-quorum") for state in ("other-dead", "no-quorum")}
READS = {"list", "show", "watch", "table"}
SETTLING_TIME = "15s"
FAULT_TIME = "1h"


class Cluster:
    def __init__(self, program, folder, backend):
        self.command = [program, "--dir", folder, "--output", "json"]
        self.must(f"up --detach --exit-with {os.getpid()} --on {backend}")
        if backend == "virtual":
            self.must("time pause")
        self.must("vm create web --modelled --memory 16MiB --owner node-1 --start")

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        self.must("down --purge")

    def run(self, line):
        """Returns the name of the error, or None, and what the command has printed."""
        done = subprocess.run(self.command + shlex.split(line), capture_output=True, text=True, stdin=subprocess.DEVNULL)
        if done.returncode == 0:
            return None, done.stdout
        error = json.loads(done.stderr.splitlines()[-1])["error"]
        return error["name"], error["message"]

    def must(self, line):
        error, printed = self.run(line)
        assert error is None, f"{line}: {printed}"
        return printed

    def enter(self, state):
        commands, condition = STATES[state]
        for command in commands:
            self.must(typed(command))
        self.must(f"wait '{condition}'")

    def conditions(self):
        """Describes the cluster in the language of scenarios. Without quorum, only the computers are known."""
        error, status = self.run("status")
        has_quorum = error is None and json.loads(status)["quorum"]
        found = ["cluster.quorum" if has_quorum else "not cluster.quorum"]
        nodes = json.loads(self.must("node list"))
        for node in nodes:
            name = f"node({node['name']})"
            found += [f"{name}.computer == {node['computer']}",
                      f"{name}.service {'==' if node['service'] == 'Stopped' else '!='} Stopped"]
            if has_quorum:
                found.append(f"{name}.state == {node['state']['name']}")
        if has_quorum:
            vm = json.loads(self.must("vm show web"))
            found += [f"count(node(*).computer != Booting) == {len(nodes)}",
                      f"vm(web).state == {vm['state']['name']}", f"vm(web).owner == {vm['owner_node']}"]
        return " and ".join(found)


def typed(operation):
    """Like a step of a scenario, the command must not wait for its task."""
    if operation.startswith("fault inject"):
        return f"{operation} --for {FAULT_TIME}"
    return operation + (" --no-wait" if re.match("migrate (web|break)|node (pause|set)", operation) else "")


def step(operation, error=None):
    if operation.startswith("fault inject"):
        return {"fault": operation.removeprefix("fault inject ").replace("--", "") + f" for={FAULT_TIME}"}
    return {"do": operation} | ({"refused": error} if error else {})


def scenario_difference(program, folder, state, operation, error, end):
    commands, condition = STATES[state]
    steps = [step(command) for command in commands] + [{"expect": condition, "within": "30s"}, step(operation, error)]
    # A fault step cannot expect its refusal, which makes the run inconclusive or the file invalid.
    is_refused_fault = error and "fault" in steps[-1]
    if not is_refused_fault:
        steps += [{"pause": SETTLING_TIME}, {"expect": end}]
    # The check of the recovery would wait for a migration that is slow or suspended.
    steps.append({"do": "migrate cancel web", "answer": "any"})
    file = pathlib.Path(folder, "routes.yaml")
    file.write_text(json.dumps({"failsim": 2, "nodes": 3, "recovery": "10m", "steps": steps,
                                "vms": {"web": {"memory": "16MiB", "modelled": True, "owner": "node-1"}}}))
    done = subprocess.run([program, "scenario", "run", file], cwd=folder, capture_output=True, text=True)
    if is_refused_fault:
        return None if done.returncode in (3, 64) else f"the fault is not refused: {done.stdout}{done.stderr}"
    return None if done.returncode == 0 else done.stdout + done.stderr


def process_difference(program, folder, state, operation, error, end):
    with Cluster(program, folder + "/processes", "processes") as cluster:
        cluster.enter(state)
        found, printed = cluster.run(typed(operation))
        if found != error:
            return f"{found}: {printed}"
        found, printed = cluster.run(f"wait '{end}'")
        return printed if found else None


def check_all_are_listed():
    page = pathlib.Path(__file__).parents[2].joinpath("docs/reference/commands.md").read_text()
    for noun, verb in re.findall(r"^### failsim (node|cluster|quorum|migrate) (\S+)$", page, re.MULTILINE):
        is_listed = any(f"{operation} ".startswith(f"{noun} {verb} ") for operation in OPERATIONS)
        assert verb in READS or is_listed, f"Add `{noun} {verb}` to OPERATIONS."


def main(program, state, *arguments):
    check_all_are_listed()
    routes = {"a simulated scenario": scenario_difference}
    if "--processes" in arguments:
        routes["real processes"] = process_difference
    operations = OPERATIONS[list(STATES).index(state) % 5::5] if "--sample" in arguments else OPERATIONS
    differences = 0
    for operation in [text for text in arguments if not text.startswith("--")] or operations:
        with tempfile.TemporaryDirectory() as folder:
            os.environ["XDG_STATE_HOME"] = folder
            with Cluster(program, folder + "/virtual", "virtual") as cluster:
                cluster.enter(state)
                error, printed = cluster.run(typed(operation))
                cluster.must(f"time run {SETTLING_TIME}")
                end = "node(node-1).computer == On" if (state, operation) in RACES else cluster.conditions()
            print(f"{operation}: {error or 'accepted'}", flush=True)
            for route, difference_of in routes.items():
                if difference := difference_of(program, folder, state, operation, error, end):
                    differences += 1
                    print(f"DIFFERENT: {state}: {operation}\n  a virtual cluster: {printed if error else end}\n"
                          f"  {route}: {difference}", flush=True)
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main(os.path.realpath(sys.argv[1]), *sys.argv[2:]))
