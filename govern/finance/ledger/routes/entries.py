"""The page of one entry, and the forms that write or reverse an entry by hand."""

from datetime import date

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.finance.ledger import signals
from govern.finance.ledger.actions import manual_entries
from govern.finance.ledger.actions.manual_entries import book_by_hand, book_opening, correct_by_hand, reverse_by_hand
from govern.finance.ledger.actions.scans import attach_scan
from govern.finance.ledger.forms.books import EntryForm, ReasonForm, ScanForm
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries import reports
from govern.finance.ledger.queries.chart import list_accounts, list_funds, list_money_accounts
from govern.finance.ledger.queries.corrections import list_replacements, stands
from govern.finance.ledger.queries.costs import legs_with_uses, offer_uses
from govern.finance.ledger.queries.debts import list_debts, list_payments_in
from govern.finance.ledger.queries.entries import find_moved, find_reversal, find_voucher, get_entry, legs_of
from govern.finance.ledger.queries.periods import closed_through, first_bookable_day
from govern.finance.ledger.queries.scans import find_scan_id
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.rules.access import may_manage_books, may_read_books
from govern.finance.ledger.rules.chart import KEPT_BY_DUES, NO_PAYABLES, OPENING_BALANCES, AccountKind
from govern.finance.ledger.rules.entries import LegDraft, Use, source_of
from govern.kernel.errors import InputError, NotFoundError
from govern.kernel.messages import pgettext
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.files.actions.storage import put_file
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file
from govern.services.files.rules.uploads import check_upload
from govern.services.jobs.actions.submissions import find_made
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form
from govern.web.forms import attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first


def _behind(entry: Entry) -> str | None:
    """Return the address of the entry that this one follows from, if its source is "entry <number>"."""
    number = entry.source.removeprefix(source_of(""))
    if number == entry.source or not number.isdecimal():
        return None
    return url_for("ledger.show", entry_id=int(number))


@bp.get("/entries/<int:entry_id>")
@allow(may_read_books, entry=get_entry)
def show(entry: Entry) -> Response:
    """Show an entry of the books: its legs, the document behind it, and the entries that follow from it."""
    legs = reports.legs_of_entries([entry.id])[entry.id]
    money_accounts = {account.code for account in list_money_accounts()}
    # A cost can belong to budget lines. Only other entries can be dues whose income was moved to a later year.
    is_cost = any(leg.account_kind == AccountKind.EXPENSE for leg in legs)
    uses = signals.cost_uses.find() if is_cost else None
    is_owed = any(leg.account_kind == AccountKind.LIABILITY and leg.account_code not in NO_PAYABLES for leg in legs)
    return page(
        "ledger/show.html",
        entry=entry,
        legs=legs,
        moved=None if is_cost else find_moved(entry),
        reversed_by=find_reversal(entry),
        replacements=list_replacements(entry.id),
        is_money=any(leg.account_code in money_accounts for leg in legs) and stands(entry.id),
        voucher=find_voucher(entry),
        has_scan=find_scan_id(entry.id) is not None,
        is_cost=is_cost,
        payments=list_payments_in(entry.id) if is_owed else [],
        debts=[debt for debt in list_debts() if debt.entry_id == entry.id] if is_owed else [],
        proof=signals.entry_proof.get()(entry.id) or _behind(entry),
        transactions=signals.entry_transactions.get()(entry.id),
        manages=may_manage_books(actor()),
        uses=uses.links(entry.id) if uses else [],
        warnings=uses.warnings(entry.id) if uses else [],
    )


OPENING = "opening"


def _opening(wrong: Entry | None) -> bool:
    if wrong is not None:
        return wrong.source == manual_entries.OPENING
    return OPENING in {request.args.get("kind"), request.args.get("as")}  # the latter in addresses kept from before


def _entry_page(form: EntryForm, wrong: Entry | None = None) -> Response:
    """Show the form for a new entry, or for the one that replaces ``wrong``."""
    opening = _opening(wrong)
    accounts = [one for one in list_accounts(usable=True) if one.code not in KEPT_BY_DUES]
    form.offer(accounts, list_funds(usable=True), [] if opening else offer_uses())
    return page("ledger/new_entry.html", form=form, wrong=wrong, opening=opening, currency=get_cluster().currency)


@bp.get("/entries/new")
@allow(may_manage_books)
def new_entry() -> Response:
    """Open an empty form. The bank's page names the day, account and amount of a missing opening balance."""
    booked_on = request.args.get("on", today_here(), type=date.fromisoformat)
    lines = []
    if minor := request.args.get("minor", type=int):
        lines.append(_line_of(LegDraft(request.args.get("account", ""), minor)))
    return _entry_page(EntryForm(formdata=None, booked_on=booked_on, lines=lines))


@bp.post("/entries")
@allow(may_manage_books)
@reads_first
def create_entry() -> Response:
    """Post an entry written by hand, or show the form with more lines if that button was pressed."""
    return _receive_entry()


