"""Record decisions on paper through the pages, as two people do."""

import re
from io import BytesIO

from govern.finance.dues.actions.tariffs import fix_draft
from govern.finance.dues.queries.tariff_wording import text_of_draft
from govern.voting.bylaws.actions import paper_votes
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.queries.paper_votes import get_paper_vote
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


def enter_tariff_unnumbered(actor, draft, *, source):
    """Let a tariff wait for the second person as earlier releases stored it, without a date or a number."""
    fix_draft(actor, draft)
    vote = PaperVote(tariff_draft_id=draft.id, title=f"Adoption of {draft.name}", text=text_of_draft(draft))
    return paper_votes.enter(actor, vote, source)


def minutes_seen(page):
    """The mark of the minutes that the record at this address has now, as its button "Confirm" sends it."""
    return {"seen": paper_votes.minutes_mark(get_paper_vote(int(re.search(r"\d+", page)[0])))}


def press(client, page, button):
    """Press a button on the page of a record. Returns why that was refused, or ""."""
    fields = minutes_seen(page) if button == "confirm" else {}
    answer = client.post(f"{page}/{button}", data=fields, follow_redirects=True)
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
