"""Letters to applicants, in the cluster's language."""

from flask_babel import gettext as _

from govern.people.members.models import Application
from govern.people.members.rules.admission import ADMITTED, appeal_by
from govern.services.cluster.queries import get_cluster, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.words import day_text


def received(application: Application, address: str) -> None:
    """The application arrived; where to follow it, and by when there will be an answer."""
    cluster = get_cluster()
    with translated_for():
        queue_mail(
            key=f"application-received:{application.id}",
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=_(
                "We received the application %(number)s of %(name)s. You get an answer in writing by %(day)s at the "
                "latest.",
                number=application.number,
                name=application.name,
                day=day_text(application.answer_on),
            ),
            button=(_("Follow the application"), address),
        )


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


def answered(application: Application, address: str, appeal_days: int) -> None:
    """The answer in writing; a refusal with its reasons and the way to appeal."""
    cluster = get_cluster()
    with translated_for():
        if application.outcome == ADMITTED:
            text = _(
                "%(name)s is admitted as a member of %(cluster)s. Membership begins when the first dues are paid; the "
                "invoice comes separately.",
                name=application.name,
                cluster=cluster.name,
            )
        else:
            told_on = application.told_on or application.received_on
            text = _(
                "The application of %(name)s was refused.\n\nReasons:\n%(reasons)s\n\nYou can appeal to the assembly "
                "until %(day)s.",
                name=application.name,
                reasons=application.reasons,
                day=day_text(appeal_by(told_on, appeal_days)),
            )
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
        queue_mail(
            key=f"application-appeal:{application.id}",
            to=application.email,
            subject=_("Your application to %(cluster)s", cluster=cluster.name),
            text=_("The assembly admitted the organisation.")
            if application.appeal_outcome == ADMITTED
            else _("The assembly upheld the refusal. This is final."),
        )
