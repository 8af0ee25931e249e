"""The server's own append-only log of every lab record that a student's pages have sent in a graded class.

A page could replace its record with one that lacks an attempt. The journal only grows, and all of its records are combined for
grading. It knows nothing of attempts: an entry says which keys have changed. The format is in gui/classroom/FORMAT.md.
"""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from kept import append

JOURNAL = "journal.jsonl"
MOST_BYTES = 32 << 20

Record = dict[str, Any]


def journal_size(home: Path) -> int:
    return (home / JOURNAL).stat().st_size if (home / JOURNAL).is_file() else 0


def entries_in(home: Path) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yields each readable entry, with the offset at which its line ends."""
    end = 0
    for line in (home / JOURNAL).read_bytes().splitlines(keepends=True) if journal_size(home) else []:
        end += len(line)
        try:
            entry = parse_json(line)
        except ValueError:
            continue
        if isinstance(entry, dict):
            yield end, entry


def records_in(home: Path) -> Iterator[tuple[int, str, Record]]:
    """Yields each record as it was sent, after its entry's end and its lab."""
    latest: dict[str, Record] = {}
    for end, entry in entries_in(home):
        with contextlib.suppress(KeyError, TypeError, AttributeError):
            before = latest.get(entry["lab"], {})
            record = {key: value for key, value in before.items() if key not in entry["removed"]} | entry["set"]
            record |= {key: before[key] + more for key, more in entry["extended"].items()}
            latest[entry["lab"]] = record
            yield end, entry["lab"], record


def difference(before: Record, after: Record) -> dict[str, Any]:
    changed = {key: value for key, value in after.items() if key not in before or before[key] != value}
    extended = {
        key: value.removeprefix(before[key])
        for key, value in changed.items()
        if isinstance(value, str) and isinstance(before.get(key), str) and value.startswith(before[key])
    }
    return {
        "set": {key: value for key, value in changed.items() if key not in extended},
        "extended": extended,
        "removed": [key for key in before if key not in after],
    }


class Journal:
    def __init__(self, home: Path) -> None:
        self._file = home / JOURNAL
        self._latest = {lab: record for _, lab, record in records_in(home)}
        self._is_torn = journal_size(home) > 0 and not self._file.read_bytes().endswith(b"\n")

    def add(self, lab: str, record: Record) -> None:
        """Appends the record, with the server's time."""
        if self._latest.get(lab) == record:
            return
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        entry = {"at": now, "lab": lab, **difference(self._latest.get(lab, {}), record)}
        append(self._file, ("\n" if self._is_torn else "") + json.dumps(entry) + "\n", MOST_BYTES)
        self._latest[lab] = record
        self._is_torn = False
