#!/usr/bin/env python3
"""Neighbouring releases in one cluster, members of ours among stock ones: an upgrade, and the downgrade after it.

Three members of the older release begin, ours and stock ones in turn, and a fourth joins as a learner. Users, leases,
transactions inside others and automatic compaction go on all the time, and once the store counts as full. Then each
member is started again as the newer release, and, where etcd can, as the older one again. After each step all members
must have the same hash of all keys and their history, and each process must still run.

Exit status: as mixed_cluster.py.
"""
from __future__ import annotations

import argparse
import http.client
import json
import signal
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from mixed_cluster import SKIPPED, Failed, Member, eventually, stock_programs
from three_processes import PATIENCE, ROOT, free_ports, text

PAIRS = ["3.4.23-3.5.21", "3.5.21-3.6.4", "3.6.4-3.7.0"]
# Passwords are cheap, so that the members are asked within one pause between two compactions.
FLAGS = ["--auto-compaction-mode=periodic", "--auto-compaction-retention=5s", "--bcrypt-cost=4"]
CHANGING = 90.0  # seconds until a cluster speaks another version
USERS = {"root": "root", "amy": "writer"}


def line_of(release: str) -> str:
    return release.rsplit(".", 1)[0]


def put(key: str, **more: Any) -> dict[str, Any]:
    return {"requestPut": {"key": text(key), "value": text("v" + key), **more}}


