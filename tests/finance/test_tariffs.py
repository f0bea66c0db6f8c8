"""Tariffs as documents, declared figures, reliefs: what the database and the pages make of them."""

import json
import re
from datetime import date

import lxml.html
import pytest
from flask import current_app
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year, renew_unbilled
from govern.finance.dues.actions.declarations import (
    approve_relief,
    approve_units,
    declare_units,
    propose_relief,
    query_units,
)
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.tariffs import (
    adopt_decided,
    adopt_document,
    put_in_force,
    save_draft,
    withdraw_decided,
)
from govern.finance.dues.models import Tariff, TariffRule, UnitDeclaration, WeightBand
from govern.finance.dues.queries.accounts import list_late, list_standing, standing_of
from govern.finance.dues.queries.declarations import list_declarable
from govern.finance.dues.queries.invoices import list_instalments
from govern.finance.dues.queries.payers import find_payer
from govern.finance.dues.queries.tariffs import document_of, engine_of, find_assessment, find_tariff, weights
from govern.finance.dues.queries.totals import open_figures
from govern.finance.dues.queries.years import get_year, try_draft
from govern.finance.dues.rules.declarations import DeclarationState, ReliefKind
from govern.finance.dues.rules.standing import HELD
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.actions.mergers import merge_member
from govern.tariffs import preview
from tests.support import factories
from tests.support.dues import OTHER, STAFF, on_day
from tests.support.reminders import remind_debtors

ON = date(2026, 11, 20)


def changed(**given):
    """The fixture's tariff as a document of a later year, with these keys changed."""
    return json.dumps(json.loads(document_of(find_tariff(2027))) | given)


def test_a_weight_table_in_which_a_category_would_hold_too_much_is_refused(at_d, cluster):
    heavy = {"bands": [{"below": 4000, "votes": 1}, {"votes": 9}], "category_cap": "1/3"}
    with pytest.raises(
        RuleBrokenError, match=r"would have 2\d of the \d+ votes\. .* more than 1/3 of the votes \(in this case, \d+\)"
    ):
        save_draft(STAFF, changed(votes=heavy), from_year=2028)
    assert save_draft(STAFF, changed(), from_year=2028).id


def test_a_draft_is_tried_on_everybody_and_put_in_force_by_an_adopted_motion(at_d, cluster):
    open_year(STAFF, 2027)
    draft = save_draft(
        STAFF, changed(name="Tariff 2028", indexation={"from_year": 2028, "percent": 10}), from_year=2028
    )
    trial = try_draft(draft)
    assert trial.before_minor == 53_042_00
    # Two start-ups pay in full in their fourth year (1,440 and 1,020 for 600 and 450); all rises by a tenth, caps too.
    assert (trial.after_minor, trial.units_year) == (59_897_20, 2027)
    adopt_decided(draft.id, number="2026-021")
    assert db.session.get(Tariff, draft.tariff_id).adopted_by == "2026-021"
    adopt_decided(draft.id, number="2026-021")
    with pytest.raises(RuleBrokenError, match="closed"):
        put_in_force(STAFF, draft, adopted_by="2026-022")


def test_a_long_draft_names_each_member_on_one_page_and_sums_all_on_each(at_d, cluster, monkeypatch):
    staff = current_app.test_client().as_user(factories.staff(), "staff")
    monkeypatch.setattr("govern.finance.dues.routes.drafts.PAGE_SIZE", 10)
    draft = save_draft(STAFF, changed(indexation={"from_year": 2028, "percent": 10}), from_year=2028)
    everybody = [str(row.member.member_id) for row in try_draft(draft).rows]
    db.session.commit()
    named = []
    following = [f"/dues/tariffs/drafts/{draft.id}"]
    while following:
        html = staff.get(following[0]).text
        on_page = re.findall(r'href="/members/(\d+)"', html)
        assert len(on_page) <= 10
        assert "59,897.20" in html
        named += on_page
        following = re.findall(r'rel="next" href="([^"]+)"', html)
    assert named == everybody


