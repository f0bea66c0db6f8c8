"""A budget of 2026 that was decided, with the clocks of its departments over it."""

from datetime import date

from govern.budgets.actions.drafts import enter_lines
from govern.budgets.models import Budget
from govern.kernel.actor import Role
from govern.reviews.actions.clocks import start_reviews
from govern.voting.votes.actions.motions import store_subjects
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.matters import Settlement
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support.reviews import decide, deliver, on_day
from tests.support.worlds import copied

LINES = {
    "L1": (38_000_00, {}),
    "L2": (18_000_00, {"tourism": 18_000_00}),
    "L6": (6_000_00, {"tourism": 8_000_00, "health": 10_000_00}),
}
FREE, HELD = 16, 3
"""Days after the decision: the clocks of 15 days have ended, or run."""


def found():
    """The people by name, as (user, capacity), and the keys of the departments."""
    with on_day(0):
        return _found()


@copied
def _found():
    make.cluster()
    departments = {"tourism": make.department().id, "health": make.department("health", "Department of Health").id}
    people = {"staff": (make.staff().id, "staff"), "treasurer": (make.officer(Role.TREASURER).id, "office")}
    for code, name in (("tourism", "Helena Voss"), ("health", "Tomas Arden")):
        person = make.liaison(make.db.session.get_one(make.Department, departments[code]), name)
        people[code] = (person.id, f"liaison:{departments[code]}")
    member = make.member(make.category())
    people["member"] = (make.delegate(member).id, f"member:{member.id}")
    lines = [
        SubjectDraft(
            "budget_line", code, f"Line {code}", own, {departments[who]: share for who, share in shares.items()}
        )
        for code, (own, shares) in LINES.items()
    ]
    change(*lines)
    return people | {"departments": departments}


def change(*lines):
    """These lines are decided now for 2026."""
    decision, vote, profile = decide(f"2026-{make.db.session.query(Budget).count() + 1:03}")
    make.add(Budget(motion_id=vote.motion_id, year=2026))
    store_subjects(make.db.session.get_one(Motion, vote.motion_id), lines)
    start_reviews(decision, vote, profile, lines)
    deliver()
    enter_lines(Settlement(decision, vote, lines, decision.decided_at.date()))
    make.db.session.commit()


def booked(client, amount, use="", **given):
    """A bill paid from the bank, booked by hand: the answer of the page."""
    cost = {"lines-0-account": "6200", "lines-0-fund": "dues", "lines-0-debit": amount, "lines-0-use": use}
    bank = {"lines-1-account": "1000", "lines-1-fund": "dues", "lines-1-credit": amount}
    head = {
        "booked_on": date(2026, 11, 5).isoformat(),
        "text": "Leaflets",
        "supplier": "Farol Printers",
        "invoice": "4711",
    }
    return client.post("/ledger/entries", data=head | cost | bank | given)
