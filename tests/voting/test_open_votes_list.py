"""The order of the list of open votes."""

import lxml.html
import pytest

from tests.support import votes

pytestmark = pytest.mark.ci


def test_open_votes_are_listed_as_they_close_across_pages(lite_app, monkeypatch):
    monkeypatch.setattr("govern.web.paging.PAGE_SIZE", 2)
    house = votes.found()
    rule = votes.adopt(house, votes.simple())
    for title, days in (("Second", 15), ("Third", 20), ("First", 10)):
        votes.open_now(house, votes.prepare(house, rule, title=title), days=days)
    staff = lite_app.test_client().as_user(house.staff.user_id)

    def read(address):
        page = lxml.html.fromstring(staff.get(address).text)
        return page.xpath("//*[@id='list']//tbody/tr/th/a/bdi/text()"), page.xpath("//a[@rel]/@href")

    titles, [next_page] = read("/votes/")
    assert titles == ["First", "Second"]
    titles, [previous_page] = read(next_page)
    assert titles == ["Third"]
    assert read(previous_page)[0] == ["First", "Second"]
