"""Runs gofmt on Go files, and go vet on the Go Raft bridge."""

import shutil
import subprocess

from checkout import ROOT
from lint_scripts import run

BRIDGE = "core/tools/own_raft/go_raft"


def lint_go(names: list[str]) -> bool:
    files = [name for name in names if name.startswith(BRIDGE) and name.endswith(".go")]
    if not files:
        return True
    if shutil.which("go") is None or shutil.which("gofmt") is None:
        print("gofmt, go vet: not run, because Go is not installed", flush=True)
        return True
    report = subprocess.run(["gofmt", "-d", *files], cwd=ROOT, capture_output=True, text=True, check=False)
    findings = report.stdout + report.stderr
    print(f"{findings}gofmt: checked {len(files)} files, {'FAILED' if findings else 'no findings'}", flush=True)
    vet = ["go", "-C", BRIDGE, "vet"]
    verdicts = [
        run("go vet", [*vet, "./..."], files),
        run("go vet for WebAssembly", ["env", "GOOS=wasip1", "GOARCH=wasm", *vet, "./guest/..."], files),
    ]
    return all(verdicts) and not findings
