"""The server's own append-only record of a student's attempts in a graded class.

A student's page sends its lab record as keys and values, and could overwrite any of them. The journal only grows: lines that
extend an attempt are added to it, and anything else starts another attempt. The format is in gui/classroom/FORMAT.md.
"""

from __future__ import annotations

import contextlib
import json
import re
import time
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from kept import append

JOURNAL = "journal.jsonl"
MOST_BYTES = 32 << 20
LINES_KEY = re.compile(r"(.+ \d+) lines( before (\d{1,6}))?")
DETAILS = ("worlds", "release", "checksum", "end", "reached", "edition")

Attempt = dict[str, Any]


def attempts_in(record: dict[str, Any]) -> list[tuple[str, Attempt]]:
    """Returns each attempt with its lab and part ("voting 2"), oldest first."""
    found = []
    for key, lines in record.items():
        match = LINES_KEY.fullmatch(key)
        if not match or not isinstance(lines, str) or not lines:
            continue
        part, suffix = match[1], match[2] or ""
        keys = {name: f"{part} {name}{suffix}" for name in DETAILS}
        details = {name: record[one] for name, one in keys.items() if one in record}
        found.append((int(match[3] or 1 << 30), part, {**details, "lines": lines}))
    return [(part, one) for _, part, one in sorted(found, key=lambda one: one[0])]


def continues(later: Attempt, earlier: Attempt) -> bool:
    facts = ("worlds", "release", "edition")
    same_lab = all(later.get(one) == earlier.get(one) for one in facts)
    return same_lab and later["lines"].startswith(earlier["lines"])


class Journal:
    def __init__(self, home: Path) -> None:
        self._file = home / JOURNAL
        self._parts: dict[str, list[Attempt]] = {}
        self._is_torn = False
        self._read()

    def _read(self) -> None:
        self._parts = {}
        text = self._file.read_text("utf-8", "replace") if self._file.is_file() else ""
        self._is_torn = bool(text) and not text.endswith("\n")
        for line in text.split("\n"):
            with contextlib.suppress(ValueError, KeyError, TypeError, IndexError):
                self._apply(parse_json(line))

    def _apply(self, entry: dict[str, Any]) -> None:
        attempts = self._parts.setdefault(entry["part"], [])
        if entry["attempt"] == len(attempts) + 1:
            attempts.append({"lines": ""})
        before = attempts[entry["attempt"] - 1]["lines"]
        details = {name: entry[name] for name in DETAILS if name in entry}
        attempts[entry["attempt"] - 1] = {**details, "lines": before + entry["lines"]}

    def _entry_for(self, part: str, attempt: Attempt) -> dict[str, Any] | None:
        """Returns what the journal lacks of the attempt."""
        known = self._parts.get(part, [])
        if any(continues(one, attempt) for one in known):
            return None
        for number, one in enumerate(known, 1):
            if continues(attempt, one):
                added = attempt["lines"][len(one["lines"]) :]
                return {"part": part, "attempt": number, **attempt, "lines": added}
        return {"part": part, "attempt": len(known) + 1, **attempt}

    def _absorb(self, record: dict[str, Any]) -> list[dict[str, Any]]:
        entries = []
        for part, attempt in attempts_in(record):
            if entry := self._entry_for(part, attempt):
                self._apply(entry)
                entries.append(entry)
        return entries

    def add(self, record: dict[str, Any]) -> None:
        """Appends what is new in the student's whole record, with the server's time."""
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        text = "".join(
            json.dumps({"at": now, **one}) + "\n" for one in self._absorb(record)
        )
        if not text:
            return
        try:
            append(self._file, ("\n" if self._is_torn else "") + text, MOST_BYTES)
        except Exception:
            self._read()  # so that the page's next try is written
            raise
        self._is_torn = False

    def as_record(self, latest: dict[str, Any]) -> dict[str, Any]:
        """Returns a lab record with every attempt of the journal and of `latest`, the page's own record."""
        self._absorb(latest)
        out: dict[str, Any] = {name: latest[name] for name in ("format", "student") if name in latest}
        for part, attempts in self._parts.items():
            out[f"{part} tried"] = len(attempts)
            out[f"{part} hints"] = sum(
                one["lines"].split("\n").count("show me") for one in attempts
            )
            for number, attempt in enumerate(attempts, 1):
                suffix = "" if number == len(attempts) else f" before {number}"
                out |= {f"{part} {key}{suffix}": one for key, one in attempt.items()}
        return out
