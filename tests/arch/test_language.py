"""Every word of a page that is not somebody's own goes through the catalogue."""

import re
from html.parser import HTMLParser

import pytest
from babel import Locale
from sqlalchemy import String, select

from govern.extensions import db
from govern.kernel import catalogues
from govern.kernel.countries import country_names
from govern.services.documents.rules.wording import Issued
from govern.services.documents.signals import kinds
from govern.web import navigation
from tests.support.access import TABLE, arguments_of

pytestmark = pytest.mark.ci

OPEN, CLOSE = "⟦", "⟧"
QUIET = {"script", "style", "code", "pre", "textarea"}


class Marked(catalogues.Translations):
    """A language whose every text is the English one in brackets."""

    def ugettext(self, text):
        return f"{OPEN}{text}{CLOSE}"

    gettext = ugettext

    def ungettext(self, one, many, num):
        return f"{OPEN}{one if num == 1 else many}{CLOSE}"

    ngettext = ungettext

    def upgettext(self, _context, text):
        return self.ugettext(text)


class Words(HTMLParser):
    """The text that a reader sees or hears, piece by piece."""

    def __init__(self):
        super().__init__()
        self.inside, self.found = [], []

    def handle_starttag(self, tag, attrs):
        if tag in QUIET:
            self.inside.append(tag)
        self.found += [text or "" for name, text in attrs if name in {"alt", "aria-label", "title", "placeholder"}]

    def handle_endtag(self, tag):
        if self.inside and self.inside[-1] == tag:
            self.inside.pop()

    def handle_data(self, data):
        if not self.inside:
            self.found.append(data)


ROLES = ("secretariat", "delegate", "chair", "treasurer", "auditor", "liaison", "observer", "seat", "dues_contact")
ENGLISH = Locale("en")
GIVEN = {
    *country_names().values(),
    *catalogues.languages().values(),
    *ENGLISH.months["format"]["wide"].values(),
    *ENGLISH.currencies.values(),
}
"""What Babel translates."""
NO_WORDS = re.compile(r"\b\d+\s[A-Z][a-z]{2}\b|\{\w+\}|\b[a-f0-9]{2,}\b|\b(?:minute|hour|day)s? ago\b")
"""Placeholders, fingerprints, distances and days, which Babel writes."""
CODES = {"Factur-X", "FRST", "RCUR", "UTF", "XLSX", "Zone"}
"""Of a file for the bank, of an encoding, of a kind of file, and of a field in the log."""
WORDS = re.compile(r"[^\W\d_]{3,}(?:[ '-][^\W\d_]+)*")


def marked_only(text):
    """What stands outside all brackets; brackets may hold others."""
    deep, out = 0, []
    for sign in text:
        deep += (sign == OPEN) - (sign == CLOSE)
        out.append(sign if deep == 0 and sign != CLOSE else "\n")
    return "".join(out)


@pytest.fixture(scope="module")
def everything(house, objects, personas):
    """All that people have written, as one text."""
    found = sorted(GIVEN)
    for table in db.metadata.tables.values():
        columns = [column for column in table.columns if isinstance(column.type, String)]
        if columns:
            found += [str(value) for row in db.session.execute(select(*columns)) for value in row if value]
    return " ".join(" ".join(found).split()).casefold()


def issued_now(kind, subject_ids):
    """The documents as they would be issued in the marked language; the demo's are fixed in English."""
    wordings = kinds.get(kind).draft(subject_ids)
    return [Issued(None, wordings[subject_id], None) for subject_id in subject_ids]


@pytest.mark.sweep
def test_every_word_can_be_translated(house, objects, personas, everything, monkeypatch):
    marked = Marked()
    # Menus are kept by language, and the marked one passes for English.
    monkeypatch.setattr(navigation, "_cached_menu", navigation._cached_menu.__wrapped__)
    monkeypatch.setattr("govern.extensions.cluster_words", lambda _language: marked)
    monkeypatch.setattr("govern.services.documents.queries.issued.list_issued", issued_now)
    monkeypatch.setattr("tests.support.client.PAGE_STATEMENTS", 40)  # drafting a document costs more than fetching it
    adapter = house.url_map.bind("localhost")
    forgotten = {}
    for rule in house.url_map.iter_rules():
        roles = TABLE[rule.endpoint][1] if rule.endpoint in TABLE else None
        who = next((role for role in ROLES if roles and role in roles), None)
        if "GET" not in rule.methods or not who:
            continue
        answer = personas[who].get(adapter.build(rule.endpoint, arguments_of(rule.endpoint, rule, objects)))
        if answer.status_code != 200 or answer.mimetype != "text/html":
            continue
        page = Words()
        page.feed(answer.text)
        for piece in page.found:
            for run in WORDS.findall(NO_WORDS.sub(" ", marked_only(piece))):
                if " ".join(run.split()).casefold() not in everything and run not in CODES:
                    forgotten.setdefault(run, rule.endpoint)
    assert not forgotten, "\n".join(f"{endpoint}: {run}" for run, endpoint in sorted(forgotten.items(), key=str))
