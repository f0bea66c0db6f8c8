"""What proves that a member keeps clauses: papers, licences, and the word of another member."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.people.members.actions.licences import add_licence, end_licence
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.notifications.models import Mail
from govern.standards.actions.reminders import remind_members
from govern.standards.models import Evidence
from tests.support import factories as make
from tests.support.commitments import TODAY, add, client_of, file, mails, say, staff_of, state
from tests.support.pages import to_do

pytestmark = pytest.mark.ci


def test_papers_count_for_the_time_they_cover_and_not_from_the_upload(world):
    client = client_of(world, "lumen")
    say(client, world, "lumen", "C-05")
    assert state(world, "lumen", "C-05") == "unproven"
    assert "Choose a file" in add(client, world, "lumen", "C-05").text
    first, last = TODAY + timedelta(days=5), TODAY + timedelta(days=35)
    days = {"covers_from": first.isoformat(), "covers_to": last.isoformat()}
    both = {"clauses": [f"{world['care']}-C-05", f"{world['care']}-C-09"]}
    assert add(client, world, "lumen", "C-05", files=file(), **days, **both).status_code == 303
    say(client, world, "lumen", "C-09")
    assert [state(world, "lumen", "C-05", at) for at in (0, 5, 35, 36)] == [
        "unproven",
        "submitted",
        "submitted",
        "unproven",
    ]
    assert state(world, "lumen", "C-09", 5) == "submitted"


def test_a_licence_counts_as_long_as_it_is_valid_and_its_renewal_goes_on(world):
    client, staff, lumen = (
        client_of(world, "lumen"),
        make.actor_of(make.staff("Samir Okoye")),
        get_member(world["lumen"]),
    )
    ends = TODAY + timedelta(days=10)
    licence = add_licence(staff, lumen, number="CL-1", valid_from=TODAY - timedelta(days=99), valid_to=ends)
    db.session.commit()
    key = licence.id
    assert add(client, world, "lumen", "C-05", source=f"licence-{key}").status_code == 303
    say(client, world, "lumen", "C-05")
    assert [state(world, "lumen", "C-05", at) for at in (0, 10, 11)] == ["submitted", "submitted", "unproven"]
    licence, lumen = db.session.merge(licence), get_member(world["lumen"])
    add_licence(staff, lumen, number="CL-2", valid_from=ends, valid_to=ends + timedelta(days=365), renews=licence)
    assert state(world, "lumen", "C-05", 11) == "submitted"


def test_the_other_member_says_yes_by_one_press_and_can_end_it(world):
    lumen, sorriso = client_of(world, "lumen"), client_of(world, "sorriso")
    say(lumen, world, "lumen", "A-01")
    asked = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}", title="Nights after surgery")
    address = asked.headers["Location"]
    assert state(world, "lumen", "A-01") == "no_partner"
    assert "Lumen Eye Clinic" in to_do(sorriso.get("/"))["/standards/evidence/1"]
    assert client_of(world, "general").get(address).status_code == 403
    assert lumen.post(f"{address}/confirmation").status_code == 403
    assert sorriso.post(f"{address}/confirmation").status_code == 303
    assert state(world, "lumen", "A-01") == "submitted"
    assert "Confirm an agreement" not in sorriso.get("/").text
    assert sorriso.post(f"{address}/end").status_code == 303
    assert state(world, "lumen", "A-01") == "no_partner"
    sent = db.session.scalars(select(Mail).order_by(Mail.id)).all()
    assert [(mail.user_id, mail.subject) for mail in sent] == [
        (world["people"]["sorriso"], "Confirm an agreement with Lumen Eye Clinic"),
        (world["people"]["lumen"], "Your agreement has been confirmed: Nights after surgery"),
        (world["people"]["lumen"], "Agreement ended: Nights after surgery"),
    ]
    assert [mail.button.partition(":")[0] for mail in sent] == [
        "Confirm or refuse",
        "See the agreement",
        "See the agreement",
    ]


def test_the_other_member_says_no_and_both_read_whose_agreement_it_was(world):
    lumen, sorriso = client_of(world, "lumen"), client_of(world, "sorriso")
    say(lumen, world, "lumen", "A-01")
    address = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}").headers["Location"]
    assert "You have declined to confirm the agreement" in sorriso.post(f"{address}/end", follow_redirects=True).text
    clause = re.search(
        r"/standards/commitments/\d+/\d+/A-01", lumen.get(f"/standards/commitments/{world['lumen']}").text
    )[0]
    assert "Sorriso" in lumen.get(clause).text


def test_papers_alone_prove_no_agreement(world):
    client = client_of(world, "lumen")
    say(client, world, "lumen", "A-01")
    assert add(client, world, "lumen", "A-01", files=file()).status_code == 303
    assert state(world, "lumen", "A-01") == "no_partner"


def test_files_are_read_by_the_member_the_secretariat_and_the_auditor_alone(world):
    lumen, own = client_of(world, "lumen"), {"source": f"member-{world['sorriso']}"}
    page = add(lumen, world, "lumen", "A-01", files=file(), **own).headers["Location"]
    papers = f"/papers/on/evidence-{db.session.scalar(select(Evidence.id))}"
    readers = {
        "lumen": lumen,
        "sorriso": client_of(world, "sorriso"),
        "staff": world["app"].test_client().as_user(world["staff"], "staff"),
        "auditor": world["app"].test_client().as_user(world["auditor"], "office"),
    }
    found = {name: (client.get(page).status_code, client.get(papers).status_code) for name, client in readers.items()}
    assert found == {"lumen": (200, 200), "sorriso": (200, 403), "staff": (200, 200), "auditor": (200, 200)}
    assert "/papers/" not in readers["sorriso"].get(page).text


def test_an_agreement_proves_the_same_for_both_sides_and_shows_where_nobody_takes_over(world):
    lumen, sorriso = client_of(world, "lumen"), client_of(world, "sorriso")
    before = lumen.get("/standards/network").text
    assert before.count("Nobody") == 2
    address = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}").headers["Location"]
    assert lumen.get("/standards/network").text.count("Nobody") == 2
    sorriso.post(f"{address}/confirmation")
    say(sorriso, world, "sorriso", "A-01")
    assert state(world, "sorriso", "A-01") == "submitted"
    staff_of(world).post(f"{address}/verdict", data={"verdict": "accepted"})
    assert "Nobody" not in lumen.get("/standards/network").text


def leave(staff, partner):
    move_member(staff, partner, MemberStatus.EXCLUDED, on=TODAY, reason="Debts", document="7")


def suspend(staff, partner):
    move_member(staff, partner, MemberStatus.SUSPENDED, on=TODAY, reason="Licence withdrawn")


def lose_licence(staff, partner):
    end_licence(staff, add_licence(staff, partner, number="CL-9"), valid_to=TODAY - timedelta(days=1))


@pytest.fixture
def agreed(world):
    """The address of an agreement in which Lumen relies on Sorriso."""
    say(client_of(world, "lumen"), world, "lumen", "A-01")
    asked = add(client_of(world, "lumen"), world, "lumen", "A-01", source=f"member-{world['sorriso']}")
    client_of(world, "sorriso").post(f"{asked.location}/confirmation")
    return asked.location


@pytest.mark.parametrize("drop_out", [leave, suspend, lose_licence])
def test_a_partner_that_drops_out_counts_no_more_and_whoever_relied_on_it_is_told_once(world, agreed, drop_out):
    lumen, link = client_of(world, "lumen"), f'href="{agreed}'
    staff_of(world).post(f"{agreed}/verdict", data={"verdict": "accepted"})
    assert link in staff_of(world).get(f"/members/{world['sorriso']}/leaving").text
    assert (lumen.get("/standards/network").text.count("Sorriso"), link in lumen.get("/").text) == (2, False)
    drop_out(make.actor_of(make.staff("Samir Okoye")), get_member(world["sorriso"]))
    remind_members({"members": [world["lumen"]]})()
    db.session.commit()
    assert state(world, "lumen", "A-01") == "no_partner"
    assert lumen.get("/standards/network").text.count("Sorriso") == (0 if drop_out is leave else 1)
    assert mails(world["people"]["lumen"])[1:] == [
        "Your agreement with Sorriso Dental does not currently count as evidence"
    ]
    assert link in lumen.get("/").text


def test_an_agreement_counts_again_when_the_partner_has_a_new_licence(world, agreed):
    staff, partner = make.actor_of(make.staff("Samir Okoye")), get_member(world["sorriso"])
    lose_licence(staff, partner)
    add_licence(staff, partner, number="CL-10", valid_from=TODAY)
    db.session.commit()
    assert state(world, "lumen", "A-01") == "submitted"
    assert f'href="{agreed}' not in client_of(world, "lumen").get("/").text
