"""Checks: functions and programs that students write in their page, compiled and tried on this computer.

used by: living.py
ideas:   `orrery grade` builds the walls around them. A few are looked at at a time, and each student's one after the
         other; the page waits. What it came to stays beside the student's record, and the best one counts. The server
         also checks code that the student has not, before it shows any points.
"""

from __future__ import annotations

import asyncio
import collections
import contextlib
import functools
import gzip
import hashlib
import json
import os
import sys
import tempfile
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from kept import FUNCTIONS, read_json, write_whole
from members import PROGRAM, is_for_members, vetted, write_files
from places import LABS
from roster import Trouble

MOST_CODE = 100_000  # letters
WAITING = 50  # students; more would wait for minutes
LONGEST = 600  # seconds for one of them
LOST = "lost.json"  # why the best version lost points, by lab
CHECKED = "checked.json"  # digests of the versions that were checked last, by lab
MOST_DIGESTS = 20
BEST = "best-"  # before the name of what had most points


def function_of(lab: str) -> str:
    """The file that students write in this lab; empty = none."""
    names = [one.name for one in LABS.glob("[0-9]*-*")]
    folder = next((one for one in names if one.partition("-")[2] == lab), "")
    found = sorted((LABS / folder / "hand-out").glob("*.cc")) if folder else []
    return found[0].name if found else ""


@functools.cache
def functions() -> dict[str, str]:
    """The same for all labs that have one."""
    labs = (one.name.partition("-")[2] for one in sorted(LABS.glob("[0-9]*-*")))
    return {lab: name for lab in labs if (name := function_of(lab))}


def written_in(lab: str) -> str:
    """What students write there: vote.cc, or the folder of a program; empty = nothing."""
    return PROGRAM if is_for_members(lab) else function_of(lab)


def best_of(home: Path, lab: str) -> Path:
    """Of a function the file; a program grows from lab to lab, and has a folder for each."""
    return home / (BEST + (lab if is_for_members(lab) else function_of(lab)))


def write_code(folder: Path, name: str, said: Any) -> Path:
    """`name`: see written_in(). `said`: the code of a function, or the files of a program."""
    if not name or not isinstance(said, dict):
        raise Trouble("This lab has no function to write.")
    if name == PROGRAM:
        write_files(folder / name, vetted(said.get("files")))
    elif len(code := str(said.get("code", ""))) > MOST_CODE:
        raise Trouble(f"A function can have at most {MOST_CODE} characters.")
    else:
        write_whole(folder / name, code)
    return folder / name


def digest_of(written: dict[str, Any]) -> str:
    return hashlib.sha256(json.dumps([written.get("code"), written.get("files")], sort_keys=True).encode()).hexdigest()[:32]


