"""Crosses every operation that changes something with every way in which it can end. `run` starts it.

Each operation is requested through the command line, HTTP, its cmdlet and its cmdlet as a job, by two programs. One
ignores the result and does not wait, and must pass only if the change was made. The other checks and retries, and must
always pass. The operations come from the OpenAPI document, so a new one is tried as soon as it exists.

  operations.py                       tries all operations with all clients
  operations.py migrate --client http tries one operation with one client
"""
import argparse
import json
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Iterator

CLIENTS = ("command", "http", "cmdlet", "job")
# The last three make an accepted request fail later, or go on after the exit. A sweep plans them where they can strike.
KINDS = "refused,answer-lost,migration-fails,source-dies-during,migration-slow"
CLUSTER = """failsim-cluster: 1
witness: share
nodes: {A: {memory: 8GiB}, B: {memory: 8GiB}, C: {memory: 8GiB}}
volumes: [Volume1, Data]
vms: {web: {owner: B, memory: 64MiB}}
"""
DISK = r"C:\ClusterStorage\Volume1\a.vhdx"
SETUP = f"""set -e; f() {{ failsim "$@"; }}
f vm create off --owner B --memory 64MiB; f switch add LAN; f switch add Spare; f adapter add off --name Backup
f drive add off --dvd --controller scsi --number 0 --location 5; f checkpoint create off --name old
f group create app --owner B; f group create spare --owner B; f resource add service --group app
f resource add idle --group spare; f resource add other --group spare; f group online app
f volume move Data --to B; f disk create '{DISK}' --size 1GiB; f object create affinity_rule/apart
"""
# An operation without a row is sent over HTTP, with these objects and without a body.
OBJECTS = {"vm": "web", "node": "B", "group": "app", "resource": "service", "volume": "Data", "switch": "LAN"}


@dataclass(frozen=True)
class Row:
    """The HTTP request is the one that the command sends."""
    command: str
    cmdlet: str = ""
    setup: str = ""
    has_job: bool = False
    wait: str = "true"  # This checks the result, if the command does not.


