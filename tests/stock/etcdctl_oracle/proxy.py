"""A proxy between real etcd members, and between them and their clients. It partitions members, and stops at a message.

A partition closes a member's peer connections and refuses new ones, while its clients still reach it. For a silent one, see
network.py.
"""

import os
import re
import socket
import struct
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from io import BufferedReader

import wire

Address = tuple[str, int]

# Seconds for the members to finish what they can do without the messages that a gate holds.
QUIET = 0.03
NETLINK_SOCK_DIAG, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST, INODE_OFFSET = 4, 20, 1, 84


def message_name(sender: str, receiver: str, kind: str, number: int) -> str:
    """Returns "c4->n1 request#2" or "MsgApp#1". Messages are counted per link, so both followers get a "MsgApp#1"."""
    return f"{sender}->{receiver} {kind}#{number}" if kind in ("request", "response") else f"{kind}#{number}"


@dataclass
class Gate:
    """Lets the messages before `moment` pass, and holds that one and everything after it."""

    order: list[str]  # the names of the expected messages
    moment: str
    counts: Counter[tuple[str, str, str]] = field(default_factory=Counter)
    passed: set[str] = field(default_factory=set)
    is_reached: bool = False

    def earlier(self) -> set[str]:
        return set(self.order[: self.order.index(self.moment)])

    def holds(self, sender: str, receiver: str, kind: str) -> bool:
        """Counts a message, and returns whether it has to wait."""
        self.counts[sender, receiver, kind] += 1
        name = message_name(sender, receiver, kind, self.counts[sender, receiver, kind])
        if name in self.earlier():
            self.passed.add(name)
            return False
        self.is_reached |= name == self.moment
        return self.is_reached or name in self.order


@dataclass(eq=False)
class Connection:
    ends: dict[str, socket.socket]  # by the name of the member or client
    is_between_peers: bool
    is_closed: bool = False

    def close(self) -> None:
        self.is_closed = True
        for end in self.ends.values():
            with suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)


def far_inode(caller: socket.socket) -> int:
    """Returns the inode of this connection's other end, from Linux's sock_diag. Reading /proc/net/tcp stalls the proxy."""
    (far_host, far_port), (host, port) = caller.getpeername(), caller.getsockname()
    ends = struct.pack("!HH16s16s", far_port, port, socket.inet_aton(far_host), socket.inet_aton(host))
    # struct inet_diag_req_v2, for any state and interface, and without a cookie
    request = struct.pack("=BB2xi36sIq", socket.AF_INET, socket.IPPROTO_TCP, -1, ends, 0, -1)
    with socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, NETLINK_SOCK_DIAG) as kernel:
        kernel.send(struct.pack("=IHH8x", 16 + len(request), SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST) + request)
        response = kernel.recv(4096)
    is_found = struct.unpack_from("=H", response, 4)[0] == SOCK_DIAG_BY_FAMILY
    return int(struct.unpack_from("=I", response, INODE_OFFSET)[0]) if is_found else 0


def owner_of(caller: socket.socket, pids: dict[str, int]) -> str:
    """Returns the member whose process has the other end of this connection."""
    link = f"socket:[{far_inode(caller)}]"
    for member, pid in pids.items():
        for descriptor in os.listdir(f"/proc/{pid}/fd"):
            with suppress(OSError):
                if os.readlink(f"/proc/{pid}/fd/{descriptor}") == link:
                    return member
    return "unknown"


