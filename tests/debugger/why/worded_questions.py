#!/usr/bin/env python3
"""Asks Why? in plain words about staged runs, and counts the answers to the meant question and to another one.

In the file of questions, a paragraph is a run. Its lines are console commands, except for these two:

    = PATTERN   the following questions mean one that this regular expression finds; `= none` if the run has none
    ? WORDS     a question, without "why"
"""

import argparse
import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path


def verdict_of(reply: dict[str, object], meant: str) -> str:
    if not reply.get("question"):
        return "declined" if meant == "none" else "asked back"
    return "right" if meant != "none" and re.search(meant, str(reply["question"])) else "wrong"


def ask(orrery: str, commands: list[str], words: str) -> dict[str, object]:
    """The reply is empty if nothing fits the words, which the console reports as an error."""
    script = "\n".join([*commands, 'print "staged"', f"why {words} --json"]) + "\n"
    done = subprocess.run([orrery, "console"], input=script, capture_output=True, text=True, check=False)
    if "staged" not in done.stdout:
        sys.exit(f"cannot stage the run for {words!r}: {done.stderr}")
    reply: dict[str, object] = json.loads(done.stdout.splitlines()[-1]) if done.returncode == 0 else {}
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
                if verdict in ("wrong", "asked back"):
                    print(f"{verdict}: {line[2:]}\n    {reply.get('question') or reply.get('other_readings')}")
            else:
                commands.append(line)
    parts = [f"{counts[one]} {one}" for one in ("right", "wrong", "asked back", "declined")]
    print(f"{counts.total()} questions: {', '.join(parts)}")
    answerable = counts.total() - counts["declined"]
    return 0 if 20 * counts["wrong"] <= counts.total() and 4 * counts["right"] >= 3 * answerable else 1


if __name__ == "__main__":
    sys.exit(main())
