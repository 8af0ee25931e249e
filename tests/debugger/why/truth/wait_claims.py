"""Claims about what a request, a candidate or a member waits for, and about how a member went down."""

import re

from claim import Said, event, in_both_tenses, is_about, names_in, past, seconds_in, state
from client_claims import has_arrived, is_in_a_log, waits
from fault_claims import reaches_quorum
from raft_claims import asked_entry, candidate_of, disks_with, is_replaced
from record import flag_in

# -- requests


def leaders(s: Said) -> list[str]:
    return [one for one in s.up if s.now(one).role == "leader"]


def is_uncommitted(s: Said, index: int) -> bool:
    return any(s.now(one).commit < index <= s.now(one).last for one in s.up)


def ends_wait(s: Said, action: str) -> bool:
    """Such a step at the time of the link ends the wait, unless the request's own end does."""
    return any(s.run.times[step] == s.run.times[s.at] for step in s.run.steps(f".*({action})")) or bool(s.call.error)


def is_in_flight(s: Said) -> bool:
    if "proposal" in s.match.string:
        return s.shows("network", "MsgProp") or not s.shows(f"{s.write.via} lanes", "^raft .*something to be done")
    return s.shows("network", r"c\d->n|n\d->c")


def has_waited_in_vain(s: Said) -> bool:
    began = s.steps(re.escape(s.action.split("(")[0]))[0]
    return s.actor == s.n and is_about(s.run.times[s.at] - s.run.times[began], s["time"])


def has_forwarded(s: Said) -> bool:
    """The Raft loop has taken a Ready since the proposal, and has sent its messages."""
    at = s.steps(rf"deliver c1->{s.n} .*call {s.write.number}\)")[-1]
    for phase in ("propose", "take-ready", "append"):
        at = min(s.steps(rf"run {s.n} \S+ \({phase}", at), default=s.at + 1)
    return at <= s.at


def has_lost_message(s: Said) -> bool:
    return not s.shows("network", rf"call {s.call.number}\b")


