"""Importing members: recognised, checked, written as a whole, undone as a whole; the command and the pages."""

import csv
import io
import json
from datetime import date

import pytest
from openpyxl import Workbook
from sqlalchemy import func, select

from govern.cli.importing import import_group
from govern.extensions import db
from govern.finance.dues.queries.payers import list_assessable
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.actions.categories import add_category
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.actions.register import add_member, change_member
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.models import Category, ImportRun, Member, UnitReport
from govern.people.members.queries.imports import last_run, plan_of
from govern.people.members.queries.payers import list_payers
from govern.services.cluster.queries import get_cluster
from tests.support import factories
from tests.support.commands import invoke
from tests.support.pages import text_in

pytestmark = pytest.mark.postgresql_in_all

TODAY = date(2026, 11, 20)
SMALL = (
    "Website,Tier,Since,Organisation,Colour\n"
    'https://a.example.org,Gold,2019-03-01,"Ärzte, Kliniken & Co",x\n'
    ",Silver,,Beta Hospital,\n"
    "https://c.example.org,Silver,05.11.2020,Gamma Spa,y\n"
)


@pytest.fixture
def cluster(app, at_d):
    return factories.cluster()


def put(content, given=None, *, skip_refused=False):
    content = content.encode() if isinstance(content, str) else content
    run = upload_import(SYSTEM, file_name="members.csv", content=content, given=given or {}, today=TODAY)
    return run, apply_import(SYSTEM, run, today=TODAY, skip_refused=skip_refused)


def count(model):
    return db.session.scalar(select(func.count()).select_from(model))


def xlsx(rows):
    book = Workbook()
    for row in rows:
        book.active.append(row)
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def test_a_small_file_is_read_whatever_the_order_of_its_columns(cluster):
    run, plan = put(SMALL)
    assert plan.report() == {
        "created": 3,
        "changed": 0,
        "unchanged": 0,
        "refused": [],
        "new_categories": ["Gold", "Silver"],
        "ignored_columns": ["Colour"],
    }
    first = db.session.scalar(select(Member).where(Member.name == "Ärzte, Kliniken & Co"))
    assert (first.code, first.website, first.joined_on) == ("M001", "https://a.example.org", date(2019, 3, 1))
    assert db.session.scalar(select(Member.joined_on).where(Member.name == "Gamma Spa")) == date(2020, 11, 5)
    assert db.session.scalars(select(Category.college_id)).all() == [None, None]
    assert (run.created, run.content) == (3, None)


def test_a_second_run_changes_nothing(cluster):
    put(SMALL)
    _run, plan = put(SMALL)
    assert (len(plan.created), len(plan.changed), plan.unchanged) == (0, 0, 3)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16"])
@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
def test_encodings_and_delimiters(cluster, encoding, delimiter):
    text = delimiter.join(("name", "type")) + "\r\n" + delimiter.join(("Clínica São João", "Ärzte")) + "\r\n"
    put(text.encode(encoding))
    assert db.session.scalar(select(Member.name)) == "Clínica São João"
    assert db.session.scalar(select(Category.name)) == "Ärzte"


def test_a_spreadsheet_is_read_with_its_days_and_numbers(cluster):
    content = xlsx(
        [
            ["Company name", "Category", "Join date", "Beds", "Public body"],
            ["Port Aurel General", "Hospitals", date(2019, 3, 1), 420, True],
            [None, None, None, None, None],
            ["Villa Quieta", "Recovery", None, 38.0, False],
        ]
    )
    _run, plan = put(content)
    assert [change.row for change in plan.created] == [2, 4]
    member = db.session.scalar(select(Member).where(Member.name == "Port Aurel General"))
    assert (member.joined_on, member.public_body) == (date(2019, 3, 1), True)
    assert db.session.scalars(select(UnitReport.units).order_by(UnitReport.units)).all() == [38, 420]
    assert db.session.scalars(select(UnitReport.year)).all() == [2026, 2026]


