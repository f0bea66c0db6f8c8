"""How the membership is made up, and the minima that the by-laws require of it."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members.actions import composition as composition_actions
from govern.people.members.actions.composition import add_minimum
from govern.people.members.forms.categories import MinimumForm, MinimumLabelForm
from govern.people.members.models import CompositionMinimum
from govern.people.members.queries.categories import get_category, list_categories
from govern.people.members.queries.composition import get_minimum, list_minima, share_inside
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members, may_read_members
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, editing, flash_message, int_value, submitted, text_value
from govern.web.pages import page


@bp.get("/composition")
@allow(may_read_members)
def composition() -> Response:
    """Show each minimum, how many members count today, and since when it is not met."""
    today = today_here()
    return page(
        "members/composition.html",
        minima=list_minima(today),
        share=share_inside(today),
        laws=get_by_laws(),
        today=today,
        manages=may_manage_members(actor()),
    )


@bp.route("/composition/new", methods=["GET", "POST"])
@allow(may_manage_members)
def new_minimum() -> Response:
    form = MinimumForm().offer(list_categories())

    def act() -> None:
        category = get_category(text_value(form.category))
        least = int_value(form.least)
        add_minimum(actor(), label=text_value(form.label), category=category, least=least, scope=text_value(form.scope))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("members.composition"), code=303)
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Members"), url_for("members.index")), (_("Composition"), url_for("members.composition"))],
        back=url_for("members.composition"),
        title=_("Add a requirement"),
        lead=_(
            "If you enter a word here, only members that hold a valid licence with this word in its scope or "
            "number will be counted."
        ),
        submit=_("Add a requirement"),
    )


@bp.post("/composition/<int:minimum_id>/remove")
@allow(may_manage_members, minimum=get_minimum)
def remove_minimum(minimum: CompositionMinimum) -> Response:
    if PlainForm().validate_on_submit():
        composition_actions.remove_minimum(actor(), minimum)
        flash_message(_("Removed."))
    return redirect(url_for("members.composition"), code=303)


@bp.route("/composition/<int:minimum_id>/edit", methods=["GET", "POST"])
@allow(may_manage_members, minimum=get_minimum)
def edit_minimum(minimum: CompositionMinimum) -> Response:
    form = editing(MinimumLabelForm, obj=minimum)
    back = url_for(".composition")

    def act() -> None:
        composition_actions.rename_minimum(actor(), minimum, label=text_value(form.label))

    if submitted(form, act, _("Saved.")):
        return redirect(back, code=303)
    return page("layouts/edit.html", form=form, name=minimum.label, back=back)
