"""The released address for opening balances, which calls the import of tables."""

import io
import json
import re
from datetime import date

import pytest
from openpyxl import Workbook
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.models import Leg
from tests.support import factories
from tests.support.moving_in import bring_in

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
    assert re.search(r"Bill <bdi>R-17 Opening balance", statement)
    again = client.post("/dues/opening", data=book)
    assert again.status_code == 409
    assert "nothing new" in again.text


def test_a_spreadsheet_is_taken_too(app, house):
    book, file = Workbook(), io.BytesIO()
    for row in (["member", "due", "amount"], [], ["M01", date(2026, 3, 31), 1250.5], ["M99", date(2026, 3, 31), 1]):
        book.active.append(row)
    book.save(file)
    data = {"file": (io.BytesIO(file.getvalue()), "open.xlsx"), "on": "2026-11-20"}
    client = browse(app, house)
    shown = client.post("/dues/opening", data=data, content_type="multipart/form-data")
    assert "M99" in shown.text
    text = "member,due,amount,colour\nM01,2026-03-31,1250.5,red\n"
    assert client.post("/dues/opening", data={"step": "write", "on": "2026-11-20", "text": text}).status_code == 303
    assert standing_of(house["north"], TODAY).owed_minor == 1250_50


def test_nothing_is_booked_from_a_table_with_errors(app, house):
    wrong = "member,due,amount\nM99,2026-03-31,10\nM01,03/04/2026,10\nM01,2026-03-31,1.250\n"
    client = browse(app, house)
    assert client.post("/dues/opening", data={"step": "write", "on": "2026-11-20", "text": wrong}).status_code == 422
    refused = client.post(
        "/dues/opening", data={"step": "write", "on": "2026-11-20", "text": f"{FILE}M99,2026-03-31,10,"}
    )
    assert (refused.status_code, set(re.findall(r"Row (\d+): ", refused.text))) == (422, {"4"})
    assert db.session.scalar(select(func.count()).select_from(Invoice)) == 0


def test_columns_days_and_decimals_are_chosen_where_the_file_leaves_them_open(app, house):
    client = browse(app, house)
    text = "who,when,what,note\nM01,03/04/2026,1.250,Old fee\n"
    asked = check(client, text)
    assert "Old fee" in asked.text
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
    columns = dict(zip(said["heading"], said["field"], strict=True))
    kept = json.dumps(columns | {"date_order": "dmy", "decimal": ","})
    book = {"step": "write", "on": "2026-11-20", "text": text, "mapping": kept}
    assert client.post("/dues/opening", data=book).status_code == 303
    assert db.session.scalars(select(Invoice.amount_minor)).all() == [1250_00]


def test_a_debt_that_came_in_as_a_table_is_not_booked_again(app, house):
    client = browse(app, house)
    text = "Member,Reference,Due,Amount\nM01,OLD-311,2026-10-15,410.00\n"
    bring_in(client, "opening", text, on="2026-11-20")
    assert client.post("/dues/opening", data={"step": "write", "on": "2026-11-20", "text": text}).status_code == 409
    assert standing_of(house["north"], TODAY).owed_minor == 410_00
