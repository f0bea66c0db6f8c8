"""Record decisions on paper through the pages, as two people do."""

from io import BytesIO

from tests.support.competition import ticked
from tests.support.pages import flashed


def enter(client, *, kind="", draft=0, minutes=None, **fields):
    """Send the form of the first person. Returns the answer, which leads to the page of the second."""
    data = {"body": 1, "decided_on": "2019-05-14", "number": "7/2019", "title": "The seat moves to Porto"} | fields
    if minutes:
        data["document"] = (BytesIO(minutes), "minutes.txt")
    address = f"/votes/on-paper/new?kind={kind}&draft={draft}" if kind else "/votes/on-paper/new"
    tick = {"competition": "y"}
    if kind and (page := client.get(address)).status_code == 200:
        tick = ticked(page)
    return client.post(address, data=tick | data)


def press(client, page, button):
    """Press a button on the page of a record. Returns why that was refused, or ""."""
    answer = client.post(f"{page}/{button}", follow_redirects=True)
    assert answer.status_code == 200
    return flashed(answer, "warn") or ""


def record(first, second, **given):
    """Enter and confirm a decision. Returns the address of its record."""
    answer = enter(first, **given)
    assert answer.status_code == 303, answer.text.partition("<main")[2]
    assert press(second, answer.location, "confirm") == ""
    return answer.location


def undo(first, second, page):
    """Returns why a record could not be undone, or ""."""
    return press(first, page, "undo-request") or press(second, page, "undo")
