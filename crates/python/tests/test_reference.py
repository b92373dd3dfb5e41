"""Keeps the manual's Python reference equal to the docstrings. Run this file to rewrite it.

It reads the source instead of importing the package, so it works without a build.
"""

import ast
import inspect
import re
from itertools import pairwise
from pathlib import Path

PACKAGE = Path(__file__).parents[1] / "python/switchyard"
PAGE = Path(__file__).parents[3] / "docs/reference/python.md"
MARK = "<!-- generated: api -->"
# The classes that a scheduler sees. The reference for scripts describes their members.
VIEWS = {"ClusterView", "Job", "Node"}
# The classes of results, with the section of results.md that describes their members.
RESULTS = {
    "Comparison": "comparisons",
    "Forecast": "forecasts",
    "Jobs": "jobs",
    "Replay": "jobs",
    "WhatIf": "what-if",
}


def parse(name):
    return ast.parse((PACKAGE / name).read_text(encoding="utf-8"))


def definitions(parent):
    """Map the names in a module or class to their nodes and docstrings."""
    found = {}
    for node, after in pairwise([*parent.body, None]):
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            found[node.name] = node, ast.get_docstring(node)
        elif isinstance(node, ast.AnnAssign):
            text = inspect.cleandoc(after.value.value) if isinstance(after, ast.Expr) else None
            found[node.target.id] = node, text
    return found


def members(node, package):
    """Return the members of a class, followed by those that it inherits."""
    found = definitions(node)
    for base in map(ast.unparse, node.bases):
        if base in package:
            for name, member in members(package[base][0], package).items():
                found.setdefault(name, member)
    return found


def arguments(function):
    return re.sub(r"^self(, )?", "", ast.unparse(function.args)).replace("=", " = ")


def signature(node):
    if isinstance(node, ast.AnnAssign):
        return ast.unparse(node).partition(" = field(")[0].replace(": TypeAlias", "")
    returned = ast.unparse(node.returns).strip("'")
    if any(ast.unparse(decorator).endswith("property") for decorator in node.decorator_list):
        return f"{node.name}: {returned}"
    return f"{node.name}({arguments(node)}) -> {returned}"


def markdown(name, docstring):
    assert docstring, f"{name} needs a docstring for the manual"
    text = docstring.replace("Args:\n", "").replace("\n        ", " ")
    return re.sub(r"^    ([*\w]+):", r"- `\1`:", text, flags=re.MULTILINE)


def table(heading, entries):
    lines = [f"| {heading} | Description |", "|---|---|"]
    for name, (node, docstring) in entries.items():
        about = " ".join(markdown(name, docstring).replace("\n- ", " ").split())
        cells = (cell.replace("|", "\\|") for cell in (f"`{signature(node)}`", about))
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def assert_described(keys, page):
    text = PAGE.with_name(page).read_text(encoding="utf-8")
    for key in keys:
        assert re.search(f"`{key}[`(]", text), f"describe {key} in {page}"


def class_section(name, package, described_in):
    """Yield a class's paragraphs. Only the first class to inherit a member describes it."""
    node, docstring = package[name]
    found = members(node, package)
    yield f"### `{name}`"
    # A class that wraps a native object is only created by the package.
    if "__init__" in found and "_native" not in (given := arguments(found["__init__"][0])):
        yield f"`{name}({given})`"
    yield markdown(name, docstring)
    found = {key: member for key, member in found.items() if not key.startswith("_")}
    if name in VIEWS:
        assert_described(found, "scripts.md")
        yield "Its members are [the same as in a script](scripts.md#what-a-script-sees)."
        return
    own, shared = {}, {}
    for key, member in found.items():
        first = described_in.setdefault(member[0], name)
        if first == name:
            own[key] = member
        else:
            shared.setdefault(first, []).append(f"`{key}`")
    if name in RESULTS:
        assert_described(own, "results.md")
        listed = ", ".join(f"`{signature(node)}`" for node, _ in own.values())
        yield f"[Its members](results.md#{RESULTS[name]}) are {listed}."
    elif own:
        yield table("Member", own)
    for first, keys in shared.items():
        yield f"It also has {', '.join(keys)}, as in [`{first}`](#{first.lower()})."


def reference():
    package = definitions(parse("_native.pyi"))
    for path in sorted(PACKAGE.glob("*.py")):
        package |= definitions(parse(path.name))
    exports = (
        node for node in parse("__init__.py").body if ast.unparse(node).startswith("__all__")
    )
    functions, classes, described_in = [], [], {}
    for name in ast.literal_eval(next(exports).value):
        node, docstring = package[name]
        if isinstance(node, ast.FunctionDef):
            functions += [f"### `{name}()`", f"`{signature(node)}`", markdown(name, docstring)]
        elif isinstance(node, ast.ClassDef):
            classes += class_section(name, package, described_in)
    aliases = {
        name: (node, docstring)
        for name, (node, docstring) in sorted(package.items())
        if isinstance(node, ast.AnnAssign)
        and ast.unparse(node.annotation) == "TypeAlias"
        and not name.startswith("_")
    }
    return [
        "## Functions",
        *functions,
        "## Classes",
        *classes,
        "## Type aliases",
        table("Alias", aliases),
    ]


def current_page():
    introduction = PAGE.read_text(encoding="utf-8").partition(MARK)[0]
    return "\n\n".join([introduction + MARK, *reference(), "<!-- end -->\n"])


def test_the_reference_is_current():
    assert PAGE.read_text(encoding="utf-8") == current_page(), f"run python3 {__file__}"


if __name__ == "__main__":
    PAGE.write_text(current_page(), encoding="utf-8")
