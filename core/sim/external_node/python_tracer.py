"""Runs a Python node program and adds a `trace` effect to each of its replies (docs/reference/node-protocol.md, "Tracing").

Orrery embeds this file and runs it as `python3 -c TEXT node.py ARGS`, so the program needs no change. Values are read
from dictionaries and slots only: a property or a __repr__ could change the state that is being observed.
"""

# ruff: noqa: UP038 (isinstance takes `X | Y` only from Python 3.10 on)
from __future__ import annotations

import ast
import collections
import enum
import io
import json
import math
import os
import runpy
import sys
import traceback
import types
from typing import Any

MOST_ITEMS = 500  # of one container; a longer list shows its end
MOST_DEPTH = 8
MOST_LINES = 200_000  # for one event; more is taken for an endless loop
REMARK_WIDTH = 48  # characters of one value beside a line
MISSING = object()
SEQUENCES = (list, tuple, collections.deque)


def fields_of(value: object) -> dict[str, Any]:
    fields = dict(getattr(value, "__dict__", {}))
    for kind in type(value).__mro__:
        for name, slot in vars(kind).items():
            if isinstance(slot, types.MemberDescriptorType) and "__slots__" in vars(kind) and hasattr(value, name):
                fields[name] = getattr(value, name)
    return fields


def is_data(value: object) -> bool:
    if value is MISSING or callable(value) or isinstance(value, (types.ModuleType, io.IOBase)):
        return False
    is_tool = type(value).__module__ in ("typing", "types", "__future__", "logging")
    return not is_tool or isinstance(value, types.SimpleNamespace)


def plain(value: Any, parents: tuple[int, ...] = ()) -> Any:
    """Converts a value to JSON data."""
    if isinstance(value, enum.Enum):
        return value.name
    if value is None or isinstance(value, (bool, int, str)):
        return value
    if isinstance(value, (float, bytes)):
        return value if isinstance(value, float) and math.isfinite(value) else repr(value)
    if id(value) in parents or len(parents) > MOST_DEPTH:
        return "..."
    return plain_container(value, (*parents, id(value)))


def plain_container(value: Any, parents: tuple[int, ...]) -> Any:
    if isinstance(value, (set, frozenset)):
        return sorted((plain(one, parents) for one in value), key=lambda one: (len(str(one)), str(one)))
    if isinstance(value, tuple) and hasattr(value, "_fields"):
        value = dict(zip(value._fields, value))  # noqa: B905 (`strict` needs Python 3.10)
    elif isinstance(value, SEQUENCES):
        if len(value) <= MOST_ITEMS:
            return [plain(one, parents) for one in value]
        value = dict(enumerate(value))
    elif not isinstance(value, dict):
        fields = fields_of(value)
        if not fields:
            return f"<{type(value).__name__}>"
        value = fields
    items = list(value.items())[-MOST_ITEMS:]
    return {str(plain(key, parents)): plain(one, parents) for key, one in items if is_data(one)}


def look_up(node: ast.AST, scope: collections.ChainMap[str, Any]) -> Any:
    """Evaluates a name, a field or an item without running any of the program's code."""
    if isinstance(node, ast.Constant):
        return node.value
    if isinstance(node, ast.Name):
        return scope.get(node.id, MISSING)
    if isinstance(node, ast.Attribute):
        owner = look_up(node.value, scope)
        fields = getattr(owner, "__dict__", None)
        return (fields_of(owner) if fields is None else fields).get(node.attr, MISSING)
    if isinstance(node, ast.Subscript):
        owner, key = look_up(node.value, scope), look_up(node.slice, scope)
        if isinstance(owner, dict) and isinstance(key, (str, int)):
            return dict.get(owner, key, MISSING)
        if isinstance(owner, SEQUENCES) and isinstance(key, int) and -len(owner) <= key < len(owner):
            return owner[key]
    return MISSING


