"""The page of one line: the form that books it, or what it is booked as."""

from collections.abc import Sequence
from functools import partial

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.finance.banking.actions.booking import book_line, set_aside
from govern.finance.banking.actions.kept_fees import check_kept_fee
from govern.finance.banking.actions.posting import Posted
from govern.finance.banking.forms.booking import BookingForm
from govern.finance.banking.forms.statements import AsideForm
from govern.finance.banking.models import LineBooking
from govern.finance.banking.queries.bookings import entry_of
from govern.finance.banking.queries.candidates import list_unconfirmed_for
from govern.finance.banking.queries.limits import Allowed, keep_allowed, may_set_aside
from govern.finance.banking.queries.lines import LineRow, get_collector, list_bookings, load_row, received_of
from govern.finance.banking.queries.offers import list_offers, offer_new_payments
from govern.finance.banking.queries.proposals import parts_of, propose_bookings
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.routes.open_lines import members_by_id
from govern.finance.banking.rules.access import may_manage_bank, may_match_bank, may_read_bank
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import MemberPart, Part
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.routes.recoveries import flash_recovery
from govern.finance.ledger.actions.scans import attach_scan
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.debts import list_debts
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.queries.reports import legs_of_entries
from govern.finance.ledger.queries.scans import find_scan_id
from govern.kernel import messages
from govern.services.cluster.queries import in_cluster_language
from govern.services.files.actions.storage import put_file
from govern.services.files.rules.uploads import CheckedUpload, check_upload
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment
from govern.web.transaction import reads_first


@bp.get("/lines/<int:line_id>")
@allow(may_read_bank, line=load_row)
def line(line: LineRow) -> Response:
    return line_page(line)


@bp.post("/lines/<int:line_id>")
@allow(may_match_bank, line=load_row)
@reads_first
def book_form(line: LineRow) -> Response:
    form = BookingForm()
    file = _read_scan(form)
    start_writing()
    allowed = _offer(line, form)
    if "more" in request.form:
        form.add_row()
    elif not form.form_errors and submitted(form, lambda: _book_form(line, form, file), _("Bank transaction matched")):
        return _after_booking(line)
    return _show(load_row(line.line.id), form, allowed, list_bookings(line.line))


def _read_scan(form: BookingForm) -> CheckedUpload | None:
    """Check the file before the write lock is taken, so that nobody waits for it."""
    upload = form.file.data
    if not (upload and upload.filename):
        return None
    return attempt(form, lambda: check_upload(upload.filename, upload.read()))


def _offer(row: LineRow, form: BookingForm) -> Allowed:
    """Give the form its boxes, and return what is proposed to this person for the line."""
    unconfirmed = list_unconfirmed_for([row])
    debts = list_debts()
    proposals = propose_bookings([row], unconfirmed, debts)
    proposal = proposals.get(row.line.id)
    offers = list_offers(row, parts_of(proposal) if proposal else [], unconfirmed, debts, is_booked=False)
    if proposal and proposal.may_be_entered and proposal.named_members and not proposal.debits:
        offers += offer_new_payments(proposal.parts)
    allowed = keep_allowed(actor(), [row], proposals, offers)
    form.offer(allowed.offers)
    form.prefilled = parts_of(proposal) if proposal else []
    return allowed


def line_page(row: LineRow, errors: Sequence[str] = ()) -> Response:
    """Show a line, with its form filled in as proposed while it is open."""
    form = BookingForm(formdata=None)
    form.form_errors = list(errors)
    allowed = Allowed(proposals={}, barred={}, offers=[])
    bookings = list_bookings(row.line)
    if not bookings:
        allowed = _offer(row, form)
        proposal = allowed.proposals.get(row.line.id)
        # Where the money may be in the books already, one press must not book it again.
        is_new = proposal is not None and not proposal.may_be_entered
        form.fill(parts_of(proposal) if proposal and is_new else [], row.line.amount_minor)
    return _show(row, form, allowed, bookings)


