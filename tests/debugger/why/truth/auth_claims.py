"""Claims about users, roles and tokens. What a user may do is worked out here from the roles that `show auth` lists."""

import re

from claim import Said, event, state
from record import covers, flag_in


def auth(s: Said) -> str:
    return s.run.shown(s.at, f"{s.n or (s.actor if s.actor in s.up else s.furthest)} auth")


def roles_of(s: Said, user: str) -> list[str]:
    listed = re.findall(rf"^user {user}\b.*?:(.*)$", auth(s), re.MULTILINE)[0]
    return [role for role in re.findall(r"\w+", listed) if role == "root" or has(s, f"role {role}")]


def has(s: Said, thing: str) -> bool:
    return bool(re.search(rf"^{thing}\b", auth(s), re.MULTILINE))


def grants(s: Said, user: str) -> list[tuple[str, str, str]]:
    """Each is a permission's type, its key and its end."""
    rows = " ".join(row for role in roles_of(s, user) for row in re.findall(rf"^role {role}:.*$", auth(s), re.MULTILINE))
    return re.findall(r'(read|write|readwrite) "([^"]*)"(?: to "([^"]*)")?', rows)


def may(s: Said, user: str, verb: str, key: str) -> bool:
    if not has(s, f"user {user}"):
        return False
    ranges = [(first, end or first + "\0") for kind, first, end in grants(s, user) if verb in kind]
    return "root" in roles_of(s, user) or any(first <= key < end for first, end in ranges)


def caller(s: Said) -> str:
    """An answer about a read or a key can tell of another user's write."""
    write = re.search(r'"([^"]+)" has not taken effect', s.answer.short)
    return flag_in(s.calls(write[1])[-1].line if write else s.line, "user").split(":")[0]


def revision(s: Said, name: str) -> int:
    return int(s.value(f"{name}.auth_revision"))


def is_granted_in_part(s: Said) -> bool:
    keys = [key + rest for key in "abcd" for rest in ("", "/x")]
    return {may(s, caller(s), "read", key) for key in keys if covers(s.line, key)} == {True, False}


def took_permission(s: Said) -> bool:
    verb, key = "write" if s.line.startswith(("put", "del")) else "read", s.line.split()[1]
    if attached := re.search(r"may not (\w+) (\S+), which is attached", s.answer.text):
        verb, key = attached.groups()
    had = [s.moved(one.step) for one in s.calls(s["q"])]
    return any(may(then, caller(s), verb, key) for then in had) and not may(s, caller(s), verb, key)


def lists_grants(s: Said) -> bool:
    said = re.findall(r"(\w+) on (the single key )?([^\s,]*[^\s,.])", s.match[0])
    listed = [(bool(single), key) for _, single, key in said]
    return sorted(listed) == sorted((not end, key + "*" * bool(end)) for _, key, end in grants(s, caller(s)))


def idle_time(s: Said) -> float:
    """Since the request that got or last used the token."""
    earlier = [
        step for step in s.steps(rf"c1 .*{s.line.split()[0]} .*--user={caller(s)}:") if not s.run.actions[step].endswith(s.line)
    ]
    return s.run.times[s.at] - s.run.times[earlier[-1]]


def is_sent_again(s: Said) -> bool:
    return len(s.steps(rf"deliver c1->.*\((?!auth).* request, call {s.call.number}\)")) > 1


