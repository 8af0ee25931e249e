"""Compares what a block printed in the console and with real etcdctl, apart from what differs between two real runs."""

import re

from players import STILL_RUNNING, Result
from sessions import UNPARSED, Session, Step

# Terms, log indexes, file sizes, hashes and generated IDs. Revisions are compared.
NUMBERS = "cluster_id|ClusterID|raft_term|RaftTerm|raftTerm|raftIndex|RaftIndex|raftAppliedIndex|RaftAppliedIndex"
NUMBERS += "|dbSize|DBSize|dbSizeInUse|DBSizeInUse|hash|Hash|ID|id|lease|Lease"
VARYING = [
    (rf'("(?:{NUMBERS})" ?: ?"?)(?!0+\b)[0-9a-f]+', r"\1#"),
    (r'("(?:leader|Leader)" ?: ?)<n\d>', r"\1#"),
    (r'("(?:ttl|TTL)" ?: ?|remaining\()(8\d\d|90\d)', r"\1#"),
    (r'"key":"[bZ]S[89][^"]*"', '"key":#'),  # base64 of a lock's or an election's key, which has its lease
    (r"\\x(6d|65)\\x2f(\\x\w\w)+", "#"),
    (r" *\b[0-9a-f]{13,16}\b", " #"),
    (r"\b\d+(\.\d+)? [kM]B\b", "# kB"),
    (r"(?<![\d.])\d+(\.\d+)?(µs|ms)|(?<![\d.(])[01]\.\d+s", "quick"),
    (r"(?<![\d.(])(4\.9\d*|5(\.\d+)?)s", "5s"),
    (r"\+-[-+]+", "+-+"),
    (r" *\| *", "|"),
    (r"(Member|from) +<", r"\1 <"),
]
# The columns of `endpoint status` and `endpoint hashkv` that vary, by the number of columns.
VARYING_COLUMNS = {10: (4, 6, 7, 8), 16: (6, 8, 10, 11, 12), 2: (1,), 3: (1,)}
NO_DEADLINE = ("txn", "user ", "role ", "lease timetolive", "lease keep-alive --once")


def without_varying_columns(line: str) -> str:
    """Masks who leads, the Raft counters and the hash in one row."""
    separator = "|" if line.startswith("|") else ", "
    cells = line.removeprefix("|").removesuffix("|").split(separator)
    if not cells[0].endswith(":2379"):
        return line
    return separator.join("#" if i in VARYING_COLUMNS.get(len(cells), ()) else cell for i, cell in enumerate(cells))


def stable_lines(text: str, command: str) -> list[str]:
    """Returns the lines of one command's output, with a mark for everything that varies."""
    for pattern, replacement in VARYING:
        text = re.sub(pattern, replacement, text)
    if re.search(r"--endpoints=\S*,", command) and not command.startswith("endpoint"):
        text = re.sub(r'("(?:member_id|MemberID)" ?: ?"?)<n\d>', r"\1#", text)
    if command.startswith("member add"):
        # The new member's random ID decides its place in the list.
        return sorted(re.split(r'[\n,"{}\[\]]', text))
    if command.startswith("endpoint health"):
        # The results come in any order.
        return sorted(re.split(r'\n(?!"[HTE][a-z]+" : (?!"(?:http|n\d)))|(?<=[\[}]),?(?=[{\]])', text))
    lines = text.splitlines()
    return list(map(without_varying_columns, lines)) if command.startswith("endpoint") else lines


def essence(block: list[Step], result: Result) -> object:
    """Returns what has to be equal on both sides."""
    command = next((step.text for step in block if step.kind in ("run", "start", "send")), "")
    if not any(step.kind in ("start", "send") for step in block):
        return stable_lines(result.out, command), stable_lines(result.err, command), result.statuses if command else []
    # Running commands print in between each other, and a keep-alive repeats itself.
    lines = stable_lines(result.out + result.err, command)
    if command.startswith("lease"):
        lines = sorted({re.sub(r'("[Rr]evision" ?: ?)\d+', r"\1#", line) for line in lines})
    return sorted(lines), sorted(set(result.statuses) - {0, STILL_RUNNING})


def is_listed(session: Session, block: list[Step], console: Result, real: Result) -> bool:
    """Returns whether this difference is one of those that docs/reference/differences.md lists for the console's etcdctl."""
    command = block[0].text
    if command.split(" --endpoints=")[0] in UNPARSED:
        return (console.out + console.err).startswith("orrery: ") and not real.out and 0 not in real.statuses
    if any(step.kind == "send" for step in block) and "transport is closing" in console.out + console.err:
        return "rpc error: code = Unavailable" in real.err and real.statuses == [1]
    if command.startswith(NO_DEADLINE) and "context deadline exceeded" in console.err:
        return real.statuses == [STILL_RUNNING] or bool(re.search("deadline exceeded|request timed out", real.err))
    if "rpc error: code = Unknown desc" in real.out + real.err and "context deadline exceeded" in console.out + console.err:
        # The member's error has won the race at the deadline, in a table too.
        unwrapped = re.sub(r"rpc error: code = Unknown desc(?: = | \|\n[| ]+= )", "", real.out + "\0" + real.err).split("\0")
        if essence(block, console) == essence(block, Result(unwrapped[0], unwrapped[1], real.statuses)):
            return True
    if command.startswith("member promote"):
        return all(re.search("no leader|context deadline exceeded|request timed out", one.err) for one in (console, real))
    if command.startswith(("member add", "member remove")):
        # Under "Limits of the simulator": a follower does not notice a cut link.
        is_cut = any(step.kind == "partition" for step in session.blocks[0])
        return is_cut and "unhealthy cluster" in real.err and "unhealthy cluster" not in console.err
    return command.startswith("alarm") and "-w fields" in command and "panic: " in real.err
