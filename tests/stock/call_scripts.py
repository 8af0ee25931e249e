"""Generates scripts that send calls to a learner, to a member that lags behind a partition, or with malformed arguments.

model_oracle.py plays the scripts. Any 24 successive seeds send every call in each situation to each release.
"""

from pathlib import Path

CALLS_IN_A_SCRIPT = 11
SETUP = ["put a 1", "put a 2", "lease grant 900", "put b 1 --lease=L1", "user add u:pw", "role add r", "run 250ms"]
CALLS = [
    "get a",
    "get a --consistency=s",
    "get a --rev=2 --consistency=s",
    "put a 3",
    "del b",
    'txn if version("a") > "0" then get a',
    'txn if version("a") > "0" then put c 1',
    "compaction 2",
    "lease grant 900",
    "lease timetolive L1",
    "lease keep-alive --once L1",
    "lease list",
    "lease revoke L1",
    "member list",
    "member remove 1234",
    "alarm list",
    "alarm disarm",
    "defrag",
    "user add v:pw",
    "user get u",
    "user list",
    "user passwd u new",
    "user grant-role u r",
    "user revoke-role u r",
    "user delete u",
    "role add s",
    "role get r",
    "role list",
    "role grant-permission r read a",
    "role revoke-permission r a",
    "role delete r",
    "auth enable",
    "auth disable",
]
MALFORMED = [
    'get ""',
    "get a --rev=99",
    "get b a",
    'put "" 1',
    "put z --ignore-value",
    "put z 1 --ignore-lease",
    "put a 1 --lease=1234",
    'del ""',
    'txn if version("a") > "0" then put a 1; put a 2',
    'txn if version("a") > "0" then put a 1; del a',
    "compaction 0",
    "compaction 99",
    "lease grant 9000000001",
    "lease timetolive 1234",
    "lease keep-alive --once 1234",
    "lease revoke 1234",
    "member update 1234 --peer-urls=http://127.0.0.1:42380",
    "member remove 1234",
    "member promote 1234",
    "user add u:pw",
    "user get nobody",
    "user passwd nobody pw",
    "user grant-role u nothing",
    "user revoke-role u r",
    "user delete nobody",
    "role add r",
    'role add ""',
    "role get nothing",
    "role grant-permission r read b a",
    "role grant-permission nothing read a",
    "role revoke-permission r a",
    "role delete nothing",
]
# The lines that bring the situation about, the calls' flags, and the calls. etcd adds a member only after 5 s.
SITUATIONS = [
    (["run 6s", "member add n4 --learner --peer-urls=http://127.0.0.1:42380", "join n4", "run 2s"], "--endpoints=n4", CALLS),
    (["partition n2", "put a 9 --endpoints=n1", "run 4s"], "--endpoints=n2 --command-timeout=1s", CALLS),
    (["run 6s"], "--endpoints=n1", MALFORMED),
]


def write_call_script(release: str, seed: int, file: Path) -> None:
    """Writes one script, whose members n1 and n2 are followers."""
    turn = seed // (2 * len(SITUATIONS))  # two releases take turns with the seeds
    stage, flags, calls = SITUATIONS[seed % len(SITUATIONS)]
    lines = [f"cluster 3 --preset v{release} --seed 1", "settle election", "expect leader == n3", *SETUP, *stage]
    for number in range(turn * CALLS_IN_A_SCRIPT, (turn + 1) * CALLS_IN_A_SCRIPT):
        lines += [f"etcdctl {flags} {calls[number % len(calls)]}", "run 250ms"]
    file.write_text("\n".join([*lines, "expect n1.status == up", ""]))