def test_an_annulled_decision_leaves_its_tariff_a_draft_unless_dues_rest_on_it(at_d, cluster):
    draft = save_draft(STAFF, changed(name="Tariff 2027"), from_year=2027)
    adopt_decided(draft.id, number="2026-021")
    assert find_tariff(2027).name == "Tariff 2027"
    (told,) = withdraw_decided(STAFF, number="2026-021")
    assert "and is a draft again" in told
    assert (draft.tariff_id, find_tariff(2027).from_year) == (None, 2026)
    adopt_decided(draft.id, number="2026-021")
    open_year(STAFF, 2027)
    (told,) = withdraw_decided(STAFF, number="2026-021")
    assert "It stays in force until another is adopted" in told
    assert find_tariff(2027).from_year == 2027


def test_a_wrong_tariff_is_replaced_until_dues_rest_on_it(at_d, cluster):
    wrong, right = (save_draft(STAFF, changed(name=name), from_year=2027) for name in ("Typing error", "Tariff 2027"))
    put_in_force(STAFF, wrong, adopted_by="2026-014")
    put_in_force(STAFF, right, adopted_by="2026-014")
    assert (find_tariff(2027).name, wrong.tariff_id) == ("Tariff 2027", None)
    open_year(STAFF, 2027)
    with pytest.raises(RuleBrokenError, match=r"already been calculated. A second person"):
        put_in_force(STAFF, wrong, adopted_by="2026-015")


def test_what_a_vote_adopted_is_replaced_by_a_vote_alone(at_d, cluster):
    voted, other = (save_draft(STAFF, changed(name=name), from_year=2027) for name in ("Voted", "Other"))
    adopt_decided(voted.id, number="2026-021")
    with pytest.raises(RuleBrokenError, match=r"by a vote \(2026-021\)\. It can only be replaced by another vote"):
        put_in_force(STAFF, other, adopted_by="2026-021")
    adopt_decided(other.id, number="2026-022")
    assert find_tariff(2027).name == "Other"


def test_a_tariff_bills_no_year_after_its_last_day(at_d, cluster):
    adopt_document(STAFF, changed(until="2028-12-31"), from_year=2028, adopted_by="2027-001")
    assert get_year(2028).tariff
    assert get_year(2029).tariff is None
    with pytest.raises(RuleBrokenError, match="no fee scale for 2029"):
        open_year(STAFF, 2029)
    for days, fault in (({"valid_to": "2028-12-31"}, "ends before 2029"), ({"valid_from": 2030}, "starts after 2029")):
        with pytest.raises(InputError, match=fault):
            save_draft(STAFF, changed(**days), from_year=2029)
    staff = current_app.test_client().as_user(factories.staff(), "staff")
    db.session.commit()
    assert "2028-12-31" not in staff.get("/dues/tariffs/drafts/new/text").text, "the next one has its own last day"


def test_a_tariff_by_formula_gives_dues_and_votes(at_d, cluster):
    members, _categories = cluster
    document = {
        "format": "govern-tariff/1",
        "currency": "EUR",
        "rules": [{"components": [{"formula": "if(category == 'GOV', 5000, 1000)"}]}],
        "votes": "ceil(paid^0.7/100)",
    }
    adopt_document(STAFF, json.dumps(document), from_year=2028, adopted_by="2027-001")
    open_year(STAFF, 2028)
    # 5000 ^ 0.7 = 388.2..., 1000 ^ 0.7 = 125.8...
    assert weights(2028)[members["M20"].id] == 4
    assert weights(2028)[members["M01"].id] == 2
    with pytest.raises(InputError, match="are in EUR"):
        adopt_document(STAFF, json.dumps(document | {"currency": "USD"}), from_year=2029, adopted_by="x")


