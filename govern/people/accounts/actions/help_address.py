"""The cluster's address for questions, which is often the secretary's own. Replies to every email go there."""

from collections.abc import Iterator
from functools import partial

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_holders, list_staff
from govern.people.accounts.rules.leaving import Belonging
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here


def list_help_address(actor: Actor, user: User) -> Iterator[Belonging]:
    if actor.is_staff and get_cluster().help_email.lower() == user.email:
        yield Belonging(
            key="help-address",
            label=_("Replies to the cluster's emails go to %(email)s", email=user.email),
            detail=_("Replies will go to the successor or to somebody else in the secretariat."),
            for_successor=_("Replies to the cluster's emails"),
            pass_on=partial(_replace_address, actor, user),
        )


def follow_help_address(actor: Actor, user: User, old: str) -> None:
    """Let replies follow somebody in the secretariat to their new address."""
    if get_cluster().help_email.lower() == old and user.id in list_staff():
        _store(actor, user.email)


def _replace_address(actor: Actor, leaver: User, successor_id: int | None) -> bool:
    # Only somebody who has accepted is known to read their address. The successor comes first.
    readers = [user for user in list_holders({Role.SECRETARIAT}, today_here()) if user.id != leaver.id]
    readers.sort(key=lambda user: user.id != successor_id)
    if not readers:
        return False
    _store(actor, readers[0].email)
    return readers[0].id == successor_id


def _store(actor: Actor, email: str) -> None:
    cluster = get_cluster()
    before = {"help_email": cluster.help_email}
    cluster.help_email = email
    record(actor, "cluster.changed", "cluster", cluster.id, before=before, after={"help_email": cluster.help_email})
