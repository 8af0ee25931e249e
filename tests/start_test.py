"""Runs labs/start and the presets on a miniature project, whose programs print one number from the same library."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(miniature CXX)
option(ORRERY_FAST "" ON)
option(ORRERY_MERGE "" OFF)
set(ORRERY_EDITED "" CACHE STRING "")
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
add_custom_target(orrery_probes)
add_library(core STATIC core/number.cc)
foreach(program orrery orrery-gui core_test)
  add_executable(${program} core/main.cc)
  target_link_libraries(${program} core)
endforeach()
"""
MAIN = 'extern "C" int printf(const char*, ...);\nint number();\nint main() { printf("%d", number()); }\n'


class Start(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())) / "my checkout"
        for folder in ("core", "gui", "tests", "labs/01-first"):
            (self.root / folder).mkdir(parents=True)
        shutil.copytree(ROOT / "core/cmake/setup", self.root / "core/cmake/setup")
        for path in (ROOT / "labs/start", ROOT / "CMakePresets.json", ROOT / "tests/stages.sh"):
            shutil.copy(path, self.root / path.relative_to(ROOT))
        for name, text in {"CMakeLists.txt": PROJECT, "gui/CMakeLists.txt": "", "core/main.cc": MAIN}.items():
            (self.root / name).write_text(text)
        self.edit("1")
        self.assertEqual(self.call("labs/start").stdout, "1")

    def edit(self, number):
        (self.root / "core/number.cc").write_text(f"int number() {{ return {number}; }}\n")

    def call(self, *command, succeeds=True):
        environment = os.environ | {"ORRERY_DEPENDENCIES": "system", "DISPLAY": "unused"}
        done = subprocess.run(command, cwd=self.root, env=environment, input="", capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode == 0, succeeds, done.stderr)
        return done

    def numbers(self):
        return {program.name: self.call(program).stdout for program in (self.root / "build/bin").iterdir()}

    def settings(self, *names):
        lines = (self.root / "build/CMakeCache.txt").read_text().splitlines()
        return [line.partition("=")[2] for name in names for line in lines if line.startswith(f"ORRERY_{name}:")]

    def test_after_an_edit_no_program_runs_old_code(self):
        self.assertEqual(self.numbers(), {"orrery": "1", "orrery-gui": "1"})
        self.call("ninja", "-C", "build", "core_test")
        self.edit("2")
        self.assertIn("ninja -C build core_test\n", self.call("labs/start").stderr)
        self.assertEqual(self.numbers(), {"orrery": "2", "orrery-gui": "2"})
        self.edit("undeclared")
        self.call("labs/start", succeeds=False)
        self.assertEqual(self.numbers(), {})

    def test_a_terminal_shows_the_share_compiled_and_the_compilers_errors(self):
        self.edit("2")
        self.assertIn("100 % compiled", self.call(sys.executable, "-c", "import pty; pty.spawn('labs/start')").stdout)
        self.edit("undeclared")
        self.assertIn("undeclared", self.call("labs/start", succeeds=False).stderr)

    def test_only_the_user_turns_on_the_fast_build_and_a_preset_forgets_the_conveniences(self):
        self.call("cmake", "-B", "build", "-DORRERY_MERGE=ON")
        self.edit("2")
        self.call("labs/start", "--terminal")
        self.assertEqual(self.settings("FAST", "MERGE", "EDITED"), ["OFF", "ON", "core/number.cc"])
        self.assertEqual(self.call("labs/start", "--fast").stdout, "")
        self.assertEqual(self.settings("FAST", "MERGE", "EDITED"), ["ON", "ON", ""])
        self.edit("3")
        self.call("labs/start")
        self.call("cmake", "--preset", "release")
        self.assertEqual(self.settings("FAST", "MERGE", "EDITED"), ["ON", "OFF", ""])


if __name__ == "__main__":
    unittest.main()
