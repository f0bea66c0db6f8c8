"""What standards ask of people, for Home and for the page on which a member leaves."""

from datetime import date
from typing import Any

from sqlalchemy import Date, Select, case, exists, func, literal, select, union_all
from sqlalchemy.orm import aliased

from govern.kernel.actor import Actor, Capacity
from govern.pending import select_item
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.standards.models import Answer, Evidence, Instrument, SourceChange, Waiting
from govern.standards.queries.editions import NAME, UNSETTLED, binds
from govern.standards.queries.evidence import concerns, in_effect, unchecked_evidence, unchecked_requests
from govern.standards.rules.commitments import Verdict
from govern.tasks.rules import answers_for


def pending_items(actor: Actor) -> Select[Any] | None:
    """Kinds "commitments", "agreement", "no_partner", "returned" and "law" for members, "checks" for checkers."""
    own, today, parts = answers_for(actor).member_id, today_here(), []
    if own is not None:
        clauses, due_on = func.sum(Waiting.clauses), func.min(Waiting.due_on, type_=Date)
        waiting = select_item("commitments", Waiting.member_id, clauses, due_on=due_on).group_by(Waiting.member_id)
        law = select_item("law", SourceChange.id, NAME, SourceChange.note, due_on=SourceChange.from_on)
        parts += [
            waiting.where(Waiting.member_id == own),
            _agreements("agreement", own, today).where(Evidence.partner_id == own, Evidence.confirmed_at.is_(None)),
            _agreements("no_partner", own, today).where(Evidence.lapse_told_to == own),
            _returned(own, today),
            law.join(Instrument).where(UNSETTLED, binds(own)),
        ]
    if actor.is_staff or actor.capacity is Capacity.SEAT:
        unchecked = union_all(
            select(Evidence.id).where(unchecked_evidence(actor, today)),
            select(Answer.id).where(unchecked_requests(actor, today)),
        ).subquery()
        number = select(func.count().label("number")).select_from(unchecked).subquery()
        parts.append(select_item("checks", literal(0), number.c.number).where(number.c.number > 0))
    return select(union_all(*parts).subquery("standard_needs")) if parts else None


def _returned(member_id: int, day: date) -> Select[Any]:
    """Evidence that was sent back, until the member ends it or hands in something else."""
    later = aliased(Evidence)
    followed = exists().where(later.member_id == member_id, later.added_at > Evidence.checked_at)
    found = select_item("returned", Evidence.id, Evidence.title).where(Evidence.member_id == member_id)
    return found.where(Evidence.verdict == Verdict.RETURNED, in_effect(day), ~followed)


def held_by(member_id: int, day: date) -> Select[Any]:
    """The agreements that rest on a member."""
    return _agreements("agreement", member_id, day).where(Evidence.confirmed_at.is_not(None))


def _agreements(kind: str, member_id: int, day: date) -> Select[Any]:
    """With the name of the other side."""
    other = case((Evidence.member_id == member_id, Evidence.partner_id), else_=Evidence.member_id)
    found = select_item(kind, Evidence.id, Member.name, Evidence.title).join(Member, Member.id == other)
    return found.where(concerns(member_id), in_effect(day))
