"""Keeps the labs' solutions out of the files that a graded class serves.

The web app's `texts.json.gz` holds each lab's script, which includes its solution. A graded class serves the student copies that
`orrery lab starter` writes instead.
"""

from __future__ import annotations

import gzip
import json
import re
import subprocess
import tempfile
from pathlib import Path

from own_labs import lab_folders, name_of, own_folders, read_text, with_own_labs
from roster import Trouble

TEXTS = "texts.json.gz"
SCRIPT = re.compile(r"labs/([^/]+)/scenario\.crank")
CORE = re.compile(rb'<script id="core-code"[^<]*</script>')
FOLDED_ANSWER = re.compile(rb"<details.*?</details>", re.DOTALL)
LINK_TO_WITHHELD = re.compile(rb'<a href="[./]*(source/index|slides)\.html">(Source|Slides)</a>')  # in the navigation bar
SEARCH_INDEX = "search-index.js"
# The web app in one file has its own copy of the labs, and the slides explain their bugs.
WITHHELD = ("orrery.html", "slides.html")


def student_copy(orrery: list[str], folder: str) -> dict[str, str]:
    """Returns the files of a lab that `orrery lab starter` changes, by their path in the web app."""
    with tempfile.TemporaryDirectory(prefix="orrery-starter-") as made:
        command = [*orrery, "lab", "starter", str(lab_folders()[name_of(folder)]), made]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise Trouble(
                f"--graded: cannot remove the solutions from {folder}: {done.stderr.strip()}"
            )
        return {
            f"labs/{folder}/{name}": read_text(Path(made) / name)
            for name in ("scenario.crank", "lab.md")
            if (Path(made) / name).is_file()
        }


def site_texts(site: Path) -> dict[str, str]:
    return with_own_labs(json.loads(gzip.decompress((site / TEXTS).read_bytes())))


def packed(texts: dict[str, str]) -> bytes:
    return gzip.compress(json.dumps(texts).encode(), mtime=0)


def without_answers(index: bytes) -> bytes:
    """A lab's entries in the search index keep only their headings, because their text has the folded answers too."""
    variable, _, entries = index.decode().partition(" = ")
    served = [one for one in json.loads(entries.rstrip(";\n")) if not one["url"].startswith(("source/", *WITHHELD))]
    for one in served:
        one["text"] = "" if one["url"].startswith("labs/") else one["text"]
    return f"{variable} = {json.dumps(served)};\n".encode()


def with_solutions(site: Path) -> dict[str, bytes | None]:
    """Returns the site's files that a class without grades replaces."""
    return {TEXTS: packed(site_texts(site))} if own_folders() else {}


def without_solutions(site: Path, orrery: list[str]) -> dict[str, bytes | None]:
    """Returns the site's files that must be replaced, by name. None means that the file is not served."""
    # An earlier edition often has the same solution as the current one.
    texts = {path: text for path, text in site_texts(site).items() if "/key/" not in path}
    for folder in [match[1] for path in texts if (match := SCRIPT.fullmatch(path))]:
        texts |= student_copy(orrery, folder)
    out: dict[str, bytes | None] = dict.fromkeys(WITHHELD)
    if not (site / "orrery.wasm.gz").exists() and (site / "orrery.html").exists():
        # The bundle's web app reads its core from that page, so this part of it is served.
        out["orrery.html"] = b"".join(CORE.findall((site / "orrery.html").read_bytes())[:1]) or None
    # The book links to source files, among them the functions that students write.
    out |= dict.fromkeys(page.relative_to(site).as_posix() for page in site.glob("source/**/*.html"))
    out[TEXTS] = packed(texts)
    if (site / SEARCH_INDEX).is_file():
        out[SEARCH_INDEX] = without_answers((site / SEARCH_INDEX).read_bytes())
    for page in site.rglob("*.html"):
        name = page.relative_to(site).as_posix()
        if name not in out:
            text = LINK_TO_WITHHELD.sub(b"", page.read_bytes())
            out[name] = FOLDED_ANSWER.sub(b"", text) if name.startswith("labs/") else text
    return out
