"""Signed tree heads: what is signed, with what, and the file in which a witness keeps one. Pure.

A head says: at this instant the log had ``size`` entries whose tree has this ``root``. It is signed with Ed25519 over
the canonical JSON of those facts, so that anybody with the public key can check it without Govern.
"""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from email import message_from_bytes, policy
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from govern.kernel.canonical import canonical_bytes, instant_text, sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.rules.merkle import HASH_BYTES

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

FORMAT = "govern-head/1"
KEY_BYTES = 32
SIGNATURE_BYTES = 64


@dataclass(frozen=True, slots=True)
class Head:
    """A signed tree head. ``root`` 32 bytes, ``signed_at`` aware, ``key_id`` the hex SHA-256 of ``public_key``."""

    size: int
    root: bytes
    signed_at: datetime
    key_id: str
    public_key: bytes
    signature: bytes


def fingerprint(public_key: bytes) -> str:
    """Name of a key: lower-case hex SHA-256 of its 32 raw bytes."""
    return sha256_hex(public_key)


def public_bytes(key: "Ed25519PrivateKey") -> bytes:
    return key.public_key().public_bytes_raw()


def signed_bytes(size: int, root: bytes, signed_at: datetime, key_id: str) -> bytes:
    return canonical_bytes(
        {"format": FORMAT, "size": size, "root": root.hex(), "signed_at": signed_at, "key_id": key_id}
    )


def sign_head(key: "Ed25519PrivateKey", size: int, root: bytes, signed_at: datetime) -> Head:
    """The head of a tree of ``size`` leaves with this ``root``."""
    public = public_bytes(key)
    key_id = fingerprint(public)
    return Head(size, root, signed_at, key_id, public, key.sign(signed_bytes(size, root, signed_at, key_id)))


def signs(public_key: bytes, signature: bytes, data: bytes) -> bool:
    """Whether this Ed25519 key made the signature over ``data``."""
    from cryptography.exceptions import InvalidSignature  # noqa: PLC0415 - 5 MB only who verifies needs
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey  # noqa: PLC0415

    try:
        Ed25519PublicKey.from_public_bytes(public_key).verify(signature, data)
    except (InvalidSignature, ValueError):
        return False
    return True


def is_signed(head: Head) -> bool:
    """Whether the signature is that of the head's own public key, and the key has the name it is given."""
    data = signed_bytes(head.size, head.root, head.signed_at, head.key_id)
    return fingerprint(head.public_key) == head.key_id and signs(head.public_key, head.signature, data)


def head_document(head: Head) -> dict[str, Any]:
    return {
        "format": FORMAT,
        "size": head.size,
        "root": head.root.hex(),
        "signed_at": instant_text(head.signed_at),
        "key_id": head.key_id,
        "public_key": head.public_key.hex(),
        "signature": head.signature.hex(),
    }


def head_text(head: Head) -> str:
    return json.dumps(head_document(head), indent=2, sort_keys=True) + "\n"


def parse_head(text: str | bytes) -> Head:
    """A head out of a witness file; InputError saying what is wrong. A wrong signature counts as wrong."""
    try:
        given = json.loads(text)
    except ValueError:
        raise InputError(
            "The witness is not JSON. Use a file written by govern check or the audit page. Give a mail to verify."
        ) from None
    if not isinstance(given, Mapping) or given.get("format") != FORMAT:
        raise InputError(f"The witness is not a signed head: its format must be {FORMAT}.")
    head = Head(
        size=_size(given),
        root=_hex(given, "root", HASH_BYTES),
        signed_at=_instant(given),
        key_id=str(given.get("key_id", "")),
        public_key=_hex(given, "public_key", KEY_BYTES),
        signature=_hex(given, "signature", SIGNATURE_BYTES),
    )
    if not is_signed(head):
        raise InputError("The witness does not carry a valid signature: the file was changed after it was signed.")
    return head


def _size(given: Mapping[str, Any]) -> int:
    size = given.get("size")
    if isinstance(size, bool) or not isinstance(size, int) or size < 0:
        raise InputError("The witness has no size: a whole number from 0 is needed.")
    return size


def _hex(given: Mapping[str, Any], name: str, length: int) -> bytes:
    try:
        found = bytes.fromhex(given[name])
    except (KeyError, TypeError, ValueError):
        found = b""
    if len(found) != length:
        raise InputError(f"The witness has no usable {name}: {length * 2} hexadecimal digits are needed.")
    return found


def _instant(given: Mapping[str, Any]) -> datetime:
    try:
        found = datetime.fromisoformat(given["signed_at"])
    except (KeyError, TypeError, ValueError):
        found = None
    if found is None or found.tzinfo is None:
        raise InputError(
            "The witness has no usable signed_at: an instant such as 2026-11-20T09:00:00.000000Z is needed."
        )
    return found.astimezone(UTC)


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
