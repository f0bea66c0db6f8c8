"""The motions that set or change the budget of a year."""

import re
from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import Row, Select, func, or_, select

from govern.budgets.models import Budget
from govern.budgets.queries.plans import LAST_DECLARED_FIRST
from govern.extensions import db
from govern.kernel.clock import local_day
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.register import took_effect
from govern.voting.votes.queries.subjects import drafts_of, subjects_of
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.subjects import SubjectDraft

_OPENED = select(Vote.id).where(Vote.motion_id == Motion.id, Vote.opens_at.is_not(None)).exists()
_SETS_LINES = select(Subject.id).where(Subject.motion_id == Motion.id, Subject.kind == BUDGET_LINE).exists()
_YEAR = re.compile(r"\b2\d{3}\b")


def find_draft(year: int) -> Motion | None:
    """Return the motion on a year's budget that is being written, with no vote on it opened; or None."""
    return db.session.scalars(_latest_motion(year).where(~_OPENED)).first()


def find_begun(year: int) -> Motion | None:
    """Return the draft of a year's budget or, while nothing is adopted for it, the last motion that was tried."""
    adopted = select(Decision.id).join(Vote).join(Budget, Budget.motion_id == Vote.motion_id)
    adopted = adopted.where(Budget.year == year, took_effect())
    return db.session.scalars(_latest_motion(year).where(or_(~_OPENED, ~adopted.exists()))).first()


def find_draft_after(vote_id: int) -> Motion | None:
    """Return the draft that takes up lines of this vote again, with no vote on it opened; or None."""
    earlier = select(Vote.motion_id).where(Vote.id == vote_id)
    statement = select(Motion).where(Motion.follows_id.in_(earlier), _SETS_LINES, ~_OPENED)
    return db.session.scalars(statement.order_by(Motion.id.desc())).first()


def find_last_advice(year: int) -> int | None:
    """Return the key of the last declared vote on a year's budget if that was only advice, or else None."""
    statement = (
        select(Decision)
        .join(Vote)
        .join(Budget, Budget.motion_id == Vote.motion_id)
        .where(Budget.year == year, Decision.numbered, Vote.annulled_at.is_(None))
    )
    last = db.session.scalar(statement.order_by(*LAST_DECLARED_FIRST).limit(1))
    return last.vote_id if last and last.advisory else None


def find_last_rule_code() -> str | None:
    """Return the code of the rule under which the latest budget was adopted. Its later changes may have had another."""
    statement = (
        select(RuleProfile.code)
        .join(Vote, Vote.profile_id == RuleProfile.id)
        .join(Decision, Decision.vote_id == Vote.id)
        .join(Budget, Budget.motion_id == Vote.motion_id)
        .where(took_effect())
    )
    return db.session.scalar(statement.order_by(Budget.year.desc(), Decision.id).limit(1))


def _select_motions(year: int) -> Select[int]:
    """Select the keys of a year's motions, and of their copies, whose year is stored only when they are saved."""
    found = select(Budget.motion_id.label("id")).where(Budget.year == year).cte(recursive=True)
    copies = select(Motion.id).join(found, Motion.follows_id == found.c.id)
    found = found.union(copies.where(_SETS_LINES, Motion.id.not_in(select(Budget.motion_id))))
    return select(found.c.id)


def list_undecided(year: int) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the motions on a year's budget that are still to be decided: motion_id, vote_id, opened, editable."""
    statement = (
        select(Motion.id.label("motion_id"), Vote.id.label("vote_id"), Vote.opens_at.is_not(None).label("opened"))
        .add_columns((~_OPENED.correlate(Motion)).label("editable"))
        .select_from(Motion)
        .outerjoin(Vote, (Vote.motion_id == Motion.id) & Vote.withdrawn_at.is_(None))
        .where(Motion.id.in_(_select_motions(year)), Vote.declared_at.is_(None))
    )
    return [row for row in db.session.execute(statement.order_by(Motion.id)) if row.vote_id or row.editable]


