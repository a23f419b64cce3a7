"""The classes of WMI over WS-Management."""
import urllib.parse
import xml.etree.ElementTree as xml
from xml.sax.saxutils import escape

import dracclient.wsman
import pytest
import winrm

from lab import CLUSTER, ENUMERATION, HYPERV, TRANSFER, WMI, envelope, eventually, selectors, texts

WQL = "http://schemas.microsoft.com/wbem/wsman/1/WQL"
RESOURCE = "Virtual Machine web"


def wsl(lab, *words):
    done = lab.run("wsl", *words, environment={
        "WSNOSSL": "true", "WSENDPOINT": urllib.parse.urlsplit(lab.endpoint).netloc, "WSUSER": lab.user,
        "WSPASS": lab.password, "WSAUTOMATED": "y", "KEEPHISTORY": "0", "TERM": "dumb"})
    return done.returncode, xml.parse(lab.home / "response.xml").getroot()


def drac(lab):
    return dracclient.wsman.Client("127.0.0.1", lab.user, lab.password, port=lab.port, protocol="http")


def invoke(lab, resource, method, keys, body="", role="break"):
    return lab.soap(f"{resource}/{method}", resource, f"<p:{method}_INPUT>{body}</p:{method}_INPUT>",
                    selectors(**keys), role=role)


def migration_state(lab):
    return lab.vm()["migration_state"]["name"]


def test_wsl_reads(lab):
    """wsl: id, get with MigrationState, enum with WQL, a fault"""
    status, answer = wsl(lab, "id", "check")
    assert (status, texts(answer, "ProductVendor")) == (0, ["failsim"])
    status, answer = wsl(lab, "get", CLUSTER + "Resource", "Name=" + RESOURCE)
    assert (status, texts(answer, "State"), texts(answer, "PrivateProperties/{*}MigrationState")) == (0, ["2"], ["0"])
    status, answer = wsl(lab, "enum", WMI + "/mscluster/*", "-dialect", WQL,
                         "-filter", "select Name from MSCluster_Node where Name like '%[23]' and NodeWeight = 1")
    assert (status, texts(answer, "Name")) == (0, ["node-2", "node-3"])
    status, answer = wsl(lab, "get", CLUSTER + "Nothing", "Name=x")
    assert status != 0 and "a:DestinationUnreachable" in texts(answer, "Value")


def test_wsl_cancels(lab):
    """wsl: invoke RequestStateChange ends a migration"""
    lab.failsim("migrate", "web", "--to", "node-2", "--bandwidth", "64KiB/s", "--no-wait")
    status, answer = wsl(lab, "invoke", HYPERV + "MigrationJob", "RequestStateChange", "RequestedState=4",
                         "-filter", "select * from Msvm_MigrationJob where JobState = 2 or JobState = 3 or JobState = 4")
    assert (status, texts(answer, "ReturnValue")) == (0, ["0"])
    eventually(lambda: migration_state(lab) == "Canceled")
    answer = lab.soap(TRANSFER + "Put", CLUSTER + "Resource", header=selectors(Name=RESOURCE), body="""
        <p:MSCluster_Resource><p:PrivateProperties><p:MigrationState>0</p:MigrationState></p:PrivateProperties>
        </p:MSCluster_Resource>""")
    assert (texts(answer, "MigrationState"), migration_state(lab)) == (["0"], "No Migration")


def test_dracclient(lab):
    """python3-dracclient: enumerate with Pull, CQL and WQL; invoke moves a group"""
    client = drac(lab)
    assert texts(client.enumerate(CLUSTER + "Node", max_elems=1), "Name") == ["node-1", "node-2", "node-3"]
    client.invoke(CLUSTER + "ResourceGroup", "MoveToNewNode", {"Name": "web"}, {"NodeName": "node-3"})
    for dialect in "cql", "wql":
        found = client.enumerate(CLUSTER + "ResourceGroup", filter_dialect=dialect,
                                 filter_query="SELECT * FROM MSCluster_ResourceGroup WHERE OwnerNode='NODE-3'")
        assert texts(found, "Name") == ["web"]


def test_curl(lab):
    """curl: Get by Basic and by NTLM; a wrong password"""
    request = envelope(TRANSFER + "Get", CLUSTER + "Cluster")
    for way in "--basic", "--ntlm":
        for password, status in (lab.password, "200"), ("guess", "401"):
            done = lab.run("curl", "-s", way, "-u", f"{lab.user}:{password}", "-d", request, "-w", "%{http_code}",
                           "-H", "Content-Type: application/soap+xml", lab.endpoint)
            assert done.stdout[-3:] == status
            assert ("SameSubnetDelay" in done.stdout) == (status == "200")


