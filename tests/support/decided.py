"""Write decisions under agenda items and confirm them, through the pages."""

from datetime import date

from lxml import html

from govern.voting.bylaws.actions.versions import ProfileDraft

WORDS = "We rent the room in Heron Street."


def write(client, item_id, *, vote=None, **fields):
    data = {"matter": f"vote-{vote}" if vote else "none", "text": WORDS, "outcome": "unanimous", "replaces": ""}
    return client.post(f"/meetings/items/{item_id}/decided", data=data | fields)


def offered(client, meeting_id):
    """The marks that this person's button would confirm, or "" if they have no button."""
    page = html.fromstring(client.get(f"/meetings/{meeting_id}/decisions").text)
    return " ".join(page.xpath("//input[@name='seen']/@value"))


def confirm(client, meeting_id, seen=None):
    seen = seen or offered(client, meeting_id)
    return client.post(f"/meetings/{meeting_id}/decisions", data={"seen": seen})


def rule_draft(body, code, rule):
    usual = {"counting": "heads", "opening_days": 7, "review_days": 15, "in_force_from": date(2020, 1, 1)}
    return ProfileDraft(code=code, name=code, body=body, rule=rule, source="Article 1", **usual)
