"""A claim is a phrase that says something about a run, with the test that the recorded states must pass."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from enum import Enum

from record import Call, Change, Entry, Member, Record, Store, Watch, flag_in, gist
from replay import Moment

NUMBER = r"\d+"
KEY = r"[a-d](?:/\w+)*"
PLACEHOLDERS = {
    **dict.fromkeys(["n", "m", "o"], r"n\d"),
    **dict.fromkeys(["ns", "ms"], r"n\d(?:(?:, | and )n\d(?!'s| is | was ))*"),
    **dict.fromkeys(["i", "j", "k", "t"], NUMBER),
    "e": r"[Ee]ntr(?:y|ies) \d+(?: (?:to|and) \d+)?",
    **dict.fromkeys(["key", "other_key"], KEY),
    **dict.fromkeys(["p", "other_p"], r"c\d's program \w+"),
    **dict.fromkeys(["user", "role"], r"\w+"),
    **dict.fromkeys(["x", "y"], r"[^\s,]*[^\s,.:]"),
    "value": r"v\d+",
    "change": rf"the put of {KEY} = v\d+|the deletion of {KEY}|{KEY} = v\d+",
    "lease": r"L\d|[0-9a-f]{15,16}",
    "c": r"c\d+",
    "w": r"w\d+",
    "q": r"[^\"`]+",
    "time": r"[\d.]+ (?:us|ms|s)",
    "words": r"[^:;.]+",
}


class When(Enum):
    EVENT = "in a link's step"
    STATE = "just before or after a link's step"
    PAST = "at some time up to a link's step"
    REPLAY = "in the changed run, at the time of the question or soon after"


@dataclass
class Answer:
    """Only what a reader sees: the question, the short answer, and the links' steps and sentences."""

    cursor: int
    step: int
    question: str
    links: list[tuple[int, str]]
    short: str = ""
    text: str = field(init=False)

    def __post_init__(self) -> None:
        self.text = " ".join([self.question, *(sentence for _, sentence in self.links)])


def names_in(text: str) -> list[str]:
    return re.findall(r"\bn\d\b", text)


def is_described(line: str, text: str) -> bool:
    """A description may leave out arguments, or cut a long one short."""
    typed, said = " ".join(gist(line)) + " ", " ".join(gist(text.removesuffix("...")))
    return typed.startswith(said if text.endswith("...") else said + " ")


def seconds_in(text: str) -> float:
    number, unit = text.split()
    return float(number) / {"us": 1e6, "ms": 1e3, "s": 1}[unit]


def is_about(actual: float, text: str) -> bool:
    """Times are cut, not rounded, to their last digit."""
    slack = {"us": 1e-6, "ms": 0.001, "s": 0.1}[text.split()[1]]
    return -2e-6 <= actual - seconds_in(text) <= slack + 2e-6


