"""A board in mid-term, and those who sat before."""

from datetime import UTC, date, datetime, timedelta
from urllib.parse import urlsplit

import pytest

from govern.kernel import clock
from govern.kernel.actor import Role
from govern.moving_in.actions import import_table, upload_table
from govern.moving_in.kinds.offices import OFFICES as KIND
from govern.moving_in.queries import Upload
from govern.people.accounts.actions.earlier_offices import send_invitations
from govern.people.accounts.actions.people import agree
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment, list_holders
from govern.people.accounts.queries.terms import list_terms
from govern.people.bodies.models import Body, Seat
from govern.voting.elections.actions.seats import seat_elected
from govern.voting.votes.actions.declaring import declare
from tests.support import contests, factories, pages, votes
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in, faults_of_check, mails_after_work, stored, upload
from tests.support.seats import end_on_page, renew

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
HEAD = "Name,Office,Body,From,Until,Email\n"
OFFICES = f"""{HEAD}Otto Alt,President,Board,2016-04-12,2025-05-20,
Nora Quist,President,Board,2025-05-20,,nora@example.org
Nora Quist,Vice-president,Board,2019-05-14,2025-05-19,
Emil Sauer,Vice-president,Board,2025-05-20,2028-05-19,emil@example.org
Tilda Roos,Auditor,,2026-01-01,2027-12-31,tilda@example.org
"""
MINUTES = "Minutes of 20 May 2025"


def invite_and_accept(app, secretary):
    waiting = [appointment.id for appointment in stored(Appointment) if appointment.awaits]
    assert secretary.post("/people/uninvited", data={"offices": waiting}).status_code == 303
    assert list_holders({Role.CHAIR}, TODAY) == []
    mailbox = Mailbox()
    for name in ("Nora Quist", "Emil Sauer"):
        [mail] = mailbox.take(to=f"{name.split()[0].lower()}@example.org")
        assert app.test_client().post(urlsplit(mail.button).path, data={"name": name}).status_code == 303


@pytest.mark.slow
def test_nobody_is_told_and_nobody_has_rights_until_invited(secretary):
    bring_in(secretary, "offices", OFFICES, document=MINUTES)
    assert list_holders({Role.CHAIR, Role.SEAT, Role.AUDITOR}, TODAY) == []
    assert "Otto Alt President Tue 12 Apr 2016" in pages.text_in(secretary.get("/bodies/2"), "earlier")
    assert "/people/uninvited" in pages.to_do(secretary.get("/"))
    waiting = next(appointment.id for appointment in stored(Appointment) if appointment.awaits)
    assert secretary.post(f"/appointments/{waiting}", data={"answer": "yes"}).status_code == 403
    assert secretary.post("/people/remind").status_code == 303
    assert end_on_page(secretary, waiting).status_code == 303
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        assert mails_after_work() == []
        assert faults_of_check() == []


def test_a_term_counts_from_its_real_first_day_and_is_renewed_at_its_end(app, secretary):
    address = bring_in(secretary, "offices", OFFICES, document=MINUTES)
    invite_and_accept(app, secretary)
    assert [user.name for user in list_holders({Role.CHAIR}, TODAY)] == ["Nora Quist"]
    assert "has since been invited" in pages.refusal(secretary.post(f"{address}/undo"))
    with clock.frozen_at(datetime(2028, 5, 1, 9, tzinfo=UTC)):
        assert renew(secretary, 2, document="Decision 2028-003").status_code == 303
    days = [(term.first, term.ends) for term in list_terms(body_id=2)][:4]
    assert days == [(date(2028, 5, 20), date(2031, 5, 19))] * 2 + [(date(2025, 5, 20), date(2028, 5, 19))] * 2


@pytest.mark.slow
def test_those_who_are_elected_again_begin_when_their_imported_term_ends(app, at_d):
    house = votes.found(members=contests.COLLEGE_II, weights=False)
    sitting = [house.delegates[code] for code in ("M13", "M17")]
    table = HEAD + "".join(f"{user.name},Member,Board,2024-01-01,2026-12-31,{user.email}\n" for user in sitting)
    file = Upload(upload_table(KIND, file_name="board.csv", content=table.encode()), KIND)
    import_table(house.staff, file, {"document": MINUTES})
    send_invitations(house.staff, file.run.ids_of("running"))
    for appointment_id in file.run.ids_of("running"):
        agree(house.staff, get_appointment(appointment_id))

    house.board = stored(Body)[-1]
    vote = contests.opened(house, contests.board_election(house))
    contests.mark(house, vote, "M13", "Elena Marsh", "Jonas Feld")
    with votes.after_closing(vote):
        seat_elected(house.staff, declare(house.staff, vote), on=clock.now().date())
    begun = {(term.user, term.first) for term in list_terms(body_id=house.board.id)}
    assert begun == {(user, first) for user in sitting for first in (date(2024, 1, 1), date(2027, 1, 1))}


