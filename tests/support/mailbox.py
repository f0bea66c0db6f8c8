"""Read mails as they leave: the worker sends what is due, and its bytes are read as a mail program reads them.

    @pytest.mark.reads_back("mail:invoice-sending")
    def test_the_invoice_asks_for_what_is_open(lite_app):
        ...
        mail = Mailbox().one("invoice-sending", to="bills@example.org")
        assert mail.facts["Amount"] == "EUR 23,250.61"
        mail.says("2027-0001", "Sun 28 Feb 2027")

Every kind of space is read as one plain space. ``mail_kinds.py`` says what a kind is.
"""

import re
from contextlib import contextmanager
from dataclasses import replace
from email import message_from_bytes, policy
from unittest.mock import patch

import lxml.html
from sqlalchemy import select

from govern import config, database
from govern.extensions import db
from govern.services.notifications.actions import sending
from govern.services.notifications.actions.composing import message_id, read_letterhead
from govern.services.notifications.models import Mail
from tests.support.mail_kinds import kind_of

compared = set()
"""The kinds of which the running test has compared something; it may claim no others."""


def plain(text):
    return " ".join(str(text).split())


def without_tokens(text):
    """The text without the random parts of its links, which now and then spell a short word."""
    return re.sub(r"(?<=[/=])[\w.-]{32,}", "", text)


class Received:
    """One message. ``text`` and ``html``: its two parts. ``files``: the content of each enclosure, by its name."""

    def __init__(self, key, content):
        self.key = key
        self.kind = kind_of(key)
        self.message = message_from_bytes(content, policy=policy.default)
        self.to = str(self.message["To"])
        self.subject = plain(self.message["Subject"])
        self.text = self.message.get_body(["plain"]).get_content().replace("\r\n", "\n")
        self.html = self.message.get_body(["html"]).get_content().replace("\r\n", "\n")
        self.files = {part.get_filename(): part.get_payload(decode=True) for part in self.message.iter_attachments()}
        self.page = lxml.html.fromstring(re.sub(r"<br>|</(?:p|li|h2)>", r" \g<0>", self.html)).body
        self.shown = plain(self.page.text_content())

    def __repr__(self):
        return f"<{self.kind} to {self.to}: {self.subject}>"

    def says(self, *phrases):
        """Assert that each stands in the plain text and in the HTML, and not as a piece of a longer number or word."""
        assert phrases
        unquoted = plain(re.sub(r"(?m)^>", "", self.text))
        for phrase in map(plain, phrases):
            assert phrase, "an empty phrase stands everywhere"
            whole = re.compile(rf"(?<!\w)(?<!\d[.,]){re.escape(phrase)}(?!\w|[.,]\d)")
            assert whole.search(unquoted), f"{phrase!r} is not in the text:\n{self.text}"
            assert whole.search(self.shown), f"{phrase!r} is not in the HTML:\n{self.shown}"
        compared.add(self.kind)

    def never_says(self, *phrases):
        for phrase in map(plain, phrases):
            assert phrase not in f"{self.subject} {plain(self.text)} {self.shown}", f"{phrase!r} in:\n{self.text}"

    @property
    def facts(self):
        """The boxes of facts, value by label; the plain text must have the same lines."""
        return dict(self.all_facts)

    @property
    def all_facts(self):
        """The same as pairs, for a mail in which a label stands more than once."""
        found = [(plain(row[0].text_content()), plain(row[1].text_content())) for row in self.page.find_class("fact")]
        self._has_lines(f"{label}: {value}" for label, value in found)
        return found

    @property
    def items(self):
        """The first line of each item of its lists, as "3. Budget" or "- Budget"; the plain text must have the same."""
        found = []
        for item in self.page.iter("li"):
            mark = f"{item.get('value')}." if item.getparent().tag == "ol" else "-"
            notes = "".join(note.text_content() for note in item.findall("span"))
            words = plain(item.text_content()).removesuffix(plain(notes))
            found.append(plain(f"{mark} {words}"))
        self._has_lines(found)
        return found

    @property
    def outcomes(self):
        """What stands in bold beside a bar."""
        found = [plain(row[0].text_content()) for row in self.page.find_class("outcome")]
        self._has_lines(found)
        return found

    @property
    def button(self):
        """The address behind the button, which the plain text has too; None without one."""
        for button in self.page.find_class("button"):
            assert button.get("href") in self.text.splitlines()
            return button.get("href")
        return None

    def _has_lines(self, lines):
        written = [plain(line) for line in self.text.splitlines()]
        for line in lines:
            assert line in written, f"{line!r} is in the HTML, but no line of the text:\n{self.text}"
            compared.add(self.kind)


class Mailbox:
    """All that has left since it was made. Asking it commits, and sends what is due."""

    def __init__(self):
        self.unread = []

    def take(self, kind=None, *, to=None):
        """The mails of this kind and to this address that were not taken yet, oldest first."""
        self.unread += send_all()
        found = [mail for mail in self.unread if kind in {None, mail.kind} and to in {None, mail.to}]
        self.unread = [mail for mail in self.unread if mail not in found]
        return found

    def one(self, kind, *, to=None):
        found = self.take(kind, to=to)
        assert len(found) == 1, f"{len(found)} mails of the kind {kind}: {found}; the others: {self.unread}"
        return found[0]


def send_all():
    """Commit, let the worker send all that is due, and return it as it arrives."""
    database.set_mode(database.WRITE)
    # Some mails are queued only as the transaction commits.
    db.session.commit()
    keys = db.session.scalars(select(Mail.key).where(Mail.sent_at.is_(None))).all()
    db.session.commit()
    head = read_letterhead()
    by_number = {message_id(key, head): key for key in keys}
    arrived = []

    def deliver(message):
        number = str(message["Message-ID"]).strip("<>").partition("@")[0]
        arrived.append(Received(by_number[number], bytes(message)))

    @contextmanager
    def server(*_arguments):
        yield deliver, lambda: True

    with patch.object(sending, "_deliverer", server):
        sending.send_due(replace(config.current(), mail_url="smtp://localhost", mail_from="govern@example.org"))
    return arrived
