"""Holds the operands of each kind of fact against the recorded states. It reads no sentence."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from record import Member, Record

MICROSECOND = 1000


@dataclass(frozen=True)
class Fact:
    """One of the `facts` of `why --json`, with the states around it."""

    run: Record
    kind: str
    step: int
    last_step: int
    time: int
    until: int
    at: str
    to: str
    operands: dict[str, Any]
    subject: str

    def __getitem__(self, name: str) -> int:
        return int(self.operands[name])

    @property
    def action(self) -> str:
        return self.run.actions[self.step]

    @property
    def before(self) -> Member:
        return self.run.member(self.step - 1, self.at)

    @property
    def after(self) -> Member:
        return self.run.member(self.last_step, self.at)

    @property
    def running(self) -> list[Member]:
        return [one for one in self.run.members(self.last_step).values() if one.is_up]

    @property
    def compacted(self) -> int:
        return int(self.run.detail(self.step, self.at, "compacted") or 0)

    @property
    def kib(self) -> int:
        return int(self.run.value(self.step, self.at, "db_size") or 0) // 1024

    @property
    def voters(self) -> int:
        """One that has never started has an empty name."""
        return len(re.findall(r'"[^"]*"', self.run.value(self.last_step, self.at, "voters")))

    @property
    def pace(self) -> int:
        """Of the member's clock, in percent."""
        changes = [step for step in self.run.steps(f"clock {self.at} ") if step <= self.step]
        return int(self.run.actions[changes[-1]].split()[2]) if changes else 100


def is_near(one: int, other: int) -> bool:
    return abs(one - other) <= 2 * MICROSECOND


def has_true_times(fact: Fact) -> bool:
    """A wait ends with a step that is not before the one of its operands."""
    if not is_near(fact.time, fact.run.times[fact.step]):
        return False
    if fact.kind not in WAITS:
        return True
    ends = fact.run.times[fact.last_step :]
    return fact["time"] == fact.until - fact.time and any(is_near(fact.until, end) for end in ends)


def has_true_disks(fact: Fact) -> bool:
    """A disk has an entry once it is synced, and `show` reports that a moment later. One that is down may have it."""
    members = fact.run.members(fact.last_step)
    index = fact["entry"]
    term = fact.run.entry_term(fact.last_step, fact.at, index)
    holders = [name for name in members if fact.run.entry_term(fact.last_step, name, index) == term]
    voters = fact.run.value(fact.last_step, fact.at, "voters")
    synced = sum(name in voters and int(fact.run.detail(fact.last_step, name, "durable") or 0) >= index for name in holders)
    possible = len(holders) + sum(not one.is_up for one in members.values())
    is_quorum = fact["voters"] == fact.voters and fact["needed"] == fact.voters // 2 + 1
    return term is not None and is_quorum and synced <= fact["disks"] <= possible


def is_silence(fact: Fact) -> bool:
    heard = fact.run.steps(rf"deliver {fact.to}->{fact.at} \S+ \(Msg(Heartbeat|App) ")
    later = [step for step in heard if fact.step < step <= fact.last_step and fact.run.member(step, fact.at).is_up]
    return fact.step in heard and not later


def is_campaign(fact: Fact) -> bool:
    return fact.after.role in ("candidate", "precandidate") and fact["term"] == fact.after.term + (fact.after.role != "candidate")


def is_new_term(fact: Fact) -> bool:
    return fact.after.role == "candidate" and fact.before.term < fact["term"] == fact.after.term


def is_elected(fact: Fact) -> bool:
    return fact.before.role != "leader" == fact.after.role and fact["term"] == fact.after.term


def is_vote_request(fact: Fact) -> bool:
    return bool(re.match(rf"deliver {fact.to}->{fact.at} \S+ \(Msg(Pre)?Vote ", fact.action))


def has_older_log(fact: Fact) -> bool:
    own = (fact.run.entry_term(fact.step, fact.at, fact["entry"]) or fact["term"], fact.after.last)
    return is_vote_request(fact) and own == (fact["term"], fact["entry"]) > (fact["other-term"], fact["other-entry"])


def has_ttl(fact: Fact) -> bool:
    return fact["ttl"] in fact.run.ttls(fact.step, fact.at)


