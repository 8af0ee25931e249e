"""A class at work: real displays, and a stand-in for the window. Each guard is tried by going past it."""

import asyncio
import os
import re
import shutil
import sys
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock

SKIPPED = 77
if not shutil.which("Xvnc") or not Path("/usr/share/novnc/core/rfb.js").exists():
    print("left out: tigervnc-standalone-server and novnc are not installed")
    sys.exit(SKIPPED)
try:
    from aiohttp import WSMsgType, WSServerHandshakeError
    from aiohttp.test_utils import TestClient, TestServer
except ImportError:
    print("left out: python3-aiohttp is not installed")
    sys.exit(SKIPPED)

sys.path.insert(0, str(Path(__file__).parents[2] / "gui/classroom"))

from classroom import LARGEST_REQUEST
from desk import Programs
from limits import Account, Limits
from parts_test import CLICK, GREETED, KEY
from results import Results
from roster import Roster
from windows import Windows

WINDOW = str(Path(__file__).with_name("stand_in.py"))
GRADER = str(Path(__file__).with_name("stand_in_grader.py"))


async def until(holds, seconds=20):
    end = time.monotonic() + seconds
    while not holds():
        if time.monotonic() > end:
            raise AssertionError("it never came to that")
        await asyncio.sleep(0.05)


def listens_to_the_network(process):
    """Ports are in the list of the whole system; a process has their numbers among its files."""
    own = {os.readlink(one) for one in Path(f"/proc/{process}/fd").iterdir()}
    lines = [
        line.split()
        for name in ("tcp", "tcp6")
        for line in Path(f"/proc/net/{name}").read_text().split("\n")[1:]
    ]
    return any(f"socket:[{line[9]}]" in own for line in lines if line)


class Case(unittest.IsolatedAsyncioTestCase):
    limits = Limits()

    async def asyncSetUp(self):
        made = tempfile.TemporaryDirectory()
        self.addCleanup(made.cleanup)
        self.roster = Roster(Path(made.name), 3)
        self.classroom = Windows(
            self.roster, Programs([WINDOW], self.limits), Results([GRADER])
        )
        self.web = TestClient(TestServer(self.classroom.app()))
        await self.web.start_server()
        self.addAsyncCleanup(self.web.close)
        self.teacher = f"/class/{self.roster.teacher.key}"

    async def come(self, name=""):
        """Gives the address of the seat."""
        name = name or f"Student {len(self.roster.students) + 1}"
        answer = await self.web.post(
            f"/join/{self.roster.door}", data={"name": name}, allow_redirects=False
        )
        self.assertEqual(answer.status, 303, await answer.text())
        return re.sub(r"^\.\.", "", answer.headers["Location"])

    async def look_at(self, screen):
        """A browser that has greeted the display, and has heard how large it is."""
        browser = await self.web.ws_connect(screen)
        for piece in (GREETED[:12], GREETED[12:13], GREETED[13:]):
            self.assertEqual((await browser.receive(timeout=10)).type, WSMsgType.BINARY)
            await browser.send_bytes(piece)
        await browser.receive(timeout=10)
        return browser

    def desk(self, seat):
        return self.classroom.desk([self.roster.teacher, *self.roster.students][seat])

    async def tiles(self):
        return (await (await self.web.get(f"{self.teacher}/news")).json())["students"]


class Visits(Case):
    async def test_a_window_starts_at_the_first_visit_and_stays(self):
        seat = await self.come("Anna")
        self.assertFalse(self.desk(1).is_up())
        browser = await self.look_at(f"{seat}screen")
        await until(lambda: self.desk(1).shown)
        before = self.desk(1).processes()
        await browser.close()
        await until(lambda: self.desk(1).browsers == 0)
        await (await self.look_at(f"{seat}screen")).close()
        self.assertEqual(self.desk(1).processes(), before)
        self.assertEqual([one["name"] for one in await self.tiles()], ["Anna"])

    async def test_a_crash_takes_nobody_else_along(self):
        browsers = [await self.look_at(f"{await self.come()}screen") for _ in range(2)]
        await until(lambda: self.desk(1).shown and self.desk(2).shown)
        others = self.desk(2).processes()
        self.desk(1).tell("crash")
        starts = self.desk(1).home / "starts"
        await until(lambda: starts.read_text().count("\n") == 2)
        self.assertEqual(self.desk(2).processes(), others)
        self.assertTrue(self.desk(1).is_up())
        self.assertFalse(browsers[0].closed or browsers[1].closed)

    async def test_who_crashes_again_and_again_hears_of_it(self):
        seat = await self.come()
        browser = await self.look_at(f"{seat}screen")
        starts = self.desk(1).home / "starts"
        for count in range(1, 4):
            await until(
                lambda count=count: (
                    starts.exists() and starts.read_text().count("\n") == count
                )
            )
            await until(self.desk(1).is_up)
            self.desk(1).tell("crash")
        await until(lambda: self.desk(1).trouble)
        self.assertIn(
            "crashed 3 times",
            (await (await self.web.get(f"{seat}news")).json())["trouble"],
        )
        self.assertEqual((await self.tiles())[0]["help"], "crashed")
        await browser.close()