class Checks:
    def __init__(self, orrery: list[str], page_build: Path | None = None) -> None:
        """`page_build`: where the page's core was built; without it the page tells of a lost point, and can't play it."""
        self._orrery = orrery
        self._page_build = page_build
        self._at_once = asyncio.Semaphore(max(1, (os.cpu_count() or 1) // 2))
        self._waiting: set[Path] = set()
        # A whole class's unchecked code must not get in line before a student who waits.
        self._unasked = asyncio.Semaphore(max(1, (os.cpu_count() or 1) // 2))
        self._counting: dict[Path, asyncio.Lock] = collections.defaultdict(asyncio.Lock)
        self._tried: dict[tuple[Path, str], set[str]] = {}  # also those that got no score, which a restart tries again

    async def count(self, home: Path, lab: str, versions: list[dict[str, Any]]) -> None:
        """Checks each of the versions that has not been checked, so that the best score includes it."""
        if not versions:
            return
        async with self._counting[home]:
            known = self._tried.get((home, lab), set()) | set(read_json(home / CHECKED).get(lab, []))
            digests = {digest_of(one): one for one in versions if isinstance(one, dict)}
            for written in (one for digest, one in digests.items() if digest not in known):
                best = read_json(home / FUNCTIONS).get(lab)
                if best and best["points"] >= best["of"]:
                    break
                with tempfile.TemporaryDirectory(prefix="orrery-check-") as made, contextlib.suppress(Trouble):
                    file = write_code(Path(made), written_in(lab), written)
                    async with self._unasked, self._at_once:
                        await self._check(home, lab, file, written, Path(made, "runs"))
            self._tried[home, lab] = set(digests)

    async def check(self, home: Path, lab: str, said: dict[str, Any]) -> dict[str, Any]:
        if home in self._waiting:
            raise Trouble("Your previous submission is still being checked.")
        if len(self._waiting) >= WAITING:
            raise Trouble("Too many checks are waiting. Try again in a minute.")
        self._waiting.add(home)
        try:
            # The student may go on typing meanwhile.
            with tempfile.TemporaryDirectory(prefix="orrery-check-") as made:
                file = write_code(Path(made), written_in(lab), said)
                async with self._at_once:
                    return await self._check(home, lab, file, said, self.module(home).parent)
        finally:
            self._waiting.discard(home)

    def module(self, home: Path) -> Path:
        return home / "checked" / "orrery.wasm.gz"

    async def _check(
        self, home: Path, lab: str, file: Path, written: dict[str, Any], runs: Path
    ) -> dict[str, Any]:
        name = file.name
        runs.mkdir(mode=0o700, exist_ok=True)
        for old in runs.iterdir():
            old.unlink()
        command = [*self._orrery, "grade", "--json", "--save", str(runs)]
        is_program = file.is_dir()
        if self._page_build and not is_program and runs == self.module(home).parent:
            command += ["--page", str(self._page_build)]
        grading = await asyncio.create_subprocess_exec(
            *command,
            "--",
            lab,
            str(file),
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.PIPE,
        )
        try:
            said, complaint = await asyncio.wait_for(grading.communicate(), LONGEST)
        except TimeoutError:
            grading.kill()
            await grading.wait()
            return {"trouble": f"The check was stopped after {LONGEST // 60} minutes."}
        try:
            grade = parse_json(said)
        except ValueError:
            words = complaint.decode("utf-8", "replace").strip()
            return {"trouble": words.replace(f"{file.parent}/", "").removeprefix("orrery: ")}
        for number, lost in enumerate(grade["lost"], 1):
            run = runs / f"{name.removesuffix('.cc')}-{number}.orrery"
            lost["run"] = run.read_text("utf-8") if run.is_file() else ""
            lost["rule"] = lost.pop("says", lost["rule"])
            lost.pop("see", None)
        self._keep(home, lab, grade, written)
        made = runs / "orrery.wasm"
        if made.is_file():
            await asyncio.to_thread(pack, made, self.module(home))
        elif "--page" in command and complaint:
            # The student still gets the grade, so only the server's log can say why there is no replay.
            print(complaint.decode("utf-8", "replace").strip(), file=sys.stderr)
        # What a program said stands in its run, so that plays without it.
        grade["plays"] = is_program or self.module(home).is_file()
        return {**grade, "file": name}

    def _keep(
        self, home: Path, lab: str, grade: dict[str, Any], written: dict[str, Any]
    ) -> None:
        """What was written later takes nothing away."""
        checked = read_json(home / CHECKED)
        digests = [*checked.get(lab, []), digest_of(written)][-MOST_DIGESTS:]
        self._keep_if_best(home, lab, grade, written)
        write_whole(home / CHECKED, json.dumps({**checked, lab: digests}))

    def _keep_if_best(
        self, home: Path, lab: str, grade: dict[str, Any], written: dict[str, Any]
    ) -> None:
        done = read_json(home / FUNCTIONS)
        best = done.get(lab, {"points": -1})
        if grade["points"] <= best["points"]:
            return
        if is_for_members(lab):
            write_files(best_of(home, lab), written["files"])
        else:
            write_whole(best_of(home, lab), str(written.get("code", "")))
        # The grader takes each line that is not indented for another reason.
        reasons = [f"{one['rule']}. {one['why']}".strip() for one in grade["lost"]]
        lost = "".join(one.replace("\n", "\n  ") + "\n" for one in reasons)
        write_whole(home / LOST, json.dumps({**read_json(home / LOST), lab: lost}))
        done[lab] = {"points": grade["points"], "of": grade["of"]}
        write_whole(home / FUNCTIONS, json.dumps(done))


def pack(module: Path, to: Path) -> None:
    """As the page fetches its own core."""
    to.write_bytes(gzip.compress(module.read_bytes(), 1))
    module.unlink()
