"""Home leads to the checklist for an association that already exists, and setting up ends once."""

import pytest

from govern.people.members.models import Category, Member
from tests.support import factories
from tests.support.moving_in import bring_in, mails_after_work, stored
from tests.support.pages import has, leads_to, text_in

pytestmark = pytest.mark.ci


def test_importing_is_one_step_on_home_until_the_association_has_moved_in(secretary):
    assert has(secretary.get("/"), "past")
    secretary.post("/set-up/past/moving_in")
    bring_in(secretary, "decisions", "date,body,title\n2019-05-14,Board,Logo\n")
    assert not has(secretary.get("/"), "past")
    assert leads_to(secretary.get("/"), "/move-in/", "setup")
    assert "second person to confirm: 1" in text_in(secretary.get("/move-in/"), "checklist")
    secretary.post("/set-up/past/moved_in")
    assert not leads_to(secretary.get("/"), "/move-in/")
    assert leads_to(secretary.get("/move-in/"), "/votes/on-paper/1")
    assert secretary.get("/help/manual/how-to/move-in.md").status_code == 200


def test_a_member_without_a_delegate_does_not_bring_setting_up_back(secretary):
    factories.member(stored(Category)[0])
    assert "no voting representative" in text_in(secretary.get("/"), "setup")
    factories.delegate(stored(Member)[-1])
    mails_after_work()
    factories.member(stored(Category)[0])
    assert "no voting representative" not in text_in(secretary.get("/"), "setup")
