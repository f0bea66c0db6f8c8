"""Casting a member's ballot under its proxy."""

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, NotFoundError, RuleBrokenError
from govern.people.interests.queries import check_confirmed
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.roll import check_resolution
from govern.voting.elections.actions.casting import put_content
from govern.voting.proxies import rules
from govern.voting.proxies.actions.granting import check_elector_has_vote
from govern.voting.proxies.queries.ballots import CarriedBallot, list_ballots_carried
from govern.voting.proxies.queries.proxies import find_elector, is_recused
from govern.voting.secret_ballots.actions.casting import put_sealed
from govern.voting.secret_ballots.queries.boxes import get_box
from govern.voting.votes.actions.casting import BallotSlot, put_ballot, until_stored
from govern.voting.votes.models import Proxy, Vote
from govern.voting.votes.rules.ballots import Content
from govern.voting.votes.rules.casting import ON_PAPER, PROXY, check_rank
from govern.voting.votes.rules.lifecycle import Choice, Room, VoteKind, check_open, state_of


def cast_by_proxy(actor: Actor, vote_id: int, proxy: Proxy, choice: Choice, *, mandate: str = "") -> str:
    """Cast or replace a member's answer to a motion under its proxy, and return the receipt code.

    A secret ballot is sealed just as the member's own would be.
    """

    def cast() -> str | None:
        vote, slot = _check_casting(actor, vote_id, proxy, VoteKind.MOTION, mandate)
        if vote.secret:
            return put_sealed(actor, vote, {"choice": choice.value}, slot, get_box(vote_id).public_key)
        return put_ballot(actor, vote_id, choice, slot)

    return until_stored(cast)


def mark_by_proxy(actor: Actor, vote_id: int, proxy: Proxy, content: Content, *, mandate: str = "") -> str:
    """Cast or replace a member's ballot between options under its proxy, and return the receipt code.

    ``content`` must have been read by ``votes.rules.ballots`` for this vote.
    """

    def cast() -> str | None:
        vote, slot = _check_casting(actor, vote_id, proxy, VoteKind.OPTIONS, mandate)
        if vote.secret:
            return put_sealed(actor, vote, content, slot, get_box(vote_id).public_key)
        return put_content(actor, vote_id, content, slot)

    return until_stored(cast)


def _check_casting(actor: Actor, vote_id: int, proxy: Proxy, kind: VoteKind, mandate: str) -> tuple[Vote, BallotSlot]:
    """Check that the actor may cast this member's ballot now, and return the vote and the slot for the ballot."""
    # The shared lock lets ballots pass each other, but not the closing of the vote.
    statement = select(Vote).where(Vote.id == vote_id).with_for_update(read=True, key_share=True)
    vote = db.session.scalar(statement.execution_options(populate_existing=True))
    if vote is None or vote.kind is not kind:
        raise NotFoundError
    now = clock.now()
    check_open(state_of(vote, now))
    if vote.room is Room.PAPER:
        raise RuleBrokenError(ON_PAPER)
    _check_holder(actor, proxy)
    elector = find_elector(proxy.member_id, vote_id)
    if elector is None:
        raise NotAllowedError(_("This member cannot take part in this vote."))
    check_elector_has_vote(elector, vote)
    rules.check_not_recused(actor.name, recused=is_recused(actor.user_id, vote_id))
    carried = _check_carried(actor, vote, proxy)
    check_confirmed(actor)
    standing_rank = None
    if carried.ballot is not None:
        standing_rank = carried.ballot.rank
        _check_may_replace(vote, standing_rank)
    resolution = ""
    if carried.mandate:
        resolution = check_resolution(elector.code, mandate, carried.mandate.number)
    slot = BallotSlot(
        elector_id=elector.id,
        code=elector.code,
        block=elector.block or 0,
        rank=PROXY,
        cast_at=now,
        proxy_id=proxy.id,
        standing_rank=standing_rank,
        resolution=resolution,
    )
    return vote, slot


def _check_carried(actor: Actor, vote: Vote, proxy: Proxy) -> CarriedBallot:
    """Return the ballot that the proxy gives in this vote. Refuse if it gives none, or is over the holder's limit."""
    all_carried = list_ballots_carried(actor, vote)
    for carried in all_carried:
        if carried.holds and carried.proxy.id == proxy.id:
            rules.check_cap(terms_of(vote).proxies, actor.name, rules.carried_before(carried, all_carried))
            return carried
    if vote.room:
        raise NotAllowedError(
            _("In a meeting, a proxy is valid only while its holder is present and the member that gave it is absent.")
        )
    raise NotAllowedError(_("This proxy does not cover this vote."))


def _check_may_replace(vote: Vote, rank: int) -> None:
    """Refuse to replace a ballot unless it was cast by proxy too, and the rule allows ballots to be changed."""
    check_rank(PROXY, rank, same_person=rank == PROXY)
    if not vote.may_change:
        raise RuleBrokenError(_("This vote has already been cast. The voting rule does not allow it to be changed."))


def _check_holder(actor: Actor, proxy: Proxy) -> None:
    """Refuse unless the actor holds the proxy, and it is accepted and not revoked."""
    # The lock makes a revocation wait for ballots that are under way, so that none slips in after it.
    db.session.refresh(proxy, with_for_update={"read": True})
    if not rules.is_holder(actor, proxy):
        raise NotAllowedError(_("Only the person named in the proxy can use it."))
    rules.check_proxy_counts(proxy)
