"""What other pages say of votes: agendas and minutes, and how often a member took part."""

from datetime import date, timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.members.models import Category
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.models import Ballot, BallotReason, Elector
from govern.voting.votes.queries.motions import list_statements
from govern.voting.votes.queries.participation import participation
from tests.support import contests, factories
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.votes import NO, YES, cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]


def on_the_agenda(app, house, vote):
    """The page of a meeting on the day on which a vote was declared that stands on its agenda."""
    begins, staff = vote.closes_at, house.staff
    times = {"starts_at": begins, "ends_at": begins + timedelta(hours=2)}
    meeting = plan_meeting(staff, house.assembly, title="Assembly", place="Quay 1", **times)
    item = add_item(staff, meeting, title="Result", kind=ItemKind.DECISION, purpose="Take note.")
    attach_vote(staff, item, vote.id)
    call_meeting(staff, meeting)
    with clock.frozen_at(begins):
        declare(SYSTEM, vote)
        db.session.commit()
        return app.test_client().as_user(house.staff_user.id, "staff").get(f"/meetings/{meeting.id}").text


def test_an_agenda_counts_the_colleges_that_agreed(app):
    house = story.found()
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.BUDGET, counting="weight")))
    story.cast_all(house, vote, NO, **dict.fromkeys((*(f"M{number:02}" for number in range(1, 13)), "M20"), YES))
    assert "Rejected: 1 college agreed, 2 needed" in on_the_agenda(app, house, vote)


def test_an_agenda_names_the_quorum_that_was_missed(app):
    house = story.found(members={"M01", "M02", "M03", "M04"})
    rule = story.simple(quorum=[{"count": "heads", "share": "1/2", "comparison": "more_than"}])
    vote = story.open_now(house, story.prepare(house, story.adopt(house, rule)))
    cast_ballot(house.delegate("M01"), vote, YES)
    assert "No quorum: 1 of 4 took part, 3 needed" in on_the_agenda(app, house, vote)


def test_without_quorum_an_agenda_names_nobody_as_elected(app):
    house = story.found(members=contests.COLLEGE_II)
    rule = story.simple(quorum=[{"count": "heads", "number": 4}])
    vote = contests.opened(house, contests.board_election(house), rule=rule)
    contests.mark(house, vote, "M13", "Elena Marsh", "Ruta Vale")
    assert "Elena Marsh" not in on_the_agenda(app, house, vote)


def test_who_could_not_vote_missed_nothing_and_midnight_belongs_to_the_year_that_ends():
    house = story.found(members={"M01", "M02", "M03"})
    ends = clock.end_of_day(date(2026, 12, 31), ZONE)
    vote = story.prepare(house, story.adopt(house, story.simple()))
    open_vote(house.staff, vote, closes_at=ends, recusals={"M02": "supplier"})
    cast_ballot(house.delegate("M01"), vote, YES)
    begins, later = clock.start_of_day(date(2026, 1, 1), ZONE), ends + timedelta(days=365)
    with clock.frozen_at(ends + timedelta(days=1)):
        assert declare(SYSTEM, vote).year == 2026
        told = {
            code: [tuple(db.session.execute(participation(member.id, *span)).one()) for span in years]
            for years in [((begins, ends), (ends, later))]
            for code, member in house.members.items()
        }
        assert told == {"M01": [(1, 1), (0, 0)], "M02": [(0, 0), (0, 0)], "M03": [(0, 1), (0, 0)]}


def test_no_reason_given_with_a_ballot_is_left_out():
    house = story.found(members={"M01"})
    care = db.session.get(Category, house.members["M01"].category_id)
    for number in range(500):
        factories.member(care, f"N{number}")
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    electors = db.session.scalars(db.select(Elector).where(Elector.vote_id == vote.id)).all()
    now = {"vote_id": vote.id, "receipt": ""}
    cast = {"cast_at": clock.now(), "choice": YES, "salt": ""}
    given = {"text": "Why not?", "written_at": clock.now()}
    db.session.add_all(Ballot(elector_id=e.id, block=e.block, user_id=-e.id, **now, **cast) for e in electors)
    db.session.add_all(BallotReason(elector_id=e.id, **now, **given) for e in electors)
    db.session.flush()
    with story.after_closing(vote):
        assert len(list_statements(vote)) == 501
