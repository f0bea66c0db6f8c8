"""The forms for one paragraph of a standard, and for its source."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any, Self

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import (
    BooleanField,
    Field,
    FieldList,
    Form,
    FormField,
    HiddenField,
    SelectField,
    StringField,
    TextAreaField,
)
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import Length, ValidationError

from govern.kernel.errors import InputError
from govern.standards.forms.commitments import LONGEST
from govern.standards.rules.audiences import CategoryNames
from govern.standards.rules.blocks import Block, Kind, ask_about, clause_block, explanation, heading
from govern.standards.rules.clauses import Basis, Clause, Relation
from govern.standards.rules.codes import is_code
from govern.standards.rules.faults import REASONED, insist, says_opposite, turned_round
from govern.standards.rules.levels import Level
from govern.standards.rules.suggestions import signs_of_level
from govern.texts.markers import read_marker
from govern.voting.votes.forms.motions import PassageForm
from govern.web.forms import CheckboxList, EditForm, text_value

LONGEST_PARAGRAPH = 20_000
LEVEL_NAMES = {
    Level.MUST: _l("Duty"),
    Level.MUST_NOT: _l("Ban"),
    Level.SHOULD: _l("Advice"),
    Level.SHOULD_NOT: _l("Advice against"),
    Level.MAY: _l("Permission"),
}
NO_LEVEL = _l("No label: binding as worded")
_LEVELS_OR_WORDS = {"": NO_LEVEL} | LEVEL_NAMES
PARAGRAPH_KINDS = {Kind.HEADING: _l("Heading"), Kind.CLAUSE: _l("Clause"), Kind.EXPLANATION: _l("Explanation")}
RELATION_NAMES = {
    Relation.RESTATES: _l("It restates the law."),
    Relation.VERIFIABLE: _l("It makes the duty verifiable."),
    Relation.EXCEEDS: _l("It requires more than the law does."),
    Relation.GAP: _l("No law requires it."),
}


def as_choices(names: Mapping[Any, Any]) -> list[SelectChoice]:
    return [SelectChoice(str(key), name) for key, name in names.items()]


def _one_line(field: Field) -> str:
    return " ".join(text_value(field).split())


def _ticked(field: CheckboxList, stored: tuple[str, ...]) -> tuple[str, ...]:
    """Return the ticked categories. The same ones keep their stored order, or the text would seem to have changed."""
    ticked = tuple(field.data or ())
    return stored if set(stored) == set(ticked) else ticked


class SourceFields(Form):
    """Where a clause comes from."""

    relation = SelectField(_l("Relationship to the law"), choices=as_choices({"": ""} | RELATION_NAMES), default="")
    instrument = SelectField(_l("Law"), default="")
    article = StringField(_l("Article"), [Length(max=100)])
    reason = StringField(
        _l("Reason"), [Length(max=500)], description=_l("Needed if the clause goes beyond the law or fills a gap.")
    )

    def validate_relation(self, relation: SelectField) -> None:
        if not relation.data and (self.instrument.data or self.reason.data):
            raise ValidationError(_("Choose how it relates to the law."))

    def validate_instrument(self, law: SelectField) -> None:
        if self.relation.data not in {"", Relation.GAP} and not law.data:
            raise ValidationError(_("Choose the law."))

    def validate_reason(self, reason: StringField) -> None:
        if self.relation.data in REASONED and not text_value(reason):
            raise ValidationError(_("Say why it goes beyond the law, or which gap it fills."))

    def offer(self, laws: Mapping[str, str]) -> None:
        self.instrument.choices = as_choices({"": "", **laws})

    @property
    def basis(self) -> Basis | None:
        if not self.relation.data:
            return None
        if self.relation.data == Relation.GAP:
            return Basis(Relation.GAP, reason=_one_line(self.reason))
        return Basis(
            Relation(self.relation.data), self.instrument.data, _one_line(self.article), _one_line(self.reason)
        )


class SourceForm(FlaskForm, SourceFields):
    """The law behind the whole text."""


class ParagraphForm(EditForm, PassageForm):
    """One paragraph of a draft, or the new words that an amendment proposes for it."""

    template = "standards/drafts/paragraph_fields.html"
    block: Block | None = None
    category_names = CategoryNames({})
    is_turned = False
    """A level was just refused because the words seem to say the opposite, so the form offers to insist on it."""
    kind = SelectField(_l("This paragraph is"), choices=as_choices(PARAGRAPH_KINDS), default=Kind.CLAUSE.value)
    lead = TextAreaField(_l("Lead-in wording"), [Length(max=LONGEST_PARAGRAPH)])
    text = TextAreaField(_l("Words"), [Length(max=LONGEST_PARAGRAPH)])
    code = StringField(_l("Code"))
    level = SelectField(_l("Level"), choices=as_choices(_LEVELS_OR_WORDS), default="")
    level_asked = HiddenField()
    categories_asked = HiddenField()
    insisted = BooleanField(_l("This is the level we intend"))
    binds = CheckboxList(_l("Applies to"), description=_l("If you select none, it applies to every member."))
    why = TextAreaField(_l("Why"), [Length(max=LONGEST)])
    judged = TextAreaField(_l("Judged by"), [Length(max=LONGEST)])
    proof = StringField(_l("Proof"), [Length(max=LONGEST)])
    partner_categories = CheckboxList(
        _l("Needs an agreement with"), description=_l("One partner from any of the categories you select is enough.")
    )
    partner = BooleanField(_l("If no category is selected, it needs an agreement with any member"))
    sources = FieldList(FormField(SourceFields), max_entries=10)
    added = TextAreaField(_l("Wording of the new clause"), [Length(max=LONGEST_PARAGRAPH)])
    added_level = SelectField(_l("Level of the new clause"), choices=as_choices(_LEVELS_OR_WORDS), default="")
    added_code = StringField(_l("Code for the new clause"))

    @classmethod
    def of(cls, block: Block, categories: Mapping[str, str], laws: Mapping[str, str], *, sent: bool) -> Self:
        """Return the form of a paragraph: as it was ``sent``, or else filled with what is stored."""
        data: dict[str, Any] = {"kind": block.kind.value, "text": block.text}
        if block.pending:
            data["kind"] = Kind.CLAUSE.value
        if clause := block.clause:
            data |= asdict(clause)
            data["level"] = "" if clause.level is Level.AS_WORDED else clause.level.value
            data["binds"] = list(clause.binds)
            data["partner_categories"] = list(clause.partner_categories)
            data["partner"] = clause.partner and not clause.partner_categories
            # The empty row is for one more source.
            data["sources"] = [asdict(basis) for basis in clause.bases] + [{}]
        form = cls() if sent else cls(formdata=None, data=data)
        form.block = block
        form.category_names = CategoryNames(categories)
        # A category that the clause names stays on offer under its code, even if the cluster does not have it.
        for field in (form.binds, form.partner_categories):
            field.offer({code: code for code in data.get(field.name, ())} | dict(categories))
        for row in form.sources:
            row.form.offer(laws)
        return form

    def validate_level(self, level: SelectField) -> None:
        """Take away a label that was only left standing beside words that it may no longer fit, and say so."""
        stored = self.block.clause if self.block and self.block.text else None
        words = text_value(self.text)
        if stored is None or not words or self.kind.data != Kind.CLAUSE:
            return
        is_left = level.data == stored.level and not self.level_asked.data
        signs_before = signs_of_level(stored.written or stored.words, stored.lead)
        if is_left and signs_before != signs_of_level(words, self._lead()):
            self.level_asked.data = "yes"
            level.data = ""
            raise ValidationError(_("The level may not fit the new wording. Choose it again, or go on without one."))

    def blocks(self) -> list[Block]:
        """Return what was typed: nothing where the words were deleted. InputError for a code that cannot be."""
        words = "\n".join(text_value(self.text).splitlines())
        found = [self._block(words)] if words else []
        if added := "\n".join(text_value(self.added).splitlines()):
            lead = self._lead() if read_marker(added) else ""
            level = Level(self.added_level.data or Level.AS_WORDED)
            found.append(clause_block(self._clause(self.added_code, level).worded(added, lead)))
        self._check_categories(found)
        turned = turned_round(found)
        if turned and not self.insisted.data:
            self.is_turned = True
            raise InputError([says_opposite(clause) for clause in turned])
        return insist(found, {clause.mark for clause in turned})

    def _check_categories(self, found: Sequence[Block]) -> None:
        """Ask once where the new words name other members than the boxes that were left as they were."""
        stored = self.block.clause if self.block else None
        if stored is None or self.categories_asked.data:
            return
        if any(block.clause and self.category_names.names_others(stored, block.clause) for block in found):
            self.categories_asked.data = "yes"
            raise InputError(
                _("The wording names different members. Check the categories selected below, then submit it again.")
            )

    def written(self) -> str:
        return "\n\n".join(block.stored for block in self.blocks())

    def _lead(self) -> str:
        return "\n".join(text_value(self.lead).splitlines())

    def _block(self, words: str) -> Block:
        """Return these words as the kind of paragraph that was chosen."""
        if self.block and self.block.pending and self.kind.data == Kind.CLAUSE:
            # Whom it binds is chosen on the page of the draft.
            return ask_about(self.block.pending.worded(words, self.block.lead))
        lead = self._lead()
        if self.kind.data == Kind.HEADING:
            if self.block and self.block.kind is Kind.HEADING:
                return heading(words, rank=self.block.rank)
            return heading(words)
        if self.kind.data == Kind.EXPLANATION:
            return explanation("\n".join(part for part in (lead, words) if part), confirmed=True)
        if self.block and not self.block.clause and not self.code.raw_data:
            # The form of a heading or explanation has no details, so the draft asks whom this new clause binds.
            return ask_about(Clause("", Level.AS_WORDED, "").worded(words, lead))
        level = Level(self.level.data or Level.AS_WORDED)
        stored = self.block.clause if self.block else None
        clause = replace(
            self._clause(self.code, level),
            why=_one_line(self.why),
            judged=_one_line(self.judged),
            proof=_one_line(self.proof),
            partner=bool(self.partner.data or self.partner_categories.data),
            partner_categories=_ticked(self.partner_categories, stored.partner_categories if stored else ()),
            confirmed=stored.confirmed if stored else "",
        )
        if stored and not stored.written and stored.level == level and stored.words == words and not lead:
            # A clause in the earlier notation stays in it, because members' answers refer to these very words.
            return clause_block(replace(clause, words=words))
        return clause_block(clause.worded(words, lead))

    def _clause(self, code: Field, level: Level) -> Clause:
        """Return a clause without words, with the code in this field and the categories and sources of the form."""
        if not is_code(text_value(code)):
            raise InputError(_("Give the clause a code such as C-11 or 4.2."))
        bases = tuple(row.form.basis for row in self.sources if row.form.basis)
        stored = self.block.clause if self.block else None
        binds = _ticked(self.binds, stored.binds if stored else ())
        return Clause(code=text_value(code), level=level, words="", binds=binds, bases=bases)
