"""Notebook: what a student's page has told: the lines of the run, the labs' record, and what is shown.

used by: living.py
ideas:   a run is its lines, since the same lines lead to the same world; so a few kilobytes bring any moment back. They
         come in chapters: a lab or a cluster that was begun. Each line is on disk before the page hears that it has
         come, and a line that comes twice is taken once, so nothing is lost when one of the two ends.
format:  gui/classroom/FORMAT.md
"""

from __future__ import annotations

import contextlib
import json
import re
import time
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from earlier_release import back_up, open_lab_in, reopening, restore_overwritten
from journal import Journal, attempts_in
from kept import RECORD, TOO_LONG, append, encoded, read_json, write_whole
from roster import Trouble
from unsent_work import merged

LINES = "run.jsonl"
FACTS = "record.jsonl"  # of the record, not yet in it
PLACE = "place.json"
FREE_RUN = "last.orrery"  # the window's name for it, too
LATE = "late.json"  # the last unsent work whose lines did not fit the chapter
LEFT = "seat.json"  # where a window was left

MOST_LINES = 8 << 20  # bytes
MOST_RUN = 1 << 20
MOST_RECORD = 8 << 20  # a semester of attempts has some hundred kilobytes
MOST_FACTS = 1 << 16
FACT = re.compile(r"[\w .-]{1,100}")
HERE = 15  # seconds since the page has spoken last
AWAY = 3600  # seconds after which a student begins a new sitting

