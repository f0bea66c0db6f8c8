"""The members' counts: they come from a member list or the grid, under the cluster's own labels."""

import json

import pytest
from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import declare_units
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_document, save_draft
from govern.finance.dues.models import Assessment, UnitDeclaration, YearToCorrect
from govern.finance.dues.queries.payers import find_payer
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.deleting import delete_member
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.actions.register import change_member
from govern.people.members.models import Category, Member
from govern.people.members.queries.imports import last_run
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.bills import fill, submit
from tests.support.pages import has, leads_to, refusal, text_in
from tests.support.payers import secretariat

pytestmark = pytest.mark.ci

HEAD = "Razón social,Categoría,Camas,Habitaciones,Profesionales,Empleados"
ROWS = ("Bahía,Hospital,120,,,300", "Garza,Hotel,,24,,", "Núñez,Consultorio,,,3,", "Ancón,Servicios,,,,50")
COUNTS = dict.fromkeys(HEAD.split(",")[2:], "units")
MEALS = "Refeições/dia"
GRID = "/dues/figures?year=2026"


@pytest.fixture(autouse=True)
def _founded(app, at_d):
    factories.cluster()


def upload(*rows, head=HEAD, given=None):
    content = "\n".join([head, *rows]).encode()
    return upload_import(SYSTEM, file_name="socios.csv", content=content, given=given or {}, today=today_here())


def bring_in(*rows, head=HEAD):
    run = upload(*rows, head=head, given=dict.fromkeys(head.split(",")[2:], "units"))
    return apply_import(SYSTEM, run, today=today_here())


def scale(**keys_by_category):
    rules = [
        {"for": {"category": category}, "components": [{"per_unit": key, "amount": 1}]}
        for category, key in keys_by_category.items()
    ]
    units = {"refeicoes_dia": {"label": MEALS, "plural": MEALS, "fractions": True}}
    rules.append({"components": [{"fixed": 7}]})
    return json.dumps(
        {"format": "govern-tariff/1", "name": "Cuotas", "currency": "EUR", "units": units, "rules": rules}
    )


def adopt():
    text = scale(Hospital="beds", Hotel="habitaciones", Servicios="empleados")
    adopt_document(SYSTEM, text, from_year=2026, adopted_by="Asamblea")
    open_year(SYSTEM, 2026)


def dues():
    return db.session.scalars(select(Assessment.amount_minor).order_by(Assessment.member_id)).all()


def offered(page):
    fields = html.fromstring(page.text).xpath("//input[starts-with(@name, 'figure-')]")
    return {field.name: field.value for field in fields}


def test_counts_side_by_side_are_previewed_and_billed_under_their_headings():
    address = f"/move-in/imports/members-{upload(*ROWS).id}"
    clerk = secretariat()
    chosen = {"heading": HEAD.split(","), "field": ["name", "category", *COUNTS.values()]}
    assert clerk.post(f"{address}/columns", data=chosen).status_code == 303
    preview = text_in(clerk.get(address), "created")
    for figure in ("120 Camas", "300 Empleados", "24 Habitaciones", "3 Profesionales", "50 Empleados"):
        assert figure in preview
    clerk.post(address)
    assert db.session.scalars(select(Category.unit).order_by(Category.id)).all() == list(COUNTS)
    adopt()
    assert dues() == [120_00, 24_00, 7_00, 50_00]
    assert find_payer(1, 2026).facts["empleados"] == "300"
    assert "Empleados: 300" in text_in(clerk.get("/members/1"), "units")
    assert bring_in(*ROWS).unchanged == 4


@pytest.mark.parametrize(("head", "cells"), [(HEAD, ",,,40"), ("Nombre,Categoría,Empleados", "40")])
def test_employees_are_never_billed_as_beds(head, cells):
    bring_in(*ROWS)
    plan = bring_in(f"Nuevo,Hospital,{cells}", head=head)
    facts = find_payer(5, 2026).facts
    assert (facts["empleados"], facts.keys() & {"beds", "camas", "units"}) == ("40", set())
    assert [fault.field for fault in plan.warned] == ["units"]
    delete_member(SYSTEM, get_member(5))
    assert len(db.session.scalars(select(UnitDeclaration)).all()) == 1


def test_a_list_cannot_turn_beds_into_rooms_by_another_category():
    bring_in(*ROWS)
    bring_in("Bahía,Hotel", head="Razón social,Categoría")
    assert "habitaciones" not in find_payer(1, 2026).facts
    undo_import(SYSTEM, last_run())
    assert find_payer(1, 2026).facts["camas"] == "120"
    bring_in("Bahía,Hotel,,120,,")
    assert find_payer(1, 2026).facts["habitaciones"] == "120"


def test_beds_stay_beds_when_a_member_changes_its_category():
    bring_in(*ROWS)
    adopt()
    hospital = get_member(1).category_id
    db.session.commit()
    clerk = secretariat()
    form = html.fromstring(clerk.get("/members/1/edit").text).xpath("//main//form")[0]
    moved = clerk.post(form.action, data=dict(form.form_values()) | {"category": "HOTEL"}, follow_redirects=True)
    assert any(link.startswith(f"{GRID}&member=1") for link in html.fromstring(moved.text).xpath("//a/@href"))
    assert offered(clerk.get(f"{GRID}&member=1")) == {"figure-1-habitaciones": ""}
    assert offered(clerk.get("/dues/figures?year=2027&member=1")) == {"figure-1-habitaciones": ""}
    assert "Camas: 120" in text_in(clerk.get("/members/1"), "units")
    change_member(SYSTEM, get_member(1), category_id=hospital)
    assert find_payer(1, 2026).facts["beds"] == "120"


