"""Whose turn it is in a case, and who may take which step when."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date

from govern.conduct.rules.bench import BENCH
from govern.conduct.rules.terms import (
    ABOUT_REPORTS,
    BENCHES,
    PARTIES,
    Exclusion,
    Outcome,
    Report,
    Rung,
    Side,
    Source,
    Stance,
    State,
    Step,
    list_parties,
)
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


@dataclass(frozen=True, slots=True)
class Position:
    """Everything that the next steps of a case depend on.

    ``says`` is the stance of each party, ``seated`` the number of able sitters on the panel that has the case, and
    ``rung`` the final measure, if there is one. ``round`` counts broken undertakings. A case is ``moot`` if the
    member has left or the sanction was taken back, and ``heard`` if its last ruling was on an appeal.
    The bench waits for the answer of the ``awaited`` parties; ``silent`` ones let their days for it pass.
    After them the member has the ``last_word``, if there is something that it could not yet answer.
    Something of the complainant is ``held`` until the secretariat passes it on. The ``approver`` must answer a request.
    A complainant is ``forgotten`` once their data were erased. ``noticed``: the result is public without a report.
    ``report`` is the state of the newest one; ``reported_before``: an earlier one is public, or is due to be.
    The ``untold`` parties are owed a notice, and to the ``unreached`` among them no email is on its way. Those
    ``by_post`` can be sent a letter. While the member's ``days_wait``, the last days move on with today. A party
    has ``written`` if its response was entered as a letter: it keeps its days, but is no longer asked.
    """

    state: State
    source: Source
    today: date
    due_on: date | None = None
    appeal_by: date | None = None
    preview_by: date | None = None
    outcome: Outcome | None = None
    says: Mapping[Side, Stance | None] = field(default_factory=dict)
    rung: int | None = None
    round: int = 0
    seated: int = 0
    report: Report = Report.NONE
    exclusion: Exclusion = Exclusion.NONE
    answered: bool = False
    drafted: bool = False
    heard: bool = False
    undertaken: bool = False
    proved: bool = False
    name_hidden: bool = False
    moot: bool = False
    paused: bool = False
    erased: bool = False
    awaited: frozenset[Side] = frozenset()
    silent: frozenset[Side] = frozenset()
    last_word: bool = False
    submissions_closed: bool = False
    has_link: bool = False
    held: bool = False
    forgotten: bool = False
    noticed: bool = False
    reported_before: bool = False
    withdrawn: bool = False
    approver: Side | None = None
    admitted: bool = True
    untold: frozenset[Side] = frozenset()
    unreached: frozenset[Side] = frozenset()
    by_post: frozenset[Side] = PARTIES
    written: frozenset[Side] = frozenset()
    days_wait: bool = False
    has_letters: bool = False

    @property
    def parties(self) -> frozenset[Side]:
        return list_parties(self.source, is_forgotten=self.forgotten)

    @property
    def writers(self) -> frozenset[Side]:
        """The parties that can have written about the case."""
        return self.parties if self.admitted else self.parties - {Side.MEMBER}

    @property
    def to_write(self) -> frozenset[Side]:
        """The parties that the secretariat must send a letter."""
        return self.unreached & self.by_post & self.parties

    @property
    def bench(self) -> Side | None:
        return BENCHES.get(self.state)

    @property
    def is_late(self) -> bool:
        return self.due_on is not None and self.due_on < self.today and not self.paused

    @property
    def is_unruled(self) -> bool:
        return self.state in {State.RECEIVED, State.TALKS, State.ANSWER, State.PANEL} and not self.round

    @property
    def is_final(self) -> bool:
        """Whether a ruling on a complaint is final, and nothing is heard at present."""
        ended = self.state in {State.REMEDY, State.CLOSED}
        return ended and self.rung is not None and self.source is not Source.SANCTION

    @property
    def is_previewed(self) -> bool:
        """Whether the parties have seen the report, or had their time for it."""
        over = self.preview_by is not None and self.preview_by < self.today
        return self.report is Report.SHOWN and (over or not self.without(Stance.SEEN))

    @property
    def is_public(self) -> bool:
        return self.report is Report.PUBLISHED or self.noticed or self.reported_before

    @property
    def may_exclude(self) -> bool:
        return self.is_final and self.rung == Rung.EXCLUSION and not self.moot

    def last_day_for(self, side: Side) -> date | None:
        """A party's days to read the report can end before the undertaking's day, which is that of the case.

        A panel that is only asked to confirm a request has none, if the case's last day is somebody else's.
        """
        others = _turn_in_state(self)
        if side is self.approver and side is not Side.OFFICE and others and side not in others:
            return None
        reads_report = side in PARTIES and side in _turn_in_report(self)
        if reads_report and self.preview_by and self.due_on:
            return self.preview_by if side is Side.COMPLAINANT else min(self.preview_by, self.due_on)
        return self.due_on

    def without(self, stance: Stance) -> frozenset[Side]:
        """The parties that have not said this."""
        return frozenset(side for side in self.parties if self.says.get(side) is not stance)


_OFFICE = frozenset({Side.OFFICE})
_MEMBER = frozenset({Side.MEMBER})
_SITTERS = frozenset(BENCHES.values())
_NOBODY = frozenset[Side]()


def whose_turn(at: Position) -> frozenset[Side]:
    """Return the sides that the case waits for. Once their last day has passed, the secretariat must act too."""
    turn = _OFFICE if at.held or at.to_write else _NOBODY
    if at.approver is not None:
        turn |= {at.approver}
    if at.paused or at.erased:
        return turn
    turn |= _turn_in_state(at)
    if turn and at.is_late:
        return turn | _OFFICE
    return turn


def _turn_in_state(at: Position) -> frozenset[Side]:
    """Return the sides that must act in the present state of the case."""
    match at.state:
        case State.RECEIVED:
            return _OFFICE
        case State.TALKS:
            return at.without(Stance.SETTLED)
        case State.ANSWER:
            return _MEMBER
        case State.PANEL | State.APPEAL:
            return _turn_at_bench(at)
        case State.RULED:
            return at.without(Stance.ACCEPTS)
        case State.REMEDY:
            turn = _OFFICE if at.proved else _MEMBER
            # From a reprimand on, the measure is public, so its report does not wait for the remedy. Nor does one
            # that has been written.
            is_public_measure = at.rung is not None and at.rung >= Rung.REPRIMAND
            if is_public_measure or at.report is Report.SHOWN:
                turn |= _turn_in_report(at)
            return turn
        case State.CLOSED:
            return _turn_in_report(at)


def _turn_at_bench(at: Position) -> frozenset[Side]:
    """Return who must act while a bench has the case. The secretariat fills it while the parties answer."""
    turn = at.awaited
    if at.last_word:
        turn |= _MEMBER
    turn -= at.written
    bench = BENCHES[at.state]
    if at.seated < BENCH:
        turn |= _OFFICE
    elif _may_rule(at, bench):
        turn |= {bench}
    # A member that is said to have broken its undertaking is asked until the ruling, also after its days.
    if at.state is State.PANEL and at.round and not at.answered:
        turn |= _MEMBER
    return turn


def _may_rule(at: Position, side: Side) -> bool:
    """Let a full bench rule once each party has answered, or has had its days, and all papers have reached it."""
    # The bench may have asked the member something that has yet to be posted.
    waits = at.awaited or at.last_word or at.held or Side.MEMBER in at.unreached
    return side is at.bench and at.seated == BENCH and not waits


def _may_reply(at: Position, side: Side) -> bool:
    """Let a party answer an appeal, also late. A complainant is too late once the bench has closed submissions."""
    if at.state is not State.APPEAL:
        return False
    if side is Side.COMPLAINANT and at.submissions_closed:
        return side in at.awaited
    return side in at.awaited | at.silent


def _may_go_on(at: Position, _side: Side) -> bool:
    waits_for_party = at.state in {State.TALKS, State.ANSWER, State.RULED} or bool(at.awaited - at.written)
    return at.is_late and waits_for_party


def _turn_in_report(at: Position) -> frozenset[Side]:
    """Return who must act on the report of a final ruling: the secretariat writes, the parties read, it publishes."""
    if not at.is_final or at.report is Report.KEPT_BACK:
        return _NOBODY
    if at.report is Report.PUBLISHED:
        # An exclusion remains to be proposed, or to be carried out; in between, the assembly has it.
        exclusion_waits = at.may_exclude and at.exclusion is not Exclusion.PROPOSED
        return _OFFICE if exclusion_waits else _NOBODY
    if at.report is Report.SHOWN and not at.is_previewed:
        return at.without(Stance.SEEN)
    return _OFFICE


def _may_appeal(at: Position, side: Side) -> bool:
    """Allow each party one appeal until the last day, also after the other party has appealed."""
    in_time = at.appeal_by is not None and at.today <= at.appeal_by
    return at.state in {State.RULED, State.APPEAL} and in_time and side in at.without(Stance.APPEALS)


def _may_withdraw(at: Position, side: Side) -> bool:
    """Let the complainant withdraw until the ruling, and a member that reported itself until that is admitted."""
    if side is Side.COMPLAINANT:
        # A case that the secretariat has taken over is no longer theirs.
        return at.is_unruled and at.source is not Source.OFFICE
    return at.source is Source.SELF and at.state is State.RECEIVED


def _may_reopen(at: Position, side: Side) -> bool:
    """Allow reopening a complaint that closed without a ruling. Only the secretariat reopens one that it refused."""
    if side is Side.COMPLAINANT and at.source is Source.OFFICE:
        return False
    # Withdrawing and reopening must not be a way round the closing of submissions.
    if side is Side.COMPLAINANT and at.submissions_closed:
        return False
    if at.forgotten and at.source is Source.PERSON:
        return False
    unheard = {Outcome.WITHDRAWN, Outcome.SETTLED, Outcome.ENDED}
    refused = at.outcome is Outcome.REFUSED and side is Side.OFFICE
    return at.source is not Source.SANCTION and (at.outcome in unheard or refused)


def _may_end(at: Position, _side: Side) -> bool:
    """Return whether the secretariat may close the case early."""
    # A case is moot once the member has left or the sanction was taken back. Only then may an appeal be ended.
    if at.source is Source.SANCTION:
        return at.moot and at.state is not State.CLOSED
    if at.state is State.PANEL:
        # It takes no case away from a panel, unless it is its own complaint or nothing is left to decide.
        return at.source is Source.OFFICE or at.moot
    if at.state is State.REMEDY:
        return at.moot
    return at.state in {State.TALKS, State.ANSWER}


def _may_answer(at: Position, side: Side) -> bool:
    """Let the member answer until the ruling, and within its days also after a letter was entered for it."""
    return at.state is State.ANSWER or (at.state is State.PANEL and (not at.answered or side in at.awaited))


def _in(*states: State) -> Callable[[Position, Side], bool]:
    return lambda at, _side: at.state in states


def _has_link(at: Position, _side: Side) -> bool:
    return at.has_link


def _lacks_sitters(at: Position, _side: Side) -> bool:
    return at.bench is not None and at.seated < BENCH


_RUNNING = _in(State.TALKS, State.ANSWER, State.PANEL, State.APPEAL, State.REMEDY)
STEPS: Mapping[Step, tuple[frozenset[Side], Callable[[Position, Side], bool]]] = {
    Step.APPROVE: (_OFFICE | _SITTERS, lambda at, side: side is at.approver),
    Step.DECLINE: (_OFFICE | _SITTERS, lambda at, side: at.approver is not None and side in {at.approver, Side.OFFICE}),
    Step.SENT: (_OFFICE, lambda at, _: bool(at.untold)),
    Step.PASS_ON: (_OFFICE, lambda at, _: at.held),
    Step.ADMIT: (_OFFICE, _in(State.RECEIVED)),
    Step.REFUSE: (_OFFICE, _in(State.RECEIVED)),
    Step.ANSWER: (_MEMBER, _may_answer),
    Step.REPLY: (PARTIES, _may_reply),
    Step.LAST_WORD: (_MEMBER, lambda at, _: at.last_word),
    Step.WAIVE: (_MEMBER, lambda at, _: at.last_word),
    Step.SETTLE: (
        PARTIES,
        lambda at, side: (
            at.is_unruled
            and at.state is not State.RECEIVED
            and at.parties == PARTIES
            and side in at.without(Stance.SETTLED)
        ),
    ),
    Step.DISAGREE: (PARTIES, lambda at, _: at.state is State.TALKS or Stance.SETTLED in at.says.values()),
    Step.GO_ON: (_OFFICE, _may_go_on),
    Step.SEAT: (_OFFICE, _lacks_sitters),
    Step.STAND_IN: (_OFFICE, _lacks_sitters),
    Step.CONFIRM: (_SITTERS, lambda at, side: _may_rule(at, side) and at.drafted),
    Step.DRAFT: (_SITTERS, _may_rule),
    Step.ACCEPT: (PARTIES, lambda at, side: at.state is State.RULED and side in at.without(Stance.ACCEPTS)),
    Step.APPEAL: (PARTIES, _may_appeal),
    Step.PROVE: (_MEMBER, _in(State.REMEDY)),
    Step.KEPT: (_OFFICE, _in(State.REMEDY)),
    Step.NOT_KEPT: (_OFFICE, lambda at, _: at.state is State.REMEDY and at.proved),
    Step.PUBLISH: (_OFFICE, lambda at, _: at.is_final and at.is_previewed),
    Step.REPORT: (_OFFICE, lambda at, _: at.is_final and at.report is not Report.PUBLISHED),
    Step.PLEAD: (_MEMBER, lambda at, _: at.may_exclude and at.exclusion is Exclusion.NONE),
    Step.SEEN: (
        PARTIES,
        lambda at, side: at.is_final and at.report is Report.SHOWN and side in at.without(Stance.SEEN),
    ),
    Step.PROPOSE: (
        _OFFICE,
        lambda at, _: at.may_exclude and at.report is Report.PUBLISHED and at.exclusion is Exclusion.NONE,
    ),
    Step.EXCLUDE: (_OFFICE, lambda at, _: at.may_exclude and at.exclusion is Exclusion.ADOPTED),
    Step.RESUME: (_OFFICE, lambda at, _: at.paused),
    Step.WRITE: (frozenset(Side), lambda _at, _: True),
    Step.LETTER: (_OFFICE, lambda at, _: bool(at.writers)),
    Step.UNDO_LETTER: (_OFFICE, lambda at, _: at.has_letters),
    Step.CLOSE_SUBMISSIONS: (_SITTERS, lambda at, side: side is at.bench and not at.submissions_closed),
    Step.OPEN_SUBMISSIONS: (_SITTERS, lambda at, side: side is at.bench and at.submissions_closed),
    Step.CORRECT: (_OFFICE, _in(State.RECEIVED)),
    Step.NAME: (frozenset({Side.COMPLAINANT}), lambda at, _: at.name_hidden and at.state is not State.CLOSED),
    Step.WITHDRAW: (PARTIES, _may_withdraw),
    Step.REOPEN: (frozenset({Side.COMPLAINANT, Side.OFFICE}), _may_reopen),
    Step.TAKE_OVER: (_OFFICE, lambda at, _: at.outcome is Outcome.WITHDRAWN and at.source is not Source.SELF),
    Step.CLAUSES: (_OFFICE | {Side.PANEL}, lambda at, _: at.is_unruled and at.state is not State.RECEIVED),
    Step.LINK: (_OFFICE, lambda at, _: at.state is not State.CLOSED),
    Step.REPLACE: (_OFFICE, lambda at, _: at.seated > 0),
    Step.STEP_DOWN: (_SITTERS, lambda at, side: side is at.bench),
    Step.DROP_APPEAL: (PARTIES, lambda at, side: at.state is State.APPEAL and at.says.get(side) is Stance.APPEALS),
    Step.BACK: (_OFFICE, lambda at, _: at.is_final and at.undertaken and Side.MEMBER not in at.untold),
    Step.DROP_BACK: (_OFFICE, lambda at, _: at.state is State.PANEL and at.round > 0),
    Step.KEEP_BACK: (
        _OFFICE,
        lambda at, _: at.is_public or (at.is_final and at.report is not Report.KEPT_BACK),
    ),
    Step.RESTORE: (_OFFICE, lambda at, _: at.withdrawn),
    Step.EXTEND: (_OFFICE, _RUNNING),
    Step.PAUSE: (_OFFICE, _RUNNING),
    Step.END: (_OFFICE, _may_end),
    Step.COVER: (_OFFICE, _has_link),
    Step.REMOVE: (_OFFICE, _has_link),
    Step.ADDRESS: (_OFFICE | {Side.COMPLAINANT}, _has_link),
    Step.NEW_LINK: (_OFFICE | {Side.COMPLAINANT}, _has_link),
    Step.ERASE: (_OFFICE | {Side.COMPLAINANT}, _has_link),
}
"""Who takes a step, and when."""
_WHILE_PAUSED = frozenset(
    {
        Step.SENT,
        Step.LETTER,
        Step.UNDO_LETTER,
        Step.RESUME,
        Step.WRITE,
        Step.WITHDRAW,
        Step.SETTLE,
        Step.STEP_DOWN,
        Step.END,
    }
)
ABOUT_DATA = frozenset({Step.REMOVE, Step.ADDRESS, Step.NEW_LINK, Step.ERASE})
"""The steps that change the complainant's data, or who can read them."""
_ON_REQUESTS = frozenset({Step.APPROVE, Step.DECLINE})
_PROTECTING = ABOUT_DATA | _ON_REQUESTS | {Step.PASS_ON, Step.COVER}


