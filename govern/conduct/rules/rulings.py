"""What a ruling may say, and which measure is proposed for it."""

from dataclasses import dataclass
from datetime import date

from govern.conduct.rules.terms import Rung
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

LONGEST_SUSPENSION = 12
REMEMBERED_MONTHS = 24
"""So long a breach counts against the member, and a report names it."""


def propose_rung(earlier: int | None, *, self_reported: bool, highest: int) -> Rung:
    """Propose the measure for a breach. ``earlier`` is the one for the member's last breach of the clause, if any.

    Measures are rungs of a ladder: a first breach gets an undertaking, a repeated one the next rung, and a member that
    reported itself one rung less.
    """
    if earlier is None:
        rung = Rung.UNDERTAKING.value
    else:
        rung = earlier + 1
    if self_reported:
        rung -= 1
    # A breach gets at least advice, and at most what the by-laws allow.
    return Rung(max(Rung.ADVICE, min(rung, highest)))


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
    """Raise one InputError with everything that a ruling on a complaint lacks, or that contradicts its measure.

    A member is ``shielded`` if the clause did not bind it on the day of the event.
    """
    faults = []
    if terms.rung > highest:
        faults.append(_("The statutes do not allow this measure. Choose a less severe one."))

    # Any measure can come with an undertaking.
    undertakes = terms.rung == Rung.UNDERTAKING or terms.remedy or terms.remedy_by
    if terms.rung == Rung.NONE:
        if undertakes or terms.stop:
            faults.append(
                _(
                    "If there is no breach, the member does not have to do anything. "
                    "Leave the undertaking and dangerous practice fields blank."
                )
            )
    else:
        if shielded and not terms.claimed:
            faults.append(
                _(
                    "The clause was not binding on the member on that date. "
                    "You can find a breach only if the member claimed to comply with the clause."
                )
            )
        if terms.rung != proposed and not terms.departure:
            faults.append(_("Say why you are not choosing the proposed measure."))
        is_complete = terms.remedy and terms.remedy_by and terms.remedy_by > today
        if undertakes and not is_complete:
            faults.append(
                _("An undertaking must state what the member has to do, and its deadline must be after today.")
            )

    if terms.rung == Rung.SUSPENSION:
        if not 1 <= (terms.months or 0) <= LONGEST_SUSPENSION:
            faults.append(_("Voting rights can be suspended for 1 to 12 months. Enter the number of months."))
    elif terms.months:
        faults.append(_("Leave the number of months blank unless you are suspending voting rights."))
    if faults:
        raise InputError(faults)


def check_findings(rung: int, broken: int) -> None:
    """Refuse a ruling whose measure contradicts the number of clauses that it finds ``broken``."""
    if rung and not broken:
        raise InputError(_("Tick each clause that was breached, or choose “No breach”."))
    if broken and not rung:
        raise InputError(_("You have marked a clause as breached. Choose what action to take, or untick the clause."))
