"""Loads the work in a student's folder that an earlier release, or a remote desktop, has written."""

from __future__ import annotations

import contextlib
import json
import time
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from checks import functions
from journal import Record, entries_in
from kept import RECORD, read_json, write_whole
from members import PROGRAM, files_in
from notebook import PLACE, open_lab_in, read_lines
from versions import Version, Versions, stored_version

UPDATES = "record.jsonl"  # entries of the record that were not in its file yet
FREE_RUN = "last.orrery"
LARGEST_RUN = 1 << 20  # bytes
LANGUAGE = "language.json"
DESKTOP = "seat.json"
ATTEMPT_KEYS = ("worlds", "release", "checksum", "end", "reached", "edition")  # that an earlier journal has


def earlier_journal(home: Path) -> Record:
    """Returns the record that an earlier release graded from. Its entries each add lines to the attempt at a position."""
    parts: dict[str, list[dict[str, Any]]] = {}
    for _, entry in entries_in(home):
        with contextlib.suppress(KeyError, TypeError, IndexError):
            attempts = parts.setdefault(entry["part"], [])
            if entry["attempt"] == len(attempts) + 1:
                attempts.append({"lines": ""})
            lines = attempts[entry["attempt"] - 1]["lines"] + entry["lines"]
            attempts[entry["attempt"] - 1] = {name: entry[name] for name in ATTEMPT_KEYS if name in entry} | {"lines": lines}
    return {
        f"{part} {key}{'' if position == len(attempts) else f' before {position}'}": value
        for part, attempts in parts.items()
        for position, attempt in enumerate(attempts, 1)
        for key, value in attempt.items()
    }


def mend_record(home: Path) -> None:
    """Completes the record's file. One that is no record is put aside."""
    file = home / RECORD
    if file.is_file() and not read_json(file) and file.read_bytes().strip() != b"{}":
        file.rename(file.with_name(f"{file.name}.damaged-{time.time_ns()}"))
    if (home / UPDATES).is_file():
        record = read_json(file)
        for line in (home / UPDATES).read_text("utf-8", "replace").split("\n"):
            with contextlib.suppress(ValueError, TypeError):
                record.update(parse_json(line))
        file.parent.mkdir(parents=True, exist_ok=True)
        write_whole(file, json.dumps(record, ensure_ascii=False, indent=1))
        (home / UPDATES).unlink()


def earlier_code(home: Path, versions: Versions) -> list[Version]:
    """Once code has versions, its file is made from them."""
    out = [
        stored_version("function", lab, {"file": name, "code": (home / name).read_text("utf-8", "replace")})
        for lab, name in functions().items()
        if (home / name).is_file() and not versions.has_subject("function", lab)
    ]
    if (files := files_in(home / PROGRAM)) and not versions.current("program"):
        language = str(read_json(home / LANGUAGE).get("language") or "python")
        out += [stored_version("program", language, files), stored_version("note", "language", language)]
    return out


def earlier_chapter(home: Path) -> list[Version]:
    """A run outside a lab existed only as its chapter. In a lab, the record has the work and the chapter only the place."""
    head, *lines = read_lines(home) or [{}]
    if not lines or head.get("view"):
        return []
    shown: Any = read_json(home / PLACE).get("shown", {})
    if opened := open_lab_in(lines):
        lab = str(opened.get("lab"))
        place = {"lab": lab}
        out = [stored_version("note", "last", lab), stored_version("note", f"left {lab}", max(shown.get("part", 0) - 1, 0))]
    else:
        place = {"draft": f"chapter-{head.get('chapter')}"}
        out = [stored_version("draft", place["draft"], {"name": "Your cluster", "lines": lines})]
    return out if shown.get("start") else [*out, stored_version("note", "open", place)]


def earlier_versions(home: Path, versions: Versions) -> list[Version]:
    out = earlier_code(home, versions) + earlier_chapter(home)
    run = home / FREE_RUN
    if run.is_file() and run.stat().st_size <= LARGEST_RUN:
        out.append(stored_version("draft", "last", {"name": "Your cluster", "text": run.read_text("utf-8", "replace")}))
    if lab := str(read_json(home / DESKTOP).get("lab", "")):
        out.append(stored_version("note", "last", Path(lab).name.partition("-")[2]))
    return out
