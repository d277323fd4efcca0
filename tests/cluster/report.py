"""Prints each check's result, and ends a test with their sum."""
import shutil
import sys

results = []


def check(claim, offenders):
    offenders = list(offenders)
    results.append(not offenders)
    print(f"FAIL {claim}: {len(offenders)}, such as {offenders[:3]}" if offenders else f"ok   {claim}", flush=True)


def check_equal(claim, found, expected):
    check(claim, [] if found == expected else [f"expected {expected!r}, found {found!r}"])


def note(text):
    print(f"     {text}", flush=True)


def finish(example):
    """Call it after the example has stopped. Keeps the example's folder if a check failed."""
    check_equal("Ctrl+C ends the example with 0", example.process.returncode, 0)
    check("it leaves no process", example.remaining_processes())
    print(f"{sum(results)} passed, {len(results) - sum(results)} failed")
    if not all(results):
        sys.exit(f"the logs are in {example.folder}")
    shutil.rmtree(example.folder)