def find_budget(vote_id: int) -> Budget | None:
    return db.session.scalar(select(Budget).join(Vote, Vote.motion_id == Budget.motion_id).where(Vote.id == vote_id))


def _latest_motion(year: int) -> Select[Motion]:
    of_year = select(Budget.motion_id).where(Budget.year == year)
    decided = select(Vote.motion_id).join(Decision, Decision.vote_id == Vote.id).where(took_effect())
    with_lines = select(Subject.motion_id).where(Subject.kind == BUDGET_LINE)
    # The copy of a budget that was not adopted takes its place, though its year is stored only when it is saved.
    is_copy = Motion.follows_id.in_(of_year) & Motion.follows_id.not_in(decided) & Motion.id.in_(with_lines)
    statement = select(Motion).where(Motion.id.in_(of_year) | is_copy)
    return statement.order_by(_OPENED, Motion.id.desc()).limit(1)


def year_of(motion: Motion) -> int:
    """Return the year of a motion's lines: that of the budget it follows, the one in its title, or its own."""
    earlier: Motion | None = motion
    while earlier is not None:
        if budget := db.session.get(Budget, earlier.id):
            return budget.year
        if not earlier.follows_id:
            break
        earlier = db.session.get(Motion, earlier.follows_id)
    if named := _YEAR.search(motion.title):
        return int(named.group())
    return local_day(motion.created_at, get_cluster().zone).year


def lines_of(motion_id: int) -> list[SubjectDraft]:
    return [subject for subject in subjects_of(motion_id) if subject.kind == BUDGET_LINE]


def list_open(year: int) -> dict[Motion, list[SubjectDraft]]:
    """Return the motions on lines of this year whose vote has opened and is not declared, with those lines."""
    statement = (
        select(Motion, Budget.year, Subject, SubjectShare.department_id, SubjectShare.minor)
        .join(Subject, Subject.motion_id == Motion.id)
        .join(Vote, Vote.motion_id == Motion.id)
        .outerjoin(Budget, Budget.motion_id == Motion.id)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Subject.kind == BUDGET_LINE, Vote.opens_at.is_not(None))
        .where(Vote.withdrawn_at.is_(None), Vote.declared_at.is_(None))
        .order_by(Vote.id, Subject.id)
    )
    rows: dict[tuple[Motion, int | None], list[tuple[Subject, int | None, int | None]]] = {}
    for motion, stored_year, subject, department, minor in db.session.execute(statement):
        rows.setdefault((motion, stored_year), []).append((subject, department, minor))
    lines_by_motion = {}
    for (motion, known_year), shares in rows.items():
        # A motion that was not written as a budget's draft gets its year stored only when it is decided.
        if (known_year or year_of(motion)) == year:
            lines_by_motion[motion] = drafts_of(shares)
    return lines_by_motion


def find_standing(motion_id: int) -> tuple[int, date | None]:
    """Return the year of a motion's lines, and the day on which it was declared; None while it is undecided."""
    declared = select(func.max(Decision.declared_at)).join(Vote).where(Vote.motion_id == motion_id).scalar_subquery()
    statement = select(Motion, Budget.year, declared).outerjoin(Budget, Budget.motion_id == Motion.id)
    motion, year, declared_at = db.session.execute(statement.where(Motion.id == motion_id)).one()
    declared_on = local_day(declared_at, get_cluster().zone) if declared_at else None
    return year or year_of(motion), declared_on


def list_codes() -> Sequence[str]:
    return db.session.scalars(select(Subject.code).where(Subject.kind == BUDGET_LINE).distinct()).all()


def find_editable(motion_id: int) -> Motion | None:
    """Return the motion if it sets budget lines and no vote on it has opened, or else None."""
    return db.session.scalars(select(Motion).where(Motion.id == motion_id, _SETS_LINES, ~_OPENED)).first()
