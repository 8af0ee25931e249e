#!/usr/bin/env python3
"""Stands in for the window: says what it shows and does what it is told, without Qt.

Lines of its own for tests: `crash`, `busy`, `show JSON`.
"""

import json
import os
import sys
from pathlib import Path

home = Path(sys.argv[sys.argv.index("--seat") + 1])
shown = {
    "visits": False,
    "members": [{"is": "leader", "term": 2}],
    "lab": "the first watch",
    "number": 1,
    "part": 1,
}


def tell(**more):
    shown.update(more)
    print(json.dumps(shown), flush=True)


with open(home / "starts", "a", encoding="utf-8") as starts:
    starts.write(f"{os.getpid()}\n")
tell(done=[False] * 4, over=False, wrong=0)
for line in sys.stdin:
    act, _, words = line.strip().partition(" ")
    if act == "save":
        (home / words).write_text("a run of mine", "utf-8")
    elif act == "visit":
        tell(visits=True, run=(home / words).read_text("utf-8"))
    elif act == "show":
        tell(**json.loads(words))
    elif act == "crash":
        os.abort()
    while act == "busy":
        pass
