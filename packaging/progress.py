"""Turns Ninja's output on standard input into progress with the time left: progress.py WHAT

Prints nothing if there is nothing to build. Errors and warnings pass through.
"""
import re
import sys
import time
from collections.abc import Callable, Iterable, Iterator

STEP = re.compile(r"\[(\d+)/(\d+)\] (.*)")
HOUSEKEEPING = re.compile(r"Re-checking globbed directories|ninja: no work to do")
SECONDS_BETWEEN_LINES = 15
# The first steps only generate files, and say little about the rest.
LEAST_SHARE_FOR_ESTIMATE = 0.1
# The engine comes first and has the slowest steps: a quarter of the steps takes about a third of the time.
TIME_SHARE_EXPONENT = 0.75


def time_left(done: int, total: int, elapsed: float) -> str:
    if done < total * LEAST_SHARE_FOR_ESTIMATE:
        return "estimating the time left"
    time_share = (done / total) ** TIME_SHARE_EXPONENT
    minutes = (elapsed / time_share - elapsed) / 60
    return f"about {round(minutes)} min left" if minutes >= 1 else "less than a minute left"


def progress(what: str, lines: Iterable[str], clock: Callable[[], float]) -> Iterator[str]:
    began = clock()
    reported = None
    for line in lines:
        if HOUSEKEEPING.search(line):
            continue
        step = STEP.match(line)
        now = clock()
        if not step:
            yield line.rstrip("\n")
        elif reported is None:
            reported = now
            yield f"run: building {what}, in {step[2]} steps"
        elif now - reported >= SECONDS_BETWEEN_LINES:
            reported = now
            done, total = int(step[1]), int(step[2])
            yield f"run: {100 * done // total}% built, {time_left(done, total, now - began)}"


if __name__ == "__main__":
    output = (line.decode(errors="replace") for line in sys.stdin.buffer)
    try:
        for text in progress(sys.argv[1], output, time.monotonic):
            print(text, file=sys.stderr, flush=True)
    except KeyboardInterrupt:
        sys.exit(130)
