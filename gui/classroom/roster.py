"""Roster: a class on disk: who has which seat, and the links that lead there.

used by: classroom.py, living.py, windows.py, start.py
ideas:   a link is all that a person needs, and nobody guesses one. It is the same tomorrow, until the class is begun anew.
"""

from __future__ import annotations

import hashlib
import hmac
import json
import os
import secrets
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from bounded_json import parse_json

KEY_BYTES = 16
LONGEST_NAME = 60


class Trouble(Exception):
    """Its words are for whoever started the class, or has opened the link."""


@dataclass
class Student:
    """Seat 0 is the teacher's own."""

    seat: int
    key: str
    name: str = ""
    id: str = ""  # an e-mail address or student number, for marks
    owner: str = field(default_factory=lambda: secrets.token_hex(8))  # what browsers keep the work under; it never changes
    is_freed: bool = False  # has no seat and no link, but is still in the results

    def title(self) -> str:
        return self.name or (f"Seat {self.seat}" if self.seat else "Your teacher")

    def record_id(self) -> str:
        """Whose the record is, and whose worlds: two of one name have their own."""
        return self.id or (f"{self.title()} ({self.seat})" if self.seat else "")


def new_key() -> str:
    return secrets.token_urlsafe(KEY_BYTES)


def digest(key: str) -> bytes:
    """To look keys up by: how long that takes says nothing of the key."""
    return hashlib.sha256(key.encode("utf-8", "replace")).digest()


def is_same(one: str, other: str) -> bool:
    """Takes as long for a key that is nearly right."""
    return hmac.compare_digest(one.encode(), other.encode())


def plain_name(words: str) -> str:
    """What was typed, on one line and without what can't be seen."""
    return " ".join("".join(c if c.isprintable() else " " for c in words).split())[
        :LONGEST_NAME
    ]


def student_in(kept: dict[str, Any]) -> Student:
    """As a list has it that somebody may have edited, or another release written."""
    out = Student(int(kept["seat"]), str(kept["key"]))
    out.name = plain_name(str(kept.get("name") or ""))
    out.id = plain_name(str(kept.get("id") or ""))
    out.owner = str(kept.get("owner") or out.owner)
    out.is_freed = bool(kept.get("is_freed"))
    return out


class Roster:
    def __init__(self, folder: Path, seats: int) -> None:
        self.folder = folder
        self.seats = seats
        self.teacher = Student(0, new_key())
        self.door = new_key()  # where students come in
        self.students: list[Student] = []
        self.is_graded = False
        self.credit = "right"  # the answers that earn points, as in `orrery grade --credit`
        self._by_key: dict[bytes, Student] = {}
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if self._file().exists():
            self._read()
        self.save()

    def _file(self) -> Path:
        return self.folder / "class.json"

    def _read(self) -> None:
        try:
            kept = parse_json(self._file().read_text("utf-8-sig"))
            self.teacher = student_in(kept["teacher"])
            self.door = str(kept["door"])
            self.is_graded = bool(kept.get("graded"))
            self.credit = "any" if kept.get("credit") == "any" else "right"
            self.students = [student_in(one) for one in kept["students"]]
        except (ValueError, KeyError, TypeError) as error:
            raise Trouble(
                f"{self._file()}: this is not a valid class roster ({error}). Move it aside to start a new class"
            ) from error

    def save(self) -> None:
        """Whole or not at all, so that a full disk loses no link."""
        self._by_key = {digest(one.key): one for one in self.seated()}
        beside = self._file().with_suffix(".new")
        words = {
            "teacher": asdict(self.teacher),
            "door": self.door,
            "students": [asdict(one) for one in self.students],
            **({"graded": True} if self.is_graded else {}),
            **({"credit": self.credit} if self.credit != "right" else {}),
        }
        with open(
            beside,
            "w",
            encoding="utf-8",
            opener=lambda path, flags: os.open(path, flags, 0o600),
        ) as out:
            json.dump(words, out, indent=1)
            out.flush()
            os.fsync(out.fileno())
        beside.replace(self._file())

    def new_links(self) -> None:
        """Of the old ones none leads anywhere. Seats, names and runs stay."""
        self.door = new_key()
        for one in [self.teacher, *self.students]:
            one.key = new_key()
        self.save()

    def seated(self) -> list[Student]:
        return [one for one in self.students if not one.is_freed]

    def _check_room(self) -> None:
        if len(self.seated()) >= self.seats:
            raise Trouble(
                f"All {self.seats} seats of this class are taken. The teacher can add more: "
                f"orrery classroom --students {self.seats + 1}"
            )

    def add(self, name: str, id: str = "") -> Student:
        self._check_room()
        taken = {one.seat for one in self.students}
        seat = next(i for i in range(1, len(taken) + 2) if i not in taken)
        student = Student(seat, new_key(), plain_name(name), plain_name(id))
        self.students.append(student)
        try:
            self.save()
        except OSError:
            self.students.remove(student)
            raise
        return student

    def new_link(self, student: Student) -> None:
        student.key = new_key()
        self.save()

    def set_id(self, student: Student, id: str) -> None:
        student.id = plain_name(id)
        self.save()

    def free(self, student: Student) -> None:
        """Somebody else may join instead. The student's work stays where it is."""
        student.is_freed = True
        self.new_link(student)

    def seat_again(self, student: Student) -> None:
        if student.is_freed:
            self._check_room()
        student.is_freed = False
        self.save()

    def find(self, key: str) -> Student | None:
        return self._by_key.get(digest(key))

    def at(self, seat: int) -> Student | None:
        everyone = [self.teacher, *self.students]
        return next((one for one in everyone if one.seat == seat), None)

    def named(self, name: str) -> Student | None:
        """Whoever is called so already; nobody where no name was given."""
        wanted = plain_name(name).casefold()
        same = (one for one in self.students if one.name.casefold() == wanted)
        return next(same, None) if wanted else None

    def with_id(self, id: str) -> Student | None:
        wanted = plain_name(id).casefold()
        return next((one for one in self.students if wanted and one.id.casefold() == wanted), None)

    def home(self, student: Student) -> Path:
        """What is the student's own."""
        home = self.folder / "seats" / f"{student.seat:02}"
        home.mkdir(mode=0o700, parents=True, exist_ok=True)
        return home
