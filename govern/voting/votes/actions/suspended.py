"""Tell a member whose vote is suspended of a notice and of an opening, and why it has no vote.

The reason may be a debt, so somebody who is only invited, and whose address is unconfirmed, is told without it.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.notices import note_mails
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import parts_of
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.roll import RollLine, explain_before_opening, explain_no_vote, is_vote_suspended
from govern.voting.votes.actions.mails import Letter, Writer, list_invited_for, list_readers, tell
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.reach import notice_topic
from govern.voting.votes.queries.roll import roll_of_prepared


def tell_suspended_of_notice(vote: Vote, write: Writer) -> None:
    """Send them the notice that the voters get, while they can still regain their vote."""
    for line in roll_of_prepared(vote, get_profile(vote.profile_id), today_here()):
        if is_vote_suspended(line.reason):
            key = f"suspended-notice-{vote.id}-{line.member_id}-{vote.announced_at:%Y%m%d%H%M%S}"
            reason = explain_before_opening(line.reason)
            told = _tell_member(vote, line.member_id, key, partial(_write_notice, write, line), reason)
            # It has had the notice, should it regain its vote.
            note_mails(notice_topic(vote.id), [(party_of(line.member_id, None), mail_key) for mail_key in told])


def _write_notice(write: Writer, line: RollLine, reason: str) -> Letter:
    letter = write()
    no_vote = _("%(name)s cannot vote at the moment.", name=line.label)
    return replace(letter, said=[*parts_of(letter.said), no_vote, str(reason)])


def tell_suspended_of_opening(vote: Vote) -> None:
    without_vote = select(Elector).where(Elector.vote_id == vote.id, Elector.entitled.is_(False))
    for elector in db.session.scalars(without_vote).all():
        if is_vote_suspended(elector.reason):
            key = f"suspended-opening-{vote.id}-{elector.id}"
            reason = explain_no_vote(elector.reason, vote.record_date, "you have")
            _tell_member(vote, elector.member_id, key, partial(_write_opening, elector), reason)


def _write_opening(elector: Elector, reason: str) -> Letter:
    said = [
        _("A vote has opened, but %(name)s cannot take part in it.", name=elector.label),
        str(reason),
        _("Changes made since the vote opened will apply from the next vote."),
    ]
    return Letter(_("You cannot take part in this vote"), said, perishable=True)


def _tell_member(vote: Vote, member_id: int | None, key: str, write: Callable[[str], Letter], reason: str) -> list[str]:
    """Write to the member's people, and return the keys of the mails."""
    readers = list_readers([(member_id, None)])
    invited = list_invited_for([(member_id, None)])
    tell(vote, readers, key, partial(write, reason))
    tell(vote, [], key, partial(write, ""), invited)
    users = [user for user, _role in readers] + [user for _post, user in invited]
    return [f"{key}-{user.id}" for user in users]
