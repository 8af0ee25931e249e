#!/usr/bin/env python3
"""Tests the projects' stages with mutants of their solutions: mutants.py [--folder FOLDER] [NAME...]

A mutant must fail a test of the stage in which its function is written, while the later stages are empty. Otherwise
mutants_explained.txt must say why it may pass, or which later stage states the rule that it breaks.
"""

import argparse
import os
import re
import resource
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from functools import cache
from pathlib import Path

sys.dont_write_bytecode = True
ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "labs/projects"))
import chosen_python  # noqa: E402, F401
from broken_rules import BROKEN_RULES  # noqa: E402
from project import Project, project_names, read_project  # noqa: E402
from stage_checks import CLUSTER, LONG_TEST_SECONDS, TEST_SECONDS_AFTER_A_LOOP, cases_of, is_long  # noqa: E402
from switched_mutants import Mutation, Source, replacement  # noqa: E402
from working_copy import Function, checkout_files, functions_by_file  # noqa: E402

EXPLAINED = Path(__file__).with_name("mutants_explained.txt")
MEMORY_BYTES = 1 << 30


@dataclass(frozen=True)
class Mutant:
    number: int
    name: str
    stage: int


def listed_mutations(file: str, text: str) -> dict[Mutation, int]:
    """Those of broken_rules.py, with their stages."""
    found = {}
    for stage, right, wrong in BROKEN_RULES.get(file.removeprefix("core/cluster/"), []):
        if text.count(right) != 1:
            sys.exit(f"{file} must have this text once; update broken_rules.py: {right}")
        at = text.index(right)
        if wrong.endswith((";", "; }")):
            found[Mutation(at, at, f"if (mutant(@)) {{ {wrong} }} ", "", wrong)] = stage
        else:
            found[replacement(at, at + len(right), wrong)] = stage
    return found


def switched_file(project: Project, file: str, functions: list[Function], mutants: list[Mutant]) -> str:
    """Adds the file's mutants to the list."""
    stages = {name: stage.number for stage in project.stages for name in stage.functions + stage.helpers}
    functions = [one for one in functions if one.name in stages]
    text = (ROOT / file).read_text()
    source, listed = Source(text), listed_mutations(file, text)
    numbered = {}
    for one in source.mutations() + list(listed):
        for function in functions:
            if function.brace_line < source.line_of(one.begin) < function.last_line:
                name = f"{function.name}: {source.name_of(one)}"
                mutants.append(Mutant(len(mutants) + 1, name, listed.get(one, stages[function.name])))
                numbered[len(mutants)] = one
    for function in functions:
        at = sum(map(len, text.splitlines(keepends=True)[: function.brace_line]))
        numbered[-at] = Mutation(at, at, f"if (stages_written < {stages[function.name]}) std::abort();", "", "")
    return source.switched(numbered)


def write_copy(folder: Path, changed: dict[str, str]) -> None:
    """Leaves equal files alone, so that a second run in the folder compiles little."""
    for name in checkout_files():
        content = changed[name].encode() if name in changed else (ROOT / name).read_bytes()
        copy = folder / name
        if not copy.is_file() or copy.read_bytes() != content:
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(content)
            copy.chmod((ROOT / name).stat().st_mode)


class StageTests:
    def __init__(self, project: Project, folder: Path) -> None:
        self.folder = folder
        # For each stage, the quick tests and then the random ones, by program.
        self.tests: dict[int, dict[tuple[bool, str], list[str]]] = {stage.number: {} for stage in project.stages}
        for stage in project.stages:
            for case in cases_of(stage):
                if case.program != CLUSTER:
                    self.tests[stage.number].setdefault((is_long(case), case.program), []).append(case.name)
        for program in sorted({program for tests in self.tests.values() for _, program in tests}):
            subprocess.run([folder / "labs/projects/build", program, *project.files], check=True)

    def failure(self, stage: int, mutant: int) -> str:
        """Returns the output of the first test that fails."""
        for (long, program), names in sorted(self.tests[stage].items()):

            def set_limits(seconds: int = LONG_TEST_SECONDS if long else TEST_SECONDS_AFTER_A_LOOP) -> None:
                resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
                resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_BYTES, MEMORY_BYTES))
                resource.setrlimit(resource.RLIMIT_CORE, (0, 0))

            command = [f"build/module/bin/{program}", f"--gtest_filter={':'.join(names)}"]
            command += ["--gtest_break_on_failure"] * (mutant != 0)
            environment = os.environ | {"ORRERY_MUTANT": str(mutant), "ORRERY_STAGE": str(stage)}
            done = subprocess.run(
                command, cwd=self.folder, env=environment, preexec_fn=set_limits, capture_output=True, check=False
            )
            if done.returncode != 0:
                return done.stdout.decode(errors="replace") or "no output"
        return ""


@cache
def explanations() -> dict[str, str]:
    """The file has a reason, then its mutants, indented."""
    paragraphs = [one.splitlines() for one in EXPLAINED.read_text().split("\n\n")]
    return {line.strip(): lines[0] for lines in paragraphs for line in lines if line.startswith(" ")}


def verdict_of(mutant: Mutant, tests: StageTests) -> str:
    reason = explanations().get(mutant.name)
    if later := re.match(r"Stage (\d+) states", reason or ""):
        return "caught where a later stage states its rule" if tests.failure(int(later[1]), mutant.number) else "SURVIVED"
    if tests.failure(mutant.stage, mutant.number):
        return "caught"
    return "survived as explained" if reason else "SURVIVED"


def try_mutants(project: Project, folder: Path) -> bool:
    mutants: list[Mutant] = []
    functions = functions_by_file(project)
    write_copy(folder, {file: switched_file(project, file, functions[file], mutants) for file in project.files})
    tests = StageTests(project, folder)
    for stage in project.stages:
        if failure := tests.failure(stage.number, 0):
            sys.exit(f"{project.name}: the solution fails stage {stage.number}, or its tests need a later stage:\n{failure}")
    verdicts: Counter[str] = Counter()
    for mutant in mutants:
        verdict = verdict_of(mutant, tests)
        verdicts[verdict] += 1
        if verdict.isupper():
            print(f"passes stage {mutant.stage}: {mutant.name}", flush=True)
    print(f"{project.name}: {len(mutants)} mutants; " + ", ".join(f"{one}: {count}" for one, count in sorted(verdicts.items())))
    return "SURVIVED" not in verdicts


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="a project (default: all)")
    parser.add_argument("--folder", type=Path, help="build in this folder, and keep it for the next run")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        folder = (options.folder or Path(scratch)).resolve()
        verdicts = [try_mutants(read_project(name), folder) for name in options.names or project_names()]
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
