"""Claims about the narration of a step and its direct cause, which Why? quotes. Other files have those that it also says."""

import re
from collections.abc import Callable

from claim import Claim, NoSubject, Said, event, is_about, seconds_in
from client_claims import applies_revocation
from fault_claims import is_cut
from raft_claims import candidate_of, disks_with, is_behind, voters_of
from record import Call, flag_in, gist
from refusal_claims import has_alarm, learners


def step(phrase: str, action: str, also: Callable[[Said], object] = bool) -> Claim:
    """The step's action must begin with the pattern, in which <n> is the phrase's {n}, or any word if that is absent."""

    def holds(s: Said) -> object:
        return re.match(re.sub(r"<(\w)>", lambda name: re.escape(s[str(name[1])]) or r"\w+", action), s.action) and also(s)

    return event(phrase, holds)


def before(s: Said) -> Said:
    return s.moved(s.at - 1)


def ends(s: Said) -> list[str]:
    return re.findall(r"\b[nc]\d+", s.action)[:2]


# -- faults

FAULTS = [
    step('At {n}, .* prefers the Go select case "{role}"', "select <n> ", lambda s: s["role"] in s.action),
    event("The member exited because of an injected", lambda s: s.actor not in s.up and s.steps(f"(disk|failpoint) {s.actor}")),
    step("This fault was injected", "disk|drop|duplicate|delay|clock|flip|truncate|wipe|wallclock|failpoint|link"),
    step("The injected fault was removed", "disk", lambda s: not s.has(f"disk {s.actor}")),
    step("The links between the two sides were cut", "cut", lambda s: is_cut(s, *reversed(ends(s)))),
    step("Messages still pass the other way", "cut", lambda s: not is_cut(s, *reversed(ends(s)))),
    step("The cut stops no process", "cut", lambda s: s.up == before(s).up),
    step("The last cut link was healed|no partition remains", "mend", lambda s: not s.has("cut")),
    step("The link was healed(?P<x> in this direction only)?", "mend", lambda s: bool(s["x"]) == is_cut(s, *reversed(ends(s)))),
    step("You paused delivery on this link", r"hold \w+->"),
    step("You released the messages that were held", r"release \w+->"),
    step("You paused this lane .a simulated|{n}'s .* is paused until it is released", "hold <n> "),
    step("You released this lane .a simulated", "release n. "),
    step("The other lanes of {n} keep running", "hold <n> ", lambda s: s.now().is_up and not s.has(f"freeze {s.n}")),
    step("The process was sent SIGSTOP", "freeze"),
    step("The process was sent SIGCONT", "thaw"),
    step("The process was sent SIGTERM|{n} begins to shut down", "stop <n>"),
    step("{n} closes its files and exits", "run <n>|stop <n>", lambda s: s.was().is_up and not s.now().is_up),
    event("^{n} (?:panics|stops|fails to start):|was removed from the cluster and shuts down", lambda s: s.actor not in s.up),
    step("The member was restarted, so it has only", "restart"),
    step("{n} restarts with --force-new-cluster", "restart <n> .*force"),
    step("{n} joins with an empty data directory", "join <n>", lambda s: s.now().last == 0),
    step("{n} is down, and its disk is replaced", "install <n>"),
    step("{n} is down, and its data directory is erased", "wipe <n>"),
    step("A bit flips at byte {i} of {n}'s", r"flip <n> .*\b<i>\b"),
    step("{n}'s clock runs at {i} percent of normal", "clock <n> <i>$"),
    step("{n}'s clock stops", "clock <n> 0$"),
    step("The network drops {x}'s .* to {y}", "drop <x>-><y>"),
    step("The link from {x} to {y} is healthy again", "link <x>-><y> latency 0ns loss 0"),
    step("{n}'s failpoint {x} is off", "failpoint <n> <x> off"),
    step("{n} (?:crashes and loses|had not fsynced) {e}", "crash <n>", lambda s: s.run.durable(s.at - 1, s.n) < s.entries[0]),
    step("^{ns} still ha(?:s|ve) (?:it|them)", "crash", lambda s: all(s.now(one).last >= s.was(s.actor).last for one in s.ns)),
    step("The clock advances by {time}", "wait", lambda s: is_about(s.run.times[s.at] - s.run.times[s.at - 1], s["time"])),
    step("No timer or message was due during", "wait"),
    step("{n} is down, so {x}'s message is lost|{m}'s process is not running", "deliver <x>-><n>", lambda s: s.actor not in s.up),
]

