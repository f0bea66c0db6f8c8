"""Settings: the cluster's profile, its stage, its public holidays, the departments that review its decisions."""

from base64 import b64encode

from flask import Blueprint, current_app, redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel.actor import Role
from govern.kernel.catalogues import languages
from govern.kernel.errors import NotFoundError
from govern.services.cluster import actions, queries, rules, signals
from govern.services.cluster.forms import (
    EXTRAS,
    DepartmentForm,
    EndForm,
    ExtrasForm,
    HolidayForm,
    HolidayListForm,
    LogoForm,
    ProfileForm,
    RenameForm,
    StageForm,
)
from govern.services.cluster.models import Department, Holiday
from govern.web.access import actor, allow, public
from govern.web.forms import attempt, date_value, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first

bp = Blueprint("cluster", __name__, url_prefix="/settings")


def _to(endpoint: str) -> Response:
    return redirect(url_for(endpoint), code=303)


@bp.get("/")
@allow(rules.may_administer)
def index() -> Response:
    return page(
        "cluster/index.html",
        cluster=queries.get_cluster(),
        holidays=len(queries.list_holiday_rows()),
        departments=queries.list_departments(),
        stage=queries.find_stage(queries.today_here()),
        words=words(),
        signs=signals.server_signs.get()(current_app.config["GOVERN"]),
        sets_mail=actor().has(Role.ADMIN),
    )


# -- Profile


@bp.route("/profile", methods=["GET", "POST"])
@allow(rules.may_administer)
def edit() -> Response:
    form = editing(ProfileForm, obj=queries.get_cluster()).offer(languages())
    if submitted(form, lambda: _change(form), _("Saved.")):
        return _to("cluster.index")
    return page("cluster/edit.html", form=form, fixed=signals.has_amounts.get()(), cluster=queries.get_cluster())


def _change(form: ProfileForm) -> None:
    actions.change_profile(
        actor(),
        queries.get_cluster(),
        name=text_value(form.name),
        legal_form=text_value(form.legal_form),
        territory=text_value(form.territory),
        founded_on=form.founded_on.data,
        zone=text_value(form.zone),
        currency=text_value(form.currency),
        locale=text_value(form.locale),
        help_email=text_value(form.help_email),
        competition_statement=text_value(form.competition_statement),
    )


# -- Parts


@bp.route("/extras", methods=["GET", "POST"])
@allow(rules.may_administer)
def extras() -> Response:
    """Choose among the extras without data; the others stay."""
    kept, switched = queries.list_extras_with_data(), set(map(rules.Extra, queries.get_cluster().extras.split()))
    form = editing(ExtrasForm, extras=sorted(switched - kept)).offer(signals.extra_data.all().keys() - kept)

    def act() -> None:
        actions.choose_extras(actor(), [*map(rules.Extra, form.extras.data or ()), *(kept & switched)])
        actions.skip_step(actor(), "extras")

    if submitted(form, act, _("Saved.")):
        return _to("overview.home")
    meanings = {extra.value: use for extra, (_name, use) in EXTRAS.items()}
    return page(
        "cluster/extras.html", form=form, meanings=meanings, kept=[EXTRAS[one][0] for one in EXTRAS if one in kept]
    )


# -- Logo


@bp.route("/logo", methods=["GET", "POST"])
@allow(rules.may_administer)
@reads_first
def logo() -> Response:
    form, removed = LogoForm(), "remove" in request.form
    chosen = None if removed else form.file.data.read() if form.file.data else b""
    if submitted(form, lambda: actions.set_logo(actor(), chosen), _("Removed.") if removed else _("Saved.")):
        return _to("cluster.logo")
    return page("cluster/logo.html", form=form, cluster=queries.get_cluster(), shown=queries.find_logo() is not None)


@bp.get("/logo.png")
@public("Anybody may see the cluster's logo")
def logo_file() -> Response:
    found = queries.find_logo()
    if found is None:
        raise NotFoundError
    return Response(found, mimetype="image/png", headers={"X-Content-Type-Options": "nosniff"})


@bp.app_template_global()
def logo_source(stylesheet: str) -> str:
    """What a document shows as the logo: in a PDF, which loads nothing, the picture itself; "" for none."""
    if not queries.get_cluster().has_logo:
        return ""
    if stylesheet:
        return url_for("cluster.logo_file")
    return f"data:image/png;base64,{b64encode(queries.find_logo() or b'').decode()}"


# -- Stage


def words() -> dict[str, str]:
    return {
        rules.Stage.EXPLORING: _("Exploring"),
        rules.Stage.FORMING: _("Forming"),
        rules.Stage.OPERATING: _("Operating"),
        rules.Stage.BLOCKED: _("Blocked"),
        rules.Stage.RELAUNCHING: _("Relaunching"),
    }


