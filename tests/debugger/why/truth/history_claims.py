"""Claims that compare a state with an earlier one: events, keys that came back, restored clusters, leases and files."""

import re

from claim import Said, event, is_about, seconds_in, state
from client_claims import (
    asked_lease,
    asked_watch,
    file_size,
    has_received,
    is_in_a_log,
    made_revision,
    renewals,
    snapshot_indexes,
    ttl_of,
)
from record import Call, Change, Watch, covers

# -- events


def watch(s: Said) -> Watch:
    return s.run.watches[s["w"] or asked_watch(s)]


def received(s: Said) -> list[int]:
    return s.run.received(s.at, watch(s).name)


def linked_revision(s: Said) -> int:
    return int(s.asked(r"applies .*? at revision (\d+)"))


def receipt(s: Said, revision: int) -> int:
    steps = s.run.steps(r"deliver n.->c1 (?!.*answer)|c1 resume")
    return next(step for step in steps if revision in s.run.received(step, watch(s).name))


def delay(s: Said, revision: int) -> float:
    return s.run.times[receipt(s, revision)] - s.run.times[s.run.revisions[revision]]


def watcher_is(s: Said, pool: str) -> bool:
    """The watch's name has no pool until its client has learned the watcher's ID."""
    known = s.value(f"{watch(s).name}.pool")
    return known == pool if known else s.shows(f"{watch(s).via} watch", rf'"{re.escape(watch(s).key)}".* {pool}:')


def is_unread(s: Said) -> bool:
    return len(s.steps(f"c1 pause {watch(s).name}")) > len(s.steps(f"c1 resume {watch(s).name}"))


def maker_of(s: Said, revision: int) -> Call:
    return next(one for one in s.run.calls if made_revision(s, one.line, revision))


def is_compacted(s: Said, revision: int) -> bool:
    return any(int(one.line.split()[1]) > revision for one in s.done("compaction"))


def lacks_previous_value(s: Said) -> bool:
    revision = next(one for one in s.run.revisions if s.change in s.run.changes(one))
    is_new = s.run.value_at(s.change.key, revision - 1) is None
    return "--prev-kv" not in watch(s).line or is_new or is_compacted(s, revision - 1)


def lost_only_other_keys(s: Said) -> bool:
    lost = range(int(re.findall(r"needed revision (\d+)", s.answer.short)[0]), s.store(watch(s).via).compacted)
    return not any(watch(s).covers(one.key) for revision in lost for one in s.run.changes(revision))


def changed_nothing(s: Said) -> bool:
    call = s.calls(s["q"])[-1]
    return not any(call.step < step <= call.ended and made_revision(s, call.line, one) for one, step in s.run.revisions.items())


def arrives_later(s: Said) -> bool:
    """Nothing stops it. A later fault may."""
    via = watch(s).via
    return s.now(via).is_up and not s.has(f"freeze {via}") and not is_unread(s) and linked_revision(s) not in received(s)