def test_a_budget_is_shared_by_all_and_a_later_change_moves_nobody_else(at_d, cluster):
    members, categories = cluster
    shared = {"share_of": 100_000, "by": "if(category == 'GOV', 3, 1)", "label": "Budget"}
    document = {"format": "govern-tariff/1", "currency": "EUR", "rules": [{"components": [shared]}]}
    adopt_document(STAFF, json.dumps(document), from_year=2028, adopted_by="2027-001")
    made = open_year(STAFF, 2028)
    assert (len(made), sum(one.amount_minor for one in made)) == (24, 100_000_00)
    assert find_assessment(members["M20"].id, 2028).amount_minor == 10_000_00
    factories.member(categories["CLI"], "M25", "Bright Arch")
    (late,) = open_year(STAFF, 2028)
    assert late.amount_minor == 3_225_80, "one of 31 parts; nobody else is billed again"
    members["M20"].category_id = categories["CLI"].id
    renew_unbilled(STAFF, 2028, members["M20"].id)
    assert find_assessment(members["M20"].id, 2028).amount_minor == 3_448_27
    assert find_assessment(members["M21"].id, 2028).amount_minor == 10_000_00


def test_only_approved_figures_bill(at_d, cluster):
    member = cluster[0]["M02"]
    made = declare_units(STAFF, member, year=2027, unit="licensed_bed", value="200", evidence="HF-0031", on=ON)
    with pytest.raises(InputError, match=r"2027 \(-5 licensed beds\) is outside the permitted range"):
        declare_units(STAFF, member, year=2027, unit="licensed_bed", value="-5", evidence="", on=ON)
    asked = declare_units(STAFF, member, year=2027, unit="licensed_bed", value="999", evidence="", on=ON)
    query_units(STAFF, asked, remark="Your licence says 180", on=ON)
    open_year(STAFF, 2027)
    assert find_assessment(member.id, 2027).amount_minor == 4160_00
    approve_units(STAFF, made, on=ON)
    with pytest.raises(RuleBrokenError, match="already been dealt with"):
        approve_units(STAFF, made, on=ON)
    later = declare_units(STAFF, member, year=2027, unit="licensed_bed", value="210", evidence="", on=ON)
    approve_units(STAFF, later, on=ON)
    states = db.session.scalars(select(UnitDeclaration.state).order_by(UnitDeclaration.id)).all()
    assert states == [DeclarationState.REPLACED, DeclarationState.QUERIED, DeclarationState.APPROVED]
    assert find_assessment(member.id, 2027).amount_minor == (2000 + 12 * 210) * 100


def test_a_member_may_declare_every_figure_that_its_dues_read(at_d, cluster):
    hospitals = {"for": "HOS", "components": [{"per_unit": "licensed_bed", "amount": 5}, {"formula": "turnover / 9"}]}
    others = {"components": [{"per_unit": "employee", "amount": 5}]}
    adopt_document(STAFF, changed(units={}, rules=[hospitals, others]), from_year=2028, adopted_by="2027-001")
    asked = [[name for name, _words in list_declarable(cluster[0][code].id, 2028)] for code in ("M02", "M20")]
    assert asked == [["licensed_bed", "turnover"], ["employee"]]


def test_a_figure_with_a_decimal_comma_is_not_a_hundred_times_as_much(at_d, cluster):
    text = changed(units={}, rules=[{"components": [{"percent": 1, "of": "turnover"}]}])
    adopt_document(STAFF, text, from_year=2028, adopted_by="2027-001")
    told = {"year": 2028, "unit": "turnover", "evidence": "Accounts", "on": ON}
    for wrong in ("760.000", "12.34,5", "-3"):
        with pytest.raises(InputError, match=r"turnover (for|in) 2028|2028 \(-3 turnover\)"):
            declare_units(STAFF, cluster[0]["M02"], value=wrong, **told)
    for right in ("1,234,567.50", "1234567,50"):
        assert declare_units(STAFF, cluster[0]["M02"], value=right, **told).value == "1234567.50"


