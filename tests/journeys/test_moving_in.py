"""An association of 24 with ten years behind it moves in from its files, and then lives with what it brought."""

import re
from contextlib import contextmanager
from datetime import date, timedelta

import pytest

from govern import database
from govern.budgets.queries.plans import list_lines
from govern.budgets.queries.spending import list_usage
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.moving_in.kinds.open_items import OPEN_ITEMS
from govern.overview.routes.dossiers import CLERK
from govern.people.accounts.actions.earlier_offices import send_invitations
from govern.people.accounts.actions.people import agree
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.rules.appointments import KIND_OF
from govern.people.bodies.models import Body
from govern.people.interests.actions import confirm
from govern.people.members.models import Member
from govern.standards.queries.editions import in_force
from govern.voting.elections.actions.seats import seat_elected
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Decision, Vote
from tests.journeys.conftest import Visitor
from tests.support import contests, factories, votes
from tests.support.client import CheckedClient
from tests.support.moving_in import faults_of_check, stored
from tests.support.paper import press
from tests.support.spending import booked
from tests.support.statutes import answer_statutes

MOST_CLICKS = 60
TODAY = date(2026, 11, 20)
TREES = """Alder Ash Aspen Beech Birch Cedar Cherry Cypress Elder Elm Fir Hazel Holly Larch Laurel Lime Maple Oak Olive
Pine Poplar Rowan Willow Yew"""
YEARS = range(2016, 2026)
OFFICES = """Name;Office;Body;First day;Last day;Email;Appointment document
Olga Past;President;Board;20.05.2016;31.12.2023;;
Nora Quist;President;Board;01.01.2024;31.12.2027;nora@example.org;Minutes of 2023
Dana Alder;Member;Board;01.01.2024;31.12.2026;dana@alder.example;Minutes of 2023
"""
BALANCES = """Member;Invoice number;Due;Open amount
Alder Clinic;R-2026-013;31.10.2026;1500,00
Ash Clinic;R-2026-014;31.10.2026;1500,00
Aspen Clinic;;;-150,00
"""
MANDATES = """Member;Mandate reference;IBAN;Signed on;Last collection
Beech Clinic;MD-4;DE89370400440532013000;15.01.2020;28.02.2026
"""
STANDARDS = {
    "1/2019": "# Care\n\n1. Members must name a night nurse.\n\n2. Members must answer within a day.\n",
    "2/2019": "# Advertising\n\n1. Members must not promise a cure.\n",
}
BUDGET = "Title;Amount\nFairs;6000,00\nOffice;4000,00\nTotal;10000,00\n"
STATEMENT = """:20:NOVEMBER
:25:PT50000201231234567890154
:28C:11/1
:60F:C261119EUR0,00
:61:2611201120C1500,00NTRFNONREF
:86:166?00TRANSFER?20R-2026-013?32Accounts Office
:62F:C261120EUR1500,00
-"""


def members():
    rows = [f"{tree} Clinic;Clinics;2016-01-15;Dana {tree};dana@{tree.lower()}.example" for tree in TREES.split()]
    return "\n".join(["Name;Type;Member since;Contact person;E-mail", *rows])


def decisions():
    rows = [f"{item}/{year};14.05.{year};General assembly;Item {item}" for year in YEARS for item in range(1, 21)]
    return "\n".join(["No;Date;Body;Subject", *rows])


def minutes():
    days = [date(year, month, 14) for year in YEARS for month in range(1, 6)]
    return {f"Board {day}.txt": f"The board met on {day}." for day in days}


class Mover(Visitor):
    """Counts a click for each button, link, choice and file dialog."""

    clicks = 0

    def press(self, name, **how):
        self.clicks += 1
        super().press(name, **how)

    def follow(self, name):
        self.clicks += 1
        self.page.get_by_role("main").get_by_role("link", name=name).first.click()
        self.page.wait_for_load_state()
        self.check()

    def tick(self, selector):
        self.clicks += 1
        self.page.locator(selector).check()

    def choose(self, label, option):
        self.clicks += 1
        self.page.get_by_label(label).first.select_option(option)

    def upload(self, files):
        self.clicks += 1
        chosen = [{"name": name, "mimeType": "", "buffer": text.encode()} for name, text in files.items()]
        self.page.set_input_files("input[type=file]", chosen)

    def preview(self, files):
        """Choose files in a form that then sends itself."""
        with self.page.expect_navigation():
            self.upload(files)
        self.check()

    def import_table(self, step, table):
        self.follow(step)
        self.preview({"table.csv": table})
        self.press(re.compile(r"Import (\d|members)"))  # not the button that also invites

    def name_decision(self, number, day):
        self.choose("Decided by", "General assembly")
        self.page.get_by_label("Date of the decision").fill(day)
        self.page.get_by_label("Number").fill(number)
        self.page.locator("[name=competition]").check()
        self.press("Send for confirmation")


@pytest.fixture
def movers(founded, browser):
    made = [Mover(browser, founded[0].address, width=width) for width in (1280, 390)]
    yield made
    for mover in made:
        mover.close()


@contextmanager
def inside(house):
    with house.app.app_context():
        database.set_mode(database.WRITE)
        yield
        db.session.commit()


