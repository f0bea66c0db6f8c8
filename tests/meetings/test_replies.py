"""The page on which an invitation is answered without signing in."""

import pytest

from govern.meetings.actions.reply_tokens import reply_token
from tests.support.assembly import Assembly
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


def test_it_names_the_person_of_the_link_whoever_opens_it(app, at_d):
    hall = Assembly(app)
    hall.call()
    token = reply_token(hall.key, hall.house.people["hana"])
    for client in (app.test_client(), hall.client("owen")):
        page = client.get(f"/meetings/replies/{token}")
        assert text_in(page, "replying-for") == "You are replying for Hana. Clinic M01"
