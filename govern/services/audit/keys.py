"""The installation's two secrets: the code of entries not yet sealed, and the key that signs heads.

Each comes from the environment or from a 0600 file in the instance folder, which is made when it is first needed. No
command and no server gets that far where the database knows another key (``queries.key_check``).
"""

import hmac
import os
from pathlib import Path

from flask import current_app
lazy from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from govern.config import SettingsError, private_file

AUDIT = "audit"
SIGNING = "signing"
VARIABLES = {AUDIT: "GOVERN_AUDIT_KEY", SIGNING: "GOVERN_SIGNING_KEY"}
SEED_BYTES = 32


def mac_key() -> bytes:
    return _secret(AUDIT)


def signing_key() -> Ed25519PrivateKey:
    """Return the Ed25519 key that signs heads; SettingsError when the configured one is malformed."""
    return Ed25519PrivateKey.from_private_bytes(_secret(SIGNING))


def key_file(name: str) -> Path:
    folder: Path = current_app.config["GOVERN"].instance
    return folder / f"{name}.key"


def has_key(name: str) -> bool:
    """Tell whether the key exists. Unlike reading it, this never creates one."""
    return bool(os.environ.get(VARIABLES[name])) or key_file(name).exists()


def key_digest(name: str) -> str:
    """Return the digest by which the database recognises a key. It reveals nothing of the key."""
    return hmac.digest(_secret(name), b"govern key", "sha256").hex()


def _secret(name: str) -> bytes:
    """Return a key, which is read once per application: from its variable, or from its file, made if missing."""
    cache_name = f"govern_{name}_key"
    secret: bytes | None = current_app.extensions.get(cache_name)
    if secret is None:
        text = os.environ.get(VARIABLES[name]) or private_file(key_file(name), os.urandom(SEED_BYTES).hex())
        secret = _seed(text) if name == SIGNING else text.encode()
        current_app.extensions[cache_name] = secret
    return secret


def _seed(given: str) -> bytes:
    try:
        seed = bytes.fromhex(given)
    except ValueError:
        seed = b""
    if len(seed) != SEED_BYTES:
        raise SettingsError(
            "GOVERN_SIGNING_KEY (or signing.key in the instance folder) must be 64 hexadecimal digits. "
            "Make one with: python3 -c 'import secrets; print(secrets.token_hex(32))'"
        )
    return seed
