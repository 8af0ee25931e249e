#!/usr/bin/env python3
"""Types words about staged runs, and counts how often the meant question is answered, is among the first three, or is lost.

It fails if another question is answered. In the file of questions, a paragraph is a run. Its lines are console commands,
except for these two:

    = PATTERN   the following words mean a question whose command, without "why", is all of this regular expression;
                `= none` if the run has no such question
    ? WORDS     what is typed after "why"
"""

import argparse
import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import Any

VERDICTS = ("answered", "among the first three", "not found", "declined", "WRONG")


def verdict_of(reply: dict[str, Any], meant: str) -> str:
    def is_meant(command: str) -> bool:
        return meant != "none" and re.fullmatch(meant, command.removeprefix("why ")) is not None

    if reply.get("understood_as"):
        return "answered" if is_meant(reply["understood_as"]) else "WRONG"
    if meant == "none":
        return "declined"
    nearest = reply.get("other_readings", [])[:3]
    return "among the first three" if any(is_meant(one["command"]) for one in nearest) else "not found"


def ask(orrery: str, commands: list[str], words: str) -> dict[str, Any]:
    """The reply is empty if nothing fits the words, which the console reports as an error."""
    script = "\n".join([*commands, 'print "staged"', f"why {words} --json"]) + "\n"
    done = subprocess.run([orrery, "console"], input=script, capture_output=True, text=True, check=False)
    if "staged" not in done.stdout:
        sys.exit(f"cannot stage the run for {words!r}: {done.stderr}")
    reply: dict[str, Any] = json.loads(done.stdout.splitlines()[-1]) if done.returncode == 0 else {}
    return reply


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery")
    parser.add_argument("questions", type=Path)
    options = parser.parse_args()
    counts: Counter[str] = Counter()
    for paragraph in options.questions.read_text(encoding="utf-8").split("\n\n"):
        commands: list[str] = []
        meant = "none"
        for line in paragraph.splitlines():
            if line.startswith("= "):
                meant = line[2:]
            elif line.startswith("? "):
                reply = ask(options.orrery, commands, line[2:])
                verdict = verdict_of(reply, meant)
                counts[verdict] += 1
                if verdict in ("WRONG", "not found"):
                    print(f"{verdict}: {line[2:]}\n    {reply.get('understood_as') or reply.get('other_readings')}")
            else:
                commands.append(line)
    print(f"{counts.total()} questions: {', '.join(f'{counts[one]} {one}' for one in VERDICTS)}")
    return 1 if counts["WRONG"] or 6 * counts["not found"] > counts.total() - counts["declined"] else 0


if __name__ == "__main__":
    sys.exit(main())
