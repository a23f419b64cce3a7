"""Every class and property of the object model has the same value in every interface.

tests/tools/scenario/model_field_test.cc compares scenario conditions with the same JSON.
"""
import json
import re

import pytest

from lab import ENUMERATION, WMI, eventually

SETUP = """
vm create db --memory 8MiB --owner node-1 --start
vm save db
migrate web --to node-2
group create shop --owner node-3
resource add disk --group shop
resource add site --group shop --depends-on disk
group online shop
volume add fast
property set group/web PreferredOwners node-2;node-1
switch add lan
vm set web --notes shop --processor-weight 200
adapter add web --name Backup --switch lan --vlan 7 --addresses 10.0.0.7
disk create data.vhdx --size 1GiB --fixed
drive add web --path data.vhdx
checkpoint create web --name first
checkpoint create web --name second
guest set-data web --key OSName --value Debian
object create affinity_rule/near
property set affinity_rule/near Groups web;shop
property set affinity_rule/near Enabled 0
object create group_set/back
property set group_set/back Groups shop
object create available_disk/spare
object create fault_domain/rack
property set node/node-2 FaultDomain rack
property set network/network-1 Metric 900
vm create first --modelled --generation 1 --owner node-1
vm set web --settings ReplicationState=Replicating|ComPath2=pipe
property set cluster S2DEnabled 1
node pause node-3
"""
# A cmdlet's object is its name, and a time is in UTC. An enumeration is its number, or its name if it is among $texts.
AS_JSON = """
function Format-Value($value) {
    if ($value -is [array]) { return , @(foreach ($item in $value) { Format-Value $item }) }
    if ($value -is [enum]) { return [long] $value }
    if ($value -is [datetime]) { return $value.ToUniversalTime().ToString('yyyy-MM-ddTHH:mm:ss.fffZ') }
    if ($value -is [timespan]) { return $value.ToString('ddddddddhhmmss\\.ffffff') + ':000' }
    if ($value -is [guid]) { return "$value" }
    if ($value -is [Failsim.NamedObject]) { return $value.Name }
    if ($value -is [Management.Automation.PSCustomObject]) {
        $embedded = @{}
        foreach ($one in $value.PSObject.Properties) { $embedded[$one.Name] = Format-Value $one.Value }
        return $embedded
    }
    $value
}
function Write-Object($objects, $names, $texts) {
    ConvertTo-Json -Compress -Depth 4 @(foreach ($object in $objects) {
        $row = @{}
        $all = $object.PSObject.Properties.Name -notmatch '^(PSComputerName|LocalDateTime|SystemUpTime)$'
        foreach ($name in $names ?? $all) {
            $value = $object.$name
            $row[$name] = $value -is [enum] -and $name -in $texts ? "$value" : (Format-Value $value)
        }
        $row
    })
}
"""
VMS = "Get-VM -ComputerName node-1, node-2, node-3"
ALWAYS_EMPTY = {"MSFT_StorageJob", "Win32_PageFileSetting"}
CMDLETS = {
    "ClusterDiskInfo": "Get-ClusterAvailableDisk",
    "VirtualMachine": VMS,
    "VMHost": "Get-VMHost node-1, node-2, node-3",
    "VMSwitch": "Get-VMSwitch -ComputerName node-1, node-2, node-3",
    "HardDiskDrive": VMS + " | Get-VMHardDiskDrive",
    "VirtualHardDisk": VMS + " | Get-VMHardDiskDrive | % { for ($d = $_.Path; $d; $d = $v.ParentPath) { ($v = Get-VHD $d) } }",
    "VMFirmware": VMS + " | ? Generation -eq 2 | Get-VMFirmware",
    "VMBios": "Get-VMBios first | select VMName, NumLockEnabled, @{ n = 'StartupOrder'; e = { $_.StartupOrder -join ',' } }",
    "VMPorts": VMS + """ | % { @{ VMName = $_.Name; ScsiControllers = @($_ | Get-VMScsiController).Count
        ComPath1 = $_.ComPort1.Path; ComDebuggerMode1 = $_.ComPort1.DebuggerMode
        ComPath2 = $_.ComPort2.Path; ComDebuggerMode2 = $_.ComPort2.DebuggerMode } }""",
    "VMIntegrationComponent": VMS + " | Get-VMIntegrationService",
}


