"""Runs the Python examples of the manual and the README, and the notebook's cells."""

import ast
import contextlib
import io
import json
import re
from pathlib import Path

import pytest

CHECKOUT = Path(__file__).parents[3]
# A `text` block right after an example is its output.
EXAMPLE = re.compile(r"```python\n(.*?)```\n(?:\n<!--[^\n]*\n```text\n(.*?)```)?", re.DOTALL)


def output_of(code, names):
    printed = io.StringIO()
    with contextlib.redirect_stdout(printed):
        exec(code, names)
    return printed.getvalue()


@pytest.mark.parametrize("page", ["docs/cluster/library.md", "crates/python/README.md"])
def test_documented_examples(page, monkeypatch):
    monkeypatch.chdir(CHECKOUT)
    examples, names = EXAMPLE.findall((CHECKOUT / page).read_text()), {}
    assert examples
    for code, shown in examples:
        printed = output_of(code, names)
        assert not shown or printed.split() == shown.split(), printed


def test_notebook_runs_and_displays_its_results(tmp_path, monkeypatch):
    notebook = json.loads((CHECKOUT / "crates/python/examples/backfill.ipynb").read_text())
    cells, names = [cell for cell in notebook["cells"] if cell["cell_type"] == "code"], {}
    monkeypatch.chdir(tmp_path)
    displayed = []
    for cell in cells:
        # As in Jupyter, an expression at the end of a cell is its output.
        code = ast.parse("".join(cell["source"]))
        last = code.body.pop() if isinstance(code.body[-1], ast.Expr) else None
        exec(compile(code, cell["id"], "exec"), names)
        value = last and eval(ast.unparse(last), names)
        if type(value).__module__.startswith("switchyard"):
            displayed.append(value._repr_html_())
    assert "Waits are shortest under easy" in displayed[0]
