"""Members, their categories and colleges, sites, licences and declared units."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.models import (
    Category,
    College,
    CompositionAlert,
    CompositionMinimum,
    Licence,
    LicenceRenewal,
    Member,
    Site,
    UnitReport,
)
from govern.people.members.queries.composition import list_shortfalls
from govern.people.members.rules import MemberStatus, check_period, check_units
from govern.people.members.rules.admission import Shortfall
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here

# --- Minima of the composition: kept as data, looked at whenever something changes, told once.


@dataclass(frozen=True, slots=True)
class Alert:
    """What areas above are told: which minimum, since when, how many there are, what happened."""

    id: int
    label: str
    shortfall: Shortfall
    cause: str


def add_minimum(actor: Actor, *, label: str, category: Category, least: int, scope: str = "") -> None:
    """At least ``least`` members of ``category``, with a licence of ``scope`` when it is given."""
    if least < 1:
        raise RuleBrokenError(_("A minimum is at least 1."))
    made = CompositionMinimum(label=label.strip(), category_id=category.id, least=least, scope=scope.strip())
    db.session.add(made)
    db.session.flush()
    after = {"label": made.label, "category": category.code, "least": least, "scope": made.scope}
    record(actor, "minimum.added", "composition_minimum", made.id, after=after)
    review_composition(actor)


def remove_minimum(actor: Actor, minimum: CompositionMinimum) -> None:
    """No longer ask for it; the log keeps that it was asked."""
    for alert in db.session.scalars(select(CompositionAlert).where(CompositionAlert.minimum_id == minimum.id)).all():
        db.session.delete(alert)
    db.session.flush()
    record(actor, "minimum.removed", "composition_minimum", minimum.id, before={"label": minimum.label})
    db.session.delete(minimum)
    db.session.flush()


def review_composition(actor: Actor, *, cause: str = "") -> None:
    """Compare the members of today with every minimum; tells areas above of each new shortfall once."""
    today = today_here()
    short = list_shortfalls(today)
    alerts = db.session.scalars(select(CompositionAlert).order_by(CompositionAlert.id)).all()
    known = {(alert.minimum_id, alert.since) for alert in alerts}
    lasting = {(minimum.id, found.since) for minimum, found in short}
    for alert in alerts:
        if alert.ended_on is None and (alert.minimum_id, alert.since) not in lasting:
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
        after = {"minimum": minimum.label, "since": found.since, "found": found.found, "least": found.least}
        after["cause"] = row.cause
        record(actor, "composition.below_minimum", "composition_minimum", minimum.id, after=after)
        told.append(Alert(row.id, minimum.label, found, cause))
    db.session.flush()
    for new in told:
        signals.shortfall.send(actor, new)


# --- Members, their categories and colleges, sites, licences and declared units.


def add_college(actor: Actor, *, code: str, name: str) -> College:
    """A voting chamber; RuleBrokenError when the code is taken."""
    _refuse_taken(College, code)
    college = College(code=code, name=name)
    db.session.add(college)
    db.session.flush()
    record(actor, "college.added", "college", college.id, after={"code": code, "name": name})
    return college


def change_college(actor: Actor, college: College, *, name: str) -> None:
    _change(actor, "college.changed", college, {"name": name})


def add_category(actor: Actor, *, code: str, name: str, unit: str = "", college: College | None = None) -> Category:
    """A kind of member; ``unit`` is what its tariff counts ("licensed bed"). RuleBrokenError when the code is taken."""
    _refuse_taken(Category, code)
    category = Category(code=code, name=name, unit=unit, college_id=college.id if college else None)
    db.session.add(category)
    db.session.flush()
    after = {"code": code, "name": name, "unit": unit, "college": college.code if college else None}
    record(actor, "category.added", "category", category.id, after=after)
    return category


def change_category(actor: Actor, category: Category, *, name: str, unit: str, college: College | None) -> None:
    """Name, unit and college of a category; members of a category without a college have no vote."""
    changes = {"name": name, "unit": unit, "college_id": college.id if college else None}
    _change(actor, "category.changed", category, changes)


def add_member(  # noqa: PLR0913 - the fields of a member
    actor: Actor,
    *,
    code: str,
    name: str,
    category: Category,
    joined_on: date | None,
    status: MemberStatus = MemberStatus.ACTIVE,
    start_up: bool = False,
    public_body: bool = False,
    needs_mandate: bool = False,
    website: str = "",
    email: str = "",
    address: str = "",
    country: str = "",
    buyer_reference: str = "",
) -> Member:
    """A member organisation; RuleBrokenError when the code is taken."""
    _refuse_taken(Member, code)
    values: dict[str, Any] = {
        "code": code,
        "name": name,
        "category_id": category.id,
        "status": status,
        "joined_on": joined_on,
        "start_up": start_up,
        "public_body": public_body,
        "needs_mandate": needs_mandate,
        "website": website,
        "email": email,
        "address": address,
        "country": country,
        "buyer_reference": buyer_reference,
    }
    member = Member(**values)
    db.session.add(member)
    db.session.flush()
    record(actor, "member.added", "member", member.id, after=values)
    return member


def change_member(actor: Actor, member: Member, **changes: Any) -> None:
    """Set the named fields; the status moves by ``move_member`` alone."""
    if "status" in changes:
        raise ValueError("the status moves by move_member")
    if changes.get("code", member.code) != member.code:
        _refuse_taken(Member, changes["code"])
    _change(actor, "member.changed", member, changes)


def report_units(  # noqa: PLR0913 - the fields of a declaration
    actor: Actor, member: Member, *, year: int, units: int, evidence: str = "", reported_on: date
) -> None:
    """The figure the tariff reads for ``year``; reporting a year again corrects it, the log keeps both figures."""
    check_units(units, year)
    found = db.session.scalar(select(UnitReport).where(UnitReport.member_id == member.id, UnitReport.year == year))
    values = {"units": units, "evidence": evidence, "reported_on": reported_on}
    if found is not None:
        _change(actor, "units.corrected", found, values, {"member": member.code, "year": year})
        return
    report = UnitReport(member_id=member.id, year=year, **values)
    db.session.add(report)
    db.session.flush()
    record(actor, "units.reported", "unit_report", report.id, after={"member": member.code, "year": year, **values})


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
    """A licence or accreditation; ``valid_to`` is its last day, None when it has no end.

    ``renews``: the licence this one takes the place of, which stays as it was; each is renewed once.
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
    if renews is not None:
        _renew(member, licence, renews)
    after = {"member": member.code, **values, "renews": renews.number if renews else None}
    record(actor, "licence.added", "licence", licence.id, after=after)
    review_composition(actor)
    signals.standing_changed.send(member.id)
    return licence


