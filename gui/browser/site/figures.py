"""Writes the markup of a figure: its still, its opening caption, and the definition that page/figure.js plays."""

import base64
import html
import json
import posixpath
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
INCLUDE = re.compile(r"^\s*(?:left:|right:)?\s*(?:quietly )?include (\S+)", re.MULTILINE)
LISTING_LINE = re.compile(r"^ +(?:left: |right: )?(code|bug|line) .*\n", re.MULTILINE)
PANE_TITLE_HEIGHT = 28
STILL_HEAD = re.compile(
    r'width="(\d+)" height="([\d.]+)".*data-views-top="(\d+)" '
    r'data-tallest="(\d+)" data-views-height="(\d+)">\s*<title>(.*?)</title>'
)
# In page.html.
PLACEHOLDER = re.compile(r"<!-- figure (\S+): (.*?) -->", re.DOTALL)


def included_files(path: str, text: str) -> dict[str, str]:
    """The scripts that a text includes, by the paths at which the core looks for them. It does not normalize paths."""
    files: dict[str, str] = {}
    for name in INCLUDE.findall(text):
        included = posixpath.join(posixpath.dirname(path), name)
        if not (ROOT / included).is_file():
            raise SystemExit(f"{path} includes {name}, which does not exist")
        files[included] = (ROOT / included).read_text("utf-8")
        files |= included_files(included, files[included])
    return files


def source_attribute(path: str, text: str, files: dict[str, str]) -> str:
    return html.escape(json.dumps({"path": path, "text": text, "files": files}, ensure_ascii=False))


def markup(source: str, still: str = "", caption: str = "") -> str:
    return (
        f'<figure class="live" data-figure="{source}">\n<div class="panes">{still}</div>\n'
        f'<p class="caption" role="status">{caption}</p>\n<div class="controls">Loading the simulator…</div>\n</figure>\n'
    )


def opening_of(image: bytes) -> bytes:
    """A figure's still up to its first drawing, since the site plays the rest. Any other image stays as it is."""
    views = re.search(rb'data-views-height="(\d+)"', image[:400])
    if not views:
        return image

    def is_below(element: bytes) -> bool:
        top = re.match(rb'<\w+ (?:c?x="[^"]*" c?y="|d="M[\d.]+ )([\d.]+)', element)
        return top is not None and float(top[1]) > int(views[1])

    return b"".join(line for line in image.splitlines(keepends=True) if not is_below(line))


def figure_html(path: str, alt: str, up: str | None, has_listings: bool = True) -> str:
    """`path` is the definition's, and `up` leads from the page to the site's root. Without it, the still is inline."""
    still_path = Path(path).with_suffix(".svg")
    if not (ROOT / still_path).is_file():
        raise SystemExit(f"{path} has no still; ORRERY_REWRITE=1 build/bin/figure_test writes it")
    text, svg = (ROOT / path).read_text("utf-8"), (ROOT / still_path).read_text("utf-8")
    head = STILL_HEAD.search(svg)
    if not head:
        raise SystemExit(f"{still_path} is not a figure's still; ORRERY_REWRITE=1 build/bin/figure_test writes it")
    width, height, top, tallest, bottom, caption = head.groups()
    if up is None:
        top = str(int(top) + PANE_TITLE_HEIGHT)  # the start page's figure has no title
    views_height = int(bottom) - int(top)
    if not has_listings:
        text = LISTING_LINE.sub("", text)
    if up is None:
        address = f"data:image/svg+xml;base64,{base64.b64encode(svg.encode()).decode()}"
    else:
        address = up + still_path.relative_to("docs").as_posix()
    # The inner element cuts off the still's own caption, which would be too small on a phone. A style attribute could do
    # that too, but the classroom's Content-Security-Policy forbids those.
    still = (
        f'<svg class="still" role="img" aria-label="{html.escape(alt)}" height="{views_height}" data-tallest="{tallest}" '
        f'viewBox="0 0 {width} {views_height}"><svg width="{width}" height="{views_height}">'
        f'<image href="{address}" y="-{top}" width="{width}" height="{height}"/></svg></svg>'
    )
    return markup(source_attribute(path, text, included_files(path, text)), still, caption)


def figure_at(source: str, target: str, alt: str, up: str, has_listings: bool = True) -> str | None:
    """The figure whose still a page of the repository shows as `target`. None for any other image."""
    still = posixpath.normpath(posixpath.join(posixpath.dirname(source), target))
    path = still.removesuffix(".svg") + ".figure"
    if not still.startswith("docs/figures/"):
        return None
    if not (ROOT / path).is_file():
        raise SystemExit(f"{source} shows {target}, but {path} does not exist")
    return figure_html(path, alt, up, has_listings)


def with_inline_figures(page: str) -> str:
    return PLACEHOLDER.sub(lambda found: figure_html(found[1], found[2], None), page)


def script_source(name: str, script: str, mark: str = "") -> str:
    """Wraps a script in a figure that shows its cluster at a mark, or else at its end."""
    text = f"view cluster\ntimeline\nstart\n  include {name}.crank\n" + (f"  jump {mark}\n" if mark else "")
    return source_attribute(f"{name}.figure", text, {f"{name}.crank": script})


def script_figure(name: str, script: str, mark: str) -> str:
    """A figure without a still."""
    return markup(script_source(name, script, mark))
