"""Letters as people add them, what they do to budgets and standards, and who hears of them."""

import re
from datetime import timedelta
from io import BytesIO

import pytest
from sqlalchemy import select, update

from govern.budgets.queries.statements import get_account, list_claims
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.rules import BodyKind
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.actions.letters import add_letter, confirm_letter
from govern.reviews.actions.reminders import remind_departments
from govern.reviews.models import Letter, Review, Suspension
from govern.reviews.queries.checks import check_ends, check_record
from govern.reviews.queries.reviews import get_line
from govern.reviews.queries.wording import STATES
from govern.reviews.rules.clock import ReviewState
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.reviews.second_person import describe_entry
from govern.services.cluster.queries import get_department_by_id, today_here
from govern.services.notifications.models import Mail
from govern.standards.queries.editions import in_force
from govern.tasks.models import Task
from govern.voting.votes.models import Conflict
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import budgets, spending
from tests.support import factories as make
from tests.support import votes as story
from tests.support.mailbox import Mailbox
from tests.support.pages import flashed, has, leads_to, refusal, text_in
from tests.support.reviews import DAY_0, letters_seen, on_day
from tests.support.second_person import find_form

pytestmark = pytest.mark.ci

L2, L6, HEALTH_L6 = 1, 2, 3
"""The lines of the budget in ``spending``; the first two are Tourism's."""


class Office:
    def __init__(self, app):
        self.app = app
        self.people = spending.found()
        self.people["second"] = (make.staff("Olga Other").id, "staff")

    def client(self, who):
        return self.app.test_client().as_user(*self.people[who])

    def write(self, who, kind, *lines, dated=None, to=L2, **data):
        if dated is not None:
            data["dated_on"] = (DAY_0 + timedelta(dated)).isoformat()
        data = letters_seen(to) | data | {"kind": kind, "lines": list(lines)}
        return self.client(who).post(f"/reviews/{to}/letters/new", data=data, follow_redirects=True)

    def undo(self, letter_id):
        self.client("staff").post(f"/reviews/letters/{letter_id}/undo")
        self.client("second").post(f"/reviews/letters/{letter_id}/undo/confirm")

    def confirm(self, letter_id):
        self.client("second").post(f"/reviews/letters/{letter_id}/confirm")


@pytest.fixture
def office(app):
    with on_day(3):
        yield Office(app)
        assert [*check_record().faults, *check_ends().faults] == []


def states():
    return [get_line(key).state for key in (L2, L6)]


def mails_about(letter_id):
    mails = db.session.scalars(select(Mail).where(Mail.key.startswith(f"review-letter:{letter_id}:")))
    return {mail.user_id: mail.text for mail in mails}


def test_an_objection_agrees_to_the_other_lines_and_can_be_lifted(office):
    assert "Tick the lines" in refusal(office.write("tourism", "objects", text="Send the list"))
    office.write("tourism", "objects", L2, text="Send the list")
    assert states() == ["objected", "no_objection"]
    stale = office.write("tourism", "agrees", L2, L6, letters_seen=0)
    assert "has been added since" in refusal(stale)
    assert "Send the list" in text_in(stale, "letters")
    assert "has been added since" in refusal(office.write("tourism", "agrees", L2, letters_seen=None))
    with on_day(60):
        office.write("staff", "replies", text="Here it is")
        assert "Tick the lines" in refusal(office.write("tourism", "agrees"))
        office.write("tourism", "agrees", L2)
        assert states() == ["no_objection", "no_objection"]
        assert get_line(L2).review.effective_at == clock.now()
        assert db.session.scalars(select(Task.state)).all() == ["cancelled"]
        certificate = office.client("member").get(f"/reviews/{L6}/certificate")
    assert text_in(certificate, f"line-{L2}").endswith("Objection raised")
    assert "Objection lifted: L2" in text_in(certificate, "correction-1")
    assert "No objection: L2 Line L2; L6" in text_in(certificate, "correction-2")
    assert "Here it is" in text_in(certificate, "remark-1")


