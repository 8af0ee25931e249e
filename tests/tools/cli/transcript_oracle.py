#!/usr/bin/env python3
"""Pastes transcripts that a real bash has made, and checks that exactly the commands that bash ran are run.

usage: transcript_oracle.py ORRERY [TRANSCRIPTS [FIRST_SEED]]

In bash, etcdctl is a function that keeps a store and logs its arguments. The log becomes a script, whose run must have
the digest of the pasted one, both in the scenario and at the prompt. A paste may instead be marked, and at most 5 % may,
apart from those that read a value from before the transcript, whose end the reader cannot know. Exits with 77 without bash 4.
"""

import itertools
import json
import os
import pty
import random
import select
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

PRELUDE = r"""
declare -A store=()
log() { printf '%s\0' "$@" >>log; printf '\1' >>log; }
sleep() { log sleep "$1"; }
show() {
  local key
  for key in "${keys[@]}"; do
    [[ $flags == *--print-value-only* ]] || printf '%s\n' "$key"
    if [[ $flags == *--keys-only* ]]; then echo; else printf '%s\n' "${store[$key]}"; fi
  done
}
etcdctl() {
  local words=() keys=() flags= word input
  for word; do if [[ $word == --* ]]; then flags+=" $word"; else words+=("$word"); fi; done
  if [[ ${words[0]} == put && ${#words[@]} == 2 ]]; then
    IFS= read -rd '' input; words+=("$input"); set -- "$@" "$input"
  fi
  [[ $flags == *--endpoints* || -z $ETCDCTL_ENDPOINTS ]] || set -- "$@" "--endpoints=$ETCDCTL_ENDPOINTS"
  log etcdctl "$@"
  for word in "${!store[@]}"; do
    [[ $word == "${words[1]}" || ($flags == *--prefix* && $word == "${words[1]}"*) ]] && keys+=("$word")
  done
  case ${words[0]} in
    put) echo OK; [[ $flags != *--prev-kv* ]] || show; store[${words[1]}]=${words[2]} ;;
    get) if [[ $flags == *--rev=999* ]]; then
      echo 'Error: etcdserver: mvcc: required revision is a future revision'; else show; fi ;;
    del) echo ${#keys[@]}; [[ $flags != *--prev-kv* ]] || show; for word in "${keys[@]}"; do unset "store[$word]"; done ;;
    lease) echo "lease 694d7a3c5f1e8b04 granted with TTL(${words[2]}s)" ;;
    member) echo '8e9e05c52164694d, started, default, http://localhost:2380, http://localhost:2379, false' ;;
  esac
}
"""
END = b"\x1e"  # ends each prompt, and is removed from the transcript
PROMPTS = ["$ ", "root@node1:~# ", "[root@node1 ~]# ", "ops@db-2:/opt/etcd$ ", "bash-5.2$ ", "sh-4.2# ", "/ # ", "~/etcd $ ",
           "(venv) ops@host:~/work$ ", "ops@mac ~ % ", "mac:etcd ops$ ", "node1:~ # ", "➜  ~ ", "➜  etcd git:(main) ✗ ", "❯ ",
           "I have no name!@etcd-0:/$ ", "[12:01:07] ops@host:~$ ", "% ", "# "]  # fmt: skip
KEYS = ["a", "b", "job", "/app/one", "/app/two", "etcd", "step", "two words"]
PLAIN = ["1", "12", "hello", "two words", '{"a": 1}', "it's", "x\\ny", "50% done", "a=1", "true", "é", ""]
PLAIN += ["a > b", "# note", "5$ each"]
TRAPS = ["del a", "del /app --prefix", "put b 9", "crash n1", "etcdctl del b", "quit", "run 5s", "sleep 3"]
TRAPS += ["first\ndel a", "a\n\nput a 7"]
RARE_TRAPS = ["$ etcdctl del a", "root@node1:~# etcdctl del b"]
START = ["cluster 3", "settle"]


