"""Stores the versions of one student's work: lab records, code, drafts of runs, and notes of where the student was.

A version replaces only those that it was made from, so pages may send theirs in any order and any number of times. The web app
applies the same rule (gui/browser/page/versions.js).
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import re
import secrets
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from kept import append, write_whole
from roster import Trouble

WORK = "work.jsonl"
KINDS = ("record", "draft", "program", "function", "earlier", "note")
NOTE_WRITER = "latest"
FROM_FILE = "file-"  # begins the writer of a version that was read from another file
WRITER = re.compile(r"[a-z0-9-]{1,40}")
LONGEST_NAME = 200
LARGEST_VERSION = 8 << 20  # bytes
MOST_BYTES = 32 << 20
MOST_VERSIONS = 10_000
SLACK = 1 << 18  # bytes of replaced versions that the file may always hold

FULL = "The classroom server has no room for more of your work. Close the runs that you no longer need, and reload."


@dataclass(frozen=True)
class Version:
    kind: str
    name: str
    writer: str
    clock: dict[str, int]  # for each writer, the last of its versions that went into this one
    time: int
    value: Any  # None if the student has deleted the work
    done: list[bool] | None = None  # of a record: the lab's parts that the web app's core found done in it

    @property
    def key(self) -> str:
        return f"{self.kind} {self.writer}.{self.clock[self.writer]} {self.name}"

    def includes(self, other: Version) -> bool:
        return self.clock.get(other.writer, 0) >= other.clock[other.writer]

    def line(self) -> str:
        return json.dumps(self.as_json(), separators=(",", ":")) + "\n"

    def as_json(self) -> dict[str, Any]:
        return {name: value for name, value in vars(self).items() if name != "done" or value is not None}


def version_in(said: Any) -> Version:
    """Raises ValueError for anything but a version."""
    try:
        out = Version(**said)
        is_valid = (
            out.kind in KINDS
            and isinstance(out.name, str)
            and len(out.name) <= LONGEST_NAME
            and WRITER.fullmatch(out.writer)
            and out.writer in out.clock
            and isinstance(out.done, list | None)
            and all(isinstance(one, int) and one >= 0 for one in (out.time, *out.clock.values()))
        )
    except (TypeError, AttributeError):
        is_valid = False
    if not is_valid:
        raise ValueError("not a version of a student's work")
    return out


def stored_version(kind: str, name: str, value: Any, source: str = FROM_FILE) -> Version:
    """Wraps work that is in a file of its own. The writer's name comes from the value, so reading it twice adds nothing."""
    digest = hashlib.sha256(json.dumps(value).encode()).hexdigest()[:16]
    writer = NOTE_WRITER if kind == "note" else source + digest
    return Version(kind, name, writer, {writer: 1}, 0, value)


@dataclass
class Entry:
    version: Version
    size: int
    arrival: int


class Versions:
    def __init__(self, home: Path) -> None:
        self._file = home / WORK
        self._subjects: dict[tuple[str, str], list[Entry]] = {}
        self._session = secrets.token_hex(4)
        self._arrivals = 0
        self._size = self._count = 0
        text = self._file.read_text("utf-8", "replace") if self._file.is_file() else ""
        self._is_torn = bool(text) and not text.endswith("\n")
        for line in text.split("\n"):
            with contextlib.suppress(ValueError):
                self.remember(version_in(parse_json(line)))

    def _entries(self, version: Version) -> list[Entry]:
        return self._subjects.get((version.kind, version.name), [])

    def has(self, version: Version) -> bool:
        return any(one.version.includes(version) for one in self._entries(version))

    def remember(self, version: Version) -> None:
        """Adds a version without writing it."""
        if self.has(version):
            return
        self._arrivals += 1
        before = self._entries(version)
        after = [one for one in before if not version.includes(one.version)]
        after.append(Entry(version, len(version.line()), self._arrivals))
        self._subjects[version.kind, version.name] = after
        self._size += sum(one.size for one in after) - sum(one.size for one in before)
        self._count += len(after) - len(before)

    def check_room(self, version: Version) -> None:
        size = len(version.line())
        replaced = [one.size for one in self._entries(version) if version.includes(one.version)]
        is_full = self._size + size - sum(replaced) > MOST_BYTES or self._count - len(replaced) >= MOST_VERSIONS
        if is_full or size > LARGEST_VERSION:
            raise Trouble(FULL)

    def add(self, version: Version) -> None:
        """The version is on disk when this returns. Requires check_room()."""
        size = append(self._file, ("\n" if self._is_torn else "") + version.line(), 4 * MOST_BYTES)
        self._is_torn = False
        self.remember(version)
        if size > 2 * self._size + SLACK:
            write_whole(self._file, "".join(one.version.line() for one in self._in_order()))

    def _in_order(self) -> list[Entry]:
        return sorted((one for entries in self._subjects.values() for one in entries), key=lambda one: one.arrival)

    def current(self, kind: str) -> list[Version]:
        """In the order of their arrival, without deletions."""
        return [one.version for one in self._in_order() if one.version.kind == kind and one.version.value is not None]

    def of(self, kind: str, name: str) -> list[Version]:
        return [one.version for one in self._subjects.get((kind, name), []) if one.version.value is not None]

    def has_subject(self, kind: str, name: str) -> bool:
        return (kind, name) in self._subjects

    @property
    def mark(self) -> str:
        """Stands for all that has arrived so far."""
        return f"{self._session} {self._arrivals}"

    def since(self, mark: object, known: set[str]) -> list[dict[str, Any]]:
        """Returns what has arrived after the mark and has no known key. After a restart, that is everything."""
        if mark == self.mark:
            return []
        found = re.fullmatch(rf"{self._session} (\d{{1,12}})", str(mark))
        after = int(found[1]) if found else 0
        return [one.version.as_json() for one in self._in_order() if one.arrival > after and one.version.key not in known]
