"""Windows: a class in which each student has Orrery's own window, on a display of theirs that the browser shows.

used by: start.py (--desktop, --alone)
ideas:   only a screen stays connected; all else is asked for now and then.
"""

from __future__ import annotations

import asyncio
import contextlib
import shutil
import tempfile
import time
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

from aiohttp import web
from answers import page
from classroom import Classroom
from desk import Desk, Programs, check_room
from relay import relay
from results import Results
from roster import Roster, Student, Trouble
from tiles import tile

NOVNC = Path("/usr/share/novnc")
LOOKED_AFTER = 0.5  # seconds between two looks at who computes
SENT_FOR_ALL = "for-everyone.orrery"
FROM_TEACHER = "from-your-teacher.orrery"


class Windows(Classroom):
    def __init__(self, roster: Roster, programs: Programs, results: Results) -> None:
        super().__init__(roster, results)
        self.programs = programs
        self._room = Path()  # for the displays' files, as long as the class lasts
        self._desks: dict[int, Desk] = {}

    def desk(self, student: Student) -> Desk:
        if student.seat not in self._desks:
            room = self._room / f"{student.seat:02}"
            room.mkdir(mode=0o700, exist_ok=True)
            self._desks[student.seat] = Desk(
                self.roster.home(student), room, self.programs
            )
        return self._desks[student.seat]

    def tile(self, student: Student, now: float) -> dict[str, Any]:
        return tile(student, self.desk(student), now)

    async def let_go(self, student: Student) -> None:
        desk = self._desks.pop(student.seat, None)
        if desk:
            await desk.close()

    # -- a student

    async def see_seat(self, request: web.Request) -> web.StreamResponse:
        self.student(request)
        return page(request, "seat.html")

    async def seat_news(self, request: web.Request) -> web.StreamResponse:
        student = self.student(request)
        return web.json_response(seat_facts(student, self.desk(student)))

    async def seat_screen(self, request: web.Request) -> web.StreamResponse:
        return await self._work(request, self.desk(self.student(request)))

    async def let_act(self, request: web.Request) -> web.StreamResponse:
        """The student hands the teacher the mouse, or takes it back."""
        desk = self.desk(self.student(request))
        desk.lets_teacher_act = (await request.text()) == "yes" and desk.lookers > 0
        return web.Response()

    async def _work(self, request: web.Request, desk: Desk) -> web.StreamResponse:
        try:
            await desk.open(scale_asked(request))
        except Trouble as trouble:
            desk.trouble = str(trouble)
            raise
        browser = web.WebSocketResponse(heartbeat=20, compress=False)
        await browser.prepare(request)
        desk.browsers += 1
        try:
            await relay(browser, desk.screen, lambda: True, lambda: note_act(desk))
        finally:
            desk.browsers -= 1
            desk.left_at = time.time()
        return browser

    # -- the teacher

    async def teacher_news(self, request: web.Request) -> web.StreamResponse:
        self.check_teacher(request)
        return web.json_response(
            seat_facts(self.roster.teacher, self.desk(self.roster.teacher))
        )

    async def teacher_screen(self, request: web.Request) -> web.StreamResponse:
        self.check_teacher(request)
        return await self._work(request, self.desk(self.roster.teacher))

    async def see_student(self, request: web.Request) -> web.StreamResponse:
        student = self.looked_at(request)
        return page(request, "seat.html" if student.seat == 0 else "look.html")

    async def student_news(self, request: web.Request) -> web.StreamResponse:
        student = self.looked_at(request)
        return web.json_response(seat_facts(student, self.desk(student)))

    async def student_screen(self, request: web.Request) -> web.StreamResponse:
        """To look only, unless the student lets the teacher act."""
        desk = self.desk(self.looked_at(request))
        if not desk.is_up():
            raise Trouble("This student isn't here now.")
        browser = web.WebSocketResponse(heartbeat=20, compress=False)
        await browser.prepare(request)
        desk.lookers += 1
        try:
            await relay(
                browser, desk.screen, lambda: desk.lets_teacher_act, lambda: None
            )
        finally:
            desk.lookers -= 1
            desk.lets_teacher_act = desk.lets_teacher_act and desk.lookers > 0
            desk.left_at = time.time()
        return browser

    async def gather(self, request: web.Request) -> web.StreamResponse:
        """Everyone who is here sees the teacher's run; each one's own is kept by his window."""
        self.check_teacher(request)
        teacher = self.desk(self.roster.teacher)
        if teacher.is_up() and not teacher.shown.get("members"):
            raise Trouble(
                "Your own window shows its start page: open a lab or a cluster there first."
            )
        run = teacher.home / SENT_FOR_ALL
        run.unlink(missing_ok=True)
        if not teacher.tell(f"save {SENT_FOR_ALL}") or not await appears(run):
            raise Trouble(
                "Open your own window first: its run is what the students will see."
            )
        count = 0
        for student in self.roster.seated():
            desk = self.desk(student)
            if not desk.is_up():
                continue
            shutil.copyfile(run, desk.home / FROM_TEACHER)
            count += desk.tell(f"visit {FROM_TEACHER}")
        return web.json_response({"gathered": count})

    # -- as long as the class lasts

    async def look_after(self, _: web.Application) -> AsyncIterator[None]:
        self._room = Path(tempfile.mkdtemp(prefix="orrery-class-"))
        check_room(self._room / "00")
        task = asyncio.create_task(self._look_after())
        yield
        task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await task
        await asyncio.gather(*(desk.close() for desk in self._desks.values()))
        shutil.rmtree(self._room, ignore_errors=True)

    async def _look_after(self) -> None:
        while True:
            await asyncio.sleep(LOOKED_AFTER)
            for desk in self._desks.values():
                desk.settle_accounts(time.monotonic())
                if desk.is_left():
                    await desk.close()

    def seats(self) -> list[web.RouteDef]:
        return [
            web.get("/seat/{key}/", self.see_seat),
            web.get("/seat/{key}/news", self.seat_news),
            web.get("/seat/{key}/screen", self.seat_screen),
            web.post("/seat/{key}/let-act", self.let_act),
            web.post("/class/{key}/gather", self.gather),
            web.get("/class/{key}/0/news", self.teacher_news),
            web.get("/class/{key}/0/screen", self.teacher_screen),
            web.get(r"/class/{key}/{seat:\d{1,4}}/", self.see_student),
            web.get(r"/class/{key}/{seat:\d{1,4}}/news", self.student_news),
            web.get(r"/class/{key}/{seat:\d{1,4}}/screen", self.student_screen),
        ]

    def app(self) -> web.Application:
        app = super().app()
        app.add_routes([web.static("/novnc", NOVNC)])
        app.cleanup_ctx.append(self.look_after)
        return app


def note_act(desk: Desk) -> None:
    desk.acted_at = time.time()


def seat_facts(student: Student, desk: Desk) -> dict[str, object]:
    return {
        "title": student.title(),
        "trouble": desk.trouble,
        "teacher": "acts" if desk.lets_teacher_act else "looks" if desk.lookers else "",
        "scale": desk.scale if desk.is_up() else 0,
    }


def scale_asked(request: web.Request) -> float:
    """Pixels of the screen for one of the page's, in quarters."""
    try:
        asked = float(request.query.get("scale", "1"))
    except ValueError:
        return 1.0
    return min(2.0, round(asked * 4) / 4) if 1 <= asked <= 8 else 1.0


async def appears(file: Path, patience: float = 10) -> bool:
    """Files are written whole."""
    end = time.monotonic() + patience
    while not file.exists():
        if time.monotonic() > end:
            return False
        await asyncio.sleep(0.05)
    return True
