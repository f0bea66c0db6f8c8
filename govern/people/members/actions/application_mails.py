"""Letters to applicants, written in the cluster's language."""

from datetime import date

from flask_babel import gettext as _

from govern.kernel.messages import shown
from govern.people.members.models import Application
from govern.people.members.queries.applications import REFUSAL_TOPIC
from govern.people.members.rules.admission import ADMITTED
from govern.services.cluster.queries import get_cluster, translated_for
from govern.services.notifications.actions.notices import note_told_by
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Outcome, Part, Quote


def send_receipt(application: Application, address: str) -> None:
    """Confirm that the application has arrived, and say where to follow it and by when it is answered."""
    cluster = get_cluster()
    with translated_for():
        facts = [*_facts(application), Fact(_("Answer due by"), application.answer_on)]
        queue_mail(
            key=f"application-received:{application.id}",
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=[_("We have received your application. You will get a written reply."), Facts(facts)],
            button=(_("Track the application"), address),
        )


def _facts(application: Application) -> list[Fact]:
    return [Fact(_("Application"), application.number), Fact(_("Organisation"), application.name, wraps=True)]


def send_duplicate_warning(application: Application, newer: Application, address: str) -> None:
    """Tell an earlier applicant that somebody has applied again in its name.

    The later applicant is told nothing, because visitors must not learn who has applied.
    """
    cluster = get_cluster()
    with translated_for():
        queue_mail(
            key=f"application-again:{application.id}:{newer.id}",
            to=application.email,
            subject=_("Another application from %(name)s", name=application.name),
            text=_(
                "We have received another application in the name of %(name)s. "
                "Your application, %(number)s, is still open.",
                name=application.name,
                number=application.number,
            ),
            button=(_("Track the application"), address),
            more=_(
                "If neither you nor a colleague sent the new application, write to %(help)s.",
                help=cluster.help_email or cluster.name,
            ),
        )


def send_answer(application: Application, address: str, appeal_on: date | None) -> None:
    """Mail the answer; a refusal comes with its reasons and, if there is one, the last day to appeal."""
    cluster = get_cluster()
    key = f"application-answered:{application.id}:{application.vote_id}"
    if application.outcome != ADMITTED:
        note_told_by(f"{REFUSAL_TOPIC}{application.id}", "applicant", application.number, [key])
    with translated_for():
        text: list[Part]
        if application.outcome == ADMITTED:
            outcome = _(
                "%(name)s has been admitted as a member of %(cluster)s.", name=application.name, cluster=cluster.name
            )
            begins = _("Membership begins when the first dues are paid. The invoice will be sent separately.")
            text = [Outcome(outcome, good=True), begins]
        else:
            outcome = _("The application from %(name)s has been refused.", name=application.name)
            appeal = _("The assembly's decision is final.")
            if appeal_on is not None:
                appeal = _("You can appeal to the assembly until %(day)s.", day=shown(appeal_on))
            text = [Outcome(outcome, good=False), Quote(application.reasons, _("Reasons")), appeal]
        button = None
        if address:
            button = (_("See the application"), address)
        queue_mail(
            key=key,
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=text,
            button=button,
        )


def send_appeal_outcome(application: Application) -> None:
    """Mail the assembly's decision on an appeal, unless the applicant's address has been erased."""
    if not application.email:
        return
    cluster = get_cluster()
    with translated_for():
        if application.appeal_outcome == ADMITTED:
            outcome = Outcome(_("The assembly has admitted the organisation."), good=True)
        else:
            outcome = Outcome(_("The assembly has upheld the refusal. This is final."), good=False)
        queue_mail(
            key=f"application-appeal:{application.id}:{application.appeal_vote_id}",
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=[outcome, Facts(_facts(application))],
        )
