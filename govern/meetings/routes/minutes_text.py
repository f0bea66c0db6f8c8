"""What the templates of the minutes need, on their page and on paper."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from govern.kernel import clock
from govern.meetings.models import Correction, Meeting
from govern.meetings.queries.draft_notes import list_draft_notes
from govern.meetings.queries.item_lines import ItemLine, VoteLine
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.minutes import Minutes
from govern.meetings.queries.seal import facts_of, is_altered, is_minuted
from govern.meetings.routes import labels
from govern.meetings.routes.ballots import Ballot, first_sentence
from govern.meetings.routes.procedure import describe_procedure, describe_quorums, describe_seats
from govern.meetings.rules.approval import find_chair
from govern.meetings.rules.lifecycle import Duty, MeetingState, Outcome, is_running
from govern.meetings.rules.roll_calls import OLD_SETTLING_IN
from govern.services.cluster.queries import day_here
from govern.voting.votes.queries.reach import describe_notice_counts
from govern.voting.votes.rules.lifecycle import VoteState


def describe_minutes(found: Minutes, describe_vote: Callable[[VoteLine], Ballot]) -> dict[str, Any]:
    """Return the values from which the templates render the minutes, on their page and on paper.

    ``describe_vote`` puts a vote into words, with links or without.
    """
    meeting = found.meeting
    facts = facts_of(found)
    # The keys of the members for whom somebody held a proxy.
    represented = {key for key, *_names in facts["represented"]}
    closed = {line.item.id for line in found.lines if line.closed}
    unlisted = facts.get("unlisted", ()) if meeting.state is MeetingState.HELD else ()
    new_seats = dict(facts.get("handovers", ()))
    handovers = {line: new_seats[place] for place, line in enumerate(found.attendance) if place in new_seats}
    ballots = {}
    for line in found.lines:
        ballots[line.item.id] = [_as_sealed(describe_vote(vote), facts) for vote in list_minuted(meeting, line)]
    return {
        "meeting": meeting,
        "facts": facts,
        "quorums": describe_quorums(meeting, facts),
        "procedures": {int(key): describe_procedure(vote) for key, vote in facts.get("votes", {}).items()},
        "elections": {int(key): vote["election"] for key, vote in facts.get("votes", {}).items()},
        "documents": {int(key): vote.get("documents", ()) for key, vote in facts.get("votes", {}).items()},
        "describe_seats": describe_seats,
        "annulled_for": {int(key): vote["annulled_for"] for key, vote in facts.get("votes", {}).items()},
        "writer": facts.get("writer") or next((row.name for row in found.attendance if row.duty is Duty.MINUTES), ""),
        "approved_days": [date.fromisoformat(day) for day in facts.get("approved_minutes", ())],
        "approved_at": _approved_at(meeting, facts),
        **_describe_notice(meeting, facts),
        "said_proxies": [(member, holder) for _key, member, holder in facts["represented"] if facts.get("said_once")],
        "first_sentence": first_sentence,
        "minutes": found,
        "ballots": ballots,
        "draft_notes": list_draft_notes(meeting) if any(line.has_draft_decision for line in found.lines) else {},
        "groups": labels.by_presence(meeting, found.attendance, represented, unlisted, handovers),
        "handovers": handovers,
        "moves": labels.moves(found, _late_after(meeting, facts)),
        "presided": find_chair(found.attendance),
        "altered": is_altered(found),
        "addenda": list_addenda(found, found.lines),
        # Corrections to a confidential item would give its words away.
        "asked": [row for row in found.corrections if not row.addendum and row.item_id not in closed],
    }


def _as_sealed(ballot: Ballot, facts: Mapping[str, Any]) -> Ballot:
    """Leave out how a tie was broken where the minutes were sealed without that."""
    particulars = facts.get("votes", {}).get(str(ballot.line.vote.id), {})
    return ballot if particulars.get("says_ties") else replace(ballot, ties=())


def _describe_notice(meeting: Meeting, facts: Mapping[str, Any]) -> dict[str, Any]:
    """Return the first and last day on which the notice went out, the days that it gave, and whom it missed."""
    emailed = facts.get("emailed", {})
    if emailed:
        sent_on = [date.fromisoformat(day) for day in emailed["days"]]
    else:
        # Without a record of the emails, the day of the call is all that is known.
        sent_on = [day_here(meeting.called_at)] if meeting.called_at else []
    given_on = sent_on[-1:]
    posted_on = None
    if "posted" in facts:
        posted_on = date.fromisoformat(facts["posted"]["on"])
        given_on.append(posted_on)
    return {
        "notice_sent_on": sent_on,
        "notice_posted_on": posted_on,
        "notice_given": (day_of_meeting(meeting) - min(given_on)).days if given_on else 0,
        "notice_missed": describe_notice_counts(emailed, is_final=meeting.state is not MeetingState.CALLED),
    }


def _approved_at(meeting: Meeting, facts: Mapping[str, Any]) -> datetime | None:
    """Return when the minutes were approved. Those sealed by an earlier release keep the day of their sealing."""
    if facts.get("plain_head") and meeting.approved_in is not None:
        return meeting.approved_in.starts_at
    return meeting.approved_at


def _late_after(meeting: Meeting, facts: Mapping[str, Any]) -> datetime | None:
    """Return after when an arrival is a late one, or None if the list cannot tell."""
    if "late_after" not in facts:
        return meeting.starts_at + OLD_SETTLING_IN
    return datetime.fromisoformat(facts["late_after"]) if facts["late_after"] else None


def list_addenda(found: Minutes, lines: Sequence[ItemLine]) -> list[Correction]:
    """Return the addenda to the minutes as a whole, and to those of these items that the reader may read."""
    readable = {line.item.id for line in lines if not line.hidden}
    addenda = [row for row in found.corrections if row.addendum]
    return [row for row in addenda if row.item_id is None or row.item_id in readable]


def list_minuted(meeting: Meeting, line: ItemLine) -> list[VoteLine]:
    """Return the votes that the minutes give under an item: those that decided, or lacked their quorum.

    Until the approval, votes whose result is still to come are listed too.
    """
    reached = line.item.outcome is not Outcome.NOT_REACHED
    # Minutes sealed in the first format list every vote of an item that was reached.
    if meeting.minutes_version == 1:
        if reached:
            return list(line.votes)
        # An item that was not reached took its vote along.
        ended = meeting.ended_at or meeting.ends_at
        return [vote_line for vote_line in line.votes if vote_line.vote.opens_at and vote_line.vote.opens_at <= ended]
    if reached and meeting.approved_at is None:
        now = clock.now()
        if now < meeting.starts_at or is_running(meeting, now):
            return line.held
        # People correct the draft, so it must say of a vote that was not held what the approved minutes will say.
        return [vote_line for vote_line in line.held if vote_line.detail.state is not VoteState.PREPARED]
    return [vote_line for vote_line in line.held if is_minuted(meeting, line, vote_line)]
