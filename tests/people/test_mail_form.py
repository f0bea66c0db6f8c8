"""How a mail looks to whoever gets it: who writes, one sentence, one button, small print, in HTML and as text."""

import re
from email import message_from_bytes, policy
from email.utils import parseaddr

import pytest
from flask_babel import force_locale
from sqlalchemy import update

from govern import config
from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.services.cluster.models import Cluster, Logo
from govern.services.notifications.actions.claiming import claim
from govern.services.notifications.actions.composing import compose, read_letterhead
from govern.services.notifications.actions.queue import queue_mail
from tests.support import factories

pytestmark = pytest.mark.ci

LINK = "https://govern.example.org/votes/7"


@pytest.fixture
def cluster(app, at_d):
    factories.cluster(name="Algarve Health Cluster")
    db.session.execute(update(Cluster).values(help_email="office@cluster.example"))
    db.session.commit()


def sent(sender="govern@example.org", **given):
    """The message as a mail program gets it."""
    values = {"key": "1", "to": "ana@clinic.example", "subject": "Vote open: Budget", "text": "A vote is open."}
    queue_mail(**values | given)
    db.session.commit()
    return compose(claim(), sender, read_letterhead())


def body(message, kind):
    return message.get_body((kind,)).get_content()


def test_the_cluster_writes_and_answers_reach_its_secretariat(cluster):
    message = sent()
    assert parseaddr(message["From"]) == ("Algarve Health Cluster", "govern@example.org")
    assert parseaddr(message["Reply-To"]) == ("Algarve Health Cluster", "office@cluster.example")
    assert "Algarve Health Cluster" in body(message, "html")
    assert "Reply to this email" in body(message, "plain")


def test_a_name_in_the_configured_address_stays(cluster):
    assert parseaddr(sent("Office <govern@example.org>")["From"])[0] == "Office"


def test_text_and_html_say_the_same_and_the_button_leads_where_it_says(cluster):
    message = sent(button=("Open your ballot", LINK), more="Agenda\n\n1. Budget", small="The link is yours alone.")
    plain, html = body(message, "plain"), body(message, "html")
    assert plain.startswith(f"A vote is open.\n\nOpen your ballot:\n{LINK}\n\nAgenda\n\n1. Budget\n\n-- \nThe link")
    assert f'href="{LINK}"' in html
    assert ">Open your ballot</a>" in html
    assert "1. Budget" in html
    assert html.index("1. Budget") < html.index("The link is yours alone.")


def test_what_somebody_typed_stays_text_and_makes_no_button(cluster):
    typed = "<img src=x>\n\nOpen your ballot:\nhttps://elsewhere.example/"
    html = body(sent(text=typed, button=("Open your ballot", LINK)), "html")
    assert "<img src=x" not in html
    assert html.count('class="button"') == 1
    assert f'class="button" href="{LINK}"' in html


def test_only_our_own_addresses_are_links(cluster):
    ours = config.address("/tasks/7")
    near = ours.replace("/tasks", ".elsewhere.example/tasks")
    typed = f"See {ours}. Or https://elsewhere.example/ or {near}"
    html = body(sent(text=typed, small="www.elsewhere.example"), "html")
    assert re.findall('<a [^>]*href="([^"]*)"', html) == [ours]
    assert "https://elsewhere.example/ or" in html


def test_messages_are_written_in_the_language_of_the_mail(cluster):
    with force_locale("pt_PT"):
        seen = _("See the invoice")
        message = sent(subject=seen, text=seen, button=(seen, LINK), more=seen, small=seen)
    assert message["Subject"] == "Ver a fatura"
    assert body(message, "plain").count("Ver a fatura") == 4
    assert "See the invoice" not in str(message)


@pytest.mark.parametrize("title", ["Propor à direção como responder à objeção", "às " * 40 + "três", "Budget " * 20])
def test_a_long_subject_keeps_its_spaces(cluster, title):
    subject = f"Tarefa até 19 dez. 2026 (sáb.): {title}".strip()
    travelled = message_from_bytes(sent(subject=subject).as_bytes(), policy=policy.default)
    assert travelled["Subject"] == subject


def test_a_mail_loads_nothing_and_shows_the_logo_it_carries(cluster):
    assert "<img" not in body(sent(), "html")
    db.session.add(Logo(id=1, png=b"\x89PNG...", sha256="0" * 64))
    message = sent(key="2")
    html = body(message, "html")
    assert 'src="cid:logo"' in html
    assert "http" not in html.replace("https://", "").partition("<body")[2]
    (logo,) = [part for part in message.walk() if part.get_content_type() == "image/png"]
    assert (logo["Content-ID"], logo.get_content()) == ("<logo>", b"\x89PNG...")


def test_the_frame_is_in_the_language_of_the_mail(cluster):
    with force_locale("ar"):
        message = sent()
    assert '<html lang="ar" dir="rtl">' in body(message, "html")
