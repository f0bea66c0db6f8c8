"""The addresses at which earlier releases booked a line. Each turns its fields into parts; no page leads here."""

from collections.abc import Callable, Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.actions.posting import LONGEST_TEXT
from govern.finance.banking.forms.booking import MOST_PARTS, BookingForm
from govern.finance.banking.queries.candidates import list_candidates, list_unconfirmed_for
from govern.finance.banking.queries.lines import LineRow, load_row
from govern.finance.banking.queries.proposals import parts_of, propose_bookings
from govern.finance.banking.queries.returns import list_returnable, parts_of_return
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.routes.lines import after_booking, book_parts, refused_page
from govern.finance.banking.rules.access import may_manage_bank
from govern.finance.banking.rules.confirming import is_sure
from govern.finance.banking.rules.parts import AccountPart, DebitPart, EntryPart, MemberPart, Part, with_charges
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.ledger.rules.chart import BANK_CHARGES
from govern.kernel.errors import InputError
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted


def _sent(name: str) -> str:
    return request.form.get(name, "").strip()


def _is_new_money() -> bool:
    return bool(_sent("another") or _sent("unmatched"))


def _book(row: LineRow, read: Callable[[], Sequence[Part]]) -> Response:
    def act() -> None:
        parts = read()
        confirms = any(isinstance(part, EntryPart | DebitPart) for part in parts)
        members = [part.member_id for part in parts if isinstance(part, MemberPart) and part.minor > 0]
        alike = [entry for entry in list_candidates(row, members) if entry.minor == row.line.amount_minor]
        # These forms did not show what is in the books already. The page that answers does.
        if alike and not confirms and not _is_new_money():
            raise InputError(_("This money may already be in the books. Check the entries below."))
        book_parts(row, parts)

    form = PlainForm()
    if submitted(form, act, _("Bank transaction booked")):
        return after_booking(row)
    return refused_page(row, form)


@bp.post("/lines/<int:line_id>/book")
@allow(may_manage_bank, line=load_row)
def book(line: LineRow) -> Response:
    return _book(line, lambda: _read_members(line))


def _read_members(row: LineRow) -> list[Part]:
    """Read ``member``, or ``parts`` with lines such as "M05 225.00". Neither means the proposed direct debits."""
    if not _sent("member") and not _sent("parts"):
        proposal = propose_bookings([row]).get(row.line.id)
        return parts_of(proposal) if proposal and proposal.debits else []
    rows = []
    for text in _sent("parts").splitlines()[:MOST_PARTS]:
        member, _blank, amount = " ".join(text.split()).rpartition(" ")
        rows.append({"member": member, "amount": amount})
    rows = rows or [{"member": _sent("member")}]
    form = BookingForm(formdata=None, rows=rows, kept=_sent("kept"), withheld=_sent("withheld"))
    return [_confirm_if_typed(row, part) for part in form.read_line(row.line)]


def _confirm_if_typed(row: LineRow, part: Part) -> Part:
    if not isinstance(part, MemberPart) or _sent("another"):
        return part
    owed_minor = standing_of(part.member_id, today_here()).owed_minor
    for entry in list_candidates(row, [part.member_id]):
        fits = is_sure(
            entry, row.ledger_account, row.movement.booked_on, member_id=part.member_id, owed_minor=owed_minor
        )
        if fits and entry.minor == part.minor:
            return EntryPart(entry.entry_id, entry.minor)
    return part


@bp.route("/lines/<int:line_id>/other", methods=["GET", "POST"])
@allow(may_manage_bank, line=load_row)
def other(line: LineRow) -> Response:
    if request.method != "POST":
        return redirect(url_for("banking.line", line_id=line.line.id))
    row = {name: _sent(name)[:LONGEST_TEXT] for name in ("account", "fund", "text", "use", "invoice")}
    return _book(line, lambda: BookingForm(formdata=None, rows=[row]).read_line(line.line))


@bp.post("/lines/<int:line_id>/match")
@allow(may_manage_bank, line=load_row)
def match(line: LineRow) -> Response:
    def read() -> list[Part]:
        for entry in list_candidates(line):
            if str(entry.entry_id) == _sent("entry"):
                return [EntryPart(entry.entry_id, entry.minor)]
        raise InputError(_("That entry does not match this transaction. Choose again."))

    return _book(line, read)


@bp.post("/lines/<int:line_id>/charge")
@allow(may_manage_bank, line=load_row)
def charge(line: LineRow) -> Response:
    def read() -> list[Part]:
        if line.line.amount_minor > 0 and not line.line.charge:
            raise InputError(_("Only an outgoing payment can be a bank charge."))
        return [AccountPart(BANK_CHARGES, line.line.amount_minor)]

    return _book(line, read)


@bp.post("/lines/<int:line_id>/return")
@allow(may_manage_bank, line=load_row)
def return_payment(line: LineRow) -> Response:
    def read() -> list[Part]:
        if not _sent("payment").isdecimal():
            raise InputError(_("Choose the payment that was returned."))
        payment = get_payment(int(_sent("payment")))
        unconfirmed = list_unconfirmed_for([line])
        offered = [found.Payment for found in list_returnable(line, unconfirmed)]
        if payment.amount_minor != -line.line.amount_minor and payment not in offered:
            raise InputError(_("The amount returned does not match this payment."))
        parts = parts_of_return(line, payment, unconfirmed, reason=_sent("reason")[:LONGEST_TEXT])
        return with_charges(parts, line.line.amount_minor)

    return _book(line, read)


@bp.post("/lines/<int:line_id>/take-back")
@allow(may_manage_bank, line=load_row)
def take_back(line: LineRow) -> Response:
    form = PlainForm()
    if submitted(form, lambda: correct_line(actor(), line.line, []), _("Bank transaction reopened")):
        return redirect(url_for("banking.line", line_id=line.line.id), code=303)
    return refused_page(line, form)
