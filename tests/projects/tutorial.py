"""Reads the steps of docs/contributing/change-orrery.md: edits (`diff`), commands (`sh`) and their output (`text`)."""

import re
from pathlib import Path

PAGE = Path(__file__).resolve().parents[2] / "docs/contributing/change-orrery.md"


def blocks():
    """Yields each block's kind and text, and the last source file that the prose before it names."""
    file = ""
    for prose, kind, text in re.findall(r"(.*?)^```(\w+)\n(.*?)^```$", PAGE.read_text(), re.MULTILINE | re.DOTALL):
        file = [file, *re.findall(r"`((?:core|tests)/\S+\.(?:h|cc))`", prose)][-1]
        yield kind, text, file


def edited(source, diff):
    lines = diff.splitlines(keepends=True)
    before = "".join(line[1:] for line in lines if line[0] != "+")
    if source.count(before) != 1:
        raise ValueError(f"{PAGE.name}: the file has these lines {source.count(before)} times, and not once:\n{before}")
    return source.replace(before, "".join(line[1:] for line in lines if line[0] != "-"))
