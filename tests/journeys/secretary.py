"""What the secretary presses to call the annual assembly and to open it."""

import re
from datetime import timedelta

from govern.kernel import clock
from tests.journeys import assembly

ZONE = "Europe/Lisbon"
TITLE = "Annual general assembly"
AGENDA = """1. Accounts (20 min, decision)
1.1 Approval of the accounts
1.2 Discharge of the board
2. Standard on follow-up calls (20 min, decision)
3. Budget (20 min, decision)
4. Election of the board (30 min, decision)
5. Report of the board (10 min) - Hear what was done."""
DELEGATE, CHAIR = "Miguel Sarmento", "Dr. Irene Sol"


def go_to(house, day, hour):
    """Put the clock to an hour of a day."""
    house.ahead = timedelta()
    house.ahead = clock.at_local(day, hour, ZONE) - clock.now()


def main(visitor):
    return visitor.page.get_by_role("main").inner_text()


def call(petra, house, day):
    """The agenda as it stood in a mail, with what will be voted; returns the meeting's number."""
    petra.goto("/meetings/")
    petra.press("New meeting", role="link")
    page = petra.page
    page.get_by_label("Governing body holding the meeting").select_option(label="General assembly")
    page.get_by_label("Title").fill(TITLE)
    page.get_by_label("Date", exact=True).fill(day.isoformat())
    page.get_by_label("Starts at").fill("10:00")
    page.get_by_label("Ends at").fill("12:00")
    page.get_by_label("Meeting format").select_option(label="In person and online")
    page.locator("#place").fill("City hall of Port Aurel, and online")
    page.get_by_label("Agenda").fill(AGENDA)
    petra.press("Plan a meeting")
    meeting = int(re.search(r"/meetings/(\d+)", page.url).group(1))
    assembly.prepare_votes(house, meeting, day.year + 2)
    petra.press("Call the meeting", role="link")
    petra.page.get_by_label("I confirm that nothing here").check()
    petra.press(re.compile(r"^Send the notice to \d+ people"))
    assert "Called" in main(petra)
    return meeting


def register(petra, name, press):
    """One press for one person; the next one does not wait for the answer."""
    petra.page.get_by_role("button", name=f"{name}: {press}", exact=True).click()


def open_on_second_call(petra):
    """Eight members come and three are represented: one too few for the first call."""
    room = petra.page.locator("#register")
    for name in map(assembly.DELEGATES.get, assembly.PRESENT):
        register(petra, name, "Online" if name == DELEGATE else "Here")
    room.get_by_text("11 of 23 present, quorum 12", exact=True).wait_for()
    register(petra, name, "Leaving now")
    room.get_by_text("10 of 23 present, quorum 12", exact=True).wait_for()
    register(petra, name, "Back in the meeting")
    room.get_by_text("11 of 23 present, quorum 12", exact=True).wait_for()
    with petra.page.expect_response(re.compile("/attendance$")):
        room.get_by_role("button", name="Absent").click()
    petra.check_on_a_phone()
    petra.press("Open on second call")


def item(petra, number):
    """The card of an item on the page where minutes are written."""
    return petra.page.locator("section.card").filter(
        has=petra.page.get_by_role("heading", name=re.compile(rf"^{number}\. "))
    )
