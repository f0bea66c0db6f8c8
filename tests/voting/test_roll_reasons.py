from dataclasses import replace
from datetime import date, timedelta

import pytest
from flask_babel import force_locale

from govern.finance.dues.rules.standing import label_of
from govern.people.members.rules.status import MemberStatus
from govern.people.members.rules.voting_rights import Rights
from govern.voting.bylaws.rules.roll import is_vote_suspended, member_line
from tests.support.counting import MEMBER
from tests.support.dues import standing_after

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)


def test_the_reason_of_late_dues_is_read_in_the_own_language(lite_app):
    due = (label_of("dues", 2026, 2, 2), TODAY - timedelta(days=150), 225_00)
    found = member_line(MEMBER, standing_after([due], 0, TODAY), 1)
    with lite_app.test_request_context(), force_locale("pt_PT"):
        read = str(found.reason)
    for english in ("second 2026 instalment", "150 days late", "the vote is suspended", "Pay "):
        assert (english in found.reason, english in read) == (True, False)


def test_a_vote_is_suspended_by_a_sanction_but_not_by_a_class():
    def is_suspended(**facts):
        line = member_line(replace(MEMBER, **facts), standing_after([], 0, TODAY), 1)
        return is_vote_suspended(line.reason)

    assert is_suspended(status=MemberStatus.SUSPENDED)
    assert is_suspended(rights=Rights(restricted="Case 4"))
    assert not is_suspended(rights=Rights(name="Friends", votes=False))
    assert not is_suspended()
