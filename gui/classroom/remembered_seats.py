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


def cookie_for(student: Student, is_https: bool, lifetime: int = LIFETIME) -> str:
    """Returns the value of a Set-Cookie header. A lifetime of 0 makes the browser forget the student."""
    name = PREFIX + digest(student.key).hex()[:12]
    secure = "; Secure" if is_https else ""
    return f"{name}={student.key if lifetime else ''}; Max-Age={lifetime}; HttpOnly; SameSite=Lax{secure}"


def remembered(cookies: Mapping[str, str], roster: Roster) -> list[Student]:
    """Returns the students who have joined in this browser, and whose links are still valid."""
    found = (roster.find(key) for name, key in cookies.items() if name.startswith(PREFIX))
    return [one for one in found if one]


def offers_html(students: list[Student]) -> str:
    return "".join(
        f'<form method="post" class="known"><a class="button main" href="../seat/{html.escape(one.key)}/">'
        f"Continue as {html.escape(one.title())}</a> "
        f'<button name="forget" value="{one.seat}">Forget on this computer</button></form>'
        for one in students
    )
