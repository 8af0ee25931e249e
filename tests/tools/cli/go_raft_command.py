#!/usr/bin/env python3
"""Tests `orrery fuzz --go-raft` from the build to the fix, on the bridge's fixture: go_raft_command.py ORRERY

It compiles Go, so it runs only with ORRERY_LONG=1.
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

LAB = Path(__file__).resolve().parents[3] / "core/tools/own_raft/go_raft/testdata/lab"
SKIPPED = 77


def saved_run(report: str) -> str:
    return shlex.split(report.split("orrery-gui ")[1].splitlines()[0])[0]


class GoRaftCommand(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.lab = self.home / "my lab"
        shutil.copytree(LAB, self.lab)
        self.source = self.lab / "src/raft1/raft.go"
        self.correct = self.source.read_text()

    def plant(self, before: str, after: str) -> None:
        self.assertIn(before, self.correct)
        self.source.write_text(self.correct.replace(before, after))

    def orrery(self, status: int, *arguments: str) -> str:
        env = os.environ | {"XDG_DATA_HOME": str(self.home / "data")}
        done = subprocess.run([sys.argv[1], *arguments], env=env, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def fuzz(self, status: int, part: str, seeds: int) -> str:
        return self.orrery(status, "fuzz", "--go-raft", str(self.lab), "--part", part, "--seeds", f"1..{seeds}")

    def test_a_failure_is_shrunk_replays_and_is_gone_after_the_fix(self) -> None:
        self.plant("reply.Granted && args.Term == rf.term", "reply.Granted")
        files = sorted(self.lab.rglob("*"))
        report = self.fuzz(1, "3A", 60)
        self.assertIn("Election Safety is violated", report)
        self.assertLessEqual(len(re.findall(r"(?m)^    \w", report)), 25)
        self.assertEqual(sorted(self.lab.rglob("*")), files)
        run = saved_run(report)
        self.assertIn("exactly the recorded replies", self.orrery(1, "rerun", run))
        self.source.write_text(self.correct)
        self.assertIn("no longer fails", self.orrery(0, "rerun", run))

    def test_an_unfinished_raft_passes_only_its_own_part(self) -> None:
        report = self.fuzz(0, "3A", 6)
        self.assertIn("go test -race", report)
        self.assertIn("Not tested: snapshots (3D), because of --part", report)
        self.assertIn("does not acknowledge a write", self.fuzz(1, "3B", 1))

    def test_a_failure_replays_without_what_it_read_and_holds_no_secret(self) -> None:
        self.plant("go rf.ticker()", "configure()")
        self.source.with_name("configure.go").write_text("""package raft
            import "os"
            func configure() {
                println(os.Getenv("API_TOKEN"))
                os.ReadFile("absent.txt")
                if text, _ := os.ReadFile("login.txt"); len(text) > 0 && os.Getenv("LOGIN") != "" { panic("both") }
            }""")
        self.source.with_name("login.txt").write_text("hunter2 in a file")
        with mock.patch.dict(os.environ, LOGIN="hunter2", API_TOKEN="hunter2"):
            report = self.fuzz(1, "3A", 1)
        self.assertIn("Your Raft read $LOGIN, ./login.txt.", report)
        self.assertRegex(report, r"could not read \$API_TOKEN .*absent.txt \(missing\)")
        self.assertNotIn("hunter2", report + Path(saved_run(report)).read_text())
        self.source.with_name("login.txt").unlink()
        self.assertIn("panic: both", self.orrery(1, "rerun", saved_run(report)))

    def test_a_warning_has_a_run_that_shows_whether_it_is_fixed(self) -> None:
        self.plant("return rf.term, rf.isLeader", "return map[bool]int{true: rf.term}[rf.isLeader], rf.isLeader")
        report = self.fuzz(0, "3A", 3)
        self.assertRegex(report, "Warning.*the term never falls")
        self.assertIn("the term decreased", self.orrery(1, "rerun", saved_run(report)))
        self.source.write_text(self.correct)
        self.assertIn("no longer", self.orrery(0, "rerun", saved_run(report)))

    def test_the_commands_between_a_deadlock_and_its_report_become_one_wait(self) -> None:
        won = "rf.isLeader, rf.deadline = true, time.Now()"
        self.plant(won, won + "; time.AfterFunc(time.Millisecond, func() { relock(rf) })")
        report = self.orrery(1, "fuzz", "--go-raft", str(self.lab), "--seeds", "3")
        self.assertEqual(re.findall(r"(?m)^    (\w.*)", report)[-1], "run 2s")
        self.assertLessEqual(len(re.findall(r"(?m)^    \w", report)), 2)

    def test_a_compile_error_names_its_line(self) -> None:
        self.plant("go rf.ticker()", "go rf.tocker()")
        self.assertRegex(self.fuzz(2, "3A", 1), r"raft\.go:\d+.*tocker")


if __name__ == "__main__":
    if not os.environ.get("ORRERY_LONG") or not shutil.which("go"):
        print("it needs Go and tests/run --full")
        sys.exit(SKIPPED)
    unittest.main(argv=sys.argv[:1])
