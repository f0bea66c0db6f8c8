"""Tariffs: drafted, put in force by a decision, and applied to the members of a year."""

import json
from collections.abc import Sequence
from fractions import Fraction

from sqlalchemy import delete, insert, select, update

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import book_alone
from govern.finance.dues.models import (
    Assessment,
    AssessmentVotes,
    Tariff,
    TariffDocument,
    TariffDraft,
    TariffRule,
    WeightBand,
)
from govern.finance.dues.queries.declarations import find_voted_tariff
from govern.finance.dues.queries.tariffs import (
    LAST_DUE_DAY,
    engine_of,
    find_assessment,
    find_payer,
    list_assessable,
    list_assessments,
    read_document,
    reliefs_of_year,
    sharing_with,
    tariff_of_year,
    terms_in_force,
    weights,
)
from govern.finance.dues.rules.assessment import (
    Assessed,
    Band,
    Scale,
    Terms,
    assess_all,
    check_bands,
    check_scale,
    document_of_scales,
    with_least_units,
)
from govern.finance.invoices.queries import find_live_invoice, list_billed
from govern.finance.invoices.rules import lines_text
from govern.finance.ledger.actions import seed_chart
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Category, Member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here

LONGEST_DOCUMENT = 200_000


def checked(text: str, from_year: int) -> engine.Tariff:
    """The tariff of a document in the cluster's currency; InputError with every fault and its place."""
    if len(text) > LONGEST_DOCUMENT:
        raise InputError(_("A tariff has at most %(most)s characters.", most=LONGEST_DOCUMENT))
    made, currency = engine.read_tariff(text), get_cluster().currency
    if made.currency != currency:
        raise InputError(
            _(
                "currency: the books of the cluster are in %(currency)s, not in %(other)s.",
                currency=currency,
                other=made.currency,
            )
        )
    if made.year_start.month != 1 or made.year_start.day != 1:
        raise InputError(_("year_start: fiscal years begin on 1 January here."))
    if made.valid_from and made.valid_from.year > from_year:
        raise InputError(_("valid_from: the tariff begins after %(year)s. Type its first year.", year=from_year))
    if made.valid_to and made.valid_to.year < from_year:
        raise InputError(_("valid_to: the tariff ends before %(year)s. Change its last day.", year=from_year))
    return made


def check_independence(made: engine.Tariff, year: int) -> None:
    """No category holds more votes than the tariff allows; judged on the members of ``year``.

    Units nobody declared yet count as the least there can be. RuleBrokenError names category, weight and limit.
    """
    found, _faults = assess_all(with_least_units(made), list_assessable(year), year, {})
    votes = [(one.payer.category[-1] if one.payer.category else "", one.votes) for one in found]
    if over := engine.over_the_cap(made, votes):
        raise RuleBrokenError(*over)


def adopt_document(actor: Actor, text: str, *, from_year: int, adopted_by: str) -> Tariff:
    """Put a tariff document in force from ``from_year``, adopted by ``adopted_by`` (a decision); lays out the chart.


    An earlier one from that year on is a draft again. InputError with the places of what cannot work; RuleBrokenError
    when dues rest on the earlier one, or when a vote adopted it and this comes by hand.
    """
    made = checked(text, from_year)
    if not adopted_by.strip():
        raise RuleBrokenError(_("Name the decision that adopted the tariff."))
    if actor != SYSTEM and (voted := find_voted_tariff(from_year)):
        raise RuleBrokenError(
            _(
                "The tariff from %(year)s on was adopted by a vote: %(decision)s. Only another vote can replace it.",
                year=voted.from_year,
                decision=voted.adopted_by,
            )
        )
    if earlier := _check_replaceable(from_year):
        _withdraw(actor, earlier)
    seed_chart(actor)
    tariff = terms_in_force(made)
    tariff.from_year, tariff.adopted_by = from_year, adopted_by
    db.session.add(tariff)
    db.session.flush()
    db.session.add(TariffDocument(tariff_id=tariff.id, document=text, valid_to=made.valid_to))
    _keep_bands(tariff, made)
    db.session.flush()
    after = {"name": made.name, "from_year": from_year, "adopted_by": adopted_by, "document": text}
    record(actor, "tariff.adopted", "tariff", tariff.id, after=after)
    return tariff


