"""The standards and their members, which these tests share."""

from contextlib import ExitStack

import pytest

from tests.support.commitments import world
from tests.support.revisions import Story

__all__ = ["story", "world"]


@pytest.fixture
def story(lite_app, at_d):
    with ExitStack() as stack:
        yield Story(stack)
