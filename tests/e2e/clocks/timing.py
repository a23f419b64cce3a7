"""What the Python programs of this folder share."""
import contextlib
import ctypes
import datetime
import platform
import time
import unittest

SIGEV_SIGNAL, SIGEV_NONE, SIGEV_THREAD = range(3)
SYS_FUTEX, SYS_NANOSLEEP = {"x86_64": (202, 35), "aarch64": (98, 101)}[platform.machine()]
CLOCKS = [time.time, time.monotonic, time.perf_counter, lambda: datetime.datetime.now().timestamp()]

check = unittest.TestCase()
ctypes.CDLL("librt.so.1", ctypes.RTLD_GLOBAL)
libc = ctypes.CDLL(None, use_errno=True)


@contextlib.contextmanager
def takes(seconds, delta=0.00001):
    before = [clock() for clock in CLOCKS]
    yield
    for clock, began in zip(CLOCKS, before):
        check.assertAlmostEqual(clock() - began, seconds, delta=delta)


def timespec(seconds, nanoseconds=0):
    return (ctypes.c_long * 2)(*divmod(round(seconds * 10**9) + nanoseconds, 10**9))


def deadline(clock, seconds):
    return timespec(seconds, time.clock_gettime_ns(clock))


def setting(value, interval=0):
    return (ctypes.c_long * 4)(*timespec(interval), *timespec(value))


def new_timer(notification, signal=0, function=None):
    event = (ctypes.c_long * 8)(0, notification << 32 | signal, ctypes.cast(function, ctypes.c_void_p).value or 0)
    timer = ctypes.c_void_p()
    check.assertEqual(libc.timer_create(time.CLOCK_MONOTONIC, event, ctypes.byref(timer)), 0)
    return timer
