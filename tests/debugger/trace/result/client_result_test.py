#!/usr/bin/env python3
"""Checks what Scenario says that a client got, for each kind of result.

usage: client_result_test.py ORRERY
"""

import json
import random
import subprocess
import sys
import unittest

ORRERY = sys.argv[1]


def result_of(number, *lines):
    """The result of one of the lines, counted from 0. They follow a put in a settled cluster that n3 leads."""
    typed = f"cluster 3\nscenario insert 2 {json.dumps(chr(10).join(['settle', 'put a 1', *lines]))}\n"
    printed = subprocess.run([ORRERY, "console"], input=typed, text=True, capture_output=True, check=True).stdout
    return next(line for line in printed.splitlines() if line.startswith(f"{number + 4:>3}  "))


class ClientResult(unittest.TestCase):
    def test_a_failed_write_says_whether_it_took_effect(self):
        self.assertIn("takes effect", result_of(1, "when committed crash n1 for 1s", "put a 2 --endpoints=n1", "run 2s"))
        self.assertIn("no effect", result_of(1, "when n1:received crash n1 for 1s", "put a 2 --endpoints=n1", "run 2s"))

    def test_under_a_lasting_fault_it_agrees_with_why_on_whether_a_write_may_still_take_effect(self):
        seen = set()
        for seed in range(60):
            dice = random.Random(seed)
            faults = [f"{dice.choice(['crash', 'partition'])} n{no}" for no in dice.sample([1, 2, 3], 2)]
            event = dice.choice(["received", "proposed", "appended", "n3:synced", "committed"])
            lines = ["cluster 3", "settle", dice.choice([faults[0], "run 1ms"]), f"when {event} {faults[1]}",
                     f"put b 1 --endpoints=n{dice.randint(1, 3)}", dice.choice(["run 1ms", "run 9s"])]  # fmt: skip
            typed = "\n".join([*lines, "scenario", "why r1 --details", ""])
            printed = subprocess.run([ORRERY, "console"], input=typed, text=True, capture_output=True, check=False).stdout
            with self.subTest(lines=lines):
                for why, result in [
                    (". The put may still take", "; no effect so far\n"),
                    ("The put has no effect", "; no effect\n"),
                ]:
                    if why in printed:
                        seen.add(why)
                        self.assertIn(result, printed)
                if "; no effect\n" in printed:
                    repair = ["heal", "restart n1", "restart n2", "restart n3", "run 9s"]
                    self.assertRegex(result_of(14, *lines[2:], *repair, *repair, "get b"), "nothing$")
        self.assertEqual(len(seen), 2)

    def test_a_read_is_stale_only_if_it_lacks_a_write_to_its_keys(self):
        lagging = ["partition n1", "put a 2 --endpoints=n3"]
        self.assertIn("stale", result_of(2, *lagging, "get a --consistency=s --endpoints=n1"))
        self.assertNotIn("stale", result_of(2, *lagging, "get b --consistency=s --endpoints=n1"))

    def test_a_write_that_changes_nothing_has_no_effect(self):
        transactions = ['txn if mod("a") > "0" then get a else put a 2', 'txn if mod("a") > "9" then put a 5 else del missing']
        for request in ["del missing", *transactions]:
            with self.subTest(request):
                self.assertRegex(result_of(1, "when committed crash n1 for 1s", request, "run 3s"), "; no effect$")

    def test_a_read_is_stale_however_its_key_was_changed(self):
        setup = ["lease grant 600", "put /p/1 1 --lease=L1", "settle", "partition n2"]
        compacted = ["del /p/ --prefix", "compact 4", "run 1s"]
        for writes in [["del /p/ --prefix"], ["lease revoke L1"], ["put /p/1 --ignore-value"], compacted]:
            with self.subTest(writes):
                self.assertIn("stale", result_of(4 + len(writes), *setup, *writes, "get /p/1 --consistency=s --endpoints=n2"))
        self.assertNotIn("stale", result_of(5, *setup, "del /p/2", "get /p/ --prefix --consistency=s --endpoints=n2"))

    def test_an_edit_changes_a_result_only_by_its_content_or_a_notable_delay(self):
        def after(edit):
            typed = f"cluster 3\nsettle\nlease grant 60\nput a 1\nwatch a\nput a 2\nrun 2s\nlease timetolive L1\n{edit}\n"
            return subprocess.run([ORRERY, "console"], input=typed, text=True, capture_output=True, check=True).stdout

        self.assertIn("0 results changed", after("scenario insert 4 put b 1"))
        self.assertIn("0 results changed", after("scenario edit 7 run 5s"))
        self.assertIn("0 results changed", after("scenario insert 6 freeze n1 for 100ms"))
        self.assertRegex(after("scenario insert 6 freeze n1 for 500ms"), r"OK after 5\d\d ms \(was: OK\)")
        self.assertIn("(was: receives PUT a, with other contents)", after("scenario edit 6 put a 3"))

    def test_a_restarted_ttl_is_another_result(self):
        typed = "cluster 3\nlease grant 60\nrun 9s\ncrash leader\nrun 3s\nlease timetolive L1\nwhy r2\n"
        printed = subprocess.run([ORRERY, "console"], input=typed, text=True, capture_output=True, check=True).stdout
        self.assertRegex(printed, r'Without `crash leader`, .* answers "4\d s left"')

    def test_a_watch_whose_event_is_on_its_way_has_nothing_yet(self):
        self.assertRegex(result_of(0, "watch b --endpoints=n1", "put b 1 --endpoints=n3"), "receives nothing yet$")
        self.assertRegex(result_of(0, "watch b --endpoints=n1", "put c 1 --endpoints=n3"), "receives nothing$")

    def test_a_watch_says_why_it_ended(self):
        self.assertIn("compacted", result_of(2, "put a 2", "compact 3", "watch a --rev=2", "run 1s"))

    def test_a_paused_holder_shares_its_lock(self):
        lines = ["as c2: lock job --name A --ttl 2", "as c3: lock job --name B --ttl 2 &", "run 1s"]
        self.assertIn("waits", result_of(1, *lines))
        self.assertIn("same time as A", result_of(1, *lines, "pause A", "run 5s"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
