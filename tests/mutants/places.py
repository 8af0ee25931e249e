"""Finds where a fault can be made in a C++ source, and writes the source with some of them in it, each to be switched.

It reads the text alone, so it relies on how clang-format sets it: spaces around comparisons, none inside `<T>`.
"""
import hashlib
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

MOST = 1 << 20  # fault.h: kMost
ORDERS = (" < ", " <= ", " > ", " >= ")
OPEN, CLOSED = "([{", ")]}"
# What only makes a program faster, says that it is sound, or names what is not used.
HARMLESS = re.compile(r"^\s*(?:(?:orrery::)?check\(|claims\.holds\(|[A-Z_]+\(|\(void\)\w+;|"
                      r"[\w.>\-\[\]]*(?:\.|->)(?:reserve|shrink_to_fit)\()")
# Here a structure examines itself. To see it find something, one would have to break the structure from inside.
# Those of core/sim/invariants are about whole worlds, and each has a story that breaks it.
EXAMINES = re.compile(r'out\.push_back\(\{"(?:[A-Z]|[^"]* )')
STATEMENT = re.compile(r"^ +(?!(?:return|if|for|while|switch|else|do|case|using|delete|throw|static_assert|default)\b)"
                       r"(?:\+\+|--|\(void\))?[\w:.>\-\[\]()*]+(?:\(| [-+*/|&^]?= |;)")
LOOP = re.compile(r"^ +(?:for|while) \(")
NOT_CODE = re.compile(r'R"\((?:.|\n)*?\)"|//[^\n]*|/\*(?:.|\n)*?\*/|"(?:\\.|[^"\\\n])*"|'
                      r"(?<!\w)'(?:\\.|[^'\\\n])+'|^#(?:\\\n|[^\n])*", re.MULTILINE)
JOINS = re.compile(r"\s(?:&&|\|\|)\s+")
COMPARES = re.compile(r" (?:<|>|<=|>=|==|!=)\s+")
NO_CONDITION = re.compile(r"\s(?:=|\?|<=>|<<|>>)\s|[;,]")
TYPE = re.compile(r"\b(?:class|struct|union|enum|namespace)\b[^()]*$")
BEFORE_CHOICE = re.compile(r"[(\[{]|(?:[;,}]|\s[-+*/|&^]?=|\breturn|\s[?:])(?=\s)")


@dataclass(frozen=True)
class Place:
    """A fault: what stands there, from `begin` to `end`, and what replaces it; `@` is `fault_here(its number)`."""
    begin: int
    end: int
    kind: str
    instead: str


@dataclass(frozen=True)
class Fault:
    number: int  # stays the same while the line does
    file: str
    line: int
    kind: str
    text: str  # of the line

    def __str__(self) -> str:
        return f"{self.number} {self.file}:{self.line}: {self.kind}: {self.text}"


def without_words(source: str) -> str:
    """The source with its comments, strings and preprocessor lines blanked, every character at its place."""
    return NOT_CODE.sub(lambda found: re.sub(r"[^\n]", "_" if found[0][0] in "R\"'" else " ", found[0]), source)


def closing(mask: str, at: int) -> int:
    """Of the bracket that opens at `at`."""
    depth = 0
    for i in range(at, len(mask)):
        depth += (mask[i] in OPEN) - (mask[i] in CLOSED)
        if depth == 0:
            return i
    raise ValueError("a bracket is not closed")


def at_top(mask: str, begin: int, end: int, wanted: re.Pattern[str]) -> Iterator[re.Match[str]]:
    """What is found outside of all brackets."""
    depth, i = 0, begin
    while i < end:
        found = wanted.match(mask, i, end) if depth == 0 else None
        if found:
            yield found
            i = found.end()
            continue
        depth += (mask[i] in OPEN) - (mask[i] in CLOSED)
        if depth < 0:
            return
        i += 1


def of_condition(source: str, mask: str, begin: int, end: int) -> Iterator[Place]:
    """Each of its parts turned round, or moved by one."""
    begin = max([found.end() for found in at_top(mask, begin, end, re.compile(";"))], default=begin)
    if next(at_top(mask, begin, end, NO_CONDITION), None):
        return
    joins = list(at_top(mask, begin, end, JOINS))
    starts = [begin, *(join.end() for join in joins)]
    ends = [*(join.start() for join in joins), end]
    for first, last in zip(starts, ends, strict=True):
        while mask[first].isspace():
            first += 1
        part = source[first:last]
        compares = list(at_top(mask, first, last, COMPARES))
        if len(compares) == 1 and compares[0][0] in ORDERS and "\n" not in part:
            left, sign, right = source[first:compares[0].start()], compares[0][0], source[compares[0].end():last]
            # Without the opposite sign, which not every type has.
            yield Place(first, last, "off by one", f"(@ ? !({right}{sign}{left}) : ({part}))")
        else:
            yield Place(first, last, "turned round", f"(@ != static_cast<bool>({part}))")


