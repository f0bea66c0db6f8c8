"""A board met yesterday. Its minutes go from the secretary's file to the register in a few presses."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.accounts.models import User
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from tests.support import factories
from tests.support.meetings import hold
from tests.support.minutes_files import MINUTES, TITLES


def met_yesterday(house):
    """Return the meeting, and the names of those on its list, the chair first."""
    with house.app.app_context():
        database.set_mode(database.WRITE)
        petra = db.session.scalar(select(User).filter_by(name="Petra Lund"))
        staff = factories.actor_of(petra, Capacity.STAFF, Role.SECRETARIAT, label="Secretariat")
        board = db.session.scalar(select(Body).filter_by(kind=BodyKind.BOARD))
        agenda = [(title, ItemKind.DISCUSSION, "") for title in TITLES]
        meeting = hold({"staff": staff}, body=board, start=clock.now() - timedelta(days=1), agenda=agenda)
        db.session.commit()
        return meeting.id, [line.name for line in list_attendance(meeting.id)]


@pytest.mark.ci
def test_twenty_presses_and_one_by_the_chair(house, visitor):
    meeting, names = met_yesterday(house)
    petra = visitor().sign_in("Petra Lund")
    page = petra.goto(f"/meetings/{meeting}/minutes/upload")
    page.get_by_label("File").set_input_files(
        {"name": "board.markdown", "mimeType": "text/plain", "buffer": MINUTES.encode()}
    )
    petra.press("Continue")
    petra.press("All present")
    marks = {
        "Decision: Decided, u": 3,
        "Decision: Decided, 2": 4,
        "Task: The balance": 2,
        "Task: Decided, u": 3,
        "Task: Action": 5,
    }
    for name, item in marks.items():
        page.get_by_role("button", name=name).click()
        choice = page.get_by_role("group", name=name).get_by_label("Agenda item")
        choice.wait_for()
        page.wait_for_load_state()
        if name.startswith("Task"):
            with page.expect_response(lambda answer: answer.status == 204):
                page.get_by_role("group", name=name).get_by_role("checkbox", name=names[1]).check()
        else:
            # An application waits for the board, so each decision is asked whether it was about that.
            with page.expect_response(lambda answer: answer.status == 204):
                page.get_by_role("group", name=name).get_by_label("What did this decide?").select_option("none")
        with page.expect_response(lambda answer: answer.status == 204):
            choice.select_option(index=item)

    # The last choice was sent by no button.
    petra.goto("/")
    petra.goto(f"/meetings/{meeting}/minutes/preview")
    petra.check()
    page.get_by_label("All of these people are allowed to read what I am sending").check()
    petra.press("Circulate the minutes")
    assert "Agreed:" not in page.locator("article").first.inner_text()

    chair = visitor(width=390).sign_in(names[0])
    chair.goto(f"/meetings/{meeting}/decisions")
    chair.press("Confirm 2 decisions")
    assert "New accountant" in chair.page.locator("main").inner_text()
    page.reload()
    assert page.locator("article").first.inner_text().count(f"Confirmed by {names[0]}") == 2
