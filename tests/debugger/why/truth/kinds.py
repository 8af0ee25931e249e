"""Lists the kinds of Why?'s sentences. A kind is one template in the source, so no new sentence can avoid the list.

Only the templates' words are read. Whether a sentence is true is decided by the claims, from the recorded states.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

HERE = Path(__file__).resolve().parent
EXPLAIN = HERE.parents[3] / "core" / "debugger"
SOURCES = [
    "why/question/about_*.cc",
    "why/question/campaigns.cc",
    "why/question/leadership.cc",
    "why/question/write_origin.cc",
    "trace/blocker*.cc",
    "trace/error_causes.cc",
    "trace/*obstacles.cc",
    "trace/permission_check.cc",
    "trace/request_trace.cc",
    "replay/flag_spelling.cc",
    "why/remedy_search.cc",
    "replay/remedy_table.cc",
    "why/remedy_trial.cc",
    "replay/side_effects.cc",
]
# Why? shares these with the views, and quotes only some of them. Such a kind counts from the time that an answer has it.
QUOTED_CLAUSES = ["why/question/outcomes.cc"]
QUOTED_SENTENCES = ["narration/sentences/*.cc", "why/steps/direct_cause.cc"]
STRING = r'R"\((.*?)\)"|"((?:[^"\\\n]|\\.)*)"'
TOKEN = re.compile(rf"//[^\n]*|'(?:[^'\\\n]|\\.)'|(?P<text>(?:(?:{STRING})\s*)+)")
# An error message, a text that the code only looks for, or the name and the general terms of a remedy.
NO_SENTENCE = re.compile(r"\bfail\([^;]*$|(?:_with|failed_fact|failed_guard)\($|== $|(?:setting|in_words|limit|[pP]rice) =\s+$")
HOLE = re.compile(r"\b[nc]\{\d?\}|\{[^}]*\}|@")
NAMED_HOLES = {"{n}": r"n\d", "{m}": r"[nc]\d+", "{c}": r"c\d+", "{e}": r"entr\w+ \d+(?: \w+ \d+)?"}


@dataclass(frozen=True)
class Kind:
    template: str
    source: str  # of its pattern, with a group for each run of its own words
    longest: str  # of those runs, with 0 for each number
    is_quoted: bool

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        return re.compile(self.source, re.IGNORECASE)

    def words_in(self, sentence: str) -> set[int]:
        """The places of the kind's own letters in the sentence. Empty if the sentence is not of this kind."""
        match = self.pattern.search(sentence)
        if not match:
            return set()
        return {at for group in range(1, self.pattern.groups + 1) for at in range(*match.span(group)) if sentence[at].isalpha()}


def templates_in(source: str) -> Iterator[str]:
    """Each sentence of a string is a template. Fewer than three words are only a value in another template."""
    for token in TOKEN.finditer(source):
        if not token["text"] or NO_SENTENCE.search(source[max(0, token.start() - 300) : token.start()]):
            continue
        text = "".join(raw or plain.replace('\\"', '"') for raw, plain in re.findall(STRING, token["text"]))
        for sentence in re.split(r"\.(?: |\{\})", text):
            template = re.sub(r"^(?:\{\}|[ ,;:])+|(?:[ .]|(?<![nc])\{\})+$", "", sentence)
            if sum(bool(re.search("[a-zA-Z]", word)) for word in template.split()) >= 3:
                yield template


def kind_of(template: str, is_quoted: bool, is_whole: bool) -> Kind:
    runs = HOLE.split(template)
    holes = [rf"{hole[0]}\d+" if hole[0] in "nc" else NAMED_HOLES.get(hole, ".*?") for hole in HOLE.findall(template)]
    pattern = "".join(f"({re.escape(run)}){hole}" for run, hole in zip(runs, [*holes, ""], strict=True))
    pattern = rf"^{pattern}\.$" if is_whole else pattern
    return Kind(template, pattern, re.sub(r"\d+", "0", max(runs, key=len).lower()), is_quoted)


def all_kinds() -> list[Kind]:
    out: dict[str, Kind] = {}
    for files in SOURCES + QUOTED_CLAUSES + QUOTED_SENTENCES:
        for path in sorted(EXPLAIN.glob(files)):
            for template in templates_in(path.read_text(encoding="utf-8")):
                out.setdefault(template, kind_of(template, files not in SOURCES, files in QUOTED_SENTENCES))
    return list(out.values())


def listed(name: str) -> set[str]:
    lines = (HERE / name).read_text(encoding="utf-8").splitlines()
    return {line for line in lines if line and not line.startswith("#")}
