#!/usr/bin/env python3
"""Runs etcd's own robustness tests against real releases, and checks that `orrery open` reaches their verdict.

The tests are built from their Go module and cached. They use ports from 20000 up, so one scenario runs at a time. A
scenario for a known bug is repeated until the tests find the bug, and every report on the way is compared too.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "orrery"
MUSEUM = Path(__file__).resolve().parents[2] / "labs" / "museum"
GO_ENVIRONMENT = {**os.environ, "CGO_ENABLED": "0", "GOWORK": "off"}
GO_FLAGS = ["-mod=mod", "-vet=off", "-buildvcs=false", "-trimpath", "-gcflags=all=-dwarf=false", "-ldflags=-w"]


class Scenario(NamedTuple):
    """One of the tests' scenarios. `tries` is 1 unless the release has the bug that the scenario looks for."""

    tests: str
    etcd: str
    name: str
    tries: int = 1


# The tests of 3.7 cannot read the WAL of 3.5, so those of 3.6 run against the older releases.
SCENARIOS = [
    Scenario("3.7.4", "3.7.5", "Exploratory/EtcdTrafficDeleteLeases/ClusterOfSize3"),
    Scenario("3.7.4", "3.7.5", "Exploratory/KubernetesHighTraffic/ClusterOfSize3"),
    Scenario("3.6.17", "3.5.37", "Regression/Issue14370"),
    Scenario("3.6.17", "3.5.3", "Regression/Issue14370", tries=60),
    Scenario("3.6.17", "3.5.5", "Regression/Issue15220", tries=20),
]


def build_tests(release: str) -> Path:
    """Returns the folder with robustness.test and the module's copy, which holds the certificates."""
    folder = CACHE / "robustness" / release
    if (folder / "robustness.test").exists():
        return folder
    module = f"go.etcd.io/etcd/tests/v3@v{release}"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    subprocess.run(["go", "mod", "download", module], cwd=folder, env=GO_ENVIRONMENT, check=True)
    modules = subprocess.run(["go", "env", "GOMODCACHE"], capture_output=True, text=True, check=True).stdout.strip()
    subprocess.run(["cp", "-r", "--no-preserve=mode", f"{modules}/{module}", folder / "tests"], check=True)
    # Outside etcd's repository the sibling modules come from the proxy. These tests do not use the cache module.
    manifest = folder / "tests" / "go.mod"
    unwanted = r"^replace \([^)]*\)|^(replace|toolchain) .*|^.*/etcd/cache/v3 .*"
    manifest.write_text(re.sub(unwanted, "", manifest.read_text(), flags=re.MULTILINE))
    command = ["go", "test", *GO_FLAGS, "-c", "-o", "../robustness.test", "./robustness"]
    subprocess.run(command, cwd=folder / "tests", env=GO_ENVIRONMENT, check=True)
    return folder


def build_etcd(orrery: str, release: str) -> Path:
    """Returns the release's binary with failpoints, which `orrery confirm` builds and caches."""
    pattern = f"etcd/etcd-v{release}-*"
    if not any(CACHE.glob(pattern)):
        script = MUSEUM / "A1-lost-delete.crank"
        subprocess.run([orrery, "confirm", script, "--etcd", f"v{release}", "--runs", "1"], check=False)
    built = sorted(CACHE.glob(pattern), key=lambda path: path.stat().st_mtime)
    if not built:
        sys.exit(f"etcd {release} could not be built")
    return built[-1]


def verdict_of_tests(log: str) -> set[str] | None:
    """Returns the checks that failed, or None if the tests ended without a verdict."""
    if re.search(r"Linearization (illegal|failed)", log):
        return {"linearizable"}
    broken = {name.lower() for name in re.findall(r"broke ([A-Z][a-z]+) - ", log)}
    for message, name in [
        ("incorrect event prevValue", "prev-kv"),
        ("incorrect event IsCreate", "is-create"),
        ("event not matching watch filter", "filter"),
        ("Failed validating serializable operation", "past reads"),
    ]:
        if message in log:
            broken.add(name)
    return broken if broken or "Validating serializable operations" in log else None


def agrees(scenario: Scenario, expected: set[str], opened: subprocess.CompletedProcess[str]) -> bool:
    """The tests stop at their first failure, so Orrery may name more checks than they do."""
    failed = set(re.findall(r"^  ([a-z -]+?) +VIOLATED", opened.stdout, flags=re.MULTILINE))
    # The tests notice a lost lease grant only if a later request uses the lease, and call that not linearizable.
    if failed == {"durable"} and scenario.tries > 1:
        return expected <= {"linearizable"}
    if not expected:
        return opened.returncode == 0
    is_linearizable = "linearizable" not in expected
    return opened.returncode == 1 and expected <= failed and is_linearizable == ("linearizable" not in failed)


def run_tests(scenario: Scenario, orrery: str, folder: Path) -> str:
    """Runs the scenario once, leaves its report in folder/results, and returns the tests' log."""
    tests = build_tests(scenario.tests)
    (folder / "bin").mkdir(parents=True)
    (folder / "bin" / "etcd").symlink_to(build_etcd(orrery, scenario.etcd))
    command = [str(tests / "robustness.test"), "-test.v", "-test.timeout=10m", "-bin-dir", str(folder / "bin")]
    command += ["-test.run", f"TestRobustness{scenario.name}$"]
    environment = {**os.environ, "PERSIST_RESULTS": "1", "RESULTS_DIR": str(folder / "results")}
    with (folder / "tests.log").open("w") as log:
        subprocess.run(command, cwd=tests / "tests/robustness", env=environment, stdout=log, stderr=log, check=False)
    return (folder / "tests.log").read_text(errors="replace")


def compare(scenario: Scenario, orrery: str, folder: Path) -> bool:
    """Prints a line for each run. Returns whether a report was compared and none got another verdict."""
    is_compared = False
    # A busy machine can miss the tests' minimum request rate, so a run without a verdict is repeated.
    for attempt in range(max(scenario.tries, 3)):
        run = folder / str(attempt)
        expected = verdict_of_tests(run_tests(scenario, orrery, run))
        label = f"{scenario.name} on {scenario.etcd}"
        if expected is None:
            print(f"{'-':6} {label}: the tests reached no verdict", flush=True)
            continue
        opened = subprocess.run([orrery, "open", run / "results"], capture_output=True, text=True, check=False)
        is_same = agrees(scenario, expected, opened)
        print(f"{'ok' if is_same else 'FAILED':6} {label}: {', '.join(sorted(expected)) or 'passed'}", flush=True)
        if not is_same:
            print(opened.stdout + opened.stderr, flush=True)
            return False
        is_compared = True
        if expected or scenario.tries == 1:
            return True
        shutil.rmtree(run)
    if is_compared:
        print(f"{'-':6} {scenario.name}: the tests did not find the bug in {scenario.tries} runs", flush=True)
    return is_compared


def main() -> int:
    """Returns 0 if Orrery and the tests agree on every report."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", help="the orrery program")
    parser.add_argument("--only", default="", help="run the scenarios whose name contains this text")
    parser.add_argument("--keep", type=Path, help="a new folder in which to keep the last report of each scenario")
    options = parser.parse_args()
    orrery = str(Path(options.orrery).resolve())
    with tempfile.TemporaryDirectory() as scratch:
        folder = options.keep.resolve() if options.keep else Path(scratch)
        chosen = [scenario for scenario in SCENARIOS if options.only in scenario.name]
        results = [compare(scenario, orrery, folder / str(number)) for number, scenario in enumerate(chosen)]
    print(f"{sum(results)} of {len(results)} scenarios have the same verdict")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
