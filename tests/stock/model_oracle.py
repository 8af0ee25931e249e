#!/usr/bin/env python3
"""Plays generated scripts on the simulator and on real etcd 3.4, 3.5 and 3.6, and reports where they differ.

The modules *_scripts.py write the scripts. `orrery confirm` compares every response, and whether each
member runs. A difference counts only if a second run shows it too, because real etcd depends on timing.
"""

import argparse
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from auth_scripts import AuthScript
from call_scripts import write_call_script
from calm_scripts import CalmScript
from stall_scripts import StallScript

KINDS = ["calm", "stalls", "auth", "calls"]
RELEASES = ["3.5.21", "3.6.4"]
DEBIANS_RELEASE = "3.4.23"
CANNOT_RUN = 3
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
# These settings save CPU.
ETCD_ENVIRONMENT = {"GOMAXPROCS": "1", "GOGC": "400"}
# The first difference of each calm script that meets a limit in docs/reference/differences.md.
LISTED = {
    7: "line 25, `run 4s`: n3 is up (the simulator: down)",  # "A new etcd cluster logs ... its version"
    123: "line 21, `run 4s`: n1 is up (the simulator: panicked)",  # "etcd can take seconds to stop and start again"
    127: "line 28, `run 4s`: n2 is panicked (the simulator: down)",  # as 7
    288: "line 17, `run 4s`: n1 is down (the simulator: panicked)",  # "... performs --force-new-cluster as one step"
}
# The auth scripts in which, "with auth disabled, it also rejects a token from an entry that it has not applied".
WAITS_FOR_TOKEN = {148}
TIMEOUT_AFTER_REJECTION = (
    "error 14: context deadline exceeded (the simulator: error 14: context deadline exceeded; "
    "after a rejected token: etcdserver: invalid auth token)"
)


def differences(orrery: str, script: Path, binaries: list[Path], seed: int) -> set[str]:
    """Runs the script once on real etcd. Failing to run it counts as a difference."""
    command = [orrery, "confirm", str(script), "--runs=1", f"--etcd={binaries[seed % len(binaries)]}"]
    command += [f"--with={binary}" for binary in binaries]
    ran = subprocess.run(command, capture_output=True, text=True, check=False, env=os.environ | ETCD_ENVIRONMENT)
    found = set(re.findall(r"^- in 1 of the runs, (.*)", ran.stdout, re.MULTILINE))
    # A late line says that the machine is busy. If it changes a response, that response is a difference.
    found = {one for one in found if ": the wait overran by " not in one}
    return found if ran.returncode == 0 else found | {ran.stderr.strip()}


def is_remaining_time(difference: str) -> bool:
    """Returns whether two responses differ only in a lease's remaining time."""
    without = re.sub(r"; TTL: [1-9]\d*", "", difference)
    return re.fullmatch(r"line \d+, `lease timetolive .*`: (.*) \(the simulator: \1\)", without) is not None


def is_order_after_stall(difference: str) -> bool:
    """Returns whether a call that has outlasted a long stall together with writes differs only in its revision."""
    without = re.sub(r"header: revision: \d+; ", "", difference)
    return re.fullmatch(r"line \d+, `lease (?:list|keep-alive) .*`: (.*) \(the simulator: \1\)", without) is not None


def is_listed(kind: str, seed: int, found: set[str]) -> bool:
    """Returns whether docs/reference/differences.md lists the differences. In a calm script, all follow from the first."""
    if kind == "stalls":
        return bool(found) and all(is_remaining_time(one) or is_order_after_stall(one) for one in found)
    if kind == "auth":
        return seed in WAITS_FOR_TOKEN and len(found) == 1 and min(found).endswith(TIMEOUT_AFTER_REJECTION)
    lines = {int(match[1]): one for one in sorted(found) if (match := re.match(r"line (\d+)", one))}
    return kind == "calm" and bool(lines) and lines[min(lines)] == LISTED.get(seed)


def fetched(release: str) -> Path:
    """Returns the etcd binary of a release, which is built the first time."""
    folder = CACHE / "stock-etcd" / release
    subprocess.run([Path(__file__).parent / "fetch-release", release, folder], check=True)
    return folder / "etcd"


def from_debian(folder: Path) -> Path:
    """Returns Debian's etcd, which is unpacked the first time. Exits if this system does not have that release."""
    binary = folder / "usr/bin/etcd"
    ran = subprocess.run([Path(__file__).parent / "fetch", folder], check=False)
    if ran.returncode != 0 or release_of(binary) != DEBIANS_RELEASE:
        print(f"this system has no package of etcd {DEBIANS_RELEASE}")
        sys.exit(CANNOT_RUN)
    return binary


