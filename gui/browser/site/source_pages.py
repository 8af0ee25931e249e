"""Publishes the source files and scripts that the tour and the bugs' pages point at, so that a reader needs no checkout."""

import html
import posixpath
import re

from figures import ROOT
from runs import debugger_button

POINTING_PAGES = ("docs/tour/*.md", "docs/bugs/*.md", "docs/safety-rules.md")
# The other folders of labs have solutions.
PUBLISHED = re.compile(r"(core|labs/museum)/.*\.(h|cc|crank)")


def source_places() -> dict[str, str]:
    """Each file's place on the site, by its path in the repository."""
    paths: set[str] = set()
    for page in (page for pattern in POINTING_PAGES for page in ROOT.glob(pattern)):
        text, folder = page.read_text("utf-8"), page.parent.relative_to(ROOT).as_posix()
        paths |= set(re.findall(r"`([\w/.-]+)[:`]", text))
        paths |= {posixpath.normpath(f"{folder}/{target}") for target in re.findall(r"\]\(([^)#\s]+)", text)}
    return {path: f"source/{path}.html" for path in sorted(paths) if PUBLISHED.fullmatch(path) and (ROOT / path).is_file()}


def line_anchor(path: str, symbol: str) -> str:
    """The id of the first line of code that names the symbol, or of the line with this number. Empty if there is none."""
    if re.fullmatch(r"L?\d+", symbol):
        return f"L{symbol.removeprefix('L')}"
    lines = (ROOT / path).read_text("utf-8").splitlines()
    word = re.compile(rf"\b{re.escape(symbol)}\b")
    return next((f"L{number}" for number, line in enumerate(lines, 1) if symbol and word.search(line.partition("//")[0])), "")


def source_body(path: str) -> str:
    text = (ROOT / path).read_text("utf-8")
    lines = "".join(f'<span id="L{number}">{html.escape(line)}\n</span>' for number, line in enumerate(text.splitlines(), 1))
    button = f'<p class="try">{debugger_button(text)}</p>\n' if path.endswith(".crank") else ""
    heading = f"<h1>{posixpath.basename(path)}</h1>\n<p><code>{path}</code></p>\n"
    return f'{heading}{button}<pre class="source"><code>{lines}</code></pre>\n'
