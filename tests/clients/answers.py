"""Records what every interface says about one seeded cluster, so that two builds can be compared with diff.

Values that differ from run to run, such as times and the leader, are replaced by *. The measured columns of the tables
of migrations are not.
"""
import json
import pathlib
import re
import sys
import tempfile
import urllib.parse

import requests

from lab import ENUMERATION, WMI, Lab, encoded, eventually

SETUP = """
vm create web --memory 16MiB --dirty-rate 0B/s --owner node-1 --start
vm create db --memory 32MiB --owner node-2 --start
vm create mail --memory 8MiB --owner node-3
vm save db
migrate web --to node-2
group create shop --owner node-1
resource add disk --group shop
resource add site --group shop --depends-on disk
group online shop
volume add fast
property set group/web Priority 3000
property set group/web PreferredOwners node-2;node-1
property set group/db AntiAffinityClassNames sql
node pause node-3
"""
HARDWARE = """
$null = New-VMSwitch -Name Lab
Add-VMNetworkAdapter -VMName mail -Name Second -SwitchName Lab
$null = New-VHD -Path C:\\ClusterStorage\\Volume1\\data.vhdx -SizeBytes 10GB
Add-VMHardDiskDrive -VMName mail -Path C:\\ClusterStorage\\Volume1\\data.vhdx
Set-VMProcessor -VMName mail -Count 2
Checkpoint-VM -Name mail -SnapshotName Before
"""
OBJECTS = {
    "vm": ["web", "db", "mail"], "group": ["web", "shop"], "resource": ["Virtual Machine web", "site"],
    "node": ["node-1", "node-3"], "volume": ["Volume1", "fast"], "task": ["1"], "job": ["5"],
    "network": ["network-1"],
}
COMMANDS = ["status", "events", "export", "quorum show", "quorum table", "network list", "migrate list",
            "migrate show web", "explain placement web", "explain quorum"]
CLASSES = {
    "mscluster": [f"MSCluster_{name}" for name in (
        "Cluster", "Node", "ResourceGroup", "Resource", "ResourceType", "Network", "NetworkInterface",
        "NodeToActiveGroup", "NodeToActiveResource", "ResourceGroupToResource")],
    "virtualization/v2": [f"Msvm_{name}" for name in (
        "ComputerSystem", "MigrationJob", "VirtualSystemMigrationService", "VirtualSystemMigrationSettingData")],
    "cimv2": [f"Win32_{name}" for name in ("ComputerSystem", "Processor", "LogicalDisk", "OperatingSystem", "Service")],
}
# What a cmdlet needs in order to answer. The others run without arguments.
ARGUMENTS = {
    "Get-ClusterOwnerNode": "-Group web", "Get-ClusterParameter": "-InputObject (Get-ClusterResource '*Machine web')",
    "Get-ClusterResourceDependency": "-Resource site", "Get-VHD": "-Path C:\\ClusterStorage\\Volume1\\data.vhdx",
    "Get-VM": "-ComputerName node-2, node-3", "Get-VMHost": "", "Get-VMSwitch": "", "Get-VMReplication": "",
}
# Prints the type and the value of every property, and then the default table.
DESCRIBE = """
function Describe($Question) {
    "== $Question"
    try { $found = @(Invoke-Expression "$Question -ErrorAction Stop") } catch { return "error = $_" }
    foreach ($one in $found) {
        "type = $($one.PSTypeNames[0])"
        foreach ($field in $one.PSObject.Properties | Sort-Object Name) {
            $value = $field.Value
            "$($field.Name) = $value [$(if ($null -ne $value) { $value.GetType().Name })]"
        }
    }
    $found | Out-String -Width 200 -Stream
}
"""

# The names of values that differ from run to run.
VOLATILE_NAME = (r"(?i:leader|role|term|index|pid|incarnation|uptime|elapsed|[a-z]_(ms|us|ns)|seconds?|counter|lease"
                 r"|/time|interval|frames_\w+|heartbeats_\w+|store_bytes)")
VOLATILE_FIELD = re.compile(VOLATILE_NAME + r"(\{.*\})?( = | +(?=\d))[^,]*")
# Times, addresses with the process ID before them, temporary paths, durations, and JSON inside text.
VOLATILE_TEXT = re.compile(
    r"\d{4}-\d\d-\d\d[T ][\d:.]+Z?|\d+/\d+/\d{4}[\d: ]*([AP]M)?|\d{14}\.\d{6}\S*|\d\d:\d\d:\d\d(\.\d+)?"
    r'|(\d+ +)?127(\.\d+){3}(:\d+)?|/tmp/\S+|\b[\d.]+ ?(us|ms|s)\b|\{\\*".*\}')


def json_lines(value, path=""):
    # The cmdlets store hardware as JSON in a property, with the keys in any order.
    if isinstance(value, str) and value.startswith('{"'):
        value = json.loads(value, object_pairs_hook=lambda pairs: dict(sorted(pairs, key=lambda pair: pair[0])))
    if isinstance(value, (dict, list)) and value:
        for key, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from json_lines(part, f"{path}/{key}")
    else:
        yield f"{path} = {json.dumps(value)}"


