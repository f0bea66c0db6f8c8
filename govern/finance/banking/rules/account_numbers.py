"""Account numbers as people type them and as bank files state them."""

import re

from govern.finance.invoices.rules.sender import checked_iban
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

SHORTEST = 5
"""A shorter national number could be the end of our IBAN by chance."""

FEWEST_DIGITS = 3


def plain_number(text: str) -> str:
    """Return the number in capitals without blanks. Refuse an IBAN with wrong check digits."""
    number = re.sub(r"[\s.]", "", text).upper()
    if not number:
        raise InputError(_("Enter the IBAN, or the account number."))
    # The account at a payment service is an e-mail address, and needs no digits.
    if "@" not in number and len(re.findall(r"\d", number)) < FEWEST_DIGITS:
        raise InputError(
            _(
                "%(text)s is not an account number. Enter the IBAN, or the number shown on your bank statements.",
                text=text.strip(),
            )
        )
    if re.match(r"[A-Z]{2}\d{2}", number):
        # The same check as on invoices, so that the account which they name can be added.
        checked_iban(text.strip())
    return number


def is_same_account(own: str, stated: str) -> bool:
    """Return whether a file means our account: by the same number, or a national number that our IBAN ends with."""
    stated = re.sub(r"[\s.-]", "", stated).upper()
    if not stated:
        return False
    own = own.replace("-", "")
    if own == stated:
        return True
    # Files write "bank code/account number", pad the number with zeros, and some add the currency to it.
    national = re.split(r"[^0-9A-Z]+", stated)[-1].lstrip("0")
    without_currency = re.sub(r"[A-Z]{3}$", "", national)
    return any(len(tail) >= SHORTEST and own.endswith(tail) for tail in (national, without_currency))
