"""A column of turnover in a member file. Its cells are read like the amounts of a bank's table."""

import re
from collections.abc import Iterable
from contextlib import suppress
from decimal import Decimal
from typing import NamedTuple

from govern.bankfiles.cells import GROUP, MILLIONS, decimal_of, digits_of, figure_of
from govern.bankfiles.currencies import CURRENCIES, same_currency
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.headings import key_of
from govern.tariffs.reading import MONEY_MOST
from govern.words import any_of, words_of

_ANNUAL = any_of(words_of("member_lists")["annual"])
HEADING = re.compile(rf"(?:{_ANNUAL} )?({any_of(words_of('member_lists')['turnover'])})(?: {_ANNUAL})?")


def turnover_in(heading: str) -> str:
    """Return what a heading such as "Annual turnover 2026 (EUR)" calls a turnover, or "" for any other."""
    words = key_of(heading).split()
    telling = [word for word in words if word.upper() not in CURRENCIES and not re.fullmatch(r"20\d\d|tl", word)]
    found = HEADING.fullmatch(" ".join(telling))
    return found[1] if found else ""


def has_millions(cells: Iterable[object], currency: str) -> bool:
    """Tell whether a column has a number with seven digits or more before its decimals."""
    bodies = [figure.body for cell in cells if (figure := figure_of(str(cell), currency)) and figure.sign >= 0]
    return any(re.match(r"\d{7}|\d+[.,]\d{3}[.,]\d{3}", body) for body in bodies)


def decimal_in(cells: Iterable[object], currency: str) -> str:
    """Return the decimal mark that the amounts of a column show, or "" where they leave it open or differ."""
    bodies = [figure.body for cell in cells if (figure := figure_of(str(cell), currency))]
    with suppress(InputError):
        return decimal_of(bodies, "")
    return ""


class Amounts(NamedTuple):
    """How the amounts of one file are written."""

    decimal: str
    currency: str

    def read(self, text: str) -> Decimal:
        """Return the amount in a cell; InputError for what is none, or could be two."""
        no_amount = InputError(_("%(text)s is not an amount in %(currency)s.", text=text[:40], currency=self.currency))
        figure = figure_of(text, self.currency)
        if figure is None or figure.sign < 0 or not same_currency(figure.currency, self.currency):
            raise no_amount
        whole, decimals = digits_of(figure, decimal_of([figure.body], self.decimal, self.currency), "")
        amount = Decimal(f"{whole}.{decimals}")
        may_be_millions = len(decimals) == GROUP and MILLIONS.search(text)
        if amount > MONEY_MOST or may_be_millions:
            raise no_amount
        return amount
