"""Derives a case from a seed: a recovery that an operator got right or wrong, and often a second mishap after it."""
from __future__ import annotations

import random

from bases import Base
from directory import DB, File
from mishaps import Case, strike


def _at(base: Base, moment: str) -> Case:
    return Case(base, moment, {name: dict(content) for name, content in base.moments[moment].items()})


def _some(case: Case, draw: random.Random, spares_one: bool = False) -> list[str]:
    names = list(case.directories)
    return sorted(draw.sample(names, draw.randint(1, max(1, len(names) - spares_one))))


def _take(case: Case, names: list[str], moment: str, prefix: str = "member/", keeps_old_files: bool = False) -> Case:
    for name in names:
        kept = {path: file for path, file in case.directories[name].items()
                if keeps_old_files or not path.startswith(prefix)}
        taken = {path: file for path, file in case.base.moments[moment][name].items() if path.startswith(prefix)}
        case.directories[name] = kept | taken
    case.mishaps.append(f"{', '.join(names)}: {prefix} {'overlaid with' if keeps_old_files else 'from'} {moment}")
    case.has_one_history = False
    return case


def no_mistake(base: Base, draw: random.Random) -> Case:
    case = _at(base, draw.choice(["now", "recent", "restored", "restored-token", "restored-bumped", "restored-ran"]))
    case.is_healthy = True
    return case


def restore_differently(base: Base, draw: random.Random) -> Case:
    """Members get different snapshots (kubernetes #89595), or different flags."""
    case = _at(base, draw.choice(["restored", "restored-ran"]))
    other = draw.choice(["restored-old", "restored-old", "restored-bumped", "restored-token"])
    return _take(case, _some(case, draw, spares_one=True), other)


def restore_only_some(base: Base, draw: random.Random) -> Case:
    case = _at(base, "now")
    return _take(case, _some(case, draw, spares_one=True), draw.choice(["restored", "restored-old", "restored-token"]))


def restore_as_single_members(base: Base, draw: random.Random) -> Case:
    """--initial-cluster lists one member, as in k3s's --cluster-reset, and the others keep their data (k3s #6806)."""
    case = _at(base, "now")
    return _take(case, _some(case, draw), "restored-alone")


def copy_restored_files(base: Base, draw: random.Random) -> Case:
    """The restored db is copied into the old directory (bitnami/charts #3114), or the old WAL stays (etcd #9109)."""
    case = _at(base, "now")
    prefix = draw.choice([DB, "member/snap/", "member/"])
    return _take(case, _some(case, draw), draw.choice(["restored", "restored-old"]), prefix, prefix == "member/")


def copy_snapshot_as_store(base: Base, draw: random.Random) -> Case:
    case = _at(base, draw.choice(["now", "restored-ran"]))
    for name in _some(case, draw):
        case.directories[name][DB] = File(base.backup, len(base.backup))
        case.mishaps.append(f"{name}: the snapshot file as its db")
    return case


def restore_once_and_copy(base: Base, draw: random.Random) -> Case:
    case = _at(base, "restored")
    source = draw.choice(list(case.directories))
    case.directories = {name: dict(case.directories[source]) for name in case.directories}
    case.mishaps.append(f"all have the directory of {source}")
    return case


def swap_volumes(base: Base, draw: random.Random) -> Case:
    case = _at(base, draw.choice(["now", "restored"]))
    one, other = draw.sample(list(case.directories), 2)
    case.directories[one], case.directories[other] = case.directories[other], case.directories[one]
    case.mishaps.append(f"{one} and {other} swapped")
    return case


def add_without_starting(base: Base, _: random.Random) -> Case:
    return _at(base, "added-unstarted")


def leave_proxy_folder(base: Base, draw: random.Random) -> Case:
    case = _at(base, "now")
    name = draw.choice(list(case.directories))
    case.directories[name]["proxy/cluster"] = File(b"{}", 2)
    case.mishaps.append(f"{name}: a proxy folder")
    return case


def derive(bases: list[Base], seed: int) -> Case:
    draw = random.Random(seed)
    (base,) = draw.choices(bases, [one.shape.weight for one in bases])
    kinds = {no_mistake: 3, copy_restored_files: 3, copy_snapshot_as_store: 2, add_without_starting: 2,
             leave_proxy_folder: 1}
    if base.shape.size > 1:
        kinds |= {restore_differently: 6, restore_only_some: 4, restore_as_single_members: 2, restore_once_and_copy: 1,
                  swap_volumes: 2}
    (mistake,) = draw.choices(list(kinds), list(kinds.values()))
    case = mistake(base, draw)
    if draw.random() < 0.35:
        strike(case, draw.choice(list(case.directories)), draw)
        case.is_healthy = False
    case.is_risky = not case.is_healthy
    return case
