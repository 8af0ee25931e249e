"""Results: what each student has done in the labs, as a table, and as learning platforms take it back.

used by: classroom.py
ideas:   the table and the exports hand the same files to `orrery grade`, so they show the same total. Work that has not
         changed is not graded again, and code keeps the score of its best check. Names join the table here, as text: a
         spreadsheet takes a cell that begins with an equals sign for a formula, so such a name gets a mark before it.
"""

from __future__ import annotations

import asyncio
import csv
import functools
import hashlib
import io
import json
import re
import shutil
import tempfile
from pathlib import Path
from typing import Any

from checks import LOST, best_of, function_of, written_in
from kept import FUNCTIONS, RECORD, read_json
from own_labs import lab_folders, read_text
from roster import Student, Trouble

LIKE_A_FORMULA = ("=", "+", "-", "@", "\t", "\r")
OF_LAB = re.compile(r'"([\w.-]+) \d+ lines"')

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


def all_labs() -> list[str]:
    return list(lab_folders())


@functools.cache
def lab_titles() -> dict[str, str]:
    """Each lab's heading, such as "Lab 2: Crashes and partitions", by its name."""
    return {
        name: read_text(folder / "lab.md").partition("\n")[0].removeprefix("# ")
        for name, folder in lab_folders().items()
        if (folder / "lab.md").is_file()
    }


class Work:
    """All that a student has done."""

    def __init__(
        self, student: Student, home: Path, has_checks: bool, functions: dict[str, str]
    ) -> None:
        """`functions`: the file that students write, by lab."""
        self.student = student
        self.home = home
        file = home / RECORD
        has_record = file.is_file()
        self.record = file.read_bytes() if has_record else b"{}"
        record = read_json(file)
        if student.id and ("format" in record or not record):
            # It may have been given after the work. In records of old it says whose worlds they are.
            self.record = json.dumps({**record, "student": student.id}).encode()
        self.recorded = set(OF_LAB.findall(self.record.decode("utf-8", "replace") + json.dumps([*record], ensure_ascii=False)))
        self.scores: dict[str, dict[str, int]] = (
            read_json(home / FUNCTIONS) if has_checks else {}
        )
        written = {lab for lab, name in functions.items() if (home / name).is_file()}
        self.labs = self.recorded | written | set(self.scores)
        self.is_begun = has_record or bool(self.labs)

    def code(self, lab: str) -> Path | None:
        """The best version that was checked, or else the latest. A program counts only in labs that were begun."""
        name = written_in(lab)
        if not name or lab not in self.labs:
            return None
        found = (best_of(self.home, lab), self.home / name)
        return next((one for one in found if one.exists()), None)

    def edition(self, lab: str) -> int:
        """The newest in which the student has worked; 0 = none."""
        named = re.findall(rf'"{re.escape(lab)} \d+ edition[^"]*": *(\d{{1,6}})', self.record.decode("utf-8", "replace"))
        return max(map(int, named), default=int(lab in self.recorded))

    def score(self, lab: str) -> dict[str, Any] | None:
        if lab not in self.scores:
            return None
        return {**self.scores[lab], "lost": read_json(self.home / LOST).get(lab, "")}

    def digest(self, lab: str) -> bytes:
        out = hashlib.sha256(self.record + json.dumps(self.score(lab)).encode())
        if code := self.code(lab):
            for file in sorted(code.iterdir()) if code.is_dir() else [code]:
                out.update(file.read_bytes() if file.is_file() else b"")
        return out.digest()

    def record_for(self, labs: list[str]) -> bytes:
        """The grader takes a record of other labs alone for a wrong file, but here it is a student with no points yet."""
        if not self.recorded or not (self.recorded | set(labs)) <= set(all_labs()) or self.recorded & set(labs):
            return self.record
        return json.dumps({"student": self.student.record_id()}).encode()

    def hand_in(self, lab: str, folder: Path) -> None:
        """Writes what the student would have submitted."""
        folder.mkdir(parents=True)
        (folder / RECORD.name).write_bytes(self.record_for([lab]))
        if code := self.code(lab):
            copy = shutil.copytree if code.is_dir() else shutil.copy
            copy(code, folder / written_in(lab))


def what_counts(lab: str, works: list[Work]) -> str:
    """Decided for the whole class, because the grader may see only the students whose work has changed."""
    if not any(one.code(lab) or one.score(lab) for one in works):
        return "record"
    has_record = function_of(lab) or any(lab in one.recorded for one in works)
    return "both" if has_record else "code"


def named_by_title(works: list[Work]) -> dict[str, Work]:
    """By folder name. The grader would take a name with underscores for a platform's."""
    out: dict[str, Work] = {}
    for one in works:
        name = re.sub(r"[/_]", " ", one.student.title()).lstrip(".")
        is_odd = not name or re.search(r"\.\w{2,3}$", name)
        if is_odd or name in out:
            name = f"{name} ({one.student.seat})"
        out[name] = one
    return out


def section(told: str, heading: str) -> str:
    return told.partition(f"\n{heading}:\n")[2].partition("\n\n")[0].strip()


