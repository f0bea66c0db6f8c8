"""Open a round, answer it, and let its result appear. No entry of the log holds a member's figure."""

from collections.abc import Mapping
from datetime import date
from secrets import token_hex

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.patients import mails
from govern.patients.models import PatientAnswer, PatientNote, PatientRound
from govern.patients.queries.answers import duty_of, find_own_member_id, fingerprint_of, list_years_lacking_markets
from govern.patients.queries.groups import list_owners
from govern.patients.queries.results import list_measurement_keys
from govern.patients.queries.rounds import has_answers, list_asked, list_rounds, list_strikes
from govern.patients.rules import rounds as rules
from govern.patients.rules.disclosure import add_up, count_as_one
from govern.patients.rules.figures import Figures, check_figures
from govern.patients.rules.notes import check_names_nobody, check_note
from govern.people.interests.ownership import is_owner_waiting
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks.actions.goals import follow_measurements


def open_round(actor: Actor, year: int, question: rules.Question) -> PatientRound:
    today = today_here()
    rules.check_year(year, [one.year for one in list_rounds()], today)
    rules.check_question(question, today)
    patient_round = PatientRound(year=year, opened_at=clock.now())
    _store_question(patient_round, question)
    db.session.add(patient_round)
    db.session.flush()
    record(actor, "patient_round.opened", "patient_round", year, after={"ends_on": question.closes_on})
    mails.ask_members(patient_round, today)
    return patient_round


def change_round(actor: Actor, patient_round: PatientRound, question: rules.Question) -> None:
    """Change what is asked, or until when. A later day opens a round again, as long as it has no result."""
    today = today_here()
    _lock_without_result(patient_round)
    rules.check_question(question, today)
    if has_answers(patient_round.year):
        rules.check_change_after_answers(patient_round.question, question)
    _store_question(patient_round, question)
    record(actor, "patient_round.changed", "patient_round", patient_round.year, after={"ends_on": question.closes_on})
    mails.ask_members(patient_round, today)


def withdraw_round(actor: Actor, patient_round: PatientRound) -> None:
    """Delete a round that has no result, with its answers. Its year can then be asked about anew."""
    _lock_without_result(patient_round)
    for answer in db.session.scalars(select(PatientAnswer).filter_by(year=patient_round.year)).all():
        db.session.delete(answer)
    db.session.flush()
    record(actor, "patient_round.withdrawn", "patient_round", patient_round.year)
    db.session.delete(patient_round)


def _store_question(patient_round: PatientRound, question: rules.Question) -> None:
    patient_round.patient_categories = " ".join(map(str, sorted(question.patient_categories)))
    patient_round.night_categories = " ".join(map(str, sorted(question.night_categories)))
    patient_round.markets = "\n".join(question.markets)
    patient_round.closes_on = question.closes_on


def _lock_without_result(patient_round: PatientRound) -> None:
    """Make others wait for this round, so that no answer slips in while it is added up or changed."""
    db.session.refresh(patient_round, with_for_update=True)
    if patient_round.result_at is not None:
        raise RuleBrokenError(_("The result for this year has been released, so it cannot be changed."))


def give_answer(actor: Actor, patient_round: PatientRound, figures: Figures) -> None:
    """Store the figures of the actor's member, in the place of those it gave before."""
    today = today_here()
    member_id = _check_may_answer(actor, patient_round, today)
    duty = duty_of(patient_round, member_id)
    is_unasked = (figures.patients is not None and not duty.patients) or (
        figures.nights is not None and not duty.nights
    )
    has_other_markets = figures.markets and set(figures.markets) != set(patient_round.question.markets)
    if is_unasked or has_other_markets:
        raise InputError(
            _("The question has changed since you opened this page. Check your figures and send them again.")
        )
    check_figures(figures)

    answer = db.session.get(PatientAnswer, (patient_round.year, member_id))
    if answer is None:
        answer = PatientAnswer(year=patient_round.year, member_id=member_id)
    answer.figures = figures.as_text()
    answer.salt = token_hex(16)
    answer.fingerprint = fingerprint_of(answer.figures, answer.salt)
    answer.answered_at = clock.now()
    db.session.add(answer)
    db.session.flush()
    record(actor, "patient_round.answered", "patient_round", patient_round.year, after={"member": member_id})


def take_back_answer(actor: Actor, patient_round: PatientRound) -> None:
    member_id = _check_may_answer(actor, patient_round, today_here())
    answer = db.session.get(PatientAnswer, (patient_round.year, member_id))
    if answer is not None:
        db.session.delete(answer)
        record(actor, "patient_round.unanswered", "patient_round", patient_round.year, after={"member": member_id})


def _check_may_answer(actor: Actor, patient_round: PatientRound, today: date) -> int:
    """Return the id of the member that the actor answers for."""
    member_id = find_own_member_id(actor, today)
    if member_id is None:
        raise NotAllowedError(_("Secretariat staff cannot submit or read a member's figures."))
    _lock_without_result(patient_round)
    if not patient_round.takes_answers(today):
        raise RuleBrokenError(
            _("The deadline for responses was %(day)s. Ask the secretariat for more time.", day=patient_round.closes_on)
        )
    return member_id


