"""Runs a few clusters of real etcd through a short life, and keeps their data directories at several moments."""
from __future__ import annotations

import shutil
import signal
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import directory
from cluster import Cluster, Member, b64, initial_cluster
from directory import Directory

BACKUP = "backup.db"


@dataclass(frozen=True)
class Shape:
    name: str
    size: int
    weight: int  # its share of the cases
    snapshot_count: int = 100_000
    segment_entries: int = 0  # 0: the WAL has one segment
    origin: str = "static"  # or "grown" from one member, or "restored" from a snapshot


SHAPES = [
    Shape("single", 1, 5, snapshot_count=10, segment_entries=16),
    Shape("single-young", 1, 2),
    Shape("young", 3, 3),
    Shape("snapshots", 3, 4, snapshot_count=10, segment_entries=16),
    Shape("grown", 3, 3, snapshot_count=15, origin="grown"),
    Shape("restored", 3, 2, origin="restored"),
    Shape("five", 5, 1, snapshot_count=15),
]


@dataclass
class Base:
    """The moments are "old", "recent" and "now", and those that branch off: see Life.live."""

    release: str
    shape: Shape
    members: list[Member]
    moments: dict[str, dict[str, Directory]] = field(default_factory=dict)
    keys: dict[str, list[Any]] = field(default_factory=dict)  # at each moment
    backup: bytes = b""  # `etcdctl snapshot save` at "old"
    absent: Member = field(default_factory=lambda: Member("absent"))  # is added, but never started


