"""Forms for categories, colleges and the minima of the composition."""

from collections.abc import Iterable
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import SelectField, StringField
from wtforms.validators import Length

from govern.people.members.forms.fields import LONG, SHORT, category_choices, whole_number_field
from govern.web.forms import EditForm, Required


class CollegeForm(EditForm):
    code = StringField(_l("Code"), [Length(max=SHORT)])
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])


class CategoryForm(EditForm):
    code = StringField(_l("Code"), [Length(max=SHORT)])
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    unit = StringField(_l("Billing unit"), [Length(max=SHORT)])
    college = SelectField(_l("College"), default="")

    def offer(self, colleges: Iterable[Any]) -> CategoryForm:
        names = {college.code: college.name for college in colleges}
        self.college.choices = {"": _("None (members in this category have no vote)")} | names
        return self


class MinimumLabelForm(EditForm):
    label = StringField(_l("Description"), [Required(), Length(max=LONG)])


class MinimumForm(MinimumLabelForm):
    category = SelectField(_l("Category"), [Required()])
    scope = StringField(_l("Required licence"), [Length(max=LONG)])
    least = whole_number_field(_l("At least"), 1, 1000)

    def offer(self, categories: Iterable[Any]) -> MinimumForm:
        self.category.choices = category_choices(categories, blank=_("Choose"))
        return self