def test_a_changed_list_replaces_typed_figures_and_can_be_undone():
    bring_in(*ROWS)
    adopt()
    submit(secretariat(), GRID, "figures", **{"figure-1-beds": "130"})
    bring_in("Bahía,Hospital,140,,,310")
    assert (dues()[0], find_payer(1, 2026).facts["empleados"]) == (140_00, "310")
    undo_import(SYSTEM, last_run())
    assert (dues()[0], find_payer(1, 2026).facts["empleados"]) == (130_00, "300")


def test_a_list_updates_a_second_count_that_a_stored_scale_reads_by_its_english_name():
    bring_in("Bahía,Hospital,120,,,")
    adopt_document(SYSTEM, scale(Hospital="employees"), from_year=2026, adopted_by="Asamblea")
    submit(secretariat(), GRID, "figures", **{"figure-1-employees": "290"})
    bring_in(ROWS[0])
    assert [assessment.amount_minor for assessment in open_year(SYSTEM, 2026)] == [300_00]


def test_an_import_is_undone_with_its_declarations_unless_one_was_corrected():
    bring_in(*ROWS)
    first = last_run()
    bring_in("Bahía,Hospital,120,,,310")
    with pytest.raises(RuleBrokenError, match="Bahía"), db.session.begin_nested():
        undo_import(SYSTEM, first)
    undo_import(SYSTEM, last_run())
    undo_import(SYSTEM, first)
    assert [db.session.scalar(select(model)) for model in (Member, UnitDeclaration)] == [None, None]


def test_a_draft_takes_all_its_figures_with_one_press_beside_those_of_last_year():
    bring_in(*ROWS)
    text = scale(Hospital="camas", Hotel="refeicoes_dia", Consultorio="refeicoes_dia", Servicios="refeicoes_dia")
    draft = f"/dues/tariffs/drafts/{save_draft(SYSTEM, text, from_year=2027).id}"
    clerk = secretariat()
    page = clerk.get(draft)
    assert MEALS in text_in(page, "missing")
    hotel, practice, laboratory = offered(page)
    action, data = fill(page, "figures", **{hotel: "12.5", practice: "many"})
    refused = clerk.post(action, data=data)
    assert "Núñez" in refusal(refused)
    assert offered(refused) == {hotel: "12.5", practice: "many", laboratory: ""}
    action, data = fill(refused, "figures", **{practice: "9"})
    assert clerk.post(action, data=data).location == draft
    page = clerk.get(draft)
    assert (list(offered(page)), has(page, "faults")) == ([laboratory], False)
    assert "141.50" in text_in(page, "trial")
    assert f"12.5 {MEALS}" in text_in(clerk.get("/dues/units"), "declared")


def test_a_figure_that_a_member_has_declared_is_on_home_and_goes_before_last_years():
    bring_in(*ROWS)
    adopt()
    declared = {"year": 2027, "unit": "beds", "evidence": "Licence", "on": today_here()}
    declaration_id = declare_units(SYSTEM, get_member(1), value="125", **declared).id
    db.session.commit()
    clerk = secretariat()
    assert leads_to(clerk.get("/"), "/dues/units")
    assert offered(clerk.get("/dues/years/2027"))["figure-1-beds"] == "125"
    submit(clerk, "/dues/years/2027", "figures")
    assert find_payer(1, 2027).facts["beds"] == "125"
    assert db.session.get(UnitDeclaration, declaration_id).state == "approved"
    assert not leads_to(clerk.get("/"), "/dues/units")


def test_a_correction_offers_only_what_the_member_is_billed_by_and_writes_what_changed():
    bring_in(*ROWS)
    adopt()
    laboratory = issue_invoices(SYSTEM, 2026, issued_on=today_here())[3].id
    clerk = secretariat()
    own = f"{GRID}&member=4"
    assert leads_to(clerk.get(f"/dues/invoices/{laboratory}/correct"), "/dues/figures?member=4&year=2026")
    assert clerk.get("/members/4/units/new").location == own
    assert offered(clerk.get(own)) == {"figure-4-empleados": "50"}
    stale = clerk.get(GRID)
    assert offered(stale) == {"figure-1-beds": "120", "figure-2-habitaciones": "24", "figure-4-empleados": "50"}
    submit(clerk, own, "figures", **{"figure-4-empleados": "60"})
    assert db.session.get(YearToCorrect, 2026)
    action, data = fill(stale, "figures", **{"figure-1-beds": "", "figure-2-habitaciones": "25"})
    clerk.post(action, data=data)
    typed = select(UnitDeclaration.label, UnitDeclaration.value).where(UnitDeclaration.member_id > 1)
    assert sorted(db.session.execute(typed)) == [("Empleados", "60"), ("Habitaciones", "25")]
    assert find_payer(1, 2026).facts["beds"] == "120"


def test_the_grid_takes_lasting_facts_and_what_only_the_joining_fee_reads():
    bring_in(*ROWS[:2])
    rules = [
        {"for": {"category": "Hospital", "owner": "church"}, "components": [{"fixed": 1}]},
        {"components": [{"fixed": 2}]},
    ]
    document = json.loads(scale()) | {
        "rules": rules,
        "joining_fee": {"components": [{"per_unit": "sites", "amount": 5}]},
    }
    adopt_document(SYSTEM, json.dumps(document), from_year=2026, adopted_by="Asamblea")
    clerk = secretariat()
    assert list(offered(clerk.get(GRID))) == ["figure-1-sites", "figure-1-owner", "figure-2-sites"]
    submit(clerk, GRID, "figures", **{"figure-1-owner": "church"})
    assert offered(clerk.get("/dues/figures?year=2028"))["figure-1-owner"] == "church"
