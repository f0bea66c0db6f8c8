"""Two people at the same thing at once. PostgreSQL only: on SQLite writers stand in line from their first read."""

import threading
from contextvars import copy_context
from datetime import date, timedelta

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.actions.people import invite
from govern.people.accounts.models import Appointment
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.models import ImportRun, Member
from govern.voting.bylaws.models import RuleProfile
from govern.voting.elections.actions.casting import cast_content
from govern.voting.secret_ballots.actions.casting import seal_ballot
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import change_profile, prepare_vote
from govern.voting.votes.models import Ballot, BallotReceipt, Motion, OptionBallot, Vote
from govern.voting.votes.rules.casting import check_gates
from tests.support import contests, factories
from tests.support import secrecy as secret
from tests.support import votes as story

pytestmark = [pytest.mark.ci, pytest.mark.postgresql]

TODAY = date(2026, 11, 20)
SOON = 60
CSV = b"name,code,category\nHarbour Clinic,M90,Hospitals\n"


@pytest.fixture(params=["postgresql"])
def engine_name(request):
    return request.param


def meanwhile(app, act):
    """Start ``act`` in a transaction of its own, which this transaction keeps waiting; returns how to let it end."""
    refused = []

    def work():
        with app.app_context():
            try:
                act()
                db.session.commit()
            except RuleBrokenError as error:
                refused.append(str(error))
            finally:
                db.session.remove()

    other = threading.Thread(target=copy_context().run, args=(work,))
    other.start()
    other.join(1)
    assert other.is_alive(), "it did not wait"

    def end():
        db.session.commit()
        other.join(SOON)
        assert not other.is_alive()
        db.session.expire_all()
        return refused

    return end


@pytest.fixture
def house(app):
    found = story.found(members=["M01", "M02", "M03"], weights=False)
    found.profile = story.adopt(found, story.simple()).id
    found.vote = story.prepare(found, db.session.get_one(RuleProfile, found.profile)).id
    found.motion = db.session.get_one(Vote, found.vote).motion_id
    found.actor = found.staff
    db.session.commit()
    return found


def revise(house):
    motion = db.session.get_one(Motion, house.motion)
    revise_motion(house.actor, motion, title="Another", text="Something else.", mover="Board", subjects=[])


def open_it(house):
    closes_at = clock.now() + timedelta(days=14)
    open_vote(house.actor, db.session.get_one(Vote, house.vote), closes_at=closes_at)


def test_a_text_is_not_revised_while_its_vote_opens(app, house):
    open_it(house)
    refused = meanwhile(app, lambda: revise(house))()
    assert "You can no longer change this text, because voting on it has opened" in refused[0]
    vote, motion = db.session.get_one(Vote, house.vote), db.session.get_one(Motion, house.motion)
    assert vote.text == motion.text


def test_a_vote_opens_with_the_text_that_was_just_revised(app, house):
    revise(house)
    assert meanwhile(app, lambda: open_it(house))() == []
    vote = db.session.get_one(Vote, house.vote)
    assert (vote.text, vote.text_hash) == ("Something else.", sha256_hex(b"Something else."))


def test_one_motion_is_put_to_one_vote_at_a_time(app, house):
    withdraw_vote(house.actor, db.session.get_one(Vote, house.vote))
    db.session.commit()

    def prepare():
        profile = db.session.get_one(RuleProfile, house.profile)
        prepare_vote(house.actor, db.session.get_one(Motion, house.motion), profile)

    prepare()
    assert "There is already a vote on this motion" in meanwhile(app, prepare)()[0]
    assert db.session.scalar(select(func.count()).select_from(Vote)) == 2


def test_a_rule_is_not_changed_while_the_vote_opens(app, house):
    other = story.adopt(house, story.simple("2/3", "at_least"), code="other").id
    db.session.commit()
    open_it(house)

    def change():
        vote, profile = db.session.get_one(Vote, house.vote), db.session.get_one(RuleProfile, other)
        change_profile(house.actor, vote, profile)

    assert "Its rule can no longer be changed" in meanwhile(app, change)()[0]


def invited(actor, member, email, role=Role.DELEGATE):
    return invite(
        actor,
        email=email,
        name=email.partition("@")[0],
        role=role,
        target=member,
        target_name="Member",
        day=TODAY,
        document="Letter",
    )