class Neighbours:
    """Members that change their release, and what they are asked."""

    def __init__(
        self, members: list[Member], kinds: Sequence[str], programs: dict[str, Path], ours: Path, ctl: Path
    ) -> None:
        self.members, self.kinds, self.programs, self.ours, self.ctl = members, kinds, programs, ours, ctl
        self.has_users = False
        self.rounds = 0

    def launch(self, at: int, release: str, state: str) -> None:
        is_ours = self.kinds[at] == "ours"
        self.members[at].command = (
            [str(self.ours), "etcd", f"--preset=v{release}"] if is_ours else [str(self.programs[release] / "etcd")])
        self.members[at].start(self.members if state == "existing" else self.members[:3], state)

    def running(self) -> list[int]:
        out = [at for at, one in enumerate(self.members) if one.process is not None]
        for at in out:
            process = self.members[at].process
            if process is not None and process.poll() is not None:
                raise Failed(f"{self.members[at].name} ({self.kinds[at]}) has ended with {process.returncode}")
        return out

    def ask(self, at: int, path: str, body: dict[str, Any], user: str = "root") -> dict[str, Any]:
        headers = {}
        if self.has_users:
            login = self.post(at, "auth/authenticate", {"name": user, "password": user}, {})
            headers = {"Authorization": str(login["token"])}
        return self.post(at, path, body, headers)

    def post(self, at: int, path: str, body: dict[str, Any], headers: dict[str, str]) -> dict[str, Any]:
        connection = http.client.HTTPConnection("127.0.0.1", self.members[at].client, timeout=PATIENCE)
        try:
            connection.request("POST", f"/v3/{path}", json.dumps(body), headers)
            answer = connection.getresponse()
            words = answer.read().decode(errors="replace")
            if answer.status != 200:
                raise OSError(f"{self.members[at].name}: {path}: {answer.status} {words.strip()}")
            out: dict[str, Any] = json.loads(words)
            return out
        finally:
            connection.close()

    def make_users(self) -> None:
        for user, role in USERS.items():
            self.ask(0, "auth/user/add", {"name": user, "password": user})
            self.ask(0, "auth/role/add", {"name": role})
            self.ask(0, "auth/user/grant", {"user": user, "role": role})
        allowed = {"permType": "READWRITE", "key": text("a"), "range_end": text("b")}
        self.ask(0, "auth/role/grant", {"name": "writer", "perm": allowed})
        self.ask(0, "auth/enable", {})
        self.has_users = True

    def try_it(self, at: int, path: str, body: dict[str, Any], user: str) -> None:
        """Done or refused: all that counts is that the members judge alike."""
        try:
            self.ask(at, path, body, user)
        except OSError as refused:
            if not any(words in str(refused) for words in ("denied", "space exceeded", "requested lease")):
                raise

    def work(self, is_one_release: bool) -> None:
        """Through each member. What one release allows and the next refuses, only where all are of one."""
        for at in self.running():
            self.rounds += 1
            mine, lease = f"a{self.rounds:04}", 1000 + self.rounds
            self.try_it(at, "lease/grant", {"TTL": 600, "ID": lease}, "root")
            inner = {"requestTxn": {"success": [put(mine + "/inner", lease=lease)]}}
            for user in USERS:
                self.try_it(at, "kv/txn", {"success": [put(mine, prev_kv=True), inner]}, user)
                self.try_it(at, "kv/put", {"key": text(mine + user), "value": text("x"), "lease": lease}, user)
                self.try_it(at, "kv/deleterange", {"key": text(mine), "prev_kv": True}, user)
            if is_one_release:
                foreign = {"requestTxn": {"success": [put(f"r{self.rounds}", prev_kv=True)]}}
                self.try_it(at, "kv/txn", {"success": [foreign]}, "amy")
                self.try_it(at, "kv/put", {"key": text(f"r{lease}"), "value": text("x"), "lease": lease}, "root")
                self.try_it(at, "kv/txn", {"success": [put(mine + "/under", lease=lease)]}, "amy")
                self.try_it(at, "lease/revoke", {"ID": lease}, "amy")
            if self.rounds % 2 == 0:
                self.try_it(at, "lease/revoke", {"ID": lease}, "root")

    def hashes(self) -> set[tuple[int, int]]:
        at_all = self.running()
        # 3.4 has no hash of the newest revision once that is compacted.
        self.ask(at_all[0], "kv/put", {"key": text("newest"), "value": text("x")})
        revision = max(int(self.ask(at, "maintenance/status", {})["header"]["revision"]) for at in at_all)
        words = [
            str(self.ctl), f"--endpoints={','.join(self.members[at].endpoint for at in at_all)}", "endpoint", "hashkv",
            f"--rev={revision}", "-w=json", *(["--user=root:root"] if self.has_users else [])]
        done = subprocess.run(words, env={"ETCDCTL_API": "3"}, text=True, capture_output=True, check=True,
                              timeout=PATIENCE)
        told = [one["HashKV"] for one in json.loads(done.stdout)]
        if len(told) != len(at_all):
            raise OSError(f"only {len(told)} of {len(at_all)} members have told their hash")
        return {(int(one["hash"]), int(one.get("compact_revision", 0))) for one in told}

    def agree(self, after: str) -> None:
        """A compaction may come between two answers: asked again until all are of one moment."""
        seen: list[set[tuple[int, int]]] = []

        def is_one() -> bool:
            seen.append(self.hashes())
            return len(seen[-1]) == 1

        try:
            eventually("equal hashes", is_one)
        except Failed as failed:
            raise Failed(f"{after}: {failed} {sorted(seen[-1]) if seen else ''}") from None
        print(f"  {after}: {len(self.running())} members, hash {next(iter(seen[-1]))}", flush=True)

    def fill_up(self) -> None:
        full = {"memberID": self.ask(0, "maintenance/status", {})["header"]["member_id"], "alarm": "NOSPACE"}
        self.ask(0, "maintenance/alarm", {"action": "ACTIVATE", **full})
        self.work(is_one_release=True)
        self.ask(0, "maintenance/alarm", {"action": "DEACTIVATE", **full})

    def speaks(self, release: str) -> bool:
        wanted = line_of(release) + ".0"
        for at in self.running():
            connection = http.client.HTTPConnection("127.0.0.1", self.members[at].client, timeout=PATIENCE)
            connection.request("GET", "/version")
            if json.loads(connection.getresponse().read())["etcdcluster"] != wanted:
                return False
        return True

    def change(self, at: int, release: str) -> None:
        self.members[at].end(signal.SIGTERM)
        self.launch(at, release, "existing")
        eventually(f"{self.members[at].name} serves as {release}", lambda: self.ask(at, "maintenance/status", {}))

    def promote(self, learner: str) -> bool:
        """At the leader, wherever it is: old followers can't pass on who asks."""
        for at in self.running()[:3]:
            try:
                self.ask(at, "cluster/member/promote", {"ID": learner})
                return True
            except OSError as refused:
                words = str(refused)
                if "can only promote a learner" in words and "in sync" not in words:  # it is none any more
                    return True
        return False


