"""A case until it reaches the panel: it is received, admitted, settled, withdrawn or answered."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import date
from secrets import token_hex, token_urlsafe
from typing import Any

from govern.conduct.actions.keeping import (
    Doing,
    Hand,
    add_entry,
    changing,
    close,
    enter,
    forget_answers,
    last_day,
    say,
)
from govern.conduct.models import Case, ConductRules
from govern.conduct.queries.cases import get_by_laws, position_of
from govern.conduct.queries.clauses import list_clauses, promise_of
from govern.conduct.rules.procedure import PARTIES, ByLaws, Circle, Outcome, Source, Stance, State, Step, own_circle
from govern.conduct.rules.rulings import FEWEST_BOUND, Promise, list_doubts
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import today_here
from govern.services.files.rules import Checked
from govern.services.jobs.actions import find_made, note_made
from govern.standards.queries.commitments import list_parties


@dataclass(frozen=True, slots=True)
class Complaint:
    """What somebody says of a member. ``tried``: they have asked it to put it right; ``sent``: a submission's key."""

    member_id: int
    happened_on: date
    text: str
    files: Sequence[Checked] = ()
    tried: bool = False
    name: str = ""
    email: str = ""
    name_shown: bool = False
    locale: str = ""
    sent: str = ""


def complain(hand: Hand, complaint: Complaint, source: Source, complainant_id: int | None = None) -> Case:
    """Receive a complaint; the member learns of it once it is admitted. The same form makes one case."""
    _check_day(complaint.happened_on)
    if (known := find_made(complaint.sent)) is not None:
        return db.session.get_one(Case, known)
    case = new_case(
        source,
        State.RECEIVED,
        **{name: getattr(complaint, name) for name in ("member_id", "happened_on", "tried", "name", "email", "locale")},
        name_shown=complaint.name_shown and bool(complaint.name),
        complainant_id=complainant_id,
        token=token_urlsafe(24) if source is Source.PERSON else None,
        told=source is Source.SELF,
    )
    with changing(case, hand, is_new=True):
        add_entry(case, hand, Step.COMPLAIN, complaint.text, complaint.files)
    note_made(complaint.sent, case.id)
    return case


def new_case(source: Source, state: State, **facts: Any) -> Case:
    today = today_here()
    number = f"C-{today.year}-{draw_number('case', today.year):03}"
    due_on = last_day(get_by_laws().days_for(state, source))
    case = Case(
        number=number, salt=token_hex(16), source=source, state=state, received_on=today, due_on=due_on, **facts
    )
    db.session.add(case)
    db.session.flush()
    return case


def _check_day(day: date) -> None:
    if day > today_here():
        raise InputError(_("This day is still to come. Enter the day on which it happened."))


def doubts_of(case: Case) -> list[str]:
    return list_doubts(case.entries[0].text, case.happened_on, case.received_on, get_by_laws().complain_months)


def correct(doing: Doing, *, member_id: int, happened_on: date) -> None:
    """Put right whom and which day the complaint is about."""
    case = doing.case
    _check_day(happened_on)
    if member_id != case.member_id and (case.told or member_id == case.complainant_id):
        raise InputError(_("This case cannot be about that member. Refuse it, and ask for a new complaint."))
    case.member_id, case.happened_on = member_id, happened_on
    doing.entry.circle = Circle.COMPLAINANT
    db.session.flush()
    db.session.expire(case, ["member"])


def admit(doing: Doing, *, clause: str, danger: bool = False) -> None:
    """Send it to the member. The parties talk first, unless they have, a name is withheld, or somebody is in danger."""
    case, clauses = doing.case, list_clauses(doing.case)
    if clause not in clauses:
        raise InputError(_("Choose the clause that the complaint is about."))
    if doubts_of(case) and not doing.entry.text:
        raise InputError(_("Give the reason why you admit this complaint."))
    question, in_force = clauses[clause]
    standard = question.held.standard
    case.standard_id, case.question, case.words = standard.id, question.key, question.clause.words
    case.clause = doing.entry.about = f"{standard.title}, {question.clause.code}"
    case.edition = question.held.edition.label
    case.promise = promise_of(case, question) if in_force else Promise.NOT_IN_FORCE
    bound = [each for each in list_parties(today_here()) if question.clause.binds_category(each.category_code)]
    case.few_bound, case.told = len(bound) < FEWEST_BOUND, True
    known = case.source is Source.MEMBER or case.name_shown
    talks = known and not (case.tried or danger) and get_by_laws().days_for(State.TALKS, case.source)
    enter(case, State.TALKS if talks else State.ANSWER)


def write(doing: Doing, *, private: bool = False) -> None:
    if private and doing.hand.side is not None:
        doing.entry.circle = own_circle(doing.hand.side)


def show_name(doing: Doing) -> None:
    doing.case.name_shown = True


def settle(doing: Doing) -> None:
    """It closes once both have said so."""
    say(doing.case, doing.hand.side, Stance.SETTLED)
    if not position_of(doing.case).without(Stance.SETTLED):
        close(doing.case, Outcome.SETTLED)


def disagree(doing: Doing) -> None:
    for side in PARTIES:
        say(doing.case, side, None)
    if doing.case.state is State.TALKS:
        enter(doing.case, State.ANSWER)


def answer(doing: Doing) -> None:
    """A late answer counts until the ruling: whoever has confirmed a draft does so again."""
    doing.case.answered = True
    forget_answers(doing.case)
    if doing.case.state is State.ANSWER:
        enter(doing.case, State.PANEL)


def reopen(doing: Doing) -> None:
    doing.case.answered = False
    enter(doing.case, State.ANSWER if doing.case.clause else State.RECEIVED)


def end(doing: Doing) -> None:
    """What is final stays so."""
    case = doing.case
    close(case, Outcome.BREACH if case.rung and case.source is not Source.SANCTION else Outcome.ENDED)


def extend(doing: Doing, *, day: date) -> None:
    if day <= (doing.case.due_on or day) or day < today_here():
        raise InputError(_("Choose a day after %(day)s.", day=max(doing.case.due_on or day, today_here())))
    doing.case.due_on = doing.entry.day = last_day(0, day)


def pause(doing: Doing) -> None:
    doing.case.paused_on = today_here()


def resume(doing: Doing) -> None:
    """The days of the pause are added."""
    case, today = doing.case, today_here()
    case.due_on = doing.entry.day = last_day((today - (case.paused_on or today)).days, case.due_on)
    case.paused_on = None


def set_by_laws(actor: Actor, figures: ByLaws) -> None:
    """Days that were told stay as they are."""
    before = asdict(get_by_laws())
    db.session.merge(ConductRules(id=1, **asdict(figures)))
    db.session.flush()
    record(actor, "conduct_rules.set", "conduct_rules", 1, before=before, after=asdict(figures))
