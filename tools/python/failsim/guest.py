"""A program of your own that runs in a VM, as `failsim guest run --detach` starts it."""
from __future__ import annotations

import socket
import time
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from .cluster import Cluster

LINES_IN_MESSAGE = 20
RETRY_SECONDS = 0.02


class Guest:
    """A program that `Cluster.guest` has started. As a context manager, it is stopped at the end of the block."""

    def __init__(self, cluster: Cluster, vm: str, address: str) -> None:
        self._cluster = cluster
        self.vm = vm
        self.address = address
        self._final_output: str | None = None

    def __enter__(self) -> Guest:
        return self

    def __exit__(self, *exception: object) -> None:
        self.stop()

    @property
    def is_stopped(self) -> bool:
        """True once `stop` has ended the program."""
        return self._final_output is not None

    def wait_for_port(self, port: int, timeout: float = 30) -> None:
        """Waits until the program runs and listens on this TCP port. Raises TimeoutError after `timeout` seconds."""
        __tracebackhide__ = True
        deadline = time.monotonic() + timeout
        # With signals_only, the kernel also accepts connections for a program that is paused, or about to be killed.
        while not (self.status()["state"] == "running" and self._accepts(port)):
            if time.monotonic() > deadline:
                raise TimeoutError(f"The program in {self.vm} is {self.status()['state']}, and does not listen on "
                                   f"{self.address}:{port}. Its last output:\n{self.logs(LINES_IN_MESSAGE)}")
            time.sleep(RETRY_SECONDS)

    def status(self) -> dict[str, Any]:
        """Returns the VM's property `program`, which has the program's state, starts and exits. It needs quorum."""
        return dict(self._cluster.failsim("vm", "show", "--", self.vm)["program"])

    def logs(self, lines: int | None = None) -> str:
        """Returns what the program has printed, or only its last lines."""
        output = self._final_output
        if output is None:
            output = str(self._cluster.failsim("guest", "logs", "--", self.vm)["output"])
        kept = output.splitlines(keepends=True)
        return "".join(kept if lines is None else kept[max(len(kept) - lines, 0):])

    def stop(self) -> None:
        """Ends the program, unless it has already ended. Its output stays available."""
        if not self.is_stopped and (self._cluster.directory / "cluster.json").exists():
            self._cluster.failsim("guest", "stop", "--", self.vm)
            self._final_output = self.logs()

    def _accepts(self, port: int) -> bool:
        with socket.socket() as probe:
            probe.settimeout(1)
            return probe.connect_ex((self.address, port)) == 0