def begin(cluster: Neighbours, older: str) -> None:
    for at in range(3):
        cluster.launch(at, older, "new")
    eventually("the cluster begins", lambda: cluster.ask(0, "kv/put", {"key": text("x"), "value": text("y")}))
    eventually(f"it speaks {line_of(older)}", lambda: cluster.speaks(older), CHANGING)
    cluster.make_users()
    cluster.work(is_one_release=True)
    cluster.agree(f"three of {older}, with users")


def take_learner(cluster: Neighbours, older: str) -> None:
    joins = {"peerURLs": [cluster.members[3].peer_url], "isLearner": True}
    learner = eventually("a learner is taken", lambda: cluster.ask(0, "cluster/member/add", joins))["member"]["ID"]
    cluster.launch(3, older, "existing")
    eventually("it is promoted", lambda: cluster.promote(learner))
    eventually("it serves", lambda: cluster.ask(3, "kv/range", {"key": text("x")}))
    cluster.work(is_one_release=True)
    cluster.agree("a learner has joined, and votes")


def live_together(cluster: Neighbours, older: str, newer: str) -> None:
    begin(cluster, older)
    take_learner(cluster, older)
    cluster.fill_up()
    cluster.agree("the store counted as full")
    for release in [newer, older] if line_of(older) != "3.4" else [newer]:
        if release == older:
            goal = {"action": "ENABLE", "version": line_of(older) + ".0"}
            eventually("a downgrade is begun", lambda: cluster.ask(0, "maintenance/downgrade", goal))
            eventually(f"it speaks {line_of(older)}", lambda: cluster.speaks(older), CHANGING)
        for at in cluster.running():
            cluster.change(at, release)
            cluster.work(is_one_release=False)
            cluster.agree(f"{cluster.members[at].name} ({cluster.kinds[at]}) is {release}")
        eventually(f"all speak {line_of(release)}", lambda: cluster.speaks(release), CHANGING)
        cluster.work(is_one_release=True)
        cluster.agree(f"all are {release}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pairs", nargs="*", metavar="OLDER-NEWER", default=PAIRS)
    parser.add_argument("--program", type=Path, default=ROOT / "build/bin/orrery")
    parser.add_argument("--first", choices=["ours", "stock"], help="whose the first and third member are")
    wanted = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # so that the members end, too
    for pair, first in ((pair, first) for pair in wanted.pairs for first in ("stock", "ours")):
        if wanted.first not in (None, first):
            continue
        older, newer = pair.split("-")
        programs = {release: stock_programs(release) for release in (older, newer)}
        there = {release: folder for release, folder in programs.items() if folder is not None}
        if len(there) < len(programs):
            return SKIPPED
        kinds = [first, "ours" if first == "stock" else "stock"] * 2
        print(f"{older} and {newer}: {', '.join(kinds)}", flush=True)
        with tempfile.TemporaryDirectory(prefix="neighbours-", dir=ROOT / "build") as scratch:
            ports = free_ports(8)
            members = [Member(f"m{at}", [], Path(scratch), ports[2 * at], ports[2 * at + 1], FLAGS)
                       for at in range(4)]
            cluster = Neighbours(members, kinds, there, wanted.program.resolve(), there[older] / "etcdctl")
            try:
                live_together(cluster, older, newer)
            except (Failed, OSError, http.client.HTTPException, subprocess.SubprocessError) as trouble:
                print(f"neighbours: {trouble}", file=sys.stderr)
                for one in members:
                    if (Path(scratch) / f"{one.name}.log").exists():
                        last = [line[:400] for line in one.log.splitlines()[-6:]]
                        print(f"-- {one.name}:", *last, sep="\n", file=sys.stderr)
                return 1
            finally:
                for one in members:
                    one.end()
    return 0


if __name__ == "__main__":
    sys.exit(main())
