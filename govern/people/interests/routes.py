"""URLs of interests."""

from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.rules import local_path
from govern.people.interests import actions, queries, rules
from govern.people.interests.forms import KINDS, ConfirmForm, DutyForm, InterestForm, register_filter
from govern.people.interests.models import Interest
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import list_departments, today_here
from govern.web.access import actor, allow, public
from govern.web.forms import editing, flash_message, prefilled, submitted
from govern.web.pages import page
from govern.web.paging import cut, keyset

bp = Blueprint("interests", __name__, url_prefix="/interests")


@bp.get("/")
@allow(rules.may_open)
def index() -> Response:
    """The register as this reader may see it, and the own confirmation."""
    chosen = register_filter(request.args)
    found = queries.interests_statement(actor(), words=chosen.words, kind=chosen.kind, past=chosen.past)
    statement, backwards = keyset(found, Interest.id)
    return page(
        "interests/index.html",
        fragment="list",
        lines=cut(db.session.scalars(statement).all(), backwards=backwards),
        chosen=chosen,
        may_end=rules.may_end,
        may_manage=rules.may_manage(actor()),
        reads_all=rules.reads_register(actor()),
        actor=actor(),
        kinds=KINDS,
        **_standing(),
    )


@bp.route("/confirmation", methods=["GET", "POST"])
@allow(rules.may_open)
def confirmation() -> Response:
    """Confirm the own declarations as they stand, for a year, and go back to where that was asked for."""
    form = prefilled(ConfirmForm, next=local_path(request.args.get("next")))
    if submitted(form, lambda: actions.confirm(actor()), _("Your interests are confirmed for a year.")):
        return redirect(local_path(form.next.data) or url_for(".index"), code=303)
    return page("interests/confirmation.html", form=form, lines=queries.list_own(actor()), kinds=KINDS, **_standing())


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_open)
def new() -> Response:
    form = _offered(prefilled(InterestForm, since=today_here()))

    def act() -> None:
        member_id, user_id = form.holder
        actions.declare(actor(), form.draft(), member_id=member_id, user_id=user_id)

    if submitted(form, act, _("The interest is in the register.")):
        return redirect(url_for(".index"), code=303)
    return page("interests/new.html", form=form)


@bp.post("/<int:interest_id>/end")
@allow(rules.may_end, interest=queries.get_interest)
def end(interest: Interest) -> Response:
    actions.end(actor(), interest)
    flash_message(_("Interest ended"))
    return redirect(url_for(".index"), code=303)


@bp.route("/yearly", methods=["GET", "POST"])
@allow(rules.may_manage)
def yearly() -> Response:
    asked_at, _confirmed, _until = queries.find_confirmation(actor().user_id)
    form = editing(DutyForm, since=clock.local_day(asked_at, current_user.cluster.zone) if asked_at else None)
    on, off = _("Everybody confirms their interests once a year."), _("Yearly confirmation is turned off.")
    if submitted(form, lambda: actions.ask_yearly(actor(), form.since.data), on if form.since.data else off):
        return redirect(url_for(".index"), code=303)
    return page("interests/yearly.html", form=form)


@bp.get("/offices")
@public("Anybody may read who holds which office elsewhere")
def offices() -> Response:
    return page("interests/offices.html", lines=queries.list_offices(today_here()))


def _standing() -> dict[str, Any]:
    asked_at, confirmed_at, valid_until = queries.find_confirmation(actor().user_id)
    due = rules.has_to_confirm(actor()) and rules.is_due(asked_at, valid_until, clock.now())
    return {"due": due, "asked_at": asked_at, "confirmed_at": confirmed_at, "valid_until": valid_until}


def _offered(form: InterestForm) -> InterestForm:
    me, members = actor(), list_roll(today_here())
    whose = [(f"user:{me.user_id}", str(_("%(name)s, in person", name=me.name)))]
    if rules.may_manage(me):
        whose += [(f"member:{member.id}", f"{member.code} {member.name}") for member in members]
    elif rules.may_declare_for_member(me):
        whose.insert(0, (f"member:{me.member_id}", me.label))
    departments = [(each.id, each.name) for each in list_departments()]
    return form.offer(whose, [(each.id, f"{each.code} {each.name}") for each in members], departments)
