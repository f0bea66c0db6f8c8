"""The form in which a drafter names a text and chooses whom it binds."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from flask import request
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, HiddenField, IntegerField, StringField
from wtforms.validators import Length, NumberRange, Optional, Regexp

from govern import texts
from govern.standards.forms.paragraphs import SourceForm
from govern.standards.rules.audiences import EVERY_MEMBER, NOBODY, Audience
from govern.standards.rules.blocks import Block
from govern.standards.rules.choices import TEXT, Choice
from govern.standards.rules.corrections import Action
from govern.standards.rules.levels import Level

SAME = ""
UNCHOSEN = "?"
SEVERAL = "several"
_NAMED = {"all": EVERY_MEMBER, "nobody": NOBODY}
_ONLY = "only:"


def value_of(audience: Audience | None) -> str:
    """Return the value of the option that stands for an audience."""
    if audience is None:
        return SAME
    if audience.doubt:
        return UNCHOSEN
    if audience.categories:
        return _ONLY + ",".join(sorted(audience.categories))
    return "nobody" if audience.is_nobody else "all"


def name_of(place: int) -> str:
    return "binds" if place == TEXT else f"binds-{place}"


class PreviewForm(SourceForm):
    """The whole page of a draft is one form, so that no press loses an answer. The text decides what choices it has.

    ``shown``: the hash of the text on the page. ``choice``: place and mark of a paragraph to edit.
    ``insisted``: the marks of the clauses whose level is confirmed against their words.
    """

    title = StringField(_l("Name of the standard"), [Length(max=200)])
    shown = HiddenField()
    insisted = StringField()
    choice = HiddenField(validators=[Optional(), Regexp(r"\d{1,5} \w+\Z")])
    without_clauses = BooleanField(_l("This text has no clauses. Members will not have to respond to it."))

    def is_for(self, text: str) -> bool:
        """Return whether its choices were made for this text. They name paragraphs by their place."""
        return self.shown.data == texts.hash_of(text)

    def apply_to(self, choices: Mapping[int, Choice], categories: Collection[str]) -> dict[int, Choice]:
        """Return the choices as they were sent. One that cannot be understood becomes a question."""
        answered = dict(choices)
        for place, choice in choices.items():
            name = name_of(place)
            value = request.form.get(name)
            if value is None or value == value_of(choice.own):
                continue
            if value == SAME and place != TEXT:
                answered[place] = replace(choice, own=None)
            else:
                answered[place] = replace(choice, own=_read_audience(name, value, categories))
        return answered

    def read_levels(self, blocks: Sequence[Block]) -> dict[int, Level]:
        """Return the levels that were sent for open paragraphs, by index."""
        levels = {}
        for at, block in enumerate(blocks):
            value = request.form.get(f"point-{at}-{block.mark}", "")
            if value in list(Level):
                levels[at] = Level(value)
        return levels


class CorrectionForm(PreviewForm):
    """The same page, sent by a button that corrects a line. An action without a line is for the selected ones.

    ``aside`` and ``aside_at``: which of the words left out of the file come back, and below how many paragraphs.
    """

    correction = HiddenField(
        validators=[Regexp(rf"(({'|'.join(Action)})( \d+ -?\d+)?|(undo|restore) \d{{1,5}}|insert)\Z")]
    )
    aside = IntegerField(validators=[Optional(), NumberRange(min=0)])
    aside_at = IntegerField(validators=[Optional(), NumberRange(min=0)])


def _read_audience(name: str, value: str, categories: Collection[str]) -> Audience:
    if value in _NAMED:
        return _NAMED[value]
    if value == SEVERAL:
        codes = frozenset(request.form.getlist(f"{name}-categories"))
    else:
        codes = frozenset(value.removeprefix(_ONLY).split(","))
    if codes and codes.issubset(categories):
        return Audience(codes)
    return Audience(doubt=name)
