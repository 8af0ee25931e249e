#!/usr/bin/env python3
"""Saves generated sessions as runs and as scripts, and checks that both reopen whole and then run on identically.

The sessions have several branches, marks, invariants, comments, passwords, and faults that outlast the save.

usage: saved_forms_test.py ORRERY [SESSIONS [FIRST_SEED]]
"""

import random
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ORRERY = str(Path(sys.argv[1]).resolve())
SESSIONS = int(sys.argv[2]) if len(sys.argv) > 2 else 10
FIRST_SEED = int(sys.argv[3]) if len(sys.argv) > 3 else 0
FOLDER = tempfile.TemporaryDirectory()
PASSWORD = "s3same"
# `version` is no line of a scenario, so its output can divide the rest.
DIVIDER = re.compile(r"^etcdctl version.*\nAPI version.*\n", re.MULTILINE)
RUN_ON = ["put z 1 &", "run 3s"]


def console(*lines):
    done = subprocess.run([ORRERY, "console"], input="\n".join(lines) + "\n", text=True, timeout=300, check=False,
                          cwd=FOLDER.name, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)  # fmt: skip
    assert done.returncode in (0, 1, 2, 3), (done.returncode, lines, done.stdout)
    return done.stdout


def read(name):
    return (Path(FOLDER.name) / name).read_text()


def random_line(dice):
    member = f"n{dice.randint(1, 3)}"
    key = dice.choice("ab")
    fault = dice.choice([f"crash {member}", f"partition {member}", "partition leader", f"freeze {member}",
                         f"disk {member} slow {dice.choice([20, 80])}ms", f"link {member} latency 30ms"])  # fmt: skip
    timed = f"{fault} for {dice.choice(['300ms', '1s', '3s'])}"
    return dice.choice([
        f"put {key} {dice.randint(1, 9)} &", f"put {key} 0", f"get {key} &", f"del {key} &", f"watch {key} &",
        "lease grant 2 &", "run 200ms", "run 1s", "run 1ms", timed, timed, f"disk {member} slow 5ms",
        f"when {dice.choice(['committed', 'proposed', 'elected', f'{member}:applied', 'n1.rev > 3'])} {timed}",
        f"put {key} 7 --user root:{PASSWORD} &", f"repeat 2 put k% v --user root:{PASSWORD} &",
        f"always i{dice.randint(1, 3)}: {dice.choice(['n1.keys < 2', 'n2.term < 9', 'n3.status == up'])}",
        f"mark m{dice.randint(1, 3)}", f"print {member}.term", f"expect {member}.keys < 2",
    ])  # fmt: skip


def random_command(dice):
    return dice.choice([
        *(random_line(dice) for _ in range(7)), f"step {dice.randint(1, 30)}", f"back {dice.randint(1, 40)}",
        f"scenario insert {dice.randint(5, 7)} {random_line(dice)}", f"scenario edit 5 {random_line(dice)}",
        dice.choice(["scenario undo", "scenario undo", "scenario redo", "scenario replay", "scenario delete 6"]),
        f"branch b{dice.randint(1, 2)}", f"switch {dice.choice(['main', 'b1', 'b2'])}", f"jump m{dice.randint(1, 3)}",
        dice.choice([f"# note {dice.randint(1, 9)}", "forget i1", 'txn\nmod("a") > "0"\n\nput t 1\n\nget a\n']),
    ])  # fmt: skip


def random_session(dice):
    lines = [f"cluster 3 --seed {dice.randint(1, 50)} --bcrypt-cost 4", "settle", f"user add root:{PASSWORD}"]
    lines += ["put a 1", "mark m1", "get a", *(random_command(dice) for _ in range(dice.randint(8, 16)))]
    lines += ["run 100ms", f"crash n{dice.randint(1, 3)} for 2s"]
    ending = ["version", "branches", "invariants"]
    # A piped console ends at a line that fails. Those that an edit inserts may fail.
    while failed := re.search(r"orrery: console:(\d+):", printed := console(*lines, *ending)):
        ends = [len("\n".join(lines[: i + 1]).split("\n")) for i in range(len(lines))]
        del lines[next(i for i, end in enumerate(ends) if end >= int(failed[1]))]
    state = DIVIDER.split(printed)[-1]
    return lines, re.findall(r"^[* ] (\S+): \d+ steps", state, re.MULTILINE), re.findall(r"always (\w+):", state)


def listed(printed):
    """The lines and their results, without the results from before the last edit, which are not saved."""
    return [re.sub(r" +", " ", re.sub(r"\(was: .*", "", line)).strip() for line in printed.splitlines()]


def going_on(start, invariants, branches):
    """Runs on, first on the current branch and then on these. Returns what each showed, and its last digest."""
    # The invariants would stop a piped console.
    lines = ["version", "scenario", "invariants", *(f"forget {name}" for name in invariants)]
    lines += [*RUN_ON, "save --branch 0.orrery", "version"]
    for number, branch in enumerate(branches, 1):
        lines += [f"switch {branch}", "scenario", *RUN_ON, f"save --branch {number}.orrery", "version"]
    printed = console(*start, *lines)
    parts = DIVIDER.split(printed)[1:-1]
    assert len(parts) == len(branches) + 1, printed
    return [[*listed(part), *read(f"{number}.orrery").split()[-3:]] for number, part in enumerate(parts)]


class GeneratedSessions(unittest.TestCase):
    maxDiff = None

    def test_both_saved_forms_reopen_whole_and_run_on_identically(self):
        for seed in range(FIRST_SEED, FIRST_SEED + SESSIONS):
            session, branches, invariants = random_session(random.Random(seed))
            original = going_on([*session, "save run.orrery", "save run.crank"], invariants, branches)
            with self.subTest(seed=seed, form="run", session=session):
                self.assertEqual(sum(going_on(["load run.orrery"], invariants, branches), []), sum(original, []))
                self.assertNotIn(PASSWORD, read("run.orrery") + read("run.crank"))
            with self.subTest(seed=seed, form="script", session=session):
                # A script has one branch, and so no lines that came later on another.
                expected = [line for line in original[0] if "what came later" not in line]
                self.assertEqual(going_on(["load run.crank"], invariants, [])[0], expected)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
