"""The main button of a draft never leads to a refusal."""

import lxml.html
import pytest

from tests.support import factories

pytestmark = pytest.mark.ci


def main_buttons(page):
    return [button.text_content().strip() for button in lxml.html.fromstring(page.text).find_class("primary")]


def test_a_draft_without_a_source_asks_for_it_before_it_offers_the_vote(app, at_d):
    factories.cluster()
    secretary = app.test_client().as_user(factories.staff(), "staff")
    law = {"code": "CPD", "title": "Patients Act", "level": "national"}
    assert secretary.post("/standards/laws/new", data=law).status_code == 303
    draft = secretary.post("/standards/new", data={"text": "# Care\n\n1. Members must publish their prices."}).location
    [main_button] = main_buttons(secretary.get(draft))
    assert main_button.endswith("save")
