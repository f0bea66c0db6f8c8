"""One history of migrations, up and down on both engines; afterwards the tables are the models and triggers stand.

A test of one released migration is a sweep: its hash holds it as it was proved, and tests/samples run through it.
"""

import re
import uuid
from datetime import date
from hashlib import sha256
from itertools import takewhile
from pathlib import Path

import psycopg
import pytest
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from flask_migrate import downgrade, upgrade
from sqlalchemy import BigInteger, inspect, text

from govern import config
from govern.cli.baseline import load_baseline
from govern.extensions import Model, db
from govern.finance.dues.models import Relief
from govern.finance.dues.rules.declarations import ReliefKind
from govern.kernel import clock
from govern.meetings.actions.calling import call_meeting
from govern.services.audit.queries.self_checks import check_triggers
from govern.voting.proxies.actions.casting import cast_by_proxy
from govern.voting.proxies.queries.proxies import get_proxy
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.models import Ballot
from govern.voting.votes.queries.checks import check_commitments
from tests.conftest import running_app
from tests.support import factories, meetings, proxies, votes
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.postgresql

ROOT = Path(__file__).resolve().parents[2]
MERGED = "tests/arch/merged_migrations.txt"


def test_merged_migrations_never_change():
    """Installations have run them: a change would reach none of them, and new ones would get other tables."""
    told = (line.split(maxsplit=1) for line in (ROOT / MERGED).read_text().splitlines())
    merged = {name.strip(): digest for digest, name in told}
    found = {
        str(path.relative_to(ROOT)): sha256(path.read_bytes()).hexdigest()
        for path in sorted((ROOT / "migrations" / "versions").glob("*.py"))
    }
    changed = [name for name, digest in merged.items() if found.get(name) != digest]
    assert not changed, f"Merged already, so put them back and write a new migration instead: {', '.join(changed)}"
    new = " ".join(name for name in found if name not in merged)
    assert not new, f"When a new migration is ready, add its line: sha256sum {new} >> {MERGED}"


@pytest.fixture
def empty(engine_name, request, tmp_path):
    """An application whose database holds nothing."""
    if engine_name == "sqlite":
        url = f"sqlite:///{tmp_path / 'govern.db'}"
    else:
        server, name = request.getfixturevalue("postgres_server"), f"m_{uuid.uuid4().hex[:12]}"
        with psycopg.connect(server.replace("+psycopg", ""), autocommit=True) as connection:
            connection.execute(f"CREATE DATABASE {name}")
        url = server.replace("/postgres?", f"/{name}?")
    with running_app(tmp_path, url) as app:
        yield app


def migrate(how, **to):
    how(directory=str(config.MIGRATIONS), **to)


def dump_of_new_sqlite(folder, *, from_baseline):
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        if from_baseline:
            load_baseline()
        migrate(upgrade)
        with db.engine.connect() as connection:
            statements = list(connection.connection.driver_connection.iterdump())
    dump = []
    for statement in statements:
        if not statement.startswith("CREATE TABLE"):
            dump.append([statement])
            continue
        # Alembic writes the constraints of a table in no fixed order. That of the columns counts.
        parts = [part.strip() for part in re.split(r",\s+|\n", statement) if part.strip()]
        columns = takewhile(lambda part: not part.startswith(("CONSTRAINT", "CHECK", "FOREIGN KEY")), parts)
        dump.append([*columns, *sorted(parts)])
    return sorted(dump)


@pytest.mark.slow
def test_a_database_made_from_the_baseline_equals_one_made_by_all_migrations(tmp_path_factory):
    quick = dump_of_new_sqlite(tmp_path_factory.mktemp("quick"), from_baseline=True)
    slow = dump_of_new_sqlite(tmp_path_factory.mktemp("slow"), from_baseline=False)
    assert quick == slow


def modelled(name):
    """The search index belongs to the engine, with tables of its own that no model knows."""
    return name != "alembic_version" and not name.startswith("search_index")


def tables():
    return {name for name in inspect(db.engine).get_table_names() if modelled(name)}


def triggers():
    lite = db.engine.dialect.name == "sqlite"
    known = "SELECT name FROM sqlite_master WHERE type = 'trigger'"
    statement = known if lite else "SELECT tgname FROM pg_trigger WHERE NOT tgisinternal"
    with db.engine.connect() as connection:
        return set(connection.exec_driver_sql(statement).scalars())