class Proxy:
    """Each connection has a thread for each direction."""

    def __init__(self, ids: dict[str, int], caller_of: Callable[[socket.socket], str]) -> None:
        self.names = {b"%x" % id: member for member, id in ids.items()}
        self.caller_of = caller_of
        self.changed = threading.Condition()  # guards the fields below
        self.partitioned: set[str] = set()
        self.gate: Gate | None = None
        self.connections: set[Connection] = set()
        self.listeners: list[socket.socket] = []

    def serve_peers(self, address: Address, member: str, target: Address) -> None:
        """Forwards the other members' connections to this one."""
        self.listen(address, lambda caller: self.connect_peer(caller, member, target))

    def serve_client(self, address: Address, client: str, member: str, target: Address, delay: float) -> None:
        """Forwards this client's connections to the member, after a delay for each new one."""
        self.listen(address, lambda caller: self.connect_client(caller, client, member, target, delay))

    def partition(self, member: str) -> None:
        with self.changed:
            self.partitioned.add(member)
            for connection in self.connections:
                if connection.is_between_peers and member in connection.ends:
                    connection.close()
            self.changed.notify_all()

    def heal(self, member: str) -> None:
        with self.changed:
            self.partitioned.remove(member)

    def arm(self, gate: Gate | None) -> None:
        """Replaces the gate, which releases the messages that the old one holds."""
        with self.changed:
            self.gate = gate
            self.changed.notify_all()

    def wait_for_moment(self, time_limit: float) -> bool:
        """Returns whether the gate's message has come, after all that should precede it."""
        assert (gate := self.gate)
        with self.changed:
            self.changed.wait_for(lambda: gate.is_reached, time_limit)
        time.sleep(QUIET)
        return gate.is_reached and gate.passed == gate.earlier()

    def close(self) -> None:
        with self.changed:
            for listener in self.listeners:
                listener.shutdown(socket.SHUT_RDWR)
            for connection in self.connections:
                connection.close()
            self.changed.notify_all()

    def listen(self, address: Address, serve: Callable[[socket.socket], None]) -> None:
        listener = socket.create_server(address)
        self.listeners.append(listener)

        def serve_until_closed(caller: socket.socket) -> None:
            with caller, suppress(OSError, EOFError):
                serve(caller)

        def accept() -> None:
            with listener, suppress(OSError):
                while True:
                    threading.Thread(target=serve_until_closed, args=(listener.accept()[0],), daemon=True).start()

        threading.Thread(target=accept, daemon=True).start()

    def connect_client(self, caller: socket.socket, client: str, member: str, target: Address, delay: float) -> None:
        time.sleep(delay)
        with socket.create_connection(target) as callee, reader(caller) as requests, reader(callee) as responses:
            messages = {client: wire.grpc_frames(requests, "request"), member: wire.grpc_frames(responses, "response")}
            self.forward(Connection({client: caller, member: callee}, is_between_peers=False), messages)

    def connect_peer(self, caller: socket.socket, member: str, target: Address) -> None:
        head = caller.recv(4096, socket.MSG_PEEK)
        # Raft's requests name their sender. Probes and lease renewals do not, and Raft may reuse a probe's connection.
        sender = re.search(rb"X-Server-From: (\w+)", head)
        peer = self.names.get(sender[1], "unknown") if sender else self.caller_of(caller)
        with self.changed:
            if peer in self.partitioned or member in self.partitioned:
                return
        with socket.create_connection(target) as callee, reader(caller) as requests, reader(callee) as responses:
            exchange = wire.PeerExchange()
            messages = {peer: exchange.requests(requests), member: exchange.responses(responses)}
            if head.startswith(b"GET /raft/stream/"):
                messages[member] = iter(wire.RaftStream(responses, is_msgappv2=head.startswith(b"GET /raft/stream/msgapp")))
            self.forward(Connection({peer: caller, member: callee}, is_between_peers=True), messages)

    def forward(self, connection: Connection, messages: dict[str, wire.Messages]) -> None:
        """Returns when the connection has ended."""
        first, second = connection.ends
        with self.changed:
            self.connections.add(connection)
            if connection.is_between_peers and self.partitioned & connection.ends.keys():
                connection.close()
        back = threading.Thread(target=self.copy, args=(connection, second, first, messages[second]), daemon=True)
        back.start()
        self.copy(connection, first, second, messages[first])
        back.join()
        with self.changed:
            self.connections.remove(connection)

    def copy(self, connection: Connection, sender: str, receiver: str, messages: wire.Messages) -> None:
        """What has left a member arrives even if that member is killed, and the connection's end arrives after it."""
        with suppress(OSError, EOFError):
            for data, kind in messages:
                self.wait_for_passage(connection, sender, receiver, kind)
                with suppress(OSError):
                    connection.ends[receiver].sendall(data)
        self.wait_for_passage(connection, sender, receiver, "")
        connection.close()

    def wait_for_passage(self, connection: Connection, sender: str, receiver: str, kind: str) -> None:
        """Returns when the gate lets this message pass."""
        # A heartbeat could tell a follower what the gate holds back. HTTP/2's headers and pings tell nothing.
        is_message = connection.is_between_peers or kind
        with self.changed:
            if is_message and (gate := self.gate) and gate.holds(sender, receiver, kind):
                self.changed.notify_all()
                self.changed.wait_for(lambda: connection.is_closed or self.gate is not gate)


@contextmanager
def reader(end: socket.socket) -> Iterator[BufferedReader]:
    """Also turns off Nagle's algorithm, as Go does, which would delay small messages by 40 ms."""
    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    with end.makefile("rb") as source:
        yield source
