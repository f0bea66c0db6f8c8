"""Proxies: what was given and is carried, giving one, answering, revoking, and voting by it."""

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.accounts.queries import get_user
from govern.cluster.queries import today_here
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.members.queries import list_roll
from govern.proxies import actions, rules
from govern.proxies.forms import ProxyForm
from govern.proxies.models import Proxy
from govern.proxies.queries import get_proxy, list_possible_holders, list_principals, list_proxies, place_of
from govern.proxies.routes import bp
from govern.proxies.routes.carried import find_carried, read_carried
from govern.votes import queries
from govern.votes.queries import Sheet
from govern.votes.routes.ballots import show_again
from govern.votes.routes.beside import Sent, find_marked
from govern.votes.routes.late import or_too_late
from govern.votes.rules import Choice, check_open, state_of
from govern.votes.rules.course import VoteKind
from govern.web.access import actor, allow
from govern.web.forms import say, submitted
from govern.web.pages import page


@bp.get("/proxies")
@allow(rules.may_list_proxies)
def index() -> Response:
    """What the own member gave, what this person carries, and what waits for an answer."""
    me, now, found = actor(), clock.now(), list_proxies(actor())
    ended = {row.Proxy.id for row in found if row.Vote and state_of(row.Vote, now) not in rules.RUNNING}
    rows = sorted(found, key=lambda row: row.Proxy.id in ended or not rules.waits(row.Proxy))
    carried = [row for row in rows if rules.is_holder(me, row.Proxy)]
    given = [row for row in rows if not rules.is_holder(me, row.Proxy)]
    parts = [
        (_("Given to you"), "carried", carried),
        (_("Given on paper") if me.is_staff else _("Given by your member"), "given", given),
    ]
    return page("proxies/index.html", parts=parts, me=me, ended=ended, rules=rules)


@bp.route("/<int:vote_id>/proxies/new", methods=["GET", "POST"])
@allow(rules.may_grant, vote=queries.get_sheet)
def new(vote: Sheet) -> Response | Redirect:
    """Give a proxy."""
    form = _offered(ProxyForm(), vote)

    def act() -> None:
        if not form.member.data or not form.holder.data:
            raise NotFoundError
        actions.grant_proxy(
            actor(),
            vote.vote,
            member_id=form.member.data,
            holder=get_user(form.holder.data),
            document=form.document.data or "",
            whole_meeting=form.whole_meeting.data,
        )

    if submitted(form, act, _("The proxy is given. It counts once it is accepted.")):
        return redirect(url_for(".index"), code=303)
    return page("proxies/new.html", form=form, vote=vote, cap=queries.sheet_terms(vote).proxies)


@bp.post("/proxies/<int:proxy_id>/answer")
@allow(rules.is_holder, proxy=get_proxy)
def answer(proxy: Proxy) -> Redirect:
    """Accept or decline."""
    accept = request.form.get("answer") == "accept"
    actions.answer_proxy(actor(), proxy, accept=accept)
    say(_("The proxy is accepted. You can now vote for the member.") if accept else _("The proxy is declined."))
    return redirect(url_for(".index"), code=303)


@bp.post("/proxies/<int:proxy_id>/revoke")
@allow(rules.may_revoke, proxy=get_proxy)
def revoke(proxy: Proxy) -> Redirect:
    """Take it back."""
    actions.revoke_proxy(actor(), proxy)
    say(_("The proxy is revoked."))
    return redirect(url_for(".index"), code=303)


@bp.post("/<int:ballot_id>/proxies/<int:proxy_id>/ballots")
@allow(rules.is_holder, proxy=get_proxy)
@or_too_late
def cast(ballot_id: int, proxy: Proxy) -> Response | Redirect:
    """Cast or replace the ballot of the member whose proxy this person carries, in the vote ``ballot_id``."""
    vote, form, place = queries.get_sheet(ballot_id), read_carried(proxy.id), place_of(proxy.id)
    if vote.vote.kind is not VoteKind.MOTION:
        raise NotFoundError
    check_open(vote.state)
    line = find_carried(vote, str(proxy.id))
    name = line.elector.label
    if not form.is_complete(line.mandate.number if line.mandate else None):
        fault = _("The vote of %(name)s was not cast: something is missing.", name=name)
        return show_again(vote, Sent(refused=place, form=form, fault=fault))
    actions.cast_by_proxy(actor(), ballot_id, proxy, Choice(form.choice.data), mandate=form.mandate.data or "")
    if marked := find_marked(ballot_id, place):
        return show_again(marked, Sent(cast=place))
    say(_("The vote of %(name)s is recorded.", name=name))
    return redirect(url_for("votes.show", vote_id=ballot_id), code=303)


def _offered(form: ProxyForm, vote: Sheet) -> ProxyForm:
    """The form with those who have a vote to give, and those who may carry it."""
    me = actor()
    members = [(each.id, each.name) for each in list_roll(today_here())]
    if vote.vote.opens_at is not None:
        giving = set(list_principals(vote.vote.id))
        members = [row for row in members if row[0] in giving]
    if not me.is_staff:
        members = [row for row in members if row[0] == me.member_id]
    holders = list_possible_holders(None if me.is_staff else me.member_id)
    return form.offer(members, [(key, f"{person}, {member}") for key, person, member in holders])
