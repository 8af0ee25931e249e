"""Claims about roles, terms, elections and logs."""

import re

from claim import Said, event, in_both_tenses, is_about, names_in, past, seconds_in, state
from fault_claims import is_apart, is_stopped, reaches_quorum
from record import gist, members_in

# -- elections


def is_elected(s: Said) -> bool:
    return s.run.leaders.get(s.t) == (s.n, s.at)


def voters_of(s: Said) -> list[str]:
    """The winner, and the members whose votes have reached it."""
    replies = s.steps(rf"deliver n\d->{s.n} \S+ \(MsgVoteResp term {s.t}\)")
    return sorted({s.n, *(names_in(s.run.actions[step])[0] for step in replies)})


def begins_campaign(s: Said) -> bool:
    """A repeated pre-vote round changes neither role nor term, but the tick is followed by requests."""
    if s.flag("program"):
        return s.now().role == "candidate" and s.was().term < s.now().term
    if not s.action.startswith(f"run {s.n} node") or s.now().role == "follower":
        return False
    later = [one for one in s.run.actions[s.at + 1 : s.at + 40] if one.startswith(f"run {s.n} ")]
    is_repeated = s.now().role == "pre-candidate" and (is_stopped(s, s.n) or not later or "take-ready" in later[0])
    return s.was() != s.now() or is_repeated


def first_campaigns(s: Said, until: int) -> dict[str, int]:
    """The step at which each member began to campaign, if it still does just before `until`."""
    out = {}
    for name in s.run.names:
        steps = [step for step in s.run.changed_at if step < until]
        while steps and "candidate" in s.run.members(steps[-1])[name].role:
            out[name] = steps.pop()
    return out


def has_fired_first(s: Said) -> bool:
    """No member that was as much without a leader began its campaign earlier."""
    began = first_campaigns(s, s.at + 1)
    return begins_campaign(s) and s.n in began and all(step >= began[s.n] for step in began.values())


def is_timeout(s: Said) -> bool:
    """A member that campaigns has heard no leader for its whole timeout, which is random between one and two settings."""
    timeout = seconds_in(s["time"])
    return s.run.election_timeout <= timeout < 2 * s.run.election_timeout


def had_not_campaigned(s: Said) -> bool:
    return s.now().role == "follower" and s.was(s.m) != s.now(s.m) and "candidate" in s.now(s.m).role


def replaces(s: Said) -> bool:
    order = [name for _, (name, step) in sorted(s.run.leaders.items()) if step <= s.at]
    return order[-2:] == [s.m, s.n]


def has_lost_leader(s: Said) -> bool:
    has_led = any(name == s.m and step <= s.at for name, step in s.run.leaders.values())
    return s.n != s.m and has_led and (is_apart(s, s.n, s.m) or not reaches_quorum(s, s.m))


def missed_heartbeats(s: Said) -> bool:
    heard = s.steps(rf"deliver {s.n}->{s.m} .*\(Msg(Heartbeat|App) ")
    return s.n != s.m and s.run.times[s.at] - s.run.times[heard[-1] if heard else 0] >= s.run.election_timeout - 0.1


def is_behind(s: Said, name: str, other: str) -> bool:
    def last(one: str) -> tuple[int, int]:
        entry = s.log(one).get(s.now(one).last)
        return (entry.term if entry else 0, s.now(one).last)

    return last(name) < last(other)


def candidate_of(s: Said) -> str:
    return names_in(s.action)[0] if re.search(r"\(Msg(Pre)?Vote ", s.action) else ""


def steps_down(s: Said, name: str) -> bool:
    return s.was(name).role == "leader" and s.now(name).role == "follower"


def is_vacancy(s: Said) -> bool:
    """From the last step down to this election."""
    ends = [at for at in s.run.changed_at if at < s.at and any(steps_down(s.moved(at), one) for one in s.run.names)]
    return is_about(s.run.times[s.at] - s.run.times[ends[-1]], s["time"])