def test_each_fault_is_named_and_nothing_is_written(cluster):
    text = (
        "name,tier,joined,public body\n"
        "Alpha,Gold,2019-13-01,\n"
        "Beta,,2019-01-01,\n"
        ",Gold,,\n"
        "Gamma,Gold,03/04/2020,\n"
        "Delta,Gold,,perhaps\n"
        "Epsilon,Gold,13/04/2020,yes\n"
        "EPSILON ,Gold,,\n"
    )
    with pytest.raises(InputError) as refused:
        put(text)
    assert refused.value.faults == [
        "row 3, category: a new member needs a category",
        "row 4, name: no name",
        "row 8, name: 'EPSILON' is already in row 7",
    ]
    db.session.rollback()
    assert count(Member) == 0
    factories.cluster()
    _run, plan = put(text, skip_refused=True)
    assert (len(plan.created), len(plan.refused)) == (4, 3)
    assert [(fault.row, fault.why) for fault in plan.warned if fault.is_left_out] == [
        (2, "'2019-13-01' is not a valid date. Use the format 2026-05-31."),
        (6, '"perhaps" is neither yes nor no'),
    ]
    # Row 7 tells for the whole column that the day comes first.
    assert db.session.scalars(
        select(Member.joined_on).where(Member.joined_on.is_not(None)).order_by(Member.id)
    ).all() == [
        date(2020, 4, 3),
        date(2020, 4, 13),
    ]


@pytest.mark.parametrize(
    ("said", "days"),
    [
        (("03/04/2020", "05/06/2020"), None),
        (("03/04/2020", "12/31/2020"), [date(2020, 3, 4), date(2020, 12, 31)]),
        (("3 March 2020", "Apr 5, 2021"), [date(2020, 3, 3), date(2021, 4, 5)]),
        (("20200303", "2021-04-05T00:00:00.000Z"), [date(2020, 3, 3), date(2021, 4, 5)]),
        (("n/a", "NOT AVAILABLE"), [None, None]),
    ],
)
def test_days_are_read_as_the_whole_column_tells(cluster, said, days):
    plan = plan_of(f"name;since\nAlpha;{said[0]}\nBeta;{said[1]}\n".encode(), {}, today=TODAY)
    if days is None:
        assert "could be read as two different dates" in plan.refused[0].why
    else:
        assert [change.values.get("joined_on") for change in plan.created] == days


def test_a_list_without_categories_and_with_figures_as_text(cluster):
    plan = plan_of(b"Hospital name,Number of beds,Country,Website\nAlpha,120.0,NA,NOT AVAILABLE\n", {}, today=TODAY)
    assert list(plan.new_categories.values()) == ["Without category"]
    assert (plan.created[0].units, dict(plan.created[0].values)) == ((2026, 120), {"name": "Alpha", "country": "NA"})


def test_files_that_cannot_be_read_are_refused_whole(cluster):
    for content, why in (
        (b"", "empty"),
        (b"\xd0\xcf\x11\xe0rest", "cannot be read as an ODS or XLS"),
        (b"PK\x03\x04rest", "cannot be read as an XLSX"),
        (b"a\x00b,c\n", "damaged or is not a text file"),
        (b"town,web\nx,y\n", "No column of names was found"),
        (b"name,organisation\nx,y\n", "both correspond to name"),
        (b'name,tier\n"open,x\n', "line"),
        (b"name,tier\na,b,c\n", "more cells than there are headings in the first row"),
    ):
        with pytest.raises(InputError, match=why):
            plan_of(content, {}, today=TODAY)


def test_a_map_names_columns_either_way(cluster):
    text = "Trading as,Band\nAlpha,Gold\n"
    for given in ({"name": "Trading as", "category": "Band"}, {"Trading as": "name", "Band": "category"}):
        assert len(plan_of(text.encode(), given, today=TODAY).created) == 1
    with pytest.raises(InputError, match="is not in the file"):
        plan_of(text.encode(), {"name": "Company"}, today=TODAY)
    with pytest.raises(InputError, match="fields are"):
        plan_of(text.encode(), {"colour": "Band"}, today=TODAY)


def test_a_member_is_found_by_code_or_name_and_empty_cells_change_nothing(cluster):
    category = add_category(SYSTEM, code="HOS", name="Hospitals")
    add_member(SYSTEM, code="M07", name="Harbour Smiles", category=category, joined_on=TODAY, website="https://old")
    _run, plan = put("code,name,tier,website\nM07,Harbour Smiles Dental,hospitals,\n,New Clinic,HOS,\n")
    assert [change.values for change in plan.changed] == [{"name": "Harbour Smiles Dental"}]
    assert [change.code for change in plan.created] == ["M08"]
    member = db.session.scalar(select(Member).where(Member.code == "M07"))
    assert (member.name, member.website) == ("Harbour Smiles Dental", "https://old")
    refused = plan_of(b"code,name,tier\nM99,harbour smiles DENTAL,HOS\n", {}, today=TODAY).refused
    assert refused[0].why == "'harbour smiles DENTAL' is in the register as M07"


