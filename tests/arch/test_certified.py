# ruff: noqa: S608 - the statements forge a database of the test
"""Whoever changes the database past Govern is found out by ``govern check``, in every table that is the record."""

import shutil
import sqlite3
from contextlib import closing
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import Enum, delete, insert, select, text, update

from govern import database
from govern.cli.application import opened
from govern.cli.checking import run_checks
from govern.cli.migrating import migrate_database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import GovernError
from govern.services.audit.handlers import enter_as_found
from govern.services.audit.models import AuditEntry, certified_tables, facts_of
from govern.services.audit.queries.facts import check_facts
from govern.services.audit.queries.self_checks import check_references
from govern.services.cluster.models import Holiday
from govern.voting.secret_ballots.queries.checks import CHECKS
from govern.voting.votes.queries import checks
from tests.arch.conftest import appointment_of
from tests.conftest import running_app
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

OWN_PROOF = {
    "audit_entry": "action",
    "audit_seal": "leaf_hash",
    "audit_head": "root",
    "audit_key": "digest",
    "elector": "weight",
    "ballot": "salt",
    "ballot_reason": "text",
    "ballot_receipt": "commitment",
    "opened_ballot": "content",
    "option_ballot": "content",
    "sealed_ballot": "sealed",
    "file_content": "content",
}
"""Certified otherwise, and a column that shows it: the log by its tree, rolls and files by their hash, ballots by
their commitments."""
NOT_CERTIFIED = {
    "secrets and counters of signing in": "sign_in_session sign_in_link recovery_code rate_window rescue",
    "who was told by email, which certificates and sealed minutes fix": "notice_party notice_mail",
    "a sheet that is being corrected": "budget_sheet",
    "work under way": "job submission stuck_work making making_part import_progress mail vote_reminder untold_result",
    "waits for its preview": "minutes_upload minutes_notes standard_revision standard_undo",
    "what a waiting mail is worded from": "account_notice",
    "only keeps an id from being given twice": "deleted_key",
    "a reminder on Home, which is worked out again every day": "year_to_correct",
    "whom a mail has told already": "told_vote told_suspension reminder_rule_start",
    "why the worker has to try again": "seal_failure",
    "signed by others, and verified by a check of its own": "cosignature",
    "what the servers know of each other": "server_event system_task last_check",
    "computed from what is certified, and compared by a check of its own": (
        "open_item member_credit search_document engagement"
    ),
    "only remind or propose, and a person decides": "standard_waiting standard_gap account_memory document_task",
    "only keeps an email from being sent twice": "standard_announcement",
    "preferences, which decide nothing": (
        "mail_opt_out summary_reader calendar_feed saved_mapping setup_skip cluster_logo"
    ),
    "hashed as a whole with a salt that is erased; tests/conduct forges them": (
        "conduct_case conduct_entry conduct_file conduct_sitter conduct_ruling conduct_clause conduct_report"
        " conduct_notice"
    ),
    "personal data from lists, which is erased": "contact import_change",
}
SAMPLES = Path(__file__).parents[1] / "samples"


@pytest.fixture(autouse=True)
def writable_again():
    yield
    database.set_mode(database.WRITE)


def tamper(*statements):
    """As somebody with the file in hand would: no trigger, key or constraint stands in the way."""
    db.session.remove()
    with closing(sqlite3.connect(db.engine.url.database, isolation_level=None)) as file:
        file.execute("PRAGMA ignore_check_constraints=ON")
        triggers = file.execute("SELECT name, sql FROM sqlite_master WHERE type = 'trigger'").fetchall()
        file.execute("BEGIN")
        for name, _ in triggers:
            file.execute(f"DROP TRIGGER {name}")
        for statement in statements:
            assert file.execute(statement).rowcount, statement
        for _, sql in triggers:
            file.execute(sql)
        file.execute("COMMIT")


def faults():
    found = [fault for finding in run_checks() for fault in finding.faults]
    database.set_mode(database.WRITE)
    return found


