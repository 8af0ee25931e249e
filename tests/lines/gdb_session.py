"""Runs inside gdb for check.py: counts the executions of lines, and notes a value and the stack at some."""

import functools
import json
import os
from pathlib import Path
from typing import Any

import gdb  # type: ignore[import-not-found,import-untyped,unused-ignore]


def number_of(value: Any) -> int | None:
    """Looks through references and strong integers. Returns None for any other wrapper, such as an optional."""
    kind = value.type.strip_typedefs()
    if kind.code in (gdb.TYPE_CODE_REF, gdb.TYPE_CODE_RVALUE_REF):
        return number_of(value.referenced_value())
    if kind.code in (gdb.TYPE_CODE_INT, gdb.TYPE_CODE_BOOL, gdb.TYPE_CODE_ENUM, gdb.TYPE_CODE_CHAR):
        return int(value)
    if kind.code == gdb.TYPE_CODE_STRUCT and (kind.tag or "").startswith("orrery::Strong<"):
        return number_of(value[kind.fields()[0]])
    return None


def held_by(value: Any) -> Any:
    """Looks through what Variables does not show: references, pointers, optionals and results."""
    kind = value.type.strip_typedefs()
    if kind.code in (gdb.TYPE_CODE_REF, gdb.TYPE_CODE_RVALUE_REF, gdb.TYPE_CODE_PTR):
        return held_by(value.referenced_value())
    if (kind.tag or "").startswith("std::optional<"):
        return held_by(value["_M_payload"]["_M_payload"]["_M_value"])
    if (kind.tag or "").startswith("std::expected<"):
        return held_by(value["_M_val"] if value["_M_has_value"] else value["_M_unex"])
    return value


def part_of(value: Any, name: str) -> Any:
    if name.isdigit():
        tag = value.type.strip_typedefs().tag or ""
        if tag.startswith("std::vector<"):
            return value["_M_impl"]["_M_start"][int(name)]
        return value["_M_ptr" if tag.startswith("std::span<") else "_M_elems"][int(name)]
    try:
        return value[name + "_"]
    except gdb.error:
        return value[name]


def value_at(path: str) -> Any:
    variable, *parts = path.split(".")
    value = held_by(gdb.parse_and_eval(variable))
    for name in parts:
        value = held_by(part_of(value, name))
    return value


def stack() -> list[tuple[str, int]]:
    """The file and line at which each function on the stack stands, from the innermost one."""
    frames = []
    frame = gdb.newest_frame()
    while frame is not None:
        place = frame.find_sal()
        if place.symtab is not None:
            frames.append((place.symtab.fullname(), place.line))
        frame = frame.older()
    return frames


@functools.cache
def addresses_of(file: str, line: int) -> list[int]:
    """One for each instance of the function. gdb's own breakpoint would stop again in each block of the line."""
    first: dict[int, int] = {}
    for place in gdb.decode_line(f"{file}:{line}")[1]:
        block = gdb.block_for_pc(place.pc)
        while block.function is None:
            block = block.superblock
        if place.line == line:
            first[block.start] = min(place.pc, first.get(block.start, place.pc))
    return list(first.values())


def observe_step(questions: list[dict[str, Any]]) -> None:
    lines = {(one["file"], one["line"]) for one in questions}
    points = {line: [gdb.Breakpoint(f"*{at}", internal=True) for at in addresses_of(*line)] for line in lines}
    for line in lines - {(one["file"], one["line"]) for one in questions if "execution" in one}:
        for point in points[line]:
            point.ignore_count = 10**9  # it still counts
    while True:
        hits = {line: sum(point.hit_count for point in own) for line, own in points.items()}
        gdb.execute("continue", to_string=True)
        if "end_counted_step" in (gdb.newest_frame().name() or ""):
            break
        for one in questions:
            line = (one["file"], one["line"])
            if hits[line] + 1 == one.get("execution") == sum(point.hit_count for point in points[line]):
                one["stack"] = stack()
                try:
                    one["seen"] = number_of((value_at if "is_shown" in one else gdb.parse_and_eval)(one["name"]))
                except gdb.error as error:
                    one["error"] = str(error)
    for one in questions:
        one["hits"] = sum(point.hit_count for point in points[one["file"], one["line"]])
        one["has_code"] = bool(points[one["file"], one["line"]])
    for own in points.values():
        for point in own:
            point.delete()


def main() -> None:
    path = Path(os.environ["ORRERY_QUESTIONS"])
    runs = json.loads(path.read_text())
    for name in ("begin_counted_step", "end_counted_step"):
        gdb.Breakpoint(f"line_driver.cc:{name}", internal=True)
    start = 0  # of the program, which may be loaded elsewhere each time
    for run in runs:
        gdb.execute(f"run {run['arguments']}", to_string=True)
        if gdb.parse_and_eval("(long) &main") != start:
            start = int(gdb.parse_and_eval("(long) &main"))
            addresses_of.cache_clear()
        for questions in run["steps"]:
            observe_step(questions)
            gdb.execute("continue", to_string=True)
    path.with_suffix(".answers").write_text(json.dumps(runs))


main()
