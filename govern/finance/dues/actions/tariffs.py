"""Adopting a tariff and assessing members under it."""

import json
from collections.abc import Sequence
from fractions import Fraction

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import book_alone
from govern.finance.dues.actions.documents import adopt_document
from govern.finance.dues.models import Assessment, AssessmentVotes, Tariff
from govern.finance.dues.queries.payers import engine_of, find_payer, list_assessable, reliefs_of_year, sharing_with
from govern.finance.dues.queries.tariffs import find_assessment, list_assessments, tariff_of_year, weights
from govern.finance.dues.queries.words import LAST_DUE_DAY
from govern.finance.dues.rules.assessment import Band, Scale, Terms, check_bands, check_scale
from govern.finance.dues.rules.running import Assessed, assess_all
from govern.finance.dues.rules.scales import document_of_scales
from govern.finance.invoices.queries import find_live_invoice, list_billed
from govern.finance.invoices.rules import lines_text
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Category, Member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record

RuleDraft = tuple[Category, str, int, int, int]
"""(category, unit, fixed, per unit, cap), amounts in minor units, cap 0 for none."""
BandDraft = tuple[int | None, int]
"""(dues below this many minor units, votes); None = the top band."""
THIRD = Fraction(1, 3)


def adopt_tariff(  # noqa: PLR0913 - the fields of a tariff
    actor: Actor,
    *,
    name: str,
    from_year: int,
    currency: str,
    rules: Sequence[RuleDraft],
    bands: Sequence[BandDraft],
    adopted_by: str,
    due_month: int = 2,
    due_day: int = 28,
    start_up_years: int = 3,
    suspend_after_days: int = 90,
    exclude_after_days: int = 180,
    category_cap: Fraction | None = THIRD,
    half_after: tuple[int, int] | None = (7, 1),
    joining_fees: int = 1,
) -> Tariff:
    """The dues scale from ``from_year`` on, adopted by ``adopted_by`` (a decision); lays out the chart of accounts.

    ``half_after`` (month, day): who joins after it pays half in that year; None: never. ``joining_fees``: annual fees
    charged once on joining. RuleBrokenError on a scale or weight table that cannot work, or a second one for the year.
    """
    scales = {category.code: Scale(unit, fixed, price, cap) for category, unit, fixed, price, cap in rules}
    for scale in scales.values():
        check_scale(scale)
    check_bands([Band(below, votes) for below, votes in bands])
    if not 1 <= due_day <= LAST_DUE_DAY:
        raise RuleBrokenError(_("The due day is from 1 to 28."))
    document = document_of_scales(
        name,
        scales,
        [Band(below, votes) for below, votes in bands],
        Terms(currency, half_after, start_up_years),
        category_cap=category_cap,
        joining_fees=joining_fees,
        due=(due_month, due_day),
    )
    return adopt_document(
        actor,
        json.dumps(document, ensure_ascii=False),
        from_year=from_year,
        adopted_by=adopted_by,
        suspend_after_days=suspend_after_days,
        exclude_after_days=exclude_after_days,
    )


def open_year(actor: Actor, year: int) -> list[Assessment]:
    """Assess every member that belongs to the cluster in ``year`` and has no assessment yet; returns the new ones.

    InputError naming every member whose data do not allow it, with nothing made. A second run makes nothing.
    """
    book_alone()
    tariff = tariff_of_year(year)
    done = {assessment.member_id for assessment in list_assessments(year)}
    members = [member for member in list_assessable(year) if member.member_id not in done]
    made = [_keep(actor, tariff, found, year) for found in compute_all(tariff, members, year)]
    if made:
        total = sum(assessment.amount_minor for assessment in made)
        record(actor, "year.opened", "fiscal_year", year, after={"assessments": len(made), "total_minor": total})
    return made


def renew_unbilled(actor: Actor, year: int, member_id: int | None = None) -> None:
    """Compute again, by the figures and reliefs of today, dues of ``year`` that no invoice asks for yet.

    Those of one member, or of all. What lacks a figure by now stays as it is.
    """
    book_alone()
    billed, votes = list_billed(year), weights(year)
    kept = {one.member_id: one for one in list_assessments(year) if one.member_id not in billed}
    payers = [one for one in list_assessable(year) if one.member_id in kept and member_id in (None, one.member_id)]
    if not payers:
        return
    made = engine_of(tariff_of_year(year))
    found, _faults = assess_all(made, payers, year, reliefs_of_year(year), among=sharing_with(made, payers, year))
    for one in found:
        key, now = one.payer.member_id, one.computation
        before = (kept[key].amount_minor, kept[key].computation, votes.get(key))
        if before != (now.amount_minor, lines_text(now.lines), one.votes):
            reassess(actor, get_member(key), year, reason="A figure or a relief has changed")


def compute_all(tariff: Tariff, members: Sequence[engine.Payer], year: int) -> list[Assessed]:
    """Every member's computation; InputError with one fault per member that cannot be assessed."""
    if not members:
        return []
    made = engine_of(tariff)
    done, faults = assess_all(made, members, year, reliefs_of_year(year), among=sharing_with(made, members, year))
    if faults:
        raise InputError(faults)
    return done


def assess(actor: Actor, tariff: Tariff, member: engine.Payer, year: int) -> Assessment:
    """Assess one member under ``tariff``; InputError when its data do not allow it."""
    (found,) = compute_all(tariff, [member], year)
    return _keep(actor, tariff, found, year)


def _keep(actor: Actor, tariff: Tariff, found: Assessed, year: int) -> Assessment:
    assessment = Assessment(
        member_id=found.payer.member_id,
        year=year,
        tariff_id=tariff.id,
        amount_minor=found.computation.amount_minor,
        relieved_minor=found.computation.relieved_minor,
        computation=lines_text(found.computation.lines),
        assessed_at=clock.now(),
    )
    db.session.add(assessment)
    db.session.flush()
    db.session.add(AssessmentVotes(assessment_id=assessment.id, votes=found.votes))
    after = {"member": found.payer.code, "year": year, "amount_minor": found.computation.amount_minor}
    record(actor, "dues.assessed", "assessment", assessment.id, after=after)
    return assessment


def reassess(actor: Actor, member: Member, year: int, *, reason: str) -> Assessment:
    """Compute the member's dues for ``year`` again from what is declared now; the log keeps the amount before.

    RuleBrokenError while a live invoice stands on the old figures, without a reason, or before the year was opened.
    """
    assessment = find_assessment(member.id, year)
    if assessment is None:
        raise RuleBrokenError(
            _(
                "The dues of %(name)s for %(year)s are not calculated yet. Calculate them first.",
                name=member.name,
                year=year,
            )
        )
    if find_live_invoice(member.id, year) is not None:
        raise RuleBrokenError(_("An invoice uses these figures. Cancel it first, then calculate again."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the dues are calculated again."))
    tariff = tariff_of_year(year)
    (found,) = compute_all(tariff, [find_payer(member.id, year)], year)
    before = {"amount_minor": assessment.amount_minor}
    assessment.amount_minor = found.computation.amount_minor
    assessment.relieved_minor = found.computation.relieved_minor
    assessment.computation = lines_text(found.computation.lines)
    assessment.tariff_id = tariff.id
    assessment.assessed_at = clock.now()
    db.session.merge(AssessmentVotes(assessment_id=assessment.id, votes=found.votes))
    db.session.flush()
    after = {"amount_minor": assessment.amount_minor, "reason": reason}
    record(actor, "dues.reassessed", "assessment", assessment.id, before=before, after=after)
    return assessment
