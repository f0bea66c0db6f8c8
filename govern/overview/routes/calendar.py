"""What somebody is sent: reminders and the private calendar."""

from collections.abc import Iterable, Sequence
from datetime import UTC, timedelta
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.config import address
from govern.extensions import csrf
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Role
from govern.kernel.errors import NotFoundError
from govern.meetings.actions.invitations import event_of
from govern.meetings.queries.attendance import list_own_meetings
from govern.overview.routes import bp
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.terms import list_posts_of
from govern.people.accounts.rules import is_signed_in
from govern.people.bodies.queries import get_seat
from govern.services.cluster.queries import get_cluster, translated_for
from govern.services.notifications.actions import queue
from govern.services.notifications.forms import MEANINGS, NAMES, MailsForm
from govern.services.notifications.rules import MailKind
from govern.tasks.models import Task
from govern.tasks.queries import list_kept, list_owed
from govern.tasks.rules import ANSWERING_ROLES, SECRETARIAT, Owner
from govern.voting.votes.queries.access import seat_holder
from govern.voting.votes.queries.lists import count_extensions, list_closings
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.rules.access import may_see
from govern.web.access import actor, allow, public
from govern.web.forms import editing, flash_message, submitted
from govern.web.pages import page

# --- One person's calendar: its meetings, the closings of its votes, and the days on which its tasks are due.

if TYPE_CHECKING:
    from icalendar import Event

PRODUCT = "-//Govern//Calendar//EN"
SHOWN_AS = timedelta(minutes=30)
"""How long the entry of a closing is: programs refuse, or hide, what takes no time."""


@bp.get("/votes/<int:vote_id>/closing.ics")
@allow(may_see, vote=get_vote_detail)
def closing(vote: VoteDetail) -> Response:
    """The closing of a vote as a calendar entry; there is none before it opens."""
    if vote.vote.closes_at is None:
        raise NotFoundError
    return _calendar(_closings([(vote.vote, vote.motion.title, vote.body_name)]), f"vote-{vote.vote.id}.ics")


@bp.get("/calendar/<token>.ics")
@public("Whoever holds a person's private calendar address may read its days")
def calendar(token: str) -> Response:
    """What its owner is called to; what is withdrawn or cancelled is struck out."""
    cluster, owner = get_cluster(), get_user(queue.feed_owner(token))
    posts = list_posts_of(owner.id, clock.today(cluster.zone), tuple(Role))
    voting = [post for post in posts if post.role in VOTING_ROLES]
    members, seats = ([key for post in voting if (key := getattr(post, name))] for name in ("member_id", "seat_id"))
    with translated_for(owner):
        meetings = [event_of(meeting) for meeting in list_own_meetings(owner.id)] if owner.active else []
        closings = _closings([tuple(row) for row in list_closings(members, seats)])
        return _calendar([*meetings, *closings, *map(_task, _owed(owner.id, posts))], "govern.ics")


def _owed(user_id: int, posts: Iterable[Any]) -> list[Task]:
    tasks = list_owed(_owners(posts))
    body_id = next((task.body_id for task in tasks if task.body_id), None)
    kept = list_kept(seat_holder(user_id, body_id), [task.id for task in tasks]) if body_id else set()
    return [task for task in tasks if task.id not in kept]


def _owners(posts: Iterable[Any]) -> set[Owner]:
    """For whom the holder of these posts answers."""
    found = set()
    for post in posts:
        if post.seat_id:
            found.add(Owner(body_id=get_seat(post.seat_id).body_id))
        elif post.role in ANSWERING_ROLES:
            found.add(Owner(member_id=post.member_id))
        elif post.role is Role.LIAISON:
            found.add(Owner(department_id=post.department_id))
        elif post.role is Role.SECRETARIAT:
            found.add(SECRETARIAT)
    return found