def test_every_table_is_certified_or_has_its_reason(lite_app):
    listed = [table.name for table in certified_tables()] + [*OWN_PROOF, *" ".join(NOT_CERTIFIED.values()).split()]
    assert sorted(listed) == sorted(db.metadata.tables), "Put @certified() on a new table, or its reason here."


def value_of(column, number):
    """One of two values that the column can hold."""
    if isinstance(column.type, Enum):
        return [*column.type.enums, None][number]
    if isinstance(column.type, database.Instant):
        return clock.now().replace(year=2030 + number)
    kinds = {int: 900 + number, bool: bool(number), date: date(2030 + number, 1, 1), str: f"{number}"}
    return (kinds | {bytes: b"%d" % number})[column.type.python_type]


@pytest.fixture
def a_row_each(lite_app):
    """One row that Govern wrote in every certified table, and a way to write past it; no row needs to make sense."""
    with closing(sqlite3.connect(db.engine.url.database)) as file:
        for (name,) in file.execute("SELECT name FROM sqlite_master WHERE type = 'trigger'").fetchall():
            file.execute(f"DROP TRIGGER {name}")
    db.session.remove()
    with db.engine.raw_connection().driver_connection as driver:
        driver.executescript("PRAGMA foreign_keys=OFF; PRAGMA ignore_check_constraints=ON; DELETE FROM fund")
    for table in certified_tables():
        db.session.execute(insert(table).values({column: value_of(column, 0) for column in table.c}))
    db.session.commit()
    found = check_facts()
    assert (found.count, list(found.faults)) == (len(certified_tables()), [])

    def past_govern(statement_for):
        with database.short_write() as connection:
            for table in certified_tables():
                if (statement := statement_for(table)) is not None:
                    connection.execute(statement)
        return dict(fault.removeprefix("Table ").split(": ", 1) for fault in check_facts().faults)

    return past_govern


def test_every_changed_fact_is_named(a_row_each):
    def change(table):
        return update(table).values({one: value_of(one, 1) for one in facts_of(table)}) if facts_of(table) else None

    found = {name: fault.rpartition(": ")[2] for name, fault in a_row_each(change).items()}
    assert found == {
        table.name: ", ".join(column.name for column in facts_of(table)) + "."
        for table in certified_tables()
        if facts_of(table)
    }


def test_a_removed_row_is_noticed_in_every_table(a_row_each):
    found = a_row_each(delete)
    assert {name for name, fault in found.items() if "not in the" in fault} == {
        table.name for table in certified_tables()
    }


def test_an_added_row_is_noticed_in_every_table(a_row_each):
    found = a_row_each(lambda table: insert(table).values({column: value_of(column, 1) for column in table.c}))
    assert {name for name, fault in found.items() if "not in the audit log" in fault} == {
        table.name for table in certified_tables()
    }


FORGERIES = {
    "standard_edition": [
        "update standard_edition set text = replace(text, 'M-02 MUST', 'M-02 MAY') where id = 1",
        "update standard_edition set from_on = '2029-01-01' where id = 3",
    ],
    "standard_reviewer": ["delete from standard_reviewer where standard_id = 3"],
    "rule_profile": [
        "update rule_profile set rule = replace(rule, '2/3', '1/3') where code = 'statutes'",
        "update rule_profile set terms = replace(terms, 'nobody', 'secretariat') where code = 'budget'",
    ],
    "meeting": ["update meeting set signed_by = 'The chair', minutes_state = 'circulated' where id = 1"],
    "agenda_item": ["update agenda_item set minute = 'Nothing.' where id = 9"],
    "attendance": ["update attendance set presence = 'absent' where id = 33"],
    "movement": ["delete from movement"],
    "standard_answer": ["update standard_answer set choice = 'kept', reason = '' where choice = 'dissent'"],
    "evidence": ["update evidence set covers_to = '2031-01-01' where id = 14"],
    "budget": ["update budget set year = 2028 where motion_id = 9"],
    "budget_limit": ["update budget_limit set share = '9/10' where id = 1"],
    "paper": ["delete from paper where id = 30", "update paper set on_id = 13 where id = 29"],
    "goal": ["update goal set met = 1, finding = 'Reached' where task_id = 4"],
    "interest": ["delete from interest where id = 2"],
}


