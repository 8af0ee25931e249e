"""Replaces what differs between two runs of the same server with the tokens that README.md lists."""

import json
import re
from typing import Any

from server import Server

REVISION_KEYS = {"revision", "create_revision", "mod_revision", "compact_revision", "CompactRevision"}
COUNTER_KEYS = {"raftIndex", "raftAppliedIndex", "raftTerm", "dbSize", "dbSizeInUse", "totalSize"}
ID_KEYS = {"member_id", "leader", "ID", "id", "lease", "memberID"}
TEXT_TOKENS = [
    (r"/[0-9a-f]{13,16}\b", "/<lease>"),
    (r"\blease [0-9a-f]{8,16} ", "lease <id> "),
    (r"took = \S+", "took = <D>"),
    (r"remaining\(\d+s\)", "remaining(<S>)"),
    (r'("(?:RaftTerm|RaftIndex|RaftAppliedIndex|DBSize|DBSizeInUse)" : )\d+', r"\1<N>"),
]
BEFORE_A_REVISION = r'(compacted revision |"(?:Revision|CreateRevision|ModRevision|CompactRevision)" : )'


def compact_json(value: Any) -> str:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


class Tokens:
    """The tokens of one case. In a fresh case, hashes and key counts are compared as they are."""

    def __init__(self, server: Server, is_fresh: bool, folder: str) -> None:
        self.server, self.is_fresh, self.folder = server, is_fresh, folder
        self.first_revision = server.revision()
        self.captured: dict[str, int] = {}
        self.hashes: dict[Any, str] = {}

    def revision(self, number: int) -> str | int:
        if number <= 0:
            return number
        return "R" if number == self.first_revision else f"R{number - self.first_revision:+d}"

    def identifier(self, number: int) -> str | int:
        for name, value in self.captured.items():
            if value == number:
                return f"<{name}>"
        if number in self.server.initial_members:
            return "<M>"
        return "<id>" if number else 0

    def number(self, value: int, key: str) -> str | int:
        if key == "compact_revision" and not self.is_fresh and value < self.first_revision:
            return "<before>"
        if key in REVISION_KEYS:
            return self.revision(value)
        if key == "cluster_id" and value == self.server.cluster_id:
            return "<C>"
        if key in ID_KEYS:
            return self.identifier(value)
        if key == "raft_term" and value > 0:
            return "<T>"
        if key in COUNTER_KEYS and value > 0 or key == "totalKey" and not self.is_fresh:
            return "<N>"
        return value

    def fields(self, value: dict[str, Any]) -> dict[str, Any]:
        out = {key: self.value(one, key) for key, one in value.items()}
        if value.get("ID") in self.server.initial_members and "peerURLs" in value:
            out |= {key: f"<{key}>" for key in ("name", "peerURLs", "clientURLs") if key in value}
        ttl = value.get("ttl", 0)
        if ttl > 0 and 0 <= value.get("granted-ttl", ttl) - ttl <= 3:
            out["ttl"] = "<granted..granted-3>"
        return out

    def value(self, value: Any, key: str = "") -> Any:
        if isinstance(value, dict):
            return self.fields(value)
        if isinstance(value, list):
            # etcd orders members by their random IDs, and a lease's keys by Go's map order.
            if key == "members":
                value = sorted(value, key=lambda member: member["ID"] not in self.server.initial_members)
            return [self.value(one, key) for one in (sorted(value) if key == "keys" else value)]
        if key == "hash" and not self.is_fresh:
            return self.hashes.setdefault(value, f"<H{len(self.hashes) + 1}>")
        if key == "took":
            return "<D>"
        if isinstance(value, int):
            return self.number(value, key)
        if isinstance(value, str) and key == "version":
            return "<V>"
        return self.text(value) if isinstance(value, str) and key in ("Endpoint", "endpoint", "error") else value

    def text(self, line: str) -> str:
        for index, endpoint in enumerate(self.server.endpoints, 1):
            line = line.replace(endpoint, f"<EP{index}>")
        members = [("M", member) for member in self.server.initial_members]
        for name, number in [*self.captured.items(), *members, ("C", self.server.cluster_id)]:
            line = re.sub(rf"\b(0*{number:x}|{number})\b", f"<{name}>", line)
        for pattern, token in TEXT_TOKENS:
            line = re.sub(pattern, token, line)
        line = re.sub(r"(?<=attached keys\(\[)[^\]]*", lambda keys: " ".join(sorted(keys[0].split())), line)
        line = re.sub(BEFORE_A_REVISION + r"(\d+)", lambda match: f"{match[1]}{self.revision(int(match[2]))}", line)
        return line.replace(self.folder, "<TMP>")

    def line(self, line: str) -> str:
        try:
            parsed = json.loads(line) if line.startswith(("{", "[")) else None
        except ValueError:
            parsed = None
        return self.text(line) if parsed is None else compact_json(self.value(parsed))

    def events(self, lines: list[str]) -> list[str]:
        """Returns one line for each watch event, however the server batched them, and flags violated watch guarantees."""
        out, last = [], 0
        for line in lines:
            try:
                response = json.loads(line)
            except ValueError:
                out.append(self.text(line))
                continue
            events = response.get("Events") or []
            if not events:
                response.pop("Header", None)
                out.append(compact_json(self.value(response)))
            for index, event in enumerate(events):
                revision = event["kv"]["mod_revision"]
                if index == 0 and revision == last:
                    out.append("NOT ATOMIC: revision split over two responses")
                if revision < last:
                    out.append("NOT ORDERED: revision went back")
                last = revision
                out.append(compact_json(self.value(event)))
        return out
