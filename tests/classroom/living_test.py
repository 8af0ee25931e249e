"""A class whose students have clusters in their browsers: what the server keeps, and whom it tells what."""

import json
import re
import sys
import tempfile
import time
import unittest
from pathlib import Path

SKIPPED = 77
try:
    from aiohttp.test_utils import TestClient, TestServer
except ImportError:
    print("left out: python3-aiohttp is not installed")
    sys.exit(SKIPPED)

sys.path.insert(0, str(Path(__file__).parents[2] / "gui/classroom"))

from checks import Checks
from living import Living
from notebook import MOST_LINES
from kept import RECORD
from results import Results
from roster import Roster

GRADER = str(Path(__file__).with_name("stand_in_grader.py"))
PAGE = '<!doctype html><html><head></head><body><script src="page.js"></script></body></html>'
LAB = {"ask": "lab", "do": "open", "lab": "first-watch", "record": "{}"}
SHOWN = {
    "lab": "the first watch",
    "number": 1,
    "part": 2,
    "done": [True, False],
    "wrong": 0,
}


def version(kind, name, value, **clock):
    """The clock's first entry is the writer's."""
    return {"kind": kind, "name": name, "writer": next(iter(clock)), "clock": clock, "time": sum(clock.values()), "value": value}


class Case(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self):
        made = tempfile.TemporaryDirectory()
        self.addCleanup(made.cleanup)
        self.folder = Path(made.name)
        site = self.folder / "site"
        site.mkdir()
        (site / "index.html").write_text(PAGE)
        (site / "core.js").write_text("'use strict';")
        (site / "orrery.wasm.gz").write_bytes(b"packed")
        await self.start()

    async def start(self):
        """Also again, as after a power cut: nobody has said goodbye."""
        self.roster = Roster(self.folder / "class", 5)
        self.living = Living(
            self.roster, self.folder / "site", Results([GRADER]), Checks([GRADER])
        )
        self.web = TestClient(TestServer(self.living.app()))
        await self.web.start_server()
        self.addAsyncCleanup(self.web.close)
        self.teacher = f"/class/{self.roster.teacher.key}"
        self.site = (await self.kept(f"{self.teacher}/0/"))["site"]

    async def come(self, name=""):
        name = name or f"Student {len(self.roster.students) + 1}"
        answer = await self.web.post(
            f"/join/{self.roster.door}", data={"name": name}, allow_redirects=False
        )
        self.assertEqual(answer.status, 303, await answer.text())
        return re.sub(r"^\.\.", "", answer.headers["Location"])

    async def say(self, seat, begin, lines, chapter="one", **more):
        said = {"chapter": chapter, "site": self.site, "from": begin, "lines": lines, **more}
        return await (await self.web.post(f"{seat}sync", json=said)).json()

    async def kept(self, seat):
        return await (await self.web.get(f"{seat}kept")).json()

    async def send(self, seat, *work, since=""):
        return await (await self.web.post(f"{seat}sync", json={"work": work, "since": since})).json()

    async def values(self, seat):
        return [one["value"] for one in (await self.kept(seat))["work"]]

    async def lines(self):
        """As the teacher gets them of the first student."""
        return (await self.kept(f"{self.teacher}/1/"))["lines"][1:]

    async def tiles(self):
        return (await (await self.web.get(f"{self.teacher}/news")).json())["students"]


