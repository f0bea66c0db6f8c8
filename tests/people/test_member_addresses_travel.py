"""Address and tax number on their ways into the register and out of it: application, export, import."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.models import Member
from govern.people.members.rules.import_plan import MEMBER_FIELDS
from tests.support import factories

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
LIST = """Code,Name,Category,Joined,Street,Postcode,Town,Country,Address,Tax number,Reason for tax exemption,\
Buyer reference,Website,Email,Public body,Start-up,Needs mandate
M01,Lake,Clinics,2019-03-01,Elbweg 5,01067,Dresden,DE,,DE136695976,Reverse charge,04011,l.example,a@l.example,x,x,x
M02,Harley,Hotels,2020-01-01,,,,GB,"12 Mews Lane, London W1G 9PF",,,,,,,,
"""


def bring_in(content):
    run = upload_import(SYSTEM, file_name="members", content=content, given={}, today=TODAY)
    apply_import(SYSTEM, run, today=TODAY)
    return run


def register():
    members = db.session.scalars(select(Member).order_by(Member.code))
    return [(one.code, one.category.name, *(getattr(one, name) for name in MEMBER_FIELDS)) for one in members]


@pytest.mark.parametrize(("language", "file"), [("en", "xlsx"), ("es", "csv"), ("pt_PT", "csv"), ("tr", "csv")])
def test_the_export_comes_into_an_empty_register_unchanged(app, at_d, language, file):
    factories.cluster()
    run = bring_in(LIST.encode())
    before = register()
    assert all(before[0][place] for place, name in enumerate(MEMBER_FIELDS, 2) if name not in {"address", "notes"})
    staff = factories.staff()
    staff.locale = language
    db.session.commit()
    exported = app.test_client().as_user(staff.id, "staff").get(f"/members/export?file={file}").data
    assert (b"Localidade" in exported) == (language == "pt_PT")
    undo_import(SYSTEM, db.session.merge(run))
    assert register() == []
    bring_in(exported)
    assert register() == before


def test_competitors_read_the_address_but_nothing_about_tax(app, at_d):
    factories.cluster()
    bring_in(LIST.encode())
    lake, harley = db.session.scalars(select(Member).order_by(Member.code))
    paths = (f"/members/{lake.id}", "/members/export")
    rival = app.test_client().as_user(factories.delegate(harley).id, f"member:{harley.id}")
    office = app.test_client().as_user(factories.staff().id, "staff")
    db.session.commit()
    facts = ("01067", "DE136695976", "Reverse charge")
    for path in paths:
        assert [fact in office.get(path).text for fact in facts] == [True, True, True]
        assert [fact in rival.get(path).text for fact in facts] == [True, False, False]
