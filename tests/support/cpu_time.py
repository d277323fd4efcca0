"""Runs a test, and appends its CPU time and name to the file TEKIL_CPU_TIMES: cpu_time.py NAME COMMAND...

The time includes every process that the test starts, also servers that detach from it.
"""
import ctypes
import os
import resource
import signal
import sys

PR_SET_CHILD_SUBREAPER = 36

name, *command = sys.argv[1:]
ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
test = os.posix_spawn(command[0], command, os.environ, setsigdef=(signal.SIGPIPE, signal.SIGXFSZ))
signal.signal(signal.SIGINT, signal.SIG_DFL)
ended = None
while ended != test:
    ended, status = os.wait()

if path := os.environ.get("TEKIL_CPU_TIMES"):
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    with open(path, "a", encoding="utf-8") as times:
        times.write(f"{usage.ru_utime + usage.ru_stime:.1f} {name}\n")
if os.WIFSIGNALED(status):
    sys.exit(f"***Exception: {name} ended with {signal.Signals(os.WTERMSIG(status)).name}")
sys.exit(os.WEXITSTATUS(status))
