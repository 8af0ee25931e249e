"""Loads the work in a student's folder that releases up to 0.4.5, or a remote desktop, have written."""

from __future__ import annotations

import contextlib
import json
import shutil
import time
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from checks import functions
from journal import DETAILS, JOURNAL, Attempt, Journal, attempts_in, continues
from kept import RECORD, read_json, write_whole
from members import PROGRAM, files_in
from notebook import PLACE, open_lab_in, read_lines
from versions import Version, Versions, stored_version

UPDATES = "record.jsonl"  # entries of the record that were not in its file yet
FREE_RUN = "last.orrery"
LARGEST_RUN = 1 << 20  # bytes
LANGUAGE = "language.json"
DESKTOP = "seat.json"
FORMAT_WITH_NUMBERS = 4
KEPT_ATTEMPTS = 16  # of one part; beyond that, a record forgets some on purpose


def back_up(file: Path) -> None:
    shutil.copy2(file, file.with_name(f"{file.name}.before-{time.time_ns()}"))


def put_attempts(record: dict[str, Any], part: str, attempts: list[Attempt]) -> None:
    for number, attempt in enumerate(attempts, 1):
        suffix = "" if number == len(attempts) else f" before {number}"
        for name in DETAILS:
            record.pop(f"{part} {name}{suffix}", None)
        record |= {f"{part} {name}{suffix}": value for name, value in attempt.items()}


def restore_overwritten(home: Path) -> None:
    """Puts back the attempts that only the journal still has, before the record's own."""
    record = read_json(home / RECORD)
    if not record or record.get("format") == FORMAT_WITH_NUMBERS or not (home / JOURNAL).is_file():
        return
    restored = dict(record)
    in_record = attempts_in(record)
    in_journal = attempts_in(Journal(home).as_record({}))
    for part in dict.fromkeys(name for name, _ in in_journal):
        kept = [one for name, one in in_record if name == part]
        logged = [one for name, one in in_journal if name == part]
        lost = [one for one in logged if not any(continues(other, one) or continues(one, other) for other in kept)]
        if lost and len(kept) < KEPT_ATTEMPTS:
            put_attempts(restored, part, lost + kept)
            restored[f"{part} tried"] = len(lost + kept)
    if restored != record:
        back_up(home / RECORD)
        write_whole(home / RECORD, json.dumps(restored, ensure_ascii=False, indent=1))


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
    restore_overwritten(home)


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
