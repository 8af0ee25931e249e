"""Places: what Orrery has left beside these files.

used by: __main__.py, start.py, results.py, checks.py    needs: nothing that packages bring
"""

from __future__ import annotations

import subprocess
from pathlib import Path

SHARE = Path(__file__).resolve().parents[2]
LABS = SHARE / "labs"
PAGE_BUILD = SHARE / "build/page"  # where labs/page has compiled the core for browsers


def usual_site() -> Path | None:
    """The living page, as labs/page has made it; none = it was never run."""
    for name in ("site", "build/site"):
        if (SHARE / name / "index.html").is_file():
            return SHARE / name
    return None


def usable_page_build() -> Path | None:
    """The web app's objects, if the tools that link a student's function with them are installed.

    The Debian package only recommends those tools. Without them a function is still graded, but not replayed.
    """
    if not PAGE_BUILD.is_dir():
        return None
    command = ["clang++-22", "--target=wasm32-wasi", "-fuse-ld=lld", "-xc++", "-"]
    try:
        subprocess.run(
            [*command, "-o", "-"],
            input=b"#include <cstddef>\nint main() {}\n",
            capture_output=True,
            check=True,
        )
    except (OSError, subprocess.CalledProcessError):
        return None
    return PAGE_BUILD
