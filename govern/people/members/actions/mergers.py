"""Merge one member into another."""

from collections.abc import Mapping
from datetime import date, timedelta

from sqlalchemy import or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.actions.composition import review_composition
from govern.people.members.actions.status import move_member
from govern.people.members.models import Licence, LicenceRenewal, Member, Site, Succession
from govern.people.members.queries.mergers import list_heirs
from govern.people.members.rules.status import GONE, MemberStatus, check_document, check_succession
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language


def merge_member(  # noqa: PLR0913 - the facts of a merger
    actor: Actor, member: Member, into: Member, *, on: date, reason: str, document: str
) -> None:
    """Make ``member`` part of ``into`` from the day ``on``. Its sites, licences and open dues move with that day.

    The history of both stays, and a vote that has opened keeps the roll it froze. RuleBrokenError when the successor
    has left, or when the member may not leave on that day.
    """
    check_document(document)
    check_succession(member.id, into.id, gone=_cannot_succeed(into, member, on))
    explanation = in_cluster_language(_("Merged into %(name)s: %(reason)s", name=into.name, reason=reason))
    move_member(actor, member, MemberStatus.RESIGNED, on=on, reason=explanation, document=document, successor=into.name)
    merger = Succession(from_id=member.id, to_id=into.id, on=on, reason=reason.strip(), document=document.strip())
    db.session.add(merger)
    counts = _move_sites_and_licences(member.id, into.id, on, explanation)
    db.session.flush()
    after = {"into": into.code, "on": on, "reason": reason, "document": document, **counts}
    record(actor, "member.merged", "member", member.id, after=after)
    signals.merger_changed.send(actor, member.id, into.id, on)
    review_composition(actor, cause=_("%(name)s was merged into %(into)s.", name=member.name, into=into.name))


def _cannot_succeed(successor: Member, member: Member, on: date) -> bool:
    """Tell whether the successor has left, is itself absorbed by that day, or will be merged into ``member``."""
    if successor.status in GONE or successor.id in list_heirs(on):
        return True
    # Two members that merge into each other would leave their dues with nobody.
    return list_heirs(date.max).get(successor.id) == member.id


def _move_sites_and_licences(old_id: int, new_id: int, on: date, explanation: str) -> dict[str, int]:
    """End the old member's sites and licences, give the successor copies from ``on``, and return how many of each.

    They are copied rather than moved, so that the register stays true for every day before the merger.
    """
    sites = db.session.scalars(
        select(Site).where(Site.member_id == old_id, or_(Site.valid_to.is_(None), Site.valid_to >= on))
    ).all()
    licences = db.session.scalars(
        select(Licence).where(Licence.member_id == old_id, or_(Licence.valid_to.is_(None), Licence.valid_to >= on))
    ).all()
    originals: list[Site | Licence] = [*sites, *licences]
    copies: dict[Site | Licence, Site | Licence] = {}
    day_before = on - timedelta(days=1)
    for original in originals:
        copies[original] = _copy_for(new_id, original, on)
        if original.valid_from is None or original.valid_from <= day_before:
            original.valid_to = day_before
        else:
            # It begins only after the merger, and no period may end before it begins.
            original.valid_to = original.valid_from
    db.session.add_all(copies.values())
    db.session.flush()
    _keep_renewals({licence.id: copies[licence].id for licence in licences})
    # Otherwise the ended originals would be listed as waiting for a renewal.
    for licence in licences:
        licence.not_renewed = licence.not_renewed or explanation
    return {"sites": len(sites), "licences": len(licences)}


def _copy_for(member_id: int, original: Site | Licence, on: date) -> Site | Licence:
    """Return a copy of a site or licence for another member, valid from ``on`` or from its own later first day."""
    values = {column.key: getattr(original, column.key) for column in original.__table__.columns if column.key != "id"}
    values["member_id"] = member_id
    values["valid_from"] = max(on, original.valid_from or on)
    return type(original)(**values)


def _keep_renewals(copy_ids: Mapping[int, int]) -> None:
    """Let the copies of licences renew each other as their originals do. ``copy_ids``: by the id of the original."""
    renewals = select(LicenceRenewal).where(
        LicenceRenewal.licence_id.in_(copy_ids), LicenceRenewal.renews_id.in_(copy_ids)
    )
    for renewal in db.session.scalars(renewals).all():
        db.session.add(LicenceRenewal(licence_id=copy_ids[renewal.licence_id], renews_id=copy_ids[renewal.renews_id]))
