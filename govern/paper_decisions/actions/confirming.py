"""The second person confirms what was entered, and it comes into the register and into force."""

from collections.abc import Sequence

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.queries.votes import is_taken
from govern.paper_decisions.actions.entering import check_matter, lock_numbers, pass_numbers
from govern.paper_decisions.actions.register import add_to_register
from govern.paper_decisions.queries import (
    describe_matter,
    find_keeping_body,
    is_on_budget,
    list_closed_entries,
    list_entries,
)
from govern.paper_decisions.second_person import describe_paper_request
from govern.paper_decisions.signals import taken_back
from govern.people.accounts.actions.requests import tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_holders
from govern.reviews.mails.notices import list_notified
from govern.reviews.mails.readers import chairs
from govern.services.attachments.actions import copy_papers
from govern.services.attachments.queries import find_place, papers_of
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.actions import paper_votes
from govern.voting.bylaws.actions.paper_votes import Reader
from govern.voting.bylaws.models import PaperVote, RuleProfile
from govern.voting.bylaws.queries.profiles import choose_for, list_in_force
from govern.voting.votes.actions.matters import bring_before, give_effect
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision, PaperDecision
from govern.voting.votes.queries.decisions import list_entries_behind
from govern.voting.votes.queries.matters import PREPARED, MatterKey, get_drafts
from govern.voting.votes.queries.rule_choice import find_rule_for_matter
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
    # Asked first, because an election changes who they are.
    readers = [] if paper_vote.earlier else list_readers(actor, paper_vote)
    paper_votes.confirm(actor, paper_vote, seen=seen)
    # Again, because the numbering may have been set back since they were entered.
    pass_numbers(actor, entries)
    rules = list_in_force(today_here())
    for entry in entries:
        if entry.draft_kind:
            decision = _decide_matter(actor, entry, rules)
        else:
            motion = draft_motion(actor, title=entry.title, text=entry.text or entry.title, mover="", subjects=[])
            entry.motion_id = motion.id
            decision = add_to_register(actor, entry, _choose_rule("ordinary", entry.body_id, rules).id)
        if len(entries) == 1:
            _gather_documents(actor, paper_vote, decision)
    paper_votes.tell_members(paper_vote, without_reviewers(readers, paper_vote))
    tell_asker_of_agreement(actor, request)


def list_readers(actor: Actor, paper_vote: PaperVote) -> list[Reader]:
    """Return who hears of a vote on paper: all who may read it and would hear of a vote in Govern, and every member."""
    kept_by = find_keeping_body(paper_vote)
    others: list[User] = []
    if kept_by is None:
        others += [chair.user for chair in chairs()]
    entries = list_entries(paper_vote)
    if any(entry.draft_kind and not entry.confidential for entry in entries):
        roles = {Role.AUDITOR, Role.LIAISON}
        if any(is_on_budget(entry) for entry in entries):
            roles.add(Role.TREASURER)
        others += list_holders(roles, today_here())
    return paper_votes.list_people_to_tell(kept_by, [user for user in others if user.id != actor.user_id])


def without_reviewers(readers: Sequence[Reader], paper_vote: PaperVote) -> list[Reader]:
    """Leave out the liaisons who were asked to review it: the review tells them of its adoption, and of its end."""
    if not readers:
        return []
    notified_ids: set[int] = set()
    for entry in list_entries(paper_vote):
        if entry.decision_id is not None:
            notified_ids |= list_notified(entry.decision_id)
    return [reader for reader in readers if reader.user.id not in notified_ids]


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


def _decide_matter(actor: Actor, entry: PaperDecision, rules: Sequence[RuleProfile]) -> Decision:
    matter = MatterKey(entry.draft_kind, entry.draft_id)
    if describe_matter(matter) != (entry.title, entry.text):
        raise RuleBrokenError(
            _("The draft has changed since this record was entered. Withdraw the record and enter it again.")
        )
    check_matter(entry)
    if matter.kind == PREPARED:
        vote = bring_before(actor, matter, entry.body, entry.decided_on)
        if is_taken(vote.id):
            raise RuleBrokenError(_("This vote belongs to another agenda item. Choose another vote."))
        entry.motion_id = vote.motion_id
        decision = add_to_register(actor, entry, vote.profile_id)
    else:
        drafts = get_drafts(matter.kind)
        purpose = drafts.purpose(matter.id)
        rule = find_rule_for_matter(purpose, entry.body, rules) or _choose_rule(purpose, entry.body_id, rules)
        entry.motion_id = drafts.move(actor, matter.id).id
        decision = add_to_register(actor, entry, rule.id)
        drafts.note_vote(actor, matter.id, get_vote(decision.vote_id))
    give_effect(decision, get_vote(decision.vote_id), entry.decided_on, is_earlier=entry.paper_vote.earlier)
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
