"""Terms of office that run out: warn of them, and renew them."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.announcements import tell_chairs
from govern.people.accounts.actions.appointments import check_sole_holder
from govern.people.accounts.actions.mails import appointed as tell_appointed
from govern.people.accounts.actions.people import appoint
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.term_dates import ONE_DAY, YEARS, TermDates
from govern.people.accounts.signals import past_corrected, seat_term
from govern.people.bodies import queries
from govern.people.bodies.mails import tell_of_term_end
from govern.people.bodies.models import Body
from govern.services.cluster.queries import find_cluster, today_here


def warn_of_term_ends(_arguments: object = None) -> None:
    """Daily job: write once when terms are about to end, and once more if that leaves seats vacant."""
    if find_cluster() is None:  # the worker also runs before the cluster is founded
        return
    today = today_here()
    for body in queries.list_bodies():
        by_last_day = defaultdict(list)
        for appointment, _user, ends_on in queries.list_ending(body.id, today):
            is_staying_on = ends_on < today and appointment.valid_to is None
            if not is_staying_on:
                by_last_day[ends_on].append(appointment)
        for ends_on, appointments in by_last_day.items():
            tell_of_term_end(body, appointments, ends_on)


def renew_terms(
    actor: Actor, body: Body, *, document: str, user_ids: Collection[int], until: date | None = None
) -> list[str]:
    """Give another term to people whose term is ending and who have no successor, and return their names.

    Without ``until``, it lasts the body's usual term.
    """
    ending = queries.list_ending(body.id, today_here())
    if not ending:
        raise RuleBrokenError(_("No terms of office are due to end soon."))
    if not document.strip():
        raise RuleBrokenError(_("Enter the decision that approved the reappointment."))
    began: dict[int, Appointment] = {}
    # A chair of earlier releases holds the seat by two appointments, which are one term.
    terms = {(old.seat_id, user.id): (old, user, ends_on) for old, user, ends_on in ending}
    for old, user, ends_on in terms.values():
        if user.id in user_ids:
            renewed = _renew(actor, old, TermDates(ends_on + ONE_DAY, until), document.strip())
            began.setdefault(user.id, renewed)
    if not began:
        raise InputError(_("Choose at least one person."))
    tell_chairs(actor, began=list(began.values()))
    return [appointment.user.name for appointment in began.values()]


def _renew(actor: Actor, old: Appointment, dates: TermDates, document: str) -> Appointment:
    today = today_here()
    first_day, until = dates
    seat = queries.get_seat(old.seat_id or 0)
    if until is not None and until.year not in YEARS:
        raise InputError(_("Check the year."))
    if dates.end < first_day:
        raise InputError(_("The end date is before the start date. Change one of them."))
    stays = old.valid_to is None
    has_lapsed = not stays and first_day <= today
    if has_lapsed:
        # The limit of seats for one organisation must hold today, and not only on the first day.
        seat_term.get()(old.user_id, seat.id, today)
    renewed = appoint(
        actor,
        old.user,
        old.kind,
        old.role,
        valid_from=first_day,
        valid_to=until,
        seat_id=seat.id,
        document=document,
        awaits=old.awaits,  # another term is no way round accepting
    )
    if until is not None and stays:
        renewed.valid_to = None
        renewed.term_to = until
    if renewed.valid_to is not None and renewed.valid_to < today:
        raise RuleBrokenError(_("The end date has passed. Choose a later one."))
    if has_lapsed:
        check_sole_holder(renewed, TermDates(first_day, renewed.valid_to))
        past_corrected.send(renewed)
    if renewed.awaits is None:
        tell_appointed(old.user, renewed, seat.label)
    return renewed
