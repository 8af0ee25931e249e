"""Notebook: what a student's page shows: the lines of its run, and its place in the lab. The work itself is in portfolio.py.

used by: living.py
ideas:   a run is its lines, since the same lines lead to the same world; so a few kilobytes show the teacher any moment. They
         come in chapters: a lab or a cluster that was begun. A line that comes twice is taken once.
format:  gui/classroom/FORMAT.md
"""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from kept import TOO_LONG, append, encoded, read_json, write_whole
from roster import Trouble

LINES = "run.jsonl"
PLACE = "place.json"

MOST_LINES = 8 << 20  # bytes
HERE = 15  # seconds since the page has spoken last
AWAY = 3600  # seconds after which a student begins a new sitting

SHOWN = {
    "lab": str,
    "name": str,
    "number": int,
    "part": int,
    "done": list,
    "over": bool,
    "wrong": int,
    "members": list,
    "told": str,
    "stuck": str,
    "start": bool,
    "visits": bool,
}

IN_LAB = ("lab", "name", "number", "part", "done", "over", "wrong")


def read_lines(home: Path) -> list[Any]:
    """What a power cut has left half written isn't there."""
    try:
        text = (home / LINES).read_text("utf-8", "replace")
    except OSError:
        return []
    out: list[Any] = []
    # Not splitlines(), which also splits at U+2028 and U+0085 inside a value.
    for line in text.split("\n"):
        try:
            out.append(parse_json(line))
        except ValueError:
            break
    return out if out and isinstance(out[0], dict) else []


def open_lab_in(lines: list[Any]) -> dict[str, Any] | None:
    """Returns the request that opened the lab in which these lines end."""
    turns = [one for one in lines if isinstance(one, dict) and one.get("ask") == "lab" and one.get("do") in ("open", "leave")]
    return turns[-1] if turns and turns[-1]["do"] == "open" else None


class Notebook:
    def __init__(self, home: Path) -> None:
        self.home = home
        self.chapter = ""
        self.count = 0  # of its lines
        self.shown: dict[str, Any] = {}
        self.trouble = ""
        self.heard_at = 0.0
        self.chapter_heard_at = 0.0  # from the page in which the student has acted last
        self.looked_at = 0.0  # by the teacher
        self.acted_at = time.time()
        self.part_since = time.time()
        self.wrong_before = 0  # answers, when the part was begun
        self._read()

    def _read(self) -> None:
        lines = read_lines(self.home)
        if lines:
            self._mend(lines)
            self.chapter = str(lines[0].get("chapter", ""))
            self.count = len(lines) - 1
            self.acted_at = (self.home / LINES).stat().st_mtime
        place = read_json(self.home / PLACE)
        self.shown = shown_in(place.get("shown"))
        self.part_since = float(place.get("since", self.acted_at))
        self.wrong_before = int(place.get("wrong", 0))

    def _mend(self, lines: list[Any]) -> None:
        """The next line must not be added to half a one."""
        text = (self.home / LINES).read_bytes()
        if text.count(b"\n") > len(lines):
            # More than a torn last line is unreadable, so keep the original for recovery.
            (self.home / f"{LINES}.damaged-{int(time.time())}").write_bytes(text)
        if text.count(b"\n") != len(lines) or not text.endswith(b"\n"):
            write_whole(self.home / LINES, as_lines(lines))

    # -- what the teacher's page hears

    def lines_for(self, site: str, record: dict[str, Any]) -> list[Any]:
        """Presses such as "answer 2" could answer other questions in a web app with another fingerprint, so there a lab is
        opened from its record."""
        lines = read_lines(self.home)
        opened = open_lab_in(lines)
        if not opened or lines[0].get("site") == site:
            return lines
        left = max(self.shown.get("part", 0) - 1, 0)
        return [lines[0], {"ask": "lab", "do": "open", "lab": opened.get("lab"), "record": json.dumps(record), "left": left}]

    def is_here(self, now: float) -> bool:
        return now - self.heard_at < HERE

    def is_up(self) -> bool:
        return any(self.shown.values())

    # -- what it says

    def take(self, said: dict[str, Any]) -> int:
        """Gives how many lines of the chapter are here now; -1 = the teacher sees another page of the same student."""
        now = time.time()
        if now - max(self.heard_at, self.acted_at) > AWAY:
            self.part_since = self.acted_at = now
        self.heard_at = now
        have = self._take_lines(said, now)
        if have < 0:
            return have
        if said.get("chapter") == self.chapter:
            self.chapter_heard_at = now
        elif now - self.chapter_heard_at < HERE:
            return have  # a page that is only left open
        if "shown" in said:
            self._take_shown(shown_in(said["shown"]), now)
        return have

    def _take_lines(self, said: dict[str, Any], now: float) -> int:
        chapter, begin, lines = said.get("chapter"), said.get("from"), said.get("lines")
        if not isinstance(chapter, str) or not isinstance(begin, int):
            return self.count
        if not isinstance(lines, list):
            return self.count
        if chapter != self.chapter:
            if begin != 0:
                return -1
            site = {"site": said["site"]} if isinstance(said.get("site"), str) else {}
            text = as_lines([{"chapter": chapter, **site, "view": True}, *lines])
            if len(encoded(text)) > MOST_LINES:
                raise Trouble(TOO_LONG)
            write_whole(self.home / LINES, text)
            self.chapter, self.count, self.acted_at = chapter, len(lines), now
            return self.count
        new = lines[self.count - begin :] if begin <= self.count else []
        if new:
            append(self.home / LINES, as_lines(new), MOST_LINES)
            self.count += len(new)
            self.acted_at = now
        return self.count

    def _take_shown(self, shown: dict[str, Any], now: float) -> None:
        if shown.get("visits") or shown.get("start"):
            # The student has not moved on in their lab.
            shown |= {name: self.shown[name] for name in IN_LAB if name in self.shown}
        if part_of(shown) != part_of(self.shown):
            self.part_since = now
            self.wrong_before = shown.get("wrong", 0)
        is_news = {**shown, "told": "", "members": []} != {
            **self.shown,
            "told": "",
            "members": [],
        }
        self.shown = shown
        if is_news:
            place = {
                "shown": shown,
                "since": self.part_since,
                "wrong": self.wrong_before,
            }
            write_whole(self.home / PLACE, json.dumps(place))


def part_of(shown: dict[str, Any]) -> tuple[Any, Any]:
    return shown.get("lab"), shown.get("part")


def shown_in(said: Any) -> dict[str, Any]:
    """What the teacher's page knows to show, and not more of it than has room there."""
    facts = said if isinstance(said, dict) else {}
    out: dict[str, Any] = {}
    for name, kind in SHOWN.items():
        value = facts.get(name)
        if isinstance(value, kind):
            out[name] = value[:300] if isinstance(value, str) else value
    out["done"] = [bool(one) for one in out.get("done", [])[:20]]
    out["members"] = [
        {"is": str(one.get("is"))[:10], "term": one.get("term"), **cut_links(one)}
        for one in out.get("members", [])[:9]
        if isinstance(one, dict) and isinstance(one.get("term"), int)
    ]
    return out


def cut_links(member: dict[str, Any]) -> dict[str, list[int]]:
    """The members that this one cannot send to."""
    cut = member.get("cut")
    return {"cut": [no for no in range(1, 10) if no in cut]} if isinstance(cut, list) else {}


def as_lines(all_: list[Any]) -> str:
    return "".join(
        json.dumps(one, ensure_ascii=False, separators=(",", ":")) + "\n"
        for one in all_
    )
