"""The annual assembly in real browsers, from its notice to the extract: secretariat, members, chair, projector."""

import re
from datetime import time, timedelta
from pathlib import Path

from govern.kernel import clock
from govern.overview.rules.verification.bundle import verify
from tests.journeys import assembly
from tests.journeys.secretary import CHAIR, DELEGATE, ZONE, call, go_to, item, main, open_on_second_call
from tests.support.secrecy import PASSPHRASE, quick

MINUTE = "The assembly heard the report. Eleven members reported vacant beds."
CORRECTED = "The assembly heard the report. Twelve members reported vacant beds."
WISH = "Twelve members reported vacant beds, not eleven."
TASK = "Send the register of recovery beds"
ADDENDUM = "The translator, left out above, was Lin Okoro."
DECISION = re.compile(r"^Decision \d{4}-\d+")


def adopt_by_hands(card, press, role="link"):
    """Four presses, and nothing is typed."""
    decided = card.get_by_role("link", name="How votes were counted").count()
    card.get_by_role(role, name=press).click()
    card.get_by_role("button", name="Show of hands").click()
    card.locator(".hand").first.get_by_text("Against").click()
    card.get_by_role("button", name="Mark the rest in favour").click()
    card.locator(".hand").nth(1).get_by_role("radio", name="For", exact=True, checked=True).wait_for(state="attached")
    card.get_by_role("button", name="Close and count").click()
    card.get_by_role("link", name="How votes were counted").nth(decided).wait_for()


def amend_from_the_floor(petra):
    card = item(petra, 2)
    card.get_by_role("link", name="Propose an amendment").click()
    card.locator("textarea", has_text="48 hours").first.fill("Every guest is called within 24 hours after leaving.")
    card.get_by_label("Proposed by").fill(DELEGATE)
    card.locator("#reason").fill("Two days are too long.")
    petra.check()
    card.get_by_role("button", name="Propose an amendment").click()


def elect(petra, miguel, house, meeting, ballots):
    """One secret ballot on phones; a member's open page says by itself that it is open."""
    card = item(petra, 4)
    decided = card.get_by_role("link", name=DECISION).count()
    card.get_by_role("link", name="Put to the vote").click()
    card.get_by_role("button", name="Vote on phones").click()
    card.get_by_role("button", name="Close and count").wait_for()
    miguel.page.goto(f"{house.address}/meetings/{meeting}")
    miguel.page.get_by_role("checkbox", name=ballots[0][0]).check()
    miguel.page.locator("#live").filter(has_text="item 4").wait_for(state="attached")
    miguel.page.evaluate("window.scrollTo(0, 0)")  # axe takes a button that is half under the header for too small
    miguel.check()
    for press in ("Check your ballot", re.compile("^Submit the ballot")):
        miguel.page.get_by_role("button", name=press).click()
    miguel.page.get_by_role("link", name="Your receipt").wait_for()
    assert miguel.page.url.endswith(f"/meetings/{meeting}")
    assembly.cast_the_others(house, meeting, ballots[1:])
    card.get_by_role("button", name="Close and count").click()
    card.get_by_label("Your passphrase").fill(PASSPHRASE)
    petra.check()
    card.get_by_role("button", name="Use my passphrase").click()
    card.get_by_role("link", name=DECISION).nth(decided).wait_for()


