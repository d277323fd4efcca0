"""Copies the view tekil.setup_field into a C++ table, so that commands and forms follow the database's declaration."""
import json
import re
from pathlib import Path

VALUE = r"null|'(?:[^']|'')*'"
COLUMNS = 8


def rows(text: str) -> list[list[str]]:
    listed = text[text.index("from (values") + len("from (values"):text.rindex(") f (")]
    row = re.compile(rf"\(((?:(?:{VALUE}),\s+){{{COLUMNS - 1}}}(?:{VALUE}))\)")
    if unread := row.sub("", listed).strip(", \n"):
        raise SystemExit(f"tekil.setup_field: each row has {COLUMNS} texts or nulls, unlike: {unread[:80]}")
    return [["" if value == "null" else value[1:-1].replace("''", "'") for value in re.findall(VALUE, found)]
            for found in row.findall(listed)]


def header(sql_folder: Path) -> str:
    text = (sql_folder / "routines/admin/setup/fields.sql").read_text(encoding="utf-8")
    entries = []
    for noun, name, kind, *rest in rows(text):
        values = [noun, name, kind.rstrip("?"), kind.endswith("?"), *rest]
        entries.append("    {" + ", ".join(json.dumps(value) for value in values) + "},")
    return "\n".join(["// Made from the view tekil.setup_field.", "#pragma once", '#include "core/base/setup_field.h"',
                      "namespace tekil::sql {", "inline constexpr DeclaredField kSetupFields[] = {", *entries, "};",
                      "}", ""])
