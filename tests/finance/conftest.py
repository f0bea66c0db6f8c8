"""The fixtures that several tests of dues share."""

from contextlib import ExitStack

import pytest

from tests.support.dues import cluster, on_day
from tests.support.march import four_clinics
from tests.support.office import Office

__all__ = ["cluster"]


@pytest.fixture
def go_to(at_d):
    """Move the clock to a day, until the test ends."""
    with ExitStack() as stack:
        yield lambda day: stack.enter_context(on_day(day))


@pytest.fixture
def office(app, at_d):
    return Office(app)


@pytest.fixture
def clinics(app, at_d):
    four_clinics()
