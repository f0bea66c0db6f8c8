"""A deputy for the holidays: named by the delegate, in its place for those days, and not a day longer."""

import re
from datetime import date, time, timedelta

import pytest
from sqlalchemy import select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.services.audit.models import AuditEntry
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.models import Mail
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.actions import opening
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.models import Ballot
from tests.support import factories
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.pages import has
from tests.support.seats import end_on_page
from tests.support.votes import simple

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app, at_d):
    """M01 has a delegate, who leaves on the 7th day from now and is back on the 21st, and a standing alternate."""
    house = story.found(members={"M01", "M02"})
    factories.delegate(house.members["M01"], "Ana Reis", Role.ALTERNATE, rank=1)
    db.session.commit()
    today = clock.today(ZONE)
    house.first, house.last = today + timedelta(days=7), today + timedelta(days=20)
    house.member, house.marta = house.members["M01"].id, house.delegates["M01"].id
    house.staff_key, house.profile = house.staff_user.id, story.adopt(house, simple()).id
    return house


def browse(app, user, member):
    return app.test_client().as_user(user, f"member:{member}")


def name_rui(app, house, **given):
    typed = {"deputy": "0", "email": "rui@example.org", "name": "Rui Costa"}
    days = {"valid_from": house.first.isoformat(), "valid_to": house.last.isoformat()}
    return browse(app, house.marta, house.member).post(f"/members/{house.member}/deputy", data=typed | days | given)


def named(app, house):
    """Rui, who has accepted by the link in his mail."""
    assert name_rui(app, house).status_code == 303
    text = db.session.scalars(select(Mail.text).filter_by(to="rui@example.org").order_by(Mail.id.desc())).first()
    assert f"{house.first.day} " in text
    link = re.search(r"/invitations/\S+", text)[0]
    assert app.test_client().post(link, data={"name": "Rui Costa"}).status_code == 303
    return db.session.scalar(select(User.id).filter_by(email="rui@example.org"))


def open_vote(house, *, until=None):
    staff = factories.actor_of(db.session.get(User, house.staff_key), Capacity.STAFF, Role.SECRETARIAT)
    motion = draft_motion(staff, title="Budget", text="Adopted.", mover="Board", subjects=[])
    vote = prepare_vote(staff, motion, db.session.get(RuleProfile, house.profile))
    opening.open_vote(staff, vote, closes_at=until or clock.now() + timedelta(days=14), recusals={})
    db.session.commit()
    return vote.id


def cast(app, user, house, vote, choice="yes"):
    return browse(app, user, house.member).post(f"/votes/{vote}/ballots", data={"choice": choice}).status_code


def work():
    db.session.commit()
    run_due(limit=99)


def noon(day):
    return clock.at_local(day, time(12), ZONE)


def test_the_delegate_finds_the_way_where_it_would_look(app, house):
    vote, way = open_vote(house), f"/members/{house.member}/deputy"
    marta = browse(app, house.marta, house.member)
    for page in ("/", f"/members/{house.member}", f"/votes/{vote}"):
        assert way in marta.get(page).text, page
    shown = marta.get(way).text
    assert "Ana Reis" in shown, "a colleague is chosen, not typed"
    assert has(shown, "new-deputy")
    ana = db.session.scalar(select(User.id).filter_by(name="Ana Reis"))
    assert browse(app, ana, house.member).get(way).status_code == 403


def test_the_deputy_votes_on_its_days_only(app, house):
    rui = named(app, house)
    days = {house.first - timedelta(days=1): False, house.first: True, house.last: True}
    for day, votes in (days | {house.last + timedelta(days=1): False}).items():
        with clock.frozen_at(noon(day)):
            vote = open_vote(house)
            assert (cast(app, rui, house, vote) == 303) is votes, day
    assert len(db.session.scalars(select(Ballot)).all()) == 2


def test_the_ballot_of_the_delegate_counts_whoever_was_first(app, house):
    rui = named(app, house)
    with clock.frozen_at(noon(house.first)):
        first, second = open_vote(house), open_vote(house)
        assert [cast(app, user, house, first, "no" if user == rui else "yes") for user in (rui, house.marta)] == [
            303,
            303,
        ]
        assert cast(app, house.marta, house, second) == 303
        assert cast(app, rui, house, second, "no") != 303
    assert {ballot.choice for ballot in db.session.scalars(select(Ballot))} == {"yes"}


