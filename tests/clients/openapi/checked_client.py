"""An HTTP client that knows only the OpenAPI document, and validates every request and response against it."""
import datetime
import http.client
import json
import urllib.parse
from typing import Any

import jsonschema

FORMATS = jsonschema.FormatChecker(formats=())


@FORMATS.checks("int64")
def fits_int64(value: Any) -> bool:
    return not isinstance(value, (int, float)) or (isinstance(value, int) and -2**63 <= value < 2**63)


@FORMATS.checks("date-time", raises=ValueError)
def is_time(value: Any) -> bool:
    return not isinstance(value, str) or bool(datetime.datetime.strptime(value, "%Y-%m-%dT%H:%M:%S.%f%z"))


class Document:
    def __init__(self, content: dict[str, Any]) -> None:
        self.content = content
        self.schemas = content["components"]["schemas"]
        self.operations = {operation["operationId"]: dict(operation, method=method.upper(), path=path)
                           for path, methods in content["paths"].items() for method, operation in methods.items()}

    def strict(self, schema: Any) -> Any:
        """Resolves references and forbids undeclared fields. The document allows those, for the sake of old clients."""
        if isinstance(schema, list):
            return [self.strict(one) for one in schema]
        if not isinstance(schema, dict):
            return schema
        if "$ref" in schema:
            return self.strict(self.schemas[schema["$ref"].rsplit("/", 1)[1]])
        closed = {"additionalProperties": False} if schema.get("type") == "object" else {}
        return closed | {key: self.strict(value) for key, value in schema.items()}

    def violations(self, value: Any, schema: dict[str, Any]) -> list[str]:
        validator = jsonschema.Draft202012Validator(self.strict(schema), format_checker=FORMATS)
        return [f"{list(cause.absolute_path)}: {cause.message[:200]}"
                for error in validator.iter_errors(value) for cause in error.context or [error]]


class CheckedClient:
    def __init__(self, document: Document, url: str, token: str) -> None:
        self.document = document
        self.address = urllib.parse.urlsplit(url).netloc
        self.token = token
        self.served: set[str] = set()
        self.violations: list[str] = []

    def check(self, subject: str, value: Any, schema: dict[str, Any]) -> None:
        self.violations += [f"{subject} {one}" for one in self.document.violations(value, schema)]

    def send(self, name: str, /, *path: Any, **arguments: Any) -> tuple[int, Any]:
        """Returns the status and the body. Like some generated clients, it sends null for each omitted argument."""
        operation = self.document.operations[name]
        target, query, rest = operation["path"], {}, list(path)
        for parameter in operation["parameters"]:
            if parameter.get("in") == "path":
                value = rest.pop(0)
                target = target.replace("{" + parameter["name"] + "}", urllib.parse.quote(str(value), safe=""))
            elif parameter.get("name") in arguments:
                value = arguments.pop(parameter["name"])
                query[parameter["name"]] = value if isinstance(value, str) else json.dumps(value)
            else:
                continue
            self.check(f"{name} parameter", value, parameter["schema"])
        body = None
        if arguments or "requestBody" in operation:
            schema = self.document.strict(operation["requestBody"]["content"]["application/json"]["schema"])
            arguments = dict.fromkeys(schema["properties"]) | arguments
            self.check(f"{name} request", arguments, schema)
            body = json.dumps(arguments)
        status, media_type, text = self.exchange(
            operation["method"], target + ("?" + urllib.parse.urlencode(query) if query else ""), body)
        value = json.loads(text) if media_type == "application/json" else text
        declared = operation["responses"][str(status) if status < 400 else "default"]["content"]
        assert media_type in declared, name
        self.check(f"{name} {status}", value, declared[media_type]["schema"])
        if status == 200:
            self.served.add(name)
        return status, value

    def exchange(self, method: str, target: str, body: str | None) -> tuple[int, str, str]:
        connection = http.client.HTTPConnection(self.address, timeout=120)
        try:
            connection.request(method, target, body, {"Authorization": "Bearer " + self.token})
            response = connection.getresponse()
            return response.status, response.headers.get_content_type(), response.read().decode()
        finally:
            connection.close()

    def call(self, name: str, /, *path: Any, **arguments: Any) -> Any:
        """Returns the body of a request that must succeed."""
        status, value = self.send(name, *path, **arguments)
        assert status == 200, (name, value)
        return value

    def finish(self, name: str, /, *path: Any, **arguments: Any) -> None:
        """Sends a request, and waits for its task if it has one."""
        task = self.call(name, *path, **arguments)["task"]
        assert not task or self.call("getTask", task, wait_ms=60_000)["is_complete"], name

    def wait(self, condition: str) -> None:
        self.call("waitFor", condition=condition, timeout_ms=60_000)
