"""Count the figures of a day, and note what the secretariat says of them. Actions flush and never commit."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import delete, select

from govern.database import upsert_into
from govern.extensions import Model, db
from govern.insights.models import Engagement, Figure, LineAction, Threshold
from govern.insights.queries import BUDGET, YEAR, OfBudget, chosen_actions, list_lines, list_sources, measure
from govern.insights.rules import Amount, TakingPart, add_up, is_falling, points_of
from govern.kernel.actor import Actor
from govern.overview.rules.costs import Action
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here
from govern.services.jobs.actions import Finish, enqueue


def plan_count(_arguments: object = None) -> None:
    """Daily job: queue the count, which reads for long."""
    if find_cluster() is not None:  # the worker runs before the founding as well
        enqueue(f"figures:{today_here()}", "insights.count", {})


def count_figures() -> None:
    read_figures()()


def read_figures(_arguments: object = None) -> Finish:
    """Slow job: count every list of today, and how far each member takes part."""
    today = today_here()
    (year, lines), chosen = list_lines(today), chosen_actions()
    counted = {BUDGET: Amount(year, 0)}
    for name, (_title, how, _period, items) in list_sources().items():
        counted[name] = add_up(how, items.of(year, lines, chosen) if isinstance(items, OfBudget) else items(today))
    figures = [{"on": today, "name": name, "part": one.part, "whole": one.whole} for name, one in counted.items()]
    now, before = measure(today), measure(today - YEAR)
    years = ((member, year, points_of(before[member]) if member in before else None) for member, year in now.items())
    members = [{"member_id": member, "on": today, **_values(year, past)} for member, year, past in years]

    def keep() -> None:
        _keep(Figure, figures)
        gone = Engagement.member_id.not_in(select(Member.id).where(on_the_roll(today)))
        db.session.execute(delete(Engagement).where(gone))
        _keep(Engagement, members)

    return keep


def _keep(kept: type[Model], rows: Sequence[Mapping[str, Any]]) -> None:
    """Write the rows over those with the same key; what they do not name stays."""
    if rows:
        table = kept.__table__
        statement, keys = upsert_into(table), [column.name for column in table.primary_key]
        others = {name: statement.excluded[name] for name in rows[0] if name not in keys}
        db.session.execute(statement.on_conflict_do_update(index_elements=keys, set_=others), rows)


def _values(year: TakingPart, before: int | None) -> dict[str, int | bool | None]:
    points = points_of(year)
    often = {"voted": year.votes, "came": year.meetings, "paid": year.dues, "did": year.tasks}
    could = {"could_vote": year.votes, "invited": year.meetings, "asked": year.dues, "given": year.tasks}
    counts = {name: each.done for name, each in often.items()} | {name: each.given for name, each in could.items()}
    return counts | {"points": points, "before": before, "falling": is_falling(points, before)}


def set_threshold(actor: Actor, name: str, least: int | None) -> None:
    """Say what the cluster asks of a figure; None: nothing any more."""
    before = db.session.get(Threshold, name)
    told = {"least": before.least} if before else None
    if least is None:
        db.session.execute(delete(Threshold).where(Threshold.name == name))
    else:
        db.session.merge(Threshold(name=name, least=least))
    db.session.flush()
    record(actor, "threshold.set", "figure", name, before=told, after={"least": least})


def choose_action(actor: Actor, code: str, action: Action | None) -> None:
    """Say which action the budget lines of this code serve, in every year; None: what their kind of cost names."""
    if action is None:
        db.session.execute(delete(LineAction).where(LineAction.code == code))
    else:
        db.session.merge(LineAction(code=code, action=action))
    db.session.flush()
    record(actor, "line.assigned", "budget_line", code, after={"action": action})


def note_talk(engagement: Engagement) -> None:
    """Somebody spoke with a member that takes part less: nobody is reminded of it for half a year.

    The log says nothing of it: auditors would read there who takes part less.
    """
    engagement.talked_on = today_here()
    db.session.flush()
