"""Claims about requests, keys, watches, leases and storage."""

import contextlib
import re

from claim import NoSubject, Said, event, in_both_tenses, is_about, past, seconds_in, state
from record import Call, Change, covers, flag_in, gist

# -- requests


def is_sent(s: Said) -> bool:
    if s["q"].startswith("authenticate"):
        login = f"--user={s['q'].removeprefix('authenticate').strip()}"
        return login in s.action or (s.action.startswith("wake c1 watch") and bool(s.steps(f"c1 .*watch .*{login}")))
    return any(one.step == s.at and (not s.n or first_endpoint(s, one) == s.n) for one in s.calls(s["q"]))


def first_endpoint(s: Said, call: Call) -> str:
    """A call without --endpoints may move on to another member."""
    found = re.search(rf"^c1 call +{call.number} .* by (n\d)$", s.run.shown(call.step, "clients"), re.MULTILINE)
    return found[1] if found else call.via


def ends_login_of_watch(s: Said) -> bool:
    """Whether this step answers one with OK. The record has no call for it."""
    answer = re.fullmatch(r"deliver n.->c1 .*answer to call (\d+)\)", s.action)
    return answer is not None and s["result"] == "OK" and s.shows("clients", rf"^c1 call +{answer[1]} .*watch .*: answered by")


def is_line(s: Said) -> bool:
    """A fault is named by its line of the scenario."""
    return bool(s["q"]) and any(line.startswith(s["q"].removesuffix("...")) for line in s.run.script)


def was_typed(s: Said, text: str) -> bool:
    if text.startswith("authenticate "):
        return bool(s.steps(f"c1 .*--user={text.split()[1]}:"))
    return bool(s.calls(text) or s.steps(r"(c\d )?" + re.escape(text.split(" --")[0])))


def waits(s: Said, call: Call) -> bool:
    return call.step <= s.at and not 0 < call.ended <= s.at


def has_arrived(s: Said, call: Call, name: str) -> bool:
    number = call.number
    # A call's login, or an earlier attempt, may have arrived before it.
    if s.shows("network", rf"message c1->{name} .*call {number}\b"):
        return False
    return any(s.run.members(step)[name].is_up for step in s.steps(rf"deliver c1->{name} .*call {number}\)"))


def has_not_reached(s: Said) -> bool:
    """In an answer about a watch, the request may be the one that creates it."""
    watch = re.search(r"\bw\d+", s.answer.question)
    if watch and s.run.watches[watch[0]].via == s.n and f"watch {watch[0]}: open" not in s.run.shown(s.at, "clients"):
        return True
    # The answer about a read also tells of the write that it missed.
    calls = [s.call]
    with contextlib.suppress(NoSubject):
        calls.append(s.write)
    return any(one.via == s.n and not has_arrived(s, one, s.n) for one in calls)


def served_store(s: Said, call: Call) -> int:
    """The step at which the read looked at its member's store: the last such step before the response."""
    return max(step for step in s.run.steps(rf"run {call.via} handler#\d+ \(serve\)") if step <= call.ended)


def made_revision(s: Said, line: str, revision: int) -> bool:
    words, changes = gist(line), s.run.changes(revision)
    if words[0] == "txn":
        return all(one.value is not None for one in changes) and bool(changes)
    if words[0] == "del":
        return all(one.value is None and covers(line, one.key) for one in changes) and bool(changes)
    if words[0] == "revoke":
        return all(one.value is None for one in changes) and bool(changes)
    return words[0] == "put" and changes == [Change(words[1], words[2])]