class Results:
    def __init__(self, orrery: list[str], has_checks: bool = True, credit: str = "right") -> None:
        """`orrery`: the program, as it is called. `has_checks`: functions are tried by the class, and nobody else writes
        files into a student's folder. `credit`: the answers that earn points."""
        self.orrery = orrery
        self._credit = [] if credit == "right" else ["--credit", credit]
        self._has_checks = has_checks
        self._graded: dict[tuple[str, int], tuple[bytes, list[str]]] = {}
        self._heads: dict[tuple[str, str], list[str]] = {}
        self._one_at_a_time = asyncio.Lock()

    def _works(self, students: list[tuple[Student, Path]]) -> list[Work]:
        """The students who have begun a lab or have a name. One who has done nothing gets a row without points."""
        functions = {lab: name for lab in all_labs() if (name := function_of(lab))}
        all_ = [Work(*one, self._has_checks, functions) for one in students]
        return [one for one in all_ if one.is_begun or one.student.name]

    async def table(self, lab: str, students: list[tuple[Student, Path]]) -> Table:
        """The first row names the columns. `lab`: empty = all that were begun."""
        works = self._works(students)
        if not works:
            return []
        async with self._one_at_a_time:
            return await (self._of_lab(lab, works) if lab else self._of_all(works))

    async def _of_lab(self, lab: str, works: list[Work]) -> Table:
        count = what_counts(lab, works)
        rows = await self._rows(lab, count, works)
        head = ["seat", "name", *self._heads[lab, count]]
        out = [head]
        for one in works:
            seat = one.student.seat
            row = [str(seat), one.student.name, *rows.get(seat, [])]
            out.append(row + [""] * (len(head) - len(row)))
        return out

    async def _of_all(self, works: list[Work]) -> Table:
        """Of each lab the points, and what there is to have of them."""
        out = [["seat", "name"]]
        out += [[str(one.student.seat), one.student.name] for one in works]
        for lab in all_labs():
            begun = [one for one in works if lab in one.labs]
            if not begun:
                continue
            rows = await self._rows(lab, what_counts(lab, works), begun)
            most = max((int(row[1]) for row in rows.values()), default=0)
            out[0].append(f"{lab} (of {most})")
            for row, one in zip(out[1:], works, strict=True):
                points, total, *_ = rows.get(one.student.seat, ["", "0"])
                row.append(points if int(total) in (0, most) else f"{points} of {total}")
        return out

    async def _rows(
        self, lab: str, count: str, works: list[Work]
    ) -> dict[int, list[str]]:
        """By seat: points, of, trouble, and all that the grader says of each part."""
        digests = {one.student.seat: count.encode() + one.digest(lab) for one in works}
        new = {
            f"{one.student.seat:03}": one
            for one in works
            if self._graded.get((lab, one.student.seat), (b"",))[0]
            != digests[one.student.seat]
        }
        if new and any(lab not in one.labs for one in works):
            # Those who have not begun get the total of the newest edition that the others took.
            newest = max(works, key=lambda one: one.edition(lab))
            new |= {f"{one.student.seat:03}": one for one in works if one is newest or lab not in one.labs}
        if new:
            with tempfile.TemporaryDirectory(prefix="orrery-results-") as made:
                table = Path(made) / "table"
                await self._ask(lab, count, new, "--csv", table)
                head, *rows = csv.reader(io.StringIO(table.read_text("utf-8-sig")))
            # A table of ungraded rows alone has no columns for the parts.
            known = self._heads.get((lab, count), [])
            self._heads[lab, count] = max(known, head[2:], key=len)
            for row in rows:
                seat = int(re.split(r"\D", row[0])[0])
                self._graded[lab, seat] = (digests[seat], row[2:])
        return {
            seat: self._graded[lab, seat][1]
            for seat in digests
            if (lab, seat) in self._graded
        }

    async def _ask(
        self, lab: str, count: str, works: dict[str, Work], what: str, to: Path
    ) -> str:
        """Grades the works under these names. Gives what the grader tells."""
        with tempfile.TemporaryDirectory(prefix="orrery-class-") as made:
            hand_ins, scores = Path(made) / "class", Path(made) / "scores.json"
            hand_ins.mkdir()
            for name, one in works.items():
                one.hand_in(lab, hand_ins / name)
            known = {name: one.score(lab) for name, one in works.items()}
            scores.write_text(json.dumps({k: v for k, v in known.items() if v}))
            grading = await asyncio.create_subprocess_exec(
                *[*self.orrery, "grade", "--class", str(hand_ins), what, str(to)],
                *self._credit,
                *["--count", count, "--code-scores", str(scores), "--", lab],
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
        """Starts with a byte-order mark, without which Excel does not read UTF-8."""
        table = await self.table(lab, students)
        ids = {str(one.seat): one.id for one, _ in students}
        if any(ids.values()):
            table = [[*row, ids.get(row[0], "id")] for row in table]
        out = io.StringIO()
        csv.writer(out).writerows([as_text(cell) for cell in row] for row in table)
        return "\ufeff" + out.getvalue()

    async def hand_back(
        self, way: str, lab: str, students: list[tuple[Student, Path]], to: Path
    ) -> dict[str, str]:
        """Writes a report, or a file for a platform, one of BACK. Gives who isn't in it and who may not be matched."""
        works = self._works(students)
        count = what_counts(lab, works)
        async with self._one_at_a_time:
            told = await self._ask(lab, count, named_by_title(works), f"--{way}", to)
        return {
            "left_out": section(told, f"Not in {to}"),
            "warnings": section(told, f"Check before importing {to}"),
        }
