"""Secrets of people: passwords, tokens, one-time codes. Nothing here touches the database."""

import base64
import hashlib
import hmac
import io
import secrets
from datetime import datetime
from functools import cache

import pyotp
from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError
lazy import segno

TOTP_SECONDS = 30
# A code is taken one step early or late: clocks of phones drift.
DRIFT = (0, -1, 1)
TOKEN_BYTES = 32
CODE_BYTES = 10
CODE_GROUP = 4
_hasher = PasswordHasher()  # argon2id; the package's defaults follow RFC 9106's low-memory profile


def hash_password(password: str) -> str:
    """Return the argon2id hash to store. It is slow on purpose (some 50 ms), so never hold the write lock."""
    return _hasher.hash(password)


@cache
def _decoy() -> str:
    return _hasher.hash(secrets.token_hex(TOKEN_BYTES))


def password_fits(stored: str | None, password: str) -> bool:
    """Tell whether ``password`` gives the ``stored`` hash. Without one it takes just as long."""
    decoy = _decoy()
    try:
        return _hasher.verify(stored or decoy, password) and stored is not None
    except VerificationError, InvalidHashError:
        return False


def needs_rehash(stored: str) -> bool:
    """True when the hash was made with weaker settings than today's."""
    return _hasher.check_needs_rehash(stored)


def new_token() -> str:
    """Return a random token of 256 bits for a cookie or a link."""
    return secrets.token_urlsafe(TOKEN_BYTES)


def token_hash(token: str) -> str:
    """Return the hash under which a token or recovery code is stored. They are random, so a plain hash is enough."""
    return hashlib.sha256(token.encode()).hexdigest()


def new_totp_secret() -> str:
    return pyotp.random_base32()


def totp_step(secret: str, code: str, now: datetime) -> int | None:
    """Return the 30-second step to which ``code`` belongs; None if it is no code of ``secret`` around ``now``.

    The caller stores the step and refuses it and all earlier ones: a code is good once.
    """
    present = int(now.timestamp()) // TOTP_SECONDS
    totp = pyotp.TOTP(secret)
    for drift in DRIFT:
        if hmac.compare_digest(totp.generate_otp(present + drift).encode(), code.encode()):
            return present + drift
    return None


def totp_address(secret: str, *, email: str, issuer: str) -> str:
    """Return the ``otpauth://`` address that an authenticator reads."""
    return pyotp.TOTP(secret).provisioning_uri(name=email, issuer_name=issuer)


def qr_svg(text: str) -> bytes:
    """Draw ``text`` as a QR code, in an SVG file without styles, which the content security policy would block."""
    out = io.BytesIO()
    segno.make(text, error="m").save(out, kind="svg", scale=5, border=4, light="#fff", svgclass=None, lineclass=None)
    return out.getvalue()


def new_recovery_code() -> str:
    """Return a code for a lost authenticator, such as ``abcd-efgh-ijkl-mnop`` (80 random bits)."""
    text = base64.b32encode(secrets.token_bytes(CODE_BYTES)).decode().lower()
    return "-".join(text[start : start + CODE_GROUP] for start in range(0, len(text), CODE_GROUP))


def plain_code(typed: str) -> str:
    """Return a typed code without blanks, dashes and capitals."""
    return "".join(typed.split()).replace("-", "").lower()


def seal_of(password_hash: str | None, totp_secret: str | None) -> str:
    """Changes whenever a person's password or authenticator changes; ties a half-finished sign-in to both."""
    return token_hash(f"{password_hash}\n{totp_secret}")[:16]
