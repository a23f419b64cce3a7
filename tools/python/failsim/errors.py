"""Subclasses of the standard library's exceptions whose messages include failsim's explanation."""
from __future__ import annotations

import io
import json
from subprocess import CalledProcessError
from urllib.error import HTTPError


class CommandError(CalledProcessError):
    """A failsim command has failed. `returncode` is its exit code, and `stderr` has its messages."""

    def __str__(self) -> str:
        printed: bytes = self.stderr or self.stdout
        return f"{super().__str__()}\n{printed.decode(errors='replace').strip()}"


class ApiError(HTTPError):
    """The cluster has rejected a request. The body of the response can still be read.

    `code` is the HTTP status. `error_code` is the Windows error code, or None if the response has none.
    """

    def __init__(self, response: HTTPError) -> None:
        with response:
            body = response.read()
        self.error_code: int | None
        try:
            error = json.loads(body)["error"]
            self.error_code, message = error["code"], f"{error['message']} ({error['name']}, {error['code']})"
        except (ValueError, LookupError, TypeError):
            self.error_code, message = None, body.decode(errors="replace") or response.reason
        super().__init__(response.url, response.code, message, response.headers, io.BytesIO(body))