class Session:
    """The keys that exist at first, and the lines that a user types."""

    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.prompt = self.dice.choice(PROMPTS)
        self.variables = {}
        self.store = {key: self.value(earlier=True) for key in self.dice.sample(KEYS, 2)}
        self.lines = "\n".join(self.command() for _ in range(self.dice.randint(3, 9))).split("\n")
        self.lines.append("etcdctl put last 1")

    def value(self, earlier=False):
        pool = self.dice.choices([PLAIN, TRAPS, RARE_TRAPS], [70, 28, 2])[0]
        if earlier and self.dice.random() < 0.3:
            return f"{self.dice.choice(PLAIN)}\n{self.prompt}etcdctl del a"
        return self.dice.choice(pool)

    def word(self, text):
        names = [name for name, value in self.variables.items() if value == text]
        if names:
            return self.dice.choice(['"${}"', '"${{{}}}"']).format(names[0])
        if self.dice.random() < 0.4 and "$" not in text:
            return '"' + text.replace('"', '\\"') + '"'
        return shlex.quote(text)

    def etcdctl(self):
        dice = self.dice
        key = self.word(dice.choice(KEYS))
        words = dice.choices([
            ["put", key, self.word(self.value()), dice.choice(["", "", "--prev-kv"])],
            ["get", key, dice.choice(["", "", "", "--print-value-only", "--rev=999"])],
            ["get", "/app", "--prefix", dice.choice(["", "--keys-only"])],
            ["del", key, dice.choice(["", "--prev-kv"])],
            ["lease", "grant", "600"],
            ["member", "list"],
        ], [8, 8, 2, 2, 1, 1])[0]  # fmt: skip
        words = [word for word in words if word]
        if dice.random() < 0.2:
            words.insert(0, "--endpoints=127.0.0.1:" + dice.choice(["2379", "22379"]))
        gaps = [" "] * 7 + [" \\\n", " \\\n    "]
        return dice.choice(["", "", "ETCDCTL_API=3 "]) + "etcdctl" + "".join(dice.choice(gaps) + word for word in words)

    def assignment(self):
        name, value = self.dice.choice("KVW"), self.dice.choice([*KEYS, self.value()])
        self.variables[name] = value
        return f"{self.dice.choice(['', 'export '])}{name}={shlex.quote(value)}"

    def command(self):
        dice = self.dice
        return dice.choices([
            self.etcdctl,
            self.assignment,
            lambda: f"{self.etcdctl()}; {self.etcdctl()}",
            lambda: f"echo -n {self.word(self.value() or '0')} | etcdctl put {self.word(dice.choice(KEYS))}",
            lambda: f"etcdctl put {self.word(dice.choice(KEYS))} <<'EOF'\n{self.value()}\nEOF",
            lambda: dice.choice(["sleep 1", "sleep 0.5", "", "cd .", "echo $?", "echo del a", "# wait for it"]),
            lambda: dice.choice(["export ETCDCTL_ENDPOINTS=127.0.0.1:32379", "unset ETCDCTL_ENDPOINTS"]),
        ], [14, 3, 1, 1, 1, 3, 1])[0]()  # fmt: skip


def run_bash(session, folder):
    """Returns what the terminal shows, and the arguments of each etcdctl and sleep."""
    setup = "".join(f"store[{shlex.quote(key)}]={shlex.quote(value)}\n" for key, value in session.store.items())
    setup += f"PS1={shlex.quote(session.prompt)}$'\\x1e'; PS2=$'> \\x1e'; set +H\n"
    (folder / "rc").write_text(PRELUDE + setup, "utf-8")
    (folder / "log").write_bytes(b"")
    master, slave = pty.openpty()
    environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "TERM": "dumb", "LC_ALL": "C"}
    bash = subprocess.Popen(["bash", "--noediting", "--rcfile", "rc", "-i"], stdin=slave, stdout=slave, stderr=slave,
                            cwd=folder, env=environment, start_new_session=True)  # fmt: skip
    os.close(slave)

    def until_prompt():
        shown = b""
        while not shown.endswith(END):
            assert select.select([master], [], [], 120)[0], shown
            shown += os.read(master, 4096)
        return shown[:-1]

    try:
        shown = until_prompt().split(b"\n")[-1]
        for line in session.lines:
            os.write(master, line.encode() + b"\n")
            shown += until_prompt()
    finally:
        bash.kill()
        bash.wait()
        os.close(master)
    calls = [call.split("\0")[:-1] for call in (folder / "log").read_text("utf-8").split("\1")[:-1]]
    return shown.decode().replace("\r\n", "\n").rpartition("\n")[0], calls


