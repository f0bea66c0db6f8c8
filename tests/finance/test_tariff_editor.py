"""The editor of a drafted tariff: parts come and go, what was typed stays, faults stand at their field."""

import json

import pytest
from flask import current_app
from flask_babel import force_locale
from lxml import html

from govern.extensions import db
from govern.finance.dues.actions.tariffs import save_draft
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.tariffs import document_of, find_tariff, read_document
from govern.finance.dues.rules.year_days import day_in_words, read_year_day
from govern.services.cluster.queries import get_cluster
from govern.tariffs import read_tariff
from tests.support import factories
from tests.support.dues import STAFF
from tests.support.pages import flashed, wrong_fields
from tests.support.tariffs import BUDGET, BY_STAFF, NEW_MEMBERS

pytestmark = pytest.mark.ci


def fields_of(text):
    """What a browser would send, by name; several values as a list."""
    form = html.fromstring(text).xpath("//form[@id='tariff']")[0]
    found = {}
    for key, value in form.form_values():
        found.setdefault(key, []).append(value)
    return {key: values if len(values) > 1 else values[0] for key, values in found.items()}


@pytest.fixture
def page_of(at_d, cluster):
    staff = current_app.test_client().as_user(factories.staff(), "staff")
    draft = save_draft(STAFF, document_of(find_tariff(2027)), from_year=2028)
    db.session.commit()
    return staff, f"/dues/tariffs/drafts/{draft.id}/edit", draft.id


def test_saving_untouched_keeps_the_same_tariff(page_of):
    staff, url, draft_id = page_of
    before = read_document(db.session.get(TariffDraft, draft_id).document)
    assert staff.post(url, data=fields_of(staff.get(url).text)).status_code == 303
    assert read_document(db.session.get(TariffDraft, draft_id).document) == before


def test_bands_that_become_plain_in_a_refused_form_are_still_read_as_they_are_shown(page_of):
    staff, url, draft_id = page_of
    bands = {"bands": "sites", "steps": [{"to": 200, "amount": 250}, {"amount": 500}]}
    rules = [{"components": [{"per_unit": "beds", "amount": 3}, bands]}]
    save_draft(
        STAFF, json.dumps(BY_STAFF | {"rules": rules}), from_year=2028, draft=db.session.get(TariffDraft, draft_id)
    )
    db.session.commit()
    sent = fields_of(staff.get(url).text)
    (count,) = [name for name in sent if name.endswith("-bands") and name.startswith("rules-1")]
    refused = staff.post(url, data=sent | {count: "beds", "from_year": ""})
    end = count.removesuffix("bands") + "steps-1-end"
    assert staff.post(url, data=fields_of(refused.text) | {end: "below", "from_year": "2028"}).status_code == 303
    _each, saved = read_document(db.session.get(TariffDraft, draft_id).document).rules[0].components
    assert (saved.by.text, saved.steps[0].high, saved.steps[0].high_in) == ("beds", 200, False)


def test_a_form_whose_document_is_broken_is_refused(page_of):
    staff, url, _draft_id = page_of
    assert staff.post(url, data={"base": "[]"}).status_code == 422


def test_a_part_that_the_table_has_no_column_for_is_shown_and_can_be_removed(at_d, cluster):
    rules = [{"components": [{"fixed": 100}, {"discount": 5}]}]
    made = save_draft(STAFF, json.dumps(BY_STAFF | {"rules": rules}), from_year=2028).id
    db.session.commit()
    staff, url = current_app.test_client().as_user(factories.staff(), "staff"), f"/dues/tariffs/drafts/{made}/edit"
    sent = fields_of(staff.get(url).text)
    assert sent["rules-1-components-1-discount"] == "5"
    taken = staff.post(url, data=sent | {"do": "remove rules-1-components-1"}, headers={"HX-Request": "true"})
    assert "<html" not in taken.text
    assert staff.post(url, data=fields_of(taken.text)).status_code == 303
    assert len(read_document(db.session.get(TariffDraft, made).document).rules[0].components) == 1


@pytest.mark.parametrize("tariff", [BY_STAFF, BUDGET, NEW_MEMBERS], ids=["bands", "shares", "reliefs"])
def test_what_the_page_does_not_show_is_not_lost(at_d, cluster, tariff):
    rules = [rule | {"sites": "sites", "floor": 5} if "cap" not in rule else rule for rule in tariff["rules"]]
    own = {"rules": tariff["rules"] if tariff is BUDGET else rules, "vote_suspended_after": 60, "source": "minutes"}
    made, before = save_draft(STAFF, json.dumps(tariff | own), from_year=2028).id, read_tariff(tariff | own)
    db.session.commit()
    staff, url = current_app.test_client().as_user(factories.staff(), "staff"), f"/dues/tariffs/drafts/{made}/edit"
    assert staff.post(url, data=fields_of(staff.get(url).text)).status_code == 303
    assert read_document(db.session.get(TariffDraft, made).document) == before


