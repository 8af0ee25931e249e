"""Derives a case from a seed: the data directories of a base cluster after ordinary mishaps."""
from __future__ import annotations

import random
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import directory
from bases import BACKUP, Base
from directory import DB, Directory, File


@dataclass
class Case:
    base: Base
    moment: str
    directories: dict[str, Directory]
    mishaps: list[str] = field(default_factory=list)
    victims: list[str] = field(default_factory=list)
    # Whether a member may have forgotten what it acknowledged, or taken on another identity. Only then may `open`
    # answer that starting is unsafe.
    is_risky: bool = False
    # After a restore of only some members, or from several snapshots, the owner decides which keys are the right ones.
    has_one_history: bool = True
    is_healthy: bool = False  # `open` must call it sound

    def write(self, folder: Path) -> None:
        for name, content in self.directories.items():
            directory.write(content, folder / name)
        (folder / BACKUP).write_bytes(self.base.backup)

    def acknowledged_keys(self) -> list[Any]:
        return self.base.keys["now" if self.moment == "forced-recent" else self.moment]

    def has_all_keys(self) -> bool:
        """Whether some member still has the latest store, so that a repair must lose no key."""
        if not self.has_one_history:
            return False
        names = list(self.directories)
        is_last_behind = self.moment not in ("now", "recent") and len(names) > 1
        return any(self.directories[name].get(DB) == self.base.moments[self.moment][name][DB]
                   for name in (names[:-1] if is_last_behind else names))


def _choose_files(own: Directory, draw: random.Random) -> tuple[str, list[str]]:
    """Returns the prefix of the names that a mishap affects, and the files that have it."""
    wals, snaps = directory.named(own, ".wal"), directory.named(own, ".snap")
    prefixes = [DB] * 5 + wals[-1:] * 3 + ["member/wal/", "member/snap/"] + snaps[-1:] * 2
    prefixes += [draw.choice(wals), wals[0]] if len(wals) > 1 else []
    prefixes += ["member/snap/0"] if snaps else []  # all .snap files
    prefix = draw.choice(prefixes)
    return prefix, [name for name in own if name.startswith(prefix)]


def _damage(own: Directory, names: list[str], how: str, draw: random.Random) -> None:
    for name in names:
        data = own[name].data
        at = draw.randrange(len(data) + 1)
        if how == "missing":
            del own[name]
        elif how == "empty":
            own[name] = File(b"", 0)
        elif how == "cut":
            at -= at % draw.choice([1, 512, 4096])
            own[name] = File(data[:at], at)
        elif how == "zeroed at its end":
            own[name] = File(data[:at - at % 512], own[name].size)
        elif at < len(data):
            own[name] = File(data[:at] + bytes([data[at] ^ 1 << draw.randrange(8)]) + data[at + 1:], own[name].size)


def _donor(case: Case, victim: str, how: str, draw: random.Random) -> tuple[str, Directory]:
    moments = case.base.moments
    others = [name for name in case.directories if name != victim]
    if how == "from another member" and others:
        other = draw.choice(others)
        return f"from {other}", moments[case.moment][other]
    if how == "from another cluster":
        return how, moments["foreign"][victim]
    age = draw.choice(["old", "recent"] if case.moment not in ("recent", "last-behind") else ["old"])
    return f"from the {age} backup", moments[age][victim]


def strike(case: Case, victim: str, draw: random.Random) -> None:
    own = case.directories[victim]
    kinds = {"missing": 5, "empty": 4, "cut": 5, "zeroed at its end": 1, "with a flipped bit": 1, "from a backup": 8,
             "from another member": 3, "from another cluster": 1}
    (how,) = draw.choices(list(kinds), list(kinds.values()))
    prefix, names = _choose_files(own, draw)
    if how.startswith("from"):
        if draw.random() < 0.2:
            prefix, names = "member/", list(own)
        how, donor = _donor(case, victim, how, draw)
        taken = {name: file for name, file in donor.items() if name.startswith(prefix)}
        # People either replace a folder or copy over it.
        if taken and draw.random() < 0.7:
            _damage(own, names, "missing", draw)
        own.update(taken)
    else:
        if how in ("with a flipped bit", "zeroed at its end"):
            # bbolt has no checksums on its data pages, so a single directory does not show such damage.
            names = [name for name in names if name != DB]
        _damage(own, names, how, draw)
    if own == case.base.moments[case.moment][victim]:
        return
    # Another member's store may be ahead of this log, and etcd does not notice every truncation of a store.
    is_store_risky = how.startswith(("from another", "from infra", "cut")) or case.base.shape.origin == "restored"
    case.is_risky |= is_store_risky or not prefix.startswith("member/snap")
    case.mishaps.append(f"{victim}: {prefix} {how}")
    if victim not in case.victims:
        case.victims.append(victim)


def derive(bases: list[Base], seed: int) -> Case:
    draw = random.Random(seed)
    (base,) = draw.choices(bases, [one.shape.weight for one in bases])
    weights = {"now": 10, "recent": 4, "last-behind": 3, "removed-running": 1, "removed-stopped": 1, "forced-now": 1,
               "forced-recent": 1}
    known = [moment for moment in weights if moment in base.moments]
    (moment,) = draw.choices(known, [weights[one] for one in known])
    case = Case(base, moment, {name: dict(content) for name, content in base.moments[moment].items()})
    names = list(case.directories)
    if moment.startswith("forced"):
        # After "forced-recent", both sides have accepted writes.
        case.directories.update({name: dict(base.moments["now"][name]) for name in names[1:]})
        case.is_risky = True
        return case
    if moment.startswith("removed") and draw.random() < 0.6:
        return case
    while not case.victims:
        for victim in draw.sample(names, 2 if len(names) > 1 and draw.random() < 0.25 else 1):
            for _ in range(2 if draw.random() < 0.15 else 1):
                if directory.named(case.directories[victim], ".wal"):
                    strike(case, victim, draw)
    return case
