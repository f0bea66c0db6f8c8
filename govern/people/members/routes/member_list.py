"""The list of members, its export, and the register that the public reads."""

from collections.abc import Mapping
from typing import Any

from flask import request
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import pgettext
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.people.accounts.queries.people import list_delegate_names
from govern.people.accounts.routes.terms import day_asked
from govern.people.members import signals
from govern.people.members.forms.importing import FIELD_NAMES
from govern.people.members.forms.membership import STATUS_NAMES
from govern.people.members.models import Member
from govern.people.members.queries.categories import list_categories, list_colleges
from govern.people.members.queries.contacts import list_role_holders
from govern.people.members.queries.member_list import (
    NO_COLLEGE,
    MemberFilter,
    Members,
    count_views,
    list_members,
    list_merged_ids,
)
from govern.people.members.queries.membership import list_statuses
from govern.people.members.queries.register import list_public, list_roll
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members, may_read_members, may_see_money, may_see_standing
from govern.people.members.rules.import_cells import FLAGS
from govern.people.members.rules.persons import cells_of_holders
from govern.people.members.rules.status import MemberStatus
from govern.people.members.rules.voting_rights import why_no_vote
from govern.services.cluster.queries import get_cluster, has_public_pages, today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow, public
from govern.web.pages import page
from govern.web.sheets import Cell

PAGE_SIZE = 50
FILTERS = ("show", "q", "category", "college", "status", "on", "sort")
SORT_LABELS = {"name": _l("Member"), "category": _l("Category"), "joined": _l("Joined")}
EXPORTED = ("left_on", "street", "postcode", "town", "country", "address", "website")
"""What the export has after the columns of the page, under the headings that the import knows."""
EXPORTED_FOR_OFFICE = ("email", "tax_number", "tax_exemption", "buyer_reference", *FLAGS)
"""How a member is billed is not for its competitors to see."""


@bp.get("/")
@allow(may_read_members)
def index() -> Response:
    """List the members, narrowed by words, category, college, status and standing."""
    standings = _find_standings()
    late = _only_late(standings)
    suspended, voteless = _without_vote(late)
    chosen = _read_filter(suspended)
    page_number = max(1, request.args.get("page", 1, type=int))
    sort = request.args.get("sort", "name")
    # One row more than the page holds shows whether there is a next page.
    rows = list_members(chosen, sort=sort, limit=PAGE_SIZE + 1, offset=(page_number - 1) * PAGE_SIZE)
    return page(
        "members/index.html",
        fragment="list",
        rows=rows[:PAGE_SIZE],
        more=len(rows) > PAGE_SIZE,
        late=late or {},
        delegates=list_delegate_names(today_here(), awaited=may_manage_members(actor())),
        balances=_list_balances(standings),
        currency=get_cluster().currency,
        suspended=suspended,
        voteless=voteless,
        then=_statuses_on_chosen_day(rows, chosen),
        on=chosen.on,
        sees_state=late is not None and chosen.on is None,
        shows_vote=_shows_vote(late, chosen),
        sees_days=_may_see_all_dues(),
        view=request.args.get("show", ""),
        counts=count_views(),
        number=page_number,
        sort=sort,
        sort_labels=SORT_LABELS,
        categories=[(category.code, category.name) for category in list_categories()],
        colleges=[(college.code, f"{college.code} {college.name}") for college in list_colleges()],
        status_names=STATUS_NAMES,
        merged_ids=list_merged_ids(),
        manages=may_manage_members(actor()),
        query={name: request.args.get(name, "") for name in FILTERS},
    )


def _find_standings() -> Mapping[int, Any] | None:
    """Return where each member stands with its dues today, by id; None for a reader who may not know."""
    if not may_see_standing(actor()):
        return None
    return signals.dues_reader.get().list_standing(today_here())


def _only_late(standings: Mapping[int, Any] | None) -> Mapping[int, Any] | None:
    if standings is None:
        return None
    return {member_id: standing for member_id, standing in standings.items() if standing.overdue_minor}


def _list_balances(standings: Mapping[int, Any] | None) -> dict[int, int]:
    """Return what members owe, negative for a credit, without those who are even. Competitors are told nothing."""
    if standings is None or not _may_see_all_dues():
        return {}
    balances = {member_id: standing.owed_minor - standing.credit_minor for member_id, standing in standings.items()}
    return {member_id: balance for member_id, balance in balances.items() if balance}


def _may_see_all_dues() -> bool:
    # No member has the id 0, so this leaves those who may see the dues of every member.
    return may_see_money(actor(), 0)


