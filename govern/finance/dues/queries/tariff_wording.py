"""Put a tariff or a draft into words, for its page and for the motion that adopts it."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from itertools import zip_longest

from govern import tariffs as engine
from govern.finance.dues.models import Tariff, TariffDraft
from govern.finance.dues.queries.small_amount import find_drafted_amount
from govern.finance.dues.queries.tariffs import engine_of, find_tariff, read_document
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext, shown
from govern.kernel.texts import fold
from govern.people.members.models import Category
from govern.people.members.queries.categories import is_no_category, list_categories
from govern.services.cluster.queries import today_here, translated_for
from govern.tariffs import words
from govern.tariffs.model import YearDay
from govern.tariffs.prices import in_prices_of
from govern.tariffs.rounding import figure
from govern.tariffs.years import factor

LAST_DUE_DAY = 28
SUSPEND_AFTER = 90
EXCLUDE_AFTER = 180
"""Days late, where a document names none."""


@dataclass(frozen=True, slots=True)
class TariffWords:
    """``rules`` one by one; ``votes``: (dues, votes) where votes go by bands; ``terms``: (name, text)."""

    rules: list[words.RuleWords]
    votes: list[tuple[str, str]]
    terms: list[tuple[str, str]]
    amounts: str
    """What the amounts are for, such as "monthly amounts in EUR"."""
    about_rises: str = ""


def terms_in_force(document: engine.Tariff) -> Tariff:
    """Return the ``Tariff`` row for a tariff document, not yet stored, with defaults for what the document omits.

    Start-up relief, the first year and joining fees are computed from the document itself, so their columns are 0.
    """
    return Tariff(
        name=document.name,
        currency=document.currency,
        due_month=document.due.month if document.due else 2,
        due_day=min(document.due.day, LAST_DUE_DAY) if document.due else LAST_DUE_DAY,
        start_up_years=0,
        suspend_after_days=document.suspend_after or SUSPEND_AFTER,
        exclude_after_days=document.exclude_after or EXCLUDE_AFTER,
        category_cap=str(document.votes.category_cap) if document.votes and document.votes.category_cap else "",
        half_after_month=0,
        half_after_day=0,
        joining_fees=0,
    )


def text_of_draft(draft: TariffDraft) -> str:
    """Write what a drafted tariff says, in the cluster's language: the words on which members vote."""
    document = read_document(draft.document)
    with translated_for():
        tariff_words = _words(terms_in_force(document), document)
        begins = _(
            "The fee scale %(name)s is in force from %(year)s. Amounts are per year, in %(currency)s. "
            "Each member pays according to the first line that applies to it.",
            name=document.name,
            year=str(draft.from_year),
            currency=document.currency,
        )
        # The sentence for a yearly tariff is stored in motions, and so cannot be reworded to serve both.
        if not document.is_yearly:
            begins = _(
                "The fee scale %(name)s is in force from %(year)s. It shows %(amounts)s. The first line that "
                "matches a member applies.",
                name=document.name,
                year=str(draft.from_year),
                amounts=tariff_words.amounts,
            )
        pays = _who_pays_what(tariff_words)
        terms = list(tariff_words.terms)
        small = find_drafted_amount(draft)
        if small and small.amount_minor:
            amount = shown(Money(small.amount_minor, document.currency))
            terms.append(
                (_("Write-off limit"), f"{amount}. {_('Arrears up to this total do not affect voting rights.')!s}")
            )
        lists = ((_("Who pays what"), pays), (_("Votes based on dues"), tariff_words.votes), (_("Terms"), terms))
        parts = [f"# {name}\n\n" + "\n".join(f"- {key}: {text}" for key, text in rows) for name, rows in lists if rows]
        return "\n\n".join([str(begins), *parts])


def text_of_correction(draft: TariffDraft) -> str:
    """Write the same for a draft that corrects a tariff, beginning with what it changes."""
    with translated_for():
        begins = _(
            "This corrects the fee scale for dues that have already been calculated. "
            "Those dues, and any votes that depend on them, will be calculated again."
        )
        changes = "\n".join(f"- {name}: {old or '-'} → {new or '-'}" for name, old, new in list_changed_terms(draft))
        return "\n\n".join(filter(None, [str(begins), changes, text_of_draft(draft)]))


def words_of_draft(draft: TariffDraft) -> TariffWords:
    """Put a draft into words, defaults included."""
    document = read_document(draft.document)
    return _words(terms_in_force(document), document)


