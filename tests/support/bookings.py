"""Short ways to book a line as one kind of part, and to send the form that does so."""

import lxml.html
from werkzeug.datastructures import MultiDict

from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.corrections import correct_line, correct_typed, record_return
from govern.finance.banking.queries.bookings import find_line_of
from govern.finance.banking.queries.candidates import list_unconfirmed_for
from govern.finance.banking.queries.lines import load_row
from govern.finance.banking.queries.returns import parts_of_return
from govern.finance.banking.rules.parts import AccountPart, EntryPart, MemberPart, with_charges
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.actions.posting import reverse_entry
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM


def book_members(line, shares):
    """Book (member id, minor units) as new payments, and return them."""
    posted = book_line(SYSTEM, line, [MemberPart(*share) for share in shares])
    return [get_payment(one.payment_id) for one in posted]


def book_refund(line, member):
    book_line(SYSTEM, line, [MemberPart(member.id, line.amount_minor)])


def book_account(line, account=BANK_CHARGES, **details):
    book_line(SYSTEM, line, [AccountPart(account, line.amount_minor, **details)])


def book_return(line, payment):
    row = load_row(line.id)
    parts = parts_of_return(row, payment, list_unconfirmed_for([row]))
    book_line(SYSTEM, line, with_charges(parts, line.amount_minor))


def confirm_entry(line, entry_id):
    book_line(SYSTEM, line, [EntryPart(entry_id, line.amount_minor)])


def reopen(line):
    correct_line(SYSTEM, line, [])


def reverse_mistake(payment):
    """Press "Reverse" on the correction of a payment, or of the line that it came from."""
    if line_id := find_line_of(payment.entry_id):
        reopen(load_row(line_id).line)
    else:
        correct_typed(SYSTEM, payment.entry_id, [])


def take_back(payment, *, on, returned):
    if returned:
        record_return(SYSTEM, payment, on=on, reason="No cover")
    else:
        reverse_mistake(payment)


def type_cost(day, minor, text="Rent", account=BANK, against="6900"):
    legs = [LegDraft(against, minor), LegDraft(account, -minor)]
    return book_by_hand(SYSTEM, booked_on=day, text=text, document="Bill", legs=legs)


def reverse_on(entry, day):
    """Post the opposite of any entry, as earlier versions allowed."""
    return reverse_entry(SYSTEM, entry, booked_on=day, text="Slip", currency="EUR")


def _main_form(page):
    return lxml.html.fromstring(page if isinstance(page, str) else page.text).xpath("//main//form[@method='post']")[0]


def shown_values(page):
    """What the page's form would send as it stands."""
    return MultiDict(_main_form(page).form_values())


def save(client, page, *rows, **fields):
    """Send the page's form with these fields changed, and those of each row."""
    values = shown_values(page).to_dict(flat=False) | fields
    for position, row in enumerate(rows):
        values |= {f"rows-{position}-{name}": value for name, value in row.items()}
    return client.post(_main_form(page).action, data=values)


def book_on_page(client, line_id, *rows, **fields):
    return save(client, client.get(f"/bank/lines/{line_id}"), *rows, **fields)


def reopen_on_page(client, line_id):
    return save(client, client.get(f"/bank/lines/{line_id}/correct"), reverse="1")
