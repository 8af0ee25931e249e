#!/usr/bin/env python3
"""Checks `orrery fuzz SCRIPT` from the outside, on generated cases.

controls   Every find plays in a new process, has the symptom, and lacks it without its faults.
hidden     One fault is hidden, and the search gets only the lines and their results. Is its mechanism shown?
known      The scripts in --folder are still found. With --old, it also compares the time to the first find.
interrupt  Ctrl-C and SIGTERM end a search of 5,000 lines with a verdict, and it reports how soon.
"""

import argparse
import json
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

# In Scenario's listing, a result that has this symptom.
SYMPTOMS = {
    "failed-write": "; takes effect",
    "stale-read": "; stale",
    "lost-lease": "its lease has expired",
    "two-holders": "at the same time",
    "canceled-watch": "canceled: ",
    "context deadline exceeded": "context deadline exceeded",
}


@dataclass
class Orrery:
    program: str
    folder: Path

    def run(self, *arguments: str, typed: str = "") -> subprocess.CompletedProcess[str]:
        command = [self.program, *arguments]
        return subprocess.run(command, input=typed, text=True, capture_output=True, cwd=self.folder, check=False)

    def write(self, lines: list[str]) -> str:
        path = self.folder / "case.crank"
        path.write_text("\n".join(lines) + "\n")
        return str(path)

    def plays(self, lines: list[str]) -> bool:
        return self.run("play", "--quiet", self.write(lines)).returncode == 0

    def results(self, lines: list[str]) -> list[str]:
        """Each line's result. An edit plays the lines as a script would, without the console's retries."""
        edit = "scenario insert 2 " + json.dumps("\n".join(lines[1:]))
        printed = self.run("console", typed=f"{lines[0]}\n{edit}\n").stdout
        rows = re.findall(r"^ *\d+[a-z]*  (.*)$", printed, re.MULTILINE)[-len(lines) :]
        if len(rows) != len(lines):
            raise RuntimeError(f"no listing of {lines}: {printed}")
        return [row[len(line) :].strip() for row, line in zip(rows, lines, strict=True)]

    def finds(self, lines: list[str], *options: str) -> list[dict[str, Any]]:
        done = self.run("fuzz", self.write(lines), "--json", "--workers", "1", "--faults", "1", *options)
        if done.returncode not in (0, 1, 3):
            raise RuntimeError(f"fuzz {options} failed on {lines}: {done.stderr}")
        return list(json.loads(done.stdout.splitlines()[0]).get("finds", []))


@dataclass
class Request:
    line: str
    client: str
    member: str
    key: str = ""  # of a read


def random_requests(dice: random.Random) -> list[Request]:
    """Two to four requests of one or two clients. Each client keeps to one member."""
    members = {client: f"n{dice.randint(1, 3)}" for client in ("c1", "c2")}
    out = []
    for number in range(dice.randint(2, 4)):
        client, key = dice.choice(["c1", "c1", "c2"]), dice.choice("aab")
        reads = [f"get {key}", f"get {key} --consistency=s"]
        command = f"put {key} v0" if number == 0 else dice.choice([f"put {key} v{number}", f"del {key}", *reads])
        line = f"as {client}: {command} --endpoints={members[client]}"
        out.append(Request(line, client, members[client], key if command in reads else ""))
    return out


def start(dice: random.Random) -> list[str]:
    return [f"cluster 3 --seed {dice.randint(1, 999)}", "settle"]


def random_case(dice: random.Random) -> tuple[list[str], str]:
    """A scenario, and a goal that suits it."""
    lines, via = start(dice), f"--endpoints=n{dice.randint(1, 3)}"
    ttl = dice.randint(2, 6)
    shape = dice.choice(["requests", "requests", "read", "watch", "lease", "locks"])
    if shape == "read":
        lines += ["put a 1", "put a 2", f"get a --consistency=s {via}"]
        return lines, dice.choice(["stale-read", 'c1.told("a") == "1"', "failed-write"])
    if shape == "watch":
        lines += [f"as c2: watch a --name w1 {via}", "put a 1", f"run {dice.randint(1, 9)}00ms"]
        return lines, dice.choice(["events(w1) == 0", "failed-write", 'events(w1) == 1 and c1.error != ""'])
    if shape == "lease":
        renewal = dice.choice([f"lease keep-alive L1 --name ka {via}", f"lease keep-alive L1 --once {via}"])
        lines += [f"lease grant {ttl}", "put k v --lease=L1", "run 1s", renewal, f"run {ttl - 1}s"]
        return lines, dice.choice(["lost-lease", "lost-lease", 'not exists("k")'])
    if shape == "locks":
        lines += [f"as c1: lock m --name A --ttl {ttl} {via}", f"as c2: lock m --name B --ttl {ttl}", "run 1s"]
        return lines, dice.choice(["two-holders", "lost-lease"])
    lines += [request.line for request in random_requests(dice)]
    return lines, dice.choice(["failed-write", "context deadline exceeded", 'c1.error != ""', "leader.term > 2"])


