"""Tariffs, their words, and what dues are computed with."""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from fractions import Fraction
from functools import lru_cache
from typing import Any

from sqlalchemy import and_, or_, select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import (
    Assessment,
    AssessmentVotes,
    Relief,
    Tariff,
    TariffDocument,
    TariffDraft,
    TariffRule,
    UnitDeclaration,
    WeightBand,
)
from govern.finance.dues.rules.assessment import Band, Scale, Terms, document_of_scales, votes_for
from govern.finance.dues.rules.declarations import AT_ASSESSMENT, DeclarationState, Granted
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.people.members.queries.membership import get_payer, list_payers
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import translated_for
from govern.tariffs import words
from govern.tariffs.model import YearDay


def document_of(tariff: Tariff) -> str:
    """The tariff's document (JSON text); one adopted as plain scales is converted."""
    kept = db.session.scalar(select(TariffDocument.document).where(TariffDocument.tariff_id == tariff.id))
    return kept if kept is not None else json.dumps(_converted(tariff), ensure_ascii=False)


def _converted(tariff: Tariff) -> dict[str, Any]:
    codes = {category.id: category.code for category in list_categories()}
    rules = db.session.scalars(select(TariffRule).where(TariffRule.tariff_id == tariff.id).order_by(TariffRule.id))
    scales = {
        codes[rule.category_id]: Scale(rule.unit, rule.fixed_minor, rule.per_unit_minor, rule.cap_minor)
        for rule in rules
    }
    bands = db.session.scalars(select(WeightBand).where(WeightBand.tariff_id == tariff.id).order_by(WeightBand.id))
    half = (tariff.half_after_month, tariff.half_after_day) if tariff.half_after_month else None
    return document_of_scales(
        tariff.name,
        scales,
        [Band(band.below_minor, band.votes) for band in bands],
        Terms(tariff.currency, half, tariff.start_up_years),
        category_cap=Fraction(tariff.category_cap) if tariff.category_cap else None,
        joining_fees=tariff.joining_fees,
        due=(tariff.due_month, tariff.due_day),
    )


@lru_cache(maxsize=16)
def read_document(text: str) -> engine.Tariff:
    """The tariff of a document; the same text is read once."""
    return engine.read_tariff(text, adopted=True)


def engine_of(tariff: Tariff, text: str | None = None) -> engine.Tariff:
    """The tariff as it computes; ``text``: its document, where that was read already."""
    return read_document(text or document_of(tariff))


def list_assessable(year: int) -> list[engine.Payer]:
    """Members to be assessed for ``year`` with their approved figures, by code."""
    declared = _declared(year)
    return [_payer(row, declared.get(row.id, {})) for row in list_payers(year)]


def sharing_with(made: engine.Tariff, members: Sequence[engine.Payer], year: int) -> Sequence[engine.Payer]:
    """``members``, and everybody else of ``year`` where the tariff shares a total among all."""
    if not engine.shares_totals(made):
        return members
    return list(({one.code: one for one in list_assessable(year)} | {one.code: one for one in members}).values())


def find_payer(member_id: int, year: int) -> engine.Payer:
    """One member as its assessment for ``year`` reads it, whatever its status; NotFoundError when unknown."""
    return _payer(get_payer(member_id, year), _declared(year, member_id).get(member_id, {}))


def _declared(year: int, member_id: int | None = None) -> dict[int, dict[str, str]]:
    """Approved figures of ``year`` and facts that still last, by member; the newest of a fact holds."""
    holds = or_(UnitDeclaration.year == year, and_(UnitDeclaration.lasts, UnitDeclaration.year < year))
    statement = select(UnitDeclaration.member_id, UnitDeclaration.unit, UnitDeclaration.value).where(
        holds, UnitDeclaration.state == DeclarationState.APPROVED
    )
    if member_id is not None:
        statement = statement.where(UnitDeclaration.member_id == member_id)
    found: dict[int, dict[str, str]] = defaultdict(dict)
    for row in db.session.execute(statement.order_by(UnitDeclaration.year, UnitDeclaration.id)):
        found[row.member_id][row.unit] = row.value
    return found


def _payer(row: Any, declared: dict[str, str]) -> engine.Payer:
    units = {} if row.units is None else dict.fromkeys(engine.names_of_count(row.unit), str(row.units))
    flags = {"start_up": "yes" if row.start_up else "no", "public_body": "yes" if row.public_body else "no"}
    return engine.Payer(
        code=row.code,
        name=row.name,
        category=(row.category_code, row.category),
        kind=row.kind or "",
        joined_on=row.joined_on,
        left_on=row.left_on,
        founded_on=found_day(declared.get("founded", "")),
        facts={"country": row.country, **flags, **units, **declared},
        member_id=row.id,
    )