def test_a_migration_as_hyperv_has_it(lab):
    system = texts(drac(lab).enumerate(HYPERV + "ComputerSystem"), "Name")[0]
    service = HYPERV + "VirtualSystemMigrationService"

    def ask(method, host, kind=32768):
        settings = f'<INSTANCE><PROPERTY NAME="MigrationType"><VALUE>{kind}</VALUE></PROPERTY></INSTANCE>'
        return invoke(lab, service, method, {"Name": "migrationwmi"}, f"""
            <p:ComputerSystem><a:ReferenceParameters>{selectors(Name=system)}</a:ReferenceParameters></p:ComputerSystem>
            <p:DestinationHost>{host}</p:DestinationHost>
            <p:MigrationSettingData>{escape(settings)}</p:MigrationSettingData>""")

    assert texts(ask("CheckVirtualSystemIsMigratableToHost", "node-2"), "IsMigratable") == ["true"]
    assert texts(ask("MigrateVirtualSystemToHost", "node-9"), "ReturnValue") == ["32773"]
    assert texts(ask("MigrateVirtualSystemToHost", "node-2", kind=32769), "ReturnValue") == ["32770"]
    begun = ask("MigrateVirtualSystemToHost", "node-2")
    assert texts(begun, "ReturnValue") == ["4096"]
    job = {"InstanceID": texts(begun, "Selector")[0]}

    def get_job():
        return lab.soap(TRANSFER + "Get", HYPERV + "MigrationJob", header=selectors(**job))

    eventually(lambda: texts(get_job(), "JobState") == ["7"])
    assert texts(get_job(), "VirtualSystemName") == [system]
    assert texts(get_job(), "TimeBeforeRemoval/{*}Interval") == ["P0DT0H5M0.000000S"]
    late = invoke(lab, HYPERV + "MigrationJob", "RequestStateChange", job, "<p:RequestedState>4</p:RequestedState>")
    assert texts(late, "ReturnValue") == ["32775"]
    assert texts(invoke(lab, HYPERV + "MigrationJob", "GetError", job), "Error") == [None]


def test_states_of_a_vm(lab):
    keys = {"Name": lab.vm()["vm_id"]}
    for asked, state in (9, "Paused"), (2, "Running"), (6, "Saved"), (2, "Running"), (3, "TurnedOff"):
        answer = invoke(lab, HYPERV + "ComputerSystem", "RequestStateChange", keys,
                        f"<p:RequestedState>{asked}</p:RequestedState>")
        assert (texts(answer, "ReturnValue"), lab.vm()["state"]["name"]) == (["0"], state)
        got = lab.soap(TRANSFER + "Get", WMI + "/HyperVCluster/v2/Msvm_ComputerSystem", header=selectors(**keys))
        assert texts(got, "EnabledState") == [str(asked)]


def test_methods_of_the_cluster(lab):
    def call(kind, name, method, **given):
        body = "".join(f"<p:{key}>{one}</p:{key}>" for key, value in given.items()
                       for one in (value if isinstance(value, bytes) else [value]))
        answer = invoke(lab, CLUSTER + kind, method, {"Name": name}, body)
        assert texts(answer, "Text") == []

    call("Resource", RESOURCE, "RemovePossibleOwner", NodeName="node-2")
    assert lab.failsim("property", "get", "group/web", "PossibleOwners")["value"] == "node-1;node-3"
    call("Resource", RESOURCE, "ExecuteResourceControl", ControlCode=0x01600004,
         InputBuffer="node-3\0".encode("utf-16-le"))
    eventually(lambda: lab.vm()["owner_node"] == "node-3" and migration_state(lab) == "No Migration")
    call("Node", "node-2", "Pause", DrainType=0)
    assert lab.failsim("node", "list")[1]["state"]["name"] == "Paused"
    call("Node", "node-2", "Resume", FailbackType=0)
    call("ResourceGroup", "web", "TakeOffline", TimeOut=60)
    assert lab.vm()["state"]["name"] == "Saved"
    pairs = drac(lab).enumerate(CLUSTER + "NodeToActiveGroup")
    assert texts(pairs, "Selector")[:2] == ["node-3", "web"]
    assert texts(pairs, "Selector")[3::2] == ["Available Storage", "Cluster Group"]


def test_text_stays_text(lab):
    text = "<b>&\"é\" ]]>"
    put = lab.soap(TRANSFER + "Put", CLUSTER + "ResourceGroup", header=selectors(Name="web"), body=f"""
        <p:MSCluster_ResourceGroup><p:Description>{escape(text)}</p:Description>
        <p:PreferredOwners>node-3</p:PreferredOwners><p:PreferredOwners>node-1</p:PreferredOwners>
        </p:MSCluster_ResourceGroup>""")
    assert (texts(put, "Description"), texts(put, "PreferredOwners")) == ([text], ["node-3", "node-1"])


def test_an_enumeration_is_released(lab):
    def pull(action, context):
        return lab.soap(ENUMERATION + action, CLUSTER + "Node",
                        f"<n:{action}><n:EnumerationContext>{context}</n:EnumerationContext></n:{action}>")

    begun = lab.soap(ENUMERATION + "Enumerate", CLUSTER + "Node", "<n:Enumerate/>")
    first = pull("Pull", texts(begun, "EnumerationContext")[0])
    assert texts(first, "Name") == ["node-1"]
    context = texts(first, "EnumerationContext")[0]
    assert texts(pull("Release", context), "Value") == []
    assert "n:InvalidEnumerationContext" in texts(pull("Pull", context), "Value")


