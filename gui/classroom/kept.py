"""Kept: a class's files, each whole or not there.

used by: notebook.py, checks.py, results.py, living.py
"""

from __future__ import annotations

import contextlib
import errno
import os
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from roster import Trouble

# In a student's folder.
RECORD = Path(".local/share/orrery/course.json")
FUNCTIONS = "functions.json"  # the best points of each, by lab

TOO_LONG = "This run exceeds the server's size limit. Save it, and start a new one."


def encoded(text: str) -> bytes:
    """JavaScript strings can hold half a surrogate pair, which UTF-8 cannot. It becomes the same escape as in JSON."""
    return text.encode("utf-8", "backslashreplace")


def append(file: Path, text: str, most: int) -> int:
    """Whole lines or nothing. Gives the file's size."""
    words = encoded(text)
    place = os.open(file, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
    try:
        size = os.fstat(place).st_size
        if size + len(words) > most:
            raise Trouble(TOO_LONG)
        if os.write(place, words) < len(words):
            os.ftruncate(place, size)
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        return size + len(words)
    finally:
        os.close(place)


def read_json(file: Path) -> dict[str, Any]:
    with contextlib.suppress(OSError, ValueError):
        found = parse_json(file.read_text("utf-8-sig"))
        if isinstance(found, dict):
            return found
    return {}


def write_whole(file: Path, text: str) -> None:
    """Whoever reads it finds the old one or the new one."""
    beside = file.with_name(file.name + ".new")
    beside.write_bytes(encoded(text))
    beside.replace(file)