def begins_choice(mask: str, at: int) -> bool:
    """Whether what ends here is a bracket, a sign or a word that a condition follows."""
    return any(one.end() == at for one in BEFORE_CHOICE.finditer(mask, max(0, at - 8), at + 1))


def of_choices(source: str, mask: str) -> Iterator[Place]:
    """The condition of each `CONDITION ? ONE : OTHER` turned round."""
    for one in re.finditer(r"\s+\?\s", mask):
        depth, begin = 0, one.start()
        while begin > 0 and not (depth == 0 and begins_choice(mask, begin)):
            begin -= 1
            depth += (mask[begin] in CLOSED) - (mask[begin] in OPEN)
        while mask[begin].isspace():
            begin += 1
        yield Place(begin, one.start(), "the other one", f"(@ != static_cast<bool>({source[begin:one.start()]}))")


def types_begin(mask: str) -> Iterator[tuple[int, bool]]:
    """Where the body of a type or of a namespace begins or goes on, and where something else does."""
    inside, since = [True], 0
    for one in re.finditer("[{};]", mask):
        if one[0] == "{":
            inside.append(TYPE.search(mask, since, one.start()) is not None)
        elif one[0] == "}":
            inside.pop()
        since = one.end()
        yield since, inside[-1]


def skipped(source: str, mask: str) -> Iterator[Place]:
    """Statements that are an expression, and loops; each begins its line."""
    before = "{"
    borders = list(types_begin(mask))
    at, in_type = 0, True
    for line in re.finditer(r"[^\n]*\n", mask):
        while at < len(borders) and borders[at][0] <= line.start():
            in_type = borders[at][1]
            at += 1
        text = line[0].rstrip()
        begins = bool(text) and before[-1] in "{};:" and not in_type
        begin = line.start() + len(text) - len(text.lstrip())
        if begins and LOOP.match(text):
            yield Place(begin, begin + 1, "loop left out", f"if (!@) {source[begin]}")
        elif begins and STATEMENT.match(text) and not HARMLESS.match(text):
            for end in at_top(mask, begin, len(mask), re.compile(";")):
                yield Place(begin, end.end(), "left out", f"if (!@) {source[begin:end.end()]}")
                break
        if text:
            before = text


def places(source: str) -> list[Place]:
    """All of them, none inside another."""
    mask = without_words(source)
    found: list[Place] = []
    for one in re.finditer(r"\bif \(", mask):
        found += of_condition(source, mask, one.end(), closing(mask, one.end() - 1))
    for one in re.finditer(r"\breturn (?=[^;{]*(?: [<>]=? |[!=]=|&&|\|\|))", mask):
        end = mask.find(";", one.end())
        if next(at_top(mask, one.end(), end, re.compile(COMPARES.pattern + "|" + JOINS.pattern)), None):
            found += of_condition(source, mask, one.end(), end)
    for one in re.finditer(r"\breturn (true|false);", mask):
        found.append(Place(one.start(1), one.end(1), "the other one", f"(@ != {one[1]})"))
    for one in re.finditer(r" [+-] 1\b(?![.'])", mask):
        found.append(Place(one.end() - 1, one.end(), "one left out", "(@ ? 0 : 1)"))
    found += of_choices(source, mask)
    found += skipped(source, mask)
    found.sort(key=lambda one: (one.begin, -one.end))
    taken: list[Place] = []
    for i, place in enumerate(found):
        if taken and place.begin < taken[-1].end:
            continue
        # A long statement, a lambda's say, is left to what stands inside it.
        if "\n" in place.instead and i + 1 < len(found) and found[i + 1].begin < place.end:
            continue
        taken.append(place)
    return taken


def faults_in(file: str, source: str) -> list[tuple[Place, Fault]]:
    met: dict[str, int] = {}
    out = []
    for place in places(source):
        start = source.rfind("\n", 0, place.begin) + 1
        text = " ".join(source[start:source.find("\n", place.begin)].split())
        if EXAMINES.match(text) and not file.startswith("core/sim/invariants/"):
            continue
        key = f"{file} {place.kind} {text}"
        met[key] = met.get(key, 0) + 1
        number = int(hashlib.sha256(f"{key} {met[key]}".encode()).hexdigest(), 16) % (MOST - 1) + 1
        out.append((place, Fault(number, file, source.count("\n", 0, place.begin) + 1, place.kind, text)))
    return out


def with_faults(source: str, chosen: list[tuple[Place, Fault]]) -> str:
    """The source with these faults. A compiler names the lines as they were."""
    out, at = ['#include "base/fault.h"\n#line 1\n'], 0
    for place, fault in sorted(chosen, key=lambda one: one[0].begin):
        out += [source[at:place.begin], place.instead.replace("@", f"fault_here({fault.number})", 1)]
        at = place.end
    return "".join(out) + source[at:]


def sources(folder: Path) -> list[Path]:
    return sorted(one for one in folder.rglob("*") if one.suffix in (".cc", ".h"))
