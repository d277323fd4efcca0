"""Rules for sql/routines: a layer uses only those below it, and a line has at most 120 columns.

The two lists beside this script name the exceptions. They only shrink: an entry that no longer applies is an error too.
"""
import os
import sys
from pathlib import Path

from tree import ROOT, exists, finish, read

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "cmake"))
import sql_routines  # noqa: E402

UPWARD_CALLS = "tests/lint/upward_calls.txt"
WIDE_ROUTINES = "tests/lint/wide_routines.txt"
COLUMNS = 120


def path_of(routine):
    return f"sql/routines/{routine.file}.sql"


def upward_calls(routines):
    """Each use of a higher layer's object, as "user used". Scripts run last, and may use anything."""
    lowest = {}
    for routine in routines:
        lowest.setdefault(routine.name, routine)
    for routine in routines:
        for name in sorted(sql_routines.names_in(routine.text)) if routine.kind != "script" else []:
            if name in lowest and lowest[name].layer > routine.layer:
                layer = sql_routines.LAYERS[lowest[name].layer]
                yield f"{routine.name} {name}", path_of(routine), routine.line, f"{name} is in the higher layer {layer}"


def wide_lines(routines):
    """Each line that is too long, under the name of its routine. A comment belongs to the routine after it."""
    for path in sorted({path_of(routine) for routine in routines}):
        lines = read(path).split("\n")
        in_file = [routine for routine in routines if path_of(routine) == path]
        owner = in_file[0]
        starts = {}
        for routine in in_file:
            start = routine.line
            while start > 1 and lines[start - 2].startswith("--"):
                start -= 1
            starts[start] = routine
        for number, line in enumerate(lines, 1):
            owner = starts.get(number, owner)
            if len(line) > COLUMNS:
                yield owner.name, path, number, f"{len(line)} columns; wrap at {COLUMNS}"


def check(rule, found, list_path):
    listed = read(list_path).split("\n") if exists(list_path) else []
    found = list(found)
    entries = {entry for entry, *_ in found}
    return [(path, line, rule, what) for entry, path, line, what in found if entry not in listed] + [
        (list_path, number, rule, f"remove this entry, which no longer applies: {entry}")
        for number, entry in enumerate(listed, 1) if entry and not entry.startswith("#") and entry not in entries]


ROUTINES = sql_routines.read(Path(ROOT, "sql/routines"))
finish(check("upward", upward_calls(ROUTINES), UPWARD_CALLS) + check("columns", wide_lines(ROUTINES), WIDE_ROUTINES))