@pytest.fixture(scope="module")
def lab(shared_lab):
    shared_lab.failsim("reset")
    shared_lab.failsim("vm", "create", "web", "--memory", "16MiB", "--modelled", "--owner", "node-1", "--start")
    for line in SETUP.strip().splitlines():
        shared_lab.failsim(*line.split())
    examples = [{"class": of["record"]["name"], **of["record"]["example"]}
                for of in shared_lab.http("GET", "/v1/model") if "record" in of]
    assert "records" in shared_lab.http("POST", "/v1/computers/node-1/records", {"changes": examples})
    eventually(lambda: shared_lab.http("GET", "/v1/migrations/web")["is_complete"])
    return shared_lab


@pytest.fixture(scope="module")
def model(lab):
    return lab.http("GET", "/v1/model")


def plain(value):
    if isinstance(value, list):
        return [plain(item) for item in value]
    return value["value"] if isinstance(value, dict) and "value" in value else value


def in_order(row):
    return json.dumps(row, sort_keys=True)


def named(properties, interface):
    return [one for one in properties if one["name"] and one[interface]]


def wmi_instances(lab, of):
    body = {"namespace": of["wmi_namespace"], "query": "SELECT * FROM " + of["wmi"]}
    return [one["properties"] for one in lab.http("POST", "/v1/wmi/query", body)["instances"]]


def texts_of_json(values, prefix=""):
    for name, value in values.items():
        if isinstance(value, dict):
            # An embedded object without properties is an empty element.
            yield from texts_of_json(value, f"{prefix}{name}.") if value else [(prefix + name, "")]
            continue
        for item in value if isinstance(value, list) else [value]:
            yield prefix + name, item if isinstance(item, str) or item is None else json.dumps(item)


def texts_of_xml(element, prefix=""):
    for child in element:
        name = prefix + child.tag.split("}")[1]
        interval = re.fullmatch(r"P(\d+)DT(\d+)H(\d+)M(\d+)\.(\d+)S", child.findtext("{*}Interval", ""))
        if interval:
            yield name, "{:0>8}{:0>2}{:0>2}{:0>2}.{}:000".format(*interval.groups())
        elif len(child) and child.find("{*}Datetime") is None:
            yield from texts_of_xml(child, name + ".")
        else:
            yield name, None if "true" in child.attrib.values() else "".join(child.itertext())


def test_the_command_line_shows_what_http_does(lab, model):
    for of in filter(lambda one: one["name"], model):
        # The counter of a running guest changes between two requests.
        names = ",".join(one["name"] for one in of["properties"] if one["name"] not in (None, "guest"))
        rows = lab.http("GET", f"/v1/objects/{of['name']}?select={names}")
        assert rows and list(rows[0]) == names.split(","), of["name"]
        assert lab.failsim("object", "list", of["name"], "--select", names) == rows


def test_wmi_shows_what_http_does(lab, model):
    for of in filter(lambda one: one["name"] and one["wmi"], model):
        rows, instances = lab.http("GET", "/v1/objects/" + of["name"]), wmi_instances(lab, of)
        # Some WMI classes have instances of two classes of the model, such as VMs and hosts.
        if of["name"] == "checkpoint":
            instances = [one for one in instances if ":Snapshot:" in one["VirtualSystemType"]]
        if "record" in of:
            rows = [row for row in rows if row["node"] == "node-1"]
        assert rows and len(instances) >= len(rows), of["wmi"]
        for row, instance in zip(rows, instances):
            for one in named(of["properties"], "wmi"):
                assert instance[one["wmi"]] == plain(row[one["name"]]), (of["wmi"], one["wmi"])


def test_ws_management_shows_what_wmi_does(lab, model):
    for of in filter(lambda one: one["wmi"], model):
        answer = lab.soap(ENUMERATION + "Enumerate", f"{WMI[:-4]}{of['wmi_namespace']}/{of['wmi']}",
                          "<n:Enumerate><w:OptimizeEnumeration/><w:MaxElements>99</w:MaxElements></n:Enumerate>")
        shown = [list(texts_of_xml(item)) for item in answer.find(".//{*}Items")]
        assert bool(shown) == (of["wmi"] not in ALWAYS_EMPTY), of["wmi"]
        assert shown == [list(texts_of_json(one)) for one in wmi_instances(lab, of)], of["wmi"]


