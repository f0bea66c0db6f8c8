"""An election that was held outside Govern is entered under its item, and seats its slate once it is confirmed."""

from datetime import date, timedelta

import pytest
from lxml import html

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.attendance import end_meeting, mark_rest
from govern.meetings.actions.item_votes import attach_vote, link_vote
from govern.meetings.models import ItemDecision
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.next_agenda import list_left_over
from govern.meetings.rules.approval import find_chair
from govern.meetings.rules.lifecycle import Presence
from govern.people.accounts.actions.people import appoint
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.actions.bodies import change_rules
from govern.people.bodies.queries import list_seats
from govern.services.cluster.queries import day_here, today_here
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision
from tests.support import factories as make
from tests.support.assembly import NAMES, Assembly
from tests.support.decided import confirm, offered, write
from tests.support.edits import seen
from tests.support.facts_page import written_up
from tests.support.mailbox import Mailbox
from tests.support.meetings import START
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import flashed, has, refusal, text_in, to_do
from tests.support.paper import undo
from tests.support.seats import listed, press, write_up

pytestmark = pytest.mark.slow
OLD_BOARD = ["Irene", "Hana", "Owen", None, None]
NEW_BOARD = ["Owen", "Hana", "Nuno Reis", "Dora", "Jon"]
NOT_HELD = "One of the votes under this item was not held."


class Hall(Assembly):
    """An assembly that met on paper two days ago. Its notice announced an election; Jon has never accepted his role."""

    def __init__(self, app, here=("irene", *NAMES[:7]), most_seats=0, *, announced=True):
        super().__init__(app)
        staff, board = self.house["staff"], self.house.board
        self.board_id = board.id
        change_rules(staff, board, most_seats=most_seats, term_months=24, stays=True)
        for position in (4, 5):
            make.seat(board, position, f"Member {position}")
        self.seat_ids = [seat.id for seat in list_seats(board.id)]
        [invited] = [held for held in stored(Appointment) if held.user_id == self.house.people["jon"]]
        invited.awaits = Awaits.PERSON
        motion = draft_motion(staff, title="Board", text="The assembly elects.", mover="", subjects=())
        options = [
            OptionDraft("Grace", user_id=self.house.people["grace"]),
            OptionDraft("Ada", email="ada@example.org"),
        ]
        contest = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, options, body_id=board.id)
        rule = get_profile(self.adopt("election", Terms("election", majority="valid")))
        if announced:
            attach_vote(staff, self.item(3), prepare_contest(staff, motion, rule, contest).id)
        self.call()
        self.mark(*here)
        with self.at(60):
            mark_rest(staff, self.meeting, Presence.ABSENT)
            end_meeting(staff, self.meeting)
        db.session.commit()
        self.now += timedelta(days=2)
        self.form = f"/meetings/items/{self.items[2]}/elected"

    @property
    def chair(self):
        return self.app.test_client().as_user(self.house.people["irene"])

    def enter(self, *people, form=None, **typed):
        """Choose these people for the seats, in their order. None leaves a seat alone, and a pair is a newcomer."""
        for seat_id, person in zip(self.seat_ids, people, strict=False):
            if isinstance(person, tuple):
                typed |= {f"name{seat_id}": person[0], f"email{seat_id}": person[1]}
            elif person:
                typed[f"seat{seat_id}"] = self.house.people[person]
        return press(self.staff, self.staff.get(form or self.form), "form-card", **typed)

    def enter_board(self, **typed):
        """Owen moves to the chair, Hana is elected again, and Irene leaves."""
        return self.enter("owen", "hana", ("Nuno Reis", "nuno@example.org"), "dora", "jon", **typed)

    def confirmers(self):
        return [{each.user.name for each in waiting.confirmers} for waiting in list_waiting_decisions(self.meeting)]

    def holders(self, day=None, at=None):
        db.session.expire_all()
        rows = list_seat_holders(self.seat_ids, day or today_here(), at=at)
        names = {appointment.seat_id: user.name for appointment, user in rows}
        assert len(names) == len({(appointment.seat_id, user.id) for appointment, user in rows})
        return [names.get(seat_id) for seat_id in self.seat_ids]


@pytest.fixture
def hall(app, at_d):
    made = Hall(app)
    with made.at(0):
        yield made


@pytest.fixture
def unannounced(app, at_d):
    made = Hall(app, announced=False)
    with made.at(0):
        yield made


