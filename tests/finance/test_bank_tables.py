"""Bank tables whose columns a person names, and several files at once."""

import io
from datetime import date
from zipfile import ZipFile

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, BankMovement
from govern.people.members.actions.importing import keep_mapping
from tests.support import factories
from tests.support.banking import billed, camt, transaction
from tests.support.pages import figures_in, has

pytestmark = pytest.mark.ci


@pytest.fixture
def client(app, at_d):
    billed(2)
    return app.test_client().as_user(factories.staff().id, "staff")


def send(client, content):
    return client.post("/bank/imports", data={"file": (io.BytesIO(content), "statement.csv")})


def confirm_signs(client, at):
    """Say that the first kind of amount came in, and the second went out."""
    [form] = lxml.html.fromstring(client.get(at).text).xpath('//form[.//input[starts-with(@name, "way_")]]')
    came, went = dict.fromkeys(form.xpath('.//input[@type="radio"]/@name'))
    client.post(form.action, data={came: "1", went: "-1"})


RAIFFEISEN = (
    "18.09.2026;{text};18.09.2026;250,00;EUR;18.09.2026 10:12:11:123\n19.09.2026;Miete;19.09.2026;-800,00;EUR;x\n"
)


def test_a_table_without_headings_is_told_by_choosing_and_the_next_one_is_read_at_once(client):
    at = send(client, RAIFFEISEN.format(text="Gutschrift Dues M001").encode()).location
    asked = client.get(at).text
    assert has(asked, "unclear")
    assert all(cell in asked for cell in ("Gutschrift Dues M001", "-800,00")), "the first rows are seen while choosing"
    fields = ["date", "reference", "value_date", "amount", "currency", ""]
    said = {"heading": [f"column {number}" for number in range(1, 7)], "field": fields, "name": "Raiffeisen"}
    wrong = client.post(f"{at}/columns", data=said | {"field": ["date", "date", "", "amount", "", ""]})
    assert (wrong.status_code, "Two columns are marked as containing the date" in wrong.text) == (422, True)
    assert client.post(f"{at}/columns", data=said).status_code == 303
    confirm_signs(client, at)
    assert "Add 2 transactions" in client.get(at).text
    client.post(f"{at}/confirm")
    assert [line.amount_minor for line in db.session.scalars(select(BankLine))] == [250_00, -800_00]
    again = send(client, RAIFFEISEN.format(text="Dues M002").replace("2026", "2025").encode()).location
    assert "Add 2 transactions" in client.get(again).text


def packed(**files):
    out = io.BytesIO()
    with ZipFile(out, "w") as archive:
        for name, content in files.items():
            archive.writestr(name.replace("_", "."), content)
    return out.getvalue()


def test_several_files_are_one_preview_and_each_is_taken_or_refused_by_its_name(client):
    march, april = (transaction("50.00", f"M00{n}", day=f"2026-0{n}-02") for n in (3, 4))
    days = packed(april_xml=camt(april), march_xml=camt(march), march_pdf=b"%PDF")
    files = {
        "april and march.xml": camt(march, april),
        "days.zip": days,
        "other.csv": b"Date,Amount\n2026-03-01,12..3\n",
    }
    sent = {"file": [(io.BytesIO(content), name) for name, content in files.items()]}
    at = client.post("/bank/imports", data=sent, content_type="multipart/form-data").location
    text = client.get(at).text
    assert figures_in(text, "refused")[0] == "1"
    assert "other.csv: line 2, column &#39;Amount&#39;: &#39;12..3&#39; is not an amount" in text
    assert "Add 2 transactions" in text, "what stands in two of the files comes in once"
    client.post(f"{at}/confirm")
    assert db.session.scalars(select(BankMovement.booked_on)).all() == [date(2026, 3, 2), date(2026, 4, 2)]
    assert "other.csv" in client.get(at).text, "what was refused stays written there"


def test_several_files_of_which_none_can_be_read_are_refused_with_their_names(client):
    sent = {"file": [(io.BytesIO(b"%PDF"), "a.sta"), (io.BytesIO(b"x"), "b.sta")]}
    refused = client.post("/bank/imports", data=sent, content_type="multipart/form-data")
    assert (refused.status_code, "a.sta: This file is a PDF" in refused.text, "b.sta: " in refused.text) == (
        422,
        True,
        True,
    )


def test_of_two_accounts_the_one_of_a_table_is_chosen_with_its_columns(client):
    client.post("/bank/accounts/new", data={"name": "Savings", "number": "NL91ABNA0417164300"})
    at = send(client, RAIFFEISEN.format(text="Dues M001").encode()).location
    fields = ["date", "reference", "value_date", "amount", "currency", ""]
    said = {"heading": [f"column {number}" for number in range(1, 7)], "field": fields}
    client.post(f"{at}/columns", data=said)
    assert "The file does not say which bank account it is for. Choose one of your accounts." in client.get(at).text
    savings = db.session.scalars(select(BankAccount.id).where(BankAccount.name == "Savings")).one()
    client.post(f"{at}/columns", data=said | {"account": savings})
    confirm_signs(client, at)
    assert "Savings: opening" in client.get(at).text


@pytest.mark.parametrize(
    ("kept", "table"),
    [
        ({"date": "Wann", "amount": "Wieviel", "currency": "EUR"}, "Wann;Wieviel\n31.01.2026;+1,00\n"),
        ({"date": 1, "amount": 2, "decimal": ","}, "31.01.2026;+1,00\n"),
    ],
    ids=[
        "by heading",
        "by number",
    ],
)
def test_a_map_that_was_typed_and_kept_before_serves_on(client, kept, table):
    keep_mapping("bank", "Harbour Bank", kept)
    db.session.commit()
    assert "Add 1 transaction" in client.get(send(client, table.encode()).location).text
    asked = client.get(send(client, b"When;How much\n31.01.2026;+1,00\n").location).text
    assert has(asked, "unclear"), "it says nothing of a table with other headings"


def test_days_and_decimals_that_the_file_leaves_open_are_chosen(client):
    at = send(client, b"Date,Text,Amount\n03/04/2026,Dues M001,+1.250\n").location
    assert "whether the day or the month comes first" in client.get(at).text
    said = {"heading": ["Date", "Text", "Amount"], "field": ["date", "reference", "amount"], "date_order": "dmy"}
    client.post(f"{at}/columns", data=said)
    assert "1.250" in figures_in(client.get(at), "unclear")
    client.post(f"{at}/columns", data=said | {"decimal": ","})
    client.post(f"{at}/confirm")
    (line,) = db.session.scalars(select(BankLine))
    assert (line.amount_minor, line.movement_id) == (1250_00, 1)
    assert db.session.scalars(select(BankMovement.booked_on)).all() == [date(2026, 4, 3)]
