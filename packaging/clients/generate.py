#!/usr/bin/env python3
"""Writes both clients' types from resources/openapi.json. With --check, it only fails if they are out of date."""
import argparse
import json
import keyword
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Schema = dict[str, Any]
HERE = Path(__file__).resolve().parent
SCHEMAS: dict[str, Schema] = json.loads((HERE / "../../resources/openapi.json").read_bytes())["components"]["schemas"]
NOTICE = "Generated from resources/openapi.json by packaging/clients/generate.py. Do not edit."
# The objects that a key's lookup, a conflict or an event can hold.
RESOURCES = ("Payment", "Refund", "Transfer", "Withdrawal", "Account", "Dispute")
EVENTS = [name for name in SCHEMAS if name.endswith("Event") and name != "Event"]
WIDTH = 120


def name_of(schema: Schema) -> str:
    return str(schema.get("$ref", "")).rpartition("/")[2]


def resolve(schema: Schema) -> Schema:
    return {**SCHEMAS[name_of(schema)], **schema} if "$ref" in schema else schema


def alternatives(schema: Schema, language: dict[str, str]) -> list[str]:
    """The types whose union is the schema's. `language` has a pattern for each JSON type, and for a literal."""
    schema = resolve(schema)
    if "properties" in schema:
        return [name_of(schema)]
    if values := schema.get("enum") or schema.get("x-extensible-enum") or ("const" in schema and [schema["const"]]):
        return [language["null"] if value is None
                else language["literal"].format(language["true"] if value is True else json.dumps(value))
                for value in values]
    inner = schema.get("items") or schema.get("additionalProperties")
    item = " | ".join(alternatives(inner, language)) if inner else language["any"]
    types = schema.get("x-types") or schema["type"]
    return [language[name].format(item) for name in ([types] if isinstance(types, str) else types)]


def objects() -> dict[str, Schema]:
    """Each object comes after those that it refers to."""
    found: dict[str, Schema] = {}

    def add(name: str) -> None:
        if name not in found and "properties" in SCHEMAS.get(name, {}):
            for member in SCHEMAS[name]["properties"].values():
                add(name_of(member.get("items", member)))
            found[name] = SCHEMAS[name]

    for name in SCHEMAS:
        add(name)
    return found


def summary(schema: Schema, width: int) -> list[str]:
    return textwrap.wrap(resolve(schema).get("description", "").partition("\n")[0], width)


PYTHON = {"string": "str", "integer": "int", "boolean": "bool", "null": "None", "array": "list[{}]", "true": "True",
          "object": "dict[str, {}]", "any": "object", "literal": "Literal[{}]"}


def python_union(types: list[str]) -> str:
    types = list(dict.fromkeys(types))
    values = [name.removeprefix("Literal[")[:-1] for name in types if name.startswith("Literal[")]
    others = [name for name in types if not name.startswith("Literal[")]
    return " | ".join(([f"Literal[{', '.join(values)}]"] if values and "str" not in others else []) + others)


def python_class(name: str, schema: Schema, members: dict[str, list[str]]) -> Iterator[str]:
    """Python 3.10 has no NotRequired, so a base class holds the required members."""
    def declare(names: list[str]) -> Iterator[str]:
        for member in names:
            line = f"    {member}: {python_union(members[member])}"
            if len(line) > WIDTH:
                start, _, values = line.partition("[")
                line = f"{start}[\n" + textwrap.indent(textwrap.fill(values, 110, break_on_hyphens=False), 8 * " ")
            yield line

    required = schema.get("required", [])
    own, bases = [member for member in members if member not in required], "TypedDict, total=False"
    if any(map(keyword.iskeyword, required)):
        yield f'\n\n_{name} = TypedDict("_{name}", {{'
        yield from (f'    "{member}": {python_union(members[member])},' for member in required)
        yield "})"
        bases = f"_{name}, total=False"
    elif required and own:
        yield f"\n\nclass _{name}(TypedDict):"
        yield from declare(required)
        bases = f"_{name}, total=False"
    elif required:
        own, bases = required, "TypedDict"
    yield f"\n\nclass {name}({bases}):"
    if text := summary(schema, WIDTH - 10):
        yield '    """' + "\n    ".join(text) + '"""'
    yield from declare(own) if own or text else ["    pass"]


def python() -> Iterator[str]:
    yield f'"""{NOTICE}"""\nfrom decimal import Decimal\nfrom typing import Literal, TypedDict'
    types = {name: {member: alternatives(value, PYTHON) for member, value in schema["properties"].items()}
             for name, schema in objects().items()}
    for name, schema in objects().items():
        if schema.get("additionalProperties") is False:  # only requests are closed
            for member in {"amount", "price"} & types[name].keys():
                types[name][member].append("Decimal")
        if not name.endswith(("Event", "Operation", "Page")):  # the first two follow; the client hides pages
            yield from python_class(name, schema, types[name])

    merged: dict[str, list[str]] = {}
    for name in RESOURCES:
        for member, found in types[name].items():
            merged.setdefault(member, []).extend(found)
    yield from python_class("Resource", {"description": f"The members of any of: {', '.join(RESOURCES)}."}, merged)
    event = {"type": [value for name in EVENTS for value in types[name]["type"]], "data": ["Resource"]}
    yield from python_class("Event", SCHEMAS["Event"], types["Event"] | event)
    yield from python_class("Operation", SCHEMAS["Operation"], types["Operation"] | {"data": ["Resource"]})


TYPESCRIPT = {"string": "string", "integer": "number", "boolean": "boolean", "null": "null", "array": "Array<{}>",
              "true": "true", "object": "Record<string, {}>", "any": "unknown", "literal": "{}"}


def comment(schema: Schema, indent: str) -> Iterator[str]:
    if text := summary(schema, WIDTH - 10):
        yield f"{indent}/** " + f"\n{indent} * ".join(text).replace("*/", "* /") + " */"


def typescript() -> Iterator[str]:
    yield f"// {NOTICE}"
    for name, schema in objects().items():
        yield ""
        yield from comment(schema, "")
        yield f"export type {name} = {{"
        for member, value in schema["properties"].items():
            yield from comment(value, "  ")
            mark = "" if member in schema.get("required", []) else "?"
            yield textwrap.fill(f"{member}{mark}: {' | '.join(alternatives(value, TYPESCRIPT))};", WIDTH,
                                initial_indent="  ", subsequent_indent="    ", break_on_hyphens=False)
        yield "};"
    yield f"\nexport type AnyResource = {' | '.join(RESOURCES)};"
    yield f"export type AnyEvent = {' | '.join(EVENTS)};"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true")
    is_check = parser.parse_args().check
    for name, lines in ("python/tekil/schemas.py", python()), ("typescript/src/schemas.ts", typescript()):
        content = ("\n".join(lines) + "\n").encode()
        if not is_check:
            (HERE / name).write_bytes(content)
        elif (HERE / name).read_bytes() != content:
            sys.exit(f"packaging/clients/{name} is out of date; run packaging/clients/generate.py")


if __name__ == "__main__":
    main()