def test_an_entered_objection_blocks_at_once_and_what_it_frees_waits_for_a_second_person(office):
    page = office.write(
        "staff", "objects", L2, dated=2, text="No", reference="SSA/77", file=(BytesIO(b"No"), "scan.txt")
    )
    assert states() == ["objected", "running"]
    assert "Entered by Petra Lund" in text_in(page, "letter-1")
    assert "SSA/77" in mails_about(1)[office.people["tourism"][0]]
    assert office.client("member").get("/papers/1").data == b"No"
    office.confirm(1)
    assert states() == ["objected", "no_objection"]


def test_an_entered_objection_can_leave_the_other_lines_open(office):
    office.write("staff", "objects", L2, dated=2, text="No", leaves_others="y")
    office.confirm(1)
    assert states() == ["objected", "running"]
    office.write("staff", "agrees", L2, dated=3, leaves_others="y")
    office.confirm(2)
    assert states() == ["no_objection", "running"]


@pytest.mark.reads_back("mail:review-undone")
def test_a_wrong_tick_is_undone_by_two_people_and_costs_the_department_no_day(office):
    office.write("staff", "objects", L2, dated=2, text="No")
    secretary = office.client("staff")
    secretary.post("/reviews/letters/1/undo")
    secretary.post("/reviews/letters/1/undo/confirm")
    office.confirm(1)
    assert states() == ["objected", "running"]
    office.write("staff", "objects", L6, dated=2, text="No")
    with on_day(20):
        second = office.client("second")
        office.confirm(2)  # refused until the undoing is answered
        second.post(**find_form(second, f"/reviews/{L2}", "Undo the entry"))
        assert states() == ["running", "objected"]
        assert get_line(L2).last_day == DAY_0 + timedelta(32)
        mail = Mailbox().one("review-undone", to=get_user(office.people["tourism"][0]).email)
        assert mail.items == ["- In progress: L2 Line L2", "- Objection raised: L6 Line L6"]
        mail.never_says("suspended")
        office.confirm(2)
        assert states() == ["no_objection", "objected"]


def test_undoing_a_question_lets_the_days_run_unless_another_one_waits(office):
    for text in ("Of another review", "Also of another"):
        office.write("staff", "asks", dated=3, text=text)
    office.undo(1)
    assert states() == ["paused", "paused"]
    office.undo(2)
    assert get_line(L2).last_day == DAY_0 + timedelta(15)


def test_undoing_a_confirmed_lifting_brings_the_objection_back(office):
    office.write("tourism", "objects", L2, text="No")
    assert "entry will lift the objection to L2" in office.write("staff", "agrees", L2, dated=3).text
    office.confirm(2)
    with on_day(30):
        office.write("staff", "agrees", dated=29)
        office.undo(2)
        assert has(office.client("staff").get("/budgets/2026"), "reservations")
        assert states() == ["objected", "no_objection"]
        assert db.session.scalars(select(Suspension.from_at).filter_by(lifted_at=None)).all() == [clock.now()]
        assert db.session.scalars(select(Task.state).order_by(Task.id)).all() == ["cancelled", "open"]


def test_undoing_a_confirmed_agreement_suspends_its_lines_for_the_days_that_were_left(office):
    office.write("staff", "agrees", dated=3)
    office.confirm(1)
    first_effect = clock.now()
    with on_day(30):
        office.undo(1)
        assert (states(), get_line(L2).last_day) == (["running", "running"], DAY_0 + timedelta(42))
        Mailbox().one("review-undone", to=get_user(office.people["treasurer"][0]).email).says("is suspended")
    with on_day(50):
        record_deemings()
        row = get_line(L2).review
        assert row.effective_at == first_effect
        assert db.session.scalars(select(Suspension.lifted_at).filter_by(review_id=L2)).all() == [row.ends_at]


def test_undoing_an_entry_with_a_wrong_date_keeps_the_right_one_blocking(office):
    for dated in (3, 1):
        office.write("staff", "objects", dated=dated, to=HEALTH_L6, text=f"Of day {dated}")
    office.undo(1)
    assert get_line(HEALTH_L6).review.remedy == "Of day 1"


