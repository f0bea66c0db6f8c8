"""Apply the tariff to the members of a year, and follow a change of their figures."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import delete, insert, select

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.models import Assessment, AssessmentVotes, Tariff, YearToCorrect
from govern.finance.dues.queries.calculating import calculate, recalculate
from govern.finance.dues.queries.differences import list_differences, list_lacking
from govern.finance.dues.queries.joiners import list_billable
from govern.finance.dues.queries.tariffs import (
    engine_of,
    find_assessment,
    find_running,
    is_by_periods,
    list_assessments,
    tariff_of_year,
    weights,
)
from govern.finance.dues.rules.assessment import Assessed
from govern.finance.invoices.queries.invoices import list_billed
from govern.finance.invoices.rules.claims import lines_text
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError
from govern.people.members.actions.register import change_member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here


def open_year(actor: Actor, year: int) -> list[Assessment]:
    """Assess everybody whom ``year`` bills and who has no assessment yet; return the new ones.

    If the data of any member do not allow it, nothing is stored, and an InputError names all such members.
    """
    lock_accounts()
    tariff = tariff_of_year(year)
    assessed_ids = {assessment.member_id for assessment in list_assessments(year)}
    billable = list_billable(year)
    members = [member for member in billable.payers if member.member_id not in assessed_ids]
    if not members:
        return []
    calculation = calculate(engine_of(tariff), members, year)
    if calculation.faults:
        raise InputError(calculation.faults)
    assessments = [_add_assessment(actor, tariff, dues, year) for dues in calculation.dues.values()]
    for member_id in sorted(billable.undated - assessed_ids):
        # It is charged from today, so that is the day on which it joins. Paying makes it active.
        change_member(actor, get_member(member_id), joined_on=today_here())
    if assessments:
        total_minor = sum(assessment.amount_minor for assessment in assessments)
        after = {"assessments": len(assessments), "total_minor": total_minor}
        record(actor, "year.opened", "fiscal_year", year, after=after)
    return assessments


def renew_unbilled(actor: Actor, year: int, *member_ids: int) -> None:
    """Compute again, by today's figures and reliefs, the dues of ``year`` that no invoice asks for yet.

    Without ``member_ids`` it is done for all members. An assessment that lacks a figure by now stays as it is.
    """
    lock_accounts()
    billed = list_billed(year)
    unbilled = [stored for stored in list_assessments(year) if stored.member_id not in billed]
    if member_ids:
        unbilled = [stored for stored in unbilled if stored.member_id in member_ids]
    if not unbilled:
        return
    tariff = tariff_of_year(year)
    for dues in recalculate(engine_of(tariff), unbilled, year).dues.values():
        store_assessment(actor, tariff, dues, year, reason="A billing unit or a concession has changed")


def follow_changes(actor: Actor, year: int, member_ids: Collection[int]) -> None:
    """Bring the dues of these members up to date, or note that their invoices differ.

    With dues by the period, votes change whether or not the invoice is corrected, since its amount may stay the same.
    """
    renew_unbilled(actor, year, *member_ids)
    if is_by_periods(year):
        changed = {stored.member_id: stored for stored in list_assessments(year) if stored.member_id in member_ids}
        calculation = recalculate(engine_of(tariff_of_year(year)), list(changed.values()), year)
        for member_id, dues in calculation.dues.items():
            _store_votes(actor, changed[member_id], dues)
    note_differences(year)


def follow_category(actor: Actor, member_id: int, on: date) -> None:
    """Follow a member that has another category or class, in all years from a day on."""
    for year in _list_assessed_years(member_id, on):
        follow_changes(actor, year, [member_id])


def follow_departure(actor: Actor, member_id: int, on: date) -> None:
    """Bring the dues of a member that leaves, or stays after all, up to date, or note that their invoices differ."""
    for year in _list_assessed_years(member_id, on):
        renew_unbilled(actor, year, member_id)
        note_differences(year)


def _list_assessed_years(member_id: int, since: date) -> list[int]:
    years = select(Assessment.year).where(Assessment.member_id == member_id, Assessment.year >= since.year)
    return [year for year in db.session.scalars(years.order_by(Assessment.year)).all() if find_running(year)[0]]


def reassess_everybody(actor: Actor, tariff: Tariff, year: int) -> None:
    """Calculate all dues of a year by a corrected tariff, so that everybody's votes change at the same moment."""
    calculation = recalculate(engine_of(tariff), list_assessments(year), year)
    for dues in calculation.dues.values():
        store_assessment(actor, tariff, dues, year, reason="The tariff was corrected")
    note_differences(year)


