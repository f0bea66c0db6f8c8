"""Every feature of govern.areas can be left out.

Several are left out at once, so that an installation is opened four times: each feature is missing in two of them, and
beside each other one that is there.
"""

import shutil
from itertools import combinations
from unittest.mock import patch

import pytest

from govern import config
from govern.app import create_app
from govern.extensions import db
from govern.features import FEATURES
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.signed_in import capacity_of
from govern.services.attachments.models import Attachment
from tests.support.access import FIRST
from tests.support.client import CheckedClient

pytestmark = pytest.mark.ci

NAMES = [feature.bp.name for feature in FEATURES]
NOTHING = ""
MISSING = [
    " ".join(name for name, places in zip(NAMES, combinations(range(4), 2), strict=True) if place in places)
    for place in range(4)
]
"""What is left out together, by name."""
MONITORS = {"installation.health", "installation.health_all"}
"""They answer 503 where no worker runs and no backup is made."""


@pytest.fixture(scope="module")
def opened(demo_file):
    """What is left out -> who -> the pages that open."""
    return {left_out: open_all(demo_file, left_out) for left_out in (NOTHING, *MISSING)}


@pytest.mark.sweep
@pytest.mark.parametrize("left_out", MISSING)
def test_an_installation_without_some_features_has_every_other_page(opened, left_out):
    everything = opened[NOTHING]
    rest = {
        who: [page for page in pages if page.split(".")[0] not in left_out.split()] for who, pages in everything.items()
    }
    assert rest != everything
    assert opened[left_out] == rest


def open_all(demo, left_out):
    """The demo without these features."""
    folder = demo.parent.parent / f"without-{left_out.replace(' ', '-') or 'nothing'}"
    shutil.copytree(demo.parent, folder)
    given = {"GOVERN_INSTANCE": str(folder), "GOVERN_SECRET_KEY": "t" * 40}
    settings = config.load(given | {"GOVERN_DATABASE_URL": f"sqlite:///{folder / 'govern.db'}"}, mode="test")
    app = create_app(settings, features=[feature for feature in FEATURES if feature.bp.name not in left_out.split()])
    app.test_client_class = CheckedClient
    with app.app_context(), patch("tests.support.client.check_html"):  # other tests read the pages
        opened = {}
        for who, role in (("secretariat", Role.SECRETARIAT), ("delegate", Role.DELEGATE)):
            post = select_post(role)
            others = {endpoint for pages in opened.values() for endpoint in pages}
            opened[who] = open_pages(app, app.test_client().as_user(post.user_id, capacity_of(post)), others)
        db.session.remove()
        db.engine.dispose()
        return opened


def select_post(role):
    """The first appointment with this role."""
    return db.session.scalars(db.select(Appointment).where(Appointment.role == role).order_by(Appointment.id)).first()


def open_pages(app, client, others):
    """The endpoints of all pages that ``client`` may open and ``others`` did not; of objects the first of its kind."""
    urls, found = app.url_map.bind("localhost"), set()
    papers = db.select(Attachment.id).where(Attachment.on_kind == "agenda_item")  # those of a feature go with it
    keys = FIRST | {"paper_id": db.session.scalars(papers.order_by(Attachment.id)).first()}
    for rule in app.url_map.iter_rules():
        if "GET" in rule.methods and rule.endpoint != "static" and rule.endpoint not in others:
            url = urls.build(rule.endpoint, {name: keys.get(name, 1) for name in rule.arguments})
            status = client.get(url).status_code
            assert status < 500 or rule.endpoint in MONITORS, rule.endpoint
            found |= {rule.endpoint} if status == 200 else set()
    return sorted(found)
