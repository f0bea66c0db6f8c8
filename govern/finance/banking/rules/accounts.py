"""Numbers of bank accounts, compared as banks write them. Pure."""

import re

from stdnum import iban

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

SHORTEST, FEWEST_DIGITS = 5, 3


def plain_number(text: str) -> str:
    """The number without blanks, in capitals. InputError for what looks like an IBAN and has wrong check digits."""
    number = re.sub(r"[\s.]", "", text).upper()
    if not number:
        raise InputError(_("Type the IBAN, or the account number."))
    if "@" not in number and len(re.findall(r"\d", number)) < FEWEST_DIGITS:
        raise InputError(
            _("%(text)s is not an account number. Type the IBAN, or the number on the statements.", text=text.strip())
        )
    if re.match(r"[A-Z]{2}\d{2}", number) and not iban.is_valid(number):
        raise InputError(_("%(text)s is not a valid IBAN. Check it for a typing error.", text=text.strip()))
    return number


def is_same_account(own: str, stated: str) -> bool:
    """Whether a file means our account: the same number, or a national number that its IBAN ends with or contains."""
    said = re.sub(r"[\s.-]", "", stated).upper()
    if not said:
        return False
    own = own.replace("-", "")
    if own == said:
        return True
    parts = [part.lstrip("0") for part in re.split(r"[^0-9A-Z]+", said)]
    last = parts[-1] if parts else ""
    without_currency = re.sub(r"[A-Z]{3}$", "", last)
    return any(len(tail) >= SHORTEST and own.endswith(tail) for tail in (last, without_currency))