def _check_replaceable(from_year: int) -> Tariff | None:
    """Return the tariff with the same first year, if any; RuleBrokenError when dues rest on it."""
    earlier = db.session.scalar(select(Tariff).where(Tariff.from_year == from_year))
    if earlier is not None and _is_assessed(earlier):
        raise RuleBrokenError(
            _(
                "Dues were calculated already with the tariff that counts from %(year)s on. Choose a later first year.",
                year=from_year,
            )
        )
    return earlier


def _keep_bands(tariff: Tariff, made: engine.Tariff) -> None:
    """Bands by the fee that give plain numbers are shown as the weight table."""
    bands = made.votes.bands if made.votes else ()
    rows = [
        {
            "tariff_id": tariff.id,
            "below_minor": None if band.high is None else int(band.high / made.minor.step),
            "votes": int(band.amount.number or Fraction(0)),
        }
        for band in bands
        if not band.high_in or band.high is None
    ]
    if rows and len(rows) == len(bands):
        db.session.execute(insert(WeightBand), rows)


def save_draft(actor: Actor, text: str, *, from_year: int, draft: TariffDraft | None = None) -> TariffDraft:
    """Keep a tariff being written, a new one or ``draft`` again; refused as an adoption would be.

    A draft that was put to a vote stays as it is: the change becomes a new one.
    """
    made = checked(text, from_year)
    check_independence(made, today_here().year)
    if draft is None or draft.proposed_at is not None:
        draft = TariffDraft(author_id=actor.user_id or 0, drafted_at=clock.now())
        db.session.add(draft)
    elif draft.tariff_id is not None or draft.discarded_at is not None:
        raise RuleBrokenError(_("This draft is closed. Begin a new one from the tariff in force."))
    draft.name, draft.from_year, draft.document = made.name, from_year, text
    db.session.flush()
    record(actor, "tariff.drafted", "tariff_draft", draft.id, after={"name": made.name, "from_year": from_year})
    return draft


def fix_draft(actor: Actor, draft: TariffDraft) -> None:
    """Keep a draft as it is from now on, for a vote; RuleBrokenError where it could not come into force."""
    db.session.refresh(draft, with_for_update=True)
    if draft.tariff_id is not None or draft.discarded_at is not None:
        raise RuleBrokenError(_("This draft is closed."))
    check_independence(checked(draft.document, draft.from_year), today_here().year)
    _check_replaceable(draft.from_year)
    if draft.proposed_at is None:
        draft.proposed_at = clock.now()
        record(actor, "tariff.proposed", "tariff_draft", draft.id, after={"document": draft.document})


def discard_draft(actor: Actor, draft: TariffDraft) -> None:
    if draft.tariff_id is not None:
        raise RuleBrokenError(_("This tariff is in force. Only a later one replaces it."))
    draft.discarded_at = draft.discarded_at or clock.now()
    record(actor, "tariff.discarded", "tariff_draft", draft.id)


def put_in_force(actor: Actor, draft: TariffDraft, *, adopted_by: str) -> Tariff:
    """The drafted tariff holds from its year on; the guard is asked again with the members of today.

    A vote acts as SYSTEM, and adopts also a draft that was put away meanwhile.
    """
    if draft.tariff_id is not None or (draft.discarded_at is not None and actor != SYSTEM):
        raise RuleBrokenError(_("This draft is closed."))
    if draft.proposed_at is not None and actor != SYSTEM:
        raise RuleBrokenError(_("This draft was put to a vote. Only a vote can adopt it."))
    check_independence(read_document(draft.document), today_here().year)
    tariff = adopt_document(actor, draft.document, from_year=draft.from_year, adopted_by=adopted_by)
    draft.tariff_id, draft.discarded_at = tariff.id, None
    db.session.flush()
    return tariff


