"""A member that was renamed is still found by its old name, which stays on its old invoices."""

import io

import pytest

from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import change_member
from govern.people.members.queries.register import get_member
from tests.support import dues
from tests.support.pages import leads_to, text_in

pytestmark = pytest.mark.ci


def test_a_member_is_found_by_each_name_it_has_had(small_cluster):
    member_id = small_cluster.delegates[0].member_id
    change_member(SYSTEM, get_member(member_id), name="Hospital Roble")
    secretary = small_cluster.secretary.client()
    file = io.BytesIO(b"Code,Name,Category\nM01,Hospital Nogal,SOC")
    run = secretary.post("/move-in/tables/members", data={"file": (file, "list.csv")}).location
    secretary.post(run)
    assert get_member(member_id).name == "Hospital Nogal"
    for search in ("/search", "/members/"):
        for word in ("alamo", "ROBLE", "Nogal"):
            assert leads_to(secretary.get(f"{search}?q={word}"), f"/members/{member_id}")
        assert not leads_to(secretary.get(f"{search}?q=Buenavista"), f"/members/{member_id}")


def test_an_invoice_shows_the_name_to_which_it_was_issued(app, at_d):
    ids = dues.billed(2)
    issued_to = get_member(2).name
    change_member(SYSTEM, get_member(2), name="Hill Spa")
    page = dues.browse(app, ids["staff"]).get(f"/dues/invoices/{ids['invoice']}")
    assert issued_to in text_in(page, "facts")
