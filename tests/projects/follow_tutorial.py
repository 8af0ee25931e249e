#!/usr/bin/env python3
"""Follows docs/contributing/change-orrery.md without a display, in a fresh clone of HEAD: follow_tutorial.py [FOLDER]

A FOLDER keeps the clone. It must not exist yet.
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
from tutorial import PAGE, blocks, edited  # noqa: E402


def follow(clone):
    subprocess.run(["git", "clone", "--quiet", PAGE.parents[1], clone], check=True)
    environment = {name: value for name, value in os.environ.items() if name not in ("DISPLAY", "WAYLAND_DISPLAY")}
    environment.pop("ORRERY_NOT_RUN", None)
    output = ""
    for kind, text, file in blocks():
        if kind == "diff":
            (clone / file).write_text(edited((clone / file).read_text(), text))
        elif kind == "sh":
            done = subprocess.run(["bash", "-ec", text], cwd=clone, env=environment, stdout=subprocess.PIPE, text=True)
            output = done.stdout
            print(output, flush=True)
            if done.returncode != 0:
                sys.exit(f"these commands ended with status {done.returncode}:\n{text}")
        elif missing := [line for line in text.splitlines() if line not in output]:
            sys.exit(f"the output above lacks: {missing}")
    print(f"{PAGE.name} works")


def main():
    with tempfile.TemporaryDirectory() as scratch:
        follow(Path(sys.argv[1] if len(sys.argv) > 1 else f"{scratch}/orrery").resolve())


if __name__ == "__main__":
    main()
