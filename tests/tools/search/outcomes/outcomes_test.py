#!/usr/bin/env python3
"""Checks the map of outcomes against scripts that are played in a new process, and the search for an outcome.

usage: outcomes_test.py ORRERY [SCENARIOS]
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
SCENARIOS = int(sys.argv[2]) if len(sys.argv) > 2 else 1
CELLS_OF_A_SCENARIO = 40
FOLDER = tempfile.TemporaryDirectory()
PUT = ["cluster 3", "settle", "put a 1"]
LOST_DELETE = ["cluster 1 --bug 19179 --compaction-batch-limit 5", "settle", "repeat 5 put k% v%", "del k1",
               "compact 7", "run 5s", "watch k1 --rev=7 --name w1", "run 200ms"]  # fmt: skip


def orrery(*arguments, typed=()):
    return subprocess.run([ORRERY, *arguments], input="\n".join(typed) + "\n", text=True, capture_output=True,
                          timeout=300, check=False)  # fmt: skip


def map_of(lines, arguments):
    return json.loads(orrery("console", typed=[*lines, f"outcomes {arguments} --json"]).stdout.splitlines()[-1])


def verdicts(found):
    return {row["title"]: [band["verdict"] for band in row["bands"]] for row in found["rows"]}


def fuzz(lines, *arguments):
    script = Path(FOLDER.name) / "report.crank"
    script.write_text("\n".join(lines) + "\n")
    return orrery("fuzz", str(script), *arguments)


def random_scenario(dice):
    def request():
        key, via = dice.choice("ab"), f"--endpoints=n{dice.randint(1, 3)}"
        return dice.choice([f"put {key} {dice.randint(1, 9)} {via}", f"get {key} {via}", f"del {key} {via}",
                            f"get {key} --consistency=s {via}", f"lease grant 20 {via}"])  # fmt: skip

    return [f"cluster 3 --seed {dice.randint(1, 99)}", "settle", "put a 0", request(), "run 500ms", request()]


class Map(unittest.TestCase):
    def test_a_put_has_the_bands_that_etcd_allows(self):
        rows = verdicts(map_of(PUT, "3"))
        self.assertEqual(rows["n1 crashes"], ["usual", "fails", "takes-effect", "usual"])
        self.assertEqual(rows["n3 (leader) crashes"], ["fails", "late", "usual"])
        self.assertEqual(rows["n2 crashes or is isolated"], ["usual"])

    def test_a_bug_is_a_band_that_its_fix_removes(self):
        rows = verdicts(map_of(LOST_DELETE, "7 --during 5"))
        self.assertEqual(rows, {"n1 crashes": ["usual", "broken", "usual"], "the same, with the fix": ["usual"]})

    def test_a_kept_cell_has_its_outcome_in_a_new_process(self):
        for seed in range(SCENARIOS):
            dice = random.Random(seed)
            lines = random_scenario(dice)
            subject = dice.choice([4, 6])
            rows = map_of(lines, f"{subject} --during 4")["rows"]
            bands = [band for row in rows for band in row["bands"] if band["verdict"] != "not-possible"]
            for _ in range(CELLS_OF_A_SCENARIO):
                band = dice.choice(bands)
                kept = [*lines[:3], dice.choice(band["lines"]), *lines[3:], "run 4s", "settle"]
                with self.subTest(kept=kept, outcome=band["outcome"]):
                    self.check_result(kept, subject + 1, band)

    def check_result(self, lines, number, band):
        # An edit plays the lines as a script would, without the console's retries.
        edit = "scenario insert 2 " + json.dumps("\n".join(lines[1:]))
        printed = orrery("console", typed=[lines[0], edit]).stdout
        result = re.search(rf"^ +{number}  .*?  +(.*)$", printed, re.MULTILINE)[1]
        expected = {"fails, but takes effect": "takes effect", "fails, with no effect": "no effect"}
        if band["outcome"] in expected:
            self.assertIn(expected[band["outcome"]], result)
        elif band["verdict"] == "fails":
            self.assertRegex(result, "closing|exceeded|timed out|leader|refused")
        else:
            self.assertEqual(re.sub(r" after [\d.]+ m?s$", ", but late", result), band["outcome"])


class Search(unittest.TestCase):
    def test_a_find_is_a_script_that_fails_without_its_bug(self):
        found = fuzz(LOST_DELETE, "--goal", "missed-event", "--save", FOLDER.name)
        self.assertEqual(found.returncode, 1, found.stderr)
        script = Path(FOLDER.name) / "report-found.crank"
        self.assertEqual(orrery("play", str(script)).returncode, 0)
        script.write_text(script.read_text().replace("--bug 19179", ""))
        self.assertEqual(orrery("play", str(script)).returncode, 1)

    def test_the_status_tells_a_whole_search_from_one_that_ran_out(self):
        fixed = [LOST_DELETE[0].replace("--bug 19179", ""), *LOST_DELETE[1:]]
        self.assertEqual(fuzz(fixed, "--faults", "1", "--only", "crashes").returncode, 0)
        self.assertEqual(fuzz(fixed, "--budget", "100").returncode, 3)
        self.assertEqual(fuzz(fixed, "--members", "5").returncode, 2)

    def test_workers_do_not_change_the_find(self):
        one, three = (fuzz(PUT, "--goal", "failed-write", "--workers", count) for count in "13")
        self.assertIn("takes effect", one.stdout)
        self.assertEqual(one.stdout, three.stdout)

    def test_each_mechanism_gets_a_script_and_the_old_keys_describe_the_first(self):
        with tempfile.TemporaryDirectory() as empty:
            found = json.loads(fuzz(PUT, "--goal", "failed-write", "--json", "--save", empty).stdout.splitlines()[0])
        names = [Path(one["file"]).name for one in found["finds"]]
        self.assertEqual(names, [f"report-found{suffix}.crank" for suffix in ("", "-b", "-c", "-d")])
        self.assertEqual((found["script"], found["file"]), (found["finds"][0]["script"], found["finds"][0]["file"]))

    def test_a_search_without_a_run_is_open(self):
        self.assertEqual(fuzz(["cluster 1", "settle", "put a 1"], "--only", "isolate").returncode, 3)

    def test_the_console_adds_the_find_that_is_picked(self):
        typed = ["cluster 1", "settle", "put a 1", "outcomes --find failed-write --faults crash=20s,freeze=9s --json"]
        finds = json.loads(orrery("console", typed=typed).stdout.splitlines()[-1])["finds"]
        commands = [one["faults"][0]["command"] for one in finds]
        self.assertEqual(sorted(one.split()[-1] for one in commands), ["20s", "9s"])
        listing = orrery("console", typed=[*typed[:3], typed[3] + " --pick 2", "scenario"]).stdout
        self.assertIn(f"  3  {commands[1]}", listing)

    def test_a_restored_snapshot_follows_an_edit_above_its_save(self):
        file = Path(FOLDER.name) / "b.db"
        typed = ["cluster 1", "settle", "put a 1", f"snapshot save {file}", "put a 2", "stop n1",
                 f"snapshot restore {file} n1", "restart n1", "settle election", "get a"]  # fmt: skip
        self.assertRegex(orrery("console", typed=[*typed, "scenario edit 3 put a 7"]).stdout, r"get a +a = 7")
        foreign = orrery("console", typed=[*typed[:2], *typed[5:], "scenario edit 2 settle"])
        self.assertIn("did not save", foreign.stderr)

    def test_a_find_names_the_edges_of_its_band(self):
        row = next(row for row in map_of(LOST_DELETE, "7 --during 5")["rows"] if row["title"] == "n1 crashes")
        band = next(band for band in row["bands"] if band["verdict"] == "broken")
        self.assertNotEqual(band["begins"]["event"], band["ends"]["event"])
        window = f'from "{band["begins"]["event"]}" until just before "{band["ends"]["event"]}"'
        self.assertIn(window, fuzz(LOST_DELETE, "--goal", "missed-event", "--only", "crashes").stdout)

    def test_a_second_fault_finds_what_the_first_left_on_the_disk(self):
        lines = ["cluster 1 --bug defrag_reuses_tmp_file", "settle", "put a 1", "run 200ms", "defrag", "run 2s", "del a",
                 "put b 1", "compact 4", "run 200ms", "defrag", "run 200ms", "run 5s"]  # fmt: skip
        found = fuzz(lines, "--only", "crashes", "--goal", 'n1.exists("a") and n1.compacted == 4')
        self.assertEqual(found.returncode, 1, found.stderr)
        self.assertRegex(found.stdout, r"(?s)\nwhen n1:defrag.* keep all.*\ncrash n1")

    def test_a_paused_client_makes_two_holders(self):
        lines = ["cluster 1", "settle", "as c2: lock job --name A --ttl 5", "as c3: lock job --name B --ttl 5", "run 10s"]
        self.assertIn("pause A", fuzz(lines, "--goal", "holds(A) and holds(B)", "--only", "pauses").stdout)

    def test_find_waits_after_a_crash_or_a_delay(self):
        start = ["cluster 3", "settle election", "put k old --endpoints=n1 --command-timeout=20s &"]
        goal = 'c1.error == "etcdserver: request timed out, possibly due to previous leader failure"'
        self.assertEqual(orrery("console", typed=[*start, f"find {goal} crashes 1 among 3000"]).returncode, 0)
        other = ["as c2: put k new --endpoints=n2 &", 'find version("k") == 2 and value("k") == "old" among 500']
        self.assertEqual(orrery("console", typed=[*start, *other]).returncode, 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
