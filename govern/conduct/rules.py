"""The procedure as pure functions: who may take which step when, and what a ruling may say."""

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import IntEnum, StrEnum, auto

from govern.kernel.actor import Actor, Capacity
from govern.kernel.clock import next_working_day
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.meetings.rules.competition import sensitive_words
from govern.tariffs.years import add_months
from govern.tasks.rules import answers_for

BENCH = 3
KEPT_MONTHS = 12
"""So long after closing the papers of a case are kept."""
REMINDED = timedelta(days=3)


class State(StrEnum):
    RECEIVED = auto()
    TALKS = auto()
    ANSWER = auto()
    PANEL = auto()
    RULED = auto()
    APPEAL = auto()
    REMEDY = auto()
    CLOSED = auto()


class Outcome(StrEnum):
    """How a case closed. ``ENDED``: by the office, without a ruling; the last two are those of a sanction."""

    REFUSED = auto()
    SETTLED = auto()
    WITHDRAWN = auto()
    ENDED = auto()
    NO_BREACH = auto()
    BREACH = auto()
    STANDS = auto()
    OVERTURNED = auto()


class Source(StrEnum):
    """Who began a case. ``PERSON``: anybody with a private link; ``SANCTION``: a decision that was taken elsewhere."""

    PERSON = auto()
    MEMBER = auto()
    OFFICE = auto()
    SELF = auto()
    SANCTION = auto()


class Side(StrEnum):
    """As what somebody is in a case."""

    COMPLAINANT = auto()
    MEMBER = auto()
    OFFICE = auto()
    PANEL = auto()
    APPEAL = auto()


class Circle(StrEnum):
    """Who reads an entry."""

    ALL = auto()
    COMPLAINANT = auto()
    MEMBER = auto()
    PANEL = auto()
    APPEAL = auto()


READERS = {
    Circle.ALL: frozenset(Side),
    Circle.COMPLAINANT: frozenset({Side.COMPLAINANT, Side.OFFICE}),
    Circle.MEMBER: frozenset(Side) - {Side.COMPLAINANT},
    Circle.PANEL: frozenset({Side.PANEL}),
    Circle.APPEAL: frozenset({Side.APPEAL}),
}
"""Beside its own notes, a bench reads nothing that the member cannot answer."""


def own_circle(side: Side) -> Circle:
    """Who reads what this side writes in private."""
    return Circle.COMPLAINANT if side is Side.OFFICE else Circle(side.value)


class Stance(StrEnum):
    """What a party has said in the present state."""

    SETTLED = auto()
    ACCEPTS = auto()
    APPEALS = auto()
    SEEN = auto()


class Report(StrEnum):
    """What became of the report. ``SHOWN``: to the parties, who see it first."""

    NONE = auto()
    SHOWN = auto()
    PUBLISHED = auto()
    KEPT_BACK = auto()


class Exclusion(StrEnum):
    """What became of the last rung."""

    NONE = auto()
    PROPOSED = auto()
    ADOPTED = auto()


class Rung(IntEnum):
    """The ladder. In the appeal against a sanction ``NONE`` overturns it, and any other lets it stand."""

    NONE = 0
    ADVICE = 1
    UNDERTAKING = 2
    REPRIMAND = 3
    SUSPENSION = 4
    EXCLUSION = 5


class Step(StrEnum):
    """What an entry tells of; ``STEPS`` has those that a side takes, in the order in which they are offered."""

    COMPLAIN = auto()
    SANCTION = auto()
    FALL = auto()
    RULE = auto()
    FINAL = auto()
    ADMIT = auto()
    REFUSE = auto()
    CORRECT = auto()
    SETTLE = auto()
    DISAGREE = auto()
    ANSWER = auto()
    GO_ON = auto()
    SEAT = auto()
    STAND_IN = auto()
    CONFIRM = auto()
    DRAFT = auto()
    ACCEPT = auto()
    APPEAL = auto()
    PROVE = auto()
    KEPT = auto()
    NOT_KEPT = auto()
    PUBLISH = auto()
    REPORT = auto()
    SEEN = auto()
    PLEAD = auto()
    PROPOSE = auto()
    EXCLUDE = auto()
    RESUME = auto()
    WRITE = auto()
    NAME = auto()
    WITHDRAW = auto()
    REOPEN = auto()
    REPLACE = auto()
    STEP_DOWN = auto()
    DROP_APPEAL = auto()
    LETTER = auto()
    BACK = auto()
    KEEP_BACK = auto()
    EXTEND = auto()
    PAUSE = auto()
    END = auto()


