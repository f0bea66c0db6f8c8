"""Home and the weekly summary: what needs this person, by when."""

from calendar import MONDAY
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any, NamedTuple

from flask import current_app, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_babel import ngettext
from flask_login import current_user
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.config import address
from govern.extensions import db
from govern.finance.banking.rules import may_manage_bank
from govern.finance.dues.queries.totals import YearTotals
from govern.finance.dues.rules import may_manage_dues, may_read_ledger, may_read_totals
from govern.finance.invoices.rules import title_of
from govern.kernel import clock
from govern.kernel.actor import AS, Actor, Capacity, Role
from govern.meetings.queries.lists import MeetingFilter, View, list_meetings
from govern.meetings.rules.access import may_manage as may_manage_meetings
from govern.overview import rules
from govern.overview.queries.payments import with_amounts_asked
from govern.overview.queries.pending import Figures, PendingItem, badges_of, find_figures, home_cards, list_pending
from govern.overview.routes import bp
from govern.overview.routes.register import decision_rows
from govern.overview.routes.setup import setup_lines
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment, get_appointment_label, get_user, list_held
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import Term, list_posts_of, list_terms
from govern.people.accounts.rules import may_read_person
from govern.people.bodies.queries import get_seat
from govern.people.installation.rules import ALARMS, Event
from govern.services.cluster.queries import get_cluster, today_here, translated_for, uses
from govern.services.cluster.rules import Extra
from govern.services.notifications.actions.queue import queue_mail, send_again, settle
from govern.services.notifications.models import SummaryReader
from govern.services.notifications.queries import find_pause, list_undelivered
from govern.services.notifications.rules.shape import Item, Listing
from govern.voting.votes.queries.access import seat_holder
from govern.voting.votes.queries.lists import count_prepared
from govern.voting.votes.rules.access import may_manage as may_manage_votes
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page

# --- What home offers to those who run the cluster: their daily work, and how the cluster does.


class Daily(NamedTuple):
    """A page that an office opens most days, as a button."""

    label: Callable[[], str]
    endpoint: str
    icon: str
    rule: Callable[[Actor], bool]


def _keeps_books(actor: Actor) -> bool:
    return actor.has(Role.TREASURER) and uses(Extra.BOOKS)


DAILY = (
    Daily(lambda: _("Record a payment"), "dues.new_payment", "banknote", may_manage_dues),
    Daily(lambda: _("Bank"), "banking.index", "upload", may_manage_bank),
    Daily(lambda: _("New vote"), "votes.new", "vote", may_manage_votes),
    Daily(lambda: _("New meeting"), "meetings.new", "calendar", may_manage_meetings),
    Daily(lambda: _("Record an expense"), "ledger.new_entry", "receipt-text", _keeps_books),
    Daily(lambda: _("Income and expense"), "ledger.income", "chart-column", _keeps_books),
    Daily(lambda: _("Audit log"), "audit.index", "scroll-text", lambda actor: actor.has(Role.AUDITOR)),
    Daily(lambda: _("Propose an item"), "meetings.proposals", "message-square", lambda actor: actor.has(Role.CHAIR)),
)


class Share(NamedTuple):
    """A bar with its words; ``href``: the list behind it."""

    title: str
    href: str
    said: str
    part: int
    whole: int


def daily_work(actor: Actor) -> list[Daily]:
    return [each for each in DAILY if each.rule(actor)]


def share_bars(found: Figures | None) -> list[Share]:
    """Tasks and turnout; what there is nothing to tell of is left out."""
    if found is None:
        return []
    tasks = ngettext(
        "%(late)s of %(num)s open task overdue",
        "%(late)s of %(num)s open tasks overdue",
        found.to_do,
        late=found.late,
    )
    votes = ngettext(
        "%(share)s voted in the last vote",
        "%(share)s voted in the last %(num)s votes",
        found.votes,
        share=f"{100 * found.took_part // max(1, found.could)}%",
    )
    bars = [
        Share(_("Overdue tasks"), url_for("tasks.index", owner="all", show="overdue"), tasks, found.late, found.to_do),
        Share(_("Turnout"), url_for("overview.decisions"), votes, found.took_part, found.could),
    ]
    return [bar for bar in bars if bar.whole]