@pytest.mark.parametrize("kind", ["objects", "conditions"])
def test_an_entry_on_the_wrong_review_is_undone_but_a_liaisons_letter_is_not(office, kind):
    office.write("tourism", "agrees")
    office.write("staff", kind, L2, dated=3, text="From Health")
    secretary = office.client("staff")
    assert secretary.post("/reviews/letters/1/undo").status_code == 422
    secretary.post("/reviews/letters/2/undo")
    office.client("second").post("/reviews/letters/2/undo/refuse")
    assert has(secretary.get("/budgets/2026"), "reservations")
    office.undo(2)
    assert not has(secretary.get("/budgets/2026"), "reservations")
    assert get_line(L2).review.answered_by.startswith("Helena Voss")
    assert db.session.scalars(select(Suspension).filter_by(lifted_at=None)).all() == []
    assert "Entered by mistake" in text_in(secretary.get(f"/reviews/{L2}/certificate"), "correction-1")


def test_an_objection_is_not_undone_once_a_later_decision_has_replaced_its_line(office):
    office.write("staff", "objects", L2, dated=2, text="No", leaves_others="y")
    office.client("staff").post("/reviews/letters/1/undo")
    spending.change(budgets.line("L2", 100, {office.people["departments"]["tourism"]: 100}))
    page = office.client("second").post("/reviews/letters/1/undo/confirm", follow_redirects=True)
    assert "2026-002 has replaced" in page.text
    assert states() == ["objected", "running"]


def test_a_letter_never_undoes_a_later_one(office):
    office.write("staff", "agrees", dated=1)
    office.write("tourism", "objects", L2, text="No")
    office.confirm(1)
    assert states() == ["objected", "no_objection"]
    assert "later date" in flashed(office.write("staff", "objects", L6, dated=0, text="No"), "warn")
    assert states() == ["objected", "no_objection"]


def test_nobody_is_called_silent_while_their_letter_waits(office):
    office.write("staff", "conditions", L2, dated=3, text="No flights")
    with on_day(8):
        remind_departments()
        reminded = db.session.scalars(select(Mail.user_id).where(Mail.key.startswith("review-reminded:")))
        assert reminded.all() == [office.people["health"][0]]
    with on_day(20):
        assert record_deemings() == 1
        office.write("tourism", "asks", text="Has our letter arrived?")
        assert get_line(L2).review.certified_up_to is None
        assert "No flights" in text_in(office.client("member").get("/budgets/2026"), "reservations")
        office.confirm(1)
        assert states() == ["no_objection", "no_objection"]
        row = get_line(L2).review
        assert row.effective_at == row.ends_at
        assert "does not block the decision" in flashed(
            office.write("staff", "objects", L2, dated=16, text="No"), "warn"
        )


def test_silence_on_some_lines_is_not_reported_as_silence_on_the_decision(office):
    office.write("staff", "objects", L2, dated=2, text="No", leaves_others="y")
    with on_day(20):
        record_deemings()
        mails = Mailbox().take("review-deemed", to=get_user(office.people["staff"][0]).email)
    assert [mail.subject.partition(":")[0] for mail in mails] == [
        "No response to some lines",
        "No response by the deadline",
    ]
    mails[0].says("For those lines only, the department is treated as having no objection.")
    assert mails[0].items == ["- L6 Line L6"]


def test_the_list_of_reviews_shows_what_waits_for_the_secretariat_or_a_second_person(office):
    office.write("staff", "agrees", dated=2)
    office.write("health", "asks", to=HEALTH_L6, text="Why?")
    page = office.client("staff").get("/reviews/")
    assert [leads_to(page, f"/reviews/{key}", "waiting") for key in (L2, HEALTH_L6)] == [False, True]
    assert "Olga Other" in text_in(page, "entries")
    office.people["auditor"] = (make.officer(Role.AUDITOR).id, "office")
    assert not has(office.client("auditor").get("/reviews/"), "entries")
    get_user(office.people["second"][0]).active = False
    assert "Confirm a letter" in text_in(office.client("auditor").get("/reviews/"), "entries")


