"""Motions, votes with their frozen rule and roll, ballots, decisions."""

from datetime import date, datetime
from json import loads
from typing import Any

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index, UniqueConstraint, false, text, true
from sqlalchemy.ext.hybrid import hybrid_property
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.database.titles import CorrectableTitle
from govern.extensions import Model
from govern.kernel.messages import Message
from govern.people.bodies.models import Body
from govern.services.audit.models import certified
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes.rules.count_corrections import CountCorrection
from govern.voting.votes.rules.decisions import TAKES_EFFECT, ActKind
from govern.voting.votes.rules.lifecycle import BY_NUMBERS, Choice, Room, VoteKind
from govern.voting.votes.rules.minuted import StatedResult, read_stated_result
from govern.voting.votes.rules.reminders import ReminderStage
from govern.voting.votes.rules.ties import describe_ties


@certified()
class VoteCall(Model):
    """A further call after a first one without quorum. ``call``: 2 for the second; ``opens_at``: when it opens."""

    __tablename__ = "vote_call"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    earlier_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), unique=True)
    call: Mapped[int]
    text_hash: Mapped[str]
    opens_at: Mapped[datetime] = mapped_column(Instant)
    trouble: Mapped[str] = mapped_column(default="")


@certified()
class VoteExtension(Model):
    """A later closing, with its reason; the electors are told."""

    __tablename__ = "vote_extension"

    id: Mapped[int] = mapped_column(primary_key=True)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    closed_at: Mapped[datetime] = mapped_column(Instant)
    closes_at: Mapped[datetime] = mapped_column(Instant)
    reason: Mapped[str]
    extended_at: Mapped[datetime] = mapped_column(Instant)
    extended_by: Mapped[str]


@certified(without=("number",))
class BallotMandate(Model):
    """An elector whose own organ must resolve first, on a roll whose rule asks for the number of that resolution."""

    __tablename__ = "ballot_mandate"

    elector_id: Mapped[int] = mapped_column(ForeignKey("elector.id"), primary_key=True, autoincrement=False)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    number: Mapped[str] = mapped_column(default="")


@certified()
class Certificate(Model):
    """What the declaring officer certified: the canonical document, and the signature of the audit key over it."""

    __tablename__ = "certificate"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True, autoincrement=False)
    certified_by: Mapped[str]
    certified_at: Mapped[datetime] = mapped_column(Instant)
    document: Mapped[str]
    document_hash: Mapped[str]
    public_key: Mapped[str]
    signature: Mapped[str]


@certified()
class Annulment(Model):
    """A declared result taken away with a reason; its number stays in the register. ``effects``: lines of text."""

    __tablename__ = "annulment"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True, autoincrement=False)
    annulled_at: Mapped[datetime] = mapped_column(Instant)
    annulled_by: Mapped[str]
    reason: Mapped[str]
    effects: Mapped[str] = mapped_column(default="")


@certified()
class Motion(CorrectableTitle, Model):
    """A proposed decision. The text is fixed once a vote on it has opened."""

    __tablename__ = "motion"

    id: Mapped[int] = mapped_column(primary_key=True)
    title: Mapped[str]
    text: Mapped[str]
    mover: Mapped[str] = mapped_column(default="")
    follows_id: Mapped[int | None] = mapped_column(ForeignKey("motion.id"))
    concerned_member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    """It only proposes recusals. A Subject would also be part of the notice, the certificate and the amounts."""
    created_at: Mapped[datetime] = mapped_column(Instant)


