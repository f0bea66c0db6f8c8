"""Entries that a person writes by hand, each with the document it books, and their reversal."""

from collections.abc import Callable, Sequence
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.actions.corrections import note_replacement
from govern.finance.ledger.actions.debts import check_unpaid, hand_over_payments, note_debts
from govern.finance.ledger.actions.posting import post_entry, reverse_entry
from govern.finance.ledger.models import Account, Entry, Fund, Leg, Voucher
from govern.finance.ledger.queries.chart import list_money_accounts
from govern.finance.ledger.queries.corrections import find_late_reversal, last_entry_id
from govern.finance.ledger.queries.entries import find_reversal, find_voucher
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.rules.booking_texts import BookingText, compose_text
from govern.finance.ledger.rules.chart import DUES_INCOME, JOINING_FEES, PAYABLES
from govern.finance.ledger.rules.entries import LegDraft, check_by_hand, with_opening
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language
from govern.services.files.actions.storage import put_file
from govern.services.files.rules.uploads import CheckedUpload
from govern.services.jobs.actions.submissions import find_made, note_made

BY_HAND = compose_text("from_hand")

OPENING = compose_text("from_opening")


def book_by_hand(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    *,
    booked_on: date,
    text: str,
    document: str,
    legs: Sequence[LegDraft],
    file: CheckedUpload | None = None,
    source: str = BY_HAND,
    dated_on: date | None = None,
    deposit_minor: int = 0,
    key: str = "",
    is_from_bank: bool = False,
) -> Entry:
    """Post an entry together with the document it books, in the cluster's currency.

    Raises RuleBrokenError when it does not balance in every fund, touches an account of members, or falls on a closed
    day; InputError for an account or fund that is missing or closed. ``key`` identifies the form: if that is sent
    again, the first entry is returned. One that ``is_from_bank`` books a line of a statement, which names its payee.
    """
    earlier_id = find_made(key)
    if earlier_id is not None:
        return db.session.get_one(Entry, earlier_id)
    if not isinstance(text, BookingText):  # stripping a composed text would drop its kind
        text = text.strip()
    if not text:
        raise InputError(_("Enter a description of the entry."))
    if not document.strip():
        raise InputError(_("Enter the name of the document."))
    check_by_hand(legs)
    _check_accounts_and_funds(legs)
    if source != OPENING:
        _check_no_dues(legs)

    currency = get_cluster().currency
    entry = post_entry(actor, booked_on=booked_on, text=text, source=source, currency=currency, legs=legs)
    note_debts(actor, entry, legs)
    voucher = Voucher(entry_id=entry.id, document=document.strip(), deposit_minor=deposit_minor or None)
    if dated_on != booked_on:
        voucher.dated_on = dated_on
    if file is not None:
        voucher.file_id = put_file(actor, file).id
    _add_voucher(actor, voucher)
    if source != OPENING and not is_from_bank and _pays_somebody(legs):
        signals.payment_typed.send(actor, entry, legs)
    note_made(key, entry.id)
    return entry


def _pays_somebody(legs: Sequence[LegDraft]) -> bool:
    """Return whether money leaves the cluster by these legs, or becomes owed. A transfer between accounts stays in."""
    money = {account.code for account in list_money_accounts()}
    gives = any(leg.minor < 0 and leg.account in {*money, PAYABLES} for leg in legs)
    return gives and any(leg.minor > 0 and leg.account not in money for leg in legs)


def _check_no_dues(legs: Sequence[LegDraft]) -> None:
    """Refuse to book money received as dues where invoices have made those income already."""
    credited = {leg.account for leg in legs if leg.minor < 0} & {DUES_INCOME, JOINING_FEES}
    if not credited:
        return
    debited = {leg.account for leg in legs if leg.minor > 0}
    is_money_in = any(account.code in debited for account in list_money_accounts())
    invoiced = (
        select(Leg.id)
        .join(Entry)
        .where(Leg.account_code.in_(credited), Entry.reverses_id.is_(None), Entry.id.not_in(select(Voucher.entry_id)))
    )
    if is_money_in and db.session.scalar(invoiced.limit(1)) is not None:
        raise RuleBrokenError(
            _("Dues count as income when they are charged. Record this money as payments from the members instead.")
        )


def _add_voucher(actor: Actor, voucher: Voucher) -> None:
    """Store and log which document stands behind an entry written by hand, and who wrote it."""
    voucher.written_by_id = actor.user_id or 0
    voucher.written_by = actor.name
    db.session.add(voucher)
    db.session.flush()
    after = {"document": voucher.document, "file": voucher.file_id}
    record(actor, "voucher.written", "entry", voucher.entry_id, after=after)


