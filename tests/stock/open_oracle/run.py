#!/usr/bin/env python3
"""Checks `orrery open` against real etcd on generated data directories.

For each seed, it damages the directories of a cluster that real etcd wrote, and compares what `open` says with what
etcd does: which members start, join and catch up, with which error the others exit, whether starting a member that "must not
be started" does harm, and whether the repair steps work.
Exit status: 0 no disagreement; 1 some; 2 wrong use.
"""
from __future__ import annotations

import argparse
import hashlib
import os
import pickle
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import TypeVar

import bases
import harm
import mishaps
import mistakes
import observe
from cluster import reserve
from mishaps import Case
from observe import Outcome, without_probes

T = TypeVar("T")
RELEASES = ["3.5.21", "3.6.4"]
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "stock-etcd"
FORECASTS = {"will start and": "works", "won't start": "fails", "will exit as a removed member": "rejected",
             "will start, but without a quorum": "stuck", "must not be started": "unsafe", "will start;": "starts"}
# Advice without steps: the directories do not show which copy to keep, so only their owner can decide.
CHOICES = re.compile("What to do: (Start only one|Keep all copies|Keep both)|directories belong to different clusters")
# Advice to undo a mistake, after which the directories are opened again.
CORRECTIONS = re.compile("What to do: (Move each proxy folder|Give each member its own directory back)")
# "Must not be started" says that harm can follow, which depends on timing and on later faults. So one harmless start is
# no disagreement, but more than this share of them is.
MOST_HARMLESS = 0.25
LOG_OR_STORE = re.compile(r"What to do: Find out whether member/wal or member/snap of (\S+) is the wrong one")


@dataclass
class Report:
    text: str
    forecast: dict[str, str]  # by directory
    errors: dict[str, str]  # the error with which etcd is said to exit, by directory
    steps: list[str]
    clusters: dict[str, str]  # the ID, by directory, if the members are said to form separate clusters


def read_report(text: str, status: int) -> Report:
    directories = dict(re.findall(r"^\| +(n\d) \| +(\S+) \|", text, re.MULTILINE))
    forecast = dict.fromkeys(directories.values(), "works") if status == 0 else {}
    errors, clusters = {}, {}
    section = re.search(r"^If started as they are:\n((  n\d.*\n)+)", text, re.MULTILINE)
    for line in section[1].splitlines() if section else []:
        kind = next(kind for words, kind in FORECASTS.items() if words in line)
        for name in re.findall(r"\bn\d\b", line):
            forecast[directories[name]] = kind
            errors[directories[name]] = "".join(re.findall(r'etcd exits with "(.*)"', line))
            clusters[directories[name]] = "".join(re.findall(r"separate cluster (\w+)", line))
    return Report(text, forecast, errors, re.findall(r"^    (\S.*)$", text, re.MULTILINE), clusters)