@bp.route("/entries/<int:entry_id>/correct", methods=["GET", "POST"])
@allow(may_manage_books, entry=get_entry)
@reads_first
def correct(entry: Entry) -> Response:
    """Open the form of an entry by hand again, filled in. Saving it replaces the entry."""
    voucher = find_voucher(entry)
    if voucher is None:
        raise NotFoundError
    if request.method == "POST":
        return _receive_entry(entry)
    legs = legs_with_uses(entry.id)
    if _opening(entry):
        # The difference is worked out anew.
        legs = [leg for leg in legs if leg.account != OPENING_BALANCES]
    use = next((leg.use for leg in legs if leg.use), Use(""))
    form = EntryForm(
        formdata=None,
        booked_on=first_bookable_day(entry.booked_on),
        text=entry.text,
        document=voucher.document,
        supplier=use.supplier,
        invoice=use.invoice,
        lines=[_line_of(leg) for leg in legs],
    )
    return _entry_page(form, entry)


def _line_of(leg: LegDraft) -> dict[str, str]:
    side = "debit" if leg.minor > 0 else "credit"
    amount = amount_for_form(abs(leg.minor), get_cluster().currency)
    return {"account": leg.account, "fund": leg.fund, "use": leg.use.key if leg.use else "", side: amount}


def _receive_entry(wrong: Entry | None = None) -> Response:
    form = EntryForm()
    if request.form.get("more"):
        form.more()
        return _entry_page(form, wrong)
    if form.validate_on_submit() and (entry := attempt(form, lambda: _book(form, wrong))):
        flash_message(_("Entry %(number)s has been posted.", number=entry.id))
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    return _entry_page(form, wrong)


def _book(form: EntryForm, wrong: Entry | None) -> Entry:
    """Post the validated form as an entry by hand, or as opening balances if the address says so; return the entry."""
    # The file is checked before the write lock is taken, so that nobody waits for it.
    upload = form.file.data
    file = None
    if upload and upload.filename:
        file = check_upload(upload.filename, upload.read())
    start_writing()
    legs = form.read_legs(get_cluster().currency)
    # With this key, a form that is sent twice posts one entry.
    key = form.key("entry", actor().user_id or 0)
    on = date_value(form.booked_on)
    paper = text_value(form.document)
    if not paper and text_value(form.invoice):
        # The supplier's bill is the document, and need not be typed twice.
        bill = in_cluster_language(pgettext("tax invoice", "Invoice %(number)s", number=text_value(form.invoice)))
        paper = ", ".join(filter(None, (bill, text_value(form.supplier))))

    def post() -> Entry:
        if _opening(wrong):
            return book_opening(actor(), booked_on=on, document=paper, legs=legs, file=file, key=key)
        text = text_value(form.text)
        return book_by_hand(actor(), booked_on=on, text=text, document=paper, legs=legs, file=file, key=key)

    if not _opening(wrong):
        _ask_if_known(form, key, legs, legs_of(wrong) if wrong else [])
    if wrong is not None and find_made(key) is None:
        if file is None and _is_unchanged(wrong, on, text_value(form.text), paper, legs):
            raise InputError(_("You have not made any changes."))
        return correct_by_hand(actor(), wrong, post)
    return post()


def _ask_if_known(form: EntryForm, key: str, legs: list[LegDraft], replaced: list[LegDraft]) -> None:
    """Ask about the money that an entry moves, unless the entry that it replaces moved the same."""
    for account in list_money_accounts():
        minor = sum(leg.minor for leg in legs if leg.account == account.code)
        minor_before = sum(leg.minor for leg in replaced if leg.account == account.code)
        if minor and minor != minor_before:
            form.ask_if_known(key, account.code, minor, date_value(form.booked_on))


def _is_unchanged(entry: Entry, on: date, text: str, document: str, legs: list[LegDraft]) -> bool:
    voucher = find_voucher(entry)
    has_same_words = voucher is not None and voucher.document == document and entry.text == text
    return has_same_words and on == first_bookable_day(entry.booked_on) and legs == legs_with_uses(entry.id)


@bp.get("/entries/<int:entry_id>/document")
@allow(may_read_books, entry=get_entry)
def document(entry: Entry) -> Response:
    file_id = find_scan_id(entry.id)
    if file_id is None:
        raise NotFoundError
    return send_file(get_file(file_id))


@bp.route("/entries/<int:entry_id>/scan", methods=["GET", "POST"])
@allow(may_manage_books, entry=get_entry)
@reads_first
def scan(entry: Entry) -> Response:
    """Add the scan of its document to an entry, or replace a wrong one."""
    form = ScanForm()

    def act() -> None:
        upload = check_upload(form.file.data.filename, form.file.data.read())
        start_writing()
        attach_scan(actor(), entry.id, put_file(actor(), upload).id)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    title = _("Replace the scan") if find_scan_id(entry.id) else _("Add a scan")
    return page("ledger/scan.html", form=form, entry=entry, title=title)


@bp.route("/entries/<int:entry_id>/reverse", methods=["GET", "POST"])
@allow(may_manage_books, entry=get_entry)
def reverse(entry: Entry) -> Response:
    """Undo an entry that was written by hand, by posting its opposite."""
    # The right entry will have the same day. With a later reversal, both would count in between.
    is_open = entry.booked_on > (closed_through() or date.min)
    form = prefilled(ReasonForm, on=entry.booked_on if is_open else today_here())

    def act() -> Entry:
        # With this key, a form that is sent twice posts one reversal.
        key = form.key("reversal", actor().user_id or 0, entry.id)
        return reverse_by_hand(actor(), entry, booked_on=date_value(form.on), reason=text_value(form.reason), key=key)

    if form.validate_on_submit() and (reversal := attempt(form, act)):
        flash_message(_("The entry has been reversed by entry %(number)s.", number=reversal.id))
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    return page("ledger/reverse.html", form=form, entry=entry)