def _statuses_on_chosen_day(rows: Members, chosen: MemberFilter) -> dict[int, MemberStatus]:
    """Return the status of each listed member on the day that the filter asks for; nothing if it asks for none."""
    if chosen.on is None:
        return {}
    return list_statuses([member.id for member, _category, _college in rows], chosen.on)


def _without_vote(late: Mapping[int, Any] | None) -> tuple[frozenset[int], frozenset[int]]:
    """Return the ids of the members whose vote is suspended, and of those whose membership gives them none.

    A vote is suspended for unpaid dues or by a decision. A reader who may not know (``late`` is None) gets no ids.
    """
    if late is None:
        return frozenset(), frozenset()
    suspended = {member_id for member_id, standing in late.items() if not standing.good}
    voteless = set()
    for member in list_roll(today_here()):
        if why_no_vote(member):
            voteless.add(member.id)
            if member.rights.restricted or member.status is MemberStatus.SUSPENDED:
                suspended.add(member.id)
    return frozenset(suspended), frozenset(voteless)


def _shows_vote(late: Mapping[int, Any] | None, chosen: MemberFilter) -> bool:
    """Tell whether the list says who may vote. That is known only for today, and only of present members."""
    return late is not None and not (chosen.on or chosen.gone or chosen.joining)


def _read_filter(suspended: frozenset[int]) -> MemberFilter:
    """Read the saved view (``?show=``) and the filter fields from the address."""
    view = request.args.get("show", "")
    college = NO_COLLEGE if view == "no-college" else request.args.get("college", "")
    ids = suspended if view == "suspended" else None
    return MemberFilter(
        text=request.args.get("q", "").strip(),
        category=request.args.get("category", ""),
        status=request.args.get("status", ""),
        college=college,
        gone=view == "former",
        joining=view == "joining",
        on=day_asked(),
        ids=ids,
    )


@bp.get("/export")
@allow(may_read_members)
def export() -> Response:
    """Send the list as a table for spreadsheets, with the same filter and order as on the page.

    ``?people=y`` adds the delegates, dues contacts and notes for whoever manages members, as the import reads them.
    """
    late = _only_late(_find_standings())
    suspended, voteless = _without_vote(late)
    chosen = _read_filter(suspended)
    rows = list_members(chosen, sort=request.args.get("sort", "name"))
    statuses = _statuses_on_chosen_day(rows, chosen)
    shows_vote = _shows_vote(late, chosen)
    head = [_("Code"), _("Member"), _("Category"), _("College"), _("Joined"), _("Status")]
    if shows_vote:
        head.append(pgettext("right to vote", "Vote"))
    fields = EXPORTED + EXPORTED_FOR_OFFICE if _may_see_all_dues() else EXPORTED
    head += [str(FIELD_NAMES[name]) for name in fields]
    holders = None
    if request.args.get("people") and may_manage_members(actor()):
        holders = list_role_holders(today_here())
        head += [str(FIELD_NAMES[name]) for name in (*cells_of_holders([]), "notes")]
    table = []
    for member, category, college in rows:
        college_name = f"{college.code} {college.name}" if college else ""
        status_name = str(STATUS_NAMES[statuses.get(member.id, member.status)])
        line: list[Cell] = [member.code, member.name, category.name, college_name, member.joined_on or "", status_name]
        if late is not None and shows_vote:
            line.append(_vote(late.get(member.id), suspended=member.id in suspended, voteless=member.id in voteless))
        line += [_cell(member, name) for name in fields]
        if holders is not None:
            line += cells_of_holders(holders.get(member.id, ())).values()
            line.append(member.notes)
        table.append(line)
    return send_table(f"members-{today_here()}", head, table)


def _cell(member: Member, name: str) -> Cell:
    """Return a field of a member as the import reads it in every language: a cross for yes, and nothing for no."""
    value: Cell | None = getattr(member, name)
    if name in FLAGS and value:
        return "x"
    return value or ""


def _vote(late: Any, *, suspended: bool, voteless: bool) -> str:
    """Word a member's right to vote for the export. ``late``: its standing if its dues are late, otherwise None."""
    if suspended:
        return str(_("Suspended"))
    if voteless:
        return str(_("No voting rights"))
    # That a member is late but may still vote is not for its competitors to see.
    if late and _may_see_all_dues():
        return str(_("Overdue"))
    return str(_("In good standing"))


@bp.get("/register")
@public("Anybody may read which organisations belong to the cluster, once the public pages are switched on")
def public_register() -> Response:
    """List today's members for the public, with category, class, day of joining and sites."""
    if not has_public_pages():
        raise NotFoundError
    cluster = get_cluster()
    today = clock.today(cluster.zone)
    return page("members/public_register.html", lines=list_public(today), day=today, cluster=cluster)
