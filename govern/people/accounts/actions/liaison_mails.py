"""The emails about the deputy of a liaison."""

from flask_babel import gettext as _

from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.actions.mails import written_for
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment_label, list_holders
from govern.people.accounts.rules.appointments import capacity_key
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts


def ask_to_confirm_deputy(actor: Actor, post: Appointment) -> None:
    names = {"name": post.user.name, "label": get_appointment_label(post)}
    for reader in list_holders({Role.SECRETARIAT}, today_here()):
        with written_for(reader):
            said = _("%(actor)s has named %(name)s as a deputy liaison for %(label)s.", actor=actor.name, **names)
            queue_mail(
                key=f"liaison-named:{post.id}:{reader.id}",
                to=reader.email,
                subject=_("Confirm %(name)s as a deputy for %(label)s", **names),
                text=[said, _facts(post)],
                button=(_("Confirm or refuse"), link(f"/appointments/{post.id}", Capacity.STAFF)),
                user_id=reader.id,
            )


def tell_deputy_confirmed(post: Appointment) -> None:
    for reader in _liaisons(post):
        with written_for(reader):
            said = _(
                "%(name)s will get an email and will be able to respond on behalf of your department once they have "
                "accepted.",
                name=post.user.name,
            )
            queue_mail(
                key=f"liaison-confirmed:{post.id}:{reader.id}",
                to=reader.email,
                subject=_("The secretariat has confirmed %(name)s as your deputy", name=post.user.name),
                text=[said, _facts(post)],
                button=_button(post),
                user_id=reader.id,
            )


def tell_deputy_refused(post: Appointment, reason: str = "") -> None:
    """Tell the department that the secretariat refused for this ``reason``; without one, that the person declined."""
    name = post.user.name
    for reader in _liaisons(post):
        with written_for(reader):
            if reason:
                said = _(
                    "The secretariat has refused to confirm the appointment of %(name)s. Reason: %(reason)s",
                    name=name,
                    reason=reason,
                )
            else:
                said = _("%(name)s has declined. You can choose somebody else.", name=name)
            queue_mail(
                key=f"liaison-refused:{post.id}:{reader.id}",
                to=reader.email,
                subject=_("%(name)s is not your deputy", name=name),
                text=said,
                button=_button(post),
                user_id=reader.id,
            )


def _liaisons(post: Appointment) -> list[User]:
    people = list_holders({Role.LIAISON}, today_here(), department_id=post.department_id)
    return [person for person in people if person.id != post.user_id]


def _facts(post: Appointment) -> Facts:
    return Facts(
        [
            Fact(_("Email address"), post.user.email),
            Fact(_("Start date"), post.valid_from),
            Fact(_("Last day"), post.valid_to),
            Fact(_("Document"), post.document, wraps=True),
        ]
    )


def _button(post: Appointment) -> tuple[str, str]:
    return _("See current appointments"), link("/reviews/deputies", capacity_key(Capacity.LIAISON, post.department_id))
