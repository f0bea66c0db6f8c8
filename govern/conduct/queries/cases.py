"""Cases and their entries, as far as the reader may know of them."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, Select, or_, select
from sqlalchemy.orm import joinedload

from govern.conduct.models import Case, CaseEntry, LaterReport
from govern.conduct.queries.people import side_of
from govern.conduct.rules.terms import Outcome, Side, Source, State
from govern.database import fetch
from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import today_here
from govern.standards.queries.editions import in_force

NO_HANDLER = "nobody"
"""In ``Case.waits_for``: it is the office's turn, and all of its people have a conflict of interest."""


class CaseReading(NamedTuple):
    """A case, and the side as which somebody reads it."""

    case: Case
    side: Side


def find_case(actor: Actor, case_id: int) -> CaseReading | None:
    """Return the case with the actor's side in it, or None if there is no such case or they have no part in it."""
    row = db.session.execute(select(Case, side_of(actor)).where(Case.id == case_id)).first()
    if row is None:
        return None
    case, side = row
    if not side:
        return None
    return CaseReading(case, Side(side))


def get_case(case_id: int) -> Case:
    return fetch(Case, case_id)


def may_read_case(actor: Actor, case: Case) -> bool:
    """Whoever answers for a party, sits on the case or works in the secretariat may read it and take their own steps
    (the member once it is admitted; nobody else with a conflict of interest)."""
    return find_case(actor, case.id) is not None


def may_print_copy(actor: Actor, case: Case) -> bool:
    """Whoever of the secretariat handles a case may print what each party reads of it."""
    reading = find_case(actor, case.id)
    return reading is not None and reading.side is Side.OFFICE


def get_by_token(token: str) -> CaseReading:
    """Return the case behind a private link, as its complainant reads it, or raise NotFoundError."""
    found = db.session.scalar(select(Case).where(Case.token == token))
    if found is None:
        raise NotFoundError
    return CaseReading(found, Side.COMPLAINANT)


def select_cases(actor: Actor) -> Select[Case]:
    takes_part = or_(*(side_of(role).is_not(None) for role in actor.each_role))
    return select(Case).where(takes_part).options(joinedload(Case.member))


def has_number(numbers: Sequence[str]) -> ColumnElement[bool]:
    """Return the condition on Case that it, or one of its reports, has one of these numbers."""
    of_later_report = Case.later_reports.any(LaterReport.report_number.in_(numbers))
    return or_(Case.number.in_(numbers), Case.report_number.in_(numbers), of_later_report)


def list_numbered(actor: Actor, numbers: Sequence[str]) -> Sequence[Case]:
    return db.session.scalars(select_cases(actor).where(has_number(numbers)).order_by(Case.id)).all()


def may_list_cases(actor: Actor) -> bool:
    """Everybody may list the cases in which they take part, and no others."""
    return actor.capacity is not Capacity.NONE or has_cases(actor)


def has_cases(actor: Actor) -> bool:
    return db.session.scalar(select(Case.id).where(side_of(actor).is_not(None)).limit(1)) is not None


def has_case_without_handler(actor: Actor) -> bool:
    """Return whether a case waits for the secretariat although all of its people have a conflict of interest in it."""
    return actor.is_staff and db.session.scalar(select(Case.id).where(*waits_for_handler(actor)).limit(1)) is not None


def waits_for_handler(actor: Actor) -> tuple[ColumnElement[bool], ...]:
    return Case.waits_for > "", Case.waits_for.contains(NO_HANDLER), side_of(actor).is_(None)


def find_ended_link(token: str) -> CaseEntry | None:
    """Return the entry of the step that ended this private link."""
    statement = select(CaseEntry).where(CaseEntry.ended_link == sha256_hex(token.encode()))
    return db.session.scalars(statement).unique().first()


def list_others(actor: Actor, case: Case) -> Sequence[Case]:
    """Return the newest other complaints about the member, so that the secretariat can spot a duplicate."""
    others = Case.member_id == case.member_id, Case.id != case.id, Case.source != Source.SANCTION
    return db.session.scalars(select_cases(actor).where(*others).order_by(Case.id.desc()).limit(10)).all()


def list_running() -> Sequence[int]:
    """Return the keys of the cases that the daily job must look at, because the passing of a day can change them."""
    running = or_(Case.state != State.CLOSED, Case.waits_for > "", Case.outcome == Outcome.BREACH)
    return db.session.scalars(select(Case.id).where(running, Case.erased_on.is_(None)).order_by(Case.id)).all()


def list_linked(actor: Actor, case: Case) -> Sequence[Case]:
    """Return the other cases about the same matter, as far as the actor may know of them."""
    if case.matter is None:
        return []
    linked = select_cases(actor).where(Case.matter == case.matter, Case.id != case.id)
    return db.session.scalars(linked.order_by(Case.id)).all()


def list_linkable(actor: Actor, case: Case) -> Sequence[Case]:
    """Return the other cases that the actor handles and whose papers are still kept, the newest first."""
    others = select_cases(actor).where(Case.id != case.id, Case.erased_on.is_(None))
    return db.session.scalars(others.order_by(Case.id.desc())).all()


def takes_public_complaints() -> bool:
    """Return whether the form for visitors is open. It names the members, so it waits until it is needed."""
    return has_rows(select(Case.id).where(Case.source != Source.SANCTION)) or bool(in_force(today_here()))
