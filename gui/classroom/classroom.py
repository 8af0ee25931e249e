"""Classroom: what every class has: the door, the links, the teacher's page, and points.

used by: living.py, windows.py (what a student's page is), start.py
ideas:   every address begins with a key: that of a seat, of the teacher, or of the door where students come in. Behind it
         is what its owner may do, and nothing else. Pages ask for news every few seconds.
"""

from __future__ import annotations

import asyncio
import re
import secrets
import time
from pathlib import Path
from typing import Any

from aiohttp import web
from answers import PAGES, careful, page
from remembered_seats import cookie, cookie_name, cookies_of, offers_html, remembered
from results import BACK, Results, lab_titles
from roster import Roster, Student, Trouble, is_same, plain_name
from tiles import in_order

# aiohttp's default is 1 MB. One request may carry a whole chapter (8 MB), a record update and a run.
LARGEST_REQUEST = 12 << 20
REPEAT_WITHIN = 30  # seconds in which a form that is sent again is a double click


class Classroom:
    def __init__(self, roster: Roster, results: Results) -> None:
        self.roster = roster
        self.results = results
        self._joined: dict[int, tuple[str, float]] = {}  # by seat: the form that took it, and when

    # -- what differs from class to class

    def tile(self, student: Student, now: float) -> dict[str, Any]:
        """What the teacher sees of a student."""
        raise NotImplementedError

    async def home(self, student: Student) -> Path:
        """With all that is known of the student in it."""
        return self.roster.home(student)

    async def count_code(self, student: Student, lab: str) -> None:
        """Scores the code that the student has not had checked. `lab`: empty = all."""

    async def let_go(self, student: Student) -> None:
        """Nothing of the seat is in use any more."""
        raise NotImplementedError

    def seats(self) -> list[web.RouteDef]:
        """A student's page, and what it asks for; and the teacher's view of it."""
        raise NotImplementedError

    # -- who asks

    def student(self, request: web.Request) -> Student:
        found = self.roster.find(request.match_info["key"])
        if not found:
            raise web.HTTPNotFound
        return found

    def check_teacher(self, request: web.Request) -> None:
        if not is_same(request.match_info["key"], self.roster.teacher.key):
            raise web.HTTPNotFound

    def looked_at(self, request: web.Request) -> Student:
        """Whom the teacher has chosen."""
        self.check_teacher(request)
        found = self.roster.at(int(request.match_info["seat"]))
        if not found:
            raise web.HTTPNotFound
        return found

    # -- coming in

    async def see_door(self, request: web.Request) -> web.StreamResponse:
        if not is_same(request.match_info["key"], self.roster.door):
            raise web.HTTPNotFound
        return self.join_page(request)

    def join_page(self, request: web.Request, status: int = 200, trouble: str = "", name: str = "", id: str = "") -> web.Response:
        offers = offers_html(remembered(request.cookies, self.roster))
        return page(request, "join.html", status, offers, trouble=trouble, given_name=name, given_id=id, form=secrets.token_hex(16))

    def forget(self, request: web.Request, seat: str) -> web.Response:
        answer = web.Response(status=303, headers={"Location": self.roster.door})
        for one in self.roster.students:
            for name in cookies_of(one, request.cookies) if str(one.seat) == seat else []:
                answer.headers.add("Set-Cookie", cookie(name, "", request.secure))
        return answer

    def renew(self, request: web.Request, key: str) -> web.Response:
        """A browser that remembers a student learns their new link. Any other may be a public one, and learns nothing."""
        answer = web.Response(status=204)
        if (student := self.roster.find(key)) and cookies_of(student, request.cookies):
            answer.headers.add("Set-Cookie", cookie(cookie_name(student), key, request.secure))
        return answer

    def to_seat(self, request: web.Request, student: Student) -> web.Response:
        headers = {"Location": f"../seat/{student.key}/", "Set-Cookie": cookie(cookie_name(student), student.key, request.secure)}
        return web.Response(status=303, headers=headers)

    async def come_in(self, request: web.Request) -> web.StreamResponse:
        await self.see_door(request)
        said = await request.post()
        if "forget" in said:
            return self.forget(request, str(said["forget"]))
        if "renew" in said:
            return self.renew(request, str(said["renew"]))
        name, id, form = str(said.get("name", "")), str(said.get("id", "")), str(said.get("form", ""))
        if not plain_name(name):
            return self.join_page(request, 400, "Enter your name, so that your teacher can tell whose work this is.", name, id)
        if taken := self.roster.with_id(id) or self.roster.named(name):
            first_form, when = self._joined.get(taken.seat, ("", 0.0))
            if form and is_same(form, first_form) and time.time() - when < REPEAT_WITHIN and not taken.is_freed:
                return self.to_seat(request, taken)
            remedy = "ask your teacher to give you your seat back" if taken.is_freed else "open your own link again, or ask your teacher for it"
            if self.roster.with_id(id):
                words = f"Somebody has already joined with this e-mail address or student number. If that's you, {remedy}."
            else:
                words = f"{taken.name} has already joined. If that's you, {remedy}. Otherwise, add something to your name to make it unique."
            return self.join_page(request, 409, words, name, id)
        student = self.roster.add(name, id)
        self._joined[student.seat] = (form, time.time())
        return self.to_seat(request, student)

    # -- the teacher

    async def see_class(self, request: web.Request) -> web.StreamResponse:
        self.check_teacher(request)
        return page(request, "class.html")

    def class_facts(self) -> dict[str, Any]:
        now = time.time()
        tiles = in_order(self.tile(one, now) for one in self.roster.seated())
        return {
            "students": tiles,
            "freed": [{"seat": one.seat, "name": one.title()} for one in self.roster.students if one.is_freed],
            "door": self.roster.door,
            "seats": self.roster.seats,
            "titles": lab_titles(),
        }

    async def class_news(self, request: web.Request) -> web.StreamResponse:
        self.check_teacher(request)
        return web.json_response(self.class_facts())

    async def see_link(self, request: web.Request) -> web.StreamResponse:
        """For who has lost it. `new`: whoever has found the old one finds nothing there."""
        student = self.looked_at(request)
        if student.seat == 0:
            raise web.HTTPNotFound
        if (await request.text()) == "new":
            self.roster.new_link(student)
        return web.json_response({"link": f"seat/{student.key}/"})

    async def free_seat(self, request: web.Request) -> web.StreamResponse:
        student = self.looked_at(request)
        if student.seat == 0:
            raise web.HTTPNotFound
        await self.let_go(student)
        self.roster.free(student)
        return web.json_response({})

    async def seat_again(self, request: web.Request) -> web.StreamResponse:
        student = self.looked_at(request)
        if student.seat == 0:
            raise web.HTTPNotFound
        self.roster.seat_again(student)
        return web.json_response({"link": f"seat/{student.key}/"})

    async def set_id(self, request: web.Request) -> web.StreamResponse:
        """What a platform knows the student by: an e-mail address or a student number."""
        student = self.looked_at(request)
        if student.seat == 0:
            raise web.HTTPNotFound
        id = await request.text()
        if (other := self.roster.with_id(id)) and other is not student:
            raise Trouble(f"{other.title()} already has the ID {other.id}, and a gradebook takes each ID only once.")
        self.roster.set_id(student, id)
        return web.json_response({"id": student.id})

    async def homes(self, lab: str) -> list[tuple[Student, Path]]:
        await asyncio.gather(*(self.count_code(one, lab) for one in self.roster.students))
        return [(one, await self.home(one)) for one in list(self.roster.students)]

    async def hand_back(self, request: web.Request) -> web.StreamResponse:
        """A lab's points as a report or as a learning platform takes them, or pages for the students."""
        self.check_teacher(request)
        way, lab = request.match_info["way"], request.query.get("lab", "")
        if way not in BACK or not re.fullmatch(r"[a-z0-9-]+", lab):
            raise web.HTTPNotFound
        to = self.roster.folder / "back" / f"{lab}-{BACK[way]}"
        to.parent.mkdir(mode=0o700, exist_ok=True)
        to.unlink(missing_ok=True)
        caveats = await self.results.hand_back(way, lab, await self.homes(lab), to)
        return web.json_response({"file": f"back/{to.name}", **caveats})

    async def see_back(self, request: web.Request) -> web.StreamResponse:
        self.check_teacher(request)
        file = self.roster.folder / "back" / request.match_info["name"]
        if not file.is_file():
            raise web.HTTPNotFound
        named = {"Content-Disposition": f'attachment; filename="{file.name}"'}
        return web.FileResponse(file, headers=named)

    async def see_results(self, request: web.Request) -> web.StreamResponse:
        """Of a lab, or of all that somebody has begun."""
        self.check_teacher(request)
        lab = request.query.get("lab", "")
        students = await self.homes(lab)
        if request.path.endswith(".csv"):
            text = await self.results.csv(lab, students)
            named = {"Content-Disposition": 'attachment; filename="results.csv"'}
            return web.Response(text=text, content_type="text/csv", headers=named)
        return web.json_response(await self.results.table(lab, students))

    def app(self) -> web.Application:
        app = web.Application(middlewares=[careful], client_max_size=LARGEST_REQUEST)
        app.add_routes(
            [
                *self.seats(),  # first, as most is asked there
                web.get("/join/{key}", self.see_door),
                web.post("/join/{key}", self.come_in),
                web.get("/class/{key}/", self.see_class),
                web.get("/class/{key}/news", self.class_news),
                web.get("/class/{key}/results", self.see_results),
                web.get("/class/{key}/results.csv", self.see_results),
                web.post(r"/class/{key}/{seat:\d{1,4}}/link", self.see_link),
                web.post(r"/class/{key}/{seat:\d{1,4}}/free", self.free_seat),
                web.post(r"/class/{key}/{seat:\d{1,4}}/again", self.seat_again),
                web.post(r"/class/{key}/{seat:\d{1,4}}/id", self.set_id),
                web.post("/class/{key}/back/{way}", self.hand_back),
                web.get(r"/class/{key}/back/{name:[a-z0-9-]+\.\w+}", self.see_back),
                web.static("/page", PAGES),
            ]
        )
        return app
