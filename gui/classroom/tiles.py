"""Tiles: what the teacher sees of each student, who may need help first.

used by: windows.py, living.py
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Protocol

from roster import Student

LONG_AT_PART = 15  # minutes
STILL = 8
WRONG = 2


class Work(Protocol):
    """A student's: a Desk with a window, or the Notebook of a page."""

    shown: dict[str, Any]
    trouble: str
    acted_at: float
    part_since: float
    wrong_before: int

    def is_up(self) -> bool: ...

    def is_here(self, now: float) -> bool: ...


def minutes(since: float, now: float) -> int:
    return max(0, int((now - since) / 60))


def has_finished(shown: dict[str, Any]) -> bool:
    """Many students do the last task and never press Finish."""
    return has_finished_parts(shown) and ("code" not in shown or has_finished_code(shown))


def has_finished_parts(shown: dict[str, Any]) -> bool:
    return bool(shown.get("over")) or all(shown.get("done") or [False])


def has_finished_code(shown: dict[str, Any]) -> bool:
    """`code` is the best score in a lab that has code to write, and empty before the first."""
    return bool(shown["code"]) and shown["code"]["points"] >= shown["code"]["of"]


def step_words(shown: dict[str, Any]) -> str:
    return "the code" if has_finished_parts(shown) else f"part {shown.get('part', 1)}"


def call_for_help(work: Work, now: float, shown: dict[str, Any] | None = None) -> str:
    """Why somebody may need help; empty = nothing speaks for it."""
    shown = shown or work.shown
    if work.trouble:
        return "crashed"
    if not shown.get("lab") or has_finished(shown) or not work.is_here(now):
        return ""
    if shown.get("visits") or shown.get("start"):
        return ""
    if shown.get("stuck"):
        return str(shown["stuck"])
    wrong = int(shown.get("wrong", 0)) - work.wrong_before
    if wrong >= WRONG:
        return "wrong twice" if wrong == WRONG else f"wrong {wrong} times"
    if minutes(work.part_since, now) >= LONG_AT_PART:
        return f"{minutes(work.part_since, now)} min at {step_words(shown)}"
    if minutes(work.acted_at, now) >= STILL:
        return f"idle for {minutes(work.acted_at, now)} min"
    return ""


def state_words(work: Work, now: float, shown: dict[str, Any] | None = None) -> str:
    shown = shown or work.shown
    if shown.get("visits") and work.is_here(now):
        return "at your state"
    if not work.is_up():
        return "not here"
    if not shown.get("lab"):
        return "no lab" if shown.get("members") else "start page"
    if has_finished(shown):
        return "done"
    if not work.is_here(now):
        return f"left at {step_words(shown)}"
    if shown.get("start"):
        return "start page"
    return f"{step_words(shown).removeprefix('the ')}, {minutes(work.part_since, now)} min"


def place_words(shown: dict[str, Any]) -> str:
    """Where somebody is; empty = at the start page, or nowhere yet."""
    if shown.get("lab") and not shown.get("start"):
        return f"lab {shown.get('number', 0)}, part {shown.get('part', 0)}"
    return "a cluster" if shown.get("members") else ""


def tile(student: Student, work: Work, now: float, shown: dict[str, Any] | None = None) -> dict[str, Any]:
    """`shown` replaces what the work itself says."""
    shown = shown or work.shown
    code = [has_finished_code(shown)] if "code" in shown else []
    return {
        "seat": student.seat,
        "name": student.name,
        "id": student.id,
        "help": call_for_help(work, now, shown),
        "words": state_words(work, now, shown),
        "lab": shown.get("lab", ""),
        "number": shown.get("number", 0),
        "part": shown.get("part", 0),
        "done": shown.get("done", []) + code,
        "code": shown.get("code"),
        "over": has_finished(shown),
        "members": shown.get("members", []),
        "told": shown.get("told", ""),
        "here": work.is_here(now),
    }


def in_order(tiles: Iterable[dict[str, Any]]) -> list[dict[str, Any]]:
    return sorted(tiles, key=lambda one: (not one["help"], one["over"], one["seat"]))
