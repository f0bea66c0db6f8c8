"""Freezing a contest and drawing its lot when the vote opens."""

from dataclasses import replace
from functools import partial

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries.candidates import list_just_elected
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.contests import Order
from govern.voting.elections.rules.drafts import check_ready
from govern.voting.elections.rules.lots import draw, seed_of
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.rules.lifecycle import VoteKind


def freeze_contest(actor: Actor, vote: Vote, planned: Opening, roll_hash: str) -> None:
    """Fix the method, options and seats of a vote that opens, draw the lot, and publish both in the log.

    This happens before anybody can cast a ballot, so nobody can choose a lot that suits the result.
    """
    if vote.kind is not VoteKind.OPTIONS:
        return
    detail = get_contest(vote.id)
    just_elected = list_just_elected(detail)
    for option in detail.options:
        if option.id in planned.asked.barred:
            _bar_candidate(actor, vote, option, planned.asked.barred[option.id], has_seat=option.id in just_elected)
    check_ready([(option.label, option.standing) for option in detail.eligible])
    detail = replace(detail, conditions=planned.asked.conditions, particulars=planned.asked.particulars)
    contest = detail.contest
    for number, option in enumerate(detail.standing, 1):
        option.number = number
    contest.frozen = canonical_text(detail.frozen)
    contest.frozen_hash = sha256_hex(contest.frozen.encode())
    contest.roll_hash = roll_hash
    contest.seed = seed_of(contest.frozen_hash, vote.text_hash, roll_hash, contest.public_input)
    labels = [option.label for option in detail.standing]
    contest.tie_order = canonical_text(draw(contest.seed, "tie", labels))
    if contest.order_rule is Order.RANDOM:
        ballot_order = draw(contest.seed, "order", labels)
    else:
        ballot_order = list(range(1, len(labels) + 1))
    contest.shown_order = canonical_text(ballot_order)
    db.session.flush()
    after = {
        "frozen_hash": contest.frozen_hash,
        "public_input": contest.public_input,
        "seed": contest.seed,
        "tie_order": contest.tie_order,
        "shown_order": contest.shown_order,
    }
    record(actor, "contest.frozen", "vote", vote.id, after=after)


def _bar_candidate(actor: Actor, vote: Vote, option: ContestOption, why: str, *, has_seat: bool) -> None:
    """Leave a candidate off the ballot and email it why. The log omits the reason, which concerns only its member."""
    option.barred = in_cluster_language(why)
    record(actor, "nomination.barred", "vote", option.vote_id, after={"option": option.label})
    if option.user_id is not None:
        mails.tell(
            vote, [mails.reader(option.user_id)], f"barred-{option.id}", partial(_write_barred, why, has_seat=has_seat)
        )


def _write_barred(why: str, *, has_seat: bool) -> mails.Letter:
    if has_seat:
        return mails.Letter(_("You are not a candidate"), why)
    text = _(
        "The vote has opened. Under the rule for this vote, a person can be elected only if every member they "
        "represent is eligible to vote."
    )
    then = _("Once this problem has been resolved, you can be nominated again.")
    return mails.Letter(_("You are not a candidate"), f"{text}\n\n{why}\n\n{then}")
