"""A phone that lies open on the meeting's page, on a line that sometimes fails."""

import re
from datetime import time, timedelta
from unittest.mock import Mock

from playwright.sync_api import expect

from govern.kernel import clock
from tests.journeys import assembly
from tests.journeys.secretary import DELEGATE, ZONE, call, go_to, item, open_on_second_call, register
from tests.support.secrecy import quick

POLL = re.compile(r"/now\?")
LISTEN = """() => {
  const live = document.querySelector("#live");
  window.heard = [];
  new MutationObserver(() => live.textContent && heard.push(live.textContent)).observe(live, {childList: true});
}"""


def poll(phone):
    with phone.expect_response(POLL):
        phone.clock.fast_forward(20_000)


def open_on_phones(card, press):
    card.get_by_role("link", name=press).click()
    card.get_by_role("button", name="Vote on phones").click()
    card.get_by_role("button", name="Close and count").wait_for()


def withdraw_vote(petra):
    withdraw = petra.page.get_by_text("Withdraw the vote", exact=True)
    item(petra, 1).locator("details").filter(has=withdraw).last.locator("summary").click()
    withdraw.click()
    item(petra, 1).get_by_role("link", name="Vote again").wait_for()


def begin(house, visitor):
    day = clock.today(ZONE) + timedelta(days=22)
    petra = visitor().sign_in("Petra Lund")
    meeting = call(petra, house, day)
    assembly.enter_proxies(house, meeting)
    go_to(house, day, time(10, 31))
    petra.sign_in("Petra Lund").goto(f"/meetings/{meeting}/minutes/edit")
    open_on_second_call(petra)
    return petra, meeting


def test_the_ballot_arrives_by_itself_and_is_then_left_alone(house, visitor, monkeypatch):
    quick(monkeypatch)
    petra, meeting = begin(house, visitor)
    miguel = visitor(width=390).sign_in(DELEGATE)
    miguel.page.clock.install()
    phone = miguel.goto(f"/meetings/{meeting}")
    phone.evaluate(LISTEN)
    phone.mouse.wheel(0, 5000)
    against = phone.locator("#choice input[value=no]")
    reason = phone.locator("#reason")

    open_on_phones(item(petra, 1), "Put to the vote")
    poll(phone)
    expect(phone.locator("#proposal")).to_be_in_viewport()
    phone.evaluate("window.scrollTo(0, 0)")  # axe takes a button that is half under the header for too small
    miguel.check()
    against.press("Space")
    phone.get_by_text("Give a reason").click()
    reason.fill("The reserve is too small.")
    poll(phone)
    phone.route(POLL, lambda route: route.abort(), times=1)
    phone.clock.fast_forward(20_000)
    expect(phone.locator("#lost")).to_be_visible()
    expect(reason).to_be_in_viewport()
    poll(phone)
    expect(against).to_be_checked()
    expect(reason).to_be_focused()
    assert len(phone.evaluate("heard")) == 1

    withdraw_vote(petra)
    poll(phone)
    expect(phone.locator("#vote-withdrawn")).to_be_in_viewport()

    register(petra, DELEGATE, "Leaving now")
    open_on_phones(item(petra, 1), "Vote again")
    poll(phone)
    expect(phone.locator("#ballot.locked")).to_be_visible()
    with petra.page.expect_response(re.compile("/attendance$")):
        register(petra, DELEGATE, "Back in the meeting")
    poll(phone)
    against.press("Space")
    assert reason.input_value() == "", "it was typed for another vote"
    expect(phone.locator("#live")).to_contain_text("recorded as present")
    # What Caddy answers while Govern restarts.
    phone.route("**/ballots", lambda route: route.fulfill(status=502, body=""), times=1)
    phone.locator("#ballot").get_by_role("button").press("Enter")
    expect(phone.locator("#lost")).to_be_in_viewport()
    with phone.expect_response(re.compile("/ballots$")) as cast:
        phone.locator("#ballot").get_by_role("button").press("Enter")
    assert cast.value.status == 200
    poll(phone)
    expect(phone.locator("#now .note.ok")).to_be_visible()


