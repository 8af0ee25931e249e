"""Lists and runs the cases of a stage's `checks`: a module's tests, a script on a cluster, or the fuzzer.

Every verdict comes from a program in which the student's files have no probes (core/cmake/project_programs.cmake).
"""

import fnmatch
import re
import resource
import shlex
import signal
import subprocess
import tempfile
from dataclasses import dataclass

from project import FOLDER, ROOT, Project, ProjectError, Stage
from sandbox import Limits, Sandbox

RUNS = "build/failures"
CLUSTER = "orrery-plain"
# In CPU time, so that a busy machine fails nobody.
TEST_SECONDS = 3
TEST_SECONDS_AFTER_A_LOOP = 1  # one endless loop hangs dozens of tests
LONG_TEST_SECONDS = 30
SCRIPT_SECONDS = 20
FUZZ_SECONDS = 90
MEMORY_BYTES = 4 << 30
FILE_BYTES = 64 << 20
MAX_MESSAGE = 20_000
SANITIZER = f"detect_leaks=0:detect_stack_use_after_return=1:handle_abort=1:hard_rss_limit_mb={MEMORY_BYTES >> 20}"
ENDLESS = "It did not end within"


@dataclass(frozen=True)
class Case:
    name: str
    check: list[str]

    @property
    def program(self) -> str:
        return CLUSTER if self.check[0] in ("play", "fuzz") else self.check[0]


@dataclass(frozen=True)
class Result:
    name: str
    failure: str = ""  # what it printed, if it failed
    command: str = ""  # leads to the student's lines


def test_names(program: str, patterns: list[str]) -> list[str]:
    """Reads the tests' source, so that a submission that does not compile has the same cases."""
    folder = f"tests/cluster/{program.removesuffix('_test')}"
    source = "".join(path.read_text() for path in sorted((ROOT / folder).glob("*.cc")))
    names = [".".join(found) for found in re.findall(r"^TEST(?:_F)?\(\s*(\w+),\s*(\w+)\)", source, re.MULTILINE)]
    for pattern in patterns:
        if not fnmatch.filter(names, pattern):
            raise ProjectError(f"stages.ini names the test {pattern}, which is not in {folder}")
    return [name for pattern in patterns for name in fnmatch.filter(names, pattern)]


def cases_of(stage: Stage) -> list[Case]:
    cases: dict[str, Case] = {}
    for check in stage.checks:
        names = {"play": check[1:], "fuzz": [shlex.join(check)]}.get(check[0]) or test_names(check[0], check[1:])
        cases |= {name: Case(name, check) for name in names}
    return list(cases.values())


def is_long(test: Case) -> bool:
    return bool(re.search("Random|Simulation|AtEachPhase", test.name))


def set_limits(seconds: int, is_sanitized: bool) -> None:
    # AddressSanitizer reserves terabytes, and limits the memory in use itself.
    memory = {} if is_sanitized else {resource.RLIMIT_DATA: MEMORY_BYTES}
    wanted = {resource.RLIMIT_FSIZE: FILE_BYTES, resource.RLIMIT_CORE: 0, resource.RLIMIT_CPU: seconds}
    for kind, limit in (wanted | memory).items():
        hard = resource.getrlimit(kind)[1]
        resource.setrlimit(kind, (limit if hard < 0 else min(limit, hard), hard))


def readable(output: str) -> str:
    if len(output) > MAX_MESSAGE:
        output = f"{output[: MAX_MESSAGE // 2]}\n...\n{output[-MAX_MESSAGE // 2 :]}"
    return output.replace(f"{ROOT}/", "").replace("../../", "").strip()


def run_limited(
    command: list[str], seconds: int, lines: str = "", is_sanitized: bool = False, sandbox: Sandbox | None = None
) -> tuple[bool, str]:
    """Returns whether it succeeded, and its output. A student's loop may never end, and may allocate or print on its way."""
    if sandbox:
        command = sandbox.around_run(command, lines, Limits(seconds, MEMORY_BYTES, FILE_BYTES), ROOT / RUNS)
    with tempfile.TemporaryFile() as file:
        try:
            status = subprocess.run(
                command, cwd=ROOT, input=lines.encode(), stdout=file, stderr=file,
                timeout=None if sandbox else 60 * seconds,
                preexec_fn=None if sandbox else lambda: set_limits(seconds, is_sanitized),
            ).returncode  # fmt: skip
        except subprocess.TimeoutExpired:
            status = -signal.SIGALRM
        file.seek(0)
        output = readable(file.read().decode(errors="replace"))
    if status == -signal.SIGALRM:
        output += f"\n{ENDLESS} {60 * seconds} s, and hardly used the CPU. Look for a call that blocks."
    elif status == -signal.SIGXCPU:
        output += f"\n{ENDLESS} {seconds} s of CPU time. Look for an endless loop."
    elif status == -signal.SIGXFSZ:
        output += f"\nIt printed more than {FILE_BYTES >> 20} MB."
    elif status < 0:
        output += f"\nIt crashed with {signal.Signals(-status).name}."
    return status == 0, output.strip() or f"It exited with status {status}."


def under_gdb(command: list[str]) -> str:
    return f"gdb -ex run -ex backtrace --args {shlex.join(command)}   # Ctrl+C stops a loop"


