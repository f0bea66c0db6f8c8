"""Opening balances: open items of earlier books with their own days, all or nothing; standing follows."""

import io
import re
from datetime import date
from html import unescape

import pytest
from openpyxl import Workbook
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.rules.opening import plan_opening, understood
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.models import Leg
from govern.tables.sheet import read_sheet
from tests.support import factories
from tests.support.pages import text_in

TODAY = date(2026, 11, 20)
FILE = "member,due,amount,reference\nM01,2026-03-31,1250.00,R-17\nSouth,2026-12-31,80,\n"


@pytest.fixture
def house(app, at_d):
    factories.cluster()
    kind = factories.category()
    rows = {"north": factories.member(kind, "M01", "North").id, "south": factories.member(kind, "M02", "South").id}
    return rows | {"staff": factories.staff().id}


def browse(app, house):
    return app.test_client().as_user(house["staff"], "staff")


def check(client, text):
    data = {"file": (io.BytesIO(text.encode()), "open.csv"), "on": "2026-11-20"}
    return client.post("/dues/opening", data=data, content_type="multipart/form-data")


def test_items_are_shown_then_booked_and_standing_follows(app, house):
    client = browse(app, house)
    shown = check(client, FILE)
    assert shown.status_code == 200
    assert "EUR\u00a01,330.00" in shown.text
    assert db.session.scalar(select(func.count()).select_from(Invoice)) == 0
    book = {"step": "write", "on": "2026-11-20", "text": FILE}
    assert client.post("/dues/opening", data=book).status_code == 303
    north = standing_of(house["north"], TODAY)
    assert (north.owed_minor, north.overdue_minor) == (1250_00, 1250_00)
    south = standing_of(house["south"], TODAY)
    assert (south.owed_minor, south.overdue_minor) == (80_00, 0)
    sums = dict(db.session.execute(select(Leg.account_code, func.sum(Leg.minor)).group_by(Leg.account_code)).all())
    assert sums == {"1100": 1330_00, "3000": -1330_00}
    statement = client.get(f"/dues/statements/{house['north']}?first=2026-01-01").text
    assert re.search(r"Invoice <bdi>R-17 Opening balance", statement)
    again = client.post("/dues/opening", data=book)
    assert again.status_code == 422
    assert "already been imported" in again.text


def test_a_spreadsheet_is_taken_too(app, house):
    book, file = Workbook(), io.BytesIO()
    for row in (["member", "due", "amount"], [], ["M01", date(2026, 3, 31), 1250.5], ["M99", date(2026, 3, 31), 1]):
        book.active.append(row)
    book.save(file)
    data = {"file": (io.BytesIO(file.getvalue()), "open.xlsx"), "on": "2026-11-20"}
    client = browse(app, house)
    shown = client.post("/dues/opening", data=data, content_type="multipart/form-data")
    assert re.findall(r'scope="row">(\d+)<', shown.text) == ["4"]
    text = "member,due,amount\n,,\nM01,2026-03-31,1250.5\n"
    assert client.post("/dues/opening", data={"step": "write", "on": "2026-11-20", "text": text}).status_code == 303
    assert standing_of(house["north"], TODAY).owed_minor == 1250_50


def test_every_fault_is_named_and_nothing_is_booked(app, house):
    wrong = "member,due,amount\nM99,2026-03-31,10\nM01,03/04/2026,10\nM01,2026-03-31,1.250\n"
    client = browse(app, house)
    text = check(client, wrong).text
    assert "M99" in text_in(text, "faults")
    assert "03/04/2026" in text_in(text, "faults")
    assert "1.250" in text_in(text, "faults")
    assert client.post("/dues/opening", data={"step": "write", "on": "2026-11-20", "text": wrong}).status_code == 200
    assert db.session.scalar(select(func.count()).select_from(Invoice)) == 0


def test_columns_days_and_decimals_are_chosen_where_the_file_leaves_them_open(app, house):
    client = browse(app, house)
    text = "who,when,what,note\nM01,03/04/2026,1.250,Old fee\n"
    asked = check(client, text)
    assert (asked.status_code, "No column contains" in asked.text, "Old fee" in asked.text) == (200, True, True)
    said = {
        "step": "map",
        "on": "2026-11-20",
        "text": text,
        "heading": ["who", "when", "what", "note"],
        "field": ["member", "due_on", "amount", "reference"],
        "date_order": "dmy",
        "decimal": ",",
    }
    twice = client.post("/dues/opening", data=said | {"field": ["member", "member", "amount", ""]})
    assert (twice.status_code, "Two columns are marked as containing the member" in twice.text) == (422, True)
    shown = client.post("/dues/opening", data=said).text
    assert ("EUR\u00a01,250.00" in shown, "3 Apr 2026" in shown) == (True, True)
    kept = unescape(re.search(r'name="mapping" value="([^"]+)"', shown)[1])
    book = {"step": "write", "on": "2026-11-20", "text": text, "mapping": kept}
    assert client.post("/dues/opening", data=book).status_code == 303
    assert db.session.scalars(select(Invoice.amount_minor)).all() == [1250_00]


@pytest.mark.parametrize(
    ("currency", "amounts", "sums"),
    [("EUR", ("1.900,50", "400,00"), [1900_50, 400_00]), ("JPY", ("190000", "400"), [190000, 400])],
)
def test_amounts_are_read_as_they_are_written_and_in_the_clusters_currency(house, currency, amounts, sums):
    rows = "\n".join(f"{who};13/02/2025;{amount}" for who, amount in zip(("M01", "south"), amounts, strict=True))
    plan = plan_opening(
        read_sheet(f"Mitglied;F\u00e4llig;Betrag\n{rows}\n".encode(), understood), {"m01": 1, "south": 2}, currency
    )
    assert [item.amount_minor for item in plan.items] == sums
    assert plan.items[0].due_on == date(2025, 2, 13)
