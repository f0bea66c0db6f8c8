"""Correct a title that is fixed. Votes are here too, because only this package knows the words of competition law."""

from sqlalchemy import select

from govern.database.titles import CorrectableTitle
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.rules.competition import sensitive_words
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision, Motion, Vote


def correct_meeting_title(actor: Actor, meeting: Meeting, title: str) -> None:
    _correct(actor, meeting, title, logged_as=("meeting", meeting.id))


def correct_item_title(actor: Actor, item: AgendaItem, title: str) -> None:
    _correct(actor, item, title, logged_as=("agenda_item", item.id))


def correct_vote_title(actor: Actor, vote: Vote, title: str) -> None:
    """Correct the title of a vote or an election, and of its decision once it has one."""
    # Declaring copies the correction into the decision, so the two wait for each other.
    db.session.refresh(vote, with_for_update=True)
    motion = db.session.get_one(Motion, vote.motion_id)
    decision = db.session.scalar(select(Decision).filter_by(vote_id=vote.id))
    _correct(actor, decision or motion, title, logged_as=("vote", vote.id))
    # A decision on paper can have another title than the draft that it put in force.
    if decision is not None and decision.title == motion.title:
        motion.corrected_title = decision.corrected_title
        motion.title_corrected_on = decision.title_corrected_on


def _correct(actor: Actor, row: CorrectableTitle, title: str, *, logged_as: tuple[str, int]) -> None:
    """Store the correction. Typing the original title again removes it."""
    db.session.refresh(row, with_for_update=True)
    title = " ".join(title.split())
    if title == row.shown_title:
        return
    _check_competition(row.title, title)
    kind, key = logged_as
    record(actor, "title.corrected", kind, key, before={"title": row.shown_title}, after={"title": title})
    if title == row.title:
        row.corrected_title = None
        row.title_corrected_on = None
    else:
        row.corrected_title = title
        row.title_corrected_on = today_here()


def _check_competition(original: str, title: str) -> None:
    """Refuse words that would have needed a release: that was given, or not needed, for the original alone."""
    known = sensitive_words(original)
    added = [word for word in sensitive_words(title) if word not in known]
    if added:
        raise InputError(
            _(
                "You cannot use a correction to add words that would need a competition law check: %(words)s.",
                words=", ".join(added),
            )
        )
