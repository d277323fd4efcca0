"""Holds docs/console-schema.md equal to the comments and grants in sql/routines, or generates it with --write."""
import argparse
import itertools
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cmake"))
import sql_routines  # noqa: E402

PAGE = ROOT / "docs/console-schema.md"
ROUTINES = ROOT / "sql/routines"
MARKER = "<!-- tests/docs/console_schema.py --write generates the rest of this page. -->\n"
# Each of the first three roles has the rights of those before it.
ROLES = ("support", "operations", "finance", "auditor", "admin")


def comment_before(lines: list, end: int) -> str:
    block = list(itertools.takewhile(lambda line: line.startswith("--"), reversed(lines[:end])))
    text = " ".join(" ".join(line[2:] for line in reversed(block)).split())
    # Outside code spans, Markdown would read these as markup.
    return re.sub(r"`[^`]*`|[<*\[]", lambda found: found[0] if len(found[0]) > 1 else "\\" + found[0], text)


def roles_of(routine) -> list:
    """Empty for an object that only other routines use."""
    grantees = " ".join(re.findall(r"^grant [^;]*? to ([^;]*);", routine.text, re.M))
    granted = {role for role in ROLES if f"tekil_{role}" in grantees}
    for lower, higher in zip(ROLES[:2], ROLES[1:3]):
        if lower in granted:
            granted.add(higher)
    return [role for role in ROLES if role in granted]


def signature(routine) -> str:
    if routine.kind == "view":
        return routine.name
    text = re.sub(sql_routines.COMMENT, "", routine.text).partition("(")[2]
    depths = itertools.accumulate({"(": 1, ")": -1}.get(character, 0) for character in text)
    parameters = " ".join(text[:list(depths).index(-1)].split())
    inputs = [each for each in re.split(r", (?![^()]*\))", parameters) if not each.startswith("out ")]
    return f"{routine.name}({', '.join(inputs)})"


def section(file: str, routines: list) -> list:
    lines = (ROUTINES / f"{file}.sql").read_text(encoding="utf-8").split("\n")
    entries = []
    for routine in routines:
        comment = comment_before(lines, routine.line - 1)
        if not comment:
            sys.exit(f"sql/routines/{file}.sql:{routine.line}: {routine.name} needs a comment for the reference")
        roles = roles_of(routine)
        restriction = f" ({', '.join(roles)})" if len(roles) < len(ROLES) else ""
        entries.append(f"- `{signature(routine)}`{restriction}: {comment}")
    return ["", "## " + file.rpartition("/")[2].replace("_", " ").capitalize(), "", *entries]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--write", action="store_true", help="update the page instead of checking it")
    arguments = parser.parse_args()

    page = PAGE.read_text(encoding="utf-8")
    if MARKER not in page:
        sys.exit(f"docs/console-schema.md lacks the line {MARKER}")
    public = [each for each in sql_routines.read(ROUTINES) if each.name.startswith("console.") and roles_of(each)]
    public.sort(key=lambda routine: routine.file.rpartition("/")[2])
    lines = [line for file, routines in itertools.groupby(public, lambda routine: routine.file)
             for line in section(file, list(routines))]
    expected = page.partition(MARKER)[0] + MARKER + "\n".join(lines) + "\n"
    if arguments.write:
        PAGE.write_text(expected, encoding="utf-8")
    elif page != expected:
        sys.exit("docs/console-schema.md differs from sql/routines. To update it, run:\n"
                 "  python3 -B tests/docs/console_schema.py --write")


if __name__ == "__main__":
    main()