def faults_of_find(orrery: Orrery, find: dict[str, Any], goal: str) -> Iterator[str]:
    script = find["script"].splitlines()
    if not orrery.plays(script):
        yield "it does not play"
    lines = [line for line in script if not line.startswith(("#", "expect "))]
    control = [line for line in lines if line not in [fault["command"] for fault in find["faults"]]]

    def has_symptom(these: list[str]) -> bool:
        if goal in SYMPTOMS:
            return any(SYMPTOMS[goal] in result for result in orrery.results(these))
        return orrery.plays([*these, f"expect {goal}"])

    if not has_symptom(lines):
        yield "it lacks the symptom"
    if not orrery.plays(control) or has_symptom(control):
        yield "its control fails, or has the symptom too"


def check_controls(orrery: Orrery, options: argparse.Namespace) -> bool:
    found = total = failures = 0
    for seed in range(options.first, options.first + options.count):
        lines, goal = random_case(random.Random(seed))
        finds = [one for one in orrery.finds(lines, "--goal", goal, "--budget", options.budget) if one["faults"]]
        found, total = found + bool(finds), total + len(finds)
        problems = [(problem, one) for one in finds for problem in faults_of_find(orrery, one, goal)]
        if len({json.dumps(one["mechanisms"]) for one in finds}) < len(finds):
            problems.append(("two finds have one mechanism", finds[0]))
        for problem, one in problems:
            print(f"seed {seed}, goal {goal}: {problem}\n{one['script']}", flush=True)
        failures += len(problems)
    print(f"{options.count} cases, {found} with a find, {total} finds, {failures} failures")
    return failures == 0 and total > 0


def random_fault(dice: random.Random, clients: list[str]) -> tuple[str, str, str]:
    """A command, its kind and its target. It comes from the language's reference, and not from the search's plan."""
    member, period = f"n{dice.randint(1, 3)}", f"{dice.randint(5, 90) * 100}ms"
    client, silent = dice.choice(clients), dice.choice(["", " --silent"])
    return dice.choice([
        (f"crash {member} keep {dice.choice(['all', 'none'])} for {period}", "crash", member),
        (f"partition {member} for {period}{silent}", "isolate", member),
        (f"freeze {member} for {period}", "freeze", member),
        (f"disk {member} slow {dice.randint(5, 60) * 100}ms for {period}", "disk", member),
        (f"partition {client} for {period}{silent}", "cut-off", client),
    ])  # fmt: skip


def observed(orrery: Orrery, lines: list[str], requests: list[Request]) -> list[list[str]]:
    """What a user could say after each request: its error, what it read, and whether it took over half a second.

    The last entry is about the end: the values, and whether there was an election.
    """
    asked = {one.line: one for one in requests}
    probed, terms = [], []
    for line in lines:
        probed.append(line)
        if one := asked.get(line):
            terms.append([f"{one.client}.error", f"{one.client}.latency > 500ms"])
            terms[-1] += [f'{one.client}.told("{one.key}")'] if one.key else []
            probed += [f"print {term}" for term in terms[-1]]
    terms.append(['value("a")', 'value("b")', "leader.term > 2"])
    probed += [f"print {term}" for term in terms[-1]]
    results = orrery.results(probed)
    values = iter(result for line, result in zip(probed, results, strict=True) if line.startswith("print "))
    return [[f"expect ({term}) == {literal(next(values))}" for term in group] for group in terms]


def literal(printed: str) -> str:
    return printed if printed in ("true", "false") or printed.startswith('"') else json.dumps(printed)


def hide_fault(orrery: Orrery, dice: random.Random) -> tuple[list[str], str, dict[str, str]]:
    """The lines with their results as `expect`s, the hidden line, and its mechanism."""
    while True:
        head, requests = start(dice), random_requests(dice)
        lines = [*head, *(one.line for one in requests), "run 10s"]
        usual = observed(orrery, lines, requests)
        steps, leader = orrery.results([*head, "print steps", "print leader"])[2:]
        end = int(orrery.results([*lines[:-1], "print steps"])[-1])
        command, kind, target = random_fault(dice, sorted({one.client for one in requests}))
        hidden = f"when steps >= {dice.randint(int(steps), end)} {command}"
        seen = observed(orrery, [*head, hidden, *lines[2:]], requests)
        harmed = [one for one, now, was in zip(requests, seen, usual, strict=False) if now != was]
        if harmed:
            break
    role = "clients-member" if target in [one.member for one in harmed] else "follower"
    role = {leader.strip('"'): "leader", "c1": "client", "c2": "client"}.get(target, role)
    report = [line for one, expects in zip(requests, seen, strict=False) for line in (one.line, *expects)]
    return [*head, *report, "run 10s", *seen[-1]], hidden, {"kind": kind, "role": role}


