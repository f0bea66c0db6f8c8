"""The small cluster behind a real server, with a calendar to turn and the emails of each day."""

from contextlib import closing, contextmanager
from datetime import date, time
from urllib.parse import urlsplit

from lxml import html
from werkzeug.datastructures import MultiDict

from govern.extensions import db
from govern.kernel import clock
from tests.journeys.conftest import Visitor
from tests.support.mailbox import Mailbox
from tests.support.online import work
from tests.support.pages import refusal, text_in
from tests.support.small_cluster import ZONE, found_small_cluster


def send_form(client, page, *, action=None, **typed):
    """Send the page's form with this ``action``, or else the one that has the first of the typed fields."""
    main = html.fromstring(page.text).get_element_by_id("main")
    if action:
        forms = main.xpath(".//form[@action=$action]", action=action)
    else:
        forms = main.xpath(".//form[@method='post'][.//*[@name=$name]]", name=next(iter(typed)))
    assert forms, text_in(page, "main")
    filled_in = MultiDict(forms[0].form_values()).to_dict(flat=False)
    return client.post(forms[0].action, data=filled_in | typed)


class Years:
    def __init__(self, app, browser, address, monkeypatch):
        self.app = app
        self.browser = browser
        self.address = address
        self.mailbox = Mailbox()
        self.now = clock.now()
        # A frozen clock would not reach the server's threads.
        monkeypatch.setattr(clock, "now", lambda: self.now)
        self.cluster = found_small_cluster()

    @property
    def office(self):
        return self.cluster.secretary.client()

    def go_to(self, day):
        """Put today's emails away, and go to the evening of a later day, when UTC has reached the next."""
        self.mails()
        self.now = clock.at_local(date.fromisoformat(day), time(19), ZONE)
        work()

    def mails(self, kind=None, *, to=None):
        work()
        return self.mailbox.take(kind, to=to)

    def send(self, address, *, by=None, action=None, **typed):
        """Open a page, by default as the secretary, and send a form that must be accepted."""
        client = by.client() if by else self.office
        answer = send_form(client, client.get(address, follow_redirects=True), action=action, **typed)
        assert answer.status_code == 303, refusal(answer)
        return answer

    def confirm(self, address, *, by=None):
        return self.send(address, by=by, action=address)

    @contextmanager
    def at_her_desk(self, path):
        """The secretary opens a page in Chromium."""
        cookie = self.office.get_cookie(self.app.config["SESSION_COOKIE_NAME"])
        with self._window(1280) as secretary:
            secretary.context.add_cookies([{"name": cookie.key, "value": cookie.value, "url": self.address}])
            secretary.goto(path)
            yield secretary

    def vote_on_a_phone(self, mail, choice):
        with self._window(390) as delegate:
            page = delegate.goto(urlsplit(mail.button).path)
            page.locator("main form button").first.click()
            page.locator(f"[name=choice][value={choice}]").check()
            with page.expect_response(lambda answer: answer.request.method == "POST"):
                delegate.press("Enviar voto")

    def _window(self, width):
        # The server cannot write while the test holds a transaction.
        db.session.commit()
        db.session.remove()
        return closing(Visitor(self.browser, self.address, width=width))
