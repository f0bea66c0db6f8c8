"""Another status of a member: suspended, active again, back after it had left. Leaving has a page of its own."""

from collections.abc import Sequence

from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.leaving import list_lost
from govern.people.accounts.queries.people import get_user
from govern.people.members import rules
from govern.people.members.actions.people import appoint_representative
from govern.people.members.actions.status import move_member
from govern.people.members.forms import ROLE_NAMES, STATUS_NAMES, StatusForm
from govern.people.members.models import StatusChange
from govern.people.members.queries.membership import list_changes
from govern.people.members.queries.register import Card, get_card
from govern.people.members.routes import bp
from govern.people.members.routes.details import to_member
from govern.people.members.rules import GONE, ON_THE_ROLL, TRANSITIONS, MemberStatus
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import accepted, date_value, flash_message, text_value
from govern.web.pages import page


@bp.get("/<int:member_id>/status")
@allow(rules.may_manage_members, member=get_card)
def status(member: Card) -> Response:
    """Where the member can go from where it stands."""
    return _status_page(member, StatusForm(formdata=None))


def _coming(card: Card) -> StatusChange | None:
    """The newest change where its day is still to come: what follows begins there, and can take it back."""
    newest = next(iter(list_changes(card.member.id)), None)
    return newest if newest and newest.valid_from > today_here() else None


def _status_page(card: Card, form: StatusForm) -> Response:
    coming = _coming(card)
    shown = _offer(form, card, coming, leaving=False)
    if form.on.data is None:
        form.on.data = coming.valid_from if coming else today_here()
    return page(
        "members/status.html",
        form=form,
        card=card,
        status_names=STATUS_NAMES,
        coming=coming,
        leaves=card.member.status in ON_THE_ROLL and coming is None,
        acted={post.id: get_user(post.user_id).email for post in shown},
    )


def _offer(form: StatusForm, card: Card, coming: StatusChange | None, *, leaving: bool = True) -> Sequence[Appointment]:
    """Fill the lists: the ways from here, and whoever acted for a member that has left, to be invited again.

    ``leaving``: also the ways out, which have a page of their own.
    """
    now = coming.status if coming else card.member.status
    hidden = GONE if now in ON_THE_ROLL and not leaving else frozenset()
    ways = sorted(TRANSITIONS[now] - hidden, key=list(MemberStatus).index)
    form.status.choices = {"": _("Choose the new status")} | {way.value: str(STATUS_NAMES[way]) for way in ways}
    acted = _acted(card)
    form.again.choices = [
        (post.id, f"{get_user(post.user_id).name}, {ROLE_NAMES.get(post.role, post.role)}") for post in acted
    ]
    return acted


def _acted(card: Card) -> list[Appointment]:
    """The appointments of the member's people that ended when it left."""
    if card.member.status not in GONE:
        return []
    lost = list_lost(card.member.id, today_here())
    return [post for post in lost if post.member_id == card.member.id]


@bp.post("/<int:member_id>/status")
@allow(rules.may_manage_members, member=get_card)
def move(member: Card) -> Response:
    """Move the member to another status."""
    form, key = StatusForm(), member.member.id
    _offer(form, member, _coming(member))
    if form.validate_on_submit() and accepted(form, lambda: _move(member, form)):
        flash_message(_("The new status is recorded."))
        return to_member(key, "people")
    return _status_page(get_card(key), form)


def _move(card: Card, form: StatusForm) -> None:
    invited = [post for post in _acted(card) if post.id in (form.again.data or ())]
    on, document = date_value(form.on), text_value(form.document)
    move_member(
        actor(),
        card.member,
        MemberStatus(form.status.data),
        on=on,
        reason=text_value(form.reason),
        document=document,
        notice_on=form.notice_on.data,
    )
    for post in invited:
        appoint_representative(
            actor(),
            card.member,
            get_user(post.user_id),
            role=post.role,
            valid_from=on,
            document=document or text_value(form.reason),
            rank=post.rank,
        )
