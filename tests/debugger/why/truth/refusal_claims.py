"""Claims about why a member refused a request or let it pass: its form, the limits, the alarms and the membership."""

import re

from claim import Said, event, in_both_tenses, past, state
from record import flag_in


def size(s: Said, name: str = "") -> int:
    return int(s.value(f"{name or s.n or s.furthest}.db_size"))


def quota(s: Said) -> int:
    lines = [s.run.script[0], *(s.run.actions[step] for step in s.steps("restart"))]
    return int(flag_in(" ".join(lines), "quota-backend-bytes", str(2**31)))


def has_alarm(s: Said, alarm: str = "NOSPACE") -> bool:
    return any(alarm in s.value(f"{name}.alarms") for name in s.up)


def compare_holds(s: Said) -> bool:
    """The staged transactions have one compare of a revision for equality."""
    target, key, number = re.findall(r'(\w+)\("(.*?)"\) = "(\d+)"', s.line)[0]
    return bool(s.moved(s.call.step).value(f'{s.call.via}.{target}_revision("{key}")') == number)


def is_reversed(s: Said) -> bool:
    return f" {s['y']} {s['x']}" in s.line and s["x"] <= s["y"]


FORMS = [
    state("The key of the {x} is empty, and a key", lambda s: s.line.startswith(f'{s["x"]} ""')),
    state(
        "The key {key} does not exist at revision {i}, so the put cannot keep its {x}",
        lambda s: s.run.value_at(s["key"], s.i) is None and f"--ignore-{s['x']}" in s.line,
    ),
    state(
        "sets --ignore-lease, but also has the lease {x}",
        lambda s: "--ignore-lease" in s.line and flag_in(s.line, "lease").endswith(s["x"]),
    ),
    state(
        "a list of {i} operations, and --max-txn-ops leaves room for {j}",
        lambda s: s.line.count(";") + 1 == s.i > s.j == int(s.flag("max-txn-ops")),
    ),
    state("One branch of the transaction writes {key} twice", lambda s: s.line.count(f"put {s['key']} ") > 1),
    state(
        "about {i} bytes in the log, and --max-request-bytes is {j}",
        lambda s: len(s.line) + 50 > s.i > s.j == int(s.flag("max-request-bytes")),
    ),
    state("The TTL of {i} s is above the maximum of {j} s", lambda s: s.line == f"lease grant {s.i}" and s.i > s.j),
    state("A lease with the ID {x} already exists", lambda s: s.shows(f"{s.furthest} leases", f"lease 0*{s['x']}:")),
    state("{n} has no lease {x}", lambda s: not s.shows(f"{s.n} leases", f"lease 0*{s.run.with_ids(s['x'])}:")),
    state("No request in this run was granted a lease", lambda s: flag_in(s.line, "lease") not in s.run.leases.values()),
    state("range is empty: its end {x} is not after its key {y}", is_reversed),
    state("The permission's key is empty", lambda s: s.line.endswith('""')),
    state("{n} has refused the watch, and its response is on the way", lambda s: s.shows("network", f"{s.n}->c1")),
    state("The watch's start revision {x} is negative", lambda s: int(flag_in(s.line, "rev")) < 0),
    state("asks for revision {i}, but {n} has already compacted at revision {j}", lambda s: s.i <= s.store().compacted == s.j),
    state(
        "{n} runs etcd {x}, which does not have",
        lambda s: s.flag("as").startswith("v" + s["x"][:3]) and "unknown method" in s.call.error,
    ),
    state('Why did "{q}" succeed', lambda s: any(one.ended == s.at and not one.error for one in s.calls(s["q"]))),
    state("Its compares held at revision", compare_holds),
    state("Why did the compare of .* fail|The compare .* is false", lambda s: not compare_holds(s)),
    state("{key} did not exist, so its version and", lambda s: s["key"] not in s.run.store(s.call.step, s.call.via).values),
]

ALARMS = [
    state("The (?P<x>NOSPACE|CORRUPT) alarm (?:of {ns} is|was) active", lambda s: has_alarm(s, s["x"])),
    state(
        "because the members' stores differ|Their stores now differ",
        lambda s: len({s.value(f"hashkv({one})") for one in s.up}) > 1,
    ),
    event("{n}'s NOSPACE alarm is raised", lambda s: has_alarm(s) and not has_alarm(s.moved(s.at - 1))),
    state("the NOSPACE alarm refuses puts", has_alarm),
    state(
        "{n}'s backend has {i} bytes, and with this request it reaches its quota of {j}",
        lambda s: (size(s), quota(s)) == (s.i, s.j),
    ),
    past("{n}'s backend reached its quota of {i} bytes", lambda s: size(s) >= quota(s) == s.i),
    past("would have taken {n}'s backend to its quota of {i} bytes", lambda s: size(s) < quota(s) == s.i),
    state("Most of the quota is free, but etcd", lambda s: 2 * size(s) < quota(s)),
    state("The file fits its quota now", lambda s: size(s) < quota(s) and has_alarm(s)),
    state("The file exceeds the quota of {i} bytes", lambda s: size(s) > quota(s) == s.i),
]


def learners(s: Said) -> list[str]:
    return re.findall(r"\w+", s.value(f"{s.furthest}.listed_learners"))


