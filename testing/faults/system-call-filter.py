"""Runs a program under the system call filter of a systemd unit, without systemd as the first process.

  system-call-filter.py UNIT PROGRAM [ARGUMENT…]

Takes SystemCallFilter and SystemCallErrorNumber of UNIT and applies them as systemd does: what the filter doesn't name
ends the process, or fails with that error; what this systemd doesn't know yet fails with ENOSYS. `systemd-analyze` says
which calls a set such as @system-service has.
"""
import ctypes
import errno
import os
import re
import subprocess
import sys

ALLOW = 0x7FFF0000
KILL_PROCESS = 0x80000000
analyze = os.environ.get("SYSTEMD_ANALYZE") or "systemd-analyze"


def fail_with(number):
    return 0x00050000 | number


def values_of(unit, name):
    lines = re.sub(r"\\\n", " ", open(unit, encoding="utf-8").read()).splitlines()
    return [line.split("=", 1)[1].split() for line in lines if line.startswith(f"{name}=")]


def calls_of(name):
    """The calls of a set, with those of the sets inside it."""
    if not name.startswith("@"):
        return {name}
    shown = subprocess.run([analyze, "syscall-filter", name], capture_output=True, text=True, check=True)
    inside = [line.strip() for line in shown.stdout.splitlines()[1:]]
    return set().union(*(calls_of(one) for one in inside if one and not one.startswith("#")))


def actions(unit):
    # systemd always allows @default.
    allowed = calls_of("@default")
    for names in values_of(unit, "SystemCallFilter"):
        denied = names[0].startswith("~")
        calls = set().union(*(calls_of(name.lstrip("~")) for name in names))
        allowed = allowed - calls if denied else allowed | calls
    numbers = values_of(unit, "SystemCallErrorNumber")
    other = fail_with(getattr(errno, numbers[-1][0])) if numbers else KILL_PROCESS
    return [(ALLOW, allowed), (other, calls_of("@known") - allowed)]


def apply(rules):
    seccomp = ctypes.CDLL("libseccomp.so.2", use_errno=True)
    seccomp.seccomp_init.restype = ctypes.c_void_p
    seccomp.seccomp_init.argtypes = [ctypes.c_uint32]
    seccomp.seccomp_rule_add.argtypes = [ctypes.c_void_p, ctypes.c_uint32, ctypes.c_int, ctypes.c_uint]
    seccomp.seccomp_load.argtypes = [ctypes.c_void_p]
    context = seccomp.seccomp_init(fail_with(errno.ENOSYS))
    for action, calls in rules:
        for call in calls:
            number = seccomp.seccomp_syscall_resolve_name(call.encode())
            # Below zero: not on this processor, or newer than this libseccomp.
            if number >= 0 and seccomp.seccomp_rule_add(context, action, number, 0) != 0:
                sys.exit(f"The filter can't hold {call}.")
    if seccomp.seccomp_load(context) != 0:
        sys.exit("The kernel doesn't take the filter.")


apply(actions(sys.argv[1]))
os.execvp(sys.argv[2], sys.argv[2:])
