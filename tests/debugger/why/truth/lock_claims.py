"""Claims about locks. A program's belief is the term `holds`, and its key is the one that its transaction created."""

import re

from claim import NoSubject, Said, event, is_about, past, state


def name_of(s: Said, group: str = "p") -> str:
    return s[group].split()[-1]


def line_of(s: Said, group: str = "p") -> str:
    """As in "waits: etcdctl lock d --name=p"."""
    return str(re.findall(rf"{s[group][:2]} program {name_of(s, group)}: (.*)", s.run.shown(s.at, "clients"))[0])


def contends(s: Said, lock: str, group: str = "p") -> bool:
    return bool(re.search(rf"(lock|elect) {lock} ", line_of(s, group)))


def believes(s: Said, group: str = "p") -> bool:
    return contends(s, s["key"] or r"\S+", group) and s.value(f"holds({name_of(s, group)})") == "true"


def keys_by_age(s: Said) -> dict[int, str]:
    rows = re.findall(r'^"(.*)" = ".*"  create (\d+)', s.run.shown(s.at, f"{s.furthest} store"), re.MULTILINE)
    return dict(sorted((int(created), key) for key, created in rows))


def token(s: Said, name: str) -> int:
    """The revision that created the program's key."""
    revision = int(s.moved(s.run.end).value(f"token({name})"))
    if revision == 0:
        raise NoSubject  # the program never learned it
    return revision


def queue(s: Said, lock: str) -> list[int]:
    return [created for created, key in keys_by_age(s).items() if key.startswith(f"{lock}/")]


def is_oldest(s: Said) -> bool:
    return queue(s, s["key"])[0] == token(s, name_of(s))


def is_foreign(s: Said) -> bool:
    return keys_by_age(s)[queue(s, s["key"])[0]] == s["other_key"] and bool(s.steps(f"c1 put {s['other_key']} "))


def waits_for_key(s: Said) -> bool:
    """It waits for the newest key that is older than its own."""
    lock = re.findall(r"(?:lock|elect) (\S+)", line_of(s))[0]
    before = [one for one in queue(s, lock) if one < token(s, name_of(s))][-1]
    is_it = keys_by_age(s)[before] == s["other_key"] if s["other_key"] else before == token(s, name_of(s, "other_p"))
    return is_it and not believes(s)


def has_lost_key(s: Said, name: str) -> bool:
    return token(s, name) <= s.now(s.furthest).revision and token(s, name) not in keys_by_age(s)


def believers(s: Said) -> int:
    names = re.findall(rf"program (\w+): .*(?:lock|elect) {s['key']} ", s.run.shown(s.at, "clients"))
    return sum(s.value(f"holds({name})") == "true" for name in names)


def had_one_believer(s: Said) -> bool:
    return all(believers(s.moved(step)) <= 1 for step in s.moved(s.answer.cursor).steps(r"deliver n.->c[2-9] |c. resume"))


def has_waited(s: Said) -> bool:
    """From the answer that made it write its key, or else from its start."""
    starts = s.steps(rf"deliver n.->{s['p'][:2]} |{s['p'][:2]} ")
    return believes(s) and any(is_about(s.run.times[s.at] - s.run.times[step], s["time"]) for step in starts)


def has_held(s: Said, group: str = "p") -> bool:
    return any(believes(s.moved(step), group) for step in s.moved(s.answer.cursor).steps(f"deliver n.->{s[group][:2]} "))


def is_interrupted(s: Said) -> bool:
    command = {"paused": "pause {}", "canceled": "cancel {}$", "killed": "cancel {} --kill"}[s["x"]]
    return bool(s.steps(f"{s['p'][:2]} {command.format(name_of(s))}"))


AWAITED = "for the deletion of (?:the key of {other_p}|{other_key})"
CLAIMS = [
    event("{p} asks for {key}", lambda s: f"--name={name_of(s)}" in s.action and contends(s, s["key"])),
    state("Why is {key} still held|{other_key} is still held", lambda s: queue(s, s["key"] or s["other_key"])),
    state("{p} (?:(?:also )?believes? that it )?holds {key}", believes),
    state("(?:Why does )?{p} (?:does )?not hold {key}", lambda s: contends(s, s["key"]) and not believes(s)),
    state("Why is {p} waiting for {key}", lambda s: contends(s, s["key"]) and not believes(s) and "is over" not in line_of(s)),
    state("{p}(?:, which is paused,)? has the oldest key under {key}, and holds it", lambda s: is_oldest(s) and believes(s)),
    state("{p}(?:, which)? is paused", lambda s: line_of(s).startswith("stands still")),
    state("{p} has ended, but left the oldest key under {key}", is_oldest),
    state("{p} (?:has ended|gave up waiting)", lambda s: re.match("is over|deletes its key|ends its lease", line_of(s))),
    state("The oldest key under {key}/ is that of {p}", is_oldest),
    state("{p}, for the other lock {key}", lambda s: contends(s, s["key"])),
    state("The oldest key under {key}/ is {other_key}, which no", is_foreign),
    state(f"{{p}} waits {AWAITED}", waits_for_key),
    past(f"{{p}} waited {AWAITED}", waits_for_key),
    state("{p} waits for a response", lambda s: re.match("asks|writes|looks", line_of(s))),
    state("{p} has not learned that", lambda s: line_of(s).startswith("waits")),
    state("the key of {p} is gone", lambda s: has_lost_key(s, name_of(s))),
    state("Its own key is gone, which it finds out", lambda s: has_lost_key(s, s.asked(r"program (\w+)"))),
    state("{p} lost its key and did not notice", lambda s: believes(s) and has_lost_key(s, name_of(s))),
    state("{p} lost its key before it took the lock", lambda s: believes(s) and has_lost_key(s, name_of(s))),
    state("Why did {p} and {other_p} both believe that they hold {key}", lambda s: believes(s) and believes(s, "other_p")),
    state("No two programs have believed at once that they hold {key}", had_one_believer),
    state("Both use lease {lease}", lambda s: len(s.steps(f"c[2-9] .*lock .*--lease={s.lease}")) > 1),
    state("Why did {p} wait {time} for {key}", has_waited),
    state("Why did {key} pass from {p} to {other_p}", lambda s: has_held(s) and not believes(s) and believes(s, "other_p")),
    state("{p}(?:, which renews it, was| is) (?P<x>paused|canceled|killed)", is_interrupted),
]