@certified()
class Subject(Model):
    """What a motion touches: a budget line, a standard, an admission. ``own_minor`` is the cluster's own share.

    ``cost``: the kind of cost of a budget line, which limits of funds may name.
    """

    __tablename__ = "subject"
    __table_args__ = (UniqueConstraint("motion_id", "code"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"), index=True)
    kind: Mapped[str]
    code: Mapped[str]
    title: Mapped[str]
    own_minor: Mapped[int] = mapped_column(BigInteger, default=0)
    cost: Mapped[str] = mapped_column(default="", server_default="")


@certified()
class SubjectShare(Model):
    """A department's part in a subject: its co-funding in minor units (0 for a standard under its licences)."""

    __tablename__ = "subject_share"

    subject_id: Mapped[int] = mapped_column(ForeignKey("subject.id"), primary_key=True)
    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"), primary_key=True)
    minor: Mapped[int] = mapped_column(BigInteger, default=0)


@certified()
class Vote(Model):
    """A ballot on a motion. From opening on, rule, text, roll and weights are frozen.

    ``closes_at`` is the first instant that is too late. The state follows from the clock: see rules.state_of.
    ``announced_at``: notice given; ``expires_at``: when it ends unopened; ``roll_frozen``: nothing joins the roll.
    ``kind``: a motion, or options (then a Contest stands beside it); ``electorate``: the college that votes, "" = all.
    ``secret``: ballots are sealed, and stand in govern.voting.secret_ballots.
    ``room``: held in a meeting, where the chair closes it; see actions.room.
    ``confidential``: pages say "closed": its words and its result stay with the body. ``follows_id``: the vote on the
    same matter whose conflicts of interest it keeps.
    """

    __tablename__ = "vote"

    id: Mapped[int] = mapped_column(primary_key=True)
    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"), index=True)
    profile_id: Mapped[int] = mapped_column(ForeignKey("rule_profile.id"))
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    kind: Mapped[VoteKind] = mapped_column(
        choice_type(VoteKind), default=VoteKind.MOTION, server_default=VoteKind.MOTION.value
    )
    electorate: Mapped[str] = mapped_column(default="", server_default="")
    counting: Mapped[str]
    rule: Mapped[str] = mapped_column(default="")
    rule_hash: Mapped[str] = mapped_column(default="")
    text: Mapped[str] = mapped_column(default="")
    text_hash: Mapped[str] = mapped_column(default="")
    record_date: Mapped[date | None]
    opens_at: Mapped[datetime | None] = mapped_column(Instant)
    closes_at: Mapped[datetime | None] = mapped_column(Instant, index=True)
    withdrawn_at: Mapped[datetime | None] = mapped_column(Instant)
    declared_at: Mapped[datetime | None] = mapped_column(Instant)
    created_at: Mapped[datetime] = mapped_column(Instant)
    terms: Mapped[str] = mapped_column(default="{}", server_default="{}")
    may_change: Mapped[bool] = mapped_column(default=True, server_default=true())
    announced_at: Mapped[datetime | None] = mapped_column(Instant)
    expires_at: Mapped[datetime | None] = mapped_column(Instant)
    annulled_at: Mapped[datetime | None] = mapped_column(Instant)
    tallied_at: Mapped[datetime | None] = mapped_column(Instant)
    secret: Mapped[bool] = mapped_column(default=False, server_default=false())
    roll_frozen: Mapped[bool] = mapped_column(default=False, server_default=false())
    room: Mapped[Room | None] = mapped_column(choice_type(Room))
    confidential: Mapped[bool] = mapped_column(default=False, server_default=false())
    follows_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"))
    # For the vote on an amendment: that amendment, and the vote on the motion of which it is a step.
    amendment_id: Mapped[int | None]
    amends_id: Mapped[int | None]
    # Who confirmed, on opening it, that it concerns nothing that competitors must decide alone.
    competition_confirmed_by: Mapped[str | None]
    # Its words lacked the notice that its rule asks for, but every voter was present and agreed to decide.
    notice_waived: Mapped[bool] = mapped_column(default=False, server_default=false())
    # A notice that lapsed because the motion was changed, and the hash of what it was given for.
    lapsed_notice_at: Mapped[datetime | None] = mapped_column(Instant)
    lapsed_notice_of: Mapped[str | None]
    # The meeting wanted a secret ballot, although the rule has named ones.
    made_secret: Mapped[bool] = mapped_column(default=False, server_default=false())
    # When everybody had voted, under a rule that then ends it a day later. The closing is brought forward only once.
    completed_at: Mapped[datetime | None] = mapped_column(Instant)
    # Held outside Govern. It has no roll, ballots or pages, and only ties its decision to a motion and a body.
    recorded: Mapped[bool] = mapped_column(default=False, server_default=false())
    # It opened as advice under a release in which advice took effect, and the secretariat has yet to look at it.
    advice_unchecked: Mapped[bool] = mapped_column(default=False, server_default=false())

    @property
    def minuted(self) -> bool:
        """Whether it was recorded in the minutes of a meeting, so that its conflicts and documents are known."""
        return self.recorded and self.record_date is not None

    @property
    def unnamed(self) -> bool:
        """Whether nobody can say how an elector voted: sealed ballots, or hands and papers counted by numbers."""
        return self.secret or self.room in BY_NUMBERS

    @property
    def inquorate(self) -> bool:
        """Whether it was closed in a meeting without quorum: it then ends as one withdrawn, without a decision."""
        return self.room is not None and self.tallied_at is not None and self.withdrawn_at is not None


class Elector(Model):
    """One line of the frozen roll. Those without a vote stand on it too, with the reason.

    An index finds the few who are recused; its condition is written as ``recused.is_(True)`` is.
    """

    __tablename__ = "elector"
    __table_args__ = (
        UniqueConstraint("vote_id", "code"),
        Index("ix_elector_member", "member_id", "vote_id"),
        Index("ix_elector_seat", "seat_id", "vote_id"),
        Index(
            "ix_elector_recused", "vote_id", sqlite_where=text("recused IS 1"), postgresql_where=text("recused IS true")
        ),
        CheckConstraint("weight >= 0", name="weight"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"))
    code: Mapped[str]
    label: Mapped[str]
    kind: Mapped[ElectorKind] = mapped_column(choice_type(ElectorKind))
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    seat_id: Mapped[int | None] = mapped_column(ForeignKey("seat.id"))
    college: Mapped[str | None]
    category: Mapped[str | None]
    weight: Mapped[int]
    entitled: Mapped[bool] = mapped_column(default=True)
    reason: Mapped[str] = mapped_column(default="")
    recused: Mapped[bool] = mapped_column(default=False)
    recusal_ground: Mapped[str] = mapped_column(default="")
    casting: Mapped[bool] = mapped_column(default=False)
    block: Mapped[int | None]


@certified()
class RollBlock(Model):
    """Entitled electors of a vote that are alike in everything a count looks at, with how many they are.

    Frozen with the roll. It lets a million ballots be counted from one index, without the roll.
    """

    __tablename__ = "roll_block"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True)
    number: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    kind: Mapped[ElectorKind] = mapped_column(choice_type(ElectorKind))
    college: Mapped[str | None]
    category: Mapped[str | None]
    weight: Mapped[int]
    recused: Mapped[bool]
    casting: Mapped[bool]
    electors: Mapped[int]


@certified()
class Proxy(Model):
    """A member's vote put into another person's hands, in writing, for one vote or for the votes of one meeting.

    ``document``: what the paper says and where it lies. It counts once its holder accepts it, until it is revoked.
    Ballots and certificates name it, so it stands here; govern.voting.proxies writes it.
    """

    __tablename__ = "proxy"
    __table_args__ = (
        CheckConstraint("(vote_id IS NULL) <> (meeting_id IS NULL)", name="scope"),
        Index("ix_proxy_member", "member_id"),
        Index("ix_proxy_holder", "holder_id"),
        Index("ix_proxy_vote", "vote_id"),
        Index("ix_proxy_meeting", "meeting_id"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    holder_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    holder_name: Mapped[str]
    # The holder's line, if the proxy was entered on the attendance list. Then the holder needs no account.
    line_id: Mapped[int | None]
    # It was entered or taken back after its meeting. That corrects the list, and so holds from the opening.
    from_opening: Mapped[bool] = mapped_column(default=False, server_default=false())
    vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"))
    meeting_id: Mapped[int | None]
    document: Mapped[str]
    granted_at: Mapped[datetime] = mapped_column(Instant)
    granted_by: Mapped[str]
    accepted_at: Mapped[datetime | None] = mapped_column(Instant)
    declined_at: Mapped[datetime | None] = mapped_column(Instant)
    revoked_at: Mapped[datetime | None] = mapped_column(Instant)


class CastBallot:
    """What the ballots of all kinds share: one for each elector, and changing it replaces it.

    ``user_id``: who cast it on its own account; nobody does so for two electors of one vote. None under a proxy, and
    for a hand raised in a meeting. ``block`` repeats the elector's; ``rank``: see rules.ballots.
    """

    elector_id: Mapped[int] = mapped_column(ForeignKey("elector.id"), primary_key=True, autoincrement=False)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"))
    block: Mapped[int]
    cast_at: Mapped[datetime] = mapped_column(Instant)
    user_id: Mapped[int | None]
    proxy_id: Mapped[int | None] = mapped_column(ForeignKey("proxy.id"))
    rank: Mapped[int] = mapped_column(default=0, server_default="0")


class Ballot(CastBallot, Model):
    """A named ballot on a motion. ``salt`` opens the commitment kept in the audit log."""

    __tablename__ = "ballot"
    __table_args__ = (UniqueConstraint("vote_id", "user_id"), Index("ix_ballot_tally", "vote_id", "block", "choice"))

    choice: Mapped[Choice] = mapped_column(choice_type(Choice))
    salt: Mapped[str]
    receipt: Mapped[str]


@certified()
class Decision(CorrectableTitle, Model):
    """A declared result in the register: gapless number per year, the computed result, the hashes.

    A recorded decision has no count. One that came with its own number has a negative ``sequence``, outside the series.

    The result of an amendment is stored here too, so that it is checked like any count, but it is not ``numbered``:
    its ``year`` is 0, its ``number`` only a key for the log, and the register leaves it out.
    """

    __tablename__ = "decision"
    __table_args__ = (UniqueConstraint("year", "sequence"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    number: Mapped[str] = mapped_column(unique=True)
    year: Mapped[int]
    sequence: Mapped[int]
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), unique=True)
    title: Mapped[str]
    outcome: Mapped[str] = mapped_column(index=True)
    result: Mapped[str]
    result_hash: Mapped[str]
    decided_at: Mapped[datetime] = mapped_column(Instant, index=True)
    declared_at: Mapped[datetime] = mapped_column(Instant)
    declared_by: Mapped[str] = mapped_column(default="")
    # JSON: the ``count_corrections``. They are only ever added to.
    corrected_counts: Mapped[str | None]
    # It settles nothing. Stored, because the advice of earlier releases took effect and keeps it.
    advisory: Mapped[bool] = mapped_column(default=False, server_default=false())

    acts: Mapped[list[RegisterAct]] = relationship(foreign_keys="RegisterAct.decision_id", viewonly=True)

    @property
    def takes_effect(self) -> bool:
        """Whether it adopted or chose something, and binds. ``queries.register.took_effect`` asks the database."""
        return self.outcome in TAKES_EFFECT and not self.advisory

    @property
    def count_corrections(self) -> list[CountCorrection]:
        return list(loads(self.corrected_counts or "[]"))

    @property
    def shown_result(self) -> dict[str, Any]:
        """The figures as last corrected. Whatever is hashed, signed or recounted takes ``result``."""
        if corrections := self.count_corrections:
            return corrections[-1]["result"]
        return dict(loads(self.result))

    @property
    def tie_words(self) -> list[Message]:
        """How the count broke a tie between options, if it met one."""
        return describe_ties(self.shown_result)

    @hybrid_property
    def numbered(self) -> bool:
        """Whether it is in the register. So are the amendments that were decided under 0.3.0 or earlier."""
        return self.year > 0

    @property
    def recorded(self) -> bool:
        """Whether it was taken outside Govern, which has not counted it."""
        return not self.result_hash

    @property
    def stated(self) -> StatedResult | None:
        """The result as the minutes of a meeting in Govern state it, if the decision was recorded there."""
        if self.recorded and self.sequence > 0:
            return read_stated_result(self.result)
        return None


@certified()
class PaperDecision(Model):
    """A decision taken outside Govern, as it was entered. The register reads it; govern.paper_decisions writes it.

    ``draft_kind`` and ``draft_id``: its matter, or "" and 0. ``ended_on``: the first day on which it no
    longer applied. ``decision_id``: its place in the register, from its confirmation until it is undone.
    """

    __tablename__ = "paper_decision"

    id: Mapped[int] = mapped_column(primary_key=True)
    paper_vote_id: Mapped[int] = mapped_column(ForeignKey("paper_vote.id"), index=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    decided_on: Mapped[date]
    number: Mapped[str]
    title: Mapped[str]
    text: Mapped[str]
    outcome: Mapped[str]
    confidential: Mapped[bool]
    ended_on: Mapped[date | None]
    draft_kind: Mapped[str]
    draft_id: Mapped[int]
    motion_id: Mapped[int | None] = mapped_column(ForeignKey("motion.id"))
    decision_id: Mapped[int | None] = mapped_column(ForeignKey("decision.id"), index=True)

    paper_vote: Mapped[PaperVote] = relationship(lazy="joined", viewonly=True)
    body: Mapped[Body] = relationship(lazy="joined", viewonly=True)


class OptionBallot(CastBallot, Model):
    """A named ballot between options. ``content``: canonical JSON (rules.ballots); ``salt`` as of a Ballot."""

    __tablename__ = "option_ballot"
    __table_args__ = (UniqueConstraint("vote_id", "user_id"), Index("ix_option_ballot_tally", "vote_id", "block"))

    content: Mapped[str]
    salt: Mapped[str]
    receipt: Mapped[str]


class BallotReceipt(CastBallot, Model):
    """That an elector took part in a secret vote; how, no row says. ``commitment``: hash of the sealed ballot."""

    __tablename__ = "ballot_receipt"
    __table_args__ = (UniqueConstraint("vote_id", "user_id"), Index("ix_ballot_receipt_tally", "vote_id", "block"))

    commitment: Mapped[str]


@certified()
class Recount(Model):
    """A decision of an earlier count, counted again by today's.

    ``result``: what it gives where it decides otherwise, "" where it decides the same. ``reason``: why the declared
    result was confirmed all the same.
    """

    __tablename__ = "recount"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True)
    result: Mapped[str]
    counted_at: Mapped[datetime] = mapped_column(Instant)
    confirmed_at: Mapped[datetime | None] = mapped_column(Instant)
    confirmed_by: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")


@certified()
class RegisterAct(Model):
    """A dated act about a decision; acts are added, never changed.

    ``by_id``: the decision that supersedes or rescinds; ``ends_on``: the last day of a stay; ``ends_id``: the act that
    an ``ended`` one ends.
    """

    __tablename__ = "register_act"
    __table_args__ = (
        CheckConstraint("(kind = 'ended') = (ends_id IS NOT NULL)", name="ends"),
        CheckConstraint("(kind IN ('superseded', 'rescinded')) = (by_id IS NOT NULL)", name="by"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), index=True)
    kind: Mapped[ActKind] = mapped_column(choice_type(ActKind))
    by_id: Mapped[int | None] = mapped_column(ForeignKey("decision.id"), index=True)
    effective_on: Mapped[date]
    ends_on: Mapped[date | None]
    ends_id: Mapped[int | None] = mapped_column(ForeignKey("register_act.id"), unique=True)
    reason: Mapped[str]
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    recorded_by: Mapped[str]


@certified()
class Conflict(Model):
    """A member without a vote on the roll that had a conflict of interest when the vote opened."""

    __tablename__ = "conflict"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True, autoincrement=False)
    ground: Mapped[str]


@certified()
class ToldRecusal(Model):
    """A conflict of interest that was entered by hand and told to the elector before the vote opened."""

    __tablename__ = "told_recusal"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    code: Mapped[str] = mapped_column(primary_key=True)
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    seat_id: Mapped[int | None] = mapped_column(ForeignKey("seat.id"))
    ground: Mapped[str]


@certified()
class RecusalContest(Model):
    """An elector's objection to the recusal proposed for it, and the chair's ruling; ``lifted`` is None until then."""

    __tablename__ = "recusal_contest"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    code: Mapped[str] = mapped_column(primary_key=True)
    label: Mapped[str]
    ground: Mapped[str]
    reason: Mapped[str]
    contested_at: Mapped[datetime] = mapped_column(Instant)
    contested_by: Mapped[str]
    lifted: Mapped[bool | None]
    ruling: Mapped[str] = mapped_column(default="")
    ruled_at: Mapped[datetime | None] = mapped_column(Instant)
    ruled_by: Mapped[str] = mapped_column(default="")


@certified()
class TextVersion(Model):
    """The words of a motion at one time. A motion that was never changed has none: its own text is version 1."""

    __tablename__ = "text_version"
    __table_args__ = (UniqueConstraint("motion_id", "number"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"))
    number: Mapped[int]
    text: Mapped[str]
    text_hash: Mapped[str]
    made_at: Mapped[datetime] = mapped_column(Instant)
    made_by: Mapped[str]
    reason: Mapped[str] = mapped_column(default="")


class BallotReason(Model):
    """Why an elector voted as it did, in its own words, for the ballot with this receipt alone."""

    __tablename__ = "ballot_reason"

    elector_id: Mapped[int] = mapped_column(ForeignKey("elector.id"), primary_key=True, autoincrement=False)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    receipt: Mapped[str]
    text: Mapped[str]
    written_at: Mapped[datetime] = mapped_column(Instant)


@certified()
class InRoom(Model):
    """An elector that was in the room when the vote closed, voting or not. ``block`` repeats the elector's."""

    __tablename__ = "in_room"

    elector_id: Mapped[int] = mapped_column(ForeignKey("elector.id"), primary_key=True, autoincrement=False)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    block: Mapped[int]
    # Only where hands or papers were counted without names, so that no ballot says whose proxy was used.
    proxy_id: Mapped[int | None]
    # It attended a paper ballot online, so it counts as present and could not vote.
    without_paper: Mapped[bool] = mapped_column(default=False, server_default=false())
    # Who sat in a seat, since a raised hand names nobody and the seat may change hands. None for a member.
    user_id: Mapped[int | None]


@certified()
class HandCount(Model):
    """Hands that were counted by numbers alone, of those in the room who had cast no ballot."""

    __tablename__ = "hand_count"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    yes: Mapped[int]
    no: Mapped[int]
    abstain: Mapped[int]


class VoteReminder(Model):
    """A stage that was dealt with. ``about``: the closing it reminds of, the opening, or the day of asking."""

    __tablename__ = "vote_reminder"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    stage: Mapped[ReminderStage] = mapped_column(choice_type(ReminderStage), primary_key=True)
    about: Mapped[datetime] = mapped_column(Instant, primary_key=True)
    sent_at: Mapped[datetime] = mapped_column(Instant)
