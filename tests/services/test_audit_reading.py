"""The log tells no more than the pages: of what somebody may not open it shows number, day and hash."""

import re
from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.services.audit.actions import record, seal
from govern.services.audit.models import AuditEntry
from tests.support import factories
from tests.support import votes as story
from tests.support.pages import has

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

# Each value is too long, or has the wrong signs, to turn up by chance in the hash or a token of a page.
SECRETS = {
    "payment.recorded": ("payment", 1, {"amount": "777.00", "member": "Harbour Clinic"}),
    "dunning.held": ("member", 2, {"reason": "Talks about instalments"}),
    "units.reported": ("unit_report", 1, {"beds": 471_147_114_711}),
    "application.examined": ("application", 1, {"findings": "A rival"}),
    "session.hat_changed": ("session", 1, {"to": "seat:1"}),
    "invitation.sent": ("user", 9, {"email": "marta@example.org"}),
}


@pytest.fixture
def house(app, at_d):
    """Two decided votes; the member of the first board seat was recused from the second."""
    house = story.found(members=["M01", "M02", "M03"], board=True)
    profile = story.adopt(house, story.simple())
    house.plain = story.open_now(house, story.prepare(house, profile, title="A plain matter"), days=1).id
    touched = story.prepare(house, profile, title="The lift of M01")
    house.touched = story.open_now(house, touched, days=1, recusals={"M01": "It sells the lift"}).id
    for action, (kind, key, after) in SECRETS.items():
        record(house.staff, action, kind, key, after=after)
    seal()
    db.session.commit()
    with clock.frozen_at(clock.now() + timedelta(days=2)):
        yield house


def readers(app, house):
    seats = {name: app.test_client().as_user(house.holders[name].id) for name in ("M01", "M03", "chair")}
    auditor = app.test_client().as_user(factories.officer(Role.AUDITOR).id, "office")
    return seats | {"staff": app.test_client().as_user(house.staff_user.id, "staff"), "auditor": auditor}


def shown(client, **asked):
    """(kind of deed or "Entry 5", number of its object) of every line of the list."""
    text = client.get("/audit/", query_string=asked).text
    return re.findall(
        r'<th scope="row">\s*<a href="[^"]*">([^<]*)</a>\s*<small>(?:(?:<code dir="ltr">#|<a href="/\w+/)(\w*))?', text
    )


def entry(action, key=None):
    found = db.select(AuditEntry.id).where(AuditEntry.action == action)
    return db.session.scalar(found if key is None else found.where(AuditEntry.object_id == str(key)))


@pytest.mark.slow
def test_whoever_competes_reads_nothing_of_what_its_pages_hide(app, house):
    clients = readers(app, house)
    hidden = {f"Entry {entry(action)}" for action in SECRETS}
    for name, client in clients.items():
        keeps = name in {"staff", "auditor"}
        names = [what for what, _ in shown(client, action="all")]
        assert ("Payment recorded" in names) is ("Reminders paused for a member" in names) is keeps, name
        assert hidden.isdisjoint(names) is keeps, name
        for action, (_kind, _key, after) in SECRETS.items():
            page = client.get(f"/audit/{entry(action)}").text
            for secret in (action, *after.values()):
                assert (str(secret) in page) is keeps, (name, action, secret)


def test_a_recusal_hides_the_item_in_the_log_too(app, house):
    clients = readers(app, house)
    for name, client in clients.items():
        seen = {what for _, what in shown(client, action="vote.opened")}
        assert str(house.plain) in seen
        assert (str(house.touched) in seen) is (name != "M01"), name
        page = client.get(f"/audit/{entry('vote.opened', house.touched)}").text
        assert ("vote.opened" in page) is (name != "M01"), name


@pytest.mark.slow
def test_no_filter_tells_that_there_is_something_hidden(app, house):
    client = readers(app, house)["M01"]
    for asked in (
        *({"action": action} for action in SECRETS),
        *({"object": f"{kind} {key}"} for kind, key, _ in SECRETS.values()),
        {"object": f"vote {house.touched}"},
    ):
        assert shown(client, **asked) == []
        assert "No results" in client.get("/audit/", query_string=asked).text
    assert not any(line.startswith("Entry") for line, _ in shown(client, q="Petra"))


def test_values_are_for_who_keeps_the_record(app, house):
    clients = readers(app, house)
    at = f"/audit/{entry('vote.opened', house.plain)}"
    assert "Recorded data" in clients["auditor"].get(at).text
    assert "Recorded data" not in clients["chair"].get(at).text
    assert has(clients["chair"].get(at), "no-values")
