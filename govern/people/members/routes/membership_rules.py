"""The rules of membership: its classes, and the figures of the by-laws."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members.actions.by_laws import set_by_laws
from govern.people.members.actions.classes import save_class
from govern.people.members.forms.membership import ByLawsForm, ClassForm
from govern.people.members.models import MembershipClass
from govern.people.members.queries import membership
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members
from govern.web.access import actor, allow
from govern.web.forms import editing, prefilled, submitted
from govern.web.pages import page


@bp.get("/classes")
@allow(may_manage_members)
def classes() -> Response:
    return page("members/classes.html", rows=membership.list_classes())


def _class_form_page(form: ClassForm, title: str, delete_href: str = "") -> Response:
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Members"), url_for("members.index")), (_("Classes"), url_for("members.classes"))],
        back=url_for("members.classes"),
        title=title,
        delete_href=delete_href,
        lead=_("Enter 0 months for no time limit."),
        submit=_("Save"),
    )


@bp.route("/classes/new", methods=["GET", "POST"])
@allow(may_manage_members)
def new_class() -> Response:
    form = prefilled(ClassForm, guest_months=0)
    if submitted(form, lambda: save_class(actor(), None, **form.values()), _("Saved.")):
        return redirect(url_for("members.classes"), code=303)
    return _class_form_page(form, _("New class"))


@bp.route("/classes/<int:found_id>", methods=["GET", "POST"])
@allow(may_manage_members, found=membership.get_class)
def edit_class(found: MembershipClass) -> Response:
    form = editing(ClassForm, obj=found)
    if submitted(form, lambda: save_class(actor(), found, **form.values()), _("Saved.")):
        return redirect(url_for("members.classes"), code=303)
    return _class_form_page(form, _("Class %(name)s", name=found.name), url_for(".delete_class", found_id=found.id))


@bp.route("/rules", methods=["GET", "POST"])
@allow(may_manage_members)
def by_laws() -> Response:
    form = editing(ByLawsForm, obj=membership.get_by_laws())
    if submitted(form, lambda: set_by_laws(actor(), form.figures()), _("Saved.")):
        return redirect(url_for("members.by_laws"), code=303)
    return page(
        "layouts/form.html",
        form=form,
        crumbs=[(_("Members"), url_for("members.index"))],
        back=url_for("members.index"),
        title=_("Membership rules"),
        submit=_("Save"),
    )
