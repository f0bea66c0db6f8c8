"""A column of fees in a member file. It bills nobody: it only proposes the amounts of the first fee scale."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence

from govern.bankfiles.cells import GROUP
from govern.kernel.currency import exponent
from govern.kernel.errors import InputError
from govern.people.members.rules.import_turnover import Amounts, decimal_in
from govern.tables.headings import key_of
from govern.tables.sheet import Sheet
from govern.words import words_of

FEE = words_of("members_cells")["fee"]
BESIDE_FEE = words_of("members_cells")["beside_fee"]


def names_fee(heading: str) -> bool:
    return not FEE.isdisjoint(key_of(heading).split())


def read_fees(
    sheet: Sheet, unused: Sequence[str], category_of_row: Mapping[int, str], amounts: Amounts
) -> dict[str, str]:
    """Return the fee of each category whose rows all have the same, if just one ``unused`` column holds fees."""
    headings = [heading for heading in sheet.headers if heading in unused and _is_annual_fee(heading, amounts.currency)]
    if len(headings) != 1:
        return {}
    place = sheet.headers.index(headings[0])
    texts = {row: str(cells[place]) for row, cells in sheet.rows if row in category_of_row}
    amounts = amounts._replace(decimal=amounts.decimal or decimal_in(texts.values(), amounts.currency))
    found = defaultdict(set)
    for row, text in texts.items():
        found[category_of_row[row]].add(_read_fee(text, amounts))
    return {code: fees.pop() for code, fees in found.items() if len(fees) == 1 and "" not in fees}


def _is_annual_fee(heading: str, currency: str) -> bool:
    """Allow no unknown word, which could make it a monthly fee or one that is owed."""
    others = set(key_of(heading).split()) - FEE - BESIDE_FEE - {currency.lower()}
    return names_fee(heading) and all(re.fullmatch(r"20\d\d", word) for word in others)


def _read_fee(text: str, amounts: Amounts) -> str:
    """Return the amount as a fee scale writes it, or "" for what is none."""
    if not amounts.decimal and exponent(amounts.currency) < GROUP:
        # No fee has more decimals than its currency, so 45.000 counts thousands.
        text = re.sub(r"[.,](?=\d{3}(?!\d))", "", text)
    try:
        return f"{amounts.read(text).normalize():f}"
    except InputError:
        return ""
