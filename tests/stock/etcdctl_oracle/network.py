"""A private network in which Linux really drops packets, so that TCP retransmits and times out as it does between machines.

Each member has a network namespace, and so does a router between them. The calling process moves into one more, with the proxy
and the clients. A user namespace around them all gives it the right to do so, and the host's network is never touched.
"""

import ctypes
import os
import shutil
import subprocess
from pathlib import Path

CLONE_NEWUSER, CLONE_NEWNET = 0x10000000, 0x40000000
PATH = os.environ["PATH"] + ":/usr/sbin:/sbin"
TOOLS = ["ip", "nft", "nsenter", "unshare"]
CHAIN = "table inet faults {{ chain drops {{ type filter hook {} priority 0; }}; }}"


class NoNamespaces(Exception):
    """This machine cannot make the network."""


def run(command: list[str], script: str = "") -> None:
    ran = subprocess.run(command, input=script, env={"PATH": PATH}, capture_output=True, text=True, check=False)
    if ran.returncode != 0:
        raise NoNamespaces(f"{' '.join(command)} failed: {ran.stderr.strip()}")


def leave_host_network() -> None:
    """There is no way back, and the process must not have started a thread."""
    if missing := [tool for tool in TOOLS if not shutil.which(tool, path=PATH)]:
        raise NoNamespaces(f"{missing[0]} is not installed")
    user, group = os.getuid(), os.getgid()
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0:
        raise NoNamespaces(f"unshare failed: {os.strerror(ctypes.get_errno())}")
    try:
        for name, text in {"setgroups": "deny", "uid_map": f"0 {user} 1", "gid_map": f"0 {group} 1"}.items():
            Path("/proc/self", name).write_text(text)
    except OSError as error:
        raise NoNamespaces(str(error)) from error


class Namespace:
    """A network namespace. A process keeps it alive by reading a pipe, so it ends when this one does."""

    def __init__(self) -> None:
        command = ["unshare", "--net", "sh", "-c", "echo; exec cat"]
        self.keeper = subprocess.Popen(command, env={"PATH": PATH}, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        if not self.keeper.stdout or not self.keeper.stdout.readline():
            raise NoNamespaces("unshare --net failed")
        self.prefix = ["nsenter", f"--target={self.keeper.pid}", "--net"]  # runs a command in it


class Network:
    """Making one moves this process into it for good. Raises NoNamespaces."""

    def __init__(self, members: list[str]) -> None:
        leave_host_network()
        self.router = Namespace()
        self.namespaces = {member: Namespace() for member in members}
        self.own_address = self.connect(0, os.getpid(), [])
        self.addresses = {name: self.connect(int(name[1]), one.keeper.pid, one.prefix) for name, one in self.namespaces.items()}
        run([*self.router.prefix, "sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward"])
        run([*self.router.prefix, "nft", CHAIN.format("forward")])
        run(["nft", CHAIN.format("input")])

    def connect(self, subnet: int, pid: int, prefix: list[str]) -> str:
        """Links the process's namespace to the router, and returns its address."""
        link, gateway, address = f"to{subnet}", f"10.0.{subnet}.1", f"10.0.{subnet}.2"
        near = [f"link add name {link} type veth peer name eth0 netns {pid}", f"address add {gateway}/24 dev {link}"]
        run([*self.router.prefix, "ip", "-batch", "-"], "\n".join([*near, f"link set {link} up\n"]))
        far = ["link set lo up", f"address add {address}/24 dev eth0", "link set eth0 up", f"route add default via {gateway}\n"]
        run([*prefix, "ip", "-batch", "-"], "\n".join(far))
        return address

    def isolate_member(self, member: str, client_port: int, proxy_port: int) -> None:
        """Drops all of the member's packets except its clients', and those of the peers that call it at the proxy."""
        address = self.addresses[member]
        own = [f"ip saddr {address} tcp sport != {client_port}", f"ip daddr {address} tcp dport != {client_port}"]
        self.drop(self.router.prefix, [*own, f"tcp sport {proxy_port}", f"tcp dport {proxy_port}"])

    def isolate_client(self, ports: range) -> None:
        """Drops the packets between a client and its ports at the proxy."""
        self.drop([], [f"tcp {end} {ports[0]}-{ports[-1]}" for end in ("sport", "dport")])

    def drop(self, prefix: list[str], matches: list[str]) -> None:
        run([*prefix, "nft", "; ".join(f"add rule inet faults drops {match} drop" for match in matches)])

    def heal(self, name: str) -> None:
        run([*(self.router.prefix if name in self.addresses else []), "nft", "flush chain inet faults drops"])


def check_namespaces() -> None:
    """Makes a network, for which it needs a process of its own. Raises NoNamespaces."""
    Network(["n1"])
