"""Make, fill and read the fields of declared parameters (govern.counting.parameters) without naming any."""

from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, FieldList, Form, FormField, IntegerField, SelectField, StringField
from wtforms.validators import Length, NumberRange, Optional

from govern.counting.document import REQUIRED
from govern.counting.numbers import share_text
from govern.counting.parameters import (
    COLLEGE,
    EACH_COLLEGE,
    Choice,
    Declared,
    Flag,
    Number,
    Parameter,
    Part,
    Parts,
    Place,
    Share,
    Whole,
    parameters,
)
from govern.voting.bylaws.forms.shares import ShareField
from govern.web.choices import SelectChoice

MOST_ROWS = 12
LONGEST_TITLE = 200
HAS = "has_"
"""Begins the name of the box that says whether parts with defaults alone are wanted."""
Places = Sequence[str]


def fields_of(declared: type[Declared], colleges: Places, data: dict[str, Any], prefix: str = "") -> dict[str, Any]:
    """A field for each parameter, by its name; those of a part follow it, with its name ``before`` theirs."""
    found: dict[str, Any] = {}
    for parameter in parameters(declared):
        name = prefix + parameter.name
        if isinstance(parameter.kind, Part):
            if not _required(parameter.kind.of):
                found[HAS + name] = BooleanField(parameter.label)
            found |= fields_of(parameter.kind.of, colleges, data, f"{name}_")
        elif isinstance(parameter.kind, Parts):
            row = type(f"{parameter.kind.of.__name__}Row", (Form,), fields_of(parameter.kind.of, colleges, {}))
            found[name] = FieldList(
                FormField(row), parameter.label, min_entries=len(data.get(name, ())) + 1, max_entries=MOST_ROWS
            )
        else:
            found[name] = _field(parameter, colleges)
    return found


def _required(declared: type[Declared]) -> list[str]:
    return [parameter.name for parameter in parameters(declared) if parameter.default is REQUIRED]


def _field(parameter: Parameter, colleges: Places) -> Any:
    """Return the form field that suits the kind of a parameter."""
    kind = parameter.kind
    options: dict[str, Any] = {"label": parameter.label, "description": parameter.hint}
    if isinstance(parameter.default, Fraction):
        options["default"] = share_text(parameter.default)
    elif parameter.default is not REQUIRED:
        options["default"] = parameter.default
    if isinstance(kind, Choice | Place):
        options["default"] = options.get("default") or ""
        choices = kind.options.items() if isinstance(kind, Choice) else _places(kind, colleges)
        return SelectField(**options, choices=[SelectChoice(*choice) for choice in choices])
    if isinstance(kind, Whole):
        # Without a default, 0 is allowed and means that the field was left out.
        least = 0 if parameter.default in {None, REQUIRED} else kind.least
        return IntegerField(**options, validators=[Optional(), NumberRange(least, kind.most)])
    if isinstance(kind, Number):
        return IntegerField(**options, validators=[Optional(), NumberRange(0, 10**9)])
    if isinstance(kind, Flag):
        return BooleanField(**options)
    if isinstance(kind, Share):
        return ShareField(**options)
    return StringField(**options, validators=[Length(max=LONGEST_TITLE)])


def _places(kind: Place, colleges: Places) -> list[tuple[str, Any]]:
    places = [("", _l("all")), *((COLLEGE + code, _l("college %(code)s", code=code)) for code in colleges)]
    if kind.each:
        places.append((EACH_COLLEGE, _l("each college")))
    return places


def form_data_of(declared: Declared, prefix: str = "") -> dict[str, Any]:
    """Return the data that fills the fields of ``fields_of`` with the values of ``declared``."""
    data: dict[str, Any] = {}
    for parameter in parameters(type(declared)):
        name = prefix + parameter.name
        value = getattr(declared, parameter.name)
        if isinstance(parameter.kind, Part):
            data[HAS + name] = value is not None
            if value is not None:
                data |= form_data_of(value, f"{name}_")
        elif isinstance(parameter.kind, Parts):
            data[name] = [form_data_of(row) for row in value]
        elif not isinstance(value, Fraction):
            data[name] = value
        elif isinstance(parameter.kind, Share):
            data[name] = share_text(value)
        else:
            data[name] = int(value)
    return data


def read_parameters(declared: type[Declared], form: Any, prefix: str = "") -> dict[str, Any]:
    """The values that were entered, by parameter; a field left empty gives its default."""
    asked = [
        parameter
        for parameter in parameters(declared)
        if isinstance(parameter.kind, Part) or prefix + parameter.name in form
    ]
    return {parameter.name: _read_parameter(parameter, form, prefix) for parameter in asked}


def _read_parameter(parameter: Parameter, form: Any, prefix: str) -> Any:
    name = prefix + parameter.name
    kind = parameter.kind
    if isinstance(kind, Part):
        if _find_empty_switch(kind, form, name) is not None:
            return None
        return kind.of(**read_parameters(kind.of, form, f"{name}_"))
    if isinstance(kind, Parts):
        return tuple(kind.of(**read_parameters(kind.of, row.form)) for row in form[name] if is_filled(row.form))
    if isinstance(kind, Flag):
        return form[name].data
    value = form[name].share if isinstance(kind, Share) else form[name].data
    default = None if parameter.default is REQUIRED else parameter.default
    if value in {None, ""} or (default is None and not value):
        return default
    return Fraction(value) if isinstance(kind, Number) else value


def _find_empty_switch(part: Part, form: Any, name: str) -> Any:
    """Return the field for lack of which a part does not count, or None if it counts."""
    switches = [form[f"{name}_{field}"] for field in _required(part.of)]
    if not switches:
        # A part whose parameters all have defaults has a box that says whether it is wanted.
        switches = [form[HAS + name]]
    return next((switch for switch in switches if not switch.data), None)


def list_ignored_figures(declared: type[Declared], form: Any) -> list[tuple[Any, list[str]]]:
    """For each part that is off although it has figures: the field that turns it on, and the labels of the figures."""
    ignored = []
    for parameter in parameters(declared):
        if not isinstance(parameter.kind, Part):
            continue
        switch = _find_empty_switch(parameter.kind, form, parameter.name)
        fields = [form[f"{parameter.name}_{inner.name}"] for inner in parameters(parameter.kind.of)]
        labels = [str(field.label.text) for field in fields if _has_own_figure(field)]
        if switch is not None and labels:
            ignored.append((switch, labels))
    return ignored


def _has_own_figure(field: Any) -> bool:
    """Whether a field holds a number or a share other than its default."""
    if isinstance(field, FieldList):
        return any(is_filled(row.form) for row in field)
    return isinstance(field, ShareField | IntegerField) and bool(field.data) and field.data != field.default


def is_filled(row: Form) -> bool:
    """Whether a row counts: it has a share or a number."""
    return any(field.data for field in row if isinstance(field, ShareField | IntegerField))