def _closings(lines: Sequence[tuple[Any, ...]]) -> "list[Event]":
    """(vote, title, label) as entries that end at the closing and replace those imported earlier (RFC 5546)."""
    from icalendar import Alarm  # noqa: PLC0415 - 4 MB for one page

    found, extended = [], count_extensions([vote.id for vote, _title, _label in lines])
    for vote, title, label in lines:
        withdrawn = vote.withdrawn_at is not None
        said = _("Vote withdrawn: %(title)s", title=title) if withdrawn else _("Vote closes: %(title)s", title=title)
        event = _event(f"vote-{vote.id}", url_for("votes.show", vote_id=vote.id), said, label)
        event.add("sequence", extended.get(vote.id, 0) + withdrawn)
        event.add("status", "CANCELLED" if withdrawn else "CONFIRMED")
        event.add("dtstart", (vote.closes_at - SHOWN_AS).astimezone(UTC))
        event.add("dtend", vote.closes_at.astimezone(UTC))
        if not withdrawn:
            alarm = Alarm()
            alarm.add("action", "DISPLAY")
            alarm.add("description", said)
            alarm.add("trigger", -timedelta(days=1))
            event.add_component(alarm)
        found.append(event)
    return found


def _task(task: Any) -> "Event":
    said = _("Task due: %(title)s", title=task.title)
    event = _event(f"task-{task.id}", url_for("tasks.show", task_id=task.id), said, task.source_label)
    event.add("dtstart", task.due_on)
    event.add("dtend", task.due_on + timedelta(days=1))
    return event


def _event(key: str, path: str, said: str, label: str) -> "Event":
    from icalendar import Event  # noqa: PLC0415

    event, link = Event(), address(path)
    event.add("uid", f"{key}@{urlsplit(link).hostname}")
    event.add("dtstamp", clock.now())
    event.add("summary", said)
    event.add("url", link)
    event.add("description", f"{label}\n{link}".strip())
    event.add("transp", "TRANSPARENT")
    return event


def _calendar(events: "Iterable[Event]", name: str) -> Response:
    from icalendar import Calendar  # noqa: PLC0415

    found = Calendar()
    for key, value in (("prodid", PRODUCT), ("version", "2.0"), ("method", "PUBLISH")):
        found.add(key, value)
    for event in events:
        found.add_component(event)
    response = Response(bytes(found.to_ical()), mimetype="text/calendar")
    response.headers["Content-Disposition"] = f"attachment; filename={name}"
    return response


# --- What somebody is sent: reminders, the private calendar, and the way out of both without signing in.


@bp.route("/reminders", methods=["GET", "POST"])
@allow(is_signed_in)
def reminders() -> Response:
    """Choose the kinds of mails, and show the calendar's address."""
    me = actor().user_id
    kinds = [kind.value for kind in set(MailKind) - queue.list_unwanted(me)]
    form = editing(MailsForm, kinds=kinds, weekly=queue.wants_summary(me))

    def act() -> None:
        queue.choose_mails(me, {kind for kind in MailKind if kind.value in (form.kinds.data or ())})
        queue.choose_summary(me, wanted=form.weekly.data)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".reminders"), code=303)
    return page("overview/reminders.html", form=form, meanings=MEANINGS, feed=queue.feed_address(me))


@bp.post("/reminders/calendar")
@allow(is_signed_in)
def feed_update() -> Response:
    if request.form.get("feed") == "off":
        queue.end_feed(actor().user_id)
        flash_message(_("The calendar address does not work any more."))
    else:
        queue.renew_feed(actor().user_id)
        flash_message(_("Your calendar address is ready. An earlier one does not work any more."))
    return redirect(url_for(".reminders"), code=303)


@bp.route("/unsubscribe/<token>", methods=["GET", "POST"])
@csrf.exempt  # type: ignore[untyped-decorator]  # mail programs send it by themselves; the address is the proof
@public("Whoever holds the link from a mail may do what it offers")
def unsubscribe(token: str) -> Response:
    """No more mails of this kind for the person the address was made for."""
    user_id, kinds = queue.unsubscriber(token)
    if request.method == "POST":
        queue.choose_mails(user_id, set(MailKind) - queue.list_unwanted(user_id) - kinds)
    wanted = kinds - queue.list_unwanted(user_id)
    return page(
        "overview/unsubscribe.html", token=token, kinds=[name for kind, name in NAMES.items() if kind in wanted]
    )
