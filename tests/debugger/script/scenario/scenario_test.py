#!/usr/bin/env python3
"""Edits scenarios in the console, and checks that every way to the same lines gives the same run.

usage: scenario_test.py ORRERY [SEQUENCES]
"""

import json
import random
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ORRERY = sys.argv[1]
SEQUENCES = int(sys.argv[2]) if len(sys.argv) > 2 else 12
FOLDER = tempfile.TemporaryDirectory()


def path(name):
    return str(Path(FOLDER.name) / name)


def console(*lines):
    done = subprocess.run([ORRERY, "console"], input="\n".join(lines) + "\n", text=True, timeout=120, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)  # fmt: skip
    assert done.returncode in (0, 1, 2, 3), (done.returncode, lines, done.stdout)
    return done.stdout


def digest_of_run(file):
    printed = subprocess.run([ORRERY, "replay", "--json", file], text=True, capture_output=True, check=True).stdout
    return json.loads(printed)["digest"]


def digest_after(*lines):
    printed = console(*lines, f"save {path('after.orrery')}")
    assert "orrery: " not in printed, printed
    return digest_of_run(path("after.orrery"))


def random_line(dice):
    member = f"n{dice.randint(1, 3)}"
    fault = dice.choice([f"crash {member}", f"partition {member}", "partition leader", f"freeze {member}"])
    timed = f"{fault} for {dice.choice(['300ms', '1s', '2s'])}"
    key = dice.choice("ab")
    return dice.choice([
        f"put {key} {dice.randint(1, 9)} &", f"put {key} 0 --endpoints={member}", f"get {key} &", f"del {key} &",
        f"watch {key} &", "lease grant 2 &", "run 200ms", "run 1s", "settle", timed, timed,
        f"when {dice.choice(['committed', 'proposed', 'elected', f'{member}:applied'])} {timed}",
    ])  # fmt: skip


def random_session(dice):
    lines = [f"cluster 3 --seed {dice.randint(1, 50)}", "settle", "put a 1"]
    for _ in range(dice.randint(4, 10)):
        lines.append(dice.choice([
            random_line(dice), random_line(dice), random_line(dice), f"step {dice.randint(1, 30)}",
            f"back {dice.randint(1, 40)}", f"scenario insert 3 {random_line(dice)}", "scenario undo",
        ]))  # fmt: skip
    lines.append("run 100ms")
    # A piped console ends at a line that fails. Those that an edit inserts may fail.
    while failed := re.search(r"^orrery: console:(\d+):", console(*lines), re.MULTILINE):
        del lines[int(failed[1]) - 1]
    return lines


class GeneratedSessions(unittest.TestCase):
    def test_the_saved_script_gives_the_run_and_an_edit_gives_what_typing_gives(self):
        for seed in range(SEQUENCES):
            dice = random.Random(seed)
            session = random_session(dice)
            edit = f"scenario insert 3 {random_line(dice)}"
            saves = [f"save {path(f'{name}.orrery')}" for name in ("run", "edited", "undone")]
            with self.subTest(seed=seed, session=session, edit=edit):
                console(*session, saves[0], f"save {path('run.crank')}", edit, saves[1], f"save {path('edited.crank')}",
                        "scenario undo", saves[2])  # fmt: skip
                digest = digest_of_run(path("run.orrery"))
                self.assertEqual(digest_after(f"load {path('run.crank')}"), digest)
                self.assertEqual(digest_of_run(path("undone.orrery")), digest)
                self.assertEqual(digest_after(f"load {path('edited.crank')}"), digest_of_run(path("edited.orrery")))


class Lines(unittest.TestCase):
    def test_a_fault_stays_at_its_event_in_a_larger_cluster(self):
        printed = console("cluster 3", "settle", "put a 1 &", "until committed", "partition n3", "run 1s",
                          "scenario insert 3 put z 0", "scenario edit 1 cluster 5", "jump 0", "scenario")  # fmt: skip
        listed = re.findall(r"^ +\d+  (\S+(?: \S+)*)", printed[printed.rindex("  1  cluster 5") :], re.MULTILINE)
        self.assertEqual(listed[-3:], ["until committed", "partition n3", "run 1s"])

    def test_nothing_is_skipped_in_silence(self):
        printed = console("cluster 5", "settle", "crash n5", "when n2:elected crash n1", "put a 1",
                          "until n1.rev == 2 within 1s", "scenario edit 1 cluster 3", "scenario delete 5")  # fmt: skip
        last = printed[printed.rindex("  1  cluster 3") :]
        self.assertRegex(last, r"crash n5 .*n5")
        self.assertRegex(last, r"crash n1 +has not fired")
        self.assertRegex(last, r"within 1s +\S")

    def test_a_saved_run_keeps_its_lines_and_its_waiting_faults(self):
        console("cluster 3", "settle", "when committed crash leader for 1s", f"save {path('armed.orrery')}")
        printed = console(f"open {path('armed.orrery')}", "put a 1 &", "run 3s", "scenario")
        self.assertRegex(printed, r"crash leader for 1s +crash n3.* when the request is committed")

    def test_a_bad_edit_says_what_would_be_right(self):
        for edit, advice in [("edit 9 put a 2", "from 1 to 3"), ("edit 3 gte a", "get"), ("delete 1", "`cluster`"),
                             ("insert 2 step 3", "run, settle, until")]:  # fmt: skip
            self.assertIn(advice, console("cluster 3", "settle", "put a 1", f"scenario {edit}"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