class Life:
    def __init__(self, base: Base, cluster: Cluster) -> None:
        self.base, self.cluster = base, cluster
        self.names = [one.name for one in base.members]
        self.written = 0

    def write(self, count: int) -> None:
        for _ in range(count):
            self.written += 1
            value = f"value {self.written} " * (1 + self.written % 5 * 15)
            self.cluster.call(self.names[0], "kv/put", key=b64(f"key{self.written % 23}"), value=b64(value))

    def start(self, names: list[str], *flags: str) -> None:
        for name in names:
            self.cluster.start(name, *flags)
        for name in names:
            self.cluster.keys(name)

    def keep(self, moment: str, how: signal.Signals = signal.SIGKILL) -> None:
        running = [name for name in self.names if self.cluster.runs(name)]
        self.base.keys[moment] = [self.cluster.keys(name) or [] for name in running][0]
        time.sleep(0.5)  # etcd commits its backend every 100 ms
        self.cluster.stop(list(self.cluster.processes), how)
        self.keep_stopped(moment, moment)

    def keep_stopped(self, moment: str, keys_of: str) -> None:
        self.base.keys[moment] = self.base.keys[keys_of]
        self.base.moments[moment] = {name: directory.read(self.cluster.folder / name) for name in self.names}

    def go_back(self, moment: str | None) -> None:
        for name in self.names:
            shutil.rmtree(self.cluster.folder / name, ignore_errors=True)
            if moment:
                directory.write(self.base.moments[moment][name], self.cluster.folder / name)

    def run(self, command: str) -> None:
        self.cluster.shell(command).check_returncode()

    def save_backup(self) -> None:
        self.run(f"etcdctl --endpoints=127.0.0.1:{self.base.members[0].client} snapshot save {BACKUP}")

    def restore(self, flags: str = "", is_alone: bool = False) -> None:
        self.go_back(None)
        for one in self.base.members:
            self.run(f"etcdutl snapshot restore {BACKUP} --name={one.name} --data-dir={one.name} {flags} "
                     f"{initial_cluster([one] if is_alone else self.base.members)} "
                     f"--initial-advertise-peer-urls={one.peer_url}")

    def found(self) -> None:
        members, origin = self.base.members, self.base.shape.origin
        for number, one in enumerate(members):
            one.flags = [f"--snapshot-count={self.base.shape.snapshot_count}",
                         initial_cluster(members[:number + 1] if origin == "grown" else members)]
            if origin == "grown" and number > 0:
                one.flags.append("--initial-cluster-state=existing")
                self.cluster.call(self.names[0], "cluster/member/add", peerURLs=[one.peer_url])
            if origin == "grown":
                self.start([one.name])
                self.write(3)
        if origin != "grown":
            self.start(self.names)
        if origin == "restored":
            self.write(30)
            self.save_backup()
            self.cluster.stop(self.names, signal.SIGKILL)
            self.restore()
            self.start(self.names)

    def live(self) -> None:
        first, last = self.names[0], self.names[-1]
        self.found()
        self.write(8)
        self.save_backup()
        self.base.backup = (self.cluster.folder / BACKUP).read_bytes()
        self.keep("old")
        # The last member misses these writes. After the restart, the leader may have only a snapshot to send to it.
        self.start(self.names[:-1] or self.names)
        lease = self.cluster.call(first, "lease/grant", TTL=100_000)["ID"]
        self.cluster.call(first, "kv/put", key=b64("leased"), value=b64("x"), lease=lease)
        self.write(28)
        deleted = self.cluster.call(first, "kv/deleterange", key=b64("key3"))
        self.cluster.call(first, "kv/compaction", revision=int(deleted["header"]["revision"]) - 5, physical=True)
        self.keep("last-behind")
        self.start(self.names)
        self.write(6)
        self.keep("recent")
        self.start(self.names)
        self.write(4)
        self.save_backup()
        self.keep("now", signal.SIGTERM)
        self.keep_restores()
        self.add_absent_member()
        if first != last:
            self.remove_last("removed-running", self.names)
            self.remove_last("removed-stopped", self.names[:-1])
            for moment in ("recent", "now"):
                self.go_back(moment)
                self.start([first], "--force-new-cluster")
                self.write(3)
                self.keep(f"forced-{moment}")
        self.go_back(None)
        self.start(self.names, initial_cluster(self.base.members), "--initial-cluster-state=new",
                   "--initial-cluster-token=another")
        self.write(25)
        self.keep("foreign")

    def keep_restores(self) -> None:
        for moment, flags in (("restored", ""), ("restored-token", "--initial-cluster-token=second"),
                              ("restored-bumped", "--bump-revision=1000 --mark-compacted"), ("restored-alone", "")):
            self.restore(flags, is_alone=moment == "restored-alone")
            self.keep_stopped(moment, "now")
        (self.cluster.folder / BACKUP).write_bytes(self.base.backup)
        self.restore()
        self.keep_stopped("restored-old", "old")
        self.go_back("restored")
        self.start(self.names)
        self.write(5)
        self.keep("restored-ran")

    def add_absent_member(self) -> None:
        first = self.names[0]
        self.go_back("now")
        self.start(self.names, "--strict-reconfig-check=false")
        self.cluster.call(first, "cluster/member/add", peerURLs=[self.base.absent.peer_url])
        time.sleep(1)
        self.cluster.stop(self.names, signal.SIGKILL)
        self.keep_stopped("added-unstarted", "now")

    def remove_last(self, moment: str, running: list[str]) -> None:
        self.go_back("now")
        self.start(running, "--strict-reconfig-check=false")
        listed = self.cluster.call(self.names[0], "cluster/member/list")["members"]
        last = next(one["ID"] for one in listed if one["name"] == self.names[-1])
        self.cluster.call(self.names[0], "cluster/member/remove", ID=last)
        self.write(12)
        self.keep(moment)


def make(release: str, programs: Path, shape: Shape, folder: Path) -> Base:
    base = Base(release, shape, [Member(f"infra{number}") for number in range(shape.size)])
    with Cluster(programs, folder, base.members) as cluster:
        Life(base, cluster).live()
    if shape.segment_entries:
        for moment in base.moments.values():
            for name in moment:
                moment[name] = directory.in_segments(moment[name], shape.segment_entries)
    return base
