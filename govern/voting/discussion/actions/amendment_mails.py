"""The emails about an amendment: to the secretariat when it is proposed, and to its author when it is settled."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.texts import caseless
from govern.people.accounts.queries.people import list_held, list_holders
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.shape import Fact, Facts, Part, Quote
from govern.texts import plain
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.amendments import describe_decider
from govern.voting.discussion.rules.amendments import AmendmentState
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.roll import roll_of_prepared
from govern.voting.votes.queries.votes import votes_of
from govern.voting.votes.queries.wording import readable

FATES = {
    AmendmentState.ADOPTED: _l("Your amendment has been adopted"),
    AmendmentState.REJECTED: _l("Your amendment has not been adopted"),
    AmendmentState.WITHDRAWN: _l("Your amendment has been withdrawn"),
    AmendmentState.FALLEN: _l("Your amendment has lapsed"),
}


def tell_secretariat(actor: Actor, vote: Vote, amendment: Amendment) -> None:
    """Email the secretariat a new amendment, which keeps the vote from opening until it is decided."""

    def write() -> mails.Letter:
        message = _(
            "%(name)s has proposed amendment %(number)s. It must be decided before the vote can open.",
            name=amendment.organisation or amendment.author,
            number=amendment.number,
        )
        words: list[Part] = [
            Quote(plain(readable(amendment.old_text)), _("Current version")),
            Quote(plain(readable(amendment.new_text)) or _("The clause is deleted."), _("Proposed")),
            Quote(amendment.reason, _("Reason")),
        ]
        return mails.Letter(_("New amendment"), message, _("See the amendment"), _path(vote, amendment), inside=words)

    readers = [(user, Capacity.STAFF.value) for user in list_holders({Role.SECRETARIAT}, today_here())]
    mails.tell(vote, _others_who_may_read(actor, vote, readers), f"amendment-{amendment.id}-proposed", write)


def tell_author(actor: Actor, amendment: Amendment) -> None:
    """Email those who proposed an amendment what became of it and who decided that, unless its author did."""
    # The secretariat only types what others move, so those others are still told.
    if actor.user_id == amendment.user_id and not actor.is_staff:
        return
    vote = votes_of(amendment.motion_id)[-1]

    def write() -> mails.Letter:
        subject = str(FATES[amendment.state])
        label, name = describe_decider(amendment, vote)
        parts: list[Part] = [
            f"{subject}.",
            Facts([Fact(_("Amendment"), str(amendment.number)), Fact(label, name, wraps=True)]),
        ]
        if amendment.state in {AmendmentState.WITHDRAWN, AmendmentState.FALLEN}:
            parts.append(Quote(amendment.outcome, _("Reason")))
        return mails.Letter(subject, parts, _("See the amendment"), _path(vote, amendment))

    # An annulled result makes the amendment undecided again, so it can be settled more than once.
    fate = mails.answer_key(amendment.state, amendment.vote_id, amendment.settled_at)
    readers = _others_who_may_read(actor, vote, _list_proposers(vote, amendment))
    mails.tell(vote, readers, f"amendment-{amendment.id}-settled-{fate}", write)


def _list_proposers(vote: Vote, amendment: Amendment) -> list[mails.Reader]:
    """Return who votes for the member or the seat that an amendment names, and its author while that person votes."""
    today = today_here()
    roll = roll_of_prepared(vote, get_profile(vote.profile_id), today)
    proposer = caseless(amendment.organisation)
    electors = [(line.member_id, line.seat_id) for line in roll if caseless(line.label) == proposer]
    readers = list(mails.list_readers(electors))
    if any(appointment.role in VOTING_ROLES for appointment, _label in list_held(amendment.user_id, today)):
        readers.append(mails.reader(amendment.user_id, amendment.organisation))
    return readers


def _others_who_may_read(actor: Actor, vote: Vote, readers: list[mails.Reader]) -> list[mails.Reader]:
    """Leave out whoever acted, and those whom a conflict of interest keeps from the discussion."""
    return [(user, role) for user, role in readers if user.id != actor.user_id and mails.may_read_words(user, vote)]


def _path(vote: Vote, amendment: Amendment) -> str:
    return f"/votes/{vote.id}/amendments/{amendment.id}"
