"""Whoever changes the register behind the back of the audit log is found out by ``govern check``."""

from datetime import timedelta

import pytest
from sqlalchemy import delete, update

from govern.extensions import db
from govern.kernel import clock
from govern.overview.queries.register_check import check_register
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.register import end_act, enter_act
from govern.voting.votes.models import Annulment, Certificate, Decision, RegisterAct, Vote
from govern.voting.votes.rules.decisions import ActKind
from tests.support import votes as story

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d"), pytest.mark.postgresql_in_all]


@pytest.fixture
def register():
    """Three decisions: one stayed for a time, one rescinded by the next, one annulled."""
    house = story.found(members={"M01", "M02", "M03"}, weights=False)
    profile = story.adopt(house, story.simple(), terms=Terms(annulling="secretariat"))
    votes = [story.open_now(house, story.prepare(house, profile, title=title)) for title in ("Lamp", "Quay", "Boat")]
    for vote in votes:
        story.cast_all(house, vote, story.YES)
    with story.after_closing(votes[-1]):
        lamp, quay, boat = (declare(house.staff, vote) for vote in votes)
        today = clock.now().date()
        stay = enter_act(house.staff, lamp, ActKind.STAYED, reason="No post.", effective_on=today)
        end_act(house.staff, stay, reason="A post.", effective_on=today)
        enter_act(house.staff, lamp, ActKind.RESCINDED, reason="No lamp.", effective_on=today, by=quay.number)
        annul_decision(house.staff, boat, reason="The roll left out a member.")


def test_it_holds(register):
    found = check_register()
    assert (found.count, found.faults) == (3, [])


@pytest.mark.parametrize(
    "change",
    [
        update(Decision).values(title="Ship"),
        update(Decision).values(declared_by="Somebody else"),
        update(Decision).values(decided_at=clock.now() - timedelta(days=400)),
        update(Vote).values(closes_at=Vote.opens_at),
        update(Vote).values(annulled_at=None),
        update(Annulment).values(reason="Another"),
        delete(Annulment),
        delete(Certificate),
        update(Certificate).values(signature="00" * 64),
        update(RegisterAct).where(RegisterAct.kind == ActKind.STAYED).values(ends_on=clock.now().date()),
        update(RegisterAct).where(RegisterAct.kind == ActKind.RESCINDED).values(kind=ActKind.SUPERSEDED),
        update(RegisterAct).values(reason="Another"),
        delete(RegisterAct).where(RegisterAct.kind == ActKind.ENDED),
    ],
    ids=str,
)
def test_a_change_is_found(register, change):
    story.thaw()
    db.session.execute(change, execution_options={"synchronize_session": False})
    db.session.expire_all()
    assert check_register().faults
