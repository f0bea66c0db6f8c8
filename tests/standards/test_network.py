"""Only a checked, running agreement with the right kind of member closes a gap, which is a to-do until one runs."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.overview.queries.todo import list_pending
from govern.people.accounts.queries.people import get_user
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.actions.register import change_member
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from govern.standards.actions.reminders import plan_reminders, remind_members
from govern.standards.models import Standard
from govern.standards.queries.network import list_network
from govern.standards.queries.questions import get_catalogue
from tests.support import factories as make
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, delegate_of, mails, say, staff_of, state
from tests.support.pages import refusal, tags, text_in

pytestmark = pytest.mark.ci

GAP = (set(), ["You need an agreement for clause A-01"])
AWAITS_CHECK = (set(), [])
COVERED = ({"General Hospital"}, [])


def day(days):
    return TODAY + timedelta(days=days)


def name_hospitals(world):
    text = CARE.replace("Proof by another member", "Proof") + "Needs an agreement with: HOS"
    adopt(db.session.get(Standard, world["care"]), "2.0", text, TODAY)
    plan_reminders()
    db.session.commit()


def agree(world, partner="general", verdict="accepted", **given):
    page = add(client_of(world, "lumen"), world, "lumen", "A-01", source=f"member-{world[partner]}", **given).location
    client_of(world, partner).post(f"{page}/confirmation")
    if verdict:
        staff_of(world).post(f"{page}/verdict", data={"verdict": verdict})
    return page


def lumen(world, days=0):
    """Its partners and its to-dos: as they are now, or on a later day after the daily jobs."""
    with clock.frozen_at(clock.now() + timedelta(days=days)):
        if days:
            plan_reminders()
            remind_members({"members": [world["lumen"]]})()
        [(_question, rows)] = list_network(get_catalogue(day(days)))
        names = {partner.name for row in rows if row.cover.member.id == world["lumen"] for partner in row.partners}
        return names, [item.headline for item in list_pending(delegate_of(world, "lumen")) if item.kind.name == "gap"]


def test_a_gap_closes_with_the_check_and_opens_with_the_end(world):
    name_hospitals(world)
    wrong = add(client_of(world, "lumen"), world, "lumen", "A-01", source=f"member-{world['sorriso']}")
    assert "A-01 does not allow a partner in the category “Clinics”" in refusal(wrong)
    page = agree(world, verdict=None)
    assert lumen(world) == AWAITS_CHECK
    for verdict, expected in (("accepted", COVERED), ("returned", GAP), ("accepted", COVERED)):
        staff_of(world).post(f"{page}/verdict", data={"verdict": verdict, "note": "Unsigned"})
        assert lumen(world) == expected
    client_of(world, "general").post(f"{page}/end")
    assert lumen(world) == GAP


@pytest.mark.parametrize("change", [MemberStatus.SUSPENDED, MemberStatus.EXCLUDED, "category", "joins later"])
def test_a_partner_that_changes_leaves_a_gap_at_once(world, change):
    name_hospitals(world)
    agree(world)
    partner = get_member(world["general"])
    if change == "category":
        change_member(SYSTEM, partner, category_id=get_member(world["lumen"]).category_id)
    elif change == "joins later":
        change_member(SYSTEM, partner, joined_on=day(9))
    else:
        move_member(SYSTEM, partner, change, on=TODAY, reason="Debts", document="7")
    assert lumen(world) == GAP


def test_an_agreement_covers_its_own_days_and_only_a_checked_renewal_ends_the_warning(world):
    agree(world, covers_from=day(2), covers_to=day(40))
    agree(world, covers_from=day(41), covers_to=day(45))
    renewal = agree(world, verdict=None, covers_from=day(46), covers_to="9999-12-31")
    ending = (COVERED[0], ["Your agreement for clause A-01 is about to end"])
    assert [lumen(world, days) for days in (1, 2, 14, 15, 45)] == [GAP, COVERED, COVERED, ending, ending]
    assert lumen(world, 46) == AWAITS_CHECK
    staff_of(world).post(f"{renewal}/verdict", data={"verdict": "accepted"})
    assert lumen(world, 45) == COVERED


def test_a_member_without_a_partner_is_reminded_every_thirty_days(world):
    name_hospitals(world)
    say(client_of(world, "lumen"), world, "lumen", "A-01")
    for days, count in ((1, 1), (30, 1), (31, 2)):
        lumen(world, days)
        assert mails(world["people"]["lumen"]) == GAP[1] * count


def test_an_imported_member_has_its_gap_at_once_and_the_import_can_still_be_undone(world):
    run = upload_import(SYSTEM, file_name="m.csv", content=b"name,tier\nNova,CLI\n", given={}, today=TODAY)
    apply_import(SYSTEM, run, today=TODAY)
    staff = make.actor_of(get_user(world["staff"]), Capacity.STAFF, Role.SECRETARIAT)
    assert "Nova needs an agreement for clause A-01" in [item.headline for item in list_pending(staff)]
    undo_import(SYSTEM, run)
    assert not [item for item in list_pending(staff) if "Nova" in item.headline]


def test_an_exemption_ends_the_to_do_until_the_member_answers_otherwise(world):
    name_hospitals(world)
    say(client_of(world, "lumen"), world, "lumen", "A-01", "exempt", reason="We do no surgery.")
    staff_of(world).post("/standards/requests/1", data={"verdict": "accepted"})
    assert lumen(world) == (set(), [])
    say(client_of(world, "lumen"), world, "lumen", "A-01")
    assert lumen(world) == GAP


def test_an_edition_that_names_a_category_keeps_the_answers_and_the_agreements_that_fit(world):
    for name, partner in (("lumen", "general"), ("sorriso", "sorriso")):
        say(client_of(world, name), world, name, "A-01")
        page = agree(world, partner)
    assert lumen(world)[0] == {"General Hospital", "Sorriso Dental"}
    assert "no category named" in staff_of(world).get("/standards/network").text
    name_hospitals(world)
    assert lumen(world) == COVERED
    assert [state(world, name, "A-01") for name in ("lumen", "sorriso")] == ["shown", "no_partner"]
    assert "The agreement does not count as evidence for Sorriso Dental" in staff_of(world).get(page).text


def test_a_partners_public_state_stands_beside_its_name(world):
    agree(world)
    for choice, shown in (("kept", "Self-declared"), ("dissent", "Not yet C-01")):
        say(client_of(world, "general"), world, "general", "C-01", choice, reason="Too dear")
        for address in ("/standards/network", f"/standards/commitments/{world['lumen']}/{world['care']}/A-01"):
            assert f"General Hospital {shown}" in text_in(client_of(world, "lumen").get(address), "main")


def test_a_liaison_learns_who_is_covered_and_nothing_of_the_agreement(world):
    helena = make.liaison(make.department()).id
    liaison = world["app"].test_client().as_user(helena, "liaison:1")
    page = agree(world, covers_to=day(9))
    for client, is_told in ((staff_of(world), True), (liaison, False)):
        network = client.get("/standards/network")
        assert [word in network.text for word in ("General Hospital", "29 Nov")] == [is_told] * 2
    assert tags(network, "clause-1") == ["warn", "bad", "ok"]
    assert (liaison.get(page).status_code, mails(helena)) == (403, [])
    make.appointment(get_user(helena), Capacity.MEMBER, Role.DELEGATE, member_id=world["sorriso"])
    db.session.commit()
    assert "General Hospital" in liaison.get("/standards/network").text
