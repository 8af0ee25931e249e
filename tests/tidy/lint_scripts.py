"""Lints Python, JavaScript and shell files, and type-checks those that are not tests.

The files in exempt_scripts.txt predate these checks. The linters' pinned versions are installed into build/lint.
"""

import json
import shutil
import subprocess
import sys
from pathlib import Path

from checkout import HERE, ROOT, SetupError

TOOLS = ROOT / "build/lint"
SUFFIXES = {".py": "python", ".js": "javascript", ".mjs": "javascript", ".cjs": "javascript", ".sh": "shell", ".bash": "shell"}
INTERPRETERS = {b"python": "python", b"node": "javascript", b"sh": "shell"}


def language_of(name: str) -> str | None:
    path = ROOT / name
    if path.suffix in SUFFIXES:
        return SUFFIXES[path.suffix]
    with path.open("rb") as file:
        first_line = file.readline(200)
    if not first_line.startswith(b"#!"):
        return None
    return next((language for word, language in INTERPRETERS.items() if word in first_line), None)


def install(manifest: str, commands: list[list[str]]) -> None:
    """Runs the commands unless they already ran for this version of the manifest."""
    wanted, stamp = (HERE / manifest).read_text(), TOOLS / f"{manifest}.installed"
    if stamp.is_file() and stamp.read_text() == wanted:
        return
    TOOLS.mkdir(parents=True, exist_ok=True)
    shutil.copy(HERE / manifest, TOOLS)
    for command in commands:
        if subprocess.run(command, cwd=TOOLS, check=False).returncode != 0:
            raise SetupError(f"could not install the linters in tests/tidy/{manifest}: `{' '.join(command)}` failed")
    stamp.write_text(wanted)


def run(tool: str, command: list[str], names: list[str]) -> bool:
    passed = not names or subprocess.run(command, cwd=ROOT, check=False).returncode == 0
    print(f"{tool}: checked {len(names)} files, {'no findings' if passed else 'FAILED'}", flush=True)
    return passed


def is_source(name: str) -> bool:
    is_test = name.startswith(("tests/", "docs/examples/testing/"))
    return not is_test or name.startswith("tests/tidy/") and not name.endswith("_test.py")


def lint_python(names: list[str]) -> bool:
    tools = TOOLS / "venv/bin"
    pip = [str(tools / "pip"), "install", "--quiet", "--disable-pip-version-check", "-r", "requirements.txt"]
    install("requirements.txt", [[sys.executable, "-m", "venv", "venv"], pip])
    passed = run("ruff", [str(tools / "ruff"), "check", "--no-cache", "--config", str(HERE / "ruff.toml"), *names], names)
    sources = [name for name in names if is_source(name)]
    mypy = [str(tools / "mypy"), "--strict", "--follow-imports=silent", "--allow-untyped-calls", "--scripts-are-modules"]
    return run("mypy", [*mypy, f"--cache-dir={TOOLS / 'mypy'}", *sources], sources) and passed


def check_types(names: list[str], types: list[str]) -> bool:
    """Runs tsc. It also reports on the exempt modules that a file imports, so only findings in `names` count."""
    options = {"allowJs": True, "checkJs": True, "noEmit": True, "strict": True, "target": "es2022", "module": "es2022"}
    options |= {"moduleResolution": "bundler", "skipLibCheck": True, "types": types}
    config = TOOLS / "tsconfig.json"
    config.write_text(json.dumps({"compilerOptions": options, "files": [str(ROOT / name) for name in names]}))
    command = [str(TOOLS / "node_modules/.bin/tsc"), "--pretty", "false", "--project", str(config)]
    report = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    errors = [line for line in report.stdout.splitlines() if "error TS" in line]
    findings = [line for line in errors if line.partition("(")[0] not in exempt_scripts()]
    if report.returncode != 0 and not errors:
        raise SetupError(f"tsc failed: {report.stdout}{report.stderr}")
    print(*findings, f"tsc: checked {len(names)} files, {'FAILED' if findings else 'no findings'}", sep="\n", flush=True)
    return not findings


def lint_javascript(names: list[str]) -> bool:
    if not names:
        return run("eslint", [], names)
    if shutil.which("npm") is None:
        raise SetupError("npm is not installed: tests/run --ci installs it")
    install("package.json", [["npm", "install", "--silent", "--no-audit", "--no-fund", "--no-package-lock"]])
    # The configuration imports packages, so it has to lie beside node_modules.
    config = shutil.copy(HERE / "eslint.config.mjs", TOOLS)
    passed = run("eslint", [str(TOOLS / "node_modules/.bin/eslint"), "--config", str(config), *names], names)
    sources = [name for name in names if is_source(name) and not name.startswith("tests/")]
    for_node = [name for name in sources if name.endswith(".cjs")]
    for_browsers = [name for name in sources if name not in for_node]
    groups = [(for_node, ["node"]), (for_browsers, [])]
    verdicts = [check_types(group, types) for group, types in groups if group]
    return all(verdicts) and passed


def exempt_scripts() -> set[str]:
    return set(Path(HERE / "exempt_scripts.txt").read_text().splitlines())


def lint_scripts(names: list[str]) -> bool:
    by_language: dict[str | None, list[str]] = {"python": [], "javascript": [], "shell": [], None: []}
    for name in sorted(set(names) - exempt_scripts()):
        by_language[language_of(name)].append(name)
    shell = by_language["shell"]
    verdicts = [
        lint_python(by_language["python"]),
        lint_javascript(by_language["javascript"]),
        run("shellcheck", ["shellcheck", "--external-sources", "--source-path=SCRIPTDIR", *shell], shell),
    ]
    return all(verdicts)
