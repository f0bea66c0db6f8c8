"""Tariffs: drafted, put in force by a decision, and applied to the members of a year."""

import json
from collections.abc import Sequence
from fractions import Fraction

from sqlalchemy import delete, insert, select, update

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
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
from govern.finance.dues.queries.tariff_wording import LAST_DUE_DAY, terms_in_force
from govern.finance.dues.queries.tariffs import (
    engine_of,
    find_assessment,
    find_payer,
    list_assessable,
    list_assessments,
    read_document,
    reliefs_of_year,
    sharing_with,
    tariff_of_year,
    weights,
)
from govern.finance.dues.rules.assessment import Assessed, assess_all, with_least_units
from govern.finance.dues.rules.scales import Band, Scale, Terms, check_bands, check_scale, document_of_scales
from govern.finance.invoices.queries.invoices import find_live_invoice, list_billed
from govern.finance.invoices.rules.claims import lines_text
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Category, Member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here

LONGEST_DOCUMENT = 200_000


def read_valid_tariff(text: str, from_year: int) -> engine.Tariff:
    """Read a tariff document that must fit the cluster's books; InputError with every fault and its place."""
    if len(text) > LONGEST_DOCUMENT:
        raise InputError(_("A fee scale can have at most %(most)s characters.", most=LONGEST_DOCUMENT))
    document = engine.read_tariff(text)
    currency = get_cluster().currency
    if document.currency != currency:
        raise InputError(
            _(
                "currency: the cluster's books are in %(currency)s, not in %(other)s.",
                currency=currency,
                other=document.currency,
            )
        )
    if document.year_start.month != 1 or document.year_start.day != 1:
        raise InputError(_("year_start: financial years begin on 1 January here."))
    if document.valid_from and document.valid_from.year > from_year:
        raise InputError(_("valid_from: the fee scale begins after %(year)s. Enter its first year.", year=from_year))
    if document.valid_to and document.valid_to.year < from_year:
        raise InputError(_("valid_to: the fee scale ends before %(year)s. Change its end date.", year=from_year))
    return document


def check_independence(document: engine.Tariff, year: int) -> None:
    """Refuse a tariff under which one category of the members of ``year`` would hold more votes than it allows.

    Units nobody declared yet count as the least there can be. RuleBrokenError names category, weight and limit.
    """
    assessed, _faults = assess_all(with_least_units(document), list_assessable(year), year, granted={})
    votes = [(dues.payer.category[-1] if dues.payer.category else "", dues.votes) for dues in assessed]
    if over := engine.over_the_cap(document, votes):
        raise RuleBrokenError(*over)


def adopt_document(actor: Actor, text: str, *, from_year: int, adopted_by: str) -> Tariff:
    """Put a tariff document in force from ``from_year``; ``adopted_by`` names the decision that adopted it.

    A tariff with the same first year becomes a draft again, unless dues were calculated with it. Raise InputError, with
    their places, for faults in the document.
    """
    document = read_valid_tariff(text, from_year)
    if not adopted_by.strip():
        raise RuleBrokenError(_("Name the decision that adopted the fee scale."))
    # The system acts only for a vote. A person cannot replace by hand what a vote has adopted.
    if actor != SYSTEM and (voted := find_voted_tariff(from_year)):
        raise RuleBrokenError(
            _(
                "The fee scale from %(year)s was adopted by a vote: %(decision)s. Only another vote can replace it.",
                year=voted.from_year,
                decision=voted.adopted_by,
            )
        )
    if earlier := _check_replaceable(from_year):
        _withdraw(actor, earlier)
    tariff = terms_in_force(document)
    tariff.from_year = from_year
    tariff.adopted_by = adopted_by
    db.session.add(tariff)
    db.session.flush()
    db.session.add(TariffDocument(tariff_id=tariff.id, document=text, valid_to=document.valid_to))
    _store_bands(tariff, document)
    db.session.flush()
    after = {"name": document.name, "from_year": from_year, "adopted_by": adopted_by, "document": text}
    record(actor, "tariff.adopted", "tariff", tariff.id, after=after)
    return tariff


def _check_replaceable(from_year: int) -> Tariff | None:
    """Return the tariff with the same first year, if any; RuleBrokenError when dues rest on it."""
    earlier = db.session.scalar(select(Tariff).where(Tariff.from_year == from_year))
    if earlier is not None and _is_assessed(earlier):
        raise RuleBrokenError(
            _(
                "Dues have already been calculated with the fee scale that applies from %(year)s. Choose a later "
                "first year.",
                year=from_year,
            )
        )
    return earlier


