"""Removes unused items from ICU's data library. Qt links all 33 MB of it, which would be a fifth of the download.

The library holds one package: a header, a count, the offsets of each item's name and data, the names, and the items.
"""

import re
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

ALIGNMENT = 16
# Word breaking, transliteration, spelled numbers, units and character names; then every locale but English.
UNUSED = re.compile(rb"(brkitr|translit|rbnf|unit)/.*|unames\.icu|(\w+/)?(?!en\.|en_US\.)[a-z]{2,3}(_[A-Z_0-9]\w*)?\.res")
# Larger converters are for East Asian encodings, and Qt's text is always UTF-8 here.
CONVERTER_LIMIT = 20_000


def read_package(package: bytes) -> tuple[bytes, dict[bytes, bytes]]:
    """Returns the header, and the items by their names."""
    if package[2:4] != b"\xda\x27" or package[12:16] != b"CmnD":
        sys.exit("make_bundle: ICU's data library does not start with a package")
    (header_size,) = struct.unpack_from("<H", package)
    body = package[header_size:]
    (count,) = struct.unpack_from("<I", body)
    offsets = list(struct.iter_unpack("<II", body[4 : 4 + 8 * count]))
    ends = [data for _, data in offsets[1:]] + [len(body)]
    items = {body[name : body.index(0, name)]: body[data:end] for (name, data), end in zip(offsets, ends, strict=True)}
    return package[:header_size], items


def write_package(header: bytes, items: dict[bytes, bytes]) -> bytes:
    """The items keep the padding that they were read with."""
    name_at = 4 + 8 * len(items)
    names = b"".join(name + b"\0" for name in items)
    names += bytes(-(name_at + len(names)) % ALIGNMENT)
    data_at = name_at + len(names)
    table = [struct.pack("<I", len(items))]
    for name, data in items.items():
        table.append(struct.pack("<II", name_at, data_at))
        name_at += len(name) + 1
        data_at += len(data)
    return b"".join([header, *table, names, *items.values()])


def is_used(name: bytes, data: bytes) -> bool:
    return not UNUSED.fullmatch(name.partition(b"/")[2]) and not (name.endswith(b".cnv") and len(data) > CONVERTER_LIMIT)


def shrink_icu_data(library: Path) -> None:
    symbol = f"icudt{library.name.rpartition('.')[2]}_dat"
    with tempfile.TemporaryDirectory() as folder:
        package = Path(folder, "package")
        subprocess.run(["objcopy", "--output-target=binary", "--only-section=.rodata", library, package], check=True)
        header, items = read_package(package.read_bytes())
        package.write_bytes(write_package(header, {name: data for name, data in items.items() if is_used(name, data)}))
        Path(folder, "data.s").write_text(
            f'.section .rodata\n.balign {ALIGNMENT}\n.globl {symbol}\n.type {symbol}, %object\n{symbol}: .incbin "package"\n'
            f".size {symbol}, .-{symbol}\n"
        )
        link = ["g++", "-shared", "-nostdlib", f"-Wl,-z,noexecstack,-soname,{library.name}", "data.s", "-o", str(library)]
        subprocess.run(link, cwd=folder, check=True)
