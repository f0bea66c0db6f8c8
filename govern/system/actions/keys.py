"""Ask for the recovery key, and set it."""

from govern.kernel.actor import Actor
from govern.kernel.encryption import public_half
from govern.kernel.errors import InputError, NotAllowedError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.system import mails
from govern.system.queries.keys import check_may_make_key, find_recovery_key, get_overseers
from govern.system.rules.access import may_make_recovery_key


def ask_for_key(actor: Actor) -> None:
    mails.ask_for_key(actor, get_overseers())


def set_recovery_key(actor: Actor, *, shown: str, typed: str) -> None:
    """Log the public half of the key that was ``shown``, once its maker has proved to have kept it."""
    if not may_make_recovery_key(actor):
        raise NotAllowedError
    check_may_make_key(actor)
    public = public_half(typed)
    if public != public_half(shown):
        raise InputError(
            _(
                "The key you entered does not match the one on this page. "
                "Save the key shown, then paste it from where you saved it."
            )
        )
    earlier = find_recovery_key()
    if earlier is not None and earlier.public == public:  # the form was sent twice
        return
    before = {"public": earlier.public} if earlier else None
    record(actor, "recovery_key.made", "backup", "key", before=before, after={"public": public})
    mails.tell_new_key(actor, earlier)