def bring_tables(ada):
    ada.import_table("Members", members())
    ada.follow("Do this later")
    ada.follow("Import records")
    ada.import_table("Offices and seats", OFFICES)
    ada.follow("Not now")
    ada.import_table("Opening balances", BALANCES)
    ada.import_table("mandates", MANDATES)
    ada.import_table("Earlier decisions", decisions())
    ada.follow("Continue importing records")
    ada.follow("Old minutes")
    ada.preview(minutes())
    ada.clicks += 1
    ada.page.get_by_label("Same as for other minutes").check()
    ada.press("Import 50 files")


def bring_what_is_in_force(ada):
    for number, text in STANDARDS.items():
        ada.follow("Standards in force")
        title = text.split()[1]
        ada.upload({f"{title}.md": text})
        ada.press("Continue")
        ada.press("adopted on paper")
        ada.name_decision(number, "2019-05-14")
        ada.follow("Continue importing records")
    ada.follow("Budget 2026")
    ada.upload({"budget.csv": BUDGET})
    ada.page.locator("#sheet-totals").wait_for()
    ada.press("Already adopted on paper")
    ada.name_decision("20/2025", "2025-05-14")


def pay_with_an_old_number(ada):
    ada.goto("/bank/")
    ada.upload({"november.sta": STATEMENT})
    ada.press("Check the file")
    ada.press("Add 1 transaction")
    ada.press("Match as suggested")


def complain_under_the_old_standard(app, secretary):
    complaint = {"member_id": 2, "happened_on": "2026-10-01", "text": "They promise a cure."}
    assert app.test_client().post("/complain", data=complaint).status_code == 303
    advertising = next(adopted for adopted in in_force(TODAY) if adopted.standard.title == "Advertising")
    clause = f"{advertising.edition.id}/{advertising.clauses[0].code}"
    assert secretary.post("/cases/1?do=admit", data={"clause": clause}).status_code == 303
    assert "a complaint" in press(secretary, "/votes/on-paper/3", "undo-request")


def elect_again():
    """Dana Alder accepts the office that came in, and is elected for the term after it. Returns her first days."""
    assembly, board = stored(Body)
    dana = next(user for user in stored(User) if user.name == "Dana Alder")
    alder = stored(Member)[0]
    house = votes.House({"A": alder}, {"A": dana}, staff_user=stored(User)[0], assembly=assembly, board=board)
    [office] = [post for post in stored(Appointment) if post.user_id == dana.id and post.seat_id]
    send_invitations(house.staff, [office.id])
    agree(house.staff, office)
    factories.appointment(dana, KIND_OF[Role.DELEGATE], Role.DELEGATE, member_id=alder.id)
    confirm(house.delegate("A"))
    candidates = [OptionDraft(dana.name, user_id=dana.id), OptionDraft("Bo Challenger")]
    draft = ContestDraft(
        asked=OptionKind.PERSONS, method=Method.APPROVAL, options=candidates, seats=1, body_id=board.id
    )
    vote = contests.opened(house, draft)
    contests.mark(house, vote, "A", dana.name)
    with votes.after_closing(vote):
        seat_elected(house.staff, declare(house.staff, vote), on=clock.now().date())
    return {term.first for term in list_terms(body_id=board.id) if term.user is dana}


def test_ten_years_move_in_without_a_vote_or_an_email_to_members(founded, movers):
    house, invitation = founded
    ada, rui = movers
    ada.goto(invitation)
    ada.press("Accept and sign in")
    with inside(house):
        address = factories.staff("Rui Second").email
    rui.follow_mailed_link(house, address)
    ada.clicks = rui.clicks = 0
    mails_before = house.mails()

    ada.press("We are an existing association")
    ada.follow("Import records")
    bring_tables(ada)
    bring_what_is_in_force(ada)
    rui.goto("/")
    for title in ("200 earlier decisions", "Care", "Advertising", "Budget 2026"):
        rui.follow(title)
        rui.press("Confirm")
    for mail in set(house.mails()) - set(mails_before):
        asks_rui = f"\nTo: {address}\n" in mail and "Subject: Confirm a paper vote" in mail
        answers_ada = "\nTo: ada@example.org\n" in mail and "Subject: Request confirmed" in mail
        assert asks_rui or answers_ada
    with inside(house):
        assert len(stored(Decision)) == 200
        assert all(vote.recorded for vote in stored(Vote))
    assert ada.clicks + rui.clicks <= MOST_CLICKS

    with inside(house):
        add_account(CLERK, name="Main account", number="PT50000201231234567890154", currency="EUR")
    pay_with_an_old_number(ada)
    house.app.config["WTF_CSRF_ENABLED"] = False
    house.app.test_client_class = CheckedClient
    with inside(house):
        owed = {row[1]: row[-1] for row in OPEN_ITEMS.list_rows(CLERK)}
        assert sorted(owed.values()) == [-150, 1500]
        assert "R-2026-014" in owed
        secretary = house.app.test_client().as_user(1, "staff")
        answer_statutes(secretary)
        complain_under_the_old_standard(house.app, secretary)
        fairs = list_lines(2026, TODAY)[0]
        assert booked(secretary, "700.00", f"line:2026-{fairs.code}").status_code == 303
        assert (fairs.minor, list_usage(2026, [fairs])[fairs.code].used) == (6000_00, 700_00)
        assert elect_again() == {date(2024, 1, 1), date(2027, 1, 1)}
    house.ahead = timedelta(days=20)
    with inside(house):
        assert faults_of_check() == []
