"""The projector, left open while the connection fails or the session ends."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect

from govern.kernel import clock
from tests.journeys import assembly
from tests.journeys.secretary import CHAIR

WARNING = "This screen is no longer updating."


@pytest.fixture
def chair(house, visitor):
    """The chair at the projector, which polls every three seconds."""
    meeting = assembly.call_open_election(house, clock.now() + timedelta(days=22), statutes="Members keep their word.")
    irene = visitor().sign_in(CHAIR)
    irene.goto(f"/meetings/{meeting}/projector")
    return irene


def test_the_projector_warns_until_the_connection_is_back(chair):
    warning = chair.page.get_by_text(WARNING)
    expect(warning).to_be_hidden()

    chair.context.set_offline(True)
    warning.wait_for()
    expect(warning).to_be_in_viewport(ratio=1)

    chair.context.set_offline(False)
    warning.wait_for(state="hidden")


@pytest.mark.ci
def test_the_projector_warns_when_the_session_has_ended(house, chair):
    with chair.page.expect_response(lambda response: response.status == 401):
        house.ahead += timedelta(days=16)
    expect(chair.page.get_by_text(WARNING)).to_be_in_viewport(ratio=1)

    # The refused poll fails a journey that goes on as if it were signed in, but not one that signs in again.
    with pytest.raises(AssertionError, match="htmx got 401"):
        chair.check()
    chair.sign_in(CHAIR)
