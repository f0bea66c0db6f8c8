"""The votes under an item in words, and what the secretariat can do next about each."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from json import loads
from typing import Any, NamedTuple

from flask import url_for
from flask_babel import gettext as _

from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.meetings.queries.item_lines import ItemLine, VoteLine
from govern.meetings.queries.votes import find_link
from govern.meetings.rules.access import may_act_from_floor, may_manage_meetings
from govern.meetings.rules.competition import names_no_subject, sensitive_words
from govern.meetings.rules.lifecycle import MinutesState, is_running
from govern.meetings.rules.voting import may_correct_count, may_count_again
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.elections.routes.labels import remarks
from govern.voting.votes import signals
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.main_document import read_document_words
from govern.voting.votes.queries.proposals import filter_fixed_wordings
from govern.voting.votes.queries.room import Amendments, WaitingAmendment
from govern.voting.votes.queries.votes import VoteDetail, terms_of_vote
from govern.voting.votes.routes import labels as vote_words
from govern.voting.votes.routes.figures import count_in_words, figures_in_words, turnout_in_words
from govern.voting.votes.rules.access import may_see_vote
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState
from govern.voting.votes.rules.results import read_motion_result
from govern.voting.votes.rules.room import why_not_in_room
from govern.web import formats
from govern.web.access import actor


@dataclass(frozen=True, slots=True)
class Ballot:
    """A vote as an agenda item shows it; ``text`` and ``options`` are empty where they are hidden from the reader.

    ``options``: each with its figures once there are any. ``figures``: a sentence for each criterion of a motion;
    ``bar``: the first of them. ``turnout``: what the quorum was counted from; ``counted``: the page that says how.
    """

    line: VoteLine
    tag: tuple[str, str, str]
    headline: str
    text: str
    options: Sequence[tuple[str, str]]
    href: str | None = None
    figures: Sequence[str] = ()
    turnout: str = ""
    bar: vote_words.Bar | None = None
    counted: str | None = None
    number: str | None = None
    decision_href: str | None = None
    remarks: Sequence[str] = ()
    ties: Sequence[str] = ()

    @property
    def below_options(self) -> str:
        return " ".join(map(str, [*self.ties, *self.remarks]))

    @property
    def further_quorums(self) -> str:
        """The quorums of a vote in the room that the number of those present does not give: by weight or college."""
        decision = self.line.detail.decision
        quorums = decision.shown_result["quorum"] if decision else []
        further = [quorum for quorum in quorums if quorum["count"] != "heads" or quorum.get("within")]
        return turnout_in_words({"quorum": further}, in_room=True)

    @property
    def declared(self) -> bool:
        return self.line.detail.decision is not None

    @property
    def title(self) -> str:
        return self.line.detail.motion.title


def ballot_of(line: VoteLine) -> Ballot:
    """Put the vote into the words of its own pages, with the links that the reader may follow."""
    ballot = ballot_in_words(line)
    if may_see_vote(actor(), line.detail):
        ballot = replace(ballot, href=url_for("votes.show", vote_id=line.vote.id))
    if ballot.declared and ballot.href:
        ballot = replace(ballot, counted=url_for("votes.count", vote_id=line.vote.id))
    if ballot.number is None:
        return ballot
    return replace(ballot, decision_href=url_for("overview.decision", decision_id=ballot.number))


def _qualify(headline: str, decision: Decision) -> str:
    return vote_words.as_advice(headline) if decision.advisory else headline


def ballot_in_words(line: VoteLine) -> Ballot:
    """Put the vote into words without any link, as paper shows it. Its figures appear only once it is declared."""
    vote = line.detail
    decision = vote.decision
    text = "" if line.hidden else vote.text
    if decision is None:
        options = [] if line.hidden else [(name, "") for name in line.options]
        tag = vote_words.tag_of(vote.vote, None)
        return Ballot(line=line, tag=tag, headline=_describe_undeclared(vote), text=text, options=options)

    stored = decision.shown_result
    had_quorum = decision.outcome != NO_QUORUM
    options = []
    if had_quorum:
        options = [(name, _figures_of(name, stored["count"])) for name in line.options]
    ballot = Ballot(
        line=line,
        tag=vote_words.tag_of(vote.vote, decision.outcome),
        headline=_qualify(vote_words.result_words(stored), decision),
        text=text,
        options=options,
        turnout=turnout_in_words(stored),
        number=vote.number,
    )
    if vote.vote.kind is VoteKind.OPTIONS:
        if not had_quorum:
            return ballot
        return replace(ballot, remarks=remarks(stored["count"], stored.get("ballots")), ties=decision.tie_words)

    # The bar shows the first criterion of the rule, with the part of its base that did not vote.
    result = read_motion_result(vote.rule, stored)
    first = result.criteria[0]
    absent = max(first.base - first.yes - first.no - first.abstain, Fraction(0))
    return replace(
        ballot,
        headline=_qualify(vote_words.headline(vote.rule, result), decision),
        figures=figures_in_words(vote.rule, result),
        bar=vote_words.bar_of(vote.rule.criteria[0], first, absent),
    )


def first_sentence(ballot: Ballot) -> str:
    """Return the figures of a motion as minutes of version 1 give them: those of its first criterion only."""
    vote = ballot.line.detail
    if vote.decision is None or vote.vote.kind is VoteKind.OPTIONS:
        return ""
    result = read_motion_result(vote.rule, loads(vote.decision.result))
    return count_in_words(result.criteria[0])


def _figures_of(name: str, count: Mapping[str, Any]) -> str:
    """Return the votes that the option ``name`` got, in words for the meeting's page and the minutes.

    ``count`` is the stored result of the counting engine. An option that is missing from its totals has withdrawn.
    """
    totals = _describe_totals(name, count)
    # A participatory budget stores only the projects that were selected and no totals, so there nothing is missing.
    is_budget = "selected" in count
    if totals or is_budget:
        return totals
    return str(_("Has withdrawn"))


def _describe_totals(name: str, count: Mapping[str, Any]) -> str:
    """Word an option's votes as its method stored them: against each rival, round by round, or as one total."""
    # Schulze and ranked pairs store how many preferred each option to each other one.
    if "pairwise" in count:
        pairs = count["pairwise"]
        duels = [f"{won} : {pairs[rival][name]} ({rival})" for rival, won in pairs.get(name, {}).items()]
        return "; ".join(duels)
    # Instant run-off stores rounds, the transferable vote stages, and the other methods one total.
    rounds = [step["totals"] for step in count.get("rounds", ()) if "totals" in step]
    if not rounds:
        rounds = [stage["votes"] for stage in count.get("stages", ())]
    if not rounds:
        rounds = [count.get("totals", {})]
    return " \u2192 ".join(str(totals[name]) for totals in rounds if name in totals)