def adopt_decided(draft_id: int, *, number: str) -> Tariff | None:
    """What an adopted motion on a drafted tariff does: it is in force by that decision; None when it is already.

    A decision stands whatever its tariff does: one that would break the guard today, or comes after the dues of its
    year, is withheld and recorded; its draft says why until it is put in force by hand or replaced.
    """
    draft = db.session.get(TariffDraft, draft_id)
    if draft is None or draft.tariff_id is not None:
        return None
    try:
        with db.session.begin_nested():
            return put_in_force(SYSTEM, draft, adopted_by=number)
    except (RuleBrokenError, InputError) as refused:
        record(
            SYSTEM,
            "tariff.withheld",
            "tariff_draft",
            draft_id,
            after={"decision": number, "why": in_cluster_language(refused)},
        )
        return None


def withdraw_decided(actor: Actor, *, number: str) -> list[str]:
    """Tariffs that the annulled decision ``number`` put in force are drafts again; says what happened, line by line.

    One by which dues were assessed already stays until another replaces it: what members owe rests on it.
    """
    said: list[str] = []
    adopted = select(Tariff).join(TariffDraft, TariffDraft.tariff_id == Tariff.id).where(Tariff.adopted_by == number)
    for tariff in db.session.scalars(adopted).all():
        values = {"name": tariff.name, "from_year": tariff.from_year}
        if not _is_assessed(tariff):
            _withdraw(actor, tariff)
            text = _("The tariff %(name)s from %(from_year)s on is no longer in force. It is a draft again.", **values)
        else:
            text = _(
                "Dues were calculated with the tariff %(name)s already. It stays until another is adopted.", **values
            )
        said.append(text)
    return said


def _is_assessed(tariff: Tariff) -> bool:
    return db.session.scalar(select(Assessment.id).where(Assessment.tariff_id == tariff.id).limit(1)) is not None


def _withdraw(actor: Actor, tariff: Tariff) -> None:
    db.session.execute(update(TariffDraft).where(TariffDraft.tariff_id == tariff.id).values(tariff_id=None))
    for table in (WeightBand, TariffRule, TariffDocument):
        db.session.execute(delete(table).where(table.tariff_id == tariff.id))
    before = {"from_year": tariff.from_year, "by": tariff.adopted_by}
    record(actor, "tariff.withdrawn", "tariff", tariff.id, before=before)
    db.session.delete(tariff)
    db.session.flush()


RuleDraft = tuple[Category, str, int, int, int]
"""(category, unit, fixed, per unit, cap), amounts in minor units, cap 0 for none."""
BandDraft = tuple[int | None, int]
"""(dues below this many minor units, votes); None = the top band."""


def adopt_tariff(  # noqa: PLR0913 - the fields of a tariff
    actor: Actor,
    *,
    name: str,
    from_year: int,
    currency: str,
    rules: Sequence[RuleDraft],
    bands: Sequence[BandDraft],
    adopted_by: str,
    due_day: int = 28,
    joining_fees: int = 1,
) -> Tariff:
    """The dues scale from ``from_year`` on, adopted by ``adopted_by`` (a decision); lays out the chart of accounts.

    ``due_day``: of February. ``joining_fees``: annual fees charged once on joining. RuleBrokenError on a scale or
    weight table that cannot work, or a second one for the year.
    """
    scales = {category.code: Scale(unit, fixed, price, cap) for category, unit, fixed, price, cap in rules}
    for scale in scales.values():
        check_scale(scale)
    table = [Band(below, votes) for below, votes in bands]
    check_bands(table)
    if not 1 <= due_day <= LAST_DUE_DAY:
        raise RuleBrokenError(_("The due day is from 1 to 28."))
    document = document_of_scales(
        name, scales, table, Terms(currency), category_cap=Fraction(1, 3), joining_fees=joining_fees, due=(2, due_day)
    )
    return adopt_document(actor, json.dumps(document, ensure_ascii=False), from_year=from_year, adopted_by=adopted_by)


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
