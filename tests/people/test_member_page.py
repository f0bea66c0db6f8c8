"""What other members read on a member's page."""

import pytest

from govern.people.accounts.rules.appointments import Awaits
from tests.support import factories
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


def test_a_member_with_an_invited_delegate_is_not_said_to_have_no_vote(app, at_d):
    factories.cluster()
    category = factories.category()
    invited, alone, rival = (factories.member(category) for _each in range(3))
    invited_page, alone_page = f"/members/{invited.id}", f"/members/{alone.id}"
    factories.delegate(invited, awaits=Awaits.PERSON)
    reader = app.test_client().as_user(factories.delegate(rival))
    secretary = app.test_client().as_user(factories.staff())
    assert "cannot vote" in text_in(secretary.get(alone_page), "people")
    assert "cannot vote" not in text_in(reader.get(invited_page), "people")
