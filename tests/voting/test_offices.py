"""An election names its office, and declaring the result seats the winner."""

from datetime import timedelta
from json import loads

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.mails import appointment_text
from govern.people.accounts.actions.people import agree, appoint, refuse
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.term_dates import is_elected_term
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.queries import get_seat
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.actions import change_profile
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.models import Mail
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.declining import decline_seat
from govern.voting.elections.actions.seats import seat_elected, seat_one
from govern.voting.elections.queries.contests import find_further, get_contest, list_options
from govern.voting.elections.queries.particulars import describe_elections
from govern.voting.elections.queries.seats import plan_seats
from govern.voting.elections.routes.labels import remarks, rules_of
from govern.voting.elections.rules.contests import OptionDraft
from govern.voting.elections.rules.particulars import Candidate, Election
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.queries.votes import find_certificate
from tests.support import factories
from tests.support import votes as story
from tests.support.elected_board import DAY, Board
from tests.support.moving_in import stored
from tests.support.pages import has, leads_to

pytestmark = pytest.mark.ci


@pytest.fixture
def board(lite_app, at_d):
    return Board()


def test_officers_elected_one_by_one_get_their_own_offices(board):
    for office, winner in {"Chair": "Ada", "Vice chair": "Bo", "Treasurer": "Cy"}.items():
        decision = board.elect(office, winner, "Abe")
    assert board.holders() == [("Chair", "Ada"), ("Treasurer", "Cy"), ("Vice chair", "Bo")]
    [(chair, _ada)] = list_seat_holders([board.seats["Chair"]], today_here())
    assert chair.role is Role.CHAIR
    assert is_elected_term(chair)
    assert appointment_text(chair) == "Board (chair)"
    assert "Office to fill: Treasurer (Board)." in loads(find_certificate(decision.id).document)["sentences"]


def test_an_election_goes_by_the_kind_of_a_seat_and_not_by_its_name(board):
    get_seat(board.seats["Vice chair"]).label = "Tesorero"
    get_seat(board.seats["Seat 4"]).label = "Treasurer's table"
    board.elect(None, "Ada", "Bo")
    assert board.holders() == [("Seat 4", "Ada")]


def test_ordinary_seats_are_no_offices(board):
    vote = board.open(board.prepare(None, "Ada", "Bo", "Cy", seats=3))
    decision = board.decide(vote, "Ada Bo Cy", "Ada Bo Cy", "Ada Bo Cy", "Ada Bo", "Ada")
    assert board.holders() == [("Seat 4", "Ada"), ("Seat 5", "Bo")]
    seat_one(board.staff, decision, "Cy", seat_id=board.seats["Treasurer"])
    assert ("Treasurer", "Cy") in board.holders()


@pytest.mark.parametrize("first", ["Chair", None])
@pytest.mark.parametrize("ada", ["Ada", OptionDraft("Ada", email="ada@elsewhere.example")])
def test_who_was_just_elected_leaves_the_ballot_for_an_ordinary_seat(board, first, ada):
    vote = board.prepare(None, ada, "Bo", "Cy")
    board.elect(first, ada, "Abe")
    board.open(vote)
    assert [option.label for option in get_contest(vote.id).standing] == ["Bo", "Cy"]


def test_who_has_won_an_office_since_does_not_move_up(board):
    board.rule = story.adopt(board.house, story.simple(), terms=Terms(purpose="election"))
    decision = board.decide(board.open(board.prepare(None, "Ada", "Bo", "Cy")), "Bo Ada Cy", "Bo Ada", "Bo")
    board.elect("Chair", "Ada", "Abe")
    assert decline_seat(board.staff, decision, "Bo", move_up=True) == "Cy"


@pytest.mark.parametrize(("days_left", "today"), [(10, "Chair"), (600, "Seat 4")])
def test_an_ordinary_seat_waits_only_for_an_office_that_ends_soon(board, days_left, today):
    board.sit("Ada", "Chair", days_left=days_left)
    board.elect(None, "Ada", "Bo")
    assert (board.holders(), board.holders(11)) == ([(today, "Ada")], [("Seat 4", "Ada")])


def test_an_office_is_one_seat(board):
    with pytest.raises(InputError, match="An office can be held by only one person"):
        board.prepare("Chair", "Ada", "Bo", seats=2)


@pytest.mark.parametrize(("office", "seat"), [("Chair", "Chair"), (None, "Seat 4")])
@pytest.mark.parametrize("winner", ["Ada", "Bo"])
def test_the_new_term_follows_the_running_one_however_far_off(board, office, seat, winner):
    board.sit("Ada", seat, days_left=160)
    board.sit("Cy", "Seat 5", days_left=500)
    decision = board.elect(office, winner, "Abe")
    seat_elected(board.staff, decision, on=today_here())
    assert (seat, "Ada") in board.holders(160)
    [(appointment, user)] = list_seat_holders([board.seats[seat]], today_here() + 161 * DAY, coming=True)
    assert (user.name, appointment.valid_from) == (winner, today_here() + 161 * DAY)


