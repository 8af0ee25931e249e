"""Adds a teacher's own labs to those that the web app was built with. `orrery classroom` finds them, and names their folders."""

from __future__ import annotations

import codecs
import os
from pathlib import Path

from roster import Trouble

from places import LABS

# The same files as make_site.py packs of a built-in lab.
SERVED = ("*.crank", "*.md", "hand-out/*.*", "key/edition-*/*.*")


def name_of(folder: str) -> str:
    return folder.partition("-")[2]


def own_folders() -> list[Path]:
    return [Path(one) for one in os.environ.get("ORRERY_OWN_LABS", "").split("\n") if one]


def lab_folders() -> dict[str, Path]:
    """Returns every lab by its name. A teacher's lab replaces a built-in one of the same name."""
    found = [*sorted(LABS.glob("[0-9]*-*")), *own_folders()]
    return {name_of(one.name): one for one in found if one.is_dir()}


def read_text(file: Path) -> str:
    """Reads UTF-8, or UTF-16 with a byte-order mark. Only starter code may have other bytes, which a compiler ignores."""
    data = file.read_bytes()
    is_wide = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    try:
        text = data.decode("utf-16" if is_wide else "utf-8-sig", "strict" if file.suffix in (".crank", ".md") else "replace")
    except UnicodeDecodeError as error:
        raise Trouble(f"{file}: byte {error.start + 1} is not UTF-8; save the file as UTF-8") from None
    return text.replace("\r\n", "\n").replace("\r", "\n")


def with_own_labs(texts: dict[str, str]) -> dict[str, str]:
    """`texts` are the web app's files, by path."""
    names = {name_of(one.name) for one in own_folders()}
    out = {path: text for path, text in texts.items() if not path.startswith("labs/") or name_of(path.split("/")[1]) not in names}
    for folder in own_folders():
        files = sorted(file for kind in SERVED for file in folder.glob(kind) if file.is_file())
        out |= {f"labs/{file.relative_to(folder.parent).as_posix()}": read_text(file) for file in files}
    return out