class Oracle:
    def __init__(self, orrery: Path, programs: Path, kept: Path) -> None:
        self.orrery, self.programs, self.kept = orrery, programs, kept
        self.counts: list[str] = []
        self.harms: list[str] = []  # one for each case with a member that must not be started

    def remembered(self, name: str, compute: Callable[[Path], T]) -> T:
        file = self.kept / name
        if not file.exists():
            with tempfile.TemporaryDirectory() as folder:
                file.write_bytes(pickle.dumps(compute(Path(folder))))
        out: T = pickle.loads(file.read_bytes())
        return out

    def base(self, release: str, shape: bases.Shape) -> bases.Base:
        out = self.remembered(f"{release}-{shape.name}.base",
                              lambda folder: bases.make(release, self.programs / release, shape, folder))
        for member in [*out.members, out.absent]:
            reserve(member.client)
            reserve(member.peer)
        return out

    def observed(self, case: Case, steps: list[str], run: Callable[[Case, list[str], Path, Path], T],
                 trial: str = "") -> T:
        # A directory that the steps only move aside cannot affect the outcome.
        used = {name: content for name, content in case.directories.items()
                if f"mv -T {name} {name}.old" not in steps or f"{name}.old/" in "".join(steps)}
        key = hashlib.sha256(repr((case.base.members, used, steps)).encode()).hexdigest()[:20]
        return self.remembered(trial + key, lambda folder: run(case, steps, self.programs / case.base.release, folder))

    def ask(self, case: Case, names: list[str]) -> Report:
        with tempfile.TemporaryDirectory() as folder:
            case.write(Path(folder))
            done = subprocess.run([self.orrery, "open", *names], cwd=folder, text=True, capture_output=True,
                                  check=False, timeout=120)
        return read_report(done.stdout + done.stderr, done.returncode)

    def check_forecast(self, case: Case, report: Report) -> list[str]:
        if set(report.forecast) != set(case.directories):
            return ["no forecast for some members"]
        names = [name for name in case.directories if report.forecast[name] != "unsafe"]
        if len(names) < len(case.directories) and not case.is_risky:
            return ["a member is called unsafe without a reason"]
        start = partial(observe.start, expects_quorum="works" in report.forecast.values())
        outcomes = self.observed(case, names, start)
        self.counts += [f"members: {kind}" for kind in report.forecast.values()]
        wrong = []
        for cluster in {report.clusters.get(name) for name in names}:
            wrong += _differences({name: one for name, one in outcomes.items() if report.clusters.get(name) == cluster})
        for name, outcome in outcomes.items():
            # Without all of a cluster's directories, `open` predicts only that a member starts.
            is_open_ended = report.forecast[name] == "starts" and outcome.kind in ("works", "stuck") and case.is_risky
            if report.forecast[name] != outcome.kind and not is_open_ended:
                wrong.append(f"{name} {outcome.kind}, but open says: {report.forecast[name]}. {_last_words(outcome)}")
            elif report.errors.get(name, "") not in outcome.log:
                wrong.append(f"{name} exits with another error. {_last_words(outcome)}")
            elif name in case.victims and len(case.directories) > 1:
                alone = self.ask(case, [name]).forecast.get(name)
                if (alone == "fails") != (outcome.kind == "fails") and alone != "unsafe":
                    wrong.append(f"{name} {outcome.kind}, but open says of it alone: {alone}")
        return wrong

    def look_for_harm(self, case: Case, report: Report) -> None:
        unsafe = [name for name, kind in report.forecast.items() if kind == "unsafe"]
        if not unsafe:
            return
        together = self.observed(case, list(case.directories), partial(observe.start, expects_quorum=False))
        found = harm.harm_of(case, unsafe, together, partial(self.observed, run=observe.start_first, trial="first-"))
        self.harms.append(found)
        if found == harm.NONE_SEEN:
            print(f"{found}: {_title(case)}", flush=True)

    def check_choices(self, case: Case, name: str) -> list[str]:
        """Moves aside first the member's log and then its store, and follows the advice for what is left."""
        wrong = []
        for folder in ("member/wal/", "member/snap/"):
            left = {path: file for path, file in case.directories[name].items() if not path.startswith(folder)}
            chosen = replace(case, directories=case.directories | {name: left})
            report = self.ask(chosen, list(chosen.directories))
            steps = report.steps or [f"start {one} as before" for one in chosen.directories]
            wrong += [f"without {folder}: {one}\n{report.text}" for one in self.follow(chosen, steps)]
        return wrong

    def check_repair(self, case: Case, report: Report) -> list[str]:
        if choice := LOG_OR_STORE.search(report.text):
            self.counts.append("repair: the user chooses, and each choice was followed")
            return self.check_choices(case, choice[1])
        if CORRECTIONS.search(report.text) and re.search("proxy|swapped", "".join(case.mishaps)):
            self.counts.append("repair: the user undoes the mistake, not followed")
            return []
        if not any(observe.START.fullmatch(step) for step in report.steps):
            is_fine = set(report.forecast.values()) == {"works"}
            is_choice = CHOICES.search(report.text) and case.is_risky
            self.counts.append("repair: none needed" if is_fine else "repair: the user chooses, not followed")
            return [] if is_fine or is_choice else ["no repair steps"]
        self.counts.append("repair: followed")
        return self.follow(case, report.steps)

    def follow(self, case: Case, steps: list[str]) -> list[str]:
        error, outcomes = self.observed(case, steps, observe.repair)
        if error:
            return [f"repair: {error}"]
        wrong = [f"after the repair, {name} {one.kind}. {_last_words(one)}" for name, one in outcomes.items()
                 if one.kind != "works"]
        wrong += [f"the repair does not start {name}" for name in case.directories if name not in outcomes]
        kept = case.acknowledged_keys()
        if case.has_all_keys() and not wrong:
            wrong += [f"the repair loses keys of {name}" for name, one in outcomes.items() if without_probes(one.keys) != kept]
        return wrong or [f"after the repair, {one}" for one in _differences(outcomes)]

    def judge(self, seed: int, case: Case) -> bool:
        report = self.ask(case, list(case.directories))
        wrong = self.check_forecast(case, report) + self.check_repair(case, report)
        if case.is_healthy and not re.match(r".* (is|are) sound", report.text):
            wrong.append("a healthy cluster is not called sound")
        self.look_for_harm(case, report)
        if wrong:
            title = f"seed {seed}: {_title(case)}"
            print("\n".join([title, *(f"  DISAGREES: {one}" for one in wrong), report.text]), flush=True)
        return not wrong