def test_a_winner_counts_for_the_limit_in_a_run_off_that_was_prepared_before(board):
    board.body.most_seats = 1
    first = board.open(board.prepare("Treasurer", "Abe", "Bo", "Cy"))
    board.decide(first, "Abe", "Abe", "Bo", "Bo", "Cy")
    board.elect("Vice chair", "Ada", "Cy")
    decision = board.decide(board.open(find_further(first)), "Abe", "Abe", "Abe", "Bo", "Bo")
    assert loads(decision.result)["count"]["passed_over"] == ["Abe"]
    assert board.holders() == [("Treasurer", "Bo"), ("Vice chair", "Ada")]


def test_a_winner_whose_term_is_to_come_counts_for_elections_and_appointments(board):
    board.body.most_seats = 1
    board.sit("Bo", "Chair", days_left=160)
    board.elect("Chair", "Ada", "Cy")
    assert board.elect("Treasurer", "Abe", "Cy").outcome != "elected"
    treasurer = board.seats["Treasurer"]
    with pytest.raises(RuleBrokenError, match="Member M01 already holds Chair"):
        appoint(board.staff, board.people["Abe"], Capacity.SEAT, Role.SEAT, valid_from=today_here(), seat_id=treasurer)


def test_terms_that_do_not_overlap_leave_room_and_nobody_stays_on_over_the_limit(board):
    board.body.most_seats = 1
    board.sit("Ada", "Chair", days_left=160)
    board.sit("Bo", "Treasurer", days_left=160)
    board.elect("Treasurer", "Abe", "Cy")
    assert board.holders(160) == [("Chair", "Ada"), ("Treasurer", "Bo")]
    assert board.holders(161) == [("Treasurer", "Abe")]


@pytest.mark.parametrize("days_left", [-10, None])
@pytest.mark.parametrize("days_later", [0, 5])
def test_nobody_sits_twice_and_an_annulment_gives_both_seats_back(board, days_left, days_later):
    board.body.most_seats = 1
    board.sit("Bo", "Chair", days_left=days_left)
    board.sit("Ada", "Vice chair", days_left=300)
    decision = board.elect("Chair", "Ada", "Cy")
    assert board.holders() == [("Chair", "Ada")]
    with clock.frozen_at(decision.declared_at + days_later * DAY):
        effects = annul(board.staff, decision, reason="Miscounted").effects
        assert board.holders() == [("Chair", "Bo"), ("Vice chair", "Ada")]
    assert "Bo keeps the seat Chair." in effects


def test_an_annulment_does_not_revive_the_seat_of_another_annulled_election(board):
    decisions = [board.elect("Vice chair", "Ada", "Bo"), board.elect("Chair", "Ada", "Bo")]
    assert board.holders() == [("Chair", "Ada")]
    for decision in decisions:
        annul(board.staff, decision, reason="No notice")
    assert board.holders() == []


def test_a_winner_without_an_account_is_invited_and_sits_on_accepting(board):
    board.sit("Bo", "Chair", days_left=-10)
    decision = board.elect(
        "Chair", OptionDraft("Nora", email="nora@example.org"), OptionDraft("Ian", email="i@example.org")
    )
    detail = get_contest(decision.vote_id)
    [place] = plan_seats(decision, detail, today_here())
    assert (place.appointment.user.email, board.holders()) == ("nora@example.org", [])
    agree(board.staff, place.appointment)
    assert board.holders() == [("Chair", "Nora")]


@pytest.mark.parametrize("stays", [True, False])
@pytest.mark.parametrize("has_fixed_end", [True, False])
def test_refusing_the_invitation_declines_the_seat(lite_app, board, stays, has_fixed_end):
    board.body.stays = stays
    holder = board.sit("Bo", "Chair", days_left=10)
    last_day = today_here() + 10 * DAY
    days = (last_day, None) if has_fixed_end else (None, last_day)
    holder.valid_to, holder.term_to = days
    decision = board.elect("Chair", OptionDraft("Nora", email="nora@example.org"), "Cy")
    [place] = plan_seats(decision, get_contest(decision.vote_id), today_here())
    refuse(board.staff, place.appointment)
    assert (holder.valid_to, holder.term_to) == days
    seats = f"/votes/{decision.vote_id}/seats"
    staff = lite_app.test_client().as_user(board.house.staff_user.id)
    db.session.commit()
    assert leads_to(staff.get("/"), seats)


