"""Builds the lecture slides from docs/teaching/slides.md. The deck is a text page, so text.js runs the cluster beside it."""

import html
import json
import re
from pathlib import Path

from course_map import tracks
from markdown import Page, plain_code, slug
from runs import ROOT, SILENT, Runs, typed_line


def cluster_steps(script: str) -> str:
    """Lists the commands that the audience sees. Each one also plays the hidden lines up to the next."""
    lines = script.split("\n")
    shown = [at for at, line in enumerate(lines) if not line.startswith(SILENT)]
    labels = ["Start", *(f"> {lines[at]}" for at in shown)]
    steps = [typed_line(label, end) for label, end in zip(labels, [*shown, len(lines)], strict=True)]
    return f'<pre class="steps"><code>{"".join(steps)}</code></pre>\n'


def labs_of(track: str) -> str:
    items = [
        f"<li><b>{lab.number}</b> {html.escape(lab.title)} <small>{lab.needs and 'after ' + lab.needs}</small></li>\n"
        for lab in tracks().get(track, [])
    ]
    return f'<ul class="labs">\n{"".join(items)}</ul>\n'


def slide(text: str, runs: Runs) -> str:
    attributes: list[str] = []

    def code(kind: str, script: str) -> str:
        language, _, view = kind.partition(" ")
        if language != "crank":
            return plain_code(kind, script)
        name = runs.add(script)
        runs.all[name]["view"] = view or "overview"
        attributes.append(f' data-run="{name}"')
        return cluster_steps(script)

    body = Page(lambda _: None, code).blocks(text)
    if text.startswith("# "):
        body += labs_of(text[2:].partition("\n")[0])
    return f"<section{''.join(attributes)}>\n{body}</section>\n"


def contents() -> str:
    items = [
        f'<li><a href="#{slug(track)}">{html.escape(track)}</a> <small>{", ".join(str(lab.number) for lab in labs)}</small>'
        "</li>\n"
        for track, labs in tracks().items()
    ]
    return f'<section>\n<h1 id="course">Raft and etcd, step by step</h1>\n<ol>\n{"".join(items)}</ol>\n</section>\n'


def deck() -> bytes:
    runs = Runs("slide")
    _, *texts = re.split(r"^(?=##? )", (ROOT / "docs/teaching/slides.md").read_text("utf-8"), flags=re.MULTILINE)
    parts = {"BODY": contents() + "".join(slide(text, runs) for text in texts)}
    # Escaped so that no script can end the element.
    parts["RUNS"] = json.dumps(runs.all, ensure_ascii=False).replace("<", "\\u003c")
    page = Path(__file__).with_name("slides.html").read_text("utf-8")
    return re.sub(r"\{([A-Z]+)\}", lambda found: parts[found[1]], page).encode()
