"""The hooks through which higher packages hear of votes and add to them."""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date, datetime
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import ColumnElement, Row, SQLColumnExpression, Subquery

from govern.hooks import KeyedSlot, Signal, Slot
from govern.kernel.actor import Actor
from govern.people.accounts.models import Appointment, User
from govern.services.attachments.models import Attachment
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Motion, Proxy, RecusalContest, RegisterAct, Vote
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.rules.recusals import Holder, Tie
from govern.voting.votes.rules.subjects import SubjectDraft

if TYPE_CHECKING:
    from govern.voting.votes.actions.motions import Rewording
    from govern.voting.votes.queries.counting import SecretTally
    from govern.voting.votes.queries.dossiers import DossierSection
    from govern.voting.votes.queries.exports import Exported
    from govern.voting.votes.queries.kinds import Kind
    from govern.voting.votes.queries.matters import MatterKind
    from govern.voting.votes.queries.roll import Opening
    from govern.voting.votes.queries.room import Amendments, Carrier
    from govern.voting.votes.queries.subjects import SubjectLine
    from govern.voting.votes.queries.votes import VoteDetail
    from govern.voting.votes.routes.for_others import VotingForOthers
    from govern.voting.votes.routes.page_parts import DraftLink, KindPages, PagePart, SecretPages
    from govern.voting.votes.routes.wording import Notation


before_settling: Signal[[Motion, Sequence[SubjectDraft], Sequence[SubjectDraft]], None] = Signal()
"""What a motion touches is put to the vote, revised or amended: the subjects, and those until now.

A receiver raises RuleBrokenError for what cannot be.
"""
before_notice: Signal[[Motion], Sequence[str]] = Signal()
"""Asks for the faults of a text, one sentence for each; notice and opening wait until there are none."""
undeclared_ties: Signal[[Sequence[SubjectDraft]], Sequence[Tie]] = Signal()
"""Asks who has a conflict of interest in these subjects without having declared it."""
fixes_words: Signal[[Sequence[SubjectDraft]], bool] = Signal()
"""Asks whether adopting a motion on these subjects has an effect that its words cannot change."""