def words_of(tariff: Tariff) -> TariffWords:
    """Put a tariff into words, with this year's amounts if it is in force, and else with those of its first year."""
    document = engine_of(tariff)
    year = tariff.from_year
    if document.indexation.rises and find_tariff(today_here().year) is tariff:
        year = today_here().year
    tariff_words = _words(tariff, in_prices_of(document, year))
    rise = factor(document.indexation, year)
    if rise == 1:
        return tariff_words
    if document.indexation.fee:
        about_rises = _("For %(year)s, each fee is multiplied by %(rise)s.", year=str(year), rise=figure(rise))
    else:
        about_rises = _("These are the amounts for %(year)s, including increases.", year=str(year))
    return replace(tariff_words, about_rises=about_rises)


def _words(tariff: Tariff, made: engine.Tariff) -> TariffWords:
    names = {category.code.casefold(): _name_of(category) for category in list_categories()}
    bands = made.votes.bands if made.votes else ()
    votes = [(words.upper(band), band.amount.text) for band in bands]
    terms = [term for term in _terms(tariff, made) if term[1]]
    return TariffWords(words.rules_in_words(made, names), votes, terms, words.amounts_in_words(made))


def _name_of(category: Category) -> str:
    """Return a category's name, with its code only where that was not just made from a name."""
    if is_no_category(category) or engine.slug(category.code) == engine.slug(fold(category.name)):
        return category.name
    return f"{category.name} ({category.code})"


def _terms(tariff: Tariff, document: engine.Tariff) -> Iterator[tuple[str, str]]:
    """Yield (heading, text) for each general term of a tariff, such as its due day. One that it lacks has no text."""
    if document.is_yearly:
        parts = [f"{words.part_in_words(part.share)} {part.due.words}" for part in document.instalments]
        yield _("Due"), ", ".join(parts) or (document.due or YearDay(tariff.due_month, tariff.due_day)).words
    else:
        yield _("Due"), words.due_in_words(document)
    yield from ((_("Early payment discount"), words.early_in_words(offer, document)) for offer in document.early)
    late = tariff.suspend_after_days
    yield (
        _("Voting rights suspended"),
        ngettext("when more than %(num)s day overdue", "when more than %(num)s days overdue", late),
    )
    late = tariff.exclude_after_days
    yield _("Exclusion proposed"), ngettext("when %(num)s day overdue", "when %(num)s days overdue", late)
    yield from ((relief.name, words.relief_in_words(relief, document)) for relief in document.reliefs)
    yield _("First year"), words.first_year_in_words(document.proration)
    yield _("Joining fee"), words.joining_in_words(document.joining, document)
    yield from ((_("Increases"), words.rise_in_words(rise)) for rise in document.indexation.rises)
    if document.votes:
        yield _("Votes"), document.votes.formula.text if document.votes.formula else ""
        cap = document.votes.category_cap
        yield _("Maximum per category"), _("%(cap)s of the votes", cap=cap) if cap else ""


def list_changed_terms(draft: TariffDraft) -> list[tuple[str, str, str]]:
    """Return (name, before, after) of each band, part or term that a draft changes in the tariff of its first year."""
    tariff = find_tariff(draft.from_year)
    before = _by_name(_words(tariff, engine_of(tariff))) if tariff else {}
    document = read_document(draft.document)
    after = _by_name(_words(terms_in_force(document), document))
    changes = []
    for name in before | after:
        pairs = _changed_pieces(before.get(name, []), after.get(name, []))
        changes += [(name, old, new) for old, new in pairs]
    return changes


def _changed_pieces(before: list[str], after: list[str]) -> Iterator[tuple[str, str]]:
    """Yield (old, new) of the pieces that differ, with "" beside one that comes or goes."""
    matcher = SequenceMatcher(a=before, b=after, autojunk=False)
    for change, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        if change != "equal":
            yield from zip_longest(before[old_start:old_end], after[new_start:new_end], fillvalue="")


def _by_name(tariff_words: TariffWords) -> dict[str, list[str]]:
    pays = [(rule.who, piece) for rule in tariff_words.rules for piece in _pieces_of(rule)]
    votes = [(_("Votes based on dues"), f"{dues}: {count}") for dues, count in tariff_words.votes]
    texts: dict[str, list[str]] = {}
    for name, text in [*pays, *votes, *tariff_words.terms]:
        texts.setdefault(str(name), []).append(str(text))
    return texts


def _pieces_of(rule: words.RuleWords) -> Iterator[str]:
    for part in rule.outline:
        if part.lines:
            # A band that is shown alone has to say what it counts.
            yield from (f"{part.text!s}, {line!s}" for line in part.lines)
        else:
            yield part.text
    if rule.limits:
        yield rule.limits


def _who_pays_what(tariff_words: TariffWords) -> list[tuple[str, str]]:
    lines = []
    for rule in tariff_words.rules:
        text = " + ".join(map(str, rule.parts))
        if rule.limits:
            text += f"; {rule.limits}"
        lines.append((rule.who, text))
    return lines
