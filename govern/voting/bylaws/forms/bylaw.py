"""The form of a by-law: a field for every declared parameter, read into the rule and the terms."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from fractions import Fraction
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import FieldList, IntegerField, SelectField, SelectMultipleField, StringField
from wtforms.validators import Length, NumberRange, Optional

from govern.counting.parameters import COLLEGE, parameters
from govern.counting.rule import Criterion, Quorum, Rule
from govern.kernel import messages
from govern.kernel.errors import InputError
from govern.services.cluster.queries import in_cluster_language, uses
from govern.services.cluster.rules.settings import Extra
from govern.voting.bylaws.forms.parameters import (
    LONGEST_TITLE,
    fields_of,
    form_data_of,
    is_filled,
    list_ignored_figures,
    read_parameters,
)
from govern.voting.bylaws.forms.shares import ShareField
from govern.voting.bylaws.rules.sentences import COURSE, Bylaw
from govern.voting.bylaws.rules.statutes import least_number
from govern.voting.bylaws.rules.terms import Terms
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

LONGEST_CODE = 40
RESERVE = "reserve_"
CLASS = "class:"
FIRST = frozenset(
    {
        "body",
        "purpose",
        "opening_days",
        "notice_days",
        "secrecy",
        "review_days",
        "ends_early",
        "ends_day_after",
        "outside_meeting",
    }
)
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
            _l("Repeat vote if there is no quorum"),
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


class RuleNameForm(EditForm):
    name = StringField(
        _l("Name"),
        description=_l(
            "Correct spelling mistakes only, without changing the meaning. "
            "Existing certificates and minutes will not change."
        ),
        validators=[Required(), Length(max=LONGEST_TITLE)],
    )


class AdoptionForm(FlaskForm):
    """How a rule is changed or retired, and from when."""

    adoption = SelectField(
        _l("Basis for this rule"),
        choices=[
            SelectChoice("paper", _l("It is already in our statutes")),
            SelectChoice("recorded", _l("It was decided at a meeting: record the decision")),
            SelectChoice("motion", _l("It needs a vote: draft the motion now")),
        ],
    )
    source = StringField(
        _l("Adopted in"),
        description=_l("The source document, for example: statutes, article 18."),
        validators=[Length(max=LONGEST_TITLE)],
    )
    in_force_from = DateField(_l("In force from"), validators=[Required()])


class BylawForm(AdoptionForm):
    """A version of a rule. Made by ``bylaw_form``, with a field for each parameter."""

    code = StringField(
        _l("Code"),
        description=_l("Leave this empty to generate a code from the name."),
        validators=[Length(max=LONGEST_CODE)],
    )
    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST_TITLE)])
    body = SelectField(_l("Decided by"), coerce=int)
    electorate_class = StringField(_l("Class name"), validators=[Length(max=LONGEST_CODE)])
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
        if begun:
            kept = [field.typed for field in self.shares if field.third]
        else:
            kept = list(self.kept.data or [])
        if self.keep.data:
            kept.append(self.keep.data)
        self.kept.data = list(dict.fromkeys(kept))
        for field in self.shares:
            field.answer(self.meant.data or "", self.keep.data or "", self.kept.data)

    def validate(self, extra_validators: Any = None) -> bool:
        """As every form; what is wrong in a row is told in the summary too, naming the row and the field."""
        holds: bool = super().validate(extra_validators)
        for rows, at, row in self.rows:
            said = [f"{rows.label.text} {at}, {field.label.text}: {error}" for field in row for error in field.errors]
            self.form_errors = [*self.form_errors, *said]
        if not self.for_elections and not any(is_filled(row.form) for row in self["criteria"]):
            self.form_errors = [*self.form_errors, _("Enter the majority required.")]
            holds = False
        for switch, labels in list_ignored_figures(Rule, self) + list_ignored_figures(Terms, self):
            why = _(
                "Some fields apply only when “%(switch)s” is set. Either set that option or clear these fields: "
                "%(fields)s.",
                switch=switch.label.text,
                fields="; ".join(labels),
            )
            switch.errors = [*switch.errors, why]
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
            raise InputError(_("Enter a share that is greater than 0 and no more than 1, such as 2/3."))
        parameters = read_parameters(Rule, self)
        parameters["quorum"] = self._asked("quorum")
        found = Rule(**parameters)
        criteria = []
        for at, criterion in enumerate(found.criteria, 1):
            if criterion.name:
                criteria.append(criterion)
            elif at == 1:
                criteria.append(replace(criterion, name=MAJORITY.name))
            else:
                criteria.append(replace(criterion, name=_condition(at)))
        if not criteria and self.for_elections:
            # An election uses no criterion, but a stored rule must have one.
            criteria.append(MAJORITY)
        found = replace(found, criteria=tuple(criteria))
        return found if found.can_tie else replace(found, tie="rejected")

    def terms(self) -> Terms:
        found = Terms(**read_parameters(Terms, self))
        if found.ends_early:
            found = replace(found, may_change=False, ends_day_after=False)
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
    """Return the quorums of one row. Its number always means "at least", whatever is said of the share beside it."""
    if not is_filled(row):
        return []
    found = Quorum(**read_parameters(Quorum, row))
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
        form_data_of(rule)
        | form_data_of(terms)
        | {"quorum": _quorum_rows(rule.quorum), "second_call_quorum": _quorum_rows(again), "in_force_from": today}
        | {f"{RESERVE}{college}": seats for college, seats in terms.reserved}
        | ({"electorate": CLASS, "electorate_class": name} if kind == "class" else {})
    )


def _quorum_rows(quorums: Sequence[Quorum]) -> list[dict[str, Any]]:
    return [form_data_of(each) | {"number": least_number(each)} for each in quorums]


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
        ("all", _l("everybody eligible to vote")),
        *((COLLEGE + code, _l("college %(code)s", code=code)) for code in colleges),
        *((f"category:{code}", _l("category %(code)s", code=code)) for code in categories),
        (CLASS, _l("a class of members (specify below)")),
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