def has_result(s: Said, call: Call, result: str) -> bool:
    if not 0 < call.ended <= s.at or call.error:
        return has_failed(s, call, result)
    words = gist(call.line)
    if found := re.fullmatch(r"(\w) = (v\d+), revision (\d+)|there is no (\w)", result):
        asked = re.search(r"--rev=(\d+)", call.line)
        store = s.run.store(served_store(s, call), call.via)
        value = s.run.value_at(words[1], int(asked[1]) if asked else store.revision)
        return (words[1], value) == (found[1] or found[4], found[2]) and (
            not found[3] or Change(found[1], value) in s.run.changes(int(found[3]))
        )
    if found := re.match(r"(\d+) keys?(?: and a count of (\d+))?, as of", result):
        modified = [at for key, at in s.run.store(served_store(s, call), call.via).modified.items() if covers(call.line, key)]
        kept = [at for at in modified if at >= int(flag_in(call.line, "min-mod-rev", "0"))]
        if (int(found[1]), int(found[2] or found[1])) != (min(len(kept), int(flag_in(call.line, "limit", "999"))), len(modified)):
            return False
    if found := re.search(r"as of revision (\d+)", result):
        return s.run.members(served_store(s, call))[call.via].revision == int(found[1])
    if found := re.search(r"revision (\d+)", result):
        return made_revision(s, call.line, int(found[1]))
    if found := re.fullmatch(r"lease (L\d)", result):
        return words[0] == "grant" and s.run.granted[s.run.leases[found[1]]] == call.ended
    return not re.search("required|not found|timed out|deadline|closing", result)


def has_failed(s: Said, call: Call, reason: str) -> bool:
    return 0 < call.ended <= s.at and reason in call.error


def errors(s: Said) -> list[str]:
    """Of the quoted request. For any client but c1, the record has only the step that ends it."""
    if re.match(r"(deliver n.->|timeout )c(?!1 )", s.action):
        return [s.action.replace("timeout", "timed out")]
    return [one.error for one in s.calls(s["q"]) if 0 < one.ended <= s.at]


def has_taken_effect(s: Said, line: str) -> bool:
    words = gist(line)
    sent = max(one.step for one in s.calls(line))
    if words[0] == "compact":
        now, then = (any(at.store(one).compacted == int(words[1]) for one in at.up) for at in (s, s.moved(sent)))
        return now and not then
    made = [step for revision, step in s.run.revisions.items() if sent < step <= s.at and made_revision(s, line, revision)]
    if words[0] == "revoke":  # a del also makes a revision of deletions
        return any(count_holders(s.moved(step), words[1]) < count_holders(s.moved(step - 1), words[1]) for step in made)
    return any(words[0] != "del" or not applies_revocation(s.moved(step)) for step in made)


def applies_revocation(s: Said) -> bool:
    return "revoke" in s.log(s.actor)[s.was(s.actor).applied + 1].text


def count_holders(s: Said, lease: str) -> int:
    return sum(f"lease {lease}:" in s.run.shown(s.at, f"{name} leases") for name in s.up)


def is_in_a_log(s: Said, call: Call) -> bool:
    """A put's value is unique. Any other entry counts only if it is newer than the call."""
    if gist(call.line)[0] == "revoke":
        raise NoSubject  # the log does not show the lease
    if gist(call.line)[0] != "put" and len(s.calls(call.line)) > 1:
        raise NoSubject  # nor which of two equal requests an entry is
    known = 0 if gist(call.line)[0] == "put" else max(one.last for one in s.run.members(call.step).values())
    entries = (entry for name in s.up for index, entry in s.log(name).items() if index > known)
    return any(gist(call.line)[: len(gist(one.text))] == gist(one.text) for one in entries)


def has_lasted(s: Said, call: Call) -> bool:
    return is_about(s.run.times[call.ended] - s.run.times[call.step], s["time"])


def is_within_call(s: Said) -> bool:
    end = s.call.ended if 0 < s.call.ended <= s.answer.cursor else s.answer.cursor
    return seconds_in(s["time"]) <= s.run.times[end] - s.run.times[s.call.step] + 2e-6


