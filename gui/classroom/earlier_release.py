"""Keeps a student's attempts whole when the class is served by another release, or with changed labs.

A chapter of `run.jsonl` holds button presses such as "Continue" and "answer 2". In another edition of the lab they would answer
other questions, and the page would store that in place of the student's attempt. The lab record names each attempt's edition
and release, so such a chapter is replaced by one that opens the record.
"""

from __future__ import annotations

import json
import shutil
import time
from pathlib import Path
from typing import Any

from journal import DETAILS, JOURNAL, Attempt, Journal, attempts_in, continues
from kept import RECORD, read_json, write_whole

KEPT_ATTEMPTS = 16  # of one part; beyond that, a record forgets some on purpose


def back_up(file: Path) -> None:
    shutil.copy2(file, file.with_name(f"{file.name}.before-{time.time_ns()}"))


def open_lab_in(lines: list[Any]) -> dict[str, Any] | None:
    """Returns the request that opened the lab in which these lines end."""
    turns = [one for one in lines if isinstance(one, dict) and one.get("ask") == "lab" and one.get("do") in ("open", "leave")]
    return turns[-1] if turns and turns[-1]["do"] == "open" else None


def reopening(lab: Any, record: dict[str, Any], part: int) -> dict[str, Any]:
    """Returns the request that opens a lab from the record alone. `part` is where the student was, from 1."""
    return {"ask": "lab", "do": "open", "lab": lab, "record": json.dumps(record, ensure_ascii=False), "left": max(part - 1, 0)}


def put_attempts(record: dict[str, Any], part: str, attempts: list[Attempt]) -> None:
    for number, attempt in enumerate(attempts, 1):
        suffix = "" if number == len(attempts) else f" before {number}"
        for name in DETAILS:
            record.pop(f"{part} {name}{suffix}", None)
        record |= {f"{part} {name}{suffix}": value for name, value in attempt.items()}


def restore_overwritten(home: Path) -> bool:
    """Puts back the attempts that only the journal still has, before the record's own. Returns whether there were any."""
    record = read_json(home / RECORD)
    if not record or not (home / JOURNAL).is_file():
        return False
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
    return restored != record
