"""The difference when members leave, cannot pay, or the tariff changes; a preview that writes nothing."""

import json

import pytest
from flask import current_app
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.tariffs import save_draft
from govern.finance.dues.queries.tariffs import document_of, find_tariff
from govern.people.members.models import Member
from govern.services.audit.models import AuditEntry
from tests.support import factories
from tests.support.dues import STAFF
from tests.support.pages import figures, notices

pytestmark = pytest.mark.ci


def test_shocks_on_the_dues_show_what_is_missing(at_d, cluster):
    text = json.dumps(json.loads(document_of(find_tariff(2027))) | {"indexation": {"from_year": 2028, "percent": -10}})
    draft = save_draft(STAFF, text, from_year=2028).id
    staff = current_app.test_client().as_user(factories.staff(), "staff")
    before = db.session.scalar(select(func.count()).select_from(AuditEntry))

    def shown(**asked):
        answer = staff.get("/dues/scenarios", query_string=asked)
        assert answer.status_code == 200
        return answer.text

    nothing = shown()
    assert "53,042.00" in nothing
    assert "No forecast yet" in nothing
    # M01 pays 7,040; the three travel operators 3,450.
    leaves = shown(gone="m01, TOU")
    assert "10,490.00" in leaves
    assert "42,552.00" in leaves
    name = db.session.scalar(select(Member.name).where(Member.code == "M01"))
    assert "10,490.00" in shown(gone=f"{name.upper()}, tou"), "members are found by name"
    assert "24.6% more" in leaves
    # M02 pays 4,160, a quarter less.
    assert "-1,040.00" in shown(hard="M02", percent="25")
    assert "xyz" in notices(shown(gone="XYZ"), "warn")
    assert "Draft" not in shown(draft="999")
    assert "6,336.00" in shown(draft=draft)  # M01 under nine tenths of the tariff
    # Without hospitals and public bodies, clinics hold 10 of 33 votes: within a third; without all but two, not.
    assert figures(notices(shown(gone="HOS GOV KNO PRO REC"), "warn"))[:4] == ["10", "15", "1/3", "5"]
    assert db.session.scalar(select(func.count()).select_from(AuditEntry)) == before
