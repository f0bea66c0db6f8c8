"""A label that is edited changes what is still to come, and nothing that was issued."""

from dataclasses import replace
from datetime import date

import pytest

from govern.cli.migrating import migrate_database
from govern.extensions import db
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.handlers.papers import get_copy
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.queries.papers import sender_on
from govern.kernel.actor import SYSTEM
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.models import Appointment
from govern.people.bodies.actions.bodies import rename_body
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.audit.queries.payloads import find_last_payload
from govern.services.cluster.queries import get_cluster
from govern.tasks.actions.series import catch_up
from govern.tasks.models import Task, TaskSeries
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.queries.decisions import get_decision_by_number
from tests.support import meetings, tasks
from tests.support.audit import seal_all
from tests.support.edits import opened, save
from tests.support.moving_in import faults_of_check, found_cluster, stored

TODAY = date(2026, 11, 20)


@pytest.fixture
def secretary(app, at_d):
    return found_cluster(app)


def edit(client, address, **typed):
    assert save(client, opened(client, address), **typed).status_code == 303


def bill_as(name):
    set_billing(SYSTEM, replace(sender_on(TODAY), seller=name), from_day=TODAY)
    db.session.commit()


def charge():
    invoice = charge_costs(SYSTEM, stored(Member)[0], amount_minor=5_00, text="A stand", issued_on=TODAY)
    db.session.commit()
    return invoice.id


def test_new_invoices_follow_the_name_of_the_cluster(secretary):
    bill_as(get_cluster().name)
    earlier = charge()
    edit(secretary, "/settings/profile", name="Coastal Care")
    assert "Coastal Care" in repr(get_copy(get_invoice(charge())))
    assert "Coastal Care" not in repr(get_copy(get_invoice(earlier)))


def test_a_name_that_was_entered_for_invoices_stays(secretary):
    first_name = get_cluster().name
    bill_as(first_name)
    edit(secretary, "/settings/profile", name="Coastal Care")
    bill_as(first_name)
    edit(secretary, "/settings/profile", name="Coast Care")
    assert sender_on(TODAY).seller == first_name


@pytest.mark.slow
def test_an_upgrade_mends_the_copy_that_an_earlier_release_left(app, secretary):
    cluster = get_cluster()
    bill_as(cluster.name)
    record(SYSTEM, "cluster.changed", "cluster", 1, before={"name": cluster.name}, after={"name": "Coastal Care"})
    cluster.name = "Coastal Care"
    db.session.commit()
    migrate_database(app)
    assert sender_on(TODAY).seller == "Coastal Care"


def test_the_first_rule_of_a_body_follows_its_name(secretary):
    address = secretary.post("/bodies/new", data={"name": "Qualty", "kind": "committee"}).location
    edit(secretary, f"{address}/edit", name="Quality")
    assert stored(RuleProfile)[-1].name == "Ordinary decisions: Quality"
    logged = find_last_payload("body.changed")["with"]
    assert (logged["before"], logged["after"]) == ({"name": "Qualty"}, {"name": "Quality"})


@pytest.mark.slow
def test_a_decision_still_verifies_after_its_body_is_renamed(demo_app):
    appointment = next(appointment for appointment in stored(Appointment) if appointment.role == "secretariat")
    secretary = demo_app.test_client().as_user(appointment.user_id, "staff")
    for body_id in (1, 2):
        edit(secretary, f"/bodies/{body_id}/edit", name=f"Council {body_id}")
    seal_all()
    assert verify(build_bundle([get_decision_by_number("2026-001")], in_folders=False)).faults == []
    assert faults_of_check() == []


@pytest.mark.parametrize(
    ("before", "after", "given_until", "later_days"),
    [
        ("0", "3", TODAY, ["2027-03-31"]),
        ("1", "0", TODAY, []),
        ("12", "1", TODAY, ["2027-01-31", "2027-02-28", "2027-03-31", "2027-04-30", "2027-05-31"]),
        ("1", "3", date(2027, 2, 10), ["2027-01-31", "2027-02-28", "2027-05-31"]),
    ],
)
def test_a_task_repeats_as_edited(secretary, before, after, given_until, later_days):
    secretary.post("/tasks/new", data={"title": "Report", "owner": "1", "due_on": "2026-12-31", "months": before})
    for series in stored(TaskSeries):
        catch_up(series, given_until)
    db.session.commit()
    edit(secretary, "/tasks/1/edit", months=after)
    edit(secretary, "/tasks/1/edit", title="Reports")
    catch_up(stored(TaskSeries)[0], date(2027, 5, 15))
    assert [str(task.due_on) for task in stored(Task)[1:]] == later_days


def test_a_task_for_each_person_in_a_body_follows_its_name(lite_app, at_d):
    house = meetings.found()
    task = tasks.share(house, circle=f"seats:{house.board.id}")
    rename_body(house["staff"], house.board, name="Council")
    assert task.circle_name == "Everybody in Council"
