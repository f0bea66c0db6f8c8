"""The first person enters what was decided. Nothing is in the register, or in force, yet."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, replace

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.meetings.queries.meetings import find_meeting_on
from govern.meetings.rules.lifecycle import MinutesState
from govern.paper_decisions.queries import (
    describe_matter,
    find_waiting_for,
    list_drafts_of,
    list_kinds_of,
    load_numbers,
)
from govern.paper_decisions.rules import NewDecision, check_decision
from govern.paper_decisions.second_person import describe_paper_request
from govern.people.accounts.actions.requests import ask_second_person
from govern.people.bodies.queries import get_body_by_id
from govern.services.cluster.queries import (
    get_cluster,
    get_set_up_day,
    in_cluster_language,
    last_number,
    today_here,
    translated_for,
)
from govern.texts.words import plain
from govern.voting.bylaws.actions import paper_votes
from govern.voting.bylaws.models import PaperVote, RuleProfile
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.votes.actions.declaring import continue_decisions
from govern.voting.votes.models import PaperDecision
from govern.voting.votes.queries.matters import PREPARED, MatterKey, get_drafts
from govern.voting.votes.queries.recusals import has_conflicts
from govern.voting.votes.queries.rule_choice import find_movable_purpose, get_rule_for_matter
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_any_vote_detail, get_vote
from govern.voting.votes.queries.wording import readable, readable_words
from govern.voting.votes.rules.decisions import SERIES, TAKES_EFFECT, place_in_series
from govern.voting.votes.rules.subjects import check_confidential


def lock_numbers() -> None:
    """Keep others from entering, confirming or undoing decisions on paper until the commit."""
    db.session.refresh(get_cluster(), ["name"], with_for_update=True)


def enter_decision(actor: Actor, decision: NewDecision, *, competition_confirmed: bool = False) -> PaperVote:
    """Let one decision wait for the second person. One on a matter takes its words from that."""
    lock_numbers()
    if decision.draft_kind:
        decision = _with_words_of_draft(decision)
    check_decision(decision, today_here())
    numbered = load_numbers().assign(decision)
    if numbered is None:
        raise InputError(_("This decision has already been entered."))

    paper_vote = PaperVote(earlier=decision.decided_on < get_set_up_day())
    if decision.confidential:
        # Every chair reads the title and text of a paper vote.
        paper_vote.title = in_cluster_language(_("Decision %(number)s", number=numbered.number))
        paper_vote.text = in_cluster_language(_("Confidential"))
    else:
        paper_vote.title = decision.title
        paper_vote.text = _in_plain_words(decision)
        if decision.outcome not in TAKES_EFFECT:
            paper_vote.text = in_cluster_language(_("This proposal was rejected: %(text)s", text=paper_vote.text))
    body = get_body_by_id(decision.body_id)
    source = _(
        "%(body)s, %(day)s, decision %(number)s", body=body.name, day=decision.decided_on, number=numbered.number
    )
    paper_votes.enter(actor, paper_vote, in_cluster_language(source), competition_confirmed=competition_confirmed)
    [entry] = _store_entries(actor, paper_vote, [numbered])
    if entry.draft_kind:
        check_matter(entry)
    if paper_vote.earlier:
        ask_second_person(describe_paper_request(paper_vote))
    return paper_vote


def _in_plain_words(decision: NewDecision) -> str:
    """Return what the email to the members quotes. A draft's text is Markdown, with notation."""
    if decision.draft_kind:
        with translated_for():
            return plain(readable(decision.text))
    return readable_words(decision.text) or decision.title


def ask_with_minutes(paper_vote: PaperVote) -> None:
    """Ask the second person, who now has minutes to compare. An earlier decision needs none, and has asked already."""
    if not paper_vote.earlier:
        ask_second_person(describe_paper_request(paper_vote))


def _with_words_of_draft(decision: NewDecision) -> NewDecision:
    if find_waiting_for(decision.draft_kind, decision.draft_id):
        raise RuleBrokenError(_("This decision has already been entered."))
    matter = MatterKey(decision.draft_kind, decision.draft_id)
    wording = describe_matter(matter)
    outcome = decision.outcome
    if matter.kind != PREPARED and get_drafts(matter.kind).is_election:
        outcome = "elected"
    else:
        _check_no_open_minutes(decision)
    is_confidential = _is_confidential(matter, asked=decision.confidential)
    return replace(decision, title=wording.title, text=wording.text, outcome=outcome, confidential=is_confidential)


