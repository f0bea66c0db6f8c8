"""To-do items of those who hold a part of the key to a secret vote."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, and_, bindparam, exists, or_

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.voting.secret_ballots.models import KeyHolder
from govern.voting.votes.models import Vote
from govern.voting.votes.pending import select_votes_with_rule
from govern.voting.votes.queries.lists import ballots_are_readable, in_state
from govern.voting.votes.rules.lifecycle import VoteState

PASSPHRASE = PendingKind(
    name="key",
    menu_entry="votes",
    icon="key-round",
    action=_("Set your passphrase"),
    headline_for_many=lambda num: ngettext("%(num)s passphrase to set", "%(num)s passphrases to set", num),
    personal=True,
)
SEALED_BALLOTS = PendingKind(
    name="unseal",
    menu_entry="votes",
    icon="lock-open",
    action=_("Open the ballots"),
    headline_for_many=lambda num: ngettext(
        "Ballots need to be opened for %(num)s vote", "Ballots need to be opened for %(num)s votes", num
    ),
    personal=True,
)
# The vote cannot open until this holder has set a passphrase.
_LACKS_PASSPHRASE = and_(in_state(VoteState.PREPARED), KeyHolder.ready_at.is_(None))
# The vote has closed, and this holder has not given their part.
_LACKS_PART = and_(in_state(VoteState.CLOSED), Vote.secret.is_(True), KeyHolder.given_at.is_(None))


def _list_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    for vote in fetch_rows(_select_without_passphrase(), user_id=actor.user_id):
        yield PendingItem(
            PASSPHRASE,
            headline=_("Set your passphrase: %(title)s", title=vote.title),
            link=link_to("secret_ballots.passphrase", vote_id=vote.id),
            detail=vote.rule_name,
            due_at=vote.due_at,
        )
    for vote in fetch_rows(_select_still_sealed(), user_id=actor.user_id):
        yield PendingItem(
            SEALED_BALLOTS,
            headline=_("Open the ballots: %(title)s", title=vote.title),
            link=link_to("secret_ballots.ceremony", vote_id=vote.id),
            detail=vote.rule_name,
            due_at=vote.due_at,
        )


KEY_DUTIES = RareItems(
    concerns=lambda _actor: True,
    any_waits=exists().where(KeyHolder.vote_id == Vote.id, or_(_LACKS_PASSPHRASE, _LACKS_PART)),
    list_items=_list_items,
)


@build_once
def _select_without_passphrase() -> Select[*tuple[Any, ...]]:
    return _select_votes_of_holder().where(_LACKS_PASSPHRASE)


@build_once
def _select_still_sealed() -> Select[*tuple[Any, ...]]:
    return _select_votes_of_holder().where(_LACKS_PART, ~ballots_are_readable())


def _select_votes_of_holder() -> Select[*tuple[Any, ...]]:
    return (
        select_votes_with_rule()
        .join(KeyHolder, KeyHolder.vote_id == Vote.id)
        .where(KeyHolder.user_id == bindparam("user_id"))
    )
