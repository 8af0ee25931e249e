"""Runs etcdctl against the server under test, in the foreground or the background."""

import contextlib
import json
import os
import signal
import subprocess
import threading
from dataclasses import dataclass
from typing import IO, Any

from case_file import CannotRun

ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("ETCDCTL_")} | {"ETCDCTL_API": "3"}
TIME_LIMIT_SECONDS = 30


@dataclass
class Output:
    status: int
    out: list[str]
    err: list[str]

    def errors(self) -> list[str]:
        """Returns standard error without the client library's log lines."""
        return [line for line in self.err if line.strip() and not line.startswith('{"level"')]


class Background:
    """An etcdctl that keeps running, such as a watch. Its output is collected line by line."""

    def __init__(self, command: list[str], stdin: str | None) -> None:
        pipe = subprocess.PIPE
        self.process = subprocess.Popen(
            command, stdin=pipe, stdout=pipe, stderr=pipe, text=True, env=ENVIRONMENT, errors="replace"
        )
        self.out: list[str] = []
        self.err: list[str] = []
        streams = ((self.process.stdout, self.out), (self.process.stderr, self.err))
        self.readers = [threading.Thread(target=self.read, args=stream, daemon=True) for stream in streams]
        for reader in self.readers:
            reader.start()
        if stdin is not None:
            self.write(stdin)

    @staticmethod
    def read(stream: IO[str], lines: list[str]) -> None:
        for line in stream:
            lines.append(line.rstrip("\n"))

    def write(self, text: str) -> None:
        assert self.process.stdin
        with contextlib.suppress(BrokenPipeError):
            self.process.stdin.write(text)
            self.process.stdin.flush()

    def stop(self) -> Output:
        """Interrupts the process. The status is 0 unless it had already failed."""
        status = self.process.poll()
        if status is None:
            self.process.send_signal(signal.SIGINT)
            try:
                self.process.wait(5)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()
        for reader in self.readers:
            reader.join(2)
        return Output(status or 0, self.out, self.err)


class Server:
    """One member or a cluster, and the IDs that differ between servers."""

    def __init__(self, etcdctl: str, endpoints: list[str]) -> None:
        self.etcdctl, self.endpoints = etcdctl, endpoints
        self.initial_members: list[int] = [member["ID"] for member in self.query("member", "list").get("members", [])]
        self.read_status()

    def command(self, arguments: list[str]) -> list[str]:
        has_endpoints = any(argument.startswith("--endpoints") for argument in arguments)
        return [self.etcdctl, *([] if has_endpoints else [f"--endpoints={self.endpoints[0]}"]), *arguments]

    def run(self, *arguments: str, stdin: str | None = None) -> Output:
        try:
            done = subprocess.run(
                self.command(list(arguments)), input=stdin or "", capture_output=True, text=True, env=ENVIRONMENT,
                timeout=TIME_LIMIT_SECONDS, errors="replace", check=False,
            )
        except subprocess.TimeoutExpired:
            return Output(124, [], [f"Error: etcdctl did not finish within {TIME_LIMIT_SECONDS} s"])
        return Output(done.returncode, done.stdout.splitlines(), done.stderr.splitlines())

    def query(self, *arguments: str) -> Any:
        output = self.run(*arguments, "-w", "json")
        if output.status:
            raise CannotRun(f"etcdctl {' '.join(arguments)}: {' / '.join(output.errors())}")
        return json.loads(output.out[0]) if output.out else {}

    def read_status(self) -> None:
        statuses = self.query("endpoint", "status", "--endpoints=" + ",".join(self.endpoints))
        self.cluster_id: int = statuses[0]["Status"]["header"]["cluster_id"]
        self.leader: int = statuses[0]["Status"].get("leader", 0)
        self.member_at: dict[str, int] = {one["Endpoint"]: one["Status"]["header"]["member_id"] for one in statuses}

    def revision(self) -> int:
        return int(self.query("get", "__baseline__")["header"]["revision"])

    def wipe(self) -> None:
        """Removes what an earlier case left: authentication, added members, users, roles, leases, alarms and all keys."""
        if any("user name is empty" in line or "permission denied" in line for line in self.run("get", "__probe__").err):
            self.run("--user=root:root", "auth", "disable")
        for member in self.query("member", "list").get("members", []):
            if member["ID"] not in self.initial_members:
                self.run("member", "remove", f"{member['ID']:x}")
        for user in self.query("user", "list").get("users", []):
            self.run("user", "delete", user)
        for role in self.query("role", "list").get("roles", []):
            self.run("role", "delete", role)
        for lease in self.query("lease", "list").get("leases", []):
            self.run("lease", "revoke", f"{lease['id']:x}")
        if self.query("alarm", "list").get("alarms"):
            self.run("alarm", "disarm")
        self.run("del", "", "--from-key")
