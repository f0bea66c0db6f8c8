"""Record costs and book the bank's list through the pages, accepting whatever they propose."""

import io
from itertools import count

import lxml.html

from govern.finance.banking.queries.lines import list_open
from tests.support.banking import bring_in, camt, transaction
from tests.support.bookings import save, shown_values

_references = count()


def scan():
    return io.BytesIO(b"%PDF-1.7\n%%EOF\n"), "bill.pdf"


def send_cost(client, on, supplier, amount, paid="unpaid", **more):
    """Fill in the short form without JavaScript, and return the first answer. A minus makes it a refund."""
    page = client.get("/ledger/costs/new?refund=1" if amount.startswith("-") else "/ledger/costs/new")
    return save(client, page, on=str(on), supplier=supplier, amount=amount.lstrip("-"), paid=paid, **more)


def type_cost(client, *values, **more):
    """Record a cost with the ticks that the form proposes, and return the entry that is shown."""
    answer = send_cost(client, *values, **more)
    if answer.status_code == 422 and boxes(answer):
        # No browser keeps a file when its form comes back.
        again = {"file": scan()} if "file" in more else {}
        answer = save(client, answer, known=[key for key, ticked in boxes(answer).items() if ticked] or "new", **again)
    assert answer.status_code == 303, answer.text
    return int(answer.location.rpartition("/")[2])


def boxes(page):
    """Whether each box under "Is it one of these?" is ticked, by its value."""
    found = lxml.html.fromstring(page.text).xpath("//input[@name='known'][@value!='new']")
    return {box.get("value"): box.checked for box in found}


def at_bank(on, name, amount, text=""):
    """Import one transaction, and return its line."""
    bring_in(camt(transaction(amount, text, name=name, account="", day=str(on), ref=f"C{next(_references)}")))
    return list_open()[-1].line.id


def is_ticked(client, line_id):
    return any(tick.startswith(f"{line_id}:") for tick in shown_values(client.get("/bank/queue")).getlist("line"))


def book_in_list(client, line_id, choice=""):
    """Book a line as the list has ticked it, or else with this choice."""
    [row] = lxml.html.fromstring(client.get("/bank/queue").text).xpath(f"//tr[@id='line-{line_id}']")
    [tick] = row.xpath(".//input[@name='line']")
    values = {"line": tick.get("value")}
    if not tick.checked and choice:
        assert choice in row.xpath(".//option/@value")
        values[f"account-{line_id}"] = choice
    client.post("/bank/queue", data=values)
    assert line_id not in [row.line.id for row in list_open()]


def is_left_to_a_person(client, line_id):
    """Whether the list has no box for a line, so that it has to be opened."""
    return not lxml.html.fromstring(client.get("/bank/queue").text).xpath(f"//tr[@id='line-{line_id}']//input")
