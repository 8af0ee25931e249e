"""Answers: pages made of the files in page/, and what every answer of the class has in common.

used by: classroom.py, living.py, windows.py
ideas:   what goes wrong is a page with a sentence; and no page tells others its address, or is shown inside of one.
"""

from __future__ import annotations

import html
import string
from collections.abc import Awaitable, Callable
from pathlib import Path

from aiohttp import web
from roster import Trouble

PAGES = Path(__file__).with_name("page")

Handler = Callable[[web.Request], Awaitable[web.StreamResponse]]

NO_SUCH_LINK = (
    "This link is not valid. It may be from an earlier class, or part of it may be missing. "
    "Ask your teacher for today's link."
)

OWN_FAULT = "The classroom server had an internal error. Tell your teacher."

SAFE = {
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "Content-Security-Policy": "default-src 'self'; img-src 'self' data:; frame-ancestors 'none'",
    "Cache-Control": "no-cache",
}


def top_of(request: web.Request) -> str:
    """Addresses are relative, so that a proxy may put the class below any path."""
    return "../" * (request.path.count("/") - 1)


def page(
    request: web.Request, name: str, status: int = 200, markup: str = "", **words: str
) -> web.Response:
    """`markup` is HTML for the page's ${markup}. The words are text."""
    text = string.Template((PAGES / name).read_text("utf-8")).substitute(
        {key: html.escape(value) for key, value in words.items()}, top=top_of(request), markup=markup
    )
    return web.Response(text=text, status=status, content_type="text/html")


@web.middleware
async def careful(request: web.Request, handler: Handler) -> web.StreamResponse:
    try:
        answer = await handler(request)
    except web.HTTPNotFound:
        answer = page(request, "sorry.html", 404, words=NO_SUCH_LINK)
    except web.HTTPError as refused:
        words = f"The classroom server rejected this request ({refused.reason})."
        answer = page(request, "sorry.html", refused.status, words=words)
        if "Allow" in refused.headers:
            answer.headers["Allow"] = refused.headers["Allow"]
    except web.HTTPException as elsewhere:
        elsewhere.headers.update(SAFE)
        raise
    except Trouble as trouble:
        answer = page(request, "sorry.html", 503, words=str(trouble))
    except OSError as error:
        words = f"The classroom server can't do that now ({error.strerror}). Tell your teacher."
        answer = page(request, "sorry.html", 503, words=words)
    except Exception:
        request.app.logger.exception("a request could not be answered")
        answer = page(request, "sorry.html", 500, words=OWN_FAULT)
    if not answer.prepared:
        for name, words in SAFE.items():
            answer.headers.setdefault(name, words)
    return answer
