"""Migrates a VM and waits for it. Bug: if the migration fails, it polls for ever."""
import time

from api import ask

ask("/v1/vms/web/migrate", {"to": "HV02"})
while ask("/v1/vms/web")["owner_node"] != "HV02":
    time.sleep(1)
