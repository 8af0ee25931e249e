"""Rewrites C++ functions so that one program has all their mutants, and the variable ORRERY_MUTANT chooses one.

It relies on clang-format's spacing, in which only a binary operator has a space on both sides.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

PRELUDE = """#include <cstdlib>
#ifndef ORRERY_MUTANT_SWITCH
#define ORRERY_MUTANT_SWITCH
inline int setting_of(const char* name) { return std::getenv(name) ? std::atoi(std::getenv(name)) : 0; }
inline const int chosen_mutant = setting_of("ORRERY_MUTANT");
inline const int stages_written = setting_of("ORRERY_STAGE");
inline bool mutant(int number) { return chosen_mutant == number; }
template <class T> T or_default(int number, T value) { return mutant(number) ? T{} : value; }
#endif
#line 1
"""

# The simulator's own switches and assertions, which a student does not write.
NOT_ASKED = re.compile(r"^.*\b(?:has_bug\(|release_does\(|refuses_backward_range\()(?:.*[{)]\n)?.*|\bcheck\([^;]*;", re.MULTILINE)
OPERAND_END = re.compile(r"\s(?:&&|\|\||\?|:|=)\s|\breturn ")
NEIGHBORS = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
OTHER_VALUES = {
    r"\btrue\b": "false",
    r"\bfalse\b": "true",
    r"(?<= [+-] )1\b": "0",
    r"(?<= = )0(?=;)": "1",
    r"(?<= = )1(?=;)": "0",
    r"\bErrc::\w+": "Errc::Internal",
    r"\b(?:backend::)?View::Batch": "backend::View::Read",
    r"\b(?:backend::)?View::Read": "backend::View::Batch",
    r"\bSendKind::(?!Delivered)\w+": "SendKind::Delivered",
    r"\bSendKind::Delivered": "SendKind::NothingToSend",
    r"\bPlace::(?!Synced)\w+": "Place::Synced",
    r"\bPlace::Synced": "Place::Unsynced",
}
STATEMENT = re.compile(
    r"(?:^ +|\) )(?!return|else|break|continue)((?:\+\+|--|\*)?\w[\w:]*(?:[(.\[]|->| [+-]?= |;))", re.MULTILINE
)


@dataclass(frozen=True)
class Mutation:
    begin: int
    end: int
    before: str  # inserted at `begin`, with @ for the mutant's number
    after: str  # inserted at `end`
    becomes: str  # for its name


def replacement(begin: int, end: int, other: str) -> Mutation:
    return Mutation(begin, end, f"(mutant(@) ? ({other}) : ", ")", other)


def blanked(match: re.Match[str]) -> str:
    return re.sub(r"[^\n]", " ", match[0])


class Source:
    def __init__(self, text: str) -> None:
        self.text = text
        self.code = re.sub(r'//.*|/\*.*?\*/|(?<=")(?:[^"\\\n]|\\.)*(?="[,);\n])', blanked, text)
        self.partner: dict[int, int] = {}
        opened = []
        for at, letter in enumerate(self.code):
            if letter in "([{":
                opened.append(at)
            elif letter in ")]}":
                self.partner[at] = opened.pop()
                self.partner[self.partner[at]] = at
        ends = list(OPERAND_END.finditer(self.code))
        self.operand_begins, self.operand_ends = {one.end() for one in ends}, {one.start() for one in ends}

    def begin_of_operand(self, at: int) -> int:
        while at not in self.operand_begins and self.code[at - 1] not in "([{,;":
            at = self.partner[at - 1] if self.code[at - 1] in ")]}" else at - 1
        return len(self.code) - len(self.code[at:].lstrip())

    def end_of(self, at: int, ends: set[int]) -> int:
        while at not in ends and self.code[at] not in ")]},;":
            at = self.partner[at] + 1 if self.code[at] in "([{" else at + 1
        return at

    def conditions(self) -> set[tuple[int, int]]:
        """Each operand of && and ||, and each other condition as a whole."""
        spans = set()
        for match in re.finditer(r"\s(&&|\|\||\?)\s+", self.code):
            spans.add((self.begin_of_operand(match.start()), match.start()))
            if match[1] != "?":
                spans.add((match.end(), self.end_of(match.end(), self.operand_ends)))
        for match in re.finditer(r"\bif \((?!const )", self.code):
            spans.add((match.end(), self.partner[match.end() - 1]))
        return {(begin, end) for begin, end in spans if "follows(" not in self.code[begin:end]}

    def statements(self) -> Iterator[tuple[int, int]]:
        for match in STATEMENT.finditer(self.code):
            begin = match.start(1)
            if re.search(r"(?:[;{})]|else)\s+$", self.code[:begin]):
                end = self.end_of(begin, set())
                if self.code[end] == ";":
                    yield begin, end

    def all_mutations(self) -> Iterator[Mutation]:
        for begin, end in sorted(self.conditions()):
            for value in ("true", "false"):
                yield Mutation(begin, end, f"(mutant(@) ? {value} : bool(", "))", value)
        for match in re.finditer(r" ([<>]=?) ", self.code):
            begin, end = self.begin_of_operand(match.start()), self.end_of(match.end(), self.operand_ends)
            other = f"{self.text[begin : match.start()]} {NEIGHBORS[match[1]]} {self.text[match.end() : end]}"
            yield replacement(begin, end, other)
        for pattern, other in OTHER_VALUES.items():
            yield from (replacement(*match.span(), other) for match in re.finditer(pattern, self.code))
        for match in re.finditer(r"std::m(?:in|ax)(?:<[\w:]+>)?\((?!\{)", self.code):
            comma, last = self.end_of(match.end(), set()), self.partner[match.end() - 1]
            for other in (self.text[match.end() : comma], self.text[comma + 1 : last].strip()):
                yield replacement(match.start(), last + 1, other)
        for match in re.finditer(r"[{\s]\.\w+ = (?!\{|true|false)", self.code):
            yield Mutation(match.end(), self.end_of(match.end(), set()), "or_default(@, ", ")", "{}")
        for begin, end in self.statements():
            yield Mutation(begin, end, "if (mutant(@)) {} else ", "", "nothing")

    def mutations(self) -> list[Mutation]:
        skipped = {at for match in NOT_ASKED.finditer(self.code) for at in range(*match.span())}
        return [one for one in self.all_mutations() if one.begin not in skipped]

    def line_of(self, at: int) -> int:
        return self.text.count("\n", 0, at) + 1

    def name_of(self, one: Mutation) -> str:
        """Its line, with the change in brackets."""
        before = self.code[: one.begin].rpartition("\n")[2]
        after = self.code[one.end :].partition("\n")[0]
        return " ".join(f"{before}[{self.text[one.begin : one.end]} => {one.becomes}]{after}".split())

    def switched(self, numbered: dict[int, Mutation]) -> str:
        """At one place, added statements come first, then the switch of a dropped one, then the longest expression's."""
        insertions = []
        for number, one in numbered.items():
            depth = (one.end > one.begin, bool(one.after), one.begin - one.end, number)
            insertions.append((one.begin, 1, depth, one.before.replace("@", str(number))))
            insertions.append((one.end, 0, (False, False, one.end - one.begin, -number), one.after))
        text = self.text
        for at, _, _, inserted in sorted(insertions, reverse=True):
            text = text[:at] + inserted + text[at:]
        return PRELUDE + text
