"""Sends generated scenarios through every way in: a script, a lab, the prompt, the C++ API and `serve --control`.

$ORRERY names the program, $ORRERY_API_PLAYER is play_lines_main.cc, and $ORRERY_SCENARIOS is the number of seeds.
"""

import os
import random
import subprocess

import pytest
from control_test import ORRERY, serving

RELEASES = ["v3.4.3", "v3.4.23", "v3.4.45", "v3.5.0", "v3.5.21", "v3.5.27", "v3.5.28", "v3.6.0", "v3.6.4", "v3.6.14", "v3.7.1"]
MEMBERS = ["n1", "n2", "n3"]
MARK = '"@"'


def request(pick, line):
    """A request may fail, which the API and --control accept only before an `expect`."""
    return [pick.choice(["", "etcdctl "]) + line, "expect true"]


def result(expression):
    return [f"print {MARK}", f"print {expression}"]


def killed_lock(pick, name):
    lock = request(pick, f"lock {name} --name={name}" + pick.choice(["", "", " --ttl=3", " --ttl=60"]))
    return [*lock, f"cancel {name} --kill", "run " + pick.choice(["6s", "12s"]), *result("leader.keys"), "del l --prefix"]


def ended_election(pick, name):
    elect = request(pick, f"elect {name} v --name={name} --ttl=600")
    # A follower may respond before the leader has applied the entry.
    return [*elect, f"cancel {name}", "settle quorum", *result("leader.keys")]


def isolated_watch(pick, name):
    member = pick.choice(MEMBERS)
    flag = pick.choice(["", "", " --require-leader", " --require-leader=false"])
    watch = request(pick, f"watch k --name={name} --endpoints={member}{flag}")
    return [*watch, f"partition {member}", "run 7s", *result(f"{name}.canceled"), "heal", "run 3s"]


def member_down(pick, _):
    member = pick.choice(MEMBERS)
    line = pick.choice(["endpoint health --cluster", "endpoint status --cluster -w table", f"defrag --endpoints={member}"])
    return [f"stop {member}", "settle quorum", *request(pick, line), f"restart {member}", "run 2s"]


def stalled_transaction(pick, _):
    txn = request(pick, "txn --endpoints=n1 if then get k")
    return ["freeze n1", *txn, "thaw n1", "run 2s"]


def lost_leader(pick, _):
    return ["settle", "partition n1", f"campaign {pick.choice(['n2', 'n3'])}", "settle", "heal", "run 3s"]


def administration(pick, _):
    lines = ["member list -w table", "endpoint hashkv -w table", "move-leader n2 --endpoints=n1,n2,n3", "put k v"]
    return [*request(pick, pick.choice(lines)), "settle quorum", *result('leader.exists("k")')]


def grant_without_login(pick):
    login = ["user add root:pw", "role add root", "user grant-role root root", "auth enable", "settle"]
    return [*login, *request(pick, "lease grant 7777"), "settle", *result("any id in leader.leases: leader.ttl(id) > 7000")]


EPISODES = [killed_lock, ended_election, isolated_watch, member_down, stalled_transaction, lost_leader, administration]


def scenario(pick):
    lines = ["settle quorum", *result("n1.bugs")]
    for number, episode in enumerate(pick.sample(EPISODES, 2)):
        lines += [*episode(pick, f"l{number}"), "settle quorum"]
    return lines + (grant_without_login(pick) if pick.random() < 0.5 else [])


def results_in(printed):
    lines = [line.strip() for line in printed.splitlines() if not line.startswith("> ")]
    return [value for mark, value in zip(lines, lines[1:], strict=False) if mark == MARK]


def text_of(lines):
    return "\n".join(lines) + "\n"


@pytest.mark.parametrize("seed", range(1, 1 + int(os.environ.get("ORRERY_SCENARIOS", "8"))))
def test_the_same_lines_give_the_same_results_everywhere(seed, tmp_path):
    def run(*command, typed=""):
        environment = {**os.environ, "HOME": str(tmp_path), "XDG_DATA_HOME": str(tmp_path)}
        done = subprocess.run(
            command, input=typed, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=tmp_path, env=environment
        )
        return done.stdout

    pick = random.Random(seed)
    release = [pick.choice(["--as", "--preset"]), pick.choice(RELEASES)]
    start = [f"cluster 3 --seed {seed} {' '.join(release)}", "settle"]
    shared = scenario(pick)
    # A live server has run in real time before the lines arrive, so only the others must agree to the step.
    lines = [*shared, *result("steps"), *result("now")]
    (tmp_path / "script.crank").write_text(text_of(start + lines))
    (tmp_path / "lab.crank").write_text(text_of([*start, "task Write done.", "put done 1", 'goal n1.exists("done")']))

    api = run(os.environ["ORRERY_API_PLAYER"], *release, str(seed), typed=text_of(lines))
    expected = results_in(api)
    assert len(expected) == lines.count(f"print {MARK}"), api
    ways = {
        "script": run(ORRERY, "play", "script.crank", "--quiet"),
        "prompt": run(ORRERY, "console", typed=text_of(start + lines)),
        "lab": run(ORRERY, "lab", "lab.crank", typed=text_of(lines)),
    }
    for way, printed in ways.items():
        assert results_in(printed) == expected, way
        assert [line for line in api.splitlines() if line not in printed] == [], way
    with serving(tmp_path, *release) as server:
        assert results_in(server.run(text_of(shared))["output"]) == expected[:-2]
        assert server.call("n1", "maintenance/status", {}).get("version", release[1][1:]) == release[1][1:]
