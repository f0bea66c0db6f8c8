"""Shape of what is sent about standards."""

from collections.abc import Mapping
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField, MultipleFileField
from wtforms import (
    BooleanField,
    DateField,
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
from govern.standards.rules.clauses import REASONED, Basis, Clause, Level, Relation, read_bases, write_bases
from govern.standards.rules.commitments import Choice, Verdict
from govern.standards.rules.reading import read_standard
from govern.texts.files import decode
from govern.voting.votes.forms import LONGEST_TEXT
from govern.web.forms import CheckboxList, EditForm, text_value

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
SOURCE = _l("One per line, for example restates: FLR art. 5. Also: makes verifiable, exceeds, fills a gap.")


class StandardForm(FlaskForm):
    """A standard to found."""

    title = StringField(_l("Name"), [InputRequired(_l("Give the name.")), Length(max=200)])
    code = StringField(
        _l("Code"),
        [InputRequired(_l("Give a code, such as CARE."))],
        description=_l("For example CARE. It cannot be changed later."),
    )
    body = SelectField(_l("Who can also draft it"))
    reviewers = CheckboxList(_l("Departments that review every edition"))


class EditionForm(EditForm):
    """A whole edition."""

    label = StringField(_l("Edition"), [InputRequired(_l("Give the edition a number, such as 1.1."))])
    text = TextAreaField(_l("Text"), [Length(max=LONGEST_TEXT)])
    file = FileField(_l("Or a text file"))
    from_on = DateField(_l("In force from"), [Optional()], description=_l("Empty: as soon as it is adopted."))
    months = IntegerField(_l("Or months after adoption"), [Optional(), NumberRange(1, MOST_MONTHS)])

    def written(self) -> str:
        """The text that was typed, pasted or chosen, its clauses with codes; InputError for a file that is no text."""
        text = decode(self.file.data.read()) if self.file.data else self.text.data or ""
        if len(text) > LONGEST_TEXT:
            raise InputError(_("A text can have at most %(most)s characters. Split it.", most=LONGEST_TEXT))
        return read_standard(text).text


class ClauseForm(EditForm):
    """One clause of a draft."""

    code = StringField(_l("Code"), [InputRequired(_l("Give the clause a code, such as C-11."))])
    level = SelectField(_l("Level"), choices=[SelectChoice(each.value, each.value) for each in Level])
    words = TextAreaField(_l("Words"), [InputRequired(_l("Write what must be done."))])
    binds = CheckboxList(_l("Applies to"), description=_l("None selected means every member."))
    why = TextAreaField(_l("Why"))
    judged = TextAreaField(_l("Judged by"))
    proof = StringField(_l("Proof"), description=_l("The document that proves it."))
    partner = BooleanField(_l("Another member must confirm it"))
    sources = TextAreaField(_l("Sources"), description=SOURCE)

    def show(self, clause: Clause) -> None:
        """Fill the form with a clause of the text."""
        for name in ("code", "words", "why", "judged", "proof", "partner"):
            self[name].data = getattr(clause, name)
        self.level.data, self.binds.data = clause.level.value, list(clause.binds)
        self.sources.data = write_bases(clause.bases)

    def clause(self, section: str) -> Clause:
        """What was typed; InputError for a source that cannot be read."""
        said = {name: " ".join((self[name].data or "").split()) for name in ("code", "words", "why", "judged", "proof")}
        return Clause(
            **said,
            level=Level(self.level.data),
            binds=tuple(self.binds.data or ()),
            bases=read_bases(self.sources.data or ""),
            partner=bool(self.partner.data and said["proof"]),
            section=section,
        )


class SourceForm(FlaskForm):
    """One source for several clauses."""

    codes = CheckboxList(_l("Clauses"), [InputRequired(_l("Tick the clauses."))])
    relation = SelectField(_l("Relation to the law"))
    instrument = SelectField(_l("Law"))
    article = StringField(_l("Article"))
    reason = StringField(_l("Why"), description=_l("If they go beyond the law or fill a gap."))

    def validate_instrument(self, law: SelectField) -> None:
        """A source of several clauses is hard to take back, so half of one is refused."""
        relation = self.relation.data
        if relation != Relation.GAP and not (law.data and self.article.data):
            raise ValidationError(_("Choose the law and name the article."))
        if relation in REASONED and not self.reason.data:
            raise ValidationError(_("Say why they go beyond the law, or which gap they fill."))

    @property
    def basis(self) -> Basis:
        """The source that was named."""
        relation, reason = Relation(self.relation.data), " ".join((self.reason.data or "").split())
        if relation is Relation.GAP:
            return Basis(relation, reason=reason)
        return Basis(relation, self.instrument.data or "", (self.article.data or "").strip(), reason)


# --- Shape of a piece of evidence.


class EvidenceForm(FlaskForm):
    """``source``: "papers", "licence-3" or "member-9"; ``clauses``: standards and codes, such as "2-C-07"."""

    source = SelectField(_l("Proof"), validators=[InputRequired(_l("Choose the kind of evidence."))])
    title = StringField(_l("What it is"), [InputRequired(_l("Say what it is.")), Length(max=LONGEST_TITLE)])
    covers_from = DateField(_l("Valid from"), [InputRequired(_l("Choose the first day that it covers."))])
    covers_to = DateField(_l("Last day"), [Optional()])
    files = MultipleFileField(_l("Files"))
    clauses = CheckboxList(_l("Evidence for"))

    def offer(self, sources: Mapping[str, str], clauses: Mapping[str, str]) -> None:
        """Fill both lists."""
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
    """A law that clauses can name."""

    code = StringField(
        _l("Code"), [InputRequired(_l("Give a short code.")), Length(max=12)], description=_l("Such as FLR.")
    )
    title = StringField(_l("Name"), [InputRequired(_l("Give the name."))])
    level = SelectField(_l("Where it applies"))
    link = StringField(
        _l("Link to the text"),
        [Optional(), Regexp(r"https?://\S+\s*$", message=_l("Write the full address, beginning with https://."))],
    )


class ChangeForm(FlaskForm):
    """An article that will say something else."""

    instrument = SelectField(_l("Law"), [InputRequired(_l("Choose the law."))])
    article = StringField(_l("Article"), [InputRequired(_l("Name the article, such as art. 22."))])
    from_on = DateField(_l("Changes on"), [InputRequired(_l("Choose the day."))])
    note = TextAreaField(_l("What changes"))