def test_an_import_is_undone_as_a_whole(cluster):
    category = add_category(SYSTEM, code="GOLD", name="Gold")
    add_member(SYSTEM, code="M01", name="Beta Hospital", category=category, joined_on=TODAY)
    run, plan = put(SMALL.replace("\n", ",beds\n", 1).replace(",Silver,,Beta Hospital,", ",Silver,,Beta Hospital,,12"))
    assert (len(plan.created), len(plan.changed)) == (2, 1)
    assert last_run().id == run.id
    undo_import(SYSTEM, run)
    assert [(m.code, m.name, m.category_id) for m in db.session.scalars(select(Member))] == [
        ("M01", "Beta Hospital", category.id)
    ]
    assert db.session.scalars(select(Category.code)).all() == ["GOLD"]
    assert count(UnitReport) == 0
    with pytest.raises(RuleBrokenError, match="already been undone"):
        undo_import(SYSTEM, run)
    with pytest.raises(RuleBrokenError, match="import does not exist"):
        last_run()


def test_what_builds_on_an_import_keeps_it(cluster):
    run, _plan = put(SMALL)
    member = db.session.scalar(select(Member).where(Member.name == "Beta Hospital"))
    appoint_representative(SYSTEM, member, factories.user(), role=Role.DELEGATE, valid_from=TODAY, document="Letter")
    with pytest.raises(RuleBrokenError, match=r"have since been used: Beta Hospital\."):
        undo_import(SYSTEM, run)
    assert count(Member) == 3


def test_what_was_changed_again_is_not_undone(cluster):
    put(SMALL)
    run, _plan = put(SMALL.replace("https://c.example.org", "https://new.example.org"))
    member = db.session.scalar(select(Member).where(Member.name == "Gamma Spa"))
    change_member(SYSTEM, member, website="https://newest.example.org")
    with pytest.raises(RuleBrokenError, match="The following records have changed since the import: Gamma Spa"):
        undo_import(SYSTEM, run)
    assert member.website == "https://newest.example.org"


def test_the_pages_check_apply_and_undo(app, cluster):
    client = app.test_client().as_user(factories.staff(), "staff")
    assert client.get("/move-in/tables/members").status_code == 200
    assert client.post("/move-in/tables/members", data={}).status_code == 422
    bad = SMALL + "https://d.example.org,,,Delta,\n"
    file = {"file": (io.BytesIO(bad.encode()), "list.csv"), "mapping": ""}
    answer = client.post("/move-in/tables/members", data=file, content_type="multipart/form-data")
    assert answer.status_code == 303
    page = client.get(answer.location)
    assert "Delta (row 5)" in text_in(page, "faults")
    assert "Gold and Silver" in page.text
    refused = client.post(answer.location, data={})
    assert refused.status_code == 422
    assert count(Member) == 0
    assert client.post(answer.location, data={"skip_faulty": "y"}).status_code == 303
    assert count(Member) == 3
    assert "Undo this import" in client.get(answer.location).text
    assert client.get(f"{answer.location}/undo").status_code == 200
    assert client.post(f"{answer.location}/undo").status_code == 303
    assert count(Member) == 0
    assert "Undone" in client.get("/move-in/tables/members").text


def test_the_preview_says_what_changes_in_the_words_of_the_form(app, cluster):
    put(SMALL)
    client = app.test_client().as_user(factories.staff(), "staff")
    file = {"file": (io.BytesIO(SMALL.replace("2019-03-01", "2019-04-01").encode()), "list.csv")}
    answer = client.post("/move-in/tables/members", data=file, content_type="multipart/form-data")
    assert "Joined on: Mon 1 Apr 2019" in client.get(answer.location).text


def test_an_uploaded_file_can_be_thrown_away(app, cluster):
    client = app.test_client().as_user(factories.staff(), "staff")
    file = {"file": (io.BytesIO(SMALL.encode()), "list.csv")}
    answer = client.post("/move-in/tables/members", data=file, content_type="multipart/form-data")
    assert client.post(f"{answer.location}/cancel").status_code == 303
    assert db.session.scalar(select(ImportRun.content)) is None