def test_a_letter_that_waits_holds_back_no_email_about_other_lines(office):
    office.write("staff", "conditions", L2, dated=3, text="No flights", leaves_others="y")
    box = Mailbox()
    liaison = get_user(office.people["tourism"][0]).email
    with on_day(8):
        remind_departments()
        assert box.one("review-reminded", to=liaison).items[:-1] == ["- L6 Line L6"]
    with on_day(16):
        record_deemings()
        assert box.one("review-deemed", to=liaison).items == ["- L6 Line L6"]


def test_a_department_is_not_called_silent_while_its_letter_waits(office):
    office.write("staff", "agrees", dated=2)
    silent = str(STATES[ReviewState.DEEMED])
    with on_day(16):
        secretary = office.client("staff")
        assert silent not in secretary.get(f"/reviews/{L2}").text
        assert silent in secretary.get(f"/reviews/{HEALTH_L6}").text


def test_the_days_of_a_question_in_the_post_are_given_back(office):
    with on_day(14):
        office.write("staff", "asks", dated=4, text="Who bids?")
        office.write("staff", "replies", text="Three firms")
        office.client("staff").post(f"/reviews/{L2}/sent", data={"how": "By hand"})
        assert get_line(L6).last_day == DAY_0 + timedelta(25)


def test_a_refused_file_loses_no_typed_word(office):
    bad = (BytesIO(b"%PDF-1.4 broken"), "scan.pdf")
    page = office.write("staff", "objects", L2, dated=2, text="Not the fairs", reference="SSA/77", file=bad)
    assert "scan.pdf" in refusal(page)
    assert text_in(page, "text") == "Not the fairs"
    assert page.text.count(" checked") == 2
    assert 'value="SSA/77"' in page.text
    assert 'value="2026-10-25"' in page.text
    assert db.session.scalars(select(Letter)).all() == []


@pytest.mark.parametrize(
    ("kind", "day", "flag"), [("conditions", 3, "With conditions"), ("objects", 16, "Late objection")]
)
def test_a_condition_or_a_late_objection_reaches_the_desks_and_the_costs(office, kind, day, flag):
    chair = make.seat_holder(make.seat(make.body("B", "Board", BodyKind.BOARD), 1, "Chair"), role=Role.CHAIR).id
    with on_day(day):
        office.write("tourism", kind, L2, text="No flights")
    for user_id in (chair, office.people["staff"][0], office.people["treasurer"][0]):
        assert "No flights" in mails_about(1)[user_id]
    with on_day(17):
        treasurer = office.client("treasurer")
        entry = spending.booked(treasurer, "100.00", "line:2026-L2").location
        claim = f"/budgets/departments/{office.people['departments']['tourism']}/next"
        for address in (entry, claim, "/budgets/2026", "/budgets/lines/2026-L2"):
            assert "No flights" in treasurer.get(address).text, address
        assert f"Line L2 · {flag}" in treasurer.get("/budgets/costs/1").text
        assert not has(treasurer.get("/budgets/lines/2026-L6"), "reservations")
        spending.change(budgets.line("L2", 100, {office.people["departments"]["tourism"]: 100}))
        assert has(treasurer.get("/budgets/lines/2026-L2"), "reservations")
        office.write("tourism", "agrees", to=4)
        assert has(treasurer.get("/budgets/lines/2026-L2"), "reservations") is (kind == "conditions")


def test_a_suspended_change_takes_nothing_back_from_a_statement(office):
    tourism = office.people["departments"]["tourism"]
    with on_day(20):
        spending.change(budgets.line("L2", 10_000, {tourism: 30_000}))
    with on_day(40):
        treasurer = office.client("treasurer")
        spending.booked(treasurer, "100.00", "line:2026-L2")
        treasurer.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
        office.write("staff", "objects", dated=35, to=4, text="Too much")
        assert get_line(4).state == "objected"
        account = get_account(tourism)
        assert (account.claimed, account.corrections) == (75_00, [])
        for day in (today_here() - timedelta(1), today_here()):
            cost = {"booked_on": day.isoformat(), "invoice": f"F{day.day}"}
            spending.booked(treasurer, f"{day.day}.00", "line:2026-L2", **cost)
        assert [claim.is_contested for claim in list_claims(tourism, today_here())] == [False, True]
        account_page = f"/budgets/departments/{tourism}"
        assert "75.75 is for 2026 L2" in text_in(treasurer.get(account_page), "disputed-1")
        before, during = (claim.cost.id for claim in list_claims(tourism, today_here()))
        refused = treasurer.post(f"{account_page}/next", data={"cost": [before, during]})
        assert "objected to 2026 L2" in refusal(refused)
        assert re.findall(r'name="cost" value="(\d+)"', refused.text) == [str(before)]
        treasurer.post(f"{account_page}/next", data={"cost": before})
        assert not has(treasurer.get("/budgets/statements/1"), "disputed-1")
        assert "75.75 is for 2026 L2" in text_in(treasurer.get("/budgets/statements/2"), "disputed-1")
        spending.change(budgets.line("L2", 10_000, {tourism: 20_000}))
        assert "2026-003 has replaced" in refusal(office.write("tourism", "agrees", to=4))