REQUESTS = [
    event('c1 sends "(?!watch){q}"', is_sent),
    event(r"c1 sends {n} a request: {q}\.$", is_sent),
    past('[Ww]ithout `(?!watch){q}`|c1\'s "(?P<other>[^"]+)"', lambda s: is_line(s) or was_typed(s, s["q"] or s["other"])),
    event("{n} receives c1's request|c1 sent the request to {m}", lambda s: s.action.startswith(f"deliver c1->{s.n or s.m} ")),
    event("{n} forwards c1's request to the leader, {m}", lambda s: s.actor == s.n and s.now().lead == s.m != s.n),
    past(
        "{n} forwarded the proposal to {m}",
        lambda s: s.write.via == s.n != s.m == s.now().lead and s.action.endswith("(propose)") and s.at > s.write.step,
    ),
    state("but no log has it", lambda s: not is_in_a_log(s, s.write)),
    state("{n} has not proposed the request", lambda s: s.write.via == s.n and not is_in_a_log(s, s.write)),
    state(
        "{n} has no read index, which a quorum|{m}'s handler is in its phase|{o} serves no client until it has caught up",
        lambda s: s.call.via == (s.n or s.m or s["o"]) and waits(s, s.call),
    ),
    state("The request has not reached {n}", has_not_reached),
    state("{n}'s response has not reached c1", lambda s: s.call.via == s.n and waits(s, s.call)),
    state('Why is "{q}" still waiting', lambda s: any(waits(s, one) for one in s.calls(s["q"]))),
    state("c1 has no response yet", lambda s: waits(s, s.call)),
    state(
        'Why did "{q}" answer "(?P<result>[^"]+)"',
        lambda s: (
            any(one.ended == s.at and has_result(s, one, s["result"]) for one in s.calls(s["q"]))
            or (s["q"].startswith("authenticate") and ends_login_of_watch(s))
        ),
    ),
    event(
        r"c1 receives: (?P<result>.*)\.$",
        lambda s: any(one.ended == s.at and has_result(s, one, s["result"]) for one in s.run.calls) or ends_login_of_watch(s),
    ),
    state('Why did "{q}" fail with "(?P<reason>[^"]+)"', lambda s: any(s["reason"] in one for one in errors(s))),
    event(
        r"c1's request fails: (?P<reason>.*)\.$",
        lambda s: any(one.ended == s.at and has_failed(s, one, s["reason"]) for one in s.run.calls),
    ),
    state('Why did "{q}" time out', lambda s: any(re.search("timed out|deadline", one) for one in errors(s))),
    event("c1 loses its connection to {n}", lambda s: re.match(rf"deliver {s.n}->c1 .*connection reset", s.action)),
    state('"(?!txn on d/|del d/m/){q}" has not taken effect', lambda s: not has_taken_effect(s, s["q"])),
    state("The write has not taken effect|It may still take effect", lambda s: not has_taken_effect(s, s.write.line)),
    state("It can no longer take effect", lambda s: not has_taken_effect(s.moved(s.run.end), s.write.line)),
    state("It has taken effect", lambda s: is_in_a_log(s, s.write) or has_taken_effect(s, s.write.line)),
    past(
        "{n} applied entry {i}, which made revision {j}",
        lambda s: s.was().applied < s.now().applied == s.i and s.now().revision == s.j,
    ),
    past(
        "The request asks for revision {i}, but {n}'s store is only at revision {j}",
        lambda s: s.now().revision == s.j < s.i and s.steps(rf"c1 (get .*--rev=|compaction ){s.i}\b"),
    ),
    past(
        "{n} served the serializable read from its own store at revision {i}",
        lambda s: s.call.via == s.n and s.at == served_store(s, s.call) and s.now().revision == s.i,
    ),
    state('Why did "{q}" take {time}', lambda s: any(has_lasted(s, one) for one in s.calls(s["q"]))),
    event("After {time}, c1 receives", lambda s: any(one.ended == s.at and has_lasted(s, one) for one in s.run.calls)),
    state("(?:Its longest wait was|The request has waited) {time}", is_within_call),
    state("for {n}(?: to receive it| to handle it| to apply|'s response)", lambda s: s.call.via == s.n),
    state("The request succeeded", lambda s: s.call.ended and not s.call.error),
    state("{n} (?:is handling|has not finished handling) the request", lambda s: s.call.via == s.n and waits(s, s.call)),
    state("{n} responded", lambda s: s.call.via == s.n and not waits(s, s.call)),
    state("The watch has not reached {n}", lambda s: s.run.watches[asked_watch(s)].via == s.n),
    state(
        "No fault held it up",
        lambda s: not s.run.faults[s.call.step] or s.run.times[s.call.ended] - s.run.times[s.call.step] < 0.1,
    ),
    event("The request in the entry has been executed", lambda s: s.now(s.actor).applied > s.was(s.actor).applied),
    event("c1 started this request itself", lambda s: s.action.startswith("c1 ")),
    state("The get reads {key} as of revision {i}", lambda s: f"{s.call.line} ".startswith(f"get {s['key']} --rev={s.i} ")),
    state("reads {key} as of revision {i}, and it did not exist then", lambda s: s.run.value_at(s["key"], s.i) is None),
    state(
        "reads {key} as of revision {i}, and its last change by then was revision {j}",
        lambda s: Change(s["key"], s.run.value_at(s["key"], s.i)) in s.run.changes(s.j),
    ),
]

