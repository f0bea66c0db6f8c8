"""What opening freezes of a vote between options, and the lot it draws."""

from functools import partial

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries import get_contest
from govern.voting.elections.rules import Order, check_ready, draw, seed_of
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.rules.course import VoteKind


def freeze_contest(actor: Actor, vote: Vote, planned: Opening, roll_hash: str) -> None:
    """For votes' signal opened: fix method, options and seats, draw the lot, and publish both in the log.

    Before anybody can cast a ballot. Those whom the by-law bars are left off it.
    """
    if vote.kind is not VoteKind.OPTIONS:
        return
    sheet = get_contest(vote.id)
    for option in sheet.options:
        if option.id in planned.asked.barred:
            _bar(actor, vote, option, planned.asked.barred[option.id])
    check_ready([(option.label, option.standing) for option in sheet.able])
    contest, standing = sheet.contest, sheet.standing
    for number, option in enumerate(standing, 1):
        option.number = number
    contest.frozen = canonical_text(sheet.frozen)
    contest.frozen_hash, contest.roll_hash = sha256_hex(contest.frozen.encode()), roll_hash
    contest.seed = seed_of(contest.frozen_hash, vote.text_hash, roll_hash, contest.public_input)
    labels = [option.label for option in standing]
    contest.tie_order = canonical_text(draw(contest.seed, "tie", labels))
    by_lot = contest.order_rule is Order.RANDOM
    shown = draw(contest.seed, "order", labels) if by_lot else list(range(1, len(labels) + 1))
    contest.shown_order = canonical_text(shown)
    db.session.flush()
    after = {
        name: getattr(contest, name) for name in ("frozen_hash", "public_input", "seed", "tie_order", "shown_order")
    }
    record(actor, "contest.frozen", "vote", vote.id, after=after)


def _bar(actor: Actor, vote: Vote, option: ContestOption, why: str) -> None:
    """Leave a candidate off the ballot and tell it; the log does not say why, which is between it and its member."""
    option.barred = in_cluster_language(why)
    record(actor, "nomination.barred", "vote", option.vote_id, after={"option": option.label})
    if option.user_id is not None:
        mails.tell(vote, [mails.reader(option.user_id)], f"barred-{option.id}", partial(_barred, why))


def _barred(why: str) -> mails.Letter:
    said = _("The vote has opened. By its rule only persons whose members can all vote themselves can be elected.")
    then = _("Once that is settled you can be nominated again.")
    return mails.Letter(_("You are not a candidate"), f"{said}\n\n{why}\n\n{then}")
