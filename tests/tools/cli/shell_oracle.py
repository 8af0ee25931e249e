#!/usr/bin/env python3
"""Compares the console's shell syntax with bash and the real filters, on generated lines.

usage: shell_oracle.py ORRERY [LINES [SEED]]

Each line must print the same in both, or the console must refuse it with status 2. In bash, etcdctl is a function that
keeps the key k in a file. With ORRERY_LONG set, the default is 1,000 lines, and otherwise 100.
Exits with 77 without GNU's filters.
"""

import os
import random
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

FILTERS = ["grep", "cut", "head", "tail", "awk", "cat"]
PRELUDE = r"""
etcdctl() {
  case $1/$# in
    put/3) printf %s "$3" >../value; echo OK ;;
    put/2) cat >../value; echo OK ;;
    get/2) echo k; cat ../value; echo ;;
    *) echo "etcdctl: wrong arguments" ;;
  esac
}
"""
SETUP = """A='x  y'; B='a\\tb#c'; C='it'"'"'s "q";'; E=''; etcdctl put k 'v, 12' >/dev/null\n"""
DATA = ["/app/web/port", "a+b, 12, c", "", "  two  words ", "a\tb\tc", '{"rev":12,"x":3}', "aab", "a|b", "x.y*z", "né", "^a$"]
ATOMS = ["a", "b", "12", "web", ".", "/", ",", " ", '"', "[0-9]", "[^,]", "[a-c]", "[]a]", "[a-]", "x", "é", r"\.", r"\*"]
RARE_ATOMS = ["^", "$", "|", r"\|", "(a)", r"\(a\)", r"\w", r"\d", r"\<", "[[:digit:]]", "[", "{", "[c-a]", r"[\.]"]
REPEATS = ["*", "+", "?", r"\+", r"\?", "{2}", r"\{2\}", "**"]
PLAIN = ["a", "b", "12", "x=y", "a,b", "%", ":", "é", "$A", "${A}", "$B", "$C", "$E", r"\ ", r"\n", r"\\", r"\$", r"\'"]
PLAIN += [r"\"", "a#b"]
RARE_PLAIN = ["{a,b}", "{a}", "{1..3}", "~", "#", "#1", "$", "$1", "$?", "${A:-z}", "$((1+1))", "$-", '$"a"', "*", "!", r"\;"]
IN_QUOTES = ["a", " ", "  ", "$A", "$C", "${B}", r"\n", r"\t", r"\\", r"\$", r"\x41", "#", ";", "|", "&&", "{a,b}", "~", " [$A]"]
ESCAPES = [r"\n", r"\t", r"\\", r"\x41", r"\x4", r"\101", r"\0101", r"\e", r"\c", r"\q", r"\"", r"\u00e9", r"\x25", "a", " "]


