"""The words of the procedure: states, sides, steps, outcomes, and who reads an entry."""

from collections.abc import Iterable
from enum import IntEnum, StrEnum, auto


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
    """The part that somebody has in a case."""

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
    OFFICE = auto()
    PANEL = auto()
    APPEAL = auto()


READERS = {
    Circle.ALL: frozenset(Side),
    Circle.COMPLAINANT: frozenset({Side.COMPLAINANT, Side.OFFICE}),
    Circle.MEMBER: frozenset(Side) - {Side.COMPLAINANT},
    Circle.OFFICE: frozenset({Side.OFFICE}),
    Circle.PANEL: frozenset({Side.PANEL}),
    Circle.APPEAL: frozenset({Side.APPEAL}),
}
"""Beside its own notes, a bench reads nothing that the member cannot answer."""


def own_circle(side: Side) -> Circle:
    """Return who reads what this side writes in private. The secretariat's private messages go to the complainant."""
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
    """What an entry records. ``procedure.STEPS`` has those that a side can take, in the order in which they are
    offered.
    """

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
    REPLY = auto()
    CLAUSES = auto()
    LINK = auto()
    TAKE_OVER = auto()
    ASK = auto()
    SUCCEED = auto()
    UNSEAT = auto()
    PASS_ON = auto()
    COVER = auto()
    REMOVE = auto()
    ADDRESS = auto()
    NEW_LINK = auto()
    ERASE = auto()
    REQUEST = auto()
    APPROVE = auto()
    DECLINE = auto()
    NOTICE = auto()
    ASK_COMPLAINANT = auto()
    ARRANGE = auto()
    UNCOVER = auto()
    OFFER_LAST_WORD = auto()
    LAST_WORD = auto()
    WAIVE = auto()
    CLOSE_SUBMISSIONS = auto()
    OPEN_SUBMISSIONS = auto()
    RESTORE = auto()
    DROP_BACK = auto()
    SENT = auto()
    UNDO_LETTER = auto()


class Occasion(StrEnum):
    """What a notice gives its party days for. That of a ``RESULT`` or of ``NEWS`` gives none."""

    TALKS = auto()
    ANSWER = auto()
    LAST_WORD = auto()
    APPEAL = auto()
    REPORT = auto()
    RESULT = auto()
    NEWS = auto()


class Reach(StrEnum):
    """How far a notice has got.

    ``SENDING``: an email is on its way. ``UNREACHED``: none is. ``EMAIL`` and ``LETTER``: the party was told in that
    way. ``OWN``: the party's own step shows that it knew. ``DROPPED``: the case moved on before it was told.
    """

    SENDING = auto()
    UNREACHED = auto()
    EMAIL = auto()
    LETTER = auto()
    OWN = auto()
    DROPPED = auto()


UNTOLD = (Reach.SENDING, Reach.UNREACHED)
TO_RESPOND = frozenset({Occasion.TALKS, Occasion.ANSWER, Occasion.LAST_WORD})
WITH_DAYS = TO_RESPOND | {Occasion.APPEAL, Occasion.REPORT}
RESPONSES = frozenset({Step.ANSWER, Step.REPLY, Step.LAST_WORD})
ABOUT_REPORTS = frozenset({Step.KEEP_BACK, Step.RESTORE})
PARTIES = frozenset({Side.COMPLAINANT, Side.MEMBER})
BENCHES = {State.PANEL: Side.PANEL, State.APPEAL: Side.APPEAL}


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


def list_parties(source: Source, *, is_forgotten: bool) -> frozenset[Side]:
    """Return the member and, unless there is none or their data were erased, the complainant."""
    has_complainant = source in {Source.PERSON, Source.MEMBER} and not is_forgotten
    return PARTIES if has_complainant else frozenset({Side.MEMBER})


def read_sides(stored: str | None) -> frozenset[Side]:
    """Return the sides that a column names, with spaces between them."""
    return frozenset(Side(name) for name in (stored or "").split())


def write_sides(sides: Iterable[Side]) -> str:
    return " ".join(sorted(sides))
