"""A member leaves the cluster: what it holds, what becomes of each, and the one act that records it."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from werkzeug.wrappers import Response

from govern.finance.dues.queries.accounts import last_voting_day, standing_of
from govern.overview import actions
from govern.overview.forms import MERGED, LeavingForm
from govern.overview.queries.pending import list_held
from govern.overview.routes import bp
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.members.forms import STATUS_NAMES
from govern.people.members.queries.register import Card, get_card, get_member, list_roll
from govern.people.members.rules import MemberStatus, may_manage_members
from govern.services.cluster.queries import get_cluster, today_here
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import accepted, flash_message, prefilled
from govern.web.pages import page


class Group(NamedTuple):
    """How things of one kind are shown: their heading, what becomes of them by itself, where each is found."""

    title: Any
    answer: Any
    endpoint: str
    argument: str


GROUPS = {
    "vote": Group(
        lazy("Votes not closed"),
        lazy("Votes cast before that day count. After it nobody can vote for this member."),
        "votes.show",
        "vote_id",
    ),
    "proxy": Group(
        lazy("Proxies"),
        lazy("They end on that day. Votes already cast by proxy count."),
        "votes.show",
        "vote_id",
    ),
    "candidate": Group(
        lazy("Candidates"),
        lazy("Its people can no longer be candidates where only members can. In open votes they stay on the ballot."),
        "votes.show",
        "vote_id",
    ),
    "seat": Group(
        lazy("Seats"),
        lazy("They become vacant on that day. You are then asked to fill them."),
        "bodies.edit_seat",
        "seat_id",
    ),
    "task": Group(
        lazy("Tasks"),
        lazy("The secretariat takes them over on that day. Open a task to give it to somebody else now."),
        "tasks.show",
        "task_id",
    ),
    "meeting": Group(
        lazy("Invitations"),
        lazy("Its people are not invited to meetings after that day."),
        "meetings.show",
        "meeting_id",
    ),
    "agreement": Group(
        lazy("Agreements"),
        lazy("They no longer count from that day. The other members are told."),
        "standards.evidence",
        "evidence_id",
    ),
    "person": Group(
        lazy("People"),
        lazy("After that day they can see only its dues. Each of them gets an e-mail."),
        "people.privacy",
        "user_id",
    ),
}


@bp.route("/members/<int:member_id>/leaving", methods=["GET", "POST"])
@allow(may_manage_members, member=get_card)
def leaving(member: Card) -> Response:
    """What the member holds, and how it leaves; ``?how=merged`` chooses what a link means."""
    how = request.args.get("how", MemberStatus.RESIGNED.value)
    return _record(member, prefilled(LeavingForm, how=how, on=today_here()))


def _page(card: Card, form: LeavingForm) -> Response:
    today, member = today_here(), card.member
    held = list_held(member.id, today)
    standing = standing_of(member.id, today)
    return page(
        "overview/leaving.html",
        form=form,
        card=card,
        status_names=STATUS_NAMES,
        groups=[(group, _lines(group, held[kind])) for kind, group in GROUPS.items() if held[kind]],
        standing=standing,
        today=today,
        last_voting_day=last_voting_day(standing, today),
        currency=get_cluster().currency,
    )


def _lines(group: Group, rows: Iterable[Any]) -> list[tuple[str, str, str]]:
    """(title, address, what is said beside it) of each; somebody with several roles is one."""
    written = formats.current()
    found: dict[tuple[str, str], list[str]] = {}
    for row in rows:
        when = written.day(row.due_on) if row.due_on else ""
        if row.due_at:
            when = written.moment_text(row.due_at) if row.kind == "meeting" else written.closing_text(row.due_at)
        detail = str(ROLE_NAMES[row.detail]) if row.kind == "person" else row.detail
        address = url_for(group.endpoint, **{group.argument: row.object_id})
        found.setdefault((row.title, address), []).extend(filter(None, (detail, when)))
    return [(title, address, " · ".join(said)) for (title, address), said in found.items()]


def _offered(form: LeavingForm, member_id: int) -> LeavingForm:
    others = [each for each in list_roll(today_here()) if each.id != member_id]
    form.into.choices = {"": _("Nobody")} | {str(each.id): f"{each.name} ({each.code})" for each in others}
    return form


@bp.post("/members/<int:member_id>/merge")
@allow(may_manage_members, member=get_card)
def merge(member: Card) -> Response:
    """Record a merger, which this address stands for without being told how the member leaves."""
    told = request.form.copy()
    told["how"] = MERGED
    return _record(member, LeavingForm(told))


def _record(member: Card, form: LeavingForm) -> Response:
    key = member.member.id
    if _offered(form, key).validate_on_submit() and accepted(
        form, lambda: actions.record_leaving(actor(), member.member, **form.values(get_member))
    ):
        flash_message(_("Saved. The changes take effect on that day."))
        return redirect(url_for("members.history", member_id=key), code=303)
    return _page(get_card(key), form)