class Keeping(Case):
    async def test_nothing_that_was_heard_is_lost(self):
        seat = await self.come("Anna")
        self.assertEqual((await self.say(seat, 0, [LAB], shown=SHOWN))["have"], 1)
        self.assertEqual((await self.say(seat, 1, ["put a b", "settle"]))["have"], 3)
        await self.start()
        self.assertEqual(
            await self.lines(), [LAB, "put a b", "settle"]
        )
        tile = (await self.tiles())[0]
        self.assertEqual(
            (tile["name"], tile["part"], tile["done"]), ("Anna", 2, [True, False])
        )

    async def test_a_line_that_comes_twice_is_taken_once(self):
        seat = await self.come()
        await self.say(seat, 0, ["put a 1", "put a 2"])
        self.assertEqual((await self.say(seat, 1, ["put a 2", "put a 3"]))["have"], 3)
        self.assertEqual((await self.say(seat, 7, ["put a 9"]))["have"], 3)
        self.assertEqual(
            await self.lines(), ["put a 1", "put a 2", "put a 3"]
        )

    async def test_of_two_pages_the_later_one_counts(self):
        seat = await self.come()
        await self.say(seat, 0, ["put a 1"])
        await self.say(seat, 0, ["put b 1"], chapter="two")
        self.assertEqual((await self.say(seat, 1, ["put a 2"]))["have"], -1)
        self.assertEqual(await self.lines(), ["put b 1"])

    async def test_any_character_in_a_line_survives_a_restart(self):
        seat = await self.come()
        odd = "one\u2028two\u0085three\ud83d"
        await self.say(seat, 0, [odd, "put b 2"])
        await self.start()
        self.assertEqual(await self.lines(), [odd, "put b 2"])

    async def test_a_line_may_be_as_large_as_a_run(self):
        seat = await self.come()
        self.assertEqual((await self.say(seat, 0, ["x" * 1_100_000]))["have"], 1)
        self.assertIn("trouble", await self.say(seat, 0, ["x" * MOST_LINES], "two"))

    async def test_half_a_line_is_none(self):
        seat = await self.come()
        await self.say(seat, 0, ["put a 1"])
        file = self.folder / "class/seats/01/run.jsonl"
        with open(file, "a", encoding="utf-8") as out:
            out.write('"put b')
        await self.start()
        self.assertEqual(await self.lines(), ["put a 1"])
        await self.say(seat, 1, ["put c 1"])
        await self.start()
        self.assertEqual(await self.lines(), ["put a 1", "put c 1"])

    async def test_a_run_has_an_end(self):
        seat = await self.come()
        await self.say(seat, 0, ["put a 1"])
        file = self.folder / "class/seats/01/run.jsonl"
        with open(file, "a", encoding="utf-8") as out:
            out.write(" " * MOST_LINES)
        self.assertIn("size limit", (await self.say(seat, 1, ["x"]))["trouble"])

    async def test_what_is_no_message_changes_nothing(self):
        seat = await self.come()
        await self.say(seat, 0, ["put a 1"])
        for wrong in (b"{", b"[]", b"7", b"\xff"):
            answer = await self.web.post(f"{seat}sync", data=wrong)
            self.assertEqual(answer.status, 400, wrong)
        for wrong in (
            {"chapter": 7},
            {"chapter": "one", "from": "x", "lines": ["y"]},
            {"shown": [1], "since": 3},
        ):
            answer = await self.web.post(f"{seat}sync", json=wrong)
            self.assertEqual((await answer.json())["have"], 1, wrong)
        self.assertEqual(await self.lines(), ["put a 1"])


class Guards(Case):
    async def test_a_key_opens_what_is_its_owners_and_nothing_else(self):
        seat = await self.come("Anna")
        key = self.roster.students[0].key
        for address in (
            f"/class/{key}/1/kept",
            f"/seat/{self.roster.teacher.key}/kept",
            f"/seat/{self.roster.door}/",
            f"{seat}../class/class.json",
            f"{seat}%2e%2e%2fclass%2fclass.json",
            f"{seat}/etc/passwd",
            f"{seat}%2fetc/passwd",
            f"{seat}none.js",
            "/seat/nobody/core.js",
            "/living/index.html",
        ):
            self.assertEqual((await self.web.get(address)).status, 404, address)
        for address in ("1/link", "1/free", "gather", "0/sync", "1/again"):
            answer = await self.web.post(f"/class/{key}/{address}")
            self.assertEqual(answer.status, 404, address)

    async def test_pages_are_as_safe_as_the_others(self):
        seat = await self.come("<script>alert(1)</script>")
        await self.say(
            seat, 0, ["</script><img src=x>"], shown={"told": "<b>", "members": [{}]}
        )
        for address in (
            seat,
            f"{self.teacher}/",
            f"{self.teacher}/1/",
            f"{seat}core.js",
        ):
            answer = await self.web.get(address)
            self.assertEqual(answer.status, 200, address)
            policy = answer.headers["Content-Security-Policy"]
            self.assertIn("default-src 'self'", policy)
            self.assertRegex(policy, "frame-ancestors '(none|self)'")
            self.assertNotIn("'unsafe-", policy)
            self.assertEqual(answer.headers["Referrer-Policy"], "no-referrer")
            self.assertEqual(answer.headers["X-Content-Type-Options"], "nosniff")
            self.assertNotIn("alert(1)", await answer.text())
        self.assertEqual(
            (await self.web.get(f"{self.teacher}/1/kept")).content_type,
            "application/json",
        )

    async def test_what_is_packed_stays_packed(self):
        answer = await self.web.get(f"{await self.come()}orrery.wasm.gz")
        self.assertNotIn("Content-Encoding", answer.headers)
        self.assertEqual(await answer.read(), b"packed")