def is_unstarted(s: Said, name: str) -> bool:
    return bool(s.steps(f"c1 .*member add {name} ")) and not s.steps(f"join {name}")


def is_removed(s: Said, name: str) -> bool:
    return bool(s.steps("c1 .*member remove")) and name not in s.value(f"{s.furthest}.member_list")


def connected_voters(s: Said) -> int:
    """Those that have run for the last 5 s, and the member itself."""
    recent = [at for at in [*s.run.changed_at, s.at] if at <= s.at and s.run.times[s.at] - s.run.times[at] < 5]
    return sum(one == s.n or (0 not in recent and all(s.run.members(at)[one].is_up for at in recent)) for one in s.voters)


def last_index(s: Said, name: str) -> int:
    return s.now(name).last if name in s.run.names else 0


def is_moving(s: Said) -> bool:
    return s.n in dict(s.run.leaders.values()) and any(
        one.line.startswith("move-leader") and one.via == s.n and one.step <= s.at for one in s.run.calls
    )


def reuses_id(s: Said) -> bool:
    first = s.done("member add .*" + flag_in(s.line, "peer-urls"))[-1]
    is_same_second = int(s.run.times[first.step]) == int(s.run.times[s.call.step])
    return is_same_second and bool(s.done("member remove")) == (s["x"] == "removed")


def has_version(s: Said, version: str) -> bool:
    return version in s.value(f"{s.furthest}.cluster_version")


MEMBERS = [
    state("The peer URLs {x} are not of the form", lambda s: flag_in(s.line, "peer-urls") == s["x"] and "://" not in s["x"]),
    state("The target {x} is not a member", lambda s: s["x"] in s.line and len(s["x"]) < 15),
    state("No member of the cluster has the ID {x}", lambda s: s["x"] in s.line and "not found" in s.call.error),
    state(
        "The member {n} already has the peer URL {x}",
        lambda s: s["x"].endswith(f":{s.n[1]}2380") and s.n in s.voters + learners(s),
    ),
    state("{n} is already a voter, and only", lambda s: s.n in s.voters),
    state(
        "(?:The target )?{n} is a learner, (?:which serves only|and a learner neither|and only a voter)",
        lambda s: s.n in learners(s),
    ),
    state("The cluster already has {i} learners?, and its limit on learners is {j}", lambda s: len(learners(s)) == s.i == s.j),
    state("only {i} of {j} voters would have been started", lambda s: (len(s.up), len(s.voters) + 1) == (s.i, s.j)),
    *in_both_tenses(
        "{ns} (?:was|were) added and <has|have/had> not started", lambda s: all(is_unstarted(s, one) for one in s.ns)
    ),
    state("{ns} (?:was|were) removed from the cluster", lambda s: all(is_removed(s, one) for one in s.ns)),
    state(
        "The learner {n} has the log up to index {i} and the leader up to {j}",
        lambda s: s.i <= last_index(s, s.n) and s.now(s.furthest).last == s.j,
    ),
    state("{n} was still catching up", lambda s: s.now().is_up and s.now().last < s.now(s.furthest).last),
    state(
        "{n} counts {i} voters? as connected for the last 5 s", lambda s: s.i == connected_voters(s) or s.steps("cut|freeze|hold")
    ),
    state("this change needs {i}, which is every voter", lambda s: len(s.voters) == s.i),
    state("The cluster had been running for less than that", lambda s: s.run.times[s.at] < 5),
    state(
        "Only the leader serves .*, and {n} (?:follows {m}|knows of none)",
        lambda s: s.now().role != "leader" and s.now().lead.startswith(s.m),
    ),
    state("{n} (?:waits for {m} to take over as the leader|is transferring its leadership)", is_moving),
    state("The target {n} is not running", lambda s: not s.now().is_up),
    state("The target {n} is partitioned from the leader", lambda s: s.has(f"cut {s.value('leader')}->{s.n}")),
    state("The target {n} .*, so the leadership did not move", lambda s: s.value("leader") != s.n),
    state("The ID that follows from these peer URLs and this second belongs to a {x} member", reuses_id),
    state("{n}'s Raft takes a proposal only if the leader is still in", lambda s: s.n not in s.value(f"{s.n}.voters")),
    state("{n} serves .* only if the cluster's version is decided", lambda s: not s.value(f"{s.n}.cluster_version")),
    state(
        "{n} could not confirm that it still leads",
        lambda s: s.n in dict(s.run.leaders.values()) and (s.now().role != "leader" or s.run.faults[s.call.step]),
    ),
    state(
        "{n} has committed up to index {i} but applied only up to {j}, and accepts no proposal beyond a gap of {k}",
        lambda s: (s.now().commit, s.now().applied) == (s.i, s.j) and s.i - s.j > s.k,
    ),
    state("The target {x} is not a version such", lambda s: s["x"] in s.line and not s["x"][0].isdigit()),
    state(
        "The cluster's version is {x}, and the target {y} is not",
        lambda s: has_version(s, s["x"]) and int(s["y"][2]) != int(s["x"][2]) - 1,
    ),
    state("A downgrade to {x} is already under way", lambda s: s.done(f"downgrade enable {s['x'][:3]}")),
    state("The cluster is at version {x}, and no downgrade", lambda s: has_version(s, s["x"]) and not s.done("downgrade enable")),
]

CLAIMS = FORMS + ALARMS + MEMBERS
