"""Receiving, correcting and admitting a complaint."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from secrets import token_hex, token_urlsafe
from typing import Any

from govern.conduct.actions.changes import (
    Author,
    StepInProgress,
    add_entry,
    changing,
    close_case,
    drop_draft,
    enter_state,
)
from govern.conduct.actions.hearing import ask_to_answer, begin_answer
from govern.conduct.actions.notices import give_news, give_notice
from govern.conduct.actions.screening import mark_as_letter, release
from govern.conduct.models import Case, Charge, FurtherClause
from govern.conduct.queries.clauses import list_clauses, promise_of
from govern.conduct.queries.days import get_by_laws, last_day
from govern.conduct.rules.admission import FEWEST_BOUND, list_doubts
from govern.conduct.rules.terms import PARTIES, Circle, Occasion, Outcome, Promise, Side, Source, State, Step
from govern.extensions import db
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import today_here
from govern.services.files.rules.uploads import CheckedUpload
from govern.services.jobs.actions.submissions import find_made, note_made
from govern.services.notifications.rules.letters import check_date
from govern.standards.queries.commitments import list_parties


@dataclass(frozen=True, slots=True)
class Complaint:
    """What somebody says of a member. ``tried``: they have asked it to put it right; ``sent``: a submission's key.

    ``entered_by``: who of the secretariat entered it from a letter, which was ``dated_on`` that day.
    """

    member_id: int
    happened_on: date
    text: str
    files: Sequence[CheckedUpload] = ()
    tried: bool = False
    name: str = ""
    email: str = ""
    postal_address: str = ""
    name_shown: bool = False
    locale: str = ""
    sent: str = ""
    entered_by: str | None = None
    dated_on: date | None = None


def complain(author: Author, complaint: Complaint, source: Source, complainant_id: int | None = None) -> Case:
    """Open a case for a complaint about a member, which learns of it only once it is admitted.

    ``source`` says who complains; ``complainant_id`` is given if that is another member.
    """
    _check_day(complaint.happened_on)
    if complaint.entered_by is not None:
        check_date(complaint.dated_on, earliest=complaint.happened_on, today=today_here())
    # A form that is sent twice has the same key, and makes one case.
    if (known := find_made(complaint.sent)) is not None:
        case = db.session.get_one(Case, known)
        # The old form must not lead to a link that has replaced the first.
        if any(entry.ended_link for entry in case.entries):
            raise InputError(_("The complaint number is %(number)s.", number=case.number))
        return case
    case = new_case(
        source,
        State.RECEIVED,
        **{name: getattr(complaint, name) for name in ("member_id", "happened_on", "tried", "name", "email", "locale")},
        postal_address=complaint.postal_address or None,
        name_shown=complaint.name_shown and bool(complaint.name),
        complainant_id=complainant_id,
        # A person without an account follows the case by a private link.
        token=token_urlsafe(24) if source is Source.PERSON else None,
        # A member that reports itself knows of the case from the start.
        told=source is Source.SELF,
    )
    with changing(case, author, is_new=True):
        entry = add_entry(case, author, Step.COMPLAIN, complaint.text, complaint.files)
        if complaint.entered_by is not None:
            mark_as_letter(case, entry, complaint.entered_by, complaint.dated_on)
    note_made(complaint.sent, case.id)
    return case


def new_case(source: Source, state: State, **facts: Any) -> Case:
    """Create a case with the next number of the year and the last day for its first state.

    ``facts`` are its columns.
    """
    today = today_here()
    number = draw_case_number()
    due_on = last_day(get_by_laws().days_for(state, source))
    # The log holds only a hash of the case, and the salt keeps its readers from testing guesses against it.
    case = Case(
        number=number, salt=token_hex(16), source=source, state=state, received_on=today, due_on=due_on, **facts
    )
    db.session.add(case)
    db.session.flush()
    return case


def draw_case_number() -> str:
    year = today_here().year
    return f"C-{year}-{draw_number('case', year):03}"


def _check_day(day: date) -> None:
    if day > today_here():
        raise InputError(_("The date cannot be in the future. Enter the date of the incident."))


def doubts_of(case: Case) -> list[str]:
    complaint = case.entries[0]
    made_on = complaint.dated_on or case.received_on
    return list_doubts(complaint.text, case.happened_on, made_on, get_by_laws().complain_months)


def correct(move: StepInProgress, *, member_id: int, happened_on: date) -> None:
    """Correct which member a complaint is about, and the day of the event, before it is admitted."""
    case = move.case
    _check_day(happened_on)
    # A member that knows of the case cannot be swapped, and nobody is accused in their own complaint.
    if member_id != case.member_id and (case.told or member_id == case.complainant_id):
        raise InputError(
            _(
                "You cannot transfer this case to that member. Refuse the complaint and ask the complainant to make "
                "a new one."
            )
        )
    case.member_id = member_id
    case.happened_on = happened_on
    # Only the complainant and the secretariat read this entry.
    move.entry.circle = Circle.COMPLAINANT
    db.session.flush()
    # The relationship would otherwise still give the old member.
    db.session.expire(case, ["member"])


def admit(move: StepInProgress, *, clause: Sequence[str], danger: bool = False, seen: int = 0) -> None:
    """Admit the complaint under one clause or several, and let the member read it.

    ``danger`` says that somebody may be in danger, so that the member must answer at once.
    ``seen`` is the complainant's last entry that stood on the page.
    """
    case = move.case
    _set_clauses(move, clause)
    # A complaint that came late, or is about what competitors must decide alone, needs a reason.
    if doubts_of(case) and not move.entry.text:
        raise InputError(_("Give your reason for accepting this complaint."))
    release(move, seen)
    case.told = True

    # The parties talk first, unless they already have, the complainant's name is withheld, or somebody is in danger.
    complainant_is_known = case.source is Source.MEMBER or (case.source is Source.PERSON and case.name_shown)
    talks = complainant_is_known and not (case.tried or danger) and get_by_laws().days_for(State.TALKS, case.source)
    if talks:
        enter_state(case, State.TALKS)
        give_notice(case, move.entry, PARTIES, Occasion.TALKS)
    else:
        begin_answer(move)
        give_news(case, move.entry)


def refuse(move: StepInProgress) -> None:
    close_case(move.case, Outcome.REFUSED)
    give_notice(move.case, move.entry, [Side.COMPLAINANT], Occasion.RESULT)


def change_clauses(move: StepInProgress, *, clause: Sequence[str]) -> None:
    """Put other clauses in the place of those of the case. The member gets new days to answer, and a draft lapses."""
    case = move.case
    before = case.charges
    _set_clauses(move, clause)
    if case.charges == before:
        raise InputError(_("The case already covers these clauses. Select different clauses, or cancel."))
    drop_draft(case)
    # After talks the member's days are still to come.
    if case.state is not State.TALKS:
        ask_to_answer(case, frozenset({Side.MEMBER}))


def _set_clauses(move: StepInProgress, keys: Sequence[str]) -> None:
    """Copy the chosen clauses into the case, as they read now."""
    case = move.case
    clauses = list_clauses(case)
    if not keys or not clauses.keys() >= set(keys):
        raise InputError(_("Choose the clause that the complaint is about."))
    members = list_parties(today_here())
    charges = []
    for key, (question, in_force) in clauses.items():
        if key not in keys:
            continue
        # The yearly figures must not name a clause that binds so few members that it would show who was accused.
        bound = [member for member in members if question.clause.binds_category(member.category_code)]
        standard = question.adopted.standard
        charge = Charge(
            standard_id=standard.id,
            clause=f"{standard.title}, {question.clause.code}",
            edition=question.adopted.edition.label,
            words=question.clause.quotation,
            question=question.key,
            promise=promise_of(case, question) if in_force else Promise.NOT_IN_FORCE,
            few_bound=len(bound) < FEWEST_BOUND,
        )
        charges.append(charge)
    first, *further = charges
    for name, value in first._asdict().items():
        setattr(case, name, value)
    case.further_clauses = [FurtherClause(**charge._asdict()) for charge in further]
    move.entry.about = "; ".join(charge.clause for charge in charges)
