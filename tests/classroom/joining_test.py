"""Tests that the join page offers a browser the students who have joined in it, and no others."""

import re
import unittest

from living_test import Case


class Joining(Case):
    async def offered(self):
        return await (await self.web.get(f"/join/{self.roster.door}")).text()

    async def test_a_browser_continues_as_its_students_until_it_forgets_them(self):
        seats = [await self.come(name) for name in ("Student <A>", "Student B")]
        again = await self.web.post(f"/join/{self.roster.door}", data={"name": "Student B"})
        self.assertIn(seats[1], await again.text())
        self.assertIn("Continue as Student &lt;A&gt;", await self.offered())
        await self.web.post(f"/join/{self.roster.door}", data={"forget": "1"})
        self.assertNotIn(seats[0], await self.offered())
        self.assertIn(seats[1], await self.offered())
        self.assertEqual(len(self.roster.students), 2)

    async def test_a_refused_name_takes_no_seat_and_keeps_the_form(self):
        await self.come("Student A")
        for name, status in ((" \u200b", 400), ("student a", 409)):
            answer = await self.web.post(f"/join/{self.roster.door}", data={"name": name, "id": 'a"@example.org'})
            self.assertEqual(answer.status, status)
            self.assertIn('value="a&quot;@example.org"', await answer.text())
        self.assertEqual(len(self.roster.students), 1)

    async def test_a_double_click_leads_to_the_one_seat(self):
        form = {"name": "Student A", "id": "7", "form": re.search(r'name="form" value="(\w+)"', await self.offered())[1]}
        answers = [await self.web.post(f"/join/{self.roster.door}", data=form, allow_redirects=False) for _ in range(2)]
        self.assertEqual({one.headers["Location"] for one in answers}, {f"../seat/{self.roster.students[0].key}/"})
        for other in ({"form": "other"}, {"form": "other", "name": "Student B"}):
            self.assertEqual((await self.web.post(f"/join/{self.roster.door}", data=form | other)).status, 409)
        self.assertEqual(len(self.roster.students), 1)

    async def test_only_a_browser_that_knows_the_student_learns_their_new_link(self):
        await self.come("Student A")
        for knows in (True, False):
            self.roster.new_link(self.roster.students[0])
            await self.web.post(f"/join/{self.roster.door}", data={"renew": self.roster.students[0].key})
            self.assertEqual("Continue as" in await self.offered(), knows)
            self.web.session.cookie_jar.clear()

    async def test_a_revoked_link_and_another_browser_get_no_offer(self):
        await self.come("Student A")
        self.roster.new_link(self.roster.students[0])
        self.assertNotIn("Continue as", await self.offered())
        await self.come("Student B")
        self.web.session.cookie_jar.clear()
        self.assertNotIn("Continue as", await self.offered())


if __name__ == "__main__":
    unittest.main()
