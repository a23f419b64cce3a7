"""A program for a VM that evaluates each line of its input as Python, and prints the result. See Agent in witness.py."""
import ctypes
import errno
import fcntl
import json
import mmap
import os
import select
import signal
import socket
import struct
import sys
import threading
import time

import traffic

libc = ctypes.CDLL(None, use_errno=True)


def call(name, *arguments):
    """Calls the C library, which does not hide EINTR."""
    result = getattr(libc, name)(*arguments)
    if result < 0:
        raise OSError(ctypes.get_errno(), name)
    return result


def write(path, text, sync=False, flags=os.O_APPEND, at=0):
    file = os.open(path, os.O_WRONLY | os.O_CREAT | flags, 0o644)
    try:
        os.pwrite(file, text.encode(), at)
        if sync:
            os.fsync(file)
    finally:
        os.close(file)


def read(path):
    with open(path) as file:
        return file.read()


def fsync(path):
    file = os.open(path, os.O_RDONLY)
    try:
        os.fsync(file)
    finally:
        os.close(file)


def timed(function, *arguments):
    began = time.monotonic()
    function(*arguments)
    return time.monotonic() - began


def evaluate(source, names):
    """Returns the value of the last line, or the name of the error."""
    *statements, last = source.split("\n")
    try:
        exec("\n".join(statements), names)
        return eval(last, names)
    except OSError as error:
        return errno.errorcode.get(error.errno, type(error).__name__)


def names():
    return dict(globals(), fcntl=fcntl, mmap=mmap, select=select, signal=signal, socket=socket, struct=struct, threading=threading,
                traffic=traffic)


if __name__ == "__main__":
    own = names()
    print('"booted"', flush=True)
    for line in sys.stdin.buffer.raw:
        print(json.dumps(evaluate(json.loads(line), own), default=lambda _: None), flush=True)
