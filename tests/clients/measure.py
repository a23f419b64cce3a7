"""What `tools/bench winrm` measures: measure.py MINUTES. No test runs it."""
import json
import os
import pathlib
import statistics
import sys
import tempfile
import time

from lab import Lab, run

COMMANDS = ["Get-ClusterNode", "Get-ClusterGroup | Select-Object Name, State | ConvertTo-Json", "Get-VM",
            "Get-VM web-1 | ConvertTo-Json"]


def figure(of, metric, value, unit, most=None):
    print(json.dumps({"of": of, "metric": metric, "value": value, "unit": unit, **({"most": most} if most else {})}))


def milliseconds(work, *arguments):
    began = time.monotonic()
    work(*arguments)
    return (time.monotonic() - began) * 1000


def resident_mib(pid):
    """Of a process and of all below it."""
    process = pathlib.Path("/proc", str(pid))
    below = [child for thread in process.glob("task/*/children") for child in thread.read_text().split()]
    return int((process / "statm").read_text().split()[1]) / 256 + sum(map(resident_mib, below))


def create_vms(lab):
    lab.failsim("vm", "create", "web-1", "web-2", "web-3", "web-4", "--modelled", "--start")


def measure_fixture(lab):
    ups, resets = [], []
    for number in range(9):
        other = "failsim", "--dir", lab.home / f"new-{number}"
        ups.append(milliseconds(lambda: lab.run(*other, "up", "--detach", check=True)))
        lab.run(*other, "down", "--purge", check=True)
        create_vms(lab)
        resets.append(milliseconds(lab.failsim, "reset"))
    figure("3 nodes", "up, median of 9", statistics.median(ups), "ms", 1000)
    figure("3 nodes, 4 VMs", "reset, median of 9", statistics.median(resets), "ms", 100)


def measure_commands(lab, minutes):
    create_vms(lab)
    for command in COMMANDS:
        times = [milliseconds(lab.script, command) for _ in range(30)]
        figure(command, "median of 30", statistics.median(times), "ms", 150)
        figure(command, "slowest", max(times), "ms")
    gateway = next(process.name for process in pathlib.Path("/proc").glob("[0-9]*")
                   if process.joinpath("cmdline").exists()
                   and f"winrm\0--dir\0{lab.directory}\0" in process.joinpath("cmdline").read_text())
    for minute in range(minutes):
        end = time.monotonic() + 60
        while time.monotonic() < end:
            lab.script(COMMANDS[1])
        figure("gateway with PowerShell", f"memory after minute {minute + 1}", resident_mib(gateway), "MiB")


def measure_start(home):
    """Compares with a bare PowerShell in turns, without the settings of .NET that the tests use."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("DOTNET_") or name == "DOTNET_ROOT"}
    environment["PSModulePath"] = str(pathlib.Path(__file__).parents[2] / "tools/windows/powershell")

    def powershell(script):
        run(os.environ["PWSH"], "-NoProfile", "-NonInteractive", "-Command", script, env=environment, check=True)

    rounds = []
    for _ in range(7):
        began = time.monotonic()
        with Lab(home) as lab:
            lab.script("1")
            first = (time.monotonic() - began) * 1000
        rounds.append((first, milliseconds(powershell, "1"), milliseconds(powershell, "Import-Module FailoverClusters, Hyper-V; 1")))
    first, bare, imported = map(statistics.median, zip(*rounds))
    figure("PowerShell", "bare start, median of 7", bare, "ms")
    figure("PowerShell", "from up to the first answer", first / bare, "bare starts")
    figure("PowerShell", "importing both modules", imported / bare - 1, "bare starts")


with tempfile.TemporaryDirectory() as home:
    measure_start(pathlib.Path(home))
with tempfile.TemporaryDirectory() as home, Lab(pathlib.Path(home)) as lab:
    figure("PowerShell", "first command after up", milliseconds(lab.script, "1"), "ms")
    measure_fixture(lab)
    measure_commands(lab, int(sys.argv[1]))
