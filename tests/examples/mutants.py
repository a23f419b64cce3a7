"""Measures how many bugs a fault sweep finds without any hand-written condition. `run` starts it.

The programs in maintenance/ are correct, and must pass complete sweeps. A mutant is one of them without one of its
checks, waits or clean-ups. maintenance/README.md explains the comments that mark these.

  mutants.py                  sweeps all programs and mutants, and requires that only the known SURVIVORS survive
  mutants.py reboot           sweeps one program and its mutants
  mutants.py reboot/drain     sweeps one mutant; reboot/original is the program itself
  mutants.py --jobs 2         runs two sweeps at once
"""
import argparse
import json
import re
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from typing import Any, Iterator

FOLDER = Path(__file__).resolve().parent / "maintenance"
LEAST_MUTANTS = 40
# With a time limit of the user's own, a hang ends the sweep, too.
UNTIL_FOUND = ("--fail-fast", "--timeout", "3h")
MARK = re.compile(r"  # (?:check|wait|clean-up): (?P<name>[a-z-]+)(?: `(?P<old>[^`]+)`(?: -> `(?P<new>[^`]+)`)?)?$")
EMPTY_STATEMENTS = {".ps1": "", ".py": "pass", ".sh": ":"}


@dataclass(frozen=True)
class Program:
    file: str
    cluster: str
    before_file: tuple[str, ...]
    after_file: tuple[str, ...] = ()


OLD_CHECKPOINTS = "failsim checkpoint create sql --name old && failsim checkpoint create web --name old"
PROGRAMS = {
    "reboot": Program("Restart-Nodes.ps1", "three-nodes.yaml", ("--script",)),
    "backup": Program("Backup-Cold.ps1", "three-nodes.yaml", ("--setup", OLD_CHECKPOINTS, "--script")),
    "evacuate": Program("evacuate.py", "three-nodes.yaml", ("--", sys.executable), ("HV02",)),
    "firmware": Program("flash-firmware.sh", "s2d-pair.yaml", ("--", "sh")),
}

# The sweep does not find these mutants.
SURVIVORS = {
    "reboot/ping": "The mutant restarts a node just after another has died silently. The sweep excuses that until the "
                   "cluster has noticed the death, or every program that trusts Get-ClusterNode would fail.",
    "backup/old-checkpoints": "The baseline keeps the old checkpoints, too, so only a condition could demand more.",
    "evacuate/resume": "An error exit excuses a node that is still paused. The sweep lists it as unfinished.",
    "firmware/quorum": "The wait matters only without quorum, and then the sweep excuses a failed clean-up.",
    "firmware/joined": "A node can be resumed while it boots, and the wait for the repair also waits for the node.",
}

# To save time, these mutants first get only some of the default kinds.
FIRST_KINDS = {
    "reboot/resume": "refused",
    "backup/deadline": "refused,refused-again",
    "backup/retry": "refused",
    "backup/start": "refused",
    "evacuate/balancer": "refused",
    "evacuate/migration-deadline": "migration-stuck",
    "evacuate/retry": "refused",
    "evacuate/socket-timeout": "answer-stuck",
    "firmware/retry": "refused",
}


class Signal(Enum):
    """The way in which a sweep shows its user that something is wrong."""
    FINDING = "finding"
    HANG = "hang"
    FAILED_BASELINE = "failed baseline"
    DOUBTED_BASELINE = "doubted baseline"
    NONE = "survived"


@dataclass(frozen=True)
class Version:
    name: str
    program: Program
    text: str

    @property
    def is_original(self) -> bool:
        return self.name.endswith("/original")


def indentation(line: str) -> int:
    return len(line) - len(line.lstrip())


def end_of_statement(lines: list[str], first: int) -> int:
    """Returns the index after a line, the block that is indented below it, and the closing brace of that block."""
    end = first + 1
    while end < len(lines) and indentation(lines[end]) > indentation(lines[first]):
        end += 1
    return end + 1 if MARK.sub("", lines[first]).endswith("{") else end


def versions_of(name: str, program: Program) -> Iterator[Version]:
    """Yields the original and its mutants, which keep its line numbers."""
    path = FOLDER / program.file
    lines = path.read_text().split("\n")
    yield Version(f"{name}/original", program, "\n".join(lines))
    for index, line in enumerate(lines):
        mark = MARK.search(line)
        if mark is None:
            assert not re.search(r"\S  # ", line), f"{path}:{index + 1}: The mark is malformed."
            continue
        code = line[:mark.start()]
        if mark["old"]:
            assert code.count(mark["old"]) == 1, f"{path}:{index + 1}: The marked text must occur once."
            changed = [code.replace(mark["old"], mark["new"] or "")]
        else:
            changed = [""] * (end_of_statement(lines, index) - index)
            changed[0] = " " * indentation(line) + EMPTY_STATEMENTS[path.suffix]
        mutant = lines[:index] + changed + lines[index + len(changed):]
        yield Version(f"{name}/{mark['name']}", program, "\n".join(mutant))