def _check_no_open_minutes(decision: NewDecision) -> None:
    """Refuse what belongs in the minutes of a meeting in Govern, where it would be entered a second time."""
    meeting = find_meeting_on(decision.body_id, decision.decided_on)
    if meeting is not None and meeting.minutes_state is not MinutesState.APPROVED:
        raise RuleBrokenError(
            _(
                "That meeting is in Govern: %(title)s. Add the decision to its minutes, and choose the draft or "
                "application under “What did this decide?”",
                title=meeting.shown_title,
            )
        )


def _is_confidential(matter: MatterKey, *, asked: bool) -> bool:
    """Return whether it stays with its body. A decision on paper cannot be kept from single members instead."""
    kinds = list_kinds_of(matter)
    if any(kind.binds_members for kind in kinds):
        return False
    if any(kind.is_personal for kind in kinds):
        return True
    if matter.kind != PREPARED:
        return False
    vote = get_any_vote_detail(matter.id)
    is_confidential = asked or vote.confidential or has_conflicts(vote)
    if is_confidential:
        check_confidential(subjects_of(vote.motion.id))
    return is_confidential


def check_matter(entry: PaperDecision) -> None:
    """Refuse what Govern's own records speak against: a body that may not decide it, or a newer decision."""
    matter = MatterKey(entry.draft_kind, entry.draft_id)
    rule = _find_rule(entry, matter)
    if rule is not None and not terms_of(rule).binding:
        raise RuleBrokenError(_("Decisions under the rule %(name)s are only advice.", name=rule.shown_name))
    if entry.outcome in TAKES_EFFECT:
        for drafts, draft_id in list_drafts_of(matter):
            drafts.check(draft_id, entry.body, entry.decided_on)


def _find_rule(entry: PaperDecision, matter: MatterKey) -> RuleProfile | None:
    """Return the rule under which the entry's body decides the matter, or refuse. Today's say nothing of the past."""
    if matter.kind == PREPARED:
        vote = get_vote(matter.id)
        if vote.body_id == entry.body_id:
            return get_profile(vote.profile_id)
        return get_rule_for_matter(find_movable_purpose(vote), entry.body, entry.title)
    drafts = get_drafts(matter.kind)
    if entry.paper_vote.earlier or drafts.is_election:
        return None
    return get_rule_for_matter(drafts.purpose(matter.id), entry.body, entry.title)


def enter_table(actor: Actor, decisions: Sequence[NewDecision], *, source: str) -> PaperVote:
    """Let earlier decisions wait for the second person together. The caller has checked and numbered them."""
    lock_numbers()
    numbers = load_numbers()
    if any(numbers.assign(decision) != decision for decision in decisions):
        raise RuleBrokenError(_("Other decisions have been entered in the meantime. Check the preview again."))
    title = ngettext("%(num)s earlier decision", "%(num)s earlier decisions", len(decisions))
    paper_vote = PaperVote(title=in_cluster_language(title), text="", earlier=True)
    paper_votes.enter(actor, paper_vote, source)
    _store_entries(actor, paper_vote, decisions)
    ask_second_person(describe_paper_request(paper_vote))
    return paper_vote


def _store_entries(actor: Actor, paper_vote: PaperVote, decisions: Sequence[NewDecision]) -> list[PaperDecision]:
    entries = [PaperDecision(paper_vote_id=paper_vote.id, **asdict(decision)) for decision in decisions]
    db.session.add_all(entries)
    db.session.flush()
    # Now, because a vote may be declared before the second person comes.
    pass_numbers(actor, entries)
    return entries


def pass_numbers(actor: Actor, entries: Iterable[PaperDecision]) -> None:
    """Move the series past the numbers of entries that look like Govern's own, so that none is drawn again."""
    highest: dict[int, int] = {}
    for entry in entries:
        if place := place_in_series(entry.number):
            year, sequence = place
            highest[year] = max(sequence, highest.get(year, 0))
    for year, sequence in sorted(highest.items()):
        if sequence > last_number(SERIES, year):
            continue_decisions(actor, year, sequence)
