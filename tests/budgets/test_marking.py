"""The page on which a treasurer corrects how her sheet is read."""

import io

import pytest
from openpyxl import Workbook
from werkzeug.datastructures import MultiDict

from govern.budgets.actions.drafts import save_draft
from govern.budgets.queries.motions import find_draft, lines_of
from govern.budgets.rules.sheet_files import MOST_ROWS
from govern.extensions import db
from govern.kernel.actor import Role
from tests.support import budgets, factories
from tests.support.budgets import form_of, line, no_other_grants, sent_back
from tests.support.pages import figures_in, has, text_in

pytestmark = pytest.mark.ci

house = budgets.house
DRAFT = "/budgets/2027/draft"
RELOAD = f"{DRAFT}?sheet=1"
SHEET = "Xx|Yy / In / Aa|50 / Bb|7 / Out / Cc|12 / Dd|5"


@pytest.fixture
def client(app, house):
    house.actor = house.staff
    db.session.commit()
    return app.test_client().as_user(house.staff_user.id, "staff")


def pasted(client, sheet):
    return sent_back(client, client.get(DRAFT), cells=sheet.replace(" / ", "\n").replace("|", "\t"))


def saved(client, page):
    assert sent_back(client, page, **no_other_grants(page)).status_code == 303
    return [each.own_minor // 100 for each in lines_of(find_draft(2027).id)]


def test_corrections_survive_a_reload_and_an_error_until_the_draft_is_saved(client):
    corrections = {"row-2": "rows-income", "row-7": "less", "answer-lowers-row-7": "6"}
    changed = sent_back(client, pasted(client, SHEET), mover="Board", **corrections)
    assert has(client.get(DRAFT), "waiting-sheet")
    reloaded = client.get(changed.headers["HX-Replace-Url"])
    refused = sent_back(client, reloaded, text="")
    assert refused.status_code == 422
    bad_file = sent_back(client, reloaded, file=(io.BytesIO(b"PK\x03\x04"), "b.xlsx"))
    for page in (changed, reloaded, refused, sent_back(client, bad_file, read="1")):
        assert figures_in(page, "sheet-totals") == ["57.00", "7.00"]
        assert form_of(page).fields["mover"] == "Board"
    assert saved(client, reloaded) == [7]
    assert not has(client.get(RELOAD), "sheet-rows")


def test_a_sheet_waits_only_for_its_own_reader_and_can_be_removed(app, client):
    page = pasted(client, SHEET)
    treasurer = factories.officer(Role.TREASURER).id
    db.session.commit()
    assert not has(app.test_client().as_user(treasurer, "office").get(RELOAD), "sheet-rows")
    sent_back(client, page, discard="1")
    assert not has(client.get(RELOAD), "sheet-rows")


def test_a_sheet_that_waited_does_not_replace_a_newer_draft_unseen(house, client):
    pasted(client, SHEET)
    save_draft(house.actor, 2027, None, text="Yes.", mover="", subjects=[line("L1", 9)])
    db.session.commit()
    assert has(sent_back(client, client.get(RELOAD)), "meanwhile")


def test_nothing_is_saved_before_thousands_and_a_differing_total_are_answered(client):
    page = sent_back(client, pasted(client, "Kalem|Tutar (bin TL) / Fuar|45 / Kira|30 / Toplam|76"))
    page = sent_back(client, sent_back(client, page, **{"answer-unit": "1000"}))
    assert (find_draft(2027), figures_in(page, "sheet-totals")[1:]) == (None, ["75,000.00", "76,000.00"])
    tick = form_of(page).inputs["answer-accept"].get("value")
    assert saved(client, sent_back(client, page, **{"answer-accept": tick})) == [45_000, 30_000]


def test_marks_are_dropped_when_the_cells_change(client):
    marked = sent_back(client, pasted(client, SHEET), **{"row-3": "out"})
    assert figures_in(marked, "rows-left-out") == ["3"]
    assert saved(client, sent_back(client, marked, cells="Title\tAmount\nRent\t70\nPost\t5")) == [70, 5]


def test_another_sheet_of_a_workbook_is_read_instead_or_as_well(client):
    book, file = Workbook(), io.BytesIO()
    for name, rows in {
        "Capital": [("Van", 900)],
        "Running": [("Rent", 70), ("Post", 5), ("Total", 75)],
        "Income": [("Fairs", 60), ("Shop", 30), ("Total", 90)],
        "Log": [("x", 1)] * MOST_ROWS,
    }.items():
        sheet = book.create_sheet(name)
        for row in [("Title", "Amount"), *rows]:
            sheet.append(row)
    book.save(file)
    first = sent_back(client, client.get(DRAFT), file=(io.BytesIO(file.getvalue()), "b.xlsx"))
    assert form_of(first).xpath(".//button[@name='sheet']/@value") == ["Running", "Income"]
    sent_back(client, sent_back(client, first, sheet="Running"), **{"sheet-added": "Income"})
    both = client.get(RELOAD)
    assert figures_in(both, "sheet-totals") == ["90.00", "90.00", "75.00", "75.00"]
    assert saved(client, both) == [70, 5]


def retyped(client, page, cells, **more):
    """Send the form with other values in some cells of the grid, by their ids."""
    form = form_of(page)
    for key, value in cells.items():
        form.get_element_by_id(key).value = value
    columns = {name: form.xpath(f".//input[@name='{name}']/@value") for name in ("title", "own")}
    fields = MultiDict(form.form_values()).to_dict(flat=False)
    return client.post(form.action, data=fields | columns | more)


def test_what_was_typed_in_the_grid_outlasts_corrections_a_reload_and_an_accepted_difference(client):
    page = pasted(client, "Item|Amount / Rent|70 / Post|5 / Fairs|11 / Total|86")
    typed = {"title-2": "Stamps", "own-2": "9", "title-4": "Audit", "own-4": "3"}
    page = retyped(client, page, typed, **{"row-2": "out"})
    sent_back(client, page, **{"answer-accept": form_of(page).inputs["answer-accept"].get("value")})
    page = sent_back(client, client.get(RELOAD), read="1")
    assert figures_in(page, "saved-cost") == ["23.00"]
    assert saved(client, page) == [9, 11, 3]
    assert lines_of(find_draft(2027).id)[0].title == "Stamps"


def test_a_typed_line_that_a_correction_changes_is_named(client):
    page = retyped(client, pasted(client, SHEET), {"title-1": "Stamps"}, **{"row-4": "less"})
    page = sent_back(client, page, **{"answer-lowers-row-4": "3"})
    assert "Stamps" in text_in(page, "lost-edits")
    assert saved(client, page) == [43, 12, 5]


def test_the_totals_show_the_income_that_stays_from_the_draft(client):
    saved(client, sent_back(client, pasted(client, SHEET), **{"row-2": "rows-income"}))
    assert figures_in(pasted(client, "Item|Amount / Rent|70"), "sheet-totals") == ["57.00", "70.00"]


def test_results_of_formulas_are_shown_rounded_and_an_odd_cent_is_explained(client):
    page = pasted(client, "Item|Amount / Rent|10.00412 / Post|403.70371")
    assert "403.70" in figures_in(page, "sheet-rows")
    assert figures_in(page, "evened") == ["3"]


def test_an_emptied_line_that_a_correction_brings_back_is_named_as_the_sheet_has_it(client):
    page = retyped(client, pasted(client, SHEET), {"title-1": "", "own-1": ""}, **{"row-4": "less"})
    page = sent_back(client, page, **{"answer-lowers-row-4": "3"})
    assert text_in(page, "lost-edits").endswith(": Aa.")