def test_mails_about_votes_reach_the_deputy_on_its_days(app, house):
    rui = db.session.get(User, named(app, house)).email
    marta = db.session.get(User, house.marta).email
    before = open_vote(house, until=noon(house.last + timedelta(days=9)))
    remind_due()
    assert told_of(before) == {marta}
    with clock.frozen_at(clock.at_local(house.first, time(7), ZONE)):
        work()
        (text,) = db.session.scalars(select(Mail.text).where(Mail.key.startswith("begins:")))
        assert "/ballot-link/" in text, "a vote that was open already waits for the deputy"
        during = open_vote(house)
        remind_due()
    assert told_of(during) == {marta, rui}
    with clock.frozen_at(clock.at_local(house.last + timedelta(days=1), time(7), ZONE)):
        work()
        after = open_vote(house)
        remind_due()
    assert told_of(after) == {marta}
    back = db.session.scalars(select(Mail).where(Mail.key.startswith("back:"))).one()
    assert back.to == marta, "what nobody has voted on waits for the delegate again"


def told_of(vote):
    found = set(db.session.scalars(select(Mail.to).where(Mail.key.startswith(f"vote-{vote}-opened"))))
    return {to for to in found if to != address_of_m02()}


def address_of_m02():
    return db.session.scalar(select(User.email).filter_by(name="Delegate M02"))


def test_the_delegate_hears_when_the_deputy_has_not_accepted(app, house):
    name_rui(app, house)
    with clock.frozen_at(clock.at_local(house.first, time(7), ZONE)):
        work()
    mail = db.session.scalars(select(Mail).where(Mail.key.startswith("unanswered:"))).one()
    assert (mail.to, "Rui Costa" in mail.subject) == (db.session.get(User, house.marta).email, True)


def test_the_delegate_ends_it_earlier(app, house):
    rui = named(app, house)
    post = db.session.scalar(select(Appointment.id).filter_by(user_id=rui))
    with clock.frozen_at(noon(house.first)):
        vote = open_vote(house)
        path = f"/members/{house.member}/deputy/{post}/end"
        assert browse(app, rui, house.member).post(path).status_code == 403
        db.session.execute(update(User).values(locale="pt_PT"))
        db.session.commit()
        assert browse(app, house.marta, house.member).post(path).status_code == 303
        ended = select(AuditEntry.payload).where(AuditEntry.action == "appointment.ended")
        assert b"Ended by the voting representative, Delegate M01" in db.session.scalars(ended).one(), (
            "in the cluster's language"
        )
        assert cast(app, rui, house, vote) == 403
    with clock.frozen_at(clock.at_local(house.last + timedelta(days=1), time(7), ZONE)):
        work()
    assert not db.session.scalars(select(Mail).where(Mail.key.startswith("back:"))).all()


def test_a_deputy_goes_with_the_delegate(app, house):
    """Who is replaced leaves nobody behind that votes."""
    rui = named(app, house)
    staff = app.test_client().as_user(house.staff_key, "staff")
    delegate = db.session.scalar(select(Appointment.id).filter_by(user_id=house.marta))
    assert end_on_page(staff, delegate, email="nora@example.org", name="Nora Vance").status_code == 303
    assert db.session.scalar(select(Appointment.ended_at).filter_by(user_id=rui)) is not None
    assert "You no longer act" in "".join(db.session.scalars(select(Mail.subject).filter_by(to="rui@example.org")))


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"valid_to": "2026-01-01"}, "is before the start date"),
        ({"valid_from": "2026-01-01", "valid_to": "2026-01-09"}, "has passed"),
        ({"valid_to": "2029-01-01"}, "If you will be away for longer"),
        ({"valid_to": ""}, "Last day: fill in this field"),
        ({"deputy": ""}, "Choose who will vote on your behalf"),
        ({"email": "rui"}, "Enter an email address"),
        ({"name": ""}, "full name"),
    ],
)
def test_what_makes_no_sense_is_said(app, house, given, said):
    answer = name_rui(app, house, **given)
    assert (answer.status_code, said in answer.text) == (422, True)
    assert db.session.scalar(select(User.id).filter_by(email="rui@example.org")) is None


def test_two_deputies_never_share_a_day(app, house):
    assert name_rui(app, house).status_code == 303
    ana = db.session.scalar(select(User.id).filter_by(name="Ana Reis"))
    again = name_rui(app, house, deputy=ana, valid_from=house.last.isoformat())
    assert (again.status_code, "Rui Costa is your deputy" in again.text) == (422, True)
    later = {"valid_from": house.last + timedelta(days=1), "valid_to": house.last + timedelta(days=3)}
    assert name_rui(app, house, deputy=ana, **later).status_code == 303, "who acts for the member already is chosen"


def test_whoever_invites_may_give_a_last_day(app, house):
    staff = app.test_client().as_user(house.staff_key, "staff")
    rui = {"email": "rui@example.org", "name": "Rui Costa", "role": "alternate", "document": "A letter"}
    last = date(2027, 1, 9)
    given = rui | {"target": f"member:{house.member}", "last_day": last.isoformat()}
    assert staff.post("/people/invite", data=given).status_code == 303
    assert db.session.scalar(select(Appointment.valid_to).where(Appointment.valid_to.is_not(None))) == last
