"""Categories and colleges, and the minima of the membership's composition."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members import rules
from govern.people.members.actions import register
from govern.people.members.actions.register import (
    add_category,
    add_college,
    add_minimum,
    change_category,
    change_college,
)
from govern.people.members.forms import CategoryForm, CollegeForm, MinimumForm
from govern.people.members.models import Category, College, CompositionMinimum
from govern.people.members.queries.composition import get_minimum, list_expiring, list_minima, share_inside
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import (
    count_by_category,
    get_category,
    get_category_by_id,
    get_college,
    get_college_by_id,
    list_categories,
    list_colleges,
)
from govern.people.members.routes import bp
from govern.people.members.rules import warning_due
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, editing, flash_message, int_value, submitted, text_value
from govern.web.pages import page

# --- Categories and colleges: which kinds of members there are and in which chamber they vote.


def _back() -> Response:
    return redirect(url_for("members.categories"), code=303)


@bp.get("/categories")
@allow(rules.may_manage_members)
def categories() -> Response:
    """Categories with their colleges and how many members they have."""
    return page(
        "members/categories.html",
        categories=list_categories(),
        colleges=list_colleges(),
        counts=count_by_category(),
    )


@bp.route("/categories/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_category() -> Response:
    form = CategoryForm().offer(list_colleges())

    def act() -> None:
        college = get_college(text_value(form.college)) if text_value(form.college) else None
        add_category(
            actor(), code=text_value(form.code), name=text_value(form.name), unit=text_value(form.unit), college=college
        )

    if submitted(form, act, _("Saved.")):
        return _back()
    return page("members/category.html", form=form, category=None)


@bp.route("/categories/<int:category_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_members, category=get_category_by_id)
def edit_category(category: Category) -> Response:
    code = category.college.code if category.college else ""
    form = editing(CategoryForm, obj=category, college=code).offer(list_colleges())

    def act() -> None:
        college = get_college(text_value(form.college)) if text_value(form.college) else None
        change_category(actor(), category, name=text_value(form.name), unit=text_value(form.unit), college=college)

    if submitted(form, act, _("Saved.")):
        return _back()
    return page("members/category.html", form=form, category=category)


@bp.route("/colleges/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_college() -> Response:
    form = CollegeForm()
    if submitted(
        form,
        lambda: add_college(actor(), code=text_value(form.code), name=text_value(form.name)),
        _("Saved."),
    ):
        return _back()
    return page("members/college.html", form=form, college=None)


@bp.route("/colleges/<int:college_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_members, college=get_college_by_id)
def edit_college(college: College) -> Response:
    form = editing(CollegeForm, obj=college)
    if submitted(form, lambda: change_college(actor(), college, name=text_value(form.name)), _("Saved.")):
        return _back()
    return page("members/college.html", form=form, college=college)


# --- How the membership is made up: minima, sites inside the territory, licences that end.


@bp.get("/composition")
@allow(rules.may_read)
def composition() -> Response:
    """Each minimum, how many count today, and since when it is not met."""
    today = today_here()
    return page(
        "members/composition.html",
        minima=list_minima(today),
        share=share_inside(today),
        laws=get_by_laws(),
        today=today,
        manages=rules.may_manage_members(actor()),
    )


@bp.route("/composition/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_minimum() -> Response:
    form = MinimumForm().offer(list_categories())

    def act() -> None:
        category = get_category(text_value(form.category))
        label, scope, least = text_value(form.label), text_value(form.scope), int_value(form.least)
        add_minimum(actor(), label=label, category=category, least=least, scope=scope)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("members.composition"), code=303)
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Members"), url_for("members.index")), (_("Composition"), url_for("members.composition"))],
        back=url_for("members.composition"),
        title=_("New minimum"),
        lead=_("With a licence named, only members count that hold a valid one with this word in its scope or number."),
        submit=_("Add a minimum"),
    )


@bp.post("/composition/<int:minimum_id>/remove")
@allow(rules.may_manage_members, minimum=get_minimum)
def remove_minimum(minimum: CompositionMinimum) -> Response:
    if PlainForm().validate_on_submit():
        register.remove_minimum(actor(), minimum)
        flash_message(_("Removed."))
    return redirect(url_for("members.composition"), code=303)


@bp.get("/licences")
@allow(rules.may_manage_members)
def licences() -> Response:
    """Licences that end soon or ended without a renewal, the earliest first."""
    today = today_here()
    rows = [(licence, member, warning_due(licence.valid_to, today)) for licence, member in list_expiring(today)]
    return page("members/licences.html", rows=rows)