def _dues(actor: Actor, year: YearTotals, currency: str) -> Share:
    def money(minor: int) -> str:
        return formats.current().money(minor, currency)

    whole = money(year.invoiced_minor)
    if year.received_minor is None:
        said = _("%(all)s invoiced", all=whole)
    elif year.overdue_minor:
        said = _(
            "%(part)s of %(all)s paid, %(late)s overdue",
            part=money(year.received_minor),
            late=money(year.overdue_minor),
            all=whole,
        )
    else:
        said = _("%(part)s of %(all)s paid", part=money(year.received_minor), all=whole)
    href = url_for("dues.index", year=year.year) if may_read_ledger(actor) else url_for("dues.totals")
    return Share(_("Dues %(year)s", year=year.year), href, said, year.received_minor or 0, year.invoiced_minor)


# --- Home: what needs this person, by when.

NOON, EVENING = 12, 18


def _with_day(said: str) -> str:
    """``2026-11-20: Hospitals`` with the day as pages write it."""
    day, colon, label = said.partition(":")
    return f"{formats.current().day(date.fromisoformat(day))}{colon}{label}"


class Kind(NamedTuple):
    """How a pending item of one kind is shown: its headline, where it leads, its icon, the action in words.

    ``headline``: the sentence that the title of the item stands in, or what writes one.
    """

    headline: Any
    endpoint: str
    argument: str
    icon: str
    go: Any

    def told(self, title: str) -> str:
        said = self.headline
        return str(said(title) if callable(said) else said % {"title": title, "name": title, "year": title})


