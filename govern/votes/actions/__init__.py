"""What is done to rules, motions and votes."""

from govern.votes.actions.annulling import annul_decision
from govern.votes.actions.casting import cast_and_store, cast_ballot, cast_by_key
from govern.votes.actions.declaring import declare, declare_due
from govern.votes.actions.lifetime import announce_vote, check_extension, extend_vote, withdraw_vote
from govern.votes.actions.motions import draft_motion, revise_motion
from govern.votes.actions.opening import change_profile, open_vote, prepare_vote
from govern.votes.actions.proposing import draft_with_motion
from govern.votes.actions.recusals import contest as contest_recusal
from govern.votes.actions.recusals import rule_on as rule_on_recusal
from govern.votes.actions.recusals import tell_recused
from govern.votes.actions.reopening import open_call, open_due_calls

__all__ = [
    "announce_vote",
    "annul_decision",
    "cast_and_store",
    "cast_ballot",
    "cast_by_key",
    "change_profile",
    "check_extension",
    "contest_recusal",
    "declare",
    "declare_due",
    "draft_motion",
    "draft_with_motion",
    "extend_vote",
    "open_call",
    "open_due_calls",
    "open_vote",
    "prepare_vote",
    "revise_motion",
    "rule_on_recusal",
    "tell_recused",
    "withdraw_vote",
]