# -- Raft


def silence(s: Said) -> float:
    """Since the member last heard from the leader that it followed."""
    heard = (s.moved(at) for at in reversed(s.steps(rf"deliver n.->{s.actor} .*\(Msg(Heartbeat|App) ")))
    return s.run.times[s.at] - next((s.run.times[one.at] for one in heard if one.now(s.actor).lead == ends(one)[0]), 0)


def has_timed_out(s: Said) -> bool:
    if s.steps("clock"):
        raise NoSubject
    return silence(s) >= s.run.election_timeout - 0.2  # the first tick may come at once, and so may one after a pause


def has_pre_votes(s: Said) -> bool:
    granted = s.steps(rf"deliver n.->{s.actor} \S+ \(MsgPreVoteResp term {s.now(s.actor).term}\)")
    return len({ends(s.moved(at))[0] for at in granted}) + 1 >= s.quorum


def has_higher_term(s: Said) -> bool:
    return s.was(s.actor).term < s.now(s.actor).term and f"term {s.now(s.actor).term}" in s.action


def is_overwritten(s: Said) -> bool:
    return any(one.term != s.log(s.actor).get(index, one).term for index, one in before(s).log(s.actor).items())


def is_lost(s: Said) -> bool:
    index = s.entries[0]
    kept = [s.log(one)[index].term for one in s.run.names if index in s.log(one)]
    return before(s).log(s.actor)[index].term == s.t and s.t not in kept


def is_unacknowledged(s: Said) -> bool:
    kept = {gist(one.text) for one in s.log(s.actor).values()}
    lost = {gist(one.text) for index, one in before(s).log(s.actor).items() if index > s.was(s.actor).commit} - kept
    return not any(gist(one.line) in lost for one in s.done("put"))


