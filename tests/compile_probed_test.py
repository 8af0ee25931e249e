"""Runs the compiler's launcher on a file whose copy with probes does not compile."""

import subprocess
import tempfile
import unittest
from pathlib import Path

LAUNCHER = Path(__file__).resolve().parents[1] / "core/cmake/compile_probed"
NAME = "core/cluster/raft/vote.cc"


class BrokenProbes(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.source, copy = self.root / NAME, self.root / "probed" / NAME
        for path, text in {self.source: "int vote() { return 1; }\n", copy: f'#line 1 "{NAME}"\nno code\n'}.items():
            path.parent.mkdir(parents=True)
            path.write_text(text)
        identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
        for command in (["init"], ["add", NAME], [*identity, "commit", "-m", "first"]):
            subprocess.run(["git", *command], cwd=self.root, check=True, capture_output=True)

    def compile(self, *options):
        command = ["bash", LAUNCHER, *options, self.root, self.root / "probed", "g++", "-o", "vote.o", "-c", self.source]
        done = subprocess.run(command, cwd=self.root, capture_output=True, text=True, check=False)
        self.assertEqual((self.root / "vote.o").exists(), done.returncode == 0, done.stderr)
        return done

    def test_a_file_as_it_was_released_fails_the_build(self):
        self.assertEqual(self.compile().returncode, 1)

    def test_an_edited_file_is_built_without_probes_and_named(self):
        self.source.write_text("int vote() { return 2; }\n")
        done = self.compile()
        self.assertEqual(done.returncode, 0)
        self.assertIn(f"your edit of {NAME}", done.stderr)

    def test_a_strict_build_fails_even_then(self):
        self.source.write_text("int vote() { return 2; }\n")
        self.assertEqual(self.compile("--strict").returncode, 1)


if __name__ == "__main__":
    unittest.main()