@pytest.mark.parametrize(
    ("code", "share", "used"), [("L2", 30_000, 75_00), ("L9", 90_000, 75_00), ("L2", 15_000, 60_00)]
)
def test_a_replacement_under_review_is_measured_against_the_suspended_line(office, code, share, used):
    """L2 had a version before the suspended one, and L9 had none. A cut counts at once, as it always does."""
    tourism = office.people["departments"]["tourism"]
    with on_day(20):
        spending.change(budgets.line(code, 10_000, {tourism: 30_000}))
    with on_day(40):
        treasurer = office.client("treasurer")
        spending.booked(treasurer, "100.00", f"line:2026-{code}")
        treasurer.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
        office.write("staff", "objects", dated=35, to=4, text="Too much")
        for day in (today_here() - timedelta(1), today_here()):
            cost = {"booked_on": day.isoformat(), "invoice": f"F{day.day}"}
            spending.booked(treasurer, f"{day.day}.00", f"line:2026-{code}", **cost)
        spending.change(budgets.line(code, 10_000, {tourism: share}))
        for state in ("running", "objected"):
            assert get_line(5).state == state
            assert get_account(tourism).claimed == used
            assert get_account(tourism).grant.figures_on(today_here()).used == used
            assert [claim.is_contested for claim in list_claims(tourism, today_here())] == [True, True]
            assert "Too much" in text_in(treasurer.get(f"/budgets/departments/{tourism}/next"), "reservations")
            office.write("tourism", "objects", to=5, text="Not that either")


def test_a_cost_on_a_blocked_line_waits_until_its_replacement_is_agreed(office):
    tourism = office.people["departments"]["tourism"]
    treasurer = office.client("treasurer")
    office.write("tourism", "objects", L2, text="Too much")
    spending.booked(treasurer, "100.00", "line:2026-L2", booked_on=today_here().isoformat())
    for share in (9_000, 8_000):
        spending.change(budgets.line("L2", 10_000, {tourism: share}))
        assert [claim.is_contested for claim in list_claims(tourism, today_here())] == [True]
        assert "Too much" in text_in(treasurer.get("/budgets/lines/2026-L2"), "reservations")
    office.write("tourism", "agrees", to=5)
    assert [claim.is_contested for claim in list_claims(tourism, today_here())] == [False]


def test_a_department_keeps_its_costs_on_a_suspended_line_until_a_replacement_frees_it(office):
    tourism, health = office.people["departments"].values()
    with on_day(20):
        spending.change(budgets.line("L9", 100, {tourism: 100, health: 100}))
    with on_day(40):
        spending.booked(office.client("treasurer"), "30.00", "line:2026-L9")
        office.write("staff", "objects", dated=35, to=4, text="Not ours")
        spending.change(budgets.line("L9", 200, {health: 100}))
        assert [(claim.minor, claim.is_contested) for claim in list_claims(tourism, today_here())] == [(10_00, True)]


@pytest.fixture
def standard(app, at_d):
    """A standard that has been in force for some days by the silence of Health; and the day of its decision."""
    house = story.found(members=["M01", "M02"], weights=False)
    subject = SubjectDraft("standard", "safe-1.0", "Safe Transfers", shares={make.department().id: 0})
    decided_at = budgets.adopt(house, "Safe Transfers", subject).declared_at
    with clock.frozen_at(decided_at + timedelta(20)):
        yield house, today_here() - timedelta(20)