def show_result(actor: Actor, patient_round: PatientRound) -> None:
    """Add the answers up, once and for good. Nobody sees the sums beforehand: two sums would give a member away."""
    today = today_here()
    _lock_without_result(patient_round)
    first_day = rules.first_day_of_result(patient_round.year, patient_round.closes_on)
    if today < first_day:
        raise RuleBrokenError(_("The result can be released on %(day)s at the earliest.", day=first_day))
    if is_owner_waiting():
        # A result that is released without that group cannot be taken back.
        raise RuleBrokenError(
            _("A member has declared who owns it. Accept or withdraw the declaration before you release the result.")
        )

    question = patient_round.question
    stored = db.session.scalars(select(PatientAnswer).filter_by(year=patient_round.year))
    answers = {answer.member_id: Figures.from_text(answer.figures) for answer in stored}
    sums = add_up(answers, question.markets, list_owners(patient_round.year))

    gave_patients = {member_id for member_id, figures in answers.items() if figures.patients is not None}
    gave_nights = {member_id for member_id, figures in answers.items() if figures.nights is not None}
    asked = list_asked(patient_round.year, question, today)
    asked_patients = gave_patients | {one.member_id for one in asked if one.category_id in question.patient_categories}
    asked_nights = gave_nights | {one.member_id for one in asked if one.category_id in question.night_categories}
    # Sisters answer one by one, so only mergers change who has answered.
    heirs = list_heirs(today)

    result = {
        "patients": sums.patients,
        "markets": [list(pair) for pair in sums.markets.items()],
        # Without a breakdown, this would only hint at why there is none.
        "at_least": bool(sums.markets and list_years_lacking_markets([patient_round.year])),
        "other": sums.other,
        "nights": sums.nights,
        "asked": {"patients": count_as_one(asked_patients, heirs), "nights": count_as_one(asked_nights, heirs)},
        "answered": {"patients": count_as_one(gave_patients, heirs), "nights": count_as_one(gave_nights, heirs)},
    }
    covered = {
        "patients": _list_covered(gave_patients, question.patient_categories, heirs),
        "nights": _list_covered(gave_nights, question.night_categories, heirs),
    }
    patient_round.result = canonical_text(result)
    patient_round.covered = canonical_text(covered)
    patient_round.result_at = clock.now()
    record(actor, "patient_round.shown", "patient_round", patient_round.year, after={"result": patient_round.result})
    mails.tell_result(patient_round, today)


def _list_covered(answered: set[int], categories: frozenset[int], heirs: Mapping[int, int]) -> list[int]:
    """Return who a sum speaks for: those who answered, and the members of these categories that they have absorbed."""
    absorbed = [absorbed_id for absorbed_id, heir_id in heirs.items() if heir_id in answered]
    of_this_kind = select(Member.id).where(Member.id.in_(absorbed), Member.category_id.in_(categories))
    return sorted(answered | set(db.session.scalars(of_this_kind)))


def add_note(actor: Actor, patient_round: PatientRound, text: str, *, strikes: bool = False) -> None:
    """Correct a result in words. A year that is struck out stays released, so it can never be added up again."""
    year = patient_round.year
    today = today_here()
    check_names_nobody(text, db.session.scalars(select(Member.name)).all())
    check_note(text, year, today)
    db.session.refresh(patient_round, with_for_update=True)
    if strikes and year in list_strikes():
        raise RuleBrokenError(_("The result for %(year)s has been struck out.", year=str(year)))
    if not strikes and db.session.scalar(select(PatientNote.id).filter_by(year=year, text=text, undone_on=None)):
        raise RuleBrokenError(_("This note has already been added to the result."))
    note = PatientNote(year=year, text=text, written_on=today, strikes=strikes)
    db.session.add(note)
    db.session.flush()
    if strikes:
        record(actor, "patient_round.struck", "patient_round", year)
        _tell_of_strike(actor, patient_round, note)
    else:
        record(actor, "patient_round.noted", "patient_round", year)


def undo_strike(actor: Actor, patient_round: PatientRound) -> None:
    """Show the sums as they were released, without the note that struck them out."""
    db.session.refresh(patient_round, with_for_update=True)
    note = list_strikes().get(patient_round.year)
    if note is None:
        raise RuleBrokenError(_("This year's result is not currently struck out."))
    note.undone_on = today_here()
    db.session.flush()
    record(actor, "patient_round.restored", "patient_round", patient_round.year)
    _tell_of_strike(actor, patient_round, note)


def _tell_of_strike(actor: Actor, patient_round: PatientRound, note: PatientNote) -> None:
    mails.tell_strike(patient_round, note, today_here())
    follow_measurements(actor, list_measurement_keys(patient_round), is_struck=note.undone_on is None, occasion=note.id)


def withdraw_note(actor: Actor, patient_round: PatientRound, note_id: int) -> None:
    """Stop showing the words of a note. A year that it struck out stays struck out, by a note without words."""
    db.session.refresh(patient_round, with_for_update=True)
    standing = db.session.scalars(select(PatientNote).filter_by(year=patient_round.year, undone_on=None))
    note = {one.id: one for one in standing}.get(note_id)
    if note is None or not note.text:
        raise RuleBrokenError(_("This note has already been withdrawn."))
    note.undone_on = today_here()
    if note.strikes:
        db.session.add(PatientNote(year=note.year, text="", written_on=note.written_on, strikes=True))
    db.session.flush()
    record(actor, "patient_round.note_withdrawn", "patient_round", note.year)
