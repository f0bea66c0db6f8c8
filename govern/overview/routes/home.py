"""Home: what waits for this person under each of their roles, beside their daily work and the state of the cluster."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from flask import url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.finance.banking.rules.access import may_match_bank
from govern.finance.dues.queries.totals import YearTotals
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.meetings.routes.labels import is_running_now
from govern.meetings.rules.access import may_manage_meetings
from govern.overview.queries.home import Figures, find_figures, find_grant, home_cards
from govern.overview.queries.todo import TodoLine, count_by_menu_entry, list_todo
from govern.overview.routes.blueprint import bp
from govern.overview.routes.decision_rows import decision_rows
from govern.overview.routes.setup import setup_cards
from govern.overview.routes.todo import describe_closing, name_role, todo_row
from govern.overview.rules.access import may_open_home
from govern.people.accounts.queries.invited import list_invitations_of
from govern.people.accounts.queries.people import list_held
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.queries import today_here, uses
from govern.services.cluster.rules.settings import Extra
from govern.voting.votes.pending import BALLOT
from govern.voting.votes.queries.counting import Turnout
from govern.voting.votes.queries.lists import count_prepared
from govern.web import formats
from govern.web.access import actor, allow, any_role, reader
from govern.web.pages import page

NOON = 12
EVENING = 18


class Shortcut(NamedTuple):
    """The button on Home for what an office does most."""

    label: Callable[[], str]
    endpoint: str
    icon: str
    rule: Callable[[Actor], bool]


class Meter(NamedTuple):
    """A bar that shows ``part`` of ``whole``, with its words and a link to the list behind it."""

    title: str
    href: str
    caption: str
    part: int
    whole: int


class OpenVote(NamedTuple):
    """An open vote as its tile shows it. ``waits``: the reader has a ballot to cast."""

    title: str
    href: str
    sub: str
    turnout: Turnout
    waits: bool
    has_voted: bool


def _keeps_books(actor: Actor) -> bool:
    return actor.has(Role.TREASURER) and uses(Extra.BOOKS)


SHORTCUTS = (
    Shortcut(lambda: _("Record a payment"), "dues.new_payment", "banknote", may_manage_dues),
    Shortcut(lambda: _("Record an expense"), "ledger.new_cost", "receipt-text", _keeps_books),
    Shortcut(lambda: _("Propose an item"), "meetings.proposals", "message-square", lambda actor: actor.has(Role.CHAIR)),
)


@bp.get("/")
@allow(may_open_home)
def home() -> Response:
    today = today_here()
    current = actor()
    person = reader()
    lines = list_todo(current_user.roles)
    menu_counts = count_by_menu_entry(lines)
    cards = home_cards(person, today)

    # A ballot to cast is shown in the tile of open votes, and not a second time in the list.
    votes = []
    for vote in cards.open_votes:
        ballot = _find_ballot(lines, vote.id)
        votes.append(_open_vote(vote, cards.turnouts[vote.id], ballot))
        lines = [line for line in lines if line != ballot]
    recent_lines = [line for line in lines if not line.is_old]
    old_lines = [line for line in lines if line.is_old]

    figures = find_figures(person, today)
    return page(
        "overview/home.html",
        menu_counts=menu_counts,
        greeting=_greeting(),
        no_role=_explain_missing_role(current),
        shortcut=next((shortcut for shortcut in SHORTCUTS if any_role(shortcut.rule)), None),
        votes=votes,
        more_votes=cards.open_votes[0].open_votes - len(votes) if votes else 0,
        prepared=count_prepared(current),
        has_to_vote=any(vote.waits for vote in votes),
        pending=[todo_row(line) for line in recent_lines],
        old=[todo_row(line) for line in old_lines],
        cards=cards,
        deputy_of=next((role.member_id for role in person.each_role if role.has(Role.DELEGATE)), None),
        **setup_cards(),
        recent=decision_rows(cards.decisions, cards.effects),
        currency=current_user.cluster.currency,
        is_meeting_now=cards.meeting is not None and is_running_now(cards.meeting),
        writes_minutes=may_manage_meetings(current),
        dues=_dues_meters(figures),
        imports_statements=any_role(may_match_bank),
        late_tasks=figures.late_tasks if figures else 0,
        grant=find_grant(person, today),
    )


def _find_ballot(lines: Sequence[TodoLine], vote_id: int) -> TodoLine | None:
    """Return the reader's ballot in this vote as a line of its own, even if it is one of many; None if none waits."""
    for line in lines:
        if line.kind is not BALLOT:
            continue
        for item in line.items:
            if item.link.values["vote_id"] == vote_id:
                return replace(line, items=[item])
    return None