def test_a_ballot_that_is_not_counted_says_so_and_can_be_cast_again(house, visitor, monkeypatch):
    quick(monkeypatch)
    petra, meeting = begin(house, visitor)
    open_on_phones(item(petra, 1), "Put to the vote")
    miguel = visitor(width=390).sign_in(DELEGATE)
    miguel.page.clock.install()
    phone = miguel.goto(f"/meetings/{meeting}")
    cast = phone.locator("#ballot").get_by_role("button")
    against = phone.locator("#choice input[value=no]")
    cast.press("Enter")
    expect(phone.locator("#ballot .err")).to_be_in_viewport()

    against.press("Space")
    miguel.context.set_offline(True)
    cast.press("Enter")
    expect(phone.locator("#lost")).to_be_in_viewport()
    miguel.context.set_offline(False)
    poll(phone)
    expect(phone.locator("#now-watch.htmx-request")).to_have_count(0)
    expect(phone.locator("#lost")).to_be_in_viewport()

    with monkeypatch.context() as broken:
        broken.setattr("govern.voting.votes.routes.ballots.cast_and_store", Mock(side_effect=RuntimeError))
        for _attempt in range(2):
            cast.scroll_into_view_if_needed()
            expect(phone.locator("#no-answer")).not_to_be_in_viewport()
            cast.press("Enter")
            expect(phone.locator("#no-answer").get_by_text("Your vote was not counted")).to_be_in_viewport()
    expect(against).to_be_checked()

    cast.press("Enter")
    expect(phone.locator("#now .note.ok")).to_contain_text("You voted against")
    expect(phone.locator("#no-answer")).to_be_empty()


def test_somebody_who_is_typing_is_taken_to_the_top_of_the_next_ballot(house, visitor, monkeypatch):
    quick(monkeypatch)
    petra, meeting = begin(house, visitor)
    open_on_phones(item(petra, 1), "Put to the vote")
    miguel = visitor(width=390).sign_in(DELEGATE)
    miguel.page.clock.install()
    phone = miguel.goto(f"/meetings/{meeting}")
    phone.get_by_text("Give a reason").click()
    phone.locator("#reason").fill("The reserve is")

    withdraw_vote(petra)
    open_on_phones(item(petra, 1), "Vote again")
    poll(phone)
    expect(phone.locator("#now")).to_be_focused()
    expect(phone.locator("#previous-withdrawn")).to_be_in_viewport(ratio=1)


def test_the_holder_of_a_proxy_casts_both_ballots_without_leaving_the_meeting(house, visitor, monkeypatch):
    quick(monkeypatch)
    petra, meeting = begin(house, visitor)
    open_on_phones(item(petra, 1), "Put to the vote")
    holder = assembly.DELEGATES[assembly.REPRESENTED["M10"]]
    phone = visitor(width=390).sign_in(holder).page
    phone.goto(f"{house.address}/meetings/{meeting}")
    own, carried = phone.locator("#ballot"), phone.locator(".ballot[id^=proxy-]").first
    for ballot, choice in ((own, "For"), (carried, "Against")):
        ballot.locator("label").get_by_text(choice, exact=True).click()
        ballot.get_by_role("button", name="Submit vote").click()
        expect(ballot.locator(".note.ok")).to_contain_text({"For": "in favour", "Against": "against"}[choice])
    expect(own.locator(".note.ok")).to_contain_text("You voted in favour")
    assert f"/meetings/{meeting}" in phone.url


def test_the_holder_of_a_proxy_elects_without_leaving_the_meeting(house, visitor, monkeypatch):
    quick(monkeypatch)
    petra, meeting = begin(house, visitor)
    for _item in range(3):
        petra.press("Next item")
    open_on_phones(item(petra, 4), "Put to the vote")
    holder = assembly.DELEGATES[assembly.REPRESENTED["M10"]]
    phone = visitor(width=390).sign_in(holder).page
    phone.goto(f"{house.address}/meetings/{meeting}")
    now = phone.locator("#now")
    for card in (now.locator("#ballot"), now.locator("section[id^=proxy-]").first):
        card.locator("a.btn").click()
        now.get_by_role("link", name="Cancel").click()
        card.locator("a.btn").click()
        candidate = now.get_by_role("checkbox", name=assembly.CANDIDATES[0])
        expect(candidate).not_to_be_checked()
        candidate.check()
        for press in ("Check this ballot", "Edit", "Check this ballot", "Submit the ballot"):
            now.get_by_role("button", name=press).click()
        expect(card.locator(".note.ok")).to_be_visible()
    assert phone.url.endswith(f"/meetings/{meeting}")
