"""Reads and rewrites the recordings in cases/. README.md describes the format."""

import re
from dataclasses import dataclass, field
from pathlib import Path

STEP = re.compile(r"([$@])(?:\[([^\]]*)\])? (.*)$")


class CannotRun(Exception):
    """A case is malformed, or the server could not be prepared for it."""


@dataclass
class Step:
    is_directive: bool
    options: dict[str, str]
    text: str
    stdin: list[str] = field(default_factory=list)
    expected: list[str] = field(default_factory=list)


@dataclass
class Case:
    path: Path
    needs: list[str]
    steps: list[Step]


def is_expected_output(line: str) -> bool:
    return line[:2] in ("| ", "E ", "rc") or line == "|"


def split_header(path: Path) -> tuple[list[str], list[str]]:
    """Returns the lines up to and including "--", and the rest."""
    lines = path.read_text(encoding="utf-8").rstrip("\n").split("\n")
    if "--" not in lines:
        raise CannotRun(f"{path}: expected a line `--` after the header")
    end = lines.index("--") + 1
    return lines[:end], lines[end:]


def read_case(path: Path) -> Case:
    header, body = split_header(path)
    needs = [word for line in header if line.startswith("needs:") for word in line.split()[1:]]
    steps: list[Step] = []
    for number, line in enumerate(body, len(header) + 1):
        if not line.strip() or line.startswith("#"):
            continue
        if match := STEP.match(line):
            options = dict(option.partition("=")[::2] for option in (match[2] or "").split())
            steps.append(Step(match[1] == "@", options, match[3]))
        elif steps and line.startswith("<"):
            steps[-1].stdin.append(line[2:])
        elif steps and is_expected_output(line):
            steps[-1].expected.append(line)
        else:
            raise CannotRun(f"{path}:{number}: expected a step, its input or its output, but found: {line}")
    return Case(path, needs, steps)


def record(case: Case, outputs: list[list[str]]) -> None:
    """Replaces the expected output of each step in the file, and keeps everything else."""
    lines, body = split_header(case.path)
    remaining = iter(outputs)
    pending: list[str] = []
    for line in body:
        if is_expected_output(line):
            continue
        if not line.startswith("<"):
            lines += pending
            pending = next(remaining) if STEP.match(line) else []
        lines.append(line)
    case.path.write_text("\n".join(lines + pending) + "\n", encoding="utf-8")