def xml_lines(element, path=""):
    path += "/" + element.tag.rpartition("}")[2]
    if len(element) == 0:
        yield f"{path} = {element.text or ''} {element.attrib or ''}"
    for part in element:
        yield from xml_lines(part, path)


def lines_of(text):
    try:
        return [line for one in text.splitlines() for line in json_lines(json.loads(one))]
    except json.JSONDecodeError:
        return text.splitlines()


def masked(line):
    line = VOLATILE_FIELD.sub(lambda field: re.split(r" = | +(?=\d)", field[0])[0] + " *", line)
    return VOLATILE_TEXT.sub("*", line).rstrip()


def property_owners():
    return ["cluster", "resource/site"] + [f"{kind}/{OBJECTS[kind][0]}" for kind in ("vm", "group", "node", "volume")]


def http_answers(lab):
    ready = json.loads((lab.home / "ready.json").read_text())
    base = "http://{address}:{api_port}".format(**ready["nodes"][0])
    headers = {"Authorization": "Bearer " + ready["token"]}

    def get(path):
        return requests.get(base + path, headers=headers, timeout=30)

    paths = ["/v1/properties?object=" + owner for owner in property_owners()]
    for route, operations in get("/v1/openapi.json").json()["paths"].items():
        kind = re.search(r"{(\w+)}", route)
        if "get" in operations and not route.startswith("/v1/objects/"):
            paths += [route.replace(kind[0], urllib.parse.quote(name)) for name in OBJECTS[kind[1]]] if kind else [route]
    for path in paths:
        answer = get(path)
        text = re.sub(r"(?m)^(\w\S*) (\S+)$", r"\1 = \2", answer.text) if path == "/metrics" else answer.text
        yield path, [f"status = {answer.status_code}", *lines_of(text)]


def command_answers(lab):
    commands = [line.split() for line in COMMANDS] + [["property", "list", owner] for owner in property_owners()]
    for kind in OBJECTS.keys() - {"network"}:
        commands += [[kind, "list"]] + [[kind, "show", name] for name in OBJECTS[kind]]
    for words in commands:
        for form in "text", "json":
            done = lab.run("failsim", "--dir", lab.directory, "--output", form, *words)
            yield " ".join([*words, form]), [f"exit = {done.returncode}", *lines_of(done.stdout + done.stderr)]


def wsman_answers(lab):
    everything = "<n:Enumerate><w:OptimizeEnumeration/><w:MaxElements>1000</w:MaxElements></n:Enumerate>"
    for space, names in CLASSES.items():
        for name in names:
            answer = lab.soap(ENUMERATION + "Enumerate", f"{WMI}/{space}/{name}", everything)
            body = answer.find("{*}Body")
            yield name, [line for line in xml_lines(body) if "EnumerationContext" not in line]


def powershell_answers(lab):
    cmdlets = lab.script("(Get-Command Get-* -Module FailoverClusters, Hyper-V).Name")
    questions = [f"{name} {ARGUMENTS.get(name, '-VMName mail -ComputerName node-3' if '-VM' in name else '')}".strip()
                 for name in cmdlets if name != "Get-ClusterLog"]
    questions += [f"Get-CimInstance {name} -Namespace root/{space}" for space in CLASSES for name in CLASSES[space]]
    script = DESCRIBE + "\n".join("Describe '" + question.replace("'", "''") + "'" for question in questions)
    answer = lab.session().run_cmd("powershell -EncodedCommand " + encoded(script))
    assert answer.status_code == 0, answer.std_err
    for part in re.split(r"(?m)^== ", answer.std_out.decode("cp437"))[1:]:
        question, *lines = part.splitlines()
        yield " ".join(question.split()[:2]), lines


def record(lab, folder):
    for line in SETUP.strip().splitlines():
        lab.failsim(*line.split())
    lab.script("$PSDefaultParameterValues['*:ComputerName'] = 'node-3'" + HARDWARE)
    checkpoint = lab.script("(Get-VMSnapshot -VMName mail -ComputerName node-3).Id.Guid")[0]
    eventually(lambda: lab.vm()["migration_state"]["name"] == "No Migration")
    interfaces = {"http": http_answers, "command": command_answers, "wsman": wsman_answers,
                  "powershell": powershell_answers}
    for interface, answers in interfaces.items():
        (folder / interface).mkdir(parents=True)
        for question, lines in answers(lab):
            name = re.sub(r"[^\w.-]+", "_", question).strip("_")
            text = "".join(masked(line) + "\n" for line in lines)
            (folder / interface / name).write_text(text.replace(checkpoint, "*"))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        home = pathlib.Path(temporary)
        with Lab(home, "--seed", "7", "--sites", "2", "--networks", "2", "--ready-file", home / "ready.json",
                 "--set", "SameSubnetThreshold=40", "--set", "CrossSiteThreshold=40") as cluster:
            record(cluster, pathlib.Path(sys.argv[1]))
