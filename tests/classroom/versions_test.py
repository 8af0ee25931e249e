"""Tests that the class server only ever adds to a student's work, whatever the order in which pages deliver it."""

import itertools
import unittest

from living_test import SHOWN, Case, version

# isort: split
# living_test skips without aiohttp, and puts the server's modules on the path.
from versions import LARGEST_VERSION, SLACK

FIRST = version("draft", "run", "first", a=1)
SECOND = version("draft", "run", "second", a=2)
ELSEWHERE = version("draft", "run", "elsewhere", b=1, a=1)


class StoredVersions(Case):
    async def test_any_order_and_any_repetition_give_the_same_work(self):
        for order in itertools.permutations([FIRST, SECOND, ELSEWHERE]):
            self.roster.seats += 1
            seat = await self.come()
            for one in order * 2:
                await self.send(seat, one)
            self.assertCountEqual(await self.values(seat), ["second", "elsewhere"])

    async def test_a_deletion_removes_only_what_it_has_seen(self):
        seat = await self.come()
        await self.send(seat, version("draft", "run", None, c=1, a=2), ELSEWHERE, SECOND, FIRST)
        await self.start()
        self.assertCountEqual(await self.values(seat), [None, "elsewhere"])

    async def test_a_page_hears_only_what_is_new_to_it(self):
        seat = await self.come()
        since = (await self.send(seat, SECOND))["since"]
        self.assertEqual((await self.send(seat, since=since))["work"], [])
        self.assertEqual((await self.send(seat, ELSEWHERE, since=since))["work"], [])
        self.assertEqual((await self.send(seat, since=since))["work"], [ELSEWHERE])
        await self.start()
        self.assertEqual((await self.send(seat, since=since))["work"], [SECOND, ELSEWHERE])

    async def test_any_character_and_a_torn_line_survive_a_restart(self):
        seat = await self.come()
        odd = "one\u2028two\u0085three\ud83d"
        await self.send(seat, version("draft", "one", odd, a=1))
        with open(self.folder / "class/seats/01/work.jsonl", "a", encoding="utf-8") as out:
            out.write('{"kind":"dra')
        await self.start()
        await self.send(seat, FIRST)
        await self.start()
        self.assertEqual(await self.values(seat), [odd, "first"])

    async def test_replaced_versions_leave_the_file(self):
        seat = await self.come()
        for count in range(1, 21):
            await self.send(seat, version("draft", "run", f"{count:50000}", a=count))
        self.assertLess((self.folder / "class/seats/01/work.jsonl").stat().st_size, 2 * SLACK)
        await self.start()
        self.assertEqual([int(one) for one in await self.values(seat)], [20])

    async def test_a_refused_version_holds_up_no_other(self):
        seat = await self.come()
        large, damaged = version("draft", "large", "x" * LARGEST_VERSION, a=1), version("record", "voting", "{", a=1)
        refused = (await self.send(seat, large, damaged, FIRST))["refused"]
        self.assertIn("no room", refused["draft a.1 large"])
        self.assertIn("cannot read your record of the lab voting", refused["record a.1 voting"])
        self.assertEqual(await self.values(seat), ["first"])

    async def test_what_is_no_version_changes_nothing(self):
        seat = await self.come()
        changes = ({"kind": "x"}, {"clock": []}, {"clock": {"a": "1"}}, {"writer": "z"})
        for wrong in (7, {}, *(FIRST | one for one in changes)):
            answer = await self.web.post(f"{seat}sync", json={"work": [SECOND, wrong]})
            self.assertEqual(answer.status, 400, wrong)
        self.assertEqual(await self.values(seat), [])

    async def test_a_student_who_edits_code_is_not_idle(self):
        seat = await self.come()
        await self.say(seat, 0, [], shown=SHOWN)
        self.living.notebook(self.roster.students[0]).acted_at -= 600
        await self.send(seat, version("note", "last", "voting", latest=1))
        self.assertIn("idle", (await self.tiles())[0]["help"])
        await self.send(seat, version("function", "voting", {"code": "x"}, a=1))
        self.assertEqual((await self.tiles())[0]["help"], "")


if __name__ == "__main__":
    unittest.main()