# -- keys


def asked_member(s: Said) -> str:
    return s.asked(r"On (n\d),")


def applies_change(s: Said) -> bool:
    is_reused = bool(s.steps("install")) and s.store().values.get(s.change.key) == s.change.value
    has_reached = s.now().revision in (s.i - 1, s.i) and s.was().revision <= s.i
    return s.action.startswith(f"run {s.n} apply") and has_reached and (s.change in s.run.changes(s.i) or is_reused)


def is_never_created(s: Said) -> bool:
    written = (revision for revision, step in s.run.revisions.items() if step <= s.at)
    return all(one.key != s["key"] for revision in written for one in s.run.changes(revision))


def last_changes(s: Said) -> set[int]:
    """The revision that last changed the key, as each member has it."""
    changes = [one for one in s.run.revisions if s["key"] in {change.key for change in s.run.changes(one)}]
    return {max((one for one in changes if one <= s.now(name).revision), default=0) for name in s.up}


def is_attached(s: Said, revision: int) -> bool:
    return s["key"].endswith(s.lease) or any(
        s.lease in one.line for one in s.calls(f"put {s['key']} {s.run.value_at(s['key'], revision)}")
    )


KEYS = [
    state('"del (?=d/m/){key}" has not taken effect', lambda s: s["key"] in s.store(s.furthest).values),
    state('"txn on (?=d/){key}[^"]*" has not taken effect', is_never_created),
    state("On {n}, {key} (?:is absent|= {value})", lambda s: s.store().values.get(s["key"], "") == s["value"]),
    state("Why is {key} = {value}(?: on {n})?", lambda s: s.store(s.n or asked_member(s)).values.get(s["key"]) == s["value"]),
    state("Why is there no key {key}(?: on {n})?", lambda s: s["key"] not in s.store(s.n or asked_member(s)).values),
    state(
        "the cluster, where {key} (?:is absent|= {value})",
        lambda s: s.run.value_at(s["key"], max(s.now(one).revision for one in s.up)) == (s["value"] or None),
    ),
    event("{n} applies {change} at revision {i}", applies_change),
    state(
        'last change is c1\'s "{q}", at revision {i}|Revision {j} comes from c1\'s "(?P<other>[^"]+)"',
        lambda s: made_revision(s, s["q"] or s["other"], int(s["i"] or s["j"])),
    ),
    state("No write in this run has created {key}", is_never_created),
    state("No key has been written", lambda s: any(s.now(one).revision == 1 for one in s.up)),
    state(
        "The last change, {change} at revision {i}",
        lambda s: s.change in s.run.changes(s.i) and any(s.now(one).revision == s.i for one in s.up),
    ),
    *in_both_tenses(
        "{n}'s store <is/was> at revision {i} and the cluster at {j}",
        lambda s: (s.now().revision, max(s.now(one).revision for one in s.up)) == (s.i, s.j),
    ),
    state("{n} has yet to apply revision {i}", lambda s: s.now().revision < s.i),
    state("{n} has revision {i}", lambda s: s.now().revision >= s.i),
    state(
        '{key} was last (?:written|changed) by c1\'s "{q}"(?:, at revision {i})?',
        lambda s: gist(s["q"])[1] == s["key"]
        and any(made_revision(s, s["q"], revision) and revision == int(s["i"] or revision) for revision in last_changes(s)),
    ),
    state(
        '{key} was deleted by c1\'s "{q}"',
        lambda s: any(Change(s["key"], None) in s.run.changes(one) and made_revision(s, s["q"], one) for one in last_changes(s)),
    ),
    state(
        "{key} was deleted with its lease {lease}",
        lambda s: any(Change(s["key"], None) in s.run.changes(one) and is_attached(s, one - 1) for one in last_changes(s)),
    ),
    state("{key} is attached to lease {lease}", lambda s: any(is_attached(s, s.now(one).revision) for one in s.up)),
    state("No member has a change of {key}", is_never_created),
    state("{key} does not exist", lambda s: any(s["key"] not in s.store(one).values for one in s.up)),
    state(
        "That change made revision {i}",
        lambda s: any(f"revision {s.i}." in one for _, one in s.answer.links) and s.run.changes(s.i),
    ),
]