@pytest.mark.slow
def test_a_new_body_gets_its_seats_once_and_loses_them_by_an_undo(secretary):
    table = OFFICES + "".join(
        f"{name} Lind,{seat},Quality committee,2026-01-01,,{name}@example.org\n"
        for name, seat in (("Ana", "Chair"), ("Bo", "Member"), ("Bo-Erik", "Member"))
    )
    before = [len(stored(model)) for model in (User, Seat, Appointment)]
    address = bring_in(secretary, "offices", table, document=MINUTES)
    assert [(seat.label, seat.is_chair) for seat in stored(Seat)[2:]] == [("Chair", True), *[("Member", False)] * 2]
    assert "nothing new" in pages.refusal(secretary.post(upload(secretary, "offices", table)))
    assert secretary.post(f"{address}/undo").status_code == 303
    assert [len(stored(model)) for model in (User, Seat, Appointment)] == before
    bring_in(secretary, "offices", table, document=MINUTES)
    assert faults_of_check() == []


@pytest.mark.parametrize(
    ("row", "words"),
    [
        ("Petra Lund,Vice-president,Board,2026-01-01,,{petra}", "cannot appoint yourself"),
        ("Ina Holm,Vice-president,Board,2026-01-01,,{ina}", "hold no more than 1 seat"),
        ("Ana Lind,Vice-president,Board,2026-01-01,,{ina}", "belongs to Ina Holm"),
        ("Ana Lind,Vice-president,Board,2026-01-01,,", "email address"),
        ("Ana Lind,Vice-president,Board,2020-01-01,,a@example.org", "ended on"),
        ("Ana Lind,President,Board,2026-06-01,,a@example.org", "held by Delegate V01"),
        ("Ana Lind,Vice,Board,2026-06-01,,a@example.org", "has these seats"),
        ("Ana Lind,Chair,Board of directors,2026-06-01,,a@example.org", "no governing body called"),
        ("Ana Lind,admin,,2026-06-01,,a@example.org", "Enter the governing body"),
        ("Ana Lind,Scribe,Old committee,2016-06-01,2017-06-01,", "Nobody currently holds this seat"),
    ],
)
def test_a_running_office_is_checked_as_an_invitation_is(secretary, row, words):
    stored(Body)[1].most_seats = 1
    ina = factories.user("Ina Holm")
    factories.appointment(ina, "member", Role.ALTERNATE, member_id=1)
    emails = {user.name: user.email for user in stored(User)}
    president = f"Delegate V01,President,Board,2026-01-01,,{emails['Delegate V01']}\n"
    table = HEAD + president + row.format(petra=emails["Petra Lund"], ina=ina.email)
    assert words in pages.text_in(secretary.get(upload(secretary, "offices", table)), "faults")


def test_the_preview_says_who_does_not_stay_until_followed(secretary):
    preview = secretary.get(upload(secretary, "offices", OFFICES))
    assert preview.text.count("will leave office on the end date") == 1


def test_a_brazilian_president_chairs_a_new_body(secretary):
    table = f"""{HEAD}Emil Sauer,Diretor Vice-Presidente,Ethics committee,2025-05-20,,emil@example.org
Nora Quist,Diretora Presidente,Ethics committee,2025-05-20,,nora@example.org
"""
    bring_in(secretary, "offices", table, document=MINUTES)
    assert "Diretora Presidente" in [seat.label for seat in stored(Seat) if seat.is_chair]


def test_a_title_that_may_be_the_chairs_is_proposed_unless_a_cell_says_no(secretary):
    row = "Nora Quist,Executive Chair,Ethics committee,2025-05-20,,nora@example.org"
    address = upload(secretary, "offices", HEAD + row)
    assert '<option value="chair" selected>' in secretary.get(address).text
    bring_in(secretary, "offices", f"{HEAD.strip()},Chairs the body\n{row},no", document=MINUTES)
    assert [seat.kind for seat in stored(Seat) if seat.label == "Executive Chair"] == ["office"]


def test_a_list_of_names_and_offices_hears_at_once_all_that_it_lacks(secretary):
    address = upload(secretary, "offices", "Name,Role\nNora Quist,President\n")
    said = pages.text_in(secretary.get(address, follow_redirects=True), "main")
    assert "The file has no column for Start date." in said
    assert "no column for Email address. Required for current office holders." in said
