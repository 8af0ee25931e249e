"""Keeps all of one student's work, and turns its versions into the files that the grader reads."""

from __future__ import annotations

import contextlib
import json
import re
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from checks import function_of, write_code
from earlier_release import earlier_versions, mend_record
from journal import Journal, attempts_in
from kept import RECORD, encoded, read_json, write_whole
from members import PROGRAM
from roster import Student, Trouble
from versions import FROM_FILE, Version, Versions, stored_version, version_in

SETTLED = "settled.json"  # the versions that the grader's files already have
LAB_OF_KEY = re.compile(r"(.+) \d+ [a-z]+( before \d+)?")


def record_in(version: Version) -> dict[str, Any]:
    try:
        record = parse_json(version.value) if isinstance(version.value, str) else None
    except ValueError:
        record = None
    if not isinstance(record, dict):
        raise Trouble(f"The classroom server cannot read your record of the lab {version.name}.")
    return record


def by_lab(record: dict[str, Any]) -> list[Version]:
    common: dict[str, Any] = {name: record[name] for name in ("format", "student") if name in record}
    labs: dict[str, dict[str, Any]] = {}
    for key, value in record.items():
        if match := LAB_OF_KEY.fullmatch(key):
            labs.setdefault(match[1], dict(common))[key] = value
    return [stored_version("record", lab, json.dumps(part)) for lab, part in labs.items()]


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
        self._keep_all(earlier_versions(home, self.versions))

    def id_of(self, student: Student) -> str:
        """An attempt of the first format does not name its variant, which the record's ID selects. So that ID must stay."""
        record = read_json(self.home / RECORD)
        has_first_format = any("worlds" not in one for _, one in attempts_in(record))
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
                    self._log(record_in(version))
                self.versions.add(version)
                has_acted = has_acted or version.kind != "note"
            except Trouble as trouble:
                refused[version.key] = str(trouble)
        return has_acted, refused

    def _log(self, record: dict[str, Any]) -> None:
        if not self._is_graded:
            return
        if self._journal is None:
            # The class may not always have been graded.
            journal = Journal(self.home)
            for earlier in [read_json(self.home / RECORD), *map(record_in, self.versions.current("record"))]:
                journal.add(earlier)
            self._journal = journal
        self._journal.add(record)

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
            for one in new:
                if one.kind == "record":
                    self._combine(one, orrery, student)
                else:
                    self._write_code(one)
            if new:
                settled = {"student": student, "changed": self._record_changed(), "keys": [one.key for one in versions]}
                write_whole(self.home / SETTLED, json.dumps(settled))

    def _combine(self, version: Version, orrery: list[str], student: str) -> None:
        command = [*orrery, "lab", "--record", str(self.home / RECORD), "--add", "/dev/stdin"]
        command += [f"--student={student}"] if student else []
        done = subprocess.run(command, input=encoded(version.value), capture_output=True, check=False)
        if done.returncode == 0:
            return
        why = done.stderr.decode("utf-8", "replace").strip()
        if "/dev/stdin" not in why:
            raise Trouble(f"{self.home}: this student's lab record could not be brought up to date. {why}")
        # One student's damaged record must not stop the grading of the class.
        print(f"{self.home}: a record of the lab {version.name} is damaged and not graded. {why}", file=sys.stderr)

    def _write_code(self, version: Version) -> None:
        # If the code is unfit, "Check it" tells the student why, and the previous version stays.
        with contextlib.suppress(Trouble):
            if version.kind == "program":
                write_code(self.home, PROGRAM, {"files": version.value})
            else:
                write_code(self.home, function_of(version.name), version.value)