# -- watches


def starts_watch(s: Said) -> bool:
    start = int(s.match.groupdict().get("i") or 0)
    return any((one.step, one.key) == (s.at, s["key"]) and start in (0, one.start) for one in s.run.watches.values())


def has_received(s: Said, change: Change) -> bool:
    return any(change in s.run.changes(revision) for revision in s.run.received(s.at, s["w"]))


def has_all_events(s: Said) -> bool:
    """The watch has every change of its key that its member has applied since the watch was created there."""
    created = s.steps(rf"deliver c1->{s.watch.via} .*watch create", since=s.watch.step)
    if not created or f"watch {s['w']}: open at" not in s.run.shown(s.at, "clients"):
        return True
    first = max(s.watch.start, s.run.members(created[-1])[s.watch.via].revision + 2)
    due = [one for one in range(first, s.now(s.watch.via).revision + 1) if s.watch.key in {c.key for c in s.run.changes(one)}]
    return set(due) <= set(s.run.received(s.at, s["w"]))


def asked_watch(s: Said) -> str:
    return s.asked(r"\b(w\d+)")


WATCHES = [
    event("c1 (?:starts|asks {n}) to watch {key}(?: from revision {i})?", starts_watch),
    event("{n} receives a request to watch", lambda s: re.match(rf"deliver c1->{s.n} .*watch create", s.action)),
    event("c1's watch is established", lambda s: "(watch created" in s.action),
    state(r"Why has {w} received no event\?", lambda s: not s.run.received(s.at, s["w"])),
    state(
        'Why has {w} received no event for "{q}"',
        lambda s: not any(
            made_revision(s, s["q"], one) and s.run.revisions[one] > s.calls(s["q"])[-1].step
            for one in s.run.received(s.at, s["w"])
        ),
    ),
    state("Why has {w} received nothing more", lambda s: s.run.received(s.at, s["w"])),
    state("{w} has no event to deliver", has_all_events),
    state("(?<!will ){w} receives? {change}", lambda s: has_received(s, s.change)),
    state(
        "(?:Why did )?{w} (?:not received?|has not received|miss) {change}",
        lambda s: s.change.value is None or not has_received(s, s.change),
    ),
    state(
        "Why was {w} canceled|(?P<ended>w\\d+) ends",
        lambda s: f"watch {s['w'] or s['ended']}: canceled" in s.run.shown(s.at, "clients"),
    ),
    state(r"outside the watched keys \({key}\)", lambda s: s.run.watches[asked_watch(s)].key == s["key"]),
    state(
        "watcher on {n} is synced|watcher is synced with {m}'s store",
        lambda s: s.run.watches[asked_watch(s)].via == (s.n or s.m) and " synced:" in s.run.shown(s.at, f"{s.n or s.m} watch"),
    ),
    state("the watch, which starts at revision {i}", lambda s: s.run.watches[asked_watch(s)].start in (0, s.i)),
    state("{w} asked to start at revision {i}", lambda s: s.watch.start == s.i),
    state("before {n} created the watch", lambda s: s.run.watches[asked_watch(s)].via == s.n),
    state("{w} has missed no change", has_all_events),
    state("No watched key has changed since the start of {w}", has_all_events),
    state(
        "Why has {w} received no event of {key}",
        lambda s: all(one.key != s["key"] for revision in s.run.received(s.at, s["w"]) for one in s.run.changes(revision)),
    ),
    *in_both_tenses(
        "{n} <cancels it/canceled the watch>",
        lambda s: s.run.watches[asked_watch(s)].via == s.n
        and s.at > s.run.watches[asked_watch(s)].step
        and s.now().lead == "none",
    ),
    state(
        "The watcher waits for revision {i}, but {n}'s store is only at revision {j}",
        lambda s: s.run.watches[asked_watch(s)].start <= s.i > s.now().revision == s.j,
    ),
    past("still needed revision {i}, but {n} had compacted at revision {j}", lambda s: s.i < s.store().compacted == s.j),
    state(
        r"{n} stopped at step \d+, so c1 must resume the watch",
        lambda s: s.run.watches[asked_watch(s)].via == s.n and s.steps(f"crash {s.n}"),
    ),
]

