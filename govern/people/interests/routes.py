"""URLs of interests."""

from dataclasses import replace
from datetime import date
from itertools import chain
from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.people.accounts.rules.browsers import local_path
from govern.people.interests import actions, ownership, queries, rules
from govern.people.interests.forms import (
    KINDS,
    ConfirmForm,
    DutyForm,
    EndForm,
    FirstDayForm,
    InterestForm,
    SameOwnerForm,
    register_filter,
)
from govern.people.interests.models import Interest
from govern.people.interests.rules import InterestKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import has_public_pages, list_departments, today_here
from govern.web.access import actor, allow, public
from govern.web.forms import date_value, editing, flash_message, prefilled, submitted
from govern.web.pages import page
from govern.web.paging import cut, keyset

bp = Blueprint("interests", __name__, url_prefix="/interests")


@bp.get("/")
@allow(rules.may_declare_interests)
def index() -> Response:
    """Show the register as far as the reader may see it, and the state of the reader's own confirmation."""
    chosen = register_filter(request.args)
    found = queries.interests_statement(actor(), words=chosen.words, kind=chosen.kind, past=chosen.past)
    statement, backwards = keyset(found, Interest.id)
    reads_all = rules.may_read_all_interests(actor())
    groups = ownership.list_groups() if reads_all else []
    return page(
        "interests/index.html",
        fragment="list",
        lines=cut(db.session.scalars(statement).all(), backwards=backwards),
        chosen=chosen,
        may_end=rules.may_end_interest,
        may_manage=rules.may_manage_interests(actor()),
        reads_all=reads_all,
        groups=groups,
        grouped={member.id for member in chain(*groups)},
        maybe_ownership=rules.MAYBE_OWNERSHIP,
        actor=actor(),
        kinds=KINDS,
        **_standing(),
    )


@bp.route("/confirmation", methods=["GET", "POST"])
@allow(rules.may_declare_interests)
def confirmation() -> Response:
    """Confirm one's declarations for a year, and go back to the page that asked for it."""
    form = prefilled(ConfirmForm, next=local_path(request.args.get("next")))
    if submitted(form, lambda: actions.confirm(actor()), _("Your interests have been confirmed for a year.")):
        return redirect(local_path(form.next.data) or url_for(".index"), code=303)
    # A member can be in a group by the entries of others alone, so its own lines do not say it all.
    groups = []
    for group in ownership.list_groups():
        if any(member.id == actor().member_id for member in group):
            groups.append(group)
    lines = queries.list_own(actor())
    return page("interests/confirmation.html", form=form, lines=lines, groups=groups, kinds=KINDS, **_standing())


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_declare_interests)
def new() -> Response:
    """Declare an interest. The secretariat enters an owner for several members at once."""
    may_manage = rules.may_manage_interests(actor())
    form = _offered(prefilled(InterestForm, **_suggested()))

    def act() -> None:
        member_id, user_id = form.holder
        draft = form.draft()
        if draft.kind is InterestKind.OWNERSHIP and may_manage:
            name = " ".join(draft.name.split())
            owner = form.settle_owner(name, ownership.list_similar_owners(name))
            actions.declare_owner(actor(), replace(draft, name=owner), form.owned.data or [])
        elif draft.kind is InterestKind.OWNERSHIP and member_id is not None:
            actions.declare_owner(actor(), draft, [member_id])
        else:
            actions.declare(actor(), draft, member_id=member_id, user_id=user_id)

    if submitted(form, act, _("Interest declared")):
        return redirect(url_for(".index"), code=303)
    owners = ownership.list_owners() if rules.may_read_all_interests(actor()) else []
    return page("interests/new.html", form=form, may_manage=may_manage, owners=owners)


def _suggested() -> dict[str, Any]:
    """Return what the form starts with. A link can ask for common ownership, and name the owner and members."""
    values: dict[str, Any] = {"since": today_here()}
    if request.args.get("kind") == InterestKind.OWNERSHIP:
        values["kind"] = InterestKind.OWNERSHIP.value
        values["owner"] = request.args.get("owner", "")
        values["owned"] = request.args.getlist("owned", type=int)
    return values