def test_a_board_of_five_is_one_entry_and_each_gets_one_email_about_the_seat(hall):
    assert NOT_HELD in hall.read("~/minutes")
    assert hall.enter_board(yes=5, no=1, abstain=1).status_code == 303
    mailbox = Mailbox()
    assert mailbox.take(to="nuno@example.org") == []
    mailbox.take()
    assert hall.holders() == OLD_BOARD
    assert text_in(hall.chair.get(f"{hall.page}/decisions"), "outgoing-1").endswith(": Irene.")
    assert confirm(hall.chair, hall.key).status_code == 303

    held_on = day_here(START)
    assert hall.holders() == hall.holders(held_on) == NEW_BOARD
    assert hall.holders(held_on, at=START)[:3] == ["Irene", "Hana", "Owen"]
    new_terms = [held for held in stored(Appointment) if held.seat_id and held.valid_from == held_on]
    assert {held.term_to for held in new_terms} == {held_on.replace(year=held_on.year + 2) - timedelta(days=1)}
    assert [held.awaits for held in new_terms] == [None, None, Awaits.PERSON, None, Awaits.PERSON]
    addresses = [held.user.email for held in new_terms]
    kinds = [[mail.kind for mail in mailbox.take(to=address)] for address in addresses]
    assert kinds == [["appointed"], ["appointed"], ["invitation"], ["appointed"], ["invitation"]]
    mailbox.one("ended", to=get_user(hall.house.people["irene"]).email).says("Owen has been appointed in your place.")

    hall.work()
    [decision] = stored(Decision)
    number = decision.number
    assert decision.outcome == "elected"
    words = ["Nuno Reis is elected", "Elected: 5 for, 1 against, 1 abstained."]
    with hall.at(0):
        [result] = mailbox.take(to=get_user(hall.house.people["fay"]).email)
    result.says(*words)
    assert list_left_over(hall.meeting) == []
    assert [link for link in to_do(hall.client("grace").get("/")) if "nomination" in link] == []
    assert [link for link in to_do(hall.staff.get("/")) if link.endswith("/seats")] == []
    mark = seen(hall, hall.form)
    hall.circulate()
    hall.approve()
    for address in ("~/minutes", "~/minutes/extract?item=3&form=print", f"/decisions/{number}"):
        text = hall.read(address)
        assert all(each in text for each in words)
        assert NOT_HELD not in text
    assert find_chair(list_attendance(hall.key)).name == "Irene"
    again = {f"seat{hall.seat_ids[0]}": hall.house.people["grace"], "first_day": str(today_here())}
    assert "approved" in refusal(hall.post(hall.form, **again, **mark))
    # Irene has no role left, so her successor signs.
    new_chair = hall.app.test_client().as_user(hall.house.people["owen"], f"seat:{hall.seat_ids[0]}")
    hall.post("~/signature", new_chair)
    assert hall.meeting.signed_by == "Owen"
    assert faults_of_check() == []


def test_nobody_confirms_their_own_election_and_the_others_can_still_confirm_the_rest(hall):
    write(hall.staff, hall.items[1])
    hall.enter("irene", "hana")
    assert hall.confirmers() == [{"Irene"}, {"Owen", "Grace", "Dora", "Emil", "Fay", "Gil"}]
    mark = offered(hall.client("grace"), hall.key)
    assert "Somebody else" in refusal(confirm(hall.chair, hall.key, seen=mark))

    # Ines stayed away, so as the new chair she cannot vouch for what was decided.
    hall.enter("ines", form="/meetings/decided/2/elected")
    election = offered(hall.chair, hall.key).split()[1]
    assert confirm(hall.chair, hall.key, seen=election).location == "/"
    assert hall.confirmers() == [{"Hana", "Owen", "Grace", "Dora", "Emil", "Fay", "Gil"}]
    assert f"{hall.page}/decisions" in to_do(hall.client("grace").get("/"))
    assert confirm(hall.client("grace"), hall.key).status_code == 303


def test_the_page_says_what_to_do_if_all_who_came_are_elected(app, at_d):
    hall = Hall(app, here=NAMES[:5])
    with hall.at(0):
        fays_member = hall.house["fay"].member_id
        hall.staff.post(f"{hall.page}/attendance/members/{fays_member}", data={"came": "other", "name": "Rui Paz"})
        saved = hall.enter("grace", "hana", "owen", "dora", "emil")
        assert flashed(hall.staff.get(saved.location), "warn")
        assert has(hall.staff.get(f"{hall.page}/decisions"), "nobody-unelected")
        assert offered(hall.chair, hall.key) == ""

        deputy = {"valid_from": today_here(), "member_id": fays_member, "rank": 1}
        for name in ("Eva Reis", "Rui Paz"):
            appoint(hall.house["staff"], make.user(name), Capacity.MEMBER, Role.ALTERNATE, **deputy)
        db.session.commit()
        assert hall.confirmers() == [{"Rui Paz"}]


