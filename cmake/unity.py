"""Groups the sources of one target into unity files: unity.py ROOT OUTPUT_DIRECTORY SOURCE...

OUTPUT_DIRECTORY also gets two CMake lists: `compiled`, the files to compile, and `inputs`, the files that were read.

CMake's own unity mode is not used, for two reasons. It writes absolute paths, so ccache would miss in another clone.
It also ignores file-local names, and two helpers with one name can silently become overloads of each other. Here,
two sources share a file only if neither mentions, or includes a declaration of, a name that is local to the other.
"""
import functools
import re
import sys
from dataclasses import dataclass
from pathlib import Path

# Sizes count in coarse steps, so that an ordinary edit regroups nothing. The limit bounds the rebuild after an edit.
LINES_PER_STEP = 200
STEPS_PER_UNIT = 25

NOT_CODE = re.compile(r"""//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])+'""", re.S)
# A macro would leak into the next source, and Asio is so slow to compile that it would delay each neighbour's edits.
ALONE = re.compile(r"^#\s*(define|undef|pragma|include <boost/(asio|beast))", re.M)
INCLUDE = re.compile(r'^#include "([^"]+)"', re.M)
UNQUALIFIED = re.compile(r"(?<![\w.])(?<!->)(?<!\w::)[A-Za-z_]\w*")
DIRECTIVE = re.compile(r"^using namespace (?!\S*[lL]iterals;)(\S+);", re.M)
ALIAS = re.compile(r"^using (\w+) = (.+);", re.M)
PLAIN_ENUM = re.compile(r"^enum (?!class )[^{;]*\{([^}]*)\}", re.M)
KEYWORD = re.compile(r"[A-Z_]{4,}|template|operator|public|private|protected|static_assert")  # or a macro
DECORATION = re.compile(r"<[^<>]*>|\[\[[^\]]*\]\]|\bfinal\b")
MEMBER_DEFINITION = re.compile(r"(?:(?! : )[^({=;])*\w::~?\w+ *([({=]|: )")
DECLARED = re.compile(r"(?<![\w:])(\w+) *([({=\[;]|: |$)")


@dataclass(frozen=True)
class Source:
    path: Path
    steps: int
    local_names: frozenset[str]
    mentioned: frozenset[str]
    directives: frozenset[str]
    aliases: frozenset[tuple[str, str]]


def declared_names(code: str, with_public_functions: bool) -> frozenset[str]:
    """Relies on clang-format: declarations at namespace scope start in the first column."""
    names = {name for body in PLAIN_ENUM.findall(code) for name in re.findall(r"(?:^|,)\s*(\w+)", body)}
    depth, anonymous_at = 0, None
    for line in code.splitlines():
        if line == "namespace {" and anonymous_at is None:
            anonymous_at = depth
        elif re.match(r"(?!namespace |using namespace )[A-Za-z\[]", line):
            head, removed = line, 1
            while removed:
                head, removed = DECORATION.subn(" ", head)
            found = DECLARED.search(head)
            if found and not KEYWORD.fullmatch(found[1]) and not MEMBER_DEFINITION.match(head):
                is_function = found[2] == "(" or "(" in head[:found.start()]
                is_public = anonymous_at is None and not re.match(r"static |constexpr |const .*\bk[A-Z]", line)
                if with_public_functions or not (is_function and is_public):
                    names.add(found[1])
        depth += line.count("{") - line.count("}")
        if anonymous_at is not None and depth <= anonymous_at:
            anonymous_at = None
    return frozenset(names)


def code_of(text: str) -> str:
    return re.sub(r"(?m)^#.*", "", NOT_CODE.sub("", text))


@functools.cache
def text_of(path: Path) -> str:
    return path.read_text(encoding="utf-8")


@functools.cache
def names_in(header: Path) -> frozenset[str]:
    return declared_names(code_of(text_of(header)), with_public_functions=True)


@functools.cache
def headers_of(path: Path, root: Path) -> frozenset[Path]:
    found: set[Path] = set()
    waiting = [path]
    while waiting:
        new = {root / name for name in INCLUDE.findall(text_of(waiting.pop())) if (root / name).exists()} - found
        found |= new
        waiting += new
    return frozenset(found)


def read(path: Path, root: Path) -> Source:
    text = text_of(path)
    code = code_of(text)
    steps = STEPS_PER_UNIT if ALONE.search(text) else text.count("\n") // LINES_PER_STEP + 1
    mentioned = frozenset(UNQUALIFIED.findall(code)).union(*map(names_in, headers_of(path, root)))
    return Source(path, steps, declared_names(code, with_public_functions=False), mentioned,
                  frozenset(DIRECTIVE.findall(code)), frozenset(ALIAS.findall(code)))


def can_follow(earlier: Source, later: Source) -> bool:
    shared = (earlier.local_names & later.mentioned) | (later.local_names & earlier.mentioned)
    repeated_aliases = {name for name, _ in earlier.aliases & later.aliases}
    return shared <= repeated_aliases and earlier.directives <= later.directives


def units_of(sources: list[Source]) -> list[list[Source]]:
    units: list[list[Source]] = []
    for source in sorted(sources, key=lambda each: len(each.directives)):
        for unit in units:
            if sum(each.steps for each in [*unit, source]) <= STEPS_PER_UNIT \
                    and all(can_follow(earlier, source) for earlier in unit):
                unit.append(source)
                break
        else:
            units.append([source])
    return units


def write(unit: list[Source], root: Path, directory: Path) -> Path:
    names = [source.path.relative_to(root) for source in unit]
    file = directory / "_".join(names[0].parts)
    text = "".join(f'#include "{name}"\n' for name in names)
    if not file.exists() or file.read_text(encoding="utf-8") != text:
        file.write_text(text, encoding="utf-8")
    return file


def main() -> None:
    root, directory, *paths = map(Path, sys.argv[1:])
    directory.mkdir(parents=True, exist_ok=True)
    units = units_of([read(path, root) for path in sorted(paths)])
    compiled = [write(unit, root, directory) if len(unit) > 1 else unit[0].path for unit in units]
    inputs = {Path(__file__), *paths}.union(*(headers_of(path, root) for path in paths))
    for name, files in ("compiled", compiled), ("inputs", sorted(inputs)):
        (directory / name).write_text(";".join(map(str, files)), encoding="utf-8")


if __name__ == "__main__":
    main()
