"""A member that merged did not resign."""

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.mergers import merge_member
from govern.services.cluster.queries import today_here
from tests.support import factories

pytestmark = pytest.mark.ci


def test_the_register_calls_it_merged(app):
    factories.cluster()
    category = factories.category()
    absorbed, successor = factories.member(category), factories.member(category)
    merge_member(SYSTEM, absorbed, successor, on=today_here(), reason="Bought", document="Contract")
    db.session.commit()
    addresses = ["/members/?show=former", f"/members/{absorbed.id}", f"/members/{absorbed.id}/history"]
    staff = app.test_client().as_user(factories.staff(), "staff")
    for address in addresses:
        page = lxml.html.fromstring(staff.get(address).text)
        shown = [tag.text_content().strip() for tag in page.find_class("tag")]
        assert "Merged" in shown
        assert "Resigned" not in shown
