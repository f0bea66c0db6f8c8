"""Tariffs as documents: drafted, judged by the independence guard, put in force by a decision."""

from fractions import Fraction

from sqlalchemy import delete, insert, select, update

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import Assessment, Tariff, TariffDocument, TariffDraft, TariffRule, WeightBand
from govern.finance.dues.queries.declarations import find_voted_tariff
from govern.finance.dues.queries.payers import list_assessable, read_document
from govern.finance.dues.queries.words import terms_in_force
from govern.finance.dues.rules.running import assess_all, with_least_units
from govern.finance.ledger.actions import seed_chart
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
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


def adopt_document(  # noqa: PLR0913 - the fields of an adopted tariff
    actor: Actor,
    text: str,
    *,
    from_year: int,
    adopted_by: str,
    suspend_after_days: int = 90,
    exclude_after_days: int = 180,
) -> Tariff:
    """Put a tariff document in force from ``from_year``, adopted by ``adopted_by`` (a decision); lays out the chart.

    After so many days late the vote is suspended and exclusion proposed, unless the document says otherwise.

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
    tariff = terms_in_force(made, suspend_after_days, exclude_after_days)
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
    """Put a draft away; it stays readable."""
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
