"""A newly founded cluster with a standard and two panels, and its people at their pages."""

import re
from contextlib import contextmanager
from datetime import UTC, date, datetime, time, timedelta
from io import BytesIO

import lxml.html
import pytest
from sqlalchemy import func, select, update

from govern.conduct.actions.telling import follow_case_mails
from govern.conduct.handlers import follow_cases
from govern.conduct.models import Case
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.rules import BodyKind
from govern.people.interests.actions import declare
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.people.members.actions.mergers import merge_member
from govern.people.members.models import Member
from govern.services.notifications.models import Mail
from govern.standards.models import Standard
from tests.support import edits
from tests.support import factories as make
from tests.support.commitments import adopt

ADVERTS = """M-01 MUST No result is guaranteed.

M-02 MUST Pictures are shown only with consent.
Proof: the consents

M-03 MUST (HOT) Hotels name their night nurse.
"""
PANEL, APPEAL = ("judge", "advocate", "hotelier"), ("professor", "notary", "mayor")
PDF = b"%PDF-1.4 "


class Cluster:
    """People are called by what they are; "patient" is whoever holds the private link.

    If it ``delivers``, the mail server takes every email after each step.
    """

    def __init__(self, app, *, delivers=True):
        self.app, self.people, self.roles, self.clients = app, {}, {}, {}
        self.delivers = delivers
        self.refused = []
        make.cluster()
        clinics, hotels = make.category("CLI", "Clinics"), make.category("HOT", "Hotels")
        kinds = {"clinic": clinics, "rival": clinics, "third": clinics, "hotel": hotels}
        self.members = {name: make.member(kind, name=f"{name.title()} House").id for name, kind in kinds.items()}
        for name, key in self.members.items():
            self._add(name, make.delegate(make.Member(id=key), f"Dana {name.title()}son"), f"member:{key}")
        self._add("office", make.staff(), "staff")
        self._add("auditor", make.officer(Role.AUDITOR), "office")
        self._add("liaison", make.liaison(make.department()), "liaison:1")
        self.assembly = make.body().id
        self._seat(BodyKind.BOARD, {"board": None})
        self._seat(BodyKind.PANEL, {"dentist": "rival", "hotelier": "hotel", "judge": None, "advocate": None})
        self._seat(BodyKind.APPEAL, dict.fromkeys(APPEAL))
        standard = make.add(Standard(code="ADS", title="Adverts"))
        self.standard, self.edition = standard.id, adopt(standard, "1", ADVERTS, date(2026, 1, 1)).id
        db.session.commit()

    def _add(self, name, user, role):
        self.people[name], self.roles[name] = user.id, role

    def _seat(self, kind, sitters):
        body = make.body(kind.name, kind.name.title(), kind)
        for position, (name, member) in enumerate(sitters.items(), 1):
            seat = make.seat(body, position, f"Seat {position}", member_id=self.members.get(member))
            self._add(name, make.seat_holder(seat, f"Sam {name.title()}ley"), f"seat:{seat.id}")

    def client(self, name):
        if name not in self.clients:
            client = self.app.test_client()
            self.clients[name] = client.as_user(self.people[name], self.roles[name]) if name in self.people else client
        return self.clients[name]

    def complain(self, by="patient", about="clinic", **given):
        """The new case."""
        day = clock.now().date() - timedelta(days=5)
        sent = {"member_id": self.members[about], "happened_on": day, "text": "They promise a cure."} | given
        answer = self.client(by).post("/complain" if by == "patient" else "/cases/new", data=sent)
        assert answer.status_code == 303, errors(answer)
        return self.newest()

    def complain_by_letter(self, **given):
        day = clock.now().date()
        sent = {"member_id": self.members["clinic"], "happened_on": day, "dated_on": day, "name": "Ana Silva"}
        answer = self.client("office").post("/cases/by-letter", data=sent | {"text": "They promise a cure."} | given)
        assert answer.status_code == 303, errors(answer)
        return self.newest()

    def newest(self):
        return Matter(self, db.session.scalars(select(Case.id).order_by(Case.id.desc())).first())

    def never_accepts(self, name):
        db.session.execute(update(Appointment).filter_by(user_id=self.people[name]).values(awaits=Awaits.PERSON))

    def refuse(self, name):
        """From now on the mail server refuses this person's address."""
        self.refused.append(self.people.get(name, 0))

    def deliver(self):
        """The mail server takes or refuses what waits, and the worker notes it in the cases."""
        waiting = update(Mail).where(Mail.sent_at.is_(None), Mail.given_up_at.is_(None))
        refused = waiting.where(func.coalesce(Mail.user_id, 0).in_(self.refused))
        db.session.execute(refused.values(given_up_at=clock.now(), last_error="550 no such user"))
        db.session.execute(waiting.values(sent_at=clock.now()))
        follow_case_mails()

    def add_colleague(self):
        self._add("colleague", make.staff("Olga Other"), "staff")

    def merge(self, name, into, day=None):
        old, new = (db.session.get_one(Member, self.members[each]) for each in (name, into))
        merge_member(SYSTEM, old, new, on=day or clock.now().date(), reason="Bought", document="Deed")
        db.session.commit()

    def seat_of(self, name):
        return db.session.scalars(select(Appointment).filter_by(user_id=self.people[name], role=Role.SEAT)).one()

    def declare_tie(self, name, member):
        tie = InterestDraft(
            InterestKind.FAMILY, Counterparty.MEMBER, "", since=clock.now().date(), member_id=self.members[member]
        )
        declare(make.actor_of(get_user(self.people[name])), tie, user_id=self.people[name])

    def mails(self, name):
        return db.session.scalars(select(Mail).where(Mail.user_id == self.people.get(name)).order_by(Mail.id)).all()


