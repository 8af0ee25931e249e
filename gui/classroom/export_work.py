"""Turns a classroom's folder into one submission folder per student, for `orrery grade --class`.

usage: export_work.py ORRERY CLASS_FOLDER OUTPUT_FOLDER LAB...

The work is selected as for Results on the teacher's page. The class's folder is only read, so its server may be running.
The submissions are in OUTPUT_FOLDER/students. A Raft program differs from lab to lab, so those are in programs/STUDENT/LAB.
"""

from __future__ import annotations

import asyncio
import shutil
import sys
import tempfile
from pathlib import Path

from bounded_json import parse_json
from checks import Checks, function_of, written_in
from kept import RECORD
from portfolio import Portfolio
from results import Work, named_by_title
from roster import Student, Trouble, student_in


def read_roster(file: Path) -> list[Student]:
    try:
        roster = parse_json(file.read_text("utf-8-sig"))
        return [student_in(one) for one in roster["students"]]
    except (ValueError, KeyError, TypeError) as error:
        sys.exit(f"{file}: this is not a valid class roster ({error})")


def special_files(folder: str, names: list[str]) -> list[str]:
    """A desktop's home may hold sockets, and links to files that are not the student's."""
    paths = [Path(folder, name) for name in names]
    return [
        one.name
        for one in paths
        if one.is_symlink() or not (one.is_file() or one.is_dir())
    ]


def settled_copy(orrery: str, student: Student, home: Path, scratch: Path, labs: list[str]) -> Path:
    """Copies a student's folder, and brings the copy's record and code up to date."""
    copy = scratch / home.name
    if home.is_dir():
        shutil.copytree(home, copy, ignore=special_files)
        portfolio = Portfolio(copy)
        portfolio.settle(portfolio.unsettled(), [orrery], student)
        for lab in labs:
            asyncio.run(Checks([orrery]).count(copy, lab, portfolio.code_for(lab)))
    return copy


def write_submission(work: Work, labs: list[str], output: Path, name: str) -> None:
    folder = output / "students" / name
    folder.mkdir()
    (folder / RECORD.name).write_bytes(work.record_for(labs))
    for lab in labs:
        code = work.code(lab)
        if code and code.is_dir():
            shutil.copytree(code, output / "programs" / name / lab)
        elif code:
            shutil.copy(code, folder / written_in(lab))


def export_work(orrery: str, folder: Path, output: Path, labs: list[str]) -> None:
    students = read_roster(folder / "class.json")
    (output / "students").mkdir()
    functions = {lab: name for lab in labs if (name := function_of(lab))}
    with tempfile.TemporaryDirectory(prefix="orrery-class-") as scratch:
        works = []
        for one in students:
            home = settled_copy(orrery, one, folder / "seats" / f"{one.seat:02}", Path(scratch), labs)
            works.append(Work(one, home, True, functions))
        present = [one for one in works if one.is_begun or one.student.name]
        for name, work in named_by_title(present).items():
            write_submission(work, labs, output, name)


if __name__ == "__main__":
    try:
        export_work(sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3]), sys.argv[4:])
    except (OSError, Trouble) as failure:
        sys.exit(str(failure))
