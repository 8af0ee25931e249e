"""Finds out what real etcd does with a case: when its members are started as they are, and when they are repaired."""
from __future__ import annotations

import base64
import re
import shlex
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from bases import BACKUP
from cluster import TIME_LIMIT, Cluster, b64
from mishaps import Case

STUCK_AFTER = 12.0  # seconds without a successful write
HEALTH_INTERVAL = 5.0  # seconds for which etcd's members must have been connected before `member add`
START = re.compile(r"start (\S+) as before(?:, but with (.*?))?(?:   #.*)?")


@dataclass
class Outcome:
    kind: str  # "works", "fails", "rejected" (as a removed member) or "stuck"
    log: str = ""  # of a member that has exited
    keys: list[Any] | None = None  # of a member that works, including the test's own writes


def without_probes(keys: list[Any] | None) -> list[Any]:
    return [one for one in keys or [] if not base64.b64decode(one["key"]).startswith(b"probe")]


def _outcomes(cluster: Cluster, seconds: float) -> dict[str, Outcome]:
    """A member works if it accepts a write and serves a linearizable read."""
    def probe(name: str) -> bool:
        return cluster.attempt(name, "kv/put", {"key": b64(f"probe of {name}")}, seconds) is not None

    names = sorted(cluster.processes)
    with ThreadPoolExecutor(len(names) or 1) as pool:
        accepted = dict(zip(names, pool.map(probe, names), strict=True))
    time.sleep(0.5)  # a removed member exits only after it has dialed the others
    keys = {name: cluster.keys(name) if accepted[name] else None for name in names}
    out = {}
    for name in names:
        if cluster.runs(name):
            out[name] = Outcome("stuck") if keys[name] is None else Outcome("works", keys=keys[name])
        else:
            log = cluster.log(name)
            out[name] = Outcome("rejected" if "permanently removed" in log else "fails", log[:20_000])
    return out


def start(case: Case, names: list[str], programs: Path, folder: Path) -> dict[str, Outcome]:
    case.write(folder)
    with Cluster(programs, folder, case.base.members) as cluster:
        for name in names:
            cluster.start(name)
        return _outcomes(cluster, STUCK_AFTER)


def _run_step(cluster: Cluster, step: str) -> str:
    """Returns the error of a shell command. As the advice says, a refused etcdctl command is repeated."""
    until = time.monotonic() + TIME_LIMIT / 2
    while True:
        done = cluster.shell(step)
        is_early = step.startswith("etcdctl") and re.search("unhealthy|deadline exceeded|timed out", done.stderr)
        if done.returncode == 0:
            return ""
        if not is_early or time.monotonic() > until:
            return f"`{step}` failed: {done.stderr.strip().splitlines()[-1:]}"
        time.sleep(2)


def repair(case: Case, steps: list[str], programs: Path, folder: Path) -> tuple[str, dict[str, Outcome]]:
    """Follows the steps to the letter. Returns the first error, or else the state of the members that they started."""
    case.write(folder)
    with Cluster(programs, folder, case.base.members) as cluster:
        started = 0.0
        for step in steps:
            if found := START.fullmatch(step):
                if found[1] not in cluster.members or cluster.runs(found[1]):
                    return f"cannot `{step}`", {}
                cluster.start(found[1], *shlex.split(found[2] or ""))
                started = time.monotonic()
                continue
            if " member add " in step and len(cluster.processes) > 1:
                time.sleep(max(0, started + HEALTH_INTERVAL + 1 - time.monotonic()))
            if error := _run_step(cluster, step.replace("SNAPSHOT", BACKUP)):
                return error, {}
        return "", _outcomes(cluster, TIME_LIMIT / 2)
