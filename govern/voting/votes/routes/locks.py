"""Why a reader has no ballot to cast in an open vote, and the way out."""

from dataclasses import dataclass

from flask import url_for
from flask_babel import gettext as _
from flask_login import current_user

from govern.finance.dues.queries.accounts import standing_of
from govern.kernel.actor import Capacity
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.roll import explain_no_vote
from govern.voting.votes.queries.ballots import OwnElector
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes.labels import by_another
from govern.voting.votes.rules.access import may_cast_ballot
from govern.voting.votes.rules.casting import AWAY, PREDECESSOR_VOTED, has_predecessor_voted, may_replace, rank_of
from govern.web.access import actor


@dataclass(frozen=True, slots=True)
class BallotLock:
    """What is told in the place of the ballot: why there is none, and the way out."""

    title: str
    cause: str
    href: str | None = None
    href_text: str | None = None
    is_temporary: bool = False


def find_ballot_lock(vote: VoteDetail, own: OwnElector) -> BallotLock | None:
    """Return why this reader has no ballot to cast; None if they have one, or do not belong to the body."""
    address = current_user.cluster.help_email
    mailto = f"mailto:{address}" if address else None
    if own.recused:
        cause = _("Reason: %(ground)s. You cannot see the documents for this item.", ground=own.ground)
        way_out = _(
            "If you dispute the reason, write to the secretariat as soon as you can. "
            "The secretariat can withdraw the vote and open it again."
        )
        return BallotLock(
            _("You cannot vote on this: conflict of interest"),
            f"{cause} {way_out}",
            mailto,
            _("Write to the secretariat"),
        )
    if vote.body_kind is BodyKind.ASSEMBLY:
        is_of_body = actor().capacity is Capacity.MEMBER
    else:
        is_of_body = actor().body_id == vote.body_id
    if not is_of_body:
        return None
    if own.elector is None:
        cause = _("Your organisation was not entitled to vote on the day this vote opened.")
        return BallotLock(_("You cannot take part in this vote"), cause, mailto, _("Write to the secretariat"))
    if not own.elector.entitled:
        return _lock_without_vote(vote, own)
    if not may_cast_ballot(actor()):
        cause = _("Only the voting representative or a deputy can vote on behalf of %(name)s.", name=own.elector.label)
        return BallotLock(_("You cannot take part in this vote"), cause, mailto, _("Write to the secretariat"))
    # The member or seat can vote, but this person may be absent, have a conflict, or be outranked.
    return _lock_by_gates(own)


def _lock_without_vote(vote: VoteDetail, own: OwnElector) -> BallotLock:
    """Give the reason from the frozen roll. For late dues add how they stand today, so that nobody pays twice."""
    title = _("You cannot take part in this vote")
    elector = own.elector
    frozen_on = vote.vote.record_date
    if elector is None or frozen_on is None:
        raise AssertionError("an elector stands on a roll with a record date")
    reason = explain_no_vote(elector.reason, frozen_on, "you have")
    # Only a reason about late dues is reworded, so an unchanged one has another cause.
    if reason == elector.reason:
        fixed = _("Changes made since the vote opened will apply from the next vote.")
        return BallotLock(title, f"{reason} {fixed}")
    if elector.member_id is None:
        return BallotLock(title, reason)
    standing = standing_of(elector.member_id, today_here())
    if not standing.good:
        still = _(
            "The amount is still unpaid. Once it is paid, or a payment plan is agreed, you can take "
            "part from the next vote onwards."
        )
        return BallotLock(title, f"{reason} {still}", url_for("dues.restore"), _("Regain voting rights"))
    settled = _("The amount has since been paid or settled. You can take part from the next vote onwards.")
    return BallotLock(title, f"{reason} {settled}")


def _lock_by_gates(own: OwnElector) -> BallotLock | None:
    """Return why this person cannot cast the ballot of a member or seat that has a vote, or None if they can.

    These are the refusals that casting would give, told beforehand.
    """
    if own.gates.elsewhere is not None:
        cause = _(
            "You have already voted on behalf of %(elsewhere)s. Each person can vote only once.",
            elsewhere=own.gates.elsewhere,
        )
        return BallotLock(_("You cannot take part in this vote"), cause)
    if own.gates.bound:
        cause = _(
            "You cannot take part in this vote because you also represent somebody with a conflict of interest. "
            "Another representative can vote instead."
        )
        return BallotLock(_("You cannot take part in this vote"), cause)
    if own.gates.away:
        return BallotLock(_("You are not recorded as present"), str(AWAY), is_temporary=True)
    if has_predecessor_voted(actor(), own.gates):
        return BallotLock(_("You cannot take part in this vote"), str(PREDECESSOR_VOTED))
    # A deputy cannot replace the ballot of the delegate or of a higher deputy.
    if may_replace(rank_of(actor()), own.gates.standing_rank, same_person=not by_another(own)):
        return None
    cause = _("The voting representative or another deputy has already voted. You cannot change that vote.")
    return BallotLock(_("%(name)s has voted", name=own.elector.label if own.elector else ""), cause)
