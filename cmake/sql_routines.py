"""Splits the files of sql/routines into their objects, and derives the order in which those can be created.

A file holds one subject, in the order in which it reads best. The database needs each object after those that it uses,
and an upgrade replaces only the objects whose text has changed.
"""
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

# The folders of sql/routines, from the bottom up.
LAYERS = ("base", "ledger", "payments", "reconciliation", "books", "admin", "monitoring", "console")
LAST_SCRIPT = "base/privileges"

COMMENT = r"--[^\n]*"
STRING = r"\b[eE]'(?:[^'\\]|\\.|'')*'|'[^']*'"
# A semicolon ends a statement, unless it is quoted or stands in the body of `begin atomic`.
TOKEN = re.compile(rf"""{COMMENT}|\$(\w*)\$.*?\$\1\$|{STRING}|"[^"]*"|\b(?:begin atomic|case|end)\b|;""", re.S)
LEADING_COMMENTS = re.compile(rf"(?:\s|{COMMENT})*")
DEFINITION = re.compile(r"create (?:or replace )?(function|aggregate|view|type) ((?:tekil|console)\.\w+)")
# What may follow a definition, and is run with it.
ATTACHMENT = re.compile(r"(grant|revoke|alter function|comment on|create|drop trigger)\b|do \$\$.*trigger", re.S)
NAME = re.compile(r"\b(?:tekil|console)\.\w+")
PLPGSQL_BODY = re.compile(r"language plpgsql\b.*?\$\$(.*?)\$\$", re.S)

# Running functions depend on a row type, so an upgrade cannot replace it. It fails instead of keeping the old members.
# The function of the same name builds a row by the names of its members; statements inline it.
ROW_TYPE = """do $$
declare
    members constant text := 'select array_agg((attname, atttypid)::text order by attnum) from pg_attribute
                               where attrelid = $1::regclass and attnum > 0';
    stored text[];
    wanted text[];
begin
    if to_regtype('{name}') is null then
        create type {name} as ({members});
        return;
    end if;
    create type tekil.wanted_row as ({members});
    execute members into stored using '{name}';
    execute members into wanted using 'tekil.wanted_row';
    if stored <> wanted then
        raise exception 'the members of {name} have changed: give the new type another name';
    end if;
    drop type tekil.wanted_row;
end
$$;
create or replace function {name}({parameters}) returns {name}
    language sql immutable parallel safe
    return row ({names})::{name};
grant execute on function {name} to tekil_engine;"""


@dataclass(frozen=True)
class Routine:
    """An object with its grants and triggers. A file that defines nothing is one routine, of the kind `script`."""

    name: str  # such as tekil.post; a script has its file's name
    kind: str
    file: str  # below sql/routines, without .sql
    text: str
    line: int

    @property
    def layer(self) -> int:
        return LAYERS.index(self.file.split("/")[0])


def statements(text: str) -> Iterator[tuple[int, str]]:
    """Each statement with its offset, and without the comments before it."""
    start = depth = 0
    for token in TOKEN.finditer(text):
        if token[0] in ("begin atomic", "case"):
            depth += 1
        elif token[0] == "end":
            depth -= 1
        elif token[0] == ";" and depth == 0:
            comments = LEADING_COMMENTS.match(text, start)
            start = comments.end() if comments else start
            yield start, text[start:token.end()]
            start = token.end()
    if not LEADING_COMMENTS.fullmatch(text, start):
        raise ValueError("the last statement lacks its semicolon")


def split(file: str, text: str) -> list[Routine]:
    found = list(statements(text))
    if not any(DEFINITION.match(statement) for _, statement in found):
        return [Routine(file, "script", file, "\n".join(statement for _, statement in found), 1)]
    routines: list[Routine] = []
    for offset, statement in found:
        line = text.count("\n", 0, offset) + 1
        if defined := DEFINITION.match(statement):
            routines.append(Routine(defined[2], defined[1], file, statement, line))
        elif routines and ATTACHMENT.match(statement):
            last = routines.pop()
            routines.append(Routine(last.name, last.kind, file, f"{last.text}\n{statement}", last.line))
        else:
            raise ValueError(f"the statement at line {line} belongs to no definition; move it to a script")
    return routines


def read(folder: Path) -> list[Routine]:
    """Every routine, by layer, file and position."""
    routines: list[Routine] = []
    for path in sorted(folder.rglob("*.sql")):
        file = path.relative_to(folder).with_suffix("").as_posix()
        try:
            if file.split("/")[0] not in LAYERS:
                raise ValueError("its folder must be one of " + ", ".join(LAYERS))
            routines += split(file, path.read_text(encoding="utf-8"))
        except ValueError as error:
            raise SystemExit(f"sql/routines/{file}.sql: {error}") from error
    return sorted(routines, key=lambda routine: routine.layer)


def names_in(text: str) -> set[str]:
    return set(NAME.findall(re.sub(rf"{COMMENT}|{STRING}", "", text)))


def needed_names(routine: Routine, functions: set[str]) -> set[str]:
    """What must exist before a routine. Of a PL/pgSQL body, PostgreSQL checks only the types of its variables."""
    body = PLPGSQL_BODY.search(routine.text)
    if not body:
        return names_in(routine.text)
    declarations = "\n".join(re.findall(r"\bdeclare\b.*?\bbegin\b", re.sub(COMMENT, "", body[1]), re.S))
    return names_in(routine.text.replace(body[1], "")) | (names_in(declarations) - functions)


def in_build_order(routines: list[Routine]) -> list[Routine]:
    """Each object after those that it needs, and then the scripts. An overload follows the earlier ones of its name."""
    objects = [routine for routine in routines if routine.kind != "script"]
    functions = {each.name for each in objects} - {each.name for each in objects if each.kind != "function"}
    places: dict[str, list[int]] = {}
    for place, routine in enumerate(objects):
        places.setdefault(routine.name, []).append(place)
    sorter: TopologicalSorter[int] = TopologicalSorter()
    for place, routine in enumerate(objects):
        needed = (other for name in sorted(needed_names(routine, functions)) for other in places.get(name, []))
        sorter.add(place, *(other for other in needed if objects[other].name != routine.name or other < place))
    try:
        ordered = [objects[place] for place in sorter.static_order()]
    except CycleError as error:
        cycle = " -> ".join(objects[place].name for place in error.args[1])
        raise SystemExit(f"sql/routines: these objects need each other: {cycle}") from error
    scripts = [routine for routine in routines if routine.kind == "script"]
    return ordered + sorted(scripts, key=lambda script: script.name == LAST_SCRIPT)


def runnable_text(routine: Routine) -> str:
    if routine.kind != "type":
        return routine.text
    body = re.sub(COMMENT, "", routine.text)
    members = [" ".join(member.split()) for member in body[body.index("(") + 1:body.rindex(")")].split(",")]
    return ROW_TYPE.format(name=routine.name, members=", ".join(members),
                           parameters=", ".join(f"{member} default null" for member in members),
                           names=", ".join(member.split()[0] for member in members))


def keyed_texts(folder: Path) -> list[tuple[str, str]]:
    """The routines in build order, each under the key of its checksum in tekil.routine_source."""
    seen: Counter[str] = Counter()
    keyed = []
    for routine in in_build_order(read(folder)):
        seen[routine.name] += 1
        key = routine.name if seen[routine.name] == 1 else f"{routine.name} {seen[routine.name]}"
        keyed.append((key, runnable_text(routine)))
    return keyed