def has_stood(s: Said) -> bool:
    return "candidate" in s.now().role


ELECTIONS = [
    event("{n} becomes (?:the )?leader of term {t}", is_elected),
    past(
        "{n} (?:become|became) the leader of term {t}|{m} was elected in term {i}",
        lambda s: s.run.leaders.get(int(s["t"] or s["i"]), ("", 0)) == (s.n or s.m, s.at),
    ),
    event("{n} becomes the leader of term {t}, with the votes? of {ns}", lambda s: voters_of(s) == s.ns),
    event("{n} becomes leader of term {t} with {i} of {j} votes", lambda s: (len(voters_of(s)), len(s.run.names)) == (s.i, s.j)),
    event("{n} becomes the leader,", lambda s: s.now().role == "leader"),
    past(
        "{n} won(?! no )|[Tt]he new leader {m}|{o} became the leader",
        lambda s: (s.n or s.m or s["o"], s.at) in s.run.leaders.values(),
    ),
    state("Why did {n} replace {m} as the leader", replaces),
    state(
        "{n} is (?:still )?the leader(?!,? and not)(?! of term)|Why is {m} the leader",
        lambda s: s.now(s.n or s.m).role == "leader",
    ),
    state("the leader, and not {n}", lambda s: s.now().role != "leader" or sum(s.now(one).role == "leader" for one in s.up) > 1),
    state("{n} is still a stale leader of term {t}", lambda s: (s.now().role, s.now().term) == ("leader", s.t)),
    past("[Tt]he leader,? {n}|its leader is {m}", lambda s: s.now(s.n or s.m).role == "leader"),
    *in_both_tenses("{n} <knows/knew> of no leader", lambda s: s.now().is_up and not names_in(s.now().lead)),
    state(r"Why is there no leader\?", lambda s: all(s.now(one).role != "leader" for one in s.up)),
    state(
        "No leader has a quorum|no leader with a quorum",
        lambda s: not any(s.now(one).role == "leader" and reaches_quorum(s, one) for one in s.up),
    ),
    state("The cluster started without a leader", lambda s: sum(step < s.answer.step for _, step in s.run.leaders.values()) == 0),
    event(r"(?<!when ){n}'s election timeout(?: \({time}\))? fires", begins_campaign),
    past(r"{n}'s election timeout(?: \({time}\))? (?:has )?fired", begins_campaign),
    past(r"{n}'s election timeout(?: \({time}\))? fired first", has_fired_first),
    past(r"{n}'s (?:election timeout )?\({time}\)", is_timeout),
    past(r"{n}'s election timeout.* had not fired.* when {m}'s", had_not_campaigned),
    past(
        r"{n}'s election timeout \(cut short by its restart\) fire",
        lambda s: begins_campaign(s)
        and s.run.times[s.at] - s.run.times[s.steps(f"restart {s.n}")[-1]] < 2 * s.run.election_timeout,
    ),
    event("It becomes a pre-candidate", lambda s: s.now(s.actor).role == "pre-candidate"),
    event("becomes a candidate in term {t}", lambda s: (s.now(s.actor).role, s.now(s.actor).term) == ("candidate", s.t)),
    past("{n} stopped hearing from the leader {m}", has_lost_leader),
    past("The leader {n} lost its quorum", lambda s: s.now().role == "leader" and not reaches_quorum(s, s.n)),
    past("No heartbeat of the leader {n} reached {m}", missed_heartbeats),
    past("{n} was not running when", lambda s: not s.now().is_up or s.has(f"freeze {s.n}")),
    event("{n} votes for {m} in term {t}", lambda s: s.run.detail(s.at, s.n, "vote") == s.m and s.now().term == s.t),
    event(
        "{n} fsyncs its vote for (?:{m}|itself) in term {t}",
        lambda s: s.action == f"run {s.n} raft (wal-sync)"
        and s.run.detail(s.at, s.n, "vote") == (s.m or s.n)
        and s.now().term == s.t,
    ),
    event(
        "{n} grants {m}'s PreVote|{o} gives (?P<to>n\\d) no vote",
        lambda s: (candidate_of(s), s.actor) == (s.m or s["to"], s.n or s["o"]),
    ),
    past(
        "(?:{ns}|it) (?:each )?had voted for (?:{m}|itself)",
        lambda s: candidate_of(s) and all(s.run.detail(s.at, one, "vote") == (s.m or one) for one in s.ns or [s.actor]),
    ),
    past(
        "(?:{ns}|it) had a more up-to-date log",
        lambda s: candidate_of(s) and all(is_behind(s, candidate_of(s), one) for one in s.ns or [s.actor]),
    ),
    event("{n} (?:sees the higher|advances to) term {t}", lambda s: s.was().term < s.now().term == s.t),
    event("{n} steps down", lambda s: s.was().role == "leader" and s.now().role != "leader"),
    event(
        "{n} fails to win a quorum in term {t}",
        lambda s: s.run.leaders.get(s.t, ("", 0))[0] != s.n and s.t in (s.was().term, s.now().term),
    ),
    past("{n} (?:has )?campaigned", has_stood),
    past("{n} (?:has )?campaigned, but[^;]* it could not reach a quorum", lambda s: has_stood(s) and not reaches_quorum(s, s.n)),
    past(r"{m}'s election timeout \S+ \S+ fired while {n} was still waiting", had_not_campaigned),
    state(r"An election begins when {n}'s", lambda s: s.now().is_up and s.now().role != "leader"),
    past("Why did {n} stop being the leader of term {t}", lambda s: steps_down(s, s.n) and s.was().term == s.t),
    past("{n} lost its leadership of term {t}", lambda s: s.was().role == "leader" != s.now().role and s.was().term == s.t),
    past(
        "The leader {n} stepped down, because it heard from no quorum",
        lambda s: steps_down(s, s.n) and s.action.endswith("(tick)"),
    ),
    event("{n} has not heard from a quorum, and steps down", lambda s: steps_down(s, s.n) and s.action.endswith("(tick)")),
    event(
        "{n} sees term {t} in a message from {m}",
        lambda s: re.match(rf"deliver {s.m}->{s.n} .* term {s.t}\b", s.action) and steps_down(s, s.n),
    ),
    event(
        "{n}'s term rises to {t}|{m} campaigns without a leader",
        lambda s: s.was(s.n or s.m).term < s.now(s.n or s.m).term == int(s["t"] or s.now(s.m).term),
    ),
    event("Its term rises to {t}", lambda s: s.was(s.actor).term < s.now(s.actor).term == s.t),
    past("{n} raised its term to {t} in an election", lambda s: s.was().term < s.now().term == s.t),
    state("Pre-vote is off", lambda s: "v3.4" in s.run.script[0]),
    state("With pre-vote, a failed campaign", lambda s: "v3.4" not in s.run.script[0]),
    event("The cluster has no leader for {time}", is_vacancy),
    past("{m} had no heartbeat from the leader {n}", missed_heartbeats),
    past("and restarted as a follower", lambda s: s.action == "restart " + names_in(s.match.string)[0]),
    state("{n} still leads term {t}", lambda s: (s.now().role, s.now().term) == ("leader", s.t)),
    state("Why is {n} still the leader", lambda s: s.now().role == "leader"),
    state("{n} is (?:not|no longer) the leader", lambda s: s.now().role != "leader"),
    state("has not missed {n}'s for an election", lambda s: sum(s.now(one).lead == s.n for one in s.up) >= s.quorum),
    state(
        r"(?:(?:and an election )?needs|quorum \(){i} of {j}|needs (?:a quorum of )?{k} of {t}",
        lambda s: (int(s["i"] or s["k"]), int(s["j"] or s["t"])) == (s.quorum, len(s.voters)),
    ),
    state("the election timeout of {time}", lambda s: seconds_in(s["time"]) == s.run.election_timeout),
    state("raises its term, which is now {t}", lambda s: s.now(names_in(s.answer.question)[-1]).term == s.t),
    past(
        "(?:{ns}|it) had heard from the leader within",
        lambda s: candidate_of(s) and all(names_in(s.was(one).lead) for one in s.ns or [s.actor]),
    ),
    event(
        "{n} had not voted in term {t}",
        lambda s: s.actor == s.n and (s.was().term < s.t or s.run.detail(s.at - 1, s.n, "vote") == "none"),
    ),
    event("{n}, the only voter, becomes", lambda s: s.run.names == [s.n]),
]

