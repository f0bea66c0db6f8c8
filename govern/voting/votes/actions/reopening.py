"""Opening further calls when their time has come, as the clock."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster, in_cluster_language
from govern.services.jobs.actions import do_each
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.bylaws.rules.schedule import later
from govern.voting.votes import signals
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.models import Vote, VoteCall
from govern.voting.votes.queries.life import find_call, list_waiting_calls
from govern.voting.votes.queries.records import get_motion, get_vote


def list_due_calls() -> list[int]:
    """Keys of the prepared further calls whose time has come and whose words are still the same."""
    now = clock.now()
    return [each.vote_id for each in list_waiting_calls() if each.opens_at <= now and not each.trouble]


def open_due_calls() -> int:
    """Open what is due, for the worker: each in a transaction of its own; returns how many."""
    return do_each("vote to open", list_due_calls(), open_call)


def open_call(vote_id: int) -> None:
    """Open a further call as the clock, for the days of its rule; what stands against it is kept."""
    call, vote = find_call(vote_id), get_vote(vote_id)
    if call is None:
        raise AssertionError("only further calls are opened by the clock")
    if changed := _changed(call, vote):
        call.trouble = in_cluster_language(changed)
        db.session.flush()
        return
    terms = terms_of(get_vote(call.earlier_id))
    days = terms.second_call.opening_days if terms.second_call else get_profile(vote.profile_id).opening_days
    try:
        closes_at = later(clock.now(), days, get_cluster().zone)
        open_vote(SYSTEM, vote, closes_at=closes_at)
    except (RuleBrokenError, InputError) as refused:
        call.trouble = in_cluster_language(refused)
        db.session.flush()


def _changed(call: VoteCall, vote: Vote) -> str:
    """That something is no longer as the earlier call asked it, or nothing."""
    if sha256_hex(get_motion(vote.motion_id).text.encode()) != call.text_hash:
        return _("The text was changed, so this is a new first vote. Open it yourself when it is ready.")
    kind = signals.vote_kinds.find(vote.kind)
    if kind and not kind.repeats(kind.get(vote), call.earlier_id):
        return _("The options were changed, so this is a new first vote. Open it yourself when it is ready.")
    return ""
