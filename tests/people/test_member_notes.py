"""The secretariat's notes on a member: imported, typed, and read by nobody else."""

import pytest

from govern.kernel.actor import Role
from govern.people.members.models import Member
from govern.services.audit.models import AuditEntry
from tests.support import factories
from tests.support.edits import forms_of, save
from tests.support.moving_in import bring_in, faults_of_check, found_cluster, stored, upload
from tests.support.pages import has, text_in

pytestmark = pytest.mark.ci

LIST = (
    "Name,Contact,Job title,Email,Notes\n"
    'Quay Spa,Ana Reis,Director,ana@quay.example,"Pays late\nPrefers the phone"\n'
    ",Rui Costa,Accountant,rui@quay.example,\n"
)
NOTES = "Job title (Ana Reis): Director\nPays late\nPrefers the phone\nJob title (Rui Costa): Accountant"


@pytest.fixture
def secretary(app, at_d):
    return found_cluster(app)


def quay():
    return stored(Member)[3]


def type_notes(secretary, text):
    address = f"/members/{quay().id}/edit"
    form = next(form for form in forms_of(secretary.get(address)) if form.action == address)
    save(secretary, form, notes=text)


def test_remarks_and_job_titles_are_kept_once(secretary):
    assert not has(secretary.get(upload(secretary, "members", LIST)), "ignored")
    bring_in(secretary, "members", LIST)
    assert quay().notes == NOTES
    assert "There is nothing new to import." in secretary.get(upload(secretary, "members", LIST)).text


def test_a_later_list_adds_to_what_was_typed_and_can_be_undone(secretary):
    bring_in(secretary, "members", "Name\nQuay Spa\n")
    type_notes(secretary, "Founding member\r\nNo post")
    address = bring_in(secretary, "members", "Name,Remarks,Comments\nQuay Spa,No post,Founding\n")
    assert quay().notes == "Founding member\nNo post\nFounding"
    assert secretary.post(f"{address}/undo").status_code == 303
    assert quay().notes == "Founding member\nNo post"


def test_any_column_can_be_kept_as_a_note(secretary):
    address = upload(secretary, "members", "Name,Region\nQuay Spa,Algarve\n")
    secretary.post(f"{address}/columns", data={"heading": ["Name", "Region"], "field": ["name", "notes"]})
    secretary.post(address)
    assert quay().notes == "Region: Algarve"


def test_notes_that_are_too_long_keep_no_member_out(secretary):
    address = upload(secretary, "members", f"Name,Notes\nQuay Spa,{'a' * 5001}\n")
    assert "Quay Spa (row 2)" in text_in(secretary.get(address), "skipped")
    secretary.post(address)
    assert (quay().name, quay().notes) == ("Quay Spa", "")


def test_only_the_secretariat_reads_them_and_the_log_does_not_hold_them(app, secretary):
    bring_in(secretary, "members", LIST)
    type_notes(secretary, "Thinks of leaving")
    paths = (f"/members/{quay().id}", "/members/export?people=y")
    assert ["Thinks of leaving" in secretary.get(path).text for path in paths] == [True, True]
    for make in (lambda: factories.delegate(quay(), "Olga Own"), lambda: factories.officer(Role.AUDITOR)):
        other = app.test_client().as_user(make())
        answers = [other.get(path) for path in paths]
        assert [(answer.status_code, "Thinks of" in answer.text) for answer in answers] == [(200, False)] * 2
    log = "".join(str(vars(entry)) for entry in stored(AuditEntry))
    assert ("member.notes_changed" in log, "Thinks of" in log, "Pays late" in log) == (True, False, False)
    assert faults_of_check() == []