ROWS = {
    "setQuorum": Row("quorum set --witness none", "Set-ClusterQuorum -NoWitness"),
    "addNode": Row("node add D", "Add-ClusterNode D"),
    "evictNode": Row("node evict C", "Remove-ClusterNode C -Force"),
    "createVm": Row("vm create new --memory 64MiB", "New-VM new -MemoryStartupBytes 64MB -ComputerName B", has_job=True),
    "migrate": Row("migrate web --to A", "Move-ClusterVirtualMachineRole web -Node A"),
    "controlVm": Row("vm control web START_MIGRATION --to A", wait="failsim wait 'vm(web).owner == A' --timeout 10m"),
    "moveStorage": Row("vm move-storage off --to Data",
                       r"Move-VMStorage off -DestinationStoragePath C:\ClusterStorage\Data\off -ComputerName B",
                       has_job=True),
    "renameVm": Row("vm rename off --to old", "Rename-VM off old -ComputerName B"),
    "setVm": Row("vm set off --processors 2", "Set-VMProcessor off -Count 2 -ComputerName B"),
    "addDrive": Row("drive add off --dvd --controller scsi --number 0 --location 6",
                    "Add-VMDvdDrive off -ComputerName B"),
    "setDrive": Row("drive set off --controller scsi --number 0 --location 5 --path setup.iso"),
    "removeDrive": Row("drive remove off --controller scsi --number 0 --location 5",
                       "Get-VMDvdDrive off -ComputerName B | Select-Object -Last 1 | Remove-VMDvdDrive"),
    "addAdapter": Row("adapter add off --name Second", "Add-VMNetworkAdapter off -Name Second -ComputerName B"),
    "setAdapter": Row("adapter set off --switch LAN",
                      "Connect-VMNetworkAdapter off -Name Backup -SwitchName LAN -ComputerName B"),
    "removeAdapter": Row("adapter remove off --slot 0", "Remove-VMNetworkAdapter off -Name Backup -ComputerName B"),
    "createCheckpoint": Row("checkpoint create web --name new", "Checkpoint-VM web new -ComputerName B", has_job=True),
    "restoreCheckpoint": Row("checkpoint restore off --name old",
                             "Restore-VMSnapshot -VMName off -Name old -ComputerName B -Confirm:$false", has_job=True),
    "renameCheckpoint": Row("checkpoint rename off --name old --to older",
                            "Rename-VMSnapshot -VMName off -Name old -NewName older -ComputerName B"),
    "deleteCheckpoint": Row("checkpoint delete off --name old",
                            "Remove-VMSnapshot -VMName off -Name old -ComputerName B", has_job=True),
    "vmMethod": Row("vm save web", "Save-VM web -ComputerName B", has_job=True),
    "deleteVm": Row("vm delete off", "Remove-VM off -ComputerName B -Force", "f vm set off --clustered off", True),
    "setProperty": Row("property set group/web Priority 3000", "(Get-ClusterGroup web).Priority = 3000"),
    "advanceTime": Row("time advance 1m"),
    "pauseNode": Row("node drain B", "Suspend-ClusterNode B -Drain -Wait"),
    "resumeNode": Row("node resume C", "Resume-ClusterNode C", "f node pause C"),
    "createGroup": Row("group create new", "Add-ClusterGroup new"),
    "addResource": Row("resource add new --group spare",
                       "Add-ClusterResource new -Group spare -ResourceType 'Generic Service'"),
    "dependResource": Row("resource depend idle --on other", "Add-ClusterResourceDependency idle other"),
    "onlineGroup": Row("group online spare", "Start-ClusterGroup spare"),
    "moveGroup": Row("group move app --to A", "Move-ClusterGroup app A"),
    "onlineResource": Row("resource online idle", "Start-ClusterResource idle"),
    "offlineResource": Row("resource offline service", "Stop-ClusterResource service"),
    "failResource": Row("resource fail service"),
    "offlineGroup": Row("group offline app", "Stop-ClusterGroup app"),
    "removeResource": Row("resource remove idle", "Remove-ClusterResource idle -Force"),
    "deleteGroup": Row("group delete spare --resources", "Remove-ClusterGroup spare -RemoveResources -Force"),
    "hangGuest": Row("guest hang web"),
    "failApplication": Row("guest fail-application web"),
    "recoverGuest": Row("guest recover web"),
    "restartGuest": Row("guest restart web"),
    "shutDownGuest": Row("guest shutdown web"),
    "growGuest": Row("guest grow off --to 96MiB", setup="f vm set off --dynamic-memory on --maximum-memory 1GiB "
                     "--minimum-memory 32MiB; f vm start off"),
    "addVolume": Row("volume add New"),
    "moveVolume": Row("volume move Data --to A", "Move-ClusterSharedVolume Data A"),
    "offlineVolume": Row("volume offline Data"),
    "onlineVolume": Row("volume online Data", setup="f volume offline Data"),
    "removeVolume": Row("volume remove Data", "Remove-ClusterSharedVolume Data"),
    "renameGroup": Row("group rename app --to shop", "(Get-ClusterGroup app).Name = 'shop'"),
    "renameResource": Row("resource rename idle --to unused", "(Get-ClusterResource idle).Name = 'unused'"),
    "renameNetwork": Row("network rename network-1 --to Front"),
    "renameVolume": Row("volume rename Data --to Fast"),
    "setNode": Row("node set C --memory 4GiB"),
    "setGuestData": Row("guest set-data web --key role --value sql"),
    "createDisk": Row("disk create b.vhdx --size 1GiB",
                      r"New-VHD C:\ClusterStorage\Volume1\b.vhdx -SizeBytes 1GB -ComputerName B", has_job=True),
    "setDisk": Row(f"disk set '{DISK}' --to b.vhdx"),
    "resizeDisk": Row(f"disk resize '{DISK}' --size 2GiB", f"Resize-VHD {DISK} -SizeBytes 2GB -ComputerName B",
                      has_job=True),
    "deleteDisk": Row(f"disk delete '{DISK}'"),
    "addSwitch": Row("switch add New", "New-VMSwitch New -SwitchType Private -ComputerName B"),
    "removeSwitch": Row("switch remove Spare --node B", "Remove-VMSwitch Spare -ComputerName B -Force"),
    "renameSwitch": Row("switch rename Spare --node B --to Front", "Rename-VMSwitch Spare Front -ComputerName B"),
    "moveResource": Row("resource move idle --to app", "Move-ClusterResource idle -Group app"),
    "createObject": Row("object create affinity_rule/new", "New-ClusterAffinityRule new"),
    "renameObject": Row("object rename affinity_rule/apart --to away"),
    "deleteObject": Row("object delete affinity_rule/apart", "Remove-ClusterAffinityRule apart"),
    "changeRecords": Row("", "Set-Service Spooler -StartupType Disabled -ComputerName C"),
    "callWmiMethod": Row("", "$r = Get-CimInstance -Namespace root/MSCluster MSCluster_Node -Filter \"Name='C'\" | "
                             "Invoke-CimMethod -MethodName Pause"),
    "putWmiInstance": Row("", "Get-CimInstance -Namespace root/MSCluster MSCluster_Node -Filter \"Name='C'\" | "
                              "Set-CimInstance -Property @{ Description = 'rack 2' }"),
    "killNode": Row("node kill C"),
    "stopNode": Row("node stop C", "Stop-ClusterNode C"),
    "restartNode": Row("node restart C --force", "Restart-Computer C -Force -Wait"),
    "startNode": Row("node start C", setup="f node stop C"),
}
# No sweep can begin with work in progress, so tests/e2e/sweep_ledger_test.cc cancels some.
CANCELS = {"cancelMigration", "cancelTask", "cancelShutdown", "requestStateChange", "clearQuarantine"}
# These belong to the simulator, or are only a part of another operation.
NO_WORK = re.compile("inject|heal|reset|Snapshot|(run|pause|resume)Time|Ticket|Playback|runCommand|announce|Evidence"
                     "|noteFault|stopUnclustered")
