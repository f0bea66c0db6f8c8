"""Members hear once that an edition is in force, and Home counts what it asks."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.rules.appointments import Awaits
from govern.people.members.models import Member
from govern.people.members.signals import roll_changed
from govern.services.jobs.actions.queue import run_due
from govern.standards.actions.reminders import plan_reminders
from govern.standards.models import Standard, Waiting
from tests.support import factories as make
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, file, mails
from tests.support.mailbox import Mailbox

pytestmark = pytest.mark.ci


def follow(days):
    with clock.frozen_at(clock.now() + timedelta(days=days)):
        plan_reminders()
        db.session.commit()
        run_due()


def counted(member_id):
    return sum(db.session.scalars(db.select(Waiting.clauses).filter_by(member_id=member_id)))


def test_an_edition_is_announced_on_its_first_day_and_one_from_before_the_upgrade_never(world):
    make.member(db.session.get_one(Member, world["lumen"]).category, name="Clinic without people")
    adopt(db.session.get_one(Standard, world["care"]), "2.0", CARE, TODAY + timedelta(days=5))
    follow(4)
    assert mails(world["people"]["lumen"]) == []
    follow(5)
    assert mails(world["people"]["lumen"]) == ["Care Standard 2.0 is in force"]
    follow(50)
    assert len(mails(world["people"]["lumen"])) == 1
    assert mails(world["staff"]) == []


def test_a_day_on_which_the_server_was_off_loses_no_announcement(world):
    adopt(db.session.get_one(Standard, world["care"]), "2.0", CARE, TODAY + timedelta(days=5))
    follow(0)
    follow(9)
    assert len(mails(world["people"]["general"])) == 1


def test_home_counts_a_second_standard_of_the_same_instant(world):
    follow(0)
    adopt(make.add(Standard(code="MORE", title="More")), "1.0", CARE, TODAY)
    follow(0)
    assert counted(world["lumen"]) == 8


def test_home_counts_the_clauses_of_a_new_category_on_the_same_day(world):
    follow(0)
    clinics = db.session.get_one(Member, world["lumen"]).category_id
    db.session.get_one(Member, world["general"]).category_id = clinics
    roll_changed.send()
    db.session.commit()
    run_due()
    assert counted(world["general"]) == 4


def test_evidence_that_stops_counting_is_named_and_an_invited_delegate_gets_only_the_due_date(world):
    member = db.session.get_one(Member, world["lumen"])
    acting, invited = (make.delegate(member, awaits=awaits).email for awaits in (None, Awaits.PERSON))
    db.session.commit()
    for code, title in (("C-01", "Entrance photo"), ("C-05", "Autoclave log"), ("C-09", "Call sheet")):
        add(client_of(world, "lumen"), world, "lumen", code, files=file(), title=title)
    text = CARE.replace("C-01 MUST The licence is shown at the entrance.\n\n", "").replace("quarter", "month")
    adopt(db.session.get_one(Standard, world["care"]), "2.0", text, TODAY)
    box = Mailbox()
    follow(0)
    assert box.one("standard-in-force", to=acting).items == ["- Entrance photo", "- Autoclave log"]
    mail = box.one("standard-in-force", to=invited)
    mail.says("1 clause by Thu 18 Feb 2027", "Accept the invitation")
    mail.never_says("Entrance photo", "Autoclave log")
