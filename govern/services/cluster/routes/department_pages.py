"""Add, edit and end the departments that review the cluster's decisions."""

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.services.cluster import actions, queries, signals
from govern.services.cluster.forms import AGREES, WAIT, DepartmentForm, EditDepartmentForm, EndForm
from govern.services.cluster.models import Department
from govern.services.cluster.routes.blueprint import bp, redirect_to
from govern.services.cluster.rules.settings import may_change_settings
from govern.services.deletions.queries import Deletion
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow
from govern.web.forms import editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page


@bp.get("/departments")
@allow(may_change_settings)
def departments() -> Response:
    """List the public bodies that review decisions, each with its liaison."""
    listed = queries.list_departments(ended=True)
    return page(
        "cluster/departments.html",
        departments=[department for department in listed if department.ended_on is None],
        ended=[department for department in listed if department.ended_on is not None],
        appointments=signals.liaison_appointments.get()(queries.today_here()),
    )


@bp.route("/departments/new", methods=["GET", "POST"])
@allow(may_change_settings)
def new_department() -> Response:
    form = prefilled(DepartmentForm, silence=AGREES)

    def act() -> None:
        agrees = form.silence.data == AGREES
        actions.add_department(actor(), name=text_value(form.name), silence_agrees=agrees)

    if submitted(form, act, _("The department has been added. Next, appoint its liaison.")):
        return redirect_to("cluster.departments")
    return page("cluster/department.html", form=form, department=None)


@bp.route("/departments/<int:department_id>/edit", methods=["GET", "POST"])
@allow(may_change_settings, department=queries.get_department_by_id)
def edit_department(department: Department) -> Response:
    silence = AGREES if department.silence_agrees else WAIT
    form = editing(EditDepartmentForm, obj=department, silence=silence)
    if form.validate_on_submit():
        actions.rename_department(actor(), department, name=text_value(form.name))
        actions.set_silence(actor(), department, agrees=form.silence.data == AGREES)
        flash_message(_("Saved."))
        return redirect_to("cluster.departments")
    return page("cluster/department.html", form=form, department=department)


@bp.route("/departments/<int:department_id>/end", methods=["GET", "POST"])
@allow(may_change_settings, department=queries.get_department_by_id)
def end_department(department: Department) -> Response:
    form = EndForm()

    def act() -> None:
        actions.end_department(actor(), department, on=queries.today_here(), reason=text_value(form.reason))

    if submitted(form, act, _("The department's role has ended. Any reviews already in progress will continue.")):
        return redirect_to("cluster.departments")
    return page("cluster/end_department.html", form=form, department=department)


@bp.route("/departments/<int:department_id>/delete", methods=["GET", "POST"])
@allow(may_change_settings, department=queries.get_department_by_id)
def delete_department(department: Department) -> Response:
    return deletion_page(
        Deletion(department, department.name),
        lambda: actions.delete_department(actor(), department),
        back=url_for(".departments"),
        ways_on=[(_("End the department's role"), url_for(".end_department", department_id=department.id))],
    )
