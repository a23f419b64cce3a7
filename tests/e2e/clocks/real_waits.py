"""Performs the wait that the argument names, which takes 0.2 s of real time. program_time_test.cc runs this."""
import ctypes
import os
import signal
import socket
import sys
import threading
import time

from timing import SIGEV_SIGNAL, SIGEV_THREAD, SYS_NANOSLEEP, check, libc, new_timer, setting, timespec

SECONDS = 0.2


def system_call():
    check.assertEqual(libc.syscall(SYS_NANOSLEEP, timespec(SECONDS), None), 0)


def timerfd():
    for clock in time.CLOCK_MONOTONIC, time.CLOCK_REALTIME:
        timer = libc.timerfd_create(clock, 0)
        libc.timerfd_settime(timer, 1, setting(time.clock_gettime(clock) + SECONDS), None)
        check.assertEqual(int.from_bytes(os.read(timer, 8), sys.byteorder), 1)
    libc.timerfd_settime(timer, 0, setting(1, 1), None)
    os.close(timer)


def timer_with_thread():
    expired = threading.Event()
    function = ctypes.CFUNCTYPE(None)(expired.set)
    libc.timer_settime(new_timer(SIGEV_THREAD, function=function), 1, setting(time.monotonic() + SECONDS), None)
    expired.wait()


def periodic_timer():
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGUSR1})
    timer = new_timer(SIGEV_SIGNAL, signal.SIGUSR1)
    libc.timer_settime(timer, 0, setting(SECONDS / 4, SECONDS / 4), None)
    time.sleep(SECONDS)
    signal.sigwait({signal.SIGUSR1})
    check.assertGreater(libc.timer_getoverrun(timer), 0)
    libc.timer_delete(timer)


def socket_timeout():
    ends = socket.socketpair()
    ends[0].setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, bytes((ctypes.c_long * 2)(0, int(SECONDS * 10**6))))
    check.assertRaises(BlockingIOError, ends[0].recv, 1)


def unix_socket():
    with socket.socket(socket.AF_UNIX) as client:
        client.settimeout(SECONDS)
        client.connect("outside-socket")
        copy = client.dup()
    with copy:
        check.assertRaises(socket.timeout, copy.recv, 1)


def datagram():
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(SECONDS)
        client.sendto(b"?", ("127.0.0.1", int(os.environ["OUTSIDE_PORT"])))
        check.assertRaises(socket.timeout, client.recv, 1)


def fifo():
    check.assertNotEqual(os.system(f"timeout {SECONDS} cat outside-fifo"), 0)


def file_lock():
    check.assertNotEqual(os.system(f"flock -w {SECONDS} outside-lock true"), 0)


def processor_timer():
    expired = []
    signal.signal(signal.SIGVTALRM, lambda *_: expired.append(True))
    began = time.monotonic()
    while time.monotonic() == began:  # This uses up the readings that take no time.
        pass
    signal.setitimer(signal.ITIMER_VIRTUAL, SECONDS)
    while not expired:
        check.assertLess(time.monotonic(), began + 60)


globals()[sys.argv[1]]()
time.sleep(250)  # Time must skip again.
