"""Turns the repository's Markdown into HTML with markdown-it-py, and adds the site's links, figures and code blocks.

used by: pages.py
"""

import html
import re
from collections.abc import Callable

from markdown_it import MarkdownIt
from markdown_it.token import Token

# What a code block becomes: its kind ("console", "") and its text.
Code = Callable[[str, str], str]
# Where a link leads on the site; None = nowhere, its words stay.
Link = Callable[[str], str | None]
# What an image that stands alone becomes, given its address and its text; None = it stays an image.
Figure = Callable[[str, str], str | None]

# `file`, `file: symbol` or `file:line`
POINTER = re.compile(r"([\w/.-]+\.(?:h|cc|crank))(?:$|: ?(\w+))")
# Within a line, "<" is text.
MARKDOWN = MarkdownIt("commonmark", {"xhtmlOut": False}).enable("table").disable("html_inline")


def slug(heading: str) -> str:
    """The name by which other pages call a heading, as GitHub makes it."""
    plain = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", heading).lower()
    return re.sub(r"[^\w\- ]", "", plain).strip().replace(" ", "-")


def plain_code(kind: str, text: str) -> str:
    if kind == "diff":
        tags = {"-": "del", "+": "ins"}
        lines = [(tags.get(line[:1]), html.escape(line)) for line in text.splitlines()]
        marked = (f"<{tag}>{line}</{tag}>" if tag else line for tag, line in lines)
        return "<pre tabindex=0 class=source>" + "\n".join(marked) + "</pre>\n"
    return f"<pre tabindex=0><code{' class=cpp' * (kind == 'cpp')}>{html.escape(text)}</code></pre>\n"


class Page:
    """One page on its way from Markdown to HTML."""

    def __init__(self, link: Link, code: Code = plain_code, figure: Figure = lambda *_: None) -> None:
        self.link = link
        self.code = code
        self.figure = figure

    def words(self, text: str) -> str:
        """Code, links, stress; whatever else is in the text stays text."""
        (inline,) = MARKDOWN.parseInline(text)
        self.resolve_links(inline.children or [])
        return str(MARKDOWN.renderer.render([inline], MARKDOWN.options, {}))

    def blocks(self, text: str) -> str:
        tokens = MARKDOWN.parse(re.sub(r"<!--.*?-->\n?", "", text, flags=re.DOTALL))
        for at, token in enumerate(tokens):
            if token.type in ("fence", "code_block"):
                make_html(token, self.code(token.info.strip(), token.content.removesuffix("\n")))
            elif token.type == "heading_open":
                token.attrs["id"] = slug(tokens[at + 1].content)
            elif token.type in ("blockquote_open", "blockquote_close"):
                token.tag = "div"
                if token.nesting > 0:
                    token.attrs["class"] = "lesson" if tokens[at + 2].content.startswith("**When") else "note"
            elif token.type == "table_open":
                name_cells(tokens[at:])
            elif token.type == "inline" and (figure := self.figure_in(token)):
                make_html(token, figure)
                tokens[at - 1].hidden = tokens[at + 1].hidden = True
            elif token.type == "inline":
                self.resolve_links(token.children or [])
        return str(MARKDOWN.renderer.render(tokens, MARKDOWN.options, {}))

    def figure_in(self, inline: Token) -> str | None:
        image, *more = inline.children or [inline]
        is_alone = image.type == "image" and not more
        return self.figure(str(image.attrs["src"]), image.content.replace("\n", " ")) if is_alone else None

    def resolve_links(self, tokens: list[Token]) -> None:
        """Points links and images at the site's pages. One that leads nowhere leaves only its words."""
        opened = None
        for at, token in enumerate(tokens):
            if token.type == "link_open":
                opened, href, label = token, str(token.attrs["href"]), tokens[at + 1]
                # [`function`](file.cc) leads to the function.
                is_symbol = label.type == "code_inline" and re.fullmatch(r"[\w:]+", label.content) and href.endswith((".cc", ".h"))
                target = self.link(f"{href}#{label.content}" if is_symbol else href)
                token.attrs["href"], token.hidden = target or "", target is None
            elif token.type == "link_close" and opened:
                token.hidden, opened = opened.hidden, None
            elif token.type == "image" and (target := self.link(str(token.attrs["src"]))):
                token.attrs["src"] = target
            elif token.type == "image":
                token.type = "text"
            elif token.type == "code_inline" and not opened and (pointer := POINTER.match(token.content)):
                if target := self.link(f"/{pointer[1]}#{pointer[2] or ''}"):
                    make_html(token, f'<a href="{html.escape(target)}"><code>{html.escape(token.content)}</code></a>')


def make_html(token: Token, markup: str) -> None:
    token.type, token.content = "html_block", markup


def name_cells(tokens: list[Token]) -> None:
    """Gives each cell of the table that the tokens begin with its column's name, which a narrow screen shows beside it."""
    table = tokens[: next(at for at, token in enumerate(tokens) if token.type == "table_close")]
    heads = [at for at, token in enumerate(table) if token.type == "th_open"]
    names = ["".join(part.content for part in table[at + 1].children or []) for at in heads]
    for number, cell in enumerate(token for token in table if token.type == "td_open"):
        cell.attrs["data-head"] = names[number % len(names)]
    # A screen reader must not announce an empty heading.
    for at, name in zip(heads, names, strict=True):
        table[at].tag = table[at + 2].tag = "th" if name else "td"
    if not any(names):
        for token in table[1 : heads[-1] + 5]:
            token.hidden = True
