"""SEPA mandates: their schemes, their references and how long they last.

Source: the SEPA Core and B2B Direct Debit Scheme Rulebooks of the European Payments Council.
"""

import re
from datetime import date
from enum import StrEnum

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.years import add_months

MANDATE = re.compile(r"(?!/)(?!.*//)[A-Za-z0-9+?/:().,'-]{1,35}(?<!/)")
"""The references that banks accept for a mandate."""
UNUSED_MONTHS = 36


class Scheme(StrEnum):
    """The two schemes; a B2B debit cannot be taken back by the debtor, and only businesses may agree to it."""

    CORE = "CORE"
    B2B = "B2B"


def sequence_of(*, one_off: bool) -> str:
    """Return OOFF for a single collection, otherwise RCUR.

    Also for the first of many: FRST has been optional since November 2016, and would split the file into two blocks.
    """
    return "OOFF" if one_off else "RCUR"


def check_mandate(reference: str, signed_on: date, today: date) -> None:
    """Refuse a reference that no bank takes, and a day of signing in the future."""
    faults = []
    if not MANDATE.fullmatch(reference):
        faults.append(
            _(
                "A mandate reference can have up to 35 characters. Use only unaccented letters, digits and the "
                "symbols + ? / - : ( ) . , ' and do not use // anywhere or / at the start or end."
            )
        )
    if signed_on > today:
        faults.append(_("The date of signature cannot be in the future."))
    if faults:
        raise InputError(faults)


def check_collected_before(collected_on: date, signed_on: date, today: date, *, one_off: bool) -> None:
    """Refuse a day on which a mandate cannot have been used, and a one-off mandate that is used up."""
    if one_off:
        raise InputError(_("A one-off mandate cannot be used again. Ask the member to sign a new one."))
    if not signed_on <= collected_on <= today:
        raise InputError(
            _(
                "The date of the last collection must be between %(day)s, when the mandate was signed, and today.",
                day=signed_on,
            )
        )


def is_spent(signed_on: date, last_used: date | None, on: date, *, one_off: bool, used: bool) -> bool:
    """Return whether a mandate has lapsed: a one-off mandate once it is used, any other after 36 unused months."""
    if one_off and used:
        return True
    last_active = max(signed_on, last_used or signed_on)
    return on > add_months(last_active, UNUSED_MONTHS)
