"""Runs many copies of a node program in one Python interpreter, as if each were a process.

A worker cannot block, and a node program blocks on standard input. So each statement that reads standard input is
compiled to wait first, and the functions that lead to it become coroutines. The reading itself is unchanged, and so are
the line numbers. Each copy has its own streams, its own modules and its own `random`.
"""

from __future__ import annotations

import ast
import builtins
import functools
import importlib.machinery
import inspect
import io
import json
import linecache
import os
import runpy
import shutil
import sys
import traceback
import types
from collections.abc import AsyncIterator, Callable, Coroutine, Generator, Iterable
from typing import Any

FOLDER = "/program"
OUT_OF_TIME, NO_REPLY = -1, -2  # as in page_coprocess.cc
MOST_ERROR_BYTES = 1 << 16
MOST_OUTPUT_BYTES = 1 << 25
READERS = frozenset({"input", "stdin", "run_path"})
SCOPES = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef, ast.Lambda)
COMPREHENSIONS = (ast.GeneratorExp, ast.ListComp, ast.SetComp, ast.DictComp)


def name_of(node: ast.AST) -> str:
    return node.id if isinstance(node, ast.Name) else node.attr if isinstance(node, ast.Attribute) else ""


def own_nodes(node: ast.AST) -> Iterable[ast.AST]:
    """The nodes of a function or module, without those of the functions in it."""
    for child in ast.iter_child_nodes(node):
        if not isinstance(child, SCOPES):
            yield child
            yield from own_nodes(child)


def reads(node: ast.AST, readers: set[str]) -> bool:
    """Whether an expression mentions standard input or calls a function that does."""
    for one in (node, *own_nodes(node)):
        if name_of(one) == "stdin" or (isinstance(one, ast.Call) and name_of(one.func) in readers):
            return True
    return False


def find_readers(trees: list[ast.Module]) -> set[str]:
    readers = set(READERS)
    functions = [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]
    while found := {one.name for one in functions if one.name not in readers and can_wait(one, readers)}:
        readers |= found
    return readers


def can_wait(function: ast.FunctionDef, readers: set[str]) -> bool:
    return not function.name.startswith("__") and reads(function, readers)


class AddWaits(ast.NodeTransformer):
    """Makes a module wait for an event wherever it is about to read one."""

    def __init__(self, readers: set[str]) -> None:
        self.readers = readers

    def visit(self, node: ast.AST) -> Any:
        if isinstance(node, (ast.Lambda, ast.AsyncFunctionDef, *COMPREHENSIONS)):
            return node
        return super().visit(node)

    def visit_FunctionDef(self, node: ast.FunctionDef) -> ast.AST:
        # A generator stays as it is, and the loop that consumes it waits.
        is_generator = any(isinstance(one, ast.Yield | ast.YieldFrom) for one in own_nodes(node))
        if is_generator or not can_wait(node, self.readers):
            return node
        self.generic_visit(node)
        return ast.copy_location(ast.AsyncFunctionDef(**dict(ast.iter_fields(node))), node)

    def visit_For(self, node: ast.For) -> ast.AST:
        is_reading = reads(node.iter, self.readers)
        self.generic_visit(node)
        if not is_reading:
            return node
        node.iter = self.helper("_orrery_lines", node.iter)
        return ast.copy_location(ast.AsyncFor(**dict(ast.iter_fields(node))), node)

    def visit_Call(self, node: ast.Call) -> ast.AST:
        name = name_of(node.func)
        is_read = name in ("input", "readline", "next", "__next__") and reads(node, self.readers)
        self.generic_visit(node)
        if not is_read and name not in self.readers:
            return node
        node.func = self.helper("_orrery_read" if is_read else "_orrery_call", node.func)
        return ast.copy_location(ast.Await(node), node)

    @staticmethod
    def helper(name: str, argument: ast.expr) -> ast.expr:
        return ast.copy_location(ast.Call(ast.Name(name, ast.Load()), [argument], []), argument)


@types.coroutine
def wait_for_event() -> Generator[None]:
    while not Process.current.input.unread:
        yield


async def waiting_lines(lines: Iterable[Any]) -> AsyncIterator[Any]:
    await wait_for_event()
    for line in lines:
        yield line
        await wait_for_event()


def waiting(function: Callable[..., Any], *, is_read: bool = False) -> Callable[..., Coroutine[Any, Any, Any]]:
    async def call(*arguments: Any, **keywords: Any) -> Any:
        if is_read:
            if function is input:
                sys.stdout.flush()
            await wait_for_event()
        result = function(*arguments, **keywords)
        return await result if inspect.iscoroutine(result) else result

    return call


def text_of(path: str) -> str:
    with open(path, encoding="utf-8-sig") as file:
        return file.read()


@functools.cache
def program_readers() -> set[str]:
    trees = []
    for name in os.listdir(FOLDER):
        try:
            trees.append(ast.parse(text_of(name)))
        except SyntaxError:
            continue  # not Python, or reported when it is imported
    return find_readers(trees)


@functools.cache
def compiled(source: str, path: str) -> types.CodeType:
    tree = ast.parse(source, path)
    readers = find_readers([tree]) if path == "<string>" else program_readers()
    tree = ast.fix_missing_locations(AddWaits(readers).visit(tree))
    code: types.CodeType = compile(tree, path, "exec", flags=ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, dont_inherit=True)
    return code


async def run_main(source: str, path: str) -> None:
    module = sys.modules["__main__"] = types.ModuleType("__main__")
    module.__file__ = path
    started = eval(compiled(source, path), vars(module))
    if started is not None:
        await started


async def run_path(path: str, **_options: object) -> None:
    await run_main(text_of(path), os.path.abspath(path))


