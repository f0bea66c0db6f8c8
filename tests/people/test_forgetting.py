"""An erased name is gone wherever the manual does not say that it stays, and the record still proves itself."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.cli.checking import run_checks
from govern.extensions import Model, db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.accounts.actions.erasure import confirm_erasure, request_erasure
from govern.people.accounts.actions.forgetting import MINUTED_COLUMNS, SIGNED_COLUMNS, forget_name
from govern.people.accounts.models import User
from govern.people.members.actions.status import move_member
from govern.people.members.models import MemberStatus
from govern.services.audit.actions import record
from govern.services.notifications.actions.queue import empty_old_mails, queue_mail
from govern.services.notifications.models import Mail
from tests.support import factories

pytestmark = pytest.mark.ci


def erase(person):
    request = request_erasure(factories.actor_of(factories.staff()), person, reason="Letter")
    confirm_erasure(factories.actor_of(factories.staff("Samir Okoye")), request)


def test_the_delegate_of_a_member_that_left_can_be_erased_and_leaves_other_peoples_mails(app, at_d):
    factories.cluster()
    member = factories.member(factories.category(), "M01", "North")
    ada = factories.delegate(member, name="Ada Bell")
    queue_mail(key="k", to="rui@example.org", subject="From Ada Bell", text="Ada Bell wrote to Ada Bellamy.")
    move_member(
        factories.actor_of(factories.staff()), member, MemberStatus.RESIGNED, on=date(2026, 7, 1), reason="Left"
    )
    erase(ada)
    mail = db.session.scalars(select(Mail).where(Mail.key == "k")).one()
    assert (mail.subject, mail.text.splitlines()[0]) == (f"From {ada.name}", f"{ada.name} wrote to Ada Bellamy.")
    assert ada.name.startswith("Anonymised person")


def test_a_namesake_keeps_its_name(app, at_d):
    factories.cluster()
    ada = factories.user("Ada Bell", "one@example.org")
    factories.user("Ada Bell", "other@example.org")
    queue_mail(key="k", to="rui@example.org", subject="From Ada Bell", text="Hello")
    erase(ada)
    assert db.session.scalar(select(Mail.subject).where(Mail.key == "k")) == "From Ada Bell"


@pytest.mark.slow
def test_with_every_name_of_the_demo_erased_all_checks_hold(demo_app, at_d):
    with demo_app.app_context():
        people = db.session.scalars(select(User)).all()
        names = [person.name for person in people]
        for person in people:
            # They all still act, so the steps that do not concern names are left out.
            forget_name(person, f"Anonymised person {person.id}")
            person.name = f"Anonymised person {person.id}"
            record(SYSTEM, "person.erased", "user", person.id, after={"request": 0})
        db.session.commit()
        assert [fault for finding in run_checks() for fault in finding.faults] == []
        for table, columns in SIGNED_COLUMNS.items():
            for column in columns:
                left = db.session.scalars(select(Model.metadata.tables[table].c[column]))
                assert [text for text in left if text and text.startswith(tuple(names))] == [], (table, column)
        attendance = db.session.scalars(select(Model.metadata.tables["attendance"].c.name)).all()
        assert {name.startswith("Anonymised person") for name in attendance} == {True, False}
        assert MINUTED_COLUMNS.keys() <= Model.metadata.tables.keys()


def test_a_mail_loses_its_text_after_two_years_and_stays_as_proof_of_notice(app, at_d):
    factories.cluster()
    for key, days in (("old", 732), ("recent", 700), ("waiting", None)):
        queue_mail(key=key, to="rui@example.org", subject="Notice", text="Come on Monday.")
        mail = db.session.scalars(select(Mail).where(Mail.key == key)).one()
        mail.sent_at = clock.now() - timedelta(days=days) if days else None
    empty_old_mails({})
    kept = db.session.execute(select(Mail.key, Mail.to, Mail.subject, Mail.text != "").order_by(Mail.id)).all()
    assert kept == [(key, "rui@example.org", "Notice", key != "old") for key in ("old", "recent", "waiting")]
