"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from sqlalchemy import Subquery

from govern.hooks import KeyedSlot, Signal, Slot
from govern.kernel.actor import Actor
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.rules.lifecycle import SubjectDraft, VoteKind
from govern.voting.votes.rules.recusals import Tie

if TYPE_CHECKING:
    from govern.voting.votes.actions.motions import Rewording
    from govern.voting.votes.queries.counting import SecretTally
    from govern.voting.votes.queries.roll import Opening
    from govern.voting.votes.queries.room import Amendments, Carrier
    from govern.voting.votes.queries.votes import Kind, SubjectLine, VoteDetail
    from govern.voting.votes.routes.ballots import Others, PagePart, Pages, Secret
    from govern.voting.votes.routes.wording import Notation

before_settling: Signal[[Motion, Sequence[SubjectDraft], Sequence[SubjectDraft]], None] = Signal()
"""What a motion touches is put to the vote, revised or amended: the subjects, and those until now.

A receiver raises RuleBrokenError for what cannot be.
"""
before_notice: Signal[[Motion], Sequence[str]] = Signal()
"""Asks for the faults of a text, one sentence for each; notice and opening wait until there are none."""
tied: Signal[[Sequence[SubjectDraft]], Sequence[Tie]] = Signal()
"""Asks who has a conflict of interest in these subjects without having declared it."""
announced: Signal[[Vote, bool], None] = Signal()
"""Notice of a vote is given, and whether by mail."""
reworded: Signal[[Actor, Motion, Rewording], None] = Signal()
"""The text of a motion has a new version."""
closed_to_others: Signal[[Vote], None] = Signal()
"""The words of a vote stay with its body from now on."""
followed: Signal[[Actor, Vote, Vote], None] = Signal()
"""A vote is prepared on the matter of the second one: to amend its text, or to ask again."""
withdrawn: Signal[[Vote], None] = Signal()
"""A vote is withdrawn."""
before_opening: Signal[[Vote, Opening], None] = Signal()
"""A vote is about to open; a receiver raises RuleBrokenError where something stands before it."""
opened: Signal[[Actor, Vote, Opening, str], None] = Signal()
"""A vote has opened, with this hash of its roll, and nobody can have voted yet."""
declared: Signal[[Decision, Vote, RuleProfile, Sequence[SubjectDraft]], object] = Signal()
"""A result is declared."""
annulled: Signal[[Actor, Decision, str], Sequence[str]] = Signal()
"""A decision is annulled, for this reason; a receiver returns what it did, in sentences."""
vote_kinds: KeyedSlot[VoteKind, Kind] = KeyedSlot()
"""Every kind of vote but motions."""
secret_tally: Slot[SecretTally] = Slot()
"""Adds up secret votes."""
people_here: Slot[Subquery] = Slot()
"""``vote_id``, ``member_id``, ``seat_id`` and ``user_id`` of everybody who is now in the meeting that holds a vote."""
carriers: Signal[[Vote], Mapping[int, Carrier]] = Signal()
"""Asks who casts the ballots of absent members (by key) in a vote held in a meeting, as its rule allows."""
amendments: Slot[Amendments] = Slot()
"""The amendments that wait before a motion can be put to the vote."""
voting_for_others: Slot[Others] = Slot()
"""Shows and casts the ballots that somebody holds for others."""
kind_pages: KeyedSlot[VoteKind, Pages] = KeyedSlot()
"""The pages of every kind of vote but motions."""
secret_pages: Slot[Secret] = Slot()
"""The pages of secret votes."""
title_links: KeyedSlot[str, PagePart] = KeyedSlot()
"""What stands under the title of every vote, by the feature's name."""
opening_parts: KeyedSlot[str, PagePart] = KeyedSlot()
"""What stands above the form that opens a vote, by the feature's name."""
subject_notes: Signal[[VoteDetail, Sequence[SubjectLine]], str] = Signal()
"""Asks for a sentence on what a motion touches, shown under its text, "" for none."""
notations: KeyedSlot[str, Notation] = KeyedSlot()
"""How passages that a feature stores in its own way are shown and edited, by the feature's name."""
