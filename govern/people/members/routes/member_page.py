"""The page of one member, its history, and the forms for its own data."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.people.accounts.actions.consent import AWAITED
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import has_used_address
from govern.people.accounts.queries.people import list_representatives
from govern.people.accounts.routes.terms import describe_terms
from govern.people.accounts.rules.appointments import MEMBER_ROLES
from govern.people.accounts.rules.deputies import may_name_deputy
from govern.people.members import signals
from govern.people.members.actions.people_details import change_address
from govern.people.members.actions.recategorising import change_category
from govern.people.members.actions.register import add_member, change_member, change_notes
from govern.people.members.forms.billing import BillingFields
from govern.people.members.forms.membership import STATUS_NAMES
from govern.people.members.forms.register import EditMemberForm, MemberForm, NewMemberForm
from govern.people.members.forms.representatives import ROLE_NAMES
from govern.people.members.models import Contact, Member, Restriction
from govern.people.members.queries import membership
from govern.people.members.queries.categories import get_category, list_categories
from govern.people.members.queries.mergers import list_successions
from govern.people.members.queries.register import Card, get_card, next_code
from govern.people.members.queries.shared_addresses import list_other_names_at, list_people_sharing
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import (
    may_manage_members,
    may_read_members,
    may_see_money,
    may_see_reasons,
    may_see_standing,
)
from govern.people.members.rules.licences import warning_due
from govern.people.members.rules.periods import first_year_of
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, submitted, text_value
from govern.web.pages import page


def to_member(member_id: int, place: str | None = None) -> Response:
    return redirect(url_for("members.show", member_id=member_id, _anchor=place), code=303)


@bp.get("/<int:member_id>/history")
@allow(may_read_members, member=get_card)
def history(member: Card) -> Response:
    """Show every change of status, class and vote, and the mergers; the reasons only to those who may read them."""
    member_id = member.member.id
    reader = actor()
    sees_reasons = may_see_reasons(reader, member_id)
    restrictions: Sequence[Restriction] = []
    if sees_reasons or may_see_standing(reader):
        restrictions = membership.list_restrictions(member_id)
    changes = membership.list_changes(member_id) if sees_reasons else membership.list_lasting_changes(member_id)
    terms = describe_terms(member_id=member_id)
    terms["role_names"] = ROLE_NAMES
    return page(
        "members/history.html",
        card=member,
        changes=changes,
        has_resigned=membership.has_resigned(member.member, changes),
        classes=membership.list_assignments(member_id),
        restrictions=restrictions,
        successions=list_successions(member_id),
        status_names=STATUS_NAMES,
        sees_reasons=sees_reasons,
        manages=_manages(member.member),
        today=today_here(),
        **terms,
    )


@bp.get("/<int:member_id>")
@allow(may_read_members, member=get_card)
def show(member: Card) -> Response:
    """Show a member with its people, licences and sites, and as much of its dues as the reader may see."""
    today = today_here()
    reader = actor()
    member_id = member.member.id
    is_own = reader.member_id == member_id
    manages = _manages(member.member)

    standing = None
    sees_money = False
    invoices: Sequence[Any] = []
    payments: Sequence[Any] = []
    figures: Sequence[Any] = []
    if is_own or may_see_standing(reader):
        dues = signals.dues_reader.get()
        standing = dues.standing_of(member_id, today)
        sees_money = may_see_money(reader, member_id)
        if sees_money:
            invoices = dues.list_invoices(reader, member_id)
            payments = dues.list_payments(reader, member_id)
            figures = signals.declared_figures.get().list_in_force(reader, member.member)
    is_billed = any(invoice.live and invoice.kind in ("dues", "joining") for invoice in invoices)
    # Appointments that still wait for a consent concern only the member itself and the secretariat.
    representatives = list_representatives(member_id, today, awaited=is_own or manages)
    return page(
        "members/show.html",
        card=member,
        categories=membership.list_category_assignments(member_id),
        own=is_own,
        today=today,
        standing=standing,
        invoices=invoices,
        asks_first_dues=_is_new(member.member, today) and not is_billed,
        first_dues_year=first_year_of(member.member.joined_on, today),
        payments=payments,
        figures=figures,
        sees_money=sees_money,
        sees_reasons=may_see_reasons(reader, member_id),
        currency=get_cluster().currency,
        people=sorted(representatives, key=_place),
        role_names=ROLE_NAMES,
        status_names=STATUS_NAMES,
        manages=manages,
        awaited=AWAITED,
        names_deputy=may_name_deputy(reader, member.member),
        no_vote=member.no_vote,
        warning_due=warning_due,
    )


def _manages(member: Member) -> bool:
    return may_manage_members(actor()) and member.status is not MemberStatus.MISTAKEN


def _is_new(member: Member, today: date) -> bool:
    """Tell whether its first dues may still have to be invoiced: it is admitted, or joined in this year."""
    if member.status is MemberStatus.ADMITTED:
        return True
    joined_this_year = member.joined_on is not None and member.joined_on.year == today.year
    return member.status is MemberStatus.ACTIVE and joined_this_year


def _place(row: Any) -> tuple[int, int]:
    """Return the sort key of a representative: the delegate comes first, and the deputies in their order."""
    return MEMBER_ROLES.index(row.Appointment.role), row.Appointment.rank


@bp.route("/new", methods=["GET", "POST"])
@allow(may_manage_members)
def new() -> Response:
    form = NewMemberForm()
    form.offer(list_categories())
    begins = (MemberStatus.ACTIVE, MemberStatus.APPLICANT, MemberStatus.ADMITTED)
    form.status.choices = {status.value: str(STATUS_NAMES[status]) for status in begins}

    def act() -> Member:
        category = get_category(text_value(form.category))
        values = form.values()
        values["code"] = values["code"] or next_code()
        return add_member(actor(), category=category, status=MemberStatus(form.status.data), **values)

    if form.validate_on_submit() and (member := attempt(form, act)):
        flash_message(_("%(name)s has been added to the register.", name=member.name))
        return to_member(member.id)
    return page("members/new.html", form=form)


@bp.route("/<int:member_id>/edit", methods=["GET", "POST"])
@allow(may_manage_members, member=get_card)
def edit(member: Card) -> Response:
    # Not ``obj=``: the member's relationship ``category`` would go before the code that the form needs.
    stored = MemberForm(formdata=None, obj=member.member).data | BillingFields(obj=member.member).data
    stored["notes"] = member.member.notes
    history = membership.list_category_assignments(member.member.id)
    # A change that lies ahead is shown, so that saving another field keeps it.
    last_category = history[-1].category if history else member.category
    form = editing(EditMemberForm, data=stored | {"category": last_category.code, "with_people": True})
    asks_day = _bills_by_periods()
    form.offer(list_categories(), member.member.country)
    old_email = member.member.email
    sharing = list_people_sharing(member.member, old_email)
    correctable = [person for person in sharing if isinstance(person, Contact) or not has_used_address(person)]

    def unchanged() -> list[User | Contact]:
        if member.member.email.lower() == old_email.lower():
            return []
        return list_people_sharing(member.member, old_email)

    def act() -> None:
        change_member(actor(), member.member, **form.values(), **form.billing_values())
        change_notes(actor(), member.member, text_value(form.notes).replace("\r\n", "\n"))
        category = get_category(text_value(form.category))
        day = form.category_from.data if asks_day else None
        if category != last_category and asks_day and day is None:
            raise InputError(_("Enter the date from which the new category applies."))
        if category != last_category or (day and history):
            change_category(actor(), member.member, category, on=day)
        if form.with_people.data and member.member.email:
            for person in correctable:
                change_address(actor(), person, member.member.email)
            if member.member.email.lower() != old_email.lower():
                others = list_other_names_at(member.member.email, [person.name for person in correctable])
                form.check_mailbox(member.member.email, others)

    if submitted(form, act, _("Saved.")):
        if names := ", ".join(person.name for person in unchanged()):
            flash_message(_("Emails for %(names)s still go to %(email)s.", names=names, email=old_email), kind="warn")
        if asks_day and form.category_from.data:
            signals.dues_reader.get().warn_of_new_category(member.member.id, form.category_from.data)
        elif member.member.category_id != last_category.id and not asks_day:
            _warn_of_invoices(member.member)
            _ask_for_new_count(member.member)
        return to_member(member.member.id)
    return page(
        "members/edit.html",
        form=form,
        card=member,
        sharing=[person.name for person in correctable],
        asks_day=asks_day,
        categories=history[1:],
    )


def _bills_by_periods() -> bool:
    """Tell whether the dues of this year or the next go by the month, quarter or half-year."""
    this_year = today_here().year
    return any(signals.dues_reader.get().is_by_periods(year) for year in (this_year, this_year + 1))


def _ask_for_new_count(member: Member) -> None:
    """Lead to the figure of a member whose new category counts something else. Its bill cannot be checked without."""
    this_year = today_here().year
    has_former_count = any(report.former_count for report in member.unit_reports if report.year >= this_year)
    if has_former_count and (grid := signals.declared_figures.get().find_grid(member.id)):
        text = _("The new category uses a different billing unit.")
        flash_message(text, kind="warn", href=grid, href_text=_("Enter or correct billing units"))


def _warn_of_invoices(member: Member) -> None:
    """Name the dues that were invoiced by the old category. Only a person knows whether that was a slip."""
    this_year = today_here().year
    for invoice in signals.dues_reader.get().list_invoices(actor(), member.id):
        if invoice.kind != "dues" or invoice.fiscal_year < this_year or not invoice.live:
            continue
        warning = _(
            "Invoice %(number)s was calculated for the old category and has not changed. "
            "If you correct the invoice, the new category will apply to the whole year.",
            number=invoice.number,
        )
        href = url_for("dues.invoice", invoice_id=invoice.id)
        flash_message(warning, kind="warn", href=href, href_text=_("See the invoice"))