def test_a_relief_needs_a_second_person_and_lowers_the_assessment(at_d, cluster):
    member = cluster[0]["M12"]
    days = {"valid_from": date(2027, 1, 1), "valid_to": date(2027, 12, 31)}
    relief = propose_relief(STAFF, member, kind=ReliefKind.REDUCTION, percent=25, reason="Lost its ward", **days)
    with pytest.raises(RuleBrokenError, match="second person"):
        approve_relief(STAFF, relief)
    approve_relief(OTHER, relief)
    kind = propose_relief(STAFF, cluster[0]["M23"], kind=ReliefKind.IN_KIND, reason="Hosts the assembly", **days)
    approve_relief(OTHER, kind)
    with pytest.raises(RuleBrokenError, match="either a percentage or an amount"):
        propose_relief(STAFF, member, kind=ReliefKind.WAIVER, reason="x", **days)
    open_year(STAFF, 2027)
    assert find_assessment(member.id, 2027).amount_minor == 600_00
    assert "Relief of 25 %: Lost its ward, approved by Second Person" in (find_assessment(member.id, 2027).computation)
    assert find_assessment(cluster[0]["M23"].id, 2027).amount_minor == 0


@pytest.mark.slow
def test_a_hold_keeps_the_vote_and_a_deferral_is_not_asked_for_until_it_ends(at_d, cluster):
    member = cluster[0]["M19"]
    open_year(STAFF, 2026)
    issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 15))
    remind_debtors()
    assert not standing_of(member.id, ON).good
    days = {"valid_from": date(2026, 11, 1), "valid_to": date(2026, 12, 31)}
    hold = propose_relief(STAFF, member, kind=ReliefKind.HOLD, reason="Agreed plan", **days)
    assert not standing_of(member.id, ON).good
    approve_relief(OTHER, hold)
    held = standing_of(member.id, ON)
    assert (held.good, held.owed_minor) == (True, 450_00)
    assert held.reason == HELD
    assert not standing_of(member.id, date(2027, 1, 1)).good
    waiver = propose_relief(STAFF, cluster[0]["M09"], kind=ReliefKind.WAIVER, percent=100, reason="Flood", **days)
    approve_relief(OTHER, waiver)
    now, later = (standing_of(cluster[0]["M09"].id, day) for day in (ON, date(2027, 1, 1)))
    assert (now.good, now.owed_minor, now.next_minor) == (True, 600_00, 0)
    assert (later.good, later.owed_minor, later.next_minor) == (False, 600_00, 600_00)


@pytest.mark.slow
def test_the_pages(at_d, cluster):
    staff = current_app.test_client().as_user(factories.staff(), "staff")
    draft_id = save_draft(STAFF, changed(), from_year=2028).id
    member = cluster[0]["M06"]
    delegate = current_app.test_client().as_user(factories.delegate(member), f"member:{member.id}")
    propose_relief(
        SYSTEM, member, kind=ReliefKind.HOLD, reason="r", valid_from=date(2026, 1, 1), valid_to=date(2026, 12, 31)
    )
    db.session.commit()
    for path in (
        "/dues/units",
        "/dues/reliefs",
        "/dues/tariffs",
        "/dues/tariffs/drafts/new",
        f"/dues/tariffs/drafts/{draft_id}",
        f"/dues/tariffs/drafts/{draft_id}/edit",
        f"/dues/tariffs/drafts/{draft_id}/text",
        "/dues/tariffs/drafts/new/text",
    ):
        assert staff.get(path).status_code == 200, path
    figure = {"year": "2027", "unit": "licensed_room_or_chair", "value": "15", "evidence": "CL-0118"}
    assert delegate.post("/dues/units", data=figure).status_code == 303
    assert delegate.post("/dues/units", data=figure | {"value": "-999"}).status_code == 422
    made = db.session.scalar(select(UnitDeclaration.id))
    for said in ("Billing units approved", "This figure has already been dealt with"):
        assert staff.post(f"/dues/units/{made}/approve").status_code == 303
        assert said in staff.get("/dues/units").text
    assert staff.post("/dues/reliefs/1/approve").status_code == 303
    broken = staff.post("/dues/tariffs/drafts/new/text", data={"from_year": "2028", "document": '{"format": "x"}'})
    assert broken.status_code == 422
    assert "rules" in broken.text
    other = save_draft(STAFF, changed(name="Another try"), from_year=2028).id
    db.session.commit()
    assert "Another try" in staff.get("/dues/tariffs").text
    assert staff.post(f"/dues/tariffs/drafts/{other}/edit", data={"do": "discard"}).status_code == 303
    assert "Another try" not in staff.get("/dues/tariffs").text
    assert staff.post(f"/dues/tariffs/drafts/{draft_id}/adopt", data={"adopted_by": "2026-030"}).status_code == 303
    assert engine_of(find_tariff(2028)).rules


