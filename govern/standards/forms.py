"""Shape of what is sent about standards."""

from collections.abc import Mapping
from dataclasses import asdict, replace
from typing import Any, Self

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField, MultipleFileField
from wtforms import (
    BooleanField,
    DateField,
    Field,
    FieldList,
    Form,
    FormField,
    HiddenField,
    IntegerField,
    RadioField,
    SelectField,
    StringField,
    TextAreaField,
)
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange, Optional, Regexp, ValidationError

from govern.kernel.errors import InputError
from govern.services.attachments.forms import uploads
from govern.services.attachments.rules import LONGEST_TITLE
from govern.services.cluster.forms import DayToCome
from govern.standards.rules.blocks import Block, Kind, clause_block, explanation, heading
from govern.standards.rules.clauses import REASONED, Basis, Clause, Level, Relation, is_code, propose_level
from govern.standards.rules.commitments import Choice, Verdict
from govern.standards.rules.reading import Reading, read_standard
from govern.texts.files import read_file
from govern.texts.markers import read_marker, without_marker
from govern.voting.votes.forms import PassageForm
from govern.web.forms import CheckboxList, EditForm, Required, text_value

# --- Shape of an answer to a clause.

LONGEST = 2000


class AnswerForm(EditForm):
    """What the member does with the clause whose words were shown: ``words`` is the key of the question."""

    words = HiddenField()
    choice = RadioField(
        _l("Your answer"),
        choices=[
            SelectChoice(Choice.KEPT.value, _l("We comply")),
            SelectChoice(Choice.EXCEPTION.value, _l("We need an exception")),
            SelectChoice(Choice.EXEMPT.value, _l("It does not apply to us")),
            SelectChoice(Choice.DISSENT.value, _l("We do not agree")),
        ],
        validators=[InputRequired(_l("Choose an answer."))],
    )
    until = DayToCome(_l("Last day of the exception"), validators=[Optional()])
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST)])


class VerdictForm(FlaskForm):
    """What a checker says; ``verdict`` is the button that was pressed."""

    verdict = SelectField(choices=[SelectChoice(each.value, each.value) for each in Verdict], coerce=Verdict)
    note = TextAreaField(_l("Note to the member"), validators=[Length(max=LONGEST)])


class CheckerForm(EditForm):
    """Who checks beside the secretariat; 0 for nobody."""

    checker_id = SelectField(
        _l("Checker"),
        coerce=int,
        description=_l("Somebody who holds a seat. Nobody checks members of their own category."),
    )


# --- Shape of standards and of what is drafted for them.

MOST_MONTHS = 60
LONGEST_PARAGRAPH = 20_000
LEVELS = {
    Level.MUST: _l("Duty"),
    Level.MUST_NOT: _l("Ban"),
    Level.SHOULD: _l("Advice"),
    Level.SHOULD_NOT: _l("Advice against"),
    Level.MAY: _l("Permission"),
}
KINDS = {Kind.HEADING: _l("Heading"), Kind.CLAUSE: _l("Clause"), Kind.EXPLANATION: _l("Explanation")}
RELATIONS = {
    Relation.RESTATES: _l("It says what the law says."),
    Relation.VERIFIABLE: _l("It makes the duty verifiable."),
    Relation.EXCEEDS: _l("It asks for more than the law."),
    Relation.GAP: _l("No law asks for it."),
}


def _choices(names: Mapping[Any, Any]) -> list[SelectChoice]:
    return [SelectChoice(str(key), name) for key, name in names.items()]


def _one_line(field: Field) -> str:
    return " ".join(text_value(field).split())


class StandardForm(EditForm):
    title = StringField(_l("Name"), [Required(), Length(max=200)])
    body = SelectField(_l("Who can also draft it"), default="")
    reviewers = CheckboxList(_l("Departments that review every edition"))


