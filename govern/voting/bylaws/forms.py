"""Shape of what is entered about by-laws."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from fractions import Fraction
from math import ceil, floor
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import (
    BooleanField,
    DateField,
    FieldList,
    Form,
    FormField,
    IntegerField,
    SelectField,
    SelectMultipleField,
    StringField,
)
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import Length, NumberRange, Optional, ValidationError

from govern.counting.document import REQUIRED
from govern.counting.numbers import NumberFormatError, share_text, share_words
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
from govern.counting.rule import Criterion, Quorum, Rule
from govern.kernel import messages
from govern.kernel.errors import InputError
from govern.services.cluster.queries import in_cluster_language, uses
from govern.services.cluster.rules import Extra
from govern.voting.bylaws.rules.sentences import COURSE, Bylaw
from govern.voting.bylaws.rules.terms import Terms, read_share, third_meant
from govern.web.forms import Required

# --- The field for a share: it takes what by-laws print, and asks where a rounded number may stand for a third.


class ShareField(StringField):
    """A share above 0 and at most 1, or nothing.

    ``kept``: the rounded numbers that are meant as they are written; ``answered``: what this one means was just said.
    """

    kept: Collection[str] = ()
    answered = False

    @property
    def typed(self) -> str:
        return (self.data or "").strip()

    @property
    def share(self) -> Fraction | None:
        """The exact share, None where nothing was entered; NumberFormatError for what is none."""
        return read_share(self.typed) if self.typed else None

    @property
    def third(self) -> Fraction | None:
        """The third that is asked about: ``66.67 %`` may mean two thirds, and nobody has said yet."""
        return third_meant(self.typed) if self.typed not in self.kept else None

    @property
    def third_words(self) -> str:
        """``two thirds``, or nothing where nothing is asked."""
        return share_words(self.third) if self.third else ""

    def answer(self, meant: str, keep: str, kept: Collection[str]) -> None:
        """Take the answers: the text that means its third, the one that means what it says, and all such so far."""
        self.answered = bool(self.third) and self.typed in {meant, keep}
        if self.third and self.typed == meant:
            self.data = share_text(self.third)
        self.kept = kept

    def pre_validate(self, form: Any) -> None:
        """ValidationError naming what is wrong, or what is asked."""
        try:
            share = self.share
        except NumberFormatError:
            if "+" in self.typed:
                raise ValidationError(_('For "50 % + 1" choose "more than" and give 1/2.')) from None
            raise ValidationError(_("Give a share such as 2/3 or 75 %.")) from None
        if share is None:
            return
        if 1 < share <= 100:  # noqa: PLR2004 - per cent
            raise ValidationError(_("%(typed)s is more than all. Do you mean %(typed)s per cent?", typed=self.typed))
        if not 0 < share <= 1:
            raise ValidationError(_("Give a share above 0 and at most 1, such as 2/3."))
        beside = re.sub(r"(threshold|share)$", "comparison", self.short_name)
        if share == 1 and beside in form and form[beside].data == "more_than":
            raise ValidationError(_("No vote can have more than all. Choose “at least” for everybody."))
        if self.third is not None:
            raise ValidationError(_("Say below whether this means %(share)s.", share=self.third_words))


# --- Fields for declared parameters (``govern.counting.parameters``): made, filled and read without naming any.

MOST_ROWS = 12
LONGEST_TITLE = 200
HAS = "has_"
"""Begins the name of the box that says whether parts with defaults alone are wanted."""
Places = Sequence[str]


def fields_of(declared: type[Declared], colleges: Places, data: dict[str, Any], before: str = "") -> dict[str, Any]:
    """A field for each parameter, by its name; those of a part follow it, with its name ``before`` theirs."""
    found: dict[str, Any] = {}
    for each in parameters(declared):
        name = before + each.name
        if isinstance(each.kind, Part):
            if not _required(each.kind.of):
                found[HAS + name] = BooleanField(each.label)
            found |= fields_of(each.kind.of, colleges, data, f"{name}_")
        elif isinstance(each.kind, Parts):
            row = type(f"{each.kind.of.__name__}Row", (Form,), fields_of(each.kind.of, colleges, {}))
            found[name] = FieldList(
                FormField(row), each.label, min_entries=len(data.get(name, ())) + 1, max_entries=MOST_ROWS
            )
        else:
            found[name] = _field(each, colleges)
    return found


def _required(declared: type[Declared]) -> list[str]:
    return [each.name for each in parameters(declared) if each.default is REQUIRED]


def _field(each: Parameter, colleges: Places) -> Any:
    kind, said = each.kind, dict[str, Any](label=each.label, description=each.hint)
    if each.default is not REQUIRED:
        said["default"] = share_text(each.default) if isinstance(each.default, Fraction) else each.default
    if isinstance(kind, Choice | Place):
        said["default"] = said.get("default") or ""
        options = kind.options.items() if isinstance(kind, Choice) else _places(kind, colleges)
        return SelectField(**said, choices=[SelectChoice(*option) for option in options])
    if isinstance(kind, Number | Whole):
        least = kind.least if isinstance(kind, Whole) and each.default not in {None, REQUIRED} else 0
        most = kind.most if isinstance(kind, Whole) else 10**9
        return IntegerField(**said, validators=[Optional(), NumberRange(least, most)])
    if isinstance(kind, Flag):
        return BooleanField(**said)
    return (
        ShareField(**said) if isinstance(kind, Share) else StringField(**said, validators=[Length(max=LONGEST_TITLE)])
    )


def _places(kind: Place, colleges: Places) -> list[tuple[str, Any]]:
    places = [("", _l("all")), *((COLLEGE + code, _l("college %(code)s", code=code)) for code in colleges)]
    return [*places, (EACH_COLLEGE, _l("each college"))] if kind.each else places


def written(of: Declared, before: str = "") -> dict[str, Any]:
    found: dict[str, Any] = {}
    for each in parameters(type(of)):
        name, value = before + each.name, getattr(of, each.name)
        if isinstance(each.kind, Part):
            found[HAS + name] = value is not None
            found |= written(value, f"{name}_") if value is not None else {}
        elif isinstance(each.kind, Parts):
            found[name] = [written(inner) for inner in value]
        elif isinstance(value, Fraction):
            found[name] = share_text(value) if isinstance(each.kind, Share) else int(value)
        else:
            found[name] = value
    return found


def taken(declared: type[Declared], form: Any, before: str = "") -> dict[str, Any]:
    """The values that were entered, by parameter; a field left empty gives its default."""
    asked = [each for each in parameters(declared) if isinstance(each.kind, Part) or before + each.name in form]
    return {each.name: _taken(each, form, before) for each in asked}


def _taken(each: Parameter, form: Any, before: str) -> Any:
    name, kind = before + each.name, each.kind
    if isinstance(kind, Part):
        needed = _required(kind.of)
        wanted = all(form[f"{name}_{one}"].data for one in needed) if needed else form[HAS + name].data
        return kind.of(**taken(kind.of, form, f"{name}_")) if wanted else None
    if isinstance(kind, Parts):
        return tuple(kind.of(**taken(kind.of, row.form)) for row in form[name] if is_filled(row.form))
    if isinstance(kind, Flag):
        return form[name].data
    value = form[name].share if isinstance(kind, Share) else form[name].data
    default = None if each.default is REQUIRED else each.default
    if value in {None, ""} or (default is None and not value):
        return default
    return Fraction(value) if isinstance(kind, Number) else value


def is_filled(row: Form) -> bool:
    """Whether a row counts: it has a share or a number."""
    return any(field.data for field in row if isinstance(field, ShareField | IntegerField))


# --- The form of a by-law: a field for every declared parameter, read into the rule object and the terms.

LONGEST_CODE = 40
RESERVE = "reserve_"
CLASS = "class:"
FIRST = frozenset({"body", "opening_days"})
"""Parameters asked before all others, beside the first condition and quorum."""
TITLES = dict(
    zip(
        COURSE,
        (
            _l("Who can vote"),
            _l("Majority and quorum"),
            _l("Elections"),
            _l("Dates"),
            _l("The ballot"),
            _l("Repeated vote without quorum"),
            _l("After the vote"),
        ),
        strict=True,
    )
)


EXTRA_OF = {
    "counting": Extra.WEIGHTS,
    "count": Extra.WEIGHTS,
    "weight_cap": Extra.WEIGHTS,
    "within": Extra.COLLEGES,
    "review_days": Extra.MINISTRIES,
}


class BylawForm(FlaskForm):
    """A version of a rule. Made by ``bylaw_form``, with a field for each parameter."""

    code = StringField(_l("Code"), description=_l("Empty: made from the name."), validators=[Length(max=LONGEST_CODE)])
    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST_TITLE)])
    body = SelectField(_l("Who decides"), coerce=int)
    electorate_class = StringField(_l("Name of the class"), validators=[Length(max=LONGEST_CODE)])
    adoption = SelectField(
        _l("How it is adopted"),
        choices=[
            SelectChoice("paper", _l("It was adopted on paper")),
            SelectChoice("motion", _l("By a vote: draft the motion now")),
        ],
    )
    source = StringField(
        _l("Adopted in"),
        description=_l("The document, such as: statutes, article 18."),
        validators=[Length(max=LONGEST_TITLE)],
    )
    in_force_from = DateField(_l("In force from"), validators=[Required()])
    meant = StringField()
    keep = StringField()
    kept = SelectMultipleField(choices=[], validate_choice=False)
    form_errors: list[Any]
    usual: Mapping[str, Any]

    @property
    def for_elections(self) -> bool:
        """Whether people are elected by it: conditions and ties are those of motions."""
        return bool(self["purpose"].data == "election" or self["method"].data != "motion")

    @property
    def rows(self) -> list[tuple[Any, int, Any]]:
        lists = [field for field in self if isinstance(field, FieldList)]
        return [(each, at, row.form) for each in lists for at, row in enumerate(each, 1)]

    @property
    def shares(self) -> list[ShareField]:
        forms = [self, *(row for _list, _at, row in self.rows)]
        return [field for form in forms for field in form if isinstance(field, ShareField)]

    def settle(self, *, begun: bool) -> None:
        """Take what was answered about rounded shares. ``begun``: the form holds a rule whose shares are meant so."""
        kept = [field.typed for field in self.shares if field.third] if begun else self.kept.data or []
        self.kept.data = list(dict.fromkeys([*kept, *([self.keep.data] if self.keep.data else [])]))
        for field in self.shares:
            field.answer(self.meant.data or "", self.keep.data or "", self.kept.data)

    def validate(self, extra_validators: Any = None) -> bool:
        """As every form; what is wrong in a row is told in the summary too, naming the row and the field."""
        holds: bool = super().validate(extra_validators)
        for rows, at, row in self.rows:
            said = [f"{rows.label.text} {at}, {field.label.text}: {error}" for field in row for error in field.errors]
            self.form_errors = [*self.form_errors, *said]
        if not self.for_elections and not any(is_filled(row.form) for row in self["criteria"]):
            self.form_errors = [*self.form_errors, _("Give the majority that is needed.")]
            holds = False
        return holds

    @property
    def more(self) -> list[tuple[Any, list[Any]]]:
        """What is asked only when wanted: title and fields of each part of a by-law."""
        parts: dict[str, list[Any]] = {part: [] for part in COURSE}
        for declared in (Bylaw, Rule, Terms):
            for each in parameters(declared):
                names = [
                    name
                    for name in self._fields
                    if name in {each.name, f"has_{each.name}"} or name.startswith(f"{each.name}_")
                ]
                parts[each.part or "count"] += [
                    self[name] for name in sorted(names, key=lambda name: name != each.name) if name not in FIRST
                ]
        parts["election"] += [field for field in self if field.short_name.startswith(RESERVE)]
        return [(TITLES[part], fields) for part, fields in parts.items()]

    def is_unused(self, field: Any) -> bool:
        """Whether the field belongs to an extra that the cluster does not use, and says nothing of it."""
        if "colleges" in field.short_name and "has_colleges" in self:
            return not (self["has_colleges"].data or uses(Extra.COLLEGES))
        extra = EXTRA_OF.get(field.short_name)
        if extra is None or field.errors or uses(extra):
            return False
        return extra is Extra.MINISTRIES or field.data in {None, "", "heads"}

    @property
    def is_special(self) -> bool:
        """Whether more is set than the usual rule says: then it is shown at once."""
        asked = [field for _title, fields in self.more for field in fields if not isinstance(field, FieldList)]
        set_apart = any(
            str(field.data or "") != str(self.usual.get(field.short_name, field.default) or "") for field in asked
        )
        return set_apart or any(at > 1 and is_filled(row) for _list, at, row in self.rows) or bool(self.errors)

    def rule(self) -> Rule:
        """InputError for a share of 0: the preview reads forms that are not valid yet."""
        if any(field.share == 0 for field in self.shares):
            raise InputError(_("Give a share above 0 and at most 1, such as 2/3."))
        found = Rule(**taken(Rule, self) | {"quorum": self._asked("quorum")})
        named = [
            each if each.name else replace(each, name=MAJORITY.name if at == 1 else _condition(at))
            for at, each in enumerate(found.criteria, 1)
        ]
        found = replace(found, criteria=tuple(named) or ((MAJORITY,) if self.for_elections else ()))
        return found if found.can_tie else replace(found, tie="rejected")

    def terms(self) -> Terms:
        found = Terms(**taken(Terms, self))
        if found.electorate == CLASS:
            found = replace(found, electorate=CLASS + (self.electorate_class.data or "").strip())
        if call := found.second_call:
            days = 0 if call.after_minutes else call.after_days
            call = replace(call, after_days=days, quorum=self._asked("second_call_quorum"))
            found = replace(found, second_call=call)
        reserves = [field for field in self if field.short_name.startswith(RESERVE) and field.data]
        return replace(found, reserved=tuple((each.short_name.removeprefix(RESERVE), each.data) for each in reserves))

    def _asked(self, name: str) -> tuple[Quorum, ...]:
        return tuple(each for row in self[name] for each in _quorums(row.form))


def _condition(at: int) -> str:
    """What a condition without a name is called: it stands in the rule, which everybody reads."""
    return in_cluster_language(messages.gettext("Condition %(number)s", number=at))


MAJORITY = Criterion("Majority", "heads", "cast", Fraction(1, 2), "more_than")


def _quorums(row: Any) -> list[Quorum]:
    """What a row asks for: a number is the least that must take part, whatever is said of the share beside it."""
    if not is_filled(row):
        return []
    found = Quorum(**taken(Quorum, row))
    if found.number is None or found.comparison == "at_least":
        return [found]
    number = replace(found, share=None, comparison="at_least")
    if found.share is None:
        return [number]
    if found.whichever == "less":  # one entry has one comparison: at least 12 are more than 11
        return [replace(found, number=found.number - 1)]
    return [replace(found, number=None), number]


def start_data(rule: Rule, terms: Terms, today: date) -> dict[str, Any]:
    kind, _sep, name = terms.electorate.partition(":")
    again = terms.second_call.quorum if terms.second_call else ()
    return (
        written(rule)
        | written(terms)
        | {"quorum": _rows(rule.quorum), "second_call_quorum": _rows(again), "in_force_from": today}
        | {f"{RESERVE}{college}": seats for college, seats in terms.reserved}
        | ({"electorate": CLASS, "electorate_class": name} if kind == "class" else {})
    )


def _rows(quorums: Sequence[Quorum]) -> list[dict[str, Any]]:
    return [written(each) | {"number": _least(each)} for each in quorums]


def _least(quorum: Quorum) -> int | None:
    """The number as the form means it: "more than 12", as an older version may say, is at least 13."""
    if quorum.number is None:
        return None
    return floor(quorum.number) + 1 if quorum.comparison == "more_than" else ceil(quorum.number)


def bylaw_form(
    bodies: Sequence[tuple[int, str]],
    colleges: Sequence[str],
    categories: Sequence[str],
    data: dict[str, Any] | None = None,
    usual: Mapping[str, Any] | None = None,
) -> BylawForm:
    """The form with what this cluster offers, and a spare row for a further condition and quorum.

    ``usual``: the data of the usual rule, to see what is set apart from it.
    """
    fields: dict[str, Any] = {}
    for declared in (Bylaw, Rule, Terms):
        fields |= fields_of(declared, colleges, data or {})
    del fields["reserved"], fields["body"]
    voters = [
        ("all", _l("all in good standing")),
        *((COLLEGE + code, _l("college %(code)s", code=code)) for code in colleges),
        *((f"category:{code}", _l("category %(code)s", code=code)) for code in categories),
        (CLASS, _l("a class of members, named below")),
    ]
    fields["electorate"] = SelectField(_l("Who can vote"), choices=[SelectChoice(*each) for each in voters])
    for code in colleges:
        label = _l("Seats reserved for college %(code)s", code=code)
        fields[f"{RESERVE}{code}"] = IntegerField(label, validators=[Optional(), NumberRange(0, 1000)])
    form: BylawForm = type("BylawFormHere", (BylawForm,), fields)(data=data)
    form.body.choices = [SelectChoice(key, name) for key, name in bodies]
    form.usual = usual or {}
    form.settle(begun=data is not None)
    return form
