"""Claims about what is not simulated: real clients, members in other processes, and students' code."""

import base64
import re

from auth_claims import caller, may
from claim import Said, past, state
from wire import decoded


def request(s: Said) -> list[str]:
    """The real client's last one: its member, "ask", the method, the message and the token."""
    return s.run.actions[s.steps("c101 guest .* ask ")[-1]].split()[3:]


def fields(s: Said) -> dict[int, int | bytes]:
    return decoded(base64.b64decode(request(s)[3]))


def was_refused(s: Said, error: str) -> bool:
    return bool(re.match(rf"deliver {s.n or 'n.'}->c\d+ .*{re.escape(error)}", s.run.actions[s.answer.step]))


def keys_asked(s: Said) -> set[bool]:
    """For each key of the range, whether a role grants it."""
    is_can = s.answer.question.startswith("can ")
    user, verb, *keys = s.answer.question.split()[1:] if is_can else [caller(s), *s.line.split(" --")[0].split()]
    end = keys[1] if len(keys) > 1 and verb != "put" else keys[0] + "\0"
    return {may(s, user, "write" if verb in ("put", "del") else "read", key) for key in "abcd" if keys[0] <= key < end}


CLAIMS = [
    state(
        "The put of {key} sets --ignore-value, but also has the value {value}",
        lambda s: fields(s) == {1: s["key"].encode(), 2: s["value"].encode(), 5: 1},
    ),
    state("The transaction has an operation that is neither", lambda s: fields(s)[2] == b""),
    state("The grant to role {role} carries no permission", lambda s: fields(s) == {1: s["role"].encode()}),
    state("The auth token is malformed: a simple", lambda s: not re.search(r"\.\d+$", request(s)[4])),
    state("The auth token is not a JWT", lambda s: request(s)[4].count(".") != 2),
    state(
        "The JWT was not issued by this cluster|{n} has no record of the login that issued",
        lambda s: request(s)[4] and not s.steps(r"deliver c.*\(authenticate"),
    ),
    state(r"{n} (?:could not execute `{q}`|returned this error itself): (?P<x>.*)\.$", lambda s: was_refused(s, s["x"])),
    state("{n} stopped, which ended the watch stream", lambda s: s.steps(f"crash {s.n}", s.steps(f"c101 .* {s.n} watch")[-1])),
    state(
        "The watch's state is: (?P<x>.*)",
        lambda s: ("stopped" in s["x"]) == bool(s.steps(r"deliver n.->c101 .*reset")),
    ),
    state("The watcher on {n} is synced: each write", lambda s: s.value(f"{s.n}.watchers(synced)") != "0"),
    state("{n} has not responded", lambda s: s.call.via == s.n and not s.steps(f"deliver {s.n}->c1", s.call.step)),
    state(
        "{n} has forwarded the proposal to a leader in another",
        lambda s: s.now().role == "follower" and s.now().lead not in s.run.names and s.steps(r".*\(propose", s.write.step),
    ),
    state(
        "{n} has entry {i}, but its leader in another process has not",
        lambda s: s.now().lead not in s.run.names and s.now().commit < s.i <= s.now().last,
    ),
    state("(?<!not )all of it is granted, but .* refuses it", lambda s: keys_asked(s) == {True} and "denied" in s.call.error),
    state("not all of it is granted, but .* allows it", lambda s: False in keys_asked(s)),
    state("no {x} range contains it", lambda s: keys_asked(s) == {False}),
    state("but your function", lambda s: s.run.console.function),
    past("{n} calls your ", lambda s: s.run.console.function and s.actor == s.n),
]