def functions():
    if db.engine.dialect.name == "sqlite":
        return set()
    statement = "SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace"
    with db.engine.connect() as connection:
        return set(connection.exec_driver_sql(statement).scalars())


def differences():
    """What a new migration would have to change, as Alembic sees it."""
    with db.engine.connect() as connection:
        known = {"compare_type": True, "compare_server_default": False}
        known["include_name"] = lambda name, kind, _parents: kind != "table" or modelled(name)
        context = MigrationContext.configure(connection, opts=known)
        return compare_metadata(context, Model.metadata)


@pytest.mark.slow
@pytest.mark.usefixtures("app")
def test_the_tables_are_the_models_also_after_a_return_to_a_recent_release():
    made = (tables(), triggers(), functions())
    assert tables() == set(Model.metadata.tables)
    assert differences() == []
    assert not check_triggers().faults
    db.session.remove()
    migrate(downgrade, revision="0130")
    migrate(upgrade)
    assert (tables(), triggers(), functions()) == made


@pytest.mark.sweep
@pytest.mark.usefixtures("empty")
def test_up_down_and_up_again():
    migrate(upgrade)
    made, guarded, helping = tables(), triggers(), functions()
    assert made == set(Model.metadata.tables)
    assert differences() == []
    assert not check_triggers().faults
    db.session.remove()

    for revision in ("0063", "0027", "0001"):  # the released versions can be returned to
        migrate(downgrade, revision=revision)
        assert db.session.scalar(text("SELECT version_num FROM alembic_version")) == revision
        db.session.remove()
    migrate(downgrade, revision="base")
    assert tables() == triggers() == functions() == set()

    migrate(upgrade)
    assert (tables(), triggers(), functions()) == (made, guarded, helping)
    assert differences() == []


@pytest.mark.usefixtures("app")
def test_migrating_twice_changes_nothing():
    before = triggers()
    db.session.remove()
    migrate(upgrade)
    assert triggers() == before


@pytest.mark.usefixtures("empty")
@pytest.mark.sweep
def test_what_an_older_version_cannot_read_goes_on_the_way_back():
    migrate(upgrade)
    factories.cluster()
    member, day = factories.member(factories.category()), date(2026, 1, 1)
    said = {"reason": "Roof", "proposed_by_id": 1, "proposed_by": "Petra", "proposed_at": clock.now()}
    for kind in (ReliefKind.PLAN, ReliefKind.HOLD):
        factories.add(Relief(member_id=member.id, kind=kind, valid_from=day, valid_to=day, **said))
    db.session.commit()
    db.session.remove()
    migrate(downgrade, revision="0021")
    assert db.session.scalars(text("SELECT kind FROM relief")).all() == ["hold"]


def test_every_amount_has_room_for_64_bits():
    """Minor units: 32 bits end at 21 million euros, and in some currencies at the price of a house."""
    amounts = [
        column
        for table in Model.metadata.tables.values()
        for column in table.columns
        if column.name == "minor" or column.name.endswith("_minor")
    ]
    assert len(amounts) > 10
    assert [str(column) for column in amounts if not isinstance(column.type, BigInteger)] == []


@pytest.mark.usefixtures("empty")
@pytest.mark.sweep
def test_only_a_body_without_any_rule_is_given_one():
    migrate(upgrade, revision="0042")
    for code, name in (("GA", "Assembly"), ("BOARD", "Board: the nine")):
        db.session.execute(
            text("INSERT INTO body (code, name, kind) VALUES (:code, :name, 'board')"), {"code": code, "name": name}
        )
    db.session.execute(
        text(
            "INSERT INTO rule_profile (code, version, name, source, rule, counting, body_id, opening_days, review_days,"
            " mandate_days, in_force_from, terms, status) SELECT 'own', 1, 'Own', '', '{}', 'heads', id, 1, 1, 0,"
            " '2026-01-01', '{}', 'adopted' FROM body WHERE code = 'GA'"
        )
    )
    db.session.commit()
    db.session.remove()
    migrate(upgrade)
    found = db.session.execute(text("SELECT code, name FROM rule_profile ORDER BY id")).all()
    assert found == [("own", "Own"), ("ordinary-board", "Ordinary decisions: Board: the nine")]


