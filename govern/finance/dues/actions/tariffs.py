"""Tariffs: drafted, put in force by a decision, and corrected by a new version."""

import json
from collections.abc import Sequence
from fractions import Fraction

from sqlalchemy import delete, insert, select, update

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.assessing import reassess_everybody
from govern.finance.dues.actions.earlier_billing import follow_period
from govern.finance.dues.actions.small_amount import start_small_amount
from govern.finance.dues.models import Assessment, Tariff, TariffDocument, TariffDraft, TariffRule, WeightBand
from govern.finance.dues.queries.declarations import find_voted_tariff
from govern.finance.dues.queries.payers import list_assessable
from govern.finance.dues.queries.small_amount import find_drafted_amount
from govern.finance.dues.queries.tariff_corrections import (
    find_waiting_correction,
    list_corrected_years,
    preview_correction,
)
from govern.finance.dues.queries.tariff_wording import terms_in_force
from govern.finance.dues.queries.tariffs import engine_of, find_tariff, read_document
from govern.finance.dues.rules.assessment import assess_all, with_least_units
from govern.finance.dues.rules.scales import Band, Scale, Terms, check_bands, check_scale, document_of_scales
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Category
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.tariffs.model import YEAR

LONGEST_DOCUMENT = 200_000


def read_valid_tariff(text: str, from_year: int) -> engine.Tariff:
    """Read a tariff document that must fit the cluster's books; InputError with every fault and its place."""
    if len(text) > LONGEST_DOCUMENT:
        raise InputError(_("A fee scale must be no longer than %(most)s characters.", most=LONGEST_DOCUMENT))
    document = engine.read_tariff(text)
    currency = get_cluster().currency
    if document.currency != currency:
        raise InputError(
            _(
                "currency: the cluster's accounts are in %(currency)s, not in %(other)s.",
                currency=currency,
                other=document.currency,
            )
        )
    if document.year_start.month != 1 or document.year_start.day != 1:
        raise InputError(_("year_start: financial years in Govern begin on 1 January."))
    if document.valid_from and document.valid_from.year > from_year:
        raise InputError(
            _("valid_from: the fee scale starts after %(year)s. Enter the year in which it starts.", year=from_year)
        )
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


def adopt_document(actor: Actor, text: str, *, from_year: int, adopted_by: str, is_agreed: bool = False) -> Tariff:
    """Put a tariff document in force from ``from_year``; ``adopted_by`` names the decision that adopted it.

    A tariff with the same first year becomes a draft again, unless dues were calculated with it. Then the new one is a
    correction beside it, which takes a vote or a second person (``is_agreed``). Raise InputError, with their places,
    for faults in the document.
    """
    document = read_valid_tariff(text, from_year)
    if not adopted_by.strip():
        raise RuleBrokenError(_("Enter the decision that adopted the fee scale."))
    # The system acts only for a vote. A person cannot replace by hand what a vote has adopted.
    if actor != SYSTEM:
        check_not_voted(from_year)
    lock_accounts()
    years = list_corrected_years(from_year)
    preview_correction(document, years)
    if years and actor != SYSTEM and not is_agreed:
        raise RuleBrokenError(
            _(
                "The dues for %(year)s have already been calculated. A second person must approve any correction.",
                year=years[0],
            )
        )
    tariff = terms_in_force(document)
    earlier = find_tariff(from_year)
    earlier_period = engine_of(earlier).period if earlier else YEAR
    if earlier and (years or earlier.from_year == from_year):
        if years or earlier.version > 1 or _is_assessed(earlier):
            tariff.version = earlier.version + 1
        else:
            _withdraw(actor, earlier)
    tariff.from_year = from_year
    tariff.adopted_by = adopted_by
    db.session.add(tariff)
    db.session.flush()
    db.session.add(TariffDocument(tariff_id=tariff.id, document=text, valid_to=document.valid_to))
    _store_bands(tariff, document)
    db.session.flush()
    after = {"name": document.name, "from_year": from_year, "adopted_by": adopted_by, "document": text}
    record(actor, "tariff.adopted", "tariff", tariff.id, after=after)
    for year in years:
        reassess_everybody(actor, tariff, year)
    if document.period != earlier_period and from_year not in years:
        follow_period(actor, document, from_year)
    return tariff