# -- leases


def holders(s: Said) -> list[str]:
    return [name for name in s.up if f"lease {s.lease}:" in s.run.shown(s.at, f"{name} leases")]


def is_revoked(s: Said) -> bool:
    return set(holders(s.moved(s.at - 1))) > set(holders(s))


def ttl_of(s: Said, lease: str) -> int:
    found = (re.search(rf"lease {lease}: (\d+) s", s.run.shown(s.at, f"{name} leases")) for name in s.up)
    return next((int(one[1]) for one in found if one), 0)


def has_time_left(s: Said) -> bool:
    lefts = (re.search(rf"lease {s.lease}: {s.i} s, (\d+) s left", s.run.shown(s.at, f"{name} leases")) for name in s.up)
    return any(int(one[1]) == (int(float(s["time"].split()[0])) if s["time"].endswith(" s") else 0) for one in lefts if one)


def renewals(s: Said, lease: str) -> list[Call]:
    return [one for one in s.run.calls if gist(one.line) == ("renew", lease) and one.step <= s.at]


def was_renewed(s: Said, lease: str) -> bool:
    """The history does not show which lease a program renews."""
    return bool(renewals(s, lease) or s.steps(r"deliver c[2-9].*keep-?alive"))


def asked_lease(s: Said) -> str:
    return s.run.leases[s.asked(r"\b(L\d)\b")]


def has_expired(s: Said) -> bool:
    """The TTL has passed since the grant, and since the last renewal that was answered."""
    starts = [one.step for one in renewals(s, s.lease) if 0 < one.ended <= s.at and not one.error] + [s.run.granted[s.lease]]
    ttl = ttl_of(s.moved(s.run.granted[s.lease]), s.lease) - 0.01
    return s.run.times[s.at] - s.run.times[min(max(starts), s.at)] >= ttl or len(s.run.leaders) > 1 and s.run.times[s.at] >= ttl


def is_past_deadline(s: Said) -> bool:
    """A student's wrong countdown sets another deadline than the TTL does."""
    if not s.run.console.function.startswith("countdown"):
        return has_expired(s)
    return any(s.shows(f"{name} leases", rf"^lease {s.lease}: .*, 0 s left") for name in s.up)