def _describe_undeclared(vote: VoteDetail) -> str:
    """Return the sentence that takes the place of a result which is not declared."""
    if vote.vote.inquorate:
        return str(_("There was no quorum, so nothing was decided."))
    # A secret vote that was closed in the room waits for its key holders to open the ballots.
    if vote.vote.room is not None and vote.vote.secret and vote.state is VoteState.CLOSED:
        return str(_("The ballots have not been opened yet"))
    if vote.vote.room is not None and vote.state in {VoteState.OPEN, VoteState.CLOSED}:
        return str(_("The vote is open until the chair closes it."))
    closes = formats.current().closing_text(vote.vote.closes_at) if vote.vote.closes_at else ""
    by_state = {
        VoteState.PREPARED: _("The vote is not open yet. The result will appear here."),
        VoteState.OPEN: _("You can vote until %(at)s. The result will appear here.", at=closes),
        VoteState.WITHDRAWN: _("This vote was withdrawn. It has no result."),
    }
    return str(
        by_state.get(vote.state, _("The vote closed on %(at)s. The result has not been declared yet.", at=closes))
    )


class NextStep(NamedTuple):
    """A vote with what can be done about it next in the room.

    ``action`` is the text of its button, if any. ``elsewhere`` says why it can only be opened on its own page.
    ``amendments`` must be decided first; each comes with its page. An amendment is proposed at ``amend_href``, and
    htmx fetches only the form from ``amend_form_href``.
    """

    ballot: Ballot
    action: str = ""
    elsewhere: str = ""
    amendments: Sequence[tuple[WaitingAmendment, str]] = ()
    amend_href: str = ""
    amend_form_href: str = ""
    correct_href: str = ""


