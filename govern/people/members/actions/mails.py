"""Mails of the register: letters to applicants, and warnings of ending licences and of votes that staff can cast."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.texts import fold
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_representatives, list_staff
from govern.people.accounts.rules import CASTS_VOTES, capacity_key
from govern.people.members.models import Application, Member
from govern.people.members.queries.composition import list_expiring
from govern.people.members.rules import warning_due
from govern.people.members.rules.admission import ADMITTED
from govern.services.cluster.queries import find_cluster, get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Outcome, Part, Quote

# --- Letters to applicants, in the cluster's language.


def received(application: Application, address: str) -> None:
    """The application arrived; where to follow it, and by when there will be an answer."""
    cluster = get_cluster()
    with translated_for():
        facts = [*_facts(application), Fact(_("Answer by"), application.answer_on)]
        queue_mail(
            key=f"application-received:{application.id}",
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=[_("We have received your application. You get an answer in writing."), Facts(facts)],
            button=(_("Follow the application"), address),
        )


def _facts(application: Application) -> list[Fact]:
    return [Fact(_("Application"), application.number), Fact(_("Organisation"), application.name, wraps=True)]


def another(application: Application, newer: Application, address: str) -> None:
    """Somebody applied again in the same name: told to whoever did it first, so that no visitor has to be told."""
    cluster = get_cluster()
    with translated_for():
        queue_mail(
            key=f"application-again:{application.id}:{newer.id}",
            to=application.email,
            subject=_("Another application of %(name)s", name=application.name),
            text=_(
                "We received another application in the name of %(name)s. Yours, %(number)s, is still open.",
                name=application.name,
                number=application.number,
            ),
            button=(_("Follow the application"), address),
            more=_(
                "Was the new one not sent by you or a colleague? Write to %(help)s.",
                help=cluster.help_email or cluster.name,
            ),
        )


def answered(application: Application, address: str, appeal_on: date) -> None:
    """The answer in writing; a refusal with its reasons and the way to appeal."""
    cluster = get_cluster()
    with translated_for():
        text: list[Part]
        if application.outcome == ADMITTED:
            said = _("%(name)s is admitted as a member of %(cluster)s.", name=application.name, cluster=cluster.name)
            begins = _("Membership begins when the first dues are paid. The invoice comes separately.")
            text = [Outcome(said, good=True), begins]
        else:
            said = _("The application of %(name)s was refused.", name=application.name)
            appeal = _("You can appeal to the assembly until %(day)s.", day=day_text(appeal_on))
            text = [Outcome(said, good=False), Quote(application.reasons, _("Reasons")), appeal]
        queue_mail(
            key=f"application-answered:{application.id}",
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=text,
            button=(_("See the application"), address) if address else None,
        )


def decided_on_appeal(application: Application) -> None:
    """What the assembly has answered; nothing once the address is no longer kept."""
    if not application.email:
        return
    cluster = get_cluster()
    with translated_for():
        if application.appeal_outcome == ADMITTED:
            outcome = Outcome(_("The assembly admitted the organisation."), good=True)
        else:
            outcome = Outcome(_("The assembly upheld the refusal. This is final."), good=False)
        queue_mail(
            key=f"application-appeal:{application.id}",
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=[outcome, Facts(_facts(application))],
        )


# --- Mails about licences before they end.

TOLD = frozenset({Role.DELEGATE, Role.MEMBER_ADMIN})


def warn_of_licences(_arguments: object = None) -> None:
    """Daily job: tell the members' people 90 and 30 days before a licence ends, once each."""
    cluster = find_cluster()
    if cluster is None:  # not founded yet: the worker runs before that as well
        return
    today = clock.today(cluster.zone)
    for licence, member in list_expiring(today):
        warning = warning_due(licence.valid_to, today)
        if licence.valid_to is None or not warning:
            continue
        for appointment, person in list_representatives(member.id, today):
            if appointment.role not in TOLD:
                continue
            with translated_for(person):
                day = day_text(licence.valid_to)
                queue_mail(
                    key=f"licence:{licence.id}:{licence.valid_to}:{warning}:{person.id}",  # it may get another last day
                    to=person.email,
                    subject=_("Licence %(number)s ends on %(day)s", number=licence.number, day=day),
                    text=_(
                        "The licence %(number)s of %(member)s ends on %(day)s. Send the renewal to the secretariat "
                        "before that day: %(help)s",
                        number=licence.number,
                        member=member.name,
                        day=day,
                        help=cluster.help_email or cluster.name,
                    ),
                    user_id=person.id,
                )


# --- Members whose vote somebody of the secretariat can cast since before they had to confirm that: told once.


def tell_of_staff_votes(_arguments: Mapping[str, Any]) -> None:
    """The job that an update queues: each such appointment stays, and the member's own people are told of it."""
    staff, today = list_staff(), today_here()
    for member in db.session.scalars(select(Member).order_by(Member.id)):
        people = list_representatives(member.id, today)
        voting = sorted({user.name for post, user in people if user.id in staff and post.role in CASTS_VOTES}, key=fold)
        if voting:
            _tell(member, voting, {user.id: user for _post, user in people if user.id not in staff})


def _tell(member: Member, voting: list[str], people: Mapping[int, User]) -> None:
    """To everybody who acts for the member, or else to its address in the register."""
    cluster = get_cluster()
    readers: list[User | None] = [*people.values()] or [None]
    for reader in readers:
        if not (to := reader.email if reader else member.email):
            continue
        with translated_for(reader):
            queue_mail(
                key=f"staff-votes:{member.id}:{reader.id if reader else to}",
                to=to,
                subject=_("Somebody of the secretariat can vote for %(member)s", member=member.name),
                text=_(
                    "%(voting)s of the secretariat can cast the vote of %(member)s.",
                    voting=", ".join(voting),
                    member=member.name,
                ),
                button=(
                    _("See who acts for you"),
                    link(f"/members/{member.id}", capacity_key(Capacity.MEMBER, member.id)),
                ),
                more=_(
                    "The appointment stays until somebody ends it. New ones of this kind need your confirmation.\n\n"
                    "Is this wrong? Write to the secretariat: %(help)s",
                    help=cluster.help_email or cluster.name,
                ),
                user_id=reader.id if reader else None,
            )
