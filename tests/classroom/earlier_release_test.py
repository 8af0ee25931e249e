"""Tests that a class folder of an earlier release, or of a remote desktop, opens with all its work."""

import json
import unittest

from living_test import LAB, SHOWN, Case, version

# isort: split
# living_test skips without aiohttp, and puts the server's modules on the path.
from kept import RECORD

PRESSES = [LAB, {"ask": "lab", "do": "on"}, {"ask": "lab", "do": "answer", "words": "2"}]
OLD = {"format": 2, "first-watch 1 lines": "answer 2) old\n", "first-watch 1 release": "0.2.0", "first-watch 1 tried": 1}


class EarlierRelease(Case):
    async def asyncSetUp(self):
        await super().asyncSetUp()
        self.seat = await self.come("Student")
        self.home = self.roster.home(self.roster.students[0])

    def write(self, name, *values):
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_text("".join(one if isinstance(one, str) else json.dumps(one) + "\n" for one in values))

    async def work(self):
        await self.start()
        all_ = (await self.kept(self.seat))["work"]
        by_subject = {f"{one['kind']} {one['name']}": one["value"] for one in all_}
        self.assertEqual(len(by_subject), len(all_))
        return by_subject

    async def test_the_record_has_its_last_updates_and_its_place(self):
        self.write(RECORD, OLD)
        self.write("record.jsonl", {"voting 1 lines": "step\n"})
        self.write("run.jsonl", {"chapter": "c"}, *PRESSES)
        self.write("place.json", {"shown": SHOWN})
        for _ in range(2):
            work = await self.work()
            self.assertEqual(json.loads(work["record first-watch"]), OLD)
            self.assertEqual(json.loads(work["record voting"]), {"format": 2, "voting 1 lines": "step\n"})
            self.assertEqual((work["note open"], work["note left first-watch"]), ({"lab": "first-watch"}, 1))

    async def test_the_teacher_does_not_replay_presses_of_another_web_app(self):
        self.write(RECORD, OLD)
        self.write("run.jsonl", {"chapter": "c", "site": "other"}, *PRESSES)
        await self.start()
        (opening,) = await self.lines()
        self.assertEqual(json.loads(opening["record"]), OLD)

    async def test_runs_and_code_outlive_the_next_chapter(self):
        self.write("run.jsonl", {"chapter": "c"}, '"put a 1"\n')
        self.write("last.orrery", "a run")
        self.write("vote.cc", "a function")
        self.write("program/start", "node node.js")
        self.write("language.json", {"language": "javascript"})
        self.write("seat.json", {"lab": "02-crash-and-cut"})
        await self.start()
        await self.say(self.seat, 0, ["put b 1"])
        self.assertEqual(await self.work(), {
            "draft chapter-c": {"name": "Your cluster", "lines": ["put a 1"]},
            "draft last": {"name": "Your cluster", "text": "a run"},
            "function voting": {"file": "vote.cc", "code": "a function"},
            "program javascript": {"start": "node node.js"},
            "note language": "javascript",
            "note last": "crash-and-cut",
            "note open": {"draft": "chapter-c"},
        })

    async def test_a_run_that_the_student_has_discarded_does_not_return(self):
        self.write("last.orrery", "a run")
        (stored,) = (await self.kept(self.seat))["work"]
        await self.send(self.seat, version("draft", "last", None, a=1, **stored["clock"]))
        self.assertEqual(await self.work(), {"draft last": None})

    async def test_a_damaged_record_is_put_aside(self):
        self.write(RECORD, '{"first-watch 1 li')
        self.assertEqual(await self.work(), {})
        self.assertEqual([one.read_text() for one in (self.home / RECORD).parent.iterdir()], ['{"first-watch 1 li'])

    async def test_the_page_gets_the_attempts_that_only_an_earlier_journal_has(self):
        entry = {"part": "first-watch 1", "release": "0.2.0"}
        added = [(1, "a\n"), (2, "b\n"), (1, "c\n")]
        self.write("journal.jsonl", *({**entry, "attempt": number, "lines": lines} for number, lines in added))
        record = json.loads((await self.work())["record first-watch"])
        self.assertEqual((record["first-watch 1 lines before 1"], record["first-watch 1 lines"]), ("a\nc\n", "b\n"))


if __name__ == "__main__":
    unittest.main()
