"""Members of real etcd on loopback, driven through the JSON gateway, which costs less than starting etcdctl."""
from __future__ import annotations

import base64
import contextlib
import http.client
import json
import os
import random
import signal
import socket
import subprocess
import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

TIME_LIMIT = 40.0  # seconds, for what must succeed
_reservations: list[socket.socket] = []


def reserve(port: int) -> int:
    """Binds the port until this process ends. etcd can still listen on it, because this socket never does."""
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", port))
    _reservations.append(holder)
    return int(holder.getsockname()[1])


def free_port() -> int:
    """Data directories store their members' ports, so these come from below the kernel's range for connections."""
    while True:
        port = random.SystemRandom().randrange(12000, 20000)
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            probe.close()
            return reserve(port)


def b64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


@dataclass
class Member:
    name: str
    client: int = field(default_factory=free_port)
    peer: int = field(default_factory=free_port)
    flags: list[str] = field(default_factory=list)  # as its service file has them

    @property
    def peer_url(self) -> str:
        return f"http://127.0.0.1:{self.peer}"


def initial_cluster(members: Iterable[Member]) -> str:
    return "--initial-cluster=" + ",".join(f"{one.name}={one.peer_url}" for one in members)


class Cluster:
    """Runs members on the data directories `folder`/NAME. Leaving the `with` block kills them."""

    def __init__(self, programs: Path, folder: Path, members: Sequence[Member]) -> None:
        self.programs, self.folder = programs, folder
        self.members = {one.name: one for one in members}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop(list(self.processes), signal.SIGKILL)

    def start(self, name: str, *flags: str) -> None:
        one = self.members[name]
        url = f"http://127.0.0.1:{one.client}"
        with (self.folder / f"{name}.log").open("wb") as log:
            self.processes[name] = subprocess.Popen(
                [str(self.programs / "etcd"), f"--name={name}", f"--data-dir={self.folder / name}",
                 f"--listen-client-urls={url}", f"--advertise-client-urls={url}", f"--listen-peer-urls={one.peer_url}",
                 f"--initial-advertise-peer-urls={one.peer_url}", "--log-level=warn", *one.flags, *flags],
                env={"GOMAXPROCS": "1", "GOGC": "400"}, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def stop(self, names: Iterable[str], how: signal.Signals = signal.SIGTERM) -> None:
        for name in names:
            process = self.processes.pop(name)
            process.send_signal(how)
            try:
                process.wait(TIME_LIMIT)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()

    def runs(self, name: str) -> bool:
        return name in self.processes and self.processes[name].poll() is None

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text(errors="replace")

    def attempt(self, name: str, path: str, request: dict[str, Any], seconds: float = TIME_LIMIT) -> dict[str, Any] | None:
        """Repeats a request until it succeeds, the member exits, or the time is up."""
        until = time.monotonic() + seconds
        while self.runs(name) and time.monotonic() < until:
            connection = http.client.HTTPConnection("127.0.0.1", self.members[name].client, timeout=3)
            with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(connection):
                connection.request("POST", f"/v3/{path}", json.dumps(request))
                response = connection.getresponse()
                if response.status == 200:
                    return dict(json.load(response))
            time.sleep(0.25)
        return None

    def call(self, name: str, path: str, **request: Any) -> dict[str, Any]:
        answer = self.attempt(name, path, request)
        if answer is None:
            raise RuntimeError(f"{self.folder / name} did not answer {path}:\n{self.log(name)[-2000:]}")
        return answer

    def keys(self, name: str) -> list[Any] | None:
        """Reads all keys with their revisions and leases, linearizably."""
        answer = self.attempt(name, "kv/range", {"key": b64("\0"), "range_end": b64("\0")})
        return None if answer is None else list(answer.get("kvs", []))

    def shell(self, command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["bash", "-c", command], cwd=self.folder, text=True, capture_output=True, check=False,
                              env={"PATH": f"{self.programs}:{os.environ['PATH']}", "GOMAXPROCS": "1"}, timeout=120)