def with_failpoints(orrery: str, release: str, folder: Path) -> Path:
    """Returns the binary that `orrery confirm` builds for a release."""
    script = folder / "build.crank"
    script.write_text("cluster 1\nexpect n1.status == up\n")
    subprocess.run([orrery, "confirm", script, "--runs=1", f"--etcd=v{release}"], stdout=subprocess.DEVNULL, check=True)
    return max((CACHE / "orrery" / "etcd").glob(f"etcd-v{release}-*"), key=lambda binary: binary.stat().st_mtime)


def without_fsync(binary: Path, wrapper: Path) -> Path:
    """Wraps the binary, so that a busy disk adds no stall. Members are only killed, so they lose no write."""
    wrapper.write_text(f'#!/bin/sh\nexec {shlex.quote(str(binary.resolve()))} --unsafe-no-fsync "$@"\n')
    wrapper.chmod(0o700)
    return wrapper


def release_of(binary: Path) -> str:
    """Returns a release such as 3.6.4."""
    output = subprocess.run([str(binary), "--version"], capture_output=True, text=True, check=True).stdout
    return output.splitlines()[0].split()[-1]


def binaries_for(options: argparse.Namespace, kind: str, folder: Path) -> list[Path]:
    """Returns the etcd programs that take turns with the scripts of one kind."""
    given: list[Path] = options.binaries
    if kind == "calm":
        return given or [fetched(release) for release in RELEASES]
    if kind == "stalls":
        release = release_of(given[1]) if given else RELEASES[1]
        return [without_fsync(with_failpoints(options.orrery, release, folder), folder / "etcd")]
    binaries = [from_debian(options.debian or CACHE / "stock-etcd" / DEBIANS_RELEASE)]
    if not options.debian:
        binaries.append(given[1] if given else fetched(RELEASES[1]))
    return [without_fsync(binary, folder / f"etcd-{number}") for number, binary in enumerate(binaries)]


def compare(options: argparse.Namespace, kind: str, folder: Path) -> bool:
    """Runs the scripts of one kind, and returns whether all their differences are listed."""
    binaries = binaries_for(options, kind, folder)
    releases = [release_of(binary) for binary in binaries]

    def check(seed: int) -> str:
        script = folder / f"{kind}-{seed}.crank"
        if kind == "calm":
            CalmScript(options.orrery, releases, seed, script).write()
        elif kind == "calls":
            write_call_script(releases[seed % len(releases)], seed, script)
        elif kind == "auth":
            AuthScript(releases[seed % len(releases)], seed, script).write()
        else:
            StallScript(options.orrery, releases[0], seed, script).write()
        first = differences(options.orrery, script, binaries, seed)
        if is_listed(kind, seed, first):
            return "listed"
        second = first and differences(options.orrery, script, binaries, seed)
        if is_listed(kind, seed, second):
            return "listed"
        if second:
            print(f"{kind}: seed {seed} differs:", *sorted(second), script.read_text(), sep="\n", flush=True)
        return "differs" if second else "timing" if first else "same"

    with ThreadPoolExecutor(options.jobs) as pool:
        results = list(pool.map(check, range(options.first, options.first + options.count)))
    differs, listed, timing = (results.count(result) for result in ("differs", "listed", "timing"))
    print(f"{kind}: {len(results)} scripts: {differs} differ, {listed} in a listed way, {timing} in one run of two")
    return differs == 0


def main() -> int:
    """Returns 0 if no script has a difference that is not listed."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", help="the orrery program")
    parser.add_argument("binaries", nargs="*", type=Path, metavar="ETCD", help=f"3.5, then 3.6 (default: {RELEASES})")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--count", type=int, default=300, help="the number of scripts of each kind")
    parser.add_argument("--only", choices=KINDS, help="one kind of script")
    parser.add_argument("--jobs", type=int, default=8, help="scripts at a time")
    parser.add_argument("--keep", type=Path, help="a folder for the scripts")
    parser.add_argument("--debian", type=Path, metavar="FOLDER", help="only Debian's etcd, unpacked here (default: auth)")
    options = parser.parse_args()
    if options.debian:
        options.only = options.only or "auth"
    if len(options.binaries) not in (0, len(RELEASES)):
        parser.error("name both etcd 3.5 and etcd 3.6, or neither")
    with tempfile.TemporaryDirectory() as scratch:
        folder = (options.keep or Path(scratch)).resolve()
        folder.mkdir(parents=True, exist_ok=True)
        passed = [compare(options, kind, folder) for kind in ([options.only] if options.only else KINDS)]
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