VOTE = r"deliver <m>-><n> .*\(Msg(Pre)?Vote "
APPEND = r"deliver <m>-><n> .*\(MsgApp "
RAFT = [
    event(
        "{n} sees the higher term {t} and steps down to follower",
        lambda s: (s.was().role, s.now().role) == ("leader", "follower"),
    ),
    step(
        "{n}'s clock ticks toward its (?P<x>election|next)",
        "run <n> node",
        lambda s: (s.now().role == "leader") == (s["x"] == "next"),
    ),
    step("{n} sends ReadIndex to the leader, {m}", "run <n> read", lambda s: s.now().lead == s.m),
    event("Committed without a quorum: {e}", lambda s: max(disks_with(s, s.entries[-1])) < s.quorum),
    event(r"^Lost: .* \({e}, terms? {t}", is_lost),
    event("No client had received an OK", is_unacknowledged),
    step("{n}'s Raft loop takes the next Ready", r"run <n> raft \(take-ready"),
    step("The member received no heartbeat from a leader|No heartbeat reached {n} within", "run <n> node", has_timed_out),
    step("There is no leader, and {n} needs no vote|The member is the only voter", "run <n>", lambda s: s.voters == [s.actor]),
    event("A quorum granted the PreVote, so|{n} wins the PreVote", has_pre_votes),
    step("{n} receives TimeoutNow|The leader is transferring leadership to {m}", "deliver .*-><n> .*MsgTimeoutNow"),
    step("{n} loses the PreVote and becomes|Too many members rejected the PreVote", r"deliver .*-><n> .*MsgPreVoteResp.*reject"),
    event("A quorum voted for {n} in term {t}", lambda s: len(voters_of(s)) >= s.quorum),
    event("No message with the higher term has reached {n}", lambda s: s.now().term < s.now(s.actor).term),
    event("^{i} of {j} is a quorum", lambda s: s.quorum <= s.i <= s.j == len(s.voters)),
    event("so no other candidate can win term {t}", lambda s: s.run.leaders[s.t][0] == s.actor),
    event("Too few members voted for this candidate in term {t}", lambda s: s.run.leaders.get(s.t, ("", 0))[0] != s.actor),
    event(
        "Split vote: no candidate gets .* term {t}|The votes of term {i} are divided",
        lambda s: int(s["t"] or s["i"]) not in s.run.leaders,
    ),
    step("A message carried (?:a higher term, and|term {t}, which is higher)", "deliver .* term <t>", has_higher_term),
    step(
        "replied within one election timeout|it has not heard from a quorum",
        "run n. node",
        lambda s: s.was(s.actor).role == "leader",
    ),
    step("{m}'s log is at least as up to date as {n}'s", VOTE, lambda s: not is_behind(s, s.m, s.n)),
    step("{n} rejects {m}'s vote request: its own log is more", VOTE, lambda s: is_behind(s, s.m, s.n)),
    step("{m}'s last entry has a lower term than {n}'s", VOTE, lambda s: is_behind(s, s.m, s.n)),
    step("{m}'s log has {i} entries, and {n}'s has {j}", VOTE, lambda s: (s.now(s.m).last, s.now().last) == (s.i, s.j)),
    step("{n} rejects {m}'s vote request: it voted for", VOTE, lambda s: s.run.detail(s.at, s.n, "vote") not in ("none", s.m)),
    step("{n} ignores {m}'s vote request", VOTE, lambda s: s.was() == s.now() and candidate_of(s)),
    step("{n} has {i} of the {j} (?:pre-)?votes it needs", "(deliver .*->|run )<n> ", lambda s: s.i < s.j == s.quorum),
    step("{n} receives a heartbeat from {m} and", r"deliver <m>-><n> .*\(MsgHeartbeat ", lambda s: s.now().lead == s.m),
    step("{n} learns that {m} is reachable", "deliver <m>-><n> "),
    step("{n} rejects {m}'s AppendEntries: it lacks entry {i}", APPEND, lambda s: s.now().last < s.i),
    step("so {n} needs entry {i} before it can append", APPEND, lambda s: s.now().last < s.i),
    step("{n} rejects {m}'s AppendEntries: its entry {i} has", APPEND, lambda s: s.log()[s.i].term != s.log(s.m)[s.i].term),
    step("the consistency check passed: {n}'s log matches", APPEND, lambda s: s.log() != before(s).log()),
    step("because of a conflict with the leader's log|A new leader was elected without", APPEND, is_overwritten),
    step("{n} lowers {m}'s nextIndex to {i} and retries", "deliver <m>-><n> .*MsgAppResp.*reject"),
    step("{n} forwards {m}'s proposal to the leader, {o}", "deliver <m>-><n> .*MsgProp", lambda s: s.now().lead == s["o"]),
    step("{n} fsyncs term {t} to its WAL", r"run <n> raft \(wal-sync", lambda s: s.now().term >= s.t),
    step("{n} wrote .* to its write-ahead log .WAL., and the fsync", r"run <n> raft \(wal-sync"),
    step("{n} sends its commitIndex to {ns}", "run <n> raft", lambda s: s.now().role == "leader" and s.n not in s.ns),
    event("Entry {i} has done so, which also commits", lambda s: s.was(s.actor).commit < s.now(s.actor).commit == s.i),
    step("{n} sends InstallSnapshot to {m}", "run <n> ", lambda s: s.shows("network", f"{s.n}->{s.m} snapshot")),
    step("{n} receives InstallSnapshot from {m}", "deliver <m>-><n> snapshot"),
    step("{n} has installed the snapshot, up to entry {i}", r"run <n> apply \(install", lambda s: s.now().applied == s.i),
    step(
        "The member's log was too far behind|The leader sent a snapshot",
        "run",
        lambda s: s.steps(f"deliver n.->{s.actor} snapshot"),
    ),
    step("{n} rebuilds its key index from the received", r"run <n> apply \(install-store"),
    step("{n} saves a snapshot up to entry {i}", "run <n> snapshot", lambda s: s.now().applied >= s.i),
]

