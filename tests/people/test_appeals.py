"""A refused applicant turns to the assembly; competitors are proposed for recusal; contacts are erased in time."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.admitting import conclude, propose_appeal
from govern.people.members.actions.applications import appeal, tell_applicant
from govern.people.members.actions.by_laws import set_by_laws
from govern.people.members.actions.contacts import forget_contacts
from govern.people.members.actions.status import move_member
from govern.people.members.models import Application, Member
from govern.people.members.rules.admission import ApplicationState, state_of
from govern.people.members.rules.by_laws import ByLaws
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.models import Cluster
from govern.voting.bylaws.actions.versions import ProfileDraft, adopt_ordinary, store_version
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.queries.votes import get_vote, get_vote_detail
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import factories
from tests.support import membership as board
from tests.support.mailbox import Mailbox, send_all
from tests.support.pages import has
from tests.support.statutes import answer_statutes
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.ci

house = board.house


def refused_and_appealed(app, house):
    """The board refuses, the applicant is told and appeals; returns the address of its page."""
    address, vote_id = board.brought_to_the_board(app, house)
    board.decide(app, house, vote_id, Choice.NO, Choice.NO, Choice.YES)
    key, client = db.session.scalar(select(Application.id)), board.browse(app, house)
    client.post(f"/members/applications/{key}/answer", data={"reasons": "No licence was shown."})
    assert app.test_client().post(f"{address}/appeal", data={"grounds": "We have one."}).status_code == 303
    return address


def assembly():
    body = factories.body("GA", "Assembly", BodyKind.ASSEMBLY)
    majority = {"name": "Members", "count": "heads", "base": "cast", "threshold": "2/3", "comparison": "at_least"}
    store_version(
        SYSTEM,
        ProfileDraft(
            code="admission-appeal",
            name="Appeal",
            body=body,
            rule={"criteria": [majority], "quorum": []},
            counting="heads",
            opening_days=14,
            review_days=0,
            source="Statutes, article 8",
            in_force_from=board.TODAY.replace(month=1, day=1),
        ),
    )
    db.session.commit()


@pytest.mark.slow
def test_the_assembly_admits_whom_the_board_refused(app, house):
    address = refused_and_appealed(app, house)
    assembly()
    hospitals = factories.category("HOS", "Hospitals", factories.college("II", "Hospitals"))
    others = [factories.member(hospitals, f"M0{n}", f"Hospital {n}") for n in (4, 5, 6)]
    voters = [
        factories.actor_of(
            factories.delegate(member), factories.Capacity.MEMBER, factories.Role.DELEGATE, member_id=member.id
        )
        for member in others
    ]
    key, client = db.session.scalar(select(Application.id)), board.browse(app, house)
    assert client.post(f"/members/applications/{key}/propose-appeal").status_code == 303
    vote_id = db.session.get(Application, key).appeal_vote_id
    assert client.get(f"/votes/{vote_id}/recusals").text.count("competitor of Bright Arch") == 3
    vote = get_vote(vote_id)
    open_vote(SYSTEM, vote, closes_at=clock.now() + timedelta(hours=1))
    for voter in voters:
        cast_ballot(voter, vote, Choice.YES)
    with clock.frozen_at(clock.now() + timedelta(hours=2)):
        decision = declare(SYSTEM, get_vote(vote.id))
    db.session.commit()
    found = db.session.get(Application, key)
    assert (found.outcome, found.appeal_outcome, found.appeal_decision) == ("refused", "admitted", decision.number)
    member = db.session.get(Member, found.member_id)
    assert member.status is MemberStatus.ADMITTED
    assert (member.street, member.postcode, member.town, member.tax_number) == (
        "Quay 7",
        "8000-001",
        "Faro",
        "501964843",
    )
    assert [site.address for site in member.sites] == ["Quay 7, 8000-001 Faro"]
    assert "Bright Arch" in app.test_client().get(address).text


def test_the_contact_of_a_refused_applicant_is_erased_after_the_months_set(app, house):
    _address, vote_id = board.brought_to_the_board(app, house)
    board.decide(app, house, vote_id, Choice.NO, Choice.NO, Choice.YES)
    found = db.session.scalar(select(Application))
    with clock.frozen_at(clock.now() + timedelta(days=360)):
        forget_contacts()
    assert (found.contact, found.email) == ("Noor", "noor@example.org")
    with clock.frozen_at(clock.now() + timedelta(days=370)):
        forget_contacts()
    assert (found.contact, found.email, found.name, found.outcome) == ("", "", "Bright Arch", "refused")
    assert (found.postal.lines, found.tax_number) == ([], "")


@pytest.fixture
def refused(app, house):
    """An application the board refused and answered today, with 30 days to appeal."""
    board.applied(app)
    found = db.session.scalar(select(Application))
    found.completed_on = found.proposed_on = board.TODAY
    conclude(SYSTEM, found, outcome="rejected", decision="2026-009", on=board.TODAY, appeal=False)
    tell_applicant(SYSTEM, found, reasons="No licence was shown.", link="https://example.org/x")
    send_all()
    return found


def later(days):
    return clock.frozen_at(clock.now() + timedelta(days=days))


def test_an_appeal_has_grounds_and_is_in_time_until_the_last_day(refused):
    with pytest.raises(RuleBrokenError, match="should reconsider"):
        appeal(SYSTEM, refused, grounds=" ")
    with later(31), pytest.raises(RuleBrokenError, match="The deadline to appeal was Sun 20 Dec 2026"):
        appeal(SYSTEM, refused, grounds="We have one.")
    with later(30):
        appeal(SYSTEM, refused, grounds="We have one.")
    assert (state_of(refused), refused.appealed_on) == (ApplicationState.APPEALED, date(2026, 12, 20))
    with pytest.raises(RuleBrokenError):
        appeal(SYSTEM, refused, grounds="Once more.")


def test_the_motion_is_written_in_the_language_of_the_cluster(app, house, refused):
    db.session.execute(update(Cluster).values(locale="pt_PT"))
    assembly()
    appeal(SYSTEM, refused, grounds="We have one.")
    assert get_vote_detail(propose_appeal(SYSTEM, refused)).motion.title == "Recurso de Bright Arch"


def test_an_appeal_on_paper_is_entered_by_the_secretariat(app, house, refused):
    client, at = board.browse(app, house), f"/members/applications/{refused.id}"
    assert client.get(f"{at}/appeal").status_code == 200
    assert client.post(f"{at}/appeal", data={"grounds": ""}).status_code == 422
    assert client.post(f"{at}/appeal", data={"grounds": "Letter of today"}).status_code == 303
    assert "Letter of today" in client.get(at).text
    assert client.post(f"{at}/appeal", data={"grounds": "Again"}).status_code == 422


def test_the_assembly_s_no_is_final_and_without_a_quorum_it_is_asked_again(app, house, refused):
    assembly()
    appeal(SYSTEM, refused, grounds="We have one.")
    first = propose_appeal(SYSTEM, refused)
    with pytest.raises(RuleBrokenError, match="appeal is already before"):
        propose_appeal(SYSTEM, refused)
    conclude(SYSTEM, refused, outcome="no_quorum", decision="2026-010", on=board.TODAY, appeal=True)
    assert (state_of(refused), refused.appeal_vote_id) == (ApplicationState.APPEALED, None)
    assert propose_appeal(SYSTEM, refused) != first
    conclude(SYSTEM, refused, outcome="rejected", decision="2026-011", on=board.TODAY, appeal=True)
    assert (state_of(refused), refused.appeal_outcome, refused.member_id) == (ApplicationState.DECIDED, "refused", None)
    with pytest.raises(RuleBrokenError):
        appeal(SYSTEM, refused, grounds="Once more.")


def test_an_excluded_member_returns_by_the_decision_on_its_appeal(app, house):
    north = board.member(house, "North")
    on, back = date(2026, 6, 1), date(2026, 9, 1)
    with pytest.raises(RuleBrokenError, match="Identify the decision"):
        move_member(SYSTEM, north, MemberStatus.EXCLUDED, on=on, reason="Arrears")
    move_member(SYSTEM, north, MemberStatus.EXCLUDED, on=on, reason="Arrears", document="2026-004")
    assert "North" not in board.on_roll(on)
    with pytest.raises(RuleBrokenError, match="Identify the decision"):
        move_member(SYSTEM, north, MemberStatus.ACTIVE, on=back, reason="Appeal")
    move_member(SYSTEM, north, MemberStatus.ACTIVE, on=back, reason="Appeal upheld", document="2026-008")
    days = (on - timedelta(days=1), on, back - timedelta(days=1), back)
    assert ["North" in board.on_roll(day) for day in days] == [True, False, False, True]
    assert (north.status, north.left_on) == (MemberStatus.ACTIVE, None)
    db.session.commit()
    history = board.browse(app, house).get(f"/members/{house['North']}/history").text
    assert "2026-004" in history
    assert "2026-008" in history


def test_the_day_to_appeal_stays_as_it_was_told(refused):
    found = db.session.scalar(select(Application))
    set_by_laws(SYSTEM, ByLaws(appeal_days=3))
    assert found.appeal_on == found.told_on + timedelta(days=30)
    with clock.frozen_at(clock.now() + timedelta(days=30)):
        appeal(SYSTEM, found, grounds="The licence is there.")
    assert state_of(found) is ApplicationState.APPEALED


def test_where_the_assembly_admits_it_votes_and_its_refusal_is_final(app, house):
    adopt_ordinary(SYSTEM, db.session.get(Body, house["board"]))
    add_body(SYSTEM, name="Assembly", kind=BodyKind.ASSEMBLY)
    db.session.commit()
    client = board.browse(app, house)
    answer_statutes(client, admits="assembly")
    address, vote_id = board.brought_to_the_board(app, house)
    vote = get_vote_detail(vote_id)
    assert (vote.body_kind, vote.text.split(" Bright")[0]) == (BodyKind.ASSEMBLY, "The assembly admits")

    application = db.session.scalar(select(Application))
    key = application.id
    conclude(SYSTEM, application, outcome="rejected", decision="2026-001", on=board.TODAY, appeal=False)
    db.session.commit()
    # What the statutes say later does not open an appeal against this decision.
    answer_statutes(client, admits="board")
    box = Mailbox()
    client.post(f"/members/applications/{key}/answer", data={"reasons": "No licence was shown."})

    answer = box.take()[-1]
    assert "The assembly's decision is final." in answer.shown
    assert not has(app.test_client().get(address), "appeal")
    app.test_client().post(f"{address}/appeal", data={"grounds": "We have one."})
    assert db.session.get(Application, key).appealed_on is None
