"""The amendments to a motion."""

from collections.abc import Mapping, Sequence

from sqlalchemy import select

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.people.bodies.queries import get_body_by_id
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.comments import MOST_SHOWN
from govern.voting.discussion.rules.amendments import UNDECIDED, AmendmentState, is_to_document, still_fits
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def list_amendments(motion_id: int, *, limit: int | None = MOST_SHOWN) -> Sequence[Amendment]:
    statement = select(Amendment).where(Amendment.motion_id == motion_id).order_by(Amendment.id).limit(limit)
    return db.session.scalars(statement).all()


def get_amendment(motion_id: int, number: int) -> Amendment:
    """Return an amendment to this motion, or raise NotFoundError."""
    amendment = db.session.get(Amendment, number)
    if amendment is None or amendment.motion_id != motion_id:
        raise NotFoundError
    return amendment


def is_undecided(amendment: Amendment) -> bool:
    """Return whether an amendment can be accepted, withdrawn or put to the vote, as it can again if its vote fell."""
    if amendment.state is not AmendmentState.VOTING or amendment.vote_id is None:
        return amendment.state is AmendmentState.PROPOSED
    return state_of(get_vote(amendment.vote_id), clock.now()) is VoteState.WITHDRAWN


def describe_decider(amendment: Amendment, vote: Vote) -> tuple[str, str]:
    """Return a label and the name of whoever settled an amendment. ``vote`` is the one on its motion."""
    if amendment.settled_by == SYSTEM.signature:
        # Govern only carries out the result of a vote, on this amendment or on a rival.
        return _("Decided by"), get_body_by_id(vote.body_id).name
    if amendment.state is AmendmentState.WITHDRAWN:
        return _("Withdrawn by"), amendment.settled_by
    if amendment.state is AmendmentState.ADOPTED:
        return _("Accepted by"), amendment.settled_by
    return _("Text changed by"), amendment.settled_by


def find_amendment_of(vote_id: int) -> Amendment | None:
    """Return the amendment that this vote decides, or None if the vote is on something else."""
    return db.session.scalar(select(Amendment).where(Amendment.vote_id == vote_id))


def find_last_try(amendment: Amendment) -> Vote | None:
    """Return the last vote on an amendment that was opened, or None."""
    statement = select(Vote).where(Vote.amendment_id == amendment.id, Vote.opens_at.is_not(None))
    return db.session.scalar(statement.order_by(Vote.id.desc()).limit(1))


def list_stranded_by(motion: Motion, successors: Mapping[str, texts.Clause]) -> list[Amendment]:
    """Return the undecided amendments to a motion's words that would lapse. ``successors``: new clauses by old key."""
    clauses = texts.split(motion.text)
    stranded = []
    for amendment in list_amendments(motion.id, limit=None):
        if amendment.state not in UNDECIDED or is_to_document(amendment) or figures.is_line(amendment.old_text):
            continue
        old = texts.find_clause(clauses, amendment.clause_key, amendment.old_hash)
        if old is None or not still_fits(amendment, successors.get(old.key)):
            stranded.append(amendment)
    return stranded