def steps_of(meeting: Meeting, lines: Iterable[ItemLine], *, in_room: bool) -> dict[int, list[NextStep]]:
    """Return the votes of each item with their next steps. Only the secretary's page (``in_room``) has buttons."""
    open_lines = [line for line in lines if not line.closed]
    running = in_room and is_running(meeting, clock.now())
    # Amendments are an optional feature. One statement finds those of all items.
    amending = signals.amendments.find() if running else None
    motion_ids = []
    for line in open_lines:
        motion_ids += [vote.vote.motion_id for vote in line.held if not vote.detail.opened]
    waiting: Sequence[WaitingAmendment] = ()
    amendable: set[int] = set()
    if amending and motion_ids:
        waiting = amending.waiting(motion_ids)
        amendable = set(motion_ids) - filter_fixed_wordings(motion_ids)

    steps: dict[int, list[NextStep]] = {}
    for line in open_lines:
        for vote in line.held:
            step = NextStep(ballot_of(vote))
            if in_room:
                step = _add_button(step, _button_text(meeting, line, vote, running=running))
            if in_room and may_correct_count(meeting, vote.vote):
                href = url_for("meetings.correct_count", agenda_item_id=line.item.id, vote=vote.vote.id)
                step = step._replace(correct_href=href)
            is_prepared_motion = vote.detail.state is VoteState.PREPARED and vote.vote.kind is VoteKind.MOTION
            if amending and is_prepared_motion and vote.vote.motion_id in amendable:
                step = _add_amendments(step, amending, waiting)
            steps.setdefault(line.item.id, []).append(step)
    return steps


def _add_button(step: NextStep, text: str) -> NextStep:
    """Give the step its button, or the reason why the vote's rule does not let it be opened in the room."""
    vote = step.ballot.line
    # A vote that is open already can always be continued.
    if text and not vote.in_room:
        reason = str(why_not_in_room(terms_of_vote(vote.detail)))
        if reason:
            return step._replace(elsewhere=reason)
    return step._replace(action=text)


def _add_amendments(step: NextStep, amending: Amendments, waiting: Iterable[WaitingAmendment]) -> NextStep:
    """Add links to the amendments that wait for this motion and, once it is announced, for proposing another."""
    vote = step.ballot.line.vote
    links = []
    for amendment in waiting:
        if amendment.motion_id == vote.motion_id:
            links.append((amendment, url_for(amending.show, vote_id=vote.id, number=amendment.id)))
    if not step.ballot.line.detail.announced:
        return step._replace(amendments=links)
    return step._replace(
        amendments=links,
        amend_href=url_for(amending.propose, vote_id=vote.id),
        amend_form_href=url_for(amending.form, vote_id=vote.id),
    )


def _button_text(meeting: Meeting, line: ItemLine, vote: VoteLine, *, running: bool) -> str:
    """Return the text of the button for what the secretary can do next with this vote, or "" for nothing."""
    if vote.in_room:
        # This is offered after the meeting too, because nobody else closes the vote.
        return str(_("Continue the vote"))
    if not running:
        return ""
    if vote.detail.state is VoteState.PREPARED:
        return str(_("Put to the vote"))
    if awaits_repeat(line, vote):
        return str(_("Vote again"))
    # A declared result can be counted again only until the meeting moves on.
    is_current_item = meeting.current_item_id == line.item.id
    if (is_current_item or vote.vote.amends_id) and may_count_again(vote.vote, [other.vote for other in line.held]):
        return str(_("Miscounted?"))
    return ""


def awaits_repeat(line: ItemLine, vote: VoteLine) -> bool:
    """Return whether the vote was withdrawn and no other vote under the item has taken its place."""
    repeated = any(other.detail.motion.follows_id == vote.vote.motion_id for other in line.votes)
    # An amendment waits under its motion again, and is put to the vote from there.
    return vote.detail.state is VoteState.WITHDRAWN and not repeated and vote.vote.amends_id is None


def describe_sensitive_words(vote: VoteDetail) -> dict[str, Any]:
    """Return the words to warn of before a vote opens. On an agenda, typed ones need a release instead."""
    in_document, is_unread = read_document_words(vote.text)
    typed = vote.title_and_text
    if sensitive_words(*typed) and find_link(vote.vote.id):
        typed = []
    return {"sensitive": sensitive_words(*typed, in_document), "is_unread": is_unread}


def is_open_to_floor(meeting: Meeting, vote: VoteLine) -> bool:
    """Return whether the reader, as somebody of the body, can now nominate for this vote or ask for it to be secret."""
    if actor().is_staff or vote.hidden or vote.detail.state is not VoteState.PREPARED:
        return False
    return may_act_from_floor(actor(), meeting) and is_running(meeting, clock.now())


def takes_votes(meeting: Meeting, line: ItemLine) -> bool:
    """Return whether the reader can add a vote to this item or take one off."""
    writable = meeting.minutes_state is MinutesState.DRAFT and meeting.cancelled_at is None
    return writable and may_manage_meetings(actor()) and not names_no_subject(line.item.title)
