"""Elections as statutes write them, in the room and online; each is counted again from its exported files."""

import json
from datetime import date, timedelta

import pytest

from govern.counting.command import run
from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.item_votes import attach_vote
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.actions.bodies import change_rules
from govern.people.bodies.actions.seats import add_seat
from govern.services.audit.actions import seal
from govern.services.audit.signals import checks
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.actions.declining import decline_seat
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import find_further, get_contest, list_options
from govern.voting.elections.queries.seats import plan_seats
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.votes.actions.closing import end_complete_votes
from govern.voting.votes.actions.declaring import declare, declare_due
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.queries.counting import count_bytes
from govern.voting.votes.queries.votes import get_vote, get_vote_detail
from govern.voting.votes.rules.ballots import read_fields
from tests.support import factories as make
from tests.support import secrecy
from tests.support.assembly import NAMES, Assembly
from tests.support.room import SWAP, fields

pytestmark = pytest.mark.ci

HERE = NAMES[:7]
STATUTES = {"purpose": "election", "majority": "valid", "repeat_tie": True}


@pytest.fixture
def hall(app, at_d):
    return Assembly(app)


def prepare(hall, options, terms, method=Method.PLURALITY, **given):
    staff = hall.house["staff"]
    motion = draft_motion(staff, title="Board", text="The assembly elects.", mover="", subjects=())
    options = [OptionDraft(each) if isinstance(each, str) else each for each in options]
    draft = ContestDraft(OptionKind.PERSONS, method, options, **given)
    vote = prepare_contest(staff, motion, get_profile(hall.adopt("election", terms)), draft)
    for option in list_options(vote.id):
        answer_nomination(staff, option, Standing.ACCEPTED)
    return vote.id


def meet(hall, vote):
    attach_vote(hall.house["staff"], hall.item(3), vote)
    hall.call()
    hall.mark(*HERE)


def results(hall, tmp_path, votes=None):
    """(outcome, winners) of each ballot, which the command, the bundle and the self-checks all agree with."""
    found = []
    with hall.at():
        db.session.commit()
        seal()
        db.session.commit()
    for vote in votes or [each.id for each in hall.votes(3)]:
        decision = get_vote_detail(vote).decision
        stored, file = json.loads(decision.result)["count"], tmp_path / "vote.json"
        with hall.at(0):
            file.write_bytes(count_bytes(get_vote(vote)))
        assert json.loads(run(str(file), stored["method"], as_json=True)[1]) == stored
        outcome = decision.outcome
        assert verify(hall.get(f"/decisions/{decision.number}/bundle.zip").data).faults == []
        assert [hall.get(f"/votes/{vote}{page}").status_code for page in ("", "/certificate")] == [200, 200]
        found.append((outcome, stored["winners"]))
    with hall.at(0):
        assert [fault for check in checks.receivers() for fault in check().faults] == []
    return found


@pytest.mark.slow
def test_hands_a_run_off_its_repeat_and_then_the_lot(hall, tmp_path):
    meet(hall, prepare(hall, ["Ada", "Bo", "Cy"], Terms(**STATUTES)))
    counting = hall.press(hall.block(3), "Put to the vote", "Show of hands")
    counting = hall.press(counting, "Close with these totals", marks1=4, marks2=3, marks3=1, blank=0)
    assert "You counted 8 ballots" in counting
    assert "is 7." in counting
    block = hall.press(counting, "Close with these totals", marks1=3, marks2=2, marks3=1, blank=1)
    for _ballot in range(2):
        block = hall.press(
            block, "Put to the vote", "Show of hands", "Close with these totals", marks1=3, marks2=3, blank=0
        )
    key = hall.votes(3)[-1].id
    lot, labels = get_contest(key).tie_order, get_contest(key).paper.labels
    assert results(hall, tmp_path) == [("further_ballot", []), ("further_ballot", []), ("elected", lot[:1])]
    assert (labels, get_vote_detail(key).motion.title) == (("Ada", "Bo"), "Board, ballot 3")


