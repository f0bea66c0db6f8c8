"""The forms for one paragraph of a standard, and for its source."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any, Self

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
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
from wtforms.validators import Length, ValidationError

from govern import texts
from govern.kernel.errors import InputError, QuestionError
from govern.standards.forms.commitments import LONGEST
from govern.standards.rules.audiences import CategoryNames
from govern.standards.rules.blocks import Block, Kind, ask_about, clause_block, explanation, heading
from govern.standards.rules.clauses import Basis, Clause, Relation
from govern.standards.rules.codes import is_code
from govern.standards.rules.faults import REASONED, insist, says_opposite, turned_round
from govern.standards.rules.levels import Level
from govern.standards.rules.rewording import needs_level, propose_label
from govern.texts.markers import read_marker
from govern.voting.votes.forms.motions import PassageForm
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import CheckboxList, EditForm, text_value

LONGEST_PARAGRAPH = 20_000
LEVEL_NAMES = {
    Level.MUST: _l("Duty"),
    Level.MUST_NOT: _l("Prohibition"),
    Level.SHOULD: _l("Recommendation"),
    Level.SHOULD_NOT: _l("Not recommended"),
    Level.MAY: _l("Permission"),
}
NO_LEVEL = _l("No label (binding as written)")
_LEVELS_OR_WORDS = {"": NO_LEVEL} | LEVEL_NAMES
PARAGRAPH_KINDS = {Kind.HEADING: _l("Heading"), Kind.CLAUSE: _l("Clause"), Kind.EXPLANATION: _l("Explanation")}
RELATION_NAMES = {
    Relation.RESTATES: _l("The clause restates the law."),
    Relation.VERIFIABLE: _l("The clause makes compliance with a legal duty verifiable."),
    Relation.EXCEEDS: _l("The clause requires more than the law does."),
    Relation.GAP: _l("The clause is not required by any law."),
}
CHECK_LEVEL = _l("Check that the level selected below fits your wording, then submit the form again.")
CHECK_CATEGORIES = _l(
    "The wording mentions other types of member. Check the categories selected below, then submit the form again."
)


def value_of_level(level: Level) -> str:
    return "" if level is Level.AS_WORDED else level.value


def as_choices(names: Mapping[Any, Any]) -> list[SelectChoice]:
    return [SelectChoice(str(key), name) for key, name in names.items()]


def _one_line(field: Field) -> str:
    return " ".join(text_value(field).split())


def ticked(field: CheckboxList, stored: tuple[str, ...]) -> tuple[str, ...]:
    """Return the ticked categories. The same ones keep their stored order, or the text would seem to have changed."""
    chosen = tuple(field.data or ())
    return stored if set(stored) == set(chosen) else chosen


class SourceFields(Form):
    """Where a clause comes from."""

    relation = SelectField(_l("Relationship to the law"), choices=as_choices({"": ""} | RELATION_NAMES), default="")
    instrument = SelectField(_l("Law"), default="")
    article = StringField(_l("Article"), [Length(max=100)])
    reason = StringField(
        _l("Reason"),
        [Length(max=500)],
        description=_l("Required if the clause goes beyond the law or covers something that the law does not."),
    )

    def validate_relation(self, relation: SelectField) -> None:
        if not relation.data and (self.instrument.data or self.reason.data):
            raise ValidationError(_("Choose how the clause relates to the law."))

    def validate_instrument(self, law: SelectField) -> None:
        if self.relation.data not in {"", Relation.GAP} and not law.data:
            raise ValidationError(_("Choose the law."))

    def validate_reason(self, reason: StringField) -> None:
        if self.relation.data in REASONED and not text_value(reason):
            raise ValidationError(_("Explain why the clause goes beyond the law, or which gap in the law it fills."))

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
    """One paragraph of a draft, or the new words that an amendment proposes for it.

    ``asked_about``: the mark of the words for which a level was proposed. ``categories_asked``: the question whom the
    words bind has been put.
    """

    template = "standards/drafts/paragraph_fields.html"
    block: Block | None = None
    category_names = CategoryNames({})
    is_turned = False
    """A level was just refused because the words seem to say the opposite, so the form offers to insist on it."""
    kind = SelectField(_l("Type of paragraph"), choices=as_choices(PARAGRAPH_KINDS), default=Kind.CLAUSE.value)
    lead = TextAreaField(_l("Lead-in wording"), [Length(max=LONGEST_PARAGRAPH)])
    text = TextAreaField(_l("Wording"), [Length(max=LONGEST_PARAGRAPH)])
    code = StringField(_l("Code"))
    level = SelectField(_l("Level"), choices=as_choices(_LEVELS_OR_WORDS), default="")
    asked_about = HiddenField()
    categories_asked = HiddenField()
    insisted = BooleanField(_l("This level is correct"))
    binds = CheckboxList(
        _l("Applies to"), description=_l("If you do not select a category, the clause applies to every member.")
    )
    why = TextAreaField(_l("Reason"), [Length(max=LONGEST)])
    judged = TextAreaField(_l("Assessment criteria"), [Length(max=LONGEST)])
    proof = StringField(_l("Evidence"), [Length(max=LONGEST)])
    partner_categories = CheckboxList(
        _l("Requires an agreement with"),
        description=_l("An agreement with one partner from any of the selected categories is enough."),
    )
    partner = BooleanField(_l("If no category is selected, require an agreement with a member of any category"))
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
            data["level"] = value_of_level(clause.level)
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

    def blocks(self) -> list[Block]:
        """Return what was typed: nothing where the words were deleted. InputError for a wrong code, or a question."""
        words = "\n".join(text_value(self.text).splitlines())
        typed: dict[SelectField, Block] = {}
        if words:
            typed[self.level] = self._block(words)
        if added := "\n".join(text_value(self.added).splitlines()):
            lead = self._lead() if read_marker(added) else ""
            level = Level(self.added_level.data or Level.AS_WORDED)
            typed[self.added_level] = clause_block(self._clause(self.added_code, level).worded(added, lead))
        clauses = {field: block.clause for field, block in typed.items() if block.clause}
        if self.block and self.block.clause:
            stored = self.block.clause
            if questions := self._ask_levels(stored, clauses) + self._ask_categories(stored, clauses.values()):
                raise QuestionError(questions)
        return self._with_levels_checked(list(typed.values()))

    def _ask_levels(self, stored: Clause, clauses: Mapping[SelectField, Clause]) -> list[str]:
        """Select the label that the words propose in each field that may not fit them, and return the question."""
        mark = texts.hash_of(" ".join(clause.words for clause in clauses.values()))[:12]
        if self.asked_about.data == mark:
            return []
        doubtful = [field for field, clause in clauses.items() if self._doubts_level(field, stored, clause)]
        if not doubtful:
            return []
        for field in doubtful:
            field.data = value_of_level(propose_label(clauses[field]))
        self.asked_about.data = mark
        return [str(CHECK_LEVEL)]

    def _doubts_level(self, field: SelectField, stored: Clause, clause: Clause) -> bool:
        # The words were changed after the question, so a label that was only proposed may no longer fit them.
        if self.asked_about.data and not clause.level.is_binding:
            return clause.level is not propose_label(clause)
        if field is self.added_level:
            stored = Clause("", Level.AS_WORDED, "")
        return needs_level(stored, clause)

    def _ask_categories(self, stored: Clause, clauses: Iterable[Clause]) -> list[str]:
        """Ask once where the new words name other members than the boxes that were left as they were."""
        if self.categories_asked.data:
            return []
        if not any(self.category_names.names_others(stored, clause) for clause in clauses):
            return []
        self.categories_asked.data = "yes"
        return [str(CHECK_CATEGORIES)]

    def _with_levels_checked(self, found: Sequence[Block]) -> list[Block]:
        """Refuse a level that says the opposite of its words, unless it is insisted on."""
        turned = turned_round(found)
        if turned and not self.insisted.data:
            self.is_turned = True
            raise InputError([says_opposite(clause) for clause in turned])
        return insist(found, {clause.mark for clause in turned})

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
        if self.block and not self.block.clause:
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
            partner_categories=ticked(self.partner_categories, stored.partner_categories if stored else ()),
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
        binds = ticked(self.binds, stored.binds if stored else ())
        return Clause(code=text_value(code), level=level, words="", binds=binds, bases=bases)
