"""Splits the bytes of etcd's connections into messages, so that a proxy can stop at a particular one.

Each reader yields a message's bytes with its kind. The kind is empty for everything that no fault is aimed at.
"""

from collections.abc import Iterator
from io import BufferedReader

Messages = Iterator[tuple[bytes, str]]

RAFT_KINDS = {2: "MsgProp", 3: "MsgApp", 4: "MsgAppResp", 15: "MsgReadIndex", 16: "MsgReadIndexResp"}
HTTP2_PREFACE_SIZE, HTTP2_HEADER_SIZE, HTTP2_DATA = 24, 9, 0
# The first byte of a message in the stream msgappv2.
LINK_HEARTBEAT, ENTRIES_ONLY = 0, 1


def exactly(source: BufferedReader, size: int) -> bytes:
    """Raises EOFError if the connection ends first."""
    data = source.read(size)
    if len(data) < size:
        raise EOFError
    return data


def http_head(source: BufferedReader) -> bytes:
    """Returns the first line and the headers of a request or a response."""
    head = b""
    while not head.endswith(b"\r\n\r\n"):
        if not (line := source.readline()):
            raise EOFError
        head += line
    return head


def grpc_frames(source: BufferedReader, kind: str) -> Messages:
    """Yields HTTP/2 frames. The scenarios' requests and responses each fit into one DATA frame."""
    if kind == "request":
        yield exactly(source, HTTP2_PREFACE_SIZE), ""
    while True:
        header = exactly(source, HTTP2_HEADER_SIZE)
        payload = exactly(source, int.from_bytes(header[:3], "big"))
        yield header + payload, kind if header[3] == HTTP2_DATA and payload else ""


class PeerExchange:
    """Reads the two directions of an HTTP/1 connection between members, and recognizes forwarded lease renewals."""

    def __init__(self) -> None:
        self.is_renewing = False

    def requests(self, source: BufferedReader) -> Messages:
        while data := source.read1():
            is_renewal = data.startswith(b"POST /leases ")
            self.is_renewing |= is_renewal
            yield data, "Renewal" if is_renewal else ""

    def responses(self, source: BufferedReader) -> Messages:
        while data := source.read1():
            kind, self.is_renewing = "RenewalResp" if self.is_renewing else "", False
            yield data, kind


class RaftStream:
    """Reads the chunked response in which a member sends Raft messages to a peer (rafthttp's stream.go)."""

    def __init__(self, source: BufferedReader, is_msgappv2: bool) -> None:
        self.source, self.is_msgappv2 = source, is_msgappv2
        self.unread = b""
        self.message = b""

    def take(self, size: int) -> bytes:
        """Adds the next bytes of the body to the current message, and returns them."""
        while len(self.unread) < size:
            if not (chunk_size := int(self.source.readline().strip() or b"0", 16)):
                raise EOFError
            self.unread += exactly(self.source, chunk_size + 2)[:-2]
        taken, self.unread = self.unread[:size], self.unread[size:]
        self.message += taken
        return taken

    def take_number(self) -> int:
        return int.from_bytes(self.take(8), "big")

    def take_message(self) -> str:
        """Returns the message's kind."""
        form = self.take(1)[0] if self.is_msgappv2 else None
        if form == LINK_HEARTBEAT:
            return ""
        if form == ENTRIES_ONLY:
            for _ in range(self.take_number()):
                self.take(self.take_number())
            self.take_number()  # the commit index
            return "MsgApp"
        # The type is the first field of raftpb.Message, after a tag of one byte.
        return RAFT_KINDS.get(self.take(self.take_number())[1], "")

    def __iter__(self) -> Messages:
        """Gives each message a chunk of its own."""
        head = http_head(self.source)
        yield head, ""
        if b"Transfer-Encoding: chunked" not in head:
            yield from PeerExchange().responses(self.source)
            return
        while True:
            self.message = b""
            kind = self.take_message()
            yield b"%x\r\n%b\r\n" % (len(self.message), self.message), kind