def test_an_adopted_motion_cannot_put_a_table_in_force_that_breaks_the_guard(at_d, cluster):
    draft = save_draft(STAFF, changed(), from_year=2028)
    heavy = {"bands": [{"below": 4000, "votes": 1}, {"votes": 9}], "category_cap": "1/3"}
    draft.document = changed(votes=heavy)
    db.session.flush()
    adopt_decided(draft.id, number="2026-020")
    assert (draft.tariff_id, db.session.scalar(select(Tariff).where(Tariff.from_year == 2028))) == (None, None)


@pytest.mark.parametrize("kind", [ReliefKind.ZERO, ReliefKind.IN_KIND])
def test_who_owes_nothing_by_a_relief_needs_no_figure(at_d, cluster, kind):
    member = factories.member(cluster[1]["HOS"], "M99")
    with pytest.raises(InputError, match="M99"):
        open_year(STAFF, 2027)
    relief = propose_relief(
        STAFF, member, kind=kind, reason="Lends the hall", valid_from=date(2027, 1, 1), valid_to=date(2027, 12, 31)
    )
    approve_relief(OTHER, relief)
    made = {one.member_id: one for one in open_year(STAFF, 2027)}
    assert made[member.id].amount_minor == 0
    assert "Lends the hall, approved by Second Person" in made[member.id].computation


@pytest.mark.slow
def test_invoices_fall_due_by_the_instalments_of_the_tariff(at_d, cluster):
    parts = [{"share": "1/2", "due": "02-28"}, {"share": "1/4", "due": "06-30"}, {"share": "1/4", "due": "09-30"}]
    adopt_document(
        STAFF,
        changed(name="Tariff 2027", instalments={"from_amount": 2000, "parts": parts}),
        from_year=2027,
        adopted_by="2026-031",
    )
    open_year(STAFF, 2027)
    issue_invoices(STAFF, 2027, issued_on=date(2027, 6, 10))
    found = {
        code: list_instalments(find_live_invoice(cluster[0][code].id, 2027), date(2027, 6, 10))
        for code in ("M01", "M09")
    }
    days = [(part.due_on, part.amount_minor) for part in found["M01"]]
    # Two days lie too near or in the past: they fall due together, 30 days after the issue.
    assert days == [(date(2027, 7, 10), 5280_00), (date(2027, 9, 30), 1760_00)]
    assert len(found["M09"]) == 1


@pytest.mark.slow
def test_open_dues_of_an_absorbed_member_count_for_its_successor(at_d, cluster):
    open_year(STAFF, 2027)
    issue_invoices(STAFF, 2027, issued_on=date(2027, 1, 10))
    gone, heir = cluster[0]["M02"], cluster[0]["M01"]
    merge_member(STAFF, gone, heir, on=date(2027, 2, 1), reason="Merger", document="Deed 7")
    late = date(2027, 8, 1)
    own, both = 7040_00, 7040_00 + 4160_00
    assert standing_of(heir.id, late).owed_minor == both
    assert standing_of(heir.id, date(2027, 1, 31)).owed_minor == own, "until that day each owes what it owes"
    with on_day(date(2027, 2, 20)):
        record_payment(STAFF, heir, received_on=date(2027, 2, 20), amount_minor=own)
    remind_debtors(date(2027, 3, 1))
    assert (standing_of(heir.id, late).good, standing_of(heir.id, late).owed_minor) == (False, 4160_00)
    assert not list_late(late)[heir.id].good
    assert gone.id not in list_late(late)
    assert {key: one.overdue_minor for key, one in list_late(late).items()} == {
        key: one.overdue_minor for key, one in list_standing(late).items() if one.overdue_minor
    }


