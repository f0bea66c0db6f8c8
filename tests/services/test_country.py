"""The cluster's country decides paper and formats, and leaves alone what was issued before."""

from dataclasses import replace
from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from babel import Locale
from flask_babel import force_locale
from pypdf import PdfReader

from govern.extensions import db
from govern.finance.invoices.rules.claims import DOCUMENT
from govern.kernel.catalogues import languages
from govern.kernel.countries import country_names
from govern.kernel.local_country import chosen_country, written_as_in
from govern.kernel.messages import gettext
from govern.kernel.writing import Writer
from govern.services.cluster.queries import country_here, list_holidays
from govern.services.documents.handlers.rendering import pdf_document
from govern.services.documents.queries.issued import get_issued
from govern.services.documents.rules.wording import Addition, Copy
from govern.web import formats, pdf
from govern.web.amounts import read_amount
from tests.support.bills import bill_year
from tests.support.dues import SENDER
from tests.support.edits import seen

pytestmark = pytest.mark.ci

PROFILE = {"name": "Salud", "zone": "America/Mexico_City", "currency": "MXN", "locale": "es"}


def choose(cluster, **fields):
    secretary = cluster.secretary.client()
    fields |= seen(secretary, "/settings/profile")
    assert secretary.post("/settings/profile", data=PROFILE | fields).status_code == 303
    return secretary


@pytest.mark.parametrize(
    ("language", "country", "amount", "closing"),
    [
        ("en", "", "4,500.00", "Wed 13 Jan 2027, 24:00"),
        ("en", "TR", "4,500.00", "Wed 13 Jan 2027, 24:00"),
        ("en", "US", "4,500.00", "Wed, Jan 13, 2027, 11:59\xa0PM"),
        ("es", "MX", "4,500.00", "13 ene 2027, 11:59\xa0pm"),
        ("es_MX", "CO", "4.500,00", "13 ene 2027, 11:59\xa0pm"),
        ("pt_PT", "BR", "4.500,00", "13 jan. 2027 (qua.), 24:00"),
    ],
)
def test_a_language_is_written_as_in_the_country(language, country, amount, closing):
    writer = Writer(Locale.parse(language))
    with written_as_in(country):
        assert writer.amount(4500_00, "USD") == amount
        assert writer.closing_text(datetime(2027, 1, 14, tzinfo=UTC)) == closing
        assert gettext("%(day)s", day=date(2027, 1, 13)) == "Wed 13 Jan 2027"  # as it is stored


@pytest.mark.slow
def test_an_amount_is_read_as_it_is_shown_in_every_country(app):
    for language in languages():
        for country in country_names():
            with force_locale(language), written_as_in(country):
                for minor, currency in ((1234567_50, "EUR"), (1250, "CLP"), (1250, "KWD")):
                    assert read_amount(formats.current().amount(minor, currency), currency) == minor


def test_the_zone_stands_in_until_a_country_is_chosen(app, small_cluster):
    assert (country_here(), chosen_country()) == ("MX", "")
    secretary = choose(small_cluster, country="US")
    unknown = PROFILE | {"country": "XX"} | seen(secretary, "/settings/profile")
    assert secretary.post("/settings/profile", data=unknown).status_code == 422
    assert secretary.post("/settings/profile", data=PROFILE).status_code == 422, "it has not seen the country"
    db.session.remove()
    assert (chosen_country(), country_here()) == ("US", "US")
    db.session.info.clear()
    assert chosen_country() == "US"  # inside a transaction too


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "height", "amount"), [("", "US", 842, "4.500,00"), ("MX", "ES", 792, "4,500.00")]
)
def test_a_bill_keeps_the_paper_and_formats_of_its_day(small_cluster, before, after, height, amount):
    def make_document():
        added = Addition(date(2027, 2, 1), gettext("%(number)s", number=12500))
        return pdf_document(Copy(get_issued(DOCUMENT, 1), [added]))

    choose(small_cluster, country=before)
    bill_year(small_cluster)
    issued = make_document()
    choose(small_cluster, country=after)
    assert make_document() == issued
    [page] = PdfReader(BytesIO(pdf.render(issued))).pages
    assert round(page.mediabox.height) == height
    assert amount in page.extract_text()


@pytest.mark.parametrize(
    ("country", "typed", "day", "said"),
    [("MX", "01/05", (5, 1), "1 May"), ("US", "01/05", (1, 5), "Jan 5"), ("MX", "01-05", (1, 5), "5 Jan")],
)
def test_a_holiday_that_could_be_two_days_is_said_back(small_cluster, country, typed, day, said):
    secretary = choose(small_cluster, country=country, locale="en")
    answer = secretary.post("/settings/holidays/import", data={"days": typed}, follow_redirects=True)
    assert f"{typed} has been interpreted as {said}." in answer.text
    assert list_holidays(2027, 2027) == {date(2027, *day)}


def test_a_tax_number_is_printed_with_its_punctuation(small_cluster):
    bill_year(small_cluster, replace(SENDER, tax_category="E", vat_id="12.345.678/0001-95"))
    assert "12.345.678/0001-95" in get_issued(DOCUMENT, 1).wording.foot
