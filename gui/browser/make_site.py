#!/usr/bin/env python3
"""Makes a site of the module: files for a web server, and one page that holds all of them.

used by: labs/page    from: gui/browser/page, gui/browser/site (texts with live figures)
"""

import argparse
import json
import re
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE / "site"))

from figures import with_inline_figures  # noqa: E402
from pages import all_pages, with_ways  # noqa: E402

ROOT = HERE.parents[1]
# What the page's files are called in the one page, where they are elements.
MODULE, WORKER, TEXTS = "core-code", "core-worker", "core-texts"
# What a text page needs of the app's scripts to show figures.
FIGURE_SCRIPTS = ("client", "painter", "dom", "kept", "board", "view_controls", "address", "figure_parts", "figure")
CODEMIRROR = Path("/usr/share/javascript/codemirror")
# Stands before all that is large, and looks for what stands behind it.
WHOLE = """<script>
addEventListener('load', () => {
  if (typeof Page !== 'undefined') return;
  document.getElementById('trouble').textContent = 'This file is cut off, so the simulator cannot start. Download it again.';
});
</script>
"""
# In a frame of a text page (site/text.js), the page hands over its core and does not start.
LENDER = """<script>
if (parent !== window && location.hash === '#lend-core') {
  const [packed, worker] = ['core-code', 'core-worker'].map((id) => document.getElementById(id).textContent);
  parent.postMessage({ packed, worker }, '*');
  stop();
}
</script>
"""


def texts() -> dict[str, str]:
    """Labs and questions, as the core finds them: by path."""
    kinds = ["labs/*/*.crank", "labs/museum/reports/*.crank", "labs/*/*.md", "labs/*/hand-out/*.*"]
    kinds += ["labs/*/key/edition-*/*.*"]  # to grade the records that were made in them
    kinds += ["labs/*/hand-out/python/*", "labs/*/hand-out/javascript/*"]
    kinds += ["docs/reference/node-protocol.md"]  # shown beside the editor
    kinds += ["docs/figures/bugs/*.figure", "docs/bugs/*.md"]  # the bugs' stories
    found = sorted(path for kind in kinds for path in ROOT.glob(kind) if path.is_file())
    found = [path for path in found if not (path.parent.name == "museum" and path.stem.endswith("-fixed"))]
    return {str(path.relative_to(ROOT)): path.read_text("utf-8") for path in found}


def python_files(pyodide: Path) -> dict[str, bytes]:
    """Pyodide's modules are renamed, because many servers do not know the type of .mjs files."""
    names = ["pyodide.mjs", "pyodide.asm.mjs", "pyodide.asm.wasm", "pyodide-lock.json", "python_stdlib.zip"]
    found = [*(pyodide / name for name in names), HERE / "worker/python_host.py", HERE / "worker/pyodide-licence.txt"]
    return {f"pyodide/{path.name.replace('.mjs', '.js')}": path.read_bytes() for path in found}


def minified(script: bytes) -> bytes:
    """Top-level names stay, so the scripts still find each other."""
    return subprocess.run(["esbuild", "--minify", "--target=es2022"], input=script, stdout=subprocess.PIPE, check=True).stdout


def editor_library(*modes: str) -> bytes:
    names = ["lib/codemirror", "addon/mode/simple", *(f"mode/{mode}/{mode}" for mode in modes)]
    return minified(b"\n".join((CODEMIRROR / f"{name}.js").read_bytes() for name in names))


def zip_library(fflate: Path) -> bytes:
    """Only the two functions that zip.js calls, as the global `fflate`."""
    entry = b"export { unzipSync, zipSync } from './esm/browser.js';"
    command = ["esbuild", "--bundle", "--global-name=fflate"]
    return subprocess.run(command, input=entry, cwd=fflate, stdout=subprocess.PIPE, check=True).stdout


def packed(data: bytes) -> bytes:
    """libdeflate writes gzip that is 4 % smaller than zlib's."""
    return subprocess.run(["libdeflate-gzip", "-12", "-c"], input=data, capture_output=True, check=True).stdout


def packed_texts(more: dict[str, str]) -> bytes:
    return packed(json.dumps(texts() | more, ensure_ascii=False).encode())


