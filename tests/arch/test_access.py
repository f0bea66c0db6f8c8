"""The whole access table: a route does not pass until it is listed, and every door is really tried by everybody.

The table lives in tests/arch/access_table, one file per area; the doors are tried on the seeded demo, where every kind
of object exists.
"""

import shutil

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import User
from govern.people.members.models import Category
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.models import AuditEntry
from govern.web import access, errors
from govern.web.shell import Shell
from tests.arch.access_table import audit as log_table
from tests.arch.conftest import file_of, kept_of
from tests.support import factories, selection
from tests.support.access import TABLE, arguments_of
from tests.support.samples import SAMPLES

pytestmark = pytest.mark.ci

SIGNED_OUT = {302, 303, 401}


def _as_before(house):
    """What one door did must not decide what the next one answers."""
    db.session.remove()
    written = file_of(house).with_name("govern.db-wal")
    if not written.exists() or not written.stat().st_size:
        return  # every commit since the last copy would stand there
    db.engine.dispose()
    for tail in ("-wal", "-shm"):
        file_of(house).with_name(f"govern.db{tail}").unlink(missing_ok=True)
    shutil.copy(kept_of(house), file_of(house))


@pytest.fixture
def bare_refusals(monkeypatch):
    """Without ``--all``, draw no menu around the thousands of refusals. It costs more than trying the door."""
    if selection.current is not selection.Run.ALL:
        monkeypatch.setattr(errors, "build_shell", Shell)


def test_the_table_is_complete(house):
    actual = {rule.endpoint: access.declared(house, rule.endpoint) for rule in house.url_map.iter_rules()}
    assert actual == {endpoint: row[0] for endpoint, row in TABLE.items()}


@pytest.mark.slow
@pytest.mark.parametrize("endpoint", sorted(TABLE))
@pytest.mark.usefixtures("printed_once", "bare_refusals")
def test_doors(house, personas, objects, endpoint):
    allowed = TABLE[endpoint][1]
    for rule in house.url_map.iter_rules(endpoint):
        adapter = house.url_map.bind("localhost")
        url = adapter.build(endpoint, arguments_of(endpoint, rule, objects))
        for method in sorted(rule.methods - {"HEAD", "OPTIONS"}):
            if allowed is None:
                assert house.test_client().open(url, method=method).status_code != 403
                continue
            assert house.test_client().open(url, method=method).status_code in SIGNED_OUT, (method, url)
            for name, client in personas.items():
                if method == "POST":
                    _as_before(house)
                status = client.open(url, method=method).status_code
                if name in allowed:
                    assert status not in {401, 403, 405, 500}, (name, method, url, status)
                    assert status != 404 or endpoint in OBJECTLESS, (name, method, url, status)
                else:
                    assert status in {403, 404}, (name, method, url, status)


@pytest.mark.slow
@pytest.mark.usefixtures("printed_once")
def test_every_kind_of_address_that_a_release_sent_out_still_opens(house, personas, objects):
    adapter = house.url_map.bind("localhost")
    dead_ends = []
    for address in (SAMPLES / "sent_addresses.txt").read_text().split():
        rule, _arguments = adapter.match(address, "GET", return_rule=True)
        if "token" in rule.arguments:
            continue  # only a real one opens: tests/cli/test_released.py has those that a release sent
        _domain, url = rule.build(arguments_of(rule.endpoint, rule, objects))
        allowed = TABLE[rule.endpoint][1]
        readers = [house.test_client()] if allowed is None else [personas[name] for name in personas if name in allowed]
        answers = (client.get(url, follow_redirects=True, buffered=True) for client in readers)
        if rule.endpoint not in OBJECTLESS and not any(answer.status_code == 200 for answer in answers):
            dead_ends.append(url)
    assert dead_ends == []


@pytest.mark.slow
def test_the_log_names_to_each_reader_only_what_it_may_open(house, personas):
    """Every kind of object that the demo's log holds, as each role that reads the log."""
    kinds = set(db.session.scalars(select(AuditEntry.object_kind)))
    assert len(kinds) > len(log_table.OPEN_TO_THE_BOARD)
    seen = {
        name: {kind for kind in kinds if "<bdi>" in _rows(personas[name].get(f"/audit/?object={kind}").text)}
        for name in log_table.READERS
    }
    board = kinds & log_table.OPEN_TO_THE_BOARD
    assert seen == {name: kinds if name in log_table.KEEPERS else board for name in log_table.READERS}


def _rows(text):
    return text.partition("<tbody>")[2].partition("</tbody>")[0]


