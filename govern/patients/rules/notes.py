"""What a note on a result may say. This catches a well-meant correction, not somebody who sets out to leak a figure."""

import re
from collections import Counter
from collections.abc import Sequence
from datetime import date

from govern.kernel.companies import core_name
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold, names_in, with_one_i
from govern.patients.rules.rounds import YEARS_BACK
from govern.words import any_of, pattern_of, words_of

# Epidemics and quarters. A pattern for every name with a digit would let "UK-360" through.
_NAME = re.compile(r"\b(?:covid\W?19|sars\Wcov\W2|h[0-9]n[0-9]|[qt][1-4])\b")
_FOUR_DIGITS = re.compile(r"\b[0-9]{4}\b")
# A small cluster's total can look like a year.
_USED_AS_COUNT = re.compile(
    r"(?:\b(?:is|was|be|been|were|é|era|eram|foi|foram|são|ser|es|son|eran|fue|fueron)\s+(?:de\s+)?|(?:total:|toplam:?|=)\s*)[0-9]{4}"
    rf"|[0-9]{{4}}\s+{any_of(words_of('patient_figures')['counted'])}\b"
)
_IN_WORDS = pattern_of("patient_figures", "large_number")
# "An extra zero" and the wrong total together give the member's figure.
_SIZE_OF_SLIP = pattern_of("patient_figures", "size_of_slip")


def check_note(text: str, year: int, today: date) -> None:
    """Refuse a note with a figure: a corrected sum beside the first would reveal one member's correction."""
    words = _NAME.sub("name", with_one_i(text).lower())
    years = range(year - YEARS_BACK, today.year + 2)
    has_other_number = any(int(digits) not in years for digits in _FOUR_DIGITS.findall(words))
    has_other_digit = any(character.isnumeric() for character in _FOUR_DIGITS.sub("", words))
    if has_other_number or has_other_digit or _USED_AS_COUNT.search(words) or _IN_WORDS.search(words):
        raise InputError(
            _(
                "Do not include any numbers in the note except a year, as in “the %(year)s total”. A corrected "
                "figure would reveal what one member reported.",
                year=str(year),
            )
        )
    if _SIZE_OF_SLIP.search(words):
        raise InputError(_("Do not describe the size of the mistake. It would reveal one member's figure."))


def check_names_nobody(text: str, members: Sequence[str]) -> None:
    """Refuse a note that names one of these members, with or without its legal form or what follows in brackets.

    A word with a capital counts as a name if only one member's name has it.
    """
    by_core = {core_name(name.partition(" (")[0]): name for name in members}
    named = [by_core[core] for core in names_in(core_name(text), by_core)]
    if named:
        raise InputError(_("The note mentions %(names)s by name. Write “a member” instead.", names=named))

    members_by_word = Counter(word for name in members for word in set(core_name(name).split()))
    for word in re.findall(r"[^\W\d]{3,}", text):
        if word[0].isupper() and members_by_word[fold(word)] == 1:
            raise InputError(_("“%(word)s” is part of a member's name. Reword the note.", word=word))
