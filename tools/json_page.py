#!/usr/bin/env python3
"""json_page.py - prints docs/reference/json.md from docs/reference/json-schema.json.

Each definition with a title becomes a section, and each key a row, in the order of the schema. Every key must have a
description. Neighbouring keys with the same description share a row.

    json_page.py > docs/reference/json.md
"""

import itertools
import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

Schema = dict[str, Any]

SOURCE = Path(__file__).resolve().parent.parent / "docs/reference/json-schema.json"
DEFINITIONS: dict[str, Schema] = json.loads(SOURCE.read_text(encoding="utf-8"))["$defs"]

HEAD = r"""# JSON output

With `--json FILE`, a command writes its result as one JSON object; `--json -` writes it to standard output. This
example prints the verdict, the error and the statements of the counterexample:

    cairn check models/lock.pml --json result.json
    jq -r '.verdict, .error.message' result.json
    jq -r '.counterexample.steps[]?.moves[] | "\(.process): \(.statement)"' result.json

- The file appears whole or not at all. `cairn check` writes it for every verdict, even if the model or the command
  line is invalid.
- A key that does not apply is null or an empty array. It is absent only where its description says "Present only".
- New keys may appear in any release. If one is removed or changes its meaning, `format` is raised, and the
  [changelog](../../CHANGELOG.md) has the upgrade step. The wording of messages may change in any release.
- Counts are exact integers, sizes are in bytes, and times are in seconds. Text is UTF-8, and invalid bytes become
  U+FFFD.

In the tables, `states.stored` is the key `stored` of the object `states`, and `claims[].name` is the key `name` of each
element of the array `claims`. The library's [`cairn_figure`](c.md#the-library) reads a number of `cairn check` by a
name of the first kind. The manual's [terms](../README.md#terms) apply.

`tools/json_page.py` generates this page from the [schema](json-schema.json), which you can use to validate the output.
"""

# The table of `check` is long, so each of these keys begins a subsection.
PARTS = {"verdict": "The verdict", "counterexample": "The counterexample", "claims": "Each property",
         "vacuity": "What the verdict covers", "states": "Counts", "seconds": "Time and memory",
         "engine": "Search methods", "store": "Stores", "queries": "Petri nets"}
COLUMNS = "| Key | Type | Meaning |\n| --- | --- | --- |"


class Row(NamedTuple):
    key: str
    type: str
    meaning: str


def alternatives(schema: Schema) -> list[Schema]:
    """The forms of a value other than null. A reference is followed unless its target has a section of its own."""
    if "anyOf" in schema:
        return [form for choice in schema["anyOf"] for form in alternatives(choice)]
    if "$ref" in schema and "title" not in target(schema):
        return alternatives(target(schema))
    return [] if schema.get("type") == "null" else [schema]


def target(reference: Schema) -> Schema:
    return DEFINITIONS[reference["$ref"].rpartition("/")[2]]


def link(definition: Schema) -> str:
    anchor = "".join(c for c in definition["title"].lower() if c.isalnum() or c in " -").replace(" ", "-")
    return f"[{definition['title']}](#{anchor})"


def type_name(schema: Schema) -> str:
    names = []
    for form in alternatives(schema):
        if "$ref" in form:
            names.append(link(target(form)))
        elif "items" in form:
            element = type_name(form["items"])
            names.append(f"array of {element}s" if element.isalpha() else f"array of {element}")
        elif "const" in form:
            names.append(f"`{json.dumps(form['const'])}`")
        else:
            kinds = form.get("type", "string")  # the enumerations are of strings
            names += [kinds] if isinstance(kinds, str) else [kind for kind in kinds if kind != "null"]
    return " or ".join(names)


def meaning(key: str, schema: Schema) -> str:
    """The description, and the values of an enumeration unless it names them all."""
    if "description" not in schema:
        sys.exit(f"error: {SOURCE.name}: the key {key} has no description")
    text: str = schema["description"]
    values = [f"`{json.dumps(value)}`" for form in alternatives(schema) for value in form.get("enum", []) if value]
    if all(value in text for value in values):
        return text
    return f"{text} One of {', '.join(values[:-1])} or {values[-1]}."


def rows(schema: Schema, path: str = "") -> Iterator[Row]:
    """The keys of an object or of an array's elements, each followed by the keys inside it."""
    for form in alternatives(schema):
        if "items" in form:
            yield from rows(form["items"], path and f"{path}[]")
        for name, value in form.get("properties", {}).items():
            key = f"{path}.{name}" if path else name
            yield Row(key, type_name(value), meaning(key, value))
            yield from rows(value, key)


def section(definition: Schema, parts: dict[str, str]) -> Iterator[str]:
    yield f"## {definition['title']}\n\n{definition['description']}"
    for i, (text, group) in enumerate(itertools.groupby(rows(definition), lambda row: row.meaning)):
        keys, types, _ = zip(*group)
        if keys[0] in parts:
            yield f"\n### {parts[keys[0]]}"
        if i == 0 or keys[0] in parts:
            yield f"\n{COLUMNS}"
        yield f"| {', '.join(f'`{key}`' for key in keys)} | {', '.join(dict.fromkeys(types))} | {text} |"
    yield ""


def page() -> str:
    lines = [HEAD]
    for name, definition in DEFINITIONS.items():
        if "title" in definition:
            lines += section(definition, PARTS if name == "check" else {})
    return "\n".join(lines)


if __name__ == "__main__":
    if len(sys.argv) != 1:
        sys.exit(__doc__)
    print(page(), end="")
