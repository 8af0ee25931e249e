#!/usr/bin/env python3
"""Asks Why? about staged and random runs, and compares the answers' sentences with the recorded states.

The checker reads an answer as a user does: its words and the steps of its links. It shares no code with the sentences.
Each kind of sentence (kinds.py) must be reached, and checked by claims that cover its own words. Those in
general_kinds.txt state no fact about a run. A sentence about a replay is compared with the branch that `without` makes.
To show that the checks can fail,
it also changes one member or number in checked sentences, and counts how many of those it rejects. Some
stay true, since the members of a healthy cluster are alike; planted_test.py has sentences that are certainly false.
"""

import argparse
import json
import random
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

import auth_claims
import client_claims
import fault_claims
import history_claims
import lock_claims
import narration_claims
import outside_claims
import raft_claims
import refusal_claims
import replay_claims
import subject_claims
import wait_claims
from claim import Answer, Claim, NoSubject, Said, When
from console import Console, Refused
from kinds import Kind, all_kinds, listed
from random_runs import ScriptWriter, function_of, questions
from record import Record
from replay import Replay
from staged_runs import StagedRun, staged_runs

CLAIMS = fault_claims.CLAIMS + raft_claims.CLAIMS + client_claims.CLAIMS
CLAIMS += auth_claims.CLAIMS + lock_claims.CLAIMS + refusal_claims.CLAIMS + history_claims.CLAIMS + wait_claims.CLAIMS
CLAIMS += narration_claims.CLAIMS + outside_claims.CLAIMS + replay_claims.CLAIMS + subject_claims.CLAIMS
KINDS = all_kinds()
# What follows this is about a replay.
CHANGE = re.compile(r"(?:Without (?!--)|With the fix)(?:`[^`]*`|[^,])*,")
# `without` leaves out one fault or command.
SEVERAL = re.compile(r"Without (?:both|all of them|the \d|.* together,|.* and the \w+ that are not needed)")


@dataclass(frozen=True)
class Sentence:
    text: str
    step: int = 0  # of its link; 0 in the question, the short answer and the notes
    replay: str = ""  # the command that makes the run that it is about

    @property
    def replay_begins(self) -> int:
        change = CHANGE.match(self.text)
        return 0 if "--remedy" in self.replay else change.end() if change else len(self.text)


def split(text: str, step: int = 0, replay: str = "") -> Iterator[Sentence]:
    for one in filter(None, re.split(r"(?<=\.) (?=[A-Z\"`]|[ncw]\d|[a-d]\S* (?:was|is|has|went) )", text)):
        later = re.match(r"At step (\d+), ", one)
        yield Sentence(one, int(later[1]) if later else step, "" if SEVERAL.match(one) else replay)


def sentences_of(answer: dict[str, Any], record: Record) -> Iterator[Sentence]:
    is_of_step = answer["question"].startswith("Why did this happen? ")
    yield from split(answer["question"].removeprefix("Why did this happen? "), answer["step"] if is_of_step else 0)
    yield from split(" ".join([answer["answer"], *answer["notes"]]))
    for link in answer["links"]:
        yield from split(link["sentence"], link["step"])
        is_fix = link["test"].startswith("With the fix")
        without = f"without {link['step']}"
        without += " --to-end" * any(one["command"] == f"{without} --to-end" for one in answer.get("what_if", []))
        yield from split(link["test"], replay=answer["with_fix"] if is_fix else without)
    # A remedy is judged without the faults and commands that follow the question, but its branch has them.
    is_last = record.steps(r"(?!run|deliver|timeout|wait|mend|release|thaw|restart|c. resume)")[-1] <= answer["step"]
    for remedy in answer["remedies"]:
        yield from split(remedy["current"])
        yield from split(" ".join([remedy["instead"] * is_last, *remedy["worse"]]).strip(), replay=remedy["command"])


def positions_for(claim: Claim, sentence: Sentence, answer: Answer, record: Record) -> list[int]:
    """Where the claim may be true. A sentence without a step of its own may be about that of any link."""
    steps = [sentence.step] if sentence.step else [answer.step, answer.cursor, *(step for step, _ in reversed(answer.links))]
    steps += [int(step) for step in re.findall(r"step (\d+)", sentence.text) if int(step) <= record.end]
    if claim.when is not When.EVENT:
        steps += [step - 1 for step in steps if step > 0]
    if claim.when is When.PAST:
        steps += reversed(record.steps_of_note(max(steps)))
    return list(dict.fromkeys(steps))


