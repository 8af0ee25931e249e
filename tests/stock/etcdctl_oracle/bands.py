#!/usr/bin/env python3
"""Compares the simulator's clients and network with real etcdctl against etcd 3.6.4, in one run from each band of generated maps.

bands.jsonl records the runs, and how each ended on real etcd. By default, this program only plays them in the console, and
compares the outcome and the effect with that recording. Real clients and elections are random, so a run that disagrees is
repeated on real etcd up to three times, and any match counts.

A real run has network namespaces of its own, in which nftables drops the packets of a silent partition. Where the machine
cannot make them, the real runs are skipped, and this program says so.
"""

import argparse
import dataclasses
import itertools
import json
import multiprocessing
import random
import shutil
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor, as_completed
from dataclasses import dataclass
from pathlib import Path

from band_players import Client, Ending, FailedSetup, play_real, play_simulated, script_of
from band_runs import Run, Scenario, runs_of
from network import NoNamespaces, check_namespaces
from run import fetched

RECORDING = Path(__file__).resolve().parent / "bands.jsonl"
RELEASE = "3.6.4"
MAX_REAL_RUNS, MAX_SETUPS = 4, 3
TARGET = 0.95


@dataclass
class Record:
    run: Run
    real: list[Ending]


Case = tuple[Record, Ending]  # with the simulator's ending


def load(path: Path) -> list[Record]:
    records = []
    for line in map(json.loads, path.read_text().splitlines()):
        run = Run(**line["run"] | {"scenario": Scenario(**line["run"]["scenario"])})
        real = [Ending(**one | {"clients": [Client(**client) for client in one["clients"]]}) for one in line["real"]]
        records.append(Record(run, real))
    return records


def save(path: Path, records: list[Record]) -> None:
    """Replaces the file in one step, since another comparison may be reading it."""
    draft = path.with_suffix(".new")
    draft.write_text("".join(json.dumps(dataclasses.asdict(record)) + "\n" for record in records))
    draft.replace(path)


def choose(orrery: str, first_seed: int, count: int) -> list[Record]:
    """Returns the first runs, in the order of seeds and bands."""
    runs: list[Run] = []
    seeds, bands = itertools.count(first_seed), 0
    while len(runs) < count:
        more, in_map = runs_of(orrery, next(seeds))
        runs, bands = runs + more, bands + in_map
    print(f"The maps have {bands} bands. A proxy can stage {len(runs)} of them, and the first {count} are used.")
    return [Record(run, []) for run in runs[:count]]


def in_new_process[T](function: Callable[..., T], *arguments: object) -> T:
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(function, *arguments).result()


def can_play() -> bool:
    try:
        in_new_process(check_namespaces)
    except NoNamespaces as reason:
        print(f"The runs on real etcd were skipped, because they need network namespaces and nftables: {reason}")
        return False
    return True


def add_real_ending(record: Record, programs: Path, logs: Path | None) -> bool:
    """Returns False if every set-up has failed. A run without a real ending counts as a disagreement."""
    for _ in range(MAX_SETUPS):
        with tempfile.TemporaryDirectory() as folder:
            try:
                record.real.append(in_new_process(play_real, programs, record.run, Path(folder)))
            except FailedSetup as failure:
                print(f"{record.run.name} is played again: {failure}", flush=True)
                continue
            if logs:
                target = logs / f"{record.run.name}-{len(record.real)}"
                shutil.copytree(folder, target, ignore=shutil.ignore_patterns("n?"), dirs_exist_ok=True)
            return True
    return False


def play_missing(options: argparse.Namespace, cases: list[Case], after_each: Callable[[], None]) -> None:
    """Plays each run on real etcd until it matches the simulated ending, or has had all its repetitions."""
    programs = options.etcd or fetched(RELEASE)

    def play(case: Case) -> None:
        record, simulated = case
        while simulated not in record.real and len(record.real) < MAX_REAL_RUNS:
            if not add_real_ending(record, programs, options.logs):
                return

    with ThreadPoolExecutor(options.jobs) as pool:
        for done in as_completed([pool.submit(play, case) for case in cases]):
            done.result()
            after_each()