EVENTS = [
    state("Why did {w} receive {change}", lambda s: has_received(s, s.change)),
    state("Why did {change} not reach {w} sooner", lambda s: has_received(s, s.change)),
    state(
        "Why did {change} reach {w} only after {time}",
        lambda s: any(s.change in s.run.changes(one) and is_about(delay(s, one), s["time"]) for one in received(s)),
    ),
    state(
        "Revision {i} took {time} to get from the first member that had it to {w}", lambda s: is_about(delay(s, s.i), s["time"])
    ),
    state("The event was not late", lambda s: s.run.times[s.answer.step] - s.run.times[s.answer.links[-2][0]] < 0.1),
    event("{w} gets the event in the next step", lambda s: received(s) != received(s.moved(s.at + 1))),
    state("The write itself was slow", lambda s: s.run.times[s.call.ended] - s.run.times[s.call.step] >= 0.1),
    state("The event is on its way, and .settle", arrives_later),
    state(
        "{key} begins with the watched prefix {other_key}",
        lambda s: "--prefix" in s.line and watch(s).key == s["other_key"] and watch(s).covers(s["key"]),
    ),
    state("{key} is (?P<x>inside|outside) the watched keys", lambda s: watch(s).covers(s["key"]) == (s["x"] == "inside")),
    state("That key had been deleted by then", lambda s: not s.shows(f"{s.furthest} store", '^"d/.*" = "v1"')),
    state("The change is older than the watch", lambda s: s.run.revisions[linked_revision(s)] < watch(s).step),
    state("{w} receive {change} twice", lambda s: sum(s.change in s.run.changes(one) for one in received(s)) > 1),
    state("{w} was sent revision {i} twice", lambda s: received(s).count(s.i) > 1),
    state("{w} received this change only once", lambda s: len(set(received(s))) == len(received(s))),
    state("The watch {w} received it too", lambda s: s["w"] != asked_watch(s) and linked_revision(s) in received(s)),
    state(
        "The first write took effect although its client got an error",
        lambda s: maker_of(s, int(s.answer.short.split()[1])).error,
    ),
    state("{w} was created without --prev-kv", lambda s: "--prev-kv" not in watch(s).line),
    state("{w} was created with a filter that drops {x}", lambda s: f"--no-{s['x'][:3]}" in watch(s).line),
    state("{w} receives? {change},? without (?:its|a) previous value", lacks_previous_value),
    state(
        "That put created {key}, so the key had no previous",
        lambda s: any(s.run.value_at(s["key"], one - 1) is None for one in received(s)),
    ),
    state(
        "The event has its previous value, {value}",
        lambda s: "--prev-kv" in s.line and s.run.value_at(watch(s).key, linked_revision(s) - 1) == s["value"],
    ),
    state(
        "{n} reads the previous value at revision {i} when .* had compacted at revision {j}",
        lambda s: s.i + 1 in received(s) and s.i < s.store().compacted == s.j,
    ),
    state("Why has {w} received no deletion of {key}", lambda s: s["key"] in s.store(s.furthest).values),
    state('"{q}" changed no key, so it made no revision', changed_nothing),
    state("The lost revisions changed only other keys", lost_only_other_keys),
    state("This run sends no periodic progress", lambda s: not s.flag("watch-progress-notify-interval")),
    state("A progress notification comes only after {i} s", lambda s: s.flag("watch-progress-notify-interval") == f"{s.i}s"),
    state("c1 has stopped reading (?:the|its) events", is_unread),
    state("c1 stopped reading at step {i}", lambda s: s.run.actions[s.i].startswith("c1 pause")),
    state(
        "so its watcher became a victim",
        lambda s: any(watcher_is(s.moved(step), "victim") for step in [*s.steps("c1 compaction"), s.at]),
    ),
    state(
        "its events did not reach c1 fast enough",
        lambda s: max(received(s), default=0) < s.now(watch(s).via).revision and not is_unread(s),
    ),
    state(
        "{n} has compacted revision {i}, which the watcher needed, and c1 has not read",
        lambda s: watch(s).start <= s.i < s.store().compacted and s.value(f"{watch(s).name}.canceled") == "false",
    ),
    state(
        "{n}'s store has no record of revision {i}",
        lambda s: s.now().revision >= s.i and not s.shows(f"{s.n} bucket", rf"^(?!index)\D*\b{s.i}\b"),
    ),
    state(
        "{n} reads the previous value at revision {i} when .*, and found none",
        lambda s: s.i + 1 in received(s) and is_compacted(s, s.i),
    ),
    state("The watch was canceled before it was sent", lambda s: not s.steps("deliver c1.*watch create", watch(s).step)),
    state(
        "this change made revision {i} again",
        lambda s: s.run.revisions[s.i] < s.steps("install|restart.*force")[-1] and s.i in s.store(s.furthest).modified.values(),
    ),
    state("The compaction at revision {i} keeps that revision", lambda s: watch(s).start == s.i == s.store(s.furthest).compacted),
    state("The channel on {n} is full", lambda s: watcher_is(s, "victim")),
    state("The watcher on {n} is unsynced: it catches up", lambda s: watcher_is(s, "unsynced")),
    state(
        "and counts its watcher as synced, but the event has not",
        lambda s: watcher_is(s, "synced") and linked_revision(s) not in received(s),
    ),
    state("is synced, but its events do not reach c1", lambda s: s.run.faults[s.at]),
    state("The watch has no other endpoint", lambda s: f"--endpoints={watch(s).via}" in watch(s).line),
    state(
        "The watch requires a leader, so|the watch, which requires a leader",
        lambda s: "--require-leader=false" not in watch(s).line,
    ),
    state(
        "The watch stays open without an error",
        lambda s: "--require-leader=false" in watch(s).line and s.shows("clients", f"{watch(s).name}: open"),
    ),
    state("c1 canceled the watch", lambda s: s.steps(f"c1 cancel {watch(s).name}")),
    state("{n} refused the watch", lambda s: not received(s) and s.shows("clients", f"{watch(s).name}: canceled at {s.n}")),
    state("revision {i}, but .*: it asked to start there", lambda s: watch(s).start == s.i),
    state(
        "it resumed there after it lost its connection|The watch resumed on {n} at a later",
        lambda s: len(s.steps("deliver c1.*watch create|deliver n.->c1.*reset", watch(s).step)) > 1,
    ),
    state("{n} installed a snapshot, so the watcher", lambda s: s.steps(f"deliver n.->{s.n} snapshot", watch(s).step)),
]