@pytest.mark.parametrize("typed", ["1.250", "1250 USD"])
def test_an_unclear_amount_is_refused_at_its_field_however_often_it_is_sent(page_of, typed):
    staff, url, draft_id = page_of
    sent = fields_of(staff.get(url).text) | {"rules-1-cap": typed}
    for button in ({"do": "add rules-1-components bands"}, {}):
        refused = staff.post(url, data=sent | button)
        assert 'href="#rules-1-cap"' in refused.text
        sent = fields_of(refused.text)
        assert sent["rules-1-cap"] == typed
    assert staff.post(url, data=sent | {"rules-1-cap": "91.250,00 EUR"}).status_code == 303
    assert read_document(db.session.get(TariffDraft, draft_id).document).rules[0].cap.number == 91_250


@pytest.mark.parametrize(
    ("typed", "meant", "is_told"),
    [("01/03", "1 March", True), ("01-03", "3 January", True), ("31.03", "31 March", False)],
)
def test_a_due_date_that_could_be_two_days_is_told_in_words(page_of, typed, meant, is_told):
    staff, url, _draft_id = page_of
    get_cluster().zone = "America/Mexico_City"
    db.session.commit()
    saved = staff.post(url, data=fields_of(staff.get(url).text) | {"due": typed}, follow_redirects=True)
    assert (meant in flashed(saved, "warn")) is is_told
    assert fields_of(staff.get(url).text)["due"] == meant


@pytest.mark.parametrize("language", ["en", "pt_PT", "es", "tr"])
def test_a_due_date_is_read_back_as_it_is_shown(lite_app, language):
    days = [f"{month:02}-05" for month in range(1, 13)]
    with lite_app.test_request_context(), force_locale(language):
        shown = [day_in_words(day) for day in days]
    assert (shown[0] == "5 January") is (language == "en")
    assert [read_year_day(text, "PT").stored for text in shown] == days


@pytest.mark.parametrize(
    "field",
    [
        "rules-1-fixed",
        "rules-1-each",
        "rules-1-components-1-amounts-2-amount",
        "units-2-least",
    ],
)
def test_a_fault_stands_at_the_field_that_was_typed_in(page_of, field):
    staff, url, draft_id = page_of
    parts = [{"fixed": 100}, {"per_unit": "beds", "amount": 3}, {"table": "country", "amounts": {"PT": 20, "ES": 30}}]
    units = {"chairs": {"least": 1}, "beds": {"least": 2}}
    tariff = BY_STAFF | {"rules": [{"components": parts}], "units": units}
    save_draft(STAFF, json.dumps(tariff), from_year=2028, draft=db.session.get(TariffDraft, draft_id))
    db.session.commit()
    opened = staff.post(url, data=fields_of(staff.get(url).text) | {"do": "more counted"})
    sent = fields_of(opened.text)
    assert wrong_fields(staff.post(url, data=sent | {field: "3 +"})) == [field]


def test_a_rule_for_several_categories_has_them_ticked_and_keeps_what_is_ticked(page_of):
    staff, url, draft_id = page_of
    factories.category("SPA", "Thermal baths")
    rules = [{"for": {"category": ["hos", "Thermal baths"]}, "components": [100]}, {"components": [50]}]
    draft = db.session.get(TariffDraft, draft_id)
    save_draft(STAFF, json.dumps(BY_STAFF | {"rules": rules}), from_year=2028, draft=draft)
    db.session.commit()
    opened = staff.post(url, data=fields_of(staff.get(url).text) | {"do": "more rules-1"})
    sent = fields_of(opened.text)
    assert sorted(sent["rules-1-category"]) == ["HOS", "SPA"]
    assert staff.post(url, data=sent | {"rules-1-category": "SPA"}).status_code == 303
    assert json.loads(db.session.get(TariffDraft, draft_id).document)["rules"][0]["for"] == {"category": ["SPA"]}


def test_the_first_fee_scale_as_text_has_a_price_for_what_each_category_counts(app, at_d):
    factories.cluster()
    factories.category("SPA", "Spas", unit="Thermal pools")
    staff = app.test_client().as_user(factories.staff(), "staff")
    (text,) = html.fromstring(staff.get("/dues/tariffs/drafts/new/text").text).xpath("//textarea/text()")
    _fixed, each = read_tariff(text).rules[0].components
    assert json.loads(text)["units"][each.by.text]["label"] == "Thermal pools"