class Guards(Case):
    async def test_a_key_opens_what_is_its_owners_and_nothing_else(self):
        anna, ben = await self.come("Anna"), await self.come("Ben")
        key = self.roster.students[0].key
        self.assertEqual((await self.web.get(anna)).status, 200)
        others = [
            f"/class/{key}/",
            f"/class/{key}/news",
            f"/class/{key}/2/screen",
            f"/class/{key}/results",
            f"/join/{key}",
            f"/seat/{self.roster.door}/",
            f"/seat/{self.roster.teacher.key}/",
            f"{ben[:-2]}x/",
            "/",
            "/seat/",
            "/page/../start.py",
            "/page/%2e%2e/start.py",
        ]
        for address in others:
            answer = await self.web.get(address)
            self.assertEqual(answer.status, 404, address)
            self.assertIn("This link is not valid", await answer.text())
        with self.assertRaises(WSServerHandshakeError):
            await self.web.ws_connect(f"/class/{key}/2/screen")
        self.assertEqual((await self.web.post(f"/class/{key}/gather")).status, 404)

    async def test_what_is_refused_is_a_page_as_safe_as_the_others(self):
        seat = await self.come("Anna")
        answers = {
            404: await self.web.get("/nowhere"),
            405: await self.web.delete(seat),
            413: await self.web.post(
                f"/join/{self.roster.door}", data={"name": "x" * LARGEST_REQUEST}
            ),
            403: await self.web.get("/page/"),
        }
        with mock.patch("windows.seat_facts", side_effect=ValueError("a secret")):
            answers[500] = await self.web.get(f"{seat}news")
        for status, answer in answers.items():
            self.assertEqual(answer.status, status)
            self.assertIn("<h1>Orrery</h1>", await answer.text())
            self.assertNotIn("a secret", await answer.text())
            self.assertIn(
                "frame-ancestors 'none'", answer.headers["Content-Security-Policy"]
            )
            self.assertEqual(answer.headers["X-Content-Type-Options"], "nosniff")

    async def test_the_teachers_page_has_no_key_of_a_student(self):
        await self.come("Anna")
        news = await (await self.web.get(f"{self.teacher}/news")).text()
        self.assertIn("Anna", news)
        self.assertNotIn(self.roster.students[0].key, news)

    async def test_a_display_is_reached_by_its_file_alone(self):
        await self.look_at(f"{await self.come()}screen")
        desk = self.desk(1)
        display = desk.processes()[0]
        self.assertFalse(listens_to_the_network(display))
        self.assertEqual(desk.screen.stat().st_mode & 0o077, 0)
        self.assertEqual(desk.screen.parent.parent.stat().st_mode & 0o077, 0)

    async def test_everybody_has_a_display_of_their_own(self):
        seats = [await self.come() for _ in range(3)]
        await asyncio.gather(*(self.look_at(f"{seat}screen") for seat in seats))
        names = {self.desk(seat)._display.name for seat in (1, 2, 3)}
        self.assertEqual(len(names), 3, names)

    async def test_a_display_refuses_who_has_not_its_cookie(self):
        await self.look_at(f"{await self.come()}screen")
        number = self.desk(1)._display.name[1:]
        reader, writer = await asyncio.open_unix_connection(f"/tmp/.X11-unix/X{number}")
        writer.write(
            b"l\0" + (11).to_bytes(2, "little") + bytes(8)
        )  # X11 without a word of authorization
        self.assertEqual((await reader.read(1)), b"\0")
        writer.close()

    async def test_the_teacher_has_hands_only_if_the_student_lets_her(self):
        seat = await self.come()
        await self.look_at(f"{seat}screen")
        said = []
        fake = self.desk(1).screen.with_name("fake")

        async def hear(reader, writer):
            while piece := await reader.read(1000):
                said.append(piece)
            writer.close()

        async with await asyncio.start_unix_server(hear, fake):
            self.desk(1)._display.socket = fake
            looking = await self.web.ws_connect(f"{self.teacher}/1/screen")
            await looking.send_bytes(GREETED + KEY + CLICK)
            await until(lambda: b"".join(said) == GREETED)
            self.assertEqual(
                (await (await self.web.get(f"{seat}news")).json())["teacher"], "looks"
            )
            await self.web.post(f"{seat}let-act", data="yes")
            await looking.send_bytes(CLICK)
            await until(lambda: b"".join(said) == GREETED + CLICK)
            await self.web.post(f"{seat}let-act", data="no")
            await looking.send_bytes(KEY + bytes([3]) + bytes(9))
            await until(
                lambda: b"".join(said) == GREETED + CLICK + bytes([3]) + bytes(9)
            )
            # Who has gone finds no open door when she comes back.
            await self.web.post(f"{seat}let-act", data="yes")
            await looking.close()
            await until(lambda: self.desk(1).lookers == 0)
            self.assertFalse(self.desk(1).lets_teacher_act)

    async def test_names_are_text(self):
        name = "<script>alert(1)</script>"
        seat = await self.come(name)
        self.assertEqual((await self.tiles())[0]["name"], name)
        news = await self.web.get(f"{seat}news")
        self.assertEqual(news.content_type, "application/json")
        for page in (seat, f"{self.teacher}/"):
            answer = await self.web.get(page)
            self.assertNotIn("<script>alert", await answer.text())
            self.assertIn(
                "default-src 'self'", answer.headers["Content-Security-Policy"]
            )

    async def test_more_students_than_seats(self):
        for _ in range(3):
            await self.come()
        answer = await self.web.post(f"/join/{self.roster.door}", data={"name": "late"})
        self.assertEqual(answer.status, 503)
        self.assertIn("All 3 seats of this class are taken", await answer.text())


