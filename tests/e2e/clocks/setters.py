"""Prints the result of each function of the C library that sets or queries a clock. See host_clock_test.cc."""
import ctypes
import errno
import sys
import time

with open("/proc/self/uid_map") as mapping:
    if mapping.read().split()[2] != "1":
        sys.exit("This script must run under `unshare -r`, where the kernel refuses to set a clock.")

ADJ_STATUS, ADJ_OFFSET_SS_READ = 0x10, 0xA001
libc = ctypes.CDLL(None, use_errno=True)
now = (ctypes.c_long * 2)(int(time.time()), 0)
zero = (ctypes.c_long * 2)()


def timex(modes):
    return (ctypes.c_uint * 64)(modes)


def result_of(function, *arguments):
    return errno.errorcode[ctypes.get_errno()] if function(*arguments) == -1 else "success"


def adjustments(modes):
    return [result_of(libc.adjtimex, timex(modes)), result_of(libc.ntp_adjtime, timex(modes)),
            result_of(libc.clock_adjtime, time.CLOCK_REALTIME, timex(modes))]


print("changes:", result_of(libc.clock_settime, time.CLOCK_REALTIME, now), result_of(libc.settimeofday, now, None),
      result_of(libc.stime, now), result_of(libc.adjtime, zero, None), *adjustments(ADJ_STATUS))
print("queries:", result_of(libc.adjtime, None, zero), *adjustments(0), *adjustments(ADJ_OFFSET_SS_READ))
