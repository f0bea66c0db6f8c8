"""What departments are told of a discussion on what they review."""

from collections.abc import Collection

from flask_babel import gettext as _
from flask_babel import ngettext

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.queries.people import list_holders
from govern.people.accounts.rules import capacity_key
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.actions.queue import closing_text
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.discussion.models import Discussion
from govern.voting.discussion.queries import find_window, list_concerned
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote
from govern.voting.votes.rules.course import VoteKind


def keep_last_day(vote: Vote) -> Discussion:
    """Write down until when liaisons may comment, for their home."""
    db.session.flush()
    kept = db.session.get(Discussion, vote.motion_id) or Discussion(motion_id=vote.motion_id, grace_days=0)
    kept.grace_at = find_window(vote, terms_of(get_profile(vote.profile_id))).grace_at
    db.session.add(kept)
    db.session.flush()
    return kept


def tell_departments(vote: Vote, by_mail: bool) -> None:  # noqa: FBT001 - the shape of votes.signals.announced
    """Notice goes to the liaisons of each department that reviews part of the motion; to staff where it has none."""
    if vote.kind is not VoteKind.MOTION:
        return
    end = keep_last_day(vote).grace_at
    if not by_mail:
        return
    for department_id, name, codes in list_concerned(vote.motion_id):
        liaisons = list_holders({Role.LIAISON}, today_here(), department_id=department_id)
        readers = [(user, capacity_key(Capacity.LIAISON, department_id)) for user in liaisons]
        readers = readers or [(user, Capacity.STAFF.value) for user in list_holders({Role.SECRETARIAT}, today_here())]
        until = "" if end is None else closing_text(end, get_cluster().zone)
        key = f"vote-{vote.id}-consulted-{department_id}-{vote.announced_at:%Y%m%d%H%M%S}"
        mails.tell(vote, readers, key, lambda: _consulted(name, codes, until, vacant=not liaisons))  # noqa: B023 - called at once


def _consulted(department: str, codes: Collection[str], until: str, *, vacant: bool) -> mails.Letter:
    said = ngettext(
        "The %(department)s will review %(codes)s if this text is adopted.",
        "The %(department)s will review %(codes)s if this text is adopted.",
        len(codes),
        department=department,
        codes=", ".join(codes),
    )
    asked = (
        _("Its comments count until %(until)s.", until=until) if until else _("It may comment until the vote opens.")
    )
    parts = [said, asked, _("The department has no representative now. Name one.") if vacant else ""]
    subject = _("Comment by %(until)s", until=until) if until else _("Open to your comments")
    return mails.Letter(subject, " ".join(filter(None, parts)), _("Read and discuss the text"))
