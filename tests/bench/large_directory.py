#!/usr/bin/env python3
"""A data directory as large as wanted, written by an etcd on this machine, and what the console takes to open it.

usage:  /usr/bin/python3 tests/bench/large_directory.py ETCD FOLDER [--megabytes N] [--orrery build/bin/orrery]
Half of the bytes are values of 1 kB, half of 20 kB. A folder that is there already is only opened. The window's
figures for it: ORRERY_DIRECTORY=FOLDER build/bin/gui_bench --benchmark_filter=OpenedDirectory
"""

from __future__ import annotations

import argparse
import base64
import json
import os
import random
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any

# Of a value, and how many go into one transaction.
SMALL, MANY = 1_000, 64
LARGE, FEW = 20_000, 40


def free_port() -> int:
    """One that nobody listens on."""
    with socket.socket() as one:
        one.bind(("127.0.0.1", 0))
        return int(one.getsockname()[1])


def ask(port: int, path: str, body: dict[str, Any]) -> None:
    """Of gRPC's methods with JSON."""
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", json.dumps(body).encode())
    with urllib.request.urlopen(request, timeout=60) as answer:
        answer.read()


def fill(port: int, store: Path, size: int, until: int, count: int) -> None:
    """Puts values of this size until the store's file has grown to so many bytes."""
    number = 0
    while store.stat().st_size < until:
        puts = []
        for _ in range(count):
            key = base64.b64encode(f"/registry/of-{size}/{number:08}".encode()).decode()
            value = base64.b64encode(random.randbytes(size)).decode()
            puts.append({"request_put": {"key": key, "value": value}})
            number += 1
        ask(port, "/v3/kv/txn", {"success": puts})


def make(etcd: str, folder: Path, megabytes: int) -> None:
    """The directory of a member that has stopped well."""
    client, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
    words = [etcd, "--data-dir", str(folder), "--unsafe-no-fsync", "--quota-backend-bytes", str(megabytes * 4_000_000)]
    words += ["--listen-client-urls", client, "--advertise-client-urls", client, "--listen-peer-urls", peer]
    words += ["--initial-advertise-peer-urls", peer, "--initial-cluster", f"default={peer}", "--snapshot-count", "1000"]
    port = int(client.rpartition(":")[2])
    with tempfile.TemporaryFile() as log, subprocess.Popen(words, stdout=log, stderr=log) as server:
        try:
            for _ in range(100):
                try:
                    ask(port, "/v3/kv/range", {"key": "eA=="})
                    break
                except OSError:
                    time.sleep(0.1)
            store = folder / "member" / "snap" / "db"
            fill(port, store, SMALL, megabytes * 500_000, MANY)
            fill(port, store, LARGE, megabytes * 1_000_000, FEW)
        finally:
            server.terminate()


def memory_of(process: int) -> int:
    """What only this program holds, in MB: pages of files are the system's."""
    try:
        lines = Path(f"/proc/{process}/status").read_text().splitlines()
    except OSError:
        return 0
    return next((int(line.split()[1]) // 1000 for line in lines if line.startswith("RssAnon:")), 0)


def measure(orrery: str, folder: Path) -> str:
    """One `open` in the console."""
    with tempfile.NamedTemporaryFile("w", suffix=".crank") as script:
        script.write(f"open {folder}\n")
        script.flush()
        before = os.times()
        with subprocess.Popen([orrery, "play", "--trust", script.name], stdout=subprocess.DEVNULL) as process:
            most = 0
            while process.poll() is None:
                most = max(most, memory_of(process.pid))
                time.sleep(0.02)
    after = os.times()
    work = after.children_user + after.children_system - before.children_user - before.children_system
    return f"open: {work:.1f} s of work, {most} MB of memory"


def main() -> int:
    """Of the command line."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("etcd")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--megabytes", type=int, default=1_000)
    parser.add_argument("--orrery", default="build/bin/orrery")
    options = parser.parse_args()
    if not options.folder.exists():
        make(options.etcd, options.folder, options.megabytes)
    print(measure(options.orrery, options.folder.resolve()))
    return 0


if __name__ == "__main__":
    sys.exit(main())
