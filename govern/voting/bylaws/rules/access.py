"""Who may read by-laws, and who may write them."""

from typing import Protocol

from govern.kernel.actor import Actor, Capacity, Role


def may_read_bylaws(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the statutes, with every version."""
    return actor.capacity is not Capacity.NONE


def may_write_bylaws(actor: Actor, *_objects: object) -> bool:
    """The secretariat may record statutes that were adopted, and draft new versions with a motion."""
    return actor.is_staff


def may_confirm_paper_vote(actor: Actor, *_objects: object) -> bool:
    """The secretariat and chairs may confirm a vote on paper that somebody else entered, drop it or undo it."""
    return actor.is_staff or actor.has(Role.CHAIR)


class EnteredVote(Protocol):
    """What decides who reads a vote on paper."""

    confirmed: bool
    earlier: bool
    profile_id: int | None
    tariff_draft_id: int | None


def may_read_paper_vote(actor: Actor, vote: EnteredVote) -> bool:
    """Everybody may read the record of a vote on paper about a rule or fee scale, or of which members were told.
    The secretariat, chairs and auditors may read every such record."""
    if may_confirm_paper_vote(actor) or actor.has(Role.AUDITOR):
        return True
    # Others read earlier decisions in the register. What was dropped or undone may never have been meant for them.
    was_told = vote.confirmed and not vote.earlier
    is_bylaw = vote.profile_id is not None or vote.tariff_draft_id is not None
    return may_read_bylaws(actor) and (was_told or is_bylaw)