def holds(claim: Claim, said: Said) -> bool:
    """A member, entry or call that the run lacks makes the claim false."""
    try:
        return bool(claim.holds(said))
    except (LookupError, ValueError, StopIteration, Refused):
        return False


@cache
def candidates(shape: str) -> tuple[list[Claim], list[Kind]]:
    """Sentences that differ only in their digits have the same keywords."""
    lower = shape.lower()
    return [one for one in CLAIMS if one.keyword in shape], [one for one in KINDS if one.longest in lower]


def candidates_for(text: str) -> tuple[list[Claim], list[Kind]]:
    return candidates(re.sub(r"\d+", "0", text))


@cache
def claims_in(text: str, replay_begins: int) -> list[tuple[Claim, re.Match[str]]]:
    parts = {False: (0, replay_begins), True: (replay_begins, len(text))}
    claims = candidates_for(text)[0]
    return [(claim, match) for claim in claims for match in claim.pattern.finditer(text, *parts[claim.when is When.REPLAY])]


@cache
def kinds_in(text: str) -> list[tuple[Kind, set[int]]]:
    return [(kind, own) for kind in candidates_for(text)[1] if (own := kind.words_in(text))]


@lru_cache(maxsize=4)
def replay_of(record: Record, command: str, step: int, _process: object) -> Replay:
    """A branch lasts as long as the console's process."""
    return Replay(record, command, step)


def readings(claim: Claim, match: re.Match[str], sentence: Sentence, answer: Answer, record: Record) -> Iterator[Said]:
    if claim.when is not When.REPLAY:
        return (Said(record, at, answer, match) for at in positions_for(claim, sentence, answer, record))
    if not sentence.replay:
        raise NoSubject
    replay = replay_of(record, sentence.replay, answer.step, record.console.process)
    dated = re.search(r"\(as of ([\d.]+) s\)", sentence.text)
    return (Said(record, answer.step, answer, match, moment) for moment in replay.moments(float(dated[1]) if dated else 0))


def verdicts(sentence: Sentence, answer: Answer, record: Record) -> Iterator[tuple[Claim, re.Match[str], bool]]:
    for claim, match in claims_in(sentence.text, sentence.replay_begins):
        try:
            yield claim, match, any(holds(claim, said) for said in readings(claim, match, sentence, answer, record))
        except NoSubject:
            continue
        except Refused:
            yield claim, match, False


def false_claims(sentence: Sentence, answer: Answer, record: Record) -> list[Claim] | None:
    """None if the sentence has no claim that can be compared."""
    found = list(verdicts(sentence, answer, record))
    return [claim for claim, _, is_true in found if not is_true] if found else None


def planted(sentence: Sentence, record: Record, chance: random.Random) -> Sentence | None:
    """The sentence with another member, or with a number that is off by one. Times and sizes are left alone."""
    places = list(re.finditer(r"\bn\d\b|(?<![\w.])\d+\b(?!\.\d| (?:ms|s|us|KiB)\b)", sentence.text[: sentence.replay_begins]))
    if not places or len(record.names) == 1:
        return None
    place = chance.choice(places)
    others = [name for name in record.names if name != place[0]]
    word = chance.choice(others) if place[0].startswith("n") else str(int(place[0]) + 1)
    return replace(sentence, text=sentence.text[: place.start()] + word + sentence.text[place.end() :])


