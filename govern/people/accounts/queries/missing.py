"""What the secretariat can do while nobody could be the second person."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from govern.kernel.links import Link
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import list_invitations
from govern.services.cluster.queries import today_here

MOST_NAMED = 3

NO_SECOND_PERSON = PendingKind(
    name="no_second_person",
    menu_entry="people",
    icon="user-plus",
    action=_("See the request"),
    headline_for_many=lambda num: ngettext(
        "%(num)s request has nobody to approve it", "%(num)s requests have nobody to approve them", num
    ),
    personal=True,
    confidential=True,  # it may be about a case
)


@dataclass(frozen=True, slots=True)
class MissingPerson:
    """Those who could agree once they accept: ``invited`` have had their invitation, ``uninvited`` have not."""

    advice: str
    invited: Sequence[User] = ()
    uninvited: Sequence[User] = ()

    def to_item(self, request: str, link: Link) -> PendingItem:
        return PendingItem(
            NO_SECOND_PERSON, self.advice, link, _("Nobody can approve this yet: %(what)s", what=request)
        )


def describe_missing(whom_to_invite: str, unaccepted: Iterable[User]) -> MissingPerson:
    """Say whose invitation to send or, if nobody who could agree has an office to accept, ``whom_to_invite``."""
    people = list(dict.fromkeys(unaccepted))
    if not people:
        return MissingPerson(whom_to_invite)
    invitations = list_invitations(Appointment.user_id.in_([user.id for user in people]), today_here())
    invited_ids = {user.id for _appointment, user in invitations}
    if invited := [user for user in people if user.id in invited_ids][:MOST_NAMED]:
        advice = _("Send the invitation again to %(names)s", names=[user.name for user in invited])
        return MissingPerson(advice, invited=invited)
    uninvited = people[:MOST_NAMED]
    return MissingPerson(_("Invite %(names)s", names=[user.name for user in uninvited]), uninvited=uninvited)
