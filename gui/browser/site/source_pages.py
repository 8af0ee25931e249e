"""Publishes the member's source, and the other files that pages point at, so that a reader needs no checkout.

A page is plain text until code.js has asked the core for its colors, folds and definitions.
"""

import html
import itertools
import json
import posixpath
import re

from figures import ROOT
from runs import debugger_button

POINTING_PAGES = (
    "docs/book/*.md",
    "docs/bugs/*.md",
    "docs/reference/safety-rules.md",
    "docs/explanation/simulation.md",
)
# With all that has probes (core/cmake/probes.cmake), so that each definition has a page.
ALWAYS = (
    "core/cluster/**/*", "core/base/containers/*", "core/sim/*.cc", "core/sim/client/**/*", "core/sim/external_node/node.cc"
)
# The other folders of labs have solutions.
PUBLISHED = re.compile(r"(core|labs/museum|docs/examples/book)/.*\.(h|cc|crank)")
# A script, a source file, and the functions of that file that the script runs.
RUNS = [line.split("\t") for line in (ROOT / "docs/figures/runs.tsv").read_text("utf-8").splitlines()]


def source_places() -> dict[str, str]:
    """Each file's place on the site, by its path in the repository."""
    paths = {path.relative_to(ROOT).as_posix() for pattern in ALWAYS for path in ROOT.glob(pattern)}
    for page in (page for pattern in POINTING_PAGES for page in ROOT.glob(pattern)):
        text, folder = page.read_text("utf-8"), page.parent.relative_to(ROOT).as_posix()
        paths |= set(re.findall(r"`([\w/.-]+)[:`]", text))
        paths |= {posixpath.normpath(f"{folder}/{target}") for target in re.findall(r"\]\(([^)#\s]+)", text)}
    return {path: f"source/{path}.html" for path in sorted(paths) if PUBLISHED.fullmatch(path) and (ROOT / path).is_file()}


def line_anchor(path: str, symbol: str) -> str:
    """The id of the line that defines the symbol, or else first names it, or of the line with this number. May be empty."""
    if re.fullmatch(r"L?\d+", symbol):
        return f"L{symbol.removeprefix('L')}"
    code = re.sub(r"//.*", "", (ROOT / path).read_text("utf-8"))
    name = re.escape(symbol)
    for pattern in (rf"^(\S.*)?\b{name}\b[^;{{]*\{{", rf"^.*\b{name}\b"):
        if symbol and (found := re.search(pattern, code, re.MULTILINE)):
            return "L" + str(code.count("\n", 0, found.start()) + 1)
    return ""


def source_body(path: str) -> str:
    text = (ROOT / path).read_text("utf-8")
    lines = "".join(
        f'<span id="L{number}" data-line="{number}">{html.escape(line)}\n</span>'
        for number, line in enumerate(text.splitlines(), 1)
    )
    heading = f"<h1>{posixpath.basename(path)}</h1>\n<p><code>{path}</code></p>\n"
    if path.endswith(".crank"):
        return f'{heading}<p class="try">{debugger_button(text)}</p>\n<pre class="source" tabindex=0><code>{lines}</code></pre>\n'
    runs = {name: script for script, file, *names in RUNS if file == path for name in names}
    data = f'data-path="{path}" data-runs="{html.escape(json.dumps(runs))}"'
    return f'{heading}<pre class="source" tabindex=0 {data}><code>{lines}</code></pre>\n'


def source_contents(places: dict[str, str]) -> str:
    """The list of the member's files, by folder."""
    link = '<a href="map.html#reading-order">The code map</a>'
    out = [f"<h1>Source</h1>\n<p>One etcd member. {link} says where to start.</p>\n"]
    paths = sorted((path for path in places if path.startswith("core/cluster/")), key=posixpath.split)
    for folder, files in itertools.groupby(paths, posixpath.dirname):
        links = " ".join(f'<a href="{path}.html">{posixpath.basename(path)}</a>' for path in files)
        out.append(f'<h2>{folder.removeprefix("core/cluster/")}</h2>\n<p class="files">{links}</p>\n')
    return "".join(out)


def shipped_runs() -> bytes:
    """The script that "See it run" loads."""
    scripts = {script: (ROOT / script).read_text("utf-8") for script, *_ in RUNS}
    return f"globalThis.orreryRuns = {json.dumps(scripts)};\n".encode()
