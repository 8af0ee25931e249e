"""Writes at a path that a user has named, by the rule that `orrery` follows (docs/reference/verdicts.md)."""

import os
import shutil
from pathlib import Path

from project import ProjectError


class OutputFile:
    def __init__(self, path: Path, ending: str) -> None:
        """Refuses a file that has something in it, unless its name has the ending of what is written."""
        self.path = path
        self.is_stream = path.exists() and (not path.is_file() or os.path.realpath(path.parent) == "/dev")
        if not self.is_stream and path.exists() and path.stat().st_size > 0 and path.suffix != ending:
            raise ProjectError(
                f"{path}: the file exists and its name does not end in {ending}, so it was not replaced; choose another name"
            )

    def write(self, data: bytes) -> None:
        """A failure leaves the old file whole. A device or a pipe is written in place."""
        if self.is_stream:
            with self.path.open("ab") as stream:
                stream.write(data)
            return
        target = self.path.resolve()
        unsaved = target.with_name(f".orrery-unsaved-{os.getpid()}-1")
        try:
            unsaved.write_bytes(data)
            if target.exists():
                shutil.copymode(target, unsaved)
            unsaved.replace(target)
        finally:
            unsaved.unlink(missing_ok=True)