def test_without_a_quorum_it_seats_nobody_and_deleting_it_leaves_nothing(app, at_d):
    hall = Hall(app, here=("irene", *NAMES[:4]))
    with hall.at(0):
        answer = hall.enter_board()
        assert "Nobody can be elected without a quorum" in flashed(hall.staff.get(answer.location), "warn")
        assert offered(hall.chair, hall.key) == ""
        hall.staff.post("/meetings/decided/1/delete")
        assert "Nuno Reis" not in [user.name for user in stored(User)]
        assert NOT_HELD in hall.read("~/minutes")


def test_a_refusal_names_the_cause_and_keeps_what_was_typed(hall):
    faults = {
        "could cast no more than 7": {"yes": 8},
        "Nobody would be elected": {"yes": 2, "no": 5},
        "more than half": {"yes": 3, "no": 3},
        "cannot begin before the meeting": {"first_day": "2026-01-01"},
        "more than one seat": {f"seat{hall.seat_ids[3]}": hall.house.people["grace"]},
        "already in Govern": {f"name{hall.seat_ids[3]}": "Irene", f"email{hall.seat_ids[3]}": "other@example.org"},
    }
    for cause, typed in faults.items():
        answer = hall.enter("grace", None, None, None, ("Nuno Reis", "nuno@example.org"), **typed)
        assert cause in refusal(answer)
        [form] = html.fromstring(answer.text).get_element_by_id("form-card").iter("form")
        assert {"Nuno Reis", str(hall.house.people["grace"])} <= {value for _name, value in form.form_values()}
    assert "at least one seat" in refusal(hall.enter())
    assert stored(ItemDecision) == []


def test_the_limit_of_seats_applies_to_the_slate_as_a_whole(app, at_d):
    hall = Hall(app, most_seats=1)
    for name in ("Dana", "Dirk"):
        colleague = make.user(name)
        make.appointment(colleague, Capacity.MEMBER, Role.ALTERNATE, member_id=hall.house.members["M04"])
        hall.house.people[name] = colleague.id
    db.session.commit()
    with hall.at(0):
        assert "hold no more than 1 seat" in refusal(hall.enter("dora", None, None, "Dana"))
        hall.enter(None, None, None, None, "Dana")
        confirm(hall.chair, hall.key)
        later = str(today_here() + timedelta(days=1))
        assert "hold no more than 1 seat" in refusal(hall.enter(None, None, None, "Dirk", first_day=later))
        # Dana's seat is filled after Dirk's, and still makes room for him.
        hall.enter(None, None, None, "Dirk", "emil", first_day=later)
        confirm(hall.chair, hall.key)
        assert hall.holders(date.fromisoformat(later))[3:] == ["Dirk", "Emil"]


def test_the_outgoing_board_keeps_its_meeting_in_between(hall):
    meeting_id = write_up(hall.board_id, today_here() - timedelta(days=1)).id
    db.session.commit()
    before = (listed(meeting_id), listed(hall.key))
    hall.enter_board()
    assert has(hall.chair.get(f"{hall.page}/decisions"), "met-since-1")
    confirm(hall.chair, hall.key)
    assert hall.holders() == NEW_BOARD
    assert (listed(meeting_id), listed(hall.key)) == before


def test_undoing_restores_the_former_holders_and_it_can_be_entered_again(hall):
    def terms():
        db.session.expire_all()
        return [(held.valid_to, held.term_to, held.ended_at) for held in stored(Appointment) if held.seat_id]

    before = terms()
    hall.enter_board()
    confirm(hall.chair, hall.key)
    new_chair = hall.app.test_client().as_user(hall.house.people["owen"], f"seat:{hall.seat_ids[0]}")
    with hall.at(24 * 60):
        assert undo(hall.staff, new_chair, "/votes/on-paper/1") == ""
        assert hall.holders() == hall.holders(day_here(START) + timedelta(days=1)) == OLD_BOARD
        assert terms()[: len(before)] == before
        hall.enter("grace")
        confirm(hall.chair, hall.key)
        assert hall.holders() == ["Grace", *OLD_BOARD[1:]]
        assert [decided.replaces_number for decided in stored(ItemDecision)] == [None, stored(Decision)[0].number]
        assert faults_of_check() == []


@pytest.mark.parametrize("engine_name", ["postgresql"])  # it locks the terms that it ends
def test_an_annulled_election_keeps_the_days_that_were_served(hall):
    hall.enter("grace")
    confirm(hall.chair, hall.key)
    yesterday = today_here() - timedelta(days=1)
    annul(hall.house["staff"], stored(Decision)[0], reason="The court has set it aside.")
    assert (hall.holders(), hall.holders(yesterday)[0]) == (OLD_BOARD, "Grace")


