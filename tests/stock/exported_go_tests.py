#!/usr/bin/env python3
"""Exports museum scripts as Go tests, and runs them with the end-to-end framework of etcd 3.6.4.

Each test must fail on its affected release because the bug shows, and pass on the fixed release.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

MUSEUM = Path(__file__).resolve().parents[2] / "labs" / "museum"
FRAMEWORK = "3.6.4"
# The script, an affected release and a fixed one.
CASES = [
    ("B1-tombstone-dropped", "3.5.5", "3.6.4"),
    ("B2-revision-falls", "3.5.5", "3.7.5"),
    ("B8-two-outcomes", "3.6.4", "3.7.5"),
    ("B9a-denied-after-snapshot", "3.5.5", "3.6.4"),
    ("B11-before-its-beginning", "3.5.21", "3.6.4"),
    ("B11a-progress-below-beginning", "3.5.21", "3.6.4"),
    # On 3.5.21, the framework's ETCD_VERIFY makes another bug of --force-new-cluster panic first.
    ("B37-learner-left-behind", "3.6.4", "3.7.5"),
]


def copy_framework(folder: Path) -> Path:
    """Returns etcd's test module, with a folder e2e that has only the suite's TestMain."""
    subprocess.run(["go", "mod", "init", "download"], cwd=folder, check=True, capture_output=True)
    module = f"go.etcd.io/etcd/tests/v3@v{FRAMEWORK}"
    subprocess.run(["go", "mod", "download", module], cwd=folder, check=True)
    cache = subprocess.run(["go", "env", "GOMODCACHE"], check=True, capture_output=True, text=True).stdout.strip()
    tests = folder / "tests"
    shutil.copytree(Path(cache) / module, tests)
    subprocess.run(["chmod", "-R", "u+w", str(tests)], check=True)
    # In etcd's repository, the module finds its siblings by path.
    go_mod = tests / "go.mod"
    go_mod.write_text(re.sub(r"replace \(.*?\n\)\n", "", go_mod.read_text(), flags=re.DOTALL))
    for file in (tests / "e2e").glob("*.go"):
        if file.name != "main_test.go":
            file.unlink()
    return tests


def binary_folder(folder: Path, release: str, given: dict[str, Path], orrery: str) -> Path:
    """Returns a folder with the release's etcd, which `orrery confirm` builds unless it is given."""
    out = folder / release
    out.mkdir()
    if release not in given:
        script = out / "start.crank"
        script.write_text("cluster 1\nexpect n1.status == up\n")
        command = [orrery, "confirm", str(script), "--runs=1", f"--etcd=v{release}"]
        subprocess.run(command, check=True)
        cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "orrery" / "etcd"
        given[release] = max(cache.glob(f"etcd-v{release}-*"), key=lambda binary: binary.stat().st_mtime)
    (out / "etcd").symlink_to(given[release].resolve())
    return out


def main() -> int:
    """Returns 0 if every test tells the affected release from the fixed one."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", help="the orrery program")
    parser.add_argument("given", nargs="*", metavar="RELEASE=ETCD", help="binaries that need not be built")
    options = parser.parse_args()
    given = {release: Path(path) for release, path in (word.split("=", 1) for word in options.given)}
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch)
        suite = copy_framework(folder) / "e2e"
        releases = {release for case in CASES for release in case[1:]}
        bins = {release: binary_folder(folder, release, given, options.orrery) for release in releases}
        for script, affected, _ in CASES:
            command = [options.orrery, "confirm", str(MUSEUM / f"{script}.crank"), "--runs=2", "--jobs=2"]
            command += [f"--etcd={bins[affected]}/etcd", f"--go-test={suite}/{script}_test.go"]
            subprocess.run(command, check=True)
        subprocess.run(["go", "test", "-mod=mod", "-c", "-o", "exported"], cwd=suite, check=True)
        # etcd's checks reject a file that gofmt would change.
        unformatted = subprocess.run(["gofmt", "-d", "."], cwd=suite, capture_output=True, text=True, check=False).stdout
        print(unformatted, end="")
        passed = 0
        for script, affected, fixed in CASES:
            name = "Test" + "".join(word[0].upper() + word[1:] for word in script.split("-"))
            with_bug, without = (
                subprocess.run(
                    ["./exported", "-test.v", f"-test.run=^{name}$", f"-bin-dir={bins[release]}"],
                    cwd=suite,
                    capture_output=True,
                    text=True,
                    check=False,
                )
                for release in (affected, fixed)
            )
            fails = with_bug.returncode != 0 and "the bug shows" in with_bug.stdout
            passes = without.returncode == 0 and f"--- PASS: {name}" in without.stdout
            print(f"{name}: fails on {affected}: {fails}; passes on {fixed}: {passes}", flush=True)
            if not (fails and passes):
                print((without if fails else with_bug).stdout[-3000:])
            passed += fails and passes
    return 0 if passed == len(CASES) and not unformatted else 1


if __name__ == "__main__":
    sys.exit(main())