def decide(petra, miguel, house, meeting):
    """Seven votes, none of them away from the secretary's page."""
    left = []
    petra.page.on("framenavigated", lambda frame: "/minutes/edit" in frame.url or left.append(frame.url))
    adopt_by_hands(item(petra, 1), "Put to the vote")
    adopt_by_hands(item(petra, 1), "Another vote")
    petra.press("Next item")
    amend_from_the_floor(petra)
    adopt_by_hands(item(petra, 2), "Put the amendment to the vote", role="button")
    adopt_by_hands(item(petra, 2), "Put to the vote")
    petra.press("Next item")
    adopt_by_hands(item(petra, 3), "Put to the vote")
    petra.press("Next item")
    first, colleague, second, third, _last = assembly.CANDIDATES
    elect(petra, miguel, house, meeting, [(first,)] + [(first, colleague)] * 6 + [(second, third)] * 3 + [(second,)])
    elect(petra, miguel, house, meeting, [(third,)] * 7 + [(second,)] * 4)
    # Wherever the narrower window would land, half a button may lie under the header, which axe takes for too small.
    petra.page.evaluate("window.scrollTo(0, 0)")
    petra.check_on_a_phone()
    assert left == []


def write(petra, due):
    """What is typed saves itself; a task comes out of the meeting."""
    page = petra.page
    page.locator(".folded > summary").first.click()
    text = item(petra, 1).get_by_label("Minutes", exact=True)
    text.fill(MINUTE)
    item(petra, 1).get_by_text(re.compile(r"^Saved \d\d:\d\d")).wait_for()
    item(petra, 1).get_by_text("Add a task").click()
    item(petra, 1).get_by_label("Task description").fill(TASK)
    item(petra, 1).get_by_text("Choose a different owner").click()
    item(petra, 1).get_by_label("Owner").select_option(label="Sorriso Dental Centre")
    item(petra, 1).get_by_label("Due").fill(due.isoformat())
    item(petra, 1).get_by_role("button", name="Assign the task").click()
    page.get_by_role("link", name=TASK, exact=True).wait_for()


def test_the_annual_assembly_from_the_notice_to_the_extract(house, visitor, monkeypatch):
    quick(monkeypatch)
    day = clock.today(ZONE) + timedelta(days=22)
    petra = visitor().sign_in("Petra Lund")
    meeting = call(petra, house, day)
    miguel = visitor(width=390).sign_in(DELEGATE)
    miguel.goto(f"/meetings/{meeting}")
    assert assembly.COLLEAGUE in main(miguel)
    miguel.press("Online")
    assembly.enter_proxies(house, meeting)

    go_to(house, day, time(10, 31))
    petra.sign_in("Petra Lund")
    miguel.sign_in(DELEGATE)
    petra.goto(f"/meetings/{meeting}/minutes/edit")
    petra.press("Mark as read out")
    open_on_second_call(petra)
    decide(petra, miguel, house, meeting)
    irene = visitor().sign_in(CHAIR)
    irene.goto(f"/meetings/{meeting}/projector")
    assert f"Elected: {assembly.CANDIDATES[3]}" in main(irene)
    write(petra, day + timedelta(days=20))
    circulate_and_correct(petra, miguel, meeting)
    approve(petra, irene, house, meeting, day)
    extract(petra, meeting)
    call_the_next(petra, meeting)


def circulate_and_correct(petra, miguel, meeting):
    """A member's correction is taken over."""
    petra.press("End the meeting")
    for number in (2, 3, 4, 6):  # one of them goals that were missed
        item(petra, number).get_by_label("Minutes", exact=True).fill("Noted.")
        item(petra, number).get_by_text(re.compile(r"^Saved")).wait_for()
    item(petra, 5).get_by_role("button", name="Not reached").click()
    with petra.page.expect_navigation():
        petra.find("Circulate the minutes").click()
    petra.check()
    assert MINUTE in main(petra)
    petra.press("Circulate the minutes")
    miguel.goto(f"/meetings/{meeting}/minutes")
    miguel.page.get_by_label("Part of the minutes").select_option(label="1. Accounts")
    miguel.page.get_by_label("Requested correction").fill(WISH)
    miguel.press("Ask for a correction")
    petra.goto(f"/meetings/{meeting}/minutes")
    petra.press("Answer", role="link")
    petra.page.get_by_role("radio", name=re.compile("^Accept")).check()
    petra.page.get_by_label("Corrected text of the item").fill(CORRECTED)
    petra.press("Send reply")
    petra.press("Send the corrections")


