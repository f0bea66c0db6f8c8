"""How the membership is made up: minima, sites inside the territory, licences that end."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members import rules
from govern.people.members.actions import composition as composition_actions
from govern.people.members.actions.composition import add_minimum
from govern.people.members.forms import MinimumForm
from govern.people.members.models import CompositionMinimum
from govern.people.members.queries.composition import get_minimum, list_expiring, list_minima, share_inside
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import get_category, list_categories
from govern.people.members.routes import bp
from govern.people.members.rules.rights import warning_due
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, flash_message, int_value, submitted, text_value
from govern.web.pages import page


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
        keeps=rules.may_manage_members(actor()),
    )


@bp.route("/composition/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_minimum() -> Response:
    """Add a minimum that holds from now on."""
    form = MinimumForm().offer(list_categories())

    def act() -> None:
        category = get_category(text_value(form.category))
        label, scope, least = text_value(form.label), text_value(form.scope), int_value(form.least)
        add_minimum(actor(), label=label, category=category, least=least, scope=scope)

    if submitted(form, act, _("The minimum is added.")):
        return redirect(url_for("members.composition"), code=303)
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Members"), url_for("members.index")), (_("Composition"), url_for("members.composition"))],
        back=url_for("members.composition"),
        title=_("New minimum"),
        lead=_("With a licence named, only members count that hold a valid one with this word in its scope or number."),
        submit=_("Add the minimum"),
    )


@bp.post("/composition/<int:minimum_id>/remove")
@allow(rules.may_manage_members, minimum=get_minimum)
def remove_minimum(minimum: CompositionMinimum) -> Response:
    """No longer ask for it."""
    if PlainForm().validate_on_submit():
        composition_actions.remove_minimum(actor(), minimum)
        flash_message(_("The minimum is removed."))
    return redirect(url_for("members.composition"), code=303)


@bp.get("/licences")
@allow(rules.may_manage_members)
def licences() -> Response:
    """Licences that end soon or ended without a renewal, the earliest first."""
    today = today_here()
    rows = [(licence, member, warning_due(licence.valid_to, today)) for licence, member in list_expiring(today)]
    return page("members/licences.html", rows=rows, today=today)
