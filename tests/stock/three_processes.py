#!/usr/bin/env python3
"""Three members in processes of their own, under load: nothing that was acknowledged may be lost.

Each of them is killed in turn (kill -9) and started again, for as many minutes as are asked for, while clients write
keys through all three. At the end every acknowledged key must be there, at each member, and all must have the same
hash. With --speed the same load is first put on three of ours and on three stock processes, in one run.

Exit status: 0 all is there; 1 something is lost, or the members differ; 2 wrong use, or they did not start.
"""
from __future__ import annotations

import argparse
import base64
import http.client
import json
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
MEMBERS = 3
WRITERS = 6
PAUSE = 0.02  # seconds between two puts of a writer: the load is light
PATIENCE = 30.0  # seconds for a start, or for an answer while there is no leader
PAGE = 5_000


def free_ports(count: int) -> list[int]:
    sockets = [socket.socket() for _ in range(count)]
    for one in sockets:
        one.bind(("127.0.0.1", 0))
    ports = [int(one.getsockname()[1]) for one in sockets]
    for one in sockets:
        one.close()
    return ports


def text(data: str) -> str:
    return base64.b64encode(data.encode()).decode()


def ask(port: int, path: str, body: dict[str, Any]) -> dict[str, Any]:
    """Of gRPC's methods with JSON. Raises OSError or HTTPException if there is no good answer."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=5)
    try:
        connection.request("POST", path, json.dumps(body))
        answer = connection.getresponse()
        words = answer.read()
        if answer.status != 200:
            raise OSError(f"{path}: {answer.status} {words.decode(errors='replace')}")
        out = json.loads(words)
        if not isinstance(out, dict):
            raise OSError(f"{path}: {words!r}")
        return out
    finally:
        connection.close()


def ask_patiently(port: int, path: str, body: dict[str, Any]) -> dict[str, Any]:
    until = time.monotonic() + PATIENCE
    while True:
        try:
            return ask(port, path, body)
        except (OSError, http.client.HTTPException):
            if time.monotonic() > until:
                raise
            time.sleep(0.1)


class Cluster:
    """Three processes of one program, each with its directory and its ports."""

    def __init__(self, command: Sequence[str], folder: Path) -> None:
        self.command = list(command)
        self.folder = folder
        ports = free_ports(2 * MEMBERS)
        self.clients, self.peers = ports[:MEMBERS], ports[MEMBERS:]
        self.running: list[subprocess.Popen[bytes] | None] = [None] * MEMBERS
        folder.mkdir(parents=True)

    def start(self, at: int) -> None:
        names = ",".join(f"m{i}=http://127.0.0.1:{port}" for i, port in enumerate(self.peers))
        client, peer = f"http://127.0.0.1:{self.clients[at]}", f"http://127.0.0.1:{self.peers[at]}"
        flags = [
            f"--name=m{at}", f"--data-dir={self.folder}/m{at}", f"--initial-cluster={names}",
            f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
            f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}",
        ]
        with open(self.folder / f"m{at}.log", "ab") as log:
            self.running[at] = subprocess.Popen(
                self.command + flags, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    def start_all(self) -> None:
        for at in range(MEMBERS):
            self.start(at)
        for at in range(MEMBERS):
            self.wait_until_it_serves(at)

    def wait_until_it_serves(self, at: int) -> None:
        ask_patiently(self.clients[at], "/v3/kv/range", {"key": text("x")})

    def kill(self, at: int, how: signal.Signals = signal.SIGKILL) -> None:
        process = self.running[at]
        self.running[at] = None
        if process is not None:
            process.send_signal(how)
            process.wait()

    def end(self) -> None:
        for at in range(MEMBERS):
            self.kill(at)

    def endpoints(self) -> str:
        return ",".join(f"127.0.0.1:{port}" for port in self.clients)


class Writer(threading.Thread):
    """Puts one new key after the other, at whichever member answers."""

    def __init__(self, number: int, ports: Sequence[int], over: threading.Event) -> None:
        super().__init__()
        self.number = number
        self.ports = ports
        self.over = over
        self.acknowledged: list[str] = []
        self.failed = 0

    def run(self) -> None:
        count, at = 0, self.number
        while not self.over.is_set():
            key = f"load/{self.number}/{count:08}"
            count += 1
            try:
                ask(self.ports[at % MEMBERS], "/v3/kv/put", {"key": text(key), "value": text(key[::-1])})
                self.acknowledged.append(key)
            except (OSError, http.client.HTTPException):
                self.failed += 1
                at += 1
            time.sleep(PAUSE)


def keys_at(port: int) -> dict[str, str]:
    """All that the load has written, as this member has it."""
    out: dict[str, str] = {}
    begin, end = "load/", "load0"
    while True:
        found = ask_patiently(
            port, "/v3/kv/range", {"key": text(begin), "range_end": text(end), "limit": str(PAGE)})
        for pair in found.get("kvs", []):
            key = base64.b64decode(pair["key"]).decode()
            out[key] = base64.b64decode(pair.get("value", "")).decode()
            begin = key + "\0"
        if not found.get("more"):
            return out


def compare(cluster: Cluster, acknowledged: Sequence[str]) -> int:
    """How much is wrong."""
    wrong = 0
    for at, port in enumerate(cluster.clients):
        found = keys_at(port)
        lost = [key for key in acknowledged if found.get(key) != key[::-1]]
        wrong += len(lost)
        print(f"m{at}: {len(found)} keys, {len(lost)} of {len(acknowledged)} acknowledged ones lost", flush=True)
        for key in lost[:10]:
            print(f"  lost: {key}")
    revision = ask_patiently(cluster.clients[0], "/v3/kv/range", {"key": text("x")})["header"]["revision"]
    # The other hash is that of the whole file, with each member's own notes in it. 3.4 has no other one over JSON.
    is_old = any("3.4" in word for word in cluster.command)
    path = "/v3/maintenance/hash" if is_old else "/v3/maintenance/hashkv"
    hashes = {
        str(ask_patiently(port, path, {"revision": revision}).get("hash"))
        for port in cluster.clients}
    print(f"HashKV at revision {revision}: {', '.join(sorted(hashes))}")
    return wrong + len(hashes) - 1


def storm(cluster: Cluster, seconds: float) -> int:
    over = threading.Event()
    writers = [Writer(number, cluster.clients, over) for number in range(WRITERS)]
    cluster.start_all()
    for writer in writers:
        writer.start()
    until, kills = time.monotonic() + seconds, 0
    try:
        while time.monotonic() < until:
            victim = kills % MEMBERS
            time.sleep(4)
            cluster.kill(victim)
            kills += 1
            time.sleep(1)
            cluster.start(victim)
            cluster.wait_until_it_serves(victim)
    finally:
        over.set()
        for writer in writers:
            writer.join()
    acknowledged = [key for writer in writers for key in writer.acknowledged]
    print(f"{kills} kills, {len(acknowledged)} puts acknowledged, {sum(one.failed for one in writers)} not")
    return compare(cluster, acknowledged)


def measure(load: Path, name: str, cluster: Cluster, seconds: int) -> None:
    cluster.start_all()
    pids = [str(process.pid) for process in cluster.running if process is not None]
    for clients in (1, 100):
        done = subprocess.run(
            [str(load), cluster.endpoints(), "put", str(clients), str(seconds), *pids],
            stdout=subprocess.PIPE, text=True, check=True)
        print(f"{name}: {done.stdout.strip()}", flush=True)
    cluster.end()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--minutes", type=float, default=10)
    parser.add_argument("--program", type=Path, default=ROOT / "build/bin/orrery")
    parser.add_argument("--release", default="3.6.4", help="that ours is")
    parser.add_argument("--stock", type=Path, help="an etcd whose three processes are killed instead, or measured")
    parser.add_argument("--speed", type=Path, metavar="LOAD", help="build/bin/orrery-door-load: measures, kills nobody")
    parser.add_argument("--seconds", type=int, default=5, help="of each measurement")
    wanted = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # so that the members end, too
    ours = [str(wanted.program.resolve()), "etcd", f"--preset=v{wanted.release}"]
    theirs = [str(wanted.stock.resolve())] if wanted.stock is not None else ours
    with tempfile.TemporaryDirectory(prefix="three-processes-", dir=ROOT / "build") as scratch:
        clusters = [Cluster(ours, Path(scratch) / "ours"), Cluster(theirs, Path(scratch) / "stock")]
        try:
            if wanted.speed is not None:
                print("what clients puts_a_second p50_us p99_us cpu_us mb")
                for name, cluster in zip(("ours", "stock"), clusters):
                    measure(wanted.speed, name, cluster, wanted.seconds)
                return 0
            wrong = storm(clusters[0 if wanted.stock is None else 1], 60 * wanted.minutes)
            return 1 if wrong > 0 else 0
        except (OSError, http.client.HTTPException) as trouble:
            print(f"three_processes: {trouble}", file=sys.stderr)
            return 2
        finally:
            for cluster in clusters:
                cluster.end()


if __name__ == "__main__":
    sys.exit(main())
