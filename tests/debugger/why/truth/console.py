"""Talks to `orrery console` through a pipe."""

import base64
import os
import subprocess
from pathlib import Path

END = "<end of output>"
LABS = Path(__file__).resolve().parents[4] / "labs"


class Refused(Exception):
    """The console refused a command, and has therefore exited."""


class Console:
    def __init__(self, orrery: str, folder: Path, function: str = "") -> None:
        """With the name of a lab's wrong solution, such as "search-first", every cluster runs that function."""
        self.orrery = Path(orrery).resolve()
        self.folder = folder  # for the files that a script writes
        self.function = function
        self.script: list[str] = []
        self.branch = "main"
        self.start()

    def start(self) -> None:
        pipe = subprocess.PIPE
        command: list[Path | str] = [self.orrery, "console", "--trust"]
        self.process = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT, cwd=self.folder)
        if self.function:
            source = next(LABS.glob(f"*/key/wrong/{self.function}.cc")).read_bytes()
            self.configure([f"set function {self.function.split('-')[0]}.cc {base64.b64encode(source).decode()}"])

    def close(self) -> None:
        self.process.communicate()

    def configure(self, settings: list[str]) -> None:
        """Gives a new cluster what `cluster` has no flag for. Each setting is a `set` line of a saved run."""
        path = self.folder / "configured.orrery"
        self.run(f"save {path}")
        path.write_text(path.read_text().replace("\n\n", "\n" + "\n".join(settings) + "\n\n", 1))
        self.run(f"load {path}")

    def play(self, script: list[str]) -> str:
        """After a refused command, a new console plays the script again."""
        self.script, self.branch = [], "main"
        self.run(script[0])
        if settings := [line for line in script if line.startswith("set ")]:
            self.configure(settings)
        output = self.run(*(line for line in script[1:] if line not in settings))
        self.script = script
        return output

    def run_at(self, position: int, *commands: str, branch: str = "main") -> str:
        if branch != self.branch:
            self.run(f"switch {branch}")
            self.branch = branch
        return self.run(f"jump {position}", *commands).partition("\n")[2]

    def run(self, *commands: str) -> str:
        """Returns what the commands print. They must fit into a pipe's buffer."""
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(("\n".join(commands) + f'\nprint "{END}"\n').encode())
        self.process.stdin.flush()
        output = bytearray()
        while chunk := os.read(self.process.stdout.fileno(), 65_536):
            output += chunk
            if END.encode() in output[-20:] and output.endswith(b"\n"):
                return output[: output.rfind(b"\n", 0, -1) + 1].decode()
        lines = output.decode().splitlines(keepends=True)
        self.close()
        status = self.process.returncode
        if status not in (1, 2) or not self.script:
            raise RuntimeError(f"orrery ended with status {status} in {commands[-1]!r}:\n{''.join(lines[-5:])}")
        script, self.script = self.script, []
        self.start()
        self.play(script)
        raise Refused(lines[-1].strip())