def quoted(text):
    return '"' + "".join(f"\\x{byte:02x}" for byte in text.encode()) + '"'


def script_line(call):
    if call[0] == "sleep":
        return f"run {int(float(call[1]) * 1000)}ms"
    keywords = {"etcdctl", "put", "get", "del", "lease", "grant", "member", "list"}
    return " ".join(word if word in keywords or word.startswith("--") else quoted(word) for word in call)


def script_lines(calls):
    """A pasted grant gets a name, by which later commands can refer to its lease."""
    numbers = itertools.count(1)
    return [script_line(call) + (f" --name=lease{next(numbers)}" if "grant" in call else "") for call in calls]


def reads_unknown_value(calls: list[list[str]], earlier: dict[str, str]) -> bool:
    """Any prompt after such a value may be a line of it. Without its key, so may a prompt that follows no value at all."""
    written = set()
    for call in calls:
        _, verb, key, *_ = [*(word for word in call if not word.startswith("--")), ""]
        read = {one for one in earlier if one == key or ("--prefix" in call and one.startswith(key))}
        prints_values = "--prev-kv" in call or (verb == "get" and not {"--keys-only", "--rev=999"} & {*call})
        if (prints_values and read - written) or ("--print-value-only" in call and key not in written):
            return True
        if verb in ("put", "del"):
            written.add(key)
    return False


def digest(orrery, folder, lines):
    """The digest of the run that the console makes of the lines, or None and its error."""
    typed = "\n".join([*lines, "$ save run.orrery", ""])
    (folder / "run.orrery").unlink(missing_ok=True)
    done = subprocess.run([orrery, "console"], input=typed, capture_output=True, encoding="utf-8", cwd=folder,
                          timeout=600, check=False)  # fmt: skip
    if done.returncode == 2:
        return None, done.stderr.strip().splitlines()[-1]
    if not (folder / "run.orrery").exists():
        return "the console ended early", done.stderr
    replayed = subprocess.run([orrery, "replay", "--json", "run.orrery"], capture_output=True, cwd=folder, check=True)
    return json.loads(replayed.stdout)["digest"], ""


def main():
    if not shutil.which("bash") or subprocess.run(["bash", "-c", "declare -A a"], check=False).returncode:
        return 77
    orrery = str(Path(sys.argv[1]).resolve())
    count = int(sys.argv[2]) if len(sys.argv) > 2 else 300
    first = int(sys.argv[3]) if len(sys.argv) > 3 else 0
    marked, tried, wrong = {"scenario": 0, "pipe": 0}, {"scenario": 0, "pipe": 0}, 0
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for seed in range(first, first + count):
            session = Session(seed)
            transcript, calls = run_bash(session, folder)
            (folder / "meant.crank").write_text("\n".join([*START, *script_lines(calls), ""]))
            meant, error = digest(orrery, folder, ["load meant.crank"])
            assert not error, error
            ways = {"scenario": f"scenario insert 3 {quoted(transcript)}", "pipe": transcript}
            # A pipe cannot be read ahead, so a bare # is always a comment there.
            if session.prompt == "# ":
                del ways["pipe"]
            for way, lines in ways.items():
                found, error = digest(orrery, folder, [*START, lines])
                tried[way] += 1
                if found is None:
                    marked[way] += not reads_unknown_value(calls, session.store)
                    print(f"seed {seed}, {way}, marked: {error}")
                elif found != meant:
                    wrong += 1
                    print(f"seed {seed}, {way}, WRONG {error}\n{transcript}\nbash ran: {calls}\n")
    for way, number in marked.items():
        percent = 100 * number / max(tried[way], 1)
        print(f"{way}: {number} of {tried[way]} transcripts are marked for other reasons than an unknown value ({percent:.1f} %)")
    print(f"{wrong} ran other commands than bash")
    return 1 if wrong or marked["scenario"] > 0.05 * count or marked["pipe"] > 0.1 * count else 0


if __name__ == "__main__":
    sys.exit(main())