@bp.route("/<int:interest_id>/end", methods=["GET", "POST"])
@allow(rules.may_end_interest, interest=queries.get_interest)
def end(interest: Interest) -> Response:
    """End an interest. Only for a sale does the register lead to the page, which asks for the day."""
    form = prefilled(EndForm, sold_on=min(today_here(), interest.until or date.max))
    done = _("Declaration of common ownership withdrawn") if interest.is_unaccepted else _("Declared interest ended")
    if submitted(form, lambda: actions.end(actor(), interest, sold_on=form.sold_on.data), done):
        return redirect(url_for(".index", past="yes" if interest.accepted_at else None), code=303)
    return page("interests/end.html", form=form, interest=interest, kinds=KINDS)


@bp.post("/<int:interest_id>/accept")
@allow(rules.may_settle_ownership, interest=queries.get_interest)
def accept(interest: Interest) -> Response:
    form = SameOwnerForm()

    def act() -> None:
        owner = form.settle_owner(interest.name, ownership.list_similar_owners(interest.name))
        actions.accept_ownership(actor(), interest, owner)

    if submitted(form, act, _("Declaration of common ownership accepted")):
        return redirect(url_for(".index"), code=303)
    return page("interests/accept.html", form=form, interest=interest)


@bp.route("/<int:interest_id>/correct", methods=["GET", "POST"])
@allow(rules.may_settle_ownership, interest=queries.get_interest)
def correct(interest: Interest) -> Response:
    form = editing(FirstDayForm, since=interest.since)
    if submitted(form, lambda: actions.correct_first_day(actor(), interest, date_value(form.since)), _("Saved.")):
        return redirect(url_for(".index", past="yes" if interest.ended_at else None), code=303)
    return page("interests/correct.html", form=form, interest=interest, kinds=KINDS)


@bp.post("/<int:interest_id>/withdraw")
@allow(rules.may_settle_ownership, interest=queries.get_interest)
def withdraw(interest: Interest) -> Response:
    actions.withdraw_ownership(actor(), interest)
    flash_message(_("Declaration of common ownership withdrawn"))
    return redirect(url_for(".index"), code=303)


@bp.route("/yearly", methods=["GET", "POST"])
@allow(rules.may_manage_interests)
def yearly() -> Response:
    """Set the day from which everybody confirms their interests once a year, or stop asking."""
    asked_at, _confirmed_at, _valid_until = queries.find_confirmation(actor().user_id)
    asked_on = None
    if asked_at is not None:
        asked_on = clock.local_day(asked_at, current_user.cluster.zone)
    form = editing(DutyForm, since=asked_on)
    if form.since.data:
        message = _("Everybody will be asked to confirm their interests once a year.")
    else:
        message = _("Annual confirmation has been turned off.")
    if submitted(form, lambda: actions.ask_yearly(actor(), form.since.data), message):
        return redirect(url_for(".index"), code=303)
    return page("interests/yearly.html", form=form)


@bp.get("/offices")
@public("Anybody may read who holds which office elsewhere, once the public pages are switched on")
def offices() -> Response:
    if not has_public_pages():
        raise NotFoundError
    return page("interests/offices.html", lines=queries.list_offices(today_here()))


def _standing() -> dict[str, Any]:
    asked_at, confirmed_at, valid_until = queries.find_confirmation(actor().user_id)
    due = rules.has_to_confirm(actor()) and rules.is_due(asked_at, valid_until, clock.now())
    return {"due": due, "asked_at": asked_at, "confirmed_at": confirmed_at, "valid_until": valid_until}


def _offered(form: InterestForm) -> InterestForm:
    """Fill the form's lists: for whom the actor may declare, and the members and departments to choose from."""
    declarer = actor()
    members = [(member.id, f"{member.code} {member.name}") for member in list_roll(today_here())]
    whose = [(f"user:{declarer.user_id}", str(_("%(name)s, in a personal capacity", name=declarer.name)))]
    if rules.may_manage_interests(declarer):  # the secretariat enters what members declare on paper
        whose += [(f"member:{member_id}", name) for member_id, name in members]
    elif rules.may_declare_for_member(declarer):
        whose.insert(0, (f"member:{declarer.member_id}", declarer.label))
    departments = [(department.id, department.name) for department in list_departments()]
    return form.offer(whose, members, departments, ownership.list_ownable())
