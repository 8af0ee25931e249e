"""Prints a student's last calls with their lines and values, from the file that tests/projects/call_listener.cc writes."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache

from project import ROOT, Project, ProjectError, Stage

LISTED_CALLS = 12
MAX_ROWS = 80
MAX_DEPTH = 6
MAX_VALUE = 110


@dataclass
class Line:
    number: int
    is_taken: bool | None = None  # of an `if`
    values: list[tuple[str, str]] = field(default_factory=list)
    calls: list[Call] = field(default_factory=list)


@dataclass
class Call:
    name: str
    file: str
    lines: list[Line]  # the first is its heading, with the arguments
    result: str = ""
    has_ended: bool = False
    is_cut: bool = False


def read_calls(events: str) -> dict[int, Call]:
    """Returns the outermost calls, in order and by their numbers."""
    calls: dict[int, Call] = {}
    stack: list[Call] = []
    for event in events.split("\n"):
        match event.split("\t"):
            case ["call", number, left_out]:
                stack = []
            case ["enter", name, file, line]:
                call = Call(name, file, [Line(int(line))], is_cut=left_out != "0")
                if stack:
                    stack[-1].lines[-1].calls.append(call)
                else:
                    calls[int(number)] = call
                stack.append(call)
            case ["leave"]:
                stack.pop().has_ended = True
            case ["line" | "if" as kind, line]:
                if kind == "if" or int(line) != stack[-1].lines[-1].number or not stack[-1].lines[-1].is_taken:
                    stack[-1].lines.append(Line(int(line), False if kind == "if" else None))
            case ["taken"]:
                stack[-1].lines[-1].is_taken = True
            case ["value", name, value] if value and name != "backend":
                stack[-1].lines[-1].values.append((name, value))
            case ["result", _, value]:
                stack[-1].result = value
    return dict(sorted(calls.items()))


@cache
def source_lines(file: str) -> list[str]:
    return (ROOT / file).read_text(errors="replace").split("\n")


def statement_at(file: str, number: int) -> str:
    text = source_lines(file)[number - 1].strip()
    return f"{text} {statement_at(file, number + 1)}" if text.endswith((",", "=", "(", "&&", "||")) else text


def shortened(value: str, length: int | None) -> str:
    return value if length is None or len(value) <= length else value[: length - 3] + "..."


def summary(call: Call) -> str:
    arguments = ", ".join(f"{name} = {shortened(value, 32)}" for name, value in call.lines[0].values)
    result = f" -> {shortened(call.result, 60)}" if call.result else ""
    return f"{call.name}({arguments}){result if call.has_ended else ' did not return'}"


def lines_in(call: Call, depth: int = 0) -> set[tuple[str, int]]:
    callees = [callee for line in call.lines for callee in line.calls] if depth < MAX_DEPTH else []
    return {(call.name, line.number) for line in call.lines}.union(*(lines_in(callee, depth + 1) for callee in callees))


def functions_in(call: Call) -> set[str]:
    return {name for name, _ in lines_in(call)}


def calls_to_open(calls: dict[int, Call], function: str) -> list[int]:
    """Its last call, which may have returned early, and the last one that ran another of its lines."""
    lines = {number: {line for name, line in lines_in(call) if name == function} for number, call in calls.items()}
    last = [number for number in calls if lines[number]][-1:]
    return last + [number for number in calls if last and lines[number] - lines[last[0]]][-1:]


def rows_of(call: Call, folded: set[str], length: int | None, depth: int = 0) -> Iterator[str]:
    """A call of the `folded` functions takes one row, unless it did not return."""
    indent = "  " + "        " * depth
    if depth > MAX_DEPTH or (call.has_ended and functions_in(call) <= folded):
        yield f"{indent}{summary(call)}"
        return
    known: dict[str, str] = {}
    for line in call.lines:
        outcome = "" if line.is_taken is None else f"   [{'taken' if line.is_taken else 'not taken'}]"
        if line is call.lines[0]:
            yield f"{indent}{call.name}, {call.file}:{line.number}"
        else:
            yield f"{indent}{line.number:>4}  {shortened(statement_at(call.file, line.number), length)}{outcome}"
        for callee in line.calls:
            yield from rows_of(callee, folded, length, depth + 1)
        for name, value in line.values:
            if known.get(name) != value:
                yield f"{indent}        {name} = {shortened(value, length)}"
            known[name] = value
    if call.result:
        yield f"{indent}        returns {shortened(call.result, length)}"
    elif call.has_ended and statement_at(call.file, call.lines[-1].number).startswith("return "):
        yield f"{indent}        returns a value of a type that the debugger cannot show"


def print_call(number: int, call: Call, rows: list[str]) -> None:
    print(f"\nCall {number}:", *rows, sep="\n")
    if call.is_cut:
        print("  This call is too long to record whole, so its later calls and lines are missing.")


def print_whole_call(calls: dict[int, Call], number: int) -> None:
    if number not in calls:
        raise ProjectError(f"call {number} was not kept. The kept calls are: {', '.join(map(str, calls))}")
    print_call(number, calls[number], list(rows_of(calls[number], set(), None)))


def print_shortened_call(number: int, call: Call, folded: set[str]) -> None:
    rows = list(rows_of(call, folded, MAX_VALUE))
    if len(rows) > MAX_ROWS:
        rows[MAX_ROWS // 2 : -MAX_ROWS // 2] = [f"  ... {len(rows) - MAX_ROWS} more rows"]
    print_call(number, call, rows)


def is_about(call: Call, key: str) -> bool:
    """A plan that merely lists the watcher does not count."""
    values = [call.result, *(value for line in call.lines for _, value in line.values)]
    callees = (callee for line in call.lines for callee in line.calls)
    starts = (key, f"{{who {key}", f"{{watcher_key {key}")
    return any(value.startswith(starts) for value in values) or any(is_about(callee, key) for callee in callees)


def print_watchers_calls(calls: dict[int, Call], project: Project, stream: int, watch: int) -> bool:
    """In a random run, the mistake may lie far back, and in any stage. Returns whether a call is about the watcher."""
    own = [number for number, call in calls.items() if is_about(call, f"{{stream {stream}, id {watch}}}")]
    if not own:
        return False
    print(f"The calls of your code for the watcher s{stream}/{watch}:")
    for number in own:
        print(f"{number:>6}  {summary(calls[number])}")
    first_stage = project.stages[0].functions + project.stages[0].helpers
    for number in sorted({calls[number].name: number for number in own}.values()):
        print_shortened_call(number, calls[number], {*first_stage, *project.given})
    print("\nThose are the last calls of each function for this watcher. To see another call, add --call NUMBER.")
    return True


def print_last_calls(calls: dict[int, Call], project: Project, stage: Stage) -> None:
    """Opens only calls of the stage's functions, since the earlier stages have had their own tests."""
    earlier = [name for one in project.stages[: stage.number - 1] for name in one.functions + one.helpers]
    own = [number for number, call in calls.items() if functions_in(call) - set(project.given)]
    if not own:
        print("No call of your functions was recorded before that.")
        return
    opened = {number for function in stage.functions for number in calls_to_open(calls, function)}
    if not opened or not calls[own[-1]].has_ended:
        opened, earlier = {own[-1]}, []
    print("The last calls of your code before that:")
    for number in sorted({*own[-LISTED_CALLS:], *opened}):
        print(f"{number:>6}  {summary(calls[number])}")
    for number in sorted(opened):
        print_shortened_call(number, calls[number], {*earlier, *project.given})
    print("\nA value appears when it changes, and a large struct omits empty fields. To see a call in full, add --call NUMBER.")