@pytest.mark.parametrize("action, resource, body, subcode", [
    (TRANSFER + "Get", CLUSTER + "Node", "", "w:InvalidSelectors"),
    (TRANSFER + "Delete", CLUSTER + "Node", "", "a:ActionNotSupported"),
    (TRANSFER + "Create", "http://schemas.microsoft.com/powershell/Other", "", "a:DestinationUnreachable"),
    (TRANSFER + "Create", "http://schemas.microsoft.com/powershell/Microsoft.PowerShell", "", "w:InvalidParameter"),
    (ENUMERATION + "Enumerate", CLUSTER + "Node", '<n:Enumerate><w:Filter Dialect="x"/></n:Enumerate>',
     "n:FilterDialectRequestedUnavailable"),
    (ENUMERATION + "Enumerate", CLUSTER + "Node", f'<n:Enumerate><w:Filter Dialect="{WQL}">select</w:Filter></n:Enumerate>',
     "n:CannotProcessFilter"),
    (TRANSFER + "Get", CLUSTER + "Node", "<a>", "w:SchemaValidationError"),
])
def test_faults(shared_lab, action, resource, body, subcode):
    answer = shared_lab.post(envelope(action, resource, body))
    assert (answer.status_code, texts(xml.fromstring(answer.content), "Subcode/{*}Value")) == (500, [subcode])


def test_a_refused_put_changes_nothing(lab):
    def put(body):
        return lab.soap(TRANSFER + "Put", CLUSTER + "ResourceGroup", f"<p:G>{body}</p:G>", selectors(Name="web"))

    def stored(name):
        return lab.failsim("property", "get", "group/web", name)["value"]

    assert texts(put("<p:Description>half</p:Description><p:Priority>99999</p:Priority>"), "Fault")
    assert stored("Description") == ""
    lab.failsim("property", "set", "group/web", "Description", "a\x1bb")
    put("<p:Description>a?b</p:Description><p:FailbackWindowStart>3</p:FailbackWindowStart><p:State>1</p:State>")
    assert (stored("Description"), stored("FailbackWindowStart")) == ("a\x1bb", 3)
    assert texts(put("<p:FailbackWindowStart>-1</p:FailbackWindowStart>"), "FailbackWindowStart") == ["-1"]


def test_associations_are_followed(lab):
    def enumerate_with(dialect, content):
        return lab.soap(ENUMERATION + "Enumerate", WMI + "/mscluster/*", f"""
            <n:Enumerate><w:OptimizeEnumeration/><w:MaxElements>9</w:MaxElements>
            <w:Filter Dialect="{dialect}">{content}</w:Filter></n:Enumerate>""")

    by_filter = enumerate_with("http://schemas.dmtf.org/wbem/wsman/1/cimbinding/associationFilter", f"""
        <p:AssociatedInstances><p:Object><a:ReferenceParameters><w:ResourceURI>{CLUSTER}Node</w:ResourceURI>
        {selectors(Name="node-1")}</a:ReferenceParameters></p:Object>
        <p:AssociationClassName>MSCluster_NodeToActiveGroup</p:AssociationClassName></p:AssociatedInstances>""")
    by_query = enumerate_with(
        WQL, "ASSOCIATORS OF {MSCluster_Node.Name='node-1'} WHERE AssocClass = MSCluster_NodeToActiveGroup")
    owned = [one["name"] for one in lab.http("GET", "/v1/objects/group") if one["owner_node"] == "node-1"]
    assert "web" in owned
    for answer in by_filter, by_query:
        assert texts(answer, "MSCluster_ResourceGroup/{*}Name") == owned


def test_roles_apply_to_methods(lab):
    keys = {"ElementName": "web"}
    denied = invoke(lab, HYPERV + "ComputerSystem", "RequestStateChange", keys,
                    "<p:RequestedState>3</p:RequestedState>", role="read")
    assert (texts(denied, "ReturnValue"), lab.vm()["state"]["name"]) == (["32769"], "Running")
    denied = invoke(lab, CLUSTER + "Resource", "FailResource", {"Name": RESOURCE}, role="operate")
    assert texts(denied, "Subcode/{*}Value") == ["w:AccessDenied"]


def test_one_account_cannot_use_up_the_shells_and_enumerations_of_another(lab):
    def begin(role):
        return texts(lab.soap(ENUMERATION + "Enumerate", CLUSTER + "Node", "<n:Enumerate/>", role=role),
                     "EnumerationContext")[0]

    context = begin("break")
    for _ in range(33):
        begin("read")
    pulled = lab.soap(ENUMERATION + "Pull", CLUSTER + "Node",
                      f"<n:Pull><n:EnumerationContext>{context}</n:EnumerationContext></n:Pull>")
    assert texts(pulled, "Name") == ["node-1"]

    reader, administrator = lab.session("read").protocol, lab.session().protocol
    shells = []
    with pytest.raises(winrm.exceptions.WinRMError, match="64 shells open"):
        for _ in range(65):
            shells.append(reader.open_shell())
    administrator.close_shell(administrator.open_shell())
    for shell in shells:
        reader.close_shell(shell)
