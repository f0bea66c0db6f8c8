"""Minima of the composition: kept as data, looked at whenever something changes, told once."""

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.models import Category, CompositionAlert, CompositionMinimum
from govern.people.members.queries.composition import list_shortfalls
from govern.people.members.rules.composition import Shortfall
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here


@dataclass(frozen=True, slots=True)
class Alert:
    """What areas above are told: which minimum, since when, how many there are, what happened."""

    id: int
    label: str
    shortfall: Shortfall
    cause: str


def add_minimum(actor: Actor, *, label: str, category: Category, least: int, scope: str = "") -> CompositionMinimum:
    """At least ``least`` members of ``category``, with a licence of ``scope`` when it is given."""
    if least < 1:
        raise RuleBrokenError(_("A minimum is at least 1."))
    made = CompositionMinimum(label=label.strip(), category_id=category.id, least=least, scope=scope.strip())
    db.session.add(made)
    db.session.flush()
    after = {"label": made.label, "category": category.code, "least": least, "scope": made.scope}
    record(actor, "minimum.added", "composition_minimum", made.id, after=after)
    review_composition(actor)
    return made


def remove_minimum(actor: Actor, minimum: CompositionMinimum) -> None:
    """No longer ask for it; the log keeps that it was asked."""
    for alert in _alerts([minimum.id]):
        db.session.delete(alert)
    db.session.flush()
    record(actor, "minimum.removed", "composition_minimum", minimum.id, before={"label": minimum.label})
    db.session.delete(minimum)
    db.session.flush()


def review_composition(actor: Actor, *, cause: str = "") -> list[Alert]:
    """Compare the members of today with every minimum; tells areas above of each new shortfall once, returns those."""
    today = today_here()
    short = list_shortfalls(today)
    known = {(alert.minimum_id, alert.since) for alert in _alerts()}
    for alert in _alerts():
        if alert.ended_on is None and not any(
            minimum.id == alert.minimum_id and found.since == alert.since for minimum, found in short
        ):
            alert.ended_on = today
    told = []
    for minimum, found in short:
        if (minimum.id, found.since) in known:
            continue
        row = CompositionAlert(
            minimum_id=minimum.id, since=found.since, found=found.found, cause=in_cluster_language(cause)
        )
        db.session.add(row)
        db.session.flush()
        new = Alert(row.id, minimum.label, found, cause)
        after = {"minimum": minimum.label, "since": found.since, "found": found.found, "least": found.least}
        after["cause"] = row.cause
        record(actor, "composition.below_minimum", "composition_minimum", minimum.id, after=after)
        told.append(new)
    db.session.flush()
    for new in told:
        signals.shortfall.send(actor, new)
    return told


def _alerts(minima: Sequence[int] | None = None) -> Sequence[CompositionAlert]:
    statement = select(CompositionAlert).order_by(CompositionAlert.id)
    if minima is not None:
        statement = statement.where(CompositionAlert.minimum_id.in_(minima))
    return db.session.scalars(statement).all()