# -- keys


def values(s: Said) -> dict[str, str]:
    return s.store(s.n or s.furthest).values


def came_back(s: Said) -> bool:
    return s["key"] in values(s) and any(Change(s["key"], None) in s.run.changes(one) for one in s.run.revisions)


def went_and_returned(s: Said) -> bool:
    states = [s.run.value_at(s["key"], one) is not None for one in (s.i - 1, s.i, s.j - 1, s.j)]
    return states == [True, False, False, True] and made_revision(s, s["q"], s.i) and made_revision(s, s["other"], s.j)


def was_overtaken(s: Said) -> bool:
    deletion, write = re.findall(r'"([^"]+)"', s.answer.short)[:2]
    return s.calls(write)[-1].step < s.calls(deletion)[-1].step


def replays(s: Said) -> bool:
    """The member had applied that index before its restart, and only now does it make a revision."""
    index = s.was().applied + 1
    had_applied = s.moved(s.steps(f"crash {s.n}")[-1]).was().applied >= index == int(s["i"] or index)
    return had_applied and s.run.revisions[s.now().revision] == s.at


def is_made_unseen(s: Said) -> bool:
    return "apply (end)" not in s.run.actions[s.run.revisions.get(s.i, 0)] and bool(s.steps("install"))


def is_leased(s: Said, key: str) -> bool:
    return s.shows(f"{s.furthest} leases", f'"{key}"')


def is_rebuilt(s: Said) -> bool:
    """A member has started with a lower revision than the cluster had."""
    starts = s.steps("restart") if s.steps("install|restart.*force") else []
    return any(
        s.moved(step).now(s.moved(step).actor).revision < max(one for one, at in s.run.revisions.items() if at < step)
        for step in starts
    )


def is_stale(s: Said) -> bool:
    seen = s.moved(s.call.step).now(s.call.via).revision
    newer = [one for one, step in s.run.revisions.items() if one > seen and step < s.call.step]
    return any(covers(s.call.line, one.key) for revision in newer for one in s.run.changes(revision))


KEYS = [
    state(
        '"{q}" failed with "(?P<x>[^"]+)", but stayed in the log',
        lambda s: s["x"] in s.calls(s["q"])[-1].error and is_in_a_log(s, s.calls(s["q"])[-1]),
    ),
    event("{n} applied it when it replayed its log", replays),
    state("by a write from before this run, or one inside a snapshot, at revision {i}", is_made_unseen),
    state("Why did {key} come back", came_back),
    state(
        '{key} went at revision {i}, by [^"]*"{q}", and [^"]*"(?P<other>[^"]+)" created it again at revision {j}',
        went_and_returned,
    ),
    state("That write was sent before the deletion", was_overtaken),
    state(
        '"{q}" was acknowledged, but {key} has its value of revision {i}',
        lambda s: s.done(s["q"]) and s.store(s.furthest).modified[s["key"]] == s.i,
    ),
    state("Why does {key} still exist|^{other_key} exists", lambda s: (s["key"] or s["other_key"]) in values(s)),
    state("Why does {key} have no lease", lambda s: s["key"] in values(s) and not is_leased(s, s["key"])),
    state(
        "It has no lease, so it stays until", lambda s: not is_leased(s, re.findall(r"(\S+) was last written", s.answer.short)[0])
    ),
    event("The put names no lease, so it detaches {key}", lambda s: not s.shows(f"{s.actor} leases", f'"{s["key"]}"')),
    state(
        "Its client got an error, but a write",
        lambda s: maker_of(s, int(re.findall(r"at revision (\d+)", s.answer.short)[0])).error,
    ),
    state('"{q}" names a single key', lambda s: any("--prefix" not in one.line for one in s.calls(s["q"]))),
    state(
        "It is the prefix of {i} keys?, which only",
        lambda s: any(sum(key.startswith(s.asked(r" ([a-d])\b")) for key in s.store(one).values) == s.i for one in s.up),
    ),
    state("{n} has no record of {key}", lambda s: s["key"] not in values(s)),
    state(
        "Its put was acknowledged, but {n} has not had the key",
        lambda s: s.done("put " + s.asked(r"key (\w)")) and s.asked(r"key (\w)") not in values(s),
    ),
    state("The cluster was (?:restored from a snapshot|rebuilt from|recreated from {n})", is_rebuilt),
    state("{n}'s data was erased or replaced", lambda s: s.steps(f"(install|wipe|flip|truncate) {s.n}")),
    state('Why did "{q}" return a stale value', is_stale),
    state("while another member was already at {i}", lambda s: s.now(s.furthest).revision == s.i),
    state("At revision {i}, the range .* has {j} key", lambda s: sum(covers(s.line, key) for key in values(s)) == s.j),
    state("and --limit returns only {i} of them", lambda s: f"--limit={s.i}" in s.line),
    state("A range excludes its end, {key}", lambda s: s.line.split()[2] == s["key"]),
    state('the leader\'s own "lease revoke {lease}"', lambda s: not s.done(f"lease revoke {s.lease}")),
]

