"""What is known of a seal and of the signatures in a PDF, and who may set the seal. Pure."""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from datetime import date, datetime, timedelta
from importlib.util import find_spec

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

NOT_INSTALLED = _(
    "This feature needs an optional component. Run the following command on the server, then restart Govern: "
    "python3 run.py pades"
)
RETRY_AFTER = timedelta(minutes=15)
"""How long the worker waits after a seal could not be made."""
LARGEST_SEAL = 100_000


@dataclass(frozen=True, slots=True)
class Seal:
    """The cluster's PKCS#12 file and its password, with what its certificate says.

    ``stamp_address``: a time-stamp service (RFC 3161), "" for none.
    """

    pkcs12: bytes = field(repr=False)
    password: str = field(repr=False)
    stamp_address: str
    holder: str
    issuer: str
    valid_until: date


@dataclass(frozen=True, slots=True)
class Signature:
    """A signature that matches its file. The names are what its certificate says; nobody has vouched for them."""

    signer: str
    issuer: str
    stamped_at: datetime | None = None


def is_installed() -> bool:
    return find_spec("pyhanko") is not None


def check_installed() -> None:
    if not is_installed():
        raise RuleBrokenError(NOT_INSTALLED)


def may_set_seal(actor: Actor) -> bool:
    """The secretariat's administrator may set and remove the cluster's seal."""
    return actor.has(Role.ADMIN)


def check_stamp_address(address: str) -> None:
    """Refuse a malformed address of a time-stamp service.

    Plain HTTP is allowed and usual: the service gets only a hash, and signs its answer.
    """
    if address and not re.fullmatch(r"https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[!-~]*)?", address):
        raise InputError(_("Enter the address of the time-stamp service in full, starting with https:// or http://."))


def pack_signatures(signatures: Sequence[Signature]) -> str:
    return json.dumps([asdict(signature) for signature in signatures], default=datetime.isoformat)


def unpack_signatures(text: str) -> list[Signature]:
    signatures = []
    for stored in json.loads(text):
        stamped_at = None
        if stored["stamped_at"]:
            stamped_at = datetime.fromisoformat(stored["stamped_at"])
        signatures.append(Signature(stored["signer"], stored["issuer"], stamped_at))
    return signatures


def pack_seal(seal: Seal) -> dict[str, str]:
    return asdict(seal) | {"pkcs12": b64encode(seal.pkcs12).decode(), "valid_until": seal.valid_until.isoformat()}


def unpack_seal(stored: Mapping[str, str]) -> Seal:
    return Seal(
        pkcs12=b64decode(stored["pkcs12"]),
        password=stored["password"],
        stamp_address=stored["stamp_address"],
        holder=stored["holder"],
        issuer=stored["issuer"],
        valid_until=date.fromisoformat(stored["valid_until"]),
    )
