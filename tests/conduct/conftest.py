"""The cluster that the tests of cases share."""

import pytest

from govern.kernel.actor import SYSTEM
from govern.public.actions import set_public
from govern.public.rules import Published
from tests.support.cases import cluster

__all__ = ["cluster"]


@pytest.fixture
def visitor(app):
    set_public(SYSTEM, Published.FACE, public=True)
    return app.test_client()
