"""Most pages are tested on SQLite alone, which forgives types that PostgreSQL does not."""

import pytest

from tests.arch.access_table._objects import make_objects
from tests.snapshot import pages
from tests.support.long_story.seed import seed_long_story

pytestmark = [pytest.mark.sweep, pytest.mark.postgresql_in_all]


@pytest.mark.parametrize("engine_name", ["postgresql"])
def test_every_page_of_the_demo_answers(app):
    seed_long_story()
    objects = make_objects()
    for persona in ("secretariat", "delegate", "seat", "liaison"):
        answers = [line for line in pages(app, objects, persona) if line.endswith(" text/html ")]
        assert sum(line.startswith("200") for line in answers) > 30, persona
        assert [line for line in answers if line.startswith("5")] == []
