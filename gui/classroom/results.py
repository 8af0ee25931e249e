"""Results: what each student has done in the labs, as a table, and as learning platforms take it back.

used by: classroom.py
ideas:   `orrery grade` says what it was worth; whose record hasn't changed since isn't asked about again. Functions were
         tried when they were written: their best points stand beside the student's record. Names join the table here,
         as text: a spreadsheet takes a cell that begins with an equals sign for a formula, so such a name gets a mark
         before it.
"""

from __future__ import annotations

import asyncio
import csv
import hashlib
import io
import json
import re
import shutil
import tempfile
from pathlib import Path

from checks import best_of, written_in
from kept import FUNCTIONS, RECORD, read_json
from places import LABS
from roster import Student, Trouble

LIKE_A_FORMULA = ("=", "+", "-", "@", "\t", "\r")
OF_LAB = re.compile(r'"([a-z0-9-]+) \d+ lines"')

# What the grader writes, and the file's name.
BACK = {
    "html": "report.html",
    "moodle": "moodle.csv",
    "canvas": "canvas.csv",
    "feedback": "feedback.zip",
}

Table = list[list[str]]


def as_text(cell: str) -> str:
    return "'" + cell if cell.startswith(LIKE_A_FORMULA) else cell


def labs_in_order(names: set[str]) -> list[str]:
    """Only those that there are: what stands in a record a student may have written."""
    known = sorted(one.name for one in LABS.glob("[0-9]*-*") if one.is_dir())
    return [one.partition("-")[2] for one in known if one.partition("-")[2] in names]


class Work:
    """All that a student has done."""

    def __init__(self, student: Student, home: Path, has_checks: bool) -> None:
        self.student = student
        self.home = home
        file = home / RECORD
        has_record = file.is_file()
        self.record = file.read_bytes() if has_record else b"{}"
        self.functions: dict[str, dict[str, int]] = (
            read_json(home / FUNCTIONS) if has_checks else {}
        )
        self.is_begun = has_record or bool(self.functions)

    def labs(self) -> set[str]:
        return {
            *OF_LAB.findall(self.record.decode("utf-8", "replace")),
            *self.functions,
        }

    def function_cells(self, lab: str) -> list[str]:
        best = self.functions.get(lab)
        return [str(best["points"]), str(best["of"])] if best else ["", ""]


