"""The page that shows every component, with invented content: for those who build pages and for the picture tests."""

from typing import Any

from flask import Blueprint, redirect, url_for
from flask_babel import gettext as _
from werkzeug.datastructures import MultiDict
from werkzeug.wrappers import Response
from wtforms import BooleanField, RadioField, SelectField, StringField, SubmitField, TextAreaField
from wtforms.validators import InputRequired

from govern.kernel import clock
from govern.kernel.local_time import time_here
from govern.web.access import public
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import flash_message
from govern.web.pages import page

bp = Blueprint("web", __name__)


def _choices(*texts: str) -> list[Any]:
    return [SelectChoice(text, text) for text in texts]


class SampleForm(FlaskForm):
    """One field of each kind; nothing typed here goes anywhere."""

    title = StringField(
        "Title", validators=[InputRequired("Enter a title")], description="As it will stand in the register."
    )
    amount = StringField("Amount", validators=[InputRequired("Enter an amount, such as 1200.00")])
    due = DateField("Due day", validators=[InputRequired("Enter the day it is due")])
    tier = SelectField("Tier", choices=_choices("Hospital, tier A", "Clinic, tier B", "Hotel, tier C"))
    choice = RadioField(
        "Your vote",
        choices=_choices("For", "Against", "Abstain"),
        validators=[InputRequired("Choose For, Against or Abstain")],
    )
    reason = TextAreaField("Reason", description="Other members can read it after the vote closes.")
    interest = BooleanField("I have an interest to declare")
    send = SubmitField("Send")


def refused_sample() -> SampleForm:
    """The form as it comes back empty, with a message at every field; its ids differ from the first form's."""
    form = SampleForm(MultiDict(), prefix="refused-", meta={"csrf": False})
    form.validate()
    return form


@bp.route("/styleguide", methods=["GET", "POST"])
@public("Anybody may look at the building blocks of pages, which show invented content")
def styleguide() -> Response:
    """Every component; sending the form shows a refusal (422) or a flash."""
    form = SampleForm()
    if form.validate_on_submit():
        flash_message(_("The form has no errors."), href=url_for("web.styleguide"), href_text=_("View again"))
        return redirect(url_for("web.styleguide"), 303)
    now = clock.now()
    return page("styleguide/index.html", form=form, refused=refused_sample(), now=now, today=time_here(now).date())
