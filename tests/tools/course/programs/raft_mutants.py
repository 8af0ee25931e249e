#!/usr/bin/env python3
"""Tests the Raft labs' grader with mutants of two correct Rafts: raft_mutants.py ORRERY [options] [FILTER...]

A mutant has one comparison flipped, one condition dropped or one statement dropped. It is graded in the labs that
teach the function that it changes, up to the first lab in which it loses a point. A mutant that loses none must be
listed, with the reason, in raft_mutants_explained.txt. FILTER selects the mutants whose names contain it.
"""

import argparse
import ast
import copy
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[3]
SHARED = Path(os.environ.get("ORRERY_SHARED", ROOT.parent / "shared"))
UNCHANGED = "unchanged"  # the control, which must keep all points
EXPLAINED = HERE / "raft_mutants_explained.txt"


class Subject(NamedTuple):
    name: str
    path: Path
    labs: dict[str, tuple[int, ...]]  # by function: the labs that teach it
    options: dict[str, str]  # what opt() returns, in a program that has variants


class Mutant(NamedTuple):
    name: str
    labs: tuple[int, ...]
    tree: ast.AST
    old: ast.AST
    new: ast.AST

    def source(self) -> str:
        tree, old = copy.deepcopy((self.tree, self.old))
        return ast.unparse(ast.fix_missing_locations(Replacer(old, self.new).visit(tree)))


SUBJECTS = [
    Subject(
        "reference",
        ROOT / "labs/28-short-logs/key/node.py",
        {
            "enter": (23,),
            "stand": (22, 23),
            "count_votes": (22,),
            "on_candidate": (22, 23, 24, 25),
            "on_vote": (22,),
            "on_message": (22, 23, 26),
            "lead": (22, 24, 25),
            "on_has": (24, 25, 26),
            "count_entries": (24, 25),
            "write": (24, 26),
            "on_log": (24, 25, 26, 28),
            "carry_out": (27,),
            "answer": (27,),
            "shorten": (28,),
            "on_store": (28,),
        },
        {},
    ),
    Subject(
        "independent",
        SHARED / "own-raft/node.py",
        {
            "major": (22,),
            "follow": (22, 23, 27),
            "campaign": (22, 23),
            "fresh": (24, 25),
            "RequestVote": (22, 23, 25),
            "RequestVoteReply": (22,),
            "from_leader": (22, 25),
            "AppendEntries": (24, 25, 26, 28),
            "AppendReply": (24, 25, 26, 27),
            "advance": (24, 25),
            "run": (27,),
            "serve_reads": (27,),
            "keep": (28,),
            "InstallSnapshot": (28,),
        },
        # Unlike the reference solution, it appends no empty entry when elected, and reads with ReadIndex.
        {"noop": "0", "read": "index"},
    ),
]

FLIPS: dict[type[ast.cmpop], list[type[ast.cmpop]]] = {
    ast.Lt: [ast.LtE],
    ast.LtE: [ast.Lt],
    ast.Gt: [ast.GtE],
    ast.GtE: [ast.Gt],
    ast.Eq: [ast.NotEq],
    ast.NotEq: [ast.Eq],
    ast.In: [ast.NotIn],
}


class Specializer(ast.NodeTransformer):
    """Removes the branches for other variants and for planted bugs, because mutants of dead code test nothing."""

    def __init__(self, options: dict[str, str]) -> None:
        self.options = options

    def visit_Call(self, node: ast.Call) -> ast.AST:
        self.generic_visit(node)
        if ast.unparse(node.func) != "opt":
            return node
        name, default = [*node.args, ast.Constant(None)][:2]
        chosen = self.options.get(ast.literal_eval(name))
        return default if chosen is None else ast.Constant(chosen)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        left, right = node.left, node.comparators[0]
        if ast.unparse(left) == "BUG" or ast.unparse(right) == "OPT":
            return ast.Constant(isinstance(node.ops[0], ast.NotEq))
        if isinstance(left, ast.Constant) and isinstance(right, ast.Constant):
            return ast.Constant((left.value == right.value) == isinstance(node.ops[0], ast.Eq))
        return node

    def visit_UnaryOp(self, node: ast.UnaryOp) -> ast.AST:
        self.generic_visit(node)
        if isinstance(node.op, ast.Not) and isinstance(node.operand, ast.Constant):
            return ast.Constant(not node.operand.value)
        return node

    def visit_BoolOp(self, node: ast.BoolOp) -> ast.AST:
        self.generic_visit(node)
        decisive = isinstance(node.op, ast.Or)
        constants = [one for one in node.values if isinstance(one, ast.Constant)]
        if any(bool(one.value) == decisive for one in constants):
            return ast.Constant(decisive)
        node.values = [one for one in node.values if one not in constants] or [ast.Constant(not decisive)]
        return node if node.values[1:] else node.values[0]

    def visit_IfExp(self, node: ast.IfExp) -> ast.AST:
        self.generic_visit(node)
        if isinstance(node.test, ast.Constant):
            return node.body if node.test.value else node.orelse
        return node

    def visit_If(self, node: ast.If) -> ast.AST | list[ast.stmt]:
        self.generic_visit(node)
        if isinstance(node.test, ast.Constant):
            return node.body if node.test.value else node.orelse
        node.body = node.body or [ast.Pass()]
        return node


