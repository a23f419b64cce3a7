"""PowerShell remoting over WinRM. Debian has no client for it, so these tests bring a small one (MS-PSRP)."""
import base64
import itertools
import struct
import uuid
import xml.etree.ElementTree as xml
from xml.sax.saxutils import escape

import pytest

from lab import SHELL, TRANSFER, eventually, selectors, texts

pytestmark = pytest.mark.usefixtures("powershell")

RESOURCE = "http://schemas.microsoft.com/powershell/Microsoft.PowerShell"
SESSION_CAPABILITY, INIT_POOL, POOL_STATE, CREATE_PIPELINE = 0x10002, 0x10004, 0x21005, 0x21006
OUTPUT, PIPELINE_STATE = 0x41004, 0x41006
STOPPED, COMPLETED, FAILED = "3", "4", "5"


def enum(name, value):
    return f'<Obj N="{name}"><I32>{value}</I32></Obj>'


NO_HOST = '<Obj N="HostInfo"><MS>' + "".join(
    f'<B N="{name}">true</B>' for name in ("_isHostNull", "_isHostUINull", "_isHostRawUINull", "_useRunspaceHost")) + "</MS></Obj>"
LIST = "<TN><T>System.Collections.ArrayList</T></TN>"


class Session:
    def __init__(self, lab, role="break"):
        self.lab, self.role, self.id, self.numbers = lab, role, uuid.uuid4(), itertools.count(1)
        versions = '<Version N="protocolversion">2.3</Version><Version N="PSVersion">2.0</Version>' \
                   '<Version N="SerializationVersion">1.1.0.1</Version>'
        pool = '<I32 N="MinRunspaces">1</I32><I32 N="MaxRunspaces">2</I32><Nil N="ApplicationArguments"/>' \
               + enum("PSThreadOptions", 0) + enum("ApartmentState", 2) + NO_HOST
        creation = base64.b64encode(self.fragment(SESSION_CAPABILITY, versions) + self.fragment(INIT_POOL, pool)).decode()
        self.ask(TRANSFER + "Create", f'<p:Shell ShellId="{self.id}"><creationXml>{creation}</creationXml></p:Shell>')
        while POOL_STATE not in dict(self.receive("")[0]):
            pass

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.ask(TRANSFER + "Delete")

    def ask(self, action, body=""):
        answer = self.lab.soap(action, RESOURCE, body, selectors(ShellId=self.id), role=self.role)
        assert texts(answer, "Fault") == [], texts(answer, "Text")
        return answer

    def fragment(self, kind, members, pipeline=uuid.UUID(int=0)):
        message = struct.pack("<II", 2, kind) + self.id.bytes_le + pipeline.bytes_le + f"<Obj><MS>{members}</MS></Obj>".encode()
        return struct.pack(">QQBI", next(self.numbers), 0, 3, len(message)) + message

    def receive(self, command):
        """Returns the type and the beginning of each message, and whether the command is done."""
        naming = f'CommandId="{command}"' if command else ""
        answer = self.ask(SHELL + "/Receive", f"<p:Receive><p:DesiredStream {naming}>stdout</p:DesiredStream></p:Receive>")
        rest, messages = b"".join(map(base64.b64decode, texts(answer, "Stream"))), []
        while rest:
            flags, length = struct.unpack(">BI", rest[16:21])
            if flags & 1:
                messages.append((struct.unpack("<I", rest[25:29])[0], rest[61:21 + length]))
            rest = rest[21 + length:]
        return messages, any(one.get("State").endswith("Done") for one in answer.iterfind(".//{*}CommandState"))

    def begin(self, script):
        merges = "".join(enum("Merge" + name, 0) for name in (
            "MyResult", "ToResult", "PreviousResults", "Error", "Warning", "Verbose", "Debug", "Information"))
        call = f'<Obj><MS><S N="Cmd">{escape(script)}</S><B N="IsScript">true</B><Nil N="UseLocalScope"/>{merges}' \
               f'<Obj N="Args">{LIST}<LST/></Obj></MS></Obj>'
        members = '<B N="NoInput">true</B><B N="AddToHistory">false</B><B N="IsNested">false</B>' \
                  + enum("ApartmentState", 2) + enum("RemoteStreamOptions", 0) + NO_HOST \
                  + f'<Obj N="PowerShell"><MS><Obj N="Cmds">{LIST}<LST>{call}</LST></Obj><B N="IsNested">false</B>' \
                    '<Nil N="History"/><B N="RedirectShellErrorOutputPipe">true</B></MS></Obj>'
        command = uuid.uuid4()
        arguments = base64.b64encode(self.fragment(CREATE_PIPELINE, members, command)).decode()
        self.ask(SHELL + "/Command", f'<p:CommandLine CommandId="{command}"><p:Arguments>{arguments}</p:Arguments></p:CommandLine>')
        return command

    def finish(self, command):
        """Returns the output messages, and the state in which the pipeline has ended."""
        messages, is_done = [], False
        while not is_done:
            more, is_done = self.receive(command)
            messages += more
        state = dict(messages)[PIPELINE_STATE].partition(b'"PipelineState">')[2][:1].decode()
        return [data for kind, data in messages if kind == OUTPUT], state

    def run(self, script):
        output, state = self.finish(self.begin(script))
        return [xml.fromstring(data).text for data in output], state


def test_a_session(lab):
    with Session(lab, "read") as session:
        assert session.run("$kept = (Get-VM).Name; Test-Path C:\\Windows; $env:computername") == (["true", "node-1"], COMPLETED)
        assert session.run("$kept") == (["web"], COMPLETED)
        assert session.run("Stop-VM web -TurnOff -ErrorAction Stop") == ([], FAILED)
        output, state = session.finish(session.begin("1..30 | ForEach-Object { 'x' * 100000 }"))
        assert (len(output), state) == (30, COMPLETED)

        endless = session.begin("'begun'; Start-Sleep 600")
        assert OUTPUT in dict(session.receive(endless)[0])
        # The first runspace is busy, so the pool opens a second one.
        assert session.run("Test-Path variable:kept; (Get-Item C:/Windows).FullName") == (["false", "C:\\Windows"], COMPLETED)
        session.ask(SHELL + "/Signal", f'<p:Signal CommandId="{endless}"><p:Code>powershell/signal/crtl_c</p:Code></p:Signal>')
        assert session.finish(endless) == ([], STOPPED)
    assert lab.vm()["state"]["name"] == "Running"


def test_unread_output_does_not_block_another_pipeline(lab):
    with Session(lab) as session:
        first = session.begin("1..30 | ForEach-Object { 'x' * 100000 }; $env:WRITTEN = 'all'")
        eventually(lambda: session.run('"$env:WRITTEN"') == (["all"], COMPLETED))
        output, state = session.finish(first)
        assert (len(output), state) == (30, COMPLETED)


def test_the_limits_are_told(lab):
    answer = lab.soap(TRANSFER + "Get", "http://schemas.microsoft.com/wbem/wsman/1/config")
    assert texts(answer, "MaxEnvelopeSizekb") == ["500"]