@pytest.mark.slow
def test_candidates_withdraw_under_the_item_before_and_during_the_ballot(hall, tmp_path):
    vote = prepare(hall, ["Ada", "Bo", "Cy", "Di"], Terms())
    meet(hall, vote)
    keys, address = [one.id for one in list_options(vote)], f"/meetings/items/{hall.items[2]}/ballot/candidates"
    assert f'value="{keys[3]} declined"' in hall.press(hall.block(3), "Put to the vote")
    assert [hall.post(address, vote=vote, option=key).status_code for key in ("", keys[3])] == [409, 303]
    counting, hana = hall.press(hall.block(3), "Put to the vote", "Vote on phones"), hall.client("hana")
    assert (address in counting, get_contest(vote).paper.labels) == (True, ("Ada", "Bo", "Cy"))
    for name, mark in (("owen", 1), ("dora", 1)):
        hall.post(f"/votes/{vote}/marks", hall.client(name), mark=mark)
    hall.post(address, vote=vote, option=keys[0])
    with hall.at():
        refused, review = (hana.post(f"/votes/{vote}/marks/check", data={"mark": n}, headers=SWAP) for n in (1, 2))
    assert (refused.status_code, refused.text.count("Ada has withdrawn"), "<nav" in refused.text) == (422, 2, False)
    assert (f'hx-target="#ballots-{vote}"' in review.text, "<nav" in review.text) == (True, False)
    hall.post(f"/votes/{vote}/marks", hana, mark=2)
    hall.press(counting, "Close and count", "Close and count")
    assert results(hall, tmp_path) == [("elected", ["Bo"])]


@pytest.mark.parametrize("stays", [False, True])
@pytest.mark.slow
def test_whoever_is_elected_while_a_colleague_still_sits_follows_that_colleague(hall, stays):
    house, staff = hall.house, hall.house["staff"]
    change_rules(staff, house.board, most_seats=1, term_months=0, stays=stays)
    seats = [add_seat(staff, house.board, position=position, label=f"Seat {position}").id for position in (8, 9)]
    colleague, last = make.user(name="Colleague"), hall.now.date() + timedelta(days=20)
    make.appointment(colleague, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members["M04"])
    appointment = make.appointment(colleague, Capacity.SEAT, Role.SEAT, seat_id=seats[1])
    appointment.term_to, appointment.valid_to = (last, None) if stays else (None, last)
    options = [OptionDraft(name, user_id=house.people[name]) for name in ("dora", "emil", "fay")]
    vote = prepare(hall, options, Terms(), Method.APPROVAL, seats=2, body_id=house.board.id)
    meet(hall, vote)
    numbers = {"marks1": 6, "marks2": 5, "marks3": 1, "valid": 7, "blank": 0}
    hall.press(hall.block(3), "Put to the vote", "Show of hands", "Close with these totals", **numbers)
    assert f"/votes/{vote}/seats" not in hall.get("/").text
    seated = list_seat_holders(seats, hall.now.date(), coming=True)
    assert [
        (user.name, appointment.seat_id, appointment.valid_from)
        for appointment, user in seated
        if user.name != "Colleague"
    ] == [
        ("Emil", seats[0], hall.now.date()),
        ("Dora", seats[1], last + timedelta(days=1)),
    ]


@pytest.mark.slow
def test_a_miscount_takes_its_run_off_along(hall):
    meet(hall, prepare(hall, ["Ada", "Bo", "Cy"], Terms(**STATUTES)))
    numbers = {"marks1": 3, "marks2": 2, "marks3": 2, "blank": 0}
    block = hall.press(hall.block(3), "Put to the vote", "Show of hands", "Close with these totals", **numbers)
    counting = hall.press(block, "Miscounted?", "Show of hands", miscount="One hand was missed.")
    hall.press(counting, "Close with these totals", **numbers | {"marks1": 4, "marks3": 1})
    assert [(bool(vote.annulled_at), get_vote_detail(vote.id).decision.outcome) for vote in hall.votes(3)] == [
        (True, "further_ballot"),
        (False, "elected"),
    ]