class Teaching(Case):
    async def test_the_teacher_sees_cut_links_and_the_titles_of_labs(self):
        anna = await self.come("Anna")
        members = [{"is": "leader", "term": 2, "cut": [2, "x", 99]}]
        await self.say(anna, 0, ["partition n1"], shown={"members": members})
        news = await (await self.web.get(f"{self.teacher}/news")).json()
        self.assertEqual(news["students"][0]["members"][0]["cut"], [2])
        self.assertIn("Crashes and partitions", news["titles"]["crash-and-cut"])

    async def test_everyone_who_is_here_gets_the_teachers_prepared_run(self):
        anna = await self.come("Anna")
        await self.come("Ben")
        self.assertEqual([one["words"] for one in await self.tiles()], ["not here"] * 2)
        before = (await self.say(anna, 0, [LAB, "put a 1"], shown=SHOWN))["visit"]
        refused = await self.web.post(f"{self.teacher}/gather")
        self.assertIn("in your own window first", await refused.text())
        own = f"{self.teacher}/0/"
        await self.say(own, 0, ["cluster 5"], shown={"start": True})
        self.assertEqual((await self.web.post(f"{self.teacher}/gather")).status, 503)
        await self.say(
            own, 1, ["crash n1"], shown={"members": [{"is": "x", "term": 1}]}, offered={"run": "the copy"}
        )
        answer = await self.web.post(f"{self.teacher}/gather")
        self.assertEqual(await answer.json(), {"gathered": 1})
        after = (await self.say(anna, 2, []))["visit"]
        self.assertNotEqual(after, before)
        visit = await (await self.web.get(f"{anna}visit")).json()
        self.assertEqual(visit["lines"][1:], [{"ask": "keep", "files": {"teacher.orrery": "the copy"}}, "load teacher.orrery"])
        self.assertEqual(await self.lines(), [LAB, "put a 1"])
        self.assertIsNone((await self.kept(own))["visit"])

    async def test_a_lost_link_is_given_again(self):
        anna = await self.come("Anna")
        again = await self.web.post(f"/join/{self.roster.door}", data={"name": " anna"})
        self.assertEqual(again.status, 409)
        self.assertIn("Anna has already joined", await again.text())
        self.assertEqual(len(self.roster.students), 1)
        link = f"{self.teacher}/1/link"
        same = await (await self.web.post(link, data="same")).json()
        self.assertEqual("/" + same["link"], anna)
        new = await (await self.web.post(link, data="new")).json()
        self.assertEqual((await self.web.get(anna)).status, 404)
        self.assertEqual((await self.web.get("/" + new["link"])).status, 200)

    async def test_a_student_is_the_same_after_a_freed_seat(self):
        self.roster.seats = 2
        anna = await self.come("Anna")
        await self.come("Ben")
        await self.send(anna, version("draft", "run", "a run", a=1))
        owner = (await self.kept(anna))["owner"]
        await self.web.post(f"{self.teacher}/1/free")
        self.assertEqual((await self.web.get(anna)).status, 404)
        self.assertEqual(await self.values(await self.come("Carla")), [])
        self.assertEqual([one["name"] for one in await self.tiles()], ["Ben", "Carla"])
        table = await (await self.web.get(f"{self.teacher}/results?lab=1")).json()
        self.assertEqual([row[1] for row in table[1:]], ["Anna", "Ben", "Carla"])
        self.assertIn("All 2 seats", await (await self.web.post(f"{self.teacher}/1/again")).text())
        await self.start()
        again = "/" + (await (await self.web.post(f"{self.teacher}/1/again")).json())["link"]
        self.assertNotEqual(again, anna)
        self.assertEqual(((await self.kept(again))["owner"], await self.values(again)), (owner, ["a run"]))

    async def test_who_is_stuck_stands_first(self):
        for name in ("Anna", "Ben"):
            seat = await self.come(name)
            await self.say(seat, 0, [LAB], shown=SHOWN)
        await self.say(seat, 1, [], shown={**SHOWN, "wrong": 2})
        self.assertEqual(
            [(one["name"], one["help"]) for one in await self.tiles()],
            [("Ben", "wrong twice"), ("Anna", "")],
        )

    async def test_a_page_that_is_only_left_open_does_not_change_the_tile(self):
        seat = await self.come("Anna")
        await self.say(seat, 0, [LAB], shown={**SHOWN, "wrong": 0})
        await self.say(seat, 1, [], shown={**SHOWN, "wrong": 2})
        await self.web.post(f"{seat}sync", json={"shown": {"start": True}})
        self.assertEqual([(one["part"], one["help"]) for one in await self.tiles()], [(2, "wrong twice")])

    async def test_a_broadcast_changes_neither_the_place_nor_the_time_at_it(self):
        seat = await self.come("Anna")
        await self.say(seat, 0, [LAB], shown=SHOWN)
        self.living.notebook(self.roster.students[0]).part_since -= 130
        await self.say(seat, 1, [], shown={"visits": True})
        self.assertEqual((await self.tiles())[0]["words"], "at your state")
        await self.start()
        self.assertEqual((await self.tiles())[0]["words"], "left at part 2")
        await self.say(seat, 1, [], shown=SHOWN)
        self.assertEqual((await self.tiles())[0]["words"], "part 2, 2 min")

    async def test_a_tile_is_done_when_the_records_and_the_code_are(self):
        seat = await self.come("Anna")
        await self.say(seat, 0, [LAB], shown={**SHOWN, "name": "voting", "done": [False, False]})
        await self.send(seat, *({**version("record", "voting", "{}", **{tab: 1}), "done": [tab == "a", tab == "b"]} for tab in "ab"))
        (tile,) = await self.tiles()
        self.assertEqual((tile["done"], tile["over"], tile["words"]), ([True, True, False], False, "code, 0 min"))
        (self.folder / "class/seats/01/functions.json").write_text('{"voting": {"points": 8, "of": 8}}')
        self.assertEqual((await self.tiles())[0]["words"], "done")

    async def test_points_go_to_a_platform(self):
        record = {"format": 2, "first-watch 1 lines": "step\n"}
        for name in ("Anna", "Ben_7"):
            await self.come(name)
            file = self.roster.home(self.roster.students[-1]) / RECORD
            file.parent.mkdir(parents=True)
            file.write_text(json.dumps(record))
        await self.web.post(f"{self.teacher}/1/id", data=" anna@example.org\n")
        address = f"{self.teacher}/back/moodle?lab=first-watch"
        told = await (await self.web.post(address)).json()
        self.assertEqual(told["left_out"], "Ben 7: no address")
        file = await self.web.get(f"{self.teacher}/{told['file']}")
        self.assertEqual(await file.text(), "Anna: anna@example.org course.json")
        for wrong in ("nothing?lab=first-watch", "moodle?lab=../1", "moodle"):
            answer = await self.web.post(f"{self.teacher}/back/{wrong}")
            self.assertEqual(answer.status, 404, wrong)
        self.assertEqual((await self.web.get("/class/x/back/a-b.csv")).status, 404)

    async def test_a_function_counts_in_the_results(self):
        """Its points are known since it was tried, also where nothing else was done in the lab."""
        await self.come("Anna")
        await self.come("Ben")
        home = self.folder / "class/seats/01"
        home.mkdir(parents=True)
        (home / "functions.json").write_text('{"voting": {"points": 7, "of": 9}}')
        results = f"{self.teacher}/results"
        table = await (await self.web.get(results)).json()
        self.assertEqual(table, [["seat", "name", "voting (of 13)"], ["1", "Anna", "10"], ["2", "Ben", ""]])
        table = await (await self.web.get(f"{results}?lab=voting")).json()
        head = ["seat", "name", "points", "of"]
        self.assertEqual(table, [head, ["1", "Anna", "10", "13"], ["2", "Ben", "3", "4"]])

    async def test_a_class_ends_at_once(self):
        await self.come("Anna")
        began = time.monotonic()
        await self.web.close()
        self.assertLess(time.monotonic() - began, 1)


if __name__ == "__main__":
    unittest.main()
