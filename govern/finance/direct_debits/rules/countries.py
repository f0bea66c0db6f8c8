"""Which accounts SEPA reaches, and what banks need to know of those outside the European Economic Area.

Source: the EPC's list of SEPA scheme countries (EPC409-09) as of 2025, by the letters with which an IBAN begins.
"""

from govern.finance.invoices.rules.sender import checked_bic, checked_iban
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

_EEA = frozenset(
    (
        *("AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE"),
        *("IS", "IT", "LI", "LT", "LU", "LV", "MT", "NL", "NO", "PL", "PT", "RO", "SE", "SI", "SK"),
    )
)
_SEPA = _EEA | {"AD", "AL", "CH", "GB", "GI", "MC", "MD", "ME", "MK", "RS", "SM", "VA"}
OUTSIDE_SEPA = _("This account is outside the SEPA area, so you cannot collect from it by direct debit.")
NEEDS_BIC = _("This account is outside the European Economic Area, so banks require its BIC.")


def is_in_sepa(iban: str) -> bool:
    return iban[:2] in _SEPA


def is_in_eea(iban: str) -> bool:
    return iban[:2] in _EEA


def lacks_bic(iban: str, bic: str) -> bool:
    return not bic and not is_in_eea(iban)


def checked_debtor_iban(text: str) -> str:
    """Return the IBAN without spaces; InputError for a wrong one, and for one that no direct debit reaches."""
    iban = checked_iban(text)
    if not is_in_sepa(iban):
        raise InputError(OUTSIDE_SEPA)
    return iban


def checked_debtor_bic(text: str, iban: str) -> str:
    """Return the BIC in capitals, or "" where this account needs none; InputError for a wrong or missing one."""
    bic = checked_bic(text)
    if lacks_bic(iban, bic):
        raise InputError(NEEDS_BIC)
    return bic
