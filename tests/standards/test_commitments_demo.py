"""What the demo tells of commitments, as its members and the secretariat read it."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.services.cluster.queries import today_here
from govern.standards.queries.commitments import list_parties, open_book
from govern.tasks.models import Goal
from govern.tasks.queries.goals import describe_aim
from govern.tasks.rules import aim_of

pytestmark = pytest.mark.ci


def test_the_demo_has_members_that_prove_all_and_one_of_each_gap(demo_app):
    today = today_here()
    book = open_book(today, *(member.id for member in list_parties(today)))
    lines = {member.code: {line.clause.code: line for line in book.lines_of(member)} for member in list_parties(today)}
    for code in ("M01", "M03", "M13", "M14"):
        assert {line.state for line in lines[code].values()} == {"shown"}, code
    assert lines["M05"]["C-07"].ends_on == today + timedelta(days=12)
    assert lines["M07"]["C-08"].state == "dissent"
    assert lines["M09"]["A-01"].state == lines["M15"]["A-04"].state == "exception"
    agreed = {code for code, found in lines.items() if "A-01" in found and found["A-01"].state == "shown"}
    assert {code for code, found in lines.items() if "A-01" in found} - agreed == {"M09"}
    silent = {code for code, found in lines.items() if any(line.waits for line in found.values())}
    assert silent == {"M06", "M08", "M11", "M12", "M19"}


def test_a_goal_of_the_demo_names_the_line_that_pays_for_aftercare(demo_app):
    goal = db.session.scalars(db.select(Goal).where(Goal.budget_line != "")).one()
    assert dict(describe_aim(aim_of(goal)))["Budget line"].startswith("2027 L6 Aftercare network")
