"""Lets a browser continue as a student who has joined in it.

Each seat's key is in a cookie of its own, since students may share a browser. The cookie has no path, so the browser sends it
only to the join page, wherever a proxy has put that.
"""

from __future__ import annotations

import html
from collections.abc import Mapping

from roster import Roster, Student, digest

PREFIX = "orrery-seat-"
LIFETIME = 180 * 24 * 3600  # seconds; a semester


def cookie_name(student: Student) -> str:
    """It outlives the student's link."""
    return PREFIX + digest(student.owner).hex()[:12]


def cookie(name: str, key: str, is_https: bool) -> str:
    """Returns the value of a Set-Cookie header. An empty key makes the browser forget the cookie."""
    secure = "; Secure" if is_https else ""
    return f"{name}={key}; Max-Age={LIFETIME if key else 0}; HttpOnly; SameSite=Lax{secure}"


def cookies_of(student: Student, cookies: Mapping[str, str]) -> list[str]:
    """Returns the names of the cookies by which the browser knows the student, whether or not their link is still valid."""
    own = cookie_name(student)
    return [name for name, key in cookies.items() if name == own or (name.startswith(PREFIX) and key == student.key)]


def remembered(cookies: Mapping[str, str], roster: Roster) -> list[Student]:
    """Returns the students who have joined in this browser, and whose links are still valid."""
    found = (roster.find(key) for name, key in cookies.items() if name.startswith(PREFIX))
    return list({one.seat: one for one in found if one}.values())


def offers_html(students: list[Student]) -> str:
    return "".join(
        f'<form method="post" class="known"><a class="button main" href="../seat/{html.escape(one.key)}/">'
        f"Continue as {html.escape(one.title())}</a> "
        f'<button name="forget" value="{one.seat}">Forget on this computer</button></form>'
        for one in students
    )
