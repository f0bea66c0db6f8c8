"""The small cluster does its four jobs in a made-up language, and no page, email or PDF has English in it."""

import re
from contextlib import ExitStack
from dataclasses import replace
from datetime import timedelta

import pytest
from lxml import html
from sqlalchemy import update

from govern.extensions import db
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.ledger.models import Fund
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_chains
from tests.support import made_up_language
from tests.support.bills import fill, scale
from tests.support.budgets import sent_back
from tests.support.competition import ticked, ticked_for
from tests.support.factories import actor_of
from tests.support.facts_page import written_up
from tests.support.full_export import pdfs_as_html
from tests.support.made_up_language import MadeUp, has_english, list_texts
from tests.support.mailbox import send_all
from tests.support.online import key_in, vote_yes, work
from tests.support.pages import refusal
from tests.support.small_cluster import SENDER

pytestmark = pytest.mark.ci

NOT_WALKED = re.compile(r"/(?:help|static|settings|system|audit|exports|account\b)|\.(?:csv|xlsx|zip|json|xml|md|ics)")
"""The manual is English, and sheets and proofs have headings that programs read."""


class Walk:
    def __init__(self, cluster, stack):
        self.cluster = cluster
        self.stack = stack
        self.english = {}
        self.kinds = set()

    @property
    def office(self):
        return self.cluster.secretary.client()

    def note(self, where, texts):
        for text in filter(has_english, texts):
            self.english.setdefault(" ".join(text.split())[:200], where)

    def press(self, address, client=None, **fields):
        client = client or self.office
        answer = client.post(address, data=fields)
        assert answer.status_code == 303, refusal(answer)
        self.note(address, list_texts(client.get(answer.location, follow_redirects=True).text))
        return answer

    def wait(self, days):
        self.read_mail()
        self.stack.enter_context(clock.frozen_at(clock.now() + timedelta(days=days)))
        work()
        self.read_mail()

    def read_mail(self):
        for mail in send_all():
            self.kinds.add(mail.kind)
            names = [name.replace("-", " ") for name in mail.files]
            self.note(mail.kind, [mail.subject, *names, *mail.text.splitlines(), *list_texts(mail.html)])
            for name, content in mail.files.items():
                if name.endswith(".pdf"):
                    self.read_pdf(mail.kind, content)

    def read_pdf(self, where, content):
        self.kinds.add("pdf")
        page, _end, _embedded_files = content.partition(b"</html>")
        self.note(where, list_texts(page.decode()))

    def look(self, person, *addresses, depth=1):
        """Read these pages, and one page of each kind that they lead to."""
        client = person.client()
        waiting = [(address, depth) for address in addresses]
        seen = set()
        while waiting:
            address, steps = waiting.pop(0)
            answer = client.get(address, follow_redirects=True)
            assert answer.status_code == 200 or steps < depth, address
            if answer.mimetype == "application/pdf":
                self.read_pdf(address, answer.data)
            elif answer.mimetype == "text/html":
                self.note(address, list_texts(answer.text))
                links = html.fromstring(answer.text).xpath("//main//a[starts-with(@href, '/')]/@href")
                for link in links if steps else []:
                    kind = re.sub(r"\d+|[?#].*", "", link)
                    if kind not in seen and not NOT_WALKED.search(link):
                        seen.add(kind)
                        waiting.append((link, steps - 1))
            answer.close()

    def decide(self, vote_id):
        """Discuss and adopt a motion, and let the ministry's time run out."""
        cluster = self.cluster
        vote = f"/votes/{vote_id}"
        self.press(f"{vote}/notice")
        self.look(cluster.delegates[1], vote)
        discussion = html.fromstring(cluster.delegates[1].client().get(f"{vote}/discussion").text)
        self.look(cluster.delegates[1], *discussion.xpath("//a[contains(@href, 'amendments/new')]/@href"), depth=0)
        self.press(f"{vote}/open", **ticked_for(vote), closes_on=today_here() + timedelta(days=14))
        self.read_mail()
        self.look(cluster.delegates[1], "/", vote, depth=0)
        vote_yes(cluster.delegates[:7], vote_id)
        self.wait(days=16)
        self.look(cluster.liaison, "/", "/reviews/")
        self.wait(days=60)
        self.look(cluster.liaison, "/reviews/1")
        self.look(cluster.secretary, vote, depth=2)


