#!/usr/bin/env python3
"""Asks Why? about random things in random runs, and compares the answers' sentences with the recorded states.

The checker reads an answer as a user does: its words and the steps of its links. It shares no code with the sentences.
A sentence counts as checked if at least one of its claims was compared with a state. To show that the checks can fail,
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
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import client_claims
import fault_claims
import raft_claims
from claim import Answer, Claim, NoSubject, Said, When
from console import Console, Refused
from random_runs import ScriptWriter, questions
from record import Record

CLAIMS = fault_claims.CLAIMS + raft_claims.CLAIMS + client_claims.CLAIMS
# What follows is about a replay, of which the record knows nothing.
OF_A_REPLAY = re.compile(r"^((?:Without|With the fix)[^,]*(?:`[^`]*`[^,]*)*,).*")


@dataclass(frozen=True)
class Sentence:
    text: str
    step: int = 0  # of its link; 0 in the question, the short answer and the notes


def sentences_of(answer: dict[str, Any]) -> Iterator[Sentence]:
    yield Sentence(answer["question"])
    parts = [(answer["answer"], 0), *((note, 0) for note in answer["notes"])]
    for link in answer["links"]:
        parts += [(link["sentence"], link["step"]), (link["test"], 0)]
    for text, step in parts:
        for one in re.split(r"(?<=\.) (?=[A-Z\"`]|[ncw]\d)", text):
            later = re.match(r"At step (\d+), ", one)
            if one:
                yield Sentence(one, int(later[1]) if later else step)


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
    except (LookupError, ValueError, Refused):
        return False


def false_claims(sentence: Sentence, answer: Answer, record: Record) -> list[Claim] | None:
    """None if the sentence has no claim that can be compared."""
    text = OF_A_REPLAY.sub(r"\1", sentence.text)
    out: list[Claim] | None = None
    for claim in CLAIMS:
        for match in claim.pattern.finditer(text):
            positions = positions_for(claim, sentence, answer, record)
            try:
                is_true = any(holds(claim, Said(record, at, answer, match)) for at in positions)
            except NoSubject:
                continue
            out = (out or []) + ([] if is_true else [claim])
    return out


def planted(sentence: Sentence, record: Record, chance: random.Random) -> Sentence | None:
    """The sentence with another member, or with a number that is off by one. Times and sizes are left alone."""
    places = list(re.finditer(r"\bn\d\b|(?<![\w.])\d+\b(?!\.\d| (?:ms|s|us|KiB)\b)", OF_A_REPLAY.sub(r"\1", sentence.text)))
    if not places or len(record.names) == 1:
        return None
    place = chance.choice(places)
    others = [name for name in record.names if name != place[0]]
    word = chance.choice(others) if place[0].startswith("n") else str(int(place[0]) + 1)
    return Sentence(sentence.text[: place.start()] + word + sentence.text[place.end() :], sentence.step)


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

    def add(self, reply: dict[str, Any], cursor: int, record: Record, place: str, chance: random.Random) -> None:
        links = [(one["step"], one["sentence"]) for one in reply["links"]]
        answer = Answer(cursor, reply["step"], reply["question"], links, reply["answer"])
        before = self.false_sentences
        for sentence in sentences_of(reply):
            self.sentences += 1
            found = false_claims(sentence, answer, record)
            if found is None:
                self.unchecked[kind_of(sentence)] += 1
            elif found:
                self.false_sentences += 1
                self.false.setdefault(found[0].phrase, []).append(f"{place}, step {sentence.step}: {sentence.text}")
            elif chance.random() < PLANTED_SHARE and (changed := planted(sentence, record, chance)):
                self.planted += 1
                if not false_claims(changed, answer, record):
                    self.accepted[kind_of(changed)] += 1
        self.answers += 1
        self.false_answers += self.false_sentences > before


PLANTED_SHARE = 0.1


def kind_of(sentence: Sentence) -> str:
    return re.sub(r"\d+", "0", re.sub(r'"[^"]*"|`[^`]*`', '"..."', sentence.text))


def check_run(options: argparse.Namespace, seed: int, folder: Path, tally: Tally) -> None:
    script = ScriptWriter(seed).lines()
    console = Console(options.orrery)
    output = console.run(*script)
    console.save(folder / f"{seed}.orrery")
    record = Record(console, script, output)
    chance, planting = random.Random(seed), random.Random(seed)
    for cursor in [record.end, *(chance.randint(record.calls[1].ended, record.end) for _ in range(2))]:
        for words in questions(record, cursor, chance, not options.old_forms):
            if tally.answers == options.answers:
                break
            try:
                reply = json.loads(console.run(f"jump {cursor}", f"why {words} --json").splitlines()[-1])
            except Refused:
                tally.refused += 1
                continue
            tally.add(reply, cursor, record, f"seed {seed}, `jump {cursor}`, `why {words}`", planting)
    console.close()


def report(tally: Tally, details: int) -> bool:
    for phrase, examples in sorted(tally.false.items(), key=lambda row: -len(row[1])):
        print(f"FALSE {len(examples)} times: {phrase}", *examples[:2], sep="\n    ")
    for title, kinds in (("unchecked", tally.unchecked), ("planted and accepted", tally.accepted)):
        for kind, count in kinds.most_common(details):
            print(f"{title} {count} times: {kind}")
    checked = 1 - tally.unchecked.total() / tally.sentences
    rejected = 1 - tally.accepted.total() / max(tally.planted, 1)
    print(f"{tally.answers} answers ({tally.refused} more were refused), {tally.sentences} sentences, {checked:.1%} checked")
    print(f"{tally.false_sentences} false sentences in {tally.false_answers} answers")
    print(f"{rejected:.1%} of {tally.planted} changed sentences were rejected")
    needed = 0.9 if tally.answers >= 5000 else 0.8  # the share varies from run to run
    return tally.false_sentences == 0 and checked >= needed and rejected >= 0.65


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery")
    parser.add_argument("answers", type=int, nargs="?", default=10_000)
    parser.add_argument("--first", type=int, default=1, metavar="SEED")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep each run there, as SEED.orrery")
    parser.add_argument("--details", type=int, default=0, metavar="N", help="list the N commonest unchecked sentences")
    parser.add_argument("--old-forms", action="store_true", help="leave out the questions that state an expectation")
    options = parser.parse_args()
    tally = Tally()
    with tempfile.TemporaryDirectory() as scratch:
        seed = options.first
        while tally.answers < options.answers:
            check_run(options, seed, options.keep or Path(scratch), tally)
            seed += 1
    return 0 if report(tally, options.details) else 1


if __name__ == "__main__":
    sys.exit(main())