@dataclass
class Tally:
    answers: int = 0
    refused: int = 0
    sentences: int = 0
    false_answers: int = 0
    planted: int = 0
    unchecked: Counter[str] = field(default_factory=Counter)
    accepted: Counter[str] = field(default_factory=Counter)  # planted, but not rejected
    false: dict[str, list[str]] = field(default_factory=dict)  # examples, by the claim's phrase
    false_sentences: int = 0
    runs: int = 0
    reached: dict[str, str] = field(default_factory=dict)  # an example, by the kind's template
    checked: set[str] = field(default_factory=set)
    false_kinds: set[str] = field(default_factory=set)
    unexpected: list[str] = field(default_factory=list)  # the staged answers that say something else

    def add_kinds(self, text: str, place: str, found: list[tuple[Claim, re.Match[str], bool]]) -> None:
        """A claim must cover much of a kind's own words. The rest is often a rule, as in "..., and a key needs a byte"."""
        covered = {at for _, match, _ in found for at in range(*match.span())}
        refuted = {at for _, match, is_true in found if not is_true for at in range(*match.span())}
        for kind, own in kinds_in(text):
            self.reached.setdefault(kind.template, f"{place}: {text}")
            if len(own & covered) >= min(len(own) / 2, 20):
                self.checked.add(kind.template)
            if own & refuted:
                self.false_kinds.add(kind.template)

    def add(self, reply: dict[str, Any], cursor: int, record: Record, place: str, chance: random.Random) -> None:
        links = [(one["step"], one["sentence"]) for one in reply["links"]]
        answer = Answer(cursor, reply["step"], reply["question"], links, reply["answer"])
        before = self.false_sentences
        for sentence in sentences_of(reply, record):
            self.sentences += 1
            compared = list(verdicts(sentence, answer, record))
            self.add_kinds(sentence.text, place, compared)
            found = [claim for claim, _, is_true in compared if not is_true]
            if not compared:
                self.unchecked[shape_of(sentence)] += 1
            elif found:
                self.false_sentences += 1
                self.false.setdefault(found[0].phrase, []).append(f"{place}, step {sentence.step}: {sentence.text}")
            elif chance.random() < PLANTED_SHARE and (changed := planted(sentence, record, chance)):
                self.planted += 1
                if not false_claims(changed, answer, record):
                    self.accepted[shape_of(changed)] += 1
        self.answers += 1
        self.false_answers += self.false_sentences > before


PLANTED_SHARE = 0.1


def shape_of(sentence: Sentence) -> str:
    return re.sub(r"\d+", "0", re.sub(r'"[^"]*"|`[^`]*`', '"..."', sentence.text))


@dataclass
class Player:
    """Keeps one console for each student's function, which takes seconds to compile."""

    orrery: str
    folder: Path
    keeps_runs: bool
    consoles: dict[str, Console] = field(default_factory=dict)

    def play(self, script: list[str], name: str, function: str) -> tuple[Record, str]:
        if function not in self.consoles:
            self.consoles[function] = Console(self.orrery, self.folder, function)
        output = self.consoles[function].play(script)
        if self.keeps_runs:
            self.consoles[function].run(f"save {name}.orrery")
        return Record(self.consoles[function], script), output


def ask(record: Record, cursor: int, command: str) -> dict[str, Any]:
    """The reply is empty if the question is refused."""
    command = re.sub("@(.*)", lambda named: str(max(one for one in record.steps(named[1]) if one <= cursor)), command)
    try:
        return dict(json.loads(record.console.run_at(cursor, f"{command} --json").splitlines()[-1]))
    except Refused:
        return {}


def as_reply(record: Record, cursor: int, command: str, wanted: list[str]) -> dict[str, Any]:
    """The lines of `trace` or `can` that have one of these texts, as an answer."""
    heading, *_ = lines = record.console.run_at(cursor, command).splitlines()
    sent = [one for one in record.calls if one.step <= cursor and one.line.split(" --")[0] in heading][-1:]
    links = [{"step": one.step, "sentence": f'c1 sends "{one.line.split(" --")[0]}".', "test": ""} for one in sent]
    text = " ".join(line.strip(" .") + "." for line in lines if any(one in line for one in wanted))
    return {"question": command, "step": cursor, "answer": text, "links": links, "notes": [], "remedies": []}


def check_staged(player: Player, run: StagedRun, tally: Tally) -> None:
    record, output = player.play(run.script, f"line-{run.line}", run.function)
    tally.runs += 1
    cursors = map(int, re.findall(r"^\[(\d+)\]$", output, re.MULTILINE))
    for cursor, (command, *expected) in zip(cursors, run.questions, strict=True):
        place = f"staged_runs.txt:{run.line}, `jump {cursor}`, `{command}`"
        reply = ask(record, cursor, command) if command.startswith("why") else as_reply(record, cursor, command, expected)
        whole = json.dumps(reply | {"other_readings": []})
        unmet = [one for one in expected if (one.removeprefix("!") in whole) == one.startswith("!")]
        if unmet or not reply.get("answer"):
            tally.unexpected.append(f"{place}: expected {unmet}, found: {reply.get('question')} {reply.get('answer')}")
        if reply.get("answer"):
            tally.add(reply, cursor, record, place, random.Random(cursor))


