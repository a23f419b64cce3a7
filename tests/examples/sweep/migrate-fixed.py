"""Migrates a VM, waits for the task within a time limit, and checks its result."""
from api import ask

number = ask("/v1/vms/web/migrate", {"to": "HV02"})["task"]
task = ask(f"/v1/tasks/{number}?wait_ms=8000")
if not task["is_complete"] or task["result"]["name"] != "Success":
    raise SystemExit(f"The migration has not succeeded: {task}")
