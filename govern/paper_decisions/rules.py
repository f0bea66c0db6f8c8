"""What a decision on paper must say, and the number under which the register keeps it."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.voting.votes.rules.decisions import TAKES_EFFECT

LONGEST_NUMBER = 60
LONGEST_TITLE = 300
LONGEST_TEXT = 500_000
FIRST_DAY = date(1900, 1, 1)


@dataclass(frozen=True, slots=True)
class NewDecision:
    """A decision as it is typed or read from a table. The fields are those of ``PaperDecision``."""

    body_id: int
    decided_on: date
    number: str
    title: str = ""
    text: str = ""
    outcome: str = "adopted"
    confidential: bool = False
    ended_on: date | None = None
    draft_kind: str = ""
    draft_id: int = 0


def check_decision(decision: NewDecision, today: date) -> None:
    """Raise InputError with everything that keeps a decision out of the register."""
    faults = []
    if not FIRST_DAY <= decision.decided_on <= today:
        faults.append(_("The date of the decision must be between 1900 and today."))
    if decision.ended_on and decision.ended_on < decision.decided_on:
        faults.append(_("A decision cannot expire before the date it was taken. Check both dates."))
    if not decision.title or len(decision.title) > LONGEST_TITLE:
        faults.append(_("Enter a title of up to %(most)s characters.", most=LONGEST_TITLE))
    if len(decision.text) > LONGEST_TEXT:
        faults.append(_("Shorten this to %(most)s characters or fewer.", most=LONGEST_TEXT))
    if decision.number and not _is_usable(decision.number):
        faults.append(
            _(
                "Enter a number such as 7/2019. Use no more than %(most)s characters, and do not use the ~ symbol.",
                most=LONGEST_NUMBER,
            )
        )
    if faults:
        raise InputError(faults)


def _is_usable(number: str) -> bool:
    # The number is part of an address, where "~" stands for "/" and "export" is a page of its own.
    if "~" in number or number == "export" or len(number) > LONGEST_NUMBER:
        return False
    return number.isprintable() and any(character.isalnum() for character in number)


class Numbers:
    """The numbers in use, each with what it was given to.

    Associations number by body, by year, by meeting or not at all, but the register needs each number once.
    """

    def __init__(self, entered: Iterable[NewDecision], counted: Iterable[str]) -> None:
        self._counted = set(counted)
        self._entered: defaultdict[str, list[NewDecision]] = defaultdict(list)
        for decision in entered:
            self._entered[decision.number].append(decision)

    def assign(self, decision: NewDecision) -> NewDecision | None:
        """Return the decision with the number that it gets, which is then taken; None if it was entered before."""
        if decision.draft_kind:
            self._check_not_minuted(decision)
        for number in _candidates(decision):
            if number in self._counted:
                continue
            holders = self._entered[number]
            if any(_is_repeat(decision, holder) for holder in holders):
                return None
            if all(_belong_together(decision, holder) for holder in holders):
                numbered = replace(decision, number=number)
                holders.append(numbered)
                return numbered
        raise InputError(
            _("Too many decisions on this date have the same number or no number. Give each of them its own number.")
        )

    def _check_not_minuted(self, new: NewDecision) -> None:
        """Refuse to put a draft in force by what may be a decision in Govern's minutes, which would stand twice."""
        minuted = []
        for number, holders in self._entered.items():
            if number in self._counted and any(_is_same_meeting(new, holder) for holder in holders):
                minuted.append(number)
        if new.number:
            minuted = [number for number in minuted if number == new.number]
        elif new.outcome == "elected":
            # Approved minutes can no longer take an election, so it is entered here beside them.
            return
        if minuted:
            raise InputError(
                _(
                    "Decisions from this meeting's minutes are already in the register: %(numbers)s. If you are "
                    "entering one of them again, first undo the existing entry on its page. "
                    "Otherwise, give this decision its own number.",
                    numbers=sorted(minuted),
                )
            )


MOST_NAMESAKES = 200


def _candidates(decision: NewDecision) -> Iterator[str]:
    """Yield the decision's own number, then numbers that its date tells apart from others."""
    day = decision.decided_on.isoformat()
    if not decision.number:
        for place in range(1, MOST_NAMESAKES + 1):
            yield f"{day}.{place}"
        return
    yield decision.number
    yield f"{decision.number} ({day})"
    for place in range(2, MOST_NAMESAKES):
        yield f"{decision.number} ({day}.{place})"


def _is_same_meeting(new: NewDecision, old: NewDecision) -> bool:
    return (new.body_id, new.decided_on) == (old.body_id, old.decided_on)


def _is_repeat(new: NewDecision, old: NewDecision) -> bool:
    """Return whether both say the same; InputError if one seems to be a correction of the other."""
    if not _is_same_meeting(new, old) or (new.draft_kind, new.draft_id) != (old.draft_kind, old.draft_id):
        return False
    # A whole table can be closed as it is imported, so its rows need not say that they are.
    if replace(new, number=old.number, confidential=new.confidential or old.confidential) == old:
        return True
    is_same_decision = bool(new.number) or (new.title, new.text) == (old.title, old.text)
    if is_same_decision:
        raise InputError(
            _(
                "Decision %(number)s has already been entered for this governing body and date, with different "
                "details. Give this decision a different number, or undo the earlier record.",
                number=old.number,
            )
        )
    return False


def _belong_together(new: NewDecision, old: NewDecision) -> bool:
    """Return whether they are two sides of one decision: its row in a table, and the draft that it put in force."""
    if not new.number or not _is_same_meeting(new, old) or bool(new.draft_kind) == bool(old.draft_kind):
        return False
    words = old if new.draft_kind else new
    if words.confidential or words.outcome not in TAKES_EFFECT:
        raise InputError(
            _(
                "Decision %(number)s cannot bring anything into force, because it is confidential or was not "
                "adopted. Check the number.",
                number=old.number,
            )
        )
    return True
