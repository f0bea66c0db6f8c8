"""Who gets the emails about standards, and what is said of a member that none of them reached."""

from datetime import timedelta

import pytest
from sqlalchemy import delete, select, update

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.models import Mail, NoticeMail, NoticeParty
from govern.standards.actions.reminders import plan_reminders
from govern.standards.models import Standard
from tests.support import factories as make
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, file, say, staff_of, state
from tests.support.mailbox import Mailbox
from tests.support.pages import has, to_do

pytestmark = pytest.mark.ci


def after(days):
    return clock.frozen_at(clock.now() + timedelta(days=days))


def follow():
    plan_reminders()
    db.session.commit()
    run_due()


def refuse_mails_to(world, name):
    unsent = update(Mail).where(Mail.user_id == world["people"][name], Mail.sent_at.is_(None))
    db.session.execute(unsent.values(given_up_at=clock.now(), last_error="550 no such user"))
    db.session.commit()


def appointment_of(world, name):
    return db.session.scalars(select(Appointment).filter_by(member_id=world[name])).one()


def add_member_without_people(world):
    world["new"] = make.member(db.session.get_one(Member, world["lumen"]).category, name="New Clinic").id
    db.session.commit()


def unreached(world):
    matrix = client_of(world, "general").get("/standards/matrix")
    return {name for name in ("lumen", "sorriso", "general", "new") if has(matrix, f"unreached-{world.get(name, 0)}")}


def test_the_board_and_the_lists_tell_not_reached_from_not_answered(world):
    box = Mailbox()
    chair = make.seat_holder(make.seat(make.body("BOARD", "Board", BodyKind.BOARD), 1, "Seat")).email
    appointment_of(world, "lumen").awaits = Awaits.PERSON
    add_member_without_people(world)
    with after(80):
        follow()
        refuse_mails_to(world, "sorriso")
        reminders = {mail.subject.partition(":")[0] for mail in box.take("commitments-late")}
    assert reminders == {"New Clinic", *(f"{number} clauses are waiting for your answer" for number in (2, 4))}
    with after(94):
        follow()
        mail = box.one("commitments-named", to=chair)
        assert mail.subject.startswith("2 members have not said")
        assert mail.items == ["- General Hospital", "- Lumen Eye Clinic", "- New Clinic", "- Sorriso Dental"]
        assert mail.text.index("Lumen") < mail.text.index("No email has reached") < mail.text.index("New Clinic")
        assert unreached(world) == {"sorriso", "new"}
        assert has(staff_of(world).get(f"/standards/commitments/{world['sorriso']}"), "unreached")
        # A letter may be about other clauses, but whoever answers in Govern has seen them all.
        say(staff_of(world), world, "sorriso", "C-05", dated_on="2026-11-18", scan=file())
        assert (state(world, "sorriso", "C-05"), unreached(world)) == ("unproven", {"sorriso", "new"})
        say(client_of(world, "sorriso"), world, "sorriso", "C-01")
        assert unreached(world) == {"new"}


def test_a_second_edition_names_whom_it_did_not_reach_and_the_board_hears_of_all_who_owe(world):
    box = Mailbox()
    chair = make.seat_holder(make.seat(make.body("BOARD", "Board", BodyKind.BOARD), 1, "Seat")).email
    with after(80):
        follow()
        box.take()
        for code in ("C-01", "C-09"):
            say(client_of(world, "general"), world, "general", code)
    with after(100):
        adopt(db.session.get_one(Standard, world["care"]), "1.1", CARE.replace("entrance", "desk"), today_here())
        follow()
        refuse_mails_to(world, "sorriso")
        box.take()
    with after(101):
        assert unreached(world) == {"sorriso"}
    with after(204):
        follow()
        mail = box.take("commitments-named", to=chair)[-1]
    assert mail.items == ["- General Hospital", "- Lumen Eye Clinic", "- Sorriso Dental"]


def test_an_announcement_counts_also_where_it_is_older_than_the_record(world):
    adopt(make.add(Standard(code="AAA", title="First")), "1.0", CARE, TODAY)
    db.session.execute(delete(Standard.metadata.tables["standard_edition"]).filter_by(standard_id=world["care"]))
    follow()
    refuse_mails_to(world, "sorriso")
    Mailbox().take()
    with after(1):
        assert unreached(world) == {"sorriso"}
        db.session.execute(delete(NoticeMail))
        db.session.execute(delete(NoticeParty))
        appointment_of(world, "lumen").valid_to = TODAY
        db.session.commit()
        assert unreached(world) == set()
    with after(90):
        follow()
        refuse_mails_to(world, "sorriso")
    with after(91):
        assert unreached(world) == {"sorriso"}


@pytest.mark.parametrize(("partner", "is_reached"), [("general", True), ("sorriso", False), ("new", False)])
def test_an_agreement_says_whether_its_request_reached_the_other_side(world, partner, is_reached):
    appointment_of(world, "general").awaits = Awaits.PERSON
    add_member_without_people(world)
    page = add(client_of(world, "lumen"), world, "lumen", "A-01", source=f"member-{world[partner]}").location
    refuse_mails_to(world, "sorriso")
    Mailbox().take()
    with after(1):
        assert has(client_of(world, "lumen").get(page), "unreached") is not is_reached


def test_a_member_that_waits_for_a_confirmation_is_not_told_that_it_needs_an_agreement(world):
    say(client_of(world, "lumen"), world, "lumen", "A-01")
    add(client_of(world, "lumen"), world, "lumen", "A-01", source=f"member-{world['general']}")
    clause = f"/standards/commitments/{world['lumen']}/{world['care']}/A-01"
    for client in (client_of(world, "lumen"), staff_of(world)):
        assert "not been confirmed" in to_do(client.get("/"))[clause]
    with after(1):
        follow()
        Mailbox().one("agreement-missing").says("A-01 has not been confirmed")


def test_an_invited_delegate_gets_every_request_and_warning_but_no_names_or_notes(world):
    lumen, staff = client_of(world, "lumen"), staff_of(world)
    invited = make.delegate(db.session.get_one(Member, world["lumen"]), awaits=Awaits.PERSON).email
    db.session.commit()
    say(lumen, world, "lumen", "C-05")
    say(lumen, world, "lumen", "C-01", "exception", until="2026-12-10", reason="Later")
    staff.post("/standards/requests/2", data={"verdict": "accepted", "note": "Hush"})
    page = add(lumen, world, "lumen", "C-05", files=file(), title="Hush", covers_to="2026-12-10").location
    for verdict in ("returned", "accepted"):
        staff.post(f"{page}/verdict", data={"verdict": verdict, "note": "Hush"})
    sorriso = client_of(world, "sorriso")
    page = add(sorriso, world, "sorriso", "A-01", source=f"member-{world['lumen']}", title="Hush").location
    staff.post(f"{page}/confirmation", data={"dated_on": "2026-11-18", "scan": file()})
    follow()
    sorriso.post(f"{page}/end")
    got = Mailbox().take(to=invited)
    kinds = "request evidence exception-ends proof-ends agreement-asked agreement-ended commitments-entered"
    assert {mail.kind for mail in got} == set(kinds.split())
    for mail in got:
        mail.says("Accept the invitation")
        mail.never_says("Hush", "Sorriso")