def _check_accounts_and_funds(legs: Sequence[LegDraft]) -> None:
    if account := _first_unusable(Account, {leg.account for leg in legs}):
        raise InputError(_("There is no open account with the code %(code)s.", code=account))
    if fund := _first_unusable(Fund, {leg.fund for leg in legs}):
        raise InputError(_("There is no open fund with the code %(code)s.", code=fund))


def _first_unusable(table: type[Account] | type[Fund], codes: set[str]) -> str:
    """Return the first of the codes that is unknown or closed, or "" if all can be booked on."""
    usable = db.session.scalars(select(table.code).where(table.code.in_(codes), table.closed_on.is_(None)))
    return min(codes.difference(usable), default="")


def book_opening(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    *,
    booked_on: date,
    document: str,
    legs: Sequence[LegDraft],
    file: CheckedUpload | None = None,
    key: str = "",
) -> Entry:
    """Book what the accounts held when the books began here. The difference of the legs becomes equity."""
    filled_legs = [leg for leg in legs if leg.minor]
    return book_by_hand(
        actor,
        booked_on=booked_on,
        text=compose_text("opening_balances"),
        document=document,
        legs=with_opening(filled_legs),
        file=file,
        source=OPENING,
        key=key,
    )


def reverse_by_hand(actor: Actor, entry: Entry, *, booked_on: date, reason: str, key: str = "") -> Entry:
    """Undo an entry that was written by hand, by posting its opposite on a day that is not closed.

    ``key`` identifies the form: if that is sent again, the first reversal is returned.
    """
    earlier_id = find_made(key)
    if earlier_id is not None:
        return db.session.get_one(Entry, earlier_id)
    check_unpaid(entry)
    after_id = last_entry_id()
    reversal = _reverse(actor, entry, booked_on, reason)
    note_made(key, reversal.id)
    signals.entries_reversed.send(actor, after_id)
    return reversal


def correct_by_hand(actor: Actor, entry: Entry, book_anew: Callable[[], Entry]) -> Entry:
    """Replace an entry that was written by hand by the one that ``book_anew`` posts, and return that."""
    if entry.source == OPENING and first_bookable_day(entry.booked_on) != entry.booked_on:
        # On a later day, the difference would read as money that came in or went out.
        raise RuleBrokenError(_("These opening balances are in a closed period. To correct them, reopen the period."))
    after_id = last_entry_id()
    _reverse(actor, entry, first_bookable_day(entry.booked_on), in_cluster_language(_("Correction")))
    replacement = book_anew()
    _check_not_dated_back(entry, replacement)
    hand_over_payments(actor, entry, replacement)
    note_replacement(actor, entry.id, replacement.id)
    signals.entries_reversed.send(actor, after_id)
    return replacement


def _check_not_dated_back(entry: Entry, replacement: Entry) -> None:
    """Refuse a day on which the replacement would count beside the mistake that it corrects."""
    reversal = find_late_reversal(entry.id)
    if reversal is not None and replacement.booked_on < reversal.booked_on:
        raise RuleBrokenError(
            _(
                "This entry was corrected while its period was closed, so the original entry applies until %(day)s. "
                "Choose that date or a later one.",
                day=reversal.booked_on,
            )
        )


def _reverse(actor: Actor, entry: Entry, booked_on: date, reason: str) -> Entry:
    # Only entries by hand have a voucher. Reversing any other would set the books apart from invoices and payments.
    if find_voucher(entry) is None:
        raise RuleBrokenError(
            _("This is not a manual entry. Reverse the invoice, payment or bank transaction that created it.")
        )
    if find_reversal(entry) is not None:
        raise RuleBrokenError(_("This entry has already been reversed."))
    if entry.reverses_id is not None:
        raise RuleBrokenError(_("This entry cannot be reversed, or has already been reversed."))
    if not reason.strip():
        raise InputError(_("Enter a reason for reversing the entry."))
    if booked_on < entry.booked_on:
        raise RuleBrokenError(_("Choose a date on or after the date of the entry."))
    text = compose_text("reversal", number=entry.id, why=reason.strip())
    reversal = reverse_entry(actor, entry, booked_on=booked_on, text=text, currency=get_cluster().currency)
    _add_voucher(actor, Voucher(entry_id=reversal.id, document=reason.strip()))
    return reversal