def test_an_objection_entered_afterwards_suspends_a_standard_and_leaves_its_past(standard):
    house, decided_on = standard
    first_day = in_force(today_here())[0].since
    newcomer = make.delegate(make.member(make.category("NEW", "New"), "M30")).id
    add_letter(house.staff, 1, LetterDraft(LetterKind.OBJECTS, "Not 2.1", dated_on=decided_on + timedelta(15)))
    with clock.frozen_at(clock.now() + timedelta(10)):
        lifting = add_letter(house.staff, 1, LetterDraft(LetterKind.AGREES, dated_on=decided_on + timedelta(25)))
        assert in_force(today_here()) == []
        confirm_letter(make.actor_of(make.staff("Olga Other"), Capacity.STAFF, Role.SECRETARIAT), lifting.id)
        days = [day for day in range(15, 31) if in_force(decided_on + timedelta(day))]
        assert days == [16, 17, 18, 19, 30]
        assert in_force(today_here())[0].since == first_day
        assert in_force(today_here())[0].asked_from == today_here()
    for user_id in (newcomer, house.delegates["M01"].id):
        assert "Suspended by the objection" in mails_about(1)[user_id]
        assert "Objection lifted" in mails_about(2)[user_id]


@pytest.mark.slow
def test_only_readers_of_the_review_get_its_words_and_scan(app, standard):
    house, decided_on = standard
    line = get_line(db.session.scalars(select(Review.id)).one())
    make.add(Conflict(vote_id=line.vote_id, member_id=house.members["M02"].id, ground="Supplier"))
    reader, recused = (house.delegates[code].id for code in ("M01", "M02"))
    observer = make.officer(Role.OBSERVER).id
    letter = {"kind": "objects", "text": "Zanzibar", "dated_on": decided_on, "file": (BytesIO(b"Zanzibar"), "a.txt")}
    app.test_client().as_user(house.staff_user.id).post("/reviews/1/letters/new", data=letter | letters_seen(1))
    assert ["Zanzibar" in mails_about(1)[user_id] for user_id in (reader, recused)] == [True, False]
    for user_id in (reader, recused, observer):
        client = app.test_client().as_user(user_id)
        assert has(client.get(f"/decisions/{line.number}"), "reservations")
        pages = (f"/decisions/{line.number}", "/standards/SAFE", "/reviews/1", "/reviews/1/certificate", "/papers/1")
        for address in pages:
            assert ("Zanzibar" in client.get(address).text) is (user_id == reader), address


@pytest.mark.parametrize("has_conflict", [False, True])
def test_an_unconfirmed_address_gets_words_only_if_it_is_the_liaisons_and_nobody_is_kept_from_them(
    standard, has_conflict
):
    house, decided_on = standard
    line = get_line(1)
    if has_conflict:
        make.add(Conflict(vote_id=line.vote_id, member_id=house.members["M02"].id, ground="Supplier"))
    invited = [make.liaison(get_department_by_id(line.review.department_id)).id, house.delegates["M01"].id]
    db.session.execute(update(Appointment).where(Appointment.user_id.in_(invited)).values(awaits=Awaits.PERSON))
    add_letter(house.staff, 1, LetterDraft(LetterKind.OBJECTS, "Zanzibar", dated_on=decided_on))
    assert ["Zanzibar" in mails_about(1)[user_id] for user_id in invited] == [not has_conflict, False]


@pytest.mark.parametrize("has_conflict", [False, True])
def test_somebody_with_a_conflict_does_not_stand_in_for_the_second_person(standard, has_conflict):
    house, decided_on = standard
    line = get_line(1)
    if has_conflict:
        make.add(Conflict(vote_id=line.vote_id, member_id=house.members["M02"].id, ground="Supplier"))
    letter = add_letter(house.staff, 1, LetterDraft(LetterKind.OBJECTS, "No", dated_on=decided_on))
    auditor = make.actor_of(house.delegates["M02"], Capacity.OFFICE, Role.AUDITOR)
    assert describe_entry(letter, line).bars_stand_in(auditor) is has_conflict