REQUESTS = [
    event("waited .* for the leader to receive it", lambda s: ends_wait(s, "MsgProp")),
    event(
        "waited .* for a quorum to write its entry to disk",
        # Nothing has ended the wait of a request that has no response.
        lambda s: ends_wait(s, "wal-sync|MsgAppResp") or (not s.call.ended and "no response yet" in s.answer.short),
    ),
    event(
        "has waited .* for a leader to confirm its read index",
        lambda s: ends_wait(s, f"run {s.call.via} (read|raft)"),
    ),
    past(
        "it waited at {n} for a leader to confirm its read index",
        lambda s: waits(s, s.call) and has_arrived(s, s.call, s.n) and flag_in(s.line, "consistency", "l") == "l",
    ),
    event(
        "(?<!it )waited .* for {n} to apply (?:its entry|the log up to its read index)",
        lambda s: ends_wait(s, f"run {s.n} "),
    ),
    past(
        "it waited at {n} for {m} to apply (?:its entry|the log up to its read index)",
        lambda s: s["m"] == s.n and waits(s, s.call) and has_arrived(s, s.call, s.n),
    ),
    state(
        "for its client to try again|c1 has {n}'s response, and waits before",
        lambda s: s.steps(rf"deliver n.->c1 .*(call {s.call.number}:|reset)|crash", s.call.step),
    ),
    past("the cluster had no leader", lambda s: not leaders(s)),
    state("it is still in flight", is_in_flight),
    state("it was lost on the way", has_lost_message),
    state("it was lost or dropped, and nothing sends it again", lambda s: not is_in_a_log(s.moved(s.run.end), s.write)),
    state("At that time,", lambda s: s.run.faults[s.at] or len(s.up) < len(s.run.names)),
    state(
        "Entry {i} is on {j} disks? and not committed: {n}, which appended it, is down",
        lambda s: not s.now().is_up and s.j in disks_with(s, s.i) | {0},
    ),
    state("(?:Entry|index) {i} is on .*but no leader has counted them", lambda s: is_uncommitted(s, s.i)),
    state("but {n} has not counted them", lambda s: s.now().commit < asked_entry(s)),
    state("Only a leader commits, and none has", lambda s: is_uncommitted(s, asked_entry(s))),
    state("{n} has committed a later leader's entry.* at that index, so this one", lambda s: is_replaced(s, asked_entry(s))),
    event("committed it before a quorum", lambda s: max(disks_with(s, asked_entry(s))) < s.quorum),
    state(
        "{n} has the log .* and nothing keeps it from catching up",
        lambda s: reaches_quorum(s, s.n) and not s.has(f"hold {s.n} apply"),
    ),
    state(
        "{n} has applied entry {i}, and has yet to hand",
        lambda s: s.now().applied >= s.i and s.shows(s.n, "lane handler.*wait-apply"),
    ),
    state(
        "{n} received entry {i} inside a snapshot", lambda s: s.now().applied >= s.i and s.steps(f"deliver n.->{s.n} snapshot")
    ),
    state("{n} has reached the read index {i}", lambda s: s.now().applied >= s.i),
    state(
        "Only the leader can serve this request, and {n} has no", lambda s: s.now().is_up and s.shows(f"{s.n} lanes", "^handler")
    ),
    state(
        "{n}'s [a-z ]+ waits until (?P<what>[^,.]+)(?:, but .*? holds it)?",
        lambda s: s.now().applied < s.now().commit
        if "entries are applied" in s["what"]
        else s.shows(f"{s.n} lanes", "wait-revoked" if "lease is revoked" in s["what"] else re.escape(s["what"])),
    ),
    state("{n} has not committed an entry of its own term", lambda s: s.log()[s.now().commit].term < s.now().term),
    state(
        "{n} stopped at step {i} while it was handling the request", lambda s: s.moved(s.i - 1).shows(f"{s.n} lanes", "^handler")
    ),
    past("While {n} waited for its read index, {m} became its leader", lambda s: s.was().lead != s.now().lead == s.m),
    state(
        "It reached the log after the error, and has taken",
        lambda s: not is_in_a_log(s.moved(s.write.ended), s.write) and is_in_a_log(s, s.write),
    ),
    state("{n} has yet to send the proposal to {m}", lambda s: s.write.via == s.n != s.m and not has_forwarded(s)),
    state("{n} forwarded the proposal to {m}, but", has_forwarded),
    state("{n} did not apply the request within {time}", has_waited_in_vain),
    state(
        "{n} had the result and its timeout at once",
        lambda s: "timed out" in s.write.error and s.write.line.split()[2] in s.store().values.values(),
    ),
    state("It has taken effect despite the error", lambda s: s.write.error),
    state("A denied write is still replicated", lambda s: is_in_a_log(s, s.write)),
    state("c1 gave up at its own deadline of {time}", lambda s: flag_in(s.line, "command-timeout") == s["time"].replace(" ", "")),
    state(
        r"A quorum \({i} of {j} voters?\) was enough", lambda s: not s.call.error and any(reaches_quorum(s, one) for one in s.up)
    ),
]

# -- elections


def was_elected(s: Said) -> Said:
    return s.moved(s.run.leaders[s.t][1])