WHY_OBJECTLESS = {
    "nobody in the story is administrator; test_mail_settings opens these": {
        *("installation.mail", "installation.try_mail"),
    },
    "nobody in the story is administrator; test_record_safe opens these": {
        *("installation.alarms", "installation.confirm_restore"),
    },
    "nobody in the story is administrator; test_second_person opens them": {"system.propose", "system.withdraw"},
    "nobody in the story is administrator; test_copies opens these": {"system.state_other_way", "system.end_other_way"},
    "nobody in the story is administrator; test_mail_providers opens it": {"installation.microsoft"},
    "nobody in the story is administrator; test_witnesses and test_providers open these": {
        *("witnesses.add", "witnesses.remove", "providers.index", "providers.edit", "providers.remove"),
    },
    "the story has no administrator and no signed file; test_signed_pdfs opens these": {
        *("documents.seal", "documents.remove_seal", "meetings.earlier_signed"),
    },
    "the story has no provider; test_providers opens these": {"providers.connect", "providers.disconnect"},
    "the picture is there only while a second step is being set up": {"accounts.second_step_qr"},
    "the category stands in the query": {"members.new_application"},
    "an appeal stays the budget; test_how_we_stand opens this": {"insights.assign"},
    "a worker makes files; test_files opens these": {"files.show", "files.download", "files.cancel"},
    "no case of the story has a file; tests/conduct opens it": {"conduct.file"},
    "no minutes of the story are a PDF; tests/meetings opens it": {"meetings.document_page"},
    "no motion of the story is a document; test_main_document opens these": {"attachments.read", "attachments.picture"},
    "no standard of the story is a document; tests/standards opens it": {"standards.set_answering"},
    "the story restricts nobody; test_membership opens these": {"members.lift"},
    "the story pays nothing back and writes nothing off; test_accounts opens it": {"dues.reverse_movement"},
    "the first invoice is a bill, and no note; test_reductions opens it": {"dues.cancel"},
    "the story corrects no tariff; test_second_person opens these": {"dues.agree_correction", "dues.refuse_correction"},
    "the story collects no debits; test_debits opens these": {
        f"direct_debits.{name}"
        for name in (
            *("end_mandate", "return_debit", "refuse_debit", "undo_refusal"),
            *("batch", "batch_file", "book_batch", "remake_batch", "send_batch", "withdraw_batch"),
        )
    },
    "the first item has no vote; test_assembly and test_elections send these": {
        *("meetings.prepare_amendment", "meetings.withdraw_ballot", "meetings.withdraw_candidate"),
    },
    "the form names a person or a text on it, and the table sends none; test_room sends them": {
        *("meetings.record_attendance", "meetings.add_alternate", "meetings.take_back"),
    },
    "the story has no vote between options; test_contests and test_contest_pages open these": {
        *("elections.nomination", "elections.nomination", "elections.check_marks", "elections.mark"),
        *("elections.edit", "elections.seats", "elections.seats"),
    },
}
"""Doors behind which the demo and _objects have nothing: the rule is tried, the page is not."""
OBJECTLESS = {endpoint for endpoints in WHY_OBJECTLESS.values() for endpoint in endpoints}
OPEN_TO_ANYBODY = {
    "accounts.account": "the own account stays the person's own",
    "accounts.address": "as above",
    "accounts.own_data": "as above",
    "accounts.password": "as above",
    "accounts.second_step_edit": "as above",
    "accounts.second_step_new": "as above",
    "overview.todo": "lists only what waits for the person who asks",
    "overview.home": "says that there is nothing to act as",
    "overview.reminders": "the own mails stay the person's own",
}
OPEN_TO_FORMER_MEMBERS = {"dues.mine": "what it owes stays owed"}


def test_every_private_door_lets_somebody_in():
    """A row that lets in nobody shows only that an object was missing."""
    shut = {endpoint for endpoint, row in TABLE.items() if row[1] is not None and not row[1]}
    assert shut <= OBJECTLESS


@pytest.mark.slow
def test_whose_appointments_have_ended_opens_nothing_of_the_cluster(house, objects):
    """A former delegate can still sign in; the register, the votes and the meetings are closed to it."""
    person = User(name="Former Delegate", email="former@example.org", created_at=clock.now())
    db.session.add(person)
    db.session.commit()
    _opens_nothing_but(house, objects, person, OPEN_TO_ANYBODY)


@pytest.mark.slow
def test_whose_member_has_left_opens_its_dues_alone(house, objects):
    """The appointment still stands, but the member is gone."""
    left = factories.member(db.session.get_one(Category, 1), "M90", "Gone", status=MemberStatus.RESIGNED)
    person = factories.delegate(left)
    db.session.commit()
    _opens_nothing_but(house, objects, person, OPEN_TO_ANYBODY | OPEN_TO_FORMER_MEMBERS)


def _opens_nothing_but(house, objects, person, opened):
    client = house.test_client().as_user(person.id)
    for endpoint, row in TABLE.items():
        for rule in house.url_map.iter_rules(endpoint):
            if "GET" not in rule.methods or row[1] is None:
                continue
            url = house.url_map.bind("localhost").build(endpoint, arguments_of(endpoint, rule, objects))
            status = client.get(url).status_code
            assert status in ({200, 303} if endpoint in opened else {403, 404}), (url, status)
