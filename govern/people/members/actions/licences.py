"""Add, renew and end the licences of members."""

from datetime import date
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.actions.composition import review_composition
from govern.people.members.actions.editing import change_and_record
from govern.people.members.models import Licence, LicenceRenewal, Member
from govern.people.members.rules.periods import check_period
from govern.services.audit.actions import record


def add_licence(  # noqa: PLR0913 - the fields of a licence
    actor: Actor,
    member: Member,
    *,
    number: str,
    issuer: str = "",
    scope: str = "",
    kind: str = "",
    document: str = "",
    valid_from: date | None = None,
    valid_to: date | None = None,
    renews: Licence | None = None,
) -> Licence:
    """Add a licence or accreditation. ``valid_to`` is its last day, None when it has no end.

    ``renews``: the licence that this one replaces, which itself stays as it was.
    """
    check_period(valid_from, valid_to)
    values: dict[str, Any] = {
        "number": number,
        "issuer": issuer,
        "scope": scope,
        "kind": kind,
        "document": document,
        "valid_from": valid_from,
        "valid_to": valid_to,
    }
    licence = Licence(member_id=member.id, **values)
    db.session.add(licence)
    db.session.flush()
    after = {"member": member.code, **values, "renews": None}
    if renews is not None:
        _renew(member, licence, renews)
        after["renews"] = renews.number
    record(actor, "licence.added", "licence", licence.id, after=after)
    review_composition(actor)
    signals.standing_changed.send(member.id)
    return licence


def _renew(member: Member, licence: Licence, earlier: Licence) -> None:
    """Record that ``licence`` replaces the ``earlier`` one of the same member, which is renewed at most once."""
    if earlier.member_id != member.id:
        raise RuleBrokenError(_("A licence and its renewal must belong to the same member."))
    if db.session.scalar(select(LicenceRenewal.licence_id).where(LicenceRenewal.renews_id == earlier.id)) is not None:
        raise RuleBrokenError(_("Licence %(number)s has already been renewed.", number=earlier.number))
    db.session.add(LicenceRenewal(licence_id=licence.id, renews_id=earlier.id))
    db.session.flush()


def change_licence(actor: Actor, licence: Licence, **values: Any) -> None:
    """Put right what was entered. ``values``: those of ``add_licence``."""
    check_period(values["valid_from"], values["valid_to"])
    change_and_record(actor, "licence.changed", licence, values)
    review_composition(actor)
    signals.standing_changed.send(licence.member_id)


def end_licence(actor: Actor, licence: Licence, *, valid_to: date, not_renewed: str = "") -> None:
    """Set or move the last day of a licence. ``not_renewed``: why no renewal will follow; "" if one may."""
    check_period(licence.valid_from, valid_to)
    change_and_record(actor, "licence.ended", licence, {"valid_to": valid_to, "not_renewed": not_renewed.strip()})
    review_composition(actor, cause=_("Licence %(number)s ends on %(day)s.", number=licence.number, day=valid_to))
    signals.standing_changed.send(licence.member_id)
