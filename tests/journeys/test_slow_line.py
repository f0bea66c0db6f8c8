"""What htmx sends over a line that is slow or cut, or to a server that fails."""

import re
from contextlib import contextmanager
from unittest.mock import Mock

import pytest
from playwright.sync_api import expect

from tests.journeys.secretary import item

NOTE = "It is at the notary."
SEARCH = re.compile(r"/members/\?")
KNOWN_COSTS = re.compile(r"/ledger/costs/known")


def hold_next(page, address):
    """Keep the next request to the address on its way. The list gets its route, by which the test lets it go on."""
    held = []

    def hold(route):
        held.append(route)

    page.route(address, hold, times=1)
    return held


def open_task(visitor):
    petra = visitor(width=390).sign_in("Petra Lund")
    petra.goto("/tasks/").locator("tr[id^=task-row] a").first.click()
    petra.page.wait_for_load_state()
    return petra.page


@pytest.mark.ci
def test_a_form_is_refused_in_place_outlasts_failures_and_is_sent_once(visitor, monkeypatch):
    page = open_task(visitor)
    note, send = page.locator("#comment-note"), page.locator("#comment-send")
    send.press("Enter")
    expect(page.locator("#history #error-summary")).to_be_focused()
    expect(page.locator("#no-answer")).to_be_empty()

    note.fill(NOTE)
    with monkeypatch.context() as broken:
        broken.setattr("govern.tasks.routes.task_page.comment_on_task", Mock(side_effect=RuntimeError))
        send.press("Enter")
        expect(page.locator("#no-answer").get_by_text("Something went wrong")).to_be_in_viewport()
    expect(note).to_have_value(NOTE)

    page.context.set_offline(True)
    send.press("Enter")
    expect(page.locator("#lost")).to_be_in_viewport()
    expect(note).to_have_value(NOTE)

    page.context.set_offline(False)
    send.evaluate("(button) => { button.click(); button.click(); }")
    expect(note).to_have_value("")
    expect(page.locator("#lost")).to_be_hidden()
    expect(page.locator("#no-answer")).to_be_empty()
    page.reload()
    expect(page.locator("#history ol").get_by_text(NOTE)).to_have_count(1)


def test_minutes_that_are_typed_while_they_are_saved_do_not_conflict_with_themselves(visitor):
    petra = visitor().sign_in("Petra Lund")
    page = petra.goto("/meetings/")
    petra.press("Standards committee: test of the checklist", role="link")
    petra.press("Write the minutes", role="link")
    page.locator(".folded > summary").last.click()
    text = item(petra, 3).get_by_label("Minutes", exact=True)
    held = hold_next(page, "**/typed")
    with page.expect_request("**/typed"):
        text.fill("The first half")
        text.blur()
    text.fill("Both halves")
    text.blur()
    held[0].continue_()
    expect(text).to_have_js_property("defaultValue", "Both halves")
    expect(item(petra, 3).get_by_text(re.compile(r"^Saved"))).to_be_visible()


def test_a_list_shows_the_last_search_and_going_back_undoes_it(visitor):
    petra = visitor().sign_in("Petra Lund")
    page = petra.goto("/members/")
    rows = page.locator("#list tbody tr")
    everybody = rows.count()
    hold_next(page, SEARCH)
    with page.expect_request(SEARCH):
        page.locator("#filter-q").fill("S")
    page.locator("#filter-q").fill("Sorriso")
    expect(rows).to_have_count(1)
    expect(page).to_have_url(re.compile(r"\?q=Sorriso$"))
    page.go_back()
    expect(rows).to_have_count(everybody)


class CutLine:
    """Requests to an address hang until they are cut, as Firefox and Safari do when the next page is asked for."""

    def __init__(self, page, address):
        self.page = page
        self.address = address
        self.held = []
        page.route(address, self._hold)

    def _hold(self, route):
        self.held.append(route)

    @contextmanager
    def starting(self):
        with self.page.expect_request(self.address):
            yield
        expect(self.page.locator(".htmx-request")).to_have_count(1)

    def leave_by(self, control):
        """With 204 for an answer, the page stays in sight, as it does for a download."""
        self.page.route("**", lambda route: route.fulfill(status=204), times=1)
        control.click()

    def cut(self):
        self.held.pop().abort()
        expect(self.page.locator(".htmx-request")).to_have_count(0)


@pytest.mark.ci
def test_a_request_that_is_cut_by_leaving_the_page_is_no_lost_connection(visitor):
    petra = visitor().sign_in("Petra Lund")
    page = petra.goto("/ledger/costs/new")
    line, supplier = CutLine(page, KNOWN_COSTS), page.get_by_label("Supplier")
    with line.starting():
        supplier.fill("Light")
    line.leave_by(page.get_by_role("link", name="Cancel"))
    line.cut()
    expect(page.locator("#lost")).to_be_hidden()

    # Whoever has stayed is still told of a line that is cut.
    with line.starting():
        supplier.fill("Lighthouse")
    line.cut()
    expect(page.locator("#lost")).to_be_in_viewport()
    petra.noise.clear()

    # Chromium cuts it once the page has gone, which must not fail a journey.
    with line.starting():
        supplier.fill("Lighthouse Print")
    petra.press("Cancel", role="link")
    expect(supplier).to_have_count(0)


@pytest.mark.ci
def test_what_was_sent_and_cut_is_reported_unless_its_own_form_is_on_the_way(visitor):
    petra = visitor().sign_in("Petra Lund")
    petra.press("Finance", role="link", exact=True)
    petra.press("Draft", role="link")
    page = petra.page
    line, cell = CutLine(page, "**/draft/sums"), page.locator("#lines input:visible").first
    with line.starting():
        cell.fill("8")
        cell.blur()
    line.leave_by(page.get_by_role("button", name="Save", exact=True))
    line.cut()
    expect(page.locator("#lost")).to_be_hidden()

    with line.starting():
        cell.fill("9")
        cell.blur()
    line.leave_by(page.get_by_role("link", name="Finance", exact=True))
    line.cut()
    expect(page.locator("#lost")).to_be_in_viewport()


def test_a_link_that_swaps_can_be_opened_in_a_new_tab(visitor):
    page = visitor().sign_in("Petra Lund").goto("/members/")
    with page.context.expect_page() as opened:
        page.locator("#list th a[hx-get]").first.click(modifiers=["ControlOrMeta"])
    expect(opened.value).to_have_url(re.compile("sort="))