def found_day(text: str) -> date | None:
    """The day of founding as it was declared; None when it is no day."""
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None


def reliefs_of_year(year: int) -> dict[int, list[Granted]]:
    """Approved reliefs that lower an assessment of ``year``, by member, in the order of their approval."""
    return granted_of(list_reliefs_for(year))


def list_reliefs_for(year: int) -> Sequence[Relief]:
    """Reliefs that lower an assessment of ``year``, and those that would once a second person approves them."""
    return db.session.scalars(
        select(Relief)
        .where(
            Relief.kind.in_(AT_ASSESSMENT),
            Relief.refused_at.is_(None),
            Relief.valid_from <= date(year, 12, 31),
            Relief.valid_to >= date(year, 1, 1),
        )
        .order_by(Relief.approved_at, Relief.id)
    ).all()


def granted_of(reliefs: Iterable[Relief]) -> dict[int, list[Granted]]:
    found: dict[int, list[Granted]] = defaultdict(list)
    for one in reliefs:
        if one.approved_at is not None:
            granted = Granted(one.kind, one.percent, one.amount_minor, one.reason, one.approved_by)
            found[one.member_id].append(granted)
    return found


def find_tariff(year: int) -> Tariff | None:
    """The newest tariff adopted for ``year`` or for a year before; its terms hold on, also where no dues rest on it."""
    return db.session.scalar(select(Tariff).where(Tariff.from_year <= year).order_by(Tariff.from_year.desc()).limit(1))


def find_running(year: int) -> tuple[Tariff | None, str | None]:
    """The tariff by which ``year`` is billed and its kept document; none after the last day it names."""
    row = db.session.execute(
        select(Tariff, TariffDocument.document, TariffDocument.valid_to)
        .outerjoin(TariffDocument, TariffDocument.tariff_id == Tariff.id)
        .where(Tariff.from_year <= year)
        .order_by(Tariff.from_year.desc())
        .limit(1)
    ).first()
    return (None, None) if row is None or (row[2] and row[2].year < year) else (row[0], row[1])


def tariff_of_year(year: int) -> Tariff:
    """The tariff by which ``year`` is billed; RuleBrokenError when there is none."""
    found, _document = find_running(year)
    if found is None:
        raise RuleBrokenError(_("There is no tariff for %(year)s. Adopt one first.", year=year))
    return found


def list_tariffs() -> Sequence[Tariff]:
    return db.session.scalars(select(Tariff).order_by(Tariff.from_year.desc())).all()


def list_assessments(year: int) -> Sequence[Assessment]:
    """Assessments of ``year`` in the order they were made."""
    return db.session.scalars(select(Assessment).where(Assessment.year == year).order_by(Assessment.id)).all()


def find_assessment(member_id: int, year: int) -> Assessment | None:
    return db.session.scalar(select(Assessment).where(Assessment.member_id == member_id, Assessment.year == year))


@dataclass(frozen=True, slots=True)
class Share:
    """A member's assessment for a year and the votes it gives (0 without a weight table)."""

    assessment: Assessment
    votes: int


def find_share(member_id: int, year: int) -> Share | None:
    found = find_assessment(member_id, year)
    return Share(found, weights(year, member_id).get(member_id, 0)) if found else None


def weights(year: int, member_id: int | None = None) -> dict[int, int]:
    """Votes of each member assessed for ``year``, or of one: as kept with it, else by the bands of its tariff."""
    statement = (
        select(Assessment.member_id, Assessment.amount_minor, Assessment.tariff_id, AssessmentVotes.votes)
        .outerjoin(AssessmentVotes, AssessmentVotes.assessment_id == Assessment.id)
        .where(Assessment.year == year)
    )
    if member_id is not None:
        statement = statement.where(Assessment.member_id == member_id)
    rows = db.session.execute(statement).all()
    bands: dict[int, list[Band]] = {}
    if tariffs := {row.tariff_id for row in rows if row.votes is None}:
        found = select(WeightBand).where(WeightBand.tariff_id.in_(tariffs)).order_by(WeightBand.id)
        for band in db.session.scalars(found):
            bands.setdefault(band.tariff_id, []).append(Band(band.below_minor, band.votes))
    return {
        row.member_id: votes_for(row.amount_minor, bands[row.tariff_id]) if row.votes is None else row.votes
        for row in rows
        if row.votes is not None or row.tariff_id in bands
    }