def sweep(version: Version, *options: str) -> dict[str, Any]:
    """Returns the result of the sweep, whose report stays below runs/ in the current directory."""
    program = version.program
    reports = Path("runs", version.name).resolve()
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, program.file).write_text(version.text)
        done = subprocess.run(
            ["failsim", "fault", "sweep", "--report", str(reports), "--import", str(FOLDER / program.cluster),
             *options, *program.before_file, program.file, *program.after_file],
            cwd=folder, capture_output=True, text=True, check=False)
    path = reports / "latest" / "sweep.json"
    assert path.exists(), f"{version.name}: {done.stderr}"
    result: dict[str, Any] = json.loads(path.read_text())
    assert result["ended"] in ("complete", "fail-fast", "baseline-failed"), f"{version.name}: {done.stderr}"
    return result


def signal_of(result: dict[str, Any]) -> tuple[Signal, str]:
    """Returns a signal with its text. Those of the baseline come first, as they do for the user."""
    if result["ended"] == "baseline-failed":
        return Signal.FAILED_BASELINE, result["error"]
    if result["warnings"]:
        return Signal.DOUBTED_BASELINE, result["warnings"][0]["text"]
    for run in result["runs"]:
        if run["outcome"] == "hang":
            return Signal.HANG, run["case"]
        if run["verdict"] == "fail":
            return Signal.FINDING, f"{run['case']}: {run['problems'][0]}"
    return Signal.NONE, ""


def deciding_sweep(version: Version) -> dict[str, Any]:
    if version.is_original:
        return sweep(version)
    if version.name in FIRST_KINDS:
        result = sweep(version, *UNTIL_FOUND, "--kinds", FIRST_KINDS[version.name])
        if signal_of(result)[0] is not Signal.NONE:
            return result
    return sweep(version, *UNTIL_FOUND)


def errors_of_original(version: Version, result: dict[str, Any]) -> list[str]:
    print(f"{version.name}: {result['passed']} of {len(result['runs'])} runs pass", flush=True)
    errors = [f"{run['case']}: {run['problems']}" for run in result["runs"] if run["verdict"] != "pass"]
    errors += [warning["text"] for warning in result["warnings"]]
    if result["ended"] != "complete" or not result["runs"]:
        errors.append(f"The sweep is not complete: {result['error']}")
    return [f"{version.name}: {error}" for error in errors]


def select(names: list[str]) -> list[Version]:
    versions = [version for name, program in PROGRAMS.items() for version in versions_of(name, program)]
    known = {version.name for version in versions}
    assert len(known) == len(versions), "Two marks have the same name."
    if unknown := {*names, *SURVIVORS, *FIRST_KINDS} - known - set(PROGRAMS):
        sys.exit(f"Unknown: {', '.join(sorted(unknown))}. The versions are: {', '.join(sorted(known))}.")
    return [version for version in versions if not names or {version.name, version.name.split("/")[0]} & set(names)]


def main(names: list[str], jobs: int) -> None:
    errors: list[str] = []
    counts: Counter[Signal] = Counter()
    versions = select(names)
    with ThreadPoolExecutor(jobs) as pool:
        for version, result in zip(versions, pool.map(deciding_sweep, versions)):
            name = version.name
            if version.is_original:
                errors += errors_of_original(version, result)
                continue
            signal, text = signal_of(result)
            counts[signal] += 1
            print(f"{name}: {signal.value}: {text or SURVIVORS.get(name, '')}", flush=True)
            if signal is Signal.NONE and name not in SURVIVORS:
                errors.append(f"{name} has survived, and SURVIVORS does not explain why.")
            if signal is not Signal.NONE and name in SURVIVORS:
                errors.append(f"{name} was found, although SURVIVORS lists it.")

    total = counts.total()
    signals = ", ".join(f"{signal.value}: {counts[signal]}" for signal in Signal)
    print(f"Found {total - counts[Signal.NONE]} of {total} mutants ({signals}).")
    if not names and total < LEAST_MUTANTS:
        errors.append(f"There must be at least {LEAST_MUTANTS} mutants.")
    if errors:
        sys.exit("\n".join(errors))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--jobs", type=int, default=1)
    arguments = parser.parse_args()
    if arguments.jobs < 1:
        parser.error("--jobs must be at least 1.")
    main(arguments.names, arguments.jobs)
