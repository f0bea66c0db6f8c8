"""What proves that a member keeps clauses: papers, licences, and the word of another member."""

import re
from datetime import timedelta

from sqlalchemy import select

from govern.extensions import db
from govern.people.members.actions.register import add_licence
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules import MemberStatus
from govern.services.notifications.models import Mail
from govern.standards.models import Evidence
from govern.standards.queries.commitments import open_book
from tests import factories as make
from tests.support.commitments import TODAY, add, client_of, file, say


def state(world, name, code, days=0):
    lines = open_book(TODAY + timedelta(days=days), world[name]).lines_of(world[name], "CLI")
    return next(line for line in lines if line.clause.code == code).state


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
    assert [state(world, "lumen", "C-05", at) for at in (0, 5, 35, 36)] == ["unproven", "proven", "proven", "unproven"]
    assert state(world, "lumen", "C-09", 5) == "proven"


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
    assert [state(world, "lumen", "C-05", at) for at in (0, 10, 11)] == ["proven", "proven", "unproven"]
    licence, lumen = db.session.merge(licence), get_member(world["lumen"])
    add_licence(staff, lumen, number="CL-2", valid_from=ends, valid_to=ends + timedelta(days=365), renews=licence)
    assert state(world, "lumen", "C-05", 11) == "proven"


def test_the_other_member_says_yes_by_one_press_and_can_end_it(world):
    lumen, sorriso = client_of(world, "lumen"), client_of(world, "sorriso")
    say(lumen, world, "lumen", "A-01")
    asked = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}", title="Nights after surgery")
    address = asked.headers["Location"]
    assert state(world, "lumen", "A-01") == "unproven"
    assert "Confirm an agreement with Lumen Eye Clinic" in sorriso.get("/").text
    assert client_of(world, "general").get(address).status_code == 403
    assert lumen.post(f"{address}/confirmation").status_code == 403
    assert sorriso.post(f"{address}/confirmation").status_code == 303
    assert state(world, "lumen", "A-01") == "proven"
    assert "Confirm an agreement" not in sorriso.get("/").text
    assert sorriso.post(f"{address}/end").status_code == 303
    assert state(world, "lumen", "A-01") == "unproven"
    mails = db.session.scalars(select(Mail).order_by(Mail.id)).all()
    assert [(mail.user_id, mail.subject) for mail in mails] == [
        (world["people"]["sorriso"], "Lumen Eye Clinic asks you to confirm an agreement"),
        (world["people"]["lumen"], "Your agreement is confirmed: Nights after surgery"),
        (world["people"]["lumen"], "Agreement ended: Nights after surgery"),
    ]
    assert [mail.button.partition(":")[0] for mail in mails] == [
        "Confirm or refuse",
        "See the agreement",
        "See the agreement",
    ]


def test_the_other_member_says_no_and_both_read_whose_agreement_it_was(world):
    lumen, sorriso = client_of(world, "lumen"), client_of(world, "sorriso")
    say(lumen, world, "lumen", "A-01")
    address = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}").headers["Location"]
    assert "You said no" in sorriso.post(f"{address}/end", follow_redirects=True).text
    clause = re.search(
        r"/standards/commitments/\d+/\d+/A-01", lumen.get(f"/standards/commitments/{world['lumen']}").text
    )[0]
    assert "Sorriso" in lumen.get(clause).text


def test_papers_alone_prove_no_agreement(world):
    client = client_of(world, "lumen")
    say(client, world, "lumen", "A-01")
    assert add(client, world, "lumen", "A-01", files=file()).status_code == 303
    assert state(world, "lumen", "A-01") == "unproven"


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
    assert state(world, "sorriso", "A-01") == "proven"
    assert "Nobody" not in lumen.get("/standards/network").text


def test_an_agreement_ends_when_the_other_member_leaves_the_cluster(world):
    lumen, sorriso = client_of(world, "lumen"), client_of(world, "sorriso")
    say(lumen, world, "lumen", "A-01")
    address = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}").headers["Location"]
    sorriso.post(f"{address}/confirmation")
    assert "Others have an agreement with us" in sorriso.get(f"/standards/commitments/{world['sorriso']}").text
    staff = make.actor_of(make.staff("Samir Okoye"))
    move_member(staff, get_member(world["sorriso"]), MemberStatus.EXCLUDED, on=TODAY, reason="Debts", document="7")
    db.session.commit()
    assert state(world, "lumen", "A-01") == "unproven"
    assert "Sorriso" not in lumen.get("/standards/network").text