KINDS = {
    "vote": Kind(lazy("Vote: %(title)s"), "votes.show", "vote_id", "vote", lazy("Vote now")),
    "declare": Kind(lazy("Declare the result: %(title)s"), "votes.show", "vote_id", "stamp", lazy("See the result")),
    "call": Kind(lazy("This vote could not open: %(title)s"), "votes.show", "vote_id", "vote", lazy("See why")),
    "key": Kind(
        lazy("Set your passphrase: %(title)s"),
        "secret_ballots.passphrase",
        "vote_id",
        "key-round",
        lazy("Set passphrase"),
    ),
    "unseal": Kind(
        lazy("Open the ballots: %(title)s"), "secret_ballots.ceremony", "vote_id", "lock-open", lazy("Open the ballots")
    ),
    "nomination": Kind(
        lazy("You are nominated: %(title)s"),
        "elections.nomination",
        "option_id",
        "user-plus",
        lazy("Accept or decline"),
    ),
    "seats": Kind(
        lazy("Those elected have no seats yet: %(title)s"),
        "elections.seats",
        "vote_id",
        "user-plus",
        lazy("Assign the seats"),
    ),
    "comment": Kind(
        lazy("Answer the comments: %(title)s"), "discussion.index", "vote_id", "message-square", lazy("Answer")
    ),
    "consultation": Kind(
        lazy("Comment: %(title)s"), "discussion.index", "vote_id", "message-square", lazy("Read the text")
    ),
    "answered": Kind(
        lazy("Answer to your comment: %(title)s"),
        "discussion.index",
        "vote_id",
        "message-square",
        lazy("Read the answer"),
    ),
    "amendment": Kind(
        lazy("Amendments to decide: %(title)s"), "discussion.index", "vote_id", "git-compare", lazy("See amendments")
    ),
    "appointment": Kind(
        lazy("Appointment to confirm: %(name)s"), "people.question", "appointment_id", "users", lazy("Read it")
    ),
    "review": Kind(lazy("Review: %(title)s"), "reviews.show", "review_id", "hourglass", lazy("Answer")),
    "question": Kind(lazy("Reply: %(title)s"), "reviews.show", "review_id", "message-square", lazy("Reply")),
    "deputy": Kind(
        lazy("Nobody can answer for the department: %(title)s"),
        "reviews.show",
        "review_id",
        "user-plus",
        lazy("See why"),
    ),
    "objection": Kind(lazy("Objection: %(title)s"), "reviews.show", "review_id", "shield-alert", lazy("Read it")),
    "task": Kind(lazy("Task: %(title)s"), "tasks.show", "task_id", "list-checks", lazy("Open task")),
    "goal": Kind(lazy("Goal to judge: %(title)s"), "tasks.show", "task_id", "target", lazy("Judge it")),
    "meeting": Kind(lazy("Meeting: %(title)s"), "meetings.show", "meeting_id", "calendar", lazy("See the agenda")),
    "minutes": Kind(
        lazy("Minutes: %(title)s"), "meetings.minutes", "meeting_id", "file-text", lazy("Read the minutes")
    ),
    "approval": Kind(
        lazy("Approve the minutes: %(title)s"), "meetings.minutes", "meeting_id", "stamp", lazy("Read the minutes")
    ),
    "signature": Kind(
        lazy("Sign the minutes: %(title)s"), "meetings.minutes", "meeting_id", "stamp", lazy("Sign them")
    ),
    "held": Kind(
        lazy("Agenda item on hold: %(title)s"),
        "meetings.release",
        "agenda_item_id",
        "shield-alert",
        lazy("See why"),
    ),
    "held_cost": Kind(
        lazy("Paid while on hold: %(title)s"), "budgets.held", "cost_id", "triangle-alert", lazy("See the payment")
    ),
    "overspent": Kind(lazy("Over budget: %(title)s"), "budgets.show", "year", "triangle-alert", lazy("See the budget")),
    "proposal": Kind(
        lazy("Proposed for an agenda: %(title)s"), "meetings.proposals", "", "message-square", lazy("Add to an agenda")
    ),
    "task_declined": Kind(
        lazy("Task declined: %(title)s"), "tasks.show", "task_id", "list-checks", lazy("Find another owner")
    ),
    "task_longer": Kind(lazy("More time requested: %(title)s"), "tasks.show", "task_id", "hourglass", lazy("Answer")),
    "invoice": Kind(
        lambda minor: _("Pay %(amount)s", amount=formats.current().money(int(minor), get_cluster().currency)),
        "dues.mine",
        "",
        "wallet",
        lazy("See how to pay"),
    ),
    "collected": Kind(
        lambda minor: _(
            "We will collect %(amount)s by direct debit",
            amount=formats.current().money(int(minor), get_cluster().currency),
        ),
        "dues.mine",
        "",
        "wallet",
        lazy("See the invoice"),
    ),
    "bank": Kind(
        lambda number: ngettext("%(num)s bank transaction to match", "%(num)s bank transactions to match", int(number)),
        "banking.queue",
        "",
        "banknote",
        lazy("Match"),
    ),
    "mail": Kind(
        lambda number: ngettext(
            "%(num)s e-mail address does not work", "%(num)s e-mail addresses do not work", int(number)
        ),
        "overview.undelivered",
        "",
        "mail",
        lazy("See what to do"),
    ),
    "mail_paused": Kind(
        lambda number: ngettext(
            "No mail goes out: %(num)s mail waits", "No mail goes out: %(num)s mails wait", int(number)
        ),
        "overview.undelivered",
        "",
        "mail",
        lazy("See why"),
    ),
    "alarm": Kind(
        lambda event: ALARMS[Event(event)][0], "installation.alarms", "", "triangle-alert", lazy("See what to do")
    ),
    "witness": Kind(
        lazy("The witness %(name)s refuses to sign"), "witnesses.index", "", "shield-alert", lazy("See why")
    ),
    "recount": Kind(
        lazy("A new count gives another result: %(title)s"),
        "overview.recount",
        "corrected_id",
        "scale",
        lazy("Compare"),
    ),
    "paper_vote": Kind(
        lazy("Confirm a vote on paper: %(title)s"), "paper_votes.show", "paper_vote_id", "scale", lazy("Compare")
    ),
    "year": Kind(lazy("Send the invoices of %(year)s"), "dues.year", "year_id", "receipt-text", lazy("See them")),
    "joiner": Kind(
        lazy("First invoice for %(name)s"), "dues.joiner", "member_id", "receipt-text", lazy("Create invoice")
    ),
    "relief": Kind(lazy("Relief or write-off for %(name)s"), "dues.reliefs", "", "handshake", lazy("Answer")),
    "application": Kind(
        lazy("Application: %(title)s"), "members.application", "application_id", "mail", lazy("Next step")
    ),
    "composition": Kind(
        lambda said: _("Composition below minimum since %(title)s", title=_with_day(said)),
        "members.composition",
        "",
        "triangle-alert",
        lazy("See the minimum"),
    ),
    "guest": Kind(
        lazy("Guest membership ends: %(title)s"), "members.history", "member_id", "users", lazy("Choose a class")
    ),
    "proxy": Kind(
        lazy("%(name)s asks you to vote by proxy"), "proxies.index", "", "handshake", lazy("Accept or decline")
    ),
    "carry": Kind(lazy("Vote by proxy: %(title)s"), "votes.show", "vote_id", "handshake", lazy("Vote now")),
    "interests": Kind(
        lazy("Confirm your interests"), "interests.confirmation", "", "handshake", lazy("See and confirm")
    ),
    "name": Kind(lazy("New name for %(title)s"), "people.privacy", "user_id", "users", lazy("Answer")),
    "vacancy": Kind(lazy("Vacant seat: %(title)s"), "bodies.edit_seat", "seat_id", "landmark", lazy("Fill it")),
    "term": Kind(lazy("Term of office ends: %(title)s"), "bodies.show", "body_id", "landmark", lazy("See the seats")),
    "licence": Kind(lazy("Licence ends: %(title)s"), "members.show", "member_id", "stamp", lazy("See the licence")),
    "commitments": Kind(
        lambda number: ngettext(
            "%(num)s clause of our standards to answer", "%(num)s clauses of our standards to answer", int(number)
        ),
        "standards.commitments",
        "member_id",
        "badge-check",
        lazy("Answer"),
    ),
    "agreement": Kind(
        lazy("Confirm an agreement with %(name)s"), "standards.evidence", "evidence_id", "handshake", lazy("Answer")
    ),
    "no_partner": Kind(
        lazy("Your agreement with %(name)s does not count now"),
        "standards.evidence",
        "evidence_id",
        "handshake",
        lazy("See why"),
    ),
    "returned": Kind(
        lazy("Your evidence was returned: %(title)s"), "standards.evidence", "evidence_id", "undo-2", lazy("See why")
    ),
    "checks": Kind(
        lambda number: ngettext(
            "%(num)s answer of a member to check",
            "%(num)s answers of members to check",
            int(number),
        ),
        "standards.checks",
        "",
        "badge-check",
        lazy("See them"),
    ),
    "engagement": Kind(
        lambda number: ngettext(
            "%(num)s member takes part little, or less than before",
            "%(num)s members take part little, or less than before",
            int(number),
        ),
        "insights.members",
        "",
        "users",
        lazy("See whom to call"),
    ),
    "case": Kind(lazy("Case %(title)s waits for you"), "conduct.show", "case_id", "scale", lazy("Open the case")),
    "case_unkept": Kind(lazy("A case needs somebody else"), "conduct.index", "", "scale", lazy("See why")),
    "law": Kind(lazy("A law used in our standards changes: %(name)s"), "standards.laws", "", "scale", lazy("See it")),
}


