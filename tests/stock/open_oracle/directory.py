"""A data directory as a value, so that a mishap is an edit of a dictionary and a copy costs a few small writes."""
from __future__ import annotations

import struct
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

DB = "member/snap/db"
MOST_BYTES = 1 << 20  # of data in a file. The rest of a 64 MB WAL segment is preallocated zeros.
METADATA, ENTRY, STATE, CRC = 1, 2, 3, 4  # walpb.Record.Type


@dataclass(frozen=True)
class File:
    data: bytes  # without the zeros at its end
    size: int


Directory = dict[str, File]


def read(folder: Path) -> Directory:
    out = {}
    for path in sorted(folder.rglob("*")):
        if path.is_file():
            with path.open("rb") as file:
                out[str(path.relative_to(folder))] = File(file.read(MOST_BYTES).rstrip(b"\0"), path.stat().st_size)
    return out


def write(directory: Directory, folder: Path) -> None:
    folder.mkdir(mode=0o700, parents=True)
    for name, content in directory.items():
        (folder / name).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        with (folder / name).open("wb") as file:
            file.write(content.data)
            file.truncate(content.size)


def named(directory: Directory, suffix: str) -> list[str]:
    return sorted(name for name in directory if name.endswith(suffix))


def _varint(data: bytes, at: int) -> tuple[int, int]:
    value = shift = 0
    while True:
        value |= (data[at] & 0x7F) << shift
        at, shift = at + 1, shift + 7
        if data[at - 1] < 0x80:
            return value, at


def _encoded(value: int) -> bytes:
    return bytes([value]) if value < 0x80 else bytes([value & 0x7F | 0x80]) + _encoded(value >> 7)


def _fields(message: bytes) -> tuple[dict[int, int], bytes]:
    """Returns the integer fields of a protobuf message, and its only field of bytes."""
    numbers, payload, at = {}, b"", 0
    while at < len(message):
        tag, at = _varint(message, at)
        value, at = _varint(message, at)
        if tag & 7 == 2:
            payload, at = message[at:at + value], at + value
        else:
            numbers[tag >> 3] = value
    return numbers, payload


def _records(segment: bytes) -> Iterator[tuple[int, bytes]]:
    at, segment = 0, segment + bytes(64)
    while word := struct.unpack_from("<Q", segment, at)[0]:
        size, padding = word & (1 << 56) - 1, word >> 56 & 7
        numbers, payload = _fields(segment[at + 8:at + 8 + size])
        yield numbers[1], payload
        at += 8 + size + padding


def _crc_of_byte(crc: int) -> int:
    for _ in range(8):
        crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc


CRC_TABLE = [_crc_of_byte(byte) for byte in range(256)]


def _crc32c(crc: int, data: bytes) -> int:
    crc ^= 0xFFFFFFFF
    for byte in data:
        crc = CRC_TABLE[(crc ^ byte) & 0xFF] ^ crc >> 8
    return crc ^ 0xFFFFFFFF


def _frame(kind: int, crc: int, payload: bytes) -> bytes:
    record = b"\x08" + _encoded(kind) + b"\x10" + _encoded(crc)
    if kind != CRC:
        record += b"\x1a" + _encoded(len(payload)) + payload
    padding = -len(record) % 8
    return struct.pack("<Q", len(record) | ((0x80 | padding) << 56 if padding else 0)) + record + bytes(padding)


def in_segments(directory: Directory, entries: int) -> Directory:
    """Splits the WAL as etcd's WAL.cut does, but after a number of entries: etcd cuts only after 64 MB."""
    (only,) = named(directory, ".wal")
    segments = [(0, bytearray())]
    latest: dict[int, bytes] = {}
    crc = 0
    for kind, payload in _records(directory[only].data):
        records = [(kind, payload)]
        index = _fields(payload)[0][3] if kind == ENTRY else 0
        if index % entries == 1 and index > segments[-1][0] + 1:
            segments.append((index, bytearray()))
            records = [(CRC, b""), (METADATA, latest[METADATA]), (STATE, latest[STATE]), *records]
        for one, data in records:
            crc = _crc32c(crc, data)
            segments[-1][1].extend(_frame(one, crc, data))
        latest[kind] = payload
    out = {name: file for name, file in directory.items() if name != only}
    for number, (first, content) in enumerate(segments):
        size = directory[only].size if number == len(segments) - 1 else len(content)
        out[f"member/wal/{number:016x}-{first:016x}.wal"] = File(bytes(content).rstrip(b"\0"), size)
    return out