@pytest.fixture
def walk(small_cluster, monkeypatch):
    made_up_language.install(monkeypatch)
    db.session.execute(update(Cluster).values(locale=made_up_language.LANGUAGE))
    # A cluster that is founded in a language gets this name in it.
    db.session.execute(update(Fund).values(name=MadeUp().gettext("Dues")))
    db.session.commit()
    # What a page costs is the subject of other tests.
    monkeypatch.setattr("tests.support.client.PAGE_STATEMENTS", 100)
    with ExitStack() as stack, pdfs_as_html():
        yield Walk(small_cluster, stack)


def vote_on_money(walk):
    subject = {
        "kind": "other",
        "code": "F2",
        "title": "Feria",
        "own": "300",
        f"share_{walk.cluster.ministry_id}": "100",
    }
    [form] = html.fromstring(walk.office.get("/votes/new").text).xpath("//main//form[.//*[@name='title']]")
    fields = dict(form.form_values()) | {f"subjects-0-{name}": value for name, value in subject.items()}
    walk.decide(
        key_in(
            walk.press("/votes/new", **fields | {"title": "Feria", "text": "Iremos juntos.", "profile": "ordinary-ga"})
        )
    )


def vote_on_standard(walk):
    text = "# Norma de altas\n\n1. El asociado debe avisar.\n\n2. El asociado puede llamar."
    draft = walk.press("/standards/new", text=text, reviewers=walk.cluster.ministry_id).location
    _action, answers = fill(walk.office.get(draft), "source-form")
    walk.decide(key_in(walk.press(f"{draft}/vote", **answers.to_dict())))
    walk.look(walk.cluster.delegates[1], "/", "/standards/")


def vote_on_budget(walk):
    page = walk.office.get("/budgets/2027/draft")
    walk.note("draft", list_texts(page.text))
    answer = sent_back(
        walk.office,
        page,
        propose="y",
        profile="ordinary-ga",
        code="L1",
        title="Feria",
        own="300",
        source="Secretaría de Salud",
        income="400",
        **{"share-1": "100"},
    )
    assert answer.status_code == 303, refusal(answer)
    walk.decide(key_in(answer))
    walk.look(walk.cluster.secretary, "/budgets/2027")


def bill_dues(walk):
    secretary = actor_of(walk.cluster.secretary, Capacity.STAFF, Role.SECRETARIAT)
    flat = scale(rules=[{"name": "Socios", "components": [{"formula": "1000"}]}])
    set_billing(SYSTEM, replace(SENDER, iban="PT50000201231234567890154"), from_day=today_here())
    adopt_document(secretary, flat, from_year=2027, adopted_by="Asamblea")
    db.session.commit()
    walk.press("/dues/years/2027/bill", issued_on=today_here())
    run_chains()
    walk.press("/dues/payments/new", member="M02", amount="400", received_on=today_here())
    walk.wait(days=150)
    walk.look(walk.cluster.secretary, "/", "/dues/", depth=2)
    walk.look(walk.cluster.delegates[1], "/", depth=2)


def write_minutes(walk):
    day = today_here() + timedelta(days=20)
    plan = {"body": walk.cluster.board_id, "title": "Junta", "day": day, "starts": "10:00", "ends": "12:00"}
    meeting = walk.press("/meetings/new", mode="in_person", place="Sala", agenda="1. Seguro\n2. Feria", **plan)
    call = f"{meeting.location}/call"
    walk.press(call, **ticked(walk.office.get(call)))
    walk.wait(days=21)
    minutes = "1. Seguro\n\nAcuerdo, por unanimidad: renovar el seguro.\n\n2. Feria\n\nTarea: Tomás Gil reserva."
    facts = written_up(walk.office, key_in(meeting), minutes, "acta.txt")
    facts.mark(MadeUp().gettext("Decision"), "renovar", item="1")
    facts.mark(MadeUp().gettext("Task"), "reserva", item="2")
    walk.note(facts.address, list_texts(facts.page().text))
    facts.send()
    walk.wait(days=1)
    walk.look(walk.cluster.secretary, meeting.location, "/tasks/", "/decisions", depth=2)


@pytest.mark.slow
@pytest.mark.parametrize("job", [vote_on_money, vote_on_standard, vote_on_budget, bill_dues, write_minutes])
def test_nothing_is_left_in_english(walk, job):
    job(walk)
    assert not walk.english, "\n".join(f"{where}: {text}" for text, where in walk.english.items())
    assert walk.kinds > {"pdf"}, "emails and PDFs were read"
