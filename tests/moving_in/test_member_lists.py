"""Member lists on the pages of moving in: what the preview says, bad cells, and inviting with the same press."""

import io

import pytest
from openpyxl import load_workbook

from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.people.members.models import Contact, Member, UnitReport
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.moving_in import bring_in, faults_of_check, stored, upload
from tests.support.pages import has, refusal, text_in

pytestmark = pytest.mark.ci

PEOPLE = (
    "Name,Contact,Email,Dues contact,Accounts e-mail\n"
    "Quay Spa,Ana Reis,ana@quay.example,Rui Costa,rui@quay.example\n"
    "Fern Travel,Eva Lima,,,\n"
)
INVITE = "Import and send invitations"


def imported():
    return [member for member in stored(Member) if member.code.startswith("M")]


def invited():
    first = imported()[0].id
    return [(one.user.name, one.role) for one in stored(Appointment) if (one.member_id or 0) >= first]


@pytest.mark.parametrize(
    ("heading", "cell", "label"),
    [
        ("Website", "https://fern.example/?" + "a" * 300, "Website"),
        ("Employees", "3.5", "Number of billing units"),
        ("Joined", "some time ago", "Joined on"),
        ("Joined", "2062-03-15", "Joined on"),
        ("Start-up", "perhaps", "Start-up"),
        ("Street", "a" * 301, "Street and number"),
        ("Reason for tax exemption", "yes", "Reason for tax exemption"),
    ],
)
def test_a_bad_optional_cell_is_named_and_its_member_comes_in(secretary, heading, cell, label):
    address = upload(secretary, "members", f"Name,Town,{heading}\nQuay Spa,Faro,\nFern Travel,Porto,{cell}\n")
    preview = secretary.get(address)
    assert not has(preview, "faults")
    left_out = text_in(preview, "skipped")
    assert (f"{label}:" in left_out, "Fern Travel (row 3)" in left_out, "Quay" in left_out) == (True, True, False)
    assert secretary.post(address).status_code == 303
    fern = imported()[1]
    assert (fern.name, fern.town, fern.joined_on, fern.start_up) == ("Fern Travel", "Porto", None, False)
    assert (fern.website, fern.street, fern.tax_exemption, stored(UnitReport)) == ("", "", "", [])


def test_a_bad_cell_leaves_what_is_stored_and_the_rest_of_the_row_updates(secretary):
    bring_in(secretary, "members", "Name,Town,Joined\nQuay Spa,Faro,2020-05-17\n")
    bring_in(secretary, "members", "Name,Town,Joined\nQuay Spa,Porto,unclear\n")
    assert [(member.town, str(member.joined_on)) for member in imported()] == [("Porto", "2020-05-17")]


def test_a_figure_without_a_readable_year_counts_for_no_year(secretary):
    bring_in(secretary, "members", "Name,Beds,Year\nQuay Spa,40,last\nFern Travel,12,2025\n")
    assert len(imported()) == 2
    assert [(report.year, report.units) for report in stored(UnitReport)] == [(2025, 12)]


def test_an_unreadable_leaving_date_makes_nobody_an_active_member(secretary):
    address = upload(secretary, "members", "Name,Left on\nQuay Spa,last spring\nFern Travel,\n")
    assert "Quay Spa (row 2)" in text_in(secretary.get(address), "faults")
    assert "1 row has an error" in refusal(secretary.post(address))
    assert imported() == []


def test_the_preview_puts_what_is_left_out_first_and_says_each_cause_once(secretary):
    rows = "".join(f"Clinic {n},HOS,{1990 + n},,green,\n" for n in range(28))
    text = f"Name,Category,Joined,Beds,Colour,Shape\n{rows}Total,,,,,\n"
    page = secretary.get(upload(secretary, "members", text)).text
    assert (
        page.index('id="ignored"') < page.index('id="skipped"') < page.index('id="warned"') < page.index('id="apply"')
    )
    assert "Colour. If you need" in text_in(page, "ignored"), "the empty column is no loss"
    assert page.count("data-cause") == 2, "the total, and the years; nothing about the empty beds"
    assert "All 28 rows like this" in text_in(page, "warned")
    assert "Clinic 27 (row 29)" in text_in(page, "warned")