def test_counts_of_late_members_honour_holds_and_waivers(at_d, cluster):
    open_year(STAFF, 2027)
    issue_invoices(STAFF, 2027, issued_on=date(2027, 1, 10))
    remind_debtors(date(2027, 3, 1))
    day = date(2027, 8, 1)
    before = open_figures(day)
    days = {"valid_from": date(2027, 7, 1), "valid_to": date(2027, 12, 31)}
    approve_relief(OTHER, propose_relief(STAFF, cluster[0]["M01"], kind=ReliefKind.HOLD, reason="Fire", **days))
    waiver = propose_relief(STAFF, cluster[0]["M03"], kind=ReliefKind.WAIVER, percent=100, reason="Flood", **days)
    with on_day(date(2027, 7, 1)):
        approve_relief(OTHER, waiver)
    after = open_figures(day)
    assert after.late_members == before.late_members - 1
    assert after.suspended_members == before.suspended_members - 2


def test_a_fact_is_declared_once_and_holds_until_it_changes(at_d, cluster):
    member = cluster[0]["M02"]
    young = {"name": "Young", "when": "age < 5 and kind == 'clinic'", "share": "half"}
    text = changed(reliefs=[young], attributes={"kind": {"default": "other"}})
    adopt_document(STAFF, text, from_year=2028, adopted_by="2027-001")
    asked = dict(list_declarable(member.id, 2028))
    assert {"licensed_bed", "founded", "kind"} == set(asked)
    with pytest.raises(InputError, match="such as 2019-05-31"):
        declare_units(STAFF, member, year=2028, unit="founded", value="May 2026", evidence="", on=ON)
    for unit, value in (("founded", "2026-05-31"), ("kind", "clinic"), ("licensed_bed", "180")):
        made = declare_units(STAFF, member, year=2028, unit=unit, value=value, evidence="Register", on=ON)
        approve_units(OTHER, made, on=ON)
    later = find_payer(member.id, 2030)
    assert (later.founded_on, later.facts["kind"]) == (date(2026, 5, 31), "clinic")
    assert "licensed_bed" not in later.facts  # a figure is asked each year
    approve_units(OTHER, declare_units(STAFF, member, year=2029, unit="kind", value="club", evidence="", on=ON), on=ON)
    assert [find_payer(member.id, year).facts["kind"] for year in (2028, 2030)] == ["clinic", "club"]


def test_a_name_with_another_year_is_pointed_out(at_d, app):
    factories.cluster()
    staff = app.test_client().as_user(factories.staff(), "staff")
    form = lxml.html.fromstring(staff.get("/dues/tariffs/drafts/new/text").text)
    assert form.get_element_by_id("from_year").value == "2027"
    later = {"from_year": "2028", "document": form.get_element_by_id("document").value}
    saved = staff.post("/dues/tariffs/drafts/new/text", data=later, follow_redirects=True)
    assert "Check the year in its name, because the fee scale starts in 2028." in saved.text


def test_a_tariff_that_was_stored_as_plain_scales_is_read_as_a_document(app, at_d):
    factories.cluster()
    hospitals = factories.category(unit="bed")
    old = factories.add(Tariff(name="Old", from_year=2020, currency="EUR"))
    scale = {"unit": "bed", "fixed_minor": 100_00, "per_unit_minor": 10_00, "cap_minor": 900_00}
    factories.add(TariffRule(tariff_id=old.id, category_id=hospitals.id, **scale))
    factories.add(WeightBand(tariff_id=old.id, below_minor=None, votes=2))
    found = preview(document_of(old), b"code,category,bed\nA,HOS,5\nB,HOS,500", year=2026)
    assert ([fee.amount_minor for fee in found.fees], found.votes) == ([150_00, 900_00], (2, 2))
