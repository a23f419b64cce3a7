"""evacuate.py NODE: moves the VMs off a node one at a time, and cuts its power for a repair of its hardware."""
import json
import os
import sys
import time
import urllib.request
import uuid
from pathlib import Path
from typing import Any

URLS = os.environ["FAILSIM_URLS"].split(",")
TOKEN = Path(os.environ["FAILSIM_TOKEN_FILE"]).read_text().strip()
BALANCER = "/v1/property?object=cluster&name=AutoBalancerMode"
PATIENCE_S = 900


def send(method: str, path: str, body: object = None) -> Any:
    """Tries the nodes in turn. All attempts have the same Request-Id, so the cluster performs at most one."""
    headers = {"Authorization": f"Bearer {TOKEN}", "Request-Id": f"{uuid.uuid4()}:1"}
    data = None if body is None else json.dumps(body).encode()
    deadline = time.monotonic() + PATIENCE_S
    while True:
        try:
            request = urllib.request.Request(URLS[0] + path, data, headers, method=method)
            with urllib.request.urlopen(request, timeout=60) as response:  # check: socket-timeout `, timeout=60`
                return json.load(response)
        except OSError as error:
            if time.monotonic() > deadline:  # check: request-deadline
                sys.exit(f"{method} {path} has failed: {error}")
            URLS.append(URLS.pop(0))
            time.sleep(15)  # wait: retry `time.sleep(15)` -> `raise`


def migrate(vm: str) -> None:
    path = f"/v1/tasks/{send('POST', f'/v1/vms/{vm}/migrate', {})['task']}"
    deadline = time.monotonic() + PATIENCE_S
    while not send("GET", path)["is_complete"]:  # wait: migration
        if time.monotonic() > deadline:  # check: migration-deadline
            sys.exit(f"The migration of {vm} takes too long.")
        time.sleep(5)


def require_quorum_without(node: str) -> None:
    """The cluster needs some time to notice that a node has died, so this asks for the computers' own states."""
    for computer in send("GET", "/v1/computers")["computers"]:
        if computer["name"] != node and computer["service"] != "Running":
            sys.exit(f"{computer['name']} is not running, so the cluster needs {node}.")


def evacuate(node: str) -> None:
    path = f"/v1/nodes/{node}"
    if send("GET", path)["state"]["name"] != "Up":  # check: in-service
        sys.exit(f"{node} is not in service. Somebody else may be working on it.")
    try:
        send("POST", f"{path}/pause", {})
        for vm in send("GET", path)["vms"]:
            migrate(vm)
        if left := send("GET", path)["vms"]:  # check: empty
            sys.exit(f"These VMs are still on {node}: {left}")
        require_quorum_without(node)  # check: quorum
    except BaseException:
        send("POST", f"{path}/resume", {})  # clean-up: resume
        raise
    send("POST", f"{path}/kill", {})


def main(node: str) -> None:
    # A node cannot answer the request that turns it off.
    address = send("GET", f"/v1/nodes/{node}")["address"]
    URLS[:] = [url for url in URLS if f"//{address}:" not in url]
    mode = send("GET", BALANCER)["value"]
    try:
        send("PUT", BALANCER, {"value": 0})
        evacuate(node)
    finally:
        send("PUT", BALANCER, {"value": mode})  # clean-up: balancer
    print(f"{node} is off.")


if __name__ == "__main__":
    main(sys.argv[1])