@pytest.mark.slow
def test_a_secret_election_on_paper_takes_no_phone_and_needs_two_tellers(hall, tmp_path):
    vote = prepare(hall, ["Ada"], Terms(secrecy="secret"))
    meet(hall, vote)
    address = f"/meetings/items/{hall.items[2]}/ballot"
    by_hands = hall.post(address, **fields(hall.get(f"{address}?vote={vote}", headers=SWAP).text, room="hands"))
    assert by_hands.status_code == 422
    counting = hall.press(hall.block(3), "Put to the vote", "On paper")
    assert hall.post(f"/votes/{vote}/marks", hall.client("hana"), choice="yes").status_code == 409
    with hall.at(), pytest.raises(RuleBrokenError, match="on paper"):
        cast_content(hall.house["hana"], vote, {"choice": "yes"})
    numbers = {"marks1": 2, "against": 3, "blank": 1, "invalid": 1, "-teller": "Rui Paz"}
    counting = hall.press(counting, "Close with these totals", **numbers, second_teller="ada")
    assert hall.votes(3)[0].declared_at is None
    counted = hall.press(counting, "Close with these totals", **numbers, second_teller="Eva Luz")
    assert "Rui Paz; Eva Luz" in counted
    assert "Invalid ballots: 1. Total cast: 7." in hall.get(f"/votes/{vote}/count").text
    assert "Left out as invalid: 1. Cast in all: 7." in hall.get(f"/votes/{vote}/certificate").text, "as it is stored"
    assert results(hall, tmp_path) == [("vacant", [])]


@pytest.mark.slow
def test_a_secret_run_off_on_phones_has_the_same_key_holders(hall, tmp_path, monkeypatch):
    secrecy.quick(monkeypatch)
    vote = prepare(hall, ["Ada", "Bo", "Cy"], Terms(secrecy="secret", **STATUTES))
    other = secrecy.trustees("Second holder")[0]
    secrecy.name_holders(hall.house["staff"], get_vote(vote), [hall.house["staff"].user_id, other.user_id], needed=2)
    for holder in (hall.house["staff"], other):
        secrecy.set_passphrase(holder, get_vote(vote), secrecy.derive_key(secrecy.PASSPHRASE))
    meet(hall, vote)
    block = hall.block(3)
    for marks in ("1123", "221"):
        counting, vote = hall.press(block, "Put to the vote", "Vote on phones"), hall.votes(3)[-1].id
        for name, mark in zip(HERE, marks, strict=False):
            assert hall.post(f"/votes/{vote}/marks", hall.client(name), mark=mark).status_code == 303
        assert hall.post(f"/votes/{vote}/marks", hall.client("jon"), mark=1).status_code == 409
        sealed = hall.press(counting, "Close and count", "Close and count")
        hall.press(sealed, "Use my passphrase", passphrase=secrecy.PASSPHRASE)
        waiting = f"/meetings/items/{hall.items[2]}/ballot?vote={vote}&waiting=1"
        assert hall.get(waiting, headers=SWAP).status_code == 204
        with hall.at():
            secrecy.give(get_vote(vote), other, secrecy.PASSPHRASE)
            db.session.commit()
        block = hall.get(waiting, headers=SWAP).text
    assert results(hall, tmp_path) == [("further_ballot", []), ("elected", ["Bo"])]


@pytest.mark.slow
def test_online_the_limit_a_withdrawal_an_early_end_and_a_declined_seat(hall, tmp_path):
    house, staff = hall.house, hall.house["staff"]
    change_rules(staff, house.board, most_seats=1, term_months=0, stays=False)
    for position in (8, 9):
        add_seat(staff, house.board, position=position, label=f"Seat {position}")
    colleague = make.user(name="Colleague")
    make.appointment(colleague, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members["M04"])
    people = {name: house.people[name] for name in ("hana", "dora", "emil", "fay", "gil")} | {"colleague": colleague.id}
    options = [OptionDraft(name, user_id=key) for name, key in people.items()]
    terms = Terms(may_change=False, ends_early=True, least_days=2, **STATUTES)
    vote = prepare(hall, options, terms, Method.APPROVAL, seats=2, body_id=house.board.id)
    with hall.at():
        open_vote(staff, get_vote(vote), closes_at=hall.now + timedelta(days=14))
        for name, marks in zip(NAMES, [[2, 3, 4, 5, 6]] * 5 + [[2, 3, 5, 6], [2, 5, 6], [2, 5]], strict=False):
            cast_content(house[name], vote, {"approve": marks})
        db.session.commit()
    assert get_contest(vote).frozen["conditions"]["limits"] == [
        {"name": "Clinic M04", "seats": 1, "options": ["colleague", "dora"]}
    ]
    hall.post(f"/votes/nominations/{list_options(vote)[4].id}", hall.client("gil"), standing="withdrawn")
    assert hall.post(f"/votes/{vote}/marks", hall.client("jon"), mark=5).status_code == 422
    assert hall.post(f"/votes/{vote}/marks", hall.client("jon"), mark=1).status_code == 303
    for days, ended in ((2, 0), (1, 1)):
        with hall.at(days * 24 * 60):
            assert (end_complete_votes(), declare_due()) == (ended, ended)
    hall.staff = hall.app.test_client().as_user(house.people["petra"])
    assert results(hall, tmp_path, [vote]) == [("elected", ["dora", "emil"])]
    assert find_further(get_vote(vote)) is None
    hall.post(f"/votes/{vote}/seats", declines="emil", move_up="on")
    assert "fay will take the seat instead" in hall.get(f"/votes/{vote}/certificate").text
    assert hall.post(f"/votes/{vote}/seats").status_code == 303
    db.session.expire_all()
    places = plan_seats(get_vote_detail(vote).decision, get_contest(vote), hall.now.date())
    assert [(place.label, place.sits_already) for place in places] == [("dora", True), ("fay", True)]
    assert results(hall, tmp_path, [vote]) == [("elected", ["dora", "emil"])]


