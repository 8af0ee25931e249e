#!/usr/bin/env python3
"""Checks that a program prints the same with probes as without, and that recording it upsets no sanitizer.

The program is made of random functions, or of the files that you name, such as a library with its tests.
"""

import argparse
import difflib
import os
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

import random_functions

ROOT = Path(__file__).resolve().parents[2]
SANITIZED = ("-fsanitize=address,undefined", "-fno-sanitize-recover=all", "-Wl,--wrap=main")


def output_of_program(sources: Path, files: list[str], folder: Path, program: Path, *more: str) -> list[str]:
    compiler = shlex.split(os.environ.get("CXX", "g++"))
    units = [str(sources / one) for one in files if not one.endswith((".h", ".hpp"))]
    search = [f"-I{one}" for one in (sources, folder, ROOT / "core")]
    subprocess.run([*compiler, "-std=c++23", "-w", *search, *units, *more, "-o", str(program)], check=True)
    done = subprocess.run([program], cwd=folder, check=True, stdout=subprocess.PIPE, errors="replace")
    return done.stdout.splitlines()


def differences(add_probes: Path, folder: Path, files: list[str], scratch: Path) -> list[str]:
    copies = scratch / "probed"
    (scratch / "list").write_text("".join(f"probed {one}\n" for one in files))
    notes = subprocess.run([add_probes, folder, copies, scratch / "list"], check=True, capture_output=True, text=True)
    probed = sum((copies / one).read_bytes().count(b"CallFrame orrery_frame0") for one in files)
    refused = notes.stderr.splitlines()
    macros = sum("the macro" in one or "the preprocessor" in one for one in refused)
    print(f"{probed} functions have probes. {len(refused)} have none, {macros} of them for a macro or #if", flush=True)
    plain = output_of_program(folder, files, folder, scratch / "plain")
    recorder = str(Path(__file__).with_name("recorded_main.cc"))
    recorded = output_of_program(copies, files, folder, scratch / "recorded", recorder, *SANITIZED)
    print(f"compared {len(plain)} lines of output")
    return list(difflib.unified_diff(plain, recorded, "without probes", "with probes", lineterm="", n=0))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("add_probes", type=Path, help="build/probed/add_probes")
    parser.add_argument("files", nargs="*", help="sources and headers, relative to the current folder")
    parser.add_argument("--functions", type=int, default=1000)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        scratch = Path(name)
        if not options.files:
            (scratch / "macros.h").write_text(random_functions.HEADER)
            (scratch / "random.cc").write_text(random_functions.program(options.functions, options.seed))
        folder = Path.cwd() if options.files else scratch
        different = differences(options.add_probes.resolve(), folder, options.files or ["random.cc"], scratch)
    print("\n".join(different[:40]) or "no difference")
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main())