class Results:
    def __init__(self, orrery: list[str], has_checks: bool = True) -> None:
        """`orrery`: the program, as it is called. `has_checks`: functions are tried by the class, and nobody else writes
        files into a student's folder."""
        self._orrery = orrery
        self._has_checks = has_checks
        self._graded: dict[tuple[str, int], tuple[bytes, list[str]]] = {}
        self._heads: dict[str, list[str]] = {}
        self._one_at_a_time = asyncio.Lock()

    def _works(self, students: list[tuple[Student, Path]]) -> list[Work]:
        """Whoever has begun something."""
        all_ = [Work(student, home, self._has_checks) for student, home in students]
        return [one for one in all_ if one.is_begun]

    async def table(self, lab: str, students: list[tuple[Student, Path]]) -> Table:
        """The first row names the columns. Who has done nothing yet isn't in it. `lab`: empty = all that were begun."""
        works = self._works(students)
        if not works:
            return []
        async with self._one_at_a_time:
            return await (self._of_lab(lab, works) if lab else self._of_all(works))

    async def _of_lab(self, lab: str, works: list[Work]) -> Table:
        rows = await self._rows(lab, works)
        function = written_in(lab)
        head = ["seat", "name", *self._heads[lab]]
        out = [[*head, function, "of"] if function else head]
        for one in works:
            seat = one.student.seat
            row = [str(seat), one.student.name, *rows.get(seat, [])]
            row += [""] * (len(head) - len(row))
            out.append(row + (one.function_cells(lab) if function else []))
        return out

    async def _of_all(self, works: list[Work]) -> Table:
        """Of each lab the points, and what there is to have of them."""
        out = [["seat", "name"]]
        out += [[str(one.student.seat), one.student.name] for one in works]
        for lab in labs_in_order(set().union(*(one.labs() for one in works))):
            rows = await self._rows(lab, [one for one in works if lab in one.labs()])
            most = next((row[1] for row in rows.values() if row[1] != "0"), "0")
            out[0].append(f"{lab} (of {most})")
            for row, one in zip(out[1:], works, strict=True):
                row.append(rows.get(one.student.seat, [""])[0])
            tried = [cells for one in works if (cells := one.function_cells(lab))[0]]
            if tried:
                out[0].append(f"{written_in(lab)}, of {tried[0][1]}")
                for row, one in zip(out[1:], works, strict=True):
                    row.append(one.function_cells(lab)[0])
        return out

    async def _rows(self, lab: str, works: list[Work]) -> dict[int, list[str]]:
        """By seat: points, of, trouble, and all that the grader says of each part."""
        digests = {
            one.student.seat: hashlib.sha256(one.record).digest() for one in works
        }
        new = {
            one.student.seat: one.record
            for one in works
            if self._graded.get((lab, one.student.seat), (b"",))[0]
            != digests[one.student.seat]
        }
        if new:
            rows = await self._grade(lab, new)
            self._heads[lab] = rows[0][2:]
            for row in rows[1:]:
                seat = int(row[0]) if row[0].isdigit() else 0
                self._graded[lab, seat] = (digests[seat], row[2:])
        return {
            seat: self._graded[lab, seat][1]
            for seat in digests
            if (lab, seat) in self._graded
        }

    async def _grade(self, lab: str, records: dict[int, bytes]) -> Table:
        with tempfile.TemporaryDirectory(prefix="orrery-results-") as made:
            for seat, record in records.items():
                (Path(made) / f"{seat:03}.json").write_bytes(record)
            table = Path(made) / "table"
            await self._ask(made, "--csv", table, lab)
            return list(csv.reader(io.StringIO(table.read_text("utf-8"))))

    async def _ask(self, hand_ins: str, what: str, to: Path, lab: str) -> str:
        """Gives what the grader tells."""
        grading = await asyncio.create_subprocess_exec(
            *[*self._orrery, "grade", "--class", hand_ins, what, str(to)],
            "--",
            lab,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.PIPE,
        )
        told, complaint = await grading.communicate()
        if not to.is_file():
            raise Trouble(
                complaint.decode("utf-8", "replace").strip()
                or "The results could not be generated."
            )
        return told.decode("utf-8", "replace")

    async def csv(self, lab: str, students: list[tuple[Student, Path]]) -> str:
        out = io.StringIO()
        csv.writer(out).writerows(
            [as_text(cell) for cell in row] for row in await self.table(lab, students)
        )
        return out.getvalue()

    async def hand_back(
        self, way: str, lab: str, students: list[tuple[Student, Path]], to: Path
    ) -> str:
        """Writes a report, or a file for a platform, one of BACK. Gives who isn't in it, and why."""
        with tempfile.TemporaryDirectory(prefix="orrery-back-") as made:
            for one in self._works(students):
                hand_in(one, lab, Path(made))
            async with self._one_at_a_time:
                told = await self._ask(made, f"--{way}", to, lab)
        return told.partition(f"\nNot in {to}:\n")[2].strip()


def hand_in(work: Work, lab: str, to: Path) -> None:
    """What the student would have handed in, under the student's name."""
    student = work.student
    name = re.sub(r"[/_]", " ", student.title()).lstrip(".")
    folder = to / (name or str(student.seat))
    if folder.exists():
        folder = to / f"{folder.name} ({student.seat})"
    folder.mkdir()
    record = read_json(work.home / RECORD)
    if student.id and "format" in record:
        # It may have been given after the work. In records of old it says whose worlds they are.
        words = json.dumps({**record, "student": student.id}).encode()
    else:
        words = work.record
    (folder / RECORD.name).write_bytes(words)
    name = written_in(lab)
    if not name:
        return
    last, best = work.home / name, best_of(work.home, lab)
    if last.is_dir():
        shutil.copytree(best if best.is_dir() else last, folder, dirs_exist_ok=True)
        return
    for one in (last, best):
        if one.is_file():
            shutil.copy(one, folder)
