"""Backups in the age format (https://age-encryption.org/v1), which the program ``age`` opens as well.

The *recovery key* is age's identity, AGE-SECRET-KEY-1...; its *public half* is age's recipient, age1....
"""

import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO, Any

import pyrage

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

_HEADER = b"age-encryption.org/v1\n"
_KEY = re.compile(r"AGE-SECRET-KEY-1[0-9A-Z]{58}")


def make_recovery_key() -> str:
    return str(pyrage.x25519.Identity.generate())


def public_half(recovery_key: str) -> str:
    """Return what encrypts to this key, and opens nothing. InputError if the text holds no recovery key."""
    return str(_read_key(recovery_key).to_public())


def _read_key(text: str) -> Any:
    """Find the key in a key file, or in what was typed from paper: case, spaces and line breaks do not matter."""
    found = _KEY.search("".join(text.split()).upper())
    if found is None:
        raise InputError(
            _("This is not a recovery key. A recovery key starts with AGE-SECRET-KEY-1 and has 74 characters.")
        )
    try:
        return pyrage.x25519.Identity.from_str(found.group())
    except pyrage.IdentityError:
        raise InputError(_("The recovery key contains a typing error. Compare it with the original.")) from None


def is_encrypted(path: Path) -> bool:
    with path.open("rb") as file:
        return file.read(len(_HEADER)) == _HEADER


def encrypt_backup(source: Path, target: Path, public_key: str) -> None:
    """Write ``source`` to ``target``, piece by piece, so that only the recovery key of this public half opens it."""
    recipient = pyrage.x25519.Recipient.from_str(public_key)
    with source.open("rb") as plain, _whole_or_nothing(target) as out:
        pyrage.encrypt_io(plain, out, [recipient])


def decrypt_backup(source: Path, target: Path, recovery_key: str) -> None:
    """Write the backup inside ``source`` to ``target``, piece by piece and for its owner alone.

    InputError for a wrong key or a damaged file, OSError for a full disk. No ``target`` is left then.
    """
    identity = _read_key(recovery_key)
    with source.open("rb") as encrypted, _whole_or_nothing(target) as out:
        try:
            pyrage.decrypt_io(encrypted, out, [identity])
        except (pyrage.DecryptError, OSError) as error:
            if "No matching keys" in str(error):
                raise InputError(
                    _(
                        "This is the wrong recovery key for this backup. Use the key that was valid when the "
                        "backup was created."
                    )
                ) from None
            raise InputError(_("This backup is damaged or incomplete. Use another copy of it.")) from None


class _Writer:
    """A file that raises its first failed write at the end: the library renames such errors, and drops the last."""

    def __init__(self, file: IO[bytes]) -> None:
        self.file = file
        self.error: OSError | None = None

    def write(self, data: bytes) -> int:
        try:
            return self.file.write(data)
        except OSError as error:
            self.error = error
            raise

    def flush(self) -> None:
        """Do nothing: the file is flushed at its end."""

    def finish(self) -> None:
        if self.error:
            raise self.error
        self.file.flush()
        os.fsync(self.file.fileno())


@contextmanager
def _whole_or_nothing(target: Path) -> Iterator[_Writer]:
    handle = os.open(target, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    try:
        with os.fdopen(handle, "wb") as file:
            writer = _Writer(file)
            try:
                yield writer
            finally:
                writer.finish()
    except BaseException:
        target.unlink()
        raise