READS = re.compile("^(check|forecast|query|wait|get|list|explain)")

HTTP_CLIENT = """import json, os, sys, time, urllib.error, urllib.request, uuid
def send(method, target, body=None, id=None):
    headers = {"Authorization": "Bearer " + open(os.environ["FAILSIM_TOKEN_FILE"]).read().strip()}
    url = os.environ["FAILSIM_URLS"].split(",")[0] + target
    return json.load(urllib.request.urlopen(urllib.request.Request(
        url, body and body.encode(), {**headers, "Request-Id": id} if id else headers, method=method), timeout=600))
def attempt(request):
    id = f"{uuid.uuid4()}:1"
    try: answer = send(*request, id)
    except urllib.error.HTTPError as error:
        if error.code != 502: raise
        if re_sends: answer = send(*request, id)
        else: sys.exit(1)
    for _ in range(200):
        if not answer.get("task"): return
        task = send("GET", f"/v1/tasks/{answer['task']}")
        if task["is_complete"]:
            if task["result"]["name"] == "Success": return
            break
        time.sleep(5)
    raise OSError("The task has not succeeded.")
"""


def programs(client: str, row: Row, request: tuple[str, ...], is_power: bool) -> tuple[str, str, str]:
    """Returns the name of the file, the program that ignores the result, and the one that checks and retries.

    After a lost answer, a program can safely repeat only a request with an ID. The others give up.
    """
    if client == "command":
        command = "failsim " + row.command
        flags = subprocess.run([*shlex.split(command)[:3], "--help"], capture_output=True, text=True, check=False).stdout
        lost = "exit 1" if is_power else "attempt && exit"
        return ("p.sh", f"{command} {'--no-wait' if '--no-wait' in flags else ''}; true",
                f"attempt() {{ said=$({command} --request-id try$try:1 2>&1) && {row.wait}; }}\n"
                f"for try in 1 2 3; do attempt && exit; case $said in *'not known'*) {lost};; esac; sleep 700; done; false")
    if client == "http":
        return ("p.py", f"{HTTP_CLIENT}try: send(*{request!r})\nexcept OSError: pass\n",
                f"{HTTP_CLIENT}re_sends = {not is_power}\nfor _ in range(3):\n"
                f"    try: sys.exit(attempt({request!r}))\n    except OSError: time.sleep(700)\nsys.exit(1)\n")
    call = row.cmdlet + (" -AsJob" if client == "job" else "")
    checked = f"$job = {call} | Wait-Job; $job | Receive-Job" if client == "job" else call
    return ("p.ps1", f"try {{ {call.replace(' -Wait', '')} }} catch {{ }}\nexit 0",
            f"$ErrorActionPreference = 'Stop'\nforeach ($try in 1..3) {{\n    try {{ {checked}; exit 0 }}\n"
            "    catch { if (\"$_ $($_.ErrorDetails.RecommendedAction)\" -match 'not known') { exit 1 } }\n"
            "    Start-Sleep 700\n}\nexit 1")


def sweep(folder: Path, file: str, text: str, row: Row) -> list[dict[str, Any]]:
    """Returns the runs. Each has the field `tasks`, which the cluster itself has listed after it."""
    (folder / "program").mkdir(exist_ok=True)
    (folder / "program" / file).write_text(text)
    (folder / "c.yaml").write_text(CLUSTER)
    tasks = folder / "tasks"
    tasks.write_text("")
    runner = {"p.sh": ["--", "sh"], "p.py": ["--", sys.executable], "p.ps1": ["--script"]}[file]
    done = subprocess.run(
        ["failsim", "fault", "sweep", "-o", "json", "--import", "c.yaml", "--kinds", KINDS, "--jobs", "1",
         "--setup", f"{SETUP}{row.setup}\nf task list -o json >before", "--allow", "restarted", "--allow", "outage",
         "--check", f"failsim task list -o json >>{tasks}", *runner, f"program/{file}"],
        cwd=folder, capture_output=True, text=True, check=False)
    result = json.loads(done.stdout or "{}")
    assert result.get("runs"), f"No case ran: {done.stdout[:600]} {done.stderr[-600:]}"
    known = {task["id"] for task in json.loads((folder / "before").read_text())}
    listed = [[task for task in json.loads(line) if task["id"] not in known]
              for line in tasks.read_text().splitlines()[2:]]
    runs: list[dict[str, Any]] = result["runs"]
    ended = [run for run in runs if run["exit"] is not None]
    assert len(listed) == len(ended), f"{len(ended)} runs have ended, but {len(listed)} were witnessed."
    for run, own in zip(ended, listed):
        run["tasks"] = sorted(own, key=lambda task: task["id"])
    # A node stops even if the drain inside its stop fails.
    return [run for run in runs if (row, run["operation"]) != (ROWS["stopNode"], "pauseNode")]