@bp.route("/stage", methods=["GET", "POST"])
@allow(rules.may_administer)
def stage() -> Response:
    """Show how far the cluster has come, and record the stage that follows."""
    listed = queries.list_stages()
    following = rules.NEXT_STAGES[listed[0].stage] if listed else frozenset(rules.Stage)
    form = prefilled(StageForm, valid_from=queries.today_here())
    form.offer({name: word for name, word in words().items() if name in following})
    if submitted(form, lambda: actions.record_stage(actor(), _draft(form)), _("Saved.")):
        return _to("cluster.stage")
    return page("cluster/stage.html", form=form, stages=queries.list_stages(), words=words())


def _draft(form: StageForm) -> rules.StageDraft:
    return rules.StageDraft(
        rules.Stage(form.stage.data),
        date_value(form.valid_from),
        text_value(form.document),
        text_value(form.reason),
        text_value(form.obstacle),
        text_value(form.owner),
        form.decide_by.data,
    )


# -- Public holidays


@bp.route("/holidays", methods=["GET", "POST"])
@allow(rules.may_administer)
def holidays() -> Response:
    form = HolidayForm(prefix="one")

    def act() -> None:
        day = date_value(form.on)
        year = None if form.yearly.data else day.year
        actions.add_holiday(actor(), month=day.month, day=day.day, year=year, name=text_value(form.name))

    if submitted(form, act, _("Saved.")):
        return _to("cluster.holidays")
    return _holidays(form, HolidayListForm(formdata=None))


def _holidays(one: HolidayForm, many: HolidayListForm) -> Response:
    tried = next((form for form in (one, many) if form.errors), None)
    year = queries.today_here().year
    listed = queries.list_holiday_rows()
    return page("cluster/holidays.html", form=tried, one=one, many=many, holidays=listed, year=year)


@bp.post("/holidays/import")
@allow(rules.may_administer)
def import_holidays() -> Response:
    form = HolidayListForm()
    if form.validate_on_submit() and (
        found := attempt(form, lambda: actions.import_holidays(actor(), text_value(form.days)))
    ):
        added, known = found
        flash_message(
            ngettext("%(num)s day is added.", "%(num)s days are added.", added)
            if added or not known
            else _("These days are in the list already.")
        )
        return _to("cluster.holidays")
    return _holidays(HolidayForm(formdata=None, prefix="one"), form)


@bp.post("/holidays/<int:holiday_id>/remove")
@allow(rules.may_administer, holiday=queries.get_holiday)
def remove_holiday(holiday: Holiday) -> Response:
    actions.remove_holiday(actor(), holiday)
    flash_message(_("The day is removed. Existing deadlines do not change."))
    return _to("cluster.holidays")


# -- Departments and their liaison posts


@bp.get("/departments")
@allow(rules.may_administer)
def departments() -> Response:
    """Which public bodies review decisions, and who answers for them."""
    listed = queries.list_departments(ended=True)
    return page(
        "cluster/departments.html",
        departments=[each for each in listed if each.ended_on is None],
        ended=[each for each in listed if each.ended_on is not None],
        posts=signals.liaison_posts.get()(queries.today_here()),
    )


@bp.route("/departments/new", methods=["GET", "POST"])
@allow(rules.may_administer)
def new_department() -> Response:
    form = DepartmentForm()
    if submitted(
        form,
        lambda: actions.add_department(actor(), code=text_value(form.code), name=text_value(form.name)),
        _("The department is added. Appoint its liaison next."),
    ):
        return _to("cluster.departments")
    return page("cluster/department.html", form=form, department=None)


@bp.route("/departments/<int:department_id>/edit", methods=["GET", "POST"])
@allow(rules.may_administer, department=queries.get_department_by_id)
def edit_department(department: Department) -> Response:
    form = editing(RenameForm, obj=department)
    if form.validate_on_submit():
        actions.rename_department(actor(), department, name=text_value(form.name))
        flash_message(_("Department renamed"))
        return _to("cluster.departments")
    return page("cluster/department.html", form=form, department=department)


@bp.route("/departments/<int:department_id>/end", methods=["GET", "POST"])
@allow(rules.may_administer, department=queries.get_department_by_id)
def end_department(department: Department) -> Response:
    form, today = EndForm(), queries.today_here()
    if submitted(
        form,
        lambda: actions.end_department(actor(), department, on=today, reason=text_value(form.reason)),
        _("The department has ended. Its open reviews remain."),
    ):
        return _to("cluster.departments")
    return page("cluster/end_department.html", form=form, department=department)
