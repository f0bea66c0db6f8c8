"""Common ownership: who makes a group, who may say so, and how a slip or a sale is recorded."""

from dataclasses import replace
from datetime import date

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.people.interests import actions
from govern.people.interests.models import Interest
from govern.people.interests.ownership import ownership_groups
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.people.members.actions.mergers import merge_member
from govern.people.members.queries.mergers import list_heirs
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.access import find_ground
from govern.voting.votes.queries.recusals import get_recusals
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import pages
from tests.support import votes as story
from tests.support.edits import opened, save
from tests.support.motions import attached, sign_in, tie
from tests.support.ownership import declare_owner, same_owner
from tests.support.todo import waiting_for

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d", "app")]
NEW_YEAR = date(2026, 1, 1)
TODAY = date(2026, 11, 20)


@pytest.fixture
def house():
    return story.found(members=["M01", "M02", "M03", "M04", "M05"], weights=False)


def groups(house, **given):
    codes = {member.id: code for code, member in attached(house).members.items()}
    return [" ".join(sorted(codes[key] for key in group)) for group in ownership_groups(**given)]


def owned_by(house, code, owner):
    draft = InterestDraft(InterestKind.OWNERSHIP, Counterparty.MEMBER, "", NEW_YEAR, member_id=house.members[owner].id)
    return actions.declare(house.staff, draft, member_id=house.members[code].id)


def ids(house, *codes):
    return [attached(house).members[code].id for code in codes]


def test_entries_join_up_in_both_directions_and_by_the_owners_name(house):
    owned_by(house, "M01", "M02")
    owned_by(house, "M03", "M02")
    same_owner(house.members["M04"], owner="Grupo Saúde")
    assert groups(house) == ["M01 M02 M03"]
    same_owner(house.members["M05"], owner=" grupo  SAUDE")
    assert groups(house) == ["M01 M02 M03", "M04 M05"]
    link = owned_by(house, "M03", "M05")
    assert groups(house) == ["M01 M02 M03 M04 M05"]
    actions.end(house.staff, link)
    assert groups(house) == ["M01 M02 M03", "M04 M05"]
    assert groups(house, since=NEW_YEAR) == ["M01 M02 M03 M04 M05"]


def test_an_entry_counts_from_its_first_to_its_last_day(house):
    same_owner(*ids(house, "M01", "M02"), owner="Vita", since=TODAY, until=TODAY)
    same_owner(*ids(house, "M03"), owner="Vita", until=date(2026, 11, 19))
    same_owner(*ids(house, "M04"), owner="Vita", since=date(2026, 11, 21))
    assert (groups(house), groups(house, since=TODAY)) == (["M01 M02"], ["M01 M02 M04"])


def test_an_owner_that_was_named_before_it_joined_is_in_its_group(house):
    same_owner(*ids(house, "M01"), owner="Member M05")
    assert groups(house) == ["M01 M05"]


def test_a_chain_runs_through_a_member_that_has_gone_and_on_to_its_successor(house):
    owned_by(house, "M01", "M02")
    owned_by(house, "M02", "M03")
    merge_member(house.staff, house.members["M02"], house.members["M04"], on=TODAY, reason="Bought", document="Deed")
    assert groups(house) == ["M01 M02 M03 M04"]


def test_one_form_records_four_hospitals_and_each_leaves_by_itself(app, house):
    staff = sign_in(app, house, "staff")
    four = ids(house, "M01", "M02", "M03", "M04")
    for slip in ({"owner": " ", "owned": four}, {"owner": "Vita"}, {"owner": "member m01", "owned": four[:1]}):
        assert declare_owner(staff, **slip).status_code == 422
    assert [declare_owner(staff, owner="Vita", owned=four).status_code for _twice in range(2)] == [303, 422]
    assert "Member M01 · Member M02 · Member M03 · Member M04" in staff.get("/interests/").text
    staff.post("/interests/1/end")
    staff.post("/interests/2/withdraw")
    staff.post("/interests/2/accept")
    assert (groups(house), groups(house, since=NEW_YEAR)) == (["M03 M04"], ["M01 M03 M04"])


