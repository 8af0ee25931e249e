"""Finds what can be played on a text page, and marks it there: the lines of a console, scripts by their names.

used by: pages.py    uses: markdown.py
"""

import html
import re
from dataclasses import dataclass, field
from pathlib import Path

from markdown import Page, plain_code

ROOT = Path(__file__).resolve().parents[3]
# Lines of a question's script that only prepare or check.
SILENT = ("cluster", "quietly", "expect", "mark")
SCRIPT = re.compile(r"build/bin/orrery play (\S+\.crank)")
# The claim that a script expects to be broken: another one may break before it.
BROKEN = re.compile(r'^expect .*?violations\("([^"]+)"\) (?:>|== [1-9])', re.MULTILINE)


@dataclass
class Runs:
    """The runs of one page: text.js opens them in the cluster beside it."""

    name: str
    all: dict[str, dict[str, str]] = field(default_factory=dict)
    from_start: bool = False  # console sessions open before their first step, not at their end

    def add(self, text: str, at: str = "") -> str:
        """A script, and the moment to show: a mark, "broken" and maybe which claim, or its end."""
        name = f"{self.name}-{len(self.all) + 1}"
        self.all[name] = {"text": text, "at": at}
        return name

    def of_file(self, path: str) -> str:
        text = (ROOT / path).read_text("utf-8")
        claim = BROKEN.search(text)
        return self.add(text, f"broken {claim[1]}" if claim else "broken")

    def console(self, kind: str, text: str) -> str:
        """A code block; what was typed into a console can be played line by line."""
        if script := SCRIPT.search(text):
            return f'<div class="try" data-run="{self.of_file(script[1])}">{plain_code(kind, text)}</div>\n'
        typed = [line[2:] for line in text.split("\n") if line.startswith("> ")]
        if kind != "console" or not typed:
            return plain_code(kind, text)
        begin = [] if typed[0].startswith("cluster") else ["cluster 3"]
        run = self.add("\n".join(begin + typed), "0" if self.from_start else "")
        shown, count = [], len(begin)
        for line in text.split("\n"):
            count += line.startswith("> ")
            shown.append(typed_line(line, count) if line.startswith("> ") else html.escape(line))
        return f'<div class="try" data-run="{run}"><pre><code>{chr(10).join(shown)}</code></pre></div>\n'


def typed_line(line: str, number: int) -> str:
    """`number`: of its line in the script, from 1: the moment behind it."""
    return f'<b data-line="{number}">{html.escape(line)}</b>'


def museum(page: str, runs: Runs) -> str:
    """The museum's tables: each script's row has its run, and each defect's that of a script with this defect."""
    scripts = {path.stem: path for path in sorted((ROOT / "labs/museum").rglob("*.crank"))}
    known: dict[str, str] = {}

    def run_of(name: str) -> str:
        if name not in known:
            known[name] = runs.of_file(str(scripts[name].relative_to(ROOT)))
        return known[name]

    def script_row(row: re.Match[str]) -> str:
        return f'<tr data-run="{run_of(row[1])}">{row[0][4:]}' if row[1] in scripts else row[0]

    def defect_row(row: re.Match[str]) -> str:
        broken = {name: path.read_text("utf-8") for name, path in scripts.items() if not name.endswith("-fixed")}
        shown = [name for name, text in broken.items() if row[2] in text]
        shown += [name for name in broken if name.startswith(f"{row[1]}-")]
        return f'<tr data-run="{run_of(shown[0])}">{row[0][4:]}' if shown else row[0]

    page = re.sub(r'<tr><td data-head="[Ss]cript"><code>([\w-]+)</code>', script_row, page)
    return re.sub(r'<tr><td data-head="[Cc]ard">(\w+)</td><td data-head="(?:quirk|[Bb]ug[^"]*)"><code>(\w+)</code>', defect_row, page)


def question(path: Path, number: int, runs: Runs) -> str:
    """A question's script as text: what it says, and what it types."""
    script = path.read_text("utf-8")
    lines = script.split("\n")
    run = runs.add(script, "here")
    out = [f'<section class="try" id="{path.stem[3:]}" data-run="{run}">\n<h2>{number}. {html.escape(lines[0][2:])}</h2>\n']
    typed: list[str] = []

    def flush() -> None:
        if typed:
            out.append("<pre><code>" + "\n".join(typed) + "</code></pre>\n")
        typed.clear()

    for at, line in enumerate(lines[1:], 2):
        if line.startswith("say "):
            flush()
            out.append(f"<p>{Page(lambda _: None).words(line[4:])}</p>\n")
        elif line and not line.startswith((*SILENT, "#")):
            typed.append(typed_line(f"> {line}", at))
    flush()
    return "".join([*out, "</section>\n"])
