"""Merges work that a browser kept during an outage into the student's lab record.

The student may have gone on at another computer meanwhile. A record's keys are numbered by attempt, so storing the late ones
as they are would replace the newer attempts.
"""

from __future__ import annotations

from typing import Any

from earlier_release import put_attempts
from journal import attempts_in, continues


def count_in(record: dict[str, Any], key: str) -> int:
    value = record.get(key)
    return value if isinstance(value, int) else 0


def merged(record: dict[str, Any], late: dict[str, Any]) -> dict[str, Any]:
    """Returns a record with the attempts of both. A late attempt replaces one that it continues, or else comes last."""
    out = {**{name: late[name] for name in ("format", "student") if name in late}, **record}
    stored, arrived = attempts_in(record), attempts_in(late)
    for part in dict.fromkeys(name for name, _ in arrived):
        before = [one for name, one in stored if name == part]
        attempts = list(before)
        for new in (one for name, one in arrived if name == part):
            if any(continues(one, new) for one in attempts):
                continue
            begun = next((i for i, one in enumerate(attempts) if continues(new, one)), len(attempts))
            attempts[begun : begun + 1] = [new]
        if attempts == before:
            continue
        put_attempts(out, part, attempts)
        out[f"{part} tried"] = max(count_in(record, f"{part} tried"), count_in(late, f"{part} tried"), len(attempts))
        out[f"{part} hints"] = max(count_in(record, f"{part} hints"), count_in(late, f"{part} hints"))
        out["format"] = max(count_in(record, "format"), count_in(late, "format"), 1)
    return out
