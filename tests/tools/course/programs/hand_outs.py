#!/usr/bin/env python3
"""Each smallest member is built and started as its page says, and three of it elect a leader: hand_outs.py ORRERY

A language that isn't installed is left out, with a message.
"""

import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HAND_OUT = Path(__file__).resolve().parents[4] / "labs/21-it-answers/hand-out"
MOST_LINES = 44


def run(orrery: str, language: Path) -> str:
    """What went wrong; empty = nothing."""
    *build, start = (language / "start").read_text("utf-8").splitlines()
    tools = [shlex.split(line)[0] for line in [*build, start]]
    missing = [tool for tool in tools if not tool.startswith("./") and not shutil.which(tool)]
    if missing:
        print(f"{language.name}: left out, there is no {missing[0]} here")
        return ""
    node = next(path for path in language.iterdir() if path.stem.lower() == "node")
    lines = len(node.read_text("utf-8").splitlines())
    if lines > MOST_LINES:
        return f"{node.name} has {lines} lines, and is to have at most {MOST_LINES}"
    with tempfile.TemporaryDirectory() as folder:
        own = Path(shutil.copytree(language, Path(folder) / "mine"))
        for line in build:
            made = subprocess.run(shlex.split(line), cwd=own, capture_output=True, text=True)
            if made.returncode != 0:
                return f"{line}: {made.stderr}"
        votes = "Votes" if language.name == "go" else "votes"
        (own / "story.crank").write_text(
            f"# Three of them elect a leader, who keeps it up.\ncluster 3 --program={shlex.quote(start)}\n"
            "until leader != none within 5s\nrun 1s\nexpect count(m.role == leader) == 1\n"
            f'expect leader.var_number("{votes}") > 0\n',
            "utf-8",
        )
        played = subprocess.run([orrery, "play", "--trust", "story.crank"], cwd=own, capture_output=True, text=True)
        return "" if played.returncode == 0 else played.stdout[-1000:] + played.stderr


def main() -> int:
    troubles = 0
    for language in sorted(path for path in HAND_OUT.iterdir() if path.is_dir()):
        trouble = run(sys.argv[1], language)
        print(f"{language.name}: {trouble or 'fine'}")
        troubles += bool(trouble)
    return 1 if troubles else 0


if __name__ == "__main__":
    sys.exit(main())