def _title(case: Case) -> str:
    return f"etcd {case.base.release}, {case.base.shape.name}, {case.moment}; {'; '.join(case.mishaps)}"


def _differences(outcomes: dict[str, Outcome]) -> list[str]:
    keys = [one.keys for one in outcomes.values() if one.kind == "works"]
    return ["the members serve different keys"] if any(one != keys[0] for one in keys) else []


def _last_words(outcome: Outcome) -> str:
    found = re.search(r'^(panic: .*|fatal error: .*|\{"level":"(panic|fatal)".*)$', outcome.log, re.MULTILINE)
    return found[1][:300] if found else ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery", type=Path)
    parser.add_argument("--seeds", type=int, nargs=2, default=[0, 300], metavar=("FIRST", "END"))
    parser.add_argument("--programs", type=Path, default=CACHE, help="where etcd's releases are, or will be built")
    parser.add_argument("--keep", type=Path, help="keeps the clusters and etcd's outcomes there, for judging again")
    parser.add_argument("--jobs", type=int, default=8, help="clusters that run at a time")
    options = parser.parse_args()
    for release in RELEASES:
        subprocess.run([Path(__file__).parent.parent / "fetch-release", release, options.programs / release], check=True)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(options.jobs) as pool:
        oracle = Oracle(options.orrery.resolve(), options.programs.resolve(), options.keep or Path(scratch))
        oracle.kept.mkdir(parents=True, exist_ok=True)
        made = list(pool.map(lambda one: oracle.base(*one), [(r, shape) for r in RELEASES for shape in bases.SHAPES]))
        cases = {seed: (mistakes.derive if seed % 2 else mishaps.derive)(made, seed) for seed in range(*options.seeds)}

        # The cases of one base cluster share its ports, so they take turns.
        def judge_all(base: bases.Base) -> list[bool]:
            return [oracle.judge(seed, case) for seed, case in cases.items() if case.base is base]

        verdicts = [one for some in pool.map(judge_all, made) for one in some]
    for what, count in sorted(Counter(oracle.counts + [f"must not be started: {one}" for one in oracle.harms]).items()):
        print(f"{count:5} {what}")
    print(f"{len(verdicts)} cases, {verdicts.count(False)} disagreements")
    is_alarmist = oracle.harms.count(harm.NONE_SEEN) > MOST_HARMLESS * max(len(oracle.harms), 20)
    if is_alarmist:
        print('too many members that "must not be started" did no harm')
    return 0 if all(verdicts) and not is_alarmist else 1


if __name__ == "__main__":
    sys.exit(main())
