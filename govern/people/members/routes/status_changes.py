"""Suspend a member, make it active again, or take it back after it has left. Leaving has a page of its own."""

from collections.abc import Sequence

from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.leaving import list_lost
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.actions.status import move_member
from govern.people.members.forms.membership import STATUS_NAMES, StatusForm
from govern.people.members.forms.representatives import ROLE_NAMES
from govern.people.members.models import StatusChange
from govern.people.members.queries.membership import has_resigned, list_changes
from govern.people.members.queries.register import Card, get_card
from govern.people.members.routes.blueprint import bp
from govern.people.members.routes.member_page import to_member
from govern.people.members.rules.access import may_manage_members
from govern.people.members.rules.status import GONE, ON_THE_ROLL, TRANSITIONS, MemberStatus
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import date_value, submitted, text_value
from govern.web.pages import page


def _planned_change(card: Card) -> StatusChange | None:
    """Return the member's newest change if its day is still to come. A further change starts from that status."""
    changes = list_changes(card.member.id)
    if changes and changes[0].valid_from > today_here():
        return changes[0]
    return None


def _status_page(card: Card, form: StatusForm) -> Response:
    planned = _planned_change(card)
    former_appointments = _offer(form, card, planned, with_leaving=False)
    if form.on.data is None:
        # A change on the day of a planned one takes that one back, which is what people usually come for.
        form.on.data = planned.valid_from if planned else today_here()
    return page(
        "members/status.html",
        form=form,
        card=card,
        status_names=STATUS_NAMES,
        coming=planned,
        has_resigned=has_resigned(card.member, list_changes(card.member.id)),
        leaves=card.member.status in ON_THE_ROLL and planned is None,
        acted={appointment.id: appointment.user.email for appointment in former_appointments},
    )


def _offer(form: StatusForm, card: Card, planned: StatusChange | None, *, with_leaving: bool) -> Sequence[Appointment]:
    """Offer the statuses that can follow, and a former member's people for a new invitation; return the latter.

    ``with_leaving``: offer resignation and exclusion too, although they have a page of their own.
    """
    status = planned.status if planned else card.member.status
    possible = TRANSITIONS[status]
    if status in ON_THE_ROLL and not with_leaving:
        possible -= GONE
    choices = {"": _("Choose the new status")}
    for next_status in MemberStatus:
        if next_status in possible:
            choices[next_status.value] = str(STATUS_NAMES[next_status])
    form.status.choices = choices

    former_appointments = _former_appointments(card)
    again = []
    for appointment in former_appointments:
        role_name = ROLE_NAMES.get(appointment.role, appointment.role)
        again.append(SelectChoice(appointment.id, f"{appointment.user.name}, {role_name}"))
    form.again.choices = again
    return former_appointments


def _former_appointments(card: Card) -> list[Appointment]:
    """Return the appointments to act for the member that ended when it left; seats in bodies are not among them."""
    if card.member.status not in GONE:
        return []
    lost = list_lost(card.member.id, today_here())
    return [appointment for appointment in lost if appointment.member_id == card.member.id]


@bp.route("/<int:member_id>/status", methods=["GET", "POST"])
@allow(may_manage_members, member=get_card)
def status(member: Card) -> Response:
    form = StatusForm()
    member_id = member.member.id
    if form.is_submitted():
        _offer(form, member, _planned_change(member), with_leaving=True)
        if submitted(form, lambda: _move(member, form), _("Saved.")):
            return to_member(member_id, "people")
        member = get_card(member_id)  # the refusal has rolled back what was loaded
    return _status_page(member, form)


def _move(card: Card, form: StatusForm) -> None:
    """Change the status, and appoint again those of a returning member's people who were ticked."""
    # Read first: once the member is back, it has no former appointments to offer.
    ticked_ids = form.again.data or ()
    to_renew = [appointment for appointment in _former_appointments(card) if appointment.id in ticked_ids]
    on = date_value(form.on)
    reason = text_value(form.reason)
    document = text_value(form.document)
    move_member(
        actor(),
        card.member,
        MemberStatus(form.status.data),
        on=on,
        reason=reason,
        document=document,
        notice_on=form.notice_on.data,
    )
    for appointment in to_renew:
        appoint_representative(
            actor(),
            card.member,
            appointment.user,
            role=appointment.role,
            valid_from=on,
            document=document or reason,
            rank=appointment.rank,
        )
