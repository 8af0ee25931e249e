"""Runs real etcd members on a loopback address of their own or in a Network, and kills, pauses and partitions them."""

import hashlib
import itertools
import os
import shutil
import signal
import socket
import subprocess
import time
from pathlib import Path

from network import Network
from proxy import Proxy, owner_of
from sessions import LEADER, MEMBERS

# Below the range from which the kernel gives out ports, so that a killed member finds its own free again.
CLIENT_PORT, PEER_PORT, PROXY_PORT, CLIENT_PROXY_PORT = 23700, 23800, 23900, 24000
# These settings save CPU. With a single thread, Go would decide some races the same way in every run.
ENVIRONMENT = {"GOMAXPROCS": "2", "GOGC": "400", "PATH": os.environ["PATH"]}
ADDRESSES = itertools.count(1)


def proxy_ports_of(client: str) -> range:
    """Returns the ports at which this client reaches the members, by their numbers."""
    first = CLIENT_PROXY_PORT + 10 * int(client[1])
    return range(first, first + 10)


class RealCluster:
    """A context manager that starts the members, makes LEADER lead, and kills them at its end."""

    def __init__(
        self, programs: Path, folder: Path, has_proxy: bool = False, flags: tuple[str, ...] = (), network: Network | None = None
    ) -> None:
        self.programs, self.folder, self.flags, self.network = programs, folder, flags, network
        self.members = list(network.addresses) if network else MEMBERS
        number = next(ADDRESSES)
        self.host = network.own_address if network else f"127.{10 + os.getpid() % 240}.{number // 250 % 250}.{number % 250 + 1}"
        self.hosts = network.addresses if network else dict.fromkeys(self.members, self.host)
        port = PROXY_PORT if has_proxy else PEER_PORT
        self.peer_urls = {member: f"http://{self.host}:{port + int(member[1])}" for member in self.members}
        self.endpoints = {member: f"{self.hosts[member]}:{CLIENT_PORT + int(member[1])}" for member in self.members}
        # etcd lists members by ID, and the simulator's IDs are in the order n3, n2, n1.
        self.token = next(token for token in map(str, itertools.count()) if self.is_in_order(token))
        self.ids = {member: self.id_of(member, self.token) for member in self.members}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.proxy = Proxy(self.ids, self.caller_of)
        for member in self.members if has_proxy else []:
            target = (self.hosts[member], PEER_PORT + int(member[1]))
            self.proxy.serve_peers((self.host, PROXY_PORT + int(member[1])), member, target)

    def caller_of(self, caller: socket.socket) -> str:
        """Returns the member that has made this connection to the proxy."""
        if self.network:
            return next(member for member, host in self.hosts.items() if host == caller.getpeername()[0])
        return owner_of(caller, {member: process.pid for member, process in self.processes.copy().items()})

    def id_of(self, member: str, token: str) -> int:
        """Returns the ID that etcd computes for an initial member."""
        return int.from_bytes(hashlib.sha1((self.peer_urls[member] + token).encode()).digest()[:8], "big")

    def is_in_order(self, token: str) -> bool:
        """Returns whether the members' IDs descend with this cluster token."""
        ids = [self.id_of(member, token) for member in self.members]
        return ids == sorted(ids, reverse=True)

    def __enter__(self) -> RealCluster:
        try:
            for member in self.members:
                self.start(member)
            time.sleep(2)
            everyone = ",".join(self.endpoints.values())
            self.insist(f"--endpoints={everyone}", "endpoint", "health")
            if LEADER in self.members:
                self.insist(f"--endpoints={everyone}", "move-leader", f"{self.ids[LEADER]:x}")
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        for member in list(self.processes):
            self.kill(member)
        self.proxy.close()

    def start(self, member: str, *flags: str) -> None:
        """Starts or restarts a member. It is only ever killed, so it loses no write without fsync."""
        client_url = f"http://{self.endpoints[member]}"
        command = [str(self.programs / "etcd"), f"--name={member}", f"--data-dir={self.folder / member}", "--unsafe-no-fsync"]
        command += [f"--listen-client-urls={client_url}", f"--advertise-client-urls={client_url}", "--bcrypt-cost=4"]
        command += [f"--listen-peer-urls=http://{self.hosts[member]}:{PEER_PORT + int(member[1])}", "--logger=zap"]
        command += [f"--initial-advertise-peer-urls={self.peer_urls[member]}", f"--initial-cluster-token={self.token}"]
        command += ["--initial-cluster=" + ",".join(f"{name}={url}" for name, url in self.peer_urls.items()), *self.flags]
        command += flags
        command[:0] = self.network.namespaces[member].prefix if self.network else []
        with (self.folder / f"{member}.log").open("a") as log:
            self.processes[member] = subprocess.Popen(command, env=ENVIRONMENT, stdout=log, stderr=log)

    def kill(self, member: str) -> None:
        """Ends a member with SIGKILL."""
        process = self.processes.pop(member)
        process.kill()
        process.wait()

    def demote(self, member: str) -> None:
        """Replaces a follower with a learner at the same addresses."""
        at_leader = f"--endpoints={self.endpoints[LEADER]}"
        self.insist(at_leader, "member", "remove", f"{self.ids[member]:x}")
        self.kill(member)
        shutil.rmtree(self.folder / member)
        self.insist(at_leader, "member", "add", member, "--learner", f"--peer-urls={self.peer_urls[member]}")
        self.start(member, "--initial-cluster-state=existing")
        self.insist(f"--endpoints={self.endpoints[member]}", "get", "a", "--consistency=s")

    def inject(self, kind: str, member: str) -> None:
        """Injects or repairs a fault: kill, restart, pause, resume, partition or heal."""
        if kind == "kill":
            self.kill(member)
        elif kind == "restart":
            self.start(member)
        elif kind == "pause":
            self.processes[member].send_signal(signal.SIGSTOP)
            # Until all of its threads have stopped, the member could still serve a request.
            os.waitid(os.P_PID, self.processes[member].pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        elif kind == "resume":
            self.processes[member].send_signal(signal.SIGCONT)
        elif kind == "heal":
            self.proxy.heal(member)
        else:
            self.proxy.partition(member)

    def drop_packets(self, name: str, drops: bool) -> None:
        """Begins or ends a silent partition of a member or a client."""
        assert self.network
        if not drops:
            self.network.heal(name)
        elif name in self.members:
            self.network.isolate_member(name, CLIENT_PORT + int(name[1]), PROXY_PORT + int(name[1]))
        else:
            self.network.isolate_client(proxy_ports_of(name))

    def elections(self) -> int:
        """Returns how many elections the members have won, according to their logs."""
        return sum((self.folder / f"{member}.log").read_text().count(" became leader at term ") for member in self.members)

    def insist(self, *arguments: str) -> str:
        """Returns what etcdctl prints, and tries again while it fails."""
        for _ in range(20):
            command = [str(self.programs / "etcdctl"), *arguments]
            ran = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, check=False, timeout=60)
            if ran.returncode == 0:
                return ran.stdout
            time.sleep(1)
        raise RuntimeError(f"etcdctl {' '.join(arguments)} keeps failing: {ran.stderr[-300:]}")
