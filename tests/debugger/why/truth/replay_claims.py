"""Claims about remedies, and about how a run ends without a fault or with a remedy."""

import bisect
import re
from dataclasses import replace

from auth_claims import caller, grants, may
from claim import NoSubject, Said, is_about, replayed, seconds_in, state
from client_claims import asked_watch, ttl_of
from history_claims import watch
from record import Member, flag_in, gist
from refusal_claims import learners, quota
from replay import Moment, Replay

# -- the recorded settings


def is_flag(s: Said, name: str, default: int) -> bool:
    return int(s.flag(name, str(default))) == s.i


def was_requested(s: Said) -> bool:
    return bool(s.steps(rf"c\d .*(lease grant {s.i}\b|--ttl={s.i}\b)")) or is_granted(s)


def is_granted(s: Said) -> bool:
    return any(ttl_of(s.moved(step), lease) == s.i for lease, step in s.run.granted.items())


def lacks_permission(s: Said) -> bool:
    if not s.line.startswith(("put", "del", "get")) or "--lease" in s.line or "--prev-kv" in s.line:
        raise NoSubject  # the sentence does not say which of the keys it means
    verb, *keys = s.line.split(" --")[0].split()
    return not all(may(s, caller(s), "read" if verb == "get" else "write", key) for key in keys[: 1 if verb == "put" else 2])


SETTINGS = [
    state("The election timeout is {time}", lambda s: seconds_in(s["time"]) == s.run.election_timeout),
    state("The watch stays open, because it does not require", lambda s: "--require-leader=false" in watch(s).line),
    state(
        "No progress notification moved the watch past",
        lambda s: int(s.value(f"{asked_watch(s)}.progress_revision")) < s.store(s.furthest).compacted,
    ),
    state("The watch does not ask for previous values", lambda s: "--prev-kv" not in watch(s).line),
    state("The read is {x}, so it", lambda s: s.line.startswith("get") and flag_in(s.line, "consistency", "l") == s["x"][0]),
    state("The lease was requested with a TTL of {i} s", was_requested),
    state("The holder's lease has a TTL of {i} s", is_granted),
    state("The token TTL is {i} s", lambda s: is_flag(s, "auth-token-ttl", 300)),
    state("Automatic compaction keeps {i} s of history", lambda s: s.flag("auto-compaction-retention") == f"{s.i}s"),
    state("The retention of automatic compaction, in revisions, is {i}", lambda s: is_flag(s, "auto-compaction-retention", 0)),
    state("The quota is {i} bytes", lambda s: quota(s) == s.i),
    state("The number of entries kept after a snapshot is {i}", lambda s: is_flag(s, "snapshot-catchup-entries", 5000)),
    state("A request may have {i} bytes", lambda s: is_flag(s, "max-request-bytes", 1_572_864)),
    state("The limit on a transaction's operations is {i}", lambda s: is_flag(s, "max-txn-ops", 128)),
    state("The limit on learners is {i}", lambda s: is_flag(s, "max-learners", 1)),
    state("The cluster has as many learners as it allows", lambda s: len(learners(s)) == int(s.flag("max-learners", "1"))),
    state("A member that is not running still counts as a voter", lambda s: set(s.voters) - set(s.up)),
    state("The grant names a single key", lambda s: any(not end for _, _, end in grants(s, caller(s)))),
    state("No role of the user has that permission", lacks_permission),
    state("The client does not retry after the error", lambda s: s.call.error),
    state(
        r"etcd (?P<x>3\.\d)\S* has no flag for it(?:; (?P<y>3\.\d)\S* added one)?",
        lambda s: s.flag("as").startswith("v" + s["x"]) and s["x"] <= (s["y"] or "4"),
    ),
]

# -- the changed run


def outcomes(s: Said) -> list[str]:
    """Of the calls that are like the one in the sentence, or else in the question. A remedy may change its flags."""
    wanted = gist(s["q"].removesuffix("...") or s.call.line)
    calls = re.findall(r"^c\d call +\d+ (.*?): (.*) by n\d$", s.there.output("show clients"), re.MULTILINE)
    count = 1 if wanted[0] in ("revoke", "renew", "timetolive") else len(wanted)  # a lease may have another ID
    return [outcome for line, outcome in calls if gist(line)[:count] == wanted[:count]]


def durations(s: Said) -> list[float]:
    """Of c1's answered calls, from the history of the branch."""
    history = s.there.output("history 1000000")
    sent = re.findall(r"([\d.]+)s  c1 (.*)", history)
    starts = [float(time) for time, line in sent if gist(line)[0] == gist(s["q"] or s.call.line)[0]]
    return [float(end) - start for end in re.findall(r"([\d.]+)s  (?:deliver n.->|timeout )c1 ", history) for start in starts]


def member(s: Said) -> Member:
    return s.there.members()[s.n]


def leaders(s: Said) -> dict[str, int]:
    return {name: one.term for name, one in s.there.members().items() if one.role == "leader"}


