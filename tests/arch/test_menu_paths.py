"""Somebody can follow each menu path of the manual, such as *Settings > Email*, from their Home."""

from functools import cache
from urllib.parse import urljoin

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.meetings.models import Meeting
from tests.support import factories
from tests.support.manual_labels import DOCS, LABEL, words

pytestmark = pytest.mark.slow

OF_OTHER_PROGRAMS = ("App registrations", "Google Auth Platform", "Office 365")
STARTS = {
    "Edit > Exempt from tax on dues": "/members/1",
    "History > Leave the cluster": "/members/1",
    "More > Delete": "/members/1",
    "More > Member concerned": "/votes/new",
    "More > Projector": "/meetings/{running}/minutes/edit",
}
"""The paths whose sentence names another page to begin on."""
NAMED = "//*[self::a or self::button or self::summary or self::label or self::legend or self::h2]"


def list_paths():
    labels = {" ".join(label.split()) for page in DOCS.rglob("*.md") for label in LABEL.findall(page.read_text())}
    return sorted(label for label in labels if " > " in label and not label.startswith(OF_OTHER_PROGRAMS))


@cache
def read_steps(client, address, within):
    """Return the words of each link, button, field and heading of a page, with the address that one is then at."""
    response = client.get(address, follow_redirects=True)
    if response.status_code != 200 or response.mimetype != "text/html":
        return []
    page = lxml.html.fromstring(response.text)
    for hidden in page.find_class("vh"):
        hidden.drop_tree()
    steps = []
    for element in page.xpath(f"//{within}{NAMED}"):
        # A count or a hint may follow the name.
        name = next(filter(None, map(words, element.itertext())), "")
        steps.append((name, urljoin(address, element.get("href"))))
    return steps


def can_follow(client, address, names, within="body"):
    if not names:
        return True
    targets = {target for name, target in read_steps(client, address, within) if name == words(names[0])}
    # The menu is on every page, so only the first step may use it.
    return any(can_follow(client, target, names[1:], "main") for target in sorted(targets))


def test_every_menu_path_of_the_manual_can_be_followed(house, personas):
    administrator = house.test_client().as_user(factories.staff("Ada Min", Role.ADMIN), "staff")
    readers = [administrator, personas["delegate"], personas["liaison"]]
    begun = select(Meeting.id).where(Meeting.starts_at < clock.now())
    running = db.session.scalar(begun.order_by(Meeting.starts_at.desc()))
    paths = list_paths()
    assert set(STARTS) < set(paths)
    lost = []
    for path in paths:
        start = STARTS.get(path, "/").format(running=running)
        if not any(can_follow(reader, start, path.split(" > ")) for reader in readers):
            lost.append(path)
    assert not lost, "\n".join(lost)


def test_words_that_exist_on_other_pages_are_no_path(personas):
    assert can_follow(personas["secretariat"], "/", ["Finance", "Accounts", "Periods"])
    assert not can_follow(personas["secretariat"], "/", ["Accounts", "Periods"])
    assert not can_follow(personas["secretariat"], "/", ["Dues", "Payments", "Periods"])
    assert not can_follow(personas["secretariat"], "/", ["Dues", "Budget"])
