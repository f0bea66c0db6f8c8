"""Recording a vote on paper takes two people, and so does undoing the record."""

from dataclasses import replace

from sqlalchemy import ColumnElement, exists, select

from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES, Actor, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.paper_decisions.queries import (
    READY_TO_CONFIRM,
    is_on_budget,
    list_closed_entries,
    list_elected_by,
    list_entries,
)
from govern.pending import PendingKind
from govern.people.accounts.queries.signed_in import find_actor
from govern.second_person import OpenRequest, RequestKind
from govern.voting.bylaws.models import PaperVote
from govern.voting.votes.models import Decision, PaperDecision
from govern.voting.votes.queries.access import barred_for

_UNDO_WAITS = PaperVote.undone_at.is_(None) & PaperVote.undo_asked_by_id.is_not(None)


def describe_paper_request(paper_vote: PaperVote, *, open_to_all: bool = False, may_elect: bool = True) -> OpenRequest:
    """Describe the request to confirm a record or, once it is confirmed, to undo it.

    ``open_to_all``: the caller knows that no entry is confidential, which spares a query. So does
    ``may_elect``, where none is an election.
    """

    def reads_all(actor: Actor) -> bool:
        return open_to_all or actor.is_staff or not list_closed_entries(actor, paper_vote)

    request = OpenRequest(
        PAPER_VOTE,
        headline=_("Confirm a paper vote: %(title)s", title=paper_vote.title),
        link=link_to("paper_votes.show", paper_vote_id=paper_vote.id),
        asked_by_id=paper_vote.entered_by_id,
        asked_by=paper_vote.entered_by,
        is_open_to=reads_all,
        key=paper_vote.id,
        bars_stand_in=lambda actor: _has_conflict(actor, paper_vote),
    )
    if not paper_vote.confirmed:
        waits_to_elect = may_elect and paper_vote.settled_at is None
        return replace(request, conflicted_ids=list_elected_by(paper_vote)) if waits_to_elect else request
    return replace(
        request,
        kind=PAPER_UNDO,
        headline=_("Approve the request to undo the record of a paper vote: %(title)s", title=paper_vote.title),
        asked_by_id=paper_vote.undo_asked_by_id,
        asked_by=paper_vote.undo_asked_by or "",
        reason=paper_vote.undo_reason or "",
    )


def _has_conflict(stand_in: Actor, paper_vote: PaperVote) -> bool:
    for entry in list_entries(paper_vote):
        is_election = entry.outcome == "elected"
        if is_election and stand_in.name.casefold() in entry.text.casefold():
            return True
        # An entry holds only words, and does not say which members gain a seat or money by it.
        if stand_in.members and (is_election or is_on_budget(entry)):
            return True
    return paper_vote.confirmed and _was_recused(stand_in, paper_vote)


def _was_recused(stand_in: Actor, paper_vote: PaperVote) -> bool:
    with_seats = find_actor(stand_in.user_id, stand_in.capacity_key) or stand_in
    # An auditor reads everything, but does not decide on a matter in which they have an interest.
    barred = barred_for(replace(with_seats, heeds_conflicts=True))
    statement = select(Decision.vote_id).join(PaperDecision).where(PaperDecision.paper_vote_id == paper_vote.id)
    return any(barred.hides(vote_id) for vote_id in db.session.scalars(statement))


def _list_requests(waits: ColumnElement[bool]) -> list[OpenRequest]:
    has_closed_entry = exists().where(PaperDecision.paper_vote_id == PaperVote.id, PaperDecision.confidential)
    has_election = exists().where(PaperDecision.paper_vote_id == PaperVote.id, PaperDecision.outcome == "elected")
    rows = db.session.execute(select(PaperVote, has_closed_entry, has_election).where(waits).order_by(PaperVote.id))
    return [
        describe_paper_request(paper_vote, open_to_all=not is_closed, may_elect=elects)
        for paper_vote, is_closed, elects in rows
    ]


PAPER_VOTE = RequestKind(
    PendingKind(
        name="paper_vote",
        menu_entry="votes",
        icon="scale",
        action=_("Compare"),
        personal=True,
        headline_for_many=lambda num: ngettext("%(num)s paper vote to confirm", "%(num)s paper votes to confirm", num),
    ),
    roles=STAFF_ROLES | {Role.CHAIR},
    any_waits=select(PaperVote.id).where(READY_TO_CONFIRM).exists(),
    list_waiting=lambda: _list_requests(READY_TO_CONFIRM),
)
PAPER_UNDO = RequestKind(
    PendingKind(name="paper_undo", menu_entry="votes", icon="undo-2", action=_("Answer"), personal=True),
    roles=PAPER_VOTE.roles,
    any_waits=exists().where(_UNDO_WAITS),
    list_waiting=lambda: _list_requests(_UNDO_WAITS),
)
