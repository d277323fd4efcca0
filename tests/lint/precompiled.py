"""Each source has the optimization level of its precompiled header: precompiled.py BUILD_DIRECTORY

GCC 12 accepts another level, but GCC 14 then warns and does without the header.
"""
import json
import re
import sys
from pathlib import Path

HEADER = re.compile(r"-include \S*/(\w+)\.dir/cmake_pch\.hxx")


def level(command):
    return ["-O0", *re.findall(r"(?<= )-O\w+", command)][-1]


entries = json.loads((Path(sys.argv[1]) / "compile_commands.json").read_text(encoding="utf-8"))
uses = [(found[1], level(entry["command"]), entry["file"])
        for entry in entries if (found := HEADER.search(entry["command"]))]
levels = {header: used for header, used, file in uses if file.endswith("/cmake_pch.hxx.cxx")}
wrong = [f"{file} has {used}, but {header} has {levels[header]}"
         for header, used, file in uses if used != levels[header]]
if len(uses) == len(levels):
    sys.exit("no source uses a precompiled header")
if wrong:
    sys.exit("\n".join(wrong))
