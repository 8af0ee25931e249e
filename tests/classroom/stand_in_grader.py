#!/usr/bin/env python3
"""Stands in for `orrery grade --class FOLDER --csv FILE -- LAB`: everybody has three points of four. For a platform's
file (--moodle FILE) it tells what was handed in; who has no address isn't in it."""

import json
import sys
from pathlib import Path

_, act, _, folder, what, file, _, count, _, scores, _, lab = sys.argv
if act != "grade" or lab not in ("1", "first-watch", "voting"):
    sys.exit(f"{lab}: no such lab")
if what == "--csv":
    known = json.loads(Path(scores).read_text()) if count == "both" else {}
    rows = []
    for one in sorted(Path(folder).iterdir()):
        code = known.get(one.name, {"points": 0, "of": 0})
        rows.append(f"{one.name},,{3 + code['points']},{4 + code['of']}")
    rows = ["submission,student,points,of", *rows, ""]
else:
    rows = []
    print(f"Lab 1\nAnna 3 of 4\n\nNot in {file}:")
    for one in sorted(Path(folder).iterdir()):
        student = json.loads((one / "course.json").read_text()).get("student", "")
        names = " ".join(sorted(had.name for had in one.iterdir()))
        if "@" in student:
            rows.append(f"{one.name}: {student} {names}")
        else:
            print(f"{one.name}: no address")
Path(file).write_text("\r\n".join(rows), "utf-8")
