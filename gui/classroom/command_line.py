"""Parses the command line of `orrery classroom`. It imports no package that may be missing, so --help always works."""

from __future__ import annotations

import argparse
import os
from pathlib import Path

from places import usual_site

SEATS_OF_WINDOWS = 30
SEATS = 300


def usual_folder() -> Path:
    data = os.environ.get("XDG_DATA_HOME") or os.path.expanduser("~/.local/share")
    return Path(data) / "orrery" / "classroom"


def arguments(words: list[str] | None = None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="orrery classroom",
        description="Serves a class: prints a link for the students, who each get a cluster, and one for the teacher.",
        epilog="example: orrery classroom --listen 0.0.0.0:8800 --cert class.pem --students 24",
    )
    add = parser.add_argument
    add(
        "--listen",
        default="127.0.0.1:8800",
        metavar="ADDRESS:PORT",
        help="address to listen on (%(default)s); 0.0.0.0:8800 accepts remote connections, "
        "and needs --cert, --url or --plain-http",
    )
    add(
        "--students",
        type=int,
        metavar="N",
        help=f"maximum number of students ({SEATS}; {SEATS_OF_WINDOWS} with --desktop)",
    )
    add(
        "--desktop",
        action="store_true",
        help="run the Qt debugger on this computer for each student, and show it in the browser",
    )
    add(
        "--alone",
        action="store_true",
        help="serve a single debugger window to your browser, with no teacher (implies --desktop)",
    )
    add(
        "--graded",
        action=argparse.BooleanOptionalAction,
        help="serve no solutions, and grade from the server's append-only record; saved in the class folder",
    )
    add(
        "--credit",
        choices=("right", "any"),
        help="which answers to a lab's questions earn points: right ones (the default), or any; saved in the class folder",
    )
    add(
        "--folder",
        type=Path,
        default=usual_folder(),
        help="where runs and links are kept (%(default)s)",
    )
    add(
        "--new-links",
        action="store_true",
        help="revoke all existing links; seats and runs are kept",
    )
    add(
        "--url",
        help="public address for the links, such as that of a reverse proxy: https://example.org/orrery",
    )
    add("--cert", type=Path, metavar="FILE", help="a PEM certificate, for HTTPS")
    add(
        "--cert-key",
        type=Path,
        metavar="FILE",
        help="the certificate's private key, if it is in a separate file",
    )
    add(
        "--plain-http",
        action="store_true",
        help="serve other machines without HTTPS; anyone on the network can then read the links and act as their owners",
    )
    add(
        "--memory",
        type=int,
        default=1024,
        metavar="MB",
        help="with --desktop: memory limit of each window (%(default)s)",
    )
    add(
        "--disk",
        type=int,
        default=100,
        metavar="MB",
        help="with --desktop: disk quota of each student's folder (%(default)s)",
    )
    add(
        "--processor",
        type=float,
        default=0.5,
        metavar="SHARE",
        help="with --desktop: share of one core that a busy window may use (%(default)s)",
    )
    add(
        "--idle",
        type=float,
        default=20,
        metavar="MINUTES",
        help="with --desktop: time without a browser after which a window exits (%(default)s)",
    )
    # Where the programs are: `orrery` says it.
    add("--window", default="orrery-gui", help=argparse.SUPPRESS)
    add("--orrery", default="orrery", help=argparse.SUPPRESS)
    add("--site", type=Path, default=usual_site(), help=argparse.SUPPRESS)
    given = parser.parse_args(words)
    given.lacks_web_app = given.site is None and not (given.desktop or given.alone)
    given.desktop = given.desktop or given.alone or given.site is None
    if given.students is None:
        given.students = SEATS_OF_WINDOWS if given.desktop else SEATS
    return given
