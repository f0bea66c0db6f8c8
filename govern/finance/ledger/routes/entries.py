"""Entries written by hand: the form, the document, the reversal."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.finance.ledger import actions, rules
from govern.finance.ledger.forms import EntryForm, ReasonForm
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import find_voucher, get_entry, list_accounts, list_funds, offer_uses
from govern.finance.ledger.routes import bp
from govern.kernel import messages
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file
from govern.services.files.rules import Checked, check_upload
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first

OPENING = "opening"


def _opening() -> bool:
    return OPENING in {request.args.get("kind"), request.args.get("as")}  # the latter in addresses kept from before


def _offer(form: EntryForm) -> EntryForm:
    accounts = [one for one in list_accounts(usable=True) if one.code not in rules.KEPT_BY_DUES]
    return form.offer(accounts, list_funds(usable=True), [] if _opening() else offer_uses())


def _page(form: EntryForm) -> Response:
    return page("ledger/new_entry.html", form=_offer(form), opening=_opening(), currency=get_cluster().currency)


@bp.get("/entries/new")
@allow(rules.may_manage_books)
def new_entry() -> Response:
    form = EntryForm(formdata=None)
    form.booked_on.data = today_here()
    return _page(form)


@bp.post("/entries")
@allow(rules.may_manage_books)
@reads_first
def create_entry() -> Response:
    """Post it, or show more lines when those were asked for."""
    form = EntryForm()
    if request.form.get("more"):
        form.more()
        return _page(form)
    if form.validate_on_submit() and (entry := attempt(form, lambda: _book(form))):
        flash_message(_("Entry %(number)s is posted.", number=entry.id))
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    return _page(form)


def _book(form: EntryForm) -> Entry:
    file = _file(form)
    start_writing()
    legs, key = form.read_legs(get_cluster().currency), form.key("entry", actor().user_id or 0)
    on, named = date_value(form.booked_on), text_value(form.document)
    if not named and text_value(form.invoice):
        bill = in_cluster_language(messages.gettext("Invoice %(number)s", number=text_value(form.invoice)))
        named = ", ".join(filter(None, (bill, text_value(form.supplier))))
    if _opening():
        return actions.book_opening(actor(), booked_on=on, document=named, legs=legs, file=file, key=key)
    text = text_value(form.text)
    return actions.book_by_hand(actor(), booked_on=on, text=text, document=named, legs=legs, file=file, key=key)


def _file(form: EntryForm) -> Checked | None:
    upload = form.file.data
    return check_upload(upload.filename, upload.read()) if upload and upload.filename else None


@bp.get("/entries/<int:entry_id>/document")
@allow(rules.may_read_books, entry=get_entry)
def document(entry: Entry) -> Response:
    voucher = find_voucher(entry)
    if voucher is None or voucher.file_id is None:
        raise NotFoundError
    return send_file(get_file(voucher.file_id))


@bp.route("/entries/<int:entry_id>/reverse", methods=["GET", "POST"])
@allow(rules.may_manage_books, entry=get_entry)
def reverse(entry: Entry) -> Response:
    form = prefilled(ReasonForm, on=today_here())

    def act() -> Entry:
        key = form.key("reversal", actor().user_id or 0, entry.id)
        return actions.reverse_by_hand(
            actor(), entry, booked_on=date_value(form.on), reason=text_value(form.reason), key=key
        )

    if form.validate_on_submit() and (again := attempt(form, act)):
        flash_message(_("The entry is reversed by entry %(number)s.", number=again.id))
        return redirect(url_for("ledger.show", entry_id=entry.id), code=303)
    return page("ledger/reverse.html", form=form, entry=entry)
