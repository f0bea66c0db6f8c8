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
from govern.meetings.queries.meetings import ItemLine, VoteLine
from govern.meetings.queries.votes import find_link
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.competition import names_no_subject, sensitive_words
from govern.meetings.rules.lifecycle import MinutesState, may_count_again, runs
from govern.voting.bylaws.rules.roll import NO_QUORUM
from govern.voting.elections.routes.labels import remarks
from govern.voting.votes import signals
from govern.voting.votes.queries.room import WaitingAmendment
from govern.voting.votes.queries.votes import VoteDetail, terms_of_vote
from govern.voting.votes.routes import labels as vote_words
from govern.voting.votes.routes.figures import count_in_words, figures_in_words, turnout_in_words
from govern.voting.votes.rules.access import may_see
from govern.voting.votes.rules.decisions import read_motion_result
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState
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

    @property
    def title(self) -> str:
        return self.line.sheet.motion.title


def ballot_of(line: VoteLine) -> Ballot:
    """The vote in the words of its own pages, with the links that the reader may follow."""
    ballot = ballot_in_words(line)
    if may_see(actor(), line.sheet):
        ballot = replace(ballot, href=url_for("votes.show", vote_id=line.vote.id))
    if ballot.number is None:
        return ballot
    counted = url_for("votes.count", vote_id=line.vote.id) if ballot.href else None
    return replace(ballot, counted=counted, decision_href=url_for("overview.decision", decision_id=ballot.number))


def ballot_in_words(line: VoteLine) -> Ballot:
    """The vote without any link, as paper shows it; nothing of its figures before it is declared."""
    sheet = line.sheet
    decision = sheet.decision
    tag = vote_words.tag_of(sheet.vote, decision.outcome if decision else None)
    text = "" if line.hidden else sheet.text
    if decision is None:
        return Ballot(line, tag, _coming(sheet), text, [(name, "") for name in line.options if not line.hidden])
    stored = loads(decision.result)
    ballot = Ballot(
        line,
        tag,
        vote_words.result_words(stored),
        text,
        [(name, _figures_of(name, stored["count"])) for name in line.options if decision.outcome != NO_QUORUM],
        turnout=turnout_in_words(stored),
        number=decision.number,
    )
    if sheet.vote.kind is VoteKind.OPTIONS:
        return replace(ballot, remarks=remarks(stored["count"]) if decision.outcome != NO_QUORUM else ())
    result = read_motion_result(sheet.rule, stored)
    first = result.criteria[0]
    absent = max(first.base - first.yes - first.no - first.abstain, Fraction(0))
    return replace(
        ballot,
        headline=vote_words.headline(sheet.rule, result),
        figures=figures_in_words(sheet.rule, result),
        bar=vote_words.bar_of(sheet.rule.criteria[0], first, absent),
    )


def first_sentence(ballot: Ballot) -> str:
    """The figures as minutes of version 1 give them."""
    decision, sheet = ballot.line.sheet.decision, ballot.line.sheet
    if decision is None or sheet.vote.kind is VoteKind.OPTIONS:
        return ""
    return count_in_words(read_motion_result(sheet.rule, loads(decision.result)).criteria[0])


def _figures_of(name: str, count: Mapping[str, Any]) -> str:
    """What an option got: its total, that of each round, or against each other one; or that it withdrew."""
    return _got(name, count) or ("" if "selected" in count else str(_("Has withdrawn")))


def _got(name: str, count: Mapping[str, Any]) -> str:
    if "pairwise" in count:
        pairs = count["pairwise"]
        return "; ".join(f"{won} : {pairs[other][name]} ({other})" for other, won in pairs.get(name, {}).items())
    rounds = [each["totals"] for each in count.get("rounds", ()) if "totals" in each]
    totals = rounds or [each["votes"] for each in count.get("stages", ())] or [count.get("totals", {})]
    return " \u2192 ".join(str(each[name]) for each in totals if name in each)