LEASES = [
    event(
        "c1 asks for lease {lease}, with a TTL of {i} s",
        lambda s: any((one.step, one.ended) == (s.at, s.run.granted[s.lease]) for one in s.calls(f"lease grant {s.i}")),
    ),
    state("[Ll]ease {lease} still exist", holders),
    state(
        "Why did lease {lease} (?:expire|end)|Lease (?P<gone>L\\d) no longer exists", lambda s: not s["lease"] or is_revoked(s)
    ),
    event("Lease {lease} is revoked", is_revoked),
    past("Lease {lease} was revoked by c1", lambda s: s.calls(f"lease revoke {s.lease}")),
    state("Lease {lease} has {time} left of its {i} s", has_time_left),
    state("{lease} has expired|Lease (?P<old>L\\d) expired under", lambda s: not s["lease"] or is_past_deadline(s)),
    state("{n} treats lease {lease} as expired", lambda s: s.steps(f"run {s.n} lease") and s.n in holders(s)),
    past(
        "{n} saw no keep-alive for {lease} within its TTL of {i} s",
        lambda s: s.now().role == "leader" and ttl_of(s, s.lease) == s.i and has_expired(s),
    ),
    event(
        "{n} (?:finds that|treats) {lease} (?:has|as) expired, and proposes",
        lambda s: s.action.startswith(f"run {s.n} lease") and s.n in holders(s),
    ),
    event(
        "{n} receives the last keep-alive for {lease}",
        lambda s: s.actor == s.n and s.now().role == "leader" and was_renewed(s, s.lease),
    ),
    state("Its last keep-alive restarted the TTL", lambda s: renewals(s, asked_lease(s))),
    state(
        "No client sent a keep-alive in that time",
        lambda s: all(one.ended and one.ended <= s.at for one in renewals(s, asked_lease(s))),
    ),
    past(
        "The put at revision {i} named none, so it detached {key} from {lease}",
        lambda s: [one.key for one in s.run.changes(s.i)] == [s["key"]]
        and any(s.lease in one.line for one in s.calls(f"put {s['key']} {s.run.value_at(s['key'], s.i - 1)}")),
    ),
    state("{lease}(?:, which)? has {time} left, with a TTL of {i} s", has_time_left),
    past(
        "{lease}(?:, which)? expired: the leader {n} saw no keep-alive within its TTL of {i} s",
        lambda s: s.now().role == "leader" and ttl_of(s, s.lease) == s.i and has_expired(s),
    ),
    state("{lease}(?:, which)? expired {time} ago", lambda s: holders(s) and has_expired(s)),
    state("{lease}(?:, which)? cannot expire", holders),
    past("{lease}, which was revoked by c1", lambda s: s.calls(f"lease revoke {s.lease}")),
    state(
        "c1's keep-alive did not get through",
        lambda s: any(one.error or waits(s, one) for one in renewals(s, asked_lease(s))),
    ),
    state("last keep-alive restarted the TTL", lambda s: was_renewed(s, asked_lease(s))),
]

# -- storage


def file_size(s: Said, name: str) -> tuple[int, int]:
    """In KiB: the file, and its free pages."""
    size, used = map(int, re.findall(r"\d+", s.run.shown(s.at, f"print [{name}.db_size, {name}.db_size_in_use]")))
    return size // 1024, (size - used) // 1024


def has_size(s: Said, name: str, size: int) -> bool:
    return s.now(name).is_up and file_size(s, name)[0] == size


def has_free_pages(s: Said) -> bool:
    """The status counts the pages that the last commit freed as still in use."""
    name = s.asked(r"\b(n\d)")
    return has_size(s, name, s.i) and file_size(s, name)[1] <= s.j < s.i


def obsolete_records(s: Said) -> int:
    """All revisions in the key index, except each existing key's last one."""
    index = "".join(re.findall(r"^index .*$", s.run.shown(s.at, f"{s.n} bucket"), re.MULTILINE))
    index = "".join(re.findall(r"\[\[.*?]]", index))
    return len(re.findall(r"\d+(?:\.\d+)?", index)) - len(re.findall(r"\d\]\]", index))


def snapshot_indexes(s: Said, name: str) -> list[int]:
    return [int(one, 16) for one in re.findall(r"-([0-9a-f]{16})\.snap ", s.run.shown(s.at, f"{name} disk"))]


def has_never_shrunk(s: Said) -> bool:
    name = s.asked(r"\b(n\d)")
    sizes = [file_size(s.moved(at), name)[0] for at in (0, s.at) if s.run.members(at)[name].is_up]
    return sizes == sorted(sizes)


