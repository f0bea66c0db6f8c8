"""Beside a year's patients stands what was spent on promotion in that year, not what was planned."""

from datetime import UTC, date, datetime

import pytest

from govern.extensions import db
from govern.insights.models import LineAction
from govern.kernel.actor import SYSTEM
from govern.kernel.clock import frozen_at
from govern.overview.rules.costs import Action
from govern.patients.actions import open_round, show_result
from govern.patients.queries.rounds import get_round
from govern.patients.rules.rounds import Question
from tests.support import pages, spending

pytestmark = pytest.mark.ci


@pytest.mark.usefixtures("at_d")
def test_only_what_was_booked_on_lines_for_promotion_counts(lite_app):
    house = spending.found()
    treasurer = lite_app.test_client().as_user(*house["treasurer"])
    for amount, line in (("1,500.00", "L2"), ("250.50", "L2"), ("900.00", "L1")):
        assert spending.booked(treasurer, amount, f"line:2026-{line}", invoice=amount).status_code == 303
    db.session.merge(LineAction(code="L1", action=Action.ADMINISTRATION))
    db.session.merge(LineAction(code="L2", action=Action.PROMOTION))
    with frozen_at(datetime(2027, 3, 1, 12, tzinfo=UTC)):
        for year in (2025, 2026):
            open_round(SYSTEM, year, Question(frozenset({1}), frozenset(), (), date(2027, 3, 15)))
    with frozen_at(datetime(2027, 4, 1, 12, tzinfo=UTC)):
        for year in (2025, 2026):
            show_result(SYSTEM, get_round(year))
        db.session.commit()
        ministry = lite_app.test_client().as_user(*house["tourism"])
        assert "EUR1,750.50" in pages.text_in(ministry.get("/patients/"), "result")
        assert "EUR" not in pages.text_in(ministry.get("/patients/?year=2025"), "result")
