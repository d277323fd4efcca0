"""New migrations can run beside the engines of the previous release. sql/README.md explains each rule."""
import re

from tree import exists, files, finish, line_of, read, sql_code_of

FIRST_ROLLING = 82
RELEASES = "sql/released_schemas.txt"
RELEASED = [int(n) for n in re.findall(r"^\d+", read(RELEASES), re.M)] if exists(RELEASES) else []
NAME = r'[\w."]+'
PARTITIONED = "idempotency_record"  # under some key profiles, and a partitioned table has no concurrent index build

# rule, pattern, advice. The first group is allowed only in a contract migration, and the second in none.
CONTRACTING = [
    ("drop", r"^drop\b|\bdrop (?!constraint\b|not null\b)|\bdrop constraint (if exists )?(?!if )(\w+)\b"
             r"(?!.*\badd constraint \2\b)", "drop it in a later release"),
    ("disable", r"\bdisable (trigger|rule)\b", "the previous release relies on it"),
    ("type", r"^alter type\b(?!.*\badd value\b)", "the previous release builds rows of this type; add a new type"),
    ("rename", r"^alter .*\b(rename|set schema)\b", "add the new name, and drop the old one in a later release"),
    ("revoke", r"^revoke\b(?!.* from public$)", "the previous release may still need the privilege"),
    ("not-null", r"\bset not null\b|\bcheck \(\s?\w+ is not null\s?\)",
     "the previous release does not write the column"),
]
BLOCKING = [
    ("cascade", r"^drop\b.*\bcascade$|\bdrop constraint [^,]*\bcascade\b", "only a column may be dropped with CASCADE"),
    ("rewrite", r"\balter (column )?%s (set data )?type\b|\bset (logged|unlogged|tablespace)\b|^(vacuum|cluster|reindex"
                r"|truncate|lock|refresh)\b" % NAME, "it blocks the table; add a new column or table, and backfill it"),
    ("volatile-default", r"\badd (column )?[^,]*\b((small|big)?serial\b|generated\b|default [^,]*?(?<![\w.])(?!now\()"
                         r"[\w.]+\()", "it may rewrite the table; use a constant default, or backfill"),
    ("index", r"^create (unique )?index\b|\badd [^,]*\b(unique|primary key|exclude)\b(?! using index)",
     "build it in a migration of its own that starts with '-- rolling: index NAME'"),
    ("dynamic", r"^(do|call|select)\b", "its statements cannot be checked; write them out"),
    ("routine", r"^create or replace (function|view|procedure)\b", "change it in sql/routines"),
    ("limits", r"^(set|reset|begin|commit)\b", "the migrator owns the transaction and its lock timeout"),
]
# Settings and catalogs of a few rows, which one statement can change at once.
SMALL_TABLES = re.compile(r"(action|alarm|case|provider)_(kind|right|reason|limit)|metric_task|currency|holiday"
                          r"|routine_source")


def statements(text):
    """(offset, text) of each, in lower case, without comments, literals and function bodies."""
    code = re.sub(r"(\$\w*\$).*?\1", lambda m: " " * len(m[0]), sql_code_of(text), flags=re.S)
    return [(m.start(), " ".join(m[0].lower().split())) for m in re.finditer(r"[^;\s][^;]*", code)]


def table_of(statement):
    found = re.match(r"(?:alter table(?: if exists| only)*|update|delete from|insert into|create table(?: if not "
                     r"exists)?|create (?:unique )?index .*?\bon(?: only)?) (%s)" % NAME, statement)
    return found[1].removeprefix("tekil.") if found else None


def clauses(statement):
    """Split at the commas outside brackets."""
    depth, parts = 0, [""]
    for character in statement:
        depth += (character == "(") - (character == ")")
        if character == "," and depth == 0:
            parts.append("")
        else:
            parts[-1] += character
    return parts


def breaches(statement, is_contract, is_alone):
    """Of a statement on a table that engines already use."""
    for rule, pattern, advice in BLOCKING + ([] if is_contract else CONTRACTING):
        if re.search(pattern, statement):
            yield rule, advice
    is_small = SMALL_TABLES.fullmatch(table_of(statement) or "")
    if re.match(r"(update|delete|merge|with)\b|(insert|create table)\b.*\bselect\b", statement) and not is_small:
        yield "bulk-write", "write rows in a migration that starts with '-- rolling: backfill TABLE'"
    if not statement.startswith("alter table"):
        return
    for clause in clauses(statement):
        if re.search(r"\badd\b.*\b(check|references)\b", clause) and "not valid" not in clause and not is_small:
            yield "scan", "add the constraint as NOT VALID, and validate it in a migration of its own"
        if re.search(r"\badd (?!constraint\b|check\b).*\bnot null\b", clause) and "default" not in clause:
            yield "not-null", "the previous release does not write the column, so it needs a default"
        if "validate constraint" in clause and not (is_alone and len(clauses(statement)) == 1):
            yield "scan", "validate in a migration of its own, which holds no stronger lock meanwhile"


def check_header(kind, argument, version, found):
    only = found[0][1] if len(found) == 1 else ""
    if kind == "index":
        name = argument.removeprefix("tekil.")
        if name == argument or not re.match(r"create (unique )?index concurrently %s on " % re.escape(name), only):
            yield "index", "it must name tekil.INDEX, and hold only CREATE INDEX CONCURRENTLY INDEX"
        if table_of(only) == PARTITIONED:
            yield "index", "tekil.%s may be partitioned, so it has no concurrent build" % PARTITIONED
    elif kind == "backfill":
        if not ("$1" in only and re.search(r"\blimit \d{1,4}\b", only)):
            yield "backfill", "it must be one statement that continues after $1, with a limit below 10,000"
    elif kind == "contract":
        if argument not in map(str, RELEASED) or not FIRST_ROLLING <= int(argument) < version:
            yield "contract", "it must name an earlier schema from %s that no longer uses what it removes" % RELEASES
    else:
        yield "header", "the kinds are index, backfill and contract"


def version_of(path):
    return int(re.search(r"/V(\d+)__", path)[1])


def check_order(paths):
    for earlier, later in zip(paths, paths[1:]):
        contracts = [read(path).startswith("-- rolling: contract") for path in (earlier, later)]
        if contracts == [True, False] and version_of(earlier) not in RELEASED:
            yield later, 1, "order", "contract migrations must be the last ones of their release"


def check(path):
    text, version = read(path), version_of(path)
    found = statements(text)
    header = re.match(r"-- rolling: (\S+) ?(.*)", text)
    if version <= FIRST_ROLLING:
        return
    if not header and "-- rolling" in text:
        yield path, 1, "header", "'-- rolling:' must start the first line"
    if header:
        yield from ((path, 1, *breach) for breach in check_header(header[1], header[2], version, found))
        if header[1] != "contract":
            return
    new_tables = set()
    for at, statement in found:
        is_copy = re.match(r"(insert|create table)\b.*\bselect\b", statement)
        if statement.startswith("create table") and not is_copy:
            new_tables.add(table_of(statement))
        if table_of(statement) not in new_tables or is_copy:
            for breach in breaches(statement, bool(header), len(found) == 1):
                yield path, line_of(text, at), *breach


migrations = files(".sql", under=("sql/migrations",))
finish([*check_order(migrations), *(problem for path in migrations for problem in check(path))])
