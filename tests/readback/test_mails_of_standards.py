"""The mails about standards and complaints, read as they leave, say what the record says."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.services.jobs.actions.queue import run_due
from govern.standards.actions.reminders import plan_reminders, remind_members
from govern.standards.models import Standard
from tests.support import factories
from tests.support.cases import Cluster, on, undertaking
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, file, line_of, say, staff_of, world  # noqa: F401 - a fixture
from tests.support.mailbox import Mailbox

pytestmark = pytest.mark.ci


def address_of(world, name):  # noqa: F811
    return get_user(world["people"][name]).email


@pytest.mark.reads_back(
    "mail:agreement-asked",
    "mail:agreement-confirmed",
    "mail:agreement-lapsed",
    "mail:agreement-ended",
    "mail:agreement-missing",
)
def test_an_agreement(world):  # noqa: F811
    box = Mailbox()
    lumen, to_lumen, to_sorriso = client_of(world, "lumen"), address_of(world, "lumen"), address_of(world, "sorriso")
    say(lumen, world, "lumen", "A-01")
    page = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}", title="Night cover").location
    box.one("agreement-asked", to=to_sorriso).says("Lumen Eye Clinic", "Night cover")
    client_of(world, "sorriso").post(f"{page}/confirmation")
    box.one("agreement-confirmed", to=to_lumen).says("Sorriso", "Night cover")
    move_member(SYSTEM, get_member(world["sorriso"]), MemberStatus.SUSPENDED, on=TODAY, reason="No licence")
    remind_members({"members": [world["lumen"]]})()
    box.one("agreement-lapsed", to=to_lumen).says("Sorriso Dental", "Night cover")
    lumen.post(f"{page}/end")
    box.one("agreement-ended", to=to_sorriso).says("Lumen Delegate", "Night cover")
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        remind_members({"members": [world["lumen"]]})()
        box.one("agreement-missing", to=to_lumen).says("You need an agreement for clause A-01")


@pytest.mark.reads_back("mail:standard-in-force", "mail:agreement-offered", "mail:agreement-resumed")
def test_an_agreement_under_a_new_edition(world):  # noqa: F811
    box = Mailbox()
    lumen, to_lumen, to_sorriso = client_of(world, "lumen"), address_of(world, "lumen"), address_of(world, "sorriso")
    for code in ("A-01", "C-01"):
        say(lumen, world, "lumen", code)
    page = add(lumen, world, "lumen", "A-01", source=f"member-{world['sorriso']}", title="Night cover").location
    client_of(world, "sorriso").post(f"{page}/confirmation")
    adopt(db.session.get_one(Standard, world["care"]), "2.0", CARE.replace("after surgery", "after any surgery"), TODAY)
    plan_reminders()
    db.session.commit()
    run_due()
    mail = box.one("standard-in-force", to=to_lumen)
    mail.says("Care Standard 2.0", "Fri 20 Nov 2026", "2 clauses by Mon 8 Feb 2027", "1 clause by Thu 18 Feb 2027")
    mail.says("Night cover", "Sorriso Dental")

    fields = {"evidence": "1", "words": line_of(world, "lumen", "A-01").question.key}
    lumen.post(f"/standards/commitments/{world['lumen']}/evidence/again", data=fields)
    box.one("agreement-offered", to=to_sorriso).says("Lumen Eye Clinic", "Night cover", "after any surgery")
    lumen.post(f"{page}/end", data={"last_day": "2026-12-31"})
    box.one("agreement-ended", to=to_sorriso).says("Night cover", "Thu 31 Dec 2026")
    lumen.post(f"{page}/end/undo")
    box.one("agreement-resumed", to=to_sorriso).says("Night cover", "Lumen Delegate")


@pytest.mark.reads_back(
    "mail:request",
    "mail:evidence",
    "mail:exception-ends",
    "mail:proof-ends",
    "mail:commitments-late",
    "mail:commitments-named",
)
def test_what_a_member_has_to_show(world):  # noqa: F811
    def after(days, kind, to):
        with clock.frozen_at(clock.now() + timedelta(days=days)):
            plan_reminders()
            db.session.commit()
            run_due()
            return box.one(kind, to=to)

    box = Mailbox()
    chair = factories.seat_holder(factories.seat(factories.body("BOARD", "Board", BodyKind.BOARD), 1, "Seat")).email
    lumen, staff, to_lumen = client_of(world, "lumen"), staff_of(world), address_of(world, "lumen")
    say(lumen, world, "lumen", "C-05", "exception", until="2026-12-10", reason="The device comes later.")
    staff.post("/standards/requests/1", data={"verdict": "accepted", "note": "Once only."})
    box.one("request", to=to_lumen).says("C-05 has been granted", "Petra Lund", "Once only.")

    say(lumen, world, "lumen", "C-09")
    page = add(lumen, world, "lumen", "C-09", files=file(), title="Call sheet", covers_to="2026-12-30").location
    staff.post(f"{page}/verdict", data={"verdict": "returned", "note": "March is missing"})
    box.one("evidence", to=to_lumen).says("Evidence returned: Call sheet", "Petra Lund", "March is missing")
    staff.post(f"{page}/verdict", data={"verdict": "accepted"})

    after(0, "exception-ends", to_lumen).says("C-05", "Thu 10 Dec 2026")
    after(10, "proof-ends", to_lumen).says("Call sheet", "C-09", "Wed 30 Dec 2026")
    after(80, "commitments-late", address_of(world, "general")).says("2 clauses", "Mon 8 Feb 2027")
    mail = after(94, "commitments-named", chair)
    assert mail.items == ["- General Hospital", "- Lumen Eye Clinic", "- Sorriso Dental"]
    mail.says("3 members", "Mon 8 Feb 2027")


@pytest.mark.reads_back("mail:case", "mail:case-soon", "mail:case-late", "mail:case-turn")
def test_a_complaint(lite_app, at_d):
    cluster = Cluster(lite_app, delivers=False)
    box = Mailbox()
    clinic, office = (get_user(cluster.people[name]).email for name in ("clinic", "office"))
    case = cluster.complain(email="pat@example.org")
    number = case.row.number
    mail = box.one("case", to="pat@example.org")
    assert mail.subject == f"Case {number}: we have received your complaint"
    assert mail.facts == {"Case": number}
    assert mail.button.endswith(f"/complaint/{case.token}")
    mail.never_says("Clinic House", "They promise a cure.")

    case.do("patient", "new_link")
    mail = box.one("case", to="pat@example.org")
    assert mail.subject == f"Case {number}: your new private link"
    assert mail.button.endswith(f"/complaint/{case.row.token}")

    due_on = case.admit().row.due_on
    facts = {"Case": number, "Last day": f"{due_on:%a} {due_on.day} {due_on:%b %Y}"}
    assert box.one("case", to=clinic).facts == facts
    assert "Complaint accepted" in box.one("case", to="pat@example.org").subject
    with on(*due_on.timetuple()[:3]):
        mail = box.one("case-soon", to=clinic)
    assert (mail.subject, mail.facts) == (f"Case {number} needs your attention", facts)
    with on(*(due_on + timedelta(days=1)).timetuple()[:3]):
        mail = box.one("case-late", to=clinic)
    assert (mail.subject, mail.facts) == (f"Case {number}: your deadline has passed", facts)

    other = cluster.complain().hear()
    get_user(cluster.people["judge"]).active = False
    box.take()
    with on(2026, 11, 23):
        assert box.one("case", to=office).subject == f"Case {other.row.number} needs your attention"
        get_user(cluster.people["judge"]).active = True
        other.seat(["judge"]).rule(3, **undertaking(60)).accept().do("office", "report", report="A cure was promised.")
        box.take()
    with on(2026, 12, 8):
        assert box.one("case-turn", to=office).facts["Case"] == other.row.number