@dataclass(frozen=True, slots=True)
class TodoRow:
    """A pending item as the template shows it."""

    headline: str
    href: str
    sub: str
    icon: str
    tone: str
    go: str


@bp.get("/")
@allow(rules.may_open_home)
def home() -> Response:
    """What needs this person, by when: under every role, each line naming for whom."""
    today, current = today_here(), actor()
    others = [capacity for capacity in current_user.capacities if not capacity.current]
    roles = [current, *map(current_user.actor_as, others)]
    cards, items = home_cards(current, today), list_pending(*roles)
    items = sorted(items, key=lambda item: item.kind not in {"alarm", "witness"})  # it has no deadline, and cannot wait
    badges, figures = badges_of(item for item in items if item.role == 0), find_figures(current, today)
    items = with_amounts_asked(items, roles, today)
    to_cast = {item.object_id: item for item in items if item.kind == "vote" and item.role == 0}
    votes = [_vote_line(vote, to_cast.get(vote.id), [current, *others]) for vote in cards.open_votes]
    told = [to_cast.get(vote.id) for vote in cards.open_votes]
    items = [item for item in items if item not in told]
    currency = current_user.cluster.currency
    return page(
        "overview/home.html",
        greeting=_greeting(),
        badges=badges,
        votes=votes,
        prepared=count_prepared(current),
        has_to_vote=any(told),
        pending=[_line(item, [current, *others]) for item in items if not _is_old(item)],
        old=[_line(item, [current, *others]) for item in items if _is_old(item)],
        cards=cards,
        coming=list_held(current.user_id, today) if current.capacity is Capacity.NONE else [],
        deputy_of=current.member_id if current.has(Role.DELEGATE) else None,
        setup=setup_lines(),
        recent=decision_rows(cards.decisions, cards.effects),
        currency=currency,
        daily=daily_work(current),
        dues=_dues(current, figures.dues, currency) if figures and figures.dues else None,
        shares=share_bars(figures),
    )