# -- the store


def ended_lease(s: Said) -> str:
    """A revocation deletes the keys some steps before it removes the lease."""
    begun = s.steps(rf"run {s.actor} apply \(begin")[-1] - 1
    done = next((at for at in s.run.steps(rf"run {s.actor} apply \(applied") if at >= s.at), s.at)
    had, has = (set(re.findall(r"\w{9,}", s.moved(at).value(f"{s.actor}.leases"))) for at in (begun, done))
    if had == has:
        raise NoSubject
    return str((had - has).pop())


APPLY = "run <n> apply"
STORE = [
    step("{n} processes a request that it issued itself", "run <n> handler", lambda s: s.steps(f"run {s.n} (lease|compactor)")),
    step("{n} removes compacted revisions from its key index", r"run <n> compact \(index-pass"),
    step(
        "{n} writes .*, but readers cannot see it yet", r"run <n> apply \(change", lambda s: s.was().revision == s.now().revision
    ),
    step("{n} applies {i} changes atomically at revision {j}", APPLY, lambda s: len(s.run.changes(s.j)) == s.i),
    step("{n} applies the revocation of lease {lease}", APPLY, lambda s: ended_lease(s).endswith(s.lease)),
    step(
        "The lease was revoked|attached to a lease that was revoked",
        APPLY,
        applies_revocation,
    ),
    event("[Nn]o keep-alive arrived in time", lambda s: s.steps(r"run n. lease \((revoke|find)")),
    step("{n} proposes to revoke lease {lease}", r"run <n> lease \(revoke", lambda s: s.lease in s.value(f"{s.n}.leases")),
    step("Lease {lease} is granted with a TTL of {i} s", APPLY, lambda s: s.shows(f"{s.actor} leases", f"{s.lease}: {s.i} s")),
    step("Lease {lease} is renewed for {i} s", "run n. handler", lambda s: s.shows(f"{s.actor} leases", f"{s.lease}: {s.i} s")),
    step("{n} applies a CORRUPT alarm for", APPLY, lambda s: has_alarm(s, "CORRUPT")),
    step("exceeds its backend quota: the NOSPACE|{n} applies the NOSPACE alarm", APPLY, has_alarm),
    step("{n} enables authentication", APPLY, lambda s: s.shows(f"{s.n} auth", "^auth on")),
    step("{n} adds {m} as a learner", APPLY, learners),
    step("{n} has applied entry {i} .the read index., so it can serve", "run <n> read"),
    step("{n} cannot serve .*: ", "run <n> read"),
    step("{n} creates an? {x} watcher on", "run <n> stream-recv", lambda s: s.value(f"{s.n}.watchers({s['x']})") != "0"),
    step("{n} queues (?:the event of|events up to) revision {i} for", "run <n> ", lambda s: s.i <= s.now().revision + 1),
    step("{n} sends {c} watch events up to revision {i}", "run <n> stream-send", lambda s: s.i <= s.now().revision + 1),
    step("watcher moves from .* to synced", "run n. sync-", lambda s: s.value(f"{s.actor}.watchers(synced)") != "0"),
    step("watcher needs revision {i}, which has been compacted", "run n. sync-", lambda s: s.i < s.store(s.actor).compacted),
]

# -- clients


def call(s: Said) -> Call:
    """The one that the step's message or timer belongs to."""
    number = int(re.findall(r"call[ #](\d+)", s.action)[0])
    found = [one for one in s.run.calls if one.number == number and "c1" in ends(s)]
    if not found:
        raise NoSubject
    return found[0]


def is_deadline(s: Said) -> bool:
    limit = re.sub(r"(\d)(m?s)", r"\1 \2", flag_in(call(s).line, "command-timeout", "5s"))
    return s.run.times[s.at] - s.run.times[call(s).step] >= seconds_in(limit) - 1e-5


def events(s: Said) -> int:
    return sum(map(int, re.findall(r"(\d+) event", s.run.shown(s.at, "clients"))))


def has_been_down(s: Said, member: str) -> object:
    return member not in s.up or s.steps(f"(crash|stop|restart|wipe) {member}")