def category_cap(year: int) -> Fraction | None:
    """The largest share of the votes one category may hold in ``year``, or None when there is no limit."""
    tariff = find_tariff(year)
    return Fraction(tariff.category_cap) if tariff is not None and tariff.category_cap else None


LAST_DUE_DAY = 28
SUSPEND_AFTER, EXCLUDE_AFTER = 90, 180
"""Days late, where a document names none."""


@dataclass(frozen=True, slots=True)
class TariffWords:
    """``rules`` one by one; ``votes``: (dues, votes) where votes go by bands; ``terms``: (name, text)."""

    rules: list[words.RuleWords]
    votes: list[tuple[str, str]]
    terms: list[tuple[str, str]]


def terms_in_force(made: engine.Tariff) -> Tariff:
    """Return the row, not yet stored, that a document gives."""
    return Tariff(
        name=made.name,
        currency=made.currency,
        due_month=made.due.month if made.due else 2,
        due_day=min(made.due.day, LAST_DUE_DAY) if made.due else LAST_DUE_DAY,
        start_up_years=0,
        suspend_after_days=made.suspend_after or SUSPEND_AFTER,
        exclude_after_days=made.exclude_after or EXCLUDE_AFTER,
        category_cap=str(made.votes.category_cap) if made.votes and made.votes.category_cap else "",
        half_after_month=0,
        half_after_day=0,
        joining_fees=0,
    )


def text_of_draft(draft: TariffDraft) -> str:
    """Write what a drafted tariff says, in the cluster's language: the words on which members vote."""
    made = read_document(draft.document)
    with translated_for():
        said = _words(terms_in_force(made), made)
        begins = _(
            "The tariff %(name)s is in force from %(year)s on. Amounts are in %(currency)s a year; the first line that "
            "fits a member counts.",
            name=made.name,
            year=str(draft.from_year),
            currency=made.currency,
        )
        pays = [
            (rule.who, "; ".join(filter(None, [" + ".join(map(str, rule.parts)), str(rule.limits)])))
            for rule in said.rules
        ]
        lists = ((_("Who pays what"), pays), (_("Votes by dues"), said.votes), (_("Terms"), said.terms))
        parts = [f"# {name}\n\n" + "\n".join(f"- {key}: {text}" for key, text in rows) for name, rows in lists if rows]
        return "\n\n".join([str(begins), *parts])


def terms_of_draft(draft: TariffDraft) -> Sequence[tuple[str, str]]:
    """When dues are due under the draft and what follows when they are late, also where it leaves that to defaults."""
    made = read_document(draft.document)
    return [term for term in _terms(terms_in_force(made), made) if term[1]]


def words_of(tariff: Tariff) -> TariffWords:
    """The tariff's document in words; categories by the names they have now."""
    return _words(tariff, engine_of(tariff))


def _words(tariff: Tariff, made: engine.Tariff) -> TariffWords:
    names = {category.code.casefold(): f"{category.name} ({category.code})" for category in list_categories()}
    bands = made.votes.bands if made.votes else ()
    votes = [(words.upper(band), band.amount.text) for band in bands]
    return TariffWords(words.rules_in_words(made, names), votes, [term for term in _terms(tariff, made) if term[1]])


def _terms(tariff: Tariff, made: engine.Tariff) -> Iterator[tuple[str, str]]:
    parts = [f"{words.part_in_words(part.share)} {part.due.words}" for part in made.instalments]
    yield _("Due"), ", ".join(parts) or (made.due or YearDay(tariff.due_month, tariff.due_day)).words
    yield from ((_("Paying early"), words.early_in_words(one, made)) for one in made.early)
    late = tariff.suspend_after_days
    yield _("Vote suspended"), ngettext("after more than %(num)s day late", "after more than %(num)s days late", late)
    late = tariff.exclude_after_days
    yield _("Exclusion proposed"), ngettext("after %(num)s day late", "after %(num)s days late", late)
    yield from ((relief.name, words.relief_in_words(relief, made)) for relief in made.reliefs)
    yield _("First year"), words.first_year_in_words(made.proration)
    yield _("Joining fee"), words.joining_in_words(made.joining, made)
    yield from ((_("Amounts rise"), words.rise_in_words(rise)) for rise in made.indexation.rises)
    if made.votes:
        yield _("Votes"), made.votes.formula.text if made.votes.formula else ""
        cap = made.votes.category_cap
        yield _("No category above"), _("%(cap)s of the votes", cap=cap) if cap else ""