def goes_down(s: Said) -> bool:
    """It may have restarted by the time of the question."""
    return not member(s).is_up or bool(re.search(f"s  (crash|stop) {s.n}", s.there.output("history 1000000")))


def stays(s: Said) -> bool:
    """It was elected before the question's time."""
    return s.n in leaders(s) and leaders(s)[s.n] == int(s["t"] or leaders(s)[s.n]) <= max(s.run.leaders)


def has_value(s: Said) -> bool:
    """The next write may have replaced it between two moments."""
    named = re.search(r" on (n\d)\?", s.answer.question)
    name = named[1] if named else s.there.furthest()
    if not s.there.members()[name].is_up:
        return False
    first = max(s.now(name).revision + 1, int(s.there.value(f"{name}.compacted")))
    revisions = [f"@{one}" for one in range(first, s.there.members()[name].revision)]
    return any(s.there.value(f'{name}.value("{s["key"]}"){at}') == s["value"] for at in ["", *revisions])


def reads(s: Said) -> bool:
    """A revision in the past is read from the client's response."""
    key = s["key"] or s["other_key"]
    told = (one.value(f'c1.told("{key}")') for one in when_answered(s) or [s.there])
    return "answered" in outcomes(s) and ("--rev" in s.line or s["value"] in told)


def has_event(s: Said) -> bool:
    name, value = asked_watch(s), re.search(r"\bv\d+", s.answer.question)
    values = s.there.value(f"{name}.values")
    return value[0] in re.findall(r"v\d+", values) if value else int(s.there.value(f"events({name})")) > 0


def is_canceled(s: Said) -> bool:
    return f"watch {s['w'] or asked_watch(s)}: canceled" in s.there.output("show clients")


def when_answered(s: Said) -> list[Moment]:
    """A response tells of its own time, and not of the question's."""
    steps = range(s.there.replay.fork, s.there.at + 1)

    def answers(at: int) -> int:
        return outcomes(replace(s, moment=Moment(s.there.replay, at))).count("answered")

    counts = range(answers(steps[0]) + 1, answers(steps[-1]) + 1)
    return [Moment(s.there.replay, steps[bisect.bisect_left(steps, count, key=answers)]) for count in counts]


def has_lease(s: Said) -> bool:
    lease = s.run.leases[s.asked(r"\b(L\d)\b")]
    if s.run.granted[lease] > s.there.replay.fork and "lease-ttl" not in s.there.replay.branch:
        raise NoSubject  # it may have another ID there
    then = (when_answered(s) or [s.there])[-1] if "lease time to live" in s.answer.question else s.there
    return lease in then.value(f"{then.furthest()}.leases")


def has_entry(s: Said) -> bool:
    text = s.asked(r'(?:\(|was ")(.*?)(?:\) not committed|" \(entry)')
    rows = re.findall(r"^ *\d+ term \d+ +(?:applied|committed) +(.*)$", s.there.output(f"show {s.there.furthest()} log"), re.M)
    if gist(text)[0] != "put" or s.flag("snapshot-count"):
        raise NoSubject  # only a put is unique, and a snapshot drops it from the log
    return any(gist(one) == gist(text) for one in rows)


def believers(s: Said) -> int:
    names = re.findall(r"program (\w+)", s.answer.question)
    return sum(s.there.value(f"holds({name})") == "true" for name in names)


def is_behind(s: Said) -> bool:
    return member(s).applied < s.there.members()[s.there.furthest()].applied


def snapshots(s: Said) -> int:
    """How many more than in the recorded run."""
    pattern = rf"deliver n.->{s.n} snapshot\S* .*(?i:snap)"
    return len(re.findall(pattern, s.there.output("history 1000000"))) - len(s.steps(pattern))


def leads_differently(s: Said) -> bool:
    """The command's step is the one by which an attempt from an earlier fault had another leader, or another term."""
    step = s.there.replay.fork
    here = {name: one.term for name, one in s.run.members(step).items() if one.role == "leader"}
    for first in s.moved(step).steps("crash|stop|cut|hold|freeze|disk|link|clock") + [
        at + 1 for _, at in s.run.leaders.values() if at < step
    ]:
        replay = Replay(s.run, re.sub(r"\d+", str(first), s.there.replay.command, count=1), step)
        fault = re.escape(s.run.actions[step + 1])
        same = re.findall(rf"(\d+) +[\d.]+s  {fault}", Moment(replay, replay.tip).output("history 1000000"))
        before = Moment(replay, int(same[len(s.moved(step).steps(fault))]) - 1)
        if leaders(replace(s, moment=before)) != here:
            return True
    return False


def is_answered_anyway(s: Said) -> bool:
    if "still waiting" not in s.answer.question:
        raise NoSubject
    if s.call.ended and not s.call.error:
        return True  # perhaps after a repair, which a new branch would lack
    moments = Replay(s.run, "branch", s.at).moments()
    return any(re.search(rf"c1 call +{s.call.number} .*: answered", one.output("show clients")) for one in moments)