@pytest.mark.usefixtures("empty")
@pytest.mark.sweep
def test_stored_budgets_get_the_year_of_their_title_or_of_what_they_follow():
    migrate(upgrade, revision="0054")
    for key, title, follows in (
        (1, "Budget 2027", None),
        (2, "Line L3 again", 1),
        (3, "A fair", None),
        (4, "Plan 2027", None),
    ):
        db.session.execute(
            text(
                "INSERT INTO motion (id, title, text, mover, follows_id, created_at)"
                " VALUES (:key, :title, '', '', :follows, '2026-01-01')"
            ),
            {"key": key, "title": title, "follows": follows},
        )
    for key in (1, 2, 3):
        db.session.execute(
            text(
                "INSERT INTO subject (motion_id, kind, code, title, own_minor)"
                " VALUES (:key, 'budget_line', 'L3', 'Fairs', 1)"
            ),
            {"key": key},
        )
    db.session.commit()
    db.session.remove()
    migrate(upgrade)
    assert db.session.execute(text("SELECT motion_id, year FROM budget ORDER BY 1")).all() == [(1, 2027), (2, 2027)]


@pytest.mark.usefixtures("empty")
@pytest.mark.sweep
def test_whoever_wanted_no_reminders_gets_none_of_any_kind():
    migrate(upgrade, revision="0059")
    for key, wanted in ((1, True), (2, False)):
        values = {"key": key, "wanted": wanted, "email": f"{key}@example.org"}
        db.session.execute(
            text(
                'INSERT INTO "user" (id, email, name, totp_last_step, locale, theme, active, created_at)'
                " VALUES (:key, :email, 'Ana', 0, '', '', true, '2026-01-01')"
            ),
            values,
        )
        db.session.execute(
            text("INSERT INTO mail_preference (user_id, reminders, changed_at) VALUES (:key, :wanted, '2026-01-01')"),
            values,
        )
    db.session.commit()
    db.session.remove()
    migrate(upgrade)
    found = db.session.execute(text("SELECT user_id, kind FROM mail_opt_out ORDER BY 1, 2")).all()
    assert found == [(2, "tasks"), (2, "votes")]


@pytest.mark.usefixtures("at_d")
@pytest.mark.sweep
def test_ballots_under_a_proxy_and_raised_hands_lose_their_negative_person_and_get_it_back(empty):
    migrate(upgrade)
    house = votes.found(members=("M01", "M02", "M13"), weights=False)
    vote = proxies.opened(house)
    proxy = proxies.accepted(house, vote, "M01", "M02").id
    cast_by_proxy(house.delegate("M02"), vote.id, get_proxy(proxy), votes.YES)
    for code in ("M02", "M13"):
        cast_ballot(house.delegate(code), vote, votes.NO)
    _first, own, hand = db.session.scalars(db.select(Ballot).order_by(Ballot.elector_id))
    hand.user_id, person, raised = None, own.user_id, hand.elector_id
    db.session.commit()
    db.session.remove()
    migrate(downgrade, revision="0067")
    stored = db.session.scalars(text("SELECT user_id FROM ballot ORDER BY elector_id")).all()
    assert stored == [-proxy, person, -1_000_000_000 - raised]
    db.session.remove()
    migrate(upgrade)
    stored = db.session.execute(text("SELECT user_id, proxy_id FROM ballot ORDER BY elector_id")).all()
    assert stored == [(None, proxy), (person, None), (None, None)]
    assert not check_commitments().faults


@pytest.mark.slow
def test_calls_and_notices_that_wait_during_the_upgrade_are_followed_too(new_app, at_d):
    house = meetings.found()
    meeting = meetings.plan(house)
    call_meeting(house["staff"], meeting)
    meetings.vote_on(house)
    remind_due()

    def read_record():
        queries = ("SELECT * FROM notice_party", "SELECT * FROM notice_mail", "SELECT key, premise FROM mail")
        found = [set(db.session.execute(text(query))) for query in queries]
        db.session.commit()
        db.session.remove()
        return found

    before = read_record()
    assert len(before[0]) == 6
    migrate(downgrade, revision="0137")
    migrate(upgrade)
    assert read_record() == before
