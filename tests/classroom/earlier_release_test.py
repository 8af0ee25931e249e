"""Tests that a class folder keeps its students' attempts when another release serves it."""

import json
import unittest

from living_test import LAB, SHOWN, Case

# isort: split
# living_test skips without aiohttp, and puts the server's modules on the path.
from journal import Journal
from kept import RECORD

PRESSES = [LAB, {"ask": "lab", "do": "on"}, {"ask": "lab", "do": "answer", "words": "2"}]
OLD = {"format": 2, "first-watch 1 lines": "answer 2) old\n", "first-watch 1 release": "0.2.0", "first-watch 1 tried": 1}
NEW = {"format": 3, "first-watch 1 lines": "answer 1) later\n", "first-watch 1 release": "0.4.3", "first-watch 1 edition": 3}


class EarlierRelease(Case):
    async def asyncSetUp(self):
        await super().asyncSetUp()
        self.seat = await self.come("Student")
        self.home = self.roster.home(self.roster.students[0])

    async def test_old_presses_are_not_replayed_but_backed_up(self):
        await self.say(self.seat, 0, PRESSES, record=OLD, shown=SHOWN)
        before = (self.home / "run.jsonl").read_bytes()
        await self.start()
        for _ in range(2):
            _, *lines = (await self.kept(self.seat))["lines"]
            self.assertEqual([one["do"] for one in lines], ["open"])
            self.assertLessEqual(OLD.items(), json.loads(lines[0]["record"]).items())
        self.assertEqual([one.read_bytes() for one in self.home.glob("run.jsonl.before-*")], [before])

    async def test_presses_are_replayed_until_the_labs_change(self):
        await self.say(self.seat, 0, PRESSES, record=NEW, site=(await self.kept(self.seat))["site"])
        await self.start()
        self.assertEqual((await self.kept(self.seat))["lines"][1:], PRESSES)
        (self.folder / "site/texts.json.gz").write_bytes(b"another edition")
        await self.start()
        self.assertEqual(len((await self.kept(self.seat))["lines"][1:]), 1)

    async def test_the_journal_restores_an_overwritten_attempt_before_the_later_one(self):
        for record in (OLD, NEW):
            Journal(self.home).add(record)
            await self.say(self.seat, 0, PRESSES, record=record)
        await self.start()
        record = (await self.kept(self.seat))["record"]
        self.assertLessEqual(NEW.items(), record.items())
        self.assertEqual(record["first-watch 1 lines before 1"], OLD["first-watch 1 lines"])
        self.assertNotIn("first-watch 1 edition before 1", record)
        (backup,) = (self.home / RECORD).parent.glob("*.before-*")
        self.assertEqual(json.loads(backup.read_text()), OLD | NEW)


if __name__ == "__main__":
    unittest.main()