def _store_bands(tariff: Tariff, document: engine.Tariff) -> None:
    """Store the document's bands of votes as the weight table, if that table can express all of them."""
    if not document.votes:
        return
    rows = []
    for band in document.votes.bands:
        below_minor = None
        if band.high is not None:
            if band.high_in:  # the table knows only "below", not "up to and including"
                return
            below_minor = int(band.high / document.minor.step)
        rows.append({"tariff_id": tariff.id, "below_minor": below_minor, "votes": int(band.amount.number or 0)})
    if rows:
        db.session.execute(insert(WeightBand), rows)


def save_draft(actor: Actor, text: str, *, from_year: int, draft: TariffDraft | None = None) -> TariffDraft:
    """Keep a tariff being written, a new one or ``draft`` again; refused as an adoption would be.

    A draft that was put to a vote stays as it is: the change becomes a new one.
    """
    document = read_valid_tariff(text, from_year)
    check_independence(document, today_here().year)
    if draft is None or draft.proposed_at is not None:
        draft = TariffDraft(author_id=actor.user_id or 0, drafted_at=clock.now())
        db.session.add(draft)
    elif draft.tariff_id is not None or draft.discarded_at is not None:
        raise RuleBrokenError(_("This draft is closed. Start a new one from the fee scale in force."))
    draft.name = document.name
    draft.from_year = from_year
    draft.document = text
    db.session.flush()
    record(actor, "tariff.drafted", "tariff_draft", draft.id, after={"name": document.name, "from_year": from_year})
    return draft


def check_adoptable(draft: TariffDraft) -> None:
    """Raise RuleBrokenError where a draft could not come into force."""
    if draft.tariff_id is not None or draft.discarded_at is not None:
        raise RuleBrokenError(_("This draft is closed."))
    check_independence(read_valid_tariff(draft.document, draft.from_year), today_here().year)
    _check_replaceable(draft.from_year)


def fix_draft(actor: Actor, draft: TariffDraft) -> None:
    """Keep a draft as it is from now on, for a vote; RuleBrokenError where it could not come into force."""
    db.session.refresh(draft, with_for_update=True)
    check_adoptable(draft)
    if draft.proposed_at is None:
        draft.proposed_at = clock.now()
        record(actor, "tariff.proposed", "tariff_draft", draft.id, after={"document": draft.document})


def discard_draft(actor: Actor, draft: TariffDraft) -> None:
    """Put a drafted tariff away, unless it is in force."""
    if draft.tariff_id is not None:
        raise RuleBrokenError(_("This fee scale is in force. Only a later one can replace it."))
    draft.discarded_at = draft.discarded_at or clock.now()
    record(actor, "tariff.discarded", "tariff_draft", draft.id)


def put_in_force(actor: Actor, draft: TariffDraft, *, adopted_by: str) -> Tariff:
    """Put a drafted tariff in force from its first year on. An adopted motion does so as ``SYSTEM``."""
    by_vote = actor == SYSTEM
    # A vote adopts a draft even if somebody has discarded it meanwhile.
    if draft.tariff_id is not None or (draft.discarded_at is not None and not by_vote):
        raise RuleBrokenError(_("This draft is closed."))
    if draft.proposed_at is not None and not by_vote:
        raise RuleBrokenError(_("This draft has been put to a vote. It can only be adopted by a vote."))
    # Members may have joined or left since it was drafted, and given one category too many votes.
    check_independence(read_document(draft.document), today_here().year)
    tariff = adopt_document(actor, draft.document, from_year=draft.from_year, adopted_by=adopted_by)
    draft.tariff_id = tariff.id
    draft.discarded_at = None
    db.session.flush()
    return tariff