def objects_shown(lab, calls):
    """Returns the rows of each call of Write-Object. One PowerShell makes all calls, because it starts slowly."""
    lines = lab.script(AS_JSON + "\n".join(f"Write-Object {arguments}" for arguments in calls))
    assert calls and len(lines) == len(calls)
    return map(json.loads, lines)


@pytest.mark.deep
def test_get_ciminstance_shows_what_wmi_does(lab, model, powershell):
    classes = [of for of in model if of["wmi"]]
    calls = [f"(Get-CimInstance {of['wmi']} -Namespace {of['wmi_namespace'].replace('virtualization/', 'HyperVCluster/')})"
             for of in classes]
    for of, shown in zip(classes, objects_shown(lab, calls)):
        assert shown == wmi_instances(lab, of), of["wmi"]


def test_the_cmdlets_show_what_http_does(lab, model, powershell):
    calls, expected = [], {}
    for of in filter(lambda one: one["cmdlet"], model):
        members = {one["cmdlet"]: one["name"] for one in named(of["properties"], "cmdlet")}
        rows = lab.http("GET", "/v1/objects/" + of["name"])
        members.update({member: name for member, name in (("Name", "name"), ("VMName", "vm"))
                        if name in rows[0] and (name == "name" or of["cmdlet"].startswith(("VM", "Hard")))})
        cmdlet = CMDLETS.get(of["cmdlet"], (VMS + " | " if of["cmdlet"].startswith("VM") else "") + "Get-" + of["cmdlet"])
        texts = [member for member, name in members.items() if isinstance(rows[0][name], str)]
        calls.append(f"({cmdlet}) {', '.join(members)} {', '.join(texts)}")
        expected[of["name"]] = [{member: plain(row[name]) for member, name in members.items()} for row in rows]
    for (name, rows), shown in zip(expected.items(), objects_shown(lab, calls), strict=True):
        assert sorted(shown, key=in_order) == sorted(rows, key=in_order), name


def test_the_enumerations_of_the_cmdlets_have_the_values_of_the_model(lab, model, powershell):
    enumerations = [one["enumeration"] for of in model for one in of["properties"]
                    if one["cmdlet"] and "enumeration" in one]
    assert enumerations
    script = "$types = [AppDomain]::CurrentDomain.GetData('Failsim.Types')\n" + "\n".join(
        f"\"$({value['value']} -as $types.{one['name']})\"" for one in enumerations for value in one["values"])
    assert lab.script(script) == [value["name"].replace(" ", "") for one in enumerations for value in one["values"]]


def test_the_metrics_show_what_http_does(lab, model):
    samples = re.findall(r'^(\w+)\{(.*)\} (\S+)$', lab.http("GET", "/metrics"), re.MULTILINE)
    measured = [(of, one) for of in model for one in named(of["properties"], "metric")]
    assert measured
    for of, one in measured:
        rows = lab.http("GET", "/v1/objects/" + of["name"])
        found = [(re.findall(r'="([^"]*)"', labels), value) for name, labels, value in samples if name == one["metric"]]
        assert found, one["metric"]
        for labels, value in found:
            # Only the latest migration of a VM is measured.
            matching = [row for row in rows if all(label in row.values() for label in labels)]
            row = ([row for row in matching if row.get("name") == labels[0]] or matching)[-1]
            scale = 1000 if one["name"].endswith("_ms") else 1
            assert float(value) == pytest.approx(row[one["name"]] / scale), one["metric"]


def test_the_gateway_decides_the_role_that_writes_a_record(lab, powershell):
    write = """& (Get-Module Failsim) {
        $change = @{ class = 'ScheduledTask'; key = 'patch1'; fields = @{ Role = 'break' } }
        $body = @{ changes = @($change); writer = 'break' }
        try { (Invoke-Api (Get-Connection) POST computers, node-1, records $body).records.fields.Role }
        catch { $_.Exception.Data['Id'] }
    }"""
    assert lab.script(write, "operate") == ["operate"]
    assert lab.script(write, "read") == ["ERROR_ACCESS_DENIED"]