def test_a_missing_figure_is_named_only_where_others_of_the_category_have_one(secretary):
    text = "Name,Category,Beds\nQuay Spa,Spas,40\nHill Spa,Spas,\nFern Travel,Agents,\n"
    warned = text_in(secretary.get(upload(secretary, "members", text)), "warned")
    assert ("Hill Spa" in warned, "Fern Travel" in warned) == (True, False)


def test_a_column_of_dues_is_called_left_out_only_where_it_proposes_nothing(secretary):
    page = secretary.get(upload(secretary, "members", "Name;Category;Annual fee\nQuay Spa;Spas;2400\n"))
    assert "propose these dues from the file: Spas (2,400)." in text_in(page, "apply")
    assert not has(page, "ignored")
    page = secretary.get(upload(secretary, "members", "Name;Category;Annual fee\nQuay;Spas;2400\nHill;Spas;900\n"))
    assert "Annual fee" in text_in(page, "ignored")
    assert "put them in different categories" in text_in(page, "apply")


def test_one_press_imports_and_invites_those_whom_the_preview_showed(secretary):
    bring_in(secretary, "members", "Name,Contact,Email\nEarlier Inn,Ida Moor,ida@inn.example\n")
    address = upload(secretary, "members", PEOPLE)
    preview = secretary.get(address)
    assert "invite 2 people" in text_in(preview, "apply")
    assert "Eva Lima has no email address" in text_in(preview, "warned")
    assert "Ana Reis, Voting representative" in text_in(preview, "created")
    answer = secretary.post(address, data={"invite": "y"}, follow_redirects=True)
    assert "2 people have been invited" in answer.text
    assert sorted(invited()) == [("Ana Reis", Role.DELEGATE), ("Rui Costa", Role.DUES_CONTACT)]
    assert [contact.name for contact in stored(Contact)] == ["Ida Moor", "Eva Lima"]
    assert "have since been used" in refusal(secretary.post(f"{address}/undo"))
    assert faults_of_check() == []


def test_the_other_button_sends_nothing(secretary):
    before = len(stored(Mail))
    bring_in(secretary, "members", PEOPLE)
    assert (invited(), len(stored(Mail))) == ([], before)


def test_a_list_with_errors_or_unseen_rows_offers_no_invitations(secretary):
    assert INVITE in secretary.get(upload(secretary, "members", PEOPLE)).text
    assert INVITE not in secretary.get(upload(secretary, "members", PEOPLE + PEOPLE.splitlines()[1])).text
    many = "".join(f"Inn {n},,,,\n" for n in range(200))
    assert INVITE not in secretary.get(upload(secretary, "members", PEOPLE + many)).text


@pytest.mark.parametrize("kind", ["members", "payments"])
@pytest.mark.parametrize("language", ["en", "pt_PT", "es", "tr"])
def test_every_column_of_the_template_is_read(app, secretary, kind, language):
    reader = factories.staff("Rita Reader")
    reader.locale = language
    client = app.test_client().as_user(reader, "staff")
    book = load_workbook(io.BytesIO(client.get(f"/move-in/tables/{kind}/template?file=xlsx").data))
    head = [cell.value for cell in book.active[1]]
    page = client.get(upload(client, kind, ";".join(head) + "\n" + ";".join("x" * len(head))))
    assert (has(page, "unclear"), has(page, "ignored")) == (False, False)


@pytest.mark.parametrize(
    ("kind", "text"), [("members", PEOPLE), ("payments", "Member,Date,Amount\nV01,2026-11-02,5.00\n")]
)
@pytest.mark.parametrize("role", [Role.TREASURER, Role.AUDITOR])
def test_only_the_secretariat_imports_members_and_payments(app, secretary, kind, text, role):
    address = upload(secretary, kind, text)
    other = app.test_client().as_user(factories.officer(role))
    db.session.commit()
    for path in (f"/move-in/tables/{kind}", address, f"{address}/columns", f"{address}/undo"):
        assert secretary.get(path).status_code == 200
        assert (other.get(path).status_code, other.post(path).status_code) == (403, 403)
    assert other.post(f"{address}/cancel").status_code == 403


@pytest.mark.parametrize("key", ["members-9", "payments-9", "tasks-1", "members-", "members-99999999999", "1x"])
def test_an_import_that_does_not_exist_is_not_found(secretary, key):
    upload(secretary, "tasks", "Task,Owner,Due\nGo,V01,2027-03-04\n")
    assert secretary.get(f"/move-in/imports/{key}").status_code == 404