@pytest.fixture
def command(lite_app, at_d, monkeypatch, tmp_path):
    """Runs ``govern import`` on the test's own database."""
    factories.cluster()
    db.session.commit()
    monkeypatch.setattr("govern.cli.importing.make_app", lambda *_a, **_k: lite_app)

    def run(*arguments):
        db.session.remove()  # a command is a process of its own: nothing of the test may be open beside it
        return invoke(import_group, arguments)

    return run


def test_the_command_reports_in_json_and_undoes(command, tmp_path):
    file = tmp_path / "members.csv"
    file.write_text(SMALL, encoding="utf-8")
    dry = command("members", file, "--dry-run", "--json")
    assert json.loads(dry.stdout)["created"] == 3
    assert count(Member) == 0
    done = command("members", file, "--json")
    assert (done.exit_code, json.loads(done.stdout)["created"]) == (0, 3)
    assert "0 created, 0 changed, 3 unchanged" in command("members", file).stdout
    assert "There is no import 99" in str(command("undo", "99").exception)
    assert command("undo").exit_code == 0
    assert count(Member) == 0


def test_the_command_names_faults_and_ends_with_1(command, tmp_path):
    file = tmp_path / "members.csv"
    file.write_text("name,tier\nAlpha,Gold\n,Gold\n", encoding="utf-8")
    refused = command("members", file, "--json")
    assert refused.exit_code == 1
    assert "row 3, name: no name" in refused.stderr
    assert json.loads(refused.stdout)["refused"] == [{"row": 3, "field": "name", "why": "no name"}]
    assert count(Member) == 0
    assert command("members", file, "--skip-refused").exit_code == 0
    assert count(Member) == 1
    assert command("members", "--colour").exit_code == 2


def test_the_command_names_what_it_leaves_out(command, tmp_path):
    file = tmp_path / "members.csv"
    file.write_text("name,tier,beds\nAlpha,Gold,10\nTotal,,10\n", encoding="utf-8")
    assert "row 3, name: 'Total' has been left out: the row is a total" in command("members", file, "--dry-run").stdout


TIERS = ("Platinum", "Gold", "Silver", "Nonprofit", "Academic", "End User Supporter and Contributor")
NAMES = ("Ænix", "Clínica São João OÜ", "Quay, Inc.", "1NCE", "Beds & Co", "Spa (Baltic)", "i-Care", "3/4 Dental")


def organisation(number):
    """A row of a published list: a tier for a category, an address shared by several, a day that may be unknown."""
    joined = f"{2010 + number % 16}-0{1 + number % 9}-01" if number % 48 else ""
    address = f"https://m{number // 3}.example.org/en-us/index.html"
    return [TIERS[number % 6], f"{NAMES[number % 8]} {number}", address, joined, "" if number % 5 else "yes"]


def test_hundreds_of_organisations_are_imported_without_a_hand_edit(cluster):
    file = io.StringIO()
    csv.writer(file).writerows(
        [["tier", "organisation", "website", "joined", "enduser"], *map(organisation, range(720))]
    )
    content = file.getvalue()
    run, plan = put(content)
    assert (len(plan.created), plan.refused, plan.ignored_columns) == (720, [], ("enduser",))
    assert len(plan.new_categories) == len(TIERS)
    assert count(Member) == 720
    assert db.session.scalar(select(func.count(Member.joined_on))) == 705
    _again, second = put(content)
    assert (len(second.created), len(second.changed), second.unchanged) == (0, 0, 720)
    undo_import(SYSTEM, run)
    assert count(Member) == 0
    assert get_cluster().currency == "EUR"


def test_two_organisations_of_one_name_are_told_apart_by_their_code(lite_app):
    factories.cluster()
    text = "id,name,type\nX1,Mercy Hospital,Acute\nX2,MERCY HOSPITAL,Acute\nX2,Saint Ann,Acute\n,Mercy hospital,Acute\n"
    _run, plan = put(text, skip_refused=True)
    assert [change.code for change in plan.created] == ["X1", "X2"]
    assert [(each.row, each.why.split(",")[0]) for each in plan.warned] == [(3, "'MERCY HOSPITAL' is also in row 2")]
    assert [each.row for each in plan.refused] == [4, 5]
    _run, again = put(text, skip_refused=True)
    assert (len(again.created), again.unchanged) == (0, 2)


