"""What has changed in the words to which a department objected."""

import re
from collections.abc import Callable, Sequence

from govern import texts
from govern.texts import Change
from govern.voting.votes.rules import figures


def changed_since(old: str, new: str, code: str, new_code: str, readable: Callable[[str], str]) -> Sequence[Change]:
    """Return the clauses about a subject that differ between two texts, in which it has ``code`` and ``new_code``."""
    before = _clauses_about(old, code)
    after = _clauses_about(new, new_code)
    # A vote on one line repeats the income of its budget, which is nothing new.
    left_out = set(old.splitlines()) - set(before.splitlines()) - {""}
    after = "\n".join(row for row in after.split("\n") if row not in left_out)
    changes = texts.compare(readable(before), readable(after))
    return [change for change in changes if change.changed]


def _clauses_about(text: str, code: str) -> str:
    """Return the clauses that name the subject, or the whole text unless it has several lines of figures."""
    words, lines = figures.split(text)
    if len(lines) <= 1:
        return text
    # The code "4" is not named by the amount "4,000", nor "L3" by "L3.1".
    names_code = re.compile(rf"(?<!\d[.,])\b{re.escape(code)}\b(?![.,]\d)", re.IGNORECASE)
    clauses = [clause.text for clause in texts.split(words) if names_code.search(clause.text)]
    clauses += [line for line in lines if figures.code_of(line) == code]
    return "\n\n".join(clauses)
