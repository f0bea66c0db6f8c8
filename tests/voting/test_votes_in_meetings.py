"""From an agenda item to its numbered decision while people meet, as the secretariat presses it."""

from dataclasses import replace
from datetime import timedelta
from json import loads

import pytest

from govern.counting.command import run
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import RuleBrokenError
from govern.kernel.zips import unpack
from govern.meetings.actions.agenda import note_outcome
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.models import AgendaItem
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.lifecycle import Mark, Outcome
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.overview.rules.verification.room import room_faults
from govern.people.accounts.models import User
from govern.people.interests.actions import ask_yearly, confirm
from govern.services.audit.actions import seal
from govern.services.audit.signals import checks
from govern.voting.bylaws.actions.versions import adopt_ordinary
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.proxies.actions.granting import answer_proxy, grant_proxy
from govern.voting.votes.actions.calls import open_due_calls
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.actions.mails import _state_facts
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.checks import check_present
from govern.voting.votes.queries.notes import list_carriers
from govern.voting.votes.queries.votes import get_vote_detail
from govern.voting.votes.routes.results import glance_at
from tests.support.meetings import START, found, hold, vote_on
from tests.support.pages import figures, figures_in, notices, wrong_fields
from tests.support.room import Room, hand

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]


@pytest.fixture
def house(app, at_d):
    house = found()
    for body in (house.board, house.assembly):
        adopt_ordinary(house["staff"], body)
    db.session.commit()
    return house


@pytest.fixture
def room(app, house):
    return Room(app, house)


def test_four_presses_from_item_to_decision(room):
    with room.at():
        minutes = room.staff.get(f"/meetings/{room.meeting}/minutes/edit").text
    assert f'href="/meetings/items/{room.item}/ballot?vote=new"' in minutes
    words = room.get().text
    assert "Choose between two offers." in words
    hands = room.post("", words, room="hands").text
    marked = room.post("/close", hands, others="yes").text
    assert room.decision() is None
    closed = room.post("/close", marked).text
    assert "Decision 2026-001" in closed
    assert "Adopted" in closed
    decision = room.decision()
    assert (decision.outcome, decision.title) == ("adopted", "Room for the secretariat")
    assert loads(decision.result)["criteria"][0]["yes"] == "2"


def test_a_vote_left_open_shows_no_result_until_it_is_counted(room):
    hands = room.opened()
    path = f"/votes/{room.vote().id}"
    room.now += timedelta(hours=4)
    with room.at():
        assert 'id="left-open"' in room.staff.get(path).text
        assert room.staff.get(f"{path}/count").status_code == 409
        assert room.staff.get(f"{path}/certification").status_code == 409
    room.post("/close", hands)
    assert room.decision().outcome == "adopted"
    with room.at():
        assert 'id="left-open"' not in room.staff.get(path).text


def test_an_email_names_no_closing_time_for_a_vote_in_the_room(room):
    room.opened("phones")
    with room.at():
        (fact,) = _state_facts(room.vote())
    assert "chair" in fact.value


def test_whoever_is_present_without_voting_is_shown_in_the_base(room):
    hands = room.opened()
    room.post("/close", hands, **{hand(hands, "Board: Clinic M02"): "none"})
    rule = get_vote_detail(room.vote().id).rule
    stored = loads(room.decision().result)
    assert glance_at(rule, stored).bars[0].outside[-1][2] == 2
    # The same hands under a majority of those present.
    rule = replace(rule, criteria=(replace(rule.criteria[0], base="present"),))
    stored["criteria"][0]["base"] = "2"
    glance = glance_at(rule, stored)
    assert "50% of the votes represented" in glance.headline
    assert [number for _kind, _word, number in glance.bars[0].parts] == [1, 0, 0, 1]


def test_what_is_put_to_the_vote_was_reached(room):
    with room.at():
        note_outcome(room.house["staff"], db.session.get_one(AgendaItem, room.item), Outcome.NOT_REACHED)
        db.session.commit()
    room.opened()
    assert db.session.get_one(AgendaItem, room.item).outcome is None