def _renew(member: Member, licence: Licence, earlier: Licence) -> None:
    if earlier.member_id != member.id:
        raise RuleBrokenError(_("A licence is renewed by one of the same member."))
    if db.session.scalar(select(LicenceRenewal.licence_id).where(LicenceRenewal.renews_id == earlier.id)) is not None:
        raise RuleBrokenError(_("The licence %(number)s is renewed already.", number=earlier.number))
    db.session.add(LicenceRenewal(licence_id=licence.id, renews_id=earlier.id))
    db.session.flush()


def end_licence(actor: Actor, licence: Licence, *, valid_to: date, not_renewed: str = "") -> None:
    """The licence's last day becomes known or another one; ``not_renewed``: why it ends for good, "" otherwise."""
    check_period(licence.valid_from, valid_to)
    _change(actor, "licence.ended", licence, {"valid_to": valid_to, "not_renewed": not_renewed.strip()})
    review_composition(actor, cause=_("The licence %(number)s ends on %(day)s.", number=licence.number, day=valid_to))
    signals.standing_changed.send(licence.member_id)


def add_site(  # noqa: PLR0913 - the fields of a site
    actor: Actor,
    member: Member,
    *,
    name: str,
    address: str = "",
    inside_territory: bool = True,
    jurisdiction: str = "",
) -> None:
    """A place where the member works; ``jurisdiction``: whose licences and ordinances hold there."""
    site = Site(
        member_id=member.id,
        name=name,
        address=address,
        inside_territory=inside_territory,
        jurisdiction=jurisdiction.strip(),
    )
    db.session.add(site)
    db.session.flush()
    after = {"member": member.code, "name": name, "address": address, "inside": inside_territory}
    after["jurisdiction"] = site.jurisdiction
    record(actor, "site.added", "site", site.id, after=after)


def remove_site(actor: Actor, site: Site) -> None:
    """The member no longer works there; the log keeps that it did."""
    record(actor, "site.removed", "site", site.id, before={"member": site.member_id, "name": site.name})
    db.session.delete(site)
    db.session.flush()


def _refuse_taken(model: type[College] | type[Category] | type[Member], code: str) -> None:
    if db.session.scalar(select(model.id).where(model.code == code)) is not None:
        raise RuleBrokenError(_("The code %(code)s is taken. Choose another one.", code=code))


def _change(actor: Actor, action: str, row: Any, changes: dict[str, Any], why: dict[str, Any] | None = None) -> None:
    """Set what differs and record it; nothing is recorded when nothing differs."""
    differing = {name: value for name, value in changes.items() if getattr(row, name) != value}
    if not differing:
        return
    before = {name: getattr(row, name) for name in differing}
    for name, value in differing.items():
        setattr(row, name, value)
    db.session.flush()
    record(actor, action, row.__tablename__, row.id, before=before, after={**differing, **(why or {})})
