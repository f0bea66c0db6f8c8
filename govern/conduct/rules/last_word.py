"""What the steps of a case say about the member's last word, and about whether submissions are closed."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from govern.conduct.rules.terms import Side, Step
from govern.kernel.messages import gettext as _

LAST_WORD_DAYS = 7

_HEARD = frozenset({Step.ADMIT, Step.ASK, Step.ANSWER, Step.LAST_WORD, Step.WAIVE})
"""With these the member answers all that it could read by then, or gets its full time to do so."""

_OPENING = frozenset(
    {Step.OPEN_SUBMISSIONS, Step.RULE, Step.FINAL, Step.BACK, Step.DROP_BACK, Step.REOPEN, Step.TAKE_OVER, Step.CLAUSES}
)
"""After these the bench, or another one, takes submissions again."""


class Taken(NamedTuple):
    """A step that was taken. It ``is_submission`` if it brought the bench something from the member's opponent.

    It ``is_notice`` if the member is sent the whole case with it.
    """

    step: Step
    side: Side | None
    is_submission: bool
    is_letter: bool = False
    is_notice: bool = False

    @property
    def answers_all(self) -> bool:
        return self.step in _HEARD or (self.step is Step.REPLY and self.side is Side.MEMBER)


class LastWord(NamedTuple):
    """``owed``: the member has yet to be given days for a submission. ``running``: such days have not ended."""

    owed: bool = False
    running: bool = False


def read_last_word(steps: Iterable[Taken]) -> LastWord:
    """Go through the steps of a case, the oldest first, and return what the member has not yet answered."""
    found = LastWord()
    has_unsent = False
    for taken in steps:
        has_unsent = (has_unsent or taken.is_submission) and not taken.is_notice
        if taken.is_submission:
            found = found._replace(owed=True)
        elif taken.is_letter and taken.answers_all:
            # A letter answers only what was sent to the member, and ends none of its days.
            found = found._replace(owed=found.owed and has_unsent)
        elif taken.step is Step.OFFER_LAST_WORD:
            found = LastWord(running=True)
        elif taken.step is Step.GO_ON:
            found = found._replace(running=False)
        elif taken.answers_all:
            found = LastWord()
    return found


def are_submissions_closed(steps: Sequence[Step]) -> bool:
    for step in reversed(steps):
        if step is Step.CLOSE_SUBMISSIONS:
            return True
        if step in _OPENING:
            return False
    return False


def explain_closing(side: Side | None) -> str:
    """Return what the complainant or the secretariat can still write once submissions are closed."""
    if side is Side.OFFICE:
        return _("The panel has closed submissions. To send a message, you must tick one of the boxes.")
    return _("The panel has closed submissions. To write only to the secretariat, tick the box below.")
