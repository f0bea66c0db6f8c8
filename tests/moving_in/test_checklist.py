"""Home offers the checklist to an association that already exists, and setting up ends once."""

import pytest

from govern.people.members.models import Category, Member
from tests.support import factories
from tests.support.moving_in import bring_in, mails_after_work, stored, upload
from tests.support.pages import has, leads_to, text_in

pytestmark = pytest.mark.ci


def cards(client):
    home = client.get("/")
    return [card for card in ("past", "checklist") if has(home, card)]


def test_the_checklist_stays_on_home_until_the_association_has_moved_in(secretary):
    assert cards(secretary) == ["past"]
    secretary.post("/set-up/past/moving_in")
    bring_in(secretary, "decisions", "date,body,title\n2019-05-14,Board,Logo\n")
    assert cards(secretary) == ["checklist"]
    assert "second person to confirm: 1" in text_in(secretary.get("/"), "checklist")
    secretary.post("/set-up/past/moved_in")
    assert cards(secretary) == []
    assert leads_to(secretary.get("/move-in/"), "/votes/on-paper/1")
    assert secretary.get("/help/manual/how-to/move-in.md").status_code == 200


def test_home_follows_a_step_that_was_begun_there(secretary):
    secretary.post("/set-up/past/moving_in", follow_redirects=True)
    preview = upload(secretary, "tasks", "title,owner,due\nRenew the lease,Secretariat,2026-12-14\n")
    assert secretary.post(preview).location == "/"


def test_a_member_without_a_delegate_does_not_bring_setting_up_back(secretary):
    factories.member(stored(Category)[0])
    assert "no voting representative" in text_in(secretary.get("/"), "setup")
    factories.delegate(stored(Member)[-1])
    mails_after_work()
    factories.member(stored(Category)[0])
    assert "no voting representative" not in text_in(secretary.get("/"), "setup")
