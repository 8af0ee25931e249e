"""Makes the site's text pages of what the repository has: the manual, the labs, the questions.

used by: make_site.py    uses: figures.py, markdown.py, runs.py, text.html
"""

import html
import posixpath
import re
from pathlib import Path

from course_map import tracks
from figures import ROOT, figure_at, opening_of
from markdown import Link, Page, slug
from rail import rail
from runs import code_block, question
from search_index import search_index
from slides import deck
from source_pages import line_anchor, shipped_runs, source_body, source_contents, source_places

HERE = Path(__file__).resolve().parent
# What has no reader outside: the teacher's pages, and the sources of the figures.
LEFT_OUT = ("docs/teaching/", "docs/figures/")
# A live figure shows the listings that follow it directly (gui/session/figure/book.h: kStepListing).
LISTINGS = re.compile(r"(?<=\.svg\)\n\n)(<!-- listing .*?\n```\n\n)+", re.DOTALL)
SOURCE_FILES = source_places()


def place_of(source: str) -> str:
    """Where a page of the repository stands on the site."""
    if lab := re.fullmatch(r"labs/\d+-([\w-]+)/lab.md", source):
        return f"labs/{lab[1]}.html"
    return source.removeprefix("docs/").replace("README.md", "index.md").removesuffix(".md") + ".html"


def sources() -> dict[str, str]:
    """Each page's place on the site, by its path in the repository."""
    found = [*ROOT.glob("docs/**/*.md"), *ROOT.glob("labs/[0-9]*/lab.md")]
    paths = sorted(str(path.relative_to(ROOT)) for path in found)
    known = {path: place_of(path) for path in paths if not path.startswith(LEFT_OUT)}
    known["core/cluster/MAP.md"] = "source/map.html"  # it introduces the published source
    # index.html is the web app.
    return {path: "manual.html" if place == "index.html" else place for path, place in known.items()}


def images() -> dict[str, str]:
    """Each image's place on the site, by its path in the repository."""
    found = [path for kind in ("png", "gif", "svg", "webp") for path in ROOT.glob(f"docs/**/*.{kind}")]
    return {str(path.relative_to(ROOT)): str(path.relative_to(ROOT / "docs")) for path in sorted(found)}


# The navigation bar.
PLACES = {
    "Book": "book/index.html",
    "Bugs": "reference/museum.html",
    "Labs": "labs/index.html",
    "Source": "source/index.html",
    "Manual": "manual.html",
    "Questions": "questions.html",
    "Slides": "slides.html",
}


def links(source: str, known: dict[str, str]) -> Link:
    """Resolves the links of one page: to other pages, or out. A path that starts with a slash is from the repository's root."""
    here = posixpath.dirname(known.get(source, source))

    def link(target: str) -> str | None:
        if re.match(r"https?:", target):
            return target
        path, _, part = target.partition("#")
        to = posixpath.normpath(posixpath.join(posixpath.dirname(source), path)) if path else source
        to = to.removeprefix("/")
        if to not in known:
            return None
        if to in SOURCE_FILES:
            part = line_anchor(to, part)
        return posixpath.relpath(known[to], here or ".") + (f"#{part}" if part else "")

    return link


def ways_from(place: str) -> str:
    up = "../" * place.count("/")
    here = {to: " aria-current=page" if to == place else "" for to in PLACES.values()}
    return "".join(f'<a href="{up}{to}"{here[to]}>{name}</a>' for name, to in PLACES.items())


def with_ways(index: bytes) -> bytes:
    """The cluster's own page, with the way to the texts."""
    # `ways` itself is a part of that page.
    ways = f'<nav id="texts" aria-label="Documentation">{ways_from("index.html")}</nav>\n'
    return index.replace(b'<section id="start"', ways.encode() + b'<section id="start"', 1)


def framed(place: str, body: str, beside: str = "") -> bytes:
    """The page around a text, with links that hold wherever the site lies."""
    up = "../" * place.count("/")
    title = re.search(r"<h1[^>]*>(.*?)</h1>", body, re.DOTALL)
    parts = {
        "TITLE": re.sub(r"<[^>]*>", "", title[1]) if title else "Orrery",
        "UP": up,
        "WAYS": ways_from(place),
        "RAIL": beside,
        "BODY": body,
    }
    page = (HERE / "text.html").read_text("utf-8")
    return re.sub(r"\{([A-Z]+)\}", lambda found: parts[found[1]], page).encode()


def text_page(source: str, known: dict[str, str]) -> bytes:
    place = known[source]
    up = "../" * place.count("/")
    page = Page(links(source, known | images() | SOURCE_FILES), code_block, lambda target, alt: figure_at(source, target, alt, up))
    body = page.blocks(LISTINGS.sub("", (ROOT / source).read_text("utf-8")))
    if place.startswith("labs/"):
        begin = f'<p><a class="first" href="../index.html#lab={Path(place).stem}">Do this lab</a></p>\n'
        body = body.replace("</h1>\n", "</h1>\n" + begin, 1)
    return framed(place, body, rail(source) if place.startswith("book/") else "")


def questions() -> bytes:
    found = sorted(ROOT.glob("labs/questions/*.crank"))
    asked = [question(path, number) for number, path in enumerate(found, 1)]
    return framed("questions.html", "<h1>Common questions about etcd</h1>\n" + "".join(asked))


def labs(known: dict[str, str]) -> bytes:
    """The course map: each track's labs, with the paragraph that their pages begin with."""
    out = ["<h1>Labs</h1>\n"]
    titles = {str(lab.number): lab.title for its_labs in tracks().values() for lab in its_labs}
    for track, its_labs in tracks().items():
        out.append(f'<h2 id="{slug(track)}">{html.escape(track)}</h2>\n')
        for lab in its_labs:
            source = next(one for one in known if one.startswith(f"labs/{lab.number:02}-"))
            told = (ROOT / source).read_text("utf-8").split("\n\n")[1]
            out.append(f'<h3><a href="{Path(known[source]).name}">Lab {lab.number}: {html.escape(lab.title)}</a></h3>\n')
            needs = re.sub(r"\d+", lambda number: f"lab {number[0]} ({titles[number[0]]})", lab.needs)
            out.append(Page(links(source, known)).blocks(told + (needs and f" Take first: {needs}.")))
    return framed("labs/index.html", "".join(out))


def all_pages() -> dict[str, bytes]:
    """Every text page, by its path on the site."""
    known = sources()
    out = {place: text_page(source, known) for source, place in known.items()}
    out["questions.html"] = questions()
    out["search-index.js"] = search_index(out)
    out["labs/index.html"] = labs(known)  # not in the index, where it would repeat each lab's page
    out |= {place: framed(place, source_body(path)) for path, place in SOURCE_FILES.items()}
    out["source/index.html"] = framed("source/index.html", source_contents(SOURCE_FILES))
    out["shipped-runs.js"] = shipped_runs()
    out["slides.html"] = deck()
    return out | {place: opening_of((ROOT / path).read_bytes()) for path, place in images().items()}