PERMISSIONS = [
    state("Authentication (?:is|was) off(?: on {n}, and roles|, so user {user} cannot)", lambda s: has(s, "auth off")),
    state("Authentication is off, so every request|authentication is off", lambda s: has(s, "auth off")),
    state("the user does not exist", lambda s: not has(s, "user " + s.asked(r"^can (\w+)"))),
    state(
        "the member's permission cache is empty",
        lambda s: grants(s, caller(s)) and s.value(f'{s.call.via}.readable("{caller(s)}")') == "[]",
    ),
    state(
        "the request's auth revision is too old", lambda s: revision(s.moved(s.call.step), s.call.via) < revision(s, s.call.via)
    ),
    state(
        "{n} applied the entry and {m} rejected it",
        lambda s: [s.line.split()[2] in s.store(one).values.values() for one in (s.n, s.m)] == [True, False],
    ),
    state(
        "{n} applied .* {m} rejected it: their auth revisions are {i} and {j}",
        lambda s: (revision(s, s.n), revision(s, s.m)) == (s.i, s.j),
    ),
    state("Authentication is enabled|Authentication was on", lambda s: has(s, "auth on")),
    state("the request .*names no user|asked for no user for this request", lambda s: not caller(s)),
    state("User {user} does not exist(?: on {n}|, although etcd|, and `auth)?", lambda s: not has(s, f"user {s['user']}")),
    state("Role {role} does not exist", lambda s: not has(s, f"role {s['role']}")),
    state("(?P<x>User|Role) {user} already exists", lambda s: has(s, f"{s['x'].lower()} {s['user']}")),
    state("User {user} does not have the role {role}", lambda s: s["role"] not in roles_of(s, s["user"])),
    state("User {user} has the role {role}", lambda s: s["role"] in roles_of(s, s["user"])),
    state("User {user} has no role, and so may not", lambda s: not roles_of(s, s["user"])),
    state("No role of user {user} may {x} {key}", lambda s: not may(s, s["user"], s["x"], s["key"])),
    state("the user has the roles? {words}", lambda s: s["words"].split(" and ") == roles_of(s, caller(s))),
    state("User {user} may not read .*: only a part is granted, by", is_granted_in_part),
    state(
        "User {user} may {x} {key}: allowed by role {role}",
        lambda s: may(s, s["user"], s["x"], s["key"]) and s["role"] in roles_of(s, s["user"]),
    ),
    state("allowed, because the member omits the check", lambda s: s.steps("rule check_.* off")),
    state("User {user} (?:may send this request|passes all {i} lookups)", lambda s: caller(s) == s["user"] and not s.call.error),
    state("The user's roles? grants? (?:only .*|nothing)", lists_grants),
    state('"{q}" took (?:that|the) permission away', took_permission),
    state("which is returned by --prev-kv", lambda s: "--prev-kv" in s.line),
    state("{key}, which is attached to lease {lease}", lambda s: s.shows(f"{s.furthest} leases", f'{s.lease}.*"{s["key"]}"')),
    state("Role {role} has no permission on exactly {key}", lambda s: not has(s, f'role {s["role"]}:.*"{s["key"]}')),
    state("The name of the new {x} is empty", lambda s: s.line.startswith(f'{s["x"]} add ""')),
    state("{n} had not applied the last change of users", lambda s: revision(s, s.n) < revision(s, s.furthest)),
]

TOKENS = [
    state(
        "The password given for user {user} is wrong",
        lambda s: has(s, f"user {s['user']}")
        and flag_in(s.line, "user").split(":", 1)[1] not in s.done(f"user add {s['user']}")[-1].line,
    ),
    state("User {user} was created with --no-password", lambda s: s.done(f"user add {s['user']} --no-password")),
    state('It comes after c1\'s "{q}"', lambda s: s.done(s["q"]) and caller(s) == s["q"].split()[-1]),
    state('Why did "{q}" need a new token|After ".*" and a new login|Its first token was rejected', is_sent_again),
    state(
        "The auth token expired on {n} after {i} s without use|drops the auth token, which has not been used for {j} s",
        lambda s: idle_time(s) >= int(s["i"] or s["j"]) == int(s.flag("auth-token-ttl", "300")),
    ),
    state(
        "{n} has restarted since the login",
        lambda s: s.run.times[s.at] - s.run.times[s.steps(f"restart {s.n}")[-1]] < idle_time(s),
    ),
    state("{n} has revoked the auth token since", lambda s: s.steps(f"c1 user (passwd|delete) {caller(s)}")),
    state(
        "{n}'s token provider is off, so it|{m} rejects its own revocation",
        lambda s: s.flag("bug") == "13172" and s.steps(f"deliver n.->{s.n or s.m} snapshot"),
    ),
    state(
        "The JWT has outlived its TTL of {i} s, by {n}'s clock, which is (?P<ahead>.*) ahead",
        lambda s: s.flag("auth-token") == "jwt"
        and int(s.run.actions[s.steps(f"wallclock {s.n}")[-1]].split()[2][:-2]) > s.i * 1e9,
    ),
    event(
        "{n} applies it, which raises the auth revision to {i}",
        lambda s: revision(s.moved(s.at - 1), s.n) < revision(s, s.n) == s.i,
    ),
    state("carries auth revision {i}, but {n} is at auth revision {j}", lambda s: s.i < revision(s, s.n) == s.j),
    state(
        '"{q}" raised the auth revision after',
        lambda s: revision(s.moved(s.calls(s["q"])[-1].step), s.call.via) < revision(s, s.call.via),
    ),
    state("the login, and a JWT keeps the one", lambda s: s.flag("auth-token") == "jwt"),
    state("after the request was authenticated", lambda s: s.flag("auth-token") != "jwt" and caller(s)),
    state(
        r"a preparatory (?:RPC|request) \(log in as {user}\)(?:, not the request)?",
        lambda s: s.steps(f"c. .*--user={s['user']}:"),
    ),
    state(
        "The watch waits for its client to log in",
        lambda s: caller(s) and not s.shows("clients", "open at .*" + re.escape(s.line)),
    ),
]

CLAIMS = PERMISSIONS + TOKENS