@pytest.fixture
def register(app):
    factories.cluster()
    category = factories.category(in_college=factories.college())
    keys = [factories.member(category, code).id for code in ("M01", "M02")]
    actor = factories.actor_of(factories.staff(), Capacity.STAFF, Role.SECRETARIAT)
    factories.user("Ana", "ana@example.org")
    db.session.commit()
    return actor, *keys


def test_two_invitations_at_once_make_one_delegate(app, register):
    actor, first, _second = register
    invited(actor, first, "ana@example.org")
    assert (
        "is already the voting representative" in meanwhile(app, lambda: invited(actor, first, "rui@example.org"))()[0]
    )
    assert db.session.scalar(select(func.count()).select_from(Appointment).where(Appointment.member_id == first)) == 1


def test_one_person_is_not_invited_by_two_members_at_once(app, register):
    actor, first, second = register
    invited(actor, first, "ana@example.org")
    refused = meanwhile(app, lambda: invited(actor, second, "ana@example.org", Role.ALTERNATE))()
    assert "already votes on behalf of" in refused[0]


def test_an_invitation_waits_for_an_appointment_of_the_register(app, register):
    actor, first, _second = register
    member = db.session.get_one(Member, first)
    person = factories.user("Rui", "rui@example.org")
    appoint_representative(actor, member, person, role=Role.DELEGATE, valid_from=TODAY, document="Letter")
    assert (
        "is already the voting representative" in meanwhile(app, lambda: invited(actor, first, "ana@example.org"))()[0]
    )


@pytest.fixture
def run(app):
    factories.cluster()
    key = upload_import(SYSTEM, file_name="members.csv", content=CSV, given={}, today=TODAY).id
    db.session.commit()
    return key


def apply(key):
    apply_import(SYSTEM, db.session.get_one(ImportRun, key), today=TODAY)


def test_an_import_is_applied_once(app, run):
    apply(run)
    assert "This import has finished" in meanwhile(app, lambda: apply(run))()[0]
    assert db.session.scalar(select(func.count()).select_from(Member)) == 1


def test_an_import_is_undone_once(app, run):
    apply(run)
    db.session.commit()

    def undo():
        undo_import(SYSTEM, db.session.get_one(ImportRun, run))

    undo()
    assert "already been undone" in meanwhile(app, undo)()[0]
    assert db.session.scalar(select(func.count()).select_from(Member)) == 0


def comes_between(app, monkeypatch, act):
    """Once the next ballot is checked, and before it is stored, ``act`` is done and stored elsewhere."""
    checked, seen = check_gates, []

    def work():
        with app.app_context():
            act()
            db.session.commit()
            db.session.remove()

    def overtaken(*given):
        found = checked(*given)
        if not seen:
            seen.append(1)
            other = threading.Thread(target=copy_context().run, args=(work,))
            other.start()
            other.join(SOON)
            assert not other.is_alive()
        return found

    monkeypatch.setattr("govern.voting.votes.actions.casting.check_gates", overtaken)


@pytest.mark.parametrize("kind", ["named", "options", "secret"])
def test_a_ballot_that_comes_between_is_not_overwritten_by_who_ranks_behind(app, monkeypatch, kind):
    secret.quick(monkeypatch)
    house = story.found(members=["M13", "M16", "M17"], weights=False, board=True)
    if kind == "named":
        vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple()))).id
        cast, table = (lambda actor: cast_by_key(actor, vote, story.YES)), Ballot
    elif kind == "options":
        vote = contests.opened(house, contests.board_election(house)).id
        cast, table = (lambda actor: cast_content(actor, vote, {"approve": [1]})), OptionBallot
    else:
        vote = secret.opened(house).id
        cast, table = (lambda actor: seal_ballot(actor, vote, {"choice": "yes"})), BallotReceipt
    delegate, member = house.delegate("M13"), house.members["M13"]
    alternate = factories.delegate(member, role=Role.ALTERNATE)
    alternate = factories.actor_of(alternate, Capacity.MEMBER, Role.ALTERNATE, member_id=member.id)
    db.session.commit()
    comes_between(app, monkeypatch, lambda: cast(delegate))
    with pytest.raises(RuleBrokenError, match="Your voting representative has already voted"):
        cast(alternate)
    db.session.rollback()
    assert db.session.scalars(select(table.user_id)).all() == [delegate.user_id]
