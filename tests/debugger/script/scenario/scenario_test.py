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


def last_listing(*lines):
    """Each line of the last listing, as its label and the rest."""
    printed = console(*lines, "version", "scenario")
    assert "API version" in printed, printed
    rows = re.findall(r"^ *(\d+[a-z]*)  (.*)", printed[printed.rindex("API version") :], re.MULTILINE)
    return [f"{label} {re.sub(r'  +', ' | ', rest)}" for label, rest in rows]


def last_printed(*lines):
    return console(*lines).splitlines()[-1]


class WholeRecord(unittest.TestCase):
    def test_a_script_keeps_all_its_lines_through_an_edit(self):
        written = ["# Title", "cluster 3", "# first", "settle", "always few: n1.keys < 5", "put a 1  # mine", "mark m",
                   "expect n1.keys == 7", "show members", "print leader.keys", "# last"]  # fmt: skip
        Path(path("mine.crank")).write_text("\n".join(written) + "\n")
        console(f"load {path('mine.crank')}", "scenario insert 5 put b 1", f"save {path('kept.crank')}")
        self.assertEqual(Path(path("kept.crank")).read_text().splitlines(), [*written, "put b 1"])
        played = subprocess.run([ORRERY, "play", path("kept.crank")], text=True, capture_output=True, check=False)
        self.assertEqual(played.returncode, 1)
        self.assertIn("kept.crank:8", played.stderr)

    def test_a_paste_keeps_its_comments(self):
        pasted = r"# one\n$ # two\n$ K=a # three\n$ etcdctl put $K '# b' # four\nOK"
        rows = last_listing("cluster 3", "settle", "$ # typed", f'scenario insert 3 "{pasted}"')
        self.assertEqual(rows[2:6], ["2a # typed", "2b # one", "2c # two", "2d # three"])
        self.assertRegex(rows[6], r'put a "# b" \| # four \| OK$')

    def test_expected_output_is_saved_while_it_holds(self):
        written = ("cluster 3\n\nsettle\n\nput a 1\nget a\n----\nOK\na\n1\n\nget a\nexpect output\na\n1\n\n"
                   'put b ""\nget b\n----\n----\nOK\nb\n\n----\n----\n\nget c\n----\n')  # fmt: skip
        Path(path("golden.crank")).write_text(written)
        load, save = f"load {path('golden.crank')}", f"save {path('again.crank')}"
        through_a_run = [f"save {path('golden.orrery')}", f"load {path('golden.orrery')}"]
        for between in ([], through_a_run, ["scenario edit 3 put a 2", "scenario undo"]):
            self.assertNotIn("left out", console(load, *between, save))
            self.assertEqual(Path(path("again.crank")).read_text(), written)
        self.assertIn("left out", console(load, "scenario edit 3 put a 2", save))
        saved = Path(path("again.crank")).read_text()
        self.assertEqual((saved.count("# expected output that was left out"), saved.count("----")), (2, 5))
        subprocess.run([ORRERY, "play", path("again.crank")], capture_output=True, check=True)

    def test_a_script_that_compares_its_listing_says_that_it_loses_that(self):
        Path(path("listing.crank")).write_text("cluster 3\n----\n\nscenario\n----\n  1  cluster 3\n")
        printed = console(f"load {path('listing.crank')}", f"save {path('again.crank')}")
        self.assertNotIn("orrery: ", printed)
        self.assertIn("left out", printed)

    def test_a_rewind_does_not_part_a_step_from_the_faults_that_it_sets_off(self):
        for armed in (["partition n1 for 300ms"], ["when committed partition n1 for 5s", "put a 1 &"]):
            start = ["cluster 3", "settle", *armed, "run 1s"]
            console(*start, f"save --branch {path('whole.orrery')}")
            steps = re.findall(r"^  (.*)  \w{8}$", Path(path("whole.orrery")).read_text(), re.MULTILINE)
            counts = [int(one[6:]) if one.startswith("next x") else 1 for one in steps]
            last = max(sum(counts[:i]) for i, one in enumerate(steps, 1) if re.match("cut|mend", one))
            expected = digest_after(*start, f"jump {last}", "put b 1 &", "run 6s")
            for position in range(last - 4, last):
                with self.subTest(armed=armed, position=position):
                    going_on = [*start, f"jump {position}", "put b 1 &", "run 6s"]
                    self.assertEqual(digest_after(*going_on, f"save {path('cut.crank')}"), expected)
                    self.assertEqual(last_listing(f"load {path('cut.crank')}"), last_listing(*going_on))

    def test_steps_after_a_run_are_spelled_from_where_it_was_to_end(self):
        for steps in range(1, 25):
            session = ["cluster 3", "settle", "run 300ms", "run 1ms", f"step {steps}"]
            console(*session, f"save {path('idle.crank')}")
            self.assertEqual(last_listing(f"load {path('idle.crank')}"), last_listing(*session))

    def test_asides_have_letters_and_can_be_edited(self):
        rows = last_listing("cluster 3", "settle", "mark m", "print n1.keys", "put a 1", "scenario move 2b 3",
                            "scenario edit 2a mark n", "jump n")  # fmt: skip
        self.assertEqual([row.split(" | ")[0] for row in rows][2:], ["2a mark n", "3 put a 1", "3a print n1.keys"])

    def test_an_edit_reports_an_invariant_that_a_later_line_restores(self):
        session = ["cluster 3", "settle", "always one: n1.keys < 2", "put a 1", "del b", "run 1s",
                   "scenario insert 4 put b 1", f"save {path('broken.orrery')}"]  # fmt: skip
        for start in (session, [f"load {path('broken.orrery')}"]):
            self.assertIn("is violated", last_listing(*start)[2])
            self.assertIn("broken at step", last_printed(*start, "invariants"))
        self.assertIn("(holds)", last_printed(*session, "scenario undo", "invariants"))

    def test_each_branch_has_its_own_undo(self):
        session = ["cluster 3", "settle", "put a 1", "branch other", "put o 1", "switch main", "put m 1",
                   "scenario edit 3 put a 2", "mark precious", "switch other", "put o2 1"]  # fmt: skip
        self.assertIn("no edit to undo on this branch", last_printed(*session, "scenario undo"))
        undone = [*session, "scenario edit 4 put o 2", "switch main", "scenario undo", "jump precious"]
        self.assertEqual(last_printed(*undone, "print leader.contents"), '["a=1", "m=1"]')
        self.assertEqual(last_printed(*undone, "scenario redo", "print leader.contents"), '["a=2", "m=1"]')
        self.assertEqual(last_printed(*undone, "switch other", "print leader.contents"), '["a=1", "o=2", "o2=1"]')

    def test_an_edit_stores_the_old_steps_once_for_all_other_branches(self):
        def stored_steps(*lines):
            console(*lines, f"save {path('stored.orrery')}")
            return len(re.findall(r"  \w{8}$", Path(path("stored.orrery")).read_text(), re.MULTILINE))

        start = ["cluster 3", "settle", "repeat 20 put k% v"]
        session = list(start)
        for i in range(12):
            session += [f"branch b{i}", f"put b {i}", "switch main", *[f"put m {i}"] * (i % 2)]
        edit = "scenario insert 3 put e 1"
        edits = [edit, "scenario insert 3 put f 1"]
        self.assertLess(stored_steps(*session, *edits), 2 * stored_steps(*session))
        self.assertEqual(stored_steps(*session, *edits, "scenario undo", "scenario undo"), stored_steps(*session))
        # The first branch holds the steps that its siblings share, until it is edited too.
        for changes in (edits, [*edits, "switch b0", edit]):
            for branch in ("switch b1", "switch b7", "switch b11"):
                self.assertEqual(digest_after(*session, *changes, branch), digest_after(*session, branch))
                self.assertEqual(last_listing(*session, *changes, branch), last_listing(*session, branch))

    def test_another_cluster_keeps_the_other_branches(self):
        session = ["cluster 3", "settle", "branch other", "put o 1", "switch main", "put m 1"]
        larger = [*session, "scenario edit 1 cluster 5"]
        self.assertEqual(last_listing(*larger, "switch other")[::2], ["1 cluster 5", "3 put o 1 | OK"])
        self.assertEqual(digest_after(*larger, "scenario undo", "switch other"), digest_after(*session, "switch other"))

    def test_a_timed_fault_ends_on_every_branch_after_an_edit_or_a_save(self):
        session = ["cluster 3", "settle", "mark m", "crash n1 for 2s", "jump m", "put b 1"]
        for more in (["scenario edit 3 put b 2"], [f"save {path('two.orrery')}", f"load {path('two.orrery')}"]):
            self.assertEqual(last_printed(*session, *more, "switch main", "run 5s", "print n1.status"), '"up"')

    def test_a_timed_fault_ends_although_it_violates_an_invariant(self):
        rows = ["cluster 3", "settle", "always up: n1.status == up", "run 3s", "scenario insert 3 crash n1 for 1s"]
        self.assertEqual(last_printed(*rows, "print n1.status"), '"up"')

    def test_a_timed_fault_returns_to_what_it_covered(self):
        def last_steps(*lines):
            console("cluster 3", "settle", *lines, "run 3s", f"save --branch {path('covered.orrery')}")
            actions = re.findall(r"^  (.*)  \w{8}$", Path(path("covered.orrery")).read_text(), re.MULTILINE)
            return [one for one in actions if re.match("disk|link|clock|wallclock|freeze|thaw|failpoint|rule", one)]

        for lasting, timed in [("disk n1 slow 50ms", "disk n1 slow 200ms"), ("disk n1 errors db", "disk n1 errors wal"),
                               ("link n1->n2 loss 10", "link n1->n2 latency 9ms"), ("clock n1 150", "clock n1 50"),
                               ("wallclock n1 ahead 1m", "wallclock n1 behind 1m"),
                               ("failpoint n1 raftBeforeSave sleep(1)", "failpoint n1 raftBeforeSave sleep(2)")]:  # fmt: skip
            with self.subTest(lasting):
                first, _, last = last_steps(lasting, f"{timed} for 1s")
                self.assertEqual(last, first)
                first, _, second, _ = last_steps(f"{lasting} for 2s", f"{timed} for 1s")
                self.assertEqual(second, first)
        for fault in ["freeze n1", "rule commit_own_term off", "link n1 latency 5ms"]:
            self.assertEqual(last_steps(fault, f"{fault} for 1s"), last_steps(fault))
        paused = ["cluster 3", "settle", "watch a", "pause w1", "pause w1 for 1s", "run 2s", "put a 1", "run 1s"]
        self.assertNotIn("PUT", console(*paused))

    def test_a_when_that_cannot_strike_says_so_itself(self):
        rows = last_listing("cluster 3", "settle", "crash n2", "when committed crash n2 for 1s", "put a 1")
        self.assertRegex(rows[3], "could not strike: .*down")
        self.assertEqual(rows[4], "5 put a 1 | OK")
        rows = last_listing("cluster 3", "settle", *["when committed crash n2"] * 2, "put a 1 --endpoints=n1")
        self.assertRegex(rows[3], "could not strike")
        self.assertTrue(rows[4].endswith("| OK"), rows)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