class Generator:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)

    def one(self, *choices: str) -> str:
        return self.random.choice(choices)

    def some(self, usual: list[str], rare: list[str] | None = None, most: int = 3) -> str:
        pools = [rare if rare and self.random.random() < 0.12 else usual for _ in range(self.random.randint(1, most))]
        return "".join(self.random.choice(pool) for pool in pools)

    def pattern(self) -> str:
        parts = [self.some(ATOMS, RARE_ATOMS, 1) + self.one("", "", self.one(*REPEATS)) for _ in range(3)]
        body = self.one("", "", "", "|", r"\|").join(parts[: self.random.randint(1, 3)])
        return self.one("", "", "", "^") + body + self.one("", "", "", "$")

    def filter(self) -> str:
        number = self.one("0", "1", "2", "3", "20")
        kind = self.one("grep", "grep", "grep", "cut", "awk", "ends")
        if kind == "grep":
            flags = self.one("", "", "-o", "-o", "-v", "-E", "-oE", "-Eo", "-o -E", "-e", "-oe", "-vE", "-i", "-ov", "--")
            return f"grep {flags} {shlex.quote(self.pattern())}" + self.one(*[""] * 9, " -o", " -v", " -e a")
        if kind == "cut":
            fields = self.one("1", "2", "3", "2,3", "3,1", "2-", "-2", "2-3", "0", "3-2", "1,")
            delimiter = self.one("", "-d/", "-d,", "-d ' '", "-d' '", "-d :", "-d', '", "-d'\"'", "-sd,")
            return self.one(f"cut {delimiter} -f{fields}", f"cut -f {fields} {delimiter}", f"cut {delimiter} -c{fields}")
        if kind == "awk":
            separator = self.one("", "", "-F/", "-F,", "-F', '", "-F :", "-F.", "-F'|'", "-F'[,:]'", "-F'\\t'", "-F' '")
            field = self.one(number, number, number, "NF", "1, $2", "2+1", '1 "x"')
            return f"awk {separator} '" + self.one("{print $%s}", "{ print $%s }", "{print $%s;}") % field + "'"
        return self.one("head", "tail") + self.one("", " -%", " -n %", " -n%", " -n +%", " -n -%", " -c %").replace("%", number)

    def part(self, depth: int) -> str:
        kind = self.one("plain", "plain", "plain", "single", "double", "double", "ansi", "inner")
        if kind == "single":
            return "'" + self.some([*IN_QUOTES, '"', "`", "$(a)", "\\\n"]) + "'"
        if kind == "double":
            return '"' + self.some([*IN_QUOTES, "'", r"\"", "$E", "\\\n"]) + '"'
        if kind == "ansi":
            return "$'" + self.some([*ESCAPES, r"\'", ";"]) + "'"
        if kind == "inner" and depth == 0:
            inner = self.one("echo " + self.words(1), "etcdctl get k", "echo a | grep b || echo $A", "A=in; echo $A")
            return self.one("$(%s)", "$(%s)", '"$(%s)"', "`%s`") % inner
        return self.some(PLAIN, RARE_PLAIN, 2)

    def word(self, depth: int = 0) -> str:
        return "".join(self.part(depth) for _ in range(self.random.randint(1, 2)))

    def words(self, depth: int = 0) -> str:
        return " ".join(self.word(depth) for _ in range(self.random.randint(1, 2)))

    def filtered(self) -> str:
        data = shlex.quote("\n".join(self.random.sample(DATA, self.random.randint(1, 6))))
        source = self.one(f"echo {data}", f"printf %s {data}", f"etcdctl put k {data}; etcdctl get k")
        filters = " | ".join(self.filter() for _ in range(self.random.choice([1, 1, 1, 2])))
        return f"{source} | {filters} && echo yes || echo no"

    def quoted(self) -> str:
        return self.one(
            f"printf '[%s]' {self.words()}",
            f"echo {self.words()}",
            f"etcdctl put k v{self.word()}; etcdctl get k",
            f'V={self.word()}; echo "$V" $V',
            f'export V={self.word()} W=w\necho "$V$W"',
            f"cat <<< {self.word()}",
        )

    def printed(self) -> str:
        escapes = self.some(ESCAPES)
        verbs = self.some([*ESCAPES, "%s", "%s", "%d", "%b", "%%", "%5s", "-"])
        arguments = self.some([" 7", " -3", " 010", " a", " ''", r" 'a\tb'"])
        body = self.some([*IN_QUOTES, '"', "'", "\n", "\\\n", r"\"", "$(echo a)"], most=5)
        return self.one(
            f"echo {self.one('-e', '-e', '-ne', '-eE', '-E -e', '-n', '--')} '{escapes}'",
            f"printf '{verbs}'{self.one('', arguments)}",
            f"cat <<{self.one('EOF', 'EOF', '-EOF', chr(92) + 'EOF')}\n{self.one('', chr(9))}{body}.\nEOF",
        )

    def listed(self) -> str:
        commands = [
            *["echo a", "echo $A", "true", "echo a | grep b", "etcdctl get k | grep 12", "A=new", "A=1 B=$A", "echo $B"],
            *["etcdctl put k w", "echo $(etcdctl get k)", "A=$(etcdctl put k in)", "A=$(echo a | grep b)", "etcdctl get k"],
            *["echo a >/dev/null", "echo a >&2", "echo a >/dev/null | echo b", "echo a >&2 | grep b", "echo a 2>&1 | cat"],
            *["echo a | grep b <<<b", "echo -n i | etcdctl put k", "A=$(echo a >&2)", "echo a | true"],
        ]
        line = self.one(*commands)
        for _ in range(self.random.randint(1, 3)):
            line += self.one("; ", " && ", " || ", "&&", " ||\n") + self.one(*commands)
        return line + self.one("", "", " # $(etcdctl put k no)") + "\necho $A; etcdctl get k"

    def line(self) -> tuple[str, str]:
        make = self.random.choice([self.filtered, self.filtered, self.quoted, self.quoted, self.printed, self.listed])
        return make.__name__, make()


def run(command: list[str], lines: str, folder: Path) -> subprocess.CompletedProcess[bytes]:
    environment = {"PATH": str(folder / "bin"), "HOME": str(folder), "LC_ALL": "C.UTF-8"}
    return subprocess.run(
        command,
        input=lines.encode(),
        cwd=folder / "empty",
        env=environment,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        timeout=120,
        check=False,
    )


def compare(orrery: str, bash: str, line: str, folder: Path) -> str:
    console = run([orrery, "console"], f"cluster 1\n{SETUP}echo begin\n{line}\n", folder)
    _, begun, printed = console.stdout.partition(b"begin\n")
    if begun and console.returncode == 2 and b"orrery: " in printed:
        return "refused"
    real = run([bash, "--norc", "-c", f"{PRELUDE}{SETUP}{line}\n"], "", folder)
    if begun and console.returncode == 0 and printed == real.stdout:
        return "same"
    print(f"{line}\n  console ({console.returncode}): {printed!r}\n  bash: {real.stdout!r}")
    return "different"


def main() -> int:
    orrery = str(Path(sys.argv[1]).resolve())
    count = int(sys.argv[2]) if len(sys.argv) > 2 else 1000 if os.environ.get("ORRERY_LONG") else 100
    generator = Generator(int(sys.argv[3]) if len(sys.argv) > 3 else 1)
    programs = {name: path for name in ["bash", *FILTERS] if (path := shutil.which(name))}
    if len(programs) <= len(FILTERS):
        return 77
    if b"GNU" not in subprocess.run(["cut", "--version"], capture_output=True, check=False).stdout:
        return 77
    results: Counter[tuple[str, str]] = Counter()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "empty").mkdir()
        (folder / "bin").mkdir()
        for program in FILTERS:
            (folder / "bin" / program).symlink_to(programs[program])
        for _ in range(count):
            kind, line = generator.line()
            results[kind, compare(orrery, programs["bash"], line, folder)] += 1
    is_sound = True
    for kind in sorted({kind for kind, _ in results}):
        same, refused, different = (results[kind, one] for one in ["same", "refused", "different"])
        print(f"{kind}: {same} same, {refused} refused, {different} different")
        # Refusing everything would never differ.
        is_sound = is_sound and different == 0 and 3 * same > refused
    return 0 if is_sound else 1


if __name__ == "__main__":
    sys.exit(main())