@dataclass(frozen=True, slots=True)
class ByLaws:
    """Calendar days for each state; 0 days for talks leave them out. ``highest_rung``: where the ladder ends."""

    complain_months: int = 6
    admit_days: int = 7
    talks_days: int = 14
    patient_days: int = 28
    answer_days: int = 21
    panel_days: int = 30
    appeal_days: int = 14
    hearing_days: int = 30
    report_days: int = 30
    preview_days: int = 14
    highest_rung: int = Rung.EXCLUSION.value

    def days_for(self, state: State, source: Source) -> int:
        """How long a state lasts; a remedy takes as long as was ruled, and this long where that day has passed."""
        return {
            State.RECEIVED: self.admit_days,
            State.TALKS: self.patient_days if source is Source.PERSON else self.talks_days,
            State.ANSWER: self.answer_days,
            State.PANEL: self.panel_days,
            State.RULED: self.appeal_days,
            State.APPEAL: self.hearing_days,
            State.REMEDY: self.appeal_days,
            State.CLOSED: self.report_days,
        }[state]


def deadline(start: date, days: int, holidays: Collection[date]) -> date:
    """The last day; one that is free moves to the next working day."""
    return next_working_day(start + timedelta(days=days), holidays)


@dataclass(frozen=True, slots=True)
class Position:
    """All that the next steps depend on.

    ``says``: by party. ``seated``: how many can sit on the bench that has the case. ``rung``: what is final, None
    before. ``moot``: the member has left, or the sanction was taken back. ``heard``: the last ruling is on an appeal.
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

    @property
    def parties(self) -> frozenset[Side]:
        return PARTIES if self.source in {Source.PERSON, Source.MEMBER} else frozenset({Side.MEMBER})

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
    def may_exclude(self) -> bool:
        return self.is_final and self.rung == Rung.EXCLUSION and not self.moot

    def without(self, stance: Stance) -> frozenset[Side]:
        """The parties that have not said this."""
        return frozenset(side for side in self.parties if self.says.get(side) is not stance)


PARTIES = frozenset({Side.COMPLAINANT, Side.MEMBER})
BENCHES = {State.PANEL: Side.PANEL, State.APPEAL: Side.APPEAL}
_OFFICE, _MEMBER, _SITTERS = frozenset({Side.OFFICE}), frozenset({Side.MEMBER}), frozenset(BENCHES.values())
_NOBODY = frozenset[Side]()


def whose_turn(at: Position) -> frozenset[Side]:
    """Who must act; the office too once the day has passed."""
    if at.paused or at.erased:
        return _NOBODY
    sitting = frozenset({at.bench}) if at.bench and at.seated == BENCH else _OFFICE
    public = (at.rung or 0) >= Rung.REPRIMAND
    turn = {
        State.RECEIVED: _OFFICE,
        State.TALKS: at.without(Stance.SETTLED),
        State.ANSWER: _MEMBER,
        State.PANEL: sitting | _MEMBER if at.round and not at.answered else sitting,
        State.RULED: at.without(Stance.ACCEPTS),
        State.APPEAL: sitting,
        State.REMEDY: (_OFFICE if at.proved else _MEMBER) | (_turn_in_report(at) if public else _NOBODY),
        State.CLOSED: _turn_in_report(at),
    }[at.state]
    return turn | _OFFICE if turn and at.is_late else turn


def _turn_in_report(at: Position) -> frozenset[Side]:
    if not at.is_final or at.report is Report.KEPT_BACK:
        return _NOBODY
    if at.report is Report.PUBLISHED:
        return _OFFICE if at.may_exclude and at.exclusion is not Exclusion.PROPOSED else _NOBODY
    return at.without(Stance.SEEN) if at.report is Report.SHOWN and not at.is_previewed else _OFFICE


def _may_appeal(at: Position, side: Side) -> bool:
    in_time = at.appeal_by is not None and at.today <= at.appeal_by
    return at.state in {State.RULED, State.APPEAL} and in_time and side in at.without(Stance.APPEALS)


def _may_withdraw(at: Position, side: Side) -> bool:
    """A member takes back what it reported of itself only until that is admitted."""
    return at.is_unruled if side is Side.COMPLAINANT else at.source is Source.SELF and at.state is State.RECEIVED


def _may_reopen(at: Position, side: Side) -> bool:
    unheard = {Outcome.WITHDRAWN, Outcome.SETTLED, Outcome.ENDED}
    refused = at.outcome is Outcome.REFUSED and side is Side.OFFICE
    return at.source is not Source.SANCTION and (at.outcome in unheard or refused)


def _may_end(at: Position, _side: Side) -> bool:
    """The office takes no case from a bench, unless it is its own or nothing is left to decide."""
    if at.source is Source.SANCTION:
        return at.moot and at.state is not State.CLOSED
    own = at.source is Source.OFFICE and at.state is State.PANEL
    return at.state in {State.TALKS, State.ANSWER} or own or (at.moot and at.state in {State.PANEL, State.REMEDY})


def _may_enter_appeal(at: Position, _side: Side) -> bool:
    """Also a late one, unless the matter is with the assembly already."""
    ruled = at.state is State.RULED or at.is_final or at.outcome is Outcome.STANDS
    return ruled and not at.heard and at.exclusion is Exclusion.NONE


def _in(*states: State) -> Callable[[Position, Side], bool]:
    return lambda at, _side: at.state in states


def _lacks_sitters(at: Position, _side: Side) -> bool:
    return at.bench is not None and at.seated < BENCH


_RUNNING = _in(State.TALKS, State.ANSWER, State.PANEL, State.APPEAL, State.REMEDY)
STEPS: Mapping[Step, tuple[frozenset[Side], Callable[[Position, Side], bool]]] = {
    Step.ADMIT: (_OFFICE, _in(State.RECEIVED)),
    Step.REFUSE: (_OFFICE, _in(State.RECEIVED)),
    Step.ANSWER: (_MEMBER, lambda at, _: at.state is State.ANSWER or (at.state is State.PANEL and not at.answered)),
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
    Step.GO_ON: (_OFFICE, lambda at, _: at.is_late and at.state in {State.TALKS, State.ANSWER, State.RULED}),
    Step.SEAT: (_OFFICE, _lacks_sitters),
    Step.STAND_IN: (_OFFICE, _lacks_sitters),
    Step.CONFIRM: (_SITTERS, lambda at, side: side is at.bench and at.seated == BENCH and at.drafted),
    Step.DRAFT: (_SITTERS, lambda at, side: side is at.bench and at.seated == BENCH),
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
    Step.CORRECT: (_OFFICE, _in(State.RECEIVED)),
    Step.NAME: (frozenset({Side.COMPLAINANT}), lambda at, _: at.name_hidden and at.state is not State.CLOSED),
    Step.WITHDRAW: (PARTIES, _may_withdraw),
    Step.REOPEN: (frozenset({Side.COMPLAINANT, Side.OFFICE}), _may_reopen),
    Step.REPLACE: (_OFFICE, lambda at, _: at.seated > 0),
    Step.STEP_DOWN: (_SITTERS, lambda at, side: side is at.bench),
    Step.DROP_APPEAL: (PARTIES, lambda at, side: at.state is State.APPEAL and at.says.get(side) is Stance.APPEALS),
    Step.LETTER: (_OFFICE, _may_enter_appeal),
    Step.BACK: (_OFFICE, lambda at, _: at.is_final and at.undertaken),
    Step.KEEP_BACK: (
        _OFFICE,
        lambda at, _: at.report is Report.PUBLISHED or (at.is_final and at.report is not Report.KEPT_BACK),
    ),
    Step.EXTEND: (_OFFICE, _RUNNING),
    Step.PAUSE: (_OFFICE, _RUNNING),
    Step.END: (_OFFICE, _may_end),
}
"""Who takes a step, and when."""
_WHILE_PAUSED = frozenset({Step.RESUME, Step.WRITE, Step.WITHDRAW, Step.SETTLE, Step.STEP_DOWN, Step.END})


def may_take(at: Position, step: Step, side: Side) -> bool:
    sides, when = STEPS[step]
    if at.erased and not (step is Step.KEEP_BACK and at.report is Report.PUBLISHED):
        return False
    return side in sides and (step in _WHILE_PAUSED or not at.paused) and when(at, side)


def check_step(at: Position, step: Step, side: Side) -> None:
    if may_take(at, step, side):
        return
    if step is Step.APPEAL and at.appeal_by is not None and at.appeal_by < at.today:
        raise RuleBrokenError(_("The last day to appeal was %(day)s. Write to the secretariat.", day=at.appeal_by))
    raise RuleBrokenError(_("This step is no longer possible, because the case has moved on. Nothing was saved."))


def may_complain(actor: Actor) -> bool:
    """The secretariat, and delegates, deputies and administrators of a member, may complain in its name."""
    return actor.is_staff or answers_for(actor).member_id is not None


def may_manage_cases(actor: Actor) -> bool:
    """The secretariat may enter what the by-laws say about complaints."""
    return actor.is_staff


def may_read_figures(actor: Actor) -> bool:
    """Everybody who acts for somebody may read the yearly figures of complaints, and the published reports."""
    return actor.capacity is not Capacity.NONE


LONGEST_SUSPENSION = 12
REMEMBERED_MONTHS = 24
"""So long a breach counts against the member, and a report names it."""
FEWEST_BOUND = 3
"""Figures of a clause that binds fewer members would name them."""


_RIVALRY = re.compile(
    r"\b(?:undercut\w*|dumping|too cheap|cheaper|poach\w*|(?:hir|recruit)(?:ed|ing|es|s)? (?:\w+ ){0,2}(?:away|our)"
    r"|mais barat\w+|alicia\w+|contrat(?:ou|aram) (?:\w+ ){0,2}noss[oa]s?)\b"
)
"""What rivals complain of, and no agenda would name."""


class Promise(StrEnum):
    """Where the member stood with the clause on the day of the event."""

    KEPT = auto()
    OPEN = auto()
    NOT_IN_FORCE = auto()
    EXCEPTION = auto()
    DISSENT = auto()

    @property
    def shields(self) -> bool:
        """Whether there is no breach unless the member claimed to comply."""
        return self not in {Promise.KEPT, Promise.OPEN}


def list_doubts(complaint: str, happened_on: date, received_on: date, months: int) -> list[str]:
    """Why a complaint is admitted only with a reason: it came late, or is about what competitors decide alone."""
    doubts: list[str] = []
    if words := dict.fromkeys([*sensitive_words(complaint), *_RIVALRY.findall(fold(complaint))]):
        doubts.append(
            _(
                "On hold: the complaint mentions “%(words)s”. Competitors decide prices, customers and staff alone. "
                "Admit it only if it is about a clause, and give the reason.",
                words="”, “".join(words),
            )
        )
    if received_on > add_months(happened_on, months):
        doubts.append(
            _(
                "It came more than %(months)s months after the event. Admit it only if the chair of the panel "
                "agrees, and give the reason.",
                months=months,
            )
        )
    return doubts


def check_bench(independent: Sequence[bool]) -> None:
    """Three sit, and most of them act for no member. ``independent``: of each who would sit."""
    if len(independent) > BENCH:
        raise RuleBrokenError(_("A panel has three people. Choose fewer."))
    if sum(not each for each in independent) > BENCH // 2:
        raise RuleBrokenError(_("Only one of the three may act for a member. Choose an independent person."))


def propose_bench(sitting: Sequence[bool], free: Sequence[tuple[int, bool]]) -> list[int]:
    """Fill the bench, independent people first. ``free``: key of each person, and whether it is independent."""
    bench, chosen = list(sitting), []
    for key, independent in sorted(free, key=lambda person: not person[1]):
        if len(bench) < BENCH and (independent or all(bench)):
            bench.append(independent)
            chosen.append(key)
    return chosen


def propose_rung(earlier: int | None, *, self_reported: bool, highest: int) -> Rung:
    """An undertaking; one more than ``earlier``, the rung of the last breach; one less for who reported itself."""
    usual = Rung.UNDERTAKING if earlier is None else earlier + 1
    return Rung(max(Rung.ADVICE, min(usual - self_reported, highest)))


@dataclass(frozen=True, slots=True)
class Terms:
    """What a ruling says. ``departure``: why the rung is not the proposed one; ``stop``: what ends at once."""

    rung: int
    reasons: str
    remedy: str = ""
    remedy_by: date | None = None
    months: int | None = None
    departure: str = ""
    stop: str = ""
    claimed: bool = False


def check_terms(terms: Terms, *, proposed: int, highest: int, shielded: bool, today: date) -> None:
    """InputError with all that is missing in a ruling on a complaint, or contradicts its rung."""
    breach, suspends = terms.rung != Rung.NONE, terms.rung == Rung.SUSPENSION
    undertakes = terms.rung == Rung.UNDERTAKING or bool(terms.remedy or terms.remedy_by)
    faults = (
        (terms.rung > highest, _("The by-laws do not allow this measure. Choose a milder one.")),
        (
            breach and shielded and not terms.claimed,
            _("The clause did not bind the member on that day. It is a breach only if the member claimed to comply."),
        ),
        (
            breach and terms.rung != proposed and not terms.departure,
            _("Say why you choose another measure than the proposed one."),
        ),
        (
            breach and undertakes and not (terms.remedy and terms.remedy_by and terms.remedy_by > today),
            _("An undertaking says what the member must do, and has a last day after today."),
        ),
        (
            not breach and (undertakes or bool(terms.stop)),
            _("Without a breach the member has to do nothing. Empty the undertaking and what must stop."),
        ),
        (
            suspends and not 1 <= (terms.months or 0) <= LONGEST_SUSPENSION,
            _("A vote is suspended for 1 to 12 months. Enter the months."),
        ),
        (not suspends and bool(terms.months), _("Months are only for a suspended vote. Empty that field.")),
    )
    if found := [said for is_wrong, said in faults if is_wrong]:
        raise InputError(found)


def is_carried(answers: Sequence[bool | None]) -> bool:
    """Whether all three have answered to a draft, and most agree."""
    return len(answers) == BENCH and None not in answers and answers.count(True) > BENCH // 2


def has_fallen(answers: Sequence[bool | None]) -> bool:
    return answers.count(False) > BENCH // 2


def names_in(text: str, names: Iterable[str]) -> list[str]:
    """Those of ``names`` that stand in the text as whole words, however capitals and accents are written."""
    said = " ".join(fold(text).split())
    wanted = ((name, " ".join(fold(name).split())) for name in dict.fromkeys(names))
    return [name for name, plain in wanted if plain and plain in said and _has_word(said, plain)]


def _has_word(text: str, word: str) -> bool:
    return re.search(rf"(?<!\w){re.escape(word)}(?!\w)", text) is not None


def check_report(text: str, people: Sequence[str], others: Iterable[str]) -> None:
    """A report names nobody, not by the last name either. ``others``: names of the parties, and addresses."""
    last_names = [name.split()[-1] for name in people if name.strip()]
    found = names_in(text, [*people, *others]) or [
        each for each in last_names if each.istitle() and _has_word(text, each)
    ]
    if found:
        raise InputError(
            _(
                "The report names %(names)s. Write “the member” or “the complainant”. Govern adds the name of the "
                "member where the ruling asks for it.",
                names=list(dict.fromkeys(found)),
            )
        )


def is_named(rung: int, published_on: date, today: date) -> bool:
    """Whether a report names the member today."""
    return rung >= Rung.REPRIMAND and today < add_months(published_on, REMEMBERED_MONTHS)
