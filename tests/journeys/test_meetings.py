"""A hybrid assembly in real browsers, from its call to the call of the next one: secretariat, members, chair."""

import re
from datetime import time, timedelta

from govern.kernel import clock

ZONE = "Europe/Lisbon"
TITLE = "Winter general assembly"
AGENDA = """1. Aftercare network (20 min, decision) - Decide whether the cluster joins it.
2. Stand at the coastal fair (10 min, decision) - Choose one of two places.
3. Report of the board (10 min) - Hear what was done."""
DELEGATE, CHAIR = "Miguel Sarmento", "Dr. Irene Sol"
MINUTE = "The assembly heard the report. Eleven members reported vacant beds."
CORRECTED = "The assembly heard the report. Twelve members reported vacant beds."
WISH = "Twelve members reported vacant beds, not eleven."
TASK = "Send the register of recovery beds"
ADDENDUM = "The translator, left out above, was Lin Okoro."
IN_THE_ROOM = 12


def go_to(house, day, hour):
    """Put the clock to an hour of a day."""
    house.ahead = timedelta()
    house.ahead = clock.at_local(day, hour, ZONE) - clock.now()


def main(visitor):
    return visitor.page.get_by_role("main").inner_text()


def call(petra, day):
    """The agenda as it stood in a mail; returns the meeting's number."""
    petra.goto("/meetings/")
    petra.press("New meeting", role="link")
    page = petra.page
    page.get_by_label("Who meets").select_option(label="General assembly")
    page.get_by_label("Title").fill(TITLE)
    page.get_by_label("Day").fill(day.isoformat())
    page.get_by_label("Starts at").fill("10:00")
    page.get_by_label("Ends at").fill("12:00")
    page.get_by_label("How people take part").select_option(label="In person and online")
    page.locator("#place").fill("City hall of Port Aurel, and online")
    page.get_by_label("Agenda").fill(AGENDA)
    petra.press("Plan the meeting")
    petra.press("Call the meeting", role="link")
    petra.press(re.compile(r"^Send the notice to \d+ people"))
    assert "Called" in main(petra)
    return int(re.search(r"/meetings/(\d+)", page.url).group(1))


def register(petra, name, press):
    """One press for one person; the next one does not wait for the answer."""
    petra.page.get_by_role("button", name=f"{name}: {press}", exact=True).click()


def fill_the_room(petra):
    """Twelve of the members come, which is just enough; without one of them it is not."""
    room = petra.page.locator("#register")
    waiting = room.get_by_role("button", name=re.compile(": Here$"))
    names = [found.removesuffix(": Here") for found in waiting.evaluate_all("all => all.map(n => n.ariaLabel)")]
    here = [DELEGATE, *(name for name in names if name != DELEGATE)][:IN_THE_ROOM]
    for name in here:
        register(petra, name, "Online" if name == DELEGATE else "Here")
    room.get_by_text(f"{IN_THE_ROOM} of 23 present, quorum 12").wait_for()
    register(petra, here[-1], "Leaves")
    room.get_by_text("11 of 23 present, quorum 12").wait_for()
    register(petra, here[-1], "Returns")
    room.get_by_text(f"{IN_THE_ROOM} of 23 present, quorum 12").wait_for()
    with petra.page.expect_response(re.compile("/attendance$")):
        room.get_by_role("button", name="Absent").click()


def item(petra, number):
    """The card of an item on the page where minutes are written."""
    return petra.page.locator("section.card").filter(
        has=petra.page.get_by_role("heading", name=re.compile(rf"^{number}\. "))
    )


def decide_by_hands(petra):
    """Four presses; who has a conflict of interest is not counted."""
    card = item(petra, 1)
    card.get_by_role("link", name="Put to the vote").click()
    card.get_by_text("Somebody has a conflict of interest").click()
    card.get_by_label("Conflict of interest").fill("M01: supplier")
    card.get_by_role("button", name="Show of hands").click()
    card.locator(".hand").first.get_by_text("Against").click()
    petra.check()
    card.get_by_role("button", name="Everybody else: For").click()
    card.locator(".hand").nth(1).get_by_role("radio", name="For", exact=True, checked=True).wait_for(state="attached")
    card.get_by_role("button", name="Close and count").click()
    card.get_by_text(re.compile(r"^Decision \d{4}-\d+")).first.wait_for()
    assert "Adopted" in card.inner_text()


def decide_on_phones(petra, miguel, meeting):
    """A member's open page says by itself that a vote is open."""
    miguel.goto(f"/meetings/{meeting}")
    petra.press("Next item")
    card = item(petra, 2)
    card.get_by_role("link", name="Put to the vote").click()
    card.get_by_role("button", name="On phones").click()
    miguel.page.get_by_role("link", name="Vote now on item 2").click()
    miguel.page.get_by_role("radio", name=re.compile("^For")).check()
    miguel.page.get_by_role("button", name=re.compile("^Cast")).click()
    miguel.page.wait_for_url(re.compile("receipt="))
    card.get_by_role("button", name="Close and count").click()
    card.get_by_text("11 of 12 have not voted").wait_for()
    card.get_by_role("button", name="Close and count").click()
    card.get_by_text(re.compile(r"^Decision \d{4}-\d+")).first.wait_for()


