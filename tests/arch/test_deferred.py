"""A deferred call belongs to one transaction."""

import pytest

from govern.database.deferred import before_commit
from govern.extensions import db
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]


def test_each_call_is_made_once_at_the_commit(app):
    made = []
    factories.user()
    for word in ("first", "second", "first"):
        before_commit(made.append, word)
    assert made == []
    db.session.commit()
    db.session.commit()
    assert made == ["first", "second"]


def test_a_rollback_forgets_the_call(app):
    made = []
    factories.user()
    before_commit(made.append, "refused")
    db.session.rollback()
    db.session.commit()
    assert made == []