def check_hidden(orrery: Orrery, options: argparse.Namespace) -> bool:
    shown = first = 0
    for seed in range(options.first, options.first + options.count):
        report, hidden, mechanism = hide_fault(orrery, random.Random(seed))
        mechanisms = [one["mechanisms"] for one in orrery.finds(report, "--expected")]
        shown, first = shown + ([mechanism] in mechanisms), first + (mechanisms[:1] == [[mechanism]])
        if [mechanism] not in mechanisms:
            names = ", ".join(f"{one[0]['kind']} {one[0]['role']}" for one in mechanisms if one)
            print(f"seed {seed}: `{hidden}` ({mechanism['role']}) is not among: {names}", flush=True)
            print("\n".join(report) if options.verbose else "", end="\n" * options.verbose)
    print(f"{options.count} hidden faults: {shown} shown, {first} first")
    return bool(shown >= options.floor * options.count)


def first_find(orrery: Orrery, script: Path, *options: str) -> float | None:
    """The CPU seconds until the search has ended with a find."""
    goal = re.search(r"^# goal: (.*)$", script.read_text(), re.MULTILINE)
    before = os.times()
    done = orrery.run("fuzz", str(script), "--workers", "1", "--json", *options, *(["--goal", goal[1]] if goal else []))
    after = os.times()
    if done.returncode != 1:
        return None
    # A search that goes on after its first find says when it had that.
    summary = json.loads(done.stdout.splitlines()[-1])
    share = summary.get("first_find_seconds", summary["seconds"]) / max(summary["seconds"], 0.001)
    return float(share * (after.children_user + after.children_system - before.children_user - before.children_system))


def check_known(orrery: Orrery, options: argparse.Namespace) -> bool:
    scripts = sorted(options.folder.resolve().rglob("*.crank"))[options.first - 1 :][: options.count]
    found, new_sum, old_sum = 0, 0.0, 0.0
    for script in scripts:
        new = first_find(orrery, script, "--finds", "1", "--budget", options.budget)
        old = first_find(Orrery(options.old, orrery.folder), script, "--budget", options.budget) if options.old else None
        found += new is not None
        if new is not None and old is not None:
            new_sum, old_sum = new_sum + new, old_sum + old
        times = ["not found" if one is None else f"{one:.2f} s" for one in (new, old)]
        print(f"{script.stem}: {times[0]}" + (f", old: {times[1]}" if options.old else ""), flush=True)
    print(f"{found} of {len(scripts)} found" + (f"; {new_sum:.1f} s, old: {old_sum:.1f} s" if options.old else ""))
    return bool(scripts) and found >= options.floor * len(scripts)


def check_interrupt(orrery: Orrery, options: argparse.Namespace) -> bool:
    lines = ["cluster 1", "settle", *(f"put k{number % 50} {number}" for number in range(5000))]
    script = orrery.folder / "long.crank"
    os.mkfifo(script)
    is_right = True
    for turn in range(options.count):
        for sent, status in ((signal.SIGINT, 3), (signal.SIGTERM, -signal.SIGTERM)):
            command = [orrery.program, "fuzz", str(script), "--workers", "1"]
            with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as search:
                # The search handles signals by the time that it opens its script.
                script.write_text("\n".join(lines) + "\n")
                time.sleep(0.3 + turn * 1.7)
                began = time.monotonic()
                search.send_signal(sent)
                printed = search.communicate()[0]
            print(f"{sent.name}: status {search.returncode} after {time.monotonic() - began:.2f} s", flush=True)
            is_right &= search.returncode == status and "interrupted" in printed
    return is_right


def main() -> int:
    checks = {"controls": check_controls, "hidden": check_hidden, "known": check_known, "interrupt": check_interrupt}
    counts = {"controls": 300, "hidden": 100, "known": 1000, "interrupt": 5}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery", type=Path)
    parser.add_argument("check", choices=checks)
    parser.add_argument("--count", type=int, help="how many cases (default: 300 controls, 100 hidden faults)")
    parser.add_argument("--first", type=int, default=1, help="the first case's seed")
    parser.add_argument("--floor", type=float, default=0.8, help="the share of hidden or known cases that must be found")
    parser.add_argument("--budget", default="40000000", help="steps for each search of controls or known")
    parser.add_argument("--folder", type=Path, default=Path(__file__).parent / "reports", help="scripts for known")
    parser.add_argument("--old", type=os.path.abspath, help="an earlier program, for known")
    parser.add_argument("--verbose", action="store_true", help="print the scripts whose hidden fault is not shown")
    options = parser.parse_args()
    options.count = options.count or counts[options.check]
    with tempfile.TemporaryDirectory() as folder:
        return 0 if checks[options.check](Orrery(str(options.orrery.resolve()), Path(folder)), options) else 1


if __name__ == "__main__":
    sys.exit(main())