def test_a_member_can_neither_make_a_group_nor_leave_one_by_itself(app, house):
    staff, member, owner = (sign_in(app, house, who) for who in ("staff", "M01", "M02"))
    assert declare_owner(member, owner="Member M02", owned=ids(house, "M03")).status_code == 303
    assert member.post("/interests/1/accept").status_code == 403
    assert groups(house) == []
    assert [item.kind.name for item in waiting_for(house.staff, "ownership")] == ["ownership"]
    assert "owner-waits" in staff.get("/patients/new").text
    staff.post("/interests/1/accept")
    assert "owner-waits" not in staff.get("/patients/new").text
    assert [member.post(f"/interests/1/{step}").status_code for step in ("end", "withdraw")] == [403, 403]
    assert (groups(house), waiting_for(house.staff, "ownership")) == (["M01 M02"], [])
    assert "Member M01 · Member M02" in owner.get("/interests/confirmation").text

    also_a_delegate = replace(attached(house).staff, members=frozenset(ids(house, "M02")))
    for step in (actions.end, actions.withdraw_ownership):
        with pytest.raises(RuleBrokenError, match="You act for a member of this group"):
            step(also_a_delegate, db.session.get(Interest, 1))


def test_an_entry_of_another_kind_makes_no_group_but_is_found_and_recorded(app, house):
    tie(house, "M05", InterestKind.SUPPLIER, code="L3")
    tie(house, "M04", InterestKind.SUPPLIER, code="L4", note="Através do nosso Grupo")
    tie(house, "M01", InterestKind.OTHER, counterparty=Counterparty.MEMBER, member_id=house.members["M02"].id)
    assert groups(house) == []
    staff = sign_in(app, house, "staff")
    found = lxml.html.fromstring(staff.get("/interests/?kind=maybe-ownership").text)
    assert found.xpath("//tbody//th/small/text()") == ["M01", "M04"]
    declare_owner(staff, found.xpath("//tbody//a/@href")[0], owner="Vita")
    assert groups(house) == ["M01 M02"]


@pytest.mark.parametrize(
    ("code", "title", "recused", "ground"),
    [
        ("L3", "Fairs", "M01 M02 M03", "same owner as Member M01, which has an interest in L3"),
        ("X1", "Member M01", "M02 M03", "in the same group of companies as Member M01"),
    ],
)
def test_sisters_are_proposed_for_recusal_and_lose_the_papers(house, code, title, recused, ground):
    tie(house, "M02", InterestKind.SUPPLIER, counterparty=Counterparty.MEMBER, member_id=house.members["M01"].id)
    tie(house, "M01", InterestKind.SUPPLIER, code="L3")
    owned_by(house, "M01", "M02")
    owned_by(house, "M02", "M03")
    same_owner(*ids(house, "M04", "M05"))
    vote = story.prepare(house, story.adopt(house, story.simple()), subjects=[SubjectDraft("other", code, title)])
    proposed = {each.code: each.ground for each in get_recusals(vote.id).proposals}
    assert (sorted(proposed), proposed["M03"]) == (recused.split(), ground)
    for each in house.members:
        assert find_ground(house.delegate(each), vote) == proposed.get(each)


def test_sisters_keep_their_own_votes_and_dues_and_nobody_succeeds(app):
    house = story.found()
    profile = story.adopt(house, story.simple(criteria=story.BUDGET["criteria"]), counting="weight")

    def standing():
        vote = story.open_now(house, story.prepare(house, profile))
        electors = db.session.scalars(db.select(Elector).filter_by(vote_id=vote.id))
        return {each.code: (each.weight, each.entitled, each.recused) for each in electors}

    def stored():
        return {name: db.session.execute(db.select(table)).all() for name, table in db.metadata.tables.items()}

    roll, rows = standing(), stored()
    assert roll["M01"][0] > roll["M05"][0]
    owned_by(house, "M01", "M02")
    changed = {name for name, now in stored().items() if now != rows[name] and not name.startswith("audit")}
    assert (changed, standing(), list_heirs(date.max)) == ({"interest"}, roll, {})