def adopt_decided(draft_id: int, *, number: str) -> Tariff | None:
    """Put a draft in force because a motion adopted it. Return None if it is in force already, or cannot be.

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
    sentences: list[str] = []
    adopted = select(Tariff).join(TariffDraft, TariffDraft.tariff_id == Tariff.id).where(Tariff.adopted_by == number)
    for tariff in db.session.scalars(adopted).all():
        values = {"name": tariff.name, "from_year": tariff.from_year}
        if not _is_assessed(tariff):
            _withdraw(actor, tariff)
            text = _("The fee scale %(name)s from %(from_year)s is no longer in force. It is a draft again.", **values)
        else:
            text = _(
                "Dues have already been calculated with the fee scale %(name)s. It stays in force until another is "
                "adopted.",
                **values,
            )
        sentences.append(text)
    return sentences


def _is_assessed(tariff: Tariff) -> bool:
    return db.session.scalar(select(Assessment.id).where(Assessment.tariff_id == tariff.id).limit(1)) is not None


def _withdraw(actor: Actor, tariff: Tariff) -> None:
    """Take a tariff out of force by deleting it with its rows. The draft that it came from is open again."""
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
    """Put a plain tariff in force from ``from_year`` on, by the decision ``adopted_by``.

    ``due_day``: of February. ``joining_fees``: annual fees charged once on joining. RuleBrokenError on a scale or
    weight table that cannot work, or a second one for the year.

    ``rules`` are (category, unit, fixed, per unit, cap), and ``bands`` (dues below this, votes), in minor units. No
    category may hold more than a third of the votes.
    """
    scales = {category.code: Scale(unit, fixed, price, cap) for category, unit, fixed, price, cap in rules}
    for scale in scales.values():
        check_scale(scale)
    table = [Band(below, votes) for below, votes in bands]
    check_bands(table)
    if not 1 <= due_day <= LAST_DUE_DAY:
        raise RuleBrokenError(_("The due date must be a day of the month from 1 to 28."))
    document = document_of_scales(
        name, scales, table, Terms(currency), category_cap=Fraction(1, 3), joining_fees=joining_fees, due=(2, due_day)
    )
    return adopt_document(actor, json.dumps(document, ensure_ascii=False), from_year=from_year, adopted_by=adopted_by)


def open_year(actor: Actor, year: int) -> list[Assessment]:
    """Assess every member that belongs to the cluster in ``year`` and has no assessment yet; return the new ones.

    If the data of any member do not allow it, nothing is stored, and an InputError names all such members.
    """
    lock_accounts()
    tariff = tariff_of_year(year)
    assessed_ids = {assessment.member_id for assessment in list_assessments(year)}
    members = [member for member in list_assessable(year) if member.member_id not in assessed_ids]
    assessments = []
    for dues in compute_all(tariff, members, year):
        assessments.append(_store_assessment(actor, tariff, dues, year))
    if assessments:
        total_minor = sum(assessment.amount_minor for assessment in assessments)
        after = {"assessments": len(assessments), "total_minor": total_minor}
        record(actor, "year.opened", "fiscal_year", year, after=after)
    return assessments


def renew_unbilled(actor: Actor, year: int, member_id: int | None = None) -> None:
    """Compute again, by today's figures and reliefs, the dues of ``year`` that no invoice asks for yet.

    ``member_id`` is None for all members. An assessment that lacks a figure by now stays as it is.
    """
    lock_accounts()
    billed = list_billed(year)
    votes = weights(year)
    unbilled = {stored.member_id: stored for stored in list_assessments(year) if stored.member_id not in billed}
    payers = [payer for payer in list_assessable(year) if payer.member_id in unbilled]
    if member_id is not None:
        payers = [payer for payer in payers if payer.member_id == member_id]
    if not payers:
        return
    document = engine_of(tariff_of_year(year))
    sharing = sharing_with(document, payers, year)
    assessed, _faults = assess_all(document, payers, year, reliefs_of_year(year), among=sharing)
    for dues in assessed:
        stored = unbilled[dues.payer.member_id]
        before = (stored.amount_minor, stored.computation, votes.get(stored.member_id))
        now = (dues.computation.amount_minor, lines_text(dues.computation.lines), dues.votes)
        # Each reassessment is logged, so one that would change nothing is left out.
        if before != now:
            reassess(actor, get_member(stored.member_id), year, reason="A figure or a relief has changed")


def compute_all(tariff: Tariff, members: Sequence[engine.Payer], year: int) -> list[Assessed]:
    """Compute the dues of these members; InputError with one fault for each that cannot be assessed."""
    if not members:
        return []
    document = engine_of(tariff)
    done, faults = assess_all(
        document, members, year, reliefs_of_year(year), among=sharing_with(document, members, year)
    )
    if faults:
        raise InputError(faults)
    return done


def assess(actor: Actor, tariff: Tariff, member: engine.Payer, year: int) -> Assessment:
    """Assess one member under ``tariff``; InputError when its data do not allow it."""
    (found,) = compute_all(tariff, [member], year)
    return _store_assessment(actor, tariff, found, year)


def _store_assessment(actor: Actor, tariff: Tariff, dues: Assessed, year: int) -> Assessment:
    """Store and log a member's computed dues for ``year``, with the lines that explain them and the votes they give."""
    assessment = Assessment(
        member_id=dues.payer.member_id,
        year=year,
        tariff_id=tariff.id,
        amount_minor=dues.computation.amount_minor,
        relieved_minor=dues.computation.relieved_minor,
        computation=lines_text(dues.computation.lines),
        assessed_at=clock.now(),
    )
    db.session.add(assessment)
    db.session.flush()
    db.session.add(AssessmentVotes(assessment_id=assessment.id, votes=dues.votes))
    after = {"member": dues.payer.code, "year": year, "amount_minor": dues.computation.amount_minor}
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
                "The %(year)s dues for %(name)s have not been calculated yet. Calculate them first.",
                name=member.name,
                year=year,
            )
        )
    if find_live_invoice(member.id, year) is not None:
        raise RuleBrokenError(_("A bill uses these figures. Cancel it first, then recalculate."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the dues are being recalculated."))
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
