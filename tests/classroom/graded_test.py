"""Tests a graded class with the real grader, which the environment variable ORRERY names."""

from __future__ import annotations

import csv
import gzip
import io
import json
import os
import subprocess
import unittest
from pathlib import Path
from typing import Any

from living_test import Case, version

# isort: split
# living_test skips without aiohttp, and puts the server's modules on the path.
from aiohttp.test_utils import TestClient, TestServer
from checks import Checks
from graded_site import without_solutions
from journal import records_in
from kept import RECORD
from living import Living
from members import files_in
from places import LABS
from results import Results
from roster import Roster

ORRERY = os.environ["ORRERY"]
SCRIPT = "labs/01-first-watch/scenario.crank"
SOLUTION = "\nput hello world1\n"


class Graded(Case):
    async def start(self) -> None:
        site = self.folder / "site"
        texts = {SCRIPT: (LABS.parent / SCRIPT).read_text("utf-8")}
        (site / "texts.json.gz").write_bytes(gzip.compress(json.dumps(texts).encode()))
        (site / "orrery.html").write_text("the labs again")
        (site / "slides.html").write_text("the bugs explained")
        links = '<a href="labs/index.html">Labs</a><a href="source/index.html">Source</a><a href="slides.html">Slides</a>'
        (site / "manual.html").write_text(links)
        self.roster = Roster(self.folder / "class", 5)
        self.roster.is_graded = True
        replaced = without_solutions(site, [ORRERY])
        living = Living(self.roster, site, Results([ORRERY]), Checks([ORRERY]), replaced)
        self.web = TestClient(TestServer(living.app()))
        await self.web.start_server()
        self.addAsyncCleanup(self.web.close)
        self.teacher = f"/class/{self.roster.teacher.key}"

    def record_of(self, lab: str, typed: str) -> dict[str, Any]:
        file = self.folder / "typed.json"
        file.unlink(missing_ok=True)
        command = [ORRERY, "lab", lab, "--record", str(file)]
        subprocess.run(command, input=typed.encode(), capture_output=True, check=True)
        record: dict[str, Any] = json.loads(file.read_text("utf-8"))
        return record

    async def hand_in(self, seat: str, record: dict[str, Any], **clock: int) -> None:
        await self.send(seat, version("record", "first-watch", json.dumps(record), **clock))

    async def results(self, lab: str) -> list[str]:
        table = await (await self.web.get(f"{self.teacher}/results?lab={lab}")).json()
        return list(table[1])

    async def test_a_student_who_has_done_nothing_has_a_row_without_points(self) -> None:
        await self.come("Anna")
        self.assertEqual((await self.results("first-watch"))[:4], ["1", "Anna", "0", "13"])

    async def test_no_solution_is_served(self) -> None:
        self.assertIn(SOLUTION, (LABS.parent / SCRIPT).read_text("utf-8"))
        packed = await (await self.web.get(f"{self.teacher}/0/texts.json.gz")).read()
        script = json.loads(gzip.decompress(packed))[SCRIPT]
        self.assertIn("\ntask Write the key hello", script)
        self.assertNotIn(SOLUTION, script)
        self.assertEqual((await self.web.get(f"{self.teacher}/0/orrery.html")).status, 404)

    async def test_what_is_withheld_is_not_offered_and_says_why(self) -> None:
        self.assertEqual(await (await self.web.get(f"{self.teacher}/0/manual.html")).text(), '<a href="labs/index.html">Labs</a>')
        slides = await self.web.get(f"{self.teacher}/0/slides.html")
        self.assertIn("A graded class does not serve this page", await slides.text())

    async def test_a_damaged_record_costs_nothing_else(self) -> None:
        seat = await self.come("Anna")
        await self.hand_in(seat, self.record_of("1", "answer 2" + SOLUTION), a=1)
        await self.hand_in(seat, {"first-watch 2 tried": "many"}, b=1)
        self.assertEqual((await self.results("first-watch"))[2], "1")

    async def test_of_the_bundles_one_page_only_the_core_is_served(self) -> None:
        site, core = self.folder / "site", b'<script id="core-code" type="text/plain">core</script>'
        (site / "orrery.wasm.gz").unlink()
        (site / "orrery.html").write_bytes(core + b'<script id="core-texts">the labs again</script>')
        self.assertEqual(without_solutions(site, [ORRERY])["orrery.html"], core)

    async def test_what_was_received_cannot_be_taken_back(self) -> None:
        seat = await self.come("Anna")
        await self.hand_in(seat, self.record_of("1", "answer 2\n"), a=1)
        honest = self.record_of("1", "answer 2" + SOLUTION)
        await self.hand_in(seat, honest, a=2)
        journal = self.folder / "class/seats/01/journal.jsonl"
        before = journal.read_text("utf-8")
        self.assertEqual([record for _, _, record in records_in(journal.parent)][1:], [honest])
        self.assertEqual((await self.results("first-watch"))[2:5], ["1", "13", ""])

        await self.hand_in(seat, {**honest, "first-watch 1 lines": "answer 1" + SOLUTION}, a=3)
        await self.start()

        row = await self.results("first-watch")
        self.assertEqual(row[2], "1")
        self.assertIn("the record was edited", row[4])
        self.assertTrue(journal.read_text("utf-8").startswith(before))

    async def test_a_record_that_a_page_withdraws_before_any_grading_still_counts(self) -> None:
        seat = await self.come("Anna")
        await self.hand_in(seat, self.record_of("1", "answer 2" + SOLUTION), a=1)
        await self.hand_in(seat, {"format": 4}, a=2)
        self.assertEqual((await self.results("first-watch"))[2], "1")

    async def test_of_two_first_answers_the_better_counts_in_either_order_and_the_teacher_is_told(self) -> None:
        answers = [self.record_of("1", f"answer {choice}\n") for choice in (1, 2)]
        for name, order in (("Anna", answers), ("Ben", answers[::-1])):
            seat = await self.come(name)
            await self.hand_in(seat, order[0], a=1)
            await self.hand_in(seat, order[1], b=1)
        table = await (await self.web.get(f"{self.teacher}/results?lab=first-watch")).json()
        for row in table[1:]:
            self.assertEqual(row[2], "1")
            self.assertIn("differ between two tabs or computers", row[4])

    async def test_a_new_id_keeps_the_work(self) -> None:
        seat = await self.come("Anna")
        await self.hand_in(seat, {**self.record_of("1", "answer 1\n"), "student": "Anna (1)"}, a=1)
        self.assertEqual((await self.results("first-watch"))[2], "1")
        await self.web.post(f"{self.teacher}/1/id", data="anna@example.org")
        await self.hand_in(seat, {**self.record_of("1", "answer 1" + SOLUTION), "student": "Anna (1)"}, a=2)
        self.assertEqual((await self.results("first-watch"))[2], "2")

    async def test_a_student_who_has_done_only_other_labs_is_exported_with_no_points(self) -> None:
        await self.hand_in(await self.come("Anna"), self.record_of("1", "answer 1\n"), a=1)
        self.roster.set_id(self.roster.students[0], "a@example.org")
        self.assertEqual((await self.results("crash-and-cut"))[2:5:2], ["0", ""])
        for way in ("moodle", "canvas"):
            made = await (await self.web.post(f"{self.teacher}/back/{way}?lab=crash-and-cut")).json()
            file = await self.web.get(f"{self.teacher}/{made['file']}")
            *_, row = csv.reader(io.StringIO((await file.read()).decode()))
            self.assertLessEqual({"a@example.org", "0"}, set(row), way)

    async def test_code_counts_whether_or_not_a_worse_version_was_checked(self) -> None:
        starter = files_in(LABS / "21-it-answers/hand-out/python")
        broken = {**starter, "node.py": "raise SystemExit"}
        seat = await self.come("Anna")
        checked = await (await self.web.post(f"{seat}function", json={"lab": "it-answers", "files": broken})).json()
        self.assertEqual(checked["points"], 0)
        await self.send(seat, version("program", "python", starter, a=1))
        command = [ORRERY, "grade", "21", "--class", str(self.roster.folder)]
        self.assertRegex(subprocess.run(command, capture_output=True, text=True, check=False).stdout, r"Anna +5 of 5")
        self.assertEqual((await self.results("it-answers"))[2], "5")
        await self.send(seat, version("program", "python", broken, a=2))
        self.assertEqual((await (await self.web.get(f"{seat}best?lab=it-answers")).json())["it-answers"]["points"], 5)

    async def test_a_gradebook_of_several_labs_takes_the_best_program_of_each(self) -> None:
        starter = files_in(LABS / "21-it-answers/hand-out/python")
        seat = await self.come("Anna")
        for lab, files in (("it-answers", starter), ("a-leader", {**starter, "node.py": "raise SystemExit"})):
            await self.web.post(f"{seat}function", json={"lab": lab, "files": files})
        command = [ORRERY, "grade", "21,22", "--class", str(self.roster.folder)]
        self.assertRegex(subprocess.run(command, capture_output=True, text=True, check=False).stdout, r"Anna +5 of \d+ +5/5 +0/")

    async def test_the_search_index_has_no_answers(self) -> None:
        entries = [{"url": url, "text": "secret"} for url in ("book/01.html", "labs/one.html#a", "source/map.html")]
        (self.folder / "site/search-index.js").write_text(f"globalThis.index = {json.dumps(entries)};\n")
        await self.start()
        served = await (await self.web.get(f"{self.teacher}/0/search-index.js")).text()
        self.assertEqual(served, f"globalThis.index = {json.dumps([entries[0], {**entries[1], 'text': ''}])};\n")

    async def test_the_folder_keeps_the_credit_for_any_answer(self) -> None:
        seat = await self.come("Anna")
        await self.hand_in(seat, self.record_of("1", "answer 2\n"), a=1)
        for credit, points in (("right", 0), ("any", 1)):
            self.roster.credit = credit
            self.roster.save()
            self.assertEqual(Roster(self.roster.folder, 5).credit, credit)
            command = [ORRERY, "grade", "1", "--class", str(self.roster.folder)]
            table = subprocess.run(command, capture_output=True, text=True, check=True).stdout
            self.assertRegex(table, rf"Anna .*\b{points} of 13")

    async def test_a_student_who_did_nothing_is_exported_under_their_id(self) -> None:
        await self.come("Student A")
        self.roster.set_id(self.roster.students[0], "a@example.org")
        for way in ("moodle", "canvas"):
            made = await self.web.post(f"{self.teacher}/back/{way}?lab=first-watch")
            file = await self.web.get(f"{self.teacher}/{(await made.json())['file']}")
            row = list(csv.reader(io.StringIO((await file.read()).decode())))[-1]
            self.assertLessEqual({"a@example.org", "0"}, set(row), way)

    async def test_results_and_exports_have_one_total(self) -> None:
        await self.come("Zoë")
        self.roster.set_id(self.roster.students[0], "zoe@example.org")
        home: Path = self.roster.home(self.roster.students[0])
        (home / RECORD).parent.mkdir(parents=True)
        (home / RECORD).write_text(json.dumps(self.record_of("22", "step\n")))
        (home / "functions.json").write_text('{"a-leader": {"points": 11, "of": 15}}')
        points, most = (await self.results("a-leader"))[2:4]
        self.assertGreaterEqual(int(points), 11)
        self.assertGreater(int(most), 15)
        self.assertEqual((await self.results(""))[2], points)
        for way, column in (("moodle", 2), ("canvas", 5)):
            made = await self.web.post(f"{self.teacher}/back/{way}?lab=a-leader")
            file = await self.web.get(f"{self.teacher}/{(await made.json())['file']}")
            rows = list(csv.reader(io.StringIO((await file.read()).decode())))
            self.assertEqual(rows[-1][column], points, way)


if __name__ == "__main__":
    unittest.main()
