"""What a browser says to a display: the client's half of the protocol RFB.

used by: relay.py
ideas:   a message is passed on whole or not at all. Who only looks has no hands: keys, clicks, pasted text and a new
         size are dropped, everything else the display needs to show itself.
from:    RFC 6143 section 7.5; TigerVNC's and noVNC's extensions
"""

from __future__ import annotations

from collections.abc import Iterator

GREETING = 14  # the version, no password, and whether others may look too

KEY, POINTER, PASTED, XVP, SIZE, EXTENDED_KEY = 4, 5, 6, 250, 251, 255
HANDS = {KEY, POINTER, PASTED, XVP, SIZE, EXTENDED_KEY}
PERSON = {KEY, POINTER, EXTENDED_KEY}
FIXED = {0: 20, 3: 10, KEY: 8, 150: 10, XVP: 4, EXTENDED_KEY: 12}

LONGEST_PASTE = 1 << 20
WIDEST = 4096  # pixels


class NotRfb(Exception):
    pass


def length_of(said: bytes | bytearray) -> int:
    """Of the message that begins here; 0 = that can't be told yet."""
    kind = said[0]
    if kind == POINTER:
        # A mouse's side buttons are one byte more, which the highest bit of the others announces.
        return (7 if said[1] & 0x80 else 6) if len(said) >= 2 else 0
    if kind in FIXED:
        return FIXED[kind]
    if kind == 2:
        return 4 + 4 * int.from_bytes(said[2:4]) if len(said) >= 4 else 0
    if kind == PASTED:
        length = abs(int.from_bytes(said[4:8], signed=True)) if len(said) >= 8 else 0
        if length > LONGEST_PASTE:
            raise NotRfb("more than 1 MB was pasted")
        return 8 + length if len(said) >= 8 else 0
    if kind == 248:
        return 9 + said[8] if len(said) >= 9 else 0
    if kind == SIZE:
        return 8 + 16 * said[6] if len(said) >= 8 else 0
    raise NotRfb(f"no RFB message begins with {kind}")


def is_too_large(message: bytes) -> bool:
    return (
        message[0] == SIZE
        and max(int.from_bytes(message[2:4]), int.from_bytes(message[4:6])) > WIDEST
    )


class ClientMessages:
    """Cuts what arrives into messages."""

    def __init__(self) -> None:
        self._rest = bytearray()
        self._greeting = GREETING  # what is left of it: the display answers in between, so it comes in pieces

    def feed(self, said: bytes) -> Iterator[bytes]:
        """Each message that is whole now."""
        self._rest += said
        while self._rest:
            length = min(self._greeting, len(self._rest)) or length_of(self._rest)
            if length == 0 or len(self._rest) < length:
                return
            self._greeting = max(0, self._greeting - length)
            yield bytes(self._rest[:length])
            del self._rest[:length]
