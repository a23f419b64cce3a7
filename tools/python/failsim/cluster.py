"""A client for one cluster, which uses the command line and the control endpoint."""
from __future__ import annotations

import json
import math
import os
import re
import shutil
import subprocess
import sys
import urllib.request
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Literal, Union
from urllib.error import HTTPError

from .errors import ApiError, CommandError
from .guest import Guest

Backend = Literal["processes", "virtual"]
Word = Union[str, int, "os.PathLike[str]"]

ERROR_NOT_FOUND = 1168
ERROR_TIMEOUT = 1460
LONGEST_FAULT = "24h"
INCIDENT_SECONDS = 60
# Matches the commands that print one JSON object per line. Global options may precede the command.
PRINTS_LINES = re.compile(r"((-y|--yes|--\S+=\S*|(?!--yes)--[^ =]+ \S+) )*(events|logs|migrate watch)( |$)")


class Cluster:
    """A cluster whose files are in `folder`. As a context manager, it is deleted at the end of the block.

    A cluster that existed before the block is not deleted. It is stopped if the block has started it.
    """

    def __init__(self, folder: str | os.PathLike[str]) -> None:
        # The paths are absolute, because a test may change the PATH and the working directory.
        program = shutil.which("failsim")
        if program is None:
            raise FileNotFoundError("The program failsim is not on the PATH. The Python package does not contain it.")
        self._program = os.path.abspath(program)
        self._variables: dict[str, str] = {}
        self.directory = Path(folder, "cluster").absolute()
        self.ready_file = self.directory.with_name("ready.json")
        self.http = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        self.guests: list[Guest] = []
        self._existed = False
        self._was_started = False

    def __enter__(self) -> Cluster:
        self._existed = self._exists()
        return self

    def __exit__(self, *exception: object) -> None:
        if not self._existed:
            self.delete()
        elif self._was_started and self._exists():
            self.failsim("down")

    def start(self, *options: Word, on: Backend = "processes") -> None:
        """Runs `failsim up` with these options. The cluster stops at the latest when this process ends."""
        self.directory.parent.mkdir(parents=True, exist_ok=True)
        self._variables["FAILSIM_EXIT_WITH"] = str(os.getpid())  # It also applies if a test runs `up` again.
        self.failsim("up", "--detach", "--on", on, "--exit-with", os.getpid(), "--ready-file", self.ready_file, *options)
        self._was_started = True

    def delete(self) -> None:
        """Stops the cluster and deletes its data, if the cluster exists."""
        if self._exists():
            self.failsim("down", "--purge")
            if self._has_ready_file():  # A supervisor that was killed has not removed it.
                self.ready_file.unlink(missing_ok=True)

    @property
    def ready(self) -> dict[str, Any]:
        """The current contents of the ready file, such as the nodes' addresses and the WinRM credentials."""
        try:
            return dict(json.loads(self.ready_file.read_bytes()))
        except FileNotFoundError:
            raise FileNotFoundError(f"The cluster is not running: {self.ready_file} does not exist.") from None

    @property
    def url(self) -> str:
        """The address of the control endpoint, which outlives every node."""
        return str(self.ready["url"])

    @property
    def token(self) -> str:
        """The bearer token of the HTTP API."""
        return str(self.ready["token"])

    def failsim(self, *words: Word) -> Any:
        """Runs a command on this cluster and returns its JSON. Raises CommandError if the command fails.

        The result is a list if the command prints one object per line, and None if the command prints nothing.
        """
        __tracebackhide__ = True  # pytest then shows a failure at the caller's line.
        output = self._run("--output", "json", *words)
        if not PRINTS_LINES.match(" ".join(str(word).replace(" ", "_") for word in words)):
            try:
                return json.loads(output)
            except ValueError:
                # Help is text. A command that names several objects prints one line for each.
                if not output.startswith(b"{"):
                    return output.decode(errors="replace") or None
        return [json.loads(line) for line in output.splitlines()]

    def ask(self, path: str, body: object = None, *, method: str | None = None) -> Any:
        """Sends a GET, or with a body a POST, and returns the JSON or text. Raises ApiError if it is rejected."""
        __tracebackhide__ = True
        request = urllib.request.Request(
            self._url_for(path, body),
            data=None if body is None else json.dumps(body).encode(),
            headers={"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"},
            method=method,
        )
        try:
            with self.http.open(request) as response:
                text = response.read().decode()
                return json.loads(text) if text and response.headers.get_content_subtype() == "json" else text
        except HTTPError as rejection:
            raise ApiError(rejection) from None

    def fault(self, *words: str) -> Fault:
        """Injects a fault, such as "kill node-1", at once. A `with` block heals the fault at its end."""
        __tracebackhide__ = True
        line = " ".join(words)
        # The default duration of one minute could end within the block, above all in virtual time.
        if not any(word.startswith("for=") for word in line.split()):
            line += f" for={LONGEST_FAULT}"
        return Fault(self, self.ask("/v1/faults", {"order": line})["id"])

    def guest(self, vm: str, command: Sequence[Word], *, share: Sequence[Word] = (), disk_seed: int | None = None,
              signals_only: bool = False) -> Guest:
        """Runs a program in an existing VM. "{address}" in the command stands for the VM's loopback address.

        The keywords are the options of `failsim guest run`.
        """
        __tracebackhide__ = True
        if isinstance(command, str):
            raise TypeError('The command must be a list of words, such as ["redis-server", "--bind", "{address}"].')
        options = [word for folder in ([share] if isinstance(share, (str, os.PathLike)) else share) for word in ("--share", folder)]
        options += [] if disk_seed is None else ["--disk-seed", disk_seed]
        options += ["--signals-only"] if signals_only else []
        started = self.failsim("guest", "run", vm, "--detach", *options, "--", *command)
        self.guests.append(Guest(self, started["vm"], started["address"]))
        return self.guests[-1]

    def services(self, file: Word) -> dict[str, Guest]:
        """Starts the services of a service file, as `failsim up --service` does. Returns them by name once they are ready."""
        __tracebackhide__ = True
        addresses = self.failsim("up", "--detach", "--service", file)["services"]
        started = {vm: Guest(self, vm, address) for vm, address in addresses.items()}
        self.guests += started.values()
        return started

    def exec(self, node: str, command: Sequence[Word], **options: Any) -> subprocess.CompletedProcess[Any]:
        """Runs a command on the network of a node, as `failsim guest exec` does. The keywords are those of `subprocess.run`.

        By default, the output is captured as text, and an exit code other than 0 is no error.
        """
        if isinstance(command, str):
            raise TypeError('The command must be a list of words, such as ["redis-cli", "ping"].')
        words = [self._program, "--dir", str(self.directory), "guest", "exec", "--on", node, "--", *map(str, command)]
        captures = not {"stdout", "stderr"} & options.keys()
        return subprocess.run(words, capture_output=options.pop("capture_output", captures),
                              text=options.pop("text", True), **options)

    def wait(self, condition: str, timeout: float = 30, *, since: int | None = None) -> None:
        """Waits as `failsim wait` does. Raises TimeoutError after `timeout` seconds of the cluster's time."""
        __tracebackhide__ = True
        body: dict[str, object] = {"condition": condition, "timeout_ms": math.ceil(float(timeout) * 1000)}
        if since is not None:
            body["since"] = since
        try:
            self.ask("/v1/wait", body)
        except ApiError as error:
            if error.error_code != ERROR_TIMEOUT:
                raise
            raise TimeoutError(f"{condition}: {error.reason}") from None

    def incident(self) -> str:
        """Returns the account of what has happened and why, even if the cluster has no quorum or has stopped."""
        return self._run("explain", "incident", timeout=INCIDENT_SECONDS).decode(errors="replace").rstrip()

    def _exists(self) -> bool:
        return (self.directory / "cluster.json").exists()

    def _has_ready_file(self) -> bool:
        """Returns false if the file is missing, is the user's, or is that of another cluster."""
        try:
            return Path(self.ready["directory"]).resolve() == self.directory.resolve()
        except (OSError, ValueError, TypeError, KeyError):
            return False

    def _supervisor(self) -> object:
        """Identifies the process of the last `up`. Returns None after `down`."""
        try:
            return json.loads((self.directory / "processes.json").read_bytes())["supervisor"]
        except FileNotFoundError:
            return None

    def _url_for(self, path: str, body: object) -> str:
        if not path.startswith("/"):
            raise ValueError(f"The path {path!r} must begin with a slash, as in /v1/vms.")
        if path == "/v1/faults" and isinstance(body, dict) and "id" in body:
            # Only a node lets the client choose the ID of a fault.
            node = self.ready["nodes"][0]
            return f"http://{node['address']}:{node['api_port']}{path}"
        return self.url + path

    def _run(self, *words: Word, timeout: float | None = None) -> bytes:
        __tracebackhide__ = True
        arguments = [str(word) if isinstance(word, int) else os.fspath(word) for word in words]
        command = [self._program, "--dir", str(self.directory), *arguments]
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, timeout=timeout,
                              env={**os.environ, **self._variables})
        sys.stderr.write(done.stderr.decode(errors="replace"))
        if done.returncode != 0:
            raise CommandError(done.returncode, command, done.stdout, done.stderr)
        return done.stdout


class Fault:
    """A fault that `Cluster.fault` has injected. As a context manager, it is healed at the end of the block."""

    def __init__(self, cluster: Cluster, fault_id: int) -> None:
        self._cluster = cluster
        self._supervisor = cluster._supervisor()
        self.id = fault_id

    def __enter__(self) -> Fault:
        return self

    def __exit__(self, *exception: object) -> None:
        self.heal()

    def heal(self) -> None:
        """Heals only this fault, unless it has already ended. It does not wait for the cluster to recover."""
        # `down` ends every fault. After the next `up`, the ID may be that of another fault.
        if self._cluster._supervisor() != self._supervisor:
            return
        try:
            self._cluster.ask(f"/v1/faults/{self.id}", method="DELETE")
        except ApiError as error:
            if error.error_code != ERROR_NOT_FOUND:
                raise
