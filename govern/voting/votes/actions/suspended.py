"""Tell a member whose vote is suspended of a notice and of an opening, and why it has no vote.

The reason may be a debt, so it does not go to the unconfirmed address of somebody who is only invited.
"""

from dataclasses import replace
from functools import partial

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.shape import parts_of
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.roll import RollLine, explain_before_opening, explain_no_vote, is_vote_suspended
from govern.voting.votes.actions.mails import Letter, Writer, list_readers, tell
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.roll import roll_of_prepared


def tell_suspended_of_notice(vote: Vote, write: Writer) -> None:
    """Send them the notice that the voters get, while they can still regain their vote."""
    for line in roll_of_prepared(vote, get_profile(vote.profile_id), today_here()):
        if is_vote_suspended(line.reason):
            key = f"suspended-notice-{vote.id}-{line.member_id}-{vote.announced_at:%Y%m%d%H%M%S}"
            tell(vote, list_readers([(line.member_id, None)]), key, partial(_write_notice, write, line))


def _write_notice(write: Writer, line: RollLine) -> Letter:
    letter = write()
    no_vote = _("%(name)s cannot vote at the moment.", name=line.label)
    reason = str(explain_before_opening(line.reason))
    return replace(letter, said=[*parts_of(letter.said), f"{no_vote} {reason}"])


def tell_suspended_of_opening(vote: Vote) -> None:
    without_vote = select(Elector).where(Elector.vote_id == vote.id, Elector.entitled.is_(False))
    for elector in db.session.scalars(without_vote).all():
        if is_vote_suspended(elector.reason):
            key = f"suspended-opening-{vote.id}-{elector.id}"
            tell(vote, list_readers([(elector.member_id, None)]), key, partial(_write_opening, vote, elector))


def _write_opening(vote: Vote, elector: Elector) -> Letter:
    said = [
        _("A vote has opened in which %(name)s cannot vote.", name=elector.label),
        str(explain_no_vote(elector.reason, vote.record_date, "you have")),
        _("Changes made since the vote opened will apply from the next vote."),
    ]
    return Letter(_("You cannot take part in this vote"), said, perishable=True)