# -- logs


def holders_of(s: Said, index: int) -> list[list[str]]:
    """For each version of the entry, the members that have it on disk, in their log or in a snapshot."""
    logs = {name: s.log(name) for name in members_in(s.run.shown(s.at, "members"))}
    terms = {log[index].term for log in logs.values() if index in log}

    def has(name: str, term: int) -> bool:
        if index not in logs[name]:
            return min(logs[name], default=s.now(name).last + 1) > index
        return logs[name][index].term == term and (not s.now(name).is_up or s.run.durable(s.at, name) >= index)

    return [[name for name in logs if has(name, term)] for term in terms]


def disks_with(s: Said, index: int) -> set[int]:
    return {len(names) for names in holders_of(s, index)}


def is_on_disks(s: Said, index: int) -> bool:
    """An entry that was overwritten everywhere is on no disk."""
    counts = disks_with(s, index) or {0}
    return s.j == len(s.voters) and (s.i in counts or (s.i == 0 and len(terms_ever_at(s, index)) > len(counts)))


def is_confirmed(s: Said) -> bool:
    """The leader knows of that many copies, and they exist."""
    known = sum(int(s.value(f"{s.actor}.match({one})")) >= s.entries[-1] for one in s.voters if one in s.run.names)
    return s.j == len(s.voters) and s.i == min(known, max(disks_with(s, s.entries[-1])))