class OwnLoader(importlib.machinery.SourceFileLoader):
    def get_code(self, _name: str | None) -> types.CodeType:
        code = compiled(text_of(self.path), self.path)
        if code.co_flags & inspect.CO_COROUTINE:
            raise ImportError(f"{self.path} reads events while it is imported; in the web app, do that in a function")
        return code


@functools.cache
def random_code() -> types.CodeType:
    import random

    return compile(inspect.getsource(random), "<random>", "exec", dont_inherit=True)


class OwnRandom(types.ModuleType):
    """Becomes a private copy of `random` when it is first used, so that members do not share a generator."""

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__") or "Random" in vars(self):
            raise AttributeError(f"module 'random' has no attribute {name!r}")
        exec(random_code(), vars(self))
        return getattr(self, name)


class Input(io.RawIOBase):
    unread = b""

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if not self.unread:
            raise OSError("the web app cannot wait for an event here; read events with `for line in sys.stdin`")
        part, self.unread = self.unread[: len(buffer)], self.unread[len(buffer) :]
        buffer[: len(part)] = part
        return len(part)


class Output(io.RawIOBase):
    written = b""

    def writable(self) -> bool:
        return True

    def write(self, data: Any) -> int:
        if len(self.written) < MOST_OUTPUT_BYTES:
            self.written += data
        return len(data)


class Errors(io.TextIOBase):
    """Standard error of whichever copy runs. There is only one, because `logging` keeps the first that it sees."""

    def write(self, text: str) -> int:
        Process.current.errors = (Process.current.errors + text)[-MOST_ERROR_BYTES:]
        return len(text)


class Process:
    current: Process
    own_modules: tuple[str, ...] = ()

    def __init__(self, arguments: str) -> None:
        words = [word for word in json.loads(arguments) if word not in ("-u", "-B")]
        self.input, self.output, self.errors, self.status = Input(), Output(), "", 0
        is_unbuffered = "-u" in json.loads(arguments)
        self.stdin: Any = io.TextIOWrapper(io.BufferedReader(self.input), encoding="utf-8")
        self.stdout: Any = io.TextIOWrapper(io.BufferedWriter(self.output), "utf-8", line_buffering=is_unbuffered)
        self.modules: dict[str, types.ModuleType] = {"random": OwnRandom("random")}
        self.trace: Any = None
        self.argv = ["-c", *words[2:]] if words[0] == "-c" else words
        self.source = words[1] if words[0] == "-c" else None
        self.main: Coroutine[Any, Any, None] | None = None

    def switch_to(self) -> None:
        before = getattr(Process, "current", None)
        if before is self:
            return
        modules = {name: sys.modules.pop(name) for name in Process.own_modules if name in sys.modules}
        if before is not None:
            before.modules, before.stdin, before.stdout = modules, sys.stdin, sys.stdout
        sys.modules.update(self.modules)
        Process.current, sys.stdin, sys.stdout, sys.argv = self, self.stdin, self.stdout, self.argv

    def ask(self, line: str) -> str | None:
        """Returns the reply to an event, or None if the program has ended with `status`."""
        self.switch_to()
        self.input.unread = line.encode()
        self.status = NO_REPLY
        try:
            self.resume()
        except KeyboardInterrupt:
            self.status = OUT_OF_TIME
            return None
        except BaseException as error:
            self.status = self.exit_status(error)
        reply, newline, self.output.written = self.output.written.partition(b"\n")
        return reply.decode(errors="replace") if newline else None

    def resume(self) -> None:
        if self.main is None:
            self.main = run_path(self.argv[0]) if self.source is None else run_main(self.source, "<string>")
        elif inspect.getcoroutinestate(self.main) == inspect.CORO_CLOSED:
            raise SystemExit(0)
        if self.source is None:
            self.main.send(None)
            return
        sys.settrace(self.trace)
        try:
            self.main.send(None)
        finally:
            self.trace = sys.gettrace()
            sys.settrace(None)

    def exit_status(self, error: BaseException) -> int:
        self.stdout.flush()
        if isinstance(error, StopIteration):
            return 0
        if isinstance(error, SystemExit):
            if error.code is None or isinstance(error.code, int):
                return (error.code or 0) % 256
            self.errors += f"{error.code}\n"
            return 1
        report = traceback.TracebackException.from_exception(error)
        report.stack[:] = [frame for frame in report.stack if frame.filename.startswith(FOLDER)]
        self.errors += "".join(report.format())
        return 1

    def take_errors(self) -> str:
        errors, self.errors = self.errors, ""
        return errors


def install(files: str) -> None:
    """Replaces the program's files, which are given as JSON: text by name."""
    texts: dict[str, str] = json.loads(files)
    os.chdir("/")
    shutil.rmtree(FOLDER, ignore_errors=True)
    os.mkdir(FOLDER)
    os.chdir(FOLDER)
    for name, text in texts.items():
        with open(name, "w", encoding="utf-8") as file:
            file.write(text)
    for name in Process.own_modules:
        sys.modules.pop(name, None)
    random_code()
    program_readers.cache_clear()
    compiled.cache_clear()
    linecache.clearcache()
    Process.own_modules = ("__main__", "random", *(name[:-3] for name in texts if name.endswith(".py")))
    sys.path_importer_cache[FOLDER] = importlib.machinery.FileFinder(FOLDER, (OwnLoader, [".py"]))


sys.path.insert(0, FOLDER)
sys.stderr = Errors()
sys.dont_write_bytecode = True
vars(runpy)["run_path"] = run_path
vars(builtins).update(
    _orrery_lines=waiting_lines, _orrery_call=waiting, _orrery_read=functools.partial(waiting, is_read=True)
)
