"""Keeps all of one student's work, and turns its versions into the files that the grader reads."""

from __future__ import annotations

import contextlib
import itertools
import json
import re
import subprocess
import sys
import tempfile
import threading
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from checks import function_of, functions, write_code
from earlier_release import earlier_journal, earlier_versions, mend_record
from journal import Journal, Record, journal_size, records_in
from kept import FUNCTIONS, RECORD, read_json, write_whole
from members import PROGRAM, is_for_members
from roster import Student, Trouble
from versions import FROM_FILE, Version, Versions, stored_version, version_in

SETTLED = "settled.json"  # the versions that the grader's files already have
LAB_OF_KEY = re.compile(r"(.+) \d+ [a-z]+( before \d+)?")
NAME_KEY = re.compile(r"student|.+ \d+ owner( before \d+)?")
LINES_KEY = re.compile(r"(.+ \d+) lines( before \d+)?")
FROM_JOURNAL = "journal-"
MOST_AT_ONCE = 200  # records on one command line


def record_in(version: Version) -> dict[str, Any]:
    try:
        record = parse_json(version.value) if isinstance(version.value, str) else None
    except ValueError:
        record = None
    if not isinstance(record, dict):
        raise Trouble(f"The classroom server cannot read your record of the lab {version.name}.")
    return record


def without_names(record: Record) -> Record:
    """A seat's link shows whose its records are. They may name an ID that the teacher has changed since."""
    return {key: value for key, value in record.items() if not NAME_KEY.fullmatch(key)}


def readable_records(versions: list[Version]) -> list[tuple[str, Record]]:
    out = []
    for one in versions:
        with contextlib.suppress(Trouble):
            out.append((one.name, record_in(one)))
    return out


def by_lab(record: Record, source: str = FROM_FILE) -> list[Version]:
    common: dict[str, Any] = {name: record[name] for name in ("format", "student") if name in record}
    labs: dict[str, dict[str, Any]] = {}
    for key, value in record.items():
        if match := LAB_OF_KEY.fullmatch(key):
            labs.setdefault(match[1], dict(common))[key] = value
    return [stored_version("record", lab, json.dumps(part), source) for lab, part in labs.items()]