def operands(node: ast.AST) -> list[ast.AST]:
    """The longest names, fields and items in an expression."""
    if isinstance(node, (ast.Name, ast.Attribute)):
        return [node]
    if isinstance(node, ast.Subscript) and isinstance(node.slice, (ast.Constant, ast.Name, ast.Attribute)):
        return [node]
    if isinstance(node, (ast.Lambda, ast.GeneratorExp, ast.ListComp, ast.SetComp, ast.DictComp)):
        return []
    return [one for child in ast.iter_child_nodes(node) for one in operands(child)]


class SourceFile:
    """A file of the program, and for each line the operands that it tests and the variables that it assigns."""

    def __init__(self, path: str, name: str) -> None:
        self.name = name
        with open(path, encoding="utf-8", errors="replace") as file:
            self.text = file.read()
        self.tested: dict[int, dict[str, ast.AST]] = {}
        self.assigned: dict[int, dict[str, ast.AST]] = {}
        for node in ast.walk(ast.parse(self.text.lstrip("\ufeff"))):
            if isinstance(node, (ast.If, ast.While, ast.Assert, ast.IfExp)):
                self.add(self.tested, node.lineno, [node.test])
            elif isinstance(node, ast.Return) and node.value is not None:
                self.add(self.tested, node.lineno, [node.value])
            elif isinstance(node, ast.Assign) and node.end_lineno == node.lineno:
                self.add(self.assigned, node.lineno, list(node.targets))
            elif isinstance(node, (ast.AugAssign, ast.AnnAssign)) and node.end_lineno == node.lineno:
                self.add(self.assigned, node.lineno, [node.target])

    @staticmethod
    def add(table: dict[int, dict[str, ast.AST]], line: int, expressions: list[ast.AST]) -> None:
        for expression in expressions:
            table.setdefault(line, {}).update({ast.unparse(one): one for one in operands(expression)})


def is_event(value: object) -> bool:
    if isinstance(value, dict):
        return "on" in value and "now" in value
    return isinstance(value, str) and value.startswith('{"on": ')


def remarks(wanted: dict[str, ast.AST], frame: types.FrameType, sign: str) -> list[str]:
    scope = collections.ChainMap(frame.f_locals, frame.f_globals)
    found = []
    for name, node in wanted.items():
        value = look_up(node, scope)
        is_object = hasattr(value, "__dict__") and not isinstance(value, enum.Enum)
        if name.isupper() or is_object or not is_data(value) or is_event(value):
            continue
        if isinstance(value, (*SEQUENCES, dict, set)) and len(value) > REMARK_WIDTH // 4:
            words = f"{len(value)} items"
        else:
            words = repr(plain(value))
        found.append(f"{name}{sign}{words if len(words) <= REMARK_WIDTH else words[:REMARK_WIDTH] + '...'}")
    return found