def _open_vote(vote: Any, turnout: Turnout, ballot: TodoLine | None) -> OpenVote:
    # A dues contact acts for a member too, but has no part in its ballots.
    is_voter = any(role.has(*VOTING_ROLES) for role in current_user.roles)
    href = url_for("votes.show", vote_id=vote.id)
    sub = describe_closing(vote.closes_at)
    if ballot is not None:
        sub = " · ".join(filter(None, [sub, name_role(ballot)]))
        href = todo_row(ballot).href
    return OpenVote(
        title=vote.title,
        href=href,
        sub=sub,
        turnout=turnout,
        waits=ballot is not None,
        has_voted=is_voter and vote.has_voted,
    )


def _greeting() -> str:
    hour = clock.now().astimezone(clock.zone_of(current_user.cluster.zone)).hour
    name = actor().name
    if hour < NOON:
        return str(_("Good morning, %(name)s", name=name))
    if hour < EVENING:
        return str(_("Good afternoon, %(name)s", name=name))
    return str(_("Good evening, %(name)s", name=name))


def link_to_invitation(user_id: int, next_path: str) -> str:
    """Return the page of the first invitation that would give the person a role today, or ""."""
    for invitation in list_invitations_of(user_id):
        if invitation.valid_from <= today_here():
            return url_for("people.question", appointment_id=invitation.id, next=next_path)
    return ""


def describe_coming_roles(user_id: int) -> str:
    """Say when each role begins that the person has accepted for a later day. A further term is no new role."""
    today = today_here()
    accepted = [(appointment, label) for appointment, label in list_held(user_id, today) if appointment.awaits is None]
    held_now = {capacity_of(appointment) for appointment, _label in accepted if appointment.valid_from <= today}
    sentences = []
    for appointment, label in accepted:
        if capacity_of(appointment) not in held_now:
            day = formats.current().day(appointment.valid_from)
            sentences.append(_("Your role (%(label)s) begins on %(day)s.", label=label, day=day))
    return " ".join(sentences)


def _explain_missing_role(person: Actor) -> str:
    """Tell somebody who can sign in but has no role today what they are waiting for."""
    if person.capacity is not Capacity.NONE:
        return ""
    if beginnings := describe_coming_roles(person.user_id):
        return beginnings
    awaited = {
        appointment.awaits for appointment, _label in list_held(person.user_id, today_here()) if appointment.awaits
    }
    if Awaits.PERSON in awaited:
        return str(_("You have been invited. Accept your appointment below to begin."))
    if awaited:
        return str(_("You cannot use your new role yet. We will email you about the next step."))
    return str(_("You do not currently have a role. If you think this is wrong, contact the secretariat."))


def _dues_meters(figures: Figures | None) -> list[Meter]:
    if figures is None:
        return []
    return [_dues_meter(totals, figures.dues_on) for totals in figures.dues]


def _dues_meter(totals: YearTotals, on: date) -> Meter:
    money = partial(formats.current().money, currency=current_user.cluster.currency)
    invoiced = money(totals.invoiced_minor)
    if totals.year < today_here().year and totals.open_minor and totals.overdue_minor is not None:
        # Of an earlier year, what matters is what is left.
        caption = _(
            "Outstanding: %(open)s, of which %(late)s is overdue",
            open=money(totals.open_minor),
            late=money(totals.overdue_minor),
        )
    elif totals.received_minor is None:
        # In a small cluster the sum paid would show a competitor who has not paid.
        caption = _("%(all)s charged", all=invoiced)
    elif totals.overdue_minor:
        caption = _(
            "%(part)s of %(all)s paid, %(late)s overdue",
            part=money(totals.received_minor),
            late=money(totals.overdue_minor),
            all=invoiced,
        )
    else:
        caption = _("%(part)s of %(all)s paid", part=money(totals.received_minor), all=invoiced)
    if on < today_here():
        caption = _("%(sums)s, as of %(day)s", sums=caption, day=formats.current().day(on))

    if not any_role(may_read_ledger):
        href = url_for("dues.totals")
    elif totals.is_opening:
        href = url_for("dues.index")
    else:
        href = url_for("dues.index", year=totals.year)
    return Meter(
        title=_("Opening balances") if totals.is_opening else _("Dues %(year)s", year=totals.year),
        href=href,
        caption=caption,
        part=totals.received_minor or 0,
        whole=totals.invoiced_minor,
    )
