"""Members: programs that students write as members of a cluster, in a language of their own (labs 21 to 28).

used by: checks.py
ideas:   a student has one program for all eight labs: a folder with a file `start`, as `orrery grade LAB FOLDER` takes
         it. Only languages that this computer has are offered.
"""

from __future__ import annotations

import functools
import re
import shlex
import shutil
from pathlib import Path
from typing import Any

from kept import write_whole
from places import LABS
from roster import Trouble

PROGRAM = "program"  # the folder
HAND_OUT = LABS / "21-it-answers" / "hand-out"
MOST_FILES = 30
MOST_BYTES = 500_000
NAME = re.compile(r"\w[\w.-]{0,59}")
GRADES_PROGRAM = re.compile(r"orrery grade \S+ -- ")


@functools.lru_cache(maxsize=256)
def is_for_members(lab: str) -> bool:
    """Whether the lab's text asks for a program: it shows the command that grades one."""
    texts = LABS.glob(f"[0-9]*-{lab}/lab.md")
    return any(GRADES_PROGRAM.search(one.read_text("utf-8")) for one in texts)


def files_in(folder: Path) -> dict[str, str]:
    found = sorted(one for one in folder.glob("*") if one.is_file())
    return {one.name: one.read_text("utf-8", "replace") for one in found}


def has_tools(files: dict[str, str]) -> bool:
    words = [shlex.split(line)[0] for line in files.get("start", "").splitlines()]
    return all(one.startswith("./") or shutil.which(one) for one in words)


@functools.cache
def languages() -> dict[str, dict[str, str]]:
    """By name: the smallest member, as it's handed out."""
    all_ = {one.name: files_in(one) for one in sorted(HAND_OUT.glob("*/"))}
    return {name: files for name, files in all_.items() if has_tools(files)}


def write_files(folder: Path, files: dict[str, str]) -> None:
    """These, and no others."""
    folder.mkdir(mode=0o700, exist_ok=True)
    for old in folder.iterdir():
        if old.name not in files:
            old.unlink()
    for name, text in files.items():
        write_whole(folder / name, text)


def vetted(files: Any) -> dict[str, str]:
    if not isinstance(files, dict) or not isinstance(files.get("start"), str):
        raise Trouble("A program needs a file `start`, whose last line is the command that starts one cluster member.")
    if (
        len(files) > MOST_FILES
        or sum(len(str(one)) for one in files.values()) > MOST_BYTES
    ):
        raise Trouble(
            f"A program can have at most {MOST_FILES} files and half a million characters."
        )
    for name, text in files.items():
        if not NAME.fullmatch(name) or not isinstance(text, str):
            raise Trouble(
                f"{name[:60]}: a file name may contain only letters, digits, dots and dashes."
            )
    return files