class Tracer(io.RawIOBase):
    """Records the lines that run, and stands in for standard output to add them to each reply."""

    def __init__(self, script: str) -> None:
        self.root = os.path.dirname(os.path.abspath(script))
        self.output = sys.stdout
        self.unfinished = b""
        self.files: dict[str, SourceFile | None] = {}
        self.state: dict[str, str] = {}  # as last reported
        self.new_sources: dict[str, str] = {}
        self.lines: list[list[Any]] = []
        self.line_count = 0
        self.values: dict[str, list[str]] = {}

    def file_of(self, path: str) -> SourceFile | None:
        if path not in self.files:
            name = os.path.relpath(os.path.abspath(path), self.root)
            is_own = os.path.isfile(path) and not name.startswith("..") and "site-packages" not in name
            is_own = is_own and not path.startswith(os.path.dirname(os.__file__) + os.sep)
            file = self.files[path] = SourceFile(path, name) if is_own else None
            if file is not None:
                self.new_sources[name] = file.text
        return self.files[path]

    def on_call(self, called: types.FrameType, _event: str, _argument: object) -> Any:
        file = self.file_of(called.f_code.co_filename)
        if file is None:
            return None
        previous = 0

        def on_line(frame: types.FrameType, event: str, _argument: object) -> Any:
            nonlocal previous
            if previous in file.assigned and event != "exception":
                found = remarks(file.assigned[previous], frame, " = ")
                self.values.setdefault(f"{file.name}:{previous}", []).extend(found)
            previous = frame.f_lineno if event == "line" else 0
            if previous:
                self.add_line(file, frame)
            return on_line

        return on_line

    def add_line(self, file: SourceFile, frame: types.FrameType) -> None:
        line = frame.f_lineno
        if not self.lines or self.lines[-1][0] != file.name:
            self.lines.append([file.name])
        if self.lines[-1][-1] != line:
            self.lines[-1].append(line)
        if not frame.f_code.co_name.endswith(("comp>", "expr>")):
            self.values[f"{file.name}:{line}"] = remarks(file.tested.get(line, {}), frame, " is ")
        self.line_count += 1
        if self.line_count > MOST_LINES:
            raise TimeoutError(f"still running after {MOST_LINES:,} lines")

    def variables(self, frames: list[types.FrameType]) -> dict[str, Any]:
        """The main loop's variables, with the fields of the node object in place of that object."""
        own = [frame for frame in frames if self.file_of(frame.f_code.co_filename)]
        scope = {name: value for frame in own[:2] for name, value in frame.f_locals.items()}
        scope = {
            name: value
            for name, value in scope.items()
            if not name.startswith("_") and not name.isupper() and is_data(value) and not is_event(value)
        }
        objects = [value for value in scope.values() if self.is_own_object(value)]
        if not objects:
            return scope
        node = max(objects, key=lambda one: len(fields_of(one)) + len(dir(type(one))))
        others = {name: value for name, value in scope.items() if value is not node and name in own[0].f_globals}
        return {**others, **{name: value for name, value in fields_of(node).items() if is_data(value)}}

    def is_own_object(self, value: object) -> bool:
        path = getattr(sys.modules.get(type(value).__module__), "__file__", None)
        is_own = type(value).__module__ == "__main__" or (path is not None and self.file_of(path) is not None)
        return (is_own and not isinstance(value, enum.Enum)) or isinstance(value, types.SimpleNamespace)

    def reply(self, line: str, frames: list[types.FrameType], **more: str) -> None:
        """`frames` are the program's stack, outermost first."""
        state = {name: plain(value) for name, value in self.variables(frames).items()}
        before, self.state = self.state, {name: json.dumps(value) for name, value in state.items()}
        trace = {
            "state": {name: value for name, value in state.items() if before.get(name) != self.state[name]},
            "lines": self.lines,
            "values": {place: ", ".join(found) for place, found in self.values.items() if found},
            "sources": self.new_sources,
            **more,
        }
        self.lines, self.line_count, self.values, self.new_sources = [], 0, {}, {}
        line = line.strip()
        effects = line[1:-1].strip() if line.startswith("[") and line.endswith("]") else ""
        self.output.write(f"[{effects}{', ' if effects else ''}{json.dumps({'trace': trace})}]\n")
        self.output.flush()

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return self.output.fileno()

    def write(self, data: Any) -> int:
        *lines, self.unfinished = (self.unfinished + bytes(data)).split(b"\n")
        sys.settrace(None)
        for line in lines:
            frames = [frame for frame, _ in traceback.walk_stack(sys._getframe())]
            self.reply(line.decode(errors="replace"), frames[::-1])
        sys.settrace(self.on_call)
        return len(data)

    def report_crash(self, error: BaseException) -> None:
        stack = list(traceback.walk_tb(error.__traceback__))
        places = [f"{file.name}:{line}" for frame, line in stack if (file := self.file_of(frame.f_code.co_filename))]
        note = f"{type(error).__name__}: {error}"
        self.reply("[]", [frame for frame, _ in stack], note=note, at=places[-1] if places else "")


def main() -> None:
    del sys.argv[0]
    tracer = Tracer(sys.argv[0])
    sys.path[0] = tracer.root
    sys.stdout = io.TextIOWrapper(tracer, encoding="utf-8", write_through=True)
    sys.settrace(tracer.on_call)
    try:
        runpy.run_path(sys.argv[0], run_name="__main__")
    except (Exception, SystemExit) as error:
        sys.settrace(None)
        tracer.report_crash(error)


if __name__ == "__main__":
    main()