@pytest.mark.slow
def test_a_corrected_count_cannot_change_who_is_in_the_run_off(hall):
    vote = prepare(hall, ["Ada", "Bo", "Cy"], Terms(**STATUTES))
    meet(hall, vote)
    totals = {"marks1": 3, "marks2": 2, "marks3": 1, "blank": 1}
    hall.press(hall.block(3), "Put to the vote", "Show of hands", "Close with these totals", **totals)
    assert hall.correct(3, vote, marks2=1, marks3=2).status_code == 422
    assert hall.correct(3, vote, marks1=2, marks2=3).status_code == 303


@pytest.mark.slow
def test_who_moves_up_follows_the_corrected_count(hall):
    vote = prepare(hall, ["Ada", "Bo", "Cy"], Terms("election"), body_id=hall.house.board.id)
    meet(hall, vote)
    totals = {"marks1": 4, "marks2": 2, "marks3": 1, "blank": 0}
    hall.press(hall.block(3), "Put to the vote", "Show of hands", "Close with these totals", **totals)
    hall.correct(3, vote, marks2=1, marks3=2)
    with hall.at():
        decline_seat(hall.house["staff"], get_vote_detail(vote).decision, "Ada", move_up=True)
    assert list_options(vote)[0].successor == "Cy"


@pytest.mark.slow
def test_a_term_without_an_end_does_not_begin_again_with_a_re_election(hall):
    board = hall.house.board
    seat = make.seat(board, 8, "Treasurer")
    treasurer = make.user(name="Tess")
    term = make.appointment(treasurer, Capacity.SEAT, Role.SEAT, seat_id=seat.id)
    term.valid_from = date(2026, 6, 1)
    options = [OptionDraft("Tess", user_id=treasurer.id), "Bo"]
    meet(hall, prepare(hall, options, Terms("election"), body_id=board.id, office_id=seat.id))
    totals = {"marks1": 6, "marks2": 1, "blank": 0}
    hall.press(hall.block(3), "Put to the vote", "Show of hands", "Close with these totals", **totals)
    for address in ("~/minutes", "/decisions/2026-001/certificate"):
        assert "Tess has held the seat since Mon 1 Jun 2026 and stays in office." in hall.read(address)


def test_the_meeting_shows_a_ranked_election_as_duels(hall):
    vote = prepare(hall, ["Ada", "Bo"], Terms("election"), Method.SCHULZE)
    meet(hall, vote)
    with hall.at():
        open_vote(hall.house["staff"], get_vote(vote), closes_at=hall.now + timedelta(days=14))
        for name, order in zip(HERE, [("1", "2")] * 5 + [("2", "1")] * 2, strict=True):
            marks = {"rank-1": [order[0]], "rank-2": [order[1]]}
            cast_content(hall.house[name], vote, read_fields(get_contest(vote).paper, marks))
    with hall.at(15 * 24 * 60):
        declare(hall.house["staff"], get_vote(vote))
    assert "Ada: 5 : 2 (Bo)" in hall.read("~")
    assert "Bo: 2 : 5 (Ada)" in hall.read("~")
