"""Claims about the fate of one entry, write or program, and about when a fault ended."""

import re

from claim import Said, event, past, state
from raft_claims import asked_entry


def has_asked_entry(s: Said, name: str) -> bool:
    entry = s.log(name).get(asked_entry(s))
    return bool(entry and entry.term == int(s.asked(r"entry \d+, term (\d+)")))


def was_on_majority(s: Said) -> bool:
    is_last_of_term = max(s.now(one).term for one in s.up) == s.t + 1
    return is_last_of_term and len(s.ns) >= s.quorum and [one for one in s.up if has_asked_entry(s, one)] == s.ns


def ends_log_with_term(s: Said) -> bool:
    return s.now().role == "candidate" and s.log()[s.now().last].term == s.t


def is_overwritten_later_write(s: Said) -> bool:
    later = s.moved(s.answer.cursor).calls(s["q"])[-1]
    key, value = s.call.line.split()[1:3]
    return later.step > s.call.ended and not later.error and s.moved(s.answer.cursor).value(f'value("{key}")') == value


def has_failed_login(s: Said) -> bool:
    """The login was refused, or it timed out. `show` lists it as a call with the watch's own line."""
    timeout = rf"call +\d+ .*--name={s['w']} .*: context deadline exceeded"
    return bool(s.steps(rf"deliver n.->{s['c']} .*authentication failed") or re.search(timeout, s.run.shown(s.at, "clients")))


CLAIMS = [
    event("{n} becomes the leader of term {t}, with(?P<out>out)? the entry", lambda s: has_asked_entry(s, s.n) != bool(s["out"])),
    past("By the end of term {t}, a majority had it: {ns}", was_on_majority),
    past("{n} could still win, because its log ended with an entry of term {t}", ends_log_with_term),
    state(
        "That was the state at step {i}; the fault ended at step {j}",
        lambda s: s.i < s.j <= s.answer.cursor and s.j in s.run.steps("mend|release|thaw|restart|join|disk|link|clock"),
    ),
    state('It overwrote c1\'s "{q}", which was sent later', is_overwritten_later_write),
    state("{c} gave up {w}: its login failed", has_failed_login),
    state(
        "{c}'s program {x} had given up renewing it",
        lambda s: re.search(rf"program {s['x']}: is over", s.run.shown(s.at, "clients")),
    ),
]
