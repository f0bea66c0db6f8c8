"""A head in the formats of c2sp.org, which other programs read: signed-note, tlog-checkpoint, -cosignature, -proof."""

import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from email import message_from_bytes, policy
from hashlib import sha256

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.rules.heads import signs

LOG, WITNESS = b"\x01", b"\x04"
"""The types of key: Ed25519 over a note, and Ed25519 over a note and a time."""
LONGEST_MAIL = 2_000_000
_ORIGIN = "govern/[0-9a-f]{32}"
# Without spaces and marks of quoting: mail programs break lines where they like, and some replace the dash.
_IN_MAIL = re.compile(rf"({_ORIGIN})([0-9]{{1,18}})([A-Za-z0-9+/]{{43}}=).{{0,8}}?\1([A-Za-z0-9+/]{{91}}=)")
_KEY_IN_MAIL = re.compile(rf"{_ORIGIN}\+[0-9a-f]{{8}}\+([A-Za-z0-9+/]{{44}})")


def encode(data: bytes) -> str:
    return b64encode(data).decode()


def origin_of(first_leaf: bytes) -> str:
    """Name a log after its first entry, which is salted: no change of address, name or key renames it."""
    return f"govern/{first_leaf[:16].hex()}"


@dataclass(frozen=True, slots=True)
class Key:
    """A verifier key; ``str`` gives its text form."""

    name: str
    kind: bytes
    public: bytes

    @property
    def id(self) -> bytes:
        return sha256(f"{self.name}\n".encode() + self.kind + self.public).digest()[:4]

    def __str__(self) -> str:
        return f"{self.name}+{self.id.hex()}+{encode(self.kind + self.public)}"


def parse_witness_key(text: str) -> Key:
    if parts := re.fullmatch(r"([^\s+\x00-\x1f]+)\+[0-9a-f]{8}\+([A-Za-z0-9+/]{44})", text):
        key = Key(parts[1], WITNESS, b64decode(parts[2])[1:])
        if str(key) == text:
            return key
    raise InputError(
        _("This is not the key of a witness. Copy its whole Ed25519 key: name+8 characters+44 characters.")
    )


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """The log ``origin`` had ``size`` entries with this ``root``; ``keys``: those that a mail names beside it."""

    origin: str
    size: int
    root: bytes
    signature: bytes = b""
    keys: frozenset[bytes] = frozenset()

    @property
    def body(self) -> str:
        return f"{self.origin}\n{self.size}\n{encode(self.root)}\n"

    def note(self, key: Key) -> str:
        return f"{self.body}\n— {key.name} {encode(key.id + self.signature)}\n"

    def signer(self, known: Iterable[bytes]) -> bytes:
        """Return which of its own and the ``known`` keys signed it; InputError for none."""
        for key in {*self.keys, *known}:
            if signs(key, self.signature, self.body.encode()):
                return key
        raise InputError(_("The signature of this checkpoint is not valid. Use the whole mail, unchanged."))


def read_checkpoint(data: bytes) -> Checkpoint:
    """Find the one checkpoint in a text, or in a mail that is pasted, quoted or saved; its signature is not checked."""
    if len(data) > LONGEST_MAIL:
        raise InputError(_("This is too long for a mail with a result. Use only its text."))
    mail = message_from_bytes(data, policy=policy.compat32)
    parts = [part.get_payload(decode=True) for part in mail.walk()] if "MIME-Version" in mail else [data]
    # Outlook saves text as UTF-16.
    texts = (part.replace(b"\x00", b"").decode(errors="replace") for part in parts if isinstance(part, bytes))
    text = re.sub(r"<[a-z/][^<>]{0,200}>|[\s>\u200b]", "", "".join(texts))
    found = set(_IN_MAIL.findall(text))
    if not found:
        raise InputError(_("The lines to check are missing or cut off. Use the whole mail with the result of a vote."))
    if len(found) > 1:
        raise InputError(_("There are several checkpoints in this text. Check one mail at a time."))
    origin, size, root, signature = found.pop()
    keys = frozenset(b64decode(key)[1:] for key in _KEY_IN_MAIL.findall(text)[:10])
    return Checkpoint(origin, int(size), b64decode(root), b64decode(signature)[4:], keys)


def find_cosignature(note: str, key: Key) -> tuple[str, datetime] | None:
    """Return the line with which this witness has validly signed the note, and when it did."""
    body, _empty, lines = note.partition("\n\n")
    for line in lines.splitlines():
        if line.startswith(f"— {key.name} "):
            with suppress(ValueError, OverflowError, OSError):
                given = b64decode(line.rpartition(" ")[2], validate=True)
                seconds = int.from_bytes(given[4:12])
                signed = f"cosignature/v1\ntime {seconds}\n{body}\n".encode()
                if given[:4] == key.id and signs(key.public, given[12:], signed):
                    return f"{line}\n", datetime.fromtimestamp(seconds, UTC)
    return None


def with_path(first: str, path: Sequence[bytes], note: str) -> str:
    """Write a request to a witness or a proof: its first lines, a path through the tree, and the signed checkpoint."""
    return "\n".join([first, *map(encode, path), "", note])


def proof_text(position: int, path: Sequence[bytes], note: str) -> str:
    return with_path(f"c2sp.org/tlog-proof@v1\nindex {position}", path, note)


def parse_proof(text: str) -> tuple[int, list[bytes], str]:
    """Return the arguments of ``proof_text``; ValueError for another text."""
    proof, note = text.split("\n\n", 1)
    index, *path = proof.removeprefix("c2sp.org/tlog-proof@v1\nindex ").split("\n")
    return int(index), [b64decode(step, validate=True) for step in path], note
