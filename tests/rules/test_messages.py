"""Sentences that know no reader: English as stored, the reader's language as shown."""

import json
import pickle
from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest
from flask import render_template_string
from flask_babel import force_locale

from govern.kernel import catalogues
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext

CATALOGUE = r"""
msgid ""
msgstr ""
"Content-Type: text/plain; charset=utf-8\n"
"Plural-Forms: nplurals=2; plural=(n != 1);\n"

msgid "Pay %(amount)s until %(day)s."
msgstr "Pague %(amount)s até %(day)s."

msgid "%(num)s member"
msgid_plural "%(num)s members"
msgstr[0] "%(num)s membro"
msgstr[1] "%(num)s membros"
"""


@pytest.fixture
def portuguese(app, tmp_path, monkeypatch):
    file = tmp_path / "pt_PT" / catalogues.FILE
    file.parent.mkdir(parents=True)
    file.write_text(CATALOGUE)
    read = catalogues.catalogue("pt_PT", tmp_path)
    monkeypatch.setattr("govern.extensions.cluster_words", lambda _language: read)
    with app.test_request_context(), force_locale("pt_PT"):
        yield


def ask():
    return _("Pay %(amount)s until %(day)s.", amount=Money(204000, "EUR"), day=date(2027, 2, 28))


def test_a_message_is_stored_in_english(portuguese):
    english = "Pay EUR\N{NO-BREAK SPACE}2,040.00 until Sun 28 Feb 2027."
    assert ask() == english
    assert json.loads(json.dumps(ask())) == english
    assert pickle.loads(pickle.dumps(ask())) == english  # noqa: S301 - our own bytes


def test_a_refusal_is_shown_in_the_language_of_the_reader(portuguese):
    shown = "Pague 2\N{NO-BREAK SPACE}040,00\N{NO-BREAK SPACE}€ até 28 fev. 2027 (dom.)."
    assert str(RuleBrokenError(ask())) == f"{ask()}" == "%s" % ask() == shown  # noqa: UP031 - as Flask-Babel does
    assert render_template_string("{{ told }}", told=ask()) == shown


@pytest.mark.parametrize(("number", "said"), [(1, "1 membro"), (3, "3 membros")])
def test_plurals_follow_the_language(portuguese, number, said):
    assert str(ngettext("%(num)s member", "%(num)s members", number)) == said


def test_a_sentence_takes_others_as_values(portuguese):
    members = [ngettext("%(num)s member", "%(num)s members", 2), "<b>"]
    assert render_template_string("{{ told }}", told=_("%(who)s", who=members)) == "2 membros e &lt;b&gt;"
    assert _("%(who)s", who=members) == "2 members and <b>"


def test_visitors_who_come_together_share_one_reading_of_a_catalogue(tmp_path):
    file = tmp_path / "es" / catalogues.FILE
    file.parent.mkdir(parents=True)
    # So long that the others arrive while the first one reads.
    file.write_text("".join(f'#: page.html\nmsgid "Day {day}"\nmsgstr "Fecha {day}"\n\n' for day in range(2000)))
    with ThreadPoolExecutor(8) as visitors:
        read = set(visitors.map(catalogues.catalogue, ["es", "es_MX"] * 4, [tmp_path] * 8))
    [spanish] = read
    assert all(spanish.gettext(f"Day {day}") == f"Fecha {day}" for day in range(2000))