# -- leases


def lease_exists(s: Said) -> bool:
    return s.shows(f"{s.furthest} leases", f"lease {asked_lease(s)}")


def is_extended(s: Said) -> bool:
    """A new leader takes over the leases a few milliseconds after its election."""
    elected = [s.run.times[step] for name, step in s.run.leaders.values() if name == s.n]
    lease, timeout = asked_lease(s), s.run.election_timeout
    parts = (ttl_of(s.moved(s.run.granted[lease]), lease), timeout) == (s.i, seconds_in(s["y"]))
    return parts and is_about(s.i + timeout, s["x"] + " s") and any(abs(one - seconds_in(s["time"])) < 0.1 for one in elected)


def is_new_leader(s: Said) -> bool:
    return any(name == s.n and s.run.calls[0].step < step <= s.at for name, step in s.run.leaders.values())


def is_revoked_by_predecessor(s: Said) -> bool:
    proposers = (s.moved(step) for step in s.steps(r"run n. lease \(revoke"))
    return any(then.now(then.actor).term < s.now(s.furthest).term or not s.now(then.actor).is_up for then in proposers)


def is_early(s: Said) -> bool:
    starts = [s.run.granted[s.lease], *s.steps(rf"run {s.n} handler.*\(refresh"), s.run.leaders[s.now().term][1]]
    return s.run.times[s.at] - s.run.times[max(starts)] < s.i == ttl_of(s, s.lease)


LEASES = [
    event(
        "(?P<x>c[2-9]) asks for lease {lease}, with a TTL of {i} s",
        lambda s: s.action.startswith(s["x"]) and s.i == ttl_of(s.moved(s.run.granted[s.lease]), s.lease),
    ),
    state("has been missing since step {i}, which applied no", lambda s: not lease_exists(s) and s.steps("install|wipe")),
    state("The lease (?P<x>exists|is gone)", lambda s: lease_exists(s.moved(s.answer.cursor)) == (s["x"] == "exists")),
    state(
        "Lease {lease} no longer exists: its TTL was {i} s",
        lambda s: ttl_of(s.moved(s.run.granted[s.lease]), s.lease) == s.i and not lease_exists(s),
    ),
    state(
        "raise[sd] the TTL from {i} s to its minimum of {j} s",
        lambda s: s.calls(f"lease grant {s.i}") and s.i < ttl_of(s, asked_lease(s)) == s.j,
    ),
    state(
        "(?:[Tt]he new leader )?{n} (?:becomes the leader, and restarts|restarted) (?:the TTL|it from its last)", is_new_leader
    ),
    state(
        "At {time}, {n} gave the lease another {x} s: its TTL of {i} s plus the election timeout of (?P<y>[\\d.]+ m?s)",
        is_extended,
    ),
    state(
        "{n} restarted it from its last checkpoint of {i} s",
        lambda s: s.shows(f"{s.n} log", "checkpoint") and abs(int(s.value(f'{s.n}.ttl("{asked_lease(s)}")')) - s.i) <= 1,
    ),
    state("{lease}(?:, which)? expired under an earlier leader", is_revoked_by_predecessor),
    state(
        "{lease}(?:, which)? counts as expired on {n}, before its TTL of {i} s",
        lambda s: is_early(s) and int(s.value(f'{s.n}.ttl("{s.lease}")')) <= 0,
    ),
    event(
        "{lease}(?:, which)? was revoked by {n} before its TTL of {i} s had run out",
        lambda s: s.action.startswith(f"run {s.n} lease") and is_early(s),
    ),
    state(
        "c1's keep-alive was answered, but {n} did not see it",
        lambda s: any(one.ended and not one.error and one.via != s.n for one in renewals(s, asked_lease(s))),
    ),
    state("No client sent another keep-alive", lambda s: all(0 < one.ended <= s.at for one in renewals(s, asked_lease(s)))),
    state(
        "(?P<x>c[2-9])'s keep-alive did not get through",
        lambda s: s.steps("cut|hold|crash|freeze|disk") and s.steps(f"{s['x']} "),
    ),
    state(
        "cannot expire while no leader counts it down",
        lambda s: not any(
            s.now(one).role == "leader"
            and s.now(one).term == max(s.now(other).term for other in s.up)
            and s.shows(f"{one} leases", r"\d s left")
            for one in s.up
        ),
    ),
    state("ago, but exists until its revocation", lease_exists),
    state(
        "expired {time} ago.*{n} looks for expired leases only every 500 ms",
        lambda s: s.now().role == "leader" and seconds_in(s["time"]) <= 0.5,
    ),
    state(
        "{lease}(?:, which)? has .*etcd rounds that down to 0",
        lambda s: any(s.shows(f"{one} leases", f"{s.lease}.* 0 s left") for one in s.up),
    ),
]

