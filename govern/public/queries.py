"""The rows of the public lists, and whether a decision can be one."""

from collections.abc import Callable, Mapping
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Select, select

from govern.conduct.queries import list_reports
from govern.conduct.rules import names_in
from govern.extensions import db
from govern.kernel.clock import local_day
from govern.meetings.models import AgendaItem
from govern.meetings.queries.lists import items_of_vote
from govern.meetings.rules.competition import sensitive_words
from govern.overview.queries.register import states_on
from govern.overview.rules import DecisionState
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.people.members.queries.register import list_public
from govern.public.models import Publication
from govern.public.rules import ABOUT_ONE, Published, why_not_public
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.queries.commitments import list_parties, list_shown
from govern.standards.queries.editions import in_force
from govern.voting.bylaws.queries import terms_of
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.votes import VoteDetail, select_details, subjects_of


def is_published(kind: Published, object_id: int = 0) -> bool:
    return db.session.get(Publication, (kind, object_id)) is not None


def _keys(kind: Published) -> Select[int]:
    return select(Publication.object_id).where(Publication.kind == kind)


class Row(NamedTuple):
    """One thing that anybody may read. ``facts``: as JSON has them; ``source``: what a page draws its text from."""

    key: str
    title: str
    updated: date
    facts: Mapping[str, Any]
    source: Any = None


def list_standards(today: date) -> list[Row]:
    rows = []
    for held in in_force(today):
        clauses = [
            {"code": each.code, "level": each.level.value, "text": each.words, "categories": list(each.binds)}
            for each in held.clauses
        ]
        facts = {"edition": held.edition.label, "since": held.since, "clauses": clauses}
        rows.append(Row(held.standard.code, held.standard.title, held.since, facts, held.text))
    return rows


def list_members(today: date) -> list[Row]:
    """A published report that names a member takes that standard from its list; no other finding shows here."""
    shown = list_shown(today, list_parties(today, Member.id.in_(_keys(Published.CONSENT))))
    broken = {(each.member_id, each.standard_id) for each in list_reports(today)}
    rows = []
    for member, _class in list_public(today):
        kept = [each.held.standard for each in shown if member.id in each.shown]
        facts = {
            "category": {"code": member.category.code, "name": member.category.name},
            "since": member.joined_on,
            "website": member.website if member.website.lower().startswith(("https://", "http://")) else None,
            "standards": [{"code": one.code, "title": one.title} for one in kept if (member.id, one.id) not in broken],
        }
        rows.append(Row(member.code, member.name, member.joined_on or today, facts, member.id))
    return rows


def list_decisions(today: date) -> list[Row]:
    """The newest first. One that was annulled or replaced stays, with its state."""
    zone, own = get_cluster().zone, (Publication.kind == Published.DECISION) & (Publication.object_id == Decision.id)
    statement = select_details().add_columns(Publication.at).join(Publication, own).where(~Vote.confidential)
    found = db.session.execute(statement.order_by(Decision.id.desc())).all()
    states, rows = states_on([row.Decision for row in found], today), []
    for row in found:
        sheet, decision = VoteDetail.of(row), row.Decision
        facts = {
            "body": sheet.body_name,
            "decided": local_day(decision.decided_at, zone),
            "outcome": decision.outcome,
            "state": states[decision.id][0].value,
            "text": sheet.words,
        }
        rows.append(Row(decision.number, decision.title, local_day(row.at, zone), facts))
    return rows


def list_case_reports(today: date) -> list[Row]:
    rows = []
    for each in list_reports(today):
        facts = {
            "clause": each.clause,
            "clause_text": each.words,
            "measure": each.rung.name.lower(),
            "member": each.member,
            "text": each.text,
        }
        rows.append(Row(each.number, each.clause, each.published_on, facts, each))
    return rows


LISTS: Mapping[str, Callable[[date], list[Row]]] = {
    "standards": list_standards,
    "members": list_members,
    "decisions": list_decisions,
    "reports": list_case_reports,
}


def obstacle_of(sheet: VoteDetail, decision: Decision) -> str:
    """Why the decision cannot be published; "" where it can."""
    subjects, items = subjects_of(sheet.motion.id), [row.item_id for row in items_of_vote(sheet.vote.id)]
    words = " ".join([decision.title, sheet.text, *(each.title for each in subjects)])
    kinds = {terms_of(sheet.profile).purpose, *(each.kind for each in subjects)}
    # On an agenda its words were released before the vote; a standard has been through its own review.
    unreleased = not items and "standard" not in kinds and bool(sensitive_words(words))
    state = states_on([decision], today_here())[decision.id][0]
    closed_item = select(AgendaItem.id).where(AgendaItem.id.in_(items), AgendaItem.confidential)
    return why_not_public(
        closed=sheet.confidential or db.session.scalar(closed_item.limit(1)) is not None,
        held=unreleased or state in {DecisionState.UNDER_REVIEW, DecisionState.OBJECTED},
        personal=sheet.vote.kind != "motion" or not kinds.isdisjoint(ABOUT_ONE),
        members=names_in(words, db.session.scalars(select(Member.name))),
        people=names_in(words, db.session.scalars(select(User.name))),
    )