class TextFields:
    """A whole text as its authors have it."""

    file = FileField(_l("File"), description=_l("Word, PDF, Markdown or plain text."))
    text = TextAreaField(_l("Or paste the text"))

    def read(self) -> Reading | None:
        """Return what the file or the pasted text proposes, None without either; InputError where it cannot be read."""
        if not self.file.data and not text_value(self.text):
            return None
        if self.file.data and text_value(self.text):
            raise InputError(_("Choose a file or paste the text, not both."))
        read = read_standard(read_file(self.file.data.read()) if self.file.data else self.text.data or "")
        read.check()
        return read


class NewStandardForm(StandardForm, TextFields):
    title = StringField(_l("Name"), [Length(max=200)], description=_l("Empty: the title of the text."))
    code = StringField(_l("Code"), description=_l("For example CARE. It cannot be changed later."))


class EditionForm(EditForm, TextFields):
    label = StringField(_l("Edition"), [InputRequired(_l("Give the edition a number, such as 1.1."))])
    from_on = DateField(_l("In force from"), [Optional()], description=_l("Empty: as soon as it is adopted."))
    months = IntegerField(_l("Or months after adoption"), [Optional(), NumberRange(1, MOST_MONTHS)])


class SourceFields(Form):
    """Where a clause comes from."""

    relation = SelectField(_l("Relation to the law"), choices=_choices({"": ""} | RELATIONS), default="")
    instrument = SelectField(_l("Law"), default="")
    article = StringField(_l("Article"), [Length(max=100)])
    reason = StringField(_l("Reason"), [Length(max=500)], description=_l("If it goes beyond the law or fills a gap."))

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
        self.instrument.choices = _choices({"": "", **laws})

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


class KindForm(FlaskForm):
    """``choice``: place and mark of a paragraph, and what it shall be."""

    choice = HiddenField(validators=[Regexp(rf"\d{{1,5}} \w+ ({'|'.join(Kind)})\Z")])


class ParagraphForm(EditForm, PassageForm):
    """One paragraph of a draft, or the new words that an amendment proposes for it."""

    template = "standards/drafts/paragraph_fields.html"
    block: Block | None = None
    kind = SelectField(_l("This paragraph is"), choices=_choices(KINDS), default=Kind.CLAUSE.value)
    lead = TextAreaField(_l("Words that lead to it"), [Length(max=LONGEST_PARAGRAPH)])
    text = TextAreaField(_l("Words"), [Length(max=LONGEST_PARAGRAPH)])
    code = StringField(_l("Code"))
    level = SelectField(_l("Level"), choices=_choices({"": _l("As the words say")} | LEVELS), default="")
    binds = CheckboxList(_l("Applies to"), description=_l("None selected means every member."))
    why = TextAreaField(_l("Why"), [Length(max=LONGEST)])
    judged = TextAreaField(_l("Judged by"), [Length(max=LONGEST)])
    proof = StringField(_l("Proof"), [Length(max=LONGEST)])
    partner = BooleanField(_l("Another member must confirm it"))
    sources = FieldList(FormField(SourceFields), max_entries=10)
    added = TextAreaField(_l("Words of the new clause"), [Length(max=LONGEST_PARAGRAPH)])
    added_code = StringField(_l("Code of the new clause"))

    @classmethod
    def of(cls, block: Block, categories: Mapping[str, str], laws: Mapping[str, str], *, sent: bool) -> Self:
        """Return the form of a paragraph: as it was ``sent``, or filled with what is stored."""
        data: dict[str, Any] = {"kind": block.kind.value, "text": block.text}
        if clause := block.clause:
            data |= asdict(clause) | {"level": clause.level.value if block.text else "", "binds": list(clause.binds)}
            data["sources"] = [*map(asdict, clause.bases), {}]
        form = cls() if sent else cls(formdata=None, data=data)
        form.block = block
        form.binds.offer({code: code for code in data.get("binds", ())} | dict(categories))
        for row in form.sources:
            row.form.offer(laws)
        return form

    def blocks(self) -> list[Block]:
        """Return what was typed: nothing where the words were deleted. InputError for a code that cannot be."""
        words = "\n".join(text_value(self.text).splitlines())
        found = [self._block(words)] if words else []
        if added := "\n".join(text_value(self.added).splitlines()):
            lead = self._lead() if read_marker(added) else ""
            level = propose_level(without_marker(added), lead) or Level.MUST
            found.append(clause_block(self._clause(self.added_code, level).worded(added, lead)))
        return found

    def written(self) -> str:
        return "\n\n".join(block.stored for block in self.blocks())

    def _lead(self) -> str:
        return "\n".join(text_value(self.lead).splitlines())

    def _block(self, words: str) -> Block:
        was = self.block.clause if self.block else None
        if self.kind.data == Kind.HEADING:
            return heading(
                words, len(self.block.stored.split()[0]) if self.block and self.block.kind is Kind.HEADING else 2
            )
        if self.kind.data == Kind.EXPLANATION:
            return explanation("\n".join(filter(None, (self._lead(), words))), confirmed=True)
        level = Level(self.level.data or propose_level(without_marker(words), self._lead()) or Level.MUST)
        told: dict[str, Any] = {name: _one_line(self[name]) for name in ("why", "judged", "proof")}
        clause = replace(self._clause(self.code, level), **told, partner=bool(self.partner.data and told["proof"]))
        if was and not was.written and (was.level, was.words, "") == (level, words, self._lead()):
            return clause_block(replace(clause, words=words))  # members' answers refer to these very words
        return clause_block(clause.worded(words, self._lead()))

    def _clause(self, code: Field, level: Level) -> Clause:
        if not is_code(text_value(code)):
            raise InputError(_("Give the clause a code such as C-11 or 4.2."))
        bases = tuple(filter(None, (row.form.basis for row in self.sources)))
        ticked, was = self.binds.data or (), self.block.clause.binds if self.block and self.block.clause else ()
        return Clause(text_value(code), level, "", was if {*was} == {*ticked} else tuple(ticked), bases)


