"""The five Microsoft documents that failsim follows, through each of the four interfaces.

They describe VMVMState, the state diagram of a VM, VMTaskResult, MigrationState, and the method RequestStateChange of
Msvm_MigrationJob. Each test acts through one interface, and reads the events and tasks through the command line.
"""
import json

import pytest

from lab import CLUSTER, HYPERV, TRANSFER, eventually, selectors, texts

RESOURCE = "Virtual Machine web"
NO_MIGRATION, SETUP, DATA_TRANSFER, MOVE, CANCELED, FAILURE = range(6)
START, SUSPEND, TERMINATE, KILL, SERVICE, RESERVED = 2, 3, 4, 5, 6, 7
INVALID_PARAMETER, INVALID_STATE = 32773, 32775
# What RequestStateChange returns for each scripted error. The last three have no cause in a simulated cluster.
RETURN_VALUES = {31: 32768, 5: 32769, 1460: 32772, 170: 32774, 5050: 32777, 1450: 32778,
                 32770: 32770, 32771: 32771, 32776: 32776}


class CommandLine:
    def __init__(self, lab):
        self.lab = lab

    def call(self, method):
        self.lab.failsim("vm", method, "web")

    def migration_state(self):
        return self.lab.failsim("property", "get", "vm/web", "MigrationState")["value"]

    def set_migration_state(self, value):
        return self.lab.try_failsim("property", "set", "vm/web", "MigrationState", value).returncode == 0

    def request(self, job, state):
        done = self.lab.try_failsim("job", "request-state-change", job["job_id"], state, "--timeout", "20s")
        return json.loads(done.stdout)["return_value"]["value"]


class Http(CommandLine):
    PROPERTY = "/v1/property?object=vm/web&name=MigrationState"

    def call(self, method):
        task = self.lab.http("POST", f"/v1/vms/web/{method}")["task"]
        assert self.lab.http("GET", f"/v1/tasks/{task}?wait_ms=60000")["is_complete"]

    def migration_state(self):
        return self.lab.http("GET", self.PROPERTY)["value"]

    def set_migration_state(self, value):
        return "error" not in self.lab.http("PUT", self.PROPERTY, {"value": value})

    def request(self, job, state):
        body = {"requested_state": state, "timeout": "00000000000020.000000:000"}
        return self.lab.http("POST", f"/v1/jobs/{job['job_id']}/request-state-change", body)["return_value"]["value"]


class WsManagement(CommandLine):
    STATES = {"start": 2, "resume": 2, "turn-off": 3, "save": 6, "pause": 9, "reset": 11}

    def change(self, of, keys, state):
        body = f"<p:RequestStateChange_INPUT><p:RequestedState>{state}</p:RequestedState></p:RequestStateChange_INPUT>"
        answer = self.lab.soap(f"{HYPERV}{of}/RequestStateChange", HYPERV + of, body, selectors(**keys))
        return int(texts(answer, "ReturnValue")[0])

    def call(self, method):
        assert self.change("ComputerSystem", {"ElementName": "web"}, self.STATES[method]) == 0

    def migration_state(self):
        answer = self.lab.soap(TRANSFER + "Get", CLUSTER + "Resource", header=selectors(Name=RESOURCE))
        return int(texts(answer, "MigrationState")[0])

    def set_migration_state(self, value):
        body = f"<p:R><p:PrivateProperties><p:MigrationState>{value}</p:MigrationState></p:PrivateProperties></p:R>"
        return not texts(self.lab.soap(TRANSFER + "Put", CLUSTER + "Resource", body, selectors(Name=RESOURCE)), "Fault")

    def request(self, job, state):
        return self.change("MigrationJob", {"InstanceID": job["instance_id"]}, state)


class PowerShell(CommandLine):
    CMDLETS = {"start": "Start-VM", "resume": "Resume-VM", "turn-off": "Stop-VM -TurnOff -Force", "save": "Save-VM",
               "pause": "Suspend-VM", "reset": "Restart-VM -Force"}

    def call(self, method):
        self.lab.script(self.CMDLETS[method] + " -Name web")

    def migration_state(self):
        return int(self.lab.script(f"(Get-ClusterResource '{RESOURCE}' | Get-ClusterParameter MigrationState).Value")[0])

    def set_migration_state(self, value):
        command = f"Get-ClusterResource '{RESOURCE}' | Set-ClusterParameter MigrationState {value} -ErrorAction Stop"
        return self.lab.script(f"try {{ {command}; 'set' }} catch {{ 'refused' }}") == ["set"]

    def request(self, job, state):
        return int(self.lab.script(f"""
            $job = Get-CimInstance Msvm_MigrationJob -Namespace root/virtualization/v2 -Filter "InstanceID = '{job['instance_id']}'"
            ($job | Invoke-CimMethod -MethodName RequestStateChange -Arguments @{{
                RequestedState = {state}; TimeoutPeriod = New-TimeSpan -Seconds 20 }}).ReturnValue""")[0])


