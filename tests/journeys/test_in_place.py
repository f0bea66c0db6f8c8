"""Small actions swap their own card or row, keep the focus, announce the result, and work without a script."""

import pytest
from playwright.sync_api import expect

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from tests.support.browsing import BUTTONS


def stay_on(page):
    """Leave a mark that a new page would not have."""
    page.evaluate("window.stayed = true")


def assert_answered_in_place(who, *, within, announced):
    expect(who.page.locator("#live")).to_contain_text(announced)
    assert who.page.evaluate("window.stayed")
    assert who.page.locator(within).evaluate("(part) => part.contains(document.activeElement)")
    who.check()


def test_a_bank_line_is_booked_in_its_row(visitor):
    who = visitor().sign_in(BUTTONS["secretariat"])
    page = who.goto("/bank/queue")
    stay_on(page)
    page.locator("button[name=only]").first.click()
    assert_answered_in_place(who, within="tbody tr:has(.tag.ok)", announced="matched")
    assert (page.locator("button[name=only]").count(), page.locator("[data-selected]").inner_text()) == (2, "0")


def test_a_bank_line_is_refused_and_booked_in_its_card(visitor):
    who = visitor().sign_in(BUTTONS["secretariat"])
    page = who.goto("/bank/queue")
    who.press("HOLDING ATLANTICO", role="link")
    stay_on(page)
    page.get_by_role("button", name="Record the payment").click()
    assert_answered_in_place(who, within="#booking", announced="Enter a member")
    page.locator("#book [name=rows-0-member]").fill("M11")
    page.get_by_role("button", name="Record the payment").click()
    assert_answered_in_place(who, within="#booked", announced="Bank transaction matched")


def test_evidence_is_checked_in_its_card(visitor):
    who = visitor().sign_in(BUTTONS["secretariat"])
    page = who.goto("/standards/checks")
    page.locator("#evidence a").first.click()
    page.wait_for_url("**/evidence/*")
    page.wait_for_load_state()
    stay_on(page)
    page.get_by_role("button", name="Accept").click()
    assert_answered_in_place(who, within="#proof", announced="Saved")
    assert (page.locator("#proof .tag.ok").count(), page.get_by_role("button", name="Accept").count()) == (1, 0)


@pytest.fixture
def discussion(house):
    with house.app.app_context():
        database.set_mode(database.WRITE)
        text = "1. Guests sign in at the desk.\n\n2. Doors close at ten."
        motion = draft_motion(SYSTEM, title="House rules", text=text, mover="", subjects=[])
        vote = prepare_vote(SYSTEM, motion, db.session.scalars(db.select(RuleProfile).order_by(RuleProfile.id)).first())
        vote.announced_at = clock.now()
        address = f"/votes/{vote.id}/discussion"
        db.session.commit()
    return address


def test_a_comment_and_a_reply_are_written_under_their_clause(visitor, discussion):
    who = visitor().sign_in(BUTTONS["delegate"])
    page = who.goto(discussion)
    stay_on(page)
    page.locator("#clause-2").get_by_role("link", name="Comment").click()
    expect(page.locator("#clause-2 textarea")).to_be_focused()
    page.get_by_role("button", name="Send the comment").click()
    expect(page.locator("#clause-2 textarea[aria-invalid]")).to_be_focused()
    who.check()
    page.keyboard.type("Ten is too early.")
    page.get_by_role("button", name="Send the comment").click()
    assert_answered_in_place(who, within="#clause-2 .remark", announced="Comment added")
    expect(page.locator("#standing dd").nth(2)).to_contain_text("1")
    page.get_by_role("link", name="Reply").click()
    page.locator(".remark textarea").fill("Eleven would do.")
    page.get_by_role("button", name="Reply").click()
    expect(page.locator("#clause-2 .remark .remark")).to_contain_text("Eleven would do.")
    assert_answered_in_place(who, within="#clause-2 article", announced="Comment added")


def test_all_three_work_without_a_script(visitor, discussion):
    who = visitor(javascript=False).sign_in(BUTTONS["secretariat"])
    page = who.goto("/bank/queue")
    page.locator("button[name=only]").first.click()
    expect(page.locator("button[name=only]")).to_have_count(2)
    who.goto("/standards/checks")
    waiting = page.locator("#evidence a").count()
    page.locator("#evidence a").first.click()
    who.press("Accept")
    expect(page.locator("#evidence a")).to_have_count(waiting - 1)
    who.goto(discussion)
    page.locator("#clause-1").get_by_role("link", name="Comment").click()
    page.locator("textarea").fill("Which desk?")
    who.press("Send the comment")
    expect(page.locator("#clause-1 .remark")).to_contain_text("Which desk?")


def test_a_message_that_never_left_is_still_there_after_leaving_the_page(visitor):
    petra = visitor().sign_in("Petra Lund")
    page = petra.goto("/messages/new")
    page.locator("#text").fill("The hall has changed.")
    page.route("**/messages/new", lambda route: route.abort(), times=1)
    with page.expect_event("requestfailed"):
        page.get_by_role("button", name="Send the message").click()
    page.goto(f"{petra.address}/messages/")
    page.goto(f"{petra.address}/messages/new")
    assert page.locator("#text").input_value() == "The hall has changed."
