"""Content comes first: lists on a small laptop, a decision on a phone, and the menu that holds the rest."""

import pytest

from tests.support.browsing import BUTTONS

LISTS = [
    "/",
    "/dues/",
    "/dues/receivables",
    "/dues/reliefs",
    "/dues/years",
    "/reminders/",
    "/bank/",
    "/bank/queue",
    "/ledger/",
    "/ledger/journal",
    "/ledger/accounts",
    "/members/",
    "/people",
    "/bodies/",
    "/interests/",
    "/cases/",
    "/votes/",
    "/votes/?view=all",
    "/decisions",
    "/reviews/",
    "/meetings/",
    "/budgets/",
    "/standards/",
    "/standards/matrix",
    "/standards/checks",
    "/standards/network",
    "/audit/",
]
FIRST_SCREEN = """() => {
  const seen = (selector) => [...document.querySelectorAll(selector)].filter((node) => node.checkVisibility());
  return {
    row_ends: seen("main tbody tr, main :is(.todo, .rows) > li, .edition")[0].getBoundingClientRect().bottom,
    buttons: seen(".page-head .btn:not(summary)").length,
  };
}"""


def test_every_list_shows_a_whole_row_without_scrolling(visitor):
    who = visitor().sign_in(BUTTONS["secretariat"])
    who.page.set_viewport_size({"width": 1366, "height": 657})
    wrong = {}
    for path in LISTS:
        who.page.goto(who.address + path)
        seen = who.page.evaluate(FIRST_SCREEN)
        if seen["row_ends"] > 657 or seen["buttons"] > 2:
            wrong[path] = seen
    assert wrong == {}


def test_a_list_of_one_row_has_no_search_and_no_file_unless_a_search_made_it_short(visitor):
    who = visitor().sign_in(BUTTONS["delegate"])

    def offered(path):
        who.page.goto(who.address + path)
        rows = who.page.locator("#list tbody tr:not(.heading)").count()
        return rows == 1, who.page.locator("#filter").count(), who.page.get_by_role("link", name="CSV").count()

    assert [offered(path) for path in ("/votes/", "/meetings/", "/tasks/")] == [(True, 0, 0)] * 3
    who.press("Include finished tasks", role="link")
    assert who.page.get_by_label("Status").input_value() == "all"
    assert offered("/votes/?q=second") == (True, 1, 0)
    assert [offered(path) for path in ("/votes/?view=all", "/decisions")] == [(False, 1, 1)] * 2


@pytest.mark.parametrize("javascript", [True, False])
def test_the_menu_holds_the_rest_and_the_filter_button_is_there_only_where_typing_does_not_filter(visitor, javascript):
    who = visitor(width=390, javascript=javascript).sign_in(BUTTONS["secretariat"])
    page = who.goto("/dues/")
    assert page.locator("#filter button").is_visible() is not javascript
    forecast = page.get_by_role("link", name="Forecast")
    assert not forecast.is_visible()
    page.locator(".menu summary").click()
    who.check()
    if javascript:
        page.keyboard.press("Escape")
        assert not forecast.is_visible()
    who.press("Forecast", role="link")
    assert page.get_by_role("heading", level=1).inner_text() == "Forecast"


def test_a_decision_shows_result_and_words_and_folds_the_ballots_and_the_rule(visitor):
    who = visitor(width=390).sign_in(BUTTONS["delegate"])
    who.goto("/decisions")
    who.press("Budget 2027", role="link")
    shown = [card for card in ("result", "text", "roll", "rule") if who.page.locator(f"#{card}").is_visible()]
    assert shown == ["result", "text"]


ON_A_PHONE = {
    "secretariat": (
        "/ /votes/?view=all /decisions /reviews/ /meetings/?view=all /tasks/ /dues/ /bank/queue /members/ /people "
        "/bodies/ /interests/ /standards/"
    ),
    "delegate": "/ /votes/?view=all /decisions /meetings/?view=all /tasks/?owner=all /members/ /standards/",
    "liaison": "/decisions /reviews/?show=all /members/",
}
WHOLLY_SEEN = """(selector) => {
  const fold = document.querySelector(".tabbar").getBoundingClientRect().top;
  const nodes = [...document.querySelectorAll(selector)].filter((node) => node.checkVisibility());
  return [nodes.filter((node) => node.getBoundingClientRect().bottom <= fold).length, nodes.length];
}"""


def on_a_phone(visitor, role):
    who = visitor(width=390).sign_in(BUTTONS[role])
    who.page.set_viewport_size({"width": 390, "height": 780})
    return who


@pytest.mark.ci
@pytest.mark.parametrize("role", ON_A_PHONE)
@pytest.mark.repeats("role")
def test_a_phone_shows_three_rows_of_every_main_list(visitor, role):
    who = on_a_phone(visitor, role)
    too_few = {}
    for path in ON_A_PHONE[role].split():
        who.page.goto(who.address + path)
        seen, rows = who.page.evaluate(
            WHOLLY_SEEN, "main tbody tr:not(.heading), main :is(.todo, .rows) > li, .edition"
        )
        assert rows, path
        if seen < min(3, rows):
            too_few[path] = seen
    assert too_few == {}


@pytest.mark.ci
def test_a_phone_leads_from_home_to_all_choices_of_a_ballot_without_scrolling(visitor):
    who = on_a_phone(visitor, "delegate")
    assert who.page.evaluate(WHOLLY_SEEN, ".vote-now .btn") == [1, 1]
    who.press("Vote now", role="link")
    assert who.page.evaluate(WHOLLY_SEEN, "#ballot .choice") == [3, 3]


def test_filters_are_folded_until_one_narrows_the_list(visitor):
    who = visitor().sign_in(BUTTONS["secretariat"])
    page = who.goto("/tasks/")
    assert not page.get_by_label("Status").is_visible()
    page.get_by_text("Filters").focus()
    page.keyboard.press("Enter")
    page.get_by_label("Status").select_option("done")
    page.wait_for_url("**show=done*")
    page.reload()
    assert page.get_by_label("Status").is_visible()
