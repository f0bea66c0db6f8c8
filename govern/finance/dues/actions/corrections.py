"""Let several steps change accounts as one, so that nobody hears of what was true only between two of them."""

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager

from govern.finance.dues.actions.accounts import recompute_accounts
from govern.finance.dues.actions.notices import CORRECTED, REMOVED, Change, HeldNotices, held_notices, tell_member
from govern.finance.dues.queries.accounts import standing_of, was_refunded
from govern.finance.dues.rules.standing import Standing
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here


@contextmanager
def as_one_change(actor: Actor) -> Iterator[Collection[int]]:
    """Hold back notices, then send one to each member whose debt or vote differs. Yield the members touched so far."""
    held = HeldNotices()
    token = held_notices.set(held)
    try:
        yield held.before.keys()
        held.is_complete = True
        if held.before:
            recompute_accounts(actor, list(held.before), on=today_here())
    finally:
        held_notices.reset(token)
    for member_id, before in held.before.items():
        _tell_result(member_id, before, held.changes[member_id])


def _tell_result(member_id: int, before: Standing, changes: Sequence[Change]) -> None:
    today = today_here()
    after = standing_of(member_id, today)
    enclosures = [change.enclosure for change in changes if change.enclosure]
    if after.balance_minor == before.balance_minor and after.good == before.good and not enclosures:
        return
    subject: str = _("We have corrected your account")
    if len(changes) == 1:
        subject = changes[0].subject
    text, *others = [change.text for change in changes] or [_("We have corrected your account.")]
    if after.owed_minor > before.owed_minor and was_refunded(member_id):
        others.append(_("Money that we have refunded to you does not count towards your dues."))
    for other in others:
        text = _("%(first)s %(second)s", first=text, second=other)
    kind = REMOVED if after.balance_minor > before.balance_minor else CORRECTED
    # An email carries one file. Further credit notes are named in its text, and are under Our dues.
    enclosure = next(iter(enclosures), "")
    change = Change(f"{kind}entry:{last_entry_id()}", member_id, today, subject, text, enclosure)
    tell_member(change, had_vote=before.good)