def report(record: Record, simulated: Ending, is_verbose: bool) -> None:
    run = record.run
    script = script_of(run)
    print(f"{run.name}: {' ; '.join(script if is_verbose else script[len(run.scenario.preamble()) :])}")
    print(f"  Orrery: {simulated}")
    for ending in record.real if is_verbose else {str(one): one for one in record.real}.values():
        print(f"  etcd:   {ending} ({record.real.count(ending)} of {len(record.real)}; {ending.transcript})")
    if is_verbose:
        print(simulated.transcript)


def judge(options: argparse.Namespace, cases: list[Case]) -> bool:
    """Prints the disagreements and the score. Returns whether enough runs agree."""
    for record, simulated in cases:
        if options.names or simulated not in record.real:
            report(record, simulated, is_verbose=bool(options.names))
    agreeing = sum(simulated in record.real for record, simulated in cases)
    at_once = sum(simulated in record.real[:1] for record, simulated in cases)
    unrepeated = sum(simulated not in record.real and len(record.real) < MAX_REAL_RUNS for record, simulated in cases)
    print(f"{agreeing} of {len(cases)} runs agree ({agreeing / len(cases):.1%}), {at_once} with the first real run.")
    if unrepeated:
        print(f"{unrepeated} of the others lack repetitions, which --play adds.")
    return agreeing >= TARGET * len(cases)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", help="the orrery program")
    parser.add_argument("names", nargs="*", metavar="RUN", help="compare only these runs, such as 4.2, and print them in full")
    parser.add_argument("--play", action="store_true", help="play on real etcd what the recording lacks, and add it")
    parser.add_argument("--sample", type=int, metavar="N", help="also play N agreeing runs on real etcd again, unrecorded")
    parser.add_argument("--choose", type=int, metavar="SEED", help="start a new recording, from this program's maps of SEED, ...")
    parser.add_argument("--count", type=int, default=150, help="the number of runs that --choose takes")
    parser.add_argument("--recording", type=Path, default=RECORDING, metavar="FILE")
    parser.add_argument("--etcd", type=Path, metavar="FOLDER", help=f"with etcd and etcdctl {RELEASE}; by default they are built")
    parser.add_argument("--jobs", type=int, default=8, help="real clusters at a time; each needs 400 MB of disk")
    parser.add_argument("--logs", type=Path, metavar="FOLDER", help="keep the logs of the real members and clients there")
    options = parser.parse_args()
    if options.choose is not None and options.recording.exists():
        parser.error(f"{options.recording} exists; delete it, or name a new file with --recording")
    if options.choose is None and not options.recording.exists():
        parser.error(f"{options.recording} does not exist; start it with --choose")
    return options


def main() -> int:
    """Returns 0 if enough runs agree."""
    options = parse_arguments()
    if options.choose is not None:
        save(options.recording, choose(options.orrery, options.choose, options.count))
    records = load(options.recording)
    if unknown := set(options.names) - {record.run.name for record in records}:
        sys.exit(f"{options.recording} has no run {min(unknown)}")
    chosen = [record for record in records if record.run.name in options.names or not options.names]
    cases = [(record, play_simulated(options.orrery, record.run)) for record in chosen]
    if options.play and can_play():
        play_missing(options, cases, lambda: save(options.recording, records))
    if not judge(options, cases):
        return 1
    if not options.sample or not can_play():
        return 0
    agreeing = [(Record(record.run, []), simulated) for record, simulated in cases if simulated in record.real]
    cases = random.sample(agreeing, min(options.sample, len(agreeing)))
    print("On real etcd again:", *(record.run.name for record, _ in cases), flush=True)
    play_missing(options, cases, lambda: None)
    return 0 if judge(options, cases) else 1


if __name__ == "__main__":
    sys.exit(main())
