"""Decisions in minutes that speak of dues. Words change no fee scale, so whoever bills is reminded of them."""

from datetime import date

from sqlalchemy import exists, select

from govern.database import start_of_day_here
from govern.extensions import db
from govern.finance.dues.models import Tariff
from govern.meetings.models import ItemDecision
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision, Subject, Vote
from govern.voting.votes.queries.register import is_in_force
from govern.voting.votes.rules.subjects import TARIFF
from govern.words import pattern_of

YEARS_AHEAD = 2
"""Dues are seldom decided earlier than this before their year."""
_DUES = pattern_of("minutes", "dues")


def list_decisions_on_dues(year: int) -> list[Decision]:
    """Return the recent ones in force that no fee scale names as its source. Only for the secretariat."""
    since = date(max(year - YEARS_AHEAD, 2), 1, 1)
    adopts_tariff = exists().where(Subject.motion_id == Vote.motion_id, Subject.kind == TARIFF)
    is_named = exists().where(Tariff.adopted_by.contains(Decision.number))
    statement = (
        select(Decision, ItemDecision.text)
        .join(ItemDecision, ItemDecision.decision_id == Decision.id)
        .join(Vote, Vote.id == Decision.vote_id)
        .where(is_in_force(today_here()), Decision.decided_at >= start_of_day_here(since), ~adopts_tariff, ~is_named)
        .order_by(Decision.id)
    )
    return [decision for decision, text in db.session.execute(statement) if _DUES.search(f"{decision.title} {text}")]
