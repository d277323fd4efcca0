"""Holds docs/commands.md equal to the --help of every program and subcommand, or generates it with --write."""
import argparse
import difflib
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

PAGE = Path(__file__).resolve().parents[2] / "docs/commands.md"
MARKER = "<!-- tests/docs/commands.py --write generates the rest of this page. -->\n"
PROGRAMS = ("tekild", "tekil", "tekil-bank", "tekil-bench")
DESCRIPTION_COLUMN = 30
# Depending on its version, CLI11 prints a default as "=value" or as " [value] ".
SIGNATURE = re.compile(r"""(?P<names>\S+)
    (?:\ (?!REQUIRED|Needs:|Excludes:)(?P<value>[^\s:=]+) (?::(?P<check>\(.*\)|\w+\ in\ \[.*?\]|[^\s=]+))?)?
    (?:(?:=|\ \[)(?P<default>[^\s\]]+)\]?\ ?)?
    (?P<list>\ \.\.\.)?
    (?P<required>\ REQUIRED)?
    (?:\ Needs:(?P<needs>(?:\ -\S+)+))?
    (?:\ Excludes:(?P<excludes>(?:\ -\S+)+))?""", re.X)
# docs/configuration.md describes the options that also have a variable.
SETTING = re.compile(r"\[TEKIL_\w+\]$")


@dataclass
class Option:
    name: str
    synopsis: str
    description: str


@dataclass
class Command:
    summary: str
    options: list
    subcommands: list


def sentence(text: str) -> str:
    return " ".join(text.split()).rstrip(".") + "."


def parse_option(entry: str) -> Option:
    first, _, text = entry.partition("\n")
    parts = SIGNATURE.fullmatch(first.strip())
    if not parts:
        parts = SIGNATURE.fullmatch(first[:DESCRIPTION_COLUMN].strip())
        text = first[DESCRIPTION_COLUMN:] + text
        if not parts or first[DESCRIPTION_COLUMN - 1] != " ":
            sys.exit(f"Cannot parse this line of --help:\n{first}")

    name = synopsis = parts["names"].replace("{false}", "").replace(",", "|")
    check = parts["check"] or ""
    if name.startswith("-") and parts["value"]:
        value = re.sub(r"\w+ in \[(\d+) - (\d+)\]", r"\1..\2", check).replace(") OR (", "|").strip("()")
        synopsis += "=" + (value or parts["value"]) + ("..." if parts["list"] else "")

    notes = [sentence(text)]
    if parts["default"]:
        notes.append(f"Default: `{parts['default']}`.")
    for relation in "needs", "excludes":
        if parts[relation]:
            others = ", ".join(f"`{other}`" for other in sorted(parts[relation].split()))
            notes.append(f"{relation.capitalize()} {others}.")
    return Option(name, synopsis if parts["required"] else f"[{synopsis}]",
                  "" if SETTING.search(text) else " ".join(notes))


def read_help(directory: Path, words: tuple) -> Command:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("TEKIL_")}
    try:
        text = subprocess.run([directory / words[0], *words[1:], "--help"], check=True, timeout=60, encoding="utf-8",
                              stdout=subprocess.PIPE, env=environment | {"QT_QPA_PLATFORM": "offscreen"}).stdout
    except (OSError, subprocess.SubprocessError) as error:
        sys.exit(f"Cannot run {' '.join(words)} --help: {error}")

    command = Command(sentence(text.partition("Usage:")[0]), [], [])
    for title, section in re.findall(r"^(\S.*):\n((?:  .*\n?)+)", text, re.M):
        entries = re.findall(r"^  \S.*(?:\n   .*)*", section, re.M)
        if title == "Subcommands":
            command.subcommands += [(*words, entry.split()[0]) for entry in entries]
        elif title != "Global options":
            command.options += [option for option in map(parse_option, entries) if option.name != "-h|--help"]
    return command


def read_commands(directory: Path) -> dict:
    commands = {}
    level = [(program,) for program in PROGRAMS]
    with ThreadPoolExecutor() as pool:
        while level:
            commands.update(zip(level, pool.map(lambda words: read_help(directory, words), level)))
            level = [subcommand for words in level for subcommand in commands[words].subcommands]
    return commands


def entry_lines(name: str, command: Command, described: dict) -> list:
    """Leaves out an option's description if it equals the last one in `described`, which it updates."""
    synopsis = " ".join([name] + [option.synopsis for option in command.options])
    lines = [f"- `{synopsis}`: {command.summary}"]
    for option in command.options:
        if option.description and described.get(option.name) != option.description:
            described[option.name] = option.description
            lines.append(f"  - `{option.name}`: {option.description}")
    return lines


def section_lines(words: tuple, commands: dict) -> list:
    command, described, groups = commands[words], {}, []
    lines = ["", f"{'##' if len(words) == 1 else '###'} {' '.join(words)}", ""]
    lines += entry_lines(words[-1], command, described) if command.options else [command.summary, ""]
    for subcommand in command.subcommands:
        if commands[subcommand].subcommands:
            groups += section_lines(subcommand, commands)
        else:
            lines += entry_lines(subcommand[-1], commands[subcommand], described)
    return lines + groups


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path, help="the folder with " + ", ".join(PROGRAMS))
    parser.add_argument("--write", action="store_true", help="update the page instead of checking it")
    arguments = parser.parse_args()

    page = PAGE.read_text(encoding="utf-8")
    if MARKER not in page:
        sys.exit(f"docs/commands.md lacks the line {MARKER}")
    commands = read_commands(arguments.directory.resolve())
    lines = [line for program in PROGRAMS for line in section_lines((program,), commands)]
    expected = page.partition(MARKER)[0] + MARKER + "\n".join(lines) + "\n"
    if arguments.write:
        PAGE.write_text(expected, encoding="utf-8")
    elif page != expected:
        difference = difflib.unified_diff(page.splitlines(True), expected.splitlines(True),
                                          "docs/commands.md", "--help", n=1)
        sys.exit(f"{''.join(difference)}\ndocs/commands.md differs from --help. To update it, run:\n"
                 f"  python3 tests/docs/commands.py --write {arguments.directory}")


if __name__ == "__main__":
    main()
