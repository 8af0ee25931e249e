#!/usr/bin/env python3
"""One of ours among two stock members, and one stock member among two of ours, of each RELEASE that is named.

The third member joins as a learner, gets a snapshot, is promoted from a member that doesn't lead, follows, is killed and
comes back, leads, sends a snapshot to one that was away, renews leases that others are asked for, and leaves. After
each of these all members must have the same hash of all keys and their history, and every acknowledged key.

Exit status: 0 all of it holds; 1 not, with what was seen; 2 wrong use; 77 the stock programs cannot be had.
"""
from __future__ import annotations

import argparse
import http.client
import json
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from three_processes import PATIENCE, ROOT, free_ports, keys_at, text

# Who lacks more entries than a member keeps behind its own snapshot gets the snapshot.
KEPT_ENTRIES = {"3.4": 5_000}  # a release without a flag for it
FEW_ENTRIES = 100
WRITERS = 16
SKIPPED = 77
# What a stock member says of a snapshot that came or went; ours says nothing of them.
SNAPSHOT_WORDS = ("received and saved database snapshot", "sent database snapshot", "sent out successfully")


class Failed(Exception):
    """What should have held, and what was seen."""


def eventually(what: str, holds: Callable[[], Any], patience: float = PATIENCE) -> Any:
    """What `holds` says, as soon as it is true. CalledProcessError and OSError are tried again."""
    until, seen = time.monotonic() + patience, ""
    while time.monotonic() < until:
        try:
            out = holds()
            if out:
                return out
        except subprocess.CalledProcessError as error:
            seen = (error.stderr or error.stdout or "").strip()
        except (OSError, http.client.HTTPException) as error:
            seen = str(error)
        time.sleep(0.2)
    raise Failed(f"{what}: not within {patience:.0f} s. {seen}")


