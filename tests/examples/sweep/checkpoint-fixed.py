"""Takes a checkpoint, with retries. They have the same Request-Id, so the cluster performs one."""
import time
import uuid

from api import ask

request_id = f"{uuid.uuid4()}:1"
for _ in range(3):
    try:
        ask("/v1/vms/web/create-checkpoint", {"name": "nightly"}, {"Request-Id": request_id})
        break
    except OSError as error:
        print("Retrying after:", error)
        time.sleep(0.1)
else:
    raise SystemExit("The checkpoint failed.")