def at_end(s: Said) -> Moment:
    """A side effect is about the whole run."""
    return Moment(s.there.replay, max(s.there.at, s.there.replay.tip))


def has_fewer(s: Said, count: str) -> bool:
    return int(at_end(s).value(count)) < int(s.moved(s.run.end).value(count))


def is_token_accepted(s: Said) -> bool:
    number = s.call.number - 1  # the command that was left out was an earlier call
    history = s.there.output("history 1000000")
    return f"(answer to call {number})" in history and not re.search(rf"answer to call {number}: .*token", history)


def count_worse(s: Said) -> int:
    """An upper bound: the calls that succeeded after the fork, the watches and the programs. Three of them are named."""
    lasting = re.findall(r"^c\d (?:watch|program)", s.run.shown(s.run.end, "clients"), re.MULTILINE)
    return len(lasting) + sum(one.ended > s.there.replay.fork and not one.error for one in s.run.calls) - 3


CALL = r"(?:(?:^T| t)he (?!compare)[a-z -]+|^`{q}`)"
REPLAYS = [
    replayed("With it, the leadership differs", leads_differently),
    replayed("A moment later, the run ends the same way", is_answered_anyway),
    replayed(
        "`get {key} .*, which is stale", lambda s: at_end(s).value(f'c1.told("{s["key"]}") != value("{s["key"]}")') == "true"
    ),
    replayed(
        "Program `{role}` waits for the lock", lambda s: at_end(s).value(f"holds({s['role']})") == "false"
    ),
    replayed("Watch `{w}` misses the change of", lambda s: has_fewer(s, f"events({s['w']})")),
    replayed("he token is accepted", is_token_accepted),
    replayed("{i} other results? (?:is|are) worse too", lambda s: count_worse(s) >= s.i),
    replayed(CALL + " succeeds", lambda s: "answered" in outcomes(s)),
    replayed(CALL + " (?:still waits|gets no response)", lambda s: "waits" in outcomes(s)),
    replayed(CALL + r" fails(?:: | \()(?P<x>[^.)]+)", lambda s: any(s["x"] in one for one in outcomes(s))),
    replayed(CALL + " takes {time}(?: instead of)?", lambda s: any(is_about(one, s["time"]) for one in durations(s))),
    replayed("he get (?:answers:|returns) (?:{key} = {value}|there is no {other_key})", reads),
    replayed("(?<!answers:)(?<!returns) {key} (?:= {value}|is absent)", has_value),
    replayed(r"he event (?:arrives\.|has its previous value)", has_event),
    replayed("he event (?:still )?does not arrive", lambda s: not has_event(s)),
    replayed(
        "no event has arrived twice", lambda s: not re.search(r"\b(\d+)\b.*\b\1\b", s.there.value(f"{asked_watch(s)}.revisions"))
    ),
    replayed("(?:he watch|Watch `{w}`) is canceled", is_canceled),
    replayed("he watch stays open|does not cancel the watch", lambda s: not is_canceled(s)),
    replayed("he lease (?:lives on|lives until its client renews it|exists|still exists(?:, and its TTL ends)?)", has_lease),
    replayed("he lease (?:ends|still ends|has ended|is gone)", lambda s: not has_lease(s)),
    replayed("{p} gets its turn after", lambda s: believers(s) == 1),
    replayed("{p} still waits", lambda s: believers(s) == 0),
    replayed("hey do not both hold the lock", lambda s: believers(s) < 2),
    replayed("oth believe that they hold the lock", lambda s: believers(s) == 2),
    replayed("he entry is (?P<x>not )?committed", lambda s: has_entry(s) != bool(s["x"])),
    replayed("{n} keeps running", lambda s: member(s).is_up),
    replayed(r"{n} is down\.", lambda s: not member(s).is_up),
    replayed("{n} is down, so the cluster still needs", goes_down),
    replayed("{n} keeps up", lambda s: not is_behind(s)),
    replayed("{n} needs no snapshot", lambda s: snapshots(s) < 0),
    replayed("{n} needs a snapshot", lambda s: snapshots(s) >= 0),
    replayed(
        "he compaction finishes",
        lambda s: "until a compaction is scheduled" in s.there.output("show " + s.asked(r"\b(n\d)") + " lanes"),
    ),
    replayed("{n} stays the leader(?:, in term {t})?", stays),
    replayed("{n} (?:is the leader|keeps its quorum|leads without a quorum)", lambda s: s.n in leaders(s)),
    replayed("{n} (?:steps down|is not the leader)", lambda s: s.n not in leaders(s)),
    replayed("here is no leader", lambda s: not leaders(s) or s.run.faults[s.at]),
    replayed(
        "he cluster still loses its leader|here is an election",
        lambda s: list(leaders(s).values()) != [min(s.run.leaders)],
    ),
    replayed(r"`{n}\.commit > {i}` is true", lambda s: member(s).commit > s.i),
]

CLAIMS = SETTINGS + REPLAYS
