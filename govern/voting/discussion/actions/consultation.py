"""Setting how long comments are taken, and inviting the departments that review the motion to comment."""

from collections.abc import Collection, Sequence
from datetime import datetime
from functools import partial

from flask_babel import gettext as _
from flask_babel import ngettext

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.invited import Invitation, list_invited_to_act
from govern.people.accounts.queries.people import list_holders
from govern.people.accounts.rules.appointments import capacity_key
from govern.services.audit.actions import record
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_department_by_id, list_departments, today_here
from govern.services.notifications.actions.formats import closing_text, link
from govern.services.notifications.queries import was_queued
from govern.services.notifications.rules.shape import Item, Listing
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.discussion.models import Discussion
from govern.voting.discussion.queries.forum import Forum, find_window, list_concerned
from govern.voting.discussion.rules.comments import MOST_GRACE
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.notice import describe_revision
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.briefs import enclose_brief, path_of_brief
from govern.voting.votes.queries.documents import list_documents, name_documents
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.queries.wording import tell_changes
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState


def store_liaisons_deadline(vote: Vote) -> Discussion:
    """Work out and store until when liaisons may comment, so that their Home page can query it."""
    db.session.flush()
    discussion = db.session.get(Discussion, vote.motion_id) or Discussion(motion_id=vote.motion_id, grace_days=0)
    discussion.grace_at = find_window(vote, terms_of(get_profile(vote.profile_id))).grace_at
    db.session.add(discussion)
    db.session.flush()
    return discussion


def tell_departments(vote: Vote, by_mail: bool) -> None:  # noqa: FBT001 - the shape of votes.signals.announced
    """When notice of a motion is given, invite each department that would review a part of it to comment."""
    if vote.kind is not VoteKind.MOTION:
        return
    end = store_liaisons_deadline(vote).grace_at
    if not by_mail:
        return
    for department_id, _name, codes in list_concerned(vote.motion_id):
        liaisons = list_holders({Role.LIAISON}, today_here(), department_id=department_id)
        invited = _list_invited_liaisons(department_id)
        if liaisons or invited:
            readers = [(user, capacity_key(Capacity.LIAISON, department_id)) for user in liaisons]
        else:
            # The secretariat gets the email instead, and is asked to name a liaison.
            readers = [(user, Capacity.STAFF.value) for user in list_holders({Role.SECRETARIAT}, today_here())]
        until = ""
        if end is not None:
            until = closing_text(end)
        # The time is part of the key, so that a second notice is sent again.
        key = f"vote-{vote.id}-consulted-{department_id}-{vote.announced_at:%Y%m%d%H%M%S}"
        department = get_department_by_id(department_id)
        write = partial(_write_consultation, vote, department, codes, until, vacant=not (liaisons or invited))
        mails.tell(vote, readers, key, write, invited)


def _list_invited_liaisons(department_id: int) -> Sequence[Invitation]:
    return list_invited_to_act(Appointment.department_id == department_id, today_here())


def _write_consultation(
    vote: Vote, department: Department, codes: Collection[str], until: str, *, vacant: bool
) -> mails.Letter:
    will_review = ngettext(
        "The %(department)s will review %(codes)s if this text is adopted.",
        "The %(department)s will review %(codes)s if this text is adopted.",
        len(codes),
        department=department.name,
        codes=", ".join(codes),
    )
    sentences = [will_review]
    if until:
        subject = _("Send your comments by %(until)s", until=until)
        sentences.append(
            _("The department's comments will be taken into account if they are made by %(until)s.", until=until)
        )
    else:
        subject = _("Open for your comments")
        sentences.append(_("The department may comment until the vote opens."))
    if vacant:
        sentences.append(_("The department currently has no liaison. Appoint one."))
    changes = describe_revision(vote) + tell_changes(get_motion(vote.motion_id))
    brief = Item(_("Text and documents in a single PDF"), link=link(path_of_brief(vote.id, department.id), ""))
    return mails.Letter(
        subject,
        " ".join(sentences),
        _("Read and discuss the text"),
        inside=[*changes, *name_documents(list_documents(vote.motion_id)), Listing([brief])],
        enclosure=enclose_brief(vote.id, department.id),
    )


def tell_departments_of_withdrawal(vote: Vote, reason: str) -> None:
    """Tell the liaisons of each department that was invited to comment, even if the text no longer concerns it."""
    if vote.room is not None:
        # The chair takes back one round of voting, and the text stays on the agenda.
        return
    if vote.confidential:
        # It has been closed to the departments since they were asked.
        return

    def write() -> mails.Letter:
        message = _("The vote on this text has been withdrawn. No further comments are needed from your department.")
        reason_line = _("Reason: %(reason)s", reason=reason)
        return mails.Letter(_("Vote withdrawn"), message, inside=reason_line if reason else "")

    for department in list_departments():
        if was_queued(f"vote-{vote.id}-consulted-{department.id}-"):
            liaisons = list_holders({Role.LIAISON}, today_here(), department_id=department.id)
            readers = [(user, capacity_key(Capacity.LIAISON, department.id)) for user in liaisons]
            mails.tell(
                vote, readers, f"vote-{vote.id}-withdrawn-{department.id}", write, _list_invited_liaisons(department.id)
            )


def set_window(actor: Actor, forum: Forum, *, closes_at: datetime | None, grace_days: int) -> None:
    """Take comments until ``closes_at``, the first instant too late, and from liaisons ``grace_days`` longer.

    The by-law's own consultation still holds if it is longer.
    """
    vote = lock_vote(forum.vote.id)
    if forum.state is not VoteState.PREPARED:
        raise RuleBrokenError(_("The vote has opened. New comments will be saved for the next review."))
    if closes_at is not None and closes_at <= clock.now():
        raise InputError(_("This date has passed. Choose a later one."))
    if not 0 <= grace_days <= MOST_GRACE:
        raise InputError(
            _("The number of extra days for departments must be between 0 and %(MOST_GRACE)s.", MOST_GRACE=MOST_GRACE)
        )
    discussion = db.session.get(Discussion, vote.motion_id) or Discussion(motion_id=vote.motion_id)
    discussion.closes_at = closes_at
    discussion.grace_days = grace_days
    db.session.add(discussion)
    store_liaisons_deadline(vote)
    after = {"closes_at": closes_at, "grace_days": grace_days}
    record(actor, "discussion.window_set", "vote", vote.id, after=after)
