"""Reads staged_runs.txt, whose opening comment gives the format."""

import ast
import base64
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from console import LABS
from wire import encoded

SHORTHANDS = {
    "users": "user add root:pw ; user grant-role root root ; role add r ; role grant-permission r readwrite a --prefix"
    " ; user add u:pw ; user grant-role u r ; auth enable",
    "learner": "run 5s ; member add n4 --learner --peer-urls=http://127.0.0.1:42380",
}
# It marks the place of a question in the script, and prints the position.
POSITION = "print [steps]"


@dataclass
class StagedRun:
    line: int
    function: str
    script: list[str]
    questions: list[list[str]] = field(default_factory=list)  # the question, and then the expected kinds of facts


def commands_of(line: str) -> list[str]:
    line = SHORTHANDS.get(line, line).replace("BIG", "v" + "0" * 45_000).replace("LABS", str(LABS))
    line = re.sub(r"\{[^;]*}", lambda fields: base64.b64encode(encoded(ast.literal_eval(fields[0]))).decode() or "=", line)
    return re.sub(r"\brpc (\d+ n\d) ", r"perform c101 guest \1 ask /etcdserverpb.", line).split(" ; ")


def staged_runs() -> Iterator[StagedRun]:
    number = 1
    for paragraph in Path(__file__).with_suffix(".txt").read_text(encoding="utf-8").split("\n\n"):
        lines = [line for line in paragraph.splitlines() if not line.startswith("#")]
        function = lines.pop(0).split()[1] if lines and lines[0].startswith("function") else ""
        cluster, *start = commands_of(lines.pop(0) if lines and lines[0].startswith("cluster") else "cluster 3")
        run = StagedRun(number, function, [cluster if "--seed" in cluster else f"{cluster} --seed 2", *(start or ["settle"])])
        for line in lines:
            if is_question := line[0] == "?":
                run.questions.append(line[2:].split(" = "))
            run.script += [POSITION] if is_question else commands_of(line)
        number += paragraph.count("\n") + 2
        if run.questions:
            yield run