@pytest.mark.parametrize("awaits", [None, Awaits.PERSON])
def test_everybody_who_makes_way_for_a_winner_is_told_once(board, awaits):
    board.body.most_seats = 1
    board.sit("Ada", "Chair", days_left=-10)
    board.sit("Bo", "Treasurer", days_left=None).awaits = awaits
    board.sit("Cy", "Seat 4", days_left=-10)
    board.elect("Treasurer", "Abe", "Cy")
    told = [mail for mail in stored(Mail) if mail.key.startswith("ended:")]
    assert [mail.to for mail in told] == [board.people[name].email for name in ("Bo", "Ada")]
    assert ["Abe" in mail.text for mail in told] == [True, False]


def test_the_page_for_leaving_leads_to_declining_and_the_decision_then_says_so(lite_app, board):
    board.sit("Bo", "Chair", days_left=-10)
    decision = board.elect("Chair", "Ada", "Cy")
    seats, register = f"/votes/{decision.vote_id}/seats", f"/decisions/{decision.number}"
    notice = f"declined-{list_options(decision.vote_id)[0].id}"
    leaving = f"/people/{board.people['Ada'].id}/leaving"
    staff = lite_app.test_client().as_user(board.house.staff_user.id)
    db.session.commit()
    assert leads_to(staff.get(leaving), f"{seats}?declining=yes")
    assert not has(staff.get(register), notice)
    answer = staff.post(seats, data={"declines": "Ada"}, follow_redirects=True).text
    assert 'id="no-runner-up"' in answer
    assert 'id="move-up-' not in answer
    assert "Bo keeps the seat Chair." in answer
    assert not leads_to(staff.get(leaving), f"{seats}?declining=yes")
    assert has(staff.get(register), notice)
    assert has(staff.get(f"{register}/dossier"), notice)


def test_an_office_is_not_filled_again_while_its_winner_waits(board):
    decision = board.elect("Chair", OptionDraft("Nora"), "Bo")
    again = board.prepare("Chair", "Ada", "Bo")
    with pytest.raises(RuleBrokenError, match="Nora was elected to this office"):
        board.open(again)
    decline_seat(board.staff, decision, "Nora", move_up=False)
    assert board.open(again).opens_at


def test_a_winner_begins_earlier_if_the_holder_has_left(board):
    holder = board.sit("Bo", "Chair", days_left=300)
    decision = board.elect("Chair", "Ada", "Cy")
    with pytest.raises(RuleBrokenError, match="Ada is due to take up the seat “Chair"):
        board.open(board.prepare("Chair", "Abe", "Cy"))
    end_appointment(board.staff, holder)
    seat_one(board.staff, decision, "Ada", seat_id=None)
    assert board.holders() == board.holders(301) == [("Chair", "Ada")]


@pytest.mark.parametrize(
    ("office", "candidate", "refusal"),
    [("Chair", "Cy", "same office"), ("Treasurer", "Ada", "same office"), ("Treasurer", "Abe", "Member M01 could win")],
)
def test_two_elections_are_not_open_at_once_if_their_results_could_clash(board, office, candidate, refusal):
    board.body.most_seats = 1
    board.open(board.prepare("Chair", "Ada", "Bo"))
    with pytest.raises(RuleBrokenError, match=refusal):
        board.open(board.prepare(office, candidate))
    assert board.open(board.prepare("Vice chair", "Cy")).opens_at


def test_the_particulars_stay_as_they_were_and_every_round_has_its_ballots(board):
    first = board.open(board.prepare("Chair", "Ada", "Bo", "Cy"))
    assert rules_of(get_contest(first.id))[0] == "Approval voting: choose several."
    board.decide(first, "Ada", "Ada", "Bo", "Bo", "Cy")
    run_off = board.open(find_further(first))
    method = rules_of(get_contest(run_off.id))[0]
    assert method == "Approval voting: each voter can choose several options, and those with the most votes win."
    decision = board.decide(run_off, "Ada", "Ada", "Bo", "", "")
    result = loads(decision.result)
    assert remarks(result["count"], result["ballots"]) == ["Ballots: 3 valid, 2 blank, 0 invalid."]
    decline_seat(board.staff, decision, "Ada", move_up=False)
    board.body.name = get_seat(board.seats["Chair"]).label = board.house.members["M01"].name = "Renamed"
    ada = Candidate("Ada", "Member M01", from_floor=False, elected=True, declined_on=today_here().isoformat())
    bo = Candidate("Bo", "Member M02", from_floor=False, elected=False)
    kept = ("name", "locale", "legal_form", "territory", "founded_on", "currency", "help_email", "country")
    profile = {name: getattr(get_cluster(), name) for name in kept}
    with clock.frozen_at(clock.now() + timedelta(minutes=1)):
        change_profile(board.staff, get_cluster(), zone="Pacific/Honolulu", **profile)
        assert today_here().isoformat() != ada.declined_on
    assert describe_elections([run_off.id]) == {run_off.id: Election("Board", "Chair", [ada, bo])}


