"""Living: a class whose students have a cluster of their own in the page; the server keeps their work.

used by: start.py
ideas:   the browsers do the work. This side hands out files, writes down what each student did, and tells the teacher
         who is stuck. Looking at somebody's run is playing the same lines again in the teacher's own page, so nobody is
         disturbed; bringing everyone to one state is the same the other way round.
"""

from __future__ import annotations

import asyncio
import json
import secrets
import time
from pathlib import Path
from typing import Any

from aiohttp import web
from answers import page
from bounded_json import parse_json
from checks import Checks, functions
from classroom import Classroom
from kept import FUNCTIONS, RECORD, read_json, write_whole
from members import is_for_members, languages, vetted
from notebook import Notebook, read_lines
from portfolio import Portfolio
from results import Results, all_labs
from roster import Roster, Student, Trouble
from seat_site import SeatSite, Served
from tiles import place_words, tile
from versions import version_in

FOR_EVERYONE = "for-everyone.json"
OFFERED = "offered.json"  # the teacher's run, as their page has prepared it for others
WITHHELD = "A graded class does not serve this page, because it shows solutions of the labs."
OUTSIDE = (
    "This address belongs to no student. Open your own link to the class in this browser: "
    "it offers you any work that you have done here."
)
LOOKS = 10  # seconds since the teacher's page has asked last

# WebAssembly is compiled in the page, and in the worker that has these headers of its own.
SAFE = (
    "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data: blob:; "
    "base-uri 'self'; form-action 'self'; frame-ancestors 'none'"
)


