"""A member leaves the cluster: what it holds, what becomes of each, and the one act that records it."""

from collections.abc import Iterable
from datetime import date
from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.finance.dues.queries.accounts import standing_of
from govern.holdings import Holding
from govern.overview import actions
from govern.overview.forms import MERGED, LeavingForm
from govern.overview.queries.holdings import list_holdings
from govern.overview.routes.blueprint import bp
from govern.overview.signals import confidential_holdings
from govern.people.members.forms.membership import STATUS_NAMES
from govern.people.members.models import Member, Succession
from govern.people.members.queries.membership import has_resigned, list_changes
from govern.people.members.queries.register import Card, get_card, get_member, list_roll
from govern.people.members.rules.access import may_manage_members
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import get_cluster, today_here
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import accepted, flash_message, prefilled
from govern.web.pages import page


class HoldingsHeading(NamedTuple):
    """The heading over the holdings of one kind, and what becomes of them when the member leaves."""

    title: Any
    consequence: Any


class HoldingRow(NamedTuple):
    title: str
    href: str
    detail: str


GROUPS = {
    "vote": HoldingsHeading(
        _l("Votes that have not closed"),
        _l(
            "Votes cast before that date will still count. From then on, nobody will be able to vote on behalf of "
            "this member."
        ),
    ),
    "proxy": HoldingsHeading(
        _l("Proxies"),
        _l("These proxies will end on that date. Votes already cast by proxy will still count."),
    ),
    "candidate": HoldingsHeading(
        _l("Candidates"),
        _l(
            "This member's representatives can no longer stand in members-only elections. They will stay on the "
            "ballot in votes that are already open."
        ),
    ),
    "seat": HoldingsHeading(
        _l("Seats"),
        _l("These seats will become vacant on that date. You will then be asked to fill them."),
    ),
    "coming_term": HoldingsHeading(
        _l("Terms of office that have not begun"),
        _l(
            "A term of office that begins on or after that date will still go ahead. "
            "To prevent this, end the term under People."
        ),
    ),
    "task": HoldingsHeading(
        _l("Tasks"),
        _l(
            "The secretariat will take over any open tasks on that date. "
            "To assign a task to somebody else now, select it."
        ),
    ),
    "meeting": HoldingsHeading(
        _l("Invitations"),
        _l("The member's representatives will not be invited to meetings after that date."),
    ),
    "agreement": HoldingsHeading(
        _l("Agreements"),
        _l("These agreements will no longer be recognised from that date. The other members will be notified."),
    ),
    "case": HoldingsHeading(
        _l("Complaints"),
        _l(
            "The cases will continue. After a merger, the successor will take the member's place in each case and "
            "will have its own deadline to respond."
        ),
    ),
    "person": HoldingsHeading(
        _l("People"),
        _l("After that date, these people will only be able to see the member's dues. Each of them will get an email."),
    ),
}


@bp.route("/members/<int:member_id>/leaving", methods=["GET", "POST"])
@allow(may_manage_members, member=get_card)
def leaving(member: Card) -> Response:
    """Show what the member holds, and record how it leaves. A link can preselect that, as in ``?how=merged``."""
    how = request.args.get("how", MemberStatus.RESIGNED.value)
    member_id = member.member.id
    recorded = _read_recorded(member.member)
    proposed = {"how": how, "on": today_here()} | recorded
    form = prefilled(LeavingForm, **proposed)
    _offer_successors(form, member_id)

    def record() -> None:
        actions.record_leaving(actor(), member.member, **form.values(get_member))

    if form.validate_on_submit() and accepted(form, record):
        flash_message(_("Saved. The changes will take effect on the date you entered."))
        return redirect(url_for("members.history", member_id=member_id), code=303)
    # A refusal rolls the transaction back, so the card is read again.
    return _leaving_page(get_card(member_id), form, recorded.get("on"))


def _read_recorded(member: Member) -> dict[str, Any]:
    """Return the form's values for the resignation or merger that is recorded already; none without one."""
    changes = list_changes(member.id)
    if not has_resigned(member, changes):
        return {}
    if merger := db.session.scalar(select(Succession).filter_by(from_id=member.id)):
        about = {"reason": merger.reason, "document": merger.document}
        return {"how": MERGED, "into": str(merger.to_id), "on": merger.on, **about}
    if not changes:
        return {"on": member.left_on}
    last = changes[0]
    return {"on": last.valid_from, "notice_on": last.notice_on, "reason": last.reason, "document": last.document}


def _leaving_page(card: Card, form: LeavingForm, recorded_on: date | None) -> Response:
    today = today_here()
    holdings = list_holdings(card.member.id, today)
    for of_package in confidential_holdings.send(actor(), card.member.id):
        for holding in of_package:
            holdings.setdefault(holding.kind, []).append(holding)
    standing = standing_of(card.member.id, today)
    return page(
        "overview/leaving.html",
        form=form,
        card=card,
        recorded_on=recorded_on,
        status_names=STATUS_NAMES,
        groups=[(group, _rows_of(holdings[kind])) for kind, group in GROUPS.items() if kind in holdings],
        standing=standing,
        currency=get_cluster().currency,
    )


def _rows_of(holdings: Iterable[Holding]) -> list[HoldingRow]:
    """Return one row for each thing, so that somebody with several roles appears once, with all of them."""
    details: dict[tuple[str, str], list[str]] = {}
    for holding in holdings:
        link_values: dict[str, Any] = dict(holding.link.values)
        href = url_for(holding.link.endpoint, **link_values)
        parts = details.setdefault((holding.title, href), [])
        parts += [part for part in (holding.detail, _date_of(holding)) if part]
    return [HoldingRow(title, href, " · ".join(parts)) for (title, href), parts in details.items()]


def _date_of(holding: Holding) -> str:
    writer = formats.current()
    if holding.due_at is None:
        return writer.day(holding.due_on) if holding.due_on else ""
    if holding.kind == "meeting":
        return writer.moment_text(holding.due_at)
    return writer.closing_text(holding.due_at)


def _offer_successors(form: LeavingForm, member_id: int) -> None:
    choices = {"": _("Nobody")}
    for other in list_roll(today_here()):
        if other.id != member_id:
            choices[str(other.id)] = f"{other.name} ({other.code})"
    form.into.choices = choices
