"""What is admitted, who may sit, what a ruling may say, and what a report may not. Pure."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum, auto

from govern.conduct.rules.procedure import BENCH, Rung
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.meetings.rules.competition import sensitive_words
from govern.tariffs.years import add_months

LONGEST_SUSPENSION = 12
REMEMBERED_MONTHS = 24
"""So long a breach counts against the member, and a report names it."""
FEWEST_BOUND = 3
"""Figures of a clause that binds fewer members would name them."""


_RIVALRY = re.compile(
    r"\b(?:undercut\w*|dumping|too cheap|cheaper|poach\w*|(?:hir|recruit)(?:ed|ing|es|s)? (?:\w+ ){0,2}(?:away|our)"
    r"|mais barat\w+|alicia\w+|contrat(?:ou|aram) (?:\w+ ){0,2}noss[oa]s?)\b"
)
"""What rivals complain of, and no agenda would name."""


class Promise(StrEnum):
    """Where the member stood with the clause on the day of the event."""

    KEPT = auto()
    OPEN = auto()
    NOT_IN_FORCE = auto()
    EXCEPTION = auto()
    DISSENT = auto()

    @property
    def shields(self) -> bool:
        """Whether there is no breach unless the member claimed to comply."""
        return self not in {Promise.KEPT, Promise.OPEN}


def list_doubts(complaint: str, happened_on: date, received_on: date, months: int) -> list[str]:
    """Why a complaint is admitted only with a reason: it came late, or is about what competitors decide alone."""
    doubts: list[str] = []
    if words := dict.fromkeys([*sensitive_words(complaint), *_RIVALRY.findall(fold(complaint))]):
        doubts.append(
            _(
                "On hold: the complaint mentions “%(words)s”. Competitors decide prices, customers and staff alone. "
                "Admit it only if it is about a clause, and give the reason.",
                words="”, “".join(words),
            )
        )
    if received_on > add_months(happened_on, months):
        doubts.append(
            _(
                "It came more than %(months)s months after the event. Admit it only if the chair of the panel "
                "agrees, and give the reason.",
                months=months,
            )
        )
    return doubts


def check_bench(independent: Sequence[bool]) -> None:
    """Three sit, and most of them act for no member. ``independent``: of each who would sit."""
    if len(independent) > BENCH:
        raise RuleBrokenError(_("A panel has three people. Choose fewer."))
    if sum(not each for each in independent) > BENCH // 2:
        raise RuleBrokenError(_("Only one of the three may act for a member. Choose an independent person."))


def propose_bench(sitting: Sequence[bool], free: Sequence[tuple[int, bool]]) -> list[int]:
    """Fill the bench, independent people first. ``free``: key of each person, and whether it is independent."""
    bench, chosen = list(sitting), []
    for key, independent in sorted(free, key=lambda person: not person[1]):
        if len(bench) < BENCH and (independent or all(bench)):
            bench.append(independent)
            chosen.append(key)
    return chosen


def propose_rung(earlier: int | None, *, self_reported: bool, highest: int) -> Rung:
    """An undertaking; one more than ``earlier``, the rung of the last breach; one less for who reported itself."""
    usual = Rung.UNDERTAKING if earlier is None else earlier + 1
    return Rung(max(Rung.ADVICE, min(usual - self_reported, highest)))


@dataclass(frozen=True, slots=True)
class Terms:
    """What a ruling says. ``departure``: why the rung is not the proposed one; ``stop``: what ends at once."""

    rung: int
    reasons: str
    remedy: str = ""
    remedy_by: date | None = None
    months: int | None = None
    departure: str = ""
    stop: str = ""
    claimed: bool = False


def check_terms(terms: Terms, *, proposed: int, highest: int, shielded: bool, today: date) -> None:
    """InputError with all that is missing in a ruling on a complaint, or contradicts its rung."""
    breach, suspends = terms.rung != Rung.NONE, terms.rung == Rung.SUSPENSION
    undertakes = terms.rung == Rung.UNDERTAKING or bool(terms.remedy or terms.remedy_by)
    faults = (
        (terms.rung > highest, _("The by-laws do not allow this measure. Choose a milder one.")),
        (
            breach and shielded and not terms.claimed,
            _("The clause did not bind the member on that day. It is a breach only if the member claimed to comply."),
        ),
        (
            breach and terms.rung != proposed and not terms.departure,
            _("Say why you choose another measure than the proposed one."),
        ),
        (
            breach and undertakes and not (terms.remedy and terms.remedy_by and terms.remedy_by > today),
            _("An undertaking says what the member must do, and has a last day after today."),
        ),
        (
            not breach and (undertakes or bool(terms.stop)),
            _("Without a breach the member has to do nothing. Empty the undertaking and what must stop."),
        ),
        (
            suspends and not 1 <= (terms.months or 0) <= LONGEST_SUSPENSION,
            _("A vote is suspended for 1 to 12 months. Enter the months."),
        ),
        (not suspends and bool(terms.months), _("Months are only for a suspended vote. Empty that field.")),
    )
    if found := [said for is_wrong, said in faults if is_wrong]:
        raise InputError(found)


def is_carried(answers: Sequence[bool | None]) -> bool:
    """Whether all three have answered to a draft, and most agree."""
    return len(answers) == BENCH and None not in answers and answers.count(True) > BENCH // 2


def has_fallen(answers: Sequence[bool | None]) -> bool:
    return answers.count(False) > BENCH // 2


def names_in(text: str, names: Iterable[str]) -> list[str]:
    """Those of ``names`` that stand in the text as whole words, however capitals and accents are written."""
    said = " ".join(fold(text).split())
    wanted = ((name, " ".join(fold(name).split())) for name in dict.fromkeys(names))
    return [name for name, plain in wanted if plain and plain in said and _has_word(said, plain)]


def _has_word(text: str, word: str) -> bool:
    return re.search(rf"(?<!\w){re.escape(word)}(?!\w)", text) is not None


def check_report(text: str, people: Sequence[str], others: Iterable[str]) -> None:
    """A report names nobody, not by the last name either. ``others``: names of the parties, and addresses."""
    last_names = [name.split()[-1] for name in people if name.strip()]
    found = names_in(text, [*people, *others]) or [
        each for each in last_names if each.istitle() and _has_word(text, each)
    ]
    if found:
        raise InputError(
            _(
                "The report names %(names)s. Write “the member” or “the complainant”. Govern adds the name of the "
                "member where the ruling asks for it.",
                names=list(dict.fromkeys(found)),
            )
        )


def is_named(rung: int, published_on: date, today: date) -> bool:
    """Whether a report names the member today."""
    return rung >= Rung.REPRIMAND and today < add_months(published_on, REMEMBERED_MONTHS)