class Living(Classroom):
    def __init__(
        self,
        roster: Roster,
        site: Path,
        results: Results,
        checks: Checks,
        replaced: dict[str, bytes | None] | None = None,
    ) -> None:
        """`replaced`: files to serve instead of the site's, or None for those to withhold."""
        super().__init__(roster, results)
        self.site = SeatSite(site, replaced or {})
        self.checks = checks
        self._notebooks: dict[int, Notebook] = {}
        self._portfolios: dict[int, Portfolio] = {}
        self._visit = read_json(roster.folder / FOR_EVERYONE)

    def notebook(self, student: Student) -> Notebook:
        if student.seat not in self._notebooks:
            self._notebooks[student.seat] = Notebook(self.roster.home(student))
        return self._notebooks[student.seat]

    def portfolio(self, student: Student) -> Portfolio:
        if student.seat not in self._portfolios:
            self._portfolios[student.seat] = Portfolio(self.roster.home(student), self.roster.is_graded)
        return self._portfolios[student.seat]

    def tile(self, student: Student, now: float) -> dict[str, Any]:
        """The page in which the student acted last says where they are, and their work says how far they have come."""
        notebook = self.notebook(student)
        shown = dict(notebook.shown)
        if (lab := shown.get("name", "")) and shown.get("lab"):
            shown["done"] = (self.portfolio(student).parts_done(lab) or shown.get("done", []))[:20]
            if lab in functions() or (lab in all_labs() and is_for_members(lab)):
                shown["code"] = read_json(self.roster.home(student) / FUNCTIONS).get(lab, {})
        return tile(student, notebook, now, shown)

    async def count_code(self, student: Student, lab: str) -> None:
        portfolio = self.portfolio(student)
        for one in all_labs():
            if lab in ("", one):
                await self.checks.count(portfolio.home, one, portfolio.code_for(one))

    async def home(self, student: Student) -> Path:
        portfolio = self.portfolio(student)
        await asyncio.to_thread(portfolio.settle, portfolio.unsettled(), self.results.orrery, student)
        return portfolio.home

    async def let_go(self, student: Student) -> None:
        self._notebooks.pop(student.seat, None)

    # -- who works: a student, or the teacher in a window of her own

    def owner(self, request: web.Request) -> Student:
        if request.path.startswith("/seat/"):
            return self.student(request)
        self.check_teacher(request)
        return self.roster.teacher

    async def see_file(self, request: web.Request) -> web.StreamResponse:
        self.owner(request)
        name = request.match_info["name"]
        if self.site.withholds(name):
            return page(request, "sorry.html", 404, words=WITHHELD)
        if served := self.site.file(name):
            return response_of(served)
        raise web.HTTPNotFound

    async def see_outside(self, request: web.Request) -> web.StreamResponse:
        """Earlier releases served the site here, and students may have kept the address."""
        return page(request, "sorry.html", 404, words=OUTSIDE)

    async def see_who(self, request: web.Request) -> web.StreamResponse:
        """For the bar on each of the seat's pages."""
        student = self.owner(request)
        door = {"door": f"../../join/{self.roster.door}"} if student.seat else {}
        return web.json_response({"name": student.title() if student.seat else "Teacher", "seat": student.seat, **door})

    async def seat_kept(self, request: web.Request) -> web.StreamResponse:
        """All that a page needs to go on, even if this server then goes away."""
        student = self.owner(request)
        versions = self.portfolio(student).versions
        who = {"owner": student.owner, "id": self.portfolio(student).id_of(student), "shown": self.notebook(student).shown}
        who["broadcasts"] = student.seat == 0
        code = {"functions": functions(), "languages": languages(), "best": read_json(self.roster.home(student) / FUNCTIONS)}
        work = {"work": versions.since(None, set()), "since": versions.mark}
        return web.json_response({**who, **code, **work, "site": self.site.fingerprint, "visit": self._visit_for(student)})

    def _visit_for(self, student: Student) -> str | None:
        """The teacher is there already."""
        return self._visit.get("id") if student.seat else None

    async def sync(self, request: web.Request) -> web.StreamResponse:
        """Takes the page's new work and what it shows, and gives it the work of the student's other pages."""
        student = self.owner(request)
        said = await said_in(request)
        portfolio, notebook = self.portfolio(student), self.notebook(student)
        sent = said.get("work", [])
        try:
            has_acted, refused = portfolio.take(sent)
        except (ValueError, TypeError):
            raise web.HTTPBadRequest from None
        news = portfolio.versions.since(said.get("since"), {version_in(one).key for one in sent})
        out: dict[str, Any] = {"work": news, "since": portfolio.versions.mark, "refused": refused}
        try:
            out["have"] = notebook.take(said)
            if student.seat == 0 and out["have"] >= 0 and isinstance(said.get("offered"), dict):
                write_whole(self.roster.folder / OFFERED, json.dumps(said["offered"]))
        except Trouble as trouble:
            out["trouble"] = str(trouble)
        if has_acted:
            notebook.acted_at = time.time()
        return web.json_response({**out, "looks": time.time() - notebook.looked_at < LOOKS, "visit": self._visit_for(student)})

    async def see_visit(self, request: web.Request) -> web.StreamResponse:
        """The run to which the teacher has brought everyone."""
        self.owner(request)
        return web.json_response({"lines": self._visit.get("lines", [])})

    async def see_best(self, request: web.Request) -> web.StreamResponse:
        """The best points of the student's code, by lab. Those of the lab that is asked for include unchecked code."""
        student = self.owner(request)
        if lab := request.query.get("lab"):
            await self.count_code(student, lab)
        return web.json_response(read_json(self.roster.home(student) / FUNCTIONS))

    async def vet(self, request: web.Request) -> web.StreamResponse:
        """Refuses a program's files if no check would take them."""
        self.owner(request)
        vetted((await said_in(request)).get("files"))
        return web.json_response({})

    async def check(self, request: web.Request) -> web.StreamResponse:
        """What the student has written, compiled and tried."""
        home = self.roster.home(self.owner(request))
        said = await said_in(request)
        lab = str(said.get("lab", ""))
        return web.json_response(await self.checks.check(home, lab, said))

    async def checked(self, request: web.Request) -> web.StreamResponse:
        """The core with that function in it."""
        file = self.checks.module(self.roster.home(self.owner(request)))
        if not file.is_file():
            raise web.HTTPNotFound
        headers = {"Content-Type": "application/octet-stream"}
        return web.FileResponse(file, headers=headers)

    # -- the teacher

    async def see_student(self, request: web.Request) -> web.StreamResponse:
        self.looked_at(request)
        return response_of(self.site.app("look", "../0/"))

    async def student_kept(self, request: web.Request) -> web.StreamResponse:
        student = self.looked_at(request)
        notebook = self.notebook(student)
        lines = notebook.lines_for(self.site.fingerprint, read_json(await self.home(student) / RECORD))
        # What the teacher does beside the student's run is the teacher's own.
        own = {"owner": self.roster.teacher.owner, "id": ""}
        return web.json_response({**own, "title": student.title(), "lines": lines, "count": notebook.count})

    async def student_news(self, request: web.Request) -> web.StreamResponse:
        """How far the student is: whoever looks fetches what is new."""
        notebook = self.notebook(self.looked_at(request))
        notebook.looked_at = time.time()
        return web.json_response({"chapter": notebook.chapter, "count": notebook.count})

    def class_facts(self) -> dict[str, Any]:
        own = place_words(self.notebook(self.roster.teacher).shown)
        return {**super().class_facts(), "own": own}

    async def gather(self, request: web.Request) -> web.StreamResponse:
        """Everyone who is here sees the teacher's run. Each one's own stays as it is."""
        self.check_teacher(request)
        own = self.notebook(self.roster.teacher)
        offered = read_json(self.roster.folder / OFFERED)
        if not place_words(own.shown) or not offered:
            raise Trouble(
                "Open a lab or a cluster in your own window first: its run is what the students will see."
            )
        if not isinstance(offered.get("run"), str):
            raise Trouble(str(offered.get("trouble")))
        lines = [{}, {"ask": "keep", "files": {"teacher.orrery": offered["run"]}}, "load teacher.orrery"]
        self._visit = {"id": secrets.token_hex(8), "lines": lines}
        write_whole(self.roster.folder / FOR_EVERYONE, json.dumps(self._visit))
        now = time.time()
        here = [one for one in self.roster.seated() if self.notebook(one).is_here(now)]
        return web.json_response({"gathered": len(here)})

    def seats(self) -> list[web.RouteDef]:
        seat = r"/class/{key}/{seat:\d{1,4}}"
        out: list[web.RouteDef] = []
        for own in ("/seat/{key}", "/class/{key}/0"):
            out += [
                web.post(own + "/sync", self.sync),
                web.get(own + "/who", self.see_who),
                web.get(own + "/kept", self.seat_kept),
                web.get(own + "/visit", self.see_visit),
                web.get(own + "/best", self.see_best),
                web.post(own + "/vet", self.vet),
                web.post(own + "/function", self.check),
                web.get(own + "/checked", self.checked),
                web.get(own + "/{name:.*}", self.see_file),
            ]
        return [
            *out,
            web.get("/living/{name:.*}", self.see_outside),
            web.post("/class/{key}/gather", self.gather),
            web.get(seat + "/", self.see_student),
            web.get(seat + "/kept", self.student_kept),
            web.get(seat + "/news", self.student_news),
        ]


def response_of(served: Served) -> web.StreamResponse:
    headers = {"Content-Type": served.kind, "Content-Security-Policy": SAFE}
    if isinstance(served.content, Path):
        return web.FileResponse(served.content, headers=headers)
    return web.Response(body=served.content, headers=headers)


async def said_in(request: web.Request) -> dict[str, Any]:
    """What a page has sent: an object of JSON."""
    try:
        said = parse_json(await request.read())
    except ValueError:
        raise web.HTTPBadRequest from None
    if not isinstance(said, dict):
        raise web.HTTPBadRequest
    return said
