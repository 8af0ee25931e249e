"""Reads JSON with a nesting limit. Python's json module raises RecursionError instead, both to read and to write."""

from __future__ import annotations

import json
from typing import Any

DEEPEST = 256  # as in core/base/json.cc


def parse_json(text: str | bytes) -> Any:
    """Raises ValueError if the text is not JSON, or is nested too deeply."""
    too_deep = f"the JSON is nested more than {DEEPEST} levels deep"
    try:
        value = json.loads(text)
    except RecursionError:
        raise ValueError(too_deep) from None
    level = [value]
    for _ in range(DEEPEST + 1):
        containers = [one for one in level if isinstance(one, dict | list)]
        if not containers:
            return value
        level = [inner for one in containers for inner in (one.values() if isinstance(one, dict) else one)]
    raise ValueError(too_deep)
