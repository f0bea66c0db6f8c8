"""Heads in the formats of C2SP, which witnesses read: checkpoints, verifier keys, cosignatures and proofs."""

import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from email import message_from_bytes, policy
from hashlib import sha256

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.rules.heads import is_valid_signature

LOG = b"\x01"
"""The type of a log's key: Ed25519 over a note."""

WITNESS = b"\x04"
"""The type of a witness's key: Ed25519 over a note and a time."""
LONGEST_MAIL = 2_000_000
_ORIGIN = "govern/[0-9a-f]{32}"
# Without spaces and marks of quoting: mail programs break lines where they like, and some replace the dash.
_IN_MAIL = re.compile(rf"({_ORIGIN})([0-9]{{1,18}})([A-Za-z0-9+/]{{43}}=).{{0,8}}?\1([A-Za-z0-9+/]{{91}}=)")
_KEY_IN_MAIL = re.compile(rf"{_ORIGIN}\+[0-9a-f]{{8}}\+([A-Za-z0-9+/]{{44}})")


def encode(data: bytes) -> str:
    return b64encode(data).decode()


def origin_of(first_leaf: bytes) -> str:
    """Name a log after its first entry, which is salted: no change of address or key renames it, only a gap."""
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
    """Read a witness's key from its text form, name+id+key; InputError for anything else."""
    match = re.fullmatch(r"([^\s+\x00-\x1f]+)\+[0-9a-f]{8}\+([A-Za-z0-9+/]{44})", text)
    if match:
        name, encoded = match.groups()
        content = b64decode(encoded)
        key = Key(name, kind=content[:1], public=content[1:])
        # Some witnesses publish their key with the type of a log. They sign with the type of a witness all the same.
        is_of_witness = key.kind in {WITNESS, LOG} and not re.fullmatch(_ORIGIN, name)
        # Writing it again checks that the id is that of this name and key.
        if is_of_witness and str(key) == text:
            return replace(key, kind=WITNESS)
    raise InputError(
        _(
            "This is not a witness key. Copy the whole Ed25519 key. "
            "It has 3 parts joined by plus signs: a name, 8 characters and 44 characters."
        )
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
            if is_valid_signature(key, self.signature, self.body.encode()):
                return key
        raise InputError(
            _("The signature on this checkpoint is not valid. Use the full text of the email, without changing it.")
        )


def read_checkpoint(data: bytes) -> Checkpoint:
    """Find the one checkpoint in a text, or in a mail that is pasted, quoted or saved. Its signature is not checked."""
    if len(data) > LONGEST_MAIL:
        raise InputError(
            _("This text is too long to be an email announcing a result. Use only the text of that email.")
        )
    # Tags, spaces and marks of quoting go: mail programs add them where they like.
    text = re.sub(r"<[a-z/][^<>]{0,200}>|[\s>\u200b]", "", _text_of_mail(data))
    # A set, because the plain and the HTML part of one mail hold the same checkpoint.
    matches = set(_IN_MAIL.findall(text))
    if not matches:
        raise InputError(
            _(
                "The lines needed for the check are missing or incomplete. "
                "Use the full text of the email that announced the result of the vote."
            )
        )
    if len(matches) > 1:
        raise InputError(_("There are several checkpoints in this text. Check one email at a time."))
    origin, size, root, signature = matches.pop()
    # A key begins with one byte for its type, and a signature with four for the id of its key.
    keys = frozenset(b64decode(key)[1:] for key in _KEY_IN_MAIL.findall(text)[:10])
    return Checkpoint(
        origin=origin, size=int(size), root=b64decode(root), signature=b64decode(signature)[4:], keys=keys
    )


def _text_of_mail(data: bytes) -> str:
    """Return the decoded parts of a saved mail as one text, or the data itself if it is no such mail."""
    mail = message_from_bytes(data, policy=policy.compat32)
    parts: list[object] = [data]
    if "MIME-Version" in mail:
        parts = [part.get_payload(decode=True) for part in mail.walk()]
    # Outlook saves text as UTF-16, in which every other byte of a checkpoint is zero.
    texts = [part.replace(b"\x00", b"").decode(errors="replace") for part in parts if isinstance(part, bytes)]
    return "".join(texts)


def find_cosignature(note: str, key: Key) -> tuple[str, datetime] | None:
    """Return the line with which this witness has validly signed the note, and when it did; None if there is none."""
    body, _empty_line, signature_lines = note.partition("\n\n")
    for line in signature_lines.splitlines():
        if not line.startswith(f"— {key.name} "):
            continue
        with suppress(ValueError, OverflowError, OSError):  # bad Base64, or a time that no calendar has
            # As c2sp.org/tlog-cosignature has it: 4 bytes of key id, 8 of time, then the signature.
            _name, _space, encoded = line.rpartition(" ")
            content = b64decode(encoded, validate=True)
            key_id = content[:4]
            seconds = int.from_bytes(content[4:12])
            signature = content[12:]
            message = f"cosignature/v1\ntime {seconds}\n{body}\n".encode()
            if key_id == key.id and is_valid_signature(key.public, signature, message):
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
