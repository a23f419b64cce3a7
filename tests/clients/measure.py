"""What `tools/bench winrm` measures. No test runs it."""
import json
import os
import pathlib
import statistics
import tempfile
import time

from lab import Lab, run

ROOT = pathlib.Path(__file__).parents[2]
COMMANDS = ["Get-ClusterNode", "Get-ClusterGroup | Select-Object Name, State | ConvertTo-Json", "Get-VM"]
EVERY_PROPERTY = "Get-VM web-1 | ConvertTo-Json"


def figure(of, metric, value, unit, most=None):
    print(json.dumps({"of": of, "metric": metric, "value": value, "unit": unit, **({"most": most} if most else {})}))


def milliseconds(work, *arguments):
    began = time.monotonic()
    work(*arguments)
    return (time.monotonic() - began) * 1000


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


def measure_commands(lab):
    create_vms(lab)
    for command in *COMMANDS, EVERY_PROPERTY:
        times = [milliseconds(lab.script, command) for _ in range(30)]
        figure(command, "median of 30", statistics.median(times), "ms", 150 if command in COMMANDS else None)
        figure(command, "slowest", max(times), "ms")


def powershell(script, environment=os.environ):
    """Returns the output. It runs without the settings of .NET that the tests use."""
    usual = {name: value for name, value in environment.items() if not name.startswith("DOTNET_") or name == "DOTNET_ROOT"}
    return run(os.environ["PWSH"], "-NoProfile", "-NonInteractive", "-Command", script,
               env=dict(usual, PSModulePath=str(ROOT / "tools/windows/powershell")), check=True).stdout


def measure_pipeline(home):
    """Pipes 3,000 groups in each cluster, so that .NET has compiled as much code in both."""
    costs = {}
    for count in 30, 3000:
        vms = {f"vm{number}": {"owner": f"HV{number % 3}", "memory": "64MiB"} for number in range(count)}
        nodes = {f"HV{number}": {"memory": "1TiB"} for number in range(3)}
        (home / "cluster.yaml").write_text(json.dumps({"failsim-cluster": 1, "name": "lab", "nodes": nodes, "vms": vms}))
        with Lab(home, "--import", "cluster.yaml", powershell=False) as lab:
            costs[count] = float(powershell(f"""$null = Get-ClusterGroup vm1 | Get-VM
                $time = Measure-Command {{ $vms = foreach ($round in 1..{3000 // count}) {{ Get-ClusterGroup | Get-VM }} }}
                if ($vms.Count -ne 3000) {{ exit 1 }}
                $time.TotalMilliseconds / 3000""", environment=lab.environment))
        figure(f"Get-ClusterGroup | Get-VM, {count} VMs", "time for each VM", costs[count], "ms")
    figure("Get-ClusterGroup | Get-VM", "each of 3,000 VMs against each of 30", costs[3000] / costs[30], "times", 2)


def measure_start(home):
    """Compares with a bare PowerShell, in turns."""
    importing = "Import-Module FailoverClusters, Hyper-V -ErrorAction Stop; 1"
    rounds = []
    for _ in range(7):
        began = time.monotonic()
        with Lab(home) as lab:
            lab.script("1")
            first = (time.monotonic() - began) * 1000
        rounds.append((first, milliseconds(powershell, "1"), milliseconds(powershell, importing)))
    first, bare, imported = map(statistics.median, zip(*rounds))
    figure("PowerShell", "bare start, median of 7", bare, "ms")
    figure("PowerShell", "from up to the first answer", first / bare, "bare starts")
    figure("PowerShell", "importing both modules", imported / bare - 1, "bare starts")


with tempfile.TemporaryDirectory() as home:
    measure_start(pathlib.Path(home))
    measure_pipeline(pathlib.Path(home))
with tempfile.TemporaryDirectory() as home, Lab(pathlib.Path(home)) as lab:
    figure("PowerShell", "first command after up", milliseconds(lab.script, "1"), "ms")
    measure_fixture(lab)
    measure_commands(lab)
