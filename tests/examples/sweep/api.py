"""A minimal client of the HTTP API, for the Python programs in this folder."""
import json
import os
import urllib.request
from pathlib import Path

URL = os.environ["FAILSIM_URLS"].split(",")[-1]
TOKEN = Path(os.environ["FAILSIM_TOKEN_FILE"]).read_text().strip()


def ask(path, body=None, headers=None):
    """Sends a GET, or with a body a POST. Raises an OSError if the request fails."""
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(URL + path, data, {"Authorization": f"Bearer {TOKEN}", **(headers or {})})
    with urllib.request.urlopen(request, timeout=10) as response:
        return json.load(response)
