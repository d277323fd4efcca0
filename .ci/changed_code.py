"""Prints the C++ files whose code differs from a commit's: changed_code.py COMMIT

Files that predate a linter are exempt from it. They stay so when they move, or when a file that they name does.
"""
import re
import subprocess
import sys
from pathlib import Path

SOURCES = ("--", "*.cpp", "*.h", ":!cmake")  # the header in cmake is only precompiled, so no source leads to it
NOT_CODE = re.compile(r"^\s*(#include .*|//.*)$", re.M)


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", "-c", "safe.directory=*", *arguments], text=True)


def code_of(text: str) -> list[str]:
    return NOT_CODE.sub("", text).split()


def main() -> None:
    commit = sys.argv[1]
    for line in git("diff", "--name-status", "--find-renames", "-l0", "--diff-filter=d", commit, *SOURCES).splitlines():
        status, *paths = line.split("\t")
        now = Path(paths[-1]).read_text(encoding="utf-8")
        if status == "A" or code_of(git("show", f"{commit}:{paths[0]}")) != code_of(now):
            print(paths[-1])
    print(git("ls-files", "--others", "--exclude-standard", *SOURCES), end="")


if __name__ == "__main__":
    main()
