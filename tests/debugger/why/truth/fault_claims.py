"""Claims about faults: which one happened when, and which are in force."""

import re
from functools import partial

from claim import Said, event, in_both_tenses, names_in, past, seconds_in, state

LANES = {"raft": "raft", "Raft": "raft", "apply": "apply"}
# The name of a fault or its clause, and the action that begins it.
NAMED_FAULTS = {
    r"the crash of (n\d)": r"crash \1",
    r"the pause of (n\d)(?!'s)": r"freeze \1",
    r"the slow disk of (n\d)": r"disk \1 fsync [1-9]",
    r"the partition": "cut ",
    r"the cut (?:link from )?(n\d)(?:->| to )(n\d)": r"cut \1->\2",
    r"the (?:hold|delay) of (?:[a-z ]+ from )?(n\d)(?:->| to )(n\d)": r"hold \1->\2",
    r"the (?:hold|pause) of (n\d)(?:'s)? (?i:raft)": r"hold \1 raft",
    r"the (?:hold|pause) of (n\d)(?:'s)? apply": r"hold \1 apply",
}


def is_named_fault(name: str, action: str, s: Said) -> bool:
    named = re.match(name, s.match[0])
    assert named
    steps = s.run.steps(named.expand(action))
    if s["i"]:
        return s.i in steps
    return any(step <= s.at for step in steps)


def is_cut(s: Said, one: str, other: str) -> bool:
    return s.has(f"cut {one}->{other}")


def is_stopped(s: Said, name: str) -> bool:
    return not s.now(name).is_up or any(
        s.has(one) for one in (f"freeze {name}", f"hold {name} raft", f"disk {name}", f"clock {name}")
    )


def is_apart(s: Said, one: str, other: str) -> bool:
    links = [f"{verb} {a}->{b}" for verb in ("cut", "hold", "link") for a, b in ((one, other), (other, one))]
    return one != other and (is_stopped(s, other) or is_stopped(s, one) or any(s.has(link) for link in links))


def reaches_quorum(s: Said, name: str) -> bool:
    return not is_stopped(s, name) and sum(not is_apart(s, name, other) for other in s.run.names) >= s.quorum


def is_isolated(s: Said) -> bool:
    others = [one for one in s.run.names if one not in s.ns]
    return bool(others) and all(is_cut(s, a, b) and is_cut(s, b, a) for a in s.ns for b in others)


def are_fsyncs_slow(s: Said) -> bool:
    return all(s.has(f"disk {one} fsync {round(seconds_in(s['time']) * 1e9)}ns") for one in s.ns)


def is_whole_log_on_disk(s: Said) -> bool:
    name = s.actor or s.asked(r"\b(n\d)")
    return s.run.durable(s.at - 1, name) == s.was(name).last


def has_stayed_down(s: Said) -> bool:
    name = s.asked(r"\b(n\d)")
    return all(not s.run.members(at)[name].is_up for at in range(s.answer.step, s.answer.cursor + 1))