def _vote_line(vote: Any, item: PendingItem | None, roles: Sequence[Any]) -> TodoRow:
    """An open vote with its turnout; ``need``: the reader has yet to vote."""
    turnout = _("%(part)s of %(all)s have voted", part=vote.took_part, all=vote.could)
    if item is not None:
        line = _line(item, roles)
        return replace(line, sub=f"{line.sub} · {turnout}")
    until = _when(PendingItem("", vote.id, vote.title, "", vote.closes_at, None, 0))
    return TodoRow(vote.title, url_for("votes.show", vote_id=vote.id), f"{until} · {turnout}", "vote", "mute", "")


def _greeting() -> str:
    hour = clock.now().astimezone(clock.zone_of(current_user.cluster.zone)).hour
    name = actor().name
    if hour < NOON:
        return str(_("Good morning, %(name)s", name=name))
    return str(_("Good afternoon, %(name)s", name=name) if hour < EVENING else _("Good evening, %(name)s", name=name))


def _line(item: PendingItem, roles: Sequence[Any]) -> TodoRow:
    """``roles``: the one current now, then the others of this person."""
    kind, role = KINDS[item.kind], roles[item.role]
    arguments: dict[str, Any] = {kind.argument: item.object_id} if kind.argument else {}
    if item.role:
        arguments[AS] = role.key
    whom = _("for %(name)s", name=role.label) if len(roles) > 1 else ""
    detail = str(title_of(item.detail)) if item.kind in {"invoice", "collected"} else item.detail
    if whom and detail == role.label:
        detail = ""
    return TodoRow(
        kind.told(item.title),
        url_for(kind.endpoint, **arguments),
        " · ".join(part for part in (whom, _when(item), detail) if part),
        kind.icon,
        _tone(item),
        str(kind.go),
    )


def _when(item: PendingItem) -> str:
    written, now = formats.current(), clock.now()
    if item.kind == "vote" and item.due_at is not None and item.due_at <= now:
        return str(_("now, in the meeting"))
    if item.due_at is not None:
        distance = written.until(item.due_at, now)
        if item.kind == "meeting":
            return str(_("begins %(moment)s, %(distance)s", moment=written.moment_text(item.due_at), distance=distance))
        return str(_("until %(moment)s, %(distance)s", moment=written.closing_text(item.due_at), distance=distance))
    if item.due_on is not None and item.kind == "invoice":
        distance = written.until(item.due_on, now)
        return str(_("until %(moment)s, %(distance)s", moment=written.day(item.due_on), distance=distance))
    if item.due_on is not None:
        return str(
            _("due %(day)s, %(distance)s", day=written.day(item.due_on), distance=written.until(item.due_on, now))
        )
    return ""


def _days_left(item: PendingItem) -> int | None:
    last = item.due_at - timedelta(microseconds=1) if item.due_at else None  # midnight belongs to the day that ends
    due = item.due_on or (clock.local_day(last, current_user.cluster.zone) if last else None)
    return None if due is None else (due - today_here()).days


def _is_old(item: PendingItem) -> bool:
    days = _days_left(item)
    return days is not None and days < -rules.OLD_DAYS and item.kind != "invoice"  # a debt does not grow stale


def _tone(item: PendingItem) -> str:
    days = _days_left(item)
    if days is None:
        return "bad" if item.kind in {"alarm", "witness"} else ""
    return "bad" if days < 0 else "warn" if days <= rules.SOON_DAYS else ""


def lines_of(items: Sequence[PendingItem], role: Any) -> list[TodoRow]:
    return [_line(item, [role]) for item in items]


# --- What the next one in an office takes over: read from the record, nobody has to write it.