ELECTIONS = [
    event("fires, and it asks for votes", lambda s: s.now(s.actor).role != "follower"),
    past("and {n} won the election|{m} won the next election", lambda s: (s.n or s.m, s.at) in s.run.leaders.values()),
    state("{n} has started, but has not yet learned from its log", lambda s: s.value(f"{s.n}.voters") == "[]"),
    state("No member is running", lambda s: not s.up),
    state("A leader needs {i} of {j} voters?, but", lambda s: not any(reaches_quorum(s, one) for one in s.up)),
    state("{n} (?:had not joined|was not a voter) when .* in term {t}", lambda s: s.n not in was_elected(s).voters),
    past("{n} had campaigned earlier, but had not won", lambda s: "candidate" in s.now().role),
    state("{n} did not campaign when .* in term {t}", lambda s: was_elected(s).was().role == "follower"),
    past("requires a leader: {n} had none", lambda s: s.steps("c1 .*watch") and s.now().lead == "none"),
    state("{n} had not joined by then", lambda s: s.steps(f"join {s.n}")),
    state("{n} is paused, so it can neither check its quorum", lambda s: s.has(f"freeze {s.n}") and s.now().role == "leader"),
    state("but {n} has not noticed yet", lambda s: s.now().role == "leader" and not reaches_quorum(s, s.n)),
    state("There was an election", lambda s: sum(step <= s.at for _, step in s.run.leaders.values()) > 1),
    past(
        "(?:{ns}|it) had reached a later term",
        lambda s: candidate_of(s) and s.was(s.actor).term > int(re.findall(r"term (\d+)", s.action)[0]),
    ),
    past("(?:{ns}|it) had a leader already", lambda s: candidate_of(s) and names_in(s.was(s.actor).lead)),
    state("{n} (?:has )?campaigned, but (?:so far )?no quorum voted for it", lambda s: s.now().role != "leader"),
    past(
        "The leader {n} sent no heartbeats while it waited for its disk",
        lambda s: s.now().role == "leader" and s.has(f"disk {s.n}"),
    ),
    state("{n} transferred its leadership to {m}", lambda s: s.steps(f"deliver {s.n}->{s.m} .*MsgTimeoutNow")),
    state("as c1 had requested", lambda s: s.steps("c1 .*move-leader")),
    state("{n} transferred .* because it was shutting down", lambda s: s.steps(f"stop {s.n}")),
    state(
        "{n} started without a leader, and did not hear from {m}",
        lambda s: all(s.moved(at).now().lead != s.m for at in range(s.steps(f"restart {s.n}")[-1], s.at + 1)),
    ),
]

# -- members and links

STOPS = {
    "was killed and lost its data": "wipe {}",
    "started with an empty data directory": "wipe {}",
    "was shut down": "stop {}",
    "was stopped to replace its data": "install {}",
    "exited, because its disk is full": "disk {} free",
    "exited, because a write to its disk failed": "disk {} errors",
    "exited after a fault": "(disk|failpoint) {}",
    "refused to join, because its list": "join {}",
}


def has_links(s: Said) -> bool:
    ends = [(s.n, one) for one in s.ns] or [(a, b) for a in s.run.names for b in s.run.names if a != b]
    if s["x"]:
        ends = [(s["x"], s["y"])]
    quality = f"latency {round(seconds_in(s['time']) * 1e9)}ns" if s["time"] else f"latency 0ns loss {s.i} "
    return all(s.has(f"link {a}->{b} {quality}") for a, b in ends)


MEMBERS = [
    past("{n} (?P<how>" + "|".join(STOPS) + ")", lambda s: not s.now().is_up and s.steps(STOPS[s["how"]].format(s.n))),
    state("Why did {n} (?:exit|panic)", lambda s: not s.now().is_up and not s.action.startswith("crash")),
    *in_both_tenses("{n}'s [\\w ]+ <is/was> asleep in a failpoint", lambda s: s.steps(rf"failpoint {s.n} .*sleep\([1-9]")),
    *in_both_tenses("{n}'s clock <runs/ran> at {i}% of normal speed", lambda s: s.has(f"clock {s.n} {s.i}")),
    *in_both_tenses(
        "[Tt]he links? (?:between the members|from {n} to {ns}|from {x} to {y}) <adds?|loses?/added|lost> "
        "(?:{time} of latency|{i}% of the messages)",
        has_links,
    ),
]

CLAIMS = REQUESTS + ELECTIONS + MEMBERS
