"""Reads the course map from the teacher's guide, where a test keeps it equal to core/tools/course/tracks.cc."""

import re
from dataclasses import dataclass

from figures import ROOT

ROW = re.compile(r"^\| (?:\*\*(.+?)\*\* \S+)? \| (\d+) \| \[(.+)\]\S+ \| (.*) \|$", re.MULTILINE)


@dataclass
class Lab:
    number: int
    title: str
    needs: str  # lab numbers, separated by commas


def tracks() -> dict[str, list[Lab]]:
    """Returns each track's labs in teaching order, by the track's title."""
    out: dict[str, list[Lab]] = {}
    labs: list[Lab] = []
    for track, number, title, needs in ROW.findall((ROOT / "docs/teaching/README.md").read_text("utf-8")):
        if track:
            labs = out[track] = []
        labs.append(Lab(int(number), title, needs))
    return out