def in_letters(data: bytes) -> str:
    """Seven bytes in eight letters of seven bits; core.js reads them.

    HTML changes three letters. Each of those shares a character of two bytes with the next letter, and so costs nothing.
    """
    whole = data + bytes(-len(data) % 7)
    out = bytearray()
    for at in range(0, len(whole), 7):
        seven = int.from_bytes(whole[at : at + 7], "big")
        out += bytes(seven >> shift & 127 for shift in range(49, -1, -7))
    letters = out[: -(-len(data) * 8 // 7)].decode("latin-1")

    def escaped(found: re.Match[str]) -> str:
        first, second = found[1], found[2]
        return chr(128 * ("\0\r<".index(first) + 1) + ord(second)) if second else chr(512 + ord(first))

    return re.sub("([\0\r<])(.?)", escaped, letters, flags=re.DOTALL)


def hidden(name: str, words: str) -> str:
    """An element that a browser keeps and does not show."""
    return f'<script id="{name}" type="text/plain">{words}</script>\n'


def one_file(files: dict[str, bytes]) -> str:
    page = files["index.html"].decode()

    def style(found: re.Match[str]) -> str:
        return f"<style>\n{files[found[1]].decode()}</style>"

    def script(found: re.Match[str]) -> str:
        return f"<script>\n{files[found[1]].decode()}</script>"

    page = re.sub(r'<link rel="stylesheet" href="([^"]+)">', style, page)
    page = re.sub(r'<script src="([^"]+)"></script>', script, page)
    held = "".join([
        hidden(MODULE, in_letters(files["orrery.wasm.gz"])),
        hidden(TEXTS, in_letters(files["texts.json.gz"])),
        hidden(WORKER, files["core.js"].decode()),
    ])
    # Before the scripts that look for them.
    return page.replace("<script>", WHOLE + held + LENDER + "<script>", 1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("module", type=Path, help="orrery.wasm")
    parser.add_argument("site", type=Path, help="the folder to fill")
    parser.add_argument("licences", type=Path, nargs="+", help="of what is linked into the module")
    parser.add_argument("--pyodide", type=Path, help="the npm package; without it, the site runs no Python")
    parser.add_argument("--fflate", type=Path, required=True, help="the npm package")
    options = parser.parse_args()

    files = {path.name: path.read_bytes() for path in (HERE / "page").iterdir() if path.suffix != ".ts"}
    files["fflate.js"] = zip_library(options.fflate)
    files["index.html"] = with_inline_figures(files.pop("page.html").decode()).encode()
    files |= {name: minified(files[name]) for name in re.findall(r'<script src="([^"]+)">', files["index.html"].decode())}
    files["core.js"] = b"".join(path.read_bytes() for path in sorted(HERE.glob("worker/*.js"))) + files["core.js"]
    files["orrery.wasm.gz"] = packed(options.module.read_bytes())
    licences = "\n\n".join(path.read_text("utf-8") for path in [ROOT / "LICENSE", *options.licences])
    files["licences.txt"] = licences.encode()
    files["texts.json.gz"] = packed_texts({"licences.txt": licences})
    files["codemirror.css"] = (CODEMIRROR / "lib/codemirror.css").read_bytes()
    files["codemirror.js"] = editor_library("python", "javascript", "clike", "go", "rust")
    embedded = {"licences.txt": licences, "codemirror.js": editor_library("python", "javascript").decode()}
    files["orrery.html"] = one_file(files | {"texts.json.gz": packed_texts(embedded)}).encode()
    files["index.html"] = with_ways(files["index.html"]).replace(b"</head>", b'<script src="first_paint.js"></script>\n</head>', 1)
    files |= {path.name: path.read_bytes() for path in sorted((HERE / "site").iterdir()) if path.suffix in (".css", ".js")}
    files["figures.js"] = b"".join(files[f"{name}.js"] for name in FIGURE_SCRIPTS)
    files |= all_pages()
    if options.pyodide:
        files |= python_files(options.pyodide)

    for name, data in files.items():
        (options.site / name).parent.mkdir(parents=True, exist_ok=True)
        (options.site / name).write_bytes(data)
    print(f"{options.site}: {len(files)} files; orrery.html has {len(files['orrery.html']) / 1e6:.2f} MB")


if __name__ == "__main__":
    main()