def check_not_voted(from_year: int) -> None:
    if voted := find_voted_tariff(from_year):
        raise RuleBrokenError(
            _(
                "The fee scale that starts in %(year)s was adopted by a vote (%(decision)s). "
                "It can only be replaced by another vote.",
                year=voted.from_year,
                decision=voted.adopted_by,
            )
        )


def _check_not_asked(draft: TariffDraft) -> None:
    """Keep a draft as it is while a second person is asked to agree to it."""
    lock_accounts()
    if find_waiting_correction(draft.id):
        raise RuleBrokenError(_("This draft is waiting for a second person's approval. Withdraw that request first."))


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
    else:
        _check_not_asked(draft)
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
    preview_correction(read_document(draft.document), list_corrected_years(draft.from_year))


def fix_draft(actor: Actor, draft: TariffDraft) -> None:
    """Keep a draft as it is from now on, for a vote; RuleBrokenError where it could not come into force."""
    _check_not_asked(draft)
    db.session.refresh(draft, with_for_update=True)
    check_adoptable(draft)
    if draft.proposed_at is None:
        draft.proposed_at = clock.now()
        record(actor, "tariff.proposed", "tariff_draft", draft.id, after={"document": draft.document})


def discard_draft(actor: Actor, draft: TariffDraft) -> None:
    """Put a drafted tariff away, unless it is in force."""
    if draft.tariff_id is not None:
        raise RuleBrokenError(_("This fee scale is in force. Only a later one can replace it."))
    _check_not_asked(draft)
    draft.discarded_at = draft.discarded_at or clock.now()
    record(actor, "tariff.discarded", "tariff_draft", draft.id)


def put_in_force(actor: Actor, draft: TariffDraft, *, adopted_by: str, is_agreed: bool = False) -> Tariff:
    """Put a drafted tariff in force from its first year on. An adopted motion does so as ``SYSTEM``."""
    by_vote = actor == SYSTEM
    # A vote adopts a draft even if somebody has discarded it meanwhile.
    if draft.tariff_id is not None or (draft.discarded_at is not None and not by_vote):
        raise RuleBrokenError(_("This draft is closed."))
    if draft.proposed_at is not None and not by_vote:
        raise RuleBrokenError(_("This draft has been put to a vote. It can only be adopted by a vote."))
    # Members may have joined or left since it was drafted, and given one category too many votes.
    check_independence(read_document(draft.document), today_here().year)
    if small := find_drafted_amount(draft):
        start_small_amount(actor, small)
    tariff = adopt_document(
        actor, draft.document, from_year=draft.from_year, adopted_by=adopted_by, is_agreed=is_agreed
    )
    draft.tariff_id = tariff.id
    draft.discarded_at = None
    db.session.flush()
    return tariff


def adopt_decided(draft_id: int, *, number: str) -> Tariff | None:
    """Put a draft in force because a motion adopted it. Return None if it is in force already, or cannot be.

    A decision stands whatever its tariff does: one that would break the guard today, or would change a closed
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
        if find_tariff(tariff.from_year) is not tariff:
            # A correction has replaced it. It stays beside that, because invoices were issued by it.
            continue
        values = {"name": tariff.name, "from_year": tariff.from_year}
        if not _is_assessed(tariff):
            _withdraw(actor, tariff)
            text = _(
                "The fee scale %(name)s, with a start year of %(from_year)s, is no longer in force and is a draft "
                "again.",
                **values,
            )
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
    joining_fees: int = 1,
) -> Tariff:
    """Put a plain tariff in force from ``from_year`` on, by the decision ``adopted_by``.

    Dues are due on 28 February. ``joining_fees``: annual fees charged once on joining. RuleBrokenError on a scale or
    weight table that cannot work, or a second one for the year.

    ``rules`` are (category, unit, fixed, per unit, cap), and ``bands`` (dues below this, votes), in minor units. No
    category may hold more than a third of the votes.
    """
    scales = {category.code: Scale(unit, fixed, price, cap) for category, unit, fixed, price, cap in rules}
    for scale in scales.values():
        check_scale(scale)
    table = [Band(below, votes) for below, votes in bands]
    check_bands(table)
    document = document_of_scales(
        name, scales, table, Terms(currency), category_cap=Fraction(1, 3), joining_fees=joining_fees, due=(2, 28)
    )
    return adopt_document(actor, json.dumps(document, ensure_ascii=False), from_year=from_year, adopted_by=adopted_by)
