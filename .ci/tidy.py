"""Runs clang-tidy on the sources and headers named on standard input: tidy.py BUILD_DIRECTORY...

A source that passed is skipped until it, a project header it includes, its flags or the checks change. Most of
clang-tidy's time goes to library headers, so sources with the same flags are read together as one translation unit.
"""
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

TIDY = "clang-tidy-22"  # 19 also runs its checks on library headers, which takes about four times as long
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "tekil-tidy"
BATCH_SIZE = 12
INCLUDE = re.compile(r'^#include "([^"]+)"', re.M)
# Roughly, the names that a source defines at namespace scope. A clash that this misses costs only time.
DEFINITION = re.compile(r"^(?!namespace|using namespace)[a-zA-Z][\w:<>,*& ]*? (\w+)(?: ?[({=\[]| : )", re.M)


@dataclass(frozen=True)
class Source:
    path: str
    flags: tuple[str, ...]


@functools.cache
def text_of(path: str) -> str:
    return Path(path).read_text(encoding="utf-8")


@functools.cache
def with_includes(path: str) -> frozenset[str]:
    found: set[str] = set()
    waiting = [path]
    while waiting:
        name = waiting.pop()
        if name not in found and os.path.exists(name):
            found.add(name)
            waiting += INCLUDE.findall(text_of(name))
    return frozenset(found)


@functools.cache
def tool_version() -> str:
    return subprocess.check_output([TIDY, "--version"], text=True) + text_of(".clang-tidy") + text_of(__file__)


def stamp_of(source: Source) -> Path:
    parts = [tool_version(), source.path, " ".join(source.flags).replace(os.getcwd(), "")]
    parts += [text_of(name) for name in sorted(with_includes(source.path))]
    return CACHE / hashlib.sha256("\0".join(parts).encode()).hexdigest()


def compiled_sources(builds: list[str]) -> dict[str, Source]:
    sources: dict[str, Source] = {}
    for build in builds:
        for entry in json.loads(text_of(f"{build}/compile_commands.json")):
            path = os.path.relpath(entry["file"])
            words = shlex.split(entry["command"])
            flags = tuple(word for before, word in zip(words, words[1:])
                          if before == "-isystem" or word.startswith(("-D", "-I", "-isystem", "-std", "-fPIC")))
            for name in INCLUDE.findall(text_of(path)) if "/unity/" in path else [path]:
                if not name.startswith("build/"):
                    sources.setdefault(name, Source(name, flags))
    return sources


def covering(names: list[str], sources: dict[str, Source]) -> list[Source]:
    """The named sources, and for each header one source that includes it."""
    chosen = [sources[name] for name in names if name in sources]
    for name in names:
        if not any(name in with_includes(source.path) for source in chosen):
            users = [source for source in sources.values() if name in with_includes(source.path)]
            if not users:
                sys.exit(f"tidy: no build compiles {name}")
            chosen.append(users[0])
    return chosen


def batches_of(sources: list[Source]) -> list[list[Source]]:
    batches: list[tuple[list[Source], set[str]]] = []
    for source in sources:
        names = set(DEFINITION.findall(text_of(source.path)))
        for batch, taken in batches:
            if batch[0].flags == source.flags and len(batch) < BATCH_SIZE and not names & taken:
                batch.append(source)
                taken.update(names)
                break
        else:
            batches.append(([source], names))
    return [batch for batch, _ in batches]


def passes(batch: list[Source]) -> bool:
    with tempfile.NamedTemporaryFile("w", suffix=".cpp") as unit:
        unit.writelines(f'#include "{source.path}" // NOLINT(bugprone-suspicious-include)\n' for source in batch)
        unit.flush()
        result = subprocess.run([TIDY, "--quiet", "--config-file=.clang-tidy", unit.name, "--", "-w", *batch[0].flags],
                                capture_output=True, text=True, check=False)
    if result.returncode == 0:
        for source in batch:
            stamp_of(source).touch()
    elif len(batch) > 1 and "[clang-diagnostic-error]" in result.stdout:
        return all([passes(batch[::2]), passes(batch[1::2])])
    else:
        print(result.stdout or result.stderr, flush=True)
    return result.returncode == 0


def main() -> None:
    CACHE.mkdir(parents=True, exist_ok=True)
    names = sys.stdin.read().splitlines()
    sources = covering(names, compiled_sources(sys.argv[1:]))
    unchecked = [source for source in sources if not stamp_of(source).exists()]
    batches = batches_of(unchecked)
    print(f"tidy: {len(names)} files through {len(sources)} sources, {len(unchecked)} not cached, "
          f"in {len(batches)} batches", flush=True)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        sys.exit(0 if all(list(pool.map(passes, batches))) else 1)


if __name__ == "__main__":
    main()