def needs_second_person(at: Position, step: Step, side: Side) -> bool:
    """Return whether the step is only a request until somebody else approves it."""
    if step in ABOUT_REPORTS:
        # From a reprimand on, being public is part of the measure. A correction is owed to the member.
        return (at.rung or 0) >= Rung.REPRIMAND or at.noticed
    return side is Side.OFFICE and step in ABOUT_DATA


def may_take_step(at: Position, step: Step, side: Side) -> bool:
    """Return whether this side can take the step now."""
    sides, is_possible = STEPS[step]
    if side not in sides:
        return False
    # Of an erased case only the published report is left, and that can still be withdrawn.
    withdraws_report = step in {Step.KEEP_BACK, *_ON_REQUESTS} and at.is_public
    if at.erased and not withdraws_report:
        return False
    if at.paused and step not in _WHILE_PAUSED | _PROTECTING:
        return False
    return is_possible(at, side)


def check_step(at: Position, step: Step, side: Side) -> None:
    """Refuse a step that this side cannot take now. A late appeal is told its last day and whom to ask."""
    if may_take_step(at, step, side):
        return
    if step is Step.APPEAL and at.appeal_by is not None and at.appeal_by < at.today:
        raise RuleBrokenError(_("The appeal deadline was %(day)s. Write to the secretariat.", day=at.appeal_by))
    if step is Step.SENT:
        raise RuleBrokenError(_("This party has already been notified."))
    if step in {Step.GO_ON, Step.PUBLISH, Step.BACK, Step.DRAFT, Step.CONFIRM} and Side.MEMBER in at.unreached:
        raise RuleBrokenError(_("The case cannot continue until the secretariat has written to the member."))
    if step in {Step.DRAFT, Step.CONFIRM} and at.held:
        raise RuleBrokenError(
            _("The panel cannot rule until the secretariat has forwarded the complainant's latest submission.")
        )
    if step in {Step.DRAFT, Step.CONFIRM} and (at.awaited or at.last_word):
        raise RuleBrokenError(_("One of the parties still has time to respond. The panel can rule after that."))
    if step is Step.LAST_WORD and at.bench and not at.awaited:
        raise RuleBrokenError(
            _("The panel is no longer waiting for this response. Copy your text and send it as a message instead.")
        )
    raise RuleBrokenError(_("This step is no longer possible, because the case has moved on. Nothing was saved."))
