"""The form in which a member proposes new words for a clause."""

from collections.abc import Mapping
from dataclasses import replace

from flask import request

from govern.kernel.errors import QuestionError
from govern.standards.forms.paragraphs import CHECK_CATEGORIES, CHECK_LEVEL, ParagraphForm, ticked, value_of_level
from govern.standards.rules.blocks import Block, clause_block
from govern.standards.rules.clauses import Clause
from govern.standards.rules.faults import turned_round
from govern.standards.rules.levels import Level
from govern.standards.rules.rewording import needs_audience, needs_level, needs_partner, propose_audience, propose_label
from govern.web.forms import text_value


class RewordingForm(ParagraphForm):
    """Only the words. All else stays as it is, and is asked for only where the new words may not fit it."""

    template = "standards/drafts/paragraph_words.html"
    asked: frozenset[str] = frozenset()
    """The names of the fields that are shown beside the words."""

    def blocks(self) -> list[Block]:
        words = "\n".join(text_value(self.text).splitlines())
        if not words or self.block is None or self.block.clause is None:
            return []
        if words == self.block.text.strip():
            return [self.block]
        stored = self.block.clause
        clause = stored.worded(words, stored.lead)
        self.asked = self._list_questions(stored, clause)
        # Answers count only for the words about which they were asked.
        if self.asked and self.asked_about.data != clause.mark:
            self._ask(clause)
        if "level" not in self.asked:
            self.insisted.data = stored.is_insisted_on
        return self._with_levels_checked([clause_block(self._with_answers(clause))])

    def _list_questions(self, stored: Clause, clause: Clause) -> frozenset[str]:
        is_turned = bool(turned_round([clause_block(clause)])) and not stored.is_insisted_on
        needs = {
            "level": is_turned or needs_level(stored, clause),
            "binds": needs_audience(stored, clause, self.category_names),
            "partner_categories": needs_partner(stored, clause, self.category_names),
        }
        return frozenset(name for name, is_needed in needs.items() if is_needed)

    def _ask(self, clause: Clause) -> None:
        """Fill the fields with what the words propose, and raise the questions."""
        self.asked_about.data = clause.mark
        self.level.data = value_of_level(propose_label(clause))
        self.binds.data = propose_audience(clause, self.category_names)
        self.partner_categories.data = list(clause.partner_categories)
        self.partner.data = clause.partner and not clause.partner_categories
        questions = []
        if "level" in self.asked:
            questions.append(str(CHECK_LEVEL))
        if self.asked - {"level"}:
            questions.append(str(CHECK_CATEGORIES))
        raise QuestionError(questions)

    def _with_answers(self, clause: Clause) -> Clause:
        if "level" in self.asked:
            clause = replace(clause, level=Level(self.level.data or Level.AS_WORDED))
        if "binds" in self.asked:
            clause = replace(clause, binds=ticked(self.binds, clause.binds))
        if "partner_categories" in self.asked:
            categories = ticked(self.partner_categories, clause.partner_categories)
            clause = replace(clause, partner=bool(categories or self.partner.data), partner_categories=categories)
        return clause


def build_amendment_form(block: Block, categories: Mapping[str, str], laws: Mapping[str, str]) -> ParagraphForm:
    """Return the form for the words alone, unless all details were asked for with ``?details=``, or were sent."""
    sent = request.method == "POST"
    if sent:
        has_details = "words_only" not in request.form
    else:
        has_details = "details" in request.args
    form_class = RewordingForm if block.clause and not has_details else ParagraphForm
    return form_class.of(block, categories, laws, sent=sent)
