"""Takes a checkpoint, with retries. Bug: a request whose answer was lost is performed again."""
import time

from api import ask

for _ in range(3):
    try:
        ask("/v1/vms/web/create-checkpoint", {"name": "nightly"})
        break
    except OSError as error:
        print("Retrying after:", error)
        time.sleep(0.1)
else:
    raise SystemExit("The checkpoint failed.")