# -- storage


def member(s: Said) -> str:
    return s.n or s.asked(r"\b(n\d)")


def is_compacting(s: Said) -> bool:
    return not s.shows(f"{member(s)} lanes", "waits until a compaction is scheduled")


def has_snapshot(s: Said) -> bool:
    return s.now(member(s)).applied > int(s.flag("snapshot-count", "10000"))


STORAGE = [
    state("keeps {i} s of history", lambda s: s.flag("auto-compaction-retention") == f"{s.i}s"),
    state("runs every 5 minutes and keeps {i} rev", lambda s: s.flag("auto-compaction-retention") == s["i"]),
    state("auto-compaction needs a leader", lambda s: all(s.now(one).role != "leader" for one in s.up)),
    state(
        "That compaction was in the data that {n} started", lambda s: s.moved(s.steps(f"restart {s.n}")[-1]).store().compacted > 0
    ),
    state("The compaction was automatic", lambda s: s.flag("auto-compaction-retention") and not s.steps("c1 compaction")),
    event(
        "{n} applies an automatic compaction at revision {i}",
        lambda s: s.run.store(s.at - 1, s.n).compacted < s.store().compacted == s.i,
    ),
    state("The compaction came from c1's \"compact[a-z ]* {i}", lambda s: any(s.store(one).compacted == s.i for one in s.up)),
    state(
        r"Why has {n}'s compaction at revision \d+ not finished|is still compacting|in batches, and some are left", is_compacting
    ),
    state("went to {n}, and it acts only on its own endpoint", lambda s: s.done("defrag")[-1].via == s.n),
    state("The file holds no key, only etcd", lambda s: not s.store(member(s)).values),
    state("The file holds {i} live keys?, which no compaction", lambda s: len(s.store(member(s)).values) == s.i),
    event(
        "The commit writes each changed page to a new place, and the file grows",
        lambda s: file_size(s.moved(s.at - 1), s.actor)[0] < file_size(s, s.actor)[0],
    ),
    state("The file grew from {i} KiB to {j} KiB in the compaction", lambda s: s.i < file_size(s, member(s))[0] == s.j),
    state("{n} has taken a snapshot", has_snapshot),
    state(
        "{n} had applied more than .* since (?P<x>it was created|its previous snapshot)",
        lambda s: has_snapshot(s) and (s["x"] == "it was created" or snapshot_indexes(s, s.n)),
    ),
    state(
        "{n} has applied {i} log records? since the snapshot that it started from",
        lambda s: s.now().applied - s.i in snapshot_indexes(s, s.n),
    ),
    state("A snapshot was sent", lambda s: s.steps(r"deliver \S+ snapshot")),
]

CLAIMS = EVENTS + KEYS + LEASES + STORAGE
