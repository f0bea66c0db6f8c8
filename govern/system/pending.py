"""To-do items about a copy away from the server: the recovery key, and a download each month."""

from collections.abc import Iterator
from datetime import date

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingItem, PendingKind
from govern.people.installation.rules.signs import OK
from govern.system.queries.copies import get_copies
from govern.system.queries.keys import check_may_make_key, explain_no_download, find_recovery_key, list_overseers
from govern.system.rules.access import may_make_recovery_key, may_say_how_copies_leave
from govern.system.rules.copies import copy_sign
from govern.system.rules.keys import needs_key

COPY = PendingKind(name="copy", menu_entry="settings", icon="download", action=_("See what to do"))
RECOVERY_KEY = PendingKind(
    name="recovery-key", menu_entry="settings", icon="key-round", action=_("Create the recovery key"), personal=True
)


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    keeps_copies = may_say_how_copies_leave(actor)
    keeps_key = may_make_recovery_key(actor)
    if not keeps_copies and not keeps_key:
        return
    copies = get_copies()
    # The first backup comes by itself within a day, and has a sign of its own if it does not.
    if not copies.has_backup or copies.other_way_since is not None:
        return
    if keeps_copies and copy_sign(copies, clock.now()).level != OK:
        yield PendingItem(
            COPY,
            headline=_("Store a backup off-site"),
            link=link_to("system.index", _anchor="download"),
            detail=explain_no_download(find_recovery_key()),
        )
    if keeps_key and _should_make_key(actor):
        yield PendingItem(RECOVERY_KEY, _("Backups need a recovery key"), link_to("system.recovery_key"))


def _should_make_key(actor: Actor) -> bool:
    overseer_ids = {user.id for user in list_overseers()}
    if actor.user_id not in overseer_ids or not needs_key(find_recovery_key(), overseer_ids):
        return False
    try:
        check_may_make_key(actor)
    except RuleBrokenError:  # appointed too recently
        return False
    return True
