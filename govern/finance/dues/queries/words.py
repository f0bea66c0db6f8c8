"""A tariff in words, for its page and for the vote on it: who pays what, and its terms."""

from collections.abc import Iterator
from dataclasses import dataclass

from govern import tariffs as engine
from govern.finance.dues.models import Tariff, TariffDraft
from govern.finance.dues.queries.payers import engine_of, read_document
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import translated_for
from govern.tariffs import words
from govern.tariffs.model import YearDay

LAST_DUE_DAY = 28


@dataclass(frozen=True, slots=True)
class TariffWords:
    """``rules`` one by one; ``votes``: (dues, votes) where votes go by bands; ``terms``: (name, text)."""

    rules: list[words.RuleWords]
    votes: list[tuple[str, str]]
    terms: list[tuple[str, str]]


def terms_in_force(made: engine.Tariff, suspend_after: int = 90, exclude_after: int = 180) -> Tariff:
    """Return the row, not yet stored, that a document gives; the days hold where the document names none."""
    return Tariff(
        name=made.name,
        currency=made.currency,
        due_month=made.due.month if made.due else 2,
        due_day=min(made.due.day, LAST_DUE_DAY) if made.due else LAST_DUE_DAY,
        start_up_years=0,
        suspend_after_days=made.suspend_after or suspend_after,
        exclude_after_days=made.exclude_after or exclude_after,
        category_cap=str(made.votes.category_cap) if made.votes and made.votes.category_cap else "",
        half_after_month=0,
        half_after_day=0,
        joining_fees=0,
    )


def text_of_draft(draft: TariffDraft) -> str:
    """Write what a drafted tariff says, in the cluster's language: the words on which members vote."""
    made = read_document(draft.document)
    with translated_for():
        said = _words(terms_in_force(made), made)
        begins = _(
            "The tariff %(name)s is in force from %(year)s on. Amounts are in %(currency)s a year; the first line that "
            "fits a member counts.",
            name=made.name,
            year=str(draft.from_year),
            currency=made.currency,
        )
        pays = [
            (rule.who, "; ".join(filter(None, [" + ".join(map(str, rule.parts)), str(rule.limits)])))
            for rule in said.rules
        ]
        lists = ((_("Who pays what"), pays), (_("Votes by dues"), said.votes), (_("Terms"), said.terms))
        parts = [f"# {name}\n\n" + "\n".join(f"- {key}: {text}" for key, text in rows) for name, rows in lists if rows]
        return "\n\n".join([str(begins), *parts])


def words_of(tariff: Tariff) -> TariffWords:
    """The tariff's document in words; categories by the names they have now."""
    return _words(tariff, engine_of(tariff))


def _words(tariff: Tariff, made: engine.Tariff) -> TariffWords:
    names = {category.code.casefold(): f"{category.name} ({category.code})" for category in list_categories()}
    bands = made.votes.bands if made.votes else ()
    votes = [(words.upper(band), band.amount.text) for band in bands]
    return TariffWords(words.rules_in_words(made, names), votes, [term for term in _terms(tariff, made) if term[1]])


def _terms(tariff: Tariff, made: engine.Tariff) -> Iterator[tuple[str, str]]:
    parts = [f"{words.part_in_words(part.share)} {part.due.words}" for part in made.instalments]
    yield _("Due"), ", ".join(parts) or (made.due or YearDay(tariff.due_month, tariff.due_day)).words
    yield from ((_("Paying early"), words.early_in_words(one, made)) for one in made.early)
    late = tariff.suspend_after_days
    yield _("Vote suspended"), ngettext("after more than %(num)s day late", "after more than %(num)s days late", late)
    late = tariff.exclude_after_days
    yield _("Exclusion proposed"), ngettext("after %(num)s day late", "after %(num)s days late", late)
    yield from ((relief.name, words.relief_in_words(relief, made)) for relief in made.reliefs)
    yield _("First year"), words.first_year_in_words(made.proration)
    yield _("Joining fee"), words.joining_in_words(made.joining, made)
    yield from ((_("Amounts rise"), words.rise_in_words(rise)) for rise in made.indexation.rises)
    if made.votes:
        yield _("Votes"), made.votes.formula.text if made.votes.formula else ""
        cap = made.votes.category_cap
        yield _("No category above"), _("%(cap)s of the votes", cap=cap) if cap else ""