def test_nobody_votes_by_what_the_list_proposes(room):
    hands = room.post("", room.get().text, room="hands").text
    assert " checked" not in hands
    refused = room.post("/close", hands, **{hand(hands, "Board: Clinic M02"): "no"})
    assert refused.status_code == 422
    assert "No vote has been entered for: Board: Clinic M01." in refused.text
    assert refused.text.count(" checked") == 1
    room.post("/close", room.post("/close", refused.text, others="yes").text)
    result = loads(room.decision().result)["criteria"][0]
    assert (result["yes"], result["no"]) == ("1", "1")


def test_a_meeting_does_not_end_while_it_votes(room):
    room.opened()
    with room.at():
        assert "The vote on item 1 is open." in room.staff.post(f"/meetings/{room.meeting}/end").text


def test_exceptions_are_marked_by_one_press_each_and_the_ballots_are_named(room):
    hands = room.opened()
    assert hands.count(" checked") == 2
    against = room.post("/close", hands, **{hand(hands, "Board: Clinic M02"): "no"})
    assert "Rejected" in against.text
    with room.at():
        roll = room.staff.get(f"/votes/{room.vote().id}/roll").text
    assert ("Against" in roll, "For" in roll) == (True, True)


def test_who_sits_there_silent_makes_the_quorum_and_stands_in_the_count_file(room, tmp_path):
    """Two of three seats are there, one of them votes: enough to decide, as the meeting minutes would say."""
    hands = room.opened()
    room.post("/close", hands, **{hand(hands, "Board: Clinic M02"): "none"})
    assert room.decision().outcome == "adopted"
    with room.at():
        file = tmp_path / "vote.json"
        file.write_bytes(room.staff.get(f"/votes/{room.vote().id}/count-file").data)
    electors = loads(file.read_text())["electors"]
    assert [(one["vote"], one["present"]) for one in electors] == [("yes", True), (None, True), (None, False)]
    _status, again, _errors = run(str(file), "motion", as_json=True)
    assert loads(again) == loads(room.decision().result)


def test_one_elector_has_one_ballot_whether_by_phone_or_by_hand(room):
    hands = room.opened()
    with room.at():
        owen = room.app.test_client().as_user(room.house.people["owen"], f"seat:{room.house.seats['owen_seat']}")
        assert owen.post(f"/votes/{room.vote().id}/ballots", data={"choice": "no"}).status_code == 303
    room.post("/close", hands)  # the list still has everybody for it
    result = loads(room.decision().result)["criteria"][0]
    assert (result["yes"], result["no"]) == ("1", "1")


def test_on_phones_silence_is_no_yes(room):
    page = room.opened("phones")
    assert figures_in(page, f"turnout-{room.item}")[:2] == ["2", "0"], "in the room, and voted"
    asked = room.post("/close", page)
    assert (asked.status_code, room.decision()) == (422, None), "ballots are missing: it asks first"
    room.post("/close", asked.text)
    result = loads(room.decision().result)
    assert (result["outcome"], result["quorum"][0]["took_part"], result["criteria"][0]["yes"]) == ("rejected", "2", "0")


def test_numbers_alone_must_be_those_of_the_room(room):
    hands = room.opened()
    numbers = {f"b{room.item}-{name}": number for name, number in (("yes", "2"), ("no", "1"), ("abstain", "0"))}
    refused = room.post("/close", hands, "numbers", **numbers)
    assert (refused.status_code, figures(notices(refused, "bad"))) == (422, ["3", "2"]), "counted, and in the room"
    room.post("/close", refused.text, "numbers", **numbers | {f"b{room.item}-yes": "1"})
    result = loads(room.decision().result)["criteria"][0]
    assert (result["yes"], result["no"]) == ("1", "1")
    with room.at():
        file = loads(room.staff.get(f"/votes/{room.vote().id}/count-file").data)
        roll = room.staff.get(f"/votes/{room.vote().id}/roll").text
        assert room.staff.get(f"/votes/{room.vote().id}").status_code == 200
    assert sorted((one["id"], one["vote"]) for one in file["electors"]) == [("1", None), ("2", "no"), ("3", "yes")]
    assert roll.count("Not recorded by name") == 3


def test_whoever_comes_in_meanwhile_is_not_taken_for_a_yes(room):
    hands = room.opened()
    room.mark("Irene", Mark.HERE)
    refused = room.post("/close", hands)
    assert refused.status_code == 422
    assert "No vote has been entered for: Board: independent chair" in refused.text
    room.post("/close", refused.text, **{hand(refused.text, "Board: independent chair"): "yes"})
    assert loads(room.decision().result)["criteria"][0]["yes"] == "3"