def test_who_has_left_is_a_former_member_and_owes_only_for_its_last_year(lite_app):
    factories.cluster()
    text = "code,name,type,joined,left\nX1,Gone,CLI,2015-01-31,2020-12-31\nX2,Here,CLI,2015-02-01,\n"
    _run, plan = put(text + "X3,Later,CLI,,2031-01-01\nX4,Odd,CLI,2020-01-01,2019-01-01\n", skip_refused=True)
    assert [(each.row, each.field) for each in plan.refused] == [(4, "left_on"), (5, "left_on")]
    assert [[row.code for row in list_payers(year)] for year in (2020, 2021)] == [["X1", "X2"], ["X2"]]
    assert put(text)[1].unchanged == 2
    with pytest.raises(
        InputError, match="X2 is still a member; go to the member's page to record its departure and the reason"
    ):
        put(text.replace("02-01,", "02-01,2026-01-01"))


def test_counts_grouped_by_points_and_years_of_joining_are_read_or_told(cluster):
    rows = ["Alpha;Hospital;1.210;2018", "Beta;Hospital;1'210;03.2019", "Gamma;Hospital;5;2019-04"]
    _run, plan = put("\n".join(["name;category;Bettenzahl;Mitglied seit", *rows]))
    assert [change.units for change in plan.created] == [(2026, 1210), (2026, 1210), (2026, 5)]
    days = [change.values["joined_on"] for change in plan.created]
    assert days == [date(2018, 1, 1), date(2019, 3, 1), date(2019, 4, 1)]
    assert plan.warned[0].why == "'2018' does not specify a day; Mon 1 Jan 2018 will be used"
    _run, plan = put("name;category;beds\nDelta;Hospital;12.000\n")
    assert plan.created[0].units is None
    assert "“12.000” could be read in two ways" in plan.warned[0].why


@pytest.mark.parametrize(("heading", "read"), [("Betten", "beds"), ("Places", "places")])
def test_the_counts_of_a_list_are_those_a_tariff_reads(cluster, heading, read):
    put(f"name;type;{heading}\nAlpha;Clinic;120\nCity;Public;\n", {"units": heading})
    assert dict(db.session.execute(select(Category.name, Category.unit)).all()) == {"Clinic": heading, "Public": ""}
    assert [payer.facts.get(read) for payer in list_assessable(2026)] == ["120", None]


@pytest.mark.parametrize("heading", ["Nº de trabalhadores", "N.º de trabalhadores"])
def test_a_count_is_found_however_its_heading_shortens_the_word_number(cluster, heading):
    _run, plan = put(f"name;category;{heading}\nAlpha;Clinic;120\n")
    assert [change.units for change in plan.created] == [(2026, 120)]


def test_a_column_that_counts_the_rows_is_no_code(cluster):
    put("No.;name;type\n1;Alpha;Hotel\n2;Beta;Hotel\n")
    _run, plan = put("No.;name;type\n1;Aachen;Hotel\n2;Alpha;Hotel\n3;Beta;Hotel\n")
    assert ([change.values["name"] for change in plan.created], plan.unchanged) == (["Aachen"], 2)
    assert plan.ignored_columns == ("No.",)
    _run, plan = put("No.;name;type\n17;Gamma;Hotel\n")
    assert plan.created[0].code == "17"


def test_the_command_takes_the_columns_from_a_map(command, tmp_path):
    file, columns = tmp_path / "members.csv", tmp_path / "map.json"
    file.write_text("Who,tier\nAlpha,Gold\n", encoding="utf-8")
    columns.write_text("name: Who", encoding="utf-8")
    assert "a map must be one JSON object" in str(command("members", file, "--map", columns).exception)
    columns.write_text('{"name": "Who"}', encoding="utf-8")
    assert command("members", file, "--map", columns).exit_code == 0
    assert db.session.scalar(select(Member.name)) == "Alpha"


def test_a_row_without_a_code_is_refused_where_two_members_have_its_name(cluster):
    gold = factories.category("GOLD", "Gold")
    for code in ("M1", "M2"):
        factories.member(gold, code, "Alpha")
    _run, plan = put("name,tier\nAlpha,Gold\nBeta,Gold\n", skip_refused=True)
    (refused,) = plan.report()["refused"]
    assert refused["row"] == 2
    assert all(words in refused["why"] for words in ("several members", "M1", "M2"))


def test_a_category_that_counted_nothing_gets_the_files_unit_until_the_import_is_undone(cluster):
    gold = factories.category("GOLD", "Gold", unit="")
    run, _plan = put("name,tier,beds\nAlpha,Gold,40\n")
    assert gold.unit == "beds"
    undo_import(SYSTEM, run)
    assert gold.unit == ""
