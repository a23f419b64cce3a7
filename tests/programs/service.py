"""service.py ADDRESS MARK: an echo server with a daemon that has forked twice. MARK lets a test find its processes."""
import os
import signal
import socket
import sys
import threading

PORT = 7007


def serve(connection):
    with connection:
        while data := connection.recv(64):
            if data.startswith(b"exit "):
                os._exit(int(data[5:]))
            connection.sendall(data)


def serve_datagrams(address):
    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.bind((address, PORT))
    while True:
        udp.sendto(*udp.recvfrom(64))


if __name__ == "__main__":
    if os.fork() == 0:
        os.setsid()
        if os.fork() == 0:
            signal.pause()
        os._exit(0)
    os.wait()
    signal.signal(signal.SIGTERM, lambda *_: (print("terminated", flush=True), os._exit(0)))
    print("started in", os.environ["FAILSIM_GUEST_NAME"], "at", os.environ["FAILSIM_GUEST_ADDRESS"], flush=True)
    threading.Thread(target=serve_datagrams, args=sys.argv[1:2], daemon=True).start()
    listener = socket.create_server((sys.argv[1], PORT))
    while True:
        threading.Thread(target=serve, args=(listener.accept()[0],), daemon=True).start()