@dataclass
class Said:
    """One match of a claim's phrase, to be compared with the run at the position `at`."""

    run: Record
    at: int
    answer: Answer
    match: re.Match[str]
    moment: Moment | None = None

    @property
    def there(self) -> Moment:
        assert self.moment, "only a claim about a replay looks at one"
        return self.moment

    def __getitem__(self, name: str) -> str:
        text = self.match.groupdict().get(name) or ""
        return self.run.with_ids(text) if name.endswith("key") else text

    @property
    def n(self) -> str:
        return self["n"]

    @property
    def m(self) -> str:
        return self["m"]

    @property
    def ns(self) -> list[str]:
        return names_in(self["ns"])

    @property
    def i(self) -> int:
        return int(self["i"])

    @property
    def j(self) -> int:
        return int(self["j"])

    @property
    def k(self) -> int:
        return int(self["k"])

    @property
    def t(self) -> int:
        return int(self["t"])

    @property
    def entries(self) -> range:
        numbers = [int(one) for one in re.findall(NUMBER, self["e"])]
        return range(numbers[0], numbers[-1] + 1)

    @property
    def change(self) -> Change:
        words = self["change"].split()
        return Change(words[-3], words[-1]) if "=" in words else Change(words[-1], None)

    @property
    def lease(self) -> str:
        return self.run.with_ids(self["lease"])

    @property
    def watch(self) -> Watch:
        return self.run.watches[self["w"]]

    @property
    def action(self) -> str:
        return self.run.actions[self.at]

    @property
    def actor(self) -> str:
        """The member that the step runs on, delivers to or strikes."""
        names = names_in(self.action.split(" (")[0])
        return names[-1] if self.action.startswith("deliver") and "->c" not in self.action else "".join(names[:1])

    @property
    def up(self) -> list[str]:
        return [name for name, member in self.run.members(self.at).items() if member.is_up]

    @property
    def quorum(self) -> int:
        return len(self.voters) // 2 + 1

    @property
    def voters(self) -> list[str]:
        if not self.run.steps("c1 (etcdctl )?member (add|remove)|restart.*force") or not self.up:
            return self.run.names
        return self.value(f"{self.furthest}.voters").strip("[]").split(", ")

    @property
    def furthest(self) -> str:
        return max(self.up, key=lambda name: self.now(name).applied)

    def value(self, expression: str) -> str:
        return self.run.shown(self.at, f"print {expression}").strip().replace('"', "")

    def shows(self, what: str, pattern: str) -> bool:
        return bool(re.search(pattern, self.run.shown(self.at, what), re.MULTILINE))

    def flag(self, name: str, otherwise: str = "") -> str:
        """As the cluster was started."""
        return flag_in(self.run.script[0], name, otherwise)

    def done(self, pattern: str) -> list[Call]:
        """The matching calls that have succeeded."""
        return [one for one in self.run.calls if 0 < one.ended <= self.at and not one.error and re.match(pattern, one.line)]

    def moved(self, at: int) -> Said:
        return Said(self.run, at, self.answer, self.match)

    def now(self, name: str = "") -> Member:
        return self.run.members(self.at)[name or self.n]

    def was(self, name: str = "") -> Member:
        return self.run.members(max(self.at - 1, 0))[name or self.n]

    def log(self, name: str = "") -> dict[int, Entry]:
        return self.run.log(self.at, name or self.n)

    def store(self, name: str = "") -> Store:
        return self.run.store(self.at, name or self.n)

    def has(self, fault: str) -> bool:
        return any(one.startswith(fault) for one in self.run.faults[self.at])

    def asked(self, pattern: str) -> str:
        """What the question, or else a link, says the answer is about: the first group of the pattern."""
        found = re.search(pattern, self.answer.text)
        if not found:
            raise NoSubject
        return str(found[1])

    def calls(self, text: str) -> list[Call]:
        return [
            one
            for one in self.run.calls
            if one.step <= self.at and is_described(self.run.with_ids(one.line), self.run.with_ids(text))
        ]

    @property
    def call(self) -> Call:
        """The request in the question, which a long chain may have no link for."""
        quoted = re.search(r'^Why did "([^"]+)"', self.answer.question) if self.answer.short else None
        ended = [one for one in self.moved(self.answer.step).calls(quoted[1]) if one.ended == self.answer.step] if quoted else []
        return ended[-1] if ended else self.sent("c1 ")

    @property
    def line(self) -> str:
        """The command of the watch or the request that the answer is about."""
        watch = re.search(r"\bw\d+", self.answer.question)
        return self.run.watches[watch[0]].line if watch and '"' not in self.answer.question else self.call.line

    @property
    def write(self) -> Call:
        """The write that the short answer says has not taken effect."""
        quoted = re.search(r'"(put [^"]+)" has not taken effect', self.answer.short)
        if quoted:
            return self.moved(self.answer.cursor).calls(quoted[1])[-1]
        return self.sent('c1 (?!sends "get|sends n. a request: get)')

    def sent(self, pattern: str) -> Call:
        """The request that such a link says was sent: the one in the question, or else the last one up to this position."""
        links = [(step, sentence) for step, sentence in self.answer.links if re.match(pattern, sentence)]
        quoted = re.findall(r'"[^"]+"', self.answer.question)[:1]
        steps = [step for step, sentence in links if quoted and quoted[0] in sentence] or [step for step, _ in links]
        sent = [one for one in self.run.calls if one.step in steps]
        if not sent or (not quoted and re.search("c[2-9] sends", self.answer.text)):
            raise NoSubject  # the record lacks the calls of programs
        return ([one for one in sent if one.step <= self.at] or sent)[-1]

    def steps(self, pattern: str, since: int = 1) -> list[int]:
        """The steps up to this position whose action matches."""
        return [step for step in self.run.steps(pattern) if since <= step <= self.at]


class NoSubject(Exception):
    """The text does not say what the phrase is about, so nothing can be compared."""


def keyword_of(phrase: str) -> str:
    """A text that every match contains. Looking for it is much faster than trying the pattern."""
    rest, count = re.sub(r"\\.|\[.*?]|{.*?}", "#", phrase), 1
    while count:
        rest, count = re.subn(r"\([^()]*\)", "#", rest)
    return "" if "|" in rest else max(re.findall(r"[A-Za-z ]*(?![?*])", rest), key=len)


@dataclass
class Claim:
    phrase: str
    when: When
    holds: Callable[[Said], object]
    pattern: re.Pattern[str] = field(init=False)
    keyword: str = field(init=False)

    def __post_init__(self) -> None:
        self.keyword = keyword_of(self.phrase)
        source = re.sub(r"\{([a-z_]+)\}", lambda one: rf"\b(?P<{one[1]}>{PLACEHOLDERS[one[1]]})(?!\w)", self.phrase)
        self.pattern = re.compile(re.sub(r"\\b(?=\(\?P<[qx]>)", "", source))


def event(phrase: str, holds: Callable[[Said], object]) -> Claim:
    return Claim(phrase, When.EVENT, holds)


def state(phrase: str, holds: Callable[[Said], object]) -> Claim:
    return Claim(phrase, When.STATE, holds)


def past(phrase: str, holds: Callable[[Said], object]) -> Claim:
    return Claim(phrase, When.PAST, holds)


def replayed(phrase: str, holds: Callable[[Said], object]) -> Claim:
    return Claim(phrase, When.REPLAY, holds)


def in_both_tenses(phrase: str, holds: Callable[[Said], object]) -> list[Claim]:
    """The phrase has pairs such as <is/was>."""
    pair = r"<([^<>/]*)/([^<>/]*)>"
    return [state(re.sub(pair, r"(?:\1)", phrase), holds), past(re.sub(pair, r"(?:\2)", phrase), holds)]
