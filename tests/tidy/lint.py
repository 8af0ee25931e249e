"""Lints the C++ that has changed, scripts that are not exempt, and the Go bridge.

Exit status: 0 no findings; 1 findings; 2 a linter could not run.
"""

import argparse
import sys
from pathlib import Path

from checkout import ROOT, SetupError, base_commit, changed_since, project_files
from lint_cpp import compile_alone, lint_cpp
from lint_go import lint_go
from lint_scripts import lint_scripts

CONFIGURATION = {".clang-tidy", "tests/.clang-tidy"}


def is_cpp(name: str) -> bool:
    return name.startswith(("core/", "gui/", "tests/")) and name.endswith((".cc", ".h"))


def unchecked_files(everything: list[str], hours: int) -> list[str]:
    baseline = base_commit(hours)
    changed = changed_since(baseline)
    if changed is None:
        print(f"this clone lacks the baseline commit {baseline}, so all C++ is checked")
        return everything
    if CONFIGURATION.intersection(changed):
        print("clang-tidy's configuration changed since the baseline, so all C++ is checked")
        return everything
    return changed


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/tidy/run", description=__doc__)
    parser.add_argument("paths", nargs="*", type=Path, help="lint only these files or folders")
    parser.add_argument("--all", action="store_true", help="lint all C++, whether or not it changed")
    parser.add_argument("--hours", type=int, default=4, help="with nothing to push, check the commits of these last hours")
    parser.add_argument("--alone", action="store_true", help="only check that each file compiles alone")
    parser.add_argument("--build", type=Path, default=ROOT / "build", help="a configured build folder")
    options = parser.parse_args()
    names = project_files()
    for path in options.paths:
        if not path.exists():
            parser.error(f"{path} does not exist")
    if options.paths:
        names = [name for name in names if any((ROOT / name).is_relative_to(path.resolve()) for path in options.paths)]
    cpp = names if options.all or options.paths else unchecked_files(names, options.hours)
    if options.alone:
        return 0 if compile_alone([name for name in cpp if is_cpp(name)], options.build.resolve()) else 1
    verdicts = [
        lint_scripts(names),
        lint_go(names),
        lint_cpp([name for name in cpp if is_cpp(name)], options.build.resolve()),
    ]
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (SetupError, FileNotFoundError) as error:
        print(f"tests/tidy/run: {error}", file=sys.stderr)
        sys.exit(2)
