"""Keep the list of public holidays."""

from datetime import date

from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.services.cluster import actions, queries
from govern.services.cluster.forms import HolidayForm, HolidayListForm
from govern.services.cluster.models import Holiday
from govern.services.cluster.routes.blueprint import bp, redirect_to
from govern.services.cluster.rules.holidays import LEAP_YEAR, parse_holidays
from govern.services.cluster.rules.settings import may_change_settings
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, submitted, text_value
from govern.web.pages import page


@bp.route("/holidays", methods=["GET", "POST"])
@allow(may_change_settings)
def holidays() -> Response:
    form = HolidayForm(prefix="one")

    def act() -> None:
        day = date_value(form.on)
        year = None if form.yearly.data else day.year
        actions.add_holiday(actor(), month=day.month, day=day.day, year=year, name=text_value(form.name))

    if submitted(form, act, _("Saved.")):
        return redirect_to("cluster.holidays")
    return _holidays(form, HolidayListForm(formdata=None))


def _holidays(day_form: HolidayForm, list_form: HolidayListForm) -> Response:
    """Render the holidays with both forms, and above them the errors of the one that was sent."""
    refused_form = None
    if day_form.errors:
        refused_form = day_form
    elif list_form.errors:
        refused_form = list_form
    return page(
        "cluster/holidays.html",
        form=refused_form,
        one=day_form,
        many=list_form,
        holidays=queries.list_holiday_rows(),
        year=queries.today_here().year,
    )


@bp.post("/holidays/import")
@allow(may_change_settings)
def import_holidays() -> Response:
    """Add the days of a pasted list."""
    form = HolidayListForm()

    def act() -> tuple[int, int]:
        return actions.import_holidays(actor(), text_value(form.days))

    if form.validate_on_submit() and (counts := attempt(form, act)):
        added, already_listed = counts
        if already_listed and not added:
            flash_message(_("These dates are already in the list."))
        else:
            flash_message(ngettext("%(num)s day added.", "%(num)s days added.", added))
        _warn_of_doubts(text_value(form.days))
        return redirect_to("cluster.holidays")
    return _holidays(HolidayForm(formdata=None, prefix="one"), form)


def _warn_of_doubts(text: str) -> None:
    """Say how the first dates were read that could be two days. The list shows the others."""
    doubtful = [draft for draft in parse_holidays(text, queries.country_here()) if draft.doubtful]
    for draft in doubtful[:3]:
        doubt = _(
            "%(text)s has been interpreted as %(day)s. If you meant a different date, write the month as a word.",
            text=draft.doubtful,
            day=formats.current().day_short(date(LEAP_YEAR, draft.month, draft.day)),
        )
        flash_message(doubt, kind="warn")


@bp.post("/holidays/<int:holiday_id>/remove")
@allow(may_change_settings, holiday=queries.get_holiday)
def remove_holiday(holiday: Holiday) -> Response:
    actions.remove_holiday(actor(), holiday)
    flash_message(_("The date has been removed. Existing deadlines will not change."))
    return redirect_to("cluster.holidays")
