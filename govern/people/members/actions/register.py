"""Add and change members, their sites, and the units that they declare."""

from datetime import date
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.members import signals
from govern.people.members.actions.editing import change_and_record, refuse_taken_code
from govern.people.members.models import Category, Member, Site, UnitReport
from govern.people.members.rules.import_counts import is_same_count
from govern.people.members.rules.status import MemberStatus
from govern.people.members.rules.units import check_units
from govern.services.audit.actions import record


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
    street: str = "",
    postcode: str = "",
    town: str = "",
    country: str = "",
    tax_number: str = "",
    tax_exemption: str = "",
    buyer_reference: str = "",
) -> Member:
    """Add a member organisation to the register; RuleBrokenError when the code is taken."""
    refuse_taken_code(Member, code)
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
        "street": street,
        "postcode": postcode,
        "town": town,
        "country": country,
        "tax_number": tax_number,
        "tax_exemption": tax_exemption,
        "buyer_reference": buyer_reference,
    }
    member = Member(**values)
    db.session.add(member)
    db.session.flush()
    record(actor, "member.added", "member", member.id, after=values)
    signals.roll_changed.send()
    return member


def change_member(actor: Actor, member: Member, **changes: Any) -> None:
    """Set the named fields. The status is not among them: ``move_member`` changes it, and keeps its history."""
    if "status" in changes:
        raise ValueError("the status moves by move_member")
    if changes.get("code", member.code) != member.code:
        refuse_taken_code(Member, changes["code"])
    if "category_id" in changes:
        for report, label in list_former_counts(member, changes["category_id"]):
            report.former_count = label
    change_and_record(actor, "member.changed", member, changes)
    signals.roll_changed.send()


def change_notes(actor: Actor, member: Member, notes: str) -> None:
    """Replace the secretariat's notes. The log says that they changed, and not how."""
    if notes != member.notes:
        member.notes = notes
        db.session.flush()
        record(actor, "member.notes_changed", "member", member.id)


def list_former_counts(member: Member, category_id: int) -> list[tuple[UnitReport, str]]:
    """Return each figure whose ``former_count`` changes if the member moves to a category, and the new value.

    A hospital's beds must not be billed as employees when it becomes a laboratory.
    """
    if category_id == member.category_id:
        return []
    before = db.session.get_one(Category, member.category_id).unit
    after = db.session.get_one(Category, category_id).unit
    changed = []
    for report in db.session.scalars(select(UnitReport).where(UnitReport.member_id == member.id)):
        label = report.former_count or before
        former_count = "" if is_same_count(label, after) else label
        if former_count != report.former_count:
            changed.append((report, former_count))
    return changed


def report_units(  # noqa: PLR0913 - the fields of a declaration
    actor: Actor, member: Member, *, year: int, units: int, evidence: str = "", reported_on: date
) -> None:
    """Record the figure that the tariff reads for ``year``. A second one corrects it, and the log keeps both."""
    check_units(units, year, db.session.get_one(Category, member.category_id).unit)
    existing = db.session.scalar(select(UnitReport).where(UnitReport.member_id == member.id, UnitReport.year == year))
    values = {"units": units, "evidence": evidence, "reported_on": reported_on}
    if existing is not None:
        existing.former_count = ""
        change_and_record(actor, "units.corrected", existing, values, {"member": member.code, "year": year})
        return
    report = UnitReport(member_id=member.id, year=year, **values)
    db.session.add(report)
    db.session.flush()
    record(actor, "units.reported", "unit_report", report.id, after={"member": member.code, "year": year, **values})


def add_site(  # noqa: PLR0913 - the fields of a site
    actor: Actor,
    member: Member,
    *,
    name: str,
    address: str = "",
    inside_territory: bool = True,
    jurisdiction: str = "",
) -> None:
    """Add a place where the member works. ``jurisdiction``: the authority whose licences and ordinances apply."""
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


def change_site(actor: Actor, site: Site, **changes: Any) -> None:
    change_and_record(actor, "site.changed", site, changes)


def remove_site(actor: Actor, site: Site) -> None:
    """Delete a site at which the member no longer works. The log keeps that it did."""
    record(actor, "site.removed", "site", site.id, before={"member": site.member_id, "name": site.name})
    db.session.delete(site)
    db.session.flush()