def check_random(player: Player, seed: int, count: int, tally: Tally) -> None:
    record, _ = player.play(ScriptWriter(seed).lines(), str(seed), function_of(seed))
    tally.runs += 1
    chance, planting = random.Random(seed), random.Random(seed)
    for cursor in (record.end, chance.randint(record.calls[1].ended, record.end)):
        for words in questions(record, cursor, chance)[:count]:
            if reply := ask(record, cursor, f"why {words}"):
                tally.add(reply, cursor, record, f"seed {seed}, `jump {cursor}`, `why {words}`", planting)
            else:
                tally.refused += 1


def report_kinds(tally: Tally, is_complete: bool) -> bool:
    """Only all staged runs together can reach every kind."""
    general = listed("general_kinds.txt")
    own = {kind.template for kind in KINDS if not kind.is_quoted} - general
    factual = own | set(tally.reached) - general
    problems = [f"NO SUCH KIND in the source: {one}" for one in sorted(general - {kind.template for kind in KINDS})]
    for one in sorted(factual - tally.checked if is_complete else []):
        problems.append(f"NEVER CHECKED: {one}\n    {tally.reached[one]}" if one in tally.reached else f"NEVER REACHED: {one}")
    for line in problems + tally.unexpected:
        print(line)
    reached, checked = len(factual & set(tally.reached)), len(factual & tally.checked)
    print(
        f"{tally.runs} runs; {len(factual)} kinds state a fact ({len(factual - own)} of them quoted): {reached} reached", end=""
    )
    print(f", {checked} checked, {len(tally.false_kinds)} false; {len(general)} more state none")
    return not problems and not tally.unexpected


def report(tally: Tally, details: int) -> bool:
    for phrase, examples in sorted(tally.false.items(), key=lambda row: -len(row[1])):
        print(f"FALSE {len(examples)} times: {phrase}", *examples[:3], sep="\n    ")
    for title, kinds in (("unchecked", tally.unchecked), ("planted and accepted", tally.accepted)):
        for kind, count in kinds.most_common(details):
            print(f"{title} {count} times: {kind}")
    checked = 1 - tally.unchecked.total() / tally.sentences
    rejected = 1 - tally.accepted.total() / max(tally.planted, 1)
    print(f"{tally.answers} answers ({tally.refused} more were refused), {tally.sentences} sentences, {checked:.1%} checked")
    print(f"{tally.false_sentences} false sentences in {tally.false_answers} answers")
    print(f"{rejected:.1%} of {tally.planted} changed sentences were rejected")
    return tally.false_sentences == 0 and (rejected >= 0.6 or tally.planted < 50)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery")
    parser.add_argument("--runs", type=int, default=100, metavar="N", help="random runs")
    parser.add_argument("--questions", type=int, default=4, metavar="N", help="at each of two steps of a random run")
    parser.add_argument("--staged", type=int, nargs="*", metavar="LINE", help="only the staged runs that begin there")
    parser.add_argument("--first", type=int, default=1, metavar="SEED")
    parser.add_argument("--seeds", type=int, nargs="+", metavar="SEED", help="only these random runs")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep each run there, as SEED.orrery")
    parser.add_argument("--details", type=int, default=0, metavar="N", help="list the N commonest unchecked sentences")
    options = parser.parse_args()
    tally = Tally()
    with tempfile.TemporaryDirectory() as scratch:
        player = Player(options.orrery, (options.keep or Path(scratch)).resolve(), bool(options.keep))
        for run in staged_runs():
            if options.staged is None or run.line in options.staged:
                check_staged(player, run, tally)
        for seed in options.seeds or range(options.first, options.first + options.runs):
            check_random(player, seed, options.questions, tally)
        for console in player.consoles.values():
            console.close()
    return 0 if all([report(tally, options.details), report_kinds(tally, options.staged is None)]) else 1


if __name__ == "__main__":
    sys.exit(main())
