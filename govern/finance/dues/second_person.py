"""What takes two people in dues: reliefs, payment plans, larger reductions, and the small amount."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import date

from sqlalchemy import exists, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.dues.models import Relief, SmallAmount, TariffCorrection, TariffDraft
from govern.finance.dues.queries.reductions import IS_WAITING, list_waiting
from govern.finance.dues.queries.small_amount import IS_REQUESTED, find_requested_amount
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.declarations import ReliefKind
from govern.kernel.actor import STAFF_ROLES, Actor, Role
from govern.kernel.currency import Money
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.people.accounts.queries.answerers import Answerers, list_members_of_answerers
from govern.second_person import SECRETARIAT_OR_TREASURER, OpenRequest, RequestKind
from govern.services.cluster.queries import get_cluster

_WAITS = Relief.approved_at.is_(None) & Relief.refused_at.is_(None)


def describe_relief(relief: Relief) -> OpenRequest:
    return describe_reliefs([relief])[relief.id]


def describe_reliefs(reliefs: Iterable[Relief]) -> dict[int, OpenRequest]:
    answerers = Answerers()
    members_by_user: dict[int, frozenset[int]] = {}
    requests = {}
    for relief in reliefs:
        conflicted: frozenset[int] = frozenset()
        if relief.kind is ReliefKind.WRITE_OFF:
            members_by_user = members_by_user or list_members_of_answerers(RELIEF)
            conflicted = _find_conflicted(relief, members_by_user, answerers)
        requests[relief.id] = _describe(relief, conflicted)
    return requests


def _find_conflicted(
    relief: Relief, members_by_user: Mapping[int, frozenset[int]], answerers: Answerers
) -> frozenset[int]:
    """Return those who act for the member. Where not even a stand-in could agree, they may, after a warning."""
    conflicted = _find_acting_for(relief.member_id, members_by_user)
    if conflicted and answerers.list_for(_describe(relief, conflicted)):
        return conflicted
    return frozenset()


def has_second_person(actor: Actor, member_id: int, *, impartial: bool = False) -> bool:
    """Return whether anybody could agree if this person asked to reduce the member's debt.

    With ``impartial``, those who act for the member do not count.
    """
    conflicted: frozenset[int] = frozenset()
    if impartial:
        conflicted = _find_acting_for(member_id, list_members_of_answerers(RELIEF))
    request = OpenRequest(
        RELIEF,
        headline="",
        link=link_to("dues.reliefs"),
        asked_by_id=actor.user_id,
        asked_by=actor.name,
        conflicted_ids=conflicted,
        key=0,  # it has no row yet, but will have one, so that somebody can stand in
        about_member_id=member_id,
    )
    return bool(Answerers().list_for(request))


def _find_acting_for(member_id: int, members_by_user: Mapping[int, frozenset[int]]) -> frozenset[int]:
    return frozenset(user_id for user_id, members in members_by_user.items() if member_id in members)


def _describe(relief: Relief, conflicted: frozenset[int]) -> OpenRequest:
    return OpenRequest(
        RELIEF,
        headline=_("Concession or write-off for %(name)s", name=relief.member.name),
        link=link_to("dues.reliefs"),
        asked_by_id=relief.proposed_by_id,
        asked_by=relief.proposed_by,
        reason=relief.reason,
        conflicted_ids=conflicted,
        key=relief.id,
        about_member_id=relief.member_id,
    )


def _list_reliefs() -> list[OpenRequest]:
    statement = select(Relief).where(_WAITS).options(joinedload(Relief.member)).order_by(Relief.id)
    return list(describe_reliefs(db.session.scalars(statement).all()).values())


RELIEF = RequestKind(
    PendingKind(
        name="relief",
        menu_entry="dues",
        icon="handshake",
        action=_("Answer"),
        personal=True,
        headline_for_many=lambda num: ngettext(
            "%(num)s concession or write-off to approve or refuse",
            "%(num)s concessions or write-offs to approve or refuse",
            num,
        ),
    ),
    roles=STAFF_ROLES | {Role.TREASURER},
    whom_to_invite=SECRETARIAT_OR_TREASURER,
    any_waits=exists().where(_WAITS),
    list_waiting=_list_reliefs,
)


WAITING_REDUCTION = PendingKind(
    name="waiting_reduction",
    menu_entry="dues",
    icon="hourglass",
    action=_("See the request"),
    personal=True,
    headline_for_many=lambda num: ngettext(
        "%(num)s reduction is waiting for a second person's approval",
        "%(num)s reductions are waiting for a second person's approval",
        num,
    ),
)


def _list_own_reductions(actor: Actor, _today: date) -> Iterator[PendingItem]:
    """Keep a request before whoever made it, because the member is reminded and can lose its vote meanwhile."""
    own = [relief for relief in list_waiting() if relief.proposed_by_id == actor.user_id]
    requests = describe_reliefs(own)
    answerers = Answerers()
    for relief in own:
        request = requests[relief.id]
        # Where nobody could approve it, Home says whom to invite instead.
        if not answerers.list_for(request):
            continue
        amount = Money(relief.amount_minor, get_cluster().currency)
        headline = _("A reduction of %(amount)s is waiting for a second person's approval", amount=amount)
        yield PendingItem(WAITING_REDUCTION, headline, request.link, detail=relief.member.name)


WAITING_REDUCTIONS = RareItems(may_manage_dues, exists().where(IS_WAITING), _list_own_reductions)


# A decision on paper can put the same draft in force meanwhile.
_CORRECTION_WAITS = TariffCorrection.closed_at.is_(None) & TariffCorrection.draft_id.in_(
    select(TariffDraft.id).where(TariffDraft.tariff_id.is_(None))
)


def describe_correction(correction: TariffCorrection) -> OpenRequest:
    return OpenRequest(
        TARIFF_CORRECTION,
        headline=_("Correction of the fee scale for %(year)s", year=correction.draft.from_year),
        link=link_to("dues.draft", draft_id=correction.draft_id),
        asked_by_id=correction.asked_by_id,
        asked_by=correction.asked_by,
        reason=correction.reason,
        key=correction.id,
    )


def _list_corrections() -> list[OpenRequest]:
    waiting = select(TariffCorrection).where(_CORRECTION_WAITS).order_by(TariffCorrection.id)
    return [describe_correction(correction) for correction in db.session.scalars(waiting)]


TARIFF_CORRECTION = RequestKind(
    PendingKind(name="tariff_correction", menu_entry="dues", icon="scale", action=_("Answer"), personal=True),
    roles=STAFF_ROLES | {Role.TREASURER},
    whom_to_invite=SECRETARIAT_OR_TREASURER,
    any_waits=exists().where(_CORRECTION_WAITS),
    list_waiting=_list_corrections,
)


def describe_small_amount(small: SmallAmount) -> OpenRequest:
    return OpenRequest(
        SMALL_AMOUNT,
        headline=_("Set the write-off limit to %(amount)s", amount=Money(small.amount_minor, get_cluster().currency)),
        link=link_to("dues.small_amount"),
        asked_by_id=small.asked_by_id,
        asked_by=small.asked_by,
        key=small.id,
    )


def _list_small_amounts() -> list[OpenRequest]:
    small = find_requested_amount()
    return [describe_small_amount(small)] if small else []


SMALL_AMOUNT = RequestKind(
    PendingKind(name="small_amount", menu_entry="dues", icon="banknote", action=_("Answer"), personal=True),
    roles=RELIEF.roles,
    whom_to_invite=SECRETARIAT_OR_TREASURER,
    any_waits=exists().where(IS_REQUESTED),
    list_waiting=_list_small_amounts,
)
