"""Tell those who watch over the secretariat of the recovery key and of findings."""

from collections.abc import Collection, Iterable

from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user, list_holders
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Item, Listing, Part, Parts, Quote
from govern.system.rules.access import OVERSEERS
from govern.system.rules.keys import RecoveryKey

MOST_LISTED = 20


def ask_for_key(actor: Actor, keepers: Iterable[User]) -> None:
    text = _(
        "%(name)s has asked you to create the recovery key. Downloaded backups can be opened only"
        " with this key, and the secretariat must not have it. Only one auditor or chair needs to"
        " do this.",
        name=actor.signature,
    )
    _tell(keepers, f"key-asked:{today_here()}", _("Create the recovery key for our backups"), text)


def tell_new_key(actor: Actor, earlier: RecoveryKey | None) -> None:
    readers = _holders((*OVERSEERS, Role.ADMIN))
    text: list[Part] = [
        _(
            "%(name)s has created a new recovery key. Backups downloaded from now on can be opened only with this key.",
            name=actor.signature,
        ),
        _(
            "A backup contains all ballots and complaints. If this person should not have the key, "
            "tell the board at once."
        ),
    ]
    if earlier is not None:
        text.append(_("Keep the previous key for as long as you keep backups downloaded before this change."))
        # Their office may have been ended just to get them out of the way.
        last_keeper = get_user(earlier.user_id)
        if last_keeper.active and last_keeper not in readers:
            readers.append(last_keeper)
    _tell(readers, f"key-made:{clock.now().isoformat()}", _("A new recovery key has been created"), text)


def tell_answer(actor: Actor, faults: Collection[str], reason: str, *, accepted: bool) -> None:
    if accepted:
        subject = _("Errors in the records accepted")
        text = _("%(name)s has accepted these errors in the records.", name=actor.signature)
    else:
        subject = _("Errors in the records not accepted: proposal refused")
        text = _("%(name)s has refused to accept these errors in the records.", name=actor.signature)
    readers = _holders((*OVERSEERS, Role.ADMIN))
    _tell(
        readers,
        f"findings-answered:{clock.now().isoformat()}",
        subject,
        [text, list_faults(faults), Quote(reason, _("Reason"))],
    )


def list_faults(faults: Collection[str]) -> Listing:
    lines = [str(fault) for fault in faults][:MOST_LISTED]
    if len(faults) > MOST_LISTED:
        lines.append(_("%(number)s more", number=len(faults) - MOST_LISTED))
    return Listing([Item(line) for line in lines])


def _holders(roles: Collection[Role]) -> list[User]:
    return list(list_holders(roles, today_here()))


def _tell(readers: Iterable[User], key: str, subject: str, text: Parts) -> None:
    for user in readers:
        with translated_for(user):
            queue_mail(
                key=f"system:{key}:{user.id}",
                to=user.email,
                subject=subject,
                text=text,
                button=(_("See what to do"), link("/settings/system", "")),
                user_id=user.id,
            )