def _show(row: LineRow, form: BookingForm, allowed: Allowed, bookings: Sequence[LineBooking]) -> Response:
    if bookings:
        entry_ids = {booking.id: entry_of(booking) for booking in bookings}
        unconfirmed = list_unconfirmed(Entry.id.in_(entry_ids.values()))
        return page(
            "banking/line.html",
            fragment="booking",
            form=form,
            row=row,
            bookings=bookings,
            manages=may_manage_bank(actor()),
            entry_ids=entry_ids,
            legs=legs_of_entries([entry_id for entry_id in entry_ids.values() if entry_id]),
            left={entry.entry_id: entry.minor for entry in unconfirmed if not entry.is_transfer},
        )
    if row.line.id in allowed.barred:
        reason = allowed.barred[row.line.id] or _("This transaction has not been matched.")
        return page("banking/line.html", fragment="booking", form=form, row=row, bookings=[], barred=reason)
    manages = may_manage_bank(actor())
    form.prepare()
    return page(
        "banking/line.html",
        fragment="booking",
        form=form,
        row=row,
        bookings=[],
        manages=manages,
        aside=AsideForm() if may_set_aside(actor(), row) else None,
        proposal=allowed.proposals.get(row.line.id),
        names=members_by_id(),
        booking_day=first_bookable_day(row.movement.booked_on),
        batch=get_collector().waiting(received_of(row).text) if manages else None,
    )


def _book_form(row: LineRow, form: BookingForm, file: CheckedUpload | None) -> None:
    parts = form.read_line(row.line)
    check_kept_fee(actor(), parts)
    posted = _book_parts(row, parts)
    if file is not None:
        file_id = put_file(actor(), file).id
        for one in posted:
            # What the line only confirms keeps a scan of its own.
            if one.kind is BookingKind.OTHER or find_scan_id(one.entry_id) is None:
                attach_scan(actor(), one.entry_id, file_id)


def _book_parts(row: LineRow, parts: Sequence[Part]) -> list[Posted]:
    """Book a line as a person has said, and point out what else that did."""
    posted = book_line(actor(), row.line, parts, reason=in_cluster_language(messages.gettext("Chosen manually")))
    flash_recoveries(posted, parts, received_of(row).text)
    has_typed_cost = row.line.amount_minor < 0 and any(one.kind is BookingKind.KNOWN for one in posted)
    if has_typed_cost and any(one.kind is BookingKind.CHARGE and one.minor > 0 for one in posted):
        warning = _(
            "The bank charged less than you recorded, so the expense has been corrected. If you passed the "
            "charges on to the member, issue a credit note for the difference."
        )
        flash_message(warning, kind="warn")
    return posted


def flash_recoveries(posted: Sequence[Posted], parts: Sequence[Part], text: str) -> None:
    """Say what new payments did to debts that were written off."""
    named = [part.named for part in parts if isinstance(part, MemberPart)]
    for one in posted:
        if named and one.payment_id and one.kind is BookingKind.PAYMENT:
            flash_recovery(get_payment(one.payment_id), "; ".join([text, *named]))


def _after_booking(row: LineRow) -> Response:
    """Show in place how the line is booked. Without htmx, go on to the next line."""
    if wants_fragment():
        return redirect(url_for("banking.line", line_id=row.line.id), code=303)
    return redirect(url_for("banking.next_line", after=row.line.id), code=303)


@bp.post("/lines/<int:line_id>/aside")
@allow(may_match_bank, line=load_row)
def aside(line: LineRow) -> Response:
    form = AsideForm()
    act = partial(set_aside, actor(), line.line, reason=text_value(form.reason))
    if submitted(form, act, _("The transaction has been marked as “Not ours”.")):
        return _after_booking(line)
    return line_page(load_row(line.line.id), [error for errors in form.errors.values() for error in errors])