def commits(s: Said, name: str, entries: range) -> bool:
    return s.was(name).commit < entries[0] and entries[-1] <= s.now(name).commit


def asked_entry(s: Said) -> int:
    return int(s.asked(r"[Ee]ntry (\d+)"))


def says_entry(s: Said, name: str, index: int, text: str) -> bool:
    entry = s.log(name).get(index)
    if entry and text.startswith("no-op"):
        return entry.text.startswith("empty") and text == f"no-op of term {entry.term}"
    if entry and text.startswith("member add"):
        return entry.text.startswith("add") and entry.text.endswith(text.split()[2])
    return entry is not None and gist(text)[: len(gist(entry.text))] == gist(entry.text)


def later_leaders_have(s: Said) -> bool:
    index = s.now(s.actor).commit
    term = s.log(s.actor)[index].term
    later = [s.run.log(step, name) for name, step in s.run.leaders.values() if step > s.at]
    return all(log[index].term == term if index in log else min(log) > index for log in later)


def sends_entries(s: Said) -> bool:
    return (
        s.action.startswith(f"run {s.n} raft") and s.now().role == "leader" and s.now().last >= s.entries[-1] and s.n not in s.ns
    )


def fsyncs_entries(s: Said) -> bool:
    before, after = (s.run.durable(at, s.n) for at in (s.at - 1, s.at))
    are_new = before < s.entries[0] or len(terms_ever_at(s, s.entries[0])) > 1
    return s.action == f"run {s.n} raft (wal-sync)" and after == s.entries[-1] and are_new


def appends(s: Said) -> bool:
    before = s.run.log(s.at - 1, s.n)
    is_new = all(index not in before or before[index].term != s.log()[index].term for index in s.entries)
    return s.actor == s.n and s.now().last == s.entries[-1] and is_new