CLIENTS_OWN = r"(\w+ (n\d+->)?)?<c>"
ANSWER = r"deliver <m>-><c> .*answer to call \d+"
CLIENTS = [
    step("{c}'s program .* resumes|The client program's timer has fired", "wake <c> program"),
    step("{c} (?:wants to be notified of changes|asks {n} to watch)", "<c> .*watch "),
    step("{c} (?:cancels {x}|chose to cancel; nothing in the)", "<c> cancel <x>"),
    step("{c} (?:stops reading {x}|was paused to simulate a slow)", "<c> pause <x>"),
    step("{c} (?:resumes reading {x}|is no longer paused)", "<c> resume <x>"),
    step("{c} (?:starts the client program {x}|chose to start this series of)", "<c> .*--name=<x>"),
    step("{c} sent the request (?:to {n}|on its watch stream), and the network has", "deliver <c>-><n> "),
    step("{c} receives (?:OK|the response)|sent the request, and a member has served it", ANSWER + r"\)"),
    step(r"{c}(?:'s request is rejected| receives an error): (?P<x>.*)\.$", ANSWER + ".*<x>"),
    step("{c} (?:discards a late response from {m}|is no longer waiting for that)", ANSWER, lambda s: 0 < call(s).ended < s.at),
    step("{c} had already timed out", ANSWER, lambda s: "deadline" in call(s).error and call(s).ended < s.at),
    step(
        "{c} receives {m}'s response, but its operation|This response completes only one", ANSWER, lambda s: call(s).ended != s.at
    ),
    step("{c} times out|No response arrived before", "timeout <c>", is_deadline),
    step("{n} learns that {c} has canceled its request|has timed out or no longer needs the", "deliver <c>-><n> .*(end|cancel)"),
    step("{n}'s process stopped, or the connection was reset", "deliver <n>->.*reset", lambda s: s.steps(f"crash {s.n}")),
    step("{c} (?:moves|retries) its request (?:to|at) {n}:", CLIENTS_OWN, lambda s: s.shows("clients", "waits by " + s.n)),
    step("{c} (?:(?:moves|retries) its (?:watch|keep-alive stream)|waits .* to retry its|has no connection for its)",
         CLIENTS_OWN),
    step("{c} logs in again for its", CLIENTS_OWN, lambda s: s.steps(r"c\d+ .*--user")),
    event(r"{n} refused the connection\.|the connection to {m} broke\.", lambda s: has_been_down(s, s.n or s.m)),
    event(r"{n} did not (?:complete the handshake|answer a ping)\.", lambda s: s.steps(f"(freeze|restart|join|cut) .*{s.n}")),
    step("{c}'s ping times out, so it closes its connection to {n}|has read nothing from", "wake <c> ping"),
    step("{c} gives up its lease: no renewal was answered|sends all renewals on one stream", r"wake <c> program|<c> resume"),
    step("{c} stops renewing its lease: {m} responds that it is gone", ANSWER + "|<c> resume"),
    step(
        "{c} retries its request at {n}|The previous attempt failed, so",
        r"\w+ <c>",
        lambda s: s.shows("clients", "waits by " + s.n),
    ),
    step(
        "{c} asks {n} to resume its watch|The client lost its connection, and", r"\w+ <c>", lambda s: s.steps("crash|stop|cut c")
    ),
    step(
        "{c}'s watch resumes at {n}|had lost its connection|The member has created a watcher", "deliver <n>-><c> .*watch created"
    ),
    step(
        "{c}'s watch (?:\\S+ )?delivers|watches these keys, and they have changed",
        "deliver n.-><c>",
        lambda s: events(s) > events(before(s)),
    ),
    step("{n} rejects {c}'s request", "run <n> handler"),
    step(
        "{n} serves {c}'s (?:serializable read|request) from its local|opens a read transaction for",
        r"run <n> handler\S+ \(serve",
    ),
    step("{n} responds to {c}", r"run <n> handler\S+ \(answer"),
]

CLAIMS = FAULTS + RAFT + STORE + CLIENTS