@pytest.mark.slow
def test_a_winner_declines_and_the_secretariat_lets_the_next_move_up(lite_app, board):
    board.sit("Cy", "Chair", days_left=-10)
    vote = board.open(board.prepare("Chair", "Ada", OptionDraft("Nora")))
    board.decide(vote, "Ada Nora", "Ada Nora", "Ada")
    seats, nomination = f"/votes/{vote.id}/seats", f"/votes/nominations/{list_options(vote.id)[0].id}"
    ada, staff = (lite_app.test_client().as_user(user.id) for user in (board.people["Ada"], board.house.staff_user))
    db.session.commit()
    assert leads_to(ada.get(f"/votes/{vote.id}"), nomination)
    assert has(ada.get(nomination), "declines")
    assert ada.post(nomination, data={"declines_seat": "1"}).status_code == 303
    assert board.holders() == [("Chair", "Cy")]
    assert leads_to(staff.get("/"), seats)
    assert staff.post(seats, data={"declines": "Ada", "move_up": "on"}).status_code == 303
    assert has(staff.get(seats), "unseated")
    assert leads_to(staff.get("/"), seats)
    assert staff.post(seats, data={"name": "Nora", "email": "nora@example.org"}).status_code == 303
    assert not has(staff.get(seats), "unseated")
    assert not leads_to(staff.get("/"), seats)


@pytest.mark.slow
def test_the_form_names_the_office(lite_app, board):
    staff, chair = lite_app.test_client().as_user(board.house.staff_user.id), board.seats["Chair"]
    board.sit("Cy", "Chair", days_left=160)
    board.body.most_seats = 1
    typed = {"asked": "persons", "title": "Chair", "text": "We elect.", "profile": "rule", "method": "approval"}
    typed |= {"body": f"{board.body.id}:{chair}", "seats": "1", "order": "fixed", "electorate": ""}
    for row, name in enumerate(("Ada", "Bo")):
        typed |= {f"options-{row}-person": board.people[name].id, f"options-{row}-label": ""}
    db.session.commit()
    address = staff.post("/votes/options/new", data=typed).location
    prepared = staff.get(address).text
    assert "Office to be filled: Chair (Board)." in prepared
    assert "after Cy&#39;s term ends" in prepared


@pytest.mark.slow
@pytest.mark.parametrize(
    ("leaves_in", "acts_for_another", "is_warned"), [(31, False, True), (32, False, False), (31, True, False)]
)
def test_a_winner_whose_member_leaves_before_the_term_is_pointed_out(
    lite_app, board, leaves_in, acts_for_another, is_warned
):
    board.sit("Cy", "Chair", days_left=30)
    leaver = board.house.members["M02"]
    move_member(SYSTEM, leaver, MemberStatus.RESIGNED, on=today_here() + leaves_in * DAY, reason="Closes", document="")
    if acts_for_another:
        factories.appointment(
            board.people["Bo"], Capacity.MEMBER, Role.ALTERNATE, member_id=board.house.members["M04"].id
        )
    vote_id = board.elect("Chair", "Bo", "Ada").vote_id
    pages = (f"/votes/{vote_id}", f"/votes/{vote_id}/seats", f"/bodies/{board.body.id}")
    warning = f"{leaver.name} is no longer a member"
    staff = lite_app.test_client().as_user(board.staff.user_id, "staff")
    db.session.commit()
    assert [warning in staff.get(page).text for page in pages] == [is_warned] * 3


@pytest.mark.slow
def test_ballot_result_and_certificate_name_the_office(lite_app, board):
    board.body.most_seats = 1
    board.sit("Cy", "Chair", days_left=160)
    decided = board.elect("Treasurer", "Bo", "Ada").vote_id
    running = board.open(board.prepare("Chair", "Ada", "Bo")).id
    voter = lite_app.test_client().as_user(board.house.delegates["M05"].id)
    db.session.commit()
    ballot = voter.get(f"/votes/{running}").text
    assert "Office to be filled: Chair (Board)." in ballot
    assert "If elected, Bo will give up the seat Treasurer." in ballot
    for page in ("", "/certificate"):
        assert "Office to be filled: Treasurer (Board)." in voter.get(f"/votes/{decided}{page}").text
