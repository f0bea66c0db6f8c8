"""The criteria that applicants have to meet."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members.actions import criteria as criteria_actions
from govern.people.members.actions.criteria import add_criterion
from govern.people.members.forms.applications import CriterionForm, QuestionForm
from govern.people.members.forms.fields import texts_of
from govern.people.members.models import Criterion
from govern.people.members.queries.applications import get_criterion, list_criteria
from govern.people.members.queries.categories import get_category, list_categories
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members
from govern.web.access import actor, allow
from govern.web.forms import editing, run_and_flash, submitted, text_value
from govern.web.pages import page


@bp.route("/criteria", methods=["GET", "POST"])
@allow(may_manage_members)
def criteria() -> Response:
    categories = list_categories()
    form = CriterionForm().offer(categories)
    names = {category.id: category.name for category in categories}

    def act() -> None:
        code = text_value(form.category)  # empty for a criterion of every category
        category = get_category(code) if code else None
        add_criterion(
            actor(), question=text_value(form.question), evidence=text_value(form.evidence), category=category
        )

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("members.criteria"), code=303)
    return page("members/criteria.html", form=form, criteria=list_criteria(), names=names)


@bp.post("/criteria/<int:criterion_id>/retire")
@allow(may_manage_members, criterion=get_criterion)
def retire_criterion(criterion: Criterion) -> Response:
    run_and_flash(lambda: criteria_actions.retire_criterion(actor(), criterion), _("Removed."))
    return redirect(url_for("members.criteria"), code=303)


@bp.route("/criteria/<int:criterion_id>/edit", methods=["GET", "POST"])
@allow(may_manage_members, criterion=get_criterion)
def edit_criterion(criterion: Criterion) -> Response:
    form = editing(QuestionForm, obj=criterion)
    back = url_for(".criteria")

    def act() -> None:
        criteria_actions.change_criterion(actor(), criterion, **texts_of(form, "question", "evidence"))

    if submitted(form, act, _("Saved.")):
        return redirect(back, code=303)
    return page("layouts/edit.html", form=form, name=criterion.question, back=back)