@pytest.fixture(params=[CommandLine, Http, WsManagement, PowerShell])
def interface(request, lab):
    if request.param is PowerShell:
        request.getfixturevalue("powershell")
    return request.param(lab)


def slow_migration(lab):
    lab.failsim("migrate", "web", "--to", "node-2", "--bandwidth", "64KiB/s", "--no-wait")
    eventually(lambda: lab.vm()["migration_state"]["value"] == DATA_TRANSFER)
    return lab.failsim("job", "list")[-1]


def ending_of(lab, job):
    task = lab.http("GET", f"/v1/tasks/{job['job_id']}?wait_ms=60000")
    return lab.failsim("job", "show", job["job_id"])["job_state"]["name"], task["result"]["name"]


def test_the_state_diagram_of_a_vm(lab, interface):
    for method, states in [("pause", ["Paused"]),
                           ("resume", ["Running"]),
                           ("reset", ["TurningOff", "DeleteMachine", "TurningOn", "Running"]),
                           ("save", ["Saving", "TurningOff", "DeleteMachine", "TurnedOff"]),
                           ("start", ["TurningOn", "Restoring", "Running"]),
                           ("turn-off", ["TurningOff", "DeleteMachine", "TurnedOff"]),
                           ("start", ["TurningOn", "Running"])]:
        before = lab.http("GET", "/v1/events")[-1]["number"]
        interface.call(method)
        events = lab.http("GET", f"/v1/events?since={before}")
        assert [one["to"]["name"] for one in events if one["kind"] == "vm-state"] == states, method
        assert lab.failsim("task", "list")[-1]["result"]["name"] == "Success"


def test_a_job_is_steered_and_its_migration_state_is_reset(lab, interface):
    assert interface.migration_state() == NO_MIGRATION
    job = slow_migration(lab)
    assert interface.migration_state() == DATA_TRANSFER
    assert interface.request(job, RESERVED) == INVALID_PARAMETER
    for state, reached in (SUSPEND, "Suspended"), (SERVICE, "Service"), (START, "Running"):
        assert interface.request(job, state) == 0
        assert lab.failsim("job", "show", job["job_id"])["job_state"]["name"] == reached
    assert interface.request(job, TERMINATE) == 0
    assert (*ending_of(lab, job), interface.migration_state()) == ("Terminated", "Cancelled", CANCELED)
    assert interface.request(job, START) == INVALID_STATE
    assert not interface.set_migration_state(FAILURE + 1)
    assert interface.set_migration_state(NO_MIGRATION)
    assert interface.migration_state() == NO_MIGRATION

    job = slow_migration(lab)
    assert interface.request(job, KILL) == 0
    assert ending_of(lab, job)[0] == "Killed"


def test_migration_state_takes_every_documented_value(interface):
    for value in FAILURE, MOVE, SETUP, NO_MIGRATION:
        assert interface.set_migration_state(value)
        assert interface.migration_state() == value


def test_a_failure_is_kept_until_the_next_migration(lab, interface):
    lab.failsim("fault", "inject", "guest-fail", "node-2", "step=prepare")
    assert lab.try_failsim("migrate", "web", "--to", "node-2").returncode != 0
    assert interface.migration_state() == FAILURE
    lab.failsim("fault", "heal", "--all")
    interface.call("pause")
    interface.call("resume")
    assert interface.migration_state() == FAILURE
    lab.failsim("migrate", "web", "--to", "node-2")
    assert interface.migration_state() == NO_MIGRATION


@pytest.mark.parametrize("interface", [WsManagement, PowerShell], indirect=True)
def test_wmi_turns_errors_into_return_values(lab, interface):
    job = slow_migration(lab)
    for error, returned in RETURN_VALUES.items():
        lab.failsim("fault", "inject", "answer", "requestStateChange", f"error={error}", "count=1")
        assert interface.request(job, SUSPEND) == returned, error