def store_assessment(actor: Actor, tariff: Tariff, dues: Assessed, year: int, *, reason: str) -> Assessment:
    """Store a member's dues and votes for ``year``. Where they replace others, the log keeps those and the reason."""
    member_id = dues.payer.member_id
    assessment = find_assessment(member_id, year)
    if assessment is None:
        return _add_assessment(actor, tariff, dues, year)
    computation = lines_text(dues.computation.lines)
    votes = weights(year, member_id, on=date.max).get(member_id, 0)
    if (assessment.tariff_id, assessment.computation, votes) == (tariff.id, computation, dues.votes):
        _store_votes(actor, assessment, dues)
        return assessment
    before = {"amount_minor": assessment.amount_minor, "votes": votes}
    assessment.amount_minor = dues.computation.amount_minor
    assessment.relieved_minor = dues.computation.relieved_minor
    assessment.computation = computation
    assessment.period_prices = dues.computation.prices
    assessment.tariff_id = tariff.id
    assessment.assessed_at = clock.now()
    db.session.merge(_votes_of(assessment, dues))
    db.session.flush()
    after = {"amount_minor": assessment.amount_minor, "votes": dues.votes, "reason": reason}
    record(actor, "dues.reassessed", "assessment", assessment.id, before=before, after=after)
    return assessment


def _votes_of(assessment: Assessment, dues: Assessed) -> AssessmentVotes:
    earlier = canonical_text(dues.earlier_votes) if dues.earlier_votes else None
    return AssessmentVotes(assessment_id=assessment.id, votes=dues.votes, earlier=earlier)


def _store_votes(actor: Actor, assessment: Assessment, dues: Assessed) -> None:
    """Store a member's votes on each day of the year, if they differ. Its dues stay as they are."""
    new = _votes_of(assessment, dues)
    votes = weights(assessment.year, assessment.member_id, on=date.max).get(assessment.member_id, 0)
    earlier = db.session.scalar(select(AssessmentVotes.earlier).filter_by(assessment_id=assessment.id))
    if (votes, earlier) == (new.votes, new.earlier):
        return
    db.session.merge(new)
    db.session.flush()
    after = {"votes": new.votes, "reason": "A billing unit or a concession has changed"}
    record(actor, "dues.reassessed", "assessment", assessment.id, before={"votes": votes}, after=after)


def _add_assessment(actor: Actor, tariff: Tariff, dues: Assessed, year: int) -> Assessment:
    """Store and log a member's computed dues for ``year``, with the lines that explain them and the votes they give."""
    assessment = Assessment(
        member_id=dues.payer.member_id,
        year=year,
        tariff_id=tariff.id,
        amount_minor=dues.computation.amount_minor,
        relieved_minor=dues.computation.relieved_minor,
        computation=lines_text(dues.computation.lines),
        period_prices=dues.computation.prices,
        assessed_at=clock.now(),
    )
    db.session.add(assessment)
    db.session.flush()
    db.session.add(_votes_of(assessment, dues))
    after = {"member": dues.payer.code, "year": year, "amount_minor": dues.computation.amount_minor}
    record(actor, "dues.assessed", "assessment", assessment.id, after=after)
    return assessment


def note_differences(year: int) -> None:
    """Put the year on Home for as long as any of its invoices differs from the tariff, or lacks a figure."""
    lock_accounts()
    db.session.execute(delete(YearToCorrect).filter_by(year=year))
    if list_differences(year) or list_lacking(year):
        db.session.execute(insert(YearToCorrect).values(year=year))


def look_for_differences(_arguments: object = None) -> None:
    """Daily job: find what an import or a change in the register has done to the dues of this year and the next."""
    if find_cluster() is None:  # not founded yet
        return
    this_year = today_here().year
    noted = db.session.scalars(select(YearToCorrect.year)).all()
    for year in sorted({this_year, this_year + 1, *noted}):
        note_differences(year)