# --- Shape of a piece of evidence.


class EvidenceForm(FlaskForm):
    """``source``: "papers", "licence-3" or "member-9"; ``clauses``: standards and codes, such as "2-C-07"."""

    source = SelectField(_l("Proof"), validators=[Required()])
    title = StringField(_l("What it is"), [Required(), Length(max=LONGEST_TITLE)])
    covers_from = DateField(_l("Valid from"), [Required()])
    covers_to = DateField(_l("Last day"), [Optional()])
    files = MultipleFileField(_l("Files"))
    clauses = CheckboxList(_l("Evidence for"))

    def offer(self, sources: Mapping[str, str], clauses: Mapping[str, str]) -> None:
        self.source.choices = [SelectChoice(key, name) for key, name in sources.items()]
        self.clauses.offer(clauses)

    @property
    def given(self) -> dict[str, Any]:
        """What ``actions.evidence.add_evidence`` is told beside the clauses."""
        kind, _dash, key = str(self.source.data).partition("-")
        return {
            "title": text_value(self.title),
            "covers_from": self.covers_from.data,
            "covers_to": self.covers_to.data,
            "licence_id": int(key) if kind == "licence" else None,
            "partner_id": int(key) if kind == "member" else None,
            "files": uploads(self.files.data or []),
        }


# --- Shape of laws and their changes.


class LawForm(FlaskForm):
    code = StringField(_l("Code"), [Required(), Length(max=12)], description=_l("Such as FLR."))
    title = StringField(_l("Name"), [Required()])
    level = SelectField(_l("Where it applies"))
    link = StringField(
        _l("Link to the text"),
        [Optional(), Regexp(r"https?://\S+\s*$", message=_l("Write the full address, beginning with https://."))],
    )


class ChangeForm(FlaskForm):
    instrument = SelectField(_l("Law"), [Required()])
    article = StringField(_l("Article"), [InputRequired(_l("Name the article, such as art. 22."))])
    from_on = DateField(_l("Changes on"), [Required()])
    note = TextAreaField(_l("What changes"))
