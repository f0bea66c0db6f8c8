"""Cases as their sides read them, and where each stands."""

from collections.abc import Sequence
from dataclasses import fields
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, exists, literal, or_, select
from sqlalchemy.orm import joinedload

from govern.conduct.models import Case, CaseEntry, CaseFile, ConductRules, Sitter
from govern.conduct.queries.people import list_bench, side_of, sitting
from govern.conduct.rules.procedure import BENCHES, READERS, ByLaws, Outcome, Position, Rung, Side, Source, State
from govern.conduct.rules.rulings import REMEMBERED_MONTHS, propose_rung
from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import NotFoundError
from govern.pending import select_item
from govern.people.members.queries.membership import get_restriction, list_changes, list_statuses
from govern.people.members.rules import GONE
from govern.services.cluster.queries import today_here
from govern.tariffs.years import add_months

UNKEPT = "nobody"
"""In ``Case.waits_for``: it is the office's turn, and all of its people have a conflict of interest."""


def get_by_laws() -> ByLaws:
    """The figures about complaints; the defaults until somebody sets them."""
    found = db.session.get(ConductRules, 1)
    return ByLaws(**{each.name: getattr(found, each.name) for each in fields(ByLaws)}) if found else ByLaws()


class Opened(NamedTuple):
    """A case, and as what it is read."""

    case: Case
    side: Side


def find_case(actor: Actor, case_id: int) -> Opened | None:
    row = db.session.execute(select(Case, side_of(actor)).where(Case.id == case_id)).first()
    return Opened(row[0], Side(row[1])) if row and row[1] else None


def get_case(case_id: int) -> Case:
    return fetch(Case, case_id)


def may_open(actor: Actor, case: Case) -> bool:
    """Whoever answers for a party, sits on the case or works in the secretariat may read it and take their own steps
    (the member once it is admitted; nobody else with a conflict of interest)."""
    return find_case(actor, case.id) is not None


def get_by_token(token: str) -> Opened:
    """The case of a private link, or NotFoundError."""
    found = db.session.scalar(select(Case).where(Case.token == token))
    if found is None:
        raise NotFoundError
    return Opened(found, Side.COMPLAINANT)


def select_cases(actor: Actor) -> Select[Case]:
    return select(Case).where(side_of(actor).is_not(None)).options(joinedload(Case.member))


def list_numbered(actor: Actor, numbers: Sequence[str]) -> Sequence[Case]:
    return db.session.scalars(select_cases(actor).where(Case.number.in_(numbers)).order_by(Case.id)).all()


def may_list(actor: Actor) -> bool:
    """Everybody may list the cases in which they take part, and no others."""
    return actor.capacity is not Capacity.NONE or has_cases(actor)


def has_cases(actor: Actor) -> bool:
    return db.session.scalar(select(Case.id).where(side_of(actor).is_not(None)).limit(1)) is not None


def has_unkept(actor: Actor) -> bool:
    """Whether a case waits for the office that none of its people may read."""
    return actor.is_staff and db.session.scalar(select(Case.id).where(*_unkept(actor)).limit(1)) is not None


def _unkept(actor: Actor) -> tuple[ColumnElement[bool], ...]:
    return Case.waits_for > "", Case.waits_for.contains(UNKEPT), side_of(actor).is_(None)


def list_entries(opened: Opened) -> list[CaseEntry]:
    return [each for each in opened.case.entries if opened.side in READERS[each.circle]]


def get_file(opened: Opened, file_id: int) -> CaseFile:
    """A file of an entry that this side reads, or NotFoundError."""
    found = next((file for entry in list_entries(opened) for file in entry.files if file.id == file_id), None)
    if found is None:
        raise NotFoundError
    return found


def position_of(case: Case) -> Position:
    told = case.told_rulings
    return Position(
        state=case.state,
        source=case.source,
        today=today_here(),
        due_on=case.due_on,
        appeal_by=case.appeal_by,
        preview_by=case.preview_by,
        outcome=case.outcome,
        says={Side.MEMBER: case.member_says, Side.COMPLAINANT: case.complainant_says},
        rung=case.rung,
        round=case.round,
        seated=len(list_bench(case, BENCHES.get(case.state))),
        report=case.report,
        exclusion=case.exclusion,
        answered=case.answered,
        drafted=case.draft is not None,
        heard=bool(told) and told[-1].side is Side.APPEAL,
        undertaken=bool(case.rung) and any(each.remedy and each.final_on for each in told),
        proved=case.proved,
        name_hidden=bool(case.name) and not case.name_shown,
        moot=is_moot(case),
        paused=case.paused_on is not None,
        erased=case.erased_on is not None,
    )


def is_moot(case: Case) -> bool:
    """Whether the member has left; of a sanction, whether it was lifted or another status has followed."""
    if case.restriction_id is not None:
        return get_restriction(case.restriction_id).lifted_on is not None
    if case.status_change_id is not None:
        return list_changes(case.member_id)[0].id != case.status_change_id
    return list_statuses([case.member_id], today_here())[case.member_id] in GONE


def find_earlier(case: Case) -> Case | None:
    """The member's gravest other breach of this clause in the last two years."""
    same = Case.standard_id == case.standard_id, or_(Case.question == case.question, Case.clause == case.clause)
    lately = Case.final_on > add_months(today_here(), -REMEMBERED_MONTHS)
    others = select(Case).where(Case.member_id == case.member_id, Case.id != case.id, Case.rung > 0, lately, *same)
    return db.session.scalar(others.order_by(Case.rung.desc(), Case.id.desc()).limit(1))


def proposed_rung(case: Case) -> Rung:
    """A broken undertaking counts as one more breach."""
    highest = get_by_laws().highest_rung
    if case.round:
        return propose_rung(case.rung, self_reported=False, highest=highest)
    earlier = find_earlier(case)
    return propose_rung(earlier.rung if earlier else None, self_reported=case.source is Source.SELF, highest=highest)


def list_others(actor: Actor, case: Case) -> Sequence[Case]:
    """The newest other complaints about the member, among which this one may be already."""
    others = Case.member_id == case.member_id, Case.id != case.id, Case.source != Source.SANCTION
    return db.session.scalars(select_cases(actor).where(*others).order_by(Case.id.desc()).limit(10)).all()


def list_running() -> Sequence[int]:
    """Keys of the cases that a day can change."""
    running = or_(Case.state != State.CLOSED, Case.waits_for > "", Case.outcome == Outcome.BREACH)
    return db.session.scalars(select(Case.id).where(running, Case.erased_on.is_(None)).order_by(Case.id)).all()


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Kind "case" for whoever must act, with its number alone; "case_unkept" for the office that must not."""
    answered = exists().where(*sitting(actor), Sitter.agrees.is_not(None))
    turn = Case.waits_for > "", Case.waits_for.contains(side_of(actor)), ~answered
    mine = select_item("case", Case.id, Case.number, due_on=Case.due_on).where(*turn)
    if not actor.is_staff:
        return mine
    unkept = select_item("case_unkept", literal(0)).where(select(Case.id).where(*_unkept(actor)).exists())
    return select(mine.union_all(unkept).subquery("case_needs"))
