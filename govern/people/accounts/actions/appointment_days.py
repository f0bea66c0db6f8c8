"""Jobs for the first day of an appointment and the day after a deputy's last."""

from collections.abc import Mapping
from datetime import time, timedelta
from typing import Any

from flask_babel import gettext as _

from govern.config import address
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.messages import shown
from govern.people.accounts.actions.mails import appointment_text, list_ballots, written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment, get_appointment_label, list_representatives
from govern.people.accounts.rules.deputies import is_deputy
from govern.services.cluster.queries import find_cluster, today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Part

FIRST_DAY_JOB = "accounts.tell_first_day"
AFTER_JOB = "accounts.tell_after_deputy"
MORNING = time(7)


def plan_days(appointment: Appointment) -> None:
    """Queue what is to be told in the morning of the first day, and of the day after a deputy's last."""
    cluster = find_cluster()
    if cluster is None:  # the one who founds the cluster is there before it
        return
    planned = {FIRST_DAY_JOB: appointment.valid_from}
    if appointment.valid_to and is_deputy(appointment):
        planned[AFTER_JOB] = appointment.valid_to + timedelta(days=1)
    for job, day in planned.items():
        if day > clock.today(cluster.zone):
            run_at = clock.at_local(day, MORNING, cluster.zone)
            arguments = {"appointment": appointment.id, "day": day.isoformat()}
            enqueue(f"{job}:{appointment.id}:{day}", job, arguments, run_at=run_at)


def tell_first_day(arguments: Mapping[str, Any]) -> None:
    """Tell the person that it acts from today on, with the ballots that wait; or the delegate that nobody does."""
    appointment = get_appointment(arguments["appointment"])
    if appointment.ended_at is not None:
        return
    # A corrected first day has a job of its own. Jobs that earlier releases queued do not name their day.
    if arguments.get("day", today_here().isoformat()) != appointment.valid_from.isoformat():
        return
    # The job runs late if the server was off.
    if appointment.valid_to is not None and appointment.valid_to < today_here():
        return
    user = appointment.user
    label = get_appointment_label(appointment)
    if appointment.awaits is None:
        with written_for(user):
            subject = _("You can act for %(label)s from today", label=appointment_text(appointment))
            if appointment.valid_from < today_here():
                subject = _(
                    "Your role began on %(day)s: %(label)s",
                    day=shown(appointment.valid_from),
                    label=appointment_text(appointment),
                )
            said = ""
            if appointment.valid_to:
                said = _("The last day is %(day)s.", day=shown(appointment.valid_to))
            _write(f"begins:{appointment.id}", user, subject, said, *list_ballots(user, appointment))
    elif is_deputy(appointment):
        for delegate, _held in _delegates(appointment):
            with written_for(delegate):
                subject = _("%(name)s has not yet agreed to vote on behalf of %(label)s", name=user.name, label=label)
                said = _(
                    "Until this person agrees, nobody will vote in your place. "
                    "You can choose somebody else or vote yourself."
                )
                _write(f"unanswered:{appointment.id}", delegate, subject, said)


def tell_after_deputy(arguments: Mapping[str, Any]) -> None:
    """Tell the delegate which open votes still wait, now that nobody else votes in its place."""
    appointment = get_appointment(arguments["appointment"])
    if appointment.ended_at is not None:
        return
    for delegate, held in _delegates(appointment):
        with written_for(delegate):
            ballots = list_ballots(delegate, held)
            if ballots:
                label = get_appointment_label(appointment)
                subject = _("You are once again the only person who votes on behalf of %(label)s", label=label)
                said = _("%(name)s is no longer your deputy.", name=appointment.user.name)
                _write(f"back:{appointment.id}", delegate, subject, said, *ballots)


def _delegates(appointment: Appointment) -> list[tuple[User, Appointment]]:
    held = list_representatives(appointment.member_id or 0, today_here())
    return [(user, other) for other, user in held if other.role is Role.DELEGATE and user.active]


def _write(key: str, user: User, subject: str, *said: Part) -> None:
    queue_mail(
        key=key,
        to=user.email,
        subject=subject,
        text=[f"{subject}.", *said],
        button=(_("Sign in"), address("/sign-in")),
        user_id=user.id,
        secret=True,
    )
