"""Each replaced call must follow its manual page in exact virtual time. program_time_test.cc runs this."""
import ctypes
import errno
import os
import select
import signal
import socket
import subprocess
import sys
import threading
import time
import unittest

from timing import SIGEV_NONE, SIGEV_SIGNAL, SYS_FUTEX, deadline, libc, new_timer, setting, takes, timespec

SI_TIMER = -2
THRD_TIMEDOUT = 4


def open_descriptors():
    return len(os.listdir("/proc/self/fd"))


class Calls(unittest.TestCase):
    def fails(self, error, function, *arguments):
        self.assertEqual((function(*arguments), ctypes.get_errno()), (-1, error))

    def block_all_signals(self):
        before = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
        self.addCleanup(signal.pthread_sigmask, signal.SIG_SETMASK, before)

    def test_waits_of_c11(self):
        mutex, condition = ((ctypes.c_long * 16)() for _ in range(2))
        libc.mtx_lock(mutex)
        with takes(3):
            self.assertEqual(libc.thrd_sleep(timespec(3), None), 0)
        with takes(4):
            self.assertEqual(libc.cnd_timedwait(condition, mutex, deadline(time.CLOCK_REALTIME, 4)), THRD_TIMEDOUT)
        with takes(5):
            self.assertEqual(libc.mtx_timedlock(mutex, deadline(time.CLOCK_REALTIME, 5)), THRD_TIMEDOUT)

    def test_a_wait_as_long_as_the_switch_interval_of_python(self):
        mutex, condition = ((ctypes.c_long * 16)() for _ in range(2))
        libc.pthread_mutex_lock(mutex)
        with takes(0.005):
            libc.pthread_cond_timedwait(condition, mutex, deadline(time.CLOCK_REALTIME, 0.005))

    def test_a_signalfd_for_all_signals_stays_unreadable(self):
        self.block_all_signals()
        signals = ctypes.create_string_buffer(128)
        libc.sigfillset(signals)
        descriptor = libc.signalfd(-1, signals, 0)
        self.addCleanup(os.close, descriptor)
        with takes(3):
            self.assertEqual(select.select([descriptor], [], [], 3)[0], [])

    def test_relative_futex(self):
        word = ctypes.byref(ctypes.c_int(0))
        with takes(6):
            self.fails(errno.ETIMEDOUT, libc.syscall, SYS_FUTEX, word, 0, 0, timespec(6))
        self.fails(errno.EAGAIN, libc.syscall, SYS_FUTEX, word, 0, 1, timespec(0))

    def test_a_distant_deadline_of_the_monotonic_clock(self):
        event = threading.Event()
        with takes(5):
            threading.Timer(5, event.set).start()
            self.assertTrue(event.wait(10**9))

    def test_sigtimedwait(self):
        self.block_all_signals()
        with takes(5):
            self.assertIsNone(signal.sigtimedwait(signal.valid_signals(), 5))
        with takes(2):
            signal.alarm(2)
            self.assertEqual(signal.sigtimedwait(signal.valid_signals(), 50).si_signo, signal.SIGALRM)
        self.assertEqual(signal.sigpending(), set())

    def test_semtimedop(self):
        semaphores = libc.semget(0, 1, 0o600)
        self.addCleanup(libc.semctl, semaphores, 0, 0)
        with takes(7):
            self.fails(errno.EAGAIN, libc.semtimedop, semaphores, (ctypes.c_short * 3)(0, -1, 0), 1, timespec(7))

    def test_message_queue(self):
        name = f"/failsim-test-{os.getpid()}".encode()
        queue = libc.mq_open(name, os.O_RDWR | os.O_CREAT, 0o600, (ctypes.c_long * 8)(0, 1, 8))
        libc.mq_unlink(name)
        message = ctypes.create_string_buffer(8)
        with takes(8):
            self.fails(errno.ETIMEDOUT, libc.mq_timedreceive, queue, message, 8, None, deadline(time.CLOCK_REALTIME, 8))
        self.assertEqual(libc.mq_timedsend(queue, message, 8, 0, deadline(time.CLOCK_REALTIME, 9)), 0)
        with takes(9):
            self.fails(errno.ETIMEDOUT, libc.mq_timedsend, queue, message, 8, 0, deadline(time.CLOCK_REALTIME, 9))

    def test_a_periodic_itimer(self):
        self.block_all_signals()
        signal.setitimer(signal.ITIMER_REAL, 5, 2)
        with takes(9):
            for _ in range(3):
                signal.sigwait({signal.SIGALRM})
        time.sleep(0.5)
        self.assertEqual(signal.getitimer(signal.ITIMER_REAL), (1.5, 2))
        self.assertEqual(signal.alarm(0), 2)
        self.assertEqual(signal.getitimer(signal.ITIMER_REAL), (0, 0))

    def test_an_alarm_outlives_execve_but_not_its_process(self):
        script = "import os, signal; signal.alarm(4); os.execvp('sleep', ['sleep', '%d'])"
        with takes(4):
            self.assertEqual(subprocess.call([sys.executable, "-c", script % 100]), -signal.SIGALRM)
        with takes(1):
            self.assertEqual(subprocess.call([sys.executable, "-c", script % 1]), 0)

    def test_a_timer_that_signals(self):
        self.block_all_signals()
        timer = new_timer(SIGEV_SIGNAL, signal.SIGUSR1)
        with takes(3):
            libc.timer_settime(timer, 1, setting(time.monotonic() + 3), None)
            self.assertEqual(signal.sigwaitinfo({signal.SIGUSR1}).si_code, SI_TIMER)
        libc.timer_settime(timer, 0, setting(3), None)
        libc.timer_delete(timer)
        self.assertIsNone(signal.sigtimedwait({signal.SIGUSR1}, 10))

    def test_a_periodic_timer_with_a_handler(self):
        times = []
        self.addCleanup(signal.signal, signal.SIGUSR1, signal.signal(signal.SIGUSR1, lambda *_: times.append(time.time())))
        timer, began = new_timer(SIGEV_SIGNAL, signal.SIGUSR1), time.time()
        libc.timer_settime(timer, 0, setting(5, 2), None)
        time.sleep(10)
        libc.timer_delete(timer)
        time.sleep(10)
        self.assertEqual([round(one - began, 3) for one in times], [5, 7, 9])

    def test_a_timer_that_notifies_nobody(self):
        timer, left = new_timer(SIGEV_NONE), setting(0)
        libc.timer_settime(timer, 0, setting(10, 7), None)
        time.sleep(12)
        libc.timer_gettime(timer, left)
        self.assertEqual(list(left), list(setting(5, 7)))
        self.fails(errno.EINVAL, libc.timer_settime, timer, 0, None, None)
        self.fails(errno.EFAULT, libc.timer_gettime, timer, None)

    def test_a_timerfd_that_is_disarmed(self):
        disarmed = libc.timerfd_create(time.CLOCK_REALTIME, 0)
        with takes(100):
            libc.timerfd_settime(disarmed, 0, setting(0, 1), None)
            time.sleep(100)

    def test_an_interrupted_sleep_returns_the_rest(self):
        self.addCleanup(signal.signal, signal.SIGALRM, signal.signal(signal.SIGALRM, lambda *_: None))
        left = timespec(0)
        signal.alarm(3)
        self.fails(errno.EINTR, libc.nanosleep, timespec(10), left)
        self.assertEqual(list(left), [7, 0])
        libc.ualarm(500000, 0)
        self.assertEqual(libc.sleep(10), 9)

    def test_a_signal_whose_handler_sleeps_interrupts_a_sleep(self):
        libc.signal.restype = ctypes.c_void_p
        before = libc.signal(signal.SIGALRM, libc.sleep)  # It sleeps for as many seconds as the signal's number.
        self.addCleanup(libc.signal, signal.SIGALRM, ctypes.c_void_p(before))
        with takes(3 + signal.SIGALRM):
            signal.alarm(3)
            self.fails(errno.EINTR, libc.nanosleep, timespec(100), None)

    def test_very_short_sleeps_become_longer(self):
        with takes(1000 * 0.00005 + 100 * 0.001):
            for _ in range(1100):
                time.sleep(0.000001)

    def test_null_and_invalid_arguments(self):
        self.assertEqual(libc.gettimeofday(None, None), 0)
        self.fails(errno.EFAULT, libc.getitimer, signal.ITIMER_REAL, None)
        self.fails(errno.EFAULT, libc.nanosleep, None, None)
        self.fails(errno.EINVAL, libc.setitimer, signal.ITIMER_REAL, (ctypes.c_long * 4)(0, 0, 1, 10**6), None)
        self.fails(errno.EINVAL, libc.select, 0, None, None, None, (ctypes.c_long * 2)(1, -1))
        self.fails(errno.EINVAL, libc.sem_clockwait, (ctypes.c_long * 4)(), time.CLOCK_BOOTTIME, timespec(1))
        self.assertEqual(libc.clock_nanosleep(time.CLOCK_MONOTONIC_RAW, 0, timespec(1), None), errno.ENOTSUP)

    def test_a_canceled_sleep_leaves_nothing_open(self):
        before, thread = open_descriptors(), ctypes.c_ulong()
        libc.pthread_create(ctypes.byref(thread), None, libc.sleep, ctypes.c_void_p(1000))
        time.sleep(1)
        libc.pthread_cancel(thread)
        libc.pthread_join(thread, None)
        self.assertEqual(open_descriptors(), before)

    def test_polling_loops_let_time_pass(self):
        for has_ended in [
            lambda child: os.waitpid(child.pid, os.WNOHANG)[0],
            lambda child: os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOHANG),
            lambda child: select.select([child.stdout], [], [], 0)[0],
        ]:
            time.sleep(1)  # The steps of a loop grow until the thread waits.
            with takes(1.1, delta=0.1), subprocess.Popen(["sleep", "1.01"], stdout=subprocess.PIPE) as child:
                while not has_ended(child):
                    pass

    def test_a_poll_of_a_computing_child_returns(self):
        with takes(0), subprocess.Popen(["sh", "-c", "while :; do :; done"]) as child:
            self.assertEqual([child.poll() for _ in range(1000)], [None] * 1000)
            child.kill()

    def test_peers_within_the_program(self):
        for family, address in [(socket.AF_UNIX, "own-socket"), (socket.AF_INET, ("127.0.0.1", 0))]:
            with socket.create_server(address, family=family) as server, takes(20):
                client = f"import socket; s = socket.socket({int(family)}); s.connect({server.getsockname()!r}); s.recv(1)"
                with subprocess.Popen([sys.executable, "-c", client]), server.accept()[0]:
                    time.sleep(20)
        with takes(20):
            subprocess.run("mkfifo own-fifo; (sleep 20; echo >own-fifo) & cat own-fifo", shell=True, check=True)

    def test_many_sleeping_threads(self):
        woken = []
        threads = [threading.Timer(100 - number, woken.append, [number]) for number in range(100)]
        with takes(100):
            for thread in threads:
                thread.start()
            for thread in threads:
                thread.join()
        self.assertEqual(woken, list(reversed(range(100))))


unittest.main()