class Checker:
    def __init__(self, project: Project, sandbox: Sandbox | None = None) -> None:
        """Without a sandbox, the project's files are the user's own."""
        self.project, self.sandbox = project, sandbox
        self.build_failures: dict[str, str] = {}
        self.has_looped = False

    def run_program(self, command: list[str], seconds: int, lines: str = "", is_sanitized: bool = False) -> tuple[bool, str]:
        return run_limited(command, seconds, lines, is_sanitized, self.sandbox)

    def seconds_for(self, test: Case) -> int:
        if is_long(test):
            return LONG_TEST_SECONDS
        return TEST_SECONDS_AFTER_A_LOOP if self.has_looped else TEST_SECONDS

    def build(self, program: str) -> str:
        """Shows the progress. If the build fails, it returns the compiler's messages."""
        if program not in self.build_failures:
            command, messages = [str(FOLDER / "build"), program, *self.project.files], ""
            if self.sandbox:
                command = self.sandbox.around_build(command)
            with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, errors="replace") as build:
                for line in build.stdout or []:
                    if line.startswith(("building: ", "note: ")):
                        print(line, end="", flush=True)
                    elif line.startswith("FAILED: "):
                        messages += "\n"
                    elif messages and not re.search(r"^ninja: |^: && | -MD -MT ", line):
                        messages += line
            self.build_failures[program] = readable(f"{program} does not compile.{messages}") if build.returncode else ""
        return self.build_failures[program]

    def run(self, case: Case) -> Result:
        if self.has_looped and case.program == CLUSTER:
            return Result(case.name, "It runs once no test hangs.")
        if failure := self.build(case.program):
            return Result(case.name, failure)
        return {"play": self.play, "fuzz": self.fuzz}.get(case.check[0], self.test)(case)

    def test(self, case: Case) -> Result:
        """Each test has its own process, so that a crash fails only that test."""
        command = [f"build/module/bin/{case.program}", f"--gtest_filter={case.name}", "--gtest_brief=1"]
        succeeded, output = self.run_program(command, self.seconds_for(case))
        self.has_looped |= ENDLESS in output
        if succeeded and "[  PASSED  ] 1 test" in output:
            return Result(case.name)
        shown = re.sub(r"^(\[[ =A-Z-]{10}\]|Running main).*\n?", "", output, flags=re.MULTILINE).strip()
        return Result(case.name, shown or "It exited before the test's end.", f"./labs/projects/check --trace {case.name}")

    def sanitize(self, case: Case) -> str:
        """Repeats a failing test under AddressSanitizer, and returns its output."""
        program = case.program.replace("_test", "_sanitized")
        if messages := self.build(program):
            print(f"note: this compiler cannot build with AddressSanitizer, so memory errors go unnoticed. {messages}")
            return ""
        command = ["env", f"ASAN_OPTIONS={SANITIZER}", f"build/module/bin/{program}", f"--gtest_filter={case.name}"]
        return self.run_program(command, self.seconds_for(case) * (1 if self.has_looped else 4), is_sanitized=True)[1]

    def record(self, case: Case, seed: str = "") -> str:
        """Repeats a failing test with probes, or only its random run with this seed. Returns the events for call_trace.py."""
        program = case.program.replace("_test", "_trace")
        arguments = [f"--gtest_filter={case.name}"]
        other_way = under_gdb([f"build/module/bin/{case.program}", *arguments])
        if messages := self.build(program):
            raise ProjectError(f"{messages}\nThat is a fault of the probes, and costs you no points. Use: {other_way}")
        with tempfile.NamedTemporaryFile() as calls:
            seconds = self.seconds_for(case) * (1 if self.has_looped else 20)
            settings = [f"ORRERY_CALLS={calls.name}", *[f"ORRERY_ONLY_SEED={seed}"] * bool(seed)]
            self.run_program(["env", *settings, f"build/module/bin/{program}", *arguments], seconds)
            events = calls.read().decode(errors="backslashreplace")
        if not events:
            raise ProjectError(f"with probes, no failure was recorded. Look for undefined behavior, or use: {other_way}")
        return events

    def play(self, case: Case) -> Result:
        run = f"{RUNS}/{case.name.replace('.crank', '.orrery')}"
        (ROOT / RUNS).mkdir(parents=True, exist_ok=True)
        (ROOT / run).unlink(missing_ok=True)
        command = [f"build/bin/{CLUSTER}", "play", f"labs/projects/{self.project.name}/{case.name}", "--quiet"]
        succeeded, output = self.run_program([*command, "--save", run], SCRIPT_SECONDS)
        if succeeded:
            return Result(case.name)
        if not (ROOT / run).exists():
            return Result(case.name, output, under_gdb(command))
        lines = "show violations\n"
        # The pin shows the failed expectation in the window, and tells Source which watcher, key or lease it is about.
        if failed := re.search(r"\S*\.crank:(\d+):.*", output, re.DOTALL):
            output = failed[0]
            verb, _, expression = (ROOT / command[2]).read_text().split("\n")[int(failed[1]) - 1].partition(" ")
            if verb == "expect":
                lines += f"pin {expression}\nsave {run}\n"
        violations = self.run_program([command[0], "console", run], SCRIPT_SECONDS, lines)[1]
        return Result(case.name, f"{output}\n" + re.sub(r"\n +pin .*", "", violations), f"./labs/start {run}")

    def fuzz(self, case: Case) -> Result:
        # The limit is for each process, and the fuzzer would replace a worker that reaches it.
        command = [f"build/bin/{CLUSTER}", *case.check, "--workers", "1", "--save", RUNS]
        succeeded, output = self.run_program(command, FUZZ_SECONDS)
        saved = re.search(r"^saved (.*)$", output, re.MULTILINE)
        return Result(case.name, "" if succeeded else output, f"./labs/start {saved[1]}" if saved else under_gdb(command))
