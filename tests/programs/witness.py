"""Observes a guest program from outside: through /proc, and as its client."""
import json
import select
import socket
import subprocess
import sys
import time
import uuid
from pathlib import Path

from service import PORT

SERVICE = str(Path(__file__).with_name("service.py"))
AGENT = str(Path(__file__).with_name("agent.py"))
# A dead node is noticed at once. A frozen one takes this long, which a busy machine does not reach.
SETTINGS = ["--set", "SameSubnetDelay=500", "--set", "SameSubnetThreshold=8"]
PATIENCE = 60


def until(holds, what):
    """Returns the first true result of `holds`."""
    deadline = time.monotonic() + PATIENCE
    while not (result := holds()):
        assert time.monotonic() < deadline, f"It never happened that {what}."
        time.sleep(0.01)
    return result


def processes_with(mark):
    """Returns the state of each living process that has this argument, apart from failsim's own."""
    states = {}
    for folder in Path("/proc").glob("[0-9]*"):
        try:
            words = (folder / "cmdline").read_bytes().split(b"\0")
            state = (folder / "stat").read_text().rpartition(") ")[2][0].upper()  # A traced process has a small t.
        except (FileNotFoundError, ProcessLookupError):
            continue
        if mark.encode() in words and not words[0].endswith(b"failsim"):
            states[int(folder.name)] = state
    return states


class Service:
    """One instance of service.py, which has two processes."""

    def __init__(self):
        self.mark = f"service-{uuid.uuid4()}"
        self.command = [sys.executable, "-S", "-E", SERVICE, "{address}", self.mark]

    def processes(self):
        return processes_with(self.mark)

    def wait_until_stopped(self):
        until(lambda: list(self.processes().values()) == ["T", "T"], "both processes were stopped")

    def wait_until_gone(self):
        until(lambda: not self.processes(), "all processes were gone")


class Agent:
    """Runs agent.py in the foreground of a VM. Calling this object evaluates Python there."""

    def __init__(self, cluster, vm, *options, cwd=None, prefix=()):
        self.cluster, self.vm = cluster, vm
        self.command = subprocess.Popen(
            [*prefix, "failsim", "--dir", cluster.directory, "guest", "run", vm, *map(str, options), "--", sys.executable, "-S", "-E", "-B", AGENT],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, cwd=cwd)
        self.wait_for_boot()
        self.address = self("os.environ['FAILSIM_GUEST_ADDRESS']")

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        self.command.terminate()
        self.command.communicate()

    def __call__(self, source):
        self.send(source)
        return self.answer()

    def send(self, source):
        self.command.stdin.write(json.dumps(source).encode() + b"\n")

    def has_answered(self, seconds):
        return bool(select.select([self.command.stdout], [], [], seconds)[0])

    def answer(self):
        assert self.has_answered(PATIENCE), "The agent did not answer."
        return json.loads(self.command.stdout.readline())

    def wait_for_boot(self):
        assert self.answer() == "booted"

    def crash(self):
        """Returns the record of the run that has crashed."""
        self.cluster.ask(f"/v1/vms/{self.vm}/reset", {})
        self.wait_for_boot()
        return self.status()["runs"][-2]

    def status(self):
        return self.cluster.ask(f"/v1/vms/{self.vm}")["program"]


def files_in(folder):
    """Returns the text of each file below the folder."""
    return {str(path.relative_to(folder)): path.read_text() for path in Path(folder).rglob("*") if path.is_file()}


def connect(address):
    """Returns a connection that has had a reply. A service that is being killed may still accept one."""
    def attempt():
        try:
            connection = socket.create_connection((address, PORT), PATIENCE)
        except (ConnectionRefusedError, ConnectionResetError):
            return None
        return echoes(connection) and connection
    return until(attempt, "the service replied")


def echoes(connection):
    """Returns false if the connection has ended."""
    try:
        connection.sendall(b"x")
        return connection.recv(1) == b"x"
    except (ConnectionResetError, BrokenPipeError):
        return False
