"""What a list of members would do to the register, row by row, before anything is written."""

from datetime import date

import pytest

from govern.people.members.rules.import_columns import columns_of, understood
from govern.people.members.rules.import_plan import KnownMember, plan_import
from govern.tables.sheet import read_sheet

TODAY = date(2026, 12, 18)
PLAIN = {"website": "", "email": "", "address": "", "country": "", "joined_on": None, "left_on": None}
FLAGS = {"public_body": False, "start_up": False, "needs_mandate": False}


def register(**names):
    """Members by code, all clinics."""
    values = PLAIN | FLAGS
    return [KnownMember(n, code, "CLI", values | {"name": name}, {}) for n, (code, name) in enumerate(names.items(), 1)]


def plan(text, members=(), given=None):
    return plan_import(read_sheet(text.encode(), understood), given or {}, members=members, categories={}, today=TODAY)


def refused(found):
    return [(each.row, each.field) for each in found.refused]


LAST_YEAR = register(**{"1": "Lakeside Clinic", "2": "Hotel Aurora", "3": "Spa Vita", "4": "Blue Tours"})
CODES = {"No.": "code", "Name": "name"}


def test_a_list_numbered_anew_renames_nobody():
    """One new member sorted in on top, one left: every number would give a member's invoices and votes to another."""
    found = plan("No.,Name\n1,Aqua Clinic\n2,Lakeside Clinic\n3,Hotel Aurora\n4,Blue Tours\n", LAST_YEAR, CODES)
    assert refused(found) == [(3, "code"), (4, "code"), (2, "code")]
    assert (len(found.created), len(found.changed), found.unchanged) == (0, 0, 1)
    assert "1 is 'Lakeside Clinic' in the register" in found.refused[-1].why


def test_a_list_of_strangers_under_known_codes_renames_nobody():
    found = plan("No.,Name\n1,Alpha\n2,Beta\n3,Gamma\n4,Delta\n", LAST_YEAR, CODES)
    assert (len(found.refused), len(found.changed)) == (4, 0)


def test_names_are_corrected_by_code():
    found = plan("No.,Name\n1,Lakeside Clinic Ltd\n2,Aurora Hotel\n3,Spa Vita\n4,Blue Travel\n", LAST_YEAR, CODES)
    assert (refused(found), len(found.changed), found.unchanged) == ([], 3, 1)


def test_numbers_that_begin_anew_in_every_group_are_no_codes():
    text = "No.,Name,Type\n1,Lakeside Clinic,Clinics\n2,Clinic North,Clinics\n1,Hotel Aurora,Hotels\n"
    found = plan(text)
    assert refused(found) == []
    assert found.ignored_columns == ("No.",)


def test_who_is_no_member_yet_does_not_become_one():
    found = plan("Name,Type,Status\nLakeside Clinic,Clinics,active\nFuture Spa,Hotels,pending\n")
    assert refused(found) == [(3, "status")]


def test_the_page_of_columns_takes_running_numbers_for_what_the_plan_does():
    sheet = read_sheet(b"No.,Name,Type\n1,Lakeside Clinic,Clinic\n2,Hotel Aurora,Hotel\n", understood)
    assert columns_of(sheet, {}) == {1: "name", 2: "category"}
    assert columns_of(sheet, {"No.": "code"}) == {0: "code", 1: "name", 2: "category"}


@pytest.mark.parametrize("status", ["Lapsed", "Expired", "ausgetreten", "Inactive"])
def test_who_is_no_member_any_more_comes_in_with_the_day_it_left_or_not_at_all(status):
    text = f"Name,Type,Membership status,Left on\nLakeside Clinic,Clinic,Active,\nHotel Aurora,Hotel,{status},"
    assert refused(plan(text)) == [(3, "status")]
    assert refused(plan(f"{text}2025-12-31\n")) == []


@pytest.mark.parametrize(("joined", "fits"), [("01.03.0026", False), ("15.03.2062", False), ("15.03.1921", True)])
def test_a_year_that_cannot_be_meant_is_left_out(joined, fits):
    found = plan(f"Name,Type,Member since\nLakeside Clinic,Clinic,{joined}\n")
    assert [fault.field for fault in found.warned] == ([] if fits else ["joined_on"])
    assert ("joined_on" in found.created[0].values) is fits


def test_a_sum_is_left_out_with_a_word():
    found = plan("Name,Type,Beds\nLakeside Clinic,Clinic,40\nTotal,,40\n")
    assert (len(found.created), [(each.row, each.why) for each in found.warned]) == (
        1,
        [(3, "'Total' is left out: it is a total")],
    )


def test_the_kind_of_a_member_is_its_category_in_german_too():
    found = plan("Name;Art;Betten\nSeeklinik;Krankenhaus;120\n")
    assert [one.category for one in found.created] == ["KRANKENHAUS"]


def test_a_figure_may_say_what_it_counts():
    rows = ("Alpha,Clinic,45", "Beta,Clinic,1.210 beds", "Gamma,Clinic,60", "Delta,Hotel,80 rooms", "Eta,Hotel,about 9")
    found = plan("\n".join(["Name,Type,Size", *rows]), given={"Size": "units"})
    assert [one.units for one in found.created] == [(2026, 45), (2026, 1210), (2026, 60), (2026, 80), None]
    assert found.counting == {"CLINIC": "beds", "HOTEL": "rooms"}
    assert [(fault.row, fault.field) for fault in found.warned] == [(6, "units")]