class Idle(Case):
    limits = Limits(idle_minutes=0.02)

    async def test_nobody_there_no_programs(self):
        seat = await self.come()
        browser = await self.look_at(f"{seat}screen")
        await until(lambda: self.desk(1).shown)
        processes = self.desk(1).processes()
        await asyncio.sleep(2)
        self.assertTrue(self.desk(1).is_up())
        await browser.close()
        await until(
            lambda: (
                not self.desk(1).is_up()
                and not any(Path(f"/proc/{one}").exists() for one in processes)
            )
        )
        await self.look_at(f"{seat}screen")
        self.assertTrue(self.desk(1).is_up())


class Busy(Case):
    limits = Limits(processor=0.02)

    @mock.patch.object(Account, "SAVED", 0.2)
    async def test_an_endless_run_disturbs_nobody(self):
        for _ in range(2):
            await self.look_at(f"{await self.come()}screen")
        await until(lambda: self.desk(1).shown and self.desk(2).shown)
        self.desk(1).tell("busy")
        window = self.desk(1).processes()[1]
        # Stopped again and again, once its savings are used up.
        await until(lambda: " T " in Path(f"/proc/{window}/stat").read_text(), 60)
        self.desk(2).tell('show {"part": 2}')
        await until(lambda: self.desk(2).shown["part"] == 2)


class Teaching(Case):
    async def test_everyone_gets_the_teachers_run(self):
        for _ in range(2):
            await self.look_at(f"{await self.come()}screen")
        await self.come("not here")
        refused = await self.web.post(f"{self.teacher}/gather")
        self.assertIn("Open your own window first", await refused.text())
        await self.look_at(f"{self.teacher}/0/screen")
        await until(lambda: all(self.desk(seat).shown for seat in range(3)))
        answer = await self.web.post(f"{self.teacher}/gather")
        self.assertEqual(await answer.json(), {"gathered": 2})
        await until(lambda: all(self.desk(seat).shown["visits"] for seat in (1, 2)))
        self.assertEqual(self.desk(2).shown["run"], "a run of mine")
        self.assertEqual(
            [one["words"] for one in await self.tiles()],
            ["at your state", "at your state", "not here"],
        )

    async def test_who_needs_help_stands_first(self):
        for name in ("Anna", "Ben", "Carla"):
            await self.look_at(f"{await self.come(name)}screen")
        await until(lambda: all(self.desk(seat).shown for seat in (1, 2, 3)))
        self.desk(1).tell('show {"done": [true]}')
        self.desk(3).tell('show {"wrong": 2}')
        await until(lambda: self.desk(1).shown["done"] == [True] and self.desk(3).shown["wrong"])
        tiles = await self.tiles()
        self.assertEqual([one["name"] for one in tiles], ["Carla", "Ben", "Anna"])
        self.assertEqual([one["help"] for one in tiles], ["wrong twice", "", ""])
        self.desk(2).part_since -= 21 * 60
        self.assertEqual((await self.tiles())[0]["help"], "21 min at part 1")

    async def test_results_are_a_table_with_names(self):
        await self.come("=Anna")
        await self.come("Ben")
        record = (
            self.roster.home(self.roster.students[0])
            / ".local/share/orrery/course.json"
        )
        record.parent.mkdir(parents=True)
        record.write_text("{}")
        table = await (await self.web.get(f"{self.teacher}/results?lab=1")).json()
        self.assertEqual(
            table, [["seat", "name", "points", "of"], ["1", "=Anna", "3", "4"], ["2", "Ben", "3", "4"]]
        )
        sheet = await self.web.get(f"{self.teacher}/results.csv?lab=1")
        self.assertEqual(
            await sheet.text(), "\ufeffseat,name,points,of\r\n1,'=Anna,3,4\r\n2,Ben,3,4\r\n"
        )
        self.roster.students[1].id = "007"
        sheet = await self.web.get(f"{self.teacher}/results.csv?lab=1")
        self.assertEqual([row.split(",")[-1] for row in (await sheet.text()).split()], ["id", "", "007"])
        wrong = await self.web.get(f"{self.teacher}/results?lab=--help")
        self.assertIn("--help: no such lab", await wrong.text())


if __name__ == "__main__":
    unittest.main()
