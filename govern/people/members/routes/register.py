"""The register: the list of members, a member's page with its licences and sites, the export, the public list."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.people.accounts.actions.appointments import AWAITED
from govern.people.accounts.queries.people import list_representatives
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.routes.people import day_asked, terms_shown
from govern.people.accounts.rules import MEMBER_ROLES, may_name_deputy
from govern.people.members import rules, signals
from govern.people.members.actions import register
from govern.people.members.actions.register import add_licence, add_member, add_site, change_member, report_units
from govern.people.members.forms import (
    ROLE_NAMES,
    STATUS_NAMES,
    LicenceEndForm,
    LicenceForm,
    MemberForm,
    NewMemberForm,
    SiteForm,
    UnitsForm,
)
from govern.people.members.models import Licence, Member, Site
from govern.people.members.queries import membership
from govern.people.members.queries.membership import list_statuses
from govern.people.members.queries.register import (
    NO_COLLEGE,
    Card,
    MemberFilter,
    count_views,
    get_card,
    get_category,
    get_licence,
    get_member,
    get_site,
    list_categories,
    list_colleges,
    list_members,
    list_public,
    list_roll,
)
from govern.people.members.routes import bp
from govern.people.members.rules import MemberStatus, warning_due
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow, public
from govern.web.forms import (
    PlainForm,
    attempt,
    date_value,
    editing,
    flash_message,
    int_value,
    prefilled,
    submitted,
    text_value,
)
from govern.web.pages import page
from govern.web.sheets import Cell

# --- What is kept on a member's page: declared units, licences, sites.


def to_member(member_id: int, place: str | None = None) -> Response:
    return redirect(url_for("members.show", member_id=member_id, _anchor=place), code=303)


@bp.route("/<int:member_id>/units/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_card)
def new_units(member: Card) -> Response:
    today = today_here()
    form = prefilled(UnitsForm, year=today.year)

    def act() -> None:
        year, units, evidence = int_value(form.year), int_value(form.units), text_value(form.evidence)
        report_units(actor(), member.member, year=year, units=units, evidence=evidence, reported_on=today)

    if submitted(form, act, _("Saved.")):
        return to_member(member.member.id, "units")
    return page("members/new_units.html", form=form, card=member)


@bp.route("/<int:member_id>/licences/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def new_licence(member: Member) -> Response:
    form = LicenceForm()
    if submitted(form, lambda: add_licence(actor(), member, **form.values()), _("Saved.")):
        return to_member(member.id, "licences")
    return page("members/new_licence.html", form=form, member=member)


@bp.route("/licences/<int:licence_id>/renew", methods=["GET", "POST"])
@allow(rules.may_manage_members, licence=get_licence)
def renew_licence(licence: Licence) -> Response:
    """Add the licence that takes its place; the old one stays as it was."""
    form, member = prefilled(LicenceForm, obj=licence), get_member(licence.member_id)
    if not form.is_submitted():
        form.valid_from.data = licence.valid_to + timedelta(days=1) if licence.valid_to else None
        form.valid_to.data, form.document.data = None, ""
    if submitted(
        form,
        lambda: add_licence(actor(), member, renews=licence, **form.values()),
        _("Saved."),
    ):
        return to_member(member.id, "licences")
    return page("members/new_licence.html", form=form, member=member, renews=licence)


@bp.route("/licences/<int:licence_id>/end", methods=["GET", "POST"])
@allow(rules.may_manage_members, licence=get_licence)
def end_licence(licence: Licence) -> Response:
    form = editing(LicenceEndForm, obj=licence)
    if submitted(
        form,
        lambda: register.end_licence(
            actor(), licence, valid_to=date_value(form.valid_to), not_renewed=text_value(form.not_renewed)
        ),
        _("Saved."),
    ):
        return to_member(licence.member_id, "licences")
    return page("members/end_licence.html", form=form, licence=licence)


@bp.route("/<int:member_id>/sites/new", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_member)
def new_site(member: Member) -> Response:
    form = SiteForm()

    def act() -> None:
        name, address, inside = text_value(form.name), text_value(form.address), bool(form.inside_territory.data)
        where = text_value(form.jurisdiction)
        add_site(actor(), member, name=name, address=address, inside_territory=inside, jurisdiction=where)

    if submitted(form, act, _("Saved.")):
        return to_member(member.id, "sites")
    return page("members/new_site.html", form=form, member=member)


@bp.route("/sites/<int:site_id>/remove", methods=["GET", "POST"])
@allow(rules.may_manage_members, site=get_site)
def remove_site(site: Site) -> Response:
    """Remove a site, after asking once more."""
    if submitted(PlainForm(), lambda: register.remove_site(actor(), site), _("Removed.")):
        return to_member(site.member_id, "sites")
    return page("members/remove_site.html", site=site, member=get_member(site.member_id))


# --- The list of members, a member's page, and the member's own fields.

PAGE_SIZE = 50
FILTERS = ("show", "q", "category", "college", "status", "on", "sort")
SORT_LABELS = {"name": _l("Member"), "category": _l("Category"), "joined": _l("Joined"), "status": _l("Status")}


@bp.get("/")
@allow(rules.may_read)
def index() -> Response:
    """Members by name, narrowed by words, category, college, status and standing."""
    late = find_late()
    suspended, voteless = _without_vote(late)
    view, chosen = chosen_members(suspended)
    number, sort = max(1, request.args.get("page", 1, type=int)), request.args.get("sort", "name")
    rows = list_members(chosen, sort=sort, limit=PAGE_SIZE + 1, offset=(number - 1) * PAGE_SIZE)
    then = list_statuses([row[0].id for row in rows], chosen.on) if chosen.on else {}
    return page(
        "members/index.html",
        fragment="list",
        rows=rows[:PAGE_SIZE],
        more=len(rows) > PAGE_SIZE,
        late=late or {},
        suspended=suspended,
        voteless=voteless,
        then=then,
        on=chosen.on,
        sees_state=late is not None and chosen.on is None,
        shows_vote=shows_vote(late, chosen),
        sees_days=rules.may_see_money(actor(), 0),
        view=view,
        counts=count_views(),
        number=number,
        sort=sort,
        sort_labels=SORT_LABELS,
        categories=[(each.code, each.name) for each in list_categories()],
        colleges=[(each.code, f"{each.code} {each.name}") for each in list_colleges()],
        status_names=STATUS_NAMES,
        manages=rules.may_manage_members(actor()),
        query={name: request.args.get(name, "") for name in FILTERS},
    )


def find_late() -> Mapping[int, Any] | None:
    """Whose dues are late today, by the key of the member; None for who may not know."""
    dues = signals.dues_reader.get() if rules.may_see_state(actor()) else None
    return dues.list_late(today_here()) if dues else None


def _without_vote(late: Mapping[int, Any] | None) -> tuple[frozenset[int], frozenset[int]]:
    """Keys of the members whose vote is suspended (for dues or by a decision), and of those that have none by right."""
    if late is None:
        return frozenset(), frozenset()
    voteless = [each for each in list_roll(today_here()) if rules.why_no_vote(each)]
    decided = {each.id for each in voteless if each.rights.restricted or each.status is MemberStatus.SUSPENDED}
    unpaid = {key for key, found in late.items() if not found.good}
    return frozenset(decided | unpaid), frozenset(each.id for each in voteless)


def shows_vote(late: Mapping[int, Any] | None, chosen: MemberFilter) -> bool:
    """Whether the list says who may vote: that of today alone, and not of those who left or are joining."""
    return late is not None and not (chosen.on or chosen.gone or chosen.joining)


def chosen_members(suspended: frozenset[int]) -> tuple[str, MemberFilter]:
    """The saved view and what it and the filter fields leave."""
    view = request.args.get("show", "")
    return view, MemberFilter(
        text=request.args.get("q", "").strip(),
        category=request.args.get("category", ""),
        status=request.args.get("status", ""),
        college=NO_COLLEGE if view == "no-college" else request.args.get("college", ""),
        gone=view == "former",
        joining=view == "joining",
        on=day_asked(),
        ids=suspended if view == "suspended" else None,
    )


@bp.get("/<int:member_id>/history")
@allow(rules.may_read, member=get_card)
def history(member: Card) -> Response:
    """Every change of status, class and vote, and the mergers, each with its day; with the reason for whom it is."""
    key, who = member.member.id, actor()
    sees_reasons = rules.may_see_reasons(who, key)
    return page(
        "members/history.html",
        card=member,
        changes=membership.list_changes(key),
        classes=membership.list_assignments(key),
        restrictions=membership.list_restrictions(key) if sees_reasons or rules.may_see_state(who) else [],
        successions=membership.list_successions(key),
        status_names=STATUS_NAMES,
        sees_reasons=sees_reasons,
        manages=rules.may_manage_members(who),
        today=today_here(),
        **terms_shown(list_terms(member_id=key)) | {"role_names": ROLE_NAMES},
    )


@bp.get("/<int:member_id>")
@allow(rules.may_read, member=get_card)
def show(member: Card) -> Response:
    today, who, key = today_here(), actor(), member.member.id
    own = who.member_id == key
    dues = signals.dues_reader.get() if rules.may_see_state(who) or own else None
    sees_money = dues is not None and rules.may_see_money(who, key)
    invoices = dues.list_invoices(who, key) if dues and sees_money else []
    return page(
        "members/show.html",
        card=member,
        own=own,
        today=today,
        standing=dues.standing_of(key, today) if dues else None,
        invoices=invoices,
        asks_first_dues=_is_new(member.member, today) and all(row.kind != "joining" for row in invoices),
        payments=dues.list_payments(who, key) if dues and sees_money else [],
        sees_money=sees_money,
        sees_reasons=rules.may_see_reasons(who, key),
        currency=get_cluster().currency,
        people=sorted(list_representatives(key, today, awaited=own or rules.may_manage_members(who)), key=_place),
        role_names=ROLE_NAMES,
        status_names=STATUS_NAMES,
        manages=rules.may_manage_members(who),
        awaited=AWAITED,
        names_deputy=may_name_deputy(who, member.member),
        no_vote=member.no_vote,
        warning_due=warning_due,
    )


def _is_new(member: Member, today: date) -> bool:
    """Whether its first dues may still have to be asked: admitted, or entered as a member that joined this year."""
    joined = member.joined_on
    return member.status is MemberStatus.ADMITTED or (
        member.status is MemberStatus.ACTIVE and joined is not None and joined.year == today.year
    )


def _place(row: Any) -> tuple[int, int]:
    """Where a representative stands in the list: the delegate first, the deputies in their order."""
    return MEMBER_ROLES.index(row.Appointment.role), row.Appointment.rank


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new() -> Response:
    form = NewMemberForm()
    form.offer(list_categories())
    begins = (MemberStatus.ACTIVE, MemberStatus.APPLICANT, MemberStatus.ADMITTED)
    form.status.choices = {status.value: str(STATUS_NAMES[status]) for status in begins}

    def act() -> Member:
        category = get_category(text_value(form.category))
        return add_member(actor(), category=category, status=MemberStatus(form.status.data), **form.values())

    if form.validate_on_submit() and (member := attempt(form, act)):
        flash_message(_("%(name)s is in the register.", name=member.name))
        return to_member(member.id)
    return page("members/new.html", form=form)


@bp.route("/<int:member_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_members, member=get_card)
def edit(member: Card) -> Response:
    # Not ``obj=``: the member's relationship ``category`` would go before the code that the form needs.
    stored = MemberForm(formdata=None, obj=member.member).data
    form = editing(MemberForm, data=stored | {"category": member.category.code})
    form.offer(list_categories(), member.member.country)

    def act() -> None:
        category = get_category(text_value(form.category))
        change_member(actor(), member.member, category_id=category.id, **form.values())

    if submitted(form, act, _("Saved.")):
        return to_member(member.member.id)
    return page("members/edit.html", form=form, card=member)


# --- The list of members as a table for spreadsheets.


@bp.get("/export")
@allow(rules.may_read)
def export() -> Response:
    late = find_late()
    suspended, voteless = _without_vote(late)
    _view, chosen = chosen_members(suspended)
    rows = list_members(chosen, sort=request.args.get("sort", "name"))
    then = list_statuses([row[0].id for row in rows], chosen.on) if chosen.on else {}
    head = [_("Code"), _("Member"), _("Category"), _("College"), _("Joined"), _("Status")]
    table: list[list[Cell]] = [
        [
            member.code,
            member.name,
            category.name,
            f"{college.code} {college.name}" if college else "",
            member.joined_on or "",
            str(STATUS_NAMES[then.get(member.id, member.status)]),
        ]
        for member, category, college in rows
    ]
    if late is not None and shows_vote(late, chosen):
        head.append(_("Vote"))
        for line, (member, *_more) in zip(table, rows, strict=True):
            line.append(_vote(late.get(member.id), suspended=member.id in suspended, voteless=member.id in voteless))
    return send_table(f"members-{today_here()}", head, table)


def _vote(late: Any, *, suspended: bool, voteless: bool) -> str:
    if suspended:
        return str(_("Suspended"))
    if voteless:
        return str(_("No vote"))
    if late and rules.may_see_money(actor(), 0):
        return str(_("Late"))
    return str(_("In good standing"))


# --- The register anybody may read: generated from the state of today, never typed.


@bp.get("/register")
@public("Anybody may read which organisations belong to the cluster, and nothing of any person")
def public_register() -> Response:
    """Members of today with category, class, since when, and where they are."""
    cluster = get_cluster()
    today = clock.today(cluster.zone)
    return page("members/public_register.html", lines=list_public(today), day=today, cluster=cluster)
