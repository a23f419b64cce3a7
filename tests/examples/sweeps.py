"""Sweeps the programs in sweep/, from a copy of that folder. `run` starts it.

Each program has one bug, which the sweep must find, and a corrected twin, which must pass.

  sweeps.py quick NAME...   tries only the case that shows the bug
  sweeps.py whole NAME...   tries every case and `failsim run`, and replays each finding twice

Of the slow programs, `whole` tries only a fifth of the other cases. TEST_REPEAT multiplies the fifths and the replays.
"""
import json
import os
import shlex
import subprocess
import sys

PYTHON = shlex.quote(sys.executable)
PROCESSES = "--import cluster.yaml --on processes --profile fast --for 1s"
VIRTUAL = "--import cluster.yaml"

# name: the words before the file, the file, a case that shows the bug, and the check that fails in it
PROGRAMS = {
    "exit-code": (f"{PROCESSES} -- sh", "move.sh", "migrate/web:migration-fails", "owner"),
    "stale-owner": (f"{VIRTUAL} -- sh", "power-cycle.sh", "createCheckpoint/web:source-dies-before", "restarted"),
    "creates-twice": (f"{VIRTUAL} -- {PYTHON}", "checkpoint.py", "createCheckpoint/web:answer-lost",
                      "extra checkpoint"),
    "endless-poll": (f"{VIRTUAL} --timeout 1m -- {PYTHON}", "migrate.py", "migrate/web:migration-canceled",
                     "timeout"),
    "failed-drain": ("--import cluster.yaml --script", "Patch-Cluster.ps1", "pauseNode/HV01:migration-fails", "outage"),
    "next-node": (f"{PROCESSES} --winrm -- ansible-playbook", "patch.yaml", "resumeNode/HV01:refused", "overlap"),
}
SLOW = {"failed-drain", "next-node"}
REPEAT = int(os.environ.get("TEST_REPEAT", "1"))
REPLAYS = 2 * REPEAT


def sweep(line):
    """Returns the exit code and the runs by their cases."""
    words = shlex.split(line)
    done = subprocess.run(words[:1] + ["-o", "json"] + words[1:], capture_output=True, text=True)
    assert done.stdout, f"{line}: {done.stderr}"
    return done.returncode, {run["case"]: run for run in json.loads(done.stdout)["runs"]}


def not_passed(runs):
    return {case: run["problems"] for case, run in runs.items() if run["verdict"] != "pass"}


def worst_problem(run):
    """Leaves out the program's own output, which may have a time that was measured on real processes."""
    return run["problems"][0].partition(" after it printed ")[0]


def sweep_each(selections, words):
    """Returns the highest exit code and the runs of one sweep for each selection of cases."""
    results = [sweep(f"failsim fault sweep {selection} {words}") for selection in selections]
    return max(code for code, _ in results), {case: run for _, runs in results for case, run in runs.items()}


def check_program(name, is_whole):
    options, file, case, check = PROGRAMS[name]
    if not is_whole:
        selections = [f"--only {case}"]
    elif name in SLOW and REPEAT < 5:
        selections = [f"--only {case}"] + [f"--jobs 2 --shard {shard + 1}/5" for shard in range(REPEAT)]
    else:
        selections = ["--jobs 2"]

    code, runs = sweep_each(selections, f"{options} {file}")
    assert code == 1 and runs[case]["check"] == check, not_passed(runs)
    assert all(run["verdict"] != "inconclusive" for run in runs.values()), not_passed(runs)
    twin_code, twin_runs = sweep_each(selections, f"{options} {file.replace('.', '-fixed.')}")
    assert twin_code == 0 and case in twin_runs, not_passed(twin_runs)
    print(f"{name}: {len(not_passed(runs))} of {len(runs)} runs fail; all {len(twin_runs)} of the twin pass", flush=True)
    if not is_whole:
        return

    without_faults = subprocess.run(shlex.split(f"failsim run {options} {file}"), capture_output=True, text=True)
    assert without_faults.returncode == 0, without_faults.stdout + without_faults.stderr
    failures = [run for run in runs.values() if run["verdict"] == "fail"]
    for first in {(run["check"], run["operation"]): run for run in reversed(failures)}.values():
        for _ in range(REPLAYS):
            again = sweep(first["replay"])[1][first["case"]]
            assert worst_problem(again) == worst_problem(first), (first, again)
        print(f"{name}: {first['case']} fails {REPLAYS} times in {REPLAYS}", flush=True)


if __name__ == "__main__":
    for program in sys.argv[2:]:
        check_program(program, sys.argv[1] == "whole")
