"""Categories and colleges: which kinds of members there are and in which chamber they vote."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members import rules
from govern.people.members.actions.register import add_category, add_college, change_category, change_college
from govern.people.members.forms import CategoryForm, CollegeForm
from govern.people.members.models import Category, College
from govern.people.members.queries.register import (
    count_by_category,
    get_category_by_id,
    get_college,
    get_college_by_id,
    list_categories,
    list_colleges,
)
from govern.people.members.routes import bp
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, submitted, text_value
from govern.web.pages import page


def _back() -> Response:
    return redirect(url_for("members.categories"), code=303)


@bp.get("/categories")
@allow(rules.may_manage_members)
def categories() -> Response:
    """Categories with their colleges and how many members they have."""
    colleges = list_colleges()
    return page(
        "members/categories.html",
        categories=list_categories(),
        colleges=colleges,
        college_of={college.id: college for college in colleges},
        counts=count_by_category(),
    )


@bp.route("/categories/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_category() -> Response:
    """Add a category."""
    form = CategoryForm().offer(list_colleges())

    def act() -> None:
        college = get_college(text_value(form.college)) if text_value(form.college) else None
        add_category(
            actor(), code=text_value(form.code), name=text_value(form.name), unit=text_value(form.unit), college=college
        )

    if submitted(form, act, _("The category is recorded.")):
        return _back()
    return page("members/category.html", form=form, category=None)


@bp.route("/categories/<int:category_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_members, category=get_category_by_id)
def edit_category(category: Category) -> Response:
    """Change the category; its code stays."""
    colleges = list_colleges()
    code = next((college.code for college in colleges if college.id == category.college_id), "")
    form = editing(CategoryForm, obj=category, college=code).offer(colleges)

    def act() -> None:
        college = get_college(text_value(form.college)) if text_value(form.college) else None
        change_category(actor(), category, name=text_value(form.name), unit=text_value(form.unit), college=college)

    if submitted(form, act, _("The category is changed.")):
        return _back()
    return page("members/category.html", form=form, category=category)


@bp.route("/colleges/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_college() -> Response:
    """Add a college."""
    form = CollegeForm()
    if submitted(
        form,
        lambda: add_college(actor(), code=text_value(form.code), name=text_value(form.name)),
        _("The college is recorded."),
    ):
        return _back()
    return page("members/college.html", form=form, college=None)


@bp.route("/colleges/<int:college_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_members, college=get_college_by_id)
def edit_college(college: College) -> Response:
    """Change the name of a college; its code stays."""
    form = editing(CollegeForm, obj=college)
    if form.validate_on_submit():
        change_college(actor(), college, name=text_value(form.name))
        flash_message(_("The college is changed."))
        return _back()
    return page("members/college.html", form=form, college=college)
