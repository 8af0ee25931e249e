"""Tests that work which a browser delivers after an outage is stored, and replaces nothing that has arrived since."""

import json
import unittest

from living_test import LAB, Case

# isort: split
# living_test skips without aiohttp, and puts the server's modules on the path.
from journal import attempts_in

LINES = "first-watch 1 lines"


def record_with(lines):
    return {"format": 2, LINES: lines, "first-watch 1 tried": 1}


class UnsentWork(Case):
    async def begin(self):
        self.seat = await self.come("Anna")
        self.site = (await self.kept(self.seat))["site"]
        await self.say(self.seat, 0, [LAB], site=self.site, record=record_with("answer 1\n"))

    async def deliver(self, **more):
        work = {"chapter": "one", "site": self.site, "from": 1, "lines": ["put a late"], "after": ["one", 1]}
        answer = await self.web.post(f"{self.seat}unsent", json={**work, "record": record_with("answer 1\nput a late\n"), **more})
        self.assertEqual(answer.status, 200)
        kept = await self.kept(self.seat)
        return kept["lines"][1:], [one["lines"] for _, one in attempts_in(kept["record"])]

    async def test_it_continues_the_chapter_once(self):
        await self.begin()
        for _ in range(2):
            self.assertEqual(await self.deliver(), ([LAB, "put a late"], ["answer 1\nput a late\n"]))

    async def test_it_begins_a_chapter_if_nothing_has_arrived_since(self):
        await self.begin()
        lines, _ = await self.deliver(chapter="two", lines=[LAB, "put a late"], **{"from": 0})
        self.assertEqual(lines, [LAB, "put a late"])

    async def test_work_at_another_computer_stays_beside_it(self):
        await self.begin()
        await self.say(self.seat, 1, ["put a home"], record=record_with("answer 1\nput a home\n"))
        for _ in range(2):
            (opening,), attempts = await self.deliver()
            self.assertEqual(attempts, ["answer 1\nput a home\n", "answer 1\nput a late\n"])
            self.assertEqual(len(attempts_in(json.loads(opening["record"]))), 2)
        self.assertIn("put a late", (self.folder / "class/seats/01/late.json").read_text())

    async def test_work_that_had_arrived_does_not_undo_its_sequel(self):
        await self.begin()
        await self.say(self.seat, 1, ["put a late", "settle"], record=record_with("answer 1\nput a late\nsettle\n"))
        self.assertEqual(await self.deliver(), ([LAB, "put a late", "settle"], ["answer 1\nput a late\nsettle\n"]))

    async def test_a_malformed_message_changes_nothing(self):
        await self.begin()
        self.assertEqual(await self.deliver(lines=7, record=[1], **{"from": "x"}), ([LAB], ["answer 1\n"]))


if __name__ == "__main__":
    unittest.main()