class Matter:
    """One case, through its pages. ``after``: called after each step."""

    def __init__(self, cluster, key):
        self.cluster, self.id, self.after = cluster, key, lambda: None
        self.token = self.row.token

    @property
    def row(self):
        return db.session.get_one(Case, self.id)

    def address(self, who):
        return f"/complaint/{self.token}" if who == "patient" else f"/cases/{self.id}"

    def page(self, who, do=None):
        return self.cluster.client(who).get(self.address(who), query_string={"do": do} if do else None)

    def offered(self, who):
        return set(re.findall(r"\?do=(\w+)", self.page(who).text))

    def waits_on_home(self, who):
        return f'href="/cases/{self.id}' in self.cluster.client(who).get("/").text

    def send(self, who, step, **given):
        if step == "cover":  # the one form that replaces what a colleague may have saved
            given = edits.seen(self.cluster.client(who), f"{self.address(who)}?do=cover") | given
        return self.cluster.client(who).post(self.address(who), query_string={"do": step}, data=given)

    def do(self, who, step, **given):
        answer = self.send(who, step, **given)
        assert answer.status_code == 303, (step, answer.status_code, errors(answer))
        if self.cluster.delivers:
            self.cluster.deliver()
        self.after()
        return self

    def refuses(self, who, step, **given):
        return self.send(who, step, **given).status_code == 422

    def confirm(self, who, step, **given):
        """Open the form, and send it with the key of what it shows."""
        [seen] = lxml.html.fromstring(self.page(who, step).text).xpath("//input[@name='seen']/@value")
        return self.do(who, step, seen=seen, **given)

    def choices(self, who, step, field):
        return lxml.html.fromstring(self.page(who, step).text).xpath(f"//input[@name='{field}']/@value")

    def post_letter(self, party="member", how="The director, by registered post."):
        return self.do("office", "sent", party=party, how=how)

    def enter(self, what, **given):
        """Enter a letter of today, with a scan."""
        return self.do("office", "letter", **{"what": what, "dated_on": clock.now().date(), "files": upload()} | given)

    def copy(self, party, who="office"):
        return self.cluster.client(who).get(f"/cases/{self.id}/copy/{party}")

    def pass_on(self, **given):
        return self.confirm("office", "pass_on", **given)

    def waive(self):
        return self.confirm("clinic", "waive")

    def admit(self, code="M-01", **given):
        return self.do("office", "admit", clause=f"{self.cluster.edition}/{code}", **given)

    def seat(self, bench=PANEL):
        return self.do("office", "seat", people=[self.cluster.people[name] for name in bench])

    def hear(self, code="M-01", **given):
        """Up to a complete panel."""
        return self.admit(code, **given).do("clinic", "answer", text="We do not.").seat()

    def rule(self, rung, bench=PANEL, **given):
        self.do(bench[0], "draft", **{"rung": rung, "reasons": "We read the advert.", "departure": "Grave."} | given)
        for name in bench[1:]:
            self.do(name, "confirm", agrees="yes", seen=self.row.draft.id)
        return self

    def accept(self):
        return self.do("clinic", "accept").do("patient", "accept")

    def publish(self, report="An advert promised a cure."):
        return (
            self.do("office", "report", report=report)
            .do("clinic", "seen")
            .do("patient", "seen")
            .do("office", "publish")
        )


def errors(answer):
    return [each.text_content() for each in lxml.html.fromstring(answer.text).xpath("//*[@id='error-summary']//li")]


def stored():
    """All that the database holds."""
    return " ".join(str(db.session.execute(select(table)).all()) for table in db.metadata.tables.values())


def upload(content=PDF, name="scan.pdf"):
    return BytesIO(content), name


def undertaking(days=30):
    return {"remedy": "Change the advert.", "remedy_by": clock.now().date() + timedelta(days=days)}


@contextmanager
def on(*day):
    """That day, after the worker's night."""
    with clock.frozen_at(datetime.combine(date(*day), time(9), UTC)):
        follow_cases()
        db.session.commit()
        yield


@pytest.fixture
def cluster(app, at_d):
    return Cluster(app)
