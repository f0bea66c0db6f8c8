"""Whom a published report may name."""

import re
from collections.abc import Iterable, Sequence
from datetime import date

from govern.conduct.rules.rulings import REMEMBERED_MONTHS
from govern.conduct.rules.terms import Rung
from govern.conduct.rules.withholding import TITLES
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold, has_word, names_in, plain_words
from govern.tariffs.years import add_months


def check_report(text: str, people: Sequence[str], others: Iterable[str]) -> None:
    """Refuse a public text that names one of the ``people``, or one of ``others``, such as a party or an address."""
    found = names_in(text, [*people, *others])
    if not found:
        # A last name alone counts only with its capital, because many are ordinary words too.
        last_names = [name.split()[-1] for name in people if name.strip()]
        found = [name for name in last_names if name.istitle() and has_word(text, name)]
    if found:
        raise InputError(
            _(
                "The report mentions %(names)s by name. Write “the member” or “the complainant” instead. "
                "Govern will add the member's name where the ruling requires it.",
                names=list(dict.fromkeys(found)),
            )
        )


def without_title(name: str) -> str:
    return " ".join(word for word in name.split() if fold(word).rstrip(".") not in TITLES)


def list_possible_names(text: str, people: Iterable[str], members: Iterable[str]) -> list[str]:
    """Return the words that may name an outsider: a last name, the first word of a member, or what follows "Dr"."""
    known = {word for name in people for word in plain_words(name)[-1:]}
    known |= {word for name in members for word in plain_words(name)[:1]}
    known -= {"a", "an", "the", "o", "os", "as"}
    found = []
    before = ""
    for word in re.findall(r"\w+", text):
        if word[0].isupper() and (fold(word) in known or before in TITLES):
            found.append(word)
        before = fold(word)
    return list(dict.fromkeys(found))


def is_named(rung: int, published_on: date, today: date) -> bool:
    """Return whether a report names the member today: it does from a reprimand on, and for two years."""
    return rung >= Rung.REPRIMAND and today < add_months(published_on, REMEMBERED_MONTHS)