def _coming(vote: VoteDetail) -> str:
    """What can be said before the result is declared."""
    if vote.vote.inquorate:
        return str(_("There was no quorum, so nothing was decided."))
    if vote.vote.room is not None and vote.vote.secret and vote.state is VoteState.CLOSED:
        return str(_("The ballots are not open yet"))
    if vote.vote.room is not None and vote.state in {VoteState.OPEN, VoteState.CLOSED}:
        return str(_("The vote is open until the chair closes it."))
    closes = formats.current().closing_text(vote.vote.closes_at) if vote.vote.closes_at else ""
    said = {
        VoteState.PREPARED: _("The vote is not open yet. The result will appear here."),
        VoteState.OPEN: _("You can vote until %(at)s. The result will appear here.", at=closes),
        VoteState.WITHDRAWN: _("This vote was withdrawn. It has no result."),
    }
    return str(said.get(vote.state, _("The vote closed on %(at)s. The result is not declared yet.", at=closes)))


class NextStep(NamedTuple):
    """A vote with what is done next about it in the room.

    ``action``: the words of its button, "" for none; ``elsewhere``: why it opens on its own page; ``amendments``: those
    that are decided first, each with its page; ``amend``: the page where one is proposed, and its form alone.
    """

    ballot: Ballot
    action: str = ""
    elsewhere: str = ""
    amendments: Sequence[tuple[WaitingAmendment, str]] = ()
    amend: tuple[str, ...] = ()


def steps_of(meeting: Meeting, lines: Iterable[ItemLine], *, in_room: bool) -> dict[int, list[NextStep]]:
    """By item, for each vote that it holds. ``in_room``: on the secretary's page, which alone has buttons."""
    shown = [line for line in lines if not line.closed]
    running, amending = in_room and runs(meeting, clock.now()), signals.amendments.find()
    motions = [each.vote.motion_id for line in shown for each in line.held if not each.sheet.opened]
    waiting = amending.waiting(motions) if amending and running and motions else ()
    found: dict[int, list[NextStep]] = {}
    for line in shown:
        for each in line.held:
            step = NextStep(ballot_of(each), _action(meeting, line, each, running=running) if in_room else "")
            if step.action and not each.in_room and (why := str(why_not_in_room(terms_of_vote(each.sheet)))):
                step = step._replace(action="", elsewhere=why)
            if amending and running and each.sheet.state is VoteState.PREPARED and each.vote.kind is VoteKind.MOTION:
                own = [one for one in waiting if one.motion_id == each.vote.motion_id]
                ways = (amending.propose, amending.form) if each.sheet.announced else ()
                step = step._replace(
                    amendments=[(one, url_for(amending.show, vote_id=each.vote.id, number=one.id)) for one in own],
                    amend=tuple(url_for(way, vote_id=each.vote.id) for way in ways),
                )
            found.setdefault(line.item.id, []).append(step)
    return found


def _action(meeting: Meeting, line: ItemLine, each: VoteLine, *, running: bool) -> str:
    if each.in_room:
        return str(_("Continue the vote"))  # also after the meeting: nobody else closes it
    if not running:
        return ""
    if each.sheet.state is VoteState.PREPARED:
        return str(_("Put to the vote"))
    if waits_again(line, each):
        return str(_("Vote again"))
    recount = meeting.current_item_id == line.item.id and may_count_again(each.vote, [one.vote for one in line.held])
    return str(_("Miscounted?")) if recount else ""


def waits_again(line: ItemLine, each: VoteLine) -> bool:
    repeated = any(other.sheet.motion.follows_id == each.vote.motion_id for other in line.votes)
    return each.sheet.state is VoteState.WITHDRAWN and not repeated


def tell_sensitive(vote: VoteDetail) -> dict[str, Any]:
    """Before a vote opens outside any agenda, where nothing holds it: the words that would hold an item."""
    return {"sensitive": () if find_link(vote.vote.id) else sensitive_words(vote.motion.title, vote.text)}


def takes_votes(meeting: Meeting, line: ItemLine) -> bool:
    writable = meeting.minutes_state is MinutesState.DRAFT and meeting.cancelled_at is None
    return writable and may_manage(actor()) and not names_no_subject(line.item.title)
