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


def start(case: Case, names: list[str], programs: Path, folder: Path, expects_quorum: bool) -> dict[str, Outcome]:
    case.write(folder)
    with Cluster(programs, folder, case.base.members) as cluster:
        for name in names:
            cluster.start(name)
        return _outcomes(cluster, TIME_LIMIT if expects_quorum else STUCK_AFTER)


def start_first(case: Case, names: list[str], programs: Path, folder: Path) -> list[dict[str, Outcome]]:
    """Returns the outcomes with only these members running, and then with all."""
    case.write(folder)
    out = []
    with Cluster(programs, folder, case.base.members) as cluster:
        for stage in (names, [name for name in case.directories if name not in names]):
            for name in stage:
                cluster.start(name)
            out.append(_outcomes(cluster, STUCK_AFTER))
    return out


def _run_step(cluster: Cluster, step: str) -> str:
    """Returns the error of a shell command. An etcdctl command is repeated if it came too early or timed out."""
    until = time.monotonic() + 2 * TIME_LIMIT
    may_be_done = False
    while True:
        done = cluster.shell(step)
        if done.returncode == 0 or (may_be_done and re.search("member not found|already exists", done.stderr)):
            return ""
        has_timed_out = bool(re.search("deadline exceeded|timed out|leader changed", done.stderr))
        may_be_done |= has_timed_out
        is_early = has_timed_out or "unhealthy" in done.stderr
        if not (step.startswith("etcdctl") and is_early) or time.monotonic() > until:
            return f"`{step}` failed: {done.stderr.strip().splitlines()[-1:]}"
        time.sleep(2)


def _fill_in(case: Case, step: str) -> str:
    """Supplies what only the operator knows: the backup, and the name and URL of a single member that lost both."""
    step = step.replace("SNAPSHOT", BACKUP)
    if len(case.base.members) > 1:
        return step
    return step.replace("NAME", case.base.members[0].name).replace("PEER_URL", case.base.members[0].peer_url)


def repair(case: Case, steps: list[str], programs: Path, folder: Path) -> tuple[str, dict[str, Outcome]]:
    """Follows the steps to the letter. Returns the first error, or else the state of the members that they started."""
    case.write(folder)
    with Cluster(programs, folder, case.base.members) as cluster:
        started = 0.0
        for step in (_fill_in(case, one) for one in steps):
            if found := START.fullmatch(step):
                if found[1] not in cluster.members or cluster.runs(found[1]):
                    return f"cannot `{step}`", {}
                cluster.start(found[1], *shlex.split(found[2] or ""))
                started = time.monotonic()
                continue
            if step.startswith("etcdctl"):
                # A restored member that has never run has published no client URL.
                step = step.replace("ENDPOINT", f"127.0.0.1:{cluster.members[next(iter(cluster.processes))].client}")
                _outcomes(cluster, TIME_LIMIT)  # waits until the members serve requests
            if " member add " in step and len(cluster.processes) > 1:
                time.sleep(max(0, started + HEALTH_INTERVAL + 1 - time.monotonic()))
            if error := _run_step(cluster, step):
                return error, {}
        return "", _outcomes(cluster, TIME_LIMIT)
