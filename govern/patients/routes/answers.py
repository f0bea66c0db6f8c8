"""A member's own figures."""

from collections.abc import Mapping

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.canonical import digest
from govern.kernel.errors import InputError
from govern.patients import actions
from govern.patients.forms import AnswerForm, answer_form_for, values_of
from govern.patients.models import PatientRound
from govern.patients.queries import answers
from govern.patients.queries.rounds import get_round, list_strikes
from govern.patients.routes.blueprint import bp
from govern.patients.rules.access import may_answer_patient_round
from govern.patients.rules.figures import NIGHTS_MEAN, PATIENTS_MEAN, Figures, check_figures, is_surprising
from govern.patients.rules.pasting import Pasted, read_pasted
from govern.services.cluster.queries import today_here
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, run_and_flash, text_value
from govern.web.pages import page


@bp.route("/<int:patient_round_id>/answer", methods=["GET", "POST"])
@allow(may_answer_patient_round, patient_round=get_round)
def answer(patient_round: PatientRound) -> Response:
    today = today_here()
    member_id = answers.find_own_member_id(actor(), today)
    if member_id is None:
        return _nothing_to_give(
            patient_round, _("You also work in the secretariat, so a colleague must submit these figures.")
        )
    duty = answers.duty_of(patient_round, member_id)
    if not any(duty):
        return _nothing_to_give(patient_round, _("Your organisation has not been asked for figures for this year."))

    own = answers.find_own_figures(actor(), today)
    given = values_of(own.get(patient_round.year, Figures()))
    earlier_year = _find_year_to_compare(own, patient_round.year)
    earlier = values_of(own[earlier_year]) if earlier_year else {}
    is_open = patient_round.takes_answers(today)
    form_class = answer_form_for(duty, patient_round.question.markets)
    form = editing(form_class, **{name: str(number) for name, number in given.items()})

    read_back: dict[str, int] = {}

    def send() -> bool:
        figures = form.figures()
        check_figures(figures)  # a plain mistake comes before a question
        typed = values_of(figures)
        fingerprint = digest(figures.as_text())
        if is_open and form.confirmed.data != fingerprint:
            form.confirmed.data = fingerprint
            if _has_first_figure(typed, earlier, given):
                read_back.update(typed)
            _ask_about_surprises(form, typed, earlier, earlier_year)
        if read_back:
            return False
        actions.give_answer(actor(), patient_round, figures)
        return True

    pasted = None
    done = _(
        "Thank you. You can correct your figures until %(day)s.", day=formats.current().day(patient_round.closes_on)
    )
    # Pasted cells only fill the fields. They are never sent unseen, whichever button was pressed.
    if request.method == "POST" and text_value(form.pasted):
        pasted = attempt(form, lambda: _fill_from_cells(form, patient_round.year))
    elif form.validate_on_submit() and attempt(form, send):
        flash_message(done)
        return redirect(url_for(".answer", patient_round_id=patient_round.year), code=303)
    return page(
        "patients/answer.html",
        form=form,
        round=patient_round,
        is_open=is_open,
        given=given,
        earlier=earlier,
        earlier_year=earlier_year,
        read_back=read_back,
        pasted=pasted,
        predecessors=answers.list_predecessors(patient_round.year, member_id, today),
        meanings={"patients": PATIENTS_MEAN, "nights": NIGHTS_MEAN},
    )


@bp.post("/<int:patient_round_id>/answer/withdrawal")
@allow(may_answer_patient_round, patient_round=get_round)
def take_back(patient_round: PatientRound) -> Response:
    run_and_flash(lambda: actions.take_back_answer(actor(), patient_round), _("Your figures have been deleted."))
    return redirect(url_for(".answer", patient_round_id=patient_round.year), code=303)


def _nothing_to_give(patient_round: PatientRound, reason: str) -> Response:
    return page("patients/not_asked.html", round=patient_round, reason=reason)


def _fill_from_cells(form: AnswerForm, year: int) -> Pasted:
    pasted = read_pasted(text_value(form.pasted), form.labels(), year)
    for name, number in pasted.numbers.items():
        form[name].data = str(number)
    form.pasted.data = ""
    return pasted


def _find_year_to_compare(own: Mapping[int, Figures], year: int) -> int | None:
    """Return the last year before this one that the member answered for. A struck year may hold its own slip."""
    standing = own.keys() - list_strikes().keys()
    return max((one for one in standing if one < year), default=None)


def _has_first_figure(typed: Mapping[str, int], earlier: Mapping[str, int], given: Mapping[str, int]) -> bool:
    """Tell whether a figure is new, and has no earlier year to be checked against."""
    return any(name not in earlier and number != given.get(name) for name, number in typed.items())


def _ask_about_surprises(
    form: AnswerForm, typed: Mapping[str, int], earlier: Mapping[str, int], earlier_year: int | None
) -> None:
    surprising = []
    for name, number in typed.items():
        if is_surprising(number, earlier.get(name)):
            surprising.append(str(form[name].label.text))
    if surprising:
        raise InputError(
            _(
                "These figures are at least three times higher or lower than in %(year)s: %(names)s. Check them "
                "and, if they are correct, send them again. If your answer for %(year)s was wrong, correct it or "
                "tell the secretariat.",
                year=earlier_year,
                names=", ".join(surprising),
            )
        )