def write(petra, due):
    """What is typed saves itself; a late item and a task come out of the meeting."""
    page = petra.page
    page.locator(".folded > summary").first.click()
    text = item(petra, 1).get_by_label("Minutes", exact=True)
    text.fill(MINUTE)
    item(petra, 1).get_by_text(re.compile(r"^Saved \d\d:\d\d")).wait_for()
    item(petra, 1).get_by_text("Add a task").click()
    item(petra, 1).get_by_label("What has to be done").fill(TASK)
    item(petra, 1).get_by_label("Owner").select_option(label="Sorriso Dental Centre")
    item(petra, 1).get_by_label("Due").fill(due.isoformat())
    item(petra, 1).get_by_role("button", name="Assign the task").click()
    page.get_by_role("link", name=TASK, exact=True).wait_for()
    petra.press("Add a late item", role="link")
    page.get_by_label("Title").fill("Storm damage at the pier")
    page.get_by_label("Purpose").fill("Hear what the harbour does.")
    page.get_by_role("radio", name=re.compile("^Information")).check()
    page.get_by_label(re.compile("^Who agreed")).fill("All members present")
    petra.press(re.compile("^Add the"))


def test_a_hybrid_assembly_and_the_call_of_the_next(house, visitor):
    day = clock.today(ZONE) + timedelta(days=22)
    petra = visitor().sign_in("Petra Lund")
    meeting = call(petra, day)
    miguel = visitor(width=390).sign_in(DELEGATE)
    miguel.goto(f"/meetings/{meeting}")
    assert "Do you come?" in main(miguel)
    miguel.press("Online")
    assert "1 of 23 said yes" in main(petra.goto(f"/meetings/{meeting}") and petra)

    go_to(house, day, time(10, 5))
    petra.sign_in("Petra Lund")
    petra.goto(f"/meetings/{meeting}")
    petra.press("Write the minutes", role="link")
    petra.press("Mark as read out")
    fill_the_room(petra)
    petra.check()
    petra.check_on_a_phone()
    decide_by_hands(petra)
    miguel.sign_in(DELEGATE)
    decide_on_phones(petra, miguel, meeting)
    write(petra, day + timedelta(days=20))
    circulate_and_correct(petra, miguel, meeting)
    approve(petra, house, visitor, meeting, day)
    call_the_next(petra, meeting)


def circulate_and_correct(petra, miguel, meeting):
    """A member's correction is taken over."""
    petra.goto(f"/meetings/{meeting}/minutes/edit")
    petra.press("End the meeting")
    for number in (2, 4, 5):  # one of them goals that were missed
        item(petra, number).get_by_label("Minutes", exact=True).fill("Noted.")
        item(petra, number).get_by_text(re.compile(r"^Saved")).wait_for()
    item(petra, 3).get_by_role("button", name="Not reached").click()
    petra.press("Circulate the minutes", role="link")
    assert MINUTE in main(petra)
    petra.press("Circulate the minutes")
    miguel.goto(f"/meetings/{meeting}/minutes")
    miguel.page.get_by_label("Which part").select_option(label="1. Aftercare network")
    miguel.page.get_by_label("What should be corrected").fill(WISH)
    miguel.press("Send the correction")
    petra.goto(f"/meetings/{meeting}/minutes")
    petra.press("Answer it", role="link")
    petra.page.get_by_role("radio", name=re.compile("^Accept")).check()
    petra.page.get_by_label("The item as corrected").fill(CORRECTED)
    petra.press("Send the answer")


def approve(petra, house, visitor, meeting, day):
    """Silence for ten days is consent; what is found later stands beside the sealed text."""
    go_to(house, day + timedelta(days=16), time(9))
    irene = visitor().sign_in(CHAIR)
    irene.goto(f"/meetings/{meeting}/minutes")
    irene.press("Approve", role="link")
    irene.press("Approve the minutes")
    petra.sign_in("Petra Lund")
    petra.goto(f"/meetings/{meeting}/minutes")
    petra.page.get_by_text("Add something").click()
    petra.page.get_by_label("What is to be added").fill(ADDENDUM)
    petra.press("Add it")
    shown = main(petra)
    assert CORRECTED in shown
    assert ADDENDUM in shown
    assert "came back" in shown or "left" in shown


def call_the_next(petra, meeting):
    """Five presses, and nothing is typed again."""
    petra.goto(f"/meetings/{meeting}")
    petra.press("Plan the next meeting", role="link")
    petra.press("Plan the meeting")
    agenda = main(petra)
    petra.press("Call the meeting", role="link")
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
    windows[1].press("Read as a document", role="link")
    windows[1].page.wait_for_url(re.compile("/minutes$"))
    assert "The first one wrote this." in main(windows[1])
    windows[1].page.goto(writing)
    item(windows[1], 3).get_by_role("button", name="Combine both texts").click()
    both = "The first one wrote this.\n\nThe second one wrote that."
    windows[1].page.wait_for_function(
        "text => [...document.querySelectorAll('textarea')].some(one => one.value === text)", arg=both
    )
