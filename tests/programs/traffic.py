"""Servers and clients with which the agents in two VMs measure the network between them."""
import contextlib
import fcntl
import select
import socket
import statistics
import sys
import termios
import threading
import time

ECHO, SINK = 7100, 7101
arrivals = []  # These are the times and the contents of what has reached the sink.


def in_background(work, *arguments):
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


def serve(address=""):
    def stream(connection, port):
        with connection, contextlib.suppress(OSError):
            while data := connection.recv(1 << 16):
                connection.sendall(data) if port == ECHO else arrivals.append((time.monotonic(), data))

    def accept(listener, port):
        while True:
            in_background(stream, listener.accept()[0], port)

    def receive(udp, port):
        while True:
            data, sender = udp.recvfrom(1 << 16)
            udp.sendto(data, sender) if port == ECHO else arrivals.append((time.monotonic(), data))

    for port in ECHO, SINK:
        udp = socket.socket(type=socket.SOCK_DGRAM)
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 22)
        udp.bind((address, port))
        in_background(receive, udp, port)
        in_background(accept, socket.create_server((address, port), backlog=4096), port)


def opened(protocol, address, port=ECHO, seconds=10):
    link = socket.socket(type=socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM)
    link.settimeout(seconds)
    link.connect((address, port))
    return link


def echoes(protocol, address, seconds=10, port=ECHO, size=1):
    with opened(protocol, address, port, seconds) as link:
        link.sendall(b"?" * size)
        return link.makefile("rb", buffering=1 << 16).read(size) == b"?" * size


def unacknowledged(link):
    return int.from_bytes(fcntl.ioctl(link, termios.TIOCOUTQ, bytes(4)), sys.byteorder)


def pings(address, seconds=10):
    with socket.socket(type=socket.SOCK_DGRAM, proto=socket.IPPROTO_ICMP) as link:
        link.settimeout(seconds)
        link.sendto(b"\x08" + bytes(7), (address, 0))
        return link.recv(64)[0] == 0


def round_trip(protocol, address):
    """Returns the shortest of a few, because a busy machine only adds to it."""
    with opened(protocol, address) as link:
        times = []
        for _ in range(3):
            began = time.monotonic()
            link.send(b"?")
            link.recv(1)
            times.append(time.monotonic() - began)
    return min(times)


def answers(protocol, address, count, seconds=0.3):
    """Sends this many SYNs or datagrams. Returns the numbers of the answered ones, in their order."""
    numbers = []
    for first in range(0, count, 200):
        batch = range(first, min(first + 200, count))
        if protocol == "udp":
            with opened("udp", address, seconds=seconds) as link, contextlib.suppress(TimeoutError):
                link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 22)
                for number in batch:
                    link.send(b"%d" % number)
                while True:
                    numbers.append(int(link.recv(16)))
            continue
        with contextlib.ExitStack() as stack:
            waiting = {stack.enter_context(socket.socket()): number for number in batch}
            for link in waiting:
                link.setblocking(False)
                link.connect_ex((address, ECHO))
            deadline = time.monotonic() + seconds  # TCP repeats a SYN only after a second.
            while waiting and time.monotonic() < deadline:
                numbers += [waiting.pop(link) for link in select.select([], waiting, [], 0.01)[1]]
    return numbers


def flood(protocol, address, seconds):
    with opened(protocol, address, SINK, seconds) as link, contextlib.suppress(TimeoutError):
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            link.send(bytes(1400))


def arrival_rate():
    """Returns the bytes for each second. It is the median of several spans, because a busy machine disturbs some."""
    spans = [arrivals[begin:begin + len(arrivals) // 3] for begin in range(0, len(arrivals) // 2, len(arrivals) // 10)]
    return statistics.median(sum(len(data) for _, data in span[1:]) / (span[-1][0] - span[0][0]) for span in spans)