def test_the_reminder_on_home_turns_a_decision_in_words_into_the_election(hall):
    write(hall.staff, hall.items[2], text="Grace is elected as chair, with thanks to Irene.")
    confirm(hall.chair, hall.key)
    assert "/meetings/decided/1/seats" in to_do(hall.staff.get("/"))
    assert hall.enter("grace", form="/meetings/decided/1/elected").status_code == 303
    assert "/meetings/decided/1/seats" not in to_do(hall.staff.get("/"))
    confirm(hall.chair, hall.key)
    in_words, election = stored(ItemDecision)
    assert in_words.annulled_at is not None
    assert election.text.endswith("with thanks to Irene.")
    assert hall.holders()[0] == "Grace"


def test_a_marked_paragraph_becomes_the_election_and_keeps_it_when_it_is_reworded(unannounced):
    hall = unannounced
    paragraph = "Grace was elected as chair, with 6 votes in favour and 1 against."
    facts = written_up(hall.staff, hall.key, paragraph)
    key = facts.mark("Decision", "Grace was elected")
    assert has(facts.press(f"elected {key}"), "error-summary")
    form = facts.press(f"elected {key}", **{f"{key}-item": hall.items[2]}).location
    assert hall.enter("grace", form=form).location == facts.address
    facts.send()
    confirm(hall.chair, hall.key)
    [election] = stored(ItemDecision)
    assert (election.paragraphs, election.result.figures.yes, hall.holders()[0]) == (paragraph, 6, "Grace")

    written_up(hall.staff, hall.key, paragraph.replace("as chair", "as the chair")).send()
    grace = hall.client("grace")
    number = stored(Decision)[0].number
    assert offered(grace, hall.key) == ""
    fay = hall.client("fay")
    assert fay.post(f"{hall.page}/decisions", data={"seen": offered(fay, hall.key), "same": number}).status_code == 303
    assert (len(stored(ItemDecision)), hall.holders()[0]) == (1, "Grace")


def test_a_sole_candidate_is_proposed_and_an_announced_seat_is_not_left_out_in_silence(unannounced):
    hall = unannounced
    staff, hanas_seat = hall.house["staff"], hall.seat_ids[1]
    motion = draft_motion(staff, title="Hana's seat", text="The assembly elects.", mover="", subjects=())
    options = [OptionDraft("Hana", user_id=hall.house.people["hana"])]
    contest = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, options, body_id=hall.board_id, office_id=hanas_seat)
    rule = get_profile(hall.adopt("election", Terms("election", majority="valid")))
    link_vote(staff, hall.item(3), prepare_contest(staff, motion, rule, contest))

    shown = html.fromstring(hall.staff.get(hall.form).text)
    assert "Owen" in shown.get_element_by_id(f"seat{hall.seat_ids[2]}-hint").text_content()
    assert shown.get_element_by_id(f"seat{hanas_seat}").value == str(hall.house.people["hana"])

    saved = hall.enter("dora", **{f"seat{hanas_seat}": 0})
    assert "Board: Clinic M01" in flashed(hall.staff.get(saved.location), "warn")


def test_suspending_an_election_in_the_register_says_that_the_seats_stay(hall):
    hall.enter_board()
    confirm(hall.chair, hall.key)
    assert has(hall.staff.get("/decisions/2026-001/acts/new"), "seats-stay")


def test_a_candidate_without_an_account_is_chosen_and_not_retyped(hall):
    [ada] = html.fromstring(hall.staff.get(hall.form).text).xpath(
        f"//*[@id='seat{hall.seat_ids[3]}']/*[.='Ada']/@value"
    )
    hall.enter(**{f"seat{hall.seat_ids[3]}": ada})
    confirm(hall.chair, hall.key)
    assert hall.holders()[3] == "Ada"
    assert "ada@example.org" in [user.email for user in stored(User)]


def test_an_undone_election_gives_its_days_back_to_a_term_that_has_run_out_since(hall):
    last_day = today_here()
    irene = [held for held in stored(Appointment) if held.seat_id == hall.seat_ids[0]]
    assert len(irene) == 2, "as earlier releases stored a chair"
    for held in irene:
        held.valid_to = last_day
    hall.enter("grace")
    confirm(hall.chair, hall.key)
    assert hall.holders(last_day)[0] == "Grace"
    new_chair = hall.app.test_client().as_user(hall.house.people["grace"], f"seat:{hall.seat_ids[0]}")
    with hall.at(24 * 60):
        assert undo(hall.staff, new_chair, "/votes/on-paper/1") == ""
        assert (hall.holders(last_day)[0], hall.holders()[0]) == ("Irene", None)
