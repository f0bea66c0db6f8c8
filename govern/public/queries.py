"""The rows of the public lists, and whether a decision can be one."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import asdict
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Select, select

from govern.conduct.queries.reports import PublishedRuling, list_broken_standards, list_reports
from govern.extensions import db
from govern.kernel.clock import local_day
from govern.kernel.currency import major_text
from govern.kernel.messages import gettext as _
from govern.kernel.texts import names_in
from govern.meetings.models import AgendaItem
from govern.meetings.queries.lists import items_of_vote
from govern.meetings.rules.competition import sensitive_words
from govern.overview.queries.register import states_on
from govern.overview.rules.decision_state import DecisionState
from govern.patients.queries.results import list_results
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs
from govern.people.members.queries.register import list_public
from govern.public.models import Publication
from govern.public.rules import ABOUT_ONE, Published, why_not_public
from govern.reviews.queries.letters import Reservation, list_reservations
from govern.reviews.rules.letters import HOLDING
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.queries.commitments import list_parties
from govern.standards.queries.comparisons import list_compliance
from govern.standards.queries.editions import in_force
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import VoteDetail, select_details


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


def _name_departments(reservations: Iterable[Reservation], number: str) -> list[str]:
    """Name those with a condition on a decision. The words of their letters are not public."""
    # An objection that blocks is in the state of the decision.
    conditions = [each for each in reservations if each.effect not in HOLDING]
    return sorted({each.line.department for each in conditions if each.line.number == number})


def list_standards(today: date) -> list[Row]:
    rows = []
    standards = in_force(today)
    reservations = list_reservations([each.number for each in standards])
    for standard_in_force in standards:
        clauses = [
            {"code": each.code, "level": each.nearest_level.value, "text": each.words, "categories": list(each.binds)}
            for each in standard_in_force.clauses
        ]
        facts = {"edition": standard_in_force.edition.label, "since": standard_in_force.since, "clauses": clauses}
        facts["conditions_by"] = _name_departments(reservations, standard_in_force.number)
        rows.append(
            Row(
                standard_in_force.standard.code,
                standard_in_force.standard.title,
                standard_in_force.since,
                facts,
                standard_in_force.text,
            )
        )
    return rows


def list_members(today: date) -> list[Row]:
    """Return the members of the public register, each with the standards that it keeps and has agreed to show."""
    consenting = list_parties(today, Member.id.in_(_keys(Published.CONSENT)))
    standards_shown = list_compliance(today, consenting)
    # A public measure takes that standard from the list of the member, or of its successor. No milder one shows here.
    heirs = list_heirs(today)
    broken = {(heirs.get(member_id, member_id), key) for member_id, key in list_broken_standards(today)}
    reports = defaultdict(list)
    for report in list_reports(today):
        if report.member_id is not None:
            reports[heirs.get(report.member_id, report.member_id)].append(report.number)
    rows = []
    for member, _class in list_public(today):
        standards = []
        for shown in standards_shown:
            standard = shown.adopted.standard
            if member.id in shown.shown and (member.id, standard.id) not in broken:
                standards.append({"code": standard.code, "title": standard.title})
        # Members type this themselves, and other web sites will make a link of it.
        is_web_address = member.website.lower().startswith(("https://", "http://"))
        facts = {
            "category": {"code": member.category.code, "name": member.category.name},
            "since": member.joined_on,
            "website": member.website if is_web_address else None,
            "standards": standards,
            "reports": reports[member.id],
        }
        rows.append(Row(member.code, member.name, member.joined_on or today, facts, member.id))
    return rows


def list_decisions(today: date) -> list[Row]:
    """The newest first. One that was annulled or replaced stays, with its state."""
    zone = get_cluster().zone
    publishes_it = (Publication.kind == Published.DECISION) & (Publication.object_id == Decision.id)
    statement = select_details().add_columns(Publication.at).join(Publication, publishes_it).where(~Vote.confidential)
    found = db.session.execute(statement.order_by(Decision.id.desc())).all()
    states = states_on([row.Decision for row in found], today)
    reservations = list_reservations([row.Decision.number for row in found])
    rows = []
    for row in found:
        detail = VoteDetail.of(row)
        decision = row.Decision
        state, _effect = states[decision.id]
        facts = {
            "body": detail.body_name,
            "decided": local_day(decision.decided_at, zone),
            "outcome": decision.outcome,
            "state": state.value,
            "text": detail.words,
            "conditions_by": _name_departments(reservations, decision.number),
        }
        rows.append(Row(decision.number, decision.title, local_day(row.at, zone), facts))
    return rows


def _describe_ruling(ruling: PublishedRuling) -> dict[str, Any]:
    return {
        "about": "undertaking" if ruling.on_undertaking else "complaint",
        "published": ruling.published_on,
        "measure": ruling.rung.name.lower(),
        "text": ruling.text,
        "under_appeal": ruling.under_appeal,
        "corrected": ruling.corrected_on,
    }


def list_case_reports(today: date) -> list[Row]:
    rows = []
    for each in list_reports(today):
        facts = {
            "clause": each.clause,
            "clause_text": each.words,
            "measure": each.rung.name.lower(),
            "member": each.member,
            "merged_into": each.merged_into,
            "text": each.text,
            "published": each.published_on,
            "under_appeal": each.under_appeal,
            "corrected": each.corrected_on,
            "cleared": [charge.clause for charge in each.cleared],
            "rulings": [_describe_ruling(ruling) for ruling in each.rulings],
        }
        title = each.clause or str(_("Ruling on an undertaking"))
        rows.append(Row(each.number, title, each.updated_on, facts, each))
    return rows


def list_patient_years(today: date) -> list[Row]:
    """The newest first. A figure that is not shown is null, without a reason."""
    rows = []
    for result in reversed(list_results(today)):
        sums = result.sums
        promotion = None
        if result.promotion is not None:
            amount = major_text(result.promotion.minor, result.promotion.currency)
            promotion = {"amount": amount, "currency": result.promotion.currency}
        facts = {
            "year": result.year,
            "struck": result.is_struck,
            "patients": {"number": sums.patients, **asdict(result.patients)},
            "markets": [
                {"name": name, "number": number, "at_least": result.at_least} for name, number in sums.markets.items()
            ],
            "markets_comparable": result.markets_comparable,
            "markets_withheld": result.markets_withheld,
            "other": sums.other,
            "nights": {"number": sums.nights, **asdict(result.nights)},
            "compared_with": result.year_before,
            "promotion": promotion,
            "notes": [{"written": note.written_on, "text": note.text} for note in result.notes],
        }
        rows.append(Row(str(result.year), str(result.year), result.updated_on, facts, result))
    return rows


LISTS: Mapping[str, Callable[[date], list[Row]]] = {
    "standards": list_standards,
    "members": list_members,
    "decisions": list_decisions,
    "reports": list_case_reports,
    "patients": list_patient_years,
}


def obstacle_of(detail: VoteDetail, decision: Decision) -> str:
    """Why the decision cannot be published; "" where it can."""
    subjects = subjects_of(detail.motion.id)
    items = [row.item_id for row in items_of_vote(detail.vote.id)]
    words = " ".join([decision.title, detail.text, *(each.title for each in subjects)])
    kinds = {terms_of(detail.profile).purpose, *(each.kind for each in subjects)}
    # On an agenda its words were released before the vote; a standard has been through its own review.
    unreleased = not items and "standard" not in kinds and bool(sensitive_words(words))
    state, _effect = states_on([decision], today_here())[decision.id]
    closed_item = select(AgendaItem.id).where(AgendaItem.id.in_(items), AgendaItem.confidential)
    return why_not_public(
        closed=detail.confidential or db.session.scalar(closed_item.limit(1)) is not None,
        held=unreleased or state in {DecisionState.UNDER_REVIEW, DecisionState.OBJECTED},
        personal=detail.vote.kind != "motion" or not kinds.isdisjoint(ABOUT_ONE),
        members=names_in(words, db.session.scalars(select(Member.name))),
        people=names_in(words, db.session.scalars(select(User.name))),
    )
