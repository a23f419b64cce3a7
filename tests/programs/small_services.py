"""small_services.py serve KIND SETTING | write ADDRESS | list ADDRESS: small services for sweeps, with their clients.

The server stores each line that it gets, and then echoes it. The line "?" asks for all of them.
"""
import os
import socket
import socketserver
import sqlite3
import sys
import time
from pathlib import Path

from agent import fsync, write

PORT = 7300


def sqlite(synchronous):
    database = sqlite3.connect("data", isolation_level=None)
    database.executescript(f"pragma synchronous = {synchronous}; create table if not exists written (line)")
    return (lambda line: database.execute("insert into written values (?)", [line]),
            lambda: "".join(line for line, in database.execute("select line from written")))


def read_data():
    return Path("data").read_text() if os.path.exists("data") else ""


def replaced_file(syncs):
    def store(line):
        write("data.new", read_data() + line, syncs == "sync", os.O_TRUNC)
        os.rename("data.new", "data")
        fsync(".")
    return store, read_data


def log(syncs):
    write("data", "\n")  # A crash may have torn the last line.
    fsync(".")
    return lambda line: write("data", line, syncs == "sync"), read_data


def serve(kind, setting):
    store, read_all = {"sqlite": sqlite, "file": replaced_file, "log": log}[kind](setting)

    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            for line in map(bytes.decode, self.rfile):
                if line == "?\n":
                    return self.wfile.write(f"{read_all()}\nend\n".encode())
                store(line)
                self.wfile.write(line.encode())

    socketserver.TCPServer.allow_reuse_address = True
    socketserver.TCPServer(("", PORT), Handler).serve_forever()


def write_lines(address, prefix=""):
    with socket.create_connection((address, PORT)).makefile("rw") as link:
        for number in range(10**9):
            line = f"{prefix}{os.environ['FAILSIM_WORKLOAD_START']}-{number}\n"
            print(line, end="", file=link, flush=True)
            if link.readline() != line:
                sys.exit("The server has closed the connection.")
            print(line, end="")
            time.sleep(0.005)


def list_lines(address):
    with socket.create_connection((address, PORT)).makefile("rw") as link:
        print("?", file=link, flush=True)
        print(text := link.read())
    sys.exit(not text.endswith("end\n"))


def service_file(folder, kind, setting, **changes):
    """Writes a service file for such a server, and returns it. Each keyword replaces or adds a key."""
    program = f"{sys.executable} -B -S {os.path.abspath(__file__)}"
    service = {"command": f"{program} serve {kind} {setting}"}
    top = {"workload": f"{program} write {{address:db}}", "check": f"{program} list {{address:db}}"}
    for key, value in changes.items():
        (service if key in ("setup", "command", "healthcheck") else top)[key.replace("_", "-")] = value
    path = Path(folder, "service.yaml")
    path.write_text("failsim-service: 1\nservices:\n  db:\n" + "".join(f"    {key}: |\n      {value}\n" for key, value in service.items())
                    + "".join(f"{key}: |-\n  {value}\n" for key, value in top.items()))
    return path


if __name__ == "__main__":
    {"serve": serve, "write": write_lines, "list": list_lines}[sys.argv[1]](*sys.argv[2:])
