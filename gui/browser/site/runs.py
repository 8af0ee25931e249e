"""Makes the scripts on a text page playable: a console block opens in the debugger, and a question gets a figure.

used by: pages.py    uses: figures.py, markdown.py
"""

import html
import re
from pathlib import Path

from figures import ROOT, script_figure, script_source
from markdown import Page, plain_code

# Lines of a question's script that only prepare or check.
SILENT = ("cluster", "quietly", "expect", "mark")
SCRIPT = re.compile(r"build/bin/orrery play (\S+\.crank)")


def script_of(kind: str, text: str) -> str | None:
    """The script that a code block plays or types."""
    if script := SCRIPT.search(text):
        return (ROOT / script[1]).read_text("utf-8")
    typed = [line[2:] for line in text.split("\n") if line.startswith("> ")]
    # A block that begins with another command continues the session before it, and can't be played alone.
    if kind != "console" or not typed or not typed[0].startswith(("cluster", "etcdctl")) or "--program" in typed[0]:
        return None
    return "\n".join(typed if typed[0].startswith("cluster") else ["cluster 3", *typed])


def debugger_button(script: str) -> str:
    return f'<button type="button" data-figure="{script_source("example", script)}">Open in the debugger</button>'


def code_block(kind: str, text: str) -> str:
    script = script_of(kind, text)
    if script is None:
        return plain_code(kind, text)
    return f'<div class="try">{plain_code(kind, text)}{debugger_button(script)}</div>\n'


def question(path: Path, number: int) -> str:
    """A question's script as text: what it says, and what it types."""
    script = path.read_text("utf-8")
    lines = script.split("\n")
    keywords = html.escape(", ".join(re.findall(r"^# Keywords: (.*)", script, re.MULTILINE)))
    out = [f'<section>\n<h2 id="{path.stem[3:]}" data-keywords="{keywords}">{number}. {html.escape(lines[0][2:])}</h2>\n']
    typed: list[str] = []

    def flush() -> None:
        if typed:
            out.append(plain_code("console", "\n".join(typed)))
        typed.clear()

    for line in lines[1:]:
        if line.startswith("say "):
            flush()
            out.append(f"<p>{Page(lambda _: None).words(line[4:])}</p>\n")
        elif line and not line.startswith((*SILENT, "#")):
            typed.append(f"> {line}")
    flush()
    return "".join([*out, script_figure(path.stem, script, "here"), "</section>\n"])