def test_a_similar_owner_is_asked_about_when_recording_and_accepting(app, house):
    staff, member = (sign_in(app, house, who) for who in ("staff", "M03"))
    declare_owner(staff, owner="Grupo Luz Saúde", owned=ids(house, "M01"))
    for name in ("Luz Saude, S.A.", "Lus Saude Group", "Luz SGPS"):
        assert "Yes, it is Grupo Luz Saúde" in declare_owner(staff, owner=name, owned=ids(house, "M02")).text
    declare_owner(staff, owner="Luz Saude, S.A.", owned=ids(house, "M02"), same_owner="Grupo Luz Saúde")
    declare_owner(member, owner="Luz Saude Lda")
    assert "Yes, it is Grupo Luz Saúde" in staff.post("/interests/3/accept").text
    assert groups(house) == ["M01 M02"]
    staff.post("/interests/3/accept", data={"same_owner": "Grupo Luz Saúde"})
    declare_owner(staff, owner="Cruz Saúde", owned=ids(house, "M04"), same_owner="Cruz Saúde")
    assert declare_owner(staff, owner="Trofa Saúde", owned=ids(house, "M05")).status_code == 303
    joined, alone = pages.text_in(staff.get("/patients/new"), "groups").split("A different owner is recorded for each")
    assert "Member M01 · Member M02 · Member M03 (owned by Grupo Luz Saúde)" in joined
    assert "Member M04 (owned by Cruz Saúde)" in alone


def test_the_day_of_a_sale_decides_which_years_count(app, house):
    same_owner(*ids(house, "M01", "M02"))
    staff = sign_in(app, house, "staff")
    assert f'value="{TODAY}"' in staff.get("/interests/1/end").text
    for slip in ("1999-12-31", "2026-11-21", "soon"):
        assert staff.post("/interests/1/end", data={"sold_on": slip}).status_code == 422
    assert "31 Dec 2025" in " ".join(
        staff.post("/interests/1/end", data={"sold_on": "2025-12-31"}, follow_redirects=True).text.split()
    )
    assert (groups(house, since=date(2025, 1, 1)), groups(house, since=NEW_YEAR)) == (["M01 M02"], [])


def test_one_press_recuses_the_sisters_of_a_member_that_is_recused_by_hand(app, house):
    same_owner(*ids(house, "M01", "M02", "M03"))
    vote_id = story.prepare(house, story.adopt(house, story.simple())).id
    staff = sign_in(app, house, "staff")
    for step in ("check", "tell-recused"):
        check = staff.post(
            f"/votes/{vote_id}/{step}", data={"closes_on": "2026-12-20", "recusals": "M01: sells & lets"}
        )
        assert "Member M02, Member M03." in pages.text_in(check, "sisters")
    [offer] = lxml.html.fromstring(check.text).xpath("//*[@id='sisters']//form")
    check = staff.post(offer.action, data=dict(offer.form_values()))
    assert not pages.has(check, "sisters")
    assert pages.text_in(check, "more").count("same owner as Member M01, which has a conflict") == 2
    assert "sells & lets" in pages.text_in(check, "more")


def test_the_first_day_can_be_corrected_but_not_so_that_the_group_falls_apart(app, house):
    same_owner(*ids(house, "M01"), owner="Vita", since=date(2027, 1, 1))
    same_owner(*ids(house, "M02"), owner="Vita")
    same_owner(*ids(house, "M03"), owner="Vita", until=NEW_YEAR)
    assert groups(house) == []
    staff = sign_in(app, house, "staff")
    assert pages.leads_to(staff.get("/interests/"), "/interests/1/correct")
    for entry, day, status in (
        (1, "2026-01-01", 303),
        (1, "2026-11-20", 303),
        (1, "2026-11-21", 422),
        (3, "2026-01-02", 422),
        (3, "2026-01-01", 303),
    ):
        assert save(staff, opened(staff, f"/interests/{entry}/correct"), since=day).status_code == status
        assert groups(house) == ["M01 M02"]
    assert db.session.get(Interest, 1).since == TODAY


def test_nobody_corrects_the_first_day_of_their_own_group(house):
    entry, _sister = same_owner(*ids(house, "M01", "M02"))
    insider = replace(house.staff, members=frozenset(ids(house, "M02")))
    with pytest.raises(RuleBrokenError, match="You act for a member of this group"):
        actions.correct_first_day(insider, entry, TODAY)
