"""Programs that students write as members of a cluster: kept as they were left, and graded."""

import json
import unittest
from pathlib import Path

from living_test import Case, Checks, version
from members import LABS, is_for_members

# Stands in for `orrery grade --json --save RUNS -- LAB FOLDER`: the program loses a rule, which a run shows.
GRADER = """#!/usr/bin/env python3
import json, sys
from pathlib import Path
_, act, _, _, runs, _, lab, folder = sys.argv
assert act == "grade" and (Path(folder) / "start").read_text() == "python3 node.py"
(Path(runs) / "program-1.orrery").write_text("the run")
lost = [{"rule": "single", "says": "No term has two leaders", "points": 4, "why": "n1 and n2.", "see": "", "steps": 9}]
print(json.dumps({"lab": lab, "program": folder, "points": 11, "of": 15, "lost": lost}))
"""
FILES = {"start": "python3 node.py", "node.py": "print('[]')"}


class Members(Case):
    async def asyncSetUp(self):
        await super().asyncSetUp()
        grader = self.folder / "grader"
        grader.write_text(GRADER)
        grader.chmod(0o700)
        self.living.checks = Checks([str(grader)])
        self.seat = await self.come("Anna")

    async def write(self, files, lab="a-leader"):
        said = {"lab": lab, "language": "python", "files": files}
        return await self.web.post(f"{self.seat}function", json=said)

    async def test_are_written_in_the_raft_labs_only(self):
        labs = (one.name.split("-", 1) for one in sorted(LABS.glob("[0-9]*-*")))
        numbers = [int(number) for number, name in labs if is_for_members(name)]
        self.assertEqual(numbers, list(range(21, 29)))

    async def test_begin_with_the_smallest_one(self):
        kept = await self.kept(self.seat)
        self.assertEqual(kept["languages"]["python"]["start"], "python3 node.py\n")
        self.assertIn("votes for everybody", kept["languages"]["python"]["node.py"])

    async def test_the_newest_version_that_can_be_checked_is_the_graders(self):
        home = self.folder / "class/seats/01"
        for count, files in enumerate([{**FILES, "old.py": ""}, FILES, {**FILES, "../node.py": ""}], 1):
            await self.send(self.seat, version("program", "python", files, a=count))
            await self.living.home(self.roster.students[0])
        self.assertEqual({one.name: one.read_text() for one in (home / "program").iterdir()}, FILES)
        self.assertFalse((home / "node.py").exists())

    async def test_are_graded_and_what_they_lose_plays_without_them(self):
        grade = await (await self.write(FILES)).json()
        self.assertEqual((grade["points"], grade["of"], grade["plays"]), (11, 15, True))
        (lost,) = grade["lost"]
        self.assertEqual((lost["rule"], lost["run"]), ("No term has two leaders", "the run"))
        best = json.loads((self.folder / "class/seats/01/functions.json").read_text())
        self.assertEqual(best, {"a-leader": {"points": 11, "of": 15}})

    async def test_stay_in_their_folder(self):
        for name in ("../node.py", "a/b", ".profile", ""):
            answer = await self.write({**FILES, name: "x"})
            self.assertEqual(answer.status, 503, name)
            self.assertIn("a file name may contain only letters", await answer.text())
        self.assertFalse(Path(self.folder / "class/seats/01/node.py").exists())

    async def test_need_a_file_that_says_how_they_start(self):
        answer = await self.write({"node.py": "x"})
        self.assertIn("A program needs a file `start`", await answer.text())


if __name__ == "__main__":
    unittest.main()
