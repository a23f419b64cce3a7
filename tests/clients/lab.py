"""A cluster with its gateway, and the ways in which tests talk to it."""
import base64
import json
import os
import subprocess
import time
import xml.etree.ElementTree as xml

import requests
import winrm

WMI = "http://schemas.microsoft.com/wbem/wsman/1/wmi/root"
CLUSTER = WMI + "/mscluster/MSCluster_"
HYPERV = WMI + "/virtualization/v2/Msvm_"
TRANSFER = "http://schemas.xmlsoap.org/ws/2004/09/transfer/"
SHELL = "http://schemas.microsoft.com/wbem/wsman/1/windows/shell"
ENUMERATION = "http://schemas.xmlsoap.org/ws/2004/09/enumeration/"
BACKEND = ["--on", os.environ["TEST_BACKEND"]] if "TEST_BACKEND" in os.environ else []


def run(*words, **options):
    return subprocess.run([str(word) for word in words], capture_output=True, text=True, timeout=600, **options)


def eventually(holds):
    """For what has no event to wait for; each look is a process or a request, which paces it."""
    deadline = time.monotonic() + 90
    while not holds():
        assert time.monotonic() < deadline


def texts(element, name):
    return [found.text for found in element.iterfind(".//{*}" + name)]


def envelope(action, resource, body="", header=""):
    return f"""<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope"
        xmlns:a="http://schemas.xmlsoap.org/ws/2004/08/addressing" xmlns:p="{resource}"
        xmlns:w="http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd" xmlns:n="{ENUMERATION[:-1]}">
        <s:Header><a:Action>{action}</a:Action><w:ResourceURI>{resource}</w:ResourceURI>{header}</s:Header>
        <s:Body>{body}</s:Body></s:Envelope>"""


def selectors(**keys):
    each = "".join(f'<w:Selector Name="{name}">{value}</w:Selector>' for name, value in keys.items())
    return f"<w:SelectorSet>{each}</w:SelectorSet>"


class Lab:
    def __init__(self, home, *options, powershell=True, listen="0", backend=BACKEND):
        self.home = home
        self.directory = home / "cluster"
        self.environment = dict(os.environ, HOME=str(home), XDG_STATE_HOME=str(home), XDG_DATA_HOME=str(home))
        folders = [one for one in os.environ["PATH"].split(":") if not os.path.exists(one + "/pwsh")]
        if powershell and os.environ["PWSH"]:
            folders.insert(0, os.path.dirname(os.environ["PWSH"]))
        self.environment["PATH"] = ":".join(folders)
        self.failsim("up", "--detach", "--winrm", listen, *backend, *options)
        self.access = json.loads((self.directory / "winrm.json").read_text())
        self.endpoint, self.user, self.password = (self.access[key] for key in ("endpoint", "user", "password"))
        self.port = int(self.endpoint.split(":")[2].split("/")[0])
        # Of the cluster's own addresses one that nobody has, for the servers of tests.
        self.address = self.failsim("node", "list")[0]["address"].rsplit(".", 1)[0] + ".252"

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.failsim("down", "--purge")

    def run(self, *words, environment=None, **options):
        return run(*words, env=dict(self.environment, **(environment or {})), cwd=self.home, **options)

    def try_failsim(self, *words):
        return self.run("failsim", "--dir", self.directory, "--output", "json", *words)

    def failsim(self, *words):
        done = self.try_failsim(*words)
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout.splitlines()[-1]) if done.stdout else None

    def http(self, method, target, body=None):
        """The answer of node-1, which may be an error."""
        address = self.address.rsplit(".", 1)[0] + ".1"
        token = (self.directory / "token").read_text().strip()
        answer = requests.request(method, f"http://{address}:7080{target}", json=body, timeout=120,
                                  headers={"Authorization": "Bearer " + token})
        return answer.json() if answer.headers["Content-Type"] == "application/json" else answer.text

    def vm(self, name="web"):
        return self.failsim("vm", "show", name)

    def login(self, role="break"):
        return next((one["user"], one["password"]) for one in self.access["accounts"] if one["role"] == role)

    def endpoint_of(self, name, scheme="http"):
        """Returns the URL of WinRM at the address of a node or of the cluster."""
        address = next(row["address"] for row in self.failsim("inventory") if name in (row["name"], row["kind"]))
        return f"{scheme}://{address}:{5985 if scheme == 'http' else 5986}/wsman"

    def session(self, role="break", endpoint=None, **options):
        return winrm.Session(endpoint or self.endpoint, auth=self.login(role), **{"transport": "basic", **options})

    def script(self, text, role="break", endpoint=None):
        """The lines that it prints; it has to succeed in silence."""
        answer = self.session(role, endpoint).run_cmd("powershell -EncodedCommand " + encoded(text))
        assert (answer.status_code, answer.std_err) == (0, b""), answer.std_err
        return answer.std_out.decode("cp437").splitlines()

    def post(self, text, role="break"):
        return requests.post(self.endpoint, data=text.encode(), auth=self.login(role), timeout=120,
                             headers={"Content-Type": "application/soap+xml;charset=UTF-8"})

    def soap(self, *parts, role="break", **more):
        return xml.fromstring(self.post(envelope(*parts, **more), role).content)


def encoded(script):
    return base64.b64encode(script.encode("utf-16-le")).decode()
