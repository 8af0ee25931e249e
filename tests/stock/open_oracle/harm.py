"""Starts the members that `open` says must not be started, to see whether that does harm."""
from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from mishaps import Case
from observe import Outcome, without_probes

Outcomes = dict[str, Outcome]
WRONG_KEYS = "a member serves wrong keys"
FAILS = "the member exits or does not serve"
HARMS_QUORUM = "wrong keys or a failed member, after a quorum without the up-to-date members"
NONE_SEEN = "no harm seen"


def _has_wrong_keys(case: Case, outcomes: Outcomes) -> bool:
    served = [one.keys for one in outcomes.values() if one.kind == "works"]
    return any(keys != served[0] or without_probes(keys) != case.acknowledged_keys() for keys in served)


def _harms_quorum(case: Case, unsafe: list[str], others: list[str],
                  start_first: Callable[[Case, list[str]], list[Outcomes]]) -> bool:
    """Starts first a quorum of unsafe members, and of others that have been down since the old backup, then the rest."""
    moments = case.base.moments
    first = (unsafe[::-1] + others[::-1])[:len(case.directories) // 2 + 1]
    laggards = {name: moments["old"][name] for name in first if name not in unsafe}

    def does_harm(source: Case) -> bool:
        directories = {name: source.directories[name] for name in unsafe + others} | laggards
        return any(_has_wrong_keys(case, stage) or any(one.kind != "works" for one in stage.values())
                   for stage in start_first(replace(case, directories=directories), first))

    # The harm counts only if the same order of starts does none without the mishap.
    return does_harm(case) and not does_harm(replace(case, directories=moments[case.moment]))


def harm_of(case: Case, unsafe: list[str], together: Outcomes,
            start_first: Callable[[Case, list[str]], list[Outcomes]]) -> str:
    """Returns the harm that real etcd shows. `together` is what happened when all members started at once."""
    if _has_wrong_keys(case, together):
        return WRONG_KEYS
    if any(together[name].kind != "works" for name in unsafe):
        return FAILS
    others = [name for name, one in together.items() if name not in unsafe and one.kind == "works"]
    return HARMS_QUORUM if len(together) > 1 and _harms_quorum(case, unsafe, others, start_first) else NONE_SEEN