@bp.get("/appointments/<int:appointment_id>/hand-over")
@allow(rules.may_read_handover, appointment=get_appointment)
def hand_over(appointment: Appointment) -> Response:
    """What waits in the office, which meetings come, and who had it before."""
    terms = _holders(appointment)
    known = next((term for term in terms if term.user.id == appointment.user_id), None)
    user = known.user if known else get_user(appointment.user_id)
    label = known.label if known else get_appointment_label(appointment)
    like = replace(acting_in(appointment, actor()), name=user.name, label=label)
    return page(
        "overview/handover.html",
        person=user,
        label=label,
        role=ROLE_NAMES[appointment.role],
        needs=lines_of([item for item in list_pending(like) if item.kind != "case"], like),  # they are confidential
        meetings=list_meetings(like, chosen=MeetingFilter(View.COMING)),
        terms=terms,
        links=may_read_person(actor()),
        role_names=ROLE_NAMES,
        promises=_promises(appointment),
        opens_year=may_read_totals(actor()),
    )


def _promises(post: Appointment) -> list[tuple[str, str]]:
    """(what, address) of the pages with what was promised in this office."""
    found = []
    if post.member_id and "standards.commitments" in current_app.view_functions:  # standards can be left out
        found.append((_("Answers to our standards"), url_for("standards.commitments", member_id=post.member_id)))
    if post.department_id or post.kind is Capacity.STAFF:
        found.append((_("Funds of departments"), url_for("ledger.promises")))
    return found


def acting_in(post: Appointment, reader: Actor) -> Actor:
    """Return the holder of the post as an actor, with the conflicts of interest of ``reader``."""
    return Actor(
        user_id=post.user_id,
        name="",
        capacity=post.kind,
        roles=frozenset({post.role}),
        member_id=post.member_id,
        department_id=post.department_id,
        seat_id=post.seat_id,
        body_id=get_seat(post.seat_id).body_id if post.seat_id else None,
        members=reader.members,
        seats=reader.seats,
    )


def _holders(post: Appointment) -> list[Term]:
    """Everybody who has or had the same office, the newest first."""
    if post.kind is Capacity.SEAT:
        seat = get_seat(post.seat_id or 0)
        return [term for term in list_terms(body_id=seat.body_id) if term.post.seat_id == seat.id]
    return list_terms(member_id=post.member_id, department_id=post.department_id, role=post.role)


# --- Mails that did not arrive: which address, why, and what to do.


@bp.route("/undelivered", methods=["GET", "POST"])
@allow(rules.may_see_undelivered)
def undelivered() -> Response:
    """List the addresses that take no mail; send the mails to one again, or take them off the list."""
    if request.method != "POST":
        return page("overview/undelivered.html", lines=list_undelivered(), pause=find_pause())
    to = request.form.get("to", "")
    if request.form.get("deed") == "settle":
        settle(to)
        flash_message(_("Removed from the list. The mails to %(address)s are not sent.", address=to))
    else:
        send_again(to)
        flash_message(
            _(
                "The mails to %(address)s are sent again. If the server refuses one, it is listed here again.",
                address=to,
            )
        )
    return redirect(url_for(".undelivered"), code=303)


def send_summaries(_arguments: object = None) -> None:
    """On Mondays; nobody gets an empty one."""
    for user in db.session.scalars(select(User).join(SummaryReader).where(User.active.is_(True))).all():
        if today_here().weekday() == MONDAY and (roles := _roles_of(user)) and (items := list_pending(*roles)):
            with translated_for(user), formats.in_zone(get_cluster().zone):
                _write(user, with_amounts_asked(items, roles, today_here()))


def _roles_of(user: User) -> list[Actor]:
    person, found = seat_holder(user.id, 0), dict[str, Actor]()
    for post in list_posts_of(user.id, today_here(), tuple(Role)):
        known = found.setdefault(capacity_of(post), acting_in(post, person))
        found[capacity_of(post)] = replace(known, roles=known.roles | {post.role})
    return list(found.values())


def _write(user: User, items: Sequence[PendingItem]) -> None:
    written, lines = formats.current(), []
    for item in items:
        due = written.closing_text(item.due_at) if item.due_at else written.day(item.due_on) if item.due_on else ""
        lines.append(Item(KINDS[item.kind].told(item.title), note=due))
    subject = ngettext("This week: %(num)s thing waits for you", "This week: %(num)s things wait for you", len(items))
    queue_mail(
        key=f"summary:{today_here().isoformat()}:{user.id}",
        to=user.email,
        subject=subject,
        text=[f"{subject}.", Listing(lines)],
        button=(_("Go to home"), address("/")),
        small=_("No more e-mails of this kind: %(link)s", link=address("/reminders")),
        user_id=user.id,
    )