def was_made(run: dict[str, Any]) -> bool:
    return run["kind"] != "refused" and all(task["result"]["name"] == "Success" for task in run["tasks"][:1])


def sent_request(run: dict[str, Any]) -> tuple[str, ...]:
    lines = json.loads(Path(run["request_log"]).read_text())["requests"]
    match = next(filter(None, (re.search(r" change \S+  (\w+) (\S+) ?(.*)", line) for line in lines)))
    return match[1], match[2], match[3] or "{}"


def errors_of(operation: str, route: tuple[str, str], clients: list[str]) -> Iterator[str]:
    row = ROWS.get(operation, Row(""))
    request: tuple[str, ...] = () if operation in ROWS else (route[0], route[1].format_map(OBJECTS), "{}")
    available = {"command": row.command, "http": row.command or request, "cmdlet": row.cmdlet, "job": row.has_job}
    for client in CLIENTS:
        if not available[client] or not (client in clients or (client == "command" and "http" in clients)):
            continue
        file, ignoring, checking = programs(client, row, request, "/v1/nodes/{node}/" in route[1] and not
                                            re.search("pause|resume|set", route[1]))
        with tempfile.TemporaryDirectory() as folder:
            try:
                careless = sweep(Path(folder), file, ignoring, row)
                if client == "command":
                    request = sent_request(careless[0])
                careful = sweep(Path(folder), file, checking, row)
            except AssertionError as error:
                yield f"{operation} by {client}: {error}"
                if client == "command":
                    return
                continue
        print(f"{operation} by {client}: " + ", ".join(f"{run['kind']} {run['outcome']}" for run in careless), flush=True)
        for run in careless:
            # The ledger itself must know, because a single run has no baseline.
            is_found = any(problem.startswith('"') for problem in run["problems"])
            if run["outcome"] is None or (not was_made(run) and not is_found):
                yield f"{operation} by {client} is ignored, {run['case']}: {run['outcome']} {run['problems']}"
            if was_made(run) and run["kind"] == "answer-lost" and is_found:
                yield f"{operation} by {client} was made, {run['case']}: {run['problems']}"
        for run in careful:
            can_finish = run["kind"] in ("refused", "migration-fails") and run["operation"] == operation
            if run["verdict"] != "pass" or (can_finish and run["outcome"] != "done"):
                yield f"{operation} by {client} is checked, {run['case']}: {run['outcome']} {run['problems']}"


def changing_routes() -> dict[str, tuple[str, str]]:
    document = subprocess.run(
        ["failsim", "run", "-o", "json", "--", sys.executable, "-c",
         HTTP_CLIENT + "print(json.dumps(send('GET', '/v1/openapi.json')))"], capture_output=True, text=True, check=True)
    paths = json.loads(json.loads(document.stdout)["output"])["paths"]
    routes = {one["operationId"]: (method.upper(), path)
              for path, methods in paths.items() for method, one in methods.items() if method != "get"}
    assert not {*ROWS, *CANCELS} - set(routes), "An operation is gone."
    return {name: route for name, route in routes.items()
            if not (READS.search(name) or NO_WORK.search(name) or name in CANCELS)}


def main(names: list[str], clients: list[str], jobs: int) -> None:
    routes = changing_routes()
    with ThreadPoolExecutor(jobs) as pool:
        found = pool.map(lambda name: list(errors_of(name, routes[name], clients)), names or routes)
        errors = [error for some in found for error in some]
    print(f"{len(names or routes)} operations were tried.")
    if errors:
        sys.exit("\n".join(errors))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="OPERATION")
    parser.add_argument("--client", action="append", choices=CLIENTS)
    parser.add_argument("--jobs", type=int, default=1)
    arguments = parser.parse_args()
    main(arguments.names, arguments.client or list(CLIENTS), arguments.jobs)