def terms_ever_at(s: Said, index: int) -> set[int]:
    tables = [(step, s.run.members(step)) for step in s.run.changed_at if step <= s.at]
    logs = [s.run.log(step, name) for step, table in tables for name, one in table.items() if one.last >= index > one.commit]
    return {log[index].term for log in logs if index in log}


def is_replaced(s: Said, index: int) -> bool:
    return s.now().commit >= index and (index not in s.log() or min(terms_ever_at(s, index)) < s.log()[index].term)


LOGS = [
    event("Committed: {e}", lambda s: s.now(s.actor).role == "leader" and commits(s, s.actor, s.entries)),
    event('Committed: entry {i}, "{q}"', lambda s: says_entry(s, s.actor, s.i, s["q"])),
    event(
        "A quorum has acknowledged {e}",
        lambda s: commits(s, s.actor, s.entries) and max(disks_with(s, s.entries[-1])) >= s.quorum,
    ),
    event("A future leader needs a vote from that quorum", later_leaders_have),
    state("{e} (?:is|are) on {i} of {j} disks", lambda s: is_on_disks(s, s.entries[-1])),
    event("{e} (?:is|are) confirmed on {i} of {j} disks", is_confirmed),
    state("It is on at least {i} of {j} disks", lambda s: s.i <= max(disks_with(s, asked_entry(s)))),
    state("It is on {i} of {j} disks", lambda s: is_on_disks(s, asked_entry(s))),
    state("on {i} of {j} disks, a quorum", lambda s: s.i >= s.quorum),
    state("on {i} of {j} disks and needs a quorum of {k}", lambda s: s.i < s.k == s.quorum),
    event("committing {e}", lambda s: commits(s, s.actor, s.entries)),
    state(
        r"Why is entry {i} committed|Entry {j} is committed",
        lambda s: any(s.now(one).commit >= int(s["i"] or s["j"]) for one in s.up),
    ),
    state(
        "It was committed before this run began", lambda s: any(one.commit >= asked_entry(s) for one in s.run.members(0).values())
    ),
    state(r"Why is entry {i} on {n} \({q}\) not committed", lambda s: s.now().commit < s.i and says_entry(s, s.n, s.i, s["q"])),
    state("Why has {n} not committed entry {i}", lambda s: s.now().commit < s.i),
    state("Why has {n} not applied entry {i}", lambda s: s.now().applied < s.i),
    state("Why does {n} not have entry {i}", lambda s: s.now().last < s.i),
    state("{n}'s commitIndex is still {i}", lambda s: s.now().commit == s.i),
    state(
        "and none has the entry",
        lambda s: not any(s.now(one).role == "leader" and s.now(one).last >= asked_entry(s) for one in s.up),
    ),
    event(
        '{n} appends "{q}" to its log as {e}',
        lambda s: s.now().role == "leader" and appends(s) and says_entry(s, s.n, s.entries[0], s["q"]),
    ),
    event("{n} (?:accepts AppendEntries and )?appends {e}", appends),
    event("{n} fsyncs {e} to its WAL", fsyncs_entries),
    event("{n} sends AppendEntries with {e} to (?:{ns}|{i} members)", sends_entries),
    event("{n} sends {e} to {ns} in AppendEntries", sends_entries),
    event("The leader sent {e}", lambda s: re.search(rf"MsgApp .*entries \d+\.\.{s.entries[-1]} ", s.action)),
    event("{n} learns that {e} (?:is|are) committed", lambda s: commits(s, s.n, s.entries)),
    event(
        "{n} receives an acknowledgment and raises {m}'s matchIndex to {i}",
        lambda s: re.match(rf"deliver {s.m}->{s.n} .*MsgAppResp.* index {s.i}\)", s.action),
    ),
    event("{n} advances its applied index to entry {i}", lambda s: s.was().applied < s.now().applied == s.i),
    event(
        "{n} (?:starts to apply|applies|fails to apply) entry {i}",
        lambda s: s.action.startswith(f"run {s.n} apply") and s.was().applied + 1 == s.i,
    ),
    past(
        "{n} applied entry {i}",
        lambda s: s.now().applied >= s.i and says_entry(s, s.n, s.i, s.call.line),
    ),
    state('The entry "{q}" is committed, and {n} has reached it', lambda s: says_entry(s, s.n, s.now().applied + 1, s["q"])),
    state("{n} has applied the log (?:only )?up to index {i}", lambda s: s.now().applied == s.i),
    state("up to index {i}, and {n} up to {j}", lambda s: s.i < s.now().applied == s.j),
    state(
        "{n} has the log up to {i}, committed up to {j} and applied up to {k}",
        lambda s: (s.now().last, s.now().commit, s.now().applied) == (s.i, s.j, s.k),
    ),
    state(
        "Why is {n} behind|{m} is behind the cluster",
        lambda s: any(s.now(one).applied > s.now(s.n or s.m).applied for one in s.up),
    ),
    state("{n} has applied {i} log records? since it was created", lambda s: s.now().applied == s.i),
    state("{n} has applied entry {i} \\(the read index\\)", lambda s: s.now().applied >= s.i),
    past(
        "{n} served the read once it had applied the log up to the read index {i}",
        lambda s: s.action.endswith("(serve)")
        and s.actor == s.n == s.call.via
        and s.at >= s.call.step
        and s.now().applied >= s.i,
    ),
    state("Entry {i} lost its place in the log: {n} has committed", lambda s: is_replaced(s, s.i)),
    state(r'Entry {i} holds "?(?!c1)(?P<what>[^"]+?)"?\.$', lambda s: any(says_entry(s, one, s.i, s["what"]) for one in s.up)),
    state('Entry {i} holds c1\'s "{q}"', lambda s: any(says_entry(s, one, s.i, s["q"]) for one in s.up)),
    event(
        "The leader {n} committed it|so the leader {m} committed it",
        lambda s: s.now(s.n or s.m).role == "leader" and commits(s, s.n or s.m, range(asked_entry(s), asked_entry(s) + 1)),
    ),
    event("it was on {ns} then", lambda s: s.at == s.answer.step and s.ns in holders_of(s, asked_entry(s))),
    state("is from term {t}", lambda s: s.t in terms_ever_at(s, asked_entry(s))),
    state(
        "(?:{n} commits it only through an|{m} committed it with a later) entry of its own term {t}",
        lambda s: s.now(s.n or s.m).term == s.t,
    ),
    state("The entry that {n} appended at index {k} is on {i} of {j} disks", lambda s: is_on_disks(s, s.k)),
    past(
        '{n} appended (?:c\\d\'s )?"{q}" as entry {i}',
        lambda s: s.now().role == "leader" and s.now().last == s.i and says_entry(s, s.n, s.i, s["q"]),
    ),
    past(
        r'"{q}" \(entry {i}, term {t}\)(?: overwritten)?',
        lambda s: any(
            s.now(one).last >= s.i > s.now(one).commit and says_entry(s, one, s.i, s["q"]) and s.log(one)[s.i].term == s.t
            for one in s.up
        ),
    ),
    event(
        "{n} truncates {e}",
        lambda s: s.actor == s.n and all(s.log().get(one) != s.run.log(s.at - 1, s.n)[one] for one in s.entries),
    ),
    state("{n} must apply the log up to the read index {i}, and is at {j}", lambda s: s.now().applied == s.j < s.i),
    past("{n} was behind(?: the cluster)?", lambda s: any(s.now(one).applied > s.now().applied for one in s.up)),
    state("^It is committed", lambda s: any(s.now(one).commit >= asked_entry(s) for one in s.up)),
    state(r"`{n}\.commit > {i}` (?:is )?false", lambda s: s.now().commit <= s.i),
    state(r"{n}\.commit is {i}", lambda s: s.now().commit == s.i),
    event("The leader includes its commitIndex", lambda s: re.search(r"\(Msg(App|Heartbeat) ", s.action)),
]

CLAIMS = ELECTIONS + LOGS
