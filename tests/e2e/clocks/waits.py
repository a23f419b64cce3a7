"""Each wait must take exactly its virtual time. program_time_test.cc runs this."""
import asyncio
import ctypes
import errno
import queue
import select
import signal
import socket
import subprocess
import threading
import time

from timing import check, deadline, libc, takes


async def sleep_in_parallel():
    await asyncio.gather(asyncio.sleep(20), asyncio.sleep(30))


def interrupt(*_):
    raise TimeoutError


with takes(70):
    time.sleep(70)
with takes(0.1):
    for _ in range(100):
        time.sleep(0.001)
with takes(20):
    check.assertFalse(threading.Event().wait(20))
with takes(5):
    event = threading.Event()
    threading.Timer(5, event.set).start()
    check.assertTrue(event.wait(1000))
with takes(6), check.assertRaises(queue.Empty):
    queue.Queue().get(timeout=6)
with takes(7):
    select.select([], [], [], 7)
with takes(30, delta=0.002):  # asyncio rounds up to milliseconds.
    asyncio.run(sleep_in_parallel())
with takes(2), check.assertRaises(subprocess.TimeoutExpired):
    subprocess.run(["sleep", "1000"], timeout=2, check=True)
with takes(0):
    for _ in range(10):
        subprocess.run(["true"], timeout=1000, capture_output=True, check=True)
with takes(9), check.assertRaises(socket.timeout), socket.create_server(("127.0.0.1", 0)) as server:
    socket.create_connection(server.getsockname(), timeout=9).recv(1)
with takes(8), check.assertRaises(TimeoutError):
    signal.signal(signal.SIGALRM, interrupt)
    signal.alarm(8)
    time.sleep(1000)
with takes(0):  # A computing thread must still give up the interpreter's lock.
    done = []
    threading.Thread(target=lambda: done.append(sum(i for i in range(500000)))).start()
    while not done:
        pass
with takes(30, delta=1):
    end = time.monotonic() + 30
    while time.monotonic() < end:
        pass

mutex, condition, attributes, rwlock = ((ctypes.c_long * 16)() for _ in range(4))
libc.pthread_condattr_setclock(attributes, time.CLOCK_MONOTONIC)
libc.pthread_cond_init(condition, attributes)
libc.pthread_mutex_lock(mutex)
libc.pthread_rwlock_rdlock(rwlock)
for function, arguments, clock_id in [
    (libc.pthread_mutex_timedlock, [mutex], time.CLOCK_REALTIME),
    (libc.pthread_rwlock_clockwrlock, [rwlock, time.CLOCK_MONOTONIC], time.CLOCK_MONOTONIC),
    (libc.pthread_cond_timedwait, [condition, mutex], time.CLOCK_MONOTONIC),
    (libc.pthread_cond_clockwait, [condition, mutex, time.CLOCK_MONOTONIC], time.CLOCK_MONOTONIC),
]:
    with takes(11):
        check.assertEqual(function(*arguments, deadline(clock_id, 11)), errno.ETIMEDOUT)
print("All waits are right.")
