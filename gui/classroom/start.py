"""Start: what was asked for on the command line, and the server's life from its first to its last moment.

used by: __main__.py
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import errno
import fcntl
import ipaddress
import signal
import socket
import ssl
import sys
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

from aiohttp import web
from checks import Checks
from classroom import Classroom
from desk import Programs
from graded_site import with_solutions, without_solutions
from limits import Limits
from living import Living
from own_labs import own_folders
from places import usable_page_build
from results import Results
from roster import Roster, Student, Trouble
from windows import Windows

WRONG_USE = 2
END = 1.0  # seconds for what is being answered


def address_of(listen: str) -> tuple[str, int]:
    host, _, port = listen.rpartition(":")
    if not host or not port.isdigit() or int(port) > 65535:
        raise Trouble(
            f"--listen {listen}: expected an address and a port, as 127.0.0.1:8800"
        )
    return host.strip("[]"), int(port)


def check_numbers(given: argparse.Namespace) -> None:
    for name in ("students", "memory", "disk", "processor", "idle"):
        if not getattr(given, name) > 0:
            raise Trouble(f"--{name} {getattr(given, name)}: expected more than 0")


def secured(cert: Path | None, key: Path | None) -> ssl.SSLContext | None:
    if not cert:
        return None
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    try:
        context.load_cert_chain(cert, key)
    except ssl.SSLError as error:
        raise Trouble(
            f"{cert}: expected a certificate and its key in PEM ({error.reason})"
        ) from error
    except OSError as error:
        raise Trouble(
            f"{cert}{f' or {key}' if key else ''}: {error.strerror}"
        ) from error
    return context


def usual_url(host: str, port: int, is_secure: bool) -> str:
    """As others on the network call this computer."""
    name = (
        socket.gethostname()
        if host in ("0.0.0.0", "::")
        else f"[{host}]"
        if ":" in host
        else host
    )
    return f"{'https' if is_secure else 'http'}://{name}:{port}"


def is_own_computer(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def check_encryption(given: argparse.Namespace) -> None:
    """Each link is its owner's password, so it must not cross a network in the clear."""
    host, _ = address_of(given.listen)
    try:
        public = urlsplit(given.url or "")
    except ValueError as error:
        raise Trouble(f"--url {given.url}: expected an address, as https://example.org/orrery") from error
    is_reachable = not is_own_computer(host) or not is_own_computer(public.hostname or host)
    if is_reachable and not (given.cert or public.scheme == "https" or given.plain_http):
        raise Trouble(
            "Other machines can reach this server, and anyone on the network could read its secret links. "
            "Give it a certificate (--cert FILE), name the HTTPS proxy in front of it (--url https://...), "
            "or accept that with --plain-http"
        )


async def serve(given: argparse.Namespace, classroom: Classroom) -> None:
    host, port = address_of(given.listen)
    secure = secured(given.cert, given.cert_key)
    runner = web.AppRunner(classroom.app(), access_log=None)
    await runner.setup()
    try:
        site = web.TCPSite(runner, host, port, ssl_context=secure, shutdown_timeout=END)
        await site.start()
        url = given.url or usual_url(host, runner.addresses[0][1], secure is not None)
        if given.alone:
            print(
                f"Your window:      {url.rstrip('/')}/seat/{own_seat(classroom.roster).key}/"
            )
        else:
            greet(url.rstrip("/"), classroom.roster)
        if own_folders() and not given.desktop:
            print("Your own labs:    " + ", ".join(one.name for one in own_folders()))
        if classroom.roster.is_graded:
            print("This class is graded: the labs are served without solutions.")
        elif not given.desktop:
            print("Students can see the labs' solutions. For credit, use --graded.")
        if classroom.roster.credit == "any":
            print("Any answer to a question earns its points, right or wrong.")
        if given.site is None and not given.alone:
            print(
                "The students' windows run on this computer. To run them in the browser, run ./labs/page once."
            )
        print(
            f"Runs are kept in {classroom.roster.folder}. Ctrl+C stops the server.", flush=True
        )
        end = asyncio.Event()
        hangup = [] if signal.getsignal(signal.SIGHUP) == signal.SIG_IGN else [signal.SIGHUP]
        for number in (signal.SIGINT, signal.SIGTERM, *hangup):
            asyncio.get_running_loop().add_signal_handler(number, end.set)
        await end.wait()
        with contextlib.suppress(OSError):  # who listened may have gone
            print("The server is stopping. All runs are kept.", flush=True)
    finally:
        await runner.cleanup()


def greet(url: str, roster: Roster) -> None:
    print(f"For students:     {url}/join/{roster.door}")
    print(f"For the teacher:  {url}/class/{roster.teacher.key}/")


def own_seat(roster: Roster) -> Student:
    return roster.seated()[0] if roster.seated() else roster.add("")


def why_not(error: OSError, given: argparse.Namespace) -> str:
    if error.errno == errno.EADDRINUSE:
        return f"{given.listen} is in use. Is a class already running? --listen 127.0.0.1:8801 uses another port"
    if error.errno in (errno.EADDRNOTAVAIL, errno.EACCES) and not error.filename:
        return f"{given.listen}: this computer can't listen there ({error.strerror})"
    return f"{error.filename or given.folder}: {error.strerror}"


def classroom_for(
    given: argparse.Namespace, roster: Roster, limits: Limits
) -> Classroom:
    results = Results([given.orrery], has_checks=not given.desktop, credit=roster.credit)
    if not given.desktop:
        checks = Checks([given.orrery], usable_page_build())
        replaced = (
            without_solutions(given.site, [given.orrery]) if roster.is_graded else with_solutions(given.site)
        )
        return Living(roster, given.site, results, checks, replaced)
    return Windows(roster, Programs([given.window], limits), results)


def choose_grading(given: argparse.Namespace, roster: Roster) -> None:
    if given.graded is not None:
        roster.is_graded = given.graded
    roster.credit = given.credit or roster.credit
    if roster.is_graded and given.desktop:
        raise Trouble(
            "A graded class needs the web app (./labs/page) and cannot use --desktop, whose windows can read the "
            "solutions. Use --no-graded to serve the class with the solutions"
        )
    roster.save()


@contextlib.contextmanager
def locked(folder: Path) -> Iterator[None]:
    """Two servers on one folder would hand out the same seats and overwrite each other's roster."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    with open(folder / "class.lock", "ab") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Trouble(
                f"{folder} is in use by a class that is running. "
                "A second class needs its own --folder and its own port (--listen)"
            ) from None
        yield


def main(given: argparse.Namespace) -> int:
    limits = Limits(given.memory, given.disk, given.processor, given.idle)
    try:
        check_numbers(given)
        check_encryption(given)
        with locked(given.folder):
            roster = Roster(given.folder.absolute(), given.students)
            choose_grading(given, roster)
            if given.new_links:
                roster.new_links()
            asyncio.run(serve(given, classroom_for(given, roster, limits)))
    except Trouble as trouble:
        print(f"orrery classroom: {trouble}", file=sys.stderr)
        return WRONG_USE
    except OSError as error:
        print(f"orrery classroom: {why_not(error, given)}", file=sys.stderr)
        return WRONG_USE
    return 0
