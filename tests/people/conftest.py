import pytest

from govern.extensions import db
from govern.services.cluster.models import Cluster


@pytest.fixture
def small(small_cluster):
    """The small cluster, in English for the tests that read its refusals and emails."""
    db.session.get_one(Cluster, 1).locale = "en"
    db.session.commit()
    return small_cluster
