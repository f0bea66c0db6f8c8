"""The page beside the secretary's document, used as a browser without scripts uses it."""

from io import BytesIO

from lxml import html
from werkzeug.datastructures import MultiDict

from tests.support.pages import refusal, text_in


def upload(client, meeting, content, name="board.txt"):
    content = content.encode() if isinstance(content, str) else content
    return client.post(f"/meetings/{meeting}/minutes/upload", data={"file": (BytesIO(content), name)})


def send_form(client, address, form_id, **changes):
    """Open a page, and send one of its forms as it is filled in there."""
    form = html.fromstring(client.get(address).text).get_element_by_id(form_id)
    return client.post(form.action, data=MultiDict(form.form_values()).to_dict(flat=False) | changes)


class Facts:
    def __init__(self, client, meeting):
        self.client = client
        self.meeting = meeting
        self.address = f"/meetings/{meeting}/minutes/preview"

    def page(self):
        return self.client.get(self.address)

    def press(self, button="", **changes):
        return send_form(self.client, self.address, "preview", press=button, **changes)

    def mark(self, kind, words, **fields):
        """Press "Decision" or "Task" beside these words, fill in fields, and return the mark's key."""
        beside = f'//button[starts-with(@aria-label, "{kind}:")][contains(@aria-label, "{words}")]/@value'
        key = self.press(html.fromstring(self.page().text).xpath(beside)[0]).location.partition("#")[2]
        if fields:
            self.press(**{f"{key}-{name}": value for name, value in fields.items()})
        return key

    def why_refused(self, **changes):
        return text_in(self.press("send", **{"may_read": "y"} | changes), "error-summary")

    def send(self, **changes):
        answer = self.press("send", may_read="y", **changes)
        assert answer.status_code == 303, text_in(answer, "error-summary")

    def keep_from(self, item, **changes):
        answer = send_form(self.client, f"/meetings/items/{item}/conflicts", "readers-form", **changes)
        assert answer.status_code == 303, refusal(answer)


def written_up(client, meeting, content, name="board.txt"):
    """Upload a document, and mark everybody as present."""
    assert upload(client, meeting, content, name).status_code == 303
    facts = Facts(client, meeting)
    facts.press("present")
    return facts
