"""Runs clang-tidy on C++ files, grouped as the build groups them into unity units.

Most of clang-tidy's time goes to shared headers, so one run per unit is several times cheaper than one per file.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from checkout import ROOT, SetupError

CLANG_TIDY = "clang-tidy-22"
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
MAIN = re.compile(r"^int main\(", re.MULTILINE)
FINDING = re.compile(r"^(?=\S+:\d+:\d+: (?:error|warning):)", re.MULTILINE)


@dataclass
class Unit:
    flags: list[str]
    sources: list[Path]
    chosen: list[Path] = field(default_factory=list)


def parser_flags(command: str) -> list[str]:
    """Keeps the flags that affect parsing. Warnings and precompiled headers belong to the build's compiler."""
    words = shlex.split(command)
    flags = ["-fPIC"]
    for word, following in zip(words, words[1:], strict=False):
        if word == "-isystem":
            flags += [word, following]
        elif word.startswith(("-I", "-D", "-std=")):
            flags.append(word)
    return flags


def read_units(build: Path) -> list[Unit]:
    database = build / "compile_commands.json"
    if not database.is_file():
        raise SetupError(f"{database} is missing: run tests/run first, or pass --build")
    units = []
    for entry in json.loads(database.read_text()):
        file = Path(entry["file"])
        paths = [Path(name) for name in INCLUDE.findall(file.read_text())] if file.parent.name == "Unity" else [file]
        sources = [path for path in paths if path.is_relative_to(ROOT) and not path.is_relative_to(build)]
        if sources:
            units.append(Unit(parser_flags(entry["command"]), sources))
    return units


@cache
def direct_includes(file: Path) -> list[Path]:
    folders = (file.parent, ROOT / "core", ROOT / "core/cluster", ROOT / "core/debugger", ROOT / "core/tools", ROOT)
    candidates = (folder / name for name in INCLUDE.findall(file.read_text()) for folder in folders)
    return [path.resolve() for path in candidates if path.is_file()]


@cache
def reached_from(source: Path) -> set[Path]:
    reached, pending = {source}, [source]
    while pending:
        new = set(direct_includes(pending.pop())) - reached
        reached |= new
        pending += new
    return reached


def is_test(file: Path) -> bool:
    return file.is_relative_to(ROOT / "tests")


def choose_sources(units: list[Unit], files: list[Path]) -> list[Path]:
    """Marks the sources through which clang-tidy sees each file. Returns the files that no unit compiles."""
    unit_of = {source: unit for unit in units for source in unit.sources}
    chosen = {file for file in files if file in unit_of}
    outside = []
    for file in files:
        if file in chosen:
            continue
        # A header needs a user that gets the same checks. One that is linted anyway costs nothing.
        users = [one for one in unit_of if is_test(one) == is_test(file) and file in reached_from(one)]
        if users:
            chosen.add(min(users, key=lambda one: (one not in chosen, one.stem != file.stem)))
        else:
            outside.append(file)
    for unit in units:
        unit.chosen = [source for source in unit.sources if source in chosen and unit_of[source] is unit]
    return outside


def units_outside_the_build(units: list[Unit], files: list[Path]) -> list[Unit]:
    """Makes units for files that only another build compiles, such as the web app's core."""
    scene = ROOT / "gui/scene"
    flags = next(unit.flags for unit in units if any(source.is_relative_to(scene) for source in unit.sources))
    groups: dict[Path, list[Path]] = {}
    for file in files:
        # Two programs cannot share a unit.
        groups.setdefault(file if MAIN.search(file.read_text()) else file.parent, []).append(file)
    # The web app's entry points have WebAssembly attributes, and the libFuzzer program names its target by a macro.
    flags = [*flags, "-Wno-unknown-attributes", "-Wno-ignored-attributes", '-DORRERY_FUZZ_TARGET="wal"']
    # Only tests include <orrery/gtest.h>, so it is checked on its own, with the include path that its users have.
    flags.append(f"-I{ROOT / 'core/tools/api/include'}")
    return [Unit(flags, group, group) for group in groups.values()]


def check_unit(unit: Unit) -> list[str]:
    """Returns the unit's findings, each with its notes."""
    in_tests = is_test(unit.chosen[0])
    config = ROOT / ("tests/.clang-tidy" if in_tests else ".clang-tidy")
    reported = f"^{re.escape(str(ROOT))}/({'tests' if in_tests else 'core|gui'})/"
    with tempfile.TemporaryDirectory() as folder:
        main = Path(folder) / "unit.cc"
        main.write_text("".join(f'#include "{source}"\n' for source in unit.chosen))
        # Naming rules are looked up beside each file, so the configuration must also be found from the unit.
        shutil.copy(config, Path(folder) / ".clang-tidy")
        command = [CLANG_TIDY, "--quiet", f"--header-filter={reported}", str(main), "--", *unit.flags]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
    findings = [finding for finding in FINDING.split(done.stdout) if finding.strip()]
    if done.returncode != 0 and not findings:
        return [f"{unit.chosen[0]}: {CLANG_TIDY} failed with status {done.returncode}\n{done.stderr}"]
    return findings


def compile_alone(names: list[str], build: Path) -> bool:
    """A unity unit hides a missing include, but an edited file is compiled alone."""
    units = read_units(build)
    choose_sources(units, [ROOT / name for name in names])
    commands = [["g++", "-fsyntax-only", *unit.flags, str(source)] for unit in units for source in unit.chosen]
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        failed = sum(status != 0 for status in pool.map(subprocess.call, commands))
    print(f"compiled {len(commands)} files alone, {failed} failed")
    return failed == 0


def lint_cpp(names: list[str], build: Path) -> bool:
    if not names:
        print("clang-tidy: checked 0 files")
        return True
    if shutil.which(CLANG_TIDY) is None:
        raise SetupError(f"{CLANG_TIDY} is not installed: tests/run --ci installs it")
    units = read_units(build)
    outside = choose_sources(units, [ROOT / name for name in names])
    work = [unit for unit in units if unit.chosen]
    if outside:
        work += units_outside_the_build(units, outside)
    seen = set()
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for findings in pool.map(check_unit, work):
            for finding in findings:
                # Each user of a header reports its findings again.
                if (first_line := finding.partition("\n")[0]) not in seen:
                    seen.add(first_line)
                    print(finding.replace(f"{ROOT}/", ""), end="", flush=True)
    print(f"clang-tidy: checked {len(names)} files in {len(work)} units, {len(seen)} findings")
    return not seen