announced: Signal[[Vote, bool], None] = Signal()
"""Notice of a vote is given, and whether by mail."""
reworded: Signal[[Actor, Motion, Rewording], None] = Signal()
"""The text of a motion has a new version."""
before_accepting_amendment: Signal[[Vote], None] = Signal()
"""The mover is about to change the words without a vote; a receiver raises RuleBrokenError if they are fixed."""
closed_to_others: Signal[[Vote], None] = Signal()
"""The words of a vote stay with its body from now on."""
recusal_lifted: Signal[[Actor, Vote, Collection[Holder], RecusalContest], None] = Signal()
"""The chair lets an elector vote, and with it these people and members whose conflict of interest would be its own."""
followed: Signal[[Actor, Vote, Vote], None] = Signal()
"""A vote is prepared on the matter of the second one: to amend its text, or to ask again."""
withdrawn: Signal[[Vote], None] = Signal()
"""A vote is withdrawn."""
withdrawn_by_hand: Signal[[Vote, str], None] = Signal()
"""Follows ``withdrawn`` where a person took the vote back, with the reason that they gave."""
before_opening: Signal[[Vote, Opening], None] = Signal()
"""A vote is about to open; a receiver raises RuleBrokenError if something must happen first."""
opened: Signal[[Actor, Vote, Opening, str], None] = Signal()
"""A vote has opened, with this hash of its roll, and nobody can have voted yet."""
declared: Signal[[Decision, Vote, RuleProfile, Sequence[SubjectDraft]], object] = Signal()
"""A decision is declared, or confirmed in the minutes of a meeting (``decision.recorded``).

It may be advice. What a result does to its matter is in ``matter_kinds``.
"""
settled: Signal[[Decision, Vote, RuleProfile, Sequence[SubjectDraft]], object] = Signal()
"""A decision binds, whatever its outcome and wherever it was taken, unless that was before Govern was set up."""
advised: Signal[[Decision, Vote, Sequence[SubjectDraft]], object] = Signal()
"""Sent in its place for advice, so that what waited for the vote can go to another one."""
amendment_decided: Signal[[Decision, Vote], None] = Signal()
"""The result of the vote on an amendment is declared."""
miscounted: Signal[[Decision], bool] = Signal()
"""A result is about to be counted again; a receiver returns True if it has kept that result from being emailed."""
result_readers: Slot[Callable[[Decision], Mapping[User, Appointment | None]]] = Slot()
"""Who gets the email with this result. For somebody who is only invited, the value is that invitation."""
act_entered: Signal[[Decision, RegisterAct], None] = Signal()
"""The register suspends, replaces or revokes a decision, or ends such an entry."""
told_in_force: Signal[[Decision], Mapping[User, Appointment | None]] = Signal()
"""Asks who else hears that the subject of a decision is in force, in the same form."""
annulled: Signal[[Actor, Decision, str], Sequence[str]] = Signal()
"""A decision is annulled, for this reason; a receiver returns what it did, in sentences. See also ``matter_kinds``."""
replaced_editions: Slot[Callable[[date], Mapping[int, str]]] = Slot()
"""Returns, by the key of each decision whose edition of a standard is replaced on a day, the later one's number."""
matter_kinds: KeyedSlot[str, MatterKind] = KeyedSlot()
"""Every kind of matter, by the name that decisions on paper store."""
vote_kinds: KeyedSlot[VoteKind, Kind] = KeyedSlot()
"""Every kind of vote but motions."""
secret_tally: Slot[SecretTally] = Slot()
"""Adds up secret votes."""
people_here: Slot[Subquery] = Slot()
"""``vote_id``, ``line_id``, ``member_id``, ``seat_id`` and ``user_id`` of all who are now in the meeting of a vote.

It also has those who left during a vote on paper; ``is_listening`` is false for them.
"""
carriers: Signal[[Vote], Mapping[int, Carrier]] = Signal()
"""Asks who casts the ballots of absent members (by key) in a vote held in a meeting, as its rule allows."""
amendments: Slot[Amendments] = Slot()
"""The amendments that wait before a motion can be put to the vote."""
voting_for_others: Slot[VotingForOthers] = Slot()
"""Shows and casts the ballots that somebody holds for others."""
kind_pages: KeyedSlot[VoteKind, KindPages] = KeyedSlot()
"""The pages of every kind of vote but motions."""
secret_pages: Slot[SecretPages] = Slot()
"""The pages of secret votes."""
draft_links: Signal[[], DraftLink] = Signal()
"""Asks each feature where its kind of motion is drafted."""
title_links: KeyedSlot[str, PagePart] = KeyedSlot()
"""What is shown under the title of every vote, by the feature's name."""
opening_parts: KeyedSlot[str, PagePart] = KeyedSlot()
"""What is shown above the form that opens a vote, by the feature's name."""
subject_notes: Signal[[VoteDetail, Sequence[SubjectLine]], str] = Signal()
"""Asks for a sentence on what a motion touches, shown under its text, "" for none."""
compared_paper: Signal[[Vote, Attachment], bool] = Signal()
"""Asks whether this paper of a feature is the document that the vote would replace."""
notations: KeyedSlot[str, Notation] = KeyedSlot()
"""How passages that a feature stores in its own way are shown and edited, by the feature's name."""
unreachable_departments: Slot[Callable[[int], Sequence[str]]] = Slot()
"""Names the departments that would review a motion (by key), and that no email can ask."""
unreviewed_grants: Signal[[Motion, Sequence[SubjectDraft]], Sequence[str]] = Signal()
"""Asks what to do about each grant that a motion relies on, and whose department would not review it."""
objection_editor: Slot[Callable[[int, str], str | None]] = Slot()
"""Where a contested subject is drafted again, given the key of its vote and its code; None for the general form."""
exporting: Signal[[VoteDetail], Exported] = Signal()
"""Asks each feature for its part of an exported decision."""
before_vote: KeyedSlot[str, DossierSection] = KeyedSlot()
"""What the dossier of a decision shows of the time before the vote, by the name of the feature that adds it."""


class MeetingSchedule(NamedTuple):
    """The parts with which a query below meetings can join them.

    ``model`` is the mapped class, and ``id``, ``title`` and ``starts_at`` are its columns. ``is_ahead`` holds for a
    meeting that is neither cancelled nor over. ``agenda`` has a row (``vote_id``, ``meeting_id``) for each vote that is
    on the agenda of a meeting.
    """

    model: type[Any]
    id: SQLColumnExpression[int]
    title: SQLColumnExpression[str]
    starts_at: SQLColumnExpression[datetime]
    is_ahead: ColumnElement[bool]
    agenda: Subquery


class MeetingProxies(NamedTuple):
    """What a meeting needs of proxies.

    ``given`` returns those for a meeting on a day, each with its member's name, in the order in which they count.
    ``holders`` returns (user id, person, member) of whoever may carry a member's proxy. ``grant`` gives one to such
    a person, and ``enter`` to somebody on the attendance list. ``withdraw`` takes one off that list.
    """

    given: Callable[[int, date, datetime | None], Sequence[Row[Proxy, str]]]
    holders: Callable[[int | None], Sequence[Row[int, str, str]]]
    grant: Callable[..., Proxy]
    enter: Callable[..., Proxy]
    withdraw: Callable[..., None]


meeting_schedule: Slot[MeetingSchedule] = Slot()
"""Filled by meetings, so that proxies can be given for a meeting without importing it."""

meeting_proxies: Slot[MeetingProxies] = Slot()
"""Filled by proxies, and empty in an installation that leaves them out."""

item_conflicts: Slot[Subquery] = Slot()
"""Filled by meetings: ``item_id``, ``user_id``, ``member_id`` and ``ground`` of each conflict of interest in an agenda
item, once for each ``vote_id`` under that item. Without a vote that is NULL.
"""
