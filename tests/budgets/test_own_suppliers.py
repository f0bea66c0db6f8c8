"""The supplier of a cost shows whom the treasurer would pay, where the bank names nobody."""

import pytest

from govern.finance.banking.actions.accounts import add_account
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import User
from tests.support import factories
from tests.support import spending as story
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.pages import refusal
from tests.support.reviews import on_day

pytestmark = pytest.mark.ci


def test_the_treasurer_matches_no_cost_that_she_supplied(app):
    house = story.found()
    with on_day(story.FREE):
        name = factories.db.session.get_one(User, house["treasurer"][0]).name
        treasurer = app.test_client().as_user(*house["treasurer"])
        add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
        secretary = app.test_client().as_user(factories.staff().id)
        story.booked(secretary, "90.00", "line:2026-L1", supplier=name, document="Receipt")
        bring_in(camt(transaction("-90.00", name="", day="2026-11-05")))
        assert treasurer.get("/bank/queue").status_code == 200
        assert "entry-1" not in treasurer.get("/bank/lines/1").text
        cost = {"rows-0-account": "6200", "rows-0-use": "line:2026-L1"}
        assert "you or your organisation" in refusal(
            treasurer.post("/bank/lines/1", data=cost | {"rows-0-supplier": name})
        )
        assert treasurer.post("/bank/lines/1", data=cost).status_code == 303