@dataclass
class Member:
    name: str
    command: Sequence[str]
    folder: Path
    client: int
    peer: int
    more_flags: Sequence[str] = ()
    process: subprocess.Popen[bytes] | None = None

    @property
    def endpoint(self) -> str:
        return f"127.0.0.1:{self.client}"

    @property
    def peer_url(self) -> str:
        return f"http://127.0.0.1:{self.peer}"

    @property
    def log(self) -> str:
        return (self.folder / f"{self.name}.log").read_text(errors="replace")

    def start(self, cluster: Sequence[Member], state: str) -> None:
        url = f"http://{self.endpoint}"
        flags = [
            f"--name={self.name}", f"--data-dir={self.folder / self.name}", "--snapshot-count=100",
            f"--initial-cluster={','.join(f'{one.name}={one.peer_url}' for one in cluster)}",
            f"--initial-cluster-state={state}", f"--listen-client-urls={url}", f"--advertise-client-urls={url}",
            f"--listen-peer-urls={self.peer_url}", f"--initial-advertise-peer-urls={self.peer_url}",
            *self.more_flags,
        ]
        with open(self.folder / f"{self.name}.log", "ab") as log:
            self.process = subprocess.Popen(
                [*self.command, *flags], stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    def end(self, how: signal.Signals = signal.SIGKILL) -> None:
        process, self.process = self.process, None
        if process is not None:
            process.send_signal(how)
            process.wait()


@dataclass
class Cluster:
    """Two hosts and a guest, and what was acknowledged so far."""

    etcdctl: Path
    hosts: list[Member]
    guest: Member
    environment: dict[str, str]
    kept_entries: int
    acknowledged: list[str] = field(default_factory=list)

    def running(self) -> list[Member]:
        return [one for one in [*self.hosts, self.guest] if one.process is not None]

    def ctl(self, at: Member, *words: str) -> str:
        done = subprocess.run(
            [str(self.etcdctl), f"--endpoints={at.endpoint}", *words], env=self.environment, text=True,
            capture_output=True, check=True, timeout=PATIENCE)
        return done.stdout

    def status(self, at: Member) -> dict[str, Any]:
        out: dict[str, Any] = json.loads(self.ctl(at, "endpoint", "status", "-w", "json"))[0]["Status"]
        return out

    def id_of(self, member: Member) -> int:
        return int(self.status(member)["header"]["member_id"])

    def leader(self) -> Member:
        def look() -> Member | None:
            for one in self.running():
                status = self.status(one)
                if status.get("leader", 0) == status["header"]["member_id"]:
                    return one
            return None

        found = eventually("a leader", look)
        assert isinstance(found, Member)
        return found

    def lead(self, member: Member) -> None:
        def move() -> bool:
            leader = self.leader()
            if leader is not member:
                self.ctl(leader, "move-leader", f"{self.id_of(member):x}")
            return self.leader() is member

        eventually(f"{member.name} leads", move)

    def put(self, count: int) -> None:
        """New keys, at all members side by side. What is refused, as on a busy machine, is tried again."""
        first = len(self.acknowledged)
        refused: list[str] = []

        def write(number: int) -> None:
            at = self.running()[number % len(self.running())]
            connection = http.client.HTTPConnection("127.0.0.1", at.client, timeout=PATIENCE)
            for one in range(first + number, first + count, WRITERS):
                key = f"load/{one:08}"
                body = json.dumps({"key": text(key), "value": text(key[::-1])})
                status, until = 0, time.monotonic() + PATIENCE
                while status != 200 and time.monotonic() < until:
                    connection.request("POST", "/v3/kv/put", body)
                    answer = connection.getresponse()
                    status, words = answer.status, answer.read()
                    if status != 200:
                        refused.append(f"{at.name}: {key}: {words.decode(errors='replace').strip()}")
                if status == 200:
                    self.acknowledged.append(key)
            connection.close()

        writers = [threading.Thread(target=write, args=(number,)) for number in range(WRITERS)]
        for writer in writers:
            writer.start()
        for writer in writers:
            writer.join()
        if len(self.acknowledged) != first + count:
            raise Failed(f"{first + count - len(self.acknowledged)} puts of {count} were refused: {refused[:1]}")
        if refused:
            print(f"  {len(refused)} puts had to be tried again: {refused[0]}", flush=True)

    def agree(self, after: str) -> None:
        """One hash at all members, at the newest revision, and every acknowledged key at each."""
        members = self.running()
        revision = max(int(self.status(one)["header"]["revision"]) for one in members)

        def hashes() -> list[tuple[int, int]]:
            return [
                (int(found["hash"]), int(found.get("compact_revision", 0)))
                for one in members
                for found in [
                    json.loads(self.ctl(one, "endpoint", "hashkv", f"--rev={revision}", "-w", "json"))[0]["HashKV"]]]

        found = eventually("a hash of each", hashes)
        for one in members:
            keys = keys_at(one.client)
            missing = [key for key in self.acknowledged if keys.get(key) != key[::-1]]
            if missing:
                raise Failed(f"{after}: {one.name} lacks {len(missing)} acknowledged keys, such as {missing[0]}")
        if len(set(found)) != 1:
            raise Failed(f"{after}: at revision {revision} the hashes differ: {found}")
        print(f"  {after}: {len(members)} members, revision {revision}, hash {found[0][0]}", flush=True)

    def snapshots(self) -> int:
        """How many went from one member to another."""
        return sum(
            any(words in line for words in SNAPSHOT_WORDS) and "database snapshot" in line
            for one in [*self.hosts, self.guest] for line in one.log.splitlines())

    def renew_leases(self) -> None:
        """Of each member: those that don't lead ask the one that does."""
        for at in self.running():
            lease = self.ctl(at, "lease", "grant", "60").split()[1]
            for other in self.running():
                if "remaining(" not in self.ctl(other, "lease", "timetolive", lease):
                    raise Failed(f"{other.name} doesn't know lease {lease}")
                if "keepalived" not in self.ctl(other, "lease", "keep-alive", "--once", lease):
                    raise Failed(f"{other.name} can't renew lease {lease}")
            self.ctl(self.running()[0], "lease", "revoke", lease)


def visit(cluster: Cluster) -> None:
    """The guest's whole stay."""
    guest, hosts = cluster.guest, cluster.hosts
    enough_for_a_snapshot = cluster.kept_entries + 600
    for one in hosts:
        one.start(hosts, "new")
    eventually("two members", lambda: [cluster.ctl(one, "get", "x") for one in hosts] and cluster.leader())
    cluster.put(enough_for_a_snapshot)
    cluster.agree("before")

    eventually("the cluster takes a learner", lambda: cluster.ctl(
        hosts[0], "member", "add", guest.name, "--learner", f"--peer-urls={guest.peer_url}"))
    guest.start([*hosts, guest], "existing")
    follower = next(one for one in hosts if one is not cluster.leader())
    eventually("the learner answers", lambda: cluster.status(guest)["header"]["revision"] > enough_for_a_snapshot)
    eventually("the learner is promoted", lambda: cluster.ctl(
        follower, "member", "promote", f"{cluster.id_of(guest):x}"))
    if cluster.snapshots() < 1:
        raise Failed(f"{guest.name} joined without a snapshot")
    cluster.put(200)
    cluster.agree("it joined by a snapshot, and follows")

    guest.end()
    cluster.put(200)
    guest.start([*hosts, guest], "existing")
    eventually("it is back", lambda: cluster.ctl(guest, "get", "x") or True)
    cluster.agree("it was killed, and is back")

    cluster.lead(guest)
    cluster.put(200)
    cluster.renew_leases()
    cluster.agree("it leads")

    hosts[1].end()
    before = cluster.snapshots()
    cluster.put(enough_for_a_snapshot)
    if cluster.leader() is not guest:
        raise Failed(f"{guest.name} lost the leadership under load")
    hosts[1].start(hosts, "new")
    eventually("who was away is back", lambda: cluster.ctl(hosts[1], "get", "x") or True)
    if cluster.leader() is not guest:
        raise Failed(f"{guest.name} lost the leadership when a member came back")
    if cluster.snapshots() <= before:
        raise Failed(f"{hosts[1].name} came back without a snapshot")
    cluster.agree("it sent a snapshot to one that was away")

    gone = f"{cluster.id_of(guest):x}"
    eventually("the cluster lets it go", lambda: cluster.ctl(hosts[0], "member", "remove", gone))
    assert guest.process is not None
    try:
        status = guest.process.wait(PATIENCE)
    except subprocess.TimeoutExpired:
        raise Failed(f"{guest.name} was removed and goes on") from None
    guest.process = None
    eventually("the others have a leader", cluster.leader)
    cluster.put(200)
    cluster.agree(f"it left, with status {status}")


def stock_programs(release: str) -> Path | None:
    """The folder with etcd and etcdctl. None = they cannot be had."""
    folder = ROOT / "build" / ("stock" if release == "3.4.23" else f"stock-{release}")
    fetch = ["fetch"] if release == "3.4.23" else ["fetch-release", release]
    done = subprocess.run([str(ROOT / "tests/stock" / fetch[0]), *fetch[1:], str(folder)], check=False)
    if done.returncode != 0:
        return None
    return folder / "usr/bin" if release == "3.4.23" else folder


def kept_entries_flag(release: str) -> list[str]:
    if release.startswith("3.4."):
        return []
    name = "experimental-snapshot-catchup-entries" if release.startswith("3.5.") else "snapshot-catchup-entries"
    return [f"--{name}={FEW_ENTRIES}"]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("releases", nargs="*", metavar="RELEASE", default=["3.4.23", "3.5.21", "3.6.4"])
    parser.add_argument("--program", type=Path, default=ROOT / "build/bin/orrery")
    parser.add_argument("--guest", choices=["ours", "stock"], help="one of the two stories alone")
    wanted = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # so that the members end, too
    for release in wanted.releases:
        programs = stock_programs(release)
        if programs is None:
            return SKIPPED
        commands = {
            "ours": [str(wanted.program.resolve()), "etcd", f"--preset=v{release}"], "stock": [str(programs / "etcd")]}
        for guest, host in (("ours", "stock"), ("stock", "ours")):
            if wanted.guest not in (None, guest):
                continue
            print(f"{release}: one member ({guest}) visits two ({host})", flush=True)
            with tempfile.TemporaryDirectory(prefix="mixed-cluster-", dir=ROOT / "build") as scratch:
                ports = free_ports(6)
                members = [
                    Member(name, commands[kind], Path(scratch), ports[2 * at], ports[2 * at + 1],
                           kept_entries_flag(release))
                    for at, (name, kind) in enumerate((("host0", host), ("host1", host), ("guest", guest)))]
                cluster = Cluster(programs / "etcdctl", members[:2], members[2],
                    {"ETCDCTL_API": "3"} if release == "3.4.23" else {},
                    KEPT_ENTRIES.get(release[:3], FEW_ENTRIES))
                try:
                    visit(cluster)
                except (Failed, OSError, http.client.HTTPException, subprocess.SubprocessError) as trouble:
                    print(f"mixed_cluster: {trouble}", file=sys.stderr)
                    for one in members:
                        if (Path(scratch) / f"{one.name}.log").exists():
                            last = [line[:400] for line in one.log.splitlines()[-8:]]
                            print(f"-- {one.name}:", *last, sep="\n", file=sys.stderr)
                    return 1
                finally:
                    for one in members:
                        one.end()
    return 0


if __name__ == "__main__":
    sys.exit(main())
