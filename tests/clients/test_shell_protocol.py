"""What Windows clients use of the shell protocol, and other clients do not: compression and the list of shells."""
import base64
import struct

from lab import ENUMERATION, SHELL, TRANSFER, selectors, texts

CMD = SHELL + "/cmd"


def compression(name):
    return f'<p:CompressionType s:mustUnderstand="true">{name}</p:CompressionType>'


def open_shell(lab, header="", role="break"):
    return texts(lab.soap(TRANSFER + "Create", CMD, "<p:Shell/>", header, role=role), "ShellId")[0]


def xpress(data):
    return struct.pack("<HH", len(data) - 1, len(data) - 1) + data


def test_input_and_output_are_compressed(shared_lab):
    shell = selectors(ShellId=open_shell(shared_lab, compression("xpress")))

    def ask(verb, body):
        return shared_lab.soap(f"{SHELL}/{verb}", CMD, f"<p:{verb}>{body}</p:{verb}>", shell)

    def send(data):
        return ask("Send", f'<p:Stream CommandId="{command}" End="true">{base64.b64encode(data).decode()}</p:Stream>')

    command = texts(ask("Command", "<p:Command>powershell -Command -</p:Command>"), "CommandId")[0]
    assert "not valid xpress data" in texts(send(b"Get-ClusterNode node-2"), "Text")[0]
    assert texts(send(xpress(b"Get-Cluster") + xpress(b"Node node-2")), "Fault") == []
    streams, is_done = [], False
    while not is_done:
        answer = ask("Receive", f'<p:DesiredStream CommandId="{command}">stdout</p:DesiredStream>')
        streams += [base64.b64decode(text) for text in texts(answer, "Stream") if text]
        is_done = texts(answer, "ExitCode")
    assert streams == [xpress(one[4:]) for one in streams]
    assert b"node-2" in b"".join(one[4:] for one in streams)
    assert texts(shared_lab.soap(TRANSFER + "Get", CMD, "", shell), "CompressionMode") == ["XpressCompression"]


def test_another_compression_is_refused(shared_lab):
    answer = shared_lab.soap(TRANSFER + "Create", CMD, "<p:Shell/>", compression("gzip"))
    assert texts(answer, "Text") == ['The compression "gzip" is not supported. Use xpress or no compression.']


def test_an_account_lists_and_closes_its_own_shells(shared_lab):
    def ask(verb, body="", resource=CMD):
        return shared_lab.soap(ENUMERATION + verb, resource, f"<n:{verb}>{body}</n:{verb}>", role="operate")

    def listed(resource=CMD):
        answer, found = ask("Enumerate", resource=resource), []
        while not texts(answer, "EndOfSequence"):
            answer = ask("Pull", f"<n:EnumerationContext>{texts(answer, 'EnumerationContext')[0]}</n:EnumerationContext>")
            found += texts(answer, "ShellId")
        return sorted(found)

    open_shell(shared_lab)
    shared_lab.session("operate", shared_lab.endpoint_of("node-2")).protocol.open_shell()
    own = sorted(open_shell(shared_lab, role="operate") for _ in range(2))
    assert listed() == listed(SHELL) == own
    assert listed("http://schemas.microsoft.com/powershell/Microsoft.PowerShell") == []
    shared_lab.soap(TRANSFER + "Delete", SHELL, "", selectors(ShellId=own[0]), role="operate")
    assert listed() == own[1:]
    assert "n:FilteringNotSupported" in texts(ask("Enumerate", "<w:Filter>x</w:Filter>"), "Value")