def is_count_of_writes(s: Said) -> bool:
    """A deletion of nothing, or a program's request, may or may not count."""
    done = [gist(one.line)[0] for one in s.run.calls if 0 < one.ended <= s.answer.step and not one.error]
    return (
        done.count("put")
        <= s.i
        <= done.count("put") + done.count("del") + len(s.moved(s.answer.step).steps(r"deliver c[2-9].*\((txn|delete)"))
    )


STORAGE = [
    state("the last of {i} writes", is_count_of_writes),
    state("{n}'s (?:backend )?file takes? {i} KiB", lambda s: has_size(s, s.n, s.i)),
    state("Of the file's {i} KiB, {j} KiB are free pages, which", has_free_pages),
    state("Only `defrag` shrinks the file", has_never_shrunk),
    state("add records: {n} keeps {i} obsolete records? .old versions and tombstones", lambda s: obsolete_records(s) == s.i),
    state(
        "Why has {n} not compacted|{m} still has every revision|{o} has not applied the compaction",
        lambda s: s.store(s.n or s.m or s["o"]).compacted <= 0,
    ),
    state("No client has requested a compaction", lambda s: not s.steps("c1 compaction")),
    state("^c1 requested it", lambda s: s.steps("c1 compaction")),
    state(
        "{n} compact at revision {i}|{m} has no history before revision {j}",
        lambda s: s.store(s.n or s.m).compacted == int(s["i"] or s["j"]),
    ),
    event(
        "{n} compacts its store: revisions before {i}",
        lambda s: s.run.store(s.at - 1, s.n).compacted < s.store().compacted == s.i,
    ),
    state("Why has {n} taken no snapshot", lambda s: not snapshot_indexes(s, s.n)),
    state(
        "{n} (?:take|has) a snapshot at index {i}",
        lambda s: s.moved(s.answer.cursor).now().applied >= s.i
        and (s.i in snapshot_indexes(s.moved(s.run.end), s.n) or s.now().applied == s.i),
    ),
    state(r"--snapshot-count \({i}\)", lambda s: f"--snapshot-count {s.i} " in s.run.script[0]),
    state("Why did {n} need a snapshot from {m}", lambda s: s.action.startswith(f"deliver {s.m}->{s.n} snapshot")),
    event("{n} receives {m}'s snapshot", lambda s: s.action.startswith(f"deliver {s.m}->{s.n} snapshot")),
    past(
        "{n} needed entry {i}, which {m} never had",
        lambda s: s.now().last + 1 == s.i < min(s.log(s.m), default=0) and any("snapshot restore" in one for one in s.run.script),
    ),
    past(
        "{n} lost its commit index of {i} in its crash",
        lambda s: s.action.startswith(f"crash {s.n}") and s.was().commit == s.i,
    ),
    state("It was applied, but had nothing to change", lambda s: is_in_a_log(s, s.write) and s.now(s.furthest).revision == 1),
    past("{n} needed entry {i}, which {m} had dropped", lambda s: s.now().last + 1 == s.i < min(s.log(s.m), default=0)),
    event("{n} drops entry {i} from its log", lambda s: s.i in s.run.log(s.at - 1, s.n) and s.i not in s.log()),
    state("No client has compacted the history", lambda s: all(s.store(one).compacted <= 0 for one in s.up)),
    state("auto-compaction is off", lambda s: "auto-compaction" not in s.run.script[0]),
    state("The compaction has deleted the old records", lambda s: s.store(s.asked(r"\b(n\d)")).compacted > 0),
    state("The file holds {i} live keys?", lambda s: len(s.store(s.asked(r"\b(n\d)")).values) == s.i),
    state("it keeps only {i} ", lambda s: f"--snapshot-catchup-entries {s.i}" in s.run.script[0]),
    state("{n} has compacted", lambda s: s.store().compacted > 0),
]

CLAIMS = REQUESTS + KEYS + WATCHES + LEASES + STORAGE