class Portfolio:
    def __init__(self, home: Path, is_graded: bool = False) -> None:
        self.home = home
        self.versions = Versions(home)
        self._is_graded = is_graded
        self._journal: Journal | None = None
        self._settling = threading.Lock()
        mend_record(home)
        # A remote desktop, or an earlier release, writes only the record's file.
        if read_json(home / SETTLED).get("changed") != self._record_changed():
            self._keep_all(by_lab(read_json(home / RECORD)))
        self._keep_all(by_lab(earlier_journal(home), FROM_JOURNAL))
        self._keep_all(earlier_versions(home, self.versions))

    def id_of(self, student: Student) -> str:
        """An attempt of the first format does not name its variant, which the record's ID selects. So that ID must stay."""
        record = read_json(self.home / RECORD)
        attempts = filter(None, map(LINES_KEY.fullmatch, record))
        has_first_format = any(record[one[0]] and f"{one[1]} worlds{one[2] or ''}" not in record for one in attempts)
        return str(record["student"]) if has_first_format and record.get("student") else student.record_id()

    def _record_changed(self) -> int | None:
        return (self.home / RECORD).stat().st_mtime_ns if (self.home / RECORD).is_file() else None

    def _keep_all(self, versions: list[Version]) -> None:
        for one in versions:
            if not self.versions.has(one):
                self.versions.add(one)

    def take(self, said: list[Any]) -> tuple[bool, dict[str, str]]:
        """Returns whether the student has done something new, and why versions were refused, by their keys.

        Raises ValueError, and takes nothing, if one of them is no version.
        """
        has_acted, refused = False, {}
        for version in [version_in(one) for one in said]:
            if self.versions.has(version):
                continue
            try:
                self.versions.check_room(version)
                if version.kind == "record" and version.value is not None:
                    self._log(version.name, record_in(version))
                self.versions.add(version)
                has_acted = has_acted or version.kind != "note"
            except Trouble as trouble:
                refused[version.key] = str(trouble)
        return has_acted, refused

    def _log(self, lab: str, record: Record) -> None:
        if not self._is_graded:
            return
        if self._journal is None:
            # The class may not always have been graded.
            journal = Journal(self.home)
            for earlier in readable_records(self.versions.current("record")):
                journal.add(*earlier)
            self._journal = journal
        self._journal.add(lab, record)

    def parts_done(self, lab: str) -> list[bool] | None:
        """None if no record of the lab says so."""
        known = [one.done for one in self.versions.of("record", lab) if one.done]
        return [any(part) for part in itertools.zip_longest(*known)] if known else None

    def code_for(self, lab: str) -> list[dict[str, Any]]:
        """Returns each current version of the student's code for the lab. A program counts in the labs that were begun."""
        found = [(one, one.value) for one in self.versions.of("function", lab) if lab in functions()]
        has_work = self.versions.of("record", lab) or self.versions.of("note", f"code {lab}")
        if is_for_members(lab) and (has_work or lab in read_json(self.home / FUNCTIONS)):
            found = [(one, {"files": one.value}) for one in self.versions.current("program")]
        # Code from an earlier release's files is graded by the rules of its own edition.
        return [code for one, code in found if not one.writer.startswith(FROM_FILE)]

    def unsettled(self) -> list[Version]:
        """Returns what settle() needs: every record, and the newest version of each piece of code."""
        by_time = sorted(self.versions.current("function") + self.versions.current("program"), key=lambda one: one.time)
        code = {one.name if one.kind == "function" else PROGRAM: one for one in by_time}
        return [*self.versions.current("record"), *code.values()]

    def settle(self, versions: list[Version], orrery: list[str], owner: Student) -> None:
        """Brings the grader's files up to date. It may run in a thread of its own."""
        with self._settling:
            student = self.id_of(owner)
            before = read_json(self.home / SETTLED)
            is_valid = before.get("student") == student and before.get("changed") == self._record_changed()
            new = [one for one in versions if not is_valid or one.key not in before.get("keys", [])]
            if (self.home / RECORD).is_file():
                new = [one for one in new if not one.writer.startswith(FROM_FILE)]
            logged, size = before.get("journal", 0) if is_valid else 0, journal_size(self.home)
            records = [(lab, record) for end, lab, record in records_in(self.home) if end > logged] if size > logged else []
            self._combine(records + readable_records([one for one in new if one.kind == "record"]), orrery, student)
            for one in new:
                if one.kind != "record":
                    self._write_code(one)
            if new or size > logged:
                keys = [one.key for one in versions]
                settled = {"student": student, "changed": self._record_changed(), "keys": keys, "journal": size}
                write_whole(self.home / SETTLED, json.dumps(settled))

    def _combine(self, records: list[tuple[str, Record]], orrery: list[str], student: str) -> None:
        own = read_json(self.home / RECORD)
        if records and own.get("student", student) != student:
            write_whole(self.home / RECORD, json.dumps(without_names(own)))
        command = [*orrery, "lab", "--record", str(self.home / RECORD), *([f"--student={student}"] if student else [])]
        for first in range(0, len(records), MOST_AT_ONCE):
            with tempfile.TemporaryDirectory(prefix="orrery-records-") as made:
                labs = {}
                for number, (lab, record) in enumerate(records[first : first + MOST_AT_ONCE]):
                    Path(made, f"{number}.json").write_text(json.dumps(without_names(record)))
                    labs[f"{made}/{number}.json"] = lab
                self._add_files(command, labs)

    def _add_files(self, command: list[str], labs: dict[str, str]) -> None:
        """`labs`: the lab of each record, by its file."""
        while labs:
            done = subprocess.run([*command, *(f"--add={file}" for file in labs)], capture_output=True, check=False)
            if done.returncode == 0:
                return
            why = done.stderr.decode("utf-8", "replace").strip()
            damaged = next((file for file in labs if file in why), None)
            if damaged is None:
                raise Trouble(f"{self.home}: this student's lab record could not be brought up to date. {why}")
            # One student's damaged record must not stop the grading of the class.
            print(f"{self.home}: a record of the lab {labs.pop(damaged)} is damaged and not graded. {why}", file=sys.stderr)

    def _write_code(self, version: Version) -> None:
        # If the code is unfit, "Check it" tells the student why, and the previous version stays.
        with contextlib.suppress(Trouble):
            if version.kind == "program":
                write_code(self.home, PROGRAM, {"files": version.value})
            else:
                write_code(self.home, function_of(version.name), version.value)