def approve(petra, irene, house, meeting, day):
    """Silence for ten days is consent; what is found later stands beside the sealed text."""
    go_to(house, day + timedelta(days=16), time(9))
    irene.sign_in(CHAIR)
    irene.goto(f"/meetings/{meeting}/minutes")
    irene.press("Approve", role="link")
    irene.press("Approve the minutes")
    petra.sign_in("Petra Lund")
    petra.goto(f"/meetings/{meeting}/minutes")
    petra.page.get_by_text("Add an addendum").click()
    petra.page.get_by_label("Text to add").fill(ADDENDUM)
    petra.press("Add")
    shown = main(petra)
    assert CORRECTED in shown
    assert ADDENDUM in shown
    assert "came back" in shown or "left" in shown
    first, colleague, _second, third, _last = assembly.CANDIDATES
    decided = ("Discharge of the board", "within 24 hours", "38,000", "10 for, 1 against", "second call")
    elected = (f"Elected: {first}", f"has reached its seat limit: {colleague}", f"Elected: {third}")
    for name, marks in ((colleague, 6), (third, 7)):
        assert re.search(rf"{name} \(.+\): {marks}\n", shown), "each with their organisation"
    assert [words for words in (*decided, *elected) if words not in shown] == []
    assert petra.page.get_by_role("link", name=DECISION).count() == 6


def extract(petra, meeting):
    """The election alone, for the registry."""
    assert "secret" in petra.goto(f"/meetings/{meeting}/minutes").locator(".doc").first.inner_text()
    petra.goto(f"/meetings/{meeting}/minutes/extract")
    petra.page.get_by_label("4. Election of the board").check()
    with petra.page.expect_download() as download:
        petra.page.get_by_role("button", name="Verification file").click()
    file = Path(download.value.path()).read_bytes()
    assert (verify(file).faults, assembly.COLLEAGUE.encode() in file, b"24 hours" in file) == ([], True, False)


def call_the_next(petra, meeting):
    """Five presses, and nothing is typed again."""
    petra.goto(f"/meetings/{meeting}")
    petra.page.locator("details.menu > summary").first.click()
    petra.press("Plan the next meeting", role="link")
    petra.press("Plan a meeting")
    agenda = main(petra)
    petra.press("Call the meeting", role="link")
    petra.page.get_by_label("I confirm that nothing here").check()
    petra.press(re.compile(r"^Send the notice to \d+ people"))
    for carried in ("Report of the board", TASK):
        assert carried in agenda
    assert "Called" in main(petra)


def test_two_writers_find_both_their_texts(house, visitor):
    """The second one writes from an older page, leaves it before anything is settled, and comes back."""
    windows = [visitor().sign_in("Petra Lund") for _each in range(2)]
    for window in windows:
        window.goto("/meetings/")
        window.press("Standards committee: test of the checklist", role="link")
        window.press("Write the minutes", role="link")
        window.page.locator(".folded > summary").last.click()
    first, second = (item(window, 3).get_by_label("Minutes", exact=True) for window in windows)
    first.fill("The first one wrote this.")
    item(windows[0], 3).get_by_text(re.compile(r"^Saved")).wait_for()
    second.fill("The second one wrote that.")
    writing = windows[1].page.url
    # The link leads on only once the text has been sent.
    windows[1].find("View as a document").click()
    windows[1].page.wait_for_url(re.compile("/minutes$"))
    windows[1].check()
    assert "The first one wrote this." in main(windows[1])
    windows[1].page.goto(writing)
    item(windows[1], 3).get_by_role("button", name="Combine both texts").click()
    both = "The first one wrote this.\n\nThe second one wrote that."
    windows[1].page.wait_for_function(
        "text => [...document.querySelectorAll('textarea')].some(one => one.value === text)", arg=both
    )
