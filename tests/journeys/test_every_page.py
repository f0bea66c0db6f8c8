"""Every page, opened by somebody who may: WCAG 2.2 AA, a silent console under the CSP, no sideways scroll."""

import shutil

import pytest

from govern import database
from tests.arch.access_table._objects import make_objects
from tests.journeys.conftest import House
from tests.support.browsing import BUTTONS, addresses, is_page


@pytest.fixture(scope="module")
def served(demo_file, tmp_path_factory):
    """(one house for all, since these visitors only look; what was made for it)."""
    folder = tmp_path_factory.mktemp("pages") / "demo"
    shutil.copytree(demo_file.parent, folder)
    with pytest.MonkeyPatch.context() as monkeypatch:
        made = House(folder, monkeypatch)
        with made.app.app_context():
            database.set_mode(database.WRITE)
            objects = make_objects()
        yield made, objects
        made.stop()


@pytest.fixture
def house(served):
    return served[0]


def pages(house, objects, persona):
    """Paths of the pages this persona is the first of the list to be allowed to open."""
    return [path for _, path, who in addresses(house, objects) if who[:1] == [persona]]


PARTS = {"secretariat": 6, "delegate": 2}
"""Some open so many pages that one test would still run when all others have ended."""


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("persona", "part"),
    [(persona, part) for persona in (*BUTTONS, "nobody") for part in range(PARTS.get(persona, 1))],
)
def test_every_page(served, visitor, persona, part):
    who = visitor()
    if persona != "nobody":
        who.sign_in(BUTTONS[persona])
    wrong = []
    for path in pages(*served, persona)[part :: PARTS.get(persona, 1)]:
        try:
            if is_page(who, path):
                who.check()
                who.check_on_a_phone()
        except AssertionError as error:
            wrong.append(str(error).splitlines()[0])
            who.noise.clear()
    assert not wrong, "\n".join(wrong)
