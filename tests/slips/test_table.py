"""A typo, a wrong date and a duplicate can be put right from the page that shows the thing."""

import shutil
from urllib.parse import urlsplit

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger.models import Leg
from govern.finance.ledger.rules.chart import BANK
from govern.meetings.models import ActionItem, Meeting
from govern.people.accounts.models import Appointment
from govern.services.attachments.models import Attachment
from tests.arch.access_table._objects import make_objects
from tests.conftest import running_app
from tests.slips._things import OFFERED, THINGS
from tests.support.edits import forms_of, save
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import leads_to, refusal

pytestmark = pytest.mark.ci


def secretary_of(app):
    post = next(post for post in stored(Appointment) if post.role == "secretariat")
    return app.test_client().as_user(post.user_id, "staff")


@pytest.fixture(scope="module")
def secretary(demo_file, tmp_path_factory):
    """One demo for all rows. ``govern check`` must hold after them."""
    folder = tmp_path_factory.mktemp("slips") / "demo"
    shutil.copytree(demo_file.parent, folder)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield secretary_of(app)
        assert faults_of_check() == []


def rows_of(thing):
    table = db.metadata.tables[thing.table]
    return db.session.execute(select(table).order_by(*table.primary_key)).all()


def find_form(page, address):
    for form in forms_of(page):
        for action in (form.action, *form.xpath(".//@formaction")):
            if urlsplit(action).path == urlsplit(address).path:
                form.action = action
                return form
    return None


def take(client, start, way, key=None):
    """Go from the page ``start`` along the way, by what each page offers, and send the form at its end."""
    keys = {"id": key, "meeting": stored(Meeting)[-1].id}
    keys["entry"] = max(leg.entry_id for leg in stored(Leg) if leg.account_code == BANK)
    here = start.format(**keys)
    page = client.get(here)
    addresses = [address.format(**keys) for address in way.addresses]
    for address in addresses:
        if address != here and find_form(page, address) is None:
            assert leads_to(page, address), f"{here} does not lead to {address}"
            here = address
            page = client.get(here, follow_redirects=True)
    form = find_form(page, addresses[-1])
    assert form is not None, f"{here} has no form for {addresses[-1]}"
    if way.press:
        form.append(form.makeelement("input", name=way.press, value="1"))
    answer = save(client, form, **way.typed)
    assert answer.status_code == 303, refusal(answer)
    return answer.location


@pytest.mark.slow
@pytest.mark.parametrize("endpoint", THINGS)
def test_a_slip_is_put_right(secretary, endpoint):
    thing = THINGS[endpoint]
    if thing.first:
        take(secretary, thing.first.addresses[0], thing.first)
    count = len(rows_of(thing))
    take(secretary, thing.create.addresses[0], thing.create)
    assert len(rows_of(thing)) > count
    key = rows_of(thing)[-1][0]

    for way in filter(None, (thing.typo, thing.date)):
        take(secretary, thing.shown, way, key)
        values = " ".join(map(str, rows_of(thing)[-1]))
        if thing.table == "vote":  # its title is that of its motion
            values = secretary.get(thing.shown.format(id=key)).text
        assert all(value in values for value in way.typed.values())

    if thing.duplicate:
        before = rows_of(thing)
        next_page = take(secretary, thing.shown, thing.duplicate, key)
        assert secretary.get(next_page).status_code == 200
        assert rows_of(thing) != before
        if thing.duplicate.addresses[-1].endswith("/delete"):
            assert len(rows_of(thing)) == count


@pytest.mark.slow
def test_the_page_of_every_other_thing_offers_the_way_on(demo_app):
    keys = make_objects()
    keys["item"] = db.session.get_one(Attachment, keys["paper"]).on_id
    keys["agreed_task"] = db.session.get_one(ActionItem, 9).task_id
    client = secretary_of(demo_app)
    missing = []
    for shown, *ways in OFFERED.values():
        page = client.get(shown.format(**keys))
        missing += [(shown, way) for way in ways if not leads_to(page, way.format(**keys), "main")]
    assert missing == []