def changes_of(node: ast.AST) -> Iterator[ast.AST]:
    """Yields each replacement for the node."""
    if isinstance(node, ast.Compare):
        for at, operator in enumerate(node.ops):
            for flipped in FLIPS.get(type(operator), []):
                yield ast.Compare(node.left, [*node.ops[:at], flipped(), *node.ops[at + 1 :]], node.comparators)
    elif isinstance(node, ast.BoolOp):
        for dropped in node.values:
            rest = [one for one in node.values if one is not dropped]
            yield ast.BoolOp(node.op, rest) if rest[1:] else rest[0]
    elif isinstance(node, ast.Call) and ast.unparse(node.func) in ("min", "max") and len(node.args) == 2:
        yield from node.args
    elif isinstance(node, ast.Expr | ast.AugAssign | ast.Return):
        is_needed = isinstance(node.value, ast.Constant if isinstance(node, ast.Expr) else ast.Compare | ast.Tuple)
        if not is_needed:
            yield ast.Pass()
    elif isinstance(node, ast.Assign) and "." in ast.unparse(node.targets[0]):
        # Only fields: without a local variable the program just crashes, which any grader notices.
        yield ast.Pass()


class Replacer(ast.NodeTransformer):
    def __init__(self, old: ast.AST, new: ast.AST) -> None:
        self.old, self.new = old, new

    def visit(self, node: ast.AST) -> ast.AST:
        return self.new if node is self.old else self.generic_visit(node)


def mutants_of(subject: Subject) -> Iterator[Mutant]:
    tree = ast.parse(subject.path.read_text("utf-8"))
    if subject.options:
        tree = Specializer(subject.options).visit(tree)
    yield Mutant(f"{subject.name} {UNCHANGED}", tuple(range(22, 29)), tree, tree, tree)
    seen: dict[str, int] = {}
    for function in ast.walk(tree):
        if not isinstance(function, ast.FunctionDef) or function.name not in subject.labs:
            continue
        # Without the body of a loop the program only hangs, and the grader waits for its time limit.
        loops = [one for loop in ast.walk(function) if isinstance(loop, ast.While) for one in loop.body]
        for node in ast.walk(function):
            for change in changes_of(node) if node not in loops else []:
                name = f"{subject.name} {function.name}: {ast.unparse(node)} => {ast.unparse(change)}"
                seen[name] = seen.get(name, 0) + 1
                name += f" #{seen[name]}" if seen[name] > 1 else ""
                yield Mutant(name, subject.labs[function.name], tree, node, change)


def first_loss(orrery: str, mutant: Mutant) -> str | None:
    """Returns the first lab and requirement that the mutant fails, with the grader's reason."""
    with tempfile.TemporaryDirectory() as folder:
        program = Path(folder) / "node.py"
        program.write_text(mutant.source(), "utf-8")
        for lab in mutant.labs:
            command = [orrery, "grade", str(lab), "--json", "--save", folder, "--", sys.executable, "-S", str(program)]
            done = subprocess.run(command, capture_output=True, text=True, cwd=ROOT, check=False)
            if not done.stdout:
                sys.exit(f"{mutant.name}: lab {lab} gave no grade: {done.stderr}")
            lost = sorted(json.loads(done.stdout)["lost"], key=lambda one: one["why"].startswith("Not checked"))
            if lost:
                return f"{lab} {lost[0]['rule']}: {lost[0]['why'].splitlines()[0]}"
    return None


def explained_names() -> set[str]:
    """The file has a reason on a line of its own, then its mutants, indented."""
    lines = EXPLAINED.read_text("utf-8").splitlines() if EXPLAINED.exists() else []
    return {line.strip() for line in lines if line.startswith(" ")}


def grade_all(orrery: str, mutants: list[Mutant], jobs: int) -> bool:
    explained = explained_names()
    verdicts: Counter[str] = Counter()
    with ThreadPoolExecutor(jobs) as pool:
        for mutant, loss in zip(mutants, pool.map(lambda one: first_loss(orrery, one), mutants), strict=True):
            if mutant.name.endswith(UNCHANGED):
                verdict = "WRONGLY FAILED" if loss else "correct program passed"
            elif loss:
                verdict = "caught"
            else:
                verdict = "survived as explained" if mutant.name in explained else "SURVIVED"
            verdicts[verdict] += 1
            print(f"{mutant.name}\n    {verdict}{': lab ' + loss if loss else ''}", flush=True)
    print(", ".join(f"{verdict}: {count}" for verdict, count in sorted(verdicts.items())))
    return not any(verdict.isupper() for verdict in verdicts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=lambda path: str(Path(path).resolve()))
    parser.add_argument("filters", nargs="*")
    parser.add_argument("--list", action="store_true", help="print the mutants' names, and grade nothing")
    parser.add_argument("--source", action="store_true", help="print the first selected mutant's source")
    parser.add_argument("--skip-explained", action="store_true", help="do not grade the known survivors")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    arguments = parser.parse_intermixed_args()
    explained = explained_names()
    for subject in SUBJECTS:
        if not subject.path.exists():
            print(f"skipped: there is no {subject.path}")
    mutants = [
        mutant
        for subject in SUBJECTS
        if subject.path.exists()
        for mutant in mutants_of(subject)
        if any(word in mutant.name for word in arguments.filters or [""])
        and not (arguments.skip_explained and mutant.name in explained)
    ]
    if not mutants:
        sys.exit("no mutant's name contains the filter; --list prints the names")
    if arguments.list or arguments.source:
        print(mutants[0].source() if arguments.source else "\n".join(mutant.name for mutant in mutants))
        return 0
    return 0 if grade_all(arguments.orrery, mutants, arguments.jobs) else 1


if __name__ == "__main__":
    sys.exit(main())
