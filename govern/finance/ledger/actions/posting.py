"""Post entries. Only this module writes them, and the database refuses any that does not balance."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime
from itertools import batched

from sqlalchemy import insert, update

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.queries.deposits import find_deducting_bill
from govern.finance.ledger.queries.entries import find_moved, legs_of
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.rules.booking_texts import compose_text, restore_text, wording_of
from govern.finance.ledger.rules.entries import (
    EntryDraft,
    LegDraft,
    check_balanced,
    day_in,
    opposite,
    source_of,
    wait_for_year,
)
from govern.finance.ledger.rules.periods import check_open
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import pgettext
from govern.services.audit.actions import record

AT_ONCE = 500
"""Entries written by one statement."""


def post_entry(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    *,
    booked_on: date,
    text: str,
    source: str,
    currency: str,
    legs: Sequence[LegDraft],
    reverses: Entry | None = None,
) -> Entry:
    """Write and post a balanced entry. ``source`` names what it books, such as the number of an invoice.

    Make ``text`` and ``source`` with ``compose_text``, unless a person typed them. Raises RuleBrokenError when the
    legs do not balance, or the day lies in a closed period.
    """
    check_balanced(legs, currency)
    check_open(booked_on, closed_through())
    # The database takes legs only while their entry is not posted, and checks their balance when it is.
    entry = Entry(
        booked_on=booked_on,
        text=text,
        text_wording=wording_of(text),
        source=source,
        source_wording=wording_of(source),
        reverses_id=reverses.id if reverses else None,
        recorded_at=clock.now(),
        posted=False,
    )
    db.session.add(entry)
    db.session.flush()
    db.session.execute(insert(Leg), _leg_rows(entry.id, legs, currency))
    entry.posted = True
    db.session.flush()
    record(actor, "entry.posted", "entry", entry.id, after=_audit_values(booked_on, text, currency, legs))

    # A reversal names no use itself, but must give back to the budget lines what the reversed entry took.
    concerns_budget = reverses is not None or any(leg.use for leg in legs)
    uses = signals.cost_uses.find()
    if uses and concerns_budget:
        uses.follow(actor, entry, legs)
    return entry


def _leg_rows(entry_id: int, legs: Sequence[LegDraft], currency: str) -> list[dict[str, object]]:
    """Return the legs of an entry as rows for one bulk insert."""
    return [
        {
            "entry_id": entry_id,
            "account_code": leg.account,
            "member_id": leg.member_id,
            "minor": leg.minor,
            "currency": currency,
            "fund_code": leg.fund,
        }
        for leg in legs
    ]


def _audit_values(booked_on: date, text: str, currency: str, legs: Sequence[LegDraft]) -> dict[str, object]:
    booked = [(leg.account, leg.minor, leg.fund) for leg in legs]
    return {"on": booked_on, "text": text, "currency": currency, "legs": booked}


def post_entries(actor: Actor, drafts: Sequence[EntryDraft], *, currency: str) -> list[int]:
    """Write and post many entries in a few statements, with the checks of ``post_entry``; return their keys."""
    last_closed_day = closed_through()
    now = clock.now()
    for draft in drafts:
        check_balanced(draft.legs, currency)
        check_open(draft.booked_on, last_closed_day)
    entry_ids: list[int] = []
    for batch in batched(drafts, AT_ONCE, strict=False):
        entry_ids += _post_batch(actor, batch, currency, now)
    return entry_ids


def _post_batch(actor: Actor, drafts: Sequence[EntryDraft], currency: str, now: datetime) -> Sequence[int]:
    """Write and post several checked entries with one statement for each step, log them, and return their keys."""
    # The database takes legs only while their entry is not posted, and checks their balance when it is.
    entry_rows = [
        {
            "booked_on": draft.booked_on,
            "text": draft.text,
            "text_wording": wording_of(draft.text),
            "source": draft.source,
            "source_wording": wording_of(draft.source),
            "recorded_at": now,
            "posted": False,
        }
        for draft in drafts
    ]
    entry_ids = db.session.scalars(insert(Entry).returning(Entry.id, sort_by_parameter_order=True), entry_rows).all()

    leg_rows = []
    for entry_id, draft in zip(entry_ids, drafts, strict=True):
        leg_rows += _leg_rows(entry_id, draft.legs, currency)
    db.session.execute(insert(Leg), leg_rows)

    post = update(Entry).where(Entry.id.in_(entry_ids)).values(posted=True)
    db.session.execute(post, execution_options={"synchronize_session": False})
    for entry_id, draft in zip(entry_ids, drafts, strict=True):
        after = _audit_values(draft.booked_on, draft.text, currency, draft.legs)
        record(actor, "entry.posted", "entry", entry_id, after=after)
    return entry_ids


def post_dues(actor: Actor, draft: EntryDraft, *, year: int, currency: str) -> Entry:
    """Post a change of the dues of ``year`` so that it counts as income of that year, whenever they are billed.

    Before the year begins the income waits on ``LATER_DUES``, and a second entry on 1 January moves it on. Once the
    year is over the entry is dated back to its last day, unless that is closed.
    """
    income_day = day_in(year, draft.booked_on, closed_through())
    if income_day <= draft.booked_on:
        return _post_draft(actor, replace(draft, booked_on=income_day), currency)

    legs_now, legs_later = wait_for_year(draft.legs)
    entry = _post_draft(actor, replace(draft, legs=legs_now), currency)
    income = EntryDraft(
        booked_on=income_day,
        text=compose_text("income_of_year", text=draft.text, year=year),
        source=source_of(entry.id),
        legs=legs_later,
    )
    _post_draft(actor, income, currency)
    return entry


def _post_draft(actor: Actor, draft: EntryDraft, currency: str) -> Entry:
    return post_entry(
        actor, booked_on=draft.booked_on, text=draft.text, source=draft.source, currency=currency, legs=draft.legs
    )


def take_from_year(actor: Actor, entry: Entry, *, on: date, currency: str) -> date:
    """Prepare the reversal of dues: undo the entry that moved their income into a later year, if there is one.

    Return the day on which the caller reverses ``entry`` itself, so that the same year loses the income that had it.

    Dues count as income of the year they are for. If they were billed earlier, a second entry has moved them there.
    """
    moved = find_moved(entry)
    income_year = (moved or entry).booked_on.year
    income_day = day_in(income_year, on, closed_through())
    if moved is not None:
        text = compose_text("taken_back", text=restore_text(moved.text, moved.text_wording))
        reverse_entry(actor, moved, booked_on=income_day, text=text, currency=currency)
    return min(on, income_day)


def reverse_entry(actor: Actor, entry: Entry, *, booked_on: date, text: str, currency: str) -> Entry:
    """Undo ``entry`` by its opposite; IntegrityError when it was reversed already."""
    if bill_id := find_deducting_bill(entry.id):
        raise RuleBrokenError(
            pgettext(
                "tax invoice",
                "This amount was deducted as a deposit from the invoice in entry %(number)s. "
                "Correct that invoice first.",
                number=str(bill_id),
            )
        )
    return post_entry(
        actor,
        booked_on=booked_on,
        text=text,
        source=source_of(entry.id),
        currency=currency,
        legs=opposite(legs_of(entry)),
        reverses=entry,
    )
