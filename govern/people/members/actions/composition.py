"""Set the minima of the membership's composition, and raise an alert when one is not met."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.actions.editing import change_and_record
from govern.people.members.models import Category, CompositionAlert, CompositionMinimum
from govern.people.members.queries.composition import list_shortfalls
from govern.people.members.rules.composition import ShortfallAlert
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here


def add_minimum(actor: Actor, *, label: str, category: Category, least: int, scope: str = "") -> None:
    """Require at least ``least`` members of ``category``; with ``scope``, only holders of such a licence count."""
    if least < 1:
        raise RuleBrokenError(_("The minimum must be 1 or more."))
    minimum = CompositionMinimum(label=label.strip(), category_id=category.id, least=least, scope=scope.strip())
    db.session.add(minimum)
    db.session.flush()
    after = {"label": minimum.label, "category": category.code, "least": least, "scope": minimum.scope}
    record(actor, "minimum.added", "composition_minimum", minimum.id, after=after)
    review_composition(actor)


def rename_minimum(actor: Actor, minimum: CompositionMinimum, *, label: str) -> None:
    change_and_record(actor, "minimum.renamed", minimum, {"label": label})


def remove_minimum(actor: Actor, minimum: CompositionMinimum) -> None:
    """Delete a minimum with its alerts. The log keeps that it existed."""
    for alert in db.session.scalars(select(CompositionAlert).where(CompositionAlert.minimum_id == minimum.id)).all():
        db.session.delete(alert)
    db.session.flush()
    record(actor, "minimum.removed", "composition_minimum", minimum.id, before={"label": minimum.label})
    db.session.delete(minimum)
    db.session.flush()


def review_composition(actor: Actor, *, cause: str = "") -> None:
    """Compare today's members with every minimum: end the alerts that are over, and raise one for each new shortfall.

    ``cause``: the event that prompts the review, in a sentence for those who are alerted.
    """
    today = today_here()
    shortfalls = list_shortfalls(today)
    alerts = db.session.scalars(select(CompositionAlert).order_by(CompositionAlert.id)).all()
    # A shortfall is known by its minimum and its first day, so that it is announced once however long it lasts.
    announced = {(alert.minimum_id, alert.since) for alert in alerts}
    lasting = {(minimum.id, shortfall.since) for minimum, shortfall in shortfalls}
    for alert in alerts:
        if alert.ended_on is None and (alert.minimum_id, alert.since) not in lasting:
            alert.ended_on = today

    new_alerts = []
    for minimum, shortfall in shortfalls:
        if (minimum.id, shortfall.since) in announced:
            continue
        alert = CompositionAlert(
            minimum_id=minimum.id, since=shortfall.since, found=shortfall.found, cause=in_cluster_language(cause)
        )
        db.session.add(alert)
        db.session.flush()
        after = {
            "minimum": minimum.label,
            "since": shortfall.since,
            "found": shortfall.found,
            "least": shortfall.least,
            "cause": alert.cause,
        }
        record(actor, "composition.below_minimum", "composition_minimum", minimum.id, after=after)
        new_alerts.append(ShortfallAlert(id=alert.id, label=minimum.label, shortfall=shortfall, cause=cause))
    db.session.flush()
    for new_alert in new_alerts:
        signals.shortfall.send(actor, new_alert)
