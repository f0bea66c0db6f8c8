"""Say "payment notice" for "invoice" where a cluster sends those, because they are no tax documents. Pure.

Texts are written once, about invoices. Each catalogue lists the words to exchange, and that is done before the values
are filled in, so that nothing changes in what people typed. A text with a context keeps its words: one about a
supplier's invoice, or about the difference between the two, has the context "tax invoice".
"""

import re
from collections.abc import Callable
from functools import cache

from babel.support import NullTranslations

from govern.kernel.catalogues import catalogue
from govern.kernel.messages import pgettext

EXCHANGES = pgettext(
    "words to exchange where the cluster sends payment notices",
    "an invoice = a payment notice; invoice = payment notice; invoices = payment notices; "
    "credit note = correction; credit notes = corrections",
)
_sends_notices: Callable[[], bool] = bool


def notices_known_by(sends_notices: Callable[[], bool]) -> None:
    """Let ``sends_notices`` tell whether the cluster does: the application knows its database."""
    global _sends_notices  # noqa: PLW0603 - set once, while the application is built
    _sends_notices = sends_notices


class ClusterWords(NullTranslations):
    """A catalogue that calls dues documents what this cluster sends."""

    def __init__(self, texts: NullTranslations) -> None:
        super().__init__()
        self._texts = texts
        # The English words are needed too, for the texts that a catalogue lacks.
        listed = f"{EXCHANGES.one};{texts.pgettext(EXCHANGES.context, EXCHANGES.one)}"
        pairs = (pair.partition("=") for pair in listed.split(";"))
        self._words = {old.strip(): new.strip() for old, _sign, new in pairs if old.strip()}
        alternatives = "|".join(map(re.escape, sorted(self._words, key=len, reverse=True)))
        # Not the names of values, as in %(invoice)s and {invoice}.
        self._pattern = re.compile(rf"(?<!%\()(?<!\{{)\b(?:{alternatives})\b", re.IGNORECASE)
        self.for_notices = cache(self._exchange)

    def _exchange(self, text: str) -> str:
        def replace(found: re.Match[str]) -> str:
            new = self._words.get(found[0].lower(), found[0])
            return new[:1].upper() + new[1:] if found[0][0].isupper() else new

        return self._pattern.sub(replace, text)

    def _choose(self, text: str) -> str:
        exchanged = self.for_notices(text)
        # Most texts name no invoice, and need not ask the database.
        return exchanged if exchanged != text and _sends_notices() else text

    def gettext(self, message: str) -> str:
        return self._choose(self._texts.gettext(message))

    def ngettext(self, msgid1: str, msgid2: str, n: int) -> str:
        return self._choose(self._texts.ngettext(msgid1, msgid2, n))

    def pgettext(self, context: str, message: str) -> str:
        return str(self._texts.pgettext(context, message))

    ugettext = gettext
    ungettext = ngettext
    upgettext = pgettext


@cache
def cluster_words(language: str) -> ClusterWords:
    return ClusterWords(catalogue(language))
