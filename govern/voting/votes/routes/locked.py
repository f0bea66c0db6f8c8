"""Why a reader has no ballot to cast in an open vote, and the way out."""

from dataclasses import dataclass

from flask import current_app, url_for
from flask_babel import gettext as _
from flask_login import current_user

from govern.finance.dues.queries.standing import standing_of
from govern.kernel.actor import Capacity
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.roll import told_later
from govern.voting.votes.queries.ballots import OwnLine
from govern.voting.votes.queries.records import VoteDetail
from govern.voting.votes.routes.words import by_another
from govern.voting.votes.rules.access import may_cast
from govern.voting.votes.rules.precedence import may_replace, rank_of
from govern.web.access import actor


@dataclass(frozen=True, slots=True)
class Locked:
    """What is told in the place of the ballot: why there is none, and the way out."""

    title: str
    cause: str
    href: str | None = None
    href_text: str | None = None


def locked(vote: VoteDetail, own: OwnLine) -> Locked | None:
    """The locked ballot for this reader, or None when the ballot is open to it or not its business."""
    address = current_user.cluster.help_email
    ask = f"mailto:{address}" if address else None
    if own.recused:
        cause = _("Reason: %(ground)s. The papers of this item are not shown to you.", ground=own.ground)
        way_out = _(
            "If the reason is wrong, write to the secretariat soon: it can withdraw the vote and open it again."
        )
        return Locked(
            _("You may not vote: conflict of interest"), f"{cause} {way_out}", ask, _("Write to the secretariat")
        )
    assembly = vote.body_kind is BodyKind.ASSEMBLY
    if not (actor().capacity is Capacity.MEMBER if assembly else actor().body_id == vote.body_id):
        return None
    if own.elector is None:
        cause = _("Your organisation could not vote on the day this vote opened.")
        return Locked(_("You cannot vote here"), cause, ask, _("Write to the secretariat"))
    if not own.elector.entitled:
        return _without_vote(vote, own)
    if not may_cast(actor()):
        cause = _("Only the delegate or a deputy votes for %(name)s.", name=own.elector.label)
        return Locked(_("You cannot vote here"), cause, ask, _("Write to the secretariat"))
    return _outranked(own)


def _without_vote(vote: VoteDetail, own: OwnLine) -> Locked:
    """What the roll said on its day; where dues were late, what they are today, so that nobody pays twice."""
    title, elector, frozen_on = _("You cannot vote on this"), own.elector, vote.vote.record_date
    if elector is None or frozen_on is None:
        raise AssertionError("an elector stands on a roll with a record date")
    told = told_later(elector.reason, frozen_on, "you have")
    if told == elector.reason:
        fixed = _("Changes since the vote opened count from the next vote on.")
        return Locked(title, f"{told} {fixed}")
    if elector.member_id is None or "dues.restore" not in current_app.view_functions:
        return Locked(title, told)
    standing = standing_of(elector.member_id, today_here())
    if not standing.good:
        still = _("It is still unpaid. Once it is paid, or a plan is agreed, you can vote from the next vote on.")
        return Locked(title, f"{told} {still}", url_for("dues.restore"), _("Get the vote back"))
    settled = _("It has been paid or settled since. You can vote from the next vote on.")
    return Locked(title, f"{told} {settled}")


def _outranked(own: OwnLine) -> Locked | None:
    """What a representative is told whose ballot rules.precedence would refuse."""
    if own.gates.bound:
        cause = _("You also act for somebody with a conflict of interest. Another representative can vote.")
        return Locked(_("You cannot vote here"), cause)
    if may_replace(rank_of(actor()), own.gates.standing_rank, same_person=not by_another(own)):
        return None
    cause = _("The delegate or another deputy has already voted. You cannot change that vote.")
    return Locked(_("%(name)s has voted", name=own.elector.label if own.elector else ""), cause)
