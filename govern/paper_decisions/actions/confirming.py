"""The second person confirms what was entered, and it comes into the register and into force."""

from collections.abc import Sequence

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.paper_decisions.actions.entering import lock_numbers, pass_numbers
from govern.paper_decisions.actions.register import add_to_register
from govern.paper_decisions.queries import find_keeping_body, get_draft_kind, list_closed_entries, list_entries
from govern.paper_decisions.second_person import describe_paper_request
from govern.paper_decisions.signals import taken_back
from govern.people.accounts.actions.requests import tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_holders
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.mails.readers import chairs
from govern.services.attachments.actions import copy_papers
from govern.services.attachments.queries import find_place, papers_of
from govern.services.cluster.queries import today_here
from govern.tasks.handlers import meet_objections
from govern.voting.bylaws.actions import paper_votes
from govern.voting.bylaws.models import PaperVote, RuleProfile
from govern.voting.bylaws.queries.profiles import choose_for, list_in_force
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision, PaperDecision
from govern.voting.votes.queries.decisions import list_entries_behind
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_vote


def confirm(actor: Actor, paper_vote: PaperVote, *, seen: str | None = None) -> None:
    """Confirm all decisions of a paper vote, or none. ``seen``: the mark of the minutes that the actor compared."""
    lock_numbers()
    check_reads_all(actor, paper_vote)
    # Once it is confirmed, this would describe a request to undo it.
    request = describe_paper_request(paper_vote)
    if actor.user_id in request.conflicted_ids:
        raise RuleBrokenError(_("You are one of those elected, so somebody else must confirm this election."))
    entries = list_entries(paper_vote)
    also_told = list_also_told(actor, paper_vote)
    paper_votes.confirm(actor, paper_vote, seen=seen, kept_by=find_keeping_body(paper_vote), also_told=also_told)
    # Again, because the numbering may have been set back since they were entered.
    pass_numbers(actor, entries)
    rules = list_in_force(today_here())
    for entry in entries:
        if entry.draft_kind:
            decision = _adopt_draft(actor, entry, rules)
        else:
            motion = draft_motion(actor, title=entry.title, text=entry.text or entry.title, mover="", subjects=[])
            entry.motion_id = motion.id
            decision = add_to_register(actor, entry, _choose_rule("ordinary", entry.body_id, rules).id)
        if len(entries) == 1:
            _gather_documents(actor, paper_vote, decision)
    tell_asker_of_agreement(actor, request)


def list_also_told(actor: Actor, paper_vote: PaperVote) -> list[User]:
    """Return who hears of a vote on paper beside its voters: the board's chair and, of a budget, the treasurer."""
    readers: list[User] = []
    if find_keeping_body(paper_vote) is None:
        readers += [chair.user for chair in chairs()]
    if any(entry.draft_kind == "budget" for entry in list_entries(paper_vote)):
        readers += list_holders({Role.TREASURER}, today_here())
    return [user for user in readers if user.id != actor.user_id]


def drop(actor: Actor, paper_vote: PaperVote) -> None:
    """Turn down what was entered, or take it back. Its drafts stay drafts."""
    check_reads_all(actor, paper_vote)
    paper_votes.refuse(actor, paper_vote)
    tell_asker_of_refusal(actor, describe_paper_request(paper_vote))
    taken_back.send(actor, paper_vote)


def check_reads_all(actor: Actor, paper_vote: PaperVote) -> None:
    """Refuse a second person who may not read what they would vouch for."""
    if list_closed_entries(actor, paper_vote):
        raise RuleBrokenError(
            _(
                "You do not have access to part of this record. The chair of the governing body concerned or "
                "somebody in the secretariat must deal with it."
            )
        )


def _adopt_draft(actor: Actor, entry: PaperDecision, rules: Sequence[RuleProfile]) -> Decision:
    kind = get_draft_kind(entry.draft_kind)
    if kind.describe(entry.draft_id) != (entry.title, entry.text):
        raise RuleBrokenError(
            _("The draft has changed since this record was entered. Withdraw the record and enter it again.")
        )
    kind.check(entry)
    motion = kind.adopt(actor, entry)
    entry.motion_id = motion.id
    rule = _choose_rule(kind.purpose, entry.body_id, rules)
    decision = add_to_register(actor, entry, rule.id)
    if not entry.paper_vote.earlier:
        # Deciding on paper must be no way around the departments.
        vote = get_vote(decision.vote_id)
        subjects = subjects_of(motion.id)
        start_reviews(decision, vote, rule, subjects)
        meet_objections(decision, vote, rule, subjects)
        kind.decided_now(decision, vote, rule, subjects)
    return decision


def _choose_rule(purpose: str, body_id: int, rules: Sequence[RuleProfile]) -> RuleProfile:
    """Return the rule that a vote in Govern would have had. Only its days for reviews are used."""
    if not rules:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    named = next((rule for rule in rules if rule.code == purpose), None)
    of_body = [rule for rule in rules if rule.body_id == body_id]
    return named or choose_for(purpose, rules) or choose_for("ordinary", of_body) or rules[0]


def _gather_documents(actor: Actor, paper_vote: PaperVote, decision: Decision) -> None:
    """Attach the minutes to the decision, where its readers and the search find them, with any papers it had."""
    *others, main = list_entries_behind(decision.id)
    papers = papers_of(paper_votes.MINUTES, paper_vote.id)
    for other in others:
        papers += papers_of("motion", other.motion_id or 0)
    copy_papers(actor, papers, find_place("motion", main.motion_id or 0))
