"""Sealed boxes: anybody can seal to a public key, only the private key opens. Keys may come from a passphrase.

X25519, HKDF-SHA256 and ChaCha20-Poly1305 of the ``cryptography`` package, loaded where they are used: several MB that
a process without secret ballots does not need. A box is the sender's one-time public key (32 bytes) and the ciphertext
with its tag (16 bytes more than the content). Every box has a key of its own, so the nonce is constant.
"""

from secrets import token_bytes

lazy from cryptography.exceptions import InvalidTag
lazy from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
lazy from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
lazy from cryptography.hazmat.primitives.hashes import SHA256
lazy from cryptography.hazmat.primitives.kdf.hkdf import HKDF
lazy from cryptography.hazmat.primitives.kdf.scrypt import Scrypt

KEY_BYTES = 32
SALT_BYTES = 16
NONCE = bytes(12)
SCRYPT = {"n": 2**15, "r": 8, "p": 2}
"""About 32 MB and a quarter of a second for each guess at a passphrase."""
INFO = b"govern sealed box 1"


class SealBrokenError(ValueError):
    """This key does not open this box, or the box was altered."""


def new_key() -> bytes:
    return token_bytes(KEY_BYTES)


def new_salt() -> bytes:
    """What makes the same passphrase give another key elsewhere."""
    return token_bytes(SALT_BYTES)


def key_from(passphrase: str, salt: bytes) -> bytes:
    """The private key that a passphrase stands for; slow on purpose."""
    kdf = Scrypt(salt=salt, length=KEY_BYTES, **SCRYPT)
    return kdf.derive(" ".join(passphrase.split()).encode())


def public_of(private: bytes) -> bytes:
    return X25519PrivateKey.from_private_bytes(private).public_key().public_bytes_raw()


def seal(public: bytes, content: bytes, bound: bytes) -> bytes:
    """A box around ``content`` for the holder of the private half of ``public``.

    ``bound``: what the box belongs to; opening asks for the same bytes, so that a box cannot be put somewhere else.
    """
    once = new_key()
    sender = public_of(once)
    return sender + _cipher(once, public, sender, public).encrypt(NONCE, content, bound)


def unseal(private: bytes, box: bytes, bound: bytes) -> bytes:
    """The content of a box; SealBrokenError for another key, other ``bound`` bytes, or an altered box."""
    sender = box[:KEY_BYTES]
    try:
        return _cipher(private, sender, sender, public_of(private)).decrypt(NONCE, box[KEY_BYTES:], bound)
    except (InvalidTag, ValueError) as broken:
        raise SealBrokenError("this key does not open this box") from broken


def _cipher(private: bytes, public: bytes, sender: bytes, receiver: bytes) -> ChaCha20Poly1305:
    shared = X25519PrivateKey.from_private_bytes(private).exchange(X25519PublicKey.from_public_bytes(public))
    key = HKDF(algorithm=SHA256(), length=KEY_BYTES, salt=sender + receiver, info=INFO).derive(shared)
    return ChaCha20Poly1305(key)