@pytest.mark.slow
def test_what_the_checks_say_of_a_vote_in_a_meeting(room):
    room.post("/close", room.opened())
    with room.at():
        assert [fault for check in checks.receivers() for fault in check().faults] == []


def test_a_rule_that_needs_days_says_how_to_proceed(room):
    with room.at():
        profile = db.session.scalar(db.select(RuleProfile).where(RuleProfile.body_id == room.house.board.id))
        profile.terms = canonical_text(Terms(least_days=7).to_dict())
        db.session.commit()
    refused = room.post("", room.get().text, room="hands")
    assert refused.status_code == 422
    assert "open for at least 7 days, so it cannot be decided in the meeting. Go to the vote" in refused.text
    assert "Choose between two offers." in refused.text
    assert db.session.scalar(db.select(db.func.count()).select_from(Vote)) == 0


@pytest.mark.parametrize(
    ("days", "late", "refused"),
    [(10, False, ""), (11, False, "The rule requires 11 days"), (10, True, "notice")],
)
def test_the_call_of_the_meeting_gives_notice_of_what_stood_in_it(room, days, late, refused):
    """The meeting was called ten days before; an item that came up in the room had no notice at all."""
    with room.at():
        profile = db.session.scalar(db.select(RuleProfile).where(RuleProfile.body_id == room.house.board.id))
        profile.terms = canonical_text(Terms(notice_days=days).to_dict())
        db.session.get(AgendaItem, room.item).agreed_by = "All who are here" if late else ""
        db.session.commit()
    answer = room.post("", room.get().text, room="hands")
    assert (answer.status_code, refused in answer.text) == (422 if refused else 200, True)
    assert ("This matter cannot be decided today" in answer.text) is bool(refused)


def test_without_scripts_each_step_is_a_page(room):
    asked = room.get(headers={}).text
    opened = room.post("", asked, "form", headers={}, room="hands")
    assert opened.location == f"/meetings/items/{room.item}/ballot?vote={room.vote().id}"
    marked = room.post("/close", room.get(headers={}).text, "hands", headers={}, others="yes").text
    closed = room.post("/close", marked, "hands", headers={})
    assert closed.location.endswith(f"/minutes/edit#item-{room.item}")


def test_the_worker_does_not_declare_what_the_chair_has_not_closed(room):
    room.opened()
    with clock.frozen_at(room.now + timedelta(days=2)):
        assert declare_due() == 0


def exported(room):
    """The decision as a bundle for whoever does not trust the house."""
    while seal():
        db.session.commit()
    db.session.commit()
    return build_bundle([room.decision()], in_folders=False)


def test_who_leaves_for_the_item_is_counted_nowhere_and_named_in_the_minutes(room):
    leaves = {f"b{room.item}-recusals": "Board: Clinic M02: supplier of the offer"}
    hands = room.post("", room.get().text, room="hands", **leaves).text
    assert "Clinic M02" not in hands.partition("<form")[2]
    room.post("/close", room.post("/close", hands, others="yes").text)
    quorum = loads(room.decision().result)["quorum"][0]
    assert (quorum["took_part"], quorum["entitled"]) == ("1", "2")


@pytest.mark.parametrize("numbers", [{}, {"yes": "1", "no": "0", "abstain": "1"}])
def test_an_outsider_finds_the_same_quorum(room, numbers):
    sent = {f"b{room.item}-{name}": number for name, number in numbers.items()}
    room.post("/close", room.opened(), "numbers" if numbers else "", **sent)
    with room.at():
        report = verify(exported(room))
    assert report.faults == []
    assert any("recounted" in line for line in report.checked)


class Assembly(Room):
    """The assembly meets on a vote that was prepared for it: Hana and Owen are there, Grace gave her vote to Hana."""

    def prepare(self, meeting):
        profile = db.session.scalar(db.select(RuleProfile).where(RuleProfile.body_id == self.house.assembly.id))
        profile.terms = canonical_text(Terms(proxies=1).to_dict())
        staff, item = self.house["staff"], list_items(meeting.id)[0]
        motion = draft_motion(staff, title="Dues of 2027", text="As proposed.", mover="", subjects=())
        vote = prepare_vote(staff, motion, profile)
        attach_vote(staff, item, vote.id)
        paper = {"member_id": self.house.members["M03"], "document": "Letter"}
        hana = db.session.get(User, self.house.people["hana"])
        answer_proxy(self.house["hana"], grant_proxy(self.house["grace"], vote, holder=hana, **paper), accept=True)


