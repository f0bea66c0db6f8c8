"""What one cluster exports, a new one imports: with the same members, terms, balances and decisions."""

import io
import shutil

import pytest

from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.accounts import list_standing
from govern.kernel.actor import SYSTEM
from govern.overview.queries.register import states_on
from govern.overview.rules.decision_state import DecisionState
from govern.people.accounts.models import Appointment
from govern.people.members.actions.status import move_member
from govern.people.members.models import Contact, Member
from govern.people.members.rules.status import GONE, MemberStatus
from govern.services.cluster.queries import day_here, today_here
from govern.voting.bylaws.models import PaperVote
from govern.voting.votes.models import Decision
from tests.conftest import running_app
from tests.support import factories
from tests.support.full_export import export, pdfs_as_html, rows_of
from tests.support.moving_in import bring_in, faults_of_check, stored, upload
from tests.support.pages import text_in
from tests.support.paper import minutes_seen

pytestmark = pytest.mark.ci

UNSETTLED = {DecisionState.STAYED, DecisionState.UNDER_REVIEW, DecisionState.OBJECTED}


def read_record():
    """From the database, not from an export, which could lose the same thing twice."""
    members = {member.id: member for member in stored(Member)}
    balances = {
        members[key].code: (standing.owed_minor, standing.overdue_minor, standing.credit_minor)
        for key, standing in list_standing(today_here()).items()
        if standing.owed_minor or standing.credit_minor
    }
    offices = [post for post in stored(Appointment) if post.seat_id or post.role in {"treasurer", "auditor"}]
    # The demo's chair has two appointments to her seat. They are one office.
    chairs = {(post.user_id, post.seat_id) for post in offices if post.role == "chair"}
    offices = [post for post in offices if post.role != "seat" or (post.user_id, post.seat_id) not in chairs]
    # In the first cluster they are appointed, and in the second they wait for their invitation.
    posts = [post for post in stored(Appointment) if post.role in {"delegate", "alternate", "dues_contact"}]
    acting = [(post.member_id, post.user.name, post.user.email, post.role) for post in posts if post.ended_at is None]
    acting += [(named.member_id, named.name, named.email, named.role) for named in stored(Contact) if named.role]
    decisions = stored(Decision)
    states = {key: state for key, (state, _effect) in states_on(decisions, today_here()).items()}
    return {
        "members": {
            (m.code, m.name, m.category.name, m.status in GONE, m.joined_on, m.left_on) for m in members.values()
        },
        "balances": balances,
        "people": {(members[key].code, *person) for key, *person in acting if members[key].status not in GONE},
        "terms": {(post.user.name, post.role, post.valid_from, post.term_to or post.valid_to) for post in offices},
        "decisions": {
            (d.number, d.title, d.outcome, day_here(d.decided_at), states[d.id] is DecisionState.IN_FORCE)
            for d in decisions
            if states[d.id] not in UNSETTLED
        },
    }


@pytest.mark.slow
def test_the_demo_moves_into_a_new_cluster(demo_app, sqlite_template, tmp_path):
    today = today_here()
    members = {member.code: member for member in stored(Member)}
    record_payment(SYSTEM, members["M01"], received_on=today, amount_minor=99_000_00)
    move_member(SYSTEM, members["M19"], MemberStatus.EXCLUDED, on=today, reason="Unpaid dues", document="Minutes")
    before = read_record()
    assert all(before.values())
    assert before["balances"].keys() >= {"M01", "M19"}
    with pdfs_as_html():
        files = export(demo_app.test_client().as_user(factories.staff("Leaving Secretary"), "staff"))

    shutil.copy(sqlite_template, tmp_path / "new.db")
    with running_app(tmp_path, f"sqlite:///{tmp_path / 'new.db'}", new=True) as app:
        factories.cluster()
        factories.body()
        secretary, second = (app.test_client().as_user(factories.staff(name), "staff") for name in ("One", "Two"))
        sent = secretary.post(
            "/move-in/tables/members", data={"file": (io.BytesIO(files["move-in/members.csv"]), "m.csv")}
        )
        # The import knows only active and former members, and says so of the one that is admitted.
        assert "Admitted&#39;: this member will be imported as active" in secretary.get(sent.location).text
        applied = secretary.post(sent.location)
        assert applied.status_code == 303
        bring_in(secretary, "offices", files["move-in/offices.csv"], document="The export")
        bring_in(secretary, "opening", files["move-in/opening.csv"], on=str(today))
        preview = secretary.get(upload(secretary, "decisions", files["move-in/decisions.csv"]))
        assert "'under review' would be imported as if it were in force" in text_in(preview, "faults")
        bring_in(secretary, "decisions", files["move-in/decisions.csv"], skip_faulty="y")
        [table] = stored(PaperVote)
        page = f"/votes/on-paper/{table.id}"
        assert second.post(f"{page}/confirm", data=minutes_seen(page)).status_code == 303

        for name, after in read_record().items():
            assert after == before[name], name
        assert faults_of_check() == []
        with pdfs_as_html():
            again = export(secretary)
    assert b"deferred debts as due" in files["index.html"]
    assert b'id="faults"' not in again["index.html"]
    assert b"no longer shows" not in again["index.html"]
    assert len([path for path in again if path.startswith("decisions/")]) == len(before["decisions"])
    # Debts that were brought along do not belong in this cluster's tax return.
    assert rows_of(again[f"books/{today.year}/invoices-{today.year}.csv"]) == []
