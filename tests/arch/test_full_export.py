"""Every table is in the full export or has a reason, and nobody finds in it what the pages keep from them."""

import io
import re

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.full_export.handlers.archive import write_archive
from govern.full_export.rules.access import Scope
from govern.full_export.rules.tables import AREAS, list_known_tables
from govern.people.accounts.queries.signed_in import capacity_of, find_actor
from tests.arch.access_table._objects import _staff
from tests.arch.access_table._told import TOLD
from tests.arch.conftest import appointment_of
from tests.arch.matters_material import plant_matters
from tests.arch.secrets_material import plant
from tests.support.full_export import YEAR, all_text, end_transaction, export, pdfs_as_html, unpack

pytestmark = pytest.mark.ci

SECRETS = """ballot.salt ballot.receipt option_ballot.salt conduct_case.salt conduct_case.token key_holder.salt
    key_holder.share sign_in_session.token_hash user.password_hash user.totp_secret conduct_case.email"""


def test_each_table_is_exported_or_has_one_reason_why_not():
    known = list_known_tables()
    assert set(known) == set(db.metadata.tables), "see govern/full_export/rules/tables.py"
    assert len(known) == len(set(known))


@pytest.fixture(scope="module")
def planted(house, objects, personas):
    end_transaction()
    keys = plant(_staff(), appointment_of("delegate").member_id, objects["secret_open"])
    plant_matters(_staff(), keys["own_id"], appointment_of("seat").seat_id)
    end_transaction()
    user = appointment_of("observer").user
    user.password_hash = "Planted hash"
    user.totp_secret = "Planted second step"
    end_transaction()
    with pdfs_as_html():
        yield


@pytest.fixture(scope="module")
def everything(planted, personas):
    return export(personas["secretariat"])


def found_in(files):
    text = all_text(files)
    return {secret for secret in TOLD if re.search(secret, text)}


def open_to(role):
    return {secret for secret, told in TOLD.items() if role in told.pages | told.log}


def stored(name):
    table, column = name.split(".")
    return set(filter(None, db.session.scalars(select(db.metadata.tables[table].c[column]))))


@pytest.mark.slow
def test_the_secretary_gets_what_she_may_read_and_nothing_else(everything):
    wish_to_be_erased = "Yarrowwish"
    password_of_a_call = "Nettlepass"
    assert found_in(everything) == open_to("secretariat") - {wish_to_be_erased, password_of_a_call}
    assert 'id="faults"' not in everything["index.html"].decode()


@pytest.mark.slow
def test_each_exported_table_with_rows_has_its_sheets(everything):
    missing = set()
    for area in AREAS:
        for name in area.tables.split():
            has_rows = db.session.execute(select(db.metadata.tables[name]).limit(1)).first()
            if has_rows and not {f"tables/{area.folder}/{name}.{end}" for end in ("csv", "xlsx")} <= everything.keys():
                missing.add(name)
    # The only rows of these are of open votes.
    assert missing <= {"ballot_reason", "option_ballot"}


@pytest.mark.slow
def test_it_holds_no_secret_no_email_and_no_complaint(everything):
    text = all_text(everything)
    for name in SECRETS.split():
        assert [value for value in stored(name) if value in text] == [], name
    for name in ("mail.text", "conduct_entry.text"):
        long_texts = [value for value in stored(name) if len(value) > 80]
        assert long_texts
        assert [value for value in long_texts if value in text] == [], name
    assert not re.search(r"\bsalt\b", text)


@pytest.mark.slow
def test_the_treasurers_year_holds_money_and_nothing_closed(planted, personas):
    files = export(personas["treasurer"], YEAR)
    assert {"Greytransfer", "Blackledger"} <= found_in(files) <= open_to("treasurer")
    assert {path.split("/")[1] for path in files if path.startswith("attachments/")} - {"entry"} == {"proof"}
    assert {"books/2026/accounts-2026", "books/2026/annex-2026"} <= {path.rpartition(".")[0] for path in files}
    year_before = export(personas["treasurer"], "/ledger/years/2025/export")
    assert found_in(year_before) == set()
    assert [path for path in year_before if path.startswith(("attachments/", "invoices/"))] == []


@pytest.mark.sweep  # the secretary's export above follows the same rules
@pytest.mark.parametrize("role", ["seat", "dues_contact"])
def test_the_rules_of_the_pages_would_hold_for_those_who_have_no_button(planted, role, tmp_path):
    """The seat is recused from an item, and the contact is outside the board."""
    appointment = appointment_of(role)
    actor = find_actor(appointment.user_id, capacity_of(appointment))
    end_transaction()
    out = io.BytesIO()
    write_archive(out, actor, Scope(), scratch=tmp_path, progress=lambda *_: None)
    files = unpack(out.getvalue())
    assert set() < found_in(files) <= open_to(role)
    assert "Attachments: anything you do not have permission to read." in files["index.html"].decode()
