"""The secretariat's pages: ask, see who has answered, and let the result appear."""

from collections.abc import Callable, Mapping
from datetime import date, timedelta
from textwrap import shorten
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.patients import actions
from govern.patients.forms import NewRoundForm, NoteForm, QuestionForm
from govern.patients.mails import list_unreached
from govern.patients.models import PatientRound
from govern.patients.queries import rounds
from govern.patients.queries.groups import list_owners, name_groups
from govern.patients.routes.blueprint import bp
from govern.patients.rules.access import may_manage_patient_rounds
from govern.patients.rules.disclosure import FEWEST_MEMBERS, count_as_one
from govern.patients.rules.figures import NIGHTS_MEAN, PATIENTS_MEAN
from govern.patients.rules.rounds import Question, first_day_of_result, may_ask_about
from govern.people.members.queries.categories import list_categories
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import (
    PlainForm,
    editing,
    flash_message,
    int_value,
    prefilled,
    run_and_flash,
    submitted,
    text_value,
)
from govern.web.pages import page

USUAL_TIME_TO_ANSWER = timedelta(days=30)


@bp.route("/new", methods=["GET", "POST"])
@allow(may_manage_patient_rounds)
def new_round() -> Response:
    today = today_here()
    earlier = rounds.list_rounds()
    # The same question as last time keeps the years comparable.
    values = _values_of(earlier[-1].question) if earlier else {}
    values |= {"year": today.year - 1, "closes_on": today + USUAL_TIME_TO_ANSWER}
    form = prefilled(NewRoundForm, **values)

    def act() -> None:
        actions.open_round(actor(), int_value(form.year), form.question())

    # A year that will be refused has no groups, so the page shows last year's.
    year = int_value(form.year) if may_ask_about(form.year.data, today) else today.year - 1
    return _question_page(form, act, _("The round is open."), year, today)


@bp.route("/<int:patient_round_id>/edit", methods=["GET", "POST"])
@allow(may_manage_patient_rounds, patient_round=rounds.get_round)
def edit_round(patient_round: PatientRound) -> Response:
    form = editing(QuestionForm, **_values_of(patient_round.question))

    def act() -> None:
        actions.change_round(actor(), patient_round, form.question())

    return _question_page(form, act, _("Saved."), patient_round.year, today_here())


def _values_of(question: Question) -> dict[str, Any]:
    return {
        "patient_categories": sorted(question.patient_categories),
        "night_categories": sorted(question.night_categories),
        "markets": "\n".join(question.markets),
        "closes_on": question.closes_on,
    }


def _question_page(form: QuestionForm, act: Callable[[], None], done: str, year: int, today: date) -> Response:
    members = rounds.list_members_by_category(today)
    owners = list_owners(year)
    choices = []
    for category in list_categories():
        size = ngettext("%(num)s member", "%(num)s members", len(members[category.id]))
        choices.append(SelectChoice(category.id, f"{category.name} ({size})"))
    form.patient_categories.choices = choices
    form.night_categories.choices = choices

    too_few = _has_too_few(form, members, owners)

    def act_unless_hopeless() -> None:
        if too_few and not form.anyway.data:
            raise InputError(
                _(
                    "One of these questions would go to fewer than five independent members, so its total could "
                    "never be shown. Add more categories, or tick “Ask them anyway”."
                )
            )
        act()

    if submitted(form, act_unless_hopeless, done):
        _warn_of_unreached(rounds.get_round(year), today)
        return redirect(url_for(".show_round", patient_round_id=year), code=303)
    meanings = {"patients": PATIENTS_MEAN, "nights": NIGHTS_MEAN}
    groups = name_groups(owners, year)
    return page("patients/question.html", form=form, too_few=too_few, meanings=meanings, groups=groups)


def _warn_of_unreached(patient_round: PatientRound, today: date) -> None:
    names = ", ".join(list_unreached(patient_round, today))
    if names:
        # The message travels in a cookie, which has no room for hundreds of names.
        names = shorten(names, width=300, placeholder=" …")
        warning = _(
            "No email was sent to %(names)s. Invite a voting representative from outside the secretariat.", names=names
        )
        flash_message(warning, kind="warn")


def _has_too_few(form: QuestionForm, members: Mapping[int, list[int]], owners: Mapping[int, int]) -> bool:
    for field in (form.patient_categories, form.night_categories):
        asked = [member_id for category_id in field.data or () for member_id in members[category_id]]
        if field.data and count_as_one(asked, owners) < FEWEST_MEMBERS:
            return True
    return False


@bp.route("/<int:patient_round_id>", methods=["GET", "POST"])
@allow(may_manage_patient_rounds, patient_round=rounds.get_round)
def show_round(patient_round: PatientRound) -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.show_result(actor(), patient_round), _("The result has been released.")):
        return redirect(url_for(".index", year=patient_round.year), code=303)
    today = today_here()
    asked = rounds.list_asked(patient_round.year, patient_round.question, today)
    answered = [member.member_id for member in asked if member.answered_at is not None]
    owners = list_owners(patient_round.year)
    return page(
        "patients/round.html",
        form=form,
        round=patient_round,
        asked=asked,
        untold_ids=rounds.list_untold_ids(patient_round, asked),
        answered=len(answered),
        today=today,
        first_day=first_day_of_result(patient_round.year, patient_round.closes_on),
        too_few=count_as_one(answered, owners) < FEWEST_MEMBERS,
        groups=name_groups(owners, patient_round.year),
    )


@bp.route("/<int:patient_round_id>/withdrawal", methods=["GET", "POST"])
@allow(may_manage_patient_rounds, patient_round=rounds.get_round)
def withdraw_round(patient_round: PatientRound) -> Response:
    form = PlainForm()
    year = patient_round.year
    if submitted(
        form, lambda: actions.withdraw_round(actor(), patient_round), _("The round and its answers have been deleted.")
    ):
        return redirect(url_for(".index"), code=303)
    return page("patients/withdraw.html", form=form, year=year)


@bp.route("/<int:patient_round_id>/note", methods=["GET", "POST"])
@allow(may_manage_patient_rounds, patient_round=rounds.get_round_with_result)
def add_note(patient_round: PatientRound) -> Response:
    form = NoteForm()

    def act() -> None:
        actions.add_note(actor(), patient_round, text_value(form.text), strikes=bool(form.strikes.data))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".index", year=patient_round.year), code=303)
    is_struck = patient_round.year in rounds.list_strikes()
    return page("patients/note.html", form=form, round=patient_round, is_struck=is_struck)


@bp.post("/<int:patient_round_id>/restoration")
@allow(may_manage_patient_rounds, patient_round=rounds.get_round_with_result)
def undo_strike(patient_round: PatientRound) -> Response:
    run_and_flash(lambda: actions.undo_strike(actor(), patient_round), _("The result has been reinstated."))
    return redirect(url_for(".index", year=patient_round.year), code=303)


@bp.post("/<int:patient_round_id>/note/withdrawal")
@allow(may_manage_patient_rounds, patient_round=rounds.get_round_with_result)
def withdraw_note(patient_round: PatientRound) -> Response:
    note_id = request.form.get("note", 0, type=int)
    run_and_flash(
        lambda: actions.withdraw_note(actor(), patient_round, note_id), _("Note on patient figures withdrawn")
    )
    return redirect(url_for(".index", year=patient_round.year), code=303)
