"""Keeps the URLs of moved pages working. Each line of docs/redirects.txt is `old.md new.md`, relative to docs/."""

import html
import posixpath
from pathlib import Path

# The script keeps the fragment of the old URL; the refresh is for browsers without JavaScript.
PAGE = """<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<title>This page has moved - Orrery</title>
<noscript><meta http-equiv="refresh" content="0; url={target}"></noscript>
</head>
<body>
<main><p>This page has <a href="{target}">moved</a>.</p></main>
<script>
const target = document.querySelector('a');
location.replace(target.href + (target.hash ? '' : location.hash));
</script>
</body>
</html>
"""


def read_redirects(file: Path) -> list[tuple[str, str]]:
    """Returns the old and new paths in the repository. The new one may end in a fragment."""
    lines = file.read_text("utf-8").splitlines() if file.exists() else []
    out = []
    for number, line in enumerate(lines, 1):
        paths = [posixpath.normpath("docs/" + word.removeprefix("docs/")) for word in line.split()]
        if not paths or line.lstrip().startswith("#"):
            continue
        try:
            old, new = paths
        except ValueError:
            message = f"{file}:{number}: expected `old.md new.md`, but found `{line}`"
            raise SystemExit(message) from None
        out.append((old, new))
    return out


def redirect_page(old: str, new: str) -> bytes:
    """Both are places on the site."""
    target = posixpath.relpath(new, posixpath.dirname(old) or ".")
    return PAGE.format(target=html.escape(target)).encode()