def is_timer(fact: Fact) -> bool:
    is_due = is_near(fact["deadline"], fact.time + fact["time"] * 100 // fact.pace)
    return is_due and fact["deadline"] == fact.until and bool(fact.run.ttls(fact.step, fact.at))


def makes_revision(fact: Fact) -> bool:
    return fact.before.revision < fact["revision"] == fact.after.revision


def has_key_state(fact: Fact) -> bool:
    rows = re.findall(r'^"(.*)" = ".*"  create \d+ mod (\d+)', fact.run.of(fact.step, fact.at, "store"), re.MULTILINE)
    return int(dict(rows).get(fact.operands["key"], 0)) == fact["modified"] or "..." in fact.operands["key"]


def has_forgotten(fact: Fact) -> bool:
    crash = max(step for step in fact.run.steps(f"crash {fact.at}") if step < fact.step)
    return fact.after.commit == fact["commit"] and fact.run.member(crash - 1, fact.at).commit == fact["before"]


def lacks_entry(fact: Fact) -> bool:
    return fact.after.applied == fact["applied"] < fact["entry"] <= max(one.last for one in fact.running)


def auth_revision(fact: Fact, position: int) -> int:
    return int(fact.run.value(position, fact.at, "auth_revision"))


def was_applied_before(fact: Fact) -> bool:
    crash = max(step for step in fact.run.steps(f"crash {fact.at}") if step < fact.step)
    return fact.before.applied < fact["entry"] <= fact.run.member(crash - 1, fact.at).applied


def cuts_links(fact: Fact) -> bool:
    cuts = fact.run.actions[max(0, fact.step - fact["count"]) + 1 : fact.step + 1]
    return len(cuts) == fact["count"] and all(one.startswith("cut ") for one in cuts)


def has_copies(fact: Fact) -> bool:
    term = fact.run.entry_term(fact.step - 1, fact.at, fact["entry"])
    holders = re.findall(r"n\d", fact.operands["others"])
    return term is not None and all(fact.run.entry_term(fact.step, one, fact["entry"]) == term for one in holders)


def has_own_state(fact: Fact) -> bool:
    """The value that differs from the run with the fix, if `show members` has it."""
    after = fact.after
    values = {"revision": after.revision, "term": after.term, "commit index": after.commit, "applied index": after.applied}
    own = str(values.get(fact.operands["state"], fact.operands["here"]))
    return bool(own == fact.operands["here"] != fact.operands["there"])


def is_of_client(fact: Fact) -> bool:
    return bool(re.search(rf"\b{fact.at}\b", fact.action))


WAITS = {f"wait-{what}" for what in ("arrival", "login", "leader", "forward", "quorum", "commit", "apply", "read-index")}
WAITS |= {f"wait-{what}" for what in ("catch-up", "peer", "transfer", "start", "handler", "response", "retry")}
WAITS |= {"silence", "applied-late", "delivered-late"}

CHECKS: dict[str, Callable[[Fact], bool]] = {
    **dict.fromkeys(("sent", "watch-begun", "lock-asked", "setback", "client-moved", "client-gave-up"), is_of_client),
    **dict.fromkeys(("call-failed", "call-answered", "call-stale", "watch-ended", "watch-received"), is_of_client),
    "wait-quorum": has_true_disks,
    **dict.fromkeys(("entry-disks", "entry-too-early", "entry-uncounted"), has_true_disks),
    "wait-apply": lacks_entry,
    "wait-catch-up": lacks_entry,
    "wait-fsync": lambda f: f.run.detail(f.step, f.at, "lane raft") == "wal-sync",
    "handler-stopped": lambda f: f.before.is_up and not f.after.is_up,
    **dict.fromkeys(("lost-cut", "forwarded-cut"), lambda f: f.run.is_cut(f.step, f.at, f.to)),
    **dict.fromkeys(("lost-down", "forwarded-down"), lambda f: not f.run.member(f.step, f.to).is_up),
    "leader-of-wait": lambda f: f.after.lead == f.to,
    **dict.fromkeys(("leader-crashed", "leader-paused"), lambda f: f.before.role == "leader" and f.at in f.action),
    "voters-unheard": lambda f: f["voters"] == f.voters and 0 < f["heard"] <= f.voters // 2,
    "links-cut": cuts_links,
    "crashed-compacting": lambda f: (
        f.action.startswith(f"crash {f.at}") and int(f.run.detail(f.step - 1, f.at, "compacted")) == f["revision"]
    ),
    # -- the checks of a member
    "revision-compacted": lambda f: 0 != f["asked"] <= f["revision"] == f.compacted,
    "revision-future": lambda f: f["asked"] > f["revision"] == f.before.revision,
    "key-missing": lambda f: f["revision"] == f.before.revision,
    "learner-behind": lambda f: f["match"] < f["last"] <= f.before.last,
    "apply-gap": lambda f: f["applied"] == f.before.applied and f["applied"] + f["limit"] < f["commit"] <= f.before.commit,
    "auth-revision-old": lambda f: f["asked"] != f["auth-revision"] == auth_revision(f, f.step - 1),
    # -- violations
    "ran": lambda f: f.action.startswith(f"{f.at} "),
    **dict.fromkeys(("violated", "panicked"), lambda f: f"{f.subject}:" in f.run.shown(f.step, "violations")),
    "fix-changes": has_own_state,
    "applied-again": lambda f: was_applied_before(f) and (f.before.revision, f.after.revision) == (f["before"], f["revision"]),
    "auth-applied-again": lambda f: (
        was_applied_before(f) and (auth_revision(f, f.step - 1), auth_revision(f, f.step)) == (f["before"], f["auth-revision"])
    ),
    # -- leases
    "lease-ran-out": lambda f: has_ttl(f) and f.action.startswith(f"run {f.at} lease"),
    "lease-early": has_ttl,
    "ttl-left": lambda f: has_ttl(f) and f.after.role == "leader",
    "ttl-last-second": lambda f: has_ttl(f) and 0 < f["time"] < 10**9,
    "ttl-raised": lambda f: has_ttl(f) and f["asked"] < f["ttl"],
    **dict.fromkeys(("ttl-started", "ttl-renewed", "ttl-extended"), is_timer),
    **dict.fromkeys(
        ("lease-expired", "lease-revoked"), lambda f: len(f.run.ttls(f.step, f.at)) < len(f.run.ttls(f.step - 1, f.at))
    ),
    "own-clock": lambda f: f["percent"] == f.pace,
    # -- the store
    "wrote": makes_revision,
    "call-wrote": makes_revision,
    "key-state": has_key_state,
    "served-locally": lambda f: f.before.revision == f["revision"],
    "served-stale": lambda f: f.before.revision == f["revision"],
    "compares-held": lambda f: f.before.revision == f["revision"],
    **dict.fromkeys(("compacted", "auto-compacted", "history-starts", "compacting"), lambda f: f.compacted == f["revision"]),
    "history-whole": lambda f: f.compacted <= 0,
    **dict.fromkeys(("file-size", "file-grew", "defragmented"), lambda f: f.kib == f["kib"]),
    "file-free": lambda f: f["kib"] == f.kib == f["free"] + int(f.run.value(f.step, f.at, "db_size_in_use")) // 1024,
    "file-freed": lambda f: f["free"] < f["kib"] == f.kib,
    "file-live": lambda f: f["count"] == len(re.findall(r'^".*" = ', f.run.of(f.step, f.at, "store"), re.MULTILINE)),
    # -- watches
    "watch-compacted": lambda f: f["needed"] < f["revision"] <= f.compacted,
    "watcher-starved": lambda f: f.after.revision == f["revision"] < f["newer"] <= max(one.revision for one in f.running),
    "watcher-synced": lambda f: f.after.revision == f["revision"],
    "watcher-ahead": lambda f: f.after.revision == f["revision"],
    "applied-late": lambda f: (
        f.run.member(f.step, f.to).revision == f["revision"] <= f.run.member(f.last_step + 1, f.at).revision
    ),
    # -- elections
    "silence": is_silence,
    "campaigned": is_campaign,
    "stood": is_new_term,
    "raised-term": is_new_term,
    **dict.fromkeys(("elected", "won", "elected-with", "elected-without"), is_elected),
    # A step's own fact of this kind names no sender.
    "deposed": lambda f: (
        f.before.role == "leader" != f.after.role
        and f["term"] == f.after.term
        and (not f.to or f" {f.to}->" in f.action)
    ),
    "lost-quorum": lambda f: f.before.role == "leader" != f.after.role and f.before.term == f.after.term,
    "leader-stopped": lambda f: f.before.role == "leader" and not f.after.is_up,
    "transferred": lambda f: f.action.startswith(f"deliver {f.at}->{f.to}") and "MsgTimeoutNow" in f.action,
    **dict.fromkeys(("still-leads", "not-leading"), lambda f: f.after.role == "leader" and f.after.term == f["term"]),
    **dict.fromkeys(("vote-given", "vote-old-term"), lambda f: is_vote_request(f) and f.after.term == f["term"]),
    "vote-old-log": has_older_log,
    "vote-has-leader": is_vote_request,
    "votes-lacking": lambda f: f["votes"] < f["needed"] == f.voters // 2 + 1,
    "pre-vote-harmless": lambda f: f.after.role == "precandidate" and f.after.term == f["term"],
    # -- the log
    "appended": lambda f: f.run.entry_term(f.step, f.at, f["entry"]) == f["term"],
    "entry-committed": lambda f: f.before.commit < f["entry"] <= f.after.commit,
    "entry-uncommitted": lambda f: f.after.commit < f["entry"] <= f.after.last,
    "entry-superseded": lambda f: f.after.commit >= f["entry"],
    "entry-overwritten": lambda f: f.run.entry_term(f.step - 1, f.at, f["entry"]) == f["term"],
    "entry-old-term": lambda f: f.run.entry_term(f.step, f.at, f["entry"]) == f["term"] < f["newer"] == f.after.term,
    "log-state": lambda f: (f.after.last, f.after.commit, f.after.applied) == (f["last"], f["commit"], f["applied"]),
    "behind": lambda f: f.after.applied == f["applied"] < f["newer"] == f.run.member(f.step, f.to).applied,
    "commit-forgotten": has_forgotten,
    "entry-copies": has_copies,
    "entry-gone": lambda f: f.before.commit < f["entry"] <= f.before.last and not f.after.is_up,
    "log-dropped": lambda f: f["entry"] < f["first"] <= f.after.last + 1,
    "down": lambda f: not f.after.is_up,
    "exited": lambda f: not f.after.is_up,
}


def is_true(fact: Fact) -> bool:
    return has_true_times(fact) and (fact.kind not in CHECKS or CHECKS[fact.kind](fact))