@pytest.mark.slow
def test_who_carries_a_proxy_raises_a_hand_for_that_member_too(app, house):
    room = Assembly(app, house, body=house.assembly, title="Assembly")
    page = room.get().text
    assert "As proposed." in page
    hands = room.post("", page, room="hands").text
    assert "by proxy: Hana" in hands
    room.post("/close", room.post("/close", hands, others="yes").text, **{hand(hands, "Clinic M03"): "no"})
    result = loads(room.decision().result)
    assert (result["quorum"][0]["took_part"], result["criteria"][0]["no"]) == ("3", "1")
    with room.at():
        assert [row.holder_name for row in list_carriers(room.vote().id)] == ["Hana"]


def test_nobody_is_put_into_the_room_afterwards(room):
    room.post("/close", room.opened())
    with room.at():
        data = exported(room)
        files = dict(unpack(data))
        electors = loads(files["vote.json"])["electors"]
        absent = next(one for one in electors if not one["present"])
        entry = {"action": "vote.closed", "object": ["vote", "1"], "with": {"after": {"present": ["S1", "S2"]}}}
        ballots = loads(files["ballots.json"])["ballots"]
        assert list(room_faults(electors, ballots, [entry], 1)) == []
        absent["present"] = True
        assert list(room_faults(electors, ballots, [entry], 1)) == [
            "vote.json: those present are not those in the log."
        ]
        db.session.execute(db.text("DELETE FROM in_room WHERE elector_id = (SELECT min(elector_id) FROM in_room)"))
        assert len(check_present().faults) == 1


def test_a_vote_is_offered_to_one_meeting_alone_and_never_chosen_beforehand(app, house):
    with clock.frozen_at(START + timedelta(minutes=5)):
        first, second = hold(house), hold(house, title="Another meeting")
        taken, free = vote_on(house).id, vote_on(house).id
        items = [list_items(meeting.id)[0].id for meeting in (first, second)]
        db.session.commit()
        staff = app.test_client().as_user(house.people["petra"])
        assert staff.post(f"/meetings/items/{items[0]}/vote", data={"vote": taken}).status_code == 303
        offered = staff.get(f"/meetings/items/{items[1]}/vote").text
        assert f'value="{taken}"' not in offered
        assert '<option selected value="0">Choose a vote</option>' in offered
        assert f'<option value="{free}">' in offered
        nothing = staff.post(f"/meetings/items/{items[1]}/vote", data={"vote": 0})
        assert wrong_fields(nothing) == ["vote"]
        assert staff.post(f"/meetings/items/{items[1]}/vote", data={"vote": taken}).status_code == 422
        with pytest.raises(RuleBrokenError, match="belongs to another agenda item"):
            attach_vote(house["staff"], db.session.get(AgendaItem, items[1]), taken)


def test_a_second_call_of_another_day_follows_a_vote_that_the_room_could_not_hold(room):
    with room.at():
        profile = db.session.scalar(db.select(RuleProfile).where(RuleProfile.body_id == room.house.board.id))
        profile.terms = canonical_text(Terms(second_call=SecondCall(after_days=14)).to_dict())
        db.session.commit()
    room.mark("Owen", Mark.OUT)
    room.post("/close", room.opened())
    first = room.vote().id
    assert room.decision() is None
    with clock.frozen_at(room.now + timedelta(days=14)):
        assert open_due_calls() == 1
        further = db.session.get_one(Vote, first + 1)
        assert (further.text, loads(further.rule)["quorum"]) == ("Choose between two offers.", [])


def test_whoever_has_to_confirm_interests_first_raises_no_hand(room):
    """By hand nobody gets round what stands before every ballot; it still sits there, for the quorum."""
    with room.at():
        ask_yearly(room.house["staff"], room.now.date())
        confirm(room.house["hana"])
        db.session.commit()
    hands = room.opened()
    assert "has not confirmed their interests this year" in hands
    room.post("/close", hands)
    result = loads(room.decision().result)
    assert (result["quorum"][0]["took_part"], result["criteria"][0]["yes"]) == ("2", "1")