SHOWN = {
    "lab": str,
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


class Notebook:
    def __init__(self, home: Path, is_graded: bool = False) -> None:
        self.home = home
        self._journal = Journal(home) if is_graded else None
        self._record: dict[str, Any] | None = None  # for the journal
        self.chapter = ""
        self.count = 0  # of its lines
        self.shown: dict[str, Any] = {}
        self.trouble = ""
        self.heard_at = 0.0
        self.looked_at = 0.0  # by the teacher
        self.acted_at = time.time()
        self.part_since = time.time()
        self.wrong_before = 0  # answers, when the part was begun
        self._read()

    def _read(self) -> None:
        lines = self._lines()
        if lines:
            self._mend(lines)
            self.chapter = str(lines[0].get("chapter", ""))
            self.count = len(lines) - 1
            self.acted_at = (self.home / LINES).stat().st_mtime
        place = read_json(self.home / PLACE)
        self.shown = shown_in(place.get("shown"))
        self.part_since = float(place.get("since", self.acted_at))
        self.wrong_before = int(place.get("wrong", 0))

    def _lines(self) -> list[Any]:
        """What a power cut has left half written isn't there."""
        try:
            text = (self.home / LINES).read_text("utf-8", "replace")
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

    def _mend(self, lines: list[Any]) -> None:
        """The next line must not be added to half a one."""
        text = (self.home / LINES).read_bytes()
        if text.count(b"\n") > len(lines):
            # More than a torn last line is unreadable, so keep the original for recovery.
            (self.home / f"{LINES}.damaged-{int(time.time())}").write_bytes(text)
        if text.count(b"\n") != len(lines) or not text.endswith(b"\n"):
            write_whole(self.home / LINES, as_lines(lines))

    # -- what the page hears

    def carry_over(self, site: str, student: str) -> None:
        """Makes the chapter safe to replay in the web app with this fingerprint (earlier_release.py)."""
        lines = self._lines()
        if lines and lines[0].get("site") == site:
            return
        self.settle()
        is_restored = restore_overwritten(self.home)
        self._record = None
        opened = open_lab_in(lines)
        record = {**({"student": student} if student else {}), **read_json(self.home / RECORD)}
        if not opened or not any(key.startswith(f"{opened.get('lab')} ") for key in record):
            return
        if opened is lines[-1] and "resume" not in opened and not is_restored:
            return  # nothing was pressed yet
        self._reopen(opened.get("lab"), record, site)

    def _reopen(self, lab: Any, record: dict[str, Any], site: str) -> None:
        """Replaces the chapter with one that opens the lab from the record."""
        chapter = f"{self.chapter}~"
        back_up(self.home / LINES)
        again = reopening(lab, record, self.shown.get("part", 0))
        write_whole(self.home / LINES, as_lines([{"chapter": chapter, "site": site}, again]))
        self.chapter, self.count = chapter, 1

    def kept(self) -> dict[str, Any]:
        """All that is needed to go on; also where a window was at work before."""
        self.settle()
        run = self.home / FREE_RUN
        small = run.is_file() and run.stat().st_size <= MOST_RUN
        return {
            "lines": self._lines(),
            "record": read_json(self.home / RECORD),
            "run": run.read_text("utf-8", "replace") if small else "",
            "left": str(read_json(self.home / LEFT).get("lab", "")),
            "shown": self.shown,
        }

    def is_here(self, now: float) -> bool:
        return now - self.heard_at < HERE

    def is_up(self) -> bool:
        return any(self.shown.values())

    # -- what it says

    def take(self, said: dict[str, Any]) -> int:
        """Gives how many lines of the chapter are here now; -1 = another page of the same student is at work."""
        now = time.time()
        if now - max(self.heard_at, self.acted_at) > AWAY:
            self.part_since = self.acted_at = now
        self.heard_at = now
        have = self._take_lines(said, now)
        if have < 0:
            return have
        if isinstance(said.get("record"), dict):
            self._take_record(said["record"])
        if isinstance(said.get("run"), str) and len(said["run"]) <= MOST_RUN:
            write_whole(self.home / FREE_RUN, said["run"])
        if "shown" in said:
            self._take_shown(shown_in(said["shown"]), now)
        return have

    def take_unsent(self, said: dict[str, Any], site: str) -> None:
        """Takes what a closed page had not delivered, without replacing anything that has arrived since."""
        if self._is_continued_by(said):
            self.take(said)
            return
        self.settle()
        before = read_json(self.home / RECORD)
        record = merged(before, facts_in(said.get("record")))
        if not self._has_lines_of(said):
            write_whole(self.home / LATE, json.dumps(said))
        run = said.get("run")
        if isinstance(run, str) and len(run) <= MOST_RUN and not (self.home / FREE_RUN).exists():
            write_whole(self.home / FREE_RUN, run)
        if attempts_in(record) == attempts_in(before):
            return
        text = json.dumps(record, ensure_ascii=False, indent=1)
        if len(text) > MOST_RECORD:
            raise Trouble(TOO_LONG)
        if self._journal:
            self._journal.add(record)
        (self.home / RECORD).parent.mkdir(parents=True, exist_ok=True)
        write_whole(self.home / RECORD, text)
        self._record = None
        # Replaying the chapter would store its own record over the merged one.
        if opened := open_lab_in(self._lines()):
            self._reopen(opened.get("lab"), record, site)

    def _stored_since(self, said: dict[str, Any]) -> list[Any] | None:
        """Returns the stored lines from where the message's lines begin, or None if those belong elsewhere."""
        begin = said.get("from")
        if not isinstance(begin, int) or not isinstance(said.get("lines"), list):
            return None
        if said.get("chapter") == self.chapter:
            return self._lines()[1 + begin :] if 0 <= begin <= self.count else None
        return [] if begin == 0 and said.get("after") == [self.chapter, self.count] else None

    def _is_continued_by(self, said: dict[str, Any]) -> bool:
        stored = self._stored_since(said)
        return stored is not None and said["lines"][: len(stored)] == stored

    def _has_lines_of(self, said: dict[str, Any]) -> bool:
        stored = self._stored_since(said)
        return stored is not None and stored[: len(said["lines"])] == said["lines"]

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
            text = as_lines([{"chapter": chapter, **site}, *lines])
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

    def _take_record(self, facts: dict[str, Any]) -> None:
        """A record is written as a whole, which takes ten times as long as a line: so that waits."""
        own = facts_in(facts)
        if self._journal:
            if self._record is None:
                self.settle()
                self._record = read_json(self.home / RECORD)
                self._journal.add(self._record)
            self._record |= own
            self._journal.add(self._record)
        if append(self.home / FACTS, as_lines([own]), MOST_RUN) > MOST_FACTS:
            self.settle()

    def settle(self) -> None:
        """What a grader reads is up to date."""
        new = self.home / FACTS
        if not new.is_file():
            return
        record = read_json(self.home / RECORD)
        for line in new.read_text("utf-8", "replace").split("\n"):
            with contextlib.suppress(ValueError, TypeError):
                record.update(parse_json(line))
        text = json.dumps(record, ensure_ascii=False, indent=1)
        if len(text) > MOST_RECORD:
            return  # what has no room stays where it is
        (self.home / RECORD).parent.mkdir(parents=True, exist_ok=True)
        write_whole(self.home / RECORD, text)
        new.unlink()

    def _take_shown(self, shown: dict[str, Any], now: float) -> None:
        if not shown.get("visits") and part_of(shown) != part_of(self.shown):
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


def facts_in(said: Any) -> dict[str, Any]:
    """Returns the entries that a lab record can have."""
    facts = said if isinstance(said, dict) else {}
    return {name: value for name, value in facts.items() if FACT.fullmatch(name) and isinstance(value, (str, int))}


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
