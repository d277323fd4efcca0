"""Writes the SQL files of one kind as C++ constants (see cmake/TekilSql.cmake)."""
import hashlib
import os
import re
import sys
from pathlib import Path

import setup_fields
import sql_routines

CPP_KEYWORDS = {"default", "delete", "new", "operator", "register", "switch", "union", "export"}


def literal(text: str) -> str:
    """A string literal; g++ has no length limit, but pieces keep the header readable."""
    pieces = [text[i:i + 12000] for i in range(0, len(text), 12000)] or [""]
    return "\n".join('R"~sql~(' + p + ')~sql~"' for p in pieces)


def sized_literal(text: str) -> str:
    """A string_view initializer with its length. Measuring the whole schema exceeds clang's constexpr step limit."""
    return "{%s, %d}" % (literal(text), len(text.encode()))


def identifier(name: str) -> str:
    head, *tail = re.split(r"[^A-Za-z0-9]+", name)
    word = head + "".join(t[:1].upper() + t[1:] for t in tail)
    return word + "Rows" if word in CPP_KEYWORDS else word


def read(path: str) -> str:
    with open(path, encoding="utf-8", newline="") as f:
        return f.read()


def numbered(label: str, text: str) -> str:
    """A statement's text, in which each :name of its "-- parameters:" lines has become $n. See core/db/arguments.h."""
    names = re.findall(r"\w+", " ".join(re.findall(r"^-- parameters: (.*)$", text, re.M)))
    use = re.compile(r"(?<![:\w]):([a-z]\w*)")
    if names and sorted(set(use.findall(text))) != sorted(names):
        raise SystemExit("%s: the parameters that it lists are not those that it uses" % label)
    return use.sub(lambda found: "$%d" % (names.index(found[1]) + 1), text) if names else text


def nouns(base: Path) -> dict[str, list[tuple[str, str]]]:
    """Each noun's statements as (name, text). A noun is a file in which a line "-- name: …" begins each statement.

    The console's statements have fragments, so there a noun is a folder with a file for each statement.
    """
    found: dict[str, list[tuple[str, str]]] = {}
    for path in sorted(base.rglob("*.sql")):
        if base.name == "console":
            found.setdefault(path.parent.name, []).append((path.stem, read(str(path))))
            continue
        _, *parts = re.split(r"\n-- name: (\w+)\n", read(str(path)))
        if not parts:
            raise SystemExit('%s: begin each statement with a line "-- name: its_name"' % path)
        found.setdefault(path.stem, []).extend(zip(parts[::2], parts[1::2]))
    return found


def statements(root: str, kind: str, header: str) -> tuple:
    """A header that names them and a source that holds them: a changed text compiles one file, not all that use one."""
    names = ["// Made from sql/%s: one constant a statement." % kind, "#pragma once", "#include \"core/base/statement.h\""]
    texts = ["// Made from sql/%s." % kind, "#include \"%s\"" % header]
    scope = "" if kind == "queries" else "::" + kind
    if kind == "console":
        version = max(int(file[1:5]) for file in os.listdir(os.path.join(root, "migrations")))
        names.append("namespace tekil::sql::console { extern const int kSchemaVersion; }")
        texts.append("constinit const int tekil::sql::console::kSchemaVersion = %d;" % version)
    for noun, named in sorted(nouns(Path(root, kind)).items()):
        for out in (names, texts):
            out.append("namespace tekil::sql%s::%s {" % (scope, noun))
        for name, text in sorted(named):
            names.append("extern const Statement %s;" % identifier(name))
            texts.append("constinit const Statement %s{\"%s.%s\", %s};" % (
                identifier(name), noun, name, literal(numbered(noun + "." + name, text))))
        for out in (names, texts):
            out.append("}")
    return "\n".join(names) + "\n", "\n".join(texts) + "\n"


def schema(root: str) -> str:
    out = ["// Made from sql/migrations, sql/routines and sql/bootstrap.", "#pragma once", "#include <array>",
           "#include \"core/base/statement.h\"", "namespace tekil::sql {"]
    migrations = []
    folder = os.path.join(root, "migrations")
    for file in sorted(os.listdir(folder)) if os.path.isdir(folder) else []:
        match = re.fullmatch(r"V(\d{4})__([a-z0-9_]+)\.sql", file)
        if not match:
            raise SystemExit("sql/migrations/%s: the name must be V0001__words.sql" % file)
        text = read(os.path.join(folder, file))
        digest = hashlib.sha256(text.encode()).hexdigest()
        migrations.append('{%d, "%s", "%s", %s}' % (int(match[1]), match[2], digest, sized_literal(text)))
    routines, digest = sql_routines.keyed_texts(Path(root, "routines")), hashlib.sha256()
    for name, text in routines:
        digest.update(name.encode() + b"\0" + text.encode() + b"\0")
    out.append("inline constexpr std::array<Migration, %d> kMigrations{{" % len(migrations))
    out.append(",\n".join(migrations) + "}};")
    out.append("inline constexpr std::array<Routine, %d> kRoutines{{" % len(routines))
    out.append(",\n".join('{"%s", %s}' % (name, sized_literal(text)) for name, text in routines) + "}};")
    out.append('inline constexpr std::string_view kRoutinesDigest = "%s";' % digest.hexdigest())
    roles = os.path.join(root, "bootstrap", "roles.sql")
    out.append("inline constexpr std::string_view kBootstrapRoles = %s;" % literal(read(roles) if os.path.exists(roles) else ""))
    out.append("}")
    return "\n".join(out) + "\n"


def write(target: str, text: str) -> None:
    if not os.path.exists(target) or read(target) != text:
        with open(target, "w", encoding="utf-8", newline="") as f:
            f.write(text)


def main() -> None:
    root, kind, folder = sys.argv[1:4]
    os.makedirs(folder, exist_ok=True)
    header = "sql_%s.h" % kind
    if kind == "schema":
        write(os.path.join(folder, header), schema(root))
    elif kind == "setup":
        write(os.path.join(folder, header), setup_fields.header(Path(root)))
    else:
        names, texts = statements(root, kind, header)
        write(os.path.join(folder, header), names)
        write(os.path.join(folder, "sql_%s.cpp" % kind), texts)


main()
