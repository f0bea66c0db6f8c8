"""Members hear once that an edition is in force, and Home counts what it asks."""

from datetime import timedelta

from govern.extensions import db
from govern.kernel import clock
from govern.people.members.models import Member
from govern.people.members.signals import roll_changed
from govern.services.jobs.actions.queue import run_due
from govern.standards.actions.reminders import plan_reminders
from govern.standards.models import Standard, Waiting
from tests.support import factories as make
from tests.support.commitments import CARE, TODAY, adopt, mails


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
