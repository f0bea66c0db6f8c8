"""The overview of the settings, the cluster's profile, and the extras that it uses."""

from flask import current_app, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Role
from govern.kernel.catalogues import languages
from govern.services.cluster import actions, queries, signals
from govern.services.cluster.forms import EXTRAS, ExtrasForm, ProfileForm
from govern.services.cluster.routes.blueprint import bp
from govern.services.cluster.routes.stages import stage_names
from govern.services.cluster.rules.settings import Extra, may_change_settings
from govern.web.access import actor, allow
from govern.web.forms import editing, submitted, text_value
from govern.web.pages import page


@bp.get("/")
@allow(may_change_settings)
def index() -> Response:
    return page(
        "cluster/index.html",
        cluster=queries.get_cluster(),
        holidays=len(queries.list_holiday_rows()),
        departments=queries.list_departments(),
        stage=queries.find_stage(queries.today_here()),
        stage_names=stage_names(),
        signs=signals.server_signs.get()(current_app.config["GOVERN"]),
        used={name for name, is_in_use in signals.setting_in_use.all().items() if is_in_use()},
        sets_mail=actor().has(Role.ADMIN),
    )


@bp.route("/profile", methods=["GET", "POST"])
@allow(may_change_settings)
def edit() -> Response:
    form = editing(ProfileForm, obj=queries.get_cluster()).offer(languages())
    if submitted(form, lambda: _change(form), _("Saved.")):
        return redirect(url_for("cluster.index"), code=303)
    return page("cluster/edit.html", form=form, fixed=signals.has_amounts.get()(), cluster=queries.get_cluster())


def _change(form: ProfileForm) -> None:
    actions.change_profile(
        actor(),
        queries.get_cluster(),
        name=text_value(form.name),
        legal_form=text_value(form.legal_form),
        territory=text_value(form.territory),
        founded_on=form.founded_on.data,
        country=text_value(form.country),
        zone=text_value(form.zone),
        currency=text_value(form.currency),
        locale=text_value(form.locale),
        help_email=text_value(form.help_email),
        competition_statement=text_value(form.competition_statement),
    )


@bp.route("/extras", methods=["GET", "POST"])
@allow(may_change_settings)
def extras() -> Response:
    """Switch extras on and off. One that has data is shown in any case, so it is not offered and stays as it is."""
    with_data = queries.list_extras_with_data()
    switched_on = set(map(Extra, queries.get_cluster().extras.split()))
    offered = signals.extra_data.all().keys() - with_data
    form = editing(ExtrasForm, extras=sorted(switched_on - with_data)).offer(offered)

    def act() -> None:
        ticked = set(map(Extra, form.extras.data or ()))
        actions.choose_extras(actor(), ticked | (switched_on & with_data))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("overview.home"), code=303)
    meanings = {extra.value: meaning for extra, (_name, meaning) in EXTRAS.items()}
    names_with_data = [name for extra, (name, _meaning) in EXTRAS.items() if extra in with_data]
    return page("cluster/extras.html", form=form, meanings=meanings, kept=names_with_data)