@pytest.mark.slow
def test_forged_standards_rules_minutes_and_promises_are_found(demo_app):
    assert faults() == []
    tamper(*(statement for statements in FORGERIES.values() for statement in statements))
    named = [fault.split(":")[0].removeprefix("Table ") for fault in faults() if fault.startswith("Table ")]
    assert {table for table, statements in FORGERIES.items() if named.count(table) < len(statements)} == set()


@pytest.mark.slow
@pytest.mark.parametrize("table", ["elector", "ballot", "ballot_reason", "ballot_receipt", "opened_ballot"])
@pytest.mark.parametrize("how", ["changed", "removed", "added"])
def test_rolls_and_ballots_have_proofs_of_their_own(demo_app, table, how):
    """Ballots between options and sealed ones, which the demo lacks, are forged in the tests of their areas."""
    other = {"id": "null", "elector_id": "elector_id + 1000", "code": "'X'", "user_id": "1", "position": "99"}
    columns = db.metadata.tables[table].c.keys()
    copied = ", ".join(other.get(name, name) for name in columns)
    last = f"where rowid = (select max(rowid) from {table})"
    tamper(
        {
            "changed": f"update {table} set {OWN_PROOF[table]} = '{{\"blank\":true}}' {last}",
            "removed": f"delete from {table} {last}",
            "added": f"insert into {table} ({', '.join(columns)}) select {copied} from {table} {last}",
        }[how]
    )
    assert any(check().faults for check in (check_references, *checks.CHECKS, *CHECKS))


def test_an_altered_paper_is_not_handed_out(demo_app):
    reader = demo_app.test_client().as_user(appointment_of("secretariat").user_id, "staff")
    assert reader.get("/papers/30").status_code == 200
    tamper("update file_content set content = x'00'")
    assert reader.get("/papers/30").status_code == 409


@pytest.mark.slow
def test_a_damaged_index_is_a_fault_and_a_destroyed_file_one_sentence(demo_app):
    file = Path(db.engine.url.database)
    root = db.session.scalar(text("select rootpage from sqlite_master where name = 'ix_user_email'"))
    size = db.session.scalar(text("pragma page_size"))
    db.session.remove()
    db.engine.dispose()
    content = bytearray(file.read_bytes())
    content[content.index(b"@", (root - 1) * size + 200)] = ord("#")
    file.write_bytes(content)
    assert any("database file is damaged" in fault for fault in faults())
    db.engine.dispose()
    file.write_bytes(bytes(size) + content[size:])
    with pytest.raises(GovernError, match="govern restore"), opened(demo_app):
        run_checks()


@pytest.mark.slow
def test_removing_the_cluster_does_not_switch_the_checks_off(demo_app):
    tamper("delete from cluster")
    assert any(fault.startswith("Table cluster: ") for fault in faults())


@pytest.mark.slow
def test_a_resolution_and_a_reason_cannot_be_taken_from_a_ballot(demo_app):
    tamper("update ballot_mandate set number = 'R-0'")
    changed = faults()
    tamper("delete from ballot_reason")
    assert 0 < len(changed) < len(faults())


@pytest.fixture
def holiday(app):
    enter_as_found()
    made = factories.add(Holiday(month=6, day=10, name="Portugal Day"))
    db.session.commit()
    return made


def past_govern(statement):
    db.session.commit()
    with database.short_write() as connection:
        connection.execute(statement)