CLAIMS = [
    *(
        state(name + r"[a-z ]*?(?: \(step {i}\)|(?=[,.]| and ))", partial(is_named_fault, name, action))
        for name, action in NAMED_FAULTS.items()
    ),
    event("{n} crashes", lambda s: s.action.startswith(f"crash {s.n}")),
    past("{n} crashed", lambda s: s.action.startswith(f"crash {s.n}")),
    past("{n} stopped at step {i}", lambda s: s.run.actions[s.i].startswith(f"crash {s.n}")),
    event("The crash was injected", lambda s: s.action.startswith("crash")),
    event("Its whole log is on disk|Every log entry had already been fsynced", is_whole_log_on_disk),
    event("{n} restarts and recovers its log up to entry {i}", lambda s: s.action == f"restart {s.n}" and s.now().last == s.i),
    state("It has not been restarted since", has_stayed_down),
    past("{n} went down, and restarted", lambda s: s.action == f"restart {s.n}"),
    *in_both_tenses("{ns} <is|are/was|were> down", lambda s: not any(s.now(one).is_up for one in s.ns)),
    *in_both_tenses("{ns}(?:'s process)? <is|are/was|were> paused", lambda s: all(s.has(f"freeze {one}") for one in s.ns)),
    event("{n}'s process (?:resumes|continues)", lambda s: s.action == f"thaw {s.n}"),
    *in_both_tenses(
        r"{n}'s (?P<lane>[Rr]aft|apply) (?:loop|lane \(goroutine\)) <is/was> (?:held|paused)",
        lambda s: s.has(f"hold {s.n} {LANES[s['lane']]}"),
    ),
    event(
        r"{n}'s (?P<lane>[Rr]aft|apply) (?:loop|lane \(goroutine\)) resumes",
        lambda s: s.action == f"release {s.n} {LANES[s['lane']]}",
    ),
    *in_both_tenses("{ns}'s fsyncs <take/took> {time}", are_fsyncs_slow),
    *in_both_tenses("the fsyncs of {ns} <take/took> {time}", are_fsyncs_slow),
    event("{n}'s fsyncs take the usual time", lambda s: s.action.startswith(f"disk {s.n}") and not s.has(f"disk {s.n}")),
    *in_both_tenses("{ns} <is|are/was|were> partitioned from the other members", is_isolated),
    *in_both_tenses(
        "{n} <is/was> partitioned from {ns}", lambda s: all(is_cut(s, s.n, one) and is_cut(s, one, s.n) for one in s.ns)
    ),
    *in_both_tenses("[Tt]he link between {n} and {m} <is/was> cut", lambda s: is_cut(s, s.n, s.m) and is_cut(s, s.m, s.n)),
    *in_both_tenses("[Tt]he links? from {n} to {ns} <is|are/was|were> cut", lambda s: all(is_cut(s, s.n, one) for one in s.ns)),
    event("The link from {n} to {m} is healed", lambda s: s.action == f"mend {s.n}->{s.m}"),
    event("The link between {n} and {m} is healed", lambda s: s.action in (f"mend {s.n}->{s.m}", f"mend {s.m}->{s.n}")),
    event("The link was cut in this direction only", lambda s: not is_cut(s, *reversed(names_in(s.action)))),
    event("The link was cut in both directions", lambda s: is_cut(s, *reversed(names_in(s.action)))),
    *in_both_tenses("[Mm]essages from {n} to {ns} <are/were> held", lambda s: all(s.has(f"hold {s.n}->{one}") for one in s.ns)),
    *in_both_tenses("[Mm]essages from {n} to c1 <are/were> held", lambda s: s.has(f"hold {s.n}->c1")),
    *in_both_tenses(
        "[Tt]he link between (?P<x>c.) and {n} <is/was> cut", lambda s: is_cut(s, s["x"], s.n) and is_cut(s, s.n, s["x"])
    ),
    event("Messages from {n} to {m} are released", lambda s: s.action.startswith(f"release {s.n}->{s.m}")),
    *in_both_tenses(
        "{n} (?:kn[eo]ws? of no leader and )?<cannot/could not> reach {ns}", lambda s: all(is_apart(s, s.n, one) for one in s.ns)
    ),
    past("{n}'s election timeout.*it could not reach a quorum", lambda s: s.now().is_up and not reaches_quorum(s, s.n)),
    state("No member can reach a quorum", lambda s: not any(reaches_quorum(s, one) for one in s.up)),
    state(
        "(?:Why are w|W)rites through {n} (?:are )?held up",
        lambda s: not any(
            s.now(one).role == "leader" and s.now().lead == one and reaches_quorum(s, one) and not is_apart(s, s.n, one)
            for one in s.up
        ),
    ),
    state(
        "Why can {n} not serve writes",
        lambda s: s.up != s.run.names or any(not one.startswith(("disk", "link")) for one in s.run.faults[s.at]),
    ),
    state("Why is {n} down", lambda s: not s.now().is_up),
    state("and has not been restarted since", has_stayed_down),
]
