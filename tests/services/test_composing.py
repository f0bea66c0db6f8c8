"""The headers of an email are the same with every Python."""

import pytest

from govern.services.cluster.queries import get_cluster
from govern.services.notifications.actions.queue import queue_mail
from tests.support import factories
from tests.support.mailbox import Mailbox

pytestmark = pytest.mark.ci


def test_an_address_for_replies_that_no_header_can_carry_stops_no_email(lite_app):
    factories.cluster()
    get_cluster().help_email = "secretaría@example.org"
    queue_mail(key="invitation:1", to="ana@example.org", subject="Welcome", text="Come in.")
    message = Mailbox().one("invitation").message
    assert (message["To"], message["Reply-To"]) == ("ana@example.org", None)
