"""The list of proxies, and giving, answering and revoking one."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.people.accounts.queries.people import get_user
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.voting.proxies import rules
from govern.voting.proxies.actions.granting import answer_proxy, grant_proxy, revoke_proxy
from govern.voting.proxies.forms import ProxyForm
from govern.voting.proxies.queries.proxies import (
    ProxyLine,
    get_proxy,
    list_possible_holders,
    list_principals,
    list_proxies,
)
from govern.voting.proxies.routes.blueprint import bp
from govern.voting.votes.models import Proxy
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, terms_of_vote
from govern.web.access import actor, allow
from govern.web.forms import flash_message, submitted
from govern.web.pages import page


@bp.get("/proxies")
@allow(rules.may_list_proxies)
def index() -> Response:
    """List the proxies that the reader carries and that its member gave, those that await an answer first."""
    me = actor()
    lines = sorted(list_proxies(me), key=_needs_no_answer)
    carried = [line for line in lines if rules.is_holder(me, line.proxy)]
    given = [line for line in lines if not rules.is_holder(me, line.proxy)]
    given_title = _("Proxies given on paper") if me.is_staff else _("Given by your organisation")
    parts = [(_("Given to you"), "carried", carried), (given_title, "given", given)]
    return page("proxies/index.html", parts=parts, me=me, rules=rules)


def _needs_no_answer(line: ProxyLine) -> bool:
    return line.is_over or not rules.awaits_answer(line.proxy)


@bp.route("/<int:vote_id>/proxies/new", methods=["GET", "POST"])
@allow(rules.may_grant_proxy, vote=get_vote_detail)
def new(vote: VoteDetail) -> Response:
    """Give a proxy for a vote: as a member's delegate, or as the secretariat from a paper."""
    form = _build_proxy_form(ProxyForm(), vote)

    def act() -> None:
        if not form.member.data or not form.holder.data:
            raise NotFoundError
        grant_proxy(
            actor(),
            vote.vote,
            member_id=form.member.data,
            holder=get_user(form.holder.data),
            document=form.document.data or "",
            whole_meeting=form.whole_meeting.data,
        )

    if submitted(form, act, _("The proxy has been given. It will take effect once it is accepted.")):
        return redirect(url_for(".index"), code=303)
    return page("proxies/new.html", form=form, vote=vote, cap=terms_of_vote(vote).proxies)


@bp.post("/proxies/<int:proxy_id>/answer")
@allow(rules.is_holder, proxy=get_proxy)
def answer(proxy: Proxy) -> Response:
    accept = request.form.get("answer") == "accept"
    answer_proxy(actor(), proxy, accept=accept)
    if accept:
        flash_message(_("You have accepted the proxy. You can now vote on the member's behalf."))
    else:
        flash_message(_("Proxy declined"))
    return redirect(url_for(".index"), code=303)


@bp.post("/proxies/<int:proxy_id>/revoke")
@allow(rules.may_revoke_proxy, proxy=get_proxy)
def revoke(proxy: Proxy) -> Response:
    revoke_proxy(actor(), proxy)
    flash_message(_("Proxy revoked"))
    return redirect(url_for(".index"), code=303)


def _build_proxy_form(form: ProxyForm, vote: VoteDetail) -> ProxyForm:
    """Fill the form's lists with the members that have a vote to give, and the people who may carry it."""
    me = actor()
    members = list(list_roll(today_here()))
    if vote.vote.opens_at is not None:
        with_vote = set(list_principals(vote.vote.id))
        members = [member for member in members if member.id in with_vote]
    if me.is_staff:
        holders = list_possible_holders(None)
    else:
        members = [member for member in members if member.id == me.member_id]
        holders = list_possible_holders(me.member_id)
    member_choices = [(member.id, member.name) for member in members]
    holder_choices = [(user_id, f"{person}, {member}") for user_id, person, member in holders]
    return form.offer(member_choices, holder_choices)