def test_a_later_change_by_govern_vouches_only_for_what_it_changes(holiday):
    past_govern(update(Holiday).values(day=11))
    holiday.name = "Day of Portugal"
    db.session.commit()
    enter_as_found()  # nor does the next upgrade
    db.session.commit()
    assert list(check_facts().faults) == ["Table holiday: row 1 is not as the audit log recorded it: day."]
    past_govern(update(Holiday).values(day=10))
    assert not check_facts().faults


def test_a_new_row_does_not_cover_up_a_removed_one(holiday):
    past_govern(delete(Holiday))
    db.session.expunge(holiday)
    factories.add(Holiday(month=12, day=25, name="Christmas"))
    db.session.commit()
    assert len(check_facts().faults) == 1


def test_whatever_way_govern_writes_the_check_holds(holiday):
    keys = db.session.scalars(
        insert(Holiday).returning(Holiday.id, sort_by_parameter_order=True),
        [{"month": 1, "day": day, "name": f"Day {day}"} for day in range(1, 5)],
    ).all()
    db.session.commit()
    with db.session.begin_nested():
        db.session.execute(update(Holiday).where(Holiday.id == keys[0]).values(name="New Year"))
    with db.session.begin_nested() as taken_back:
        db.session.execute(delete(Holiday))
        taken_back.rollback()
    db.session.execute(delete(Holiday).where(Holiday.id == keys[1]))
    db.session.delete(db.session.get(Holiday, keys[2]))
    db.session.commit()
    holiday.name = "Never saved"
    db.session.flush()
    db.session.rollback()
    assert db.session.scalars(select(Holiday.name).order_by(Holiday.id)).all() == ["Portugal Day", "New Year", "Day 4"]
    db.session.commit()
    assert not check_facts().faults


def test_the_log_holds_no_value_and_no_hash_twice(holiday):
    holiday.name = "Tenth of June"
    db.session.commit()
    holiday.name = "Portugal Day"
    db.session.commit()
    about = AuditEntry.object_id == "holiday", AuditEntry.action == "facts.changed"
    payloads = db.session.scalars(select(AuditEntry.payload).where(*about)).all()
    assert len({payload.rpartition(b'"name":')[2][:22] for payload in payloads}) == 3
    assert not any(b"Portugal" in payload for payload in payloads)


def test_a_new_column_is_entered_once_and_hides_nothing_beside_it(app, monkeypatch):
    table = Holiday.__table__
    with monkeypatch.context() as earlier_version:
        earlier_version.setitem(table.info, "facts", (table.c.month, table.c.day))
        enter_as_found()
        factories.add(Holiday(month=6, day=10, name="Portugal Day"))
        db.session.commit()
    past_govern(update(Holiday).values(day=11))
    enter_as_found()
    db.session.commit()
    assert list(check_facts().faults) == ["Table holiday: row 1 is not as the audit log recorded it: day."]


def test_a_value_that_cannot_be_read_is_a_fault_and_no_crash(demo_app):
    with database.short_write() as connection:
        connection.execute(text("update attendance set presence = 'asleep' where id = 33"))
    assert [fault.partition(":")[0] for fault in check_facts().faults] == ["Table attendance"]


@pytest.mark.slow
def test_the_upgrade_does_not_vouch_for_what_older_entries_disprove(tmp_path):
    shutil.copytree(SAMPLES / "376f59b" / "instance", tmp_path / "old")
    for key in (tmp_path / "old").glob("*.key"):
        key.chmod(0o600)
    with running_app(tmp_path / "old", f"sqlite:///{tmp_path / 'old' / 'govern.db'}") as app:
        tamper(
            "update standard_edition set text = replace(text, 'MUST', 'MAY') where id = 1",
            "update rule_profile set rule = replace(rule, '1/2', '1/3') where id = 1",
            "update meeting set minutes_state = 'circulated' where id = 1 and minutes_state = 'approved'",
            "update interest set kind = 'unheard of' where id = 1",
        )
        migrate_database(app)
        found = " ".join(faults())
    assert [
        one for one in ("Edition 1 ", "Rule version 1 ", "minutes of meeting 1 ", "Table interest") if one not in found
    ] == []
