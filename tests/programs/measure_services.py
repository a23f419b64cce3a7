"""Prints a line of JSON for each figure of `tools/bench services`."""
import json
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from figures import report

EXAMPLES = Path(__file__).parents[1] / "examples/services"


def sweep(name):
    """Returns the seconds until the first finding and until the end, and the number of runs."""
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(EXAMPLES, folder, dirs_exist_ok=True)
        began = time.monotonic()
        with subprocess.Popen(["failsim", "fault", "sweep", "--service", f"{name}.yaml"], cwd=folder, text=True,
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as command:
            findings = [time.monotonic() - began for line in command.stderr if "] FAIL " in line]
        result = json.loads(Path(folder, "runs/latest/sweep.json").read_text())
        assert (command.returncode, result["ended"]) == (1, "complete"), f"The sweep of {name} has not found its loss."
        return findings[0], time.monotonic() - began, len(result["runs"])


for example, of, most in ("redis", "Redis, 1 VM", 180), ("sentinel", "Sentinel, 3 VMs", 600):
    first, whole, runs = sweep(example)
    report(of, "first_finding", round(first, 1), "s", 30 if example == "redis" else None)
    report(of, "whole_sweep", round(whole), "s", most)
    report(of, "runs", runs, "runs")
