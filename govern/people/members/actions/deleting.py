"""Delete members, licences, categories, colleges and classes that nothing rests on."""

from collections.abc import Collection

from sqlalchemy import delete, exists, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.ending import dismiss
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import stands_on
from govern.people.accounts.rules.appointments import Ending
from govern.people.members import signals
from govern.people.members.actions.composition import review_composition
from govern.people.members.actions.import_undo import DECLARATION
from govern.people.members.models import Category, College, ImportChange, Licence, Member, MembershipClass, StatusChange
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.deletions.actions import check_unused, delete_unused
from govern.services.deletions.queries import Deletion, Use, table_named

ENTERED = (
    "site",
    "licence",
    "licence_renewal",
    "unit_report",
    DECLARATION,
    "contact",
    "former_figure",
    "category_assignment",
    "class_assignment",
    "status_change",
)
CALCULATED = ("assessment", "assessment_votes", "told_vote", "standard_waiting", "standard_gap", "engagement")


def deletion_of_member(member: Member) -> Deletion:
    parts = (*ENTERED, *CALCULATED, "appointment", "earlier_billing", "dunning_override")
    return Deletion(member, member.name, parts, uses=[use_in_sanctions(member)])


def use_in_sanctions(member: Member) -> Use:
    is_sanction = StatusChange.status.in_((MemberStatus.SUSPENDED, MemberStatus.EXCLUDED))
    return _("A suspension or exclusion"), exists().where(StatusChange.member_id == member.id, is_sanction)


def delete_member(actor: Actor, member: Member) -> None:
    deletion = deletion_of_member(member)
    check_unused(deletion)
    dismiss_people(actor, member)
    _forget_imported("unit_report", [report.id for report in member.unit_reports])
    declarations = table_named(DECLARATION)
    declared = select(declarations.c.id).where(declarations.c.member_id == member.id)
    _forget_imported(DECLARATION, db.session.scalars(declared).all())
    _forget_imported("member", [member.id])
    delete_unused(deletion)
    record(actor, "member.deleted", "member", member.id, before={"code": member.code, "name": member.name})
    review_composition(actor)


def dismiss_people(actor: Actor, member: Member) -> None:
    """End every appointment for the member and tell its holder, so that no member disappears unnoticed."""
    standing = select(Appointment).where(Appointment.member_id == member.id, stands_on(today_here()))
    for appointment in db.session.scalars(standing.order_by(Appointment.id)).all():
        if appointment.ended_at is None:  # a deputy has gone with the delegate
            dismiss(actor, appointment, ending=Ending.MISTAKE)


def _forget_imported(kind: str, keys: Collection[int]) -> None:
    """Take these rows out of the imports that wrote them, whose other rows can then still be undone."""
    db.session.execute(delete(ImportChange).where(ImportChange.object_kind == kind, ImportChange.object_id.in_(keys)))


def deletion_of_licence(licence: Licence) -> Deletion:
    return Deletion(licence, licence.number, parts=("licence_renewal",))


def delete_licence(actor: Actor, licence: Licence) -> None:
    delete_unused(deletion_of_licence(licence))
    record(
        actor, "licence.deleted", "licence", licence.id, before={"member": licence.member_id, "number": licence.number}
    )
    review_composition(actor)
    signals.standing_changed.send(licence.member_id)


def deletion_of_group(group: Category | College | MembershipClass) -> Deletion:
    """Describe the deletion of a group of members. Tariffs and voting rules name it in their JSON, not by a key."""
    # A class is named by its name, the others by their code.
    quoted = canonical_text(group.name if isinstance(group, MembershipClass) else group.code)
    uses = []
    for name, table, column in ((_("Fee scales"), "tariff_document", "document"), (_("Rules"), "rule_profile", "rule")):
        text = table_named(table).c[column]
        uses.append((name, exists().where(text.contains(quoted, autoescape=True))))
    return Deletion(group, group.name, uses=uses)


def delete_category(actor: Actor, category: Category) -> None:
    delete_unused(deletion_of_group(category))
    record(actor, "category.deleted", "category", category.id, before={"code": category.code, "name": category.name})


def delete_college(actor: Actor, college: College) -> None:
    delete_unused(deletion_of_group(college))
    record(actor, "college.deleted", "college", college.id, before={"code": college.code, "name": college.name})


def delete_class(actor: Actor, found: MembershipClass) -> None:
    delete_unused(deletion_of_group(found))
    record(actor, "class.deleted", "membership_class", found.id, before={"code": found.code, "name": found.name})
