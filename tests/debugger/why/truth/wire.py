"""Protocol Buffers without a schema, for the malformed requests that no client library sends."""

from collections.abc import Iterator
from itertools import islice
from typing import Any


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number % 128 + 128]) + varint(number // 128)


def encoded(fields: dict[int, Any]) -> bytes:
    """A value is a number, a text or another message."""
    out = b""
    for tag, value in fields.items():
        if isinstance(value, int):
            out += varint(8 * tag) + varint(value)
        else:
            body = value.encode() if isinstance(value, str) else encoded(value)
            out += varint(8 * tag + 2) + varint(len(body)) + body
    return out


def read_varint(rest: Iterator[int]) -> int:
    byte = next(rest, 0)
    return byte if byte < 128 else byte - 128 + 128 * read_varint(rest)


def decoded(message: bytes) -> dict[int, int | bytes]:
    out: dict[int, int | bytes] = {}
    rest = iter(message)
    while head := read_varint(rest):
        number = read_varint(rest)
        out[head // 8] = bytes(islice(rest, number)) if head % 8 else number
    return out
