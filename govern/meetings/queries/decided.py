"""The decisions that are written under agenda items."""

from collections.abc import Sequence

from sqlalchemy import ColumnElement, Select, exists, select
from sqlalchemy.orm import contains_eager, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.kernel.canonical import digest
from govern.meetings.models import ActionItem, AgendaItem, DocumentTask, ItemDecision, SettledElection
from govern.meetings.rules.lifecycle import MinutesState
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.minuted import StatedResult

IS_DRAFT = ItemDecision.decision_id.is_(None)
IS_SETTLED = exists().where(ItemDecision.vote_id == Vote.id) | exists().where(SettledElection.vote_id == Vote.id)
"""Condition on Vote: some minutes give its outcome."""


def get_decided(decided_id: int) -> ItemDecision:
    return fetch(ItemDecision, decided_id)


def list_decided(meeting_id: int, *conditions: ColumnElement[bool]) -> Sequence[ItemDecision]:
    """Return those of a meeting in the order of its agenda."""
    statement = (
        select(ItemDecision)
        .join(ItemDecision.item)
        .options(contains_eager(ItemDecision.item))
        .where(AgendaItem.meeting_id == meeting_id, *conditions)
        .order_by(AgendaItem.position, ItemDecision.id)
    )
    return db.session.scalars(statement).all()


def has_confirmed_decision(meeting_id: int) -> bool:
    return any(not decided.annulled_at for decided in list_decided(meeting_id, ~IS_DRAFT))


def mark_of(decided: ItemDecision, profile_id: int, result: StatedResult, *, confidential: bool) -> str:
    """Return a hash of what the confirming person reads."""
    words = [decided.title, decided.text, decided.mover]
    if decided.replaces_number:
        words += [decided.replaces_number, decided.paragraphs]
    return digest([decided.id, words, profile_id, result.to_text(), confidential])


def decided_by_item(meeting_id: int) -> dict[int, list[ItemDecision]]:
    found: dict[int, list[ItemDecision]] = {}
    for decided in list_decided(meeting_id):
        found.setdefault(decided.item_id, []).append(decided)
    return found


def find_decided(decision_id: int | None) -> ItemDecision | None:
    """Return the line of the minutes from which a decision in the register comes, if it comes from one."""
    statement = select(ItemDecision).where(ItemDecision.decision_id == decision_id, ~IS_DRAFT)
    return db.session.scalar(statement.options(joinedload(ItemDecision.item).joinedload(AgendaItem.meeting)))


def find_earlier(item: AgendaItem, number: str | None) -> ItemDecision | None:
    """Return the decision with this number if it is under this item, and so has the same readers."""
    if not number:
        return None
    statement = select(ItemDecision).join(ItemDecision.decision)
    return db.session.scalar(statement.where(Decision.number == number, ItemDecision.item_id == item.id))


def find_successor(number: str) -> ItemDecision | None:
    """Return the confirmed decision that was entered to replace the one with this number."""
    return db.session.scalar(select(ItemDecision).where(ItemDecision.replaces_number == number, ~IS_DRAFT))


def select_items_with_entries(meeting_id: int) -> Select[int]:
    """Select the keys of the items under which a decision or a task is written."""
    has_decision = exists().where(ItemDecision.item_id == AgendaItem.id)
    has_task = exists().where(ActionItem.item_id == AgendaItem.id) | exists().where(
        DocumentTask.item_id == AgendaItem.id
    )
    return select(AgendaItem.id).where(AgendaItem.meeting_id == meeting_id, has_decision | has_task)


def list_replaceable(meeting_id: int, *, by: ItemDecision | None = None) -> dict[str, ItemDecision]:
    """Return, by number, the meeting's confirmed decisions that nothing replaces yet, or only ``by``."""
    return pick_replaceable(list_decided(meeting_id), by=by)


def pick_replaceable(written: Sequence[ItemDecision], *, by: ItemDecision | None = None) -> dict[str, ItemDecision]:
    taken = {decided.replaces_number for decided in written if decided is not by}
    confirmed = {decided.decision.number: decided for decided in written if decided.decision}
    return {number: decided for number, decided in confirmed.items() if number not in taken}


def select_standing_replacement(number: str) -> Select[str]:
    """Select the number of the decision that stands in place of this one, past any that were undone in turn."""
    confirmed = (
        select(Decision.number, Vote.annulled_at)
        .select_from(ItemDecision)
        .join(ItemDecision.decision)
        .join(ItemDecision.vote)
    )
    first = confirmed.where(ItemDecision.replaces_number == number).cte(recursive=True)
    further = confirmed.join(first, ItemDecision.replaces_number == first.c.number)
    replacements = first.union(further)
    return select(replacements.c.number).where(replacements.c.annulled_at.is_(None))


def find_item_to_correct(undone: Decision) -> AgendaItem | None:
    """Return the item under which an undone decision can still be entered again, unless that has been done."""
    decided = find_decided(undone.id)
    if decided is None or decided.item.minutes_state is MinutesState.APPROVED:
        return None
    return decided.item if undone.number in list_replaceable(decided.item.meeting_id) else None
